//! When the faults end, the cluster recovers.

use cluster::{ClientEvent, Cluster, Command, EventKind, Node, Settings};
use proptest::prelude::*;
use raft::{Config, Configuration, Micros};
use test_support::request;
use test_support::schedule::{Schedule, all_features, gaps, learnings, moves, readings, schedules};

use super::audit::{has_agreed, has_one_leader};
use super::cases;

/// Within this virtual time after the last fault somebody leads, and everybody knows it.
const RECOVERY_US: Micros = 20_000_000;

/// After this virtual time no timer is left from before.
const SETTLING_US: Micros = 1_000_000;

/// Within this virtual time a request is answered, and applied everywhere. Where two logs part is
/// looked for one entry a round trip (§5.3), and there may be hundreds.
const REPLICATION_US: Micros = 20_000_000;

/// Takes all faults away; what is not a fault stays as it was set.
fn repair(cluster: &mut Cluster) {
    let ids: Vec<_> = cluster.nodes().iter().map(Node::id).collect();
    let Settings { raft, servers, seed, client_retry_us, disk_us, .. } = *cluster.settings();
    let usual = Config::default();
    // A server that was removed and doesn't know it stands for ever: without §6's rule only pre-vote
    // keeps it from deposing everybody (dissertation §4.2.3).
    let all_vote = cluster.configuration() == Configuration::simple(cluster.servers());
    let whole = Settings {
        raft: Config {
            heartbeat_us: usual.heartbeat_us,
            retry_us: usual.retry_us,
            max_entries: usual.max_entries,
            leader_stickiness: raft.leader_stickiness || !all_vote,
            ..raft
        },
        servers,
        seed,
        disk_us,
        // Clients that ask again faster than logs are replicated never come to an end.
        client_retry_us: client_retry_us.map(|retry| retry.max(300_000)),
        ..Settings::default()
    };
    let restarts = ids.iter().flat_map(|&id| [Command::Restart(id), Command::Resume(id)]);
    // A restart clears a write failure that has not happened yet.
    let doomed = ids.iter().filter(|&&id| cluster.will_fail_to_write(id));
    let crashes: Vec<Command> = doomed.map(|&id| Command::Crash(id)).collect();
    let commands = [Command::Heal, Command::Flow, Command::Set(whole)];
    let commands = commands.into_iter().chain(crashes).chain(restarts);
    for command in commands {
        // Who is not crashed is not restarted, and so on.
        let _ = cluster.apply(&command, &mut Vec::new());
    }
    assert!(cluster.network().is_whole() && cluster.nodes().iter().all(Node::is_up));
}

/// How the servers are doing, for a message.
fn describe(cluster: &Cluster) -> String {
    let members = cluster.configuration();
    let nodes = cluster.nodes().iter().map(|node| {
        let (sheet, role) =
            (node.persistent(), node.server().map(|server| server.role().kind().name()));
        let (term, last) = (sheet.current_term, sheet.log.last());
        let ours = node.configuration();
        format!("\n{} {role:?} term {term} up to {last}, members {ours}", node.id())
    });
    format!("members {members}, {}", nodes.collect::<String>())
}

/// Lets the clock run until the condition holds, or the time is over.
fn run_until(
    cluster: &mut Cluster,
    within: Micros,
    holds: impl Fn(&Cluster) -> bool,
) -> Vec<EventKind> {
    let deadline = cluster.now() + within;
    let mut events = Vec::new();
    while !holds(cluster) && cluster.next().is_some_and(|(at, _)| at <= deadline) {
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

/// After the last fault a leader is elected, all members agree, no change of members stays half
/// done, and everybody who waits is answered.
fn check_recovery(schedule: &Schedule) {
    let mut cluster = schedule.cluster();
    for act in &schedule.acts {
        act.carry_out(&mut cluster, &mut Vec::new(), &mut |_, _| {});
    }
    repair(&mut cluster);
    run_until(&mut cluster, RECOVERY_US, has_one_leader);
    // A timer that was nearly over when the faults ended may still depose this leader.
    let later = cluster.now() + SETTLING_US;
    cluster.apply(&Command::Run(later), &mut Vec::new()).expect("the clock can run");
    run_until(&mut cluster, RECOVERY_US, has_one_leader);
    assert!(has_one_leader(&cluster), "no leader: {}", describe(&cluster));

    // What a follower has too much stays until an entry of the new leader takes its place. That may be one
    // that is no member any more and goes when this is committed; reads then wait for an entry of the next
    // one (§8).
    let mut happened = Vec::new();
    for value in ["next-to-last", "last"] {
        let mut events = Vec::new();
        cluster.apply(&request(value), &mut events).expect("somebody leads");
        happened.extend(events.into_iter().map(|event| event.kind));
        happened.extend(run_until(&mut cluster, REPLICATION_US, |cluster| {
            has_agreed(cluster) && has_caught_up(cluster) && cluster.clients().waiting() == 0
        }));
    }
    assert!(has_agreed(&cluster), "no agreement: {}", describe(&cluster));
    assert!(has_caught_up(&cluster), "a server lags behind: {}", describe(&cluster));
    assert_eq!(cluster.clients().waiting(), 0, "somebody waits: {}", describe(&cluster));
    assert!(
        happened.iter().any(|kind| matches!(kind, EventKind::Client(ClientEvent::Answered(_, value)) if value.as_str() == "last"))
    );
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
    fn after_the_last_fault_the_members_agree_whoever_they_are(schedule in moves(20..200)) {
        check_recovery(&schedule);
    }

    #[test]
    fn after_the_last_fault_the_voters_agree_whoever_learns(schedule in learnings(20..200)) {
        check_recovery(&schedule);
    }

    #[test]
    fn after_the_last_fault_everybody_who_reads_is_answered(schedule in readings(20..200)) {
        check_recovery(&schedule);
    }

    #[test]
    fn after_the_last_fault_all_have_what_they_missed(schedule in gaps(20..200)) {
        check_recovery(&schedule);
    }
}
