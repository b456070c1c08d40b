//! A run that continues from a point in another run behaves as the original would have.

use std::rc::Rc;

use cluster::{Cluster, Command, Envelope, Settings, Violation};
use proptest::prelude::*;
use raft::{BreakableRule, BrokenRules, Config, Payload};
use test_support::schedule::{
    RandomAction, Schedule, contested_elections, leader_churn, membership_changes, schedules,
    snapshot_transfers,
};

use super::cases;

/// Returns the cluster after the first part of a schedule, and the remaining actions.
fn run_first_part(schedule: &Schedule, at: f64) -> (Cluster, &[RandomAction]) {
    let (before, after) = schedule.actions.split_at((schedule.actions.len() as f64 * at) as usize);
    let mut cluster = schedule.cluster();
    for action in before {
        action.apply(&mut cluster, &mut Vec::new(), &mut |_, _| {});
    }
    (cluster, after)
}

/// Returns a cluster that continues from this one, or `None` after a safety violation.
fn continue_from(cluster: &Cluster) -> Option<Cluster> {
    let (settings, state) = cluster.starting_state().ok()?;
    let continued = Cluster::starting_from(settings, &state);
    let continued = continued.unwrap_or_else(|error| panic!("{error}: {state:?}"));
    let (_, again) = continued.starting_state().expect("there is no violation");
    assert_eq!(again, state);
    Some(continued)
}

fn all_schedules() -> impl Strategy<Value = Schedule> {
    let actions = || 40..160_usize;
    prop_oneof![
        schedules(actions()),
        leader_churn(actions()),
        contested_elections(actions()),
        snapshot_transfers(actions()),
        membership_changes(actions())
    ]
}

/// Returns a cluster's servers and messages, omitting anything that depends on randomness or on
/// waiting clients.
fn observable_state(cluster: &Cluster) -> impl PartialEq + std::fmt::Debug + use<> {
    let server = |node: &cluster::Node| {
        let summary = node.server().map(|server| {
            let volatile = server.volatile();
            (
                volatile.commit_index,
                volatile.last_applied,
                server.role().kind().name(),
                server.known_leader(),
            )
        });
        (node.persistent().clone(), format!("{} {summary:?}", node.state().name()))
    };
    let message =
        |it: &Rc<Envelope>| (it.id.0, it.from.number(), it.to.number(), it.message.clone());
    let messages = cluster.network().envelopes().iter().map(message);
    let servers = cluster.nodes().iter().map(server);
    (servers.collect::<Vec<_>>(), messages.collect::<Vec<_>>())
}

/// Returns the violation without the server that applied an entry first, which a starting state
/// does not record.
fn comparable_violation(cluster: &Cluster) -> Option<Violation> {
    let mut violation = cluster.violation()?.to_owned();
    if let Violation::AppliedDifferently { first, second, .. } = &mut violation {
        *first = *second;
    }
    Some(violation)
}

/// Returns whether an action's outcome is independent of randomness and waiting clients.
fn is_deterministic(action: &RandomAction) -> bool {
    matches!(
        action,
        RandomAction::Timeout(_)
            | RandomAction::Heartbeat(_)
            | RandomAction::Request
            | RandomAction::RequestTo(_)
            | RandomAction::Deliver(_)
            | RandomAction::Drop(_)
            | RandomAction::Duplicate(_)
            | RandomAction::Crash(_)
            | RandomAction::CrashLeader
            | RandomAction::Restart(_)
            | RandomAction::Pause(_)
            | RandomAction::Resume(_)
            | RandomAction::Split(_)
            | RandomAction::Cut(..)
            | RandomAction::Heal
            | RandomAction::Add(_)
            | RandomAction::Remove(_)
            | RandomAction::Members(_)
            | RandomAction::Snapshot(_)
            | RandomAction::Transfer(_)
    )
}

/// Removes random loss, duplication, client retries and reads from a schedule.
fn without_randomness(mut schedule: Schedule, broken: BrokenRules) -> Schedule {
    let raft = Config { broken, ..schedule.settings.raft };
    schedule.settings = Settings {
        raft,
        loss_percent: 0,
        duplication_percent: 0,
        client_retry_us: None,
        ..schedule.settings
    };
    let is_allowed = |action: &RandomAction| {
        !matches!(
            action,
            RandomAction::Network(..)
                | RandomAction::ClientRetry(_)
                | RandomAction::Read
                | RandomAction::ReadFrom(_)
        )
    };
    schedule.actions.retain(is_allowed);
    schedule
}

fn disabled_rules() -> impl Strategy<Value = BrokenRules> {
    let rule = prop::sample::select(&BreakableRule::ALL);
    prop_oneof![
        2 => Just(BrokenRules::default()),
        1 => rule.prop_map(|rule| BrokenRules::default().with(rule)),
    ]
}

/// Returns whether the original has a commit that no server remembers. A starting state holds only
/// what the servers have, so the continued run cannot notice if a disabled rule undoes that commit.
fn forgets_commit(original: &Cluster, continued: &Cluster) -> bool {
    let committed = |cluster: &Cluster| cluster.safety().map(cluster::Safety::committed_len);
    committed(continued) < committed(original)
}

#[test]
fn a_continued_run_does_not_know_a_commit_that_left_no_trace() {
    let mut sim = test_support::harness::TestCluster::new(1);
    sim.apply(Command::Break(BreakableRule::PersistLog));
    let leader = sim.elect();
    sim.apply(test_support::request("a"));
    sim.apply(Command::Crash(leader));
    let continued = continue_from(&sim.cluster).expect("the run has no violation yet");
    assert!(forgets_commit(&sim.cluster, &continued));
}

/// Otherwise a server that still has the first entry would seem to apply the command a second time.
#[test]
fn a_continued_run_does_not_take_a_retry_for_a_compacted_command() {
    let mut settings =
        Settings { servers: 3, client_retry_us: Some(15_000), ..Settings::default() };
    (settings.raft.max_entries, settings.raft.no_op) = (1, false);
    let mut sim = test_support::harness::TestCluster::with(settings);
    sim.elect();
    sim.run(100_000);
    sim.apply(test_support::request("a"));
    for applied in [1, 2] {
        let mut waiting = sim.cluster.servers();
        while !waiting.is_empty() {
            sim.apply(Command::Step);
            for id in waiting.iter() {
                if sim.commit(id.slot() + 1) >= applied {
                    waiting.remove(id);
                    if applied == 1 {
                        sim.apply(Command::TakeSnapshot(id));
                    }
                }
            }
        }
    }
    let log = &sim.server(1).persistent().log;
    assert!(matches!(log.get(2).map(|entry| entry.payload), Some(Payload::Command(..))), "{log:?}");
    sim.clear();
    let continued = continue_from(&sim.cluster).expect("the run has no violation");
    let safety = continued.safety().expect("the run is checked");
    assert_eq!(safety.command_indexes().collect::<Vec<_>>(), []);
}

proptest! {
    #![proptest_config(cases(400))]

    #[test]
    fn a_continued_run_violates_no_property(schedule in all_schedules(), at in 0.0..1.0_f64) {
        let (cluster, after) = run_first_part(&schedule, at);
        let mut continued = continue_from(&cluster).expect("the run has no violation");
        for action in after.iter().chain(&schedule.actions) {
            action.apply(&mut continued, &mut Vec::new(), &mut |_, _| {});
            prop_assert_eq!(continued.violation(), None);
        }
    }

    #[test]
    fn in_hold_mode_a_continued_run_matches_the_original(
        (schedule, broken) in (all_schedules(), disabled_rules()),
        at in 0.0..1.0_f64,
    ) {
        let schedule = without_randomness(schedule, broken);
        let (mut cluster, after) = run_first_part(&schedule, at);
        let Some(mut continued) = continue_from(&cluster) else {
            return Ok(());
        };
        // Skip runs with a snapshot transfer in progress, because the continued run may restart the
        // transfer with a newer snapshot.
        let has_transfer = |server: &raft::Server| {
            let leader = server.role().as_leader();
            leader.is_some_and(|it| it.progress.iter().any(|progress| progress.snapshot.is_some()))
        };
        // It also restarts a round of catching up, and gives a leader without a quorum another
        // election timeout.
        let forgets = |server: &raft::Server| {
            server.catch_up().is_some() || server.has_lost_quorum(cluster.now())
        };
        let mut servers = cluster.nodes().iter().filter_map(cluster::Node::server);
        if servers.any(|server| has_transfer(server) || forgets(server)) {
            return Ok(());
        }
        prop_assert_eq!(observable_state(&cluster), observable_state(&continued));
        let knows_same_commits = !forgets_commit(&cluster, &continued);
        for cluster in [&mut cluster, &mut continued] {
            cluster.apply(&Command::Hold, &mut Vec::new()).expect("the mode can always change");
        }
        for action in after.iter().filter(|action| is_deterministic(action)) {
            for command in action.commands(&cluster) {
                let [one, other] = [&mut cluster, &mut continued]
                    .map(|cluster| cluster.apply(&command, &mut Vec::new()));
                prop_assert_eq!(one, other);
                if !broken.is_empty() && !knows_same_commits && cluster.violation().is_some() {
                    return Ok(());
                }
                prop_assert_eq!(observable_state(&cluster), observable_state(&continued));
                prop_assert_eq!(comparable_violation(&cluster), comparable_violation(&continued));
            }
        }
    }
}
