//! Tests that a reload restores the *session*: the recorded simulation with all of its branches,
//! which the page saves in browser storage.

use crate::catalog::{pattern, t};
use crate::page::{Page, State};

const SESSION_KEY: &str = "raft-workshop-session";
const BACKUP_KEY: &str = "raft-workshop-session-aside";

/// Creates two branches and stays on the second, in which a client has sent a request.
fn create_branches(page: &Page) -> State {
    page.wait_for_leader();
    page.press(&["Space", "c"]);
    page.press_chord(&["Control", "z"]);
    page.press(&["r"]);
    page.wait_until("the request is in a log", |state| {
        state.servers.iter().any(|server| server.log == "a@1")
    })
}

/// Lists the branches, with the current one in brackets. Opens the panel and closes it again.
fn branches(page: &Page) -> Vec<String> {
    page.press(&["f"]);
    let all = page.find("list", t!("branches-title")).buttons().into_iter();
    let all = all.filter(|button| !button.text().is_empty());
    let names = all.map(|button| match button.is_pressed() {
        true => format!("[{}]", button.label()),
        false => button.label(),
    });
    let names = names.collect();
    page.press(&["f"]);
    names
}

fn store_session(page: &Page, text: &str) {
    page.script::<()>(
        "sessionStorage.setItem(arguments[0], arguments[1]);
         localStorage.setItem(arguments[0], arguments[1]);",
        &[SESSION_KEY.into(), text.into()],
    );
}

#[test]
fn a_reload_restores_the_session() {
    for query in ["speed=5", "seed=42&speed=5"] {
        let page = Page::open(query);
        create_branches(&page);
        page.press(&["h"]);
        let held = page.state();
        assert_eq!(held.mode, "hold");
        let all = branches(&page);
        assert_eq!(
            all,
            [t!("run-name", number = 1), &format!("[{}]", t!("branch-name", number = 2))]
        );
        page.reload();
        assert_eq!(page.state(), held);
        assert_eq!(branches(&page), all);
        assert_eq!(page.status(), "");

        page.press(&["l"]);
        let logs = page.state();
        page.reload();
        assert_eq!(page.state(), logs);
        assert!(page.is_view_selected(t!("view-logs")));
        page.select_view(t!("view-cluster"));
        assert_eq!(page.state(), held);
        page.press(&["h", "Space"]);
        page.wait_until("the simulation continues", |state| {
            state.playing && state.events > held.events
        });
    }
}

#[test]
fn a_reload_during_playback_loses_no_events() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    let before = page.state();
    page.reload();
    let after = page.state();
    assert!(!after.playing);
    assert!(after.events >= before.events, "{} after {}", after.events, before.events);
}

#[test]
fn an_unreadable_session_is_backed_up() {
    let text = "s9.AAAA";
    let page = Page::open("seed=42&speed=5");
    create_branches(&page);
    store_session(&page, text);
    page.reload();
    let status = page.status();
    assert!(pattern!("notice-kept-unreadable").matches(&status), "{status}");

    let backup: Option<String> =
        page.script("return localStorage.getItem(arguments[0]);", &[BACKUP_KEY.into()]);
    assert_eq!(backup.as_deref(), Some(text));
    assert!(page.state().playing);
    assert_eq!(branches(&page), [format!("[{}]", t!("run-name", number = 1))]);
    page.wait_for_leader();
}

#[test]
fn a_new_visit_starts_fresh_and_offers_the_last_session() {
    let page = Page::open("seed=42&speed=5");
    let before = create_branches(&page);
    let all = branches(&page);
    page.press(&["f"]);
    assert!(!page.has("button", t!("branches-last")));

    // A visit without any work must not replace the saved session.
    page.go_to("?seed=8&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "+", "ArrowRight", "ArrowLeft", "h", "f"]);
    page.find("button", t!("branches-last"));

    page.go_to("?seed=7&speed=5");
    assert!(page.state().playing);
    assert_eq!(branches(&page), [format!("[{}]", t!("run-name", number = 1))]);
    page.press(&["f"]);
    page.click(t!("branches-last"));
    page.wait_until("the last session is restored", |state| *state == before);
    page.press(&["Escape"]);
    assert_eq!(branches(&page), all);
    page.reload();
    assert_eq!(page.state(), before);
}

/// Neither session is lost: after the undo, the restored one becomes the last session again.
#[test]
fn restoring_the_last_session_can_be_undone() {
    let page = Page::open("seed=42&speed=5");
    let last = create_branches(&page);
    page.go_to("?seed=7&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "f"]);
    let current = page.state();
    page.click(t!("branches-last"));
    page.wait_until("the last session is restored", |state| *state == last);
    page.press_chord(&["Control", "z"]);
    page.wait_until("the previous session is back", |state| *state == current);
    assert_eq!(page.status(), t!("notice-took-back", what = t!("undo-session")));
    page.click(t!("branches-last"));
    page.wait_until("the last session is restored again", |state| *state == last);
    page.reload();
    assert_eq!(page.state(), last);
}

#[test]
fn an_unreadable_last_session_does_not_replace_the_current_one() {
    let page = Page::open("seed=42&speed=5");
    create_branches(&page);
    store_session(&page, "s1.no");
    page.go_to("?seed=7&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "f"]);
    let current = page.state();
    page.click(t!("branches-last"));
    assert_eq!(page.state(), current);
    let status = page.status();
    assert!(pattern!("notice-kept-unreadable").matches(&status), "{status}");
}

/// A script that makes every write to the browser's storage fail.
pub const FULL_STORAGE: &str = "Storage.prototype.setItem = () => { throw new Error('full'); };";

#[test]
fn unavailable_storage_is_reported() {
    const FORBIDDEN: &str = "for (const name of ['localStorage', 'sessionStorage'])
        Object.defineProperty(window, name, { get() { throw new Error('forbidden'); } });";
    for script in [FULL_STORAGE, FORBIDDEN] {
        let page = Page::open("seed=42&speed=5");
        page.add_init_script(script);
        page.go_to("?seed=42&speed=5");
        page.wait_until("the message appears", |_| {
            pattern!("notice-not-kept").matches(&page.status())
        });
        page.wait_for_leader();
        page.press(&["f"]);
        page.find("list", t!("branches-title"));
        page.press(&["t", "Escape"]);
        page.reload();
    }
}

#[test]
fn a_session_that_only_the_tab_can_hold_is_reported() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.script::<()>(
        "const store = Storage.prototype.setItem;
         Storage.prototype.setItem = function (...item) {
             if (this === localStorage) throw new Error('full');
             store.apply(this, item);
         };",
        &[],
    );
    page.press(&["Space", "r"]);
    page.until("the message appears", |page| page.status() == t!("notice-kept-in-tab"));
}

#[test]
fn a_reload_keeps_the_speed() {
    for query in ["seed=42", "seed=42&speed=20"] {
        let page = Page::open(query);
        let first = page.texts(".speed-now");
        page.press(&["Space", "+"]);
        let faster = page.texts(".speed-now");
        assert_ne!(faster, first);
        page.reload();
        assert_eq!(page.texts(".speed-now"), faster);
    }
}
