//! Tests of playing a script in the app, where each step plays one line.

use app_state::{Action, AppState, ClockAction, ClusterAction, Notice, RunAction, TravelAction};
use cluster::Mode;
use expect_test::expect;

use super::page::Page;

const ELECTION: &str = "cluster 3\nhold\n\ntimeout S1 # a comment\ndeliver S1->S2\ndeliver S2->S1\n\
                        expect leader S1\nexpect S1 term 1\ncrash S1\nexpect leader S1\n";

fn playing(script: &str) -> Page {
    let mut page = Page::new(5);
    page.apply(Action::play_script(script));
    page
}

fn progress(page: &Page) -> Option<(usize, usize)> {
    page.0.timeline().program().map(|program| program.progress())
}

fn next(page: &Page) -> Option<String> {
    page.0.timeline().program()?.next_line().map(|line| line.command.to_string())
}

#[test]
fn the_setup_runs_at_once_and_the_rest_step_by_step() {
    let mut page = playing(ELECTION);
    assert_eq!((page.cluster().nodes().len(), page.cluster().mode()), (3, Mode::Hold));
    assert_eq!((page.cluster().steps(), page.0.is_playing()), (0, false));
    assert_eq!((progress(&page), next(&page).as_deref()), (Some((2, 9)), Some("timeout S1")));
    page.apply(ClockAction::Step);
    assert_eq!((page.in_flight().len(), next(&page).as_deref()), (2, Some("deliver S1->S2")));
}

#[test]
fn an_unreachable_cluster_state_is_rejected_before_it_is_shown() {
    let script = "cluster 3\nboot S1 term 2 log a@2\nboot S2 term 2 log a@1 b@2\ntimeout S3\n";
    let rejection = |load: fn(&str) -> Action| {
        let mut page = Page::new(5);
        page.try_apply(load(script));
        let Some(Notice::Script(error)) = page.0.ui().notice() else {
            panic!("the unreachable state should be rejected: {:?}", page.0.ui().notice());
        };
        assert_eq!(error.line, 3);
        assert_eq!((page.cluster().nodes().len(), page.0.timeline().program()), (5, None));
        error.to_string()
    };
    let message = rejection(Action::play_script);
    assert_eq!(rejection(Action::load_scenario), message);
    expect!["3: Raft cannot reach this state: the entries of term 2 start at two different positions, but a term has at most one leader (Election Safety); use `boot!` to start from it anyway"].assert_eq(&message);
    assert_eq!(playing(&script.replace("boot S1", "boot! S1")).cluster().nodes().len(), 3);
}

#[test]
fn a_scenario_loads_without_its_script() {
    let mut page = Page::new(5);
    page.apply(Action::load_scenario("cluster 3\nboot S1 term 2 log a@2\n"));
    assert_eq!((page.cluster().nodes().len(), page.0.timeline().program()), (3, None));
}

#[test]
fn expectations_are_checked_with_the_preceding_line() {
    let mut page = playing(ELECTION);
    (0..3).for_each(|_| page.apply(ClockAction::Step));
    assert_eq!((page.0.ui().notice(), next(&page).as_deref()), (None, Some("crash S1")));
    page.try_apply(ClockAction::Step);
    let Some(Notice::Script(error)) = page.0.ui().notice() else {
        panic!("the last expectation should fail: {:?}", page.0.ui().notice());
    };
    expect!["10: expected leader S1, but there is no leader"].assert_eq(&error.to_string());
}

#[test]
fn back_goes_back_in_the_script_too() {
    let mut page = playing(ELECTION);
    let start = page.cluster().clone();
    page.apply(ClockAction::Step);
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Back);
    assert_eq!(next(&page).as_deref(), Some("deliver S1->S2"));
    page.apply(TravelAction::Back);
    assert_eq!((next(&page).as_deref(), page.cluster()), (Some("timeout S1"), &start));
}

#[test]
fn the_user_can_intervene_between_lines() {
    let mut page = playing(ELECTION);
    page.apply(ClockAction::Step);
    page.apply(ClockAction::Step);
    let vote = page.in_flight()[1];
    page.apply(ClusterAction::Execute(cluster::Command::Drop(vote)));
    page.apply(ClusterAction::Execute(cluster::Command::Drop(page.in_flight()[0])));
    page.try_apply(ClockAction::Step);
    assert!(
        matches!(page.0.ui().notice(), Some(Notice::Script(_))),
        "the message no longer exists"
    );
    page.apply(TravelAction::Back);
    page.apply(TravelAction::Back);
    page.apply(ClockAction::Step);
    let has_forked = matches!(page.0.ui().notice(), Some(Notice::NewBranch { .. }));
    assert_eq!((has_forked, next(&page).as_deref()), (true, Some("crash S1")));
}

#[test]
fn a_scripted_delivery_is_animated() {
    let mut page = playing(ELECTION);
    page.apply(ClockAction::Animate(true));
    page.apply(ClockAction::Step);
    let (in_flight, before) = (page.in_flight(), progress(&page));
    page.apply(ClockAction::Step);
    let animation = page.0.playback().animation().expect("the delivery is animated").clone();
    assert_eq!((animation.message, progress(&page)), (Some(in_flight[0]), before));
    page.apply(ClockAction::FinishStep(animation.number));
    assert_eq!(next(&page).as_deref(), Some("deliver S2->S1"));
}

#[test]
fn step_runs_events_again_after_the_script_ends_or_is_left() {
    let mut page = playing("cluster 3\nhold\ntimeout S1");
    page.apply(ClockAction::Step);
    assert_eq!(next(&page), None);
    let in_flight = page.in_flight().len();
    page.apply(ClockAction::Step);
    assert_ne!(
        page.in_flight().len(),
        in_flight + 2,
        "the step delivers a message instead of repeating the timeout"
    );
    let mut page = playing(ELECTION);
    page.apply(RunAction::LeaveScript);
    assert_eq!(progress(&page), None);
}

#[test]
fn an_invalid_script_changes_nothing() {
    for (script, line) in
        [("cluster 3\nfly", 2), ("cluster 30", 1), ("cluster 3\nboot S9 term 1", 2)]
    {
        let mut page = Page::new(5);
        let before: AppState = page.0.clone();
        page.try_apply(Action::play_script(script));
        let Some(Notice::Script(error)) = page.0.ui().notice().cloned() else {
            panic!("{script} should be rejected");
        };
        assert_eq!(error.line, line);
        assert_eq!((page.cluster(), progress(&page)), (before.cluster().as_ref(), None));
    }
}

/// Running single lines lets a presenter type commands that have no button.
#[test]
fn script_lines_run_on_the_current_cluster() {
    let state = Page::new(5).0;
    let elected = state.clone().after(Action::play_lines("until leader\ncrash S1"));
    assert_eq!(elected.ui().notice(), None);
    assert!(elected.cluster().steps() > 4 && !elected.cluster().nodes()[0].is_up());
    assert_eq!(elected.clone().after(TravelAction::Undo).cluster(), state.cluster());
    // The valid lines run, and then the error is reported with its line number.
    let rejected = elected.clone().after(Action::play_lines("restart S1\nrestart S1"));
    assert!(rejected.cluster().nodes()[0].is_up());
    assert!(matches!(rejected.ui().notice(), Some(Notice::Script(error)) if error.line == 2));
    let unparsable = elected.clone().after(Action::play_lines("explode"));
    assert!(
        matches!(unparsable.ui().notice(), Some(Notice::Script(_)))
            && unparsable.cluster() == elected.cluster()
    );
}

/// The model checker generates scripts like this one when leader leases are enabled.
#[test]
fn a_line_can_advance_time_while_messages_are_held() {
    let mut page = playing(
        "cluster 3\nset latency 10s..10s\nhold\ntimer S1 0ms\nrun 0ms\ndeliver S1->S2\n\
         deliver S2->S1\nrun 136363us\ntimer S2 0ms\nrun 0ms\nexpect S1 leader and S2 term 2\n",
    );
    while next(&page).is_some() {
        page.apply(ClockAction::Step);
    }
    assert_eq!(page.cluster().now(), 136_363);
    let again = page.0.history().branch().run().play(|_, _| {}).expect("the run can be replayed");
    assert_eq!(again.nodes(), page.cluster().nodes());
}
