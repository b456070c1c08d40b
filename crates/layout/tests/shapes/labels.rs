//! Checks that the labels on the stage and the marks in the log table are true in random runs, also
//! with a rule disabled and during a transfer or a membership change.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, Command, EventKind, Node, ServerEvent, Settings};
use diagnosis::Side;
use layout::{
    CellStatus, ClientRpc, LogEntry, LogWindow, Logs, Membership, ServerView,
    latest_client_activity, side_label,
};
use raft::{BreakableRule, Config, Effect, Index, Payload, ServerId, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::{has_fresh_seeds, seeds};
use test_support::harness::TestCluster;
use test_support::{s, servers, typed_value};
use text::{Texts, key};

type Past = VecDeque<Rc<RecordedStep>>;

/// Returns a fault, a request or a step. `topic` makes the command that a test is about.
fn random_command(cluster: &Cluster, random: &mut Pcg32, topic: Topic) -> Command {
    let mut below = |count: usize| random.next_u32() as usize % count;
    let [server, other] = [(); 2].map(|()| s(below(cluster.nodes().len()) + 1));
    match below(80) {
        0..=3 => Command::Request(Some(server), typed_value(cluster.steps() as usize)),
        4 => Command::Timeout(server),
        5 => Command::Crash(server),
        6..=10 => Command::Restart(server),
        11 | 12 => Command::Split(vec![ServerSet::default().with(server).with(other)]),
        13 => Command::Heal,
        14 | 15 => topic(cluster, server),
        _ => Command::Step,
    }
}

type Topic = fn(&Cluster, ServerId) -> Command;

/// Calls `check` after every step of some random runs. It returns whether it met the case that its
/// test is about, which must happen at least once.
fn explore(topic: Topic, mut check: impl FnMut(&Cluster, &Past) -> bool) {
    let mut has_met_case = false;
    for seed in seeds(0..40_u64) {
        let defaults = Settings::default();
        let raft = Config { single_server_changes: seed % 4 < 2, ..defaults.raft };
        let (servers, client_retry_us) = (4 + seed as usize % 2, (seed % 3 == 0).then_some(50_000));
        let mut cluster =
            TestCluster::with(Settings { seed, servers, raft, client_retry_us, ..defaults })
                .cluster;
        let (mut random, mut past) = (Pcg32::new(seed, 5), Past::new());
        println!("seed {seed}");
        for position in 0..400 {
            let command = random_command(&cluster, &mut random, topic);
            let (before, mut events) = (Rc::new(cluster.clone()), Vec::new());
            if cluster.apply(&command, &mut events).is_ok() {
                past.push_back(Rc::new(RecordedStep { position, before, events: events.into() }));
                has_met_case |= check(&cluster, &past);
            }
        }
    }
    assert!(has_met_case || has_fresh_seeds(), "no run reached the case");
}

fn toggle_rule(cluster: &Cluster, rule: BreakableRule) -> Command {
    if cluster.settings().raft.broken.contains(rule) {
        Command::Restore(rule)
    } else {
        Command::Break(rule)
    }
}

fn toggle_member(cluster: &Cluster, server: ServerId) -> Command {
    let members = cluster.members();
    Command::ChangeMembers(if members.contains(server) {
        members.without(server)
    } else {
        members.with(server)
    })
}

/// Returns a table with room for every entry, including those that the last step removed.
fn table(cluster: &Cluster, past: &Past) -> Logs {
    let longest = Logs::longest(cluster);
    let columns = longest + Logs::longest(&last_step(past).before);
    Logs::new(cluster, LogWindow::new(Some(1), columns as usize, longest), past, Some(1))
}

fn entries(cluster: &Cluster, past: &Past) -> Vec<(ServerId, Index, LogEntry)> {
    let mut entries = Vec::new();
    for row in table(cluster, past).rows {
        for (index, status) in &row.cells {
            if let CellStatus::Entry(entry) = status {
                entries.push((row.server.id, *index, *entry));
            }
        }
    }
    entries
}

fn last_step(past: &Past) -> &RecordedStep {
    past.back().expect("a step was made")
}

fn effects(past: &Past) -> impl Iterator<Item = (ServerId, &Effect)> {
    last_step(past).events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(server, event)) => Some((*server, &event.effect)),
        _ => None,
    })
}

fn sides(cluster: &Cluster) -> impl Iterator<Item = Side> {
    layout::sides(cluster).into_iter().map(|side| Side::new(cluster, side))
}

#[test]
fn an_entry_is_struck_out_exactly_if_its_server_skipped_it() {
    let mut skipped = BTreeMap::new();
    let topic: Topic = |cluster, _| toggle_rule(cluster, BreakableRule::SessionDedup);
    explore(topic, |cluster, past| {
        for (server, effect) in effects(past) {
            if let Effect::Applied { id, .. } | Effect::SkippedDuplicate { id, .. } = effect {
                skipped
                    .insert((server, id.index), matches!(effect, Effect::SkippedDuplicate { .. }));
            }
        }
        let entries = entries(cluster, past);
        for &(server, index, entry) in &entries {
            assert_eq!(
                entry.is_skipped,
                entry.is_committed && skipped[&(server, index)],
                "{server} at {index}"
            );
        }
        cluster.violation().is_some() && entries.iter().any(|(.., entry)| entry.is_skipped)
    });
}

#[test]
fn no_copy_of_a_committed_entry_is_doomed() {
    let topic: Topic = |_, _| Command::Break(BreakableRule::Majority);
    explore(topic, |cluster, past| {
        let entries = entries(cluster, past);
        let mut has_committed_rivals = false;
        for (_, index, committed) in entries.iter().filter(|(.., entry)| entry.is_committed) {
            for (server, _, entry) in entries.iter().filter(|(_, other, _)| other == index) {
                assert!(!entry.is_doomed || entry.term != committed.term, "{server} at {index}");
                has_committed_rivals |= entry.is_committed && entry.term != committed.term;
            }
        }
        has_committed_rivals
    });
}

#[test]
fn the_rival_of_a_committed_entry_is_doomed_even_if_no_server_knows_of_the_commit() {
    let topic: Topic = |_, server| Command::Timeout(server);
    explore(topic, |cluster, past| {
        let doomed = |cluster: &Cluster| -> Vec<_> {
            let marked = entries(cluster, past).into_iter().filter(|(.., entry)| entry.is_doomed);
            marked.map(|(server, index, _)| (server, index)).collect()
        };
        let before = doomed(cluster);
        if before.is_empty() {
            return false;
        }
        let mut crashed = cluster.clone();
        for node in cluster.nodes().iter().filter(|node| node.is_up()) {
            crashed.apply(&Command::Crash(node.id()), &mut Vec::new()).expect("it is running");
        }
        assert_eq!(doomed(&crashed), before);
        true
    });
}

#[test]
fn every_removed_entry_stays_at_its_index() {
    let topic: Topic = |_, server| Command::Timeout(server);
    explore(topic, |cluster, past| {
        let mut has_removed_several = false;
        for (row, earlier) in table(cluster, past).rows.iter().zip(last_step(past).before.nodes()) {
            let old = earlier.persistent().log.iter();
            let removed = old.filter(|(id, _)| row.server.log.term_at(id.index) != Some(id.term));
            let expected: Vec<_> =
                removed.map(|(id, entry)| (id.index, entry.term, entry.payload)).collect();
            let mut shown = Vec::new();
            for &(index, status) in &row.cells {
                if let CellStatus::Truncated(term, payload)
                | CellStatus::Entry(LogEntry { replaced: Some((term, payload)), .. }) = status
                {
                    shown.push((index, term, payload));
                }
            }
            assert_eq!(shown, expected);
            has_removed_several |= expected.len() > 1;
        }
        has_removed_several
    });
}

#[test]
fn only_more_than_half_is_called_a_majority() {
    let texts = Texts::english();
    let topic: Topic = |cluster, _| toggle_rule(cluster, BreakableRule::Majority);
    explore(topic, |cluster, _| {
        let mut has_small_quorum = false;
        for side in sides(cluster) {
            let (have, all) = (side.count.have, side.count.all);
            let args = [("count", have.into()), ("all", all.into()), ("set", "only".into())];
            let label = side_label(&texts, &side, &[], true);
            assert_eq!(
                label == texts.with(key!("group-majority"), &args),
                have * 2 > all,
                "{label}"
            );
            has_small_quorum |= label == texts.with(key!("group-enough"), &args);
        }
        has_small_quorum
    });
}

/// Messages in flight can still decide which side gets the majority.
#[test]
fn at_most_one_side_has_a_majority_once_the_network_is_quiet() {
    explore(toggle_member, |cluster, _| {
        let is_quiet = cluster.network().envelopes().is_empty();
        let majorities: Vec<_> = sides(cluster).filter(|side| side.count.is_majority()).collect();
        assert!(!is_quiet || majorities.len() <= 1, "{majorities:?}");
        is_quiet && !majorities.is_empty() && layout::quorums(cluster).len() > 1
    });
}

/// Returns a partitioned cluster in which S1 has removed S4, and the newer leader S3 has removed S2.
fn with_competing_configurations() -> TestCluster {
    let defaults = Settings::default();
    let raft = Config { single_server_changes: true, no_op: true, ..defaults.raft };
    let mut sim = TestCluster::with(Settings { servers: 4, raft, ..defaults });
    sim.apply(Command::Hold);
    sim.elect_manually(1);
    sim.settle();
    sim.partition(&[1]);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    sim.apply(Command::Timeout(s(3)));
    sim.settle();
    sim.apply(Command::ChangeMembers(servers(&[1, 3, 4])));
    sim.partition(&[1, 2]);
    sim
}

#[test]
fn among_competing_configurations_the_labels_agree_with_the_tags() {
    let mut sim = with_competing_configurations();
    sim.settle();
    let (cluster, texts) = (&sim.cluster, Texts::english());
    let side = Side::new(cluster, servers(&[3, 4]));
    let label = |is_short| side_label(&texts, &side, &layout::quorums(cluster), is_short);
    assert_eq!([false, true].map(label), ["Majority: 2 of {S1 S3 S4}", "Majority: 2 of 3"]);
    assert_eq!(ServerView::new(cluster, sim.node(2)).membership, Membership::Member);
}

#[test]
fn an_old_leader_cannot_count_a_voter_that_has_a_newer_log() {
    let sim = with_competing_configurations();
    let has_majority =
        |side: [usize; 2]| Side::new(&sim.cluster, servers(&side)).count.is_majority();
    assert_eq!([[1, 2], [3, 4]].map(has_majority), [false, true]);
}

#[test]
fn a_candidate_cannot_count_a_voter_that_has_a_newer_log() {
    let mut sim = with_competing_configurations();
    sim.apply(Command::Heartbeat(s(1)));
    sim.settle();
    sim.apply(Command::Timeout(s(1)));
    assert!(!Side::new(&sim.cluster, servers(&[1, 2])).count.is_majority());
}

#[test]
fn a_removed_server_cannot_count_voters_that_have_longer_logs() {
    for command in [Command::Timeout(s(1)), Command::ChangeMembers(servers(&[1, 3, 4, 5]))] {
        let mut sim = TestCluster::in_hold_mode(5);
        sim.elect_manually(5);
        sim.settle();
        sim.apply(Command::Request(None, typed_value(0)));
        sim.settle();
        sim.partition(&[1]);
        for members in [servers(&[2, 3, 4, 5]), servers(&[3, 4, 5])] {
            sim.apply(Command::ChangeMembers(members));
            sim.settle();
        }
        sim.partition(&[3, 4]);
        sim.apply(command);
        sim.clear();
        let has_majority = |side| Side::new(&sim.cluster, side).count.is_majority();
        assert_eq!([servers(&[1, 2, 5]), servers(&[3, 4])].map(has_majority), [false, true]);
    }
}

#[test]
fn a_voter_stays_a_member_until_it_stores_its_removal_or_that_is_committed() {
    explore(toggle_member, |cluster, _| {
        let safety = cluster.safety().expect("the checks are on");
        let mut is_being_removed = false;
        for node in cluster.nodes() {
            let id = node.id();
            let removes =
                |payload: &Payload| payload.members().is_some_and(|members| !members.contains(id));
            if node.configuration().contains(id) && !safety.committed().any(removes) {
                assert_eq!(ServerView::new(cluster, node).membership, Membership::Member, "{id}");
                is_being_removed |= !cluster.members().contains(id);
            }
        }
        is_being_removed
    });
}

#[test]
fn the_reason_for_a_rejection_is_true_of_its_server() {
    let topic: Topic =
        |cluster, server| Command::Transfer(cluster.leader().unwrap_or(server), server);
    explore(topic, |cluster, past| {
        let Some(latest) = latest_client_activity(past, cluster) else { return false };
        let server =
            || cluster.node(latest.server).and_then(Node::server).expect("it has not crashed");
        match latest.message {
            ClientRpc::NoLeader => {
                assert!(!server().is_leader() && server().known_leader().is_none())
            }
            ClientRpc::Transferring => {
                assert!(server().role().as_leader().is_some_and(|leader| leader.transfer.is_some()))
            }
            _ => {}
        }
        latest.message == ClientRpc::Transferring
    });
}
