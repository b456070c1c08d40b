//! Tests the timeline: its slider, markers and jump buttons.

use app_state::{AppState, ClockAction, ClusterAction, TravelAction, UiAction};
use cluster::Command;
use expect_test::expect;
use test_support::s;

use super::render::{Rendered, en, name, page};
use super::states::{apply, fresh, sample_states, violated, with_leader};

fn slider<'a>(rendered: &'a Rendered, attribute: &str) -> &'a str {
    rendered.attr("[role=slider]", attribute).unwrap_or_else(|| panic!("no {attribute}"))
}

/// Returns a run in which a leader crashes and another is elected.
fn eventful() -> AppState {
    let (state, leader) = with_leader(5);
    let state = apply(
        state,
        [ClusterAction::Request(None), ClusterAction::Execute(Command::Crash(leader))],
    );
    let mut state = apply(state, [ClockAction::Step]);
    while state.cluster().leader().is_none() {
        state = apply(state, [ClockAction::Step]);
    }
    state
}

#[test]
fn the_slider_reports_time_term_leader_and_event() {
    let rendered = page(&fresh(5));
    assert_eq!(slider(&rendered, "aria-label"), en!("timeline-time"));
    let value_text = slider(&rendered, "aria-valuetext");
    let expected = en!(
        "timeline-now",
        leads = "no",
        time = "0.177 s",
        term = 0_u64,
        place = 0_u64,
        all = 0_u64
    );
    assert_eq!(value_text, expected);

    let (state, _) = with_leader(5);
    let events = state.position();
    let state = apply(state, [TravelAction::Seek(events - 1)]);
    let rendered = page(&state);
    let now = state.cluster().now();
    let value_text = slider(&rendered, "aria-valuetext");
    let expected = en!(
        "timeline-now",
        leads = "yes",
        time = "0.236 s",
        term = 1_u64,
        leader = s(4),
        place = 16_u64,
        all = 17_u64
    );
    assert_eq!(value_text, expected);
    assert_eq!(slider(&rendered, "aria-valuemin"), "0");
    assert_eq!(slider(&rendered, "aria-valuenow"), (now / 1_000).to_string());
    assert_eq!(slider(&rendered, "tabindex"), "0");
}

#[test]
fn markers_are_labelled_buttons_with_one_tab_stop() {
    let rendered = page(&eventful());
    let markers = rendered.all("[role=toolbar] button");
    assert!(markers.len() >= 3, "{}", rendered.html());
    let reached = markers.iter().filter(|mark| mark.attr("tabindex") == Some("0")).count();
    assert_eq!(reached, 1);
    let names: Vec<String> = markers.into_iter().map(name).collect();
    expect![[r#"
        [
            "S4 was elected in term 1, 0.212 s",
            "Client request to S4, 0.240 s",
            "S4 crashed, 0.240 s",
            "S3 was elected in term 2, 0.457 s",
        ]
    "#]]
    .assert_debug_eq(&names);
}

#[test]
fn bands_name_term_and_leader() {
    let state = eventful();
    let state = apply(state, [ClockAction::PlayPause, ClockAction::Tick(5_000_000)]);
    let leader = state.cluster().leader().expect("there is a leader");
    let labels = page(&state).all_texts(".timeline-led .timeline-words");
    assert_eq!(
        labels.last().map(String::as_str),
        Some(en!("timeline-band", term = 2_u64, leaders = leader))
    );
}

#[test]
fn bands_label_elections_with_and_without_a_winner() {
    let hold = apply(fresh(3), [ClockAction::ToggleHold]);
    let timeouts =
        |state, count| apply(state, vec![ClusterAction::Execute(Command::Timeout(s(1))); count]);
    let state = apply(timeouts(hold, 1), [ClusterAction::Execute(Command::Timeout(s(2)))]);
    let mut state = apply(timeouts(state, 1), [ClusterAction::Execute(Command::Timeout(s(2)))]);
    let labels = |state: &AppState| page(state).all_texts(".timeline-election .timeline-words");
    state = apply(state, vec![ClockAction::Step; 3]);
    assert_eq!(
        labels(&state).last().map(String::as_str),
        Some(en!("timeline-band-undecided", term = 2_u64))
    );
    state = timeouts(state, 1);
    assert!(labels(&state).iter().any(|it| it == en!("timeline-band-leaderless", term = 2_u64)));
    while state.cluster().leader().is_none() {
        state = apply(state, [ClockAction::Step]);
    }
    assert_eq!(
        labels(&state).last().map(String::as_str),
        Some(en!("timeline-band-term", term = 3_u64))
    );
    state = apply(state, vec![ClockAction::Step; 3]);
    assert_eq!(labels(&state).last().map(String::as_str), Some(en!("timeline-band-election")));
}

#[test]
fn later_markers_are_dimmed() {
    let state = eventful();
    assert!(!page(&state).has(".later"));
    let rendered = page(&apply(state, [TravelAction::Seek(1)]));
    assert!(rendered.has(".later"));
    assert_eq!(rendered.reason(en!("timeline-live")), None);
}

#[test]
fn the_latest_button_is_shown_only_after_seeking_back() {
    let has_live_button = |state: &AppState| {
        page(state)
            .all_texts("button:not(.timeline-at-end)")
            .contains(&en!("timeline-live").to_owned())
    };
    let state = eventful();
    assert!(!has_live_button(&state));
    assert!(has_live_button(&apply(state, [TravelAction::Seek(0)])));
}

#[test]
fn messages_are_hidden_during_fast_scrubbing() {
    let scrubbing = apply(apply(eventful(), [UiAction::Scrub(true)]), [TravelAction::Seek(1)]);
    assert!(!page(&scrubbing).has("[data-note]"));
    assert!(page(&apply(scrubbing, [UiAction::Scrub(false)])).has("[data-note]"));
}

#[test]
fn a_jump_without_a_target_is_disabled() {
    let rendered = page(&fresh(3));
    let none_before = en!("jump-nothing-before", what = en!("jump-election"));
    let none_after = en!("jump-nothing-after", what = en!("jump-election"));
    assert_eq!(
        rendered.reason(en!("jump-previous", what = en!("jump-election"))),
        Some(none_before)
    );
    assert_eq!(rendered.reason(en!("jump-next", what = en!("jump-election"))), Some(none_after));
    let state = eventful();
    let rendered = page(&state);
    assert_eq!(rendered.reason(en!("jump-previous", what = en!("jump-election"))), None);
    assert_eq!(rendered.reason(en!("jump-next", what = en!("jump-election"))), Some(none_after));
    let rendered = page(&apply(state, [TravelAction::Seek(0)]));
    assert_eq!(rendered.reason(en!("jump-next", what = en!("jump-election"))), None);
}

#[test]
fn the_jump_target_can_be_chosen() {
    let rendered = page(&apply(fresh(3), [UiAction::SelectServer(Some(s(2)))]));
    assert_eq!(name(rendered.one("select.timeline-goal")), en!("jump-what"));
    let options = rendered.all_texts("select.timeline-goal option");
    let server = en!("jump-event-of", server = s(2));
    assert_eq!(options, [server, en!("jump-election"), en!("jump-commit"), en!("jump-violation")]);
}

#[test]
fn a_period_without_a_leader_is_labeled_from_its_start() {
    let labels = |state: &AppState| {
        page(state).all_texts(".timeline-vacant .timeline-words, .timeline-caption")
    };
    let (state, _) = with_leader(5);
    assert_eq!(labels(&state), [""; 0]);
    for state in [apply(state, [ClusterAction::CrashLeader]), eventful()] {
        assert_eq!(labels(&state), [en!("timeline-no-leader")]);
    }
}

#[test]
fn a_violation_has_a_marker() {
    let rendered = page(&violated());
    let names: Vec<String> = rendered.all(".timeline-sign").into_iter().map(name).collect();
    expect![[r#"
        [
            "S1 was elected in term 1, 0.239 s",
            "Election Safety violated, 0.239 s; 1 more event up to 0.239 s",
        ]
    "#]]
    .assert_debug_eq(&names);
}

#[test]
fn no_two_markers_share_a_position() {
    for state in sample_states() {
        let rendered = page(&state);
        let positions: Vec<&str> =
            rendered.all(".timeline-sign").iter().filter_map(|it| it.attr("style")).collect();
        let mut unique = positions.clone();
        unique.dedup();
        assert_eq!(positions, unique);
        assert_eq!(slider(&rendered, "role"), "slider");
    }
}
