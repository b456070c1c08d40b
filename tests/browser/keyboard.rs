//! Tests that the page can be operated with the keyboard alone.

use test_support::cases::seeds;

use crate::catalog::t;
use crate::messages::{next_messages, open_with_held_messages};
use crate::page::{LAPTOP, Message, Page, REDUCED_MOTION, State};

/// Presses Tab, at most `max` times, until the element with the given name has the focus.
fn tab_to(page: &Page, name: &str, max: usize) {
    let mut visited = Vec::new();
    for _ in 0..max {
        page.press(&["Tab"]);
        let now = page.focused().label();
        if now == name {
            return;
        }
        visited.push(now);
    }
    panic!("pressing Tab {max} times did not reach {name}; it visited {visited:?}");
}

#[test]
fn closing_a_panel_restores_the_focus() {
    let page = Page::open("seed=42&speed=1000");
    page.button(t!("button-hold")).focus();
    page.press(&["s", "x"]);
    page.wait_for_focus(t!("rules-title"));
    page.press(&["Escape"]);
    page.wait_for_focus(t!("button-hold"));
}

#[test]
fn the_link_grid_keeps_a_tab_stop_when_undo_removes_a_server() {
    let page = Page::open("seed=42&servers=3&speed=20");
    page.wait_for_leader();
    page.click("Pause");
    page.press(&["g"]);
    page.click(t!("members-add", server = "S4"));
    page.click(t!("button-split"));
    page.click(t!("split-cut"));
    page.button(t!("split-cut-way", from = "S4", to = "S1")).focus();
    page.press_chord(&["Control", "z"]);
    page.wait_until("S4 is gone", |state| state.servers.len() == 3);
    assert_eq!(page.count("[role=grid] [tabindex='0']"), 1);
}

#[test]
fn playback_shortcuts() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.press(&["Space"]);
    assert!(!page.state().playing);
    page.script::<()>("document.querySelector('[data-action=skip-heartbeats]').click();", &[]);
    let start = page.state().events;
    for (nth, key) in ["ArrowRight", ".", "PageDown"].iter().enumerate() {
        page.press(&[key]);
        let events = start + nth as u64 + 1;
        page.wait_until("a step is taken", |state| state.events == events);
    }
    page.press(&["ArrowLeft"]);
    assert_eq!(page.state().events, start + 2);
    page.press(&["PageUp"]);
    assert_eq!(page.state().events, start + 1);
    page.press(&["h"]);
    assert_eq!(page.state().mode, "hold");
    page.press(&["h"]);
    assert_eq!(page.state().mode, "flow");
    page.press(&["Space"]);
    page.wait_until("playback is running", |state| state.playing && state.events > start + 1);
    page.press(&["-"]);
    page.button(t!("speed-fixed", factor = 10));
    page.press(&["+", "+"]);
    page.button(t!("speed-fixed", factor = 2));
    page.press(&["0"]);
    page.button(t!("speed-auto"));
}

#[test]
fn a_workshop_can_be_run_by_keyboard() {
    let page = Page::open("seed=42&speed=5");
    let first = page.wait_for_leader();
    page.press(&["r"]);
    page.wait_until("the entry is committed", |state| state.servers.iter().all(|s| s.commit == 1));

    page.press(&["c"]);
    assert_eq!(page.state().server(&first.name).alive, "crashed");
    let second = page.wait_for_leader();
    page.press(&[&first.name[1..]]);
    page.wait_for_focus(t!("server-restart"));
    page.press(&["Enter"]);
    page.wait_until("the server has restarted", |state| {
        state.has_converged() && state.server(&first.name).alive == "up"
    });

    page.press(&["n"]);
    tab_to(&page, t!("split-leader-minority"), 5);
    page.press(&["Enter"]);
    page.wait_until("two leaders", |state| state.leaders().len() == 2);
    page.press(&["m"]);
    let third = page.wait_for_leader();
    assert!(third.term > second.term);

    page.press(&["v"]);
    let candidates =
        |state: &State| state.servers.iter().filter(|s| s.term == third.term + 1).count();
    page.wait_until("candidates", |state| candidates(state) >= 2);
    assert!(page.wait_for_leader().term > third.term + 1);

    page.press(&["w"]);
    tab_to(&page, t!("new-servers"), 5);
    page.press(&["7", "Enter"]);
    page.wait_until("a new cluster", |state| state.servers.len() == 7);
}

#[test]
fn rejected_text_keeps_the_focus_and_accepted_text_hands_the_keys_back() {
    let page = Page::open("seed=42&speed=20");
    page.wait_for_leader();
    let space_plays = |plays: bool| {
        page.press(&["Space"]);
        page.wait_until("Space plays or pauses", |state| state.playing == plays);
    };
    page.press(&["w"]);
    let servers = page.find("textbox", t!("new-servers"));
    servers.type_text(",5");
    page.click(t!("new-start"));
    page.wait_for_focus(t!("new-servers")).clear();
    servers.type_text("３");
    page.press(&["ArrowUp"]);
    assert_eq!(servers.property("value"), "4");
    page.press(&["ArrowDown", "ArrowDown", "ArrowDown", "ArrowDown", "Enter"]);
    page.wait_until("a new cluster", |state| state.servers.len() == 1);
    page.wait_for_leader();
    space_plays(false);

    page.press(&["b"]);
    page.wait_for_focus(t!("talk-name")).type_text("here");
    page.press(&["Enter"]);
    page.button(t!("talk-finish"));
    space_plays(true);
    page.press(&["b"]);
    page.find("textbox", t!("talk-rename", number = 1)).type_text("!");
    page.press(&["Enter"]);
    assert_eq!(page.count(".panel :focus:not(input)"), 1, "the place in the panel is kept");
    space_plays(true);

    page.find("textbox", t!("talk-name")).type_text("unsent");
    page.click("Pause");
    space_plays(true);
}

#[test]
fn a_setting_can_be_corrected_after_enter() {
    let page = Page::open("seed=42&speed=20");
    page.wait_for_leader();
    page.press(&["Space", "s"]);
    page.part("[data-action=setting-SnapshotAt]", "the switch").element().click();
    let field = page.find("textbox", t!("setting-at-entries"));
    field.clear();
    field.type_text("6");
    page.press(&["Enter"]);
    let before = page.state();
    page.press(&["Backspace", "ArrowLeft", "3", "Enter", "ArrowUp", "Escape"]);
    assert!(field.property("value") == "4" && !field.has_focus());
    assert_eq!(page.state().servers, before.servers, "no key has run a shortcut");
    field.click();
    page.press(&["Enter"]);
    page.press_chord(&["Control", "z"]);
    assert!(field.property("value") == "3" && field.has_focus());
    page.press_chord(&["Control", "z"]);
    assert_eq!(field.property("value"), "6", "each number was applied once");
    page.press(&["Backspace", "5", "Enter", "Space"]);
    assert!(field.property("value") == "5" && !field.has_focus(), "Space leaves a setting");
    page.wait_until("the clock runs", |state| state.playing);
}

#[test]
fn keys_select_deliver_drop_and_duplicate_messages() {
    let (page, before) = open_with_held_messages();
    let [first, second, third, fourth] = before.message_ids()[..] else { panic!("{before:?}") };
    page.press(&["ArrowDown", "ArrowDown", "ArrowUp"]);
    assert_eq!(next_messages(&page), [second]);
    page.press(&["Enter"]);
    let delivered = page.wait_until("it is delivered", |state| state.events == before.events + 1);
    assert_eq!(delivered.message_ids()[..3], [first, third, fourth]);
    assert_eq!(delivered.server(&before.messages[1].to).voted_for, before.messages[1].from);

    page.press(&["ArrowDown", "Delete"]);
    let dropped = page.wait_until("it is dropped", |state| state.events == before.events + 2);
    assert_eq!(dropped.message_ids()[..2], [first, fourth]);
    assert_eq!((dropped.messages.len(), &dropped.servers), (3, &delivered.servers));

    page.press(&["ArrowDown", "z"]);
    let duplicated = page.wait_until("it is duplicated", |state| state.events == before.events + 3);
    let copy = duplicated.messages.last().expect("there is a copy");
    assert_eq!(*copy, Message { id: copy.id, ..before.messages[3].clone() });
    assert_eq!(duplicated.messages.len(), 4);
}

#[test]
fn tab_reaches_the_next_message_and_its_buttons() {
    let (page, before) = open_with_held_messages();
    for (done, (button, key)) in
        (1..).zip([("Deliver", "Enter"), ("Drop", "Space"), ("Duplicate", "Enter")])
    {
        page.server("S5").button(t!("server-open", server = "S5")).focus();
        tab_to(&page, button, 10);
        page.press(&[key]);
        page.wait_until(button, |state| state.events == before.events + done);
    }
}

#[test]
fn escape_closes_one_popover_before_the_panel() {
    let page = Page::open("seed=42&speed=1000");
    page.press(&["x"]);
    let openers = [t!("button-menu"), t!("views-button"), t!("safety-holds")];
    for opener in openers {
        page.click(opener);
        assert_eq!(page.count(":popover-open"), 1, "{opener} did not open");
        page.press(&["Escape"]);
        assert_eq!(page.count(":popover-open"), 0, "{opener} did not close");
        assert!(page.has("region", t!("rules-title")), "the panel closed with {opener}");
    }
    page.server_menu("S2");
    page.press(&["Escape"]);
    assert!(!page.has("dialog", "") && !page.has("region", t!("rules-title")));
}

#[test]
fn escape_returns_from_a_server_menu_to_its_card() {
    let page = Page::open("seed=42&speed=1000");
    page.press(&["2"]);
    page.wait_for_focus(t!("server-crash"));
    page.press(&["Escape"]);
    assert!(!page.has("dialog", ""));
    assert_eq!(page.focused().label(), t!("server-open", server = "S2"));
}

#[test]
fn shortcuts_are_listed_and_escape_closes_panels() {
    let page = Page::open("seed=42&speed=1000");
    page.state();
    page.press(&["?"]);
    let keys = page.whole().find("region", t!("keys-title")).text();
    let expected_keys = "Space PageDown PageUp [ ] B H C N M V R Q G X S W T ? Esc".split(' ');
    for key in expected_keys {
        assert!(keys.split_whitespace().any(|word| word == key), "{key} is missing from {keys}");
    }
    for (open, title) in [
        ("?", t!("keys-title")),
        ("n", t!("split-title")),
        ("w", t!("new-title")),
        ("g", t!("members-title")),
        ("x", t!("rules-title")),
        ("s", t!("settings-title")),
        ("b", t!("talk-title")),
    ] {
        if !page.has("region", title) {
            page.press(&[open]);
        }
        page.whole().find("region", title);
        page.press(&["Escape"]);
        assert!(!page.has("region", title), "{title} did not close");
    }
    page.press(&["?"]);
    page.click(t!("button-close"));
    assert!(!page.has("region", t!("keys-title")));
}

#[test]
fn every_button_shows_its_shortcut() {
    let page = Page::open("seed=42&speed=1000");
    page.state();
    page.open_menu();
    for (name, key) in [
        ("Step", "→"),
        ("Back", "←"),
        ("Pause", "Space"),
        (t!("button-hold"), "H"),
        ("Crash leader", "C"),
        ("Split network", "N"),
        ("Heal network", "M"),
        ("Force split vote", "V"),
        ("Client request", "R"),
        (t!("button-read"), "Q"),
        (t!("button-members"), "G"),
        (t!("button-rules"), "X"),
        (t!("button-settings"), "S"),
        (t!("button-new"), "W"),
        (t!("button-keys"), "?"),
        (t!("button-theme"), "T"),
    ] {
        let button = page.button(name);
        assert_eq!(button.property("ariaKeyShortcuts"), key, "{name}");
        // A disabled button's tooltip says why it is disabled, instead of showing the shortcut.
        if button.is_enabled() {
            assert_eq!(button.property("title"), format!("{name} ({key})"));
        }
    }
}

#[test]
fn shortcuts_are_ignored_in_text_fields() {
    let page = Page::open("seed=42&speed=1000");
    let before = page.state();
    let field = page.find("textbox", t!("request-value"));
    field.click();
    page.press(&["h", "c", "n", "w", "v", "t", "?", "1", ".", "-", "ArrowLeft", "+"]);
    assert_eq!(field.property("value"), "hcnwvt?1.+-");
    let after = page.state();
    assert_eq!((after.mode, after.playing, after.events), (before.mode, true, 0));
    assert!(!page.has("button", t!("new-start")) && !page.has("button", t!("split-halves")));
}

#[test]
fn t_toggles_the_theme() {
    let page = Page::open("seed=42&speed=1000");
    page.state();
    let theme = || -> Option<String> {
        page.script("return document.documentElement.dataset.theme ?? null", &[])
    };
    page.press(&["t"]);
    assert_eq!(theme().as_deref(), Some("dark"));
    page.press(&["t"]);
    assert_eq!(theme().as_deref(), Some("light"));
}

#[test]
fn digits_open_the_server_menus() {
    let page = Page::open("seed=42&speed=1000");
    for (key, server) in [("3", "S3"), ("5", "S5"), ("1", "S1"), ("9", "S1")] {
        page.press(&[key]);
        let label = t!("card-label", server = server, state = t!("role-follower"), term = 0);
        let menu = page.find("dialog", label);
        assert!(menu.inside().button(t!("server-crash")).has_focus(), "after {key}");
    }
}

#[test]
fn a_button_that_disables_or_removes_itself_passes_on_the_focus() {
    let (page, state) = open_with_held_messages();
    page.message_action(state.messages[0].id, "Drop").focus();
    page.press(&["Enter"]);
    page.wait_for_focus("Play");
    page.press(&["ArrowDown"]);
    page.button("Drop");

    let page = Page::open("seed=42&speed=20");
    page.wait_for_leader();
    page.press(&["Space"]);
    page.button("Crash leader").focus();
    page.press(&["Enter"]);
    page.wait_for_focus("Play");
}

/// A script that returns the element that had the focus, if the focus has since fallen to the body
/// or stayed on a hidden element. Tabbing past the last control and leaving a text field are deliberate.
const LOST_FOCUS: &str = "
    const [before, now] = [window.focusedBefore ?? document.body, document.activeElement];
    window.focusedBefore = now;
    const isUsable = (element) => element.checkVisibility() && !element.disabled;
    const isDeliberate = isUsable(before) && (arguments[0] === 'Tab' || before.matches('input'));
    const isLost = now === document.body ? before !== now && !isDeliberate : !isUsable(now);
    return isLost ? before.cloneNode().outerHTML : null;";

#[test]
fn the_focus_is_never_lost() {
    const KEYS: [&str; 20] = [
        "Tab",
        "Tab",
        "Tab",
        "Tab",
        "Tab",
        "Enter",
        "Enter",
        "Enter",
        "Enter",
        "PageDown",
        "PageDown",
        "PageDown",
        "PageUp",
        "Escape",
        "ArrowDown",
        "1",
        "c",
        "n",
        "e",
        "h",
    ];
    let starts = ["", "lesson=game-2&page=2", "lesson=game-5", "seed=42&speed=20"];
    for (query, seed) in starts.into_iter().zip(seeds(0..4_u64)) {
        let page = Page::open_with(LAPTOP, REDUCED_MOTION, query);
        page.until("the page has loaded", |page| page.count("[data-task-announcement]") == 1);
        let (mut random, mut pressed) = (seed, Vec::new());
        for _ in 0..20 {
            // Knuth's linear congruential generator.
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let key = KEYS[(random >> 33) as usize % KEYS.len()];
            page.press(&[key]);
            pressed.push(key);
            let lost: Option<String> = page.script(LOST_FOCUS, &[key.into()]);
            assert_eq!(lost, None, "?{query} after {pressed:?}");
        }
    }
}

#[test]
fn single_key_shortcuts_can_be_switched_off() {
    let page = Page::open("seed=42&speed=1000");
    page.press(&["?"]);
    page.find("switch", t!("keys-switch")).click();
    page.reload();
    page.press(&["Escape", "h"]);
    assert_eq!(page.state().mode, "flow");
    page.click_in_menu(t!("button-keys"));
    page.find("switch", t!("keys-switch")).click();
    page.press(&["Escape", "h"]);
    assert_eq!(page.state().mode, "hold");
}

#[test]
fn page_down_scrolls_a_focused_panel_except_in_the_projector_view() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42&speed=1000");
    page.press(&["h", "x"]);
    page.wait_for_focus(t!("rules-title"));
    page.press(&["PageDown"]);
    let has_scrolled =
        "return [...document.querySelectorAll('.side, .side *')].some((it) => it.scrollTop > 0);";
    page.until("the panel has scrolled", |page| page.script(has_scrolled, &[]));
    assert_eq!(page.state().events, 0);
    page.click(t!("button-present"));
    page.wait_for_focus(t!("rules-title"));
    page.press(&["PageDown"]);
    assert_eq!(page.state().events, 1);
}

/// Chrome's autofill sends such events.
#[test]
fn a_keydown_without_a_key_triggers_nothing() {
    let page = Page::open_on(LAPTOP, "seed=3&speed=5");
    page.wait_for_leader();
    page.press(&["Space"]);
    let before = page.state();
    for (key, field) in [("e", ".lessons-field"), ("Escape", ".request-value")] {
        page.press(&[key]);
        page.until("the field appears", |page| page.count(field) == 1);
        page.script::<()>(
            "for (const element of document.querySelectorAll('body *')) {
               element.dispatchEvent(new Event('keydown', { bubbles: true }));
             }",
            &[],
        );
        assert_eq!(page.count("dialog.stopped"), 0);
    }
    assert_eq!(page.state(), before);
}
