//! Tests the tallies, the vote and the end of the log on a server's card.

use std::collections::BTreeMap;

use cluster::{Cluster, Command, EventKind, NetworkEvent, Node, Settings};
use layout::{CardColumns, CardDetail, CellStatus, CopiesState, Layout, ServerView};
use raft::{Index, Message, RoleKind, Server, ServerId, ServerSet, Term};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::{persistent_state, request, s, servers, typed_value};

use super::fixtures::{LAPTOP, PHONE, PRESENTED, PROJECTOR, STAGES, TABLET, partitions};

fn detail(sim: &TestCluster, number: usize) -> CardDetail {
    CardDetail::of(&sim.cluster, sim.node(number), false)
}

/// Returns the filled, crossed, needed and all circles of each tally on a card.
pub fn counts(sim: &TestCluster, number: usize) -> Vec<(usize, usize, usize, usize)> {
    let tallies = match detail(sim, number) {
        CardDetail::Votes(tallies) => tallies,
        CardDetail::Copies(copies) => copies.tallies,
        other => panic!("S{number} has no tally: {other:?}"),
    };
    let numbers = |tally: &layout::Tally| {
        (tally.count.have, tally.denied, tally.count.needed, tally.count.all)
    };
    tallies.iter().map(numbers).collect()
}

/// The highest index that each follower has acknowledged to the leader of each term.
type Acknowledged = BTreeMap<(Term, ServerId), Index>;

/// Runs a cluster with writes, faults and membership changes, and calls `check` after every command.
fn run(seed: u64, mut check: impl FnMut(&Cluster, &Acknowledged)) {
    let mut settings = Settings { seed, servers: 3 + seed as usize % 3, ..Settings::default() };
    settings.raft.no_op = seed.is_multiple_of(4);
    settings.raft.max_entries = [1, 100][seed as usize % 2];
    let mut cluster = Cluster::new(settings).expect("the settings are valid");
    let (mut random, mut acknowledged) = (Pcg32::new(seed, 0), Acknowledged::new());
    for _ in 0..600 {
        let server = s(random.next_u32() as usize % settings.servers + 1);
        let leader = cluster.leader().unwrap_or(server);
        let command = match random.next_u32() % 120 {
            0 => Command::Crash(leader),
            1 => Command::Split(vec![servers(&[leader.number(), server.number()])]),
            2 => Command::Timeout(server),
            3 => Command::Heal,
            4 if seed.is_multiple_of(5) => {
                Command::ChangeMembers(cluster.members().without(server))
            }
            5 => Command::TakeSnapshot(server),
            6..=9 => Command::Restart(server),
            10 if seed.is_multiple_of(3) => {
                Command::Request(None, typed_value(random.next_u32() as usize % 9))
            }
            11..=17 => request("x"),
            _ => Command::Step,
        };
        let mut events = Vec::new();
        // A random command may be rejected.
        let _ = cluster.apply(&command, &mut events);
        for event in events {
            let EventKind::Network(NetworkEvent::Delivered(envelope)) = event.kind else {
                continue;
            };
            let index = match envelope.message {
                Message::AppendEntriesReply(reply) if reply.accepted => reply.match_index,
                Message::InstallSnapshotReply(reply) if reply.done => reply.last.index,
                _ => continue,
            };
            let highest = acknowledged.entry((envelope.message.term(), envelope.from)).or_default();
            *highest = index.max(*highest);
        }
        check(&cluster, &acknowledged);
    }
}

#[test]
fn a_leaders_tally_counts_acknowledgments_and_reaches_its_bar_only_with_the_commit() {
    let mut seen = [0; 4];
    for seed in seeds(0..60) {
        let mut committed = BTreeMap::new();
        run(seed, |cluster, acknowledged| {
            for server in cluster.nodes().iter().filter_map(Node::server) {
                let known = server.persistent().log.iter().map(|(id, _)| (id.index, id.term));
                committed
                    .extend(known.filter(|(index, _)| *index <= server.volatile().commit_index));
            }
            for leader in cluster.leaders() {
                let (log, term) = (&leader.persistent().log, leader.current_term());
                let commit = leader.volatile().commit_index;
                let node = cluster.node(leader.id()).expect("the leader exists");
                let CardDetail::Copies(copies) = CardDetail::of(cluster, node, false) else {
                    let is_known = committed.get(&log.last_index()) == Some(&log.last().term)
                        || commit == log.last_index();
                    assert!(is_known, "seed {seed}: an entry waits without a tally");
                    continue;
                };
                let context = format!("seed {seed}: {copies:?}");
                let has_copy = |id: &ServerId| {
                    *id == leader.id() || acknowledged.get(&(term, *id)) >= Some(&copies.index)
                };
                let sets: Vec<ServerSet> = leader.configuration().parts().collect();
                let expected: Vec<_> = sets
                    .iter()
                    .map(|set| (set.iter().filter(has_copy).count(), set.len() / 2 + 1, set.len()))
                    .collect();
                let shown: Vec<_> = copies
                    .tallies
                    .iter()
                    .map(|tally| (tally.count.have, tally.count.needed, tally.count.all))
                    .collect();
                assert_eq!(shown, expected, "{context}");
                assert_eq!(log.get(copies.index), Some(&copies.entry), "{context}");
                let is_full = shown.iter().all(|(have, needed, _)| have >= needed);
                let is_own = |index| log.term_at(index) == Some(term);
                let winner = committed.get(&copies.index);
                let is_superseded = winner.is_some_and(|winner| *winner != copies.entry.term);
                assert!(copies.index <= commit || winner.is_none() || is_superseded, "{context}");
                let state = match (copies.entry.term == term, is_full) {
                    (false, _) => CopiesState::EarlierThan(term),
                    (true, false) if is_superseded => CopiesState::Superseded,
                    (true, false) => CopiesState::Pending,
                    (true, true) => CopiesState::Committed,
                };
                assert_eq!(copies.state, state, "{context}");
                assert_eq!(state == CopiesState::Committed, copies.index <= commit, "{context}");
                assert!(
                    !(commit + 1..copies.index)
                        .any(|index| is_own(index) && committed.get(&index) != Some(&term)),
                    "{context} is not the next to commit"
                );
                assert!(
                    (!is_full && is_own(copies.index)) || copies.index == log.last_index(),
                    "{context}"
                );
                seen[usize::from(copies.entry.term == term) * 2 + usize::from(is_full)] += 1;
            }
        });
    }
    assert!(seen.iter().all(|count| *count > 20), "{seen:?}");
}

#[test]
fn a_vote_is_shown_in_its_election_and_not_once_the_winner_has_a_follower() {
    for seed in seeds(0..60) {
        let mut winners = BTreeMap::new();
        run(seed, |cluster, _| {
            winners.extend(cluster.leaders().map(|leader| (leader.current_term(), leader.id())));
            for node in
                cluster.nodes().iter().filter(|node| !node.is_candidate() && !node.is_leader())
            {
                let (term, vote) = (node.persistent().current_term, node.persistent().voted_for);
                let campaigns =
                    |other: &Node| other.is_candidate() && other.persistent().current_term == term;
                let shown = CardDetail::of(cluster, node, false);
                let expected = match winners.get(&term) {
                    None => Some(cluster.nodes().iter().any(campaigns)),
                    Some(winner) => {
                        let follows = |server: &Server| {
                            server.id() != *winner
                                && server.current_term() == term
                                && server.known_leader().is_some()
                        };
                        cluster.nodes().iter().filter_map(Node::up).any(follows).then_some(false)
                    }
                };
                let is_shown = shown == CardDetail::Vote(vote);
                assert!(is_shown || shown == CardDetail::Nothing, "seed {seed}: {shown:?}");
                assert!(
                    expected.is_none_or(|expected| expected == is_shown),
                    "seed {seed}: {}",
                    node.id()
                );
                assert_eq!(CardDetail::of(cluster, node, true), CardDetail::Vote(vote));
            }
        });
    }
}

#[test]
fn the_votes_for_a_new_leader_stay_until_its_first_heartbeat_or_request() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    for (from, to) in [(1, 2), (1, 3), (2, 1)] {
        sim.deliver(from, to);
    }
    let vote = CardDetail::Vote(Some(s(1)));
    assert_eq!([1, 2, 3].map(|id| detail(&sim, id)), [CardDetail::Nothing, vote.clone(), vote]);
    let mut asked = TestCluster::new(3);
    asked.cluster = sim.cluster.clone();
    asked.apply(request("x"));
    sim.deliver(1, 2);
    assert_eq!([detail(&sim, 3), detail(&asked, 3)], [CardDetail::Nothing, CardDetail::Nothing]);
}

#[test]
fn a_read_ends_the_tally_of_a_committed_entry() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.settle();
    assert_eq!(counts(&sim, 1), [(3, 0, 2, 3)]);
    sim.apply(Command::Read(None));
    assert_eq!(detail(&sim, 1), CardDetail::Nothing);
}

#[test]
fn a_card_counts_every_overwritten_entry_even_beyond_its_indexes() {
    let mut sim = TestCluster::booted(&[
        persistent_state(3, None, &[1, 3]),
        persistent_state(3, None, &[1, 2, 2, 2, 2, 2, 2, 2]),
        persistent_state(3, None, &[1]),
    ]);
    sim.apply(Command::Timeout(s(1)));
    let (layout, mut counts) = (Layout::new(PROJECTOR, 3, &[]), Vec::new());
    while sim.log(2) != [1, 3] {
        let before = sim.cluster.clone();
        sim.apply(Command::Step);
        let columns = CardColumns::new(&sim.cluster, &layout).expect("the cards have room");
        for node in sim.cluster.nodes() {
            let log = columns.log(&sim.cluster, &before, &ServerView::new(&sim.cluster, node));
            counts.extend(Some(log.overwritten.len()).filter(|count| *count > 0));
        }
    }
    assert_eq!(counts, [7]);
}

#[test]
fn only_an_entry_that_the_leader_has_is_marked_as_missing() {
    let logs = [&[1, 3][..], &[1, 2, 2, 2], &[1]];
    let mut sim = TestCluster::booted(&logs.map(|terms| persistent_state(3, None, terms)));
    let labels = |sim: &TestCluster| {
        let columns = CardColumns::new(&sim.cluster, &Layout::new(PROJECTOR, 3, &[]));
        (1..=5).filter_map(|index| columns?.gap_label(index)).collect::<String>()
    };
    assert_eq!(labels(&sim), "#1#2#3#4");
    sim.apply(Command::Timeout(s(1)));
    sim.deliver(1, 3);
    sim.deliver(3, 1);
    assert_eq!(labels(&sim), "#1#2");
}

#[test]
fn a_candidate_counts_the_replies_that_have_arrived() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.apply(Command::Timeout(s(5)));
    sim.apply(Command::Timeout(s(1)));
    sim.deliver(1, 2);
    assert_eq!(counts(&sim, 1), [(1, 0, 3, 5)], "S2's vote is still in flight");
    sim.deliver(2, 1);
    assert_eq!(counts(&sim, 1), [(2, 0, 3, 5)]);
    // S5 is a candidate too. Its own request arrives before its denial.
    for (from, to) in [(1, 5), (5, 1), (5, 1)] {
        sim.deliver(from, to);
    }
    assert_eq!(counts(&sim, 1), [(2, 1, 3, 5)]);
    sim.deliver(1, 3);
    sim.deliver(3, 1);
    assert_eq!((sim.role(1), detail(&sim, 1)), (RoleKind::Leader, CardDetail::Nothing));
}

#[test]
fn a_candidate_under_joint_consensus_has_two_tallies() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    sim.deliver(1, 2);
    sim.apply(Command::Timeout(s(2)));
    for (from, to) in [(2, 5), (5, 2)] {
        sim.deliver(from, to);
    }
    assert_eq!(counts(&sim, 2), [(2, 0, 3, 5), (1, 0, 2, 3)]);
}

#[test]
fn all_cards_show_the_same_indexes_up_to_the_end_of_the_longest_log() {
    for seed in seeds(0..12) {
        let layout = Layout::new([PROJECTOR, PHONE][seed as usize % 2], 3 + seed as usize % 3, &[]);
        run(seed, |cluster, _| {
            let columns = CardColumns::new(cluster, &layout).expect("the cards have room");
            let longest =
                cluster.nodes().iter().map(|node| node.persistent().log.last_index()).max();
            let count = columns.window.columns;
            let end = longest.unwrap_or(0).max(count);
            assert!(
                count >= if seed.is_multiple_of(3) || layout.is_compact { 1 } else { 5 },
                "seed {seed}: {columns:?}"
            );
            for node in cluster.nodes() {
                let (view, log) = (ServerView::new(cluster, node), &node.persistent().log);
                let shown =
                    columns.log(cluster, cluster, &view).cells.into_iter().map(|cell| match cell {
                        (index, CellStatus::Entry(entry)) => {
                            (index, Some((entry.term, entry.payload)))
                        }
                        (index, _) => (index, None),
                    });
                let stored = (end + 1 - count..=end)
                    .map(|index| (index, log.get(index).map(|entry| (entry.term, entry.payload))));
                assert!(shown.eq(stored), "seed {seed}: {}", node.id());
            }
        });
    }
}

#[test]
fn the_usual_clusters_show_their_logs_and_leave_most_of_the_stage_to_the_messages() {
    for space in [PROJECTOR, PRESENTED, LAPTOP, TABLET] {
        for count in [3, 5, 7] {
            for sides in partitions(count).filter(|sides| sides.len() <= 2) {
                let layout = Layout::new(space, count, &sides);
                let covered: f64 = layout.cards.iter().map(|card| card.width * card.height).sum();
                assert!(
                    !layout.is_low && covered <= 0.23 * space.width * space.height,
                    "{layout:?}"
                );
            }
        }
    }
    assert!(STAGES.iter().any(|space| !Layout::new(*space, 9, &[]).has_logs()));
}
