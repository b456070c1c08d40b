//! Tests the bottom bar: the playback controls, the cluster commands, and the reason that each
//! button gives when it is disabled.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Notice, RunLimit, TravelAction, UiAction,
};
use cluster::history::{MAX_COMMANDS, MAX_STEPS};
use cluster::{Command, Rejection};
use raft_workshop::app::controls::action_bar;
use test_support::{s, servers};

use super::render::{self, Rendered, en, name};
use super::states::{apply, fresh, violated, with_leader};

fn render(state: &AppState) -> Rendered {
    render::fragment(state, action_bar(state))
}

#[test]
fn the_buttons_form_named_groups() {
    let rendered = render(&fresh(5));
    let names: Vec<String> = rendered.all("button").into_iter().map(name).collect();
    assert_eq!(
        names,
        [
            en!("button-back"),
            en!("button-pause"),
            en!("button-step"),
            en!("button-hold"),
            en!("button-slower"),
            en!("speed-auto"),
            en!("button-faster"),
            en!("button-crash-leader"),
            en!("button-split"),
            en!("button-heal"),
            en!("button-split-vote"),
            en!("button-read"),
            en!("button-request"),
            en!("button-more-controls"),
        ]
    );
    let groups: Vec<String> = rendered.all("[role=group]").into_iter().map(name).collect();
    assert_eq!(groups, [en!("actions-clock"), en!("speed-label"), en!("actions-faults")]);
}

#[test]
fn back_crash_and_heal_start_out_disabled() {
    let rendered = render(&fresh(5));
    let back = en!("notice-nothing-before");
    assert_eq!(rendered.reason(en!("button-back")), Some(back));
    assert_eq!(rendered.reason(en!("button-crash-leader")), Some(en!("rejection-no-leader")));
    assert_eq!(rendered.reason(en!("button-request")), Some(en!("rejection-no-leader")));
    let nothing_to_heal = en!("rejection-nothing-to-heal");
    assert_eq!(rendered.reason(en!("button-heal")), Some(nothing_to_heal));
    for button in [
        en!("button-pause"),
        en!("button-step"),
        en!("button-hold"),
        en!("button-split"),
        en!("button-split-vote"),
    ] {
        assert_eq!(rendered.reason(button), None, "{button}");
    }
}

#[test]
fn with_a_leader_all_buttons_are_enabled() {
    let (state, _) = with_leader(5);
    let state = apply(state, [ClusterAction::Execute(Command::Split(vec![servers(&[1])]))]);
    let rendered = render(&state);
    for button in rendered.all("button") {
        assert_eq!(render::reason(button), None, "{}", name(button));
    }
}

#[test]
fn back_is_enabled_during_the_first_animation() {
    let state = apply(fresh(5), [ClockAction::Animate(true), ClockAction::Step]);
    assert!(state.past().is_empty());
    assert_eq!(render(&state).reason(en!("button-back")), None);
}

#[test]
fn the_main_button_toggles_between_play_and_pause() {
    let state = fresh(3);
    let rendered = render(&state);
    assert!(rendered.all("button").into_iter().all(|button| name(button) != en!("button-play")));
    rendered.button(en!("button-pause"));
    let rendered = render(&apply(state, [ClockAction::PlayPause]));
    assert!(rendered.all("button").into_iter().all(|button| name(button) != en!("button-pause")));
    rendered.button(en!("button-play"));
}

#[test]
fn hold_is_a_switch() {
    let pressed = |state: &AppState| {
        render(state).button(en!("button-hold")).attr("aria-pressed").map(str::to_owned)
    };
    let state = fresh(3);
    assert_eq!(pressed(&state).as_deref(), Some("false"));
    assert_eq!(pressed(&apply(state, [ClockAction::ToggleHold])).as_deref(), Some("true"));
}

#[test]
fn the_speed_is_shown_and_its_limits_disable_the_buttons() {
    let speed = |rendered: &Rendered| name(rendered.one("[data-action=speed]"));
    let rendered = render(&fresh(3));
    assert_eq!(speed(&rendered), en!("speed-auto"));
    assert_eq!(
        (rendered.reason(en!("button-slower")), rendered.reason(en!("button-faster"))),
        (None, None)
    );
    let rendered = render(&fresh(3).with_slowdown(1_000));
    assert_eq!(speed(&rendered), en!("speed-fixed", factor = 1_000_u64));
    assert_eq!(rendered.reason(en!("button-slower")), Some(en!("speed-slowest")));
    let rendered = render(&fresh(3).with_slowdown(1));
    assert_eq!(speed(&rendered), en!("speed-fixed", factor = 1_u64));
    assert_eq!(rendered.reason(en!("button-faster")), Some(en!("speed-fastest")));
}

#[test]
fn split_vote_explains_why_it_is_disabled() {
    let alone = en!("rejection-split-vote-alone");
    assert_eq!(render(&fresh(1)).reason(en!("button-split-vote")), Some(alone));
    let state = apply(
        fresh(3),
        [
            ClusterAction::Execute(Command::Crash(s(1))),
            ClusterAction::Execute(Command::Crash(s(2))),
        ],
    );
    let no_majority = en!("rejection-split-vote-no-majority");
    assert_eq!(render(&state).reason(en!("button-split-vote")), Some(no_majority));
}

#[test]
fn step_explains_that_nothing_can_happen() {
    let crashes =
        (1..=3).map(|server| Action::Cluster(ClusterAction::Execute(Command::Crash(s(server)))));
    let rendered = render(&apply(fresh(3), crashes));
    let reason = en!("rejection-nothing-can-happen");
    assert_eq!(rendered.reason(en!("button-step")), Some(reason));
}

#[test]
fn a_violation_disables_every_button_that_would_continue() {
    let rendered = render(&violated());
    let rejection = Rejection::Stopped(cluster::Property::ElectionSafety);
    let stopped = explain::rejection(&text::Texts::english(), &rejection);
    for button in
        [en!("button-play"), en!("button-step"), en!("button-split-vote"), en!("button-request")]
    {
        let reason = rendered.reason(button).unwrap_or_else(|| panic!("{button} can be pressed"));
        assert_eq!(reason, stopped, "{button}");
    }
    assert_eq!(rendered.reason(en!("button-back")), None, "the user can go back");
}

#[test]
fn the_value_of_a_request_can_be_typed_or_is_the_next_letter() {
    let (state, _) = with_leader(3);
    let rendered = render(&state);
    let field = rendered.one("input");
    assert_eq!((field.attr("value"), field.attr("placeholder")), (Some(""), Some("a")));
    assert_eq!(name(field), en!("request-value"));
    let state = apply(
        state,
        [
            Action::Cluster(ClusterAction::Request(None)),
            Action::Ui(UiAction::SetRequestValue("x=5".to_owned())),
        ],
    );
    let rendered = render(&state);
    let field = rendered.one("input");
    assert_eq!((field.attr("value"), field.attr("placeholder")), (Some("x=5"), Some("b")));
}

#[test]
fn a_failed_action_is_reported_in_the_status_line() {
    let notice = |state: AppState, action: Action| {
        let state = state.after(action);
        assert!(state.ui().notice().is_some());
        render(&state).plain_text("[role=status]")
    };
    assert_eq!(render(&fresh(3)).plain_text("[role=status]"), "");
    assert_eq!(
        notice(fresh(3), Action::Cluster(ClusterAction::CrashLeader)),
        en!("rejection-no-leader")
    );
    assert_eq!(notice(fresh(3), Action::Travel(TravelAction::Back)), en!("notice-nothing-before"));
    let type_and_ask = |text: &str| {
        let (state, _) = with_leader(3);
        notice(
            state.after(UiAction::SetRequestValue(text.to_owned())),
            Action::Cluster(ClusterAction::Request(None)),
        )
    };
    assert_eq!(type_and_ask("a#b"), en!("value-forbidden", character = "#"));
    let limit = en!("value-too-long", most = 16_u64);
    assert_eq!(type_and_ask("сообщение"), en!("value-fits", limit = limit, text = "сообщени"));
    assert_eq!(type_and_ask("no-op"), en!("value-reserved"));
}

#[test]
fn a_run_at_its_limit_offers_to_continue_in_a_new_cluster() {
    let with_notice = |notice: Notice| render::page(&fresh(3).after(UiAction::Notify(notice)));
    let commands = with_notice(Notice::LimitReached(RunLimit::Commands));
    let notice = en!("notice-full-actions", most = MAX_COMMANDS);
    assert_eq!(commands.plain_text("#notice"), [notice, en!("new-from-here")].concat());
    assert_eq!(commands.reason(en!("new-from-here")), None);
    let events = with_notice(Notice::LimitReached(RunLimit::Steps));
    let notice = en!("notice-full-events", most = MAX_STEPS);
    assert_eq!(events.plain_text("#notice"), [notice, en!("new-from-here")].concat());
    assert_eq!(events.reason(en!("new-from-here")), None);
    let time = with_notice(Notice::Rejected(Rejection::TimeTooLong));
    assert_eq!(time.reason(en!("new-from-here")), None);
    let other = with_notice(Notice::Rejected(Rejection::NoLeader));
    assert!(!other.html().contains(en!("new-from-here")));
}
