//! The bottom bar: the clock controls, the cluster commands, and the reasons why they are disabled.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Full, Notice, TravelAction, UiAction,
};
use cluster::{Command, Refusal};
use raft_workshop::app::controls::actions;
use test_support::{s, servers};

use super::draw::{self, Drawn, name};
use super::states::{does, fresh, violated, with_leader};

const NO_LEADER: &str = "There is no leader at the moment.";

fn draw(state: &AppState) -> Drawn {
    draw::part(state, actions(state))
}

#[test]
fn the_buttons_form_two_named_groups() {
    let drawn = draw(&fresh(5));
    let names: Vec<String> = drawn.all("button").into_iter().map(name).collect();
    assert_eq!(
        names,
        [
            "Back",
            "Pause",
            "Step",
            "Hold notes",
            "Slower",
            "Faster",
            "Crash leader",
            "Split network",
            "Heal network",
            "Force split vote",
            "Read",
            "Client request",
        ]
    );
    let groups: Vec<String> = drawn.all("[role=group]").into_iter().map(name).collect();
    assert_eq!(groups, ["The clock", "Interventions"]);
}

#[test]
fn back_crash_and_heal_start_out_disabled() {
    let drawn = draw(&fresh(5));
    let back = "This is where the run began: there is nothing to go back to.";
    assert_eq!(drawn.reason("Back"), Some(back));
    assert_eq!(drawn.reason("Crash leader"), Some(NO_LEADER));
    assert_eq!(drawn.reason("Client request"), Some(NO_LEADER));
    let whole = "The network is whole: there is nothing to heal.";
    assert_eq!(drawn.reason("Heal network"), Some(whole));
    for button in ["Pause", "Step", "Hold notes", "Split network", "Force split vote"] {
        assert_eq!(drawn.reason(button), None, "{button}");
    }
}

#[test]
fn with_a_leader_all_buttons_are_enabled() {
    let (state, _) = with_leader(5);
    let state = does(state, [ClusterAction::Do(Command::Split(vec![servers(&[1])]))]);
    let drawn = draw(&state);
    for button in drawn.all("button") {
        assert_eq!(draw::reason(button), None, "{}", name(button));
    }
}

#[test]
fn back_is_enabled_during_the_first_animation() {
    let state = does(fresh(5), [ClockAction::Animate(true), ClockAction::Step]);
    assert!(state.past().is_empty());
    assert_eq!(draw(&state).reason("Back"), None);
}

#[test]
fn the_main_button_toggles_between_play_and_pause() {
    let state = fresh(3);
    let drawn = draw(&state);
    assert!(drawn.all("button").into_iter().all(|button| name(button) != "Play"));
    drawn.button("Pause");
    let drawn = draw(&does(state, [ClockAction::PlayPause]));
    assert!(drawn.all("button").into_iter().all(|button| name(button) != "Pause"));
    drawn.button("Play");
}

#[test]
fn hold_is_a_switch() {
    let pressed =
        |state: &AppState| draw(state).button("Hold notes").attr("aria-pressed").map(str::to_owned);
    let state = fresh(3);
    assert_eq!(pressed(&state).as_deref(), Some("false"));
    assert_eq!(pressed(&does(state, [ClockAction::ToggleHold])).as_deref(), Some("true"));
}

#[test]
fn the_speed_is_shown_and_its_limits_disable_the_buttons() {
    let drawn = draw(&fresh(3));
    assert_eq!(drawn.words("output"), "1 : 100");
    assert_eq!((drawn.reason("Slower"), drawn.reason("Faster")), (None, None));
    let drawn = draw(&fresh(3).at_slowness(1_000));
    assert_eq!(drawn.words("output"), "1 : 1000");
    assert_eq!(drawn.reason("Slower"), Some("This is the slowest."));
    let drawn = draw(&fresh(3).at_slowness(1));
    assert_eq!(drawn.words("output"), "1 : 1");
    assert!(drawn.reason("Faster").is_some_and(|reason| reason.contains("real time")));
}

#[test]
fn split_vote_explains_why_it_is_disabled() {
    let alone = "With one server no vote can be split: its own vote is a majority.";
    assert_eq!(draw(&fresh(1)).reason("Force split vote"), Some(alone));
    let state = does(
        fresh(3),
        [ClusterAction::Do(Command::Crash(s(1))), ClusterAction::Do(Command::Crash(s(2)))],
    );
    let reason = draw(&state).reason("Force split vote").map(str::to_owned);
    assert!(reason.is_some_and(|reason| reason.contains("No majority")));
}

#[test]
fn step_explains_that_nothing_can_happen() {
    let crashes =
        (1..=3).map(|server| Action::Cluster(ClusterAction::Do(Command::Crash(s(server)))));
    let drawn = draw(&does(fresh(3), crashes));
    let reason = "Nothing can happen: no note is under way and no timer is running.";
    assert_eq!(drawn.reason("Step"), Some(reason));
}

#[test]
fn a_violation_disables_every_button_that_would_continue() {
    let drawn = draw(&violated());
    for button in ["Play", "Step", "Force split vote", "Client request"] {
        let reason = drawn.reason(button).unwrap_or_else(|| panic!("{button} can be pressed"));
        assert!(reason.starts_with("The run has stopped"), "{button}: {reason}");
    }
    assert_eq!(drawn.reason("Back"), None, "one can go back before it");
}

#[test]
fn the_value_of_a_request_can_be_typed_or_is_the_next_letter() {
    let (state, _) = with_leader(3);
    let drawn = draw(&state);
    let field = drawn.one("input");
    assert_eq!((field.attr("value"), field.attr("placeholder")), (Some(""), Some("a")));
    assert_eq!(name(field), "Value of the next client request");
    let state = does(
        state,
        [
            Action::Cluster(ClusterAction::Request(None)),
            Action::Ui(UiAction::Type("x=5".to_owned())),
        ],
    );
    let drawn = draw(&state);
    let field = drawn.one("input");
    assert_eq!((field.attr("value"), field.attr("placeholder")), (Some("x=5"), Some("b")));
}

#[test]
fn a_failed_action_is_reported_in_the_status_line() {
    let notice = |state: AppState, action: Action| {
        let state = state.after(action);
        assert!(state.ui().notice().is_some());
        draw(&state).words("[role=status]")
    };
    assert_eq!(draw(&fresh(3)).words("[role=status]"), "");
    assert_eq!(notice(fresh(3), Action::Cluster(ClusterAction::CrashLeader)), NO_LEADER);
    assert!(
        notice(fresh(3), Action::Travel(TravelAction::Back))
            .starts_with("This is where the run began")
    );
    let type_and_ask = |text: &str| {
        let (state, _) = with_leader(3);
        notice(
            state.after(UiAction::Type(text.to_owned())),
            Action::Cluster(ClusterAction::Request(None)),
        )
    };
    assert!(type_and_ask("a b").starts_with("A value can’t contain “ ”"));
    assert!(type_and_ask(&"x".repeat(40)).starts_with("A value has at most 16 bytes"));
    assert!(type_and_ask("no-op").starts_with("This value stands for"));
}

#[test]
fn a_full_run_offers_a_new_cluster_from_here() {
    let with_notice = |notice: Notice| draw(&fresh(3).after(UiAction::Notify(notice)));
    let acts = with_notice(Notice::Full(Full::Acts));
    assert!(acts.words("[role=status]").contains("This run has 10000 acts"));
    assert!(acts.words("[role=status]").contains("It plays on"));
    assert_eq!(acts.reason("New cluster from here"), None);
    let events = with_notice(Notice::Full(Full::Events));
    assert!(events.words("[role=status]").contains("This run has 2000000 events"));
    assert_eq!(events.reason("New cluster from here"), None);
    let time = with_notice(Notice::Refused(Refusal::TimeTooLong));
    assert_eq!(time.reason("New cluster from here"), None);
    let other = with_notice(Notice::Refused(Refusal::NoLeader));
    assert!(!other.html().contains("New cluster from here"));
}
