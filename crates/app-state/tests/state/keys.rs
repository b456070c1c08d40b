//! Tries every key under every panel, in both windows.

use app_state::keys::{Claim, Control, Effect, IdleField, KeyPress, Screen, ScreenEffect, Window};
use app_state::{Action, AppState, ClockAction, LessonAction, Panel, UiAction};
use test_support::s;

use super::page::TestApp;
use super::plan::catalog;

const WINDOWS: [Window; 2] = [Window::Main, Window::Presenter];

fn press(key: &str, window: Window) -> KeyPress {
    KeyPress { key: key.to_owned(), window, ..KeyPress::default() }
}

/// Builds an array of panels, and does not compile if a variant of [`Panel`] is missing.
macro_rules! every_panel {
    ($($name:ident $(($field:expr))?),*) => {{
        let _is_listed = |panel: Panel| match panel { $(Panel::$name { .. })|* => () };
        [$(Panel::$name $(($field))?),*]
    }};
}

/// Returns a paused cluster and a lesson, each with no panel and with every panel.
fn states() -> Vec<AppState> {
    let panels = every_panel![
        Split,
        NewCluster,
        Keys,
        Legend,
        Requests,
        Talk,
        Members,
        Settings,
        Rules,
        Branches,
        Share,
        Lessons,
        Plan,
        Exam,
        Experiment,
        Room,
        Props,
        Server(s(1))
    ];
    let free = TestApp::with_leader(5).0.0;
    let lesson = catalog("en").get("terms").expect("the lesson exists").clone();
    let guided = free.clone().after(LessonAction::Open(lesson, 0)).after(LessonAction::Forward);
    let with_panels = |state: AppState| {
        panels.map(|it| state.clone().after(UiAction::Open(it))).into_iter().chain([state])
    };
    [free, guided].into_iter().flat_map(with_panels).collect()
}

fn all_keys() -> impl Iterator<Item = String> {
    let named = "PageDown PageUp ArrowRight ArrowLeft ArrowUp ArrowDown Enter Delete Escape F5";
    (' '..='~').map(String::from).chain(named.split(' ').map(String::from))
}

/// Returns the state after a key, and the effect that is left for the page to perform.
fn after(state: &AppState, press: &KeyPress, screen: Screen) -> (AppState, Option<Effect>) {
    match state.route_key(press, screen) {
        Some(Effect::Dispatch(action)) => (state.clone().after(action), None),
        Some(Effect::Uncover(action)) => (state.clone().after(UiAction::Close).after(action), None),
        other => (state.clone(), other),
    }
}

fn is_covered(state: &AppState) -> bool {
    state.ui().panel().is_some_and(Panel::covers_stage)
}

#[test]
fn both_kinds_of_clicker_do_the_same_in_both_windows_wherever_the_focus_is() {
    for state in states() {
        let panel = state.ui().panel();
        for keys in [["PageDown", "ArrowRight"], ["PageUp", "ArrowLeft"], ["b", "."]] {
            let expected = after(&state, &press(keys[0], Window::Main), Screen::Projected);
            for (key, window) in keys.into_iter().flat_map(|key| WINDOWS.map(|it| (key, it))) {
                for claim in [Claim::None, Claim::Optional] {
                    let press = KeyPress { claim, ..press(key, window) };
                    assert!(
                        after(&state, &press, Screen::Projected) == expected,
                        "{press:?} under {panel:?}"
                    );
                    let restores = Some(Effect::Screen(ScreenEffect::ToggleBlank));
                    assert_eq!(state.route_key(&press, Screen::Blank), restores);
                }
            }
        }
    }
}

#[test]
fn the_forward_key_advances_what_the_audience_sees_or_returns_to_the_stage() {
    for state in states() {
        let expected = match state.ui().panel() {
            Some(Panel::Exam) => Effect::Press(Control::ExamForward),
            Some(Panel::Lessons | Panel::Experiment | Panel::Props) => {
                Effect::Dispatch(UiAction::Close.into())
            }
            _ => Effect::Dispatch(LessonAction::Forward.into()),
        };
        assert_eq!(
            state.route_key(&press("PageDown", Window::Main), Screen::Projected),
            Some(expected)
        );
    }
}

#[test]
fn no_key_changes_a_cluster_that_stays_hidden() {
    for state in states().into_iter().filter(is_covered) {
        for press in all_keys().flat_map(|key| WINDOWS.map(|it| press(&key, it))) {
            for (screen, has_control) in
                [(Screen::Page, false), (Screen::Projected, false), (Screen::Projected, true)]
            {
                let (after, _) = after(&state, &KeyPress { has_control, ..press.clone() }, screen);
                let is_same =
                    after.cluster() == state.cluster() && after.is_playing() == state.is_playing();
                assert!(is_same || !is_covered(&after), "{press:?} under {:?}", state.ui().panel());
            }
        }
    }
}

#[test]
fn the_windows_differ_only_in_the_documented_keys() {
    let state = TestApp::new(3).0;
    let differing = |has_control| {
        let route = |key: &str, window| {
            state.route_key(&KeyPress { has_control, ..press(key, window) }, Screen::Projected)
        };
        all_keys()
            .filter(|key| route(key, Window::Main) != route(key, Window::Presenter))
            .collect::<Vec<_>>()
    };
    assert_eq!(differing(false), ["Escape", "F5"]);
    assert_eq!(differing(true), [""; 0]);
}

#[test]
fn the_focused_element_keeps_its_keys_and_an_embedded_page_opens_no_panel() {
    let state = TestApp::new(3).0;
    for press in all_keys().map(|key| press(&key, Window::Main)) {
        for (claim, screen) in
            [(Claim::Optional, Screen::Page), (Claim::Required, Screen::Projected)]
        {
            assert_eq!(state.route_key(&KeyPress { claim, ..press.clone() }, screen), None);
        }
        assert_eq!(after(&state, &press, Screen::Embedded).0.ui().panel(), None);
    }
}

#[test]
fn pausing_for_a_blank_screen_and_resuming_changes_nothing_else() {
    let script = TestApp::new(3).0.after(Action::play_script("cluster 3\nhold\ntimeout S1\nstep"));
    for state in states().into_iter().chain([script]) {
        let mut state = state.after(ClockAction::SetPlaying(true));
        let before = (state.position(), state.ui().panel());
        for plays in [false, false, true, true] {
            state = state.after(ClockAction::SetPlaying(plays));
            assert_eq!(
                (state.is_playing(), (state.position(), state.ui().panel())),
                (plays, before)
            );
        }
    }
}

#[test]
fn escape_closes_the_consequences_of_a_wrong_reply_before_it_leaves_the_projector_view() {
    let mut app = TestApp::new(3);
    app.apply(Action::play_lines("hold\ntimeout S1\ndeviate S3 refused\ndeliver S1->S3"));
    let escape = press("Escape", Window::Main);
    let exit = Some(Effect::Screen(ScreenEffect::Exit));
    assert_ne!(app.0.route_key(&escape, Screen::Projected), exit);
    let (closed, _) = after(&app.0, &escape, Screen::Projected);
    assert_eq!(closed.route_key(&escape, Screen::Projected), exit);
}

#[test]
fn only_playback_and_undo_pass_through_an_idle_field() {
    let named = [
        "ArrowLeft",
        "ArrowRight",
        "ArrowUp",
        "ArrowDown",
        "PageUp",
        "PageDown",
        "Enter",
        "Backspace",
        "Delete",
        "Home",
        "Process",
    ];
    let keys: Vec<_> = (' '..='~').map(String::from).chain(named.map(String::from)).collect();
    for (window, screen, period) in [
        (Window::Main, Screen::Page, ""),
        (Window::Main, Screen::Projected, ".|"),
        (Window::Main, Screen::Blank, ".|"),
        (Window::Presenter, Screen::Page, ".|"),
    ] {
        for (field, undo) in [(IdleField::Empty, ""), (IdleField::Sent, "Y|Z|y|z")] {
            // Returns the shortcuts that keep the focus, and those that leave the field.
            let shortcuts = |has_control, is_request_field| {
                let presses = keys.iter().map(|key| KeyPress { has_control, ..press(key, window) });
                let (keeping, leaving): (Vec<_>, Vec<_>) = presses
                    .filter(|press| press.passes_through(field, screen))
                    .partition(|press| press.keeps_focus(is_request_field));
                [keeping, leaving].map(|presses| {
                    presses.into_iter().map(|press| press.key).collect::<Vec<_>>().join("|")
                })
            };
            let all = format!(" |{period}ArrowLeft|ArrowRight|PageUp|PageDown|Home");
            assert_eq!(shortcuts(false, false), ["", &all]);
            let clicker = format!("{period}PageUp|PageDown|Home");
            assert_eq!(shortcuts(false, true), [" |ArrowLeft|ArrowRight", &clicker]);
            assert_eq!([shortcuts(true, false), shortcuts(true, true)], [[undo, ""]; 2]);
        }
    }
}

#[test]
fn both_kinds_of_clicker_return_from_a_detour() {
    let lesson = catalog("en").get("terms").expect("the lesson exists").clone();
    let state = TestApp::new(5).0.after(LessonAction::Open(lesson, 0));
    let detour = state.after(Action::play_lines("crash S2"));
    let step = Some(Effect::Dispatch(ClockAction::Step.into()));
    for detour in [detour.clone(), detour.after(LessonAction::PlayFreely)] {
        assert!(detour.has_diverged());
        for window in WINDOWS {
            let [page_down, arrow] = ["PageDown", "ArrowRight"].map(|key| press(key, window));
            let returned = after(&detour, &arrow, Screen::Projected);
            assert!(returned == after(&detour, &page_down, Screen::Projected));
            assert!(!returned.0.has_diverged());
            assert_eq!(
                detour.route_key(&KeyPress { has_shift: true, ..arrow }, Screen::Projected),
                step
            );
        }
        let alone = detour.route_key(&press("ArrowRight", Window::Main), Screen::Page);
        assert_eq!(alone, step, "a learner explores with the arrows");
    }
}
