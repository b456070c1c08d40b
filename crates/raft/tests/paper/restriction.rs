//! §5.4: the election restriction and the commit rule.

use cluster::Command;
use raft::RoleKind::{Candidate, Leader};
use raft::{AppendEntries, Config, Effect, Message, Rule, Timer, is_up_to_date};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{
    accepted, append_entries, at, denied, granted, persistent_state, request, request_vote, s,
};

/// A `RequestVote` carries the index and term of the candidate's last entry. §5.4.1
#[test]
fn a_vote_request_carries_the_last_log_entry() {
    for (log, last) in [(&[][..], at(0, 0)), (&[1], at(1, 1)), (&[1, 1, 3], at(3, 3))] {
        let mut server = TestServer::with(3, persistent_state(3, None, log));
        let vote_request = request_vote(4, last);
        assert_eq!(server.fire(Timer::Election), [(2, vote_request.clone()), (3, vote_request)]);
    }
}

/// The log whose last entry has the later term is more up-to-date. If the terms are equal, the
/// longer log is. A voter denies a candidate whose log is less up-to-date than its own. §5.4.1
#[test]
fn a_voter_denies_a_candidate_with_a_less_up_to_date_log() {
    for (voter, candidate, vote) in [
        // Equal last terms: the longer log wins.
        (&[1][..], at(1, 1), true),
        (&[1], at(2, 1), true),
        (&[1, 1], at(1, 1), false),
        (&[1, 1], at(0, 0), false),
        (&[], at(0, 0), true),
        // The candidate's last term is later.
        (&[1], at(1, 2), true),
        (&[1], at(2, 2), true),
        (&[1, 1], at(1, 2), true),
        // The voter's last term is later.
        (&[2], at(1, 1), false),
        (&[2], at(2, 1), false),
        (&[1, 2], at(1, 1), false),
        (&[1, 2], at(9, 1), false),
    ] {
        let mut server = TestServer::with(3, persistent_state(2, None, voter));
        let reply = if vote { granted(3) } else { denied(3) };
        assert_eq!(server.receive(2, request_vote(3, candidate)), [(2, reply)]);
        assert_eq!(server.voted_for(), vote.then(|| s(2)), "{voter:?}, {candidate}");
        assert_eq!(is_up_to_date(candidate, server.server.persistent().log.last()), vote);
    }
}

/// A voter that denied one candidate because of an outdated log can still vote for another
/// candidate. §5.4.1
#[test]
fn a_denied_vote_can_go_to_another_candidate() {
    let mut server = TestServer::with(3, persistent_state(2, None, &[1, 2]));
    assert_eq!(server.receive(2, request_vote(3, at(1, 1))), [(2, denied(3))]);
    assert_eq!(server.receive(3, request_vote(3, at(2, 2))), [(3, granted(3))]);
}

/// A candidate that lacks a committed entry cannot win: it would need a vote from at least one
/// server that stores the entry. §5.4.1
#[test]
fn a_candidate_that_lacks_a_committed_entry_is_not_elected() {
    let with_entry = persistent_state(2, None, &[1, 2]);
    let without_entry = persistent_state(2, None, &[1]);
    let states =
        [without_entry.clone(), with_entry.clone(), with_entry.clone(), with_entry, without_entry];
    let mut sim = TestCluster::booted(&states);
    for _ in 0..3 {
        sim.apply(Command::Timeout(s(1)));
        sim.settle();
        assert_eq!(sim.role(1), Candidate);
    }
    sim.apply(Command::Timeout(s(2)));
    sim.settle();
    assert_eq!(sim.role(2), Leader);
}

/// A leader commits only entries of its own term by counting replicas. §5.4.2
#[test]
fn only_entries_of_the_current_term_are_committed_by_counting() {
    for (acknowledged, committed) in [(1, 0), (2, 0), (3, 3)] {
        let mut server = TestServer::leader(3, 3, &[1, 2]);
        server.request("x");
        server.receive(2, accepted(3, acknowledged));
        assert_eq!(server.commit(), committed, "with {acknowledged} acknowledged");
        let held_back = server.step_events.iter().any(|event| {
            matches!(event.effect, Effect::CommitHeldBack { term: 3, .. })
                && event.rule == Rule::CurrentTermOnly
        });
        assert_eq!(held_back, committed == 0, "the reason is reported");
    }
}

/// Committing an entry of the current term commits all preceding entries. §5.4.2
#[test]
fn entries_of_earlier_terms_are_committed_along_with_one_of_the_current_term() {
    let mut server = TestServer::leader(5, 4, &[1, 2, 2, 3]);
    server.request("x");
    server.receive(2, accepted(4, 5));
    assert_eq!(server.commit(), 0);
    server.receive(3, accepted(4, 5));
    assert_eq!(server.commit(), 5);
    assert_eq!(server.just_applied(), [1, 2, 3, 4, 5]);
}

/// Builds Figure 8 up to (c). At index 2, S1 has an entry of term 2 and S5 has an entry of term 3.
/// S1 leads term 4 and has replicated its term 2 entry on a majority.
fn figure_8() -> TestCluster {
    let mut sim = TestCluster::booted(&vec![persistent_state(1, None, &[1]); 5]);
    // (a) S1 leads term 2 and replicates its entry to S2 only.
    sim.elect_manually(1);
    sim.apply(request("two"));
    sim.deliver(1, 2);
    sim.clear();
    assert_eq!((sim.log(1), sim.log(2), sim.log(3)), (vec![1, 2], vec![1, 2], vec![1]));
    // (b) S1 crashes. S5 wins term 3 with votes from S3 and S4, and accepts a different entry.
    sim.crash(&[1]);
    sim.elect_manually(5);
    sim.apply(request("three"));
    sim.clear();
    assert_eq!((sim.term(5), sim.log(5)), (3, vec![1, 3]));
    // (c) S5 crashes. S1 wins term 4 and continues replicating.
    sim.crash(&[5]);
    sim.apply(Command::Restart(s(1)));
    sim.apply(Command::Timeout(s(1)));
    sim.clear();
    sim.apply(Command::Timeout(s(1)));
    sim.settle_among(&[1, 2, 3]);
    sim.clear();
    assert_eq!((sim.role(1), sim.term(1)), (Leader, 4));
    assert_eq!([sim.log(1), sim.log(2), sim.log(3)], [[1, 2], [1, 2], [1, 2]]);
    assert_eq!(sim.log(4), [1]);
    sim
}

/// Figure 8 (c) and (d): an entry from an earlier term is not committed just because a majority
/// stores it, since a later leader can still overwrite it. §5.4.2
#[test]
fn figure_8_an_old_entry_on_a_majority_can_still_be_overwritten() {
    let mut sim = figure_8();
    assert_eq!(sim.commit(1), 0, "the entry is not committed by counting");
    sim.crash(&[1]);
    sim.apply(Command::Restart(s(5)));
    sim.apply(Command::Timeout(s(5)));
    sim.clear();
    sim.apply(Command::Timeout(s(5)));
    sim.settle();
    assert_eq!((sim.role(5), sim.term(5)), (Leader, 5));
    assert_eq!([sim.log(2), sim.log(3), sim.log(4)], [[1, 3], [1, 3], [1, 3]]);
    assert_eq!(sim.cluster.violation(), None);
}

/// Figure 8 (e): once the leader has replicated an entry of its own term on a majority, the older
/// entry is safe as well, because S5 can no longer win an election. §5.4.2
#[test]
fn figure_8_an_entry_of_the_current_term_makes_the_old_one_safe() {
    let mut sim = figure_8();
    sim.apply(request("four"));
    sim.settle_among(&[1, 2, 3]);
    assert_eq!(sim.commit(1), 3);
    sim.crash(&[1]);
    sim.apply(Command::Restart(s(5)));
    for _ in 0..5 {
        sim.apply(Command::Timeout(s(5)));
        sim.settle();
        assert_ne!(sim.role(5), Leader, "in term {}", sim.term(5));
    }
    assert_eq!(sim.cluster.violation(), None);
}

/// A leader may start its term with a no-op, which commits the preceding entries without waiting
/// for a client. §8
#[test]
fn a_no_op_commits_the_entries_of_earlier_terms() {
    let config = Config { no_op: true, ..Default::default() };
    let mut server = TestServer::configured_leader(3, config, 3, &[1, 2]);
    assert_eq!(server.log(), [1, 2, 3]);
    assert_eq!(
        server.server.persistent().log.get(3).map(ToString::to_string).as_deref(),
        Some("no-op@3")
    );
    server.receive(2, accepted(3, 3));
    assert_eq!(server.commit(), 3);
    assert_eq!(server.server.applied().count(), 2, "the no-op adds no value");

    let mut server = TestServer::leader(3, 3, &[1, 2]);
    assert_eq!(server.log(), [1, 2], "off by default");
    server.receive(2, accepted(3, 2));
    assert_eq!(server.commit(), 0);
}

/// The new leader's first `AppendEntries` carries the no-op. §8
#[test]
fn the_first_append_entries_carries_the_no_op() {
    let config = Config { no_op: true, ..Default::default() };
    let server = TestServer::configured_leader(3, config, 3, &[1, 2]);
    let sent = server.sent();
    assert_eq!(sent.len(), 2);
    for (_, message) in sent {
        let Message::AppendEntries(AppendEntries { prev, entries, .. }) = message else {
            panic!("a leader announces itself with AppendEntries");
        };
        assert_eq!((prev, entries.len()), (at(2, 2), 1));
    }
}

/// A follower's `commitIndex` exceeds neither the leader's nor the last index known to match the
/// leader's log. §5.3, Figure 2
#[test]
fn a_follower_commits_only_entries_known_to_match() {
    for (prev, new, leader_commit, commit) in [
        (at(3, 1), &[][..], 2, 2),
        (at(3, 1), &[], 3, 3),
        (at(1, 1), &[], 3, 1),
        (at(0, 0), &[], 3, 0),
        (at(1, 1), &[1], 9, 2),
        (at(3, 1), &[2, 2], 9, 5),
    ] {
        let mut server = TestServer::with(3, persistent_state(2, None, &[1, 1, 1]));
        server.receive(2, append_entries(2, prev, new, leader_commit));
        assert_eq!(server.commit(), commit, "prev {prev}, {new:?}, commit {leader_commit}");
        assert_eq!(server.just_applied().len() as u64, commit);
    }
}
