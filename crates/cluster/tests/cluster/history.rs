//! Tests of the history: recorded runs, branches, and the eviction of old branches. A
//! *position* is the number of steps before a point in the run.

use std::rc::Rc;

use cluster::history::{
    Branch, BranchId, History, MAX_BRANCHES, MAX_CACHED_BRANCHES, MAX_COMMANDS, MAX_STEPS,
    MarkKind, Run, RunError, TimedCommand,
};
use cluster::{Cluster, Command, Event, EventKind, Rejection, ServerEvent, Settings};
use raft::{Log, Persistent, ServerId, Timer};
use test_support::s;

/// Applies a command to the cluster at `position` and records it.
fn record(history: &mut History, position: u64, command: &Command) -> u64 {
    let before = history.branch().seek(position);
    let mut after = Cluster::clone(&before);
    let mut events = Vec::new();
    after.apply(command, &mut events).expect("the command is valid");
    let recorded = history.record(position, &before, command, &Rc::new(after), &events);
    recorded.expect("the run is within its limits")
}

fn with_steps(steps: u64) -> History {
    let mut history = History::new(Settings::default()).expect("the default settings are valid");
    for position in 0..steps {
        record(&mut history, position, &Command::Step);
    }
    history
}

fn crash(server: usize) -> Command {
    Command::Crash(s(server))
}

fn marks(branch: &Branch) -> Vec<(u64, MarkKind)> {
    branch.marks().map(|mark| (mark.position, mark.kind)).collect()
}

#[test]
fn repeating_a_recorded_command_does_not_fork() {
    let mut history = with_steps(20);
    record(&mut history, 20, &crash(1));
    let branch = history.branch().id();
    assert_eq!(record(&mut history, 5, &Command::Step), 6);
    assert_eq!(record(&mut history, 20, &crash(1)), 21);
    assert_eq!((history.branch().id(), history.branches().len()), (branch, 1));
    record(&mut history, 20, &crash(2));
    assert_eq!(history.branches().len(), 2);
}

/// Undoing a command and issuing it again returns to the original branch.
#[test]
fn redoing_a_command_returns_to_the_parent_branch() {
    let mut history = with_steps(20);
    record(&mut history, 20, &crash(1));
    let branch = history.branch().id();
    history.fork(20);
    assert!(history.is_detached());
    assert_eq!((history.branch().len(), history.branches().len()), (20, 2));
    record(&mut history, 20, &crash(1));
    assert_eq!((history.branch().id(), history.branches().len()), (branch, 1));
}

#[test]
fn an_unused_fork_is_discarded() {
    let mut history = with_steps(20);
    let branch = history.branch().id();
    for position in [15, 12, 10] {
        history.fork(position);
        assert_eq!((history.branch().len(), history.branches().len()), (position, 2));
        assert_eq!(history.branch().fork().map(|fork| fork.branch), Some(branch));
    }
    assert!(history.switch_to(branch));
    assert_eq!((history.branch().len(), history.branches().len()), (20, 1));
}

#[test]
fn a_forked_branch_replays_as_a_standalone_run() {
    let mut history = with_steps(30);
    record(&mut history, 10, &crash(3));
    let run = history.branch().run();
    let actions =
        [TimedCommand { after: 10, at: history.branch().seek(10).now(), command: crash(3) }];
    assert_eq!((&run.commands[..], run.steps), (&actions[..], 11));
    let mut other = History::new(Settings::default()).expect("the default settings are valid");
    other.open(&run, None).expect("a recorded run replays");
    assert_eq!(other.branch().tip(), history.branch().tip());
    assert_eq!(marks(other.branch()), marks(history.branch()));
    assert_eq!(marks(other.branch()).last(), Some(&(11, MarkKind::Crashed(s(3)))));
}

#[test]
fn a_branch_can_be_renamed_deleted_and_restored() {
    let mut history = with_steps(10);
    let old = history.branch().id();
    record(&mut history, 5, &crash(1));
    history.rename(old, Some("before".into()));
    assert_eq!(history.branches()[0].name(), Some("before"));
    assert!(
        history.delete(history.branch().id()).is_none(),
        "the current branch cannot be deleted"
    );
    let deleted = history.delete(old).expect("the branch exists");
    assert!(history.get(old).is_none() && !history.switch_to(old));
    history.restore(deleted);
    assert!(history.switch_to(old));
    assert_eq!(history.branch().len(), 10);
}

/// Dropping keyframes makes seeking slower but does not change its results.
#[test]
fn dropped_keyframes_are_rebuilt() {
    let mut history = with_steps(400);
    let (old, expected_cluster) = (history.branch().id(), history.branch().seek(390));
    let expected_marks = marks(history.branch());
    for _ in 0..=MAX_CACHED_BRANCHES {
        history.start_over(Settings::default(), &[]).expect("the default settings are valid");
        record(&mut history, 0, &Command::Step);
    }
    let without_keyframes = history.get(old).expect("the branch still exists");
    assert_eq!(
        (without_keyframes.seek(390), marks(without_keyframes)),
        (expected_cluster.clone(), expected_marks.clone())
    );
    assert!(history.switch_to(old));
    assert_eq!(
        (history.branch().seek(390), marks(history.branch())),
        (expected_cluster, expected_marks)
    );
    assert_eq!(history.branch().len(), 400);
}

#[test]
fn eviction_spares_named_branches() {
    let mut history = with_steps(3);
    let named = history.branch().id();
    history.rename(named, Some("kept".into()));
    for _ in 0..2 * MAX_BRANCHES {
        history.start_over(Settings::default(), &[]).expect("the default settings are valid");
    }
    assert_eq!(history.branches().len(), MAX_BRANCHES);
    assert!(history.get(named).is_some());
}

#[test]
fn copies_are_shown_once_and_evict_no_other_branch() {
    let mut history = with_steps(2 * MAX_BRANCHES as u64);
    let original = history.branch().clone();
    for steps in (0..original.len()).rev() {
        let run = original.run().truncated(steps);
        history.show_copy(&run, &|_| true).expect("the run replays");
        let copy = history.branch().clone();
        assert_eq!((copy.run(), copy.tip()), (run.clone(), &original.seek(steps)));
        history.show_copy(&run, &|_| true).expect("the run replays");
        assert_eq!(history.branch().id(), copy.id());
    }
    assert_eq!(history.branches().len(), MAX_BRANCHES);
    assert!(history.get(original.id()).is_some());
}

#[test]
fn a_new_branch_survives_even_if_all_others_are_named() {
    let mut history = with_steps(3);
    for number in 0..2 * MAX_BRANCHES {
        history.rename(history.branch().id(), Some(number.to_string().into()));
        let before = history.branch().id();
        history.start_over(Settings::default(), &[]).expect("the default settings are valid");
        assert!(history.branch().id() > before);
    }
    assert_eq!(history.branches().len(), MAX_BRANCHES);
}

/// The limit on branches with keyframes also holds when many are imported at once.
#[test]
fn imported_branches_drop_their_keyframes() {
    let run = with_steps(300).branch().run();
    let stored = |id| {
        History::from_stored((BranchId(id), None), &run, None).expect("a recorded run replays")
    };
    let mut history = stored(1);
    (2..20).for_each(|id| history.merge(&stored(id)));
    let with_keyframes = history.branches().iter().filter(|branch| branch.has_keyframes()).count();
    assert_eq!((history.branches().len(), with_keyframes), (19, MAX_CACHED_BRANCHES));
}

#[test]
fn events_of_a_server_are_found_in_both_directions() {
    let mut history = with_steps(300);
    record(&mut history, 300, &crash(4));
    let branch = history.branch();
    let positions_of = |server: ServerId| {
        let involves_server = |position: &u64| {
            let steps = branch.steps(*position - 1..*position);
            steps[0]
                .events
                .iter()
                .any(|event| cluster::history::servers_involved(event).contains(server))
        };
        (1..=branch.len()).filter(involves_server).collect::<Vec<u64>>()
    };
    for server in [s(1), s(4)] {
        let positions = positions_of(server);
        assert!(positions.len() > 10);
        for position in (0..=branch.len()).step_by(17) {
            let next = positions.iter().find(|&&other| other > position).copied();
            let before = positions.iter().rfind(|&&other| other < position).copied();
            assert_eq!(branch.event_of(server, position, true), next, "after {position}");
            assert_eq!(branch.event_of(server, position, false), before, "before {position}");
        }
    }
}

#[test]
fn boot_commands_are_part_of_the_initial_state() {
    let persistent =
        |term| Persistent { current_term: term, log: Log::default(), ..Default::default() };
    let boots = [Command::Boot(s(1), persistent(7)), Command::Boot(s(2), persistent(5))];
    let mut history = History::new(Settings::default()).expect("the default settings are valid");
    history.start_over(Settings::default(), &boots).expect("the initial states are valid");
    record(&mut history, 0, &Command::Boot(s(3), persistent(2)));
    assert_eq!(history.branch().len(), 0);
    record(&mut history, 0, &crash(1));
    let run = history.branch().run();
    assert_eq!((run.steps, run.commands.len()), (1, 4));
    assert_eq!(run.play(|_, _| ()).as_ref(), Ok(&**history.branch().tip()));
    let terms = history.branch().seek(0);
    let terms: Vec<u64> = terms.nodes().iter().map(|node| node.persistent().current_term).collect();
    assert_eq!(terms, [7, 5, 2, 0, 0]);
}

#[test]
fn a_run_that_boots_a_server_while_holding_replays_its_held_steps() {
    let mut history = History::new(Settings::default()).expect("the default settings are valid");
    let mut cluster = Cluster::clone(history.branch().tip());
    cluster.apply(&Command::Hold, &mut Vec::new()).expect("the mode can always change");
    let boot = Command::Boot(s(1), Persistent { current_term: 2, ..Default::default() });
    for command in [boot, Command::Timeout(s(1)), Command::Step, Command::Step] {
        let (before, mut events) = (Rc::new(cluster.clone()), Vec::new());
        cluster.apply(&command, &mut events).expect("the command is valid");
        let (position, after) = (history.branch().len(), Rc::new(cluster.clone()));
        history.record(position, &before, &command, &after, &events).expect("the run is short");
    }
    assert!(history.branch().run().play(|_, _| ()) == Ok(cluster));
}

#[test]
fn a_fork_at_the_start_keeps_the_boot_commands() {
    let persistent = Persistent { current_term: 7, log: Log::default(), ..Default::default() };
    let mut history = History::new(Settings::default()).expect("the default settings are valid");
    let boots = [Command::Boot(s(1), persistent)];
    history.start_over(Settings::default(), &boots).expect("the initial state is valid");
    record(&mut history, 0, &crash(1));
    record(&mut history, 0, &crash(2));
    assert_eq!(history.branches().len(), 3);
    let run = history.branch().run();
    assert_eq!(run.play(|_, _| ()).as_ref(), Ok(&**history.branch().tip()));
}

#[test]
fn an_invalid_run_reports_the_failing_action_or_step() {
    let settings = Settings::default();
    let action = |after, at, command| TimedCommand { after, at, command };
    let play = |commands: Vec<TimedCommand>, steps| {
        Run { settings, start: None, commands, steps }.play(|_, _| ()).err()
    };
    assert_eq!(play(Vec::new(), 100), None);
    assert_eq!(play(Vec::new(), MAX_STEPS + 1), Some(RunError::TooLong));
    let heal = action(3, 200_000, Command::Heal);
    assert_eq!(play(vec![heal.clone()], 3), Some(RunError::OutOfOrder(1)), "after the end");
    let too_late = Some(RunError::Command(1, Rejection::TimeInPast));
    assert_eq!(play(vec![action(0, 900_000, crash(1))], 5), too_late);
    let crashed_twice = vec![action(0, 0, crash(1)), action(1, 0, crash(1))];
    assert_eq!(play(crashed_twice, 5), Some(RunError::Command(2, Rejection::IsCrashed(s(1)))));
    let backward = vec![action(1, 0, crash(1)), action(0, 0, crash(2))];
    assert!(matches!(play(backward, 5), Some(RunError::Command(1, _) | RunError::OutOfOrder(2))));
    let steps = vec![action(0, 0, Command::Step)];
    assert_eq!(play(steps, 5), Some(RunError::OutOfOrder(1)), "a step is not an action");
    let all_crash = (0..5).map(|nth| action(nth, 0, crash(nth as usize + 1))).collect();
    assert_eq!(play(all_crash, 6), Some(RunError::Step(6, Rejection::NothingCanHappen)));
    let many = vec![action(0, 0, Command::Hold); MAX_COMMANDS + 1];
    assert_eq!(play(many, 6), Some(RunError::TooManyCommands));
    let no_servers = Settings { servers: 0, ..settings };
    let none =
        Run { settings: no_servers, start: None, commands: Vec::new(), steps: 0 }.play(|_, _| ());
    assert!(matches!(none, Err(RunError::Settings(_))));
}

/// Counting starts from the preceding keyframe, so the run is long enough to have several
/// keyframes.
#[test]
fn heartbeats_are_counted_up_to_every_position() {
    let is_heartbeat = |event: &Event| {
        matches!(event.kind, EventKind::Server(ServerEvent::TimedOut(_, Timer::Heartbeat)))
    };
    let mut history = with_steps(700);
    for position in [700, 333] {
        record(&mut history, position, &crash(1));
        let branch = history.branch().clone();
        let mut counted = 0;
        for step in branch.steps(0..branch.len()) {
            assert_eq!(branch.heartbeats_before(step.position), counted, "at {}", step.position);
            counted += step.events.iter().filter(|event| is_heartbeat(event)).count() as u64;
        }
        assert_eq!(branch.heartbeats_before(u64::MAX), counted);
        assert!(counted > 10, "{counted}");
    }
}

#[test]
fn a_denied_vote_is_marked_on_the_timeline() {
    let mut history = with_steps(0);
    let mut append = |command: &Command| {
        let end = history.branch().len();
        record(&mut history, end, command);
    };
    append(&Command::Timeout(s(1)));
    append(&Command::Timeout(s(2)));
    (0..8).for_each(|_| append(&Command::Step));
    let marks = marks(history.branch());
    assert!(marks.iter().any(|(_, kind)| matches!(kind, MarkKind::Rejected(_))), "{marks:?}");
}
