//! Tests of client requests, which carry the typed value or else the next letter of the alphabet.

use app_state::{AppState, ClusterAction, Notice, RunAction, UiAction, parse_typed_value};
use cluster::{ClientEvent, EventKind, Rejection};
use raft::{MAX_VALUE_BYTES, ValueError};
use test_support::value;
use test_support::{TYPED_VALUES, typed_value};

use super::page::TestApp;

/// Returns the value of the last client request.
fn last_request(app: &TestApp) -> String {
    let events = &app.0.timeline().latest().expect("at least one step is recorded").events;
    let last_request = events.iter().find_map(|event| match event.kind {
        EventKind::Client(ClientEvent::Requested(_, _, value)) => Some(value.to_string()),
        _ => None,
    });
    last_request.expect("a client sent a request")
}

#[test]
fn letters_cycle_through_the_alphabet() {
    let (mut app, _) = TestApp::with_leader(3);
    let mut all = String::new();
    for _ in 0..28 {
        let next = app.0.ui().next_letter();
        app.apply(ClusterAction::Request(None));
        assert_eq!(last_request(&app), next);
        all += &next;
    }
    assert_eq!(all, "abcdefghijklmnopqrstuvwxyzab");
}

#[test]
fn a_typed_value_is_sent_once_and_uses_no_letter() {
    let (mut app, leader) = TestApp::with_leader(3);
    app.apply(UiAction::SetRequestValue("  x=5 ".to_owned()));
    app.apply(ClusterAction::Request(None));
    assert_eq!((last_request(&app).as_str(), app.0.ui().typed_value()), ("x=5", ""));
    app.apply(UiAction::SetRequestValue("  ".to_owned()));
    app.apply(ClusterAction::Request(Some(leader)));
    assert_eq!((last_request(&app).as_str(), app.0.ui().next_letter().as_str()), ("a", "b"));
}

#[test]
fn a_request_to_a_follower_is_redirected() {
    let (mut app, leader) = TestApp::with_leader(3);
    let other = app.cluster().members().without(leader).iter().next().expect("there is a follower");
    app.step_until(|app| {
        app.cluster().nodes().iter().all(|node| node.persistent().voted_for.is_some())
    });
    app.step_until(|app| app.in_flight().is_empty());
    app.apply(ClusterAction::Request(Some(other)));
    let events = &app.0.timeline().latest().expect("at least one step is recorded").events;
    let redirect = EventKind::Client(ClientEvent::Redirected(
        cluster::RequestId(1),
        other,
        leader,
        value("a"),
    ));
    assert!(events.iter().any(|event| event.kind == redirect), "{events:?}");
}

#[test]
fn an_invalid_value_is_reported_and_stays_in_the_field() {
    let (mut app, _) = TestApp::with_leader(3);
    let invalid = [
        ("say\"".to_owned(), ValueError::Forbidden('"')),
        ("a@1".to_owned(), ValueError::Forbidden('@')),
        ("no-op".to_owned(), ValueError::Reserved),
    ];
    for (typed, error) in invalid {
        app.apply(UiAction::SetRequestValue(typed.clone()));
        app.assert_rejected(ClusterAction::Request(None), Notice::Value(error));
        assert_eq!(
            (app.0.ui().typed_value(), app.0.ui().next_letter().as_str()),
            (typed.as_str(), "a")
        );
    }
    app.apply(UiAction::SetRequestValue("<b>&amp;".to_owned()));
    app.apply(ClusterAction::Request(None));
    assert_eq!(last_request(&app), "<b>&amp;");
}

#[test]
fn words_are_sent_and_a_long_text_is_rejected_with_the_part_that_fits() {
    let (mut app, _) = TestApp::with_leader(3);
    for (nth, typed) in TYPED_VALUES.into_iter().enumerate() {
        app.apply(UiAction::SetRequestValue(format!(" {typed}\u{3000}")));
        app.apply(ClusterAction::Request(None));
        assert_eq!(last_request(&app), typed_value(nth).as_str());
        let long = [typed; MAX_VALUE_BYTES].join(" ");
        let Err(Notice::LongValue(fitting)) = parse_typed_value(&long) else {
            panic!("{long} is not refused for its length");
        };
        app.apply(UiAction::SetRequestValue(long.clone()));
        app.assert_rejected(ClusterAction::Request(None), Notice::LongValue(fitting.clone()));
        let rest = long.strip_prefix(&fitting).expect("the notice quotes the text as it was typed");
        let next = rest.trim_start().chars().next().expect("something does not fit");
        let longer = &long[..long.len() - rest.trim_start().len() + next.len_utf8()];
        assert!(
            parse_typed_value(&fitting).is_ok() && parse_typed_value(longer).is_err(),
            "{long}"
        );
    }
}

#[test]
fn a_rejected_request_keeps_its_value() {
    let mut app = TestApp::new(3);
    app.apply(UiAction::SetRequestValue("x".to_owned()));
    app.assert_rejected(ClusterAction::Request(None), Notice::Rejected(Rejection::NoLeader));
    assert_eq!((app.0.ui().typed_value(), app.0.ui().next_letter().as_str()), ("x", "a"));
    app.apply(UiAction::SetRequestValue(String::new()));
    app.assert_rejected(ClusterAction::Request(None), Notice::Rejected(Rejection::NoLeader));
    assert_eq!(app.0.ui().next_letter(), "a");
}

#[test]
fn the_letters_continue_after_a_reload_and_in_a_shared_run() {
    let (mut app, _) = TestApp::with_leader(3);
    for typed in ["x=1", "", ""].repeat(14) {
        app.apply(UiAction::SetRequestValue(typed.to_owned()));
        app.apply(ClusterAction::Request(None));
        let (reloaded, _) = AppState::restored(&app.0.stored()).expect("the run replays");
        let shared = TestApp::new(3).0.after(RunAction::Open(app.0.saved().into()));
        for state in [reloaded, shared] {
            assert_eq!(state.ui().next_letter(), app.0.ui().next_letter());
        }
    }
}

#[test]
fn the_next_letter_skips_those_that_were_typed() {
    let (mut app, _) = TestApp::with_leader(3);
    let mut all = String::new();
    for typed in ["r", "a", "", "d", "c", "", "a", ""].into_iter().chain([""; 13]) {
        app.apply(UiAction::SetRequestValue(typed.to_owned()));
        app.apply(ClusterAction::Request(None));
        all += &last_request(&app);
    }
    assert_eq!(all, "rabdceafghijklmnopqst");
}
