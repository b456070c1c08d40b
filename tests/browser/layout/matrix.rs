//! Checks the layout of clusters with long logs, for several cluster sizes and on every screen.
//! Each cluster size uses a different combination of language and theme.

use serde_json::Value;

use super::{CUT_OFF, OVERLAPS, problems};
use crate::accessibility;
use crate::catalog::t;
use crate::logs::commit_entries;
use crate::page::{LAPTOP, PHONE, PHONE_SIDEWAYS, PROJECTOR, Page, REDUCED_MOTION, Screen, TABLET};

const SCREENS: [Screen; 5] = [PHONE, PHONE_SIDEWAYS, TABLET, LAPTOP, PROJECTOR];

/// Commits 60 entries and crashes the leader. Checks the layout during the election that follows,
/// and again after a partition. The tests take turns with the screens on which axe-core runs.
fn check(servers: usize, lang: &str, theme: &str, axe_screen: Screen) {
    let query = format!("seed=42&speed=1&servers={servers}&lang={lang}&theme={theme}");
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, &query);
    commit_entries(&page, 60);
    let mut all = Vec::new();
    let mut check_screens = |when: &str, runs_axe: bool| {
        for screen @ Screen { width, height, .. } in SCREENS {
            page.resize(screen);
            let mut found = [CUT_OFF, OVERLAPS].map(|script| problems(&page, script)).concat();
            assert_eq!(page.texts("[data-log-row]").len(), servers, "{when} at {screen:?}");
            if runs_axe && screen == axe_screen {
                found.extend(accessibility::violations(&page, &Value::Null));
            }
            all.extend(found.iter().map(|it| format!("{when} at {width} × {height}: {it}")));
        }
    };
    page.press(&["h", "r", "r", "r", "c"]);
    page.force_split_vote();
    check_screens("in an election", true);
    page.press(&["n"]);
    page.click(t!(lang => "split-halves"));
    check_screens("in a partition", false);
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
fn three_servers_in_chinese() {
    check(3, "zh", "dark", PROJECTOR);
}

#[test]
fn five_servers_in_russian() {
    check(5, "ru", "light", PHONE_SIDEWAYS);
}

#[test]
fn seven_servers_in_english() {
    check(7, "en", "dark", TABLET);
}

#[test]
fn nine_servers_in_russian() {
    check(9, "ru", "light", PHONE);
}
