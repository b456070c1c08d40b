//! Forced split votes work for every cluster size and from every state, using only timeouts and
//! delayed messages.

use cluster::{Command, EventKind, OperatorEvent, Rejection, ServerEvent, Settings};
use raft::RoleKind::Leader;
use raft::{Config, Effect, Message, RequestVote, Term, Timer};
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::{granted, persistent_state, request, s};

/// A named way to set up a cluster before the vote is split.
type Preparation = (&'static str, fn(usize) -> TestCluster);

const PREPARATIONS: [Preparation; 12] = [
    ("fresh", TestCluster::new),
    ("with a leader", |servers| {
        let mut sim = TestCluster::new(servers);
        sim.elect();
        sim
    }),
    ("with a leader and entries", |servers| {
        let mut sim = TestCluster::new(servers);
        sim.elect();
        for text in ["a", "b", "c"] {
            sim.apply(request(text));
            sim.run(7_000);
        }
        sim
    }),
    ("leader crashed", |servers| {
        let mut sim = TestCluster::new(servers);
        let leader = sim.elect();
        sim.apply(request("a"));
        sim.run(20_000);
        // A cluster of two needs both servers for a majority.
        if servers > 2 {
            sim.apply(Command::Crash(leader));
        }
        sim
    }),
    ("leader paused", |servers| {
        let mut sim = TestCluster::new(servers);
        let leader = sim.elect();
        if servers > 2 {
            sim.apply(Command::Pause(leader));
        }
        sim
    }),
    ("a minority crashed", |servers| {
        let mut sim = TestCluster::new(servers);
        sim.elect();
        let minority: Vec<usize> = (1..=(servers - 1) / 2).collect();
        sim.crash(&minority);
        sim
    }),
    ("an election in progress", |servers| {
        let mut sim = TestCluster::new(servers);
        sim.apply(Command::Timeout(s(1)));
        sim.run(12_000);
        sim
    }),
    ("partitioned", |servers| {
        let mut sim = TestCluster::new(servers);
        sim.elect();
        if servers > 2 {
            sim.partition(&(1..=(servers - 1) / 2).collect::<Vec<_>>());
            sim.run(1_000_000);
        }
        sim
    }),
    ("partitioned, a leader on each side", |servers| {
        let mut sim = TestCluster::new(servers);
        let leader = sim.elect();
        if servers > 2 {
            sim.partition(&[leader.number()]);
            sim.run(1_000_000);
        }
        sim
    }),
    ("one direction cut", |servers| {
        let mut sim = TestCluster::new(servers);
        sim.elect();
        if servers > 2 {
            sim.apply(Command::Cut(s(1), s(2)));
            sim.run(300_000);
        }
        sim
    }),
    ("mixed terms and logs", |servers| {
        let mut sim = TestCluster::new(servers);
        let logs: [&[Term]; 5] = [&[1, 1, 4], &[1, 2, 2, 2], &[1], &[], &[1, 1, 3]];
        for server in 1..=servers {
            let log = logs[server % logs.len()];
            let state = persistent_state(4 + (server % 4) as Term, None, log);
            sim.apply(Command::Boot(s(server), state));
        }
        sim
    }),
    ("healed after a partition", |servers| {
        let mut sim = TestCluster::new(servers);
        let leader = sim.elect();
        sim.partition(&[leader.number()]);
        sim.run(500_000);
        sim.apply(Command::Heal);
        sim
    }),
];

/// Forces a split vote and waits for the term to end. Checks from the events alone that no leader
/// was elected in it.
#[track_caller]
fn split_the_vote(sim: &mut TestCluster) -> Term {
    let before = sim.events.len();
    let events = sim.apply(Command::SplitVote);
    let EventKind::Operator(OperatorEvent::SplittingVote(term, candidates)) = events[0] else {
        panic!("expected SplittingVote first: {events:?}")
    };
    let campaigning: Vec<_> = events
        .iter()
        .filter_map(|kind| match kind {
            EventKind::Server(ServerEvent::Effect(server, event)) => Some((*server, &event.effect)),
            _ => None,
        })
        .filter(|(_, effect)| **effect == Effect::BecameCandidate { term })
        .map(|(server, _)| server)
        .collect();
    assert_eq!(campaigning, candidates.iter().collect::<Vec<_>>(), "they campaign simultaneously");
    sim.until("the end of the term", |sim| {
        sim.events
            .last()
            .is_some_and(|event| event.kind == EventKind::Operator(OperatorEvent::VoteSplit(term)))
    });
    assert!(sim.cluster.is_leaderless(term));
    assert!(sim.cluster.leaders().all(|leader| leader.current_term() < term), "the report is late");
    // A straggler's requests stay held back until it has left the term.
    sim.until("the release of the requests", |sim| sim.cluster.split_vote().is_none());
    assert!(sim.cluster.is_leaderless(term));
    let elected = sim.events[before..].iter().any(|event| {
        matches!(&event.kind, EventKind::Server(ServerEvent::Effect(_, step))
            if matches!(step.effect, Effect::BecameLeader { term: won, .. } if won == term))
    });
    assert!(!elected, "a leader was elected in term {term}");
    assert_eq!(sim.cluster.violation(), None);
    term
}

#[test]
fn a_term_ends_without_a_leader_for_every_size_and_from_every_state() {
    for servers in 2..=9 {
        for (name, prepare) in PREPARATIONS {
            for mode in [Command::Flow, Command::Hold] {
                let mut sim = prepare(servers);
                sim.apply(mode.clone());
                let term = split_the_vote(&mut sim);
                // The cluster then recovers and elects a leader.
                sim.apply(Command::Flow);
                sim.until(&format!("a leader of {servers}, {name}, {mode:?}"), |sim| {
                    sim.cluster.leaders().any(|server| server.current_term() > term)
                });
                assert!(sim.cluster.is_leaderless(term), "{servers}, {name}, {mode:?}");
            }
        }
    }
}

/// An existing candidate is a term ahead of the others. It needs a rival for the vote to be split.
#[test]
fn an_existing_candidate_gets_a_rival() {
    for servers in 3..=9 {
        let mut sim = TestCluster::new(servers);
        sim.apply(Command::Timeout(s(1)));
        let events = sim.apply(Command::SplitVote);
        let EventKind::Operator(OperatorEvent::SplittingVote(_, candidates)) = events[0] else {
            panic!("expected SplittingVote first: {events:?}")
        };
        assert!(candidates.len() >= 2, "candidates among {servers} servers: {candidates}");
    }
}

#[test]
fn a_split_vote_can_be_forced_at_any_point_in_a_run() {
    for servers in [2, 3, 4, 5, 9] {
        for seed in seeds(0..20) {
            let mut sim = TestCluster::with(Settings { servers, seed, ..Settings::default() });
            for nth in 0..3 {
                sim.run(37_000 + seed % 20 * 41_000 + nth * 13_000);
                if sim.cluster.leader().is_some() {
                    sim.apply(request("x"));
                    sim.run(seed % 20 * 1_500);
                }
                split_the_vote(&mut sim);
            }
        }
    }
}

#[test]
fn a_split_vote_can_be_forced_on_an_unreliable_network() {
    for servers in [3, 4, 5, 7, 9] {
        for seed in seeds(0..20) {
            let mut sim = TestCluster::with(Settings {
                servers,
                seed,
                latency_min_us: 0,
                latency_max_us: 120_000,
                loss_percent: 15,
                duplication_percent: 25,
                ..Settings::default()
            });
            sim.run(seed % 20 * 97_000);
            split_the_vote(&mut sim);
        }
    }
}

#[test]
fn votes_are_divided_evenly_when_all_servers_are_running() {
    // Each cluster size, with the number of candidates that it needs.
    for (servers, candidates) in [(2, 2), (3, 3), (4, 2), (5, 3), (6, 2), (7, 3), (8, 2), (9, 3)] {
        let mut sim = TestCluster::new(servers);
        sim.apply(Command::SplitVote);
        let split = sim.cluster.split_vote().expect("a split vote is in progress").clone();
        assert_eq!(split.candidates.len(), candidates, "of {servers}");
        let term = split.term;
        sim.until("all votes", |sim| {
            (1..=servers).all(|server| {
                let state = sim.node(server).persistent();
                state.current_term >= term
                    && (state.current_term > term || state.voted_for.is_some())
            })
        });
        let votes = split.candidates.iter().map(|candidate| {
            let voted =
                |server: &usize| sim.node(*server).persistent().voted_for == Some(candidate);
            (1..=servers).filter(voted).count()
        });
        let votes: Vec<usize> = votes.collect();
        let (most, least) = (votes.iter().max(), votes.iter().min());
        assert_eq!(votes.iter().sum::<usize>(), servers, "every server voted");
        assert!(most.is_some_and(|&most| most < servers / 2 + 1));
        assert!(most.zip(least).is_some_and(|(most, least)| most - least <= 1), "{votes:?}");
    }
}

#[test]
fn held_back_messages_are_visible_but_cannot_be_delivered() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.apply(Command::SplitVote);
    let split = sim.cluster.split_vote().expect("a split vote is in progress").clone();
    let held: Vec<_> = sim
        .envelopes()
        .iter()
        .filter(|envelope| sim.cluster.is_held_back(envelope))
        .cloned()
        .collect();
    assert!(!held.is_empty());
    for envelope in &held {
        assert!(matches!(envelope.message, Message::RequestVote(RequestVote { term, .. })
                if term == split.term));
        sim.assert_rejected(Command::Deliver(envelope.id), Rejection::HeldBack(envelope.id));
    }
    // Once a voter has voted, the requests held back from it are harmless and are released.
    let free = sim.envelopes().iter().find(|envelope| {
        !sim.cluster.is_blocked(envelope) && !split.candidates.contains(envelope.to)
    });
    let (id, voter) = free
        .map(|envelope| (envelope.id, envelope.to))
        .expect("one request to each voter is deliverable");
    sim.apply(Command::Deliver(id));
    assert!(
        held.iter()
            .filter(|envelope| envelope.to == voter)
            .all(|envelope| !sim.cluster.is_held_back(envelope))
    );
}

#[test]
fn a_held_back_message_can_be_dropped() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.apply(Command::SplitVote);
    let held = sim
        .envelopes()
        .iter()
        .find(|envelope| sim.cluster.is_held_back(envelope))
        .map(|envelope| envelope.id)
        .expect("a message is held back");
    let in_flight = sim.envelopes().len();
    sim.apply(Command::Drop(held));
    assert!(sim.envelopes().iter().all(|envelope| envelope.id != held), "the message is gone");
    assert_eq!(sim.envelopes().len(), in_flight - 1, "the other messages remain");
}

#[test]
fn the_timers_expire_simultaneously() {
    let mut sim = TestCluster::new(5);
    sim.elect();
    let now = sim.cluster.now();
    let before = sim.timeouts().len();
    sim.apply(Command::SplitVote);
    let timeouts = sim.timeouts()[before..].to_vec();
    assert!(timeouts.len() >= 3 && timeouts.iter().all(|(at, _)| *at == now), "{timeouts:?}");
}

#[test]
fn held_back_messages_are_released_after_the_term() {
    let mut sim = TestCluster::new(5);
    split_the_vote(&mut sim);
    sim.elect();
    sim.run(100_000);
    let now = sim.cluster.now();
    assert!(
        sim.envelopes()
            .iter()
            .all(|envelope| envelope.arrives_at >= now && !sim.cluster.is_blocked(envelope))
    );
}

#[test]
fn one_server_cannot_split_a_vote() {
    TestCluster::new(1).assert_rejected(Command::SplitVote, Rejection::SplitVoteAlone);
}

#[test]
fn a_split_vote_is_rejected_without_a_majority() {
    for servers in 2..=9 {
        let missing = servers - servers / 2;
        let mut sim = TestCluster::new(servers);
        sim.crash(&(1..=missing).collect::<Vec<_>>());
        sim.assert_rejected(Command::SplitVote, Rejection::SplitVoteNoMajority);
        let mut sim = TestCluster::new(servers);
        (1..=missing).for_each(|server| drop(sim.apply(Command::Pause(s(server)))));
        sim.assert_rejected(Command::SplitVote, Rejection::SplitVoteNoMajority);
    }
    let mut sim = TestCluster::new(4);
    sim.partition(&[1, 2]);
    sim.assert_rejected(Command::SplitVote, Rejection::SplitVoteNoMajority);
}

#[test]
fn only_one_split_vote_runs_at_a_time() {
    let mut sim = TestCluster::new(5);
    sim.apply(Command::SplitVote);
    sim.assert_rejected(Command::SplitVote, Rejection::SplitVoteInProgress);
    sim.until("the end of the term", |sim| sim.cluster.split_vote().is_none());
    sim.apply(Command::SplitVote);
}

#[test]
fn a_server_too_many_terms_behind_is_not_a_candidate() {
    let mut sim = TestCluster::booted(&[
        persistent_state(30, None, &[]),
        persistent_state(30, None, &[]),
        persistent_state(0, None, &[]),
    ]);
    sim.apply(Command::Timeout(s(1)));
    sim.settle_among(&[1, 2]);
    assert_eq!(sim.role(1), Leader);
    sim.crash(&[2]);
    sim.assert_rejected(Command::SplitVote, Rejection::SplitVoteNoCandidate);
}

#[test]
fn a_lagging_server_times_out_until_it_reaches_the_term() {
    let mut sim = TestCluster::booted(&[
        persistent_state(5, None, &[]),
        persistent_state(5, None, &[]),
        persistent_state(2, None, &[]),
    ]);
    sim.apply(Command::Timeout(s(1)));
    sim.settle_among(&[1, 2]);
    sim.crash(&[2]);
    sim.clear();
    assert_eq!(split_the_vote(&mut sim), 7);
    let timeouts = sim.timeouts().iter().filter(|(_, server)| *server == s(3)).count();
    assert!(timeouts >= 5);
}

#[test]
fn a_leader_elected_by_forged_votes_ends_the_split_vote() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.apply(Command::SplitVote);
    let split = sim.cluster.split_vote().expect("a split vote is in progress").clone();
    let candidate = split.candidates.iter().next().expect("there is a candidate").number();
    for voter in [4, 5] {
        sim.forge(voter, candidate, granted(split.term));
    }
    assert_eq!(sim.role(candidate), Leader);
    assert_eq!(sim.cluster.split_vote(), None, "the term has a leader now");
    assert!(!sim.cluster.is_leaderless(split.term));
    assert!(
        !sim.events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Operator(OperatorEvent::VoteSplit(_))))
    );
    assert!(sim.envelopes().iter().all(|envelope| !sim.cluster.is_blocked(envelope)));
}

#[test]
fn a_term_is_not_leaderless_before_it_is_over() {
    let mut sim = TestCluster::in_hold_mode(5);
    assert!(!sim.cluster.is_leaderless(1), "it has not begun");
    sim.apply(Command::Timeout(s(1)));
    assert!(!sim.cluster.is_leaderless(1), "S1 is a candidate in it");
    assert!(!sim.cluster.is_leaderless(0), "a majority is still in it");
    sim.settle();
    assert!(!sim.cluster.is_leaderless(1), "S1 leads it");
    assert!(sim.cluster.is_leaderless(0));
    sim.elect_manually(2);
    assert!(!sim.cluster.is_leaderless(1), "S1 led it");
    let timer = EventKind::Server(ServerEvent::TimedOut(s(2), Timer::Election));
    assert!(sim.events.iter().any(|event| event.kind == timer));
}

/// With pre-vote on, no election starts while there is a leader. Without a leader, the split vote
/// works as usual.
#[test]
fn with_pre_vote_a_split_vote_can_be_forced_only_without_a_leader() {
    for servers in 2..=9 {
        let raft = Config { pre_vote: true, ..Config::default() };
        let mut fresh = TestCluster::with(Settings { servers, raft, ..Settings::default() });
        let mut leader_lost = fresh.clone();
        let leader = leader_lost.elect();
        leader_lost.run(200_000);
        leader_lost.assert_rejected(Command::SplitVote, Rejection::SplitVotePreVote);
        leader_lost.apply(Command::Crash(leader));
        for sim in [&mut fresh, &mut leader_lost] {
            if sim.cluster.nodes().iter().filter(|node| node.is_up()).count() <= servers / 2 {
                continue;
            }
            sim.apply(Command::SplitVote);
            let term = sim.cluster.split_vote().expect("a split vote is in progress").term;
            sim.until("the end of the term", |sim| {
                sim.events.last().is_some_and(|event| {
                    event.kind == EventKind::Operator(OperatorEvent::VoteSplit(term))
                })
            });
            assert!(sim.cluster.is_leaderless(term), "{servers} servers");
        }
    }
}

/// A server that does not know it is a member cannot campaign. Choosing it as a candidate would
/// keep the split vote from ever ending.
#[test]
fn a_server_unaware_of_its_membership_is_not_a_candidate() {
    let mut sim = TestCluster::in_hold_mode(1);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::ChangeMembers(test_support::servers(&[1, 2, 3])));
    for _ in 0..20 {
        sim.settle_among(&[1, 2]);
        if let Some(&envelope) = sim.messages_between(1, 3).first() {
            // Let S3 catch up just far enough for the leader to append C-old,new.
            let joint = sim.server(1).configuration().is_joint() || sim.commit(1) > 0;
            sim.apply(if joint { Command::Drop(envelope) } else { Command::Deliver(envelope) });
        }
        if let Some(&envelope) = sim.messages_between(3, 1).first() {
            sim.apply(Command::Deliver(envelope));
        }
    }
    assert_eq!(sim.server(1).configuration(), test_support::simple(&[1, 2, 3]));
    assert!(!sim.server(3).may_campaign());
    sim.crash(&[2]);
    sim.assert_rejected(Command::SplitVote, Rejection::SplitVoteNoCandidate);
}
