//! Tests the request field from afar, and the controls that a reload keeps.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Notice, UiAction, parse_typed_value,
};
use cluster::Command;

use super::page::TestApp;

fn last_value(state: &AppState) -> Option<String> {
    state.history().branch().commands().iter().rev().find_map(|recorded| match &recorded.command {
        Command::Request(_, value) => Some(value.to_string()),
        _ => None,
    })
}

#[test]
fn a_request_from_afar_neither_sends_nor_clears_the_typed_text() {
    for typed in ["secret", "in#valid"] {
        let state = TestApp::with_leader(3).0.0.after(UiAction::SetRequestValue(typed.into()));
        let state = state.after(ClusterAction::RequestUntyped);
        assert_eq!(last_value(&state).as_deref(), Some("a"));
        assert_eq!((state.ui().typed_value(), state.ui().next_letter().as_str()), (typed, "b"));
    }
}

#[test]
fn a_reload_keeps_fault_injection_and_the_next_letter() {
    for percent in [None, Some(35)] {
        let mut state = TestApp::with_leader(3).0.0.after(ClockAction::InjectFaults(percent));
        for typed in ["", "x"] {
            state = state.after(UiAction::SetRequestValue(typed.into()));
            state = state.after(ClusterAction::Request(None));
        }
        let (restored, _) = AppState::restored(&state.stored()).expect("the run replays");
        let restored = restored.with_controls(&state.stored_controls());
        assert_eq!(restored.playback().fault_percent(), percent);
        assert_eq!(restored.ui().next_letter(), "b");
    }
}

#[test]
fn an_invisible_value_cannot_be_typed_but_still_opens() {
    for typed in ["\u{200b}", " \u{200b} \u{2060}", "\u{feff}", "\u{3164}", "\u{ad}\u{fe0f}"] {
        assert_eq!(parse_typed_value(typed), Err(Notice::InvisibleValue), "{typed:?}");
    }
    assert!(parse_typed_value("👩\u{200d}💻").is_ok_and(|value| value.is_some()));
    let scripted = TestApp::with_leader(3).0.0.after(Action::play_lines("request \"\u{200b}\""));
    let link = share::link::to_fragment(&scripted.shareable()).expect("the run fits");
    let opened = AppState::opened(&share::link::open(&link).expect("the link opens"));
    assert_eq!(last_value(&opened.expect("the run replays")).as_deref(), Some("\u{200b}"));
}
