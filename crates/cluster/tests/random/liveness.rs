//! When the faults end, the cluster recovers.

use cluster::{ClientEvent, Cluster, Command, EventKind, Node, Settings};
use proptest::prelude::*;
use raft::{Config, Configuration, Micros};
use test_support::request;
use test_support::schedule::{
    Schedule, all_features, concurrent_reads, learner_changes, membership_changes, schedules,
    snapshot_transfers,
};

use super::audit::{has_agreed, has_one_leader};
use super::cases;

/// The virtual time allowed after the last fault for electing a leader that all servers know.
const RECOVERY_US: Micros = 20_000_000;

/// The virtual time needed for every timer that was started before the last fault to expire.
const SETTLING_US: Micros = 1_000_000;

/// The virtual time allowed for answering a request and applying it everywhere. The leader backs up
/// one entry per round trip (§5.3), and logs may differ by hundreds of entries.
const REPLICATION_US: Micros = 20_000_000;

/// Removes all faults and keeps the other settings.
fn repair(cluster: &mut Cluster) {
    let ids: Vec<_> = cluster.nodes().iter().map(Node::id).collect();
    let Settings { raft, servers, seed, client_retry_us, disk_us, .. } = *cluster.settings();
    let defaults = Config::default();
    // A server that was removed without knowing it keeps starting elections. Without leader
    // stickiness (§6), only pre-vote stops it from deposing every leader (dissertation §4.2.3).
    let all_are_voters = cluster.configuration() == Configuration::simple(cluster.servers());
    let fault_free = Settings {
        raft: Config {
            heartbeat_us: defaults.heartbeat_us,
            retry_us: defaults.retry_us,
            max_entries: defaults.max_entries,
            leader_stickiness: raft.leader_stickiness || !all_are_voters,
            ..raft
        },
        servers,
        seed,
        disk_us,
        // Clients that retry faster than the log is replicated never finish.
        client_retry_us: client_retry_us.map(|retry| retry.max(300_000)),
        ..Settings::default()
    };
    let restarts = ids.iter().flat_map(|&id| [Command::Restart(id), Command::Resume(id)]);
    // Crash and restart any server whose next write is set to fail, which cancels the failure.
    let will_fail = ids.iter().filter(|&&id| cluster.will_fail_to_write(id));
    let crashes: Vec<Command> = will_fail.map(|&id| Command::Crash(id)).collect();
    let commands = [Command::Heal, Command::Flow, Command::set(fault_free)];
    let commands = commands.into_iter().chain(crashes).chain(restarts);
    for command in commands {
        // Some commands do not apply, such as restarting a server that is running.
        let _ = cluster.apply(&command, &mut Vec::new());
    }
    assert!(cluster.network().is_whole() && cluster.nodes().iter().all(Node::is_up));
}

/// Describes the servers' states for an assertion message.
fn describe(cluster: &Cluster) -> String {
    let members = cluster.configuration();
    let nodes = cluster.nodes().iter().map(|node| {
        let (persistent, role) =
            (node.persistent(), node.server().map(|server| server.role().kind().name()));
        let (term, last) = (persistent.current_term, persistent.log.last());
        let configuration = node.configuration();
        format!("\n{} {role:?} term {term} up to {last}, members {configuration}", node.id())
    });
    format!("members {members}, {}", nodes.collect::<String>())
}

/// Steps until the condition holds or the time limit is reached.
fn run_until(
    cluster: &mut Cluster,
    time_limit: Micros,
    condition: impl Fn(&Cluster) -> bool,
) -> Vec<EventKind> {
    let deadline = cluster.now() + time_limit;
    let mut events = Vec::new();
    while !condition(cluster) && cluster.next().is_some_and(|(at, _)| at <= deadline) {
        cluster.apply(&Command::Step, &mut events).expect("a step is always possible");
    }
    events.into_iter().map(|event| event.kind).collect()
}

/// Returns whether the learners have applied the leader's whole log and no new server is still
/// catching up.
fn has_caught_up(cluster: &Cluster) -> bool {
    let Some(leader) = cluster.leaders().next() else { return false };
    let last = leader.persistent().log.last_index();
    let has_applied_all = |id| {
        cluster.node(id).and_then(Node::up).is_some_and(|it| it.volatile().last_applied == last)
    };
    leader.role().as_leader().is_some_and(|it| it.catch_up.is_none())
        && leader.receivers().iter().all(has_applied_all)
}

/// Checks that after the last fault a leader is elected, all members agree, any membership change
/// completes and every waiting client is answered.
fn check_recovery(schedule: &Schedule) {
    let mut cluster = schedule.cluster();
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut Vec::new(), &mut |_, _| {});
    }
    repair(&mut cluster);
    run_until(&mut cluster, RECOVERY_US, has_one_leader);
    // A timer that had nearly expired when the faults ended may still depose this leader.
    let later = cluster.now() + SETTLING_US;
    cluster.apply(&Command::Run(later), &mut Vec::new()).expect("the clock can run");
    run_until(&mut cluster, RECOVERY_US, has_one_leader);
    assert!(has_one_leader(&cluster), "no leader: {}", describe(&cluster));

    // A follower keeps its extra entries until one from the new leader replaces them, so submit a
    // command. If that leader has been removed from the cluster, it steps down once the command
    // commits. Its successor cannot answer reads until it commits an entry of its own (§8), so
    // submit a second command.
    let mut kinds = Vec::new();
    for value in ["next-to-last", "last"] {
        let mut events = Vec::new();
        cluster.apply(&request(value), &mut events).expect("there is a leader");
        kinds.extend(events.into_iter().map(|event| event.kind));
        kinds.extend(run_until(&mut cluster, REPLICATION_US, |cluster| {
            has_agreed(cluster) && has_caught_up(cluster) && cluster.clients().waiting() == 0
        }));
    }
    assert!(has_agreed(&cluster), "no agreement: {}", describe(&cluster));
    assert!(has_caught_up(&cluster), "a server lags behind: {}", describe(&cluster));
    assert_eq!(cluster.clients().waiting(), 0, "a client is still waiting: {}", describe(&cluster));
    let answers_last = |kind: &EventKind| match kind {
        EventKind::Client(ClientEvent::Answered(_, _, value)) => value.as_str() == "last",
        _ => false,
    };
    assert!(kinds.iter().any(answers_last));
}

proptest! {
    #![proptest_config(cases(1_500))]

    #[test]
    fn the_cluster_recovers_with_any_combination_of_features(schedule in all_features(20..200)) {
        check_recovery(&schedule);
    }
}

proptest! {
    #![proptest_config(cases(400))]

    #[test]
    fn after_the_last_fault_a_leader_is_elected_and_all_logs_agree(schedule in schedules(20..200)) {
        check_recovery(&schedule);
    }

    #[test]
    fn the_cluster_recovers_after_membership_changes(schedule in membership_changes(20..200)) {
        check_recovery(&schedule);
    }

    #[test]
    fn the_cluster_recovers_after_learner_changes(schedule in learner_changes(20..200)) {
        check_recovery(&schedule);
    }

    #[test]
    fn after_the_last_fault_every_read_is_answered(schedule in concurrent_reads(20..200)) {
        check_recovery(&schedule);
    }

    #[test]
    fn after_the_last_fault_lagging_servers_catch_up(schedule in snapshot_transfers(20..200)) {
        check_recovery(&schedule);
    }
}
