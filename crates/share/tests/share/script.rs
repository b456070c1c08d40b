//! Tests of exporting a recorded simulation (a *run*) as a script.

use cluster::history::{Run, TimedCommand};
use cluster::{Cluster, Command, Event, EventKind, OperatorEvent, Rejection, Settings};
use proptest::prelude::*;
use raft::{BreakableRule, BrokenRules, Config};
use script::{MAX_STEPS_PER_LINE, Runner, parse, transcript};
use share::to_script;
use test_support::s;
use text::key;

use super::runs::{Recorder, events_of, runs};
use super::{cases, key_of};

/// Runs a script and returns the final cluster and all events.
fn run_script(script: &str) -> (Cluster, Vec<Event>) {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    for line in &parse(script).expect("the exported script parses").lines {
        let result = runner.run_line(line, &mut events);
        result.unwrap_or_else(|error| panic!("{error}\n{script}"));
    }
    (runner.into_cluster(), events)
}

fn without_settings(events: &[Event]) -> Vec<&Event> {
    events
        .iter()
        .filter(|event| !matches!(event.kind, EventKind::Operator(OperatorEvent::Set(_))))
        .collect()
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn the_script_reproduces_the_run(run in runs(0..80)) {
        let script = to_script(&run).expect("a short run can be exported");
        let (cluster, events) = run_script(&script);
        // Unlike the run, the script reports the rules that are disabled from the start.
        let broken = run.settings.raft.broken.iter().count();
        prop_assert!(events[..broken].iter().all(|event| matches!(event.kind, EventKind::Operator(OperatorEvent::Broken(_)))));
        let expected = events_of(&run);
        prop_assert_eq!(
            without_settings(&events[broken..]), without_settings(&expected), "{}", script
        );
        let end = run.play(|_, _| {}).expect("a recorded run replays");
        prop_assert_eq!(cluster, end, "{}", script);
    }
}

#[test]
fn changes_before_the_first_event_stay_out_of_the_preamble() {
    let mut recorder = Recorder::new(Settings::default());
    let raft = Config { check_quorum: true, ..Config::default() };
    recorder.apply(&Command::set(Settings { raft, ..Settings::default() }));
    recorder.apply(&Command::Break(BreakableRule::RandomTimeouts));
    recorder.apply(&Command::set(*recorder.cluster.settings()));
    recorder.run_for(400_000);
    let run = recorder.run();
    let script = to_script(&run).expect("a short run can be exported");
    let preamble =
        "cluster 5\nseed 1\nrun 0ms\nset check-quorum on\nrun 0ms\nbreak random-timeouts\n";
    assert!(script.starts_with(preamble), "{script}");
    let (_, events) = run_script(&script);
    assert_eq!(transcript::text(&events), transcript::text(&events_of(&run)));
}

#[test]
fn initially_disabled_rules_are_in_the_preamble() {
    let broken = BrokenRules::default().with(BreakableRule::VoteOnce);
    let settings = Settings { raft: Config { broken, ..Config::default() }, ..Settings::default() };
    let run = Run { settings, start: None, commands: Vec::new(), steps: 2 };
    let script = "cluster 5\nseed 1\nbreak vote-once\nstep 2\n".to_string();
    assert_eq!(to_script(&run), Ok(script));
}

#[test]
fn long_steps_and_waits_are_split_into_several_lines() {
    let mut run =
        Run { settings: Settings::default(), start: None, commands: Vec::new(), steps: 250_000 };
    let script = to_script(&run).expect("the steps fit in a script");
    let steps = "\nstep 100000\nstep 100000\nstep 50000\n";
    assert_eq!(MAX_STEPS_PER_LINE, 100_000);
    assert!(script.ends_with(steps), "{script}");

    let mut recorder = Recorder::new(Settings { servers: 1, ..Settings::default() });
    recorder.apply(&Command::Crash(s(1)));
    recorder.run_for(9_000_000_000);
    recorder.apply(&Command::Restart(s(1)));
    run = recorder.run();
    let script = to_script(&run).expect("a long wait can be exported");
    assert!(
        script.ends_with("crash S1\nrun 3600s\nrun 3600s\nrun 1800s\nrestart S1\n"),
        "{script}"
    );
}

#[test]
fn a_run_over_the_script_limits_is_rejected() {
    let run =
        Run { settings: Settings::default(), start: None, commands: Vec::new(), steps: 1_000_000 };
    let error = to_script(&run).expect_err("the run has too many events");
    assert_eq!(key_of(&error.message), key!("error-too-much-work"));

    let settings = Settings { servers: 1, ..Settings::default() };
    let toggle = |nth: u64| match nth % 2 {
        0 => Command::Crash(s(1)),
        _ => Command::Restart(s(1)),
    };
    let action = |nth| TimedCommand { after: nth, at: nth, command: toggle(nth) };
    let run =
        Run { settings, start: None, commands: (0..6_000).map(action).collect(), steps: 6_000 };
    let error = to_script(&run).expect_err("the script has too many lines");
    assert_eq!(key_of(&error.message), key!("error-too-many-lines"));
}

#[test]
fn a_rejected_command_is_reported_with_its_line() {
    let actions = vec![TimedCommand { after: 0, at: 0, command: Command::Restart(s(2)) }];
    let run = Run { settings: Settings::default(), start: None, commands: actions, steps: 1 };
    let error = to_script(&run).expect_err("S2 is up");
    assert_eq!((error.line, error.message), (3, Rejection::IsNotCrashed(s(2)).into()));
}
