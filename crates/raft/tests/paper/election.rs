//! §5.2: leader election.

use raft::RoleKind::{Candidate, Follower, Leader};
use std::collections::BTreeSet;
use test_support::cases::seeds;

use cluster::{Command, Settings};
use raft::{Config, Effect, Message, Micros, RequestVoteReply, Rule, Term, Timer};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{
    accepted, append_entries, at, denied, granted, persistent_state, rejected, rejected_at,
    request_vote, s, servers,
};

/// A server starts as a follower. §5.2
#[test]
fn a_server_starts_as_follower() {
    assert_eq!(TestServer::new(3).role(), Follower);
    assert_eq!(TestServer::with(3, persistent_state(7, Some(1), &[1, 7])).role(), Follower);
}

/// A server remains a follower as long as it hears from a leader or grants a vote before its
/// election timeout. §5.2
#[test]
fn heartbeats_and_granted_votes_reset_the_election_timer() {
    type MessageInTerm = fn(Term) -> Message;
    let messages: [(MessageInTerm, Rule); 3] = [
        (|_| append_entries(1, at(0, 0), &[], 0), Rule::Heartbeat),
        (|_| append_entries(1, at(5, 1), &[], 0), Rule::Heartbeat),
        (|term| request_vote(term, at(0, 0)), Rule::GrantVote),
    ];
    for (message, rule) in messages {
        let mut server = TestServer::new(3);
        for nth in 1..=20 {
            server.now =
                server.ends_at(Timer::Election).expect("a follower has an election timer") - 1;
            server.receive(2, message(nth));
            let ends_at =
                server.ends_at(Timer::Election).expect("a follower has an election timer");
            let wait = ends_at - server.now;
            assert!((150_000..=300_000).contains(&wait), "the timer was reset");
            assert!(server.fired(rule));
            assert_eq!(server.role(), Follower);
        }
    }
}

/// A repeated request gets the same vote and has no other effect. Otherwise a candidate that cannot
/// receive replies would keep others from starting an election. §5.5
#[test]
fn a_repeated_vote_request_does_not_reset_the_election_timer() {
    let mut server = TestServer::new(3);
    server.receive(3, request_vote(1, at(0, 0)));
    let voted = server.server.clone();
    server.now = server.ends_at(Timer::Election).expect("a follower has an election timer") - 1;
    assert_eq!(server.receive(3, request_vote(1, at(0, 0))), [(3, granted(1))]);
    assert_eq!(server.server, voted);
}

/// A request that the follower rejects, whether from a candidate or from a stale leader, does not
/// delay the follower's own election. §5.2
#[test]
fn a_rejected_request_does_not_reset_the_election_timer() {
    for message in [request_vote(2, at(0, 0)), append_entries(1, at(0, 0), &[], 0)] {
        let mut server = TestServer::with(3, persistent_state(2, None, &[1]));
        let ends_at = server.ends_at(Timer::Election);
        server.now = 100_000;
        server.receive(2, message);
        assert_eq!(server.ends_at(Timer::Election), ends_at);
    }
}

/// A leader periodically sends an empty `AppendEntries` to every follower to maintain its
/// authority. §5.2
#[test]
fn a_leader_sends_heartbeats_to_all_followers() {
    let mut server = TestServer::leader(5, 1, &[]);
    let elected_at = server.now;
    for beat in 1..=3 {
        let heartbeat = append_entries(1, at(0, 0), &[], 0);
        let to_all: Vec<_> = (2..=5).map(|follower| (follower, heartbeat.clone())).collect();
        assert_eq!(server.fire(Timer::Heartbeat), to_all);
        assert!(server.fired(Rule::Heartbeat));
        assert_eq!(server.now, elected_at + beat * 50_000);
    }
}

/// A follower that hears nothing for its election timeout increments its term, becomes a candidate,
/// votes for itself and requests votes from all other servers. §5.2
#[test]
fn a_follower_that_times_out_starts_an_election() {
    let mut server = TestServer::with(5, persistent_state(3, Some(4), &[1, 3]));
    assert_eq!(server.server.next_timer().map(|(_, timer)| timer), Some(Timer::Election));
    let request = request_vote(4, at(2, 3));
    let to_all: Vec<_> = (2..=5).map(|voter| (voter, request.clone())).collect();
    assert_eq!(server.fire(Timer::Election), to_all);
    assert_eq!((server.role(), server.term()), (Candidate, 4));
    assert_eq!(server.voted_for(), Some(s(1)));
    let votes = server.server.role().as_candidate().map(|candidate| candidate.votes);
    assert_eq!(votes, Some(servers(&[1])));
}

/// A candidate that times out starts a new election in the next term, with only its own vote. §5.2
#[test]
fn a_candidate_that_times_out_starts_a_new_election() {
    let mut server = TestServer::candidate(5, 1, &[]);
    server.receive(2, granted(1));
    server.receive(3, denied(1));
    for term in 2..=4 {
        assert_eq!(server.fire(Timer::Election).len(), 4, "all peers are asked");
        assert_eq!((server.role(), server.term()), (Candidate, term));
        let candidate = server.server.role().as_candidate().expect("a candidate");
        assert_eq!((candidate.votes, candidate.rejections), (servers(&[1]), servers(&[])));
    }
    server.receive(2, granted(4));
    assert_eq!(server.role(), Candidate, "the vote of an earlier term does not count");
}

/// A candidate needs the votes of a majority of the full cluster, counting its own. §5.2
#[test]
fn a_candidate_with_a_majority_becomes_leader() {
    for (count, needed) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4), (8, 5), (9, 5)]
    {
        let mut server = TestServer::new(count);
        server.fire(Timer::Election);
        for voter in 2..=needed {
            assert_eq!(server.role(), Candidate, "{} votes of {count}", voter - 1);
            server.receive(voter, granted(1));
        }
        assert_eq!(server.role(), Leader, "{needed} votes of {count}");
    }
}

/// A candidate remains a candidate even if a majority denies it their votes. §5.2
#[test]
fn a_candidate_denied_by_a_majority_does_not_become_leader() {
    let mut server = TestServer::candidate(5, 1, &[]);
    for voter in 2..=5 {
        assert_eq!(server.receive(voter, denied(1)), []);
        assert_eq!(server.role(), Candidate);
    }
}

/// A duplicated vote counts once. §5.2
#[test]
fn a_vote_counts_once() {
    let mut server = TestServer::candidate(5, 1, &[]);
    for _ in 0..5 {
        server.receive(2, granted(1));
    }
    assert_eq!(server.role(), Candidate);
}

/// A vote that arrives after the election is won or lost changes nothing. §5.2
#[test]
fn a_late_vote_changes_nothing() {
    for server in
        [TestServer::leader(5, 1, &[]), TestServer::with(5, persistent_state(1, Some(1), &[]))]
    {
        for vote in [granted(1), denied(1)] {
            let mut after = server.clone();
            assert_eq!(after.receive(4, vote), []);
            assert!(after.fired(Rule::LateReply));
            assert_eq!(after.server, server.server);
        }
    }
}

/// A server votes for at most one candidate per term, first come, first served. §5.2
#[test]
fn a_server_grants_one_vote_per_term() {
    for (voted_for, candidate, vote) in [
        (None, 2, granted(1)),
        (None, 3, granted(1)),
        (Some(2), 2, granted(1)),
        (Some(3), 3, granted(1)),
        (Some(2), 3, denied(1)),
        (Some(3), 2, denied(1)),
        (Some(1), 2, denied(1)),
    ] {
        let mut server = TestServer::with(3, persistent_state(1, voted_for, &[]));
        let reply = server.receive(candidate, request_vote(1, at(0, 0)));
        assert_eq!(reply, [(candidate, vote)], "to S{candidate} after {voted_for:?}");
        assert_eq!(server.voted_for(), Some(s(voted_for.unwrap_or(candidate))));
    }
}

/// A server can vote again in a new term. §5.2
#[test]
fn a_server_votes_again_in_the_next_term() {
    let mut server = TestServer::with(3, persistent_state(1, Some(2), &[]));
    assert_eq!(server.receive(3, request_vote(2, at(0, 0))), [(3, granted(2))]);
    assert_eq!((server.term(), server.voted_for()), (2, Some(s(3))));
}

/// The winner immediately sends heartbeats to all servers to prevent new elections. §5.2
#[test]
fn a_new_leader_announces_itself_to_all_servers() {
    let mut server = TestServer::candidate(5, 1, &[]);
    server.receive(2, granted(1));
    let heartbeat = append_entries(1, at(0, 0), &[], 0);
    let to_all: Vec<_> = (2..=5).map(|follower| (follower, heartbeat.clone())).collect();
    assert_eq!(server.receive(3, granted(1)), to_all);
    assert!(server.fired(Rule::BecomeLeader));
}

/// A candidate follows a leader of its own or a later term, whether or not the consistency check
/// passes. §5.2
#[test]
fn a_candidate_follows_the_leader_of_its_term() {
    for (term, prev, reply) in [
        (2, at(1, 1), accepted(2, 1)),
        (3, at(1, 1), accepted(3, 1)),
        (2, at(9, 2), rejected_at(2, 9)),
    ] {
        let mut server = TestServer::candidate(3, 2, &[1]);
        assert_eq!(server.receive(3, append_entries(term, prev, &[], 0)), [(3, reply)]);
        assert_eq!((server.role(), server.term()), (Follower, term));
        let found = Effect::FoundLeader { leader: s(3) };
        assert!(server.step_events.iter().any(|event| event.effect == found));
    }
}

/// A candidate rejects a leader from an earlier term and remains a candidate. §5.2
#[test]
fn a_candidate_rejects_the_leader_of_an_earlier_term() {
    let mut server = TestServer::candidate(3, 2, &[1]);
    assert_eq!(server.receive(3, append_entries(1, at(1, 1), &[], 0)), [(3, rejected(2))]);
    assert_eq!((server.role(), server.term()), (Candidate, 2));
}

/// A deposed leader must campaign again like any other server. §5.2
#[test]
fn a_deposed_leader_waits_for_an_election_timeout_again() {
    let mut server = TestServer::leader(3, 1, &[]);
    assert_eq!(server.ends_at(Timer::Election), None, "a leader has no election timer");
    server.receive(2, rejected(2));
    let wait =
        server.ends_at(Timer::Election).expect("a follower has an election timer") - server.now;
    assert!((150_000..=300_000).contains(&wait));
}

/// Election timeouts are chosen at random from a fixed interval. §5.2
#[test]
fn election_timeouts_are_drawn_from_the_whole_interval() {
    let mut deciles = BTreeSet::new();
    for seed in seeds(0..500) {
        let server = TestServer::seeded(seed, 3, Config::default(), persistent_state(0, None, &[]));
        let timeout = server.ends_at(Timer::Election).expect("a follower has an election timer");
        assert!((150_000..=300_000).contains(&timeout));
        deciles.insert((timeout - 150_000) / 15_001);
    }
    assert_eq!(deciles.len(), 10, "all parts of the interval are drawn");
}

/// A new timeout is chosen at the start of each election and on each message from the leader. §5.2
#[test]
fn each_timer_reset_draws_a_new_timeout() {
    let distinct_timeouts = |mut next: Box<dyn FnMut() -> Option<Micros>>| {
        let timeouts: BTreeSet<_> = (0..50).map(|_| next()).collect();
        timeouts.len()
    };
    let mut candidate = TestServer::new(3);
    let elections = distinct_timeouts(Box::new(move || {
        candidate.fire(Timer::Election);
        candidate.ends_at(Timer::Election).map(|ends_at| ends_at - candidate.now)
    }));
    let mut follower = TestServer::new(3);
    let heartbeats = distinct_timeouts(Box::new(move || {
        follower.receive(2, append_entries(1, at(0, 0), &[], 0));
        follower.ends_at(Timer::Election).map(|ends_at| ends_at - follower.now)
    }));
    assert!(elections > 45 && heartbeats > 45, "{elections} and {heartbeats} of 50 differ");
}

/// With randomized timeouts, one server usually wins before another times out, so split votes are
/// rare. §5.2
#[test]
fn most_elections_are_won_in_the_first_round() {
    for count in [3, 5, 7] {
        let first_round = seeds(0..100).filter(|&seed| {
            let mut sim =
                TestCluster::with(Settings { servers: count, seed, ..Default::default() });
            sim.elect();
            sim.term(1) == 1
        });
        let won = first_round.count();
        assert!(won >= 60, "{won} of 100 with {count} servers");
    }
}

/// A split vote is resolved by the first server to time out in a later round. §5.2
#[test]
fn a_split_vote_is_resolved_in_a_later_term() {
    let mut sim = TestCluster::in_hold_mode(4);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Timeout(s(2)));
    sim.deliver(1, 3);
    sim.deliver(2, 4);
    sim.settle();
    assert_eq!(sim.cluster.leader(), None, "two votes each");
    sim.apply(Command::Flow);
    sim.elect();
    assert!(sim.term(1) > 1);
}

/// A cluster of one is its own majority. §5.2
#[test]
fn a_single_server_elects_itself() {
    let mut server = TestServer::new(1);
    assert_eq!(server.fire(Timer::Election), []);
    assert_eq!((server.role(), server.term()), (Leader, 1));
}

/// A leader neither votes for nor follows another server in its own term. §5.2
#[test]
fn a_leader_rejects_other_servers_in_its_own_term() {
    let mut server = TestServer::leader(3, 2, &[1]);
    assert_eq!(server.receive(2, request_vote(2, at(9, 2))), [(2, denied(2))]);
    assert_eq!(server.receive(2, append_entries(2, at(0, 0), &[], 0)), []);
    assert_eq!((server.role(), server.log()), (Leader, vec![1]));
}

/// A vote carries the term in which it was granted. §5.2
#[test]
fn a_vote_carries_its_term() {
    let mut server = TestServer::new(3);
    let sent = server.receive(2, request_vote(6, at(0, 0)));
    assert!(matches!(
        sent[..],
        [(2, Message::RequestVoteReply(RequestVoteReply { term: 6, granted: true }))]
    ));
}
