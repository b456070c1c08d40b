//! §5.1: terms and RPCs.

use raft::RoleKind::Follower;
use raft::{
    AppendEntries, AppendEntriesReply, EntryId, Message, MessageKind, RequestVote,
    RequestVoteReply, Rule, Timer,
};
use test_support::single::TestServer;
use test_support::{
    accepted, append_entries, at, denied, entry, forced_request_vote, granted, persistent_state,
    rejected, request_vote, terms,
};

/// Returns a follower, a candidate and a leader in this term.
fn each_role(term: u64) -> [TestServer; 3] {
    [
        TestServer::with(3, persistent_state(term, None, &[1])),
        TestServer::candidate(3, term, &[1]),
        TestServer::leader(3, term, &[1]),
    ]
}

/// Returns each basic kind of message in this term. The `RequestVote` is forced, so that leader
/// stickiness does not block it.
fn each_kind(term: u64) -> [Message; 6] {
    [
        forced_request_vote(term, at(1, 1)),
        granted(term),
        denied(term),
        append_entries(term, at(1, 1), &[], 0),
        accepted(term, 1),
        rejected(term),
    ]
}

/// A server that sees a larger term adopts it. §5.1
#[test]
fn a_server_adopts_a_larger_term_from_any_message() {
    for mut server in each_role(4) {
        for (newer, message) in (5..).zip(each_kind(0)) {
            let message = in_term(message, newer);
            server.receive(2, message.clone());
            assert_eq!(server.term(), newer, "after {message:?}");
            assert!(server.fired(Rule::NewerTerm));
        }
    }
}

fn in_term(mut message: Message, newer: u64) -> Message {
    match &mut message {
        Message::RequestVote(RequestVote { term, .. })
        | Message::RequestVoteReply(RequestVoteReply { term, .. })
        | Message::AppendEntries(AppendEntries { term, .. })
        | Message::AppendEntriesReply(AppendEntriesReply { term, .. }) => *term = newer,
        other => unreachable!("{other:?} is not in Figure 2"),
    }
    message
}

/// A candidate or leader whose term is out of date becomes a follower. It has no vote recorded in
/// the new term, unless it just granted one. §5.1
#[test]
fn a_candidate_or_leader_whose_term_is_out_of_date_becomes_a_follower() {
    for server in each_role(4) {
        for message in each_kind(5) {
            let mut server = server.clone();
            server.receive(2, message.clone());
            assert_eq!(server.role(), Follower, "after {message:?}");
            let voted = message.kind() == MessageKind::RequestVote;
            assert_eq!(server.voted_for().is_some(), voted, "after {message:?}");
        }
    }
}

/// A request with a stale term is rejected, and the reply carries the newer term. §5.1
#[test]
fn a_request_with_a_stale_term_is_rejected_with_the_newer_term() {
    for server in each_role(4) {
        for (request, reply) in [
            (request_vote(3, at(9, 3)), denied(4)),
            (append_entries(3, at(1, 1), &[3], 1), rejected(4)),
        ] {
            let mut after = server.clone();
            assert_eq!(after.receive(2, request), [(2, reply)]);
            assert!(after.fired(Rule::StaleTerm));
            assert_eq!(after.server, server.server, "the state is unchanged");
        }
    }
}

/// A reply from an old term has no effect at all. §5.1
#[test]
fn a_reply_with_a_stale_term_changes_nothing() {
    for server in each_role(4) {
        for reply in [granted(3), denied(3), accepted(3, 1), rejected(3)] {
            let mut after = server.clone();
            assert_eq!(after.receive(2, reply), []);
            assert!(after.fired(Rule::StaleTerm));
            assert_eq!(after.server, server.server);
        }
    }
}

/// `currentTerm` never decreases, whatever arrives and even across a crash. §5.1
#[test]
fn the_current_term_increases_monotonically() {
    for mut server in each_role(4) {
        let mut newest = 4;
        for term in [2, 5, 3, 7, 6, 7, 1] {
            for message in each_kind(term) {
                server.receive(3, message);
                newest = newest.max(term);
                assert_eq!(server.term(), newest);
            }
            server.restart();
            assert_eq!(server.term(), newest);
        }
    }
}

/// A candidate retries its request to the voters that have not replied in time. §5.1
#[test]
fn a_candidate_retries_unanswered_requests() {
    let mut server = TestServer::candidate(5, 2, &[1]);
    server.receive(2, granted(2));
    server.receive(3, denied(2));
    let again = request_vote(2, at(1, 1));
    assert_eq!(server.fire(Timer::Retry), [(4, again.clone()), (5, again.clone())]);
    assert!(server.fired(Rule::Retry));
    assert_eq!(server.term(), 2, "it is the same election");
    assert_eq!(server.fire(Timer::Retry), [(4, again.clone()), (5, again)], "the retry repeats");
    server.receive(4, denied(2));
    server.receive(5, denied(2));
    assert_eq!(server.ends_at(Timer::Retry), None, "all voters have replied");
}

/// A leader resends entries that have not been acknowledged in time. §5.1
#[test]
fn a_leader_resends_unacknowledged_entries() {
    let mut server = TestServer::leader(3, 2, &[1]);
    server.receive(2, accepted(2, 1));
    server.receive(3, accepted(2, 1));
    assert_eq!(server.ends_at(Timer::Retry), None, "nothing is unanswered");
    server.request("x");
    server.receive(2, accepted(2, 2));
    for _ in 0..3 {
        let sent = server.fire(Timer::Retry);
        let [(3, Message::AppendEntries(AppendEntries { prev, entries, .. }))] = &sent[..] else {
            panic!("only S3 is asked again: {sent:?}");
        };
        assert_eq!((*prev, entries.len()), (at(1, 1), 1));
    }
    server.receive(3, accepted(2, 2));
    assert_eq!(server.ends_at(Timer::Retry), None, "everything is answered");
}

/// Requests are sent in parallel. §5.1
#[test]
fn requests_are_sent_in_parallel() {
    let to_all: Vec<usize> = (2..=9).collect();
    let receivers = |sent: Vec<(usize, Message)>| sent.into_iter().map(|(to, _)| to).collect();
    let mut server = TestServer::new(9);
    let asked: Vec<usize> = receivers(server.fire(Timer::Election));
    assert_eq!(asked, to_all);
    let mut server = TestServer::leader(9, 1, &[]);
    let sent_to: Vec<usize> = receivers(server.request("x"));
    assert_eq!(sent_to, to_all);
}

/// RPCs are idempotent: a follower ignores entries that it already has and sends the same reply.
/// §5.5
#[test]
fn a_repeated_request_does_no_harm() {
    let mut server = TestServer::with(3, persistent_state(2, None, &[1]));
    let append = append_entries(2, at(1, 1), &[2, 2], 2);
    let reply = server.receive(2, append.clone());
    let before = server.server.persistent().clone();
    assert_eq!(server.receive(2, append), reply);
    assert_eq!(*server.server.persistent(), before);
    assert_eq!(terms(&before.log), [1, 2, 2]);
    assert_eq!(before.log.get(3), Some(&entry(3, 2)));
    assert!(server.just_applied().is_empty(), "nothing is applied twice");

    let mut server = TestServer::with(3, persistent_state(2, None, &[1]));
    let request = request_vote(3, at(1, 1));
    let reply = server.receive(2, request.clone());
    assert_eq!(server.receive(2, request), reply);
    assert_eq!(reply, [(2, granted(3))]);
    assert_eq!(server.server.persistent().log.last(), EntryId { index: 1, term: 1 });
}
