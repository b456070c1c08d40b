//! Dissertation §9.6: preventing disruptions when a server rejoins the cluster.

use cluster::{Command, Settings};
use raft::RoleKind::{Candidate, Follower, Leader, PreCandidate};
use raft::{Config, Effect, EntryId, Message, PreVote, PreVoteReply, Reason, Rule, Term, Timer};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{append_entries, at, persistent_state, request_vote, s};

fn with_pre_vote() -> Config {
    Config { pre_vote: true, ..Config::default() }
}

fn pre_vote(term: Term, last: EntryId) -> Message {
    Message::PreVote(PreVote { term, last })
}

fn pre_vote_granted(term: Term) -> Message {
    Message::PreVoteReply(PreVoteReply { term, granted: true })
}

fn pre_vote_denied(term: Term) -> Message {
    Message::PreVoteReply(PreVoteReply { term, granted: false })
}

/// Returns a pre-candidate for term 4 in a three-server cluster.
fn pre_candidate() -> TestServer {
    let mut server =
        TestServer::configured(3, with_pre_vote(), persistent_state(3, Some(2), &[1, 3]));
    server.fire(Timer::Election);
    server
}

/// Requesting pre-votes changes neither the server's term nor its vote. diss. §9.6
#[test]
fn requesting_pre_votes_changes_neither_term_nor_vote() {
    let mut server = pre_candidate();
    assert_eq!((server.role(), server.term(), server.voted_for()), (PreCandidate, 3, Some(s(2))));
    let request = pre_vote(4, at(2, 3));
    assert_eq!(server.sent(), [(2, request.clone()), (3, request.clone())]);
    assert_eq!(server.fire(Timer::Retry), [(2, request.clone()), (3, request)], "§5.5");
}

/// A server increments its term and starts a real election only once a majority would vote for it.
/// diss. §9.6
#[test]
fn a_majority_of_pre_votes_starts_the_election() {
    let mut server = pre_candidate();
    server.receive(2, pre_vote_denied(3));
    assert_eq!(server.role(), PreCandidate);
    assert_eq!(
        server.receive(3, pre_vote_granted(4)),
        [(2, request_vote(4, at(2, 3))), (3, request_vote(4, at(2, 3)))]
    );
    assert_eq!((server.role(), server.term(), server.voted_for()), (Candidate, 4, Some(s(1))));
}

/// Pre-votes are not votes: a new candidate has only its own vote. diss. §9.6
#[test]
fn pre_votes_do_not_count_as_votes() {
    let mut server = pre_candidate();
    server.receive(3, pre_vote_granted(4));
    let votes = server.server.role().as_candidate().map(|candidate| candidate.votes.len());
    assert_eq!(votes, Some(1));
}

/// A pre-vote is not binding: the voter's term, vote and timer stay the same. diss. §9.6
#[test]
fn granting_a_pre_vote_changes_no_state() {
    let mut server = TestServer::with(3, persistent_state(3, Some(2), &[1, 3]));
    let before = server.server.clone();
    assert_eq!(server.receive(3, pre_vote(4, at(2, 3))), [(3, pre_vote_granted(4))]);
    assert_eq!(server.receive(2, pre_vote(9, at(2, 3))), [(2, pre_vote_granted(9))]);
    assert_eq!(server.server, before);
}

/// The election restriction applies to pre-votes too. diss. §9.6, §5.4.1
#[test]
fn a_less_up_to_date_log_gets_no_pre_vote() {
    let mut server = TestServer::with(3, persistent_state(3, None, &[1, 3]));
    for last in [at(1, 3), at(9, 1), at(0, 0)] {
        assert_eq!(server.receive(3, pre_vote(4, last)), [(3, pre_vote_denied(3))]);
    }
}

/// A server denies pre-votes for the minimum election timeout after hearing from a leader. diss.
/// §9.6, §6.2
#[test]
fn pre_votes_are_denied_while_there_is_a_leader() {
    let mut server = TestServer::new(3);
    server.receive(2, append_entries(1, at(0, 0), &[], 0));
    server.now += 149_999;
    assert_eq!(server.receive(3, pre_vote(2, at(0, 0))), [(3, pre_vote_denied(1))]);
    let alive = Reason::LeaderAlive(s(2));
    assert!(server.step_events.iter().any(|event| matches!(
        event.effect,
        Effect::Rejected { reason, .. } if reason == alive
    )));
    server.now += 1;
    assert_eq!(server.receive(3, pre_vote(2, at(0, 0))), [(3, pre_vote_granted(2))]);

    let mut leader = TestServer::leader(3, 2, &[]);
    assert_eq!(leader.receive(3, pre_vote(3, at(9, 9))), [(3, pre_vote_denied(2))]);
}

/// A pre-vote for a term that has already begun is denied, and the reply carries the newer term.
/// diss. §9.6, §5.1
#[test]
fn a_denial_carries_the_newer_term() {
    let mut voter = TestServer::with(3, persistent_state(7, None, &[]));
    assert_eq!(voter.receive(3, pre_vote(4, at(9, 9))), [(3, pre_vote_denied(7))]);
    assert_eq!(voter.receive(3, pre_vote(7, at(9, 9))), [(3, pre_vote_denied(7))]);

    let mut server = pre_candidate();
    server.receive(2, pre_vote_denied(7));
    assert_eq!((server.role(), server.term()), (Follower, 7));
}

/// A pre-candidate becomes a follower when it hears from the leader of its term. diss. §9.6, §5.2
#[test]
fn a_pre_candidate_follows_the_leader_of_its_term() {
    let mut server = pre_candidate();
    server.receive(2, append_entries(3, at(2, 3), &[], 0));
    assert_eq!((server.role(), server.server.known_leader()), (Follower, Some(s(2))));
    server.receive(3, pre_vote_granted(4));
    assert_eq!((server.role(), server.term()), (Follower, 3), "a late pre-vote is ignored");
}

/// Pre-votes for another term do not count. diss. §9.6
#[test]
fn pre_votes_count_only_for_their_term() {
    for (message, rule) in [
        (pre_vote_granted(3), Rule::StaleTerm),
        (pre_vote_granted(9), Rule::LateReply),
        (pre_vote_denied(2), Rule::StaleTerm),
    ] {
        let mut server = pre_candidate();
        server.receive(3, message);
        assert_eq!(server.role(), PreCandidate);
        assert!(server.fired(rule));
    }
}

/// A single server needs no pre-votes from others. diss. §9.6
#[test]
fn a_single_server_elects_itself_with_pre_vote_too() {
    let mut server = TestServer::configured(1, with_pre_vote(), persistent_state(0, None, &[]));
    server.fire(Timer::Election);
    assert_eq!((server.role(), server.term()), (Leader, 1));
}

/// A partitioned server does not depose the leader when it rejoins, because its term has not grown.
/// diss. §9.6
#[test]
fn a_partitioned_server_rejoins_without_an_election() {
    for pre_vote in [true, false] {
        let raft = Config { pre_vote, ..Config::default() };
        let mut sim = TestCluster::with(Settings { servers: 5, raft, ..Settings::default() });
        let leader = sim.elect();
        let term = sim.term(leader.number());
        let cut_off = sim.members().without(leader).iter().next().expect("there are followers");
        sim.partition(&[cut_off.number()]);
        sim.run(3_000_000);
        assert_eq!(sim.term(cut_off.number()) == term, pre_vote);
        sim.apply(Command::Heal);
        sim.run(1_000_000);
        assert_eq!(sim.leader() == leader && sim.term(leader.number()) == term, pre_vote);
    }
}
