//! Checks that what a transcript says is true, including every comparison, such as `stale term 1 < 2`.

use cluster::{Cluster, Event, Node};
use proptest::prelude::*;
use raft::{RoleKind, Server, ServerId};
use script::transcript;
use test_support::cases::cases;
use test_support::schedule::{Schedule, all_features};

/// A term or an `index@term`, ordered the way logs are compared (§5.4.1).
#[derive(PartialEq, PartialOrd)]
struct Operand {
    term: u64,
    index: u64,
}

fn operand(word: &str) -> Operand {
    let number = |digits: &str| {
        digits.trim_matches(|c: char| !c.is_ascii_digit()).parse().expect("the operand is a number")
    };
    let (index, term) = word.split_once('@').unwrap_or(("0", word));
    Operand { term: number(term), index: number(index) }
}

/// Returns the words on both sides of `operator` in the reason of a rejected or ignored message.
fn operands(line: &str, operator: &str) -> Option<(Operand, Operand)> {
    if !(line.contains(" rejects S") || line.contains(" ignores S")) {
        return None;
    }
    let (before, after) = line.split_once(operator)?;
    Some((operand(before.rsplit(' ').next()?), operand(after.split(' ').next()?)))
}

fn transcript_of(schedule: &Schedule) -> String {
    let (mut cluster, mut events) = (schedule.cluster(), Vec::new());
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut events, &mut |_, _| {});
    }
    transcript::text(&events)
}

/// Checks a line about a server against that server's state before the step.
fn check_claims(before: &Cluster, event: &Event) {
    let line = transcript::event_text(event);
    let has_wrong_plural = line.contains(" 1 values") && !line.contains("offset 1 values");
    assert!(!line.contains("  ") && !line.contains(" )") && !has_wrong_plural, "{line}");
    let is_subject = |node: &&Node| line.starts_with(&format!("{} ", node.id()));
    let Some(server) = before.nodes().iter().find(is_subject).and_then(Node::server) else {
        return;
    };
    let (id, role) = (server.id(), server.role().kind());
    let is_transferring = server.role().as_leader().is_some_and(|leader| leader.transfer.is_some());
    let believes_in = |leader: ServerId| line.contains(&format!("believes that {leader} is"));
    let claims = [
        // A candidate can win and commit in one step.
        ("commits up to", role != RoleKind::Follower || is_only_voter(server)),
        ("'s pre-vote: it has", role == RoleKind::PreCandidate),
        ("'s vote: it has", role == RoleKind::Candidate),
        ("is denied a pre-vote", role == RoleKind::PreCandidate),
        ("is denied a vote", role == RoleKind::Candidate),
        ("it is not a candidate", !line.contains("PreVote")),
        ("it is itself the leader", role == RoleKind::Leader),
        ("knows of none", server.known_leader().is_none()),
        ("it is transferring leadership", is_transferring),
        ("believes that", server.known_leader().is_some_and(believes_in)),
        (&format!("heard from leader {id}"), false),
    ];
    for (claim, holds) in claims {
        assert!(holds || !line.contains(claim), "{line}, but it was a {role:?}");
    }
}

fn is_only_voter(server: &Server) -> bool {
    server.configuration().voters().iter().eq([server.id()])
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn a_line_agrees_with_the_role_of_its_server(schedule in all_features(40..100)) {
        let (mut cluster, mut before) = (schedule.cluster(), schedule.cluster());
        for action in &schedule.actions {
            action.apply(&mut cluster, &mut Vec::new(), &mut |after, events| {
                events.iter().for_each(|event| check_claims(&before, event));
                before = after.clone();
            });
        }
    }

    #[test]
    fn every_printed_comparison_is_true(schedule in all_features(40..100)) {
        for line in transcript_of(&schedule).lines() {
            if let Some((left, right)) = operands(line, " < ") {
                prop_assert!(left < right, "{}", line);
            }
            if let Some((ours, prev)) = operands(line, " instead of ") {
                prop_assert!(ours.index == prev.index && ours.term != prev.term, "{}", line);
            }
            if let Some((last, missing)) = operands(line, ", before prevLogIndex ") {
                prop_assert!(last < missing, "{}", line);
            }
        }
    }
}
