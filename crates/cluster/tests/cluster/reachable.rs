//! Tests the reachability check, which decides whether any run of Raft could produce a given set of
//! terms, votes and logs. The check is compared with an exhaustive search of a simple model of
//! Raft.

use std::collections::{BTreeSet, HashSet};

use cluster::{Cluster, Command, Settings, Unreachable};
use raft::{Persistent, ServerId, Term, is_up_to_date};
use test_support::{FIGURE_7, at, persistent_state, s};

/// Runs the check on servers with these terms, votes and log terms.
fn reason(servers: &[(Term, Option<usize>, &[Term])]) -> Option<Unreachable> {
    let servers =
        servers.iter().map(|&(term, voted_for, log)| persistent_state(term, voted_for, log));
    booted(&servers.collect::<Vec<_>>()).reason_unreachable()
}

/// Returns a cluster with these persistent states. If the logs violate Log Matching, the remaining
/// servers are not booted.
fn booted(servers: &[Persistent]) -> Cluster {
    let settings = Settings { servers: servers.len(), ..Settings::default() };
    let mut cluster = Cluster::new(settings).expect("the settings are valid");
    for (nth, persistent) in servers.iter().enumerate() {
        let boot = Command::Boot(s(nth + 1), persistent.clone());
        if cluster.violation().is_none() {
            cluster.apply(&boot, &mut Vec::new()).expect("the state is valid");
        }
    }
    cluster
}

#[test]
fn reports_why_a_state_is_unreachable() {
    let fresh: (Term, Option<usize>, &[Term]) = (0, None, &[]);
    for (servers, expected) in [
        (vec![(1, None, &[1][..]), (1, None, &[1]), fresh], None),
        // Servers with a default state are assumed to have seen term 5.
        (vec![(5, None, &[5]), fresh, fresh], None),
        // The leader of a later term lacks an entry that a majority has.
        (
            vec![(2, None, &[1, 2]), (2, None, &[1, 2]), (3, Some(3), &[1, 3])],
            Some(Unreachable::LogsAhead(3)),
        ),
        (vec![(2, None, &[1, 2]), (2, None, &[2]), fresh], Some(Unreachable::TwoLeaders(2))),
        (
            vec![(1, Some(1), &[1]), (1, Some(2), &[1]), (1, Some(3), &[])],
            Some(Unreachable::NoPossibleMajority(1)),
        ),
        (
            vec![(1, Some(1), &[]), (1, Some(1), &[1]), (1, Some(1), &[1])],
            Some(Unreachable::LeaderLostEntries(1)),
        ),
        (
            vec![(1, Some(2), &[]), (1, Some(3), &[]), fresh],
            Some(Unreachable::NoSuchCandidate(s(1))),
        ),
    ] {
        assert_eq!(reason(&servers), expected, "{servers:?}");
    }
}

/// Checks Figure 7 just before the leader wins term 8, and Figure 8 at (c).
#[test]
fn the_figures_of_the_paper_are_reachable() {
    assert_eq!(reason(&FIGURE_7.map(|log| (7, None, log))), None);
    let figure_8: [&[Term]; 5] = [&[1, 2, 4], &[1, 2], &[1, 2], &[1], &[1, 3]];
    assert_eq!(reason(&figure_8.map(|log| (4, None, log))), None);
}

/// The model's highest term and longest log.
const MAX_TERM: u8 = 3;
const MAX_ENTRIES: usize = 2;

/// A server in the model: its term, its vote (0 for none), its log's terms and whether it is
/// leader.
type ModelServer = (u8, u8, Vec<u8>, bool);

type ModelState = [ModelServer; 3];

/// Returns every state reachable in one event. Messages arrive instantly, and a crashed leader is
/// modeled as one that sends nothing.
fn successors(state: &ModelState) -> Vec<ModelState> {
    let mut states = Vec::new();
    let mut add_successor = |changes: &[(usize, ModelServer)]| {
        let mut next = state.clone();
        changes.iter().for_each(|(server, new)| next[*server] = new.clone());
        states.push(next);
    };
    let last = |log: &[u8]| at(log.len() as u64, log.last().copied().unwrap_or(0).into());
    for one in 0..3 {
        let (term, vote, log, leads) = &state[one];
        let id = one as u8 + 1;
        if *term < MAX_TERM {
            add_successor(&[(one, (term + 1, id, log.clone(), false))]);
        }
        if *leads && log.len() < MAX_ENTRIES {
            let longer = log.iter().copied().chain([*term]).collect();
            add_successor(&[(one, (*term, *vote, longer, true))]);
        }
        for other in (0..3).filter(|other| *other != one) {
            let (their_term, their_vote, their_log, _) = &state[other];
            if their_term < term {
                add_successor(&[(other, (*term, 0, their_log.clone(), false))]);
            }
            // The candidate's own vote and one more are a majority.
            let can_vote = their_term < term || (their_term == term && *their_vote == 0);
            if *vote == id && can_vote && is_up_to_date(last(log), last(their_log)) {
                add_successor(&[
                    (one, (*term, *vote, log.clone(), true)),
                    (other, (*term, id, their_log.clone(), false)),
                ]);
            }
            if *leads && their_term <= term {
                let vote = if their_term < term { 0 } else { *their_vote };
                let equal = log.iter().zip(their_log).take_while(|(a, b)| a == b).count();
                for length in equal + 1..=log.len() {
                    add_successor(&[(other, (*term, vote, log[..length].to_vec(), false))]);
                }
            }
        }
    }
    states
}

fn reachable_states() -> HashSet<ModelState> {
    let fresh = || (0, 0, Vec::new(), false);
    let first = [fresh(), fresh(), fresh()];
    let mut seen = HashSet::from([first.clone()]);
    let mut pending = vec![first];
    while let Some(state) = pending.pop() {
        pending.extend(successors(&state).into_iter().filter(|next| seen.insert(next.clone())));
    }
    seen
}

fn to_persistent_states(state: &[(u8, u8, Vec<u8>)]) -> Vec<Persistent> {
    let to_persistent = |(term, vote, log): &(u8, u8, Vec<u8>)| {
        let terms: Vec<Term> = log.iter().copied().map(Term::from).collect();
        persistent_state(
            (*term).into(),
            ServerId::new((*vote).into()).map(ServerId::number),
            &terms,
        )
    };
    state.iter().map(to_persistent).collect()
}

#[test]
fn the_check_accepts_every_reachable_state_and_rejects_most_others() {
    let states: BTreeSet<Vec<(u8, u8, Vec<u8>)>> = reachable_states()
        .into_iter()
        .map(|state| state.map(|(term, vote, log, _)| (term, vote, log)).to_vec())
        .collect();
    assert!(states.len() > 10_000, "only {} states are reachable", states.len());
    for state in &states {
        let cluster = booted(&to_persistent_states(state));
        assert_eq!((cluster.reason_unreachable(), cluster.violation()), (None, None), "{state:?}");
    }

    // Ignore the votes, which may have gone to any candidate.
    let known: HashSet<Vec<(u8, Vec<u8>)>> = states
        .iter()
        .map(|state| state.iter().map(|(term, _, log)| (*term, log.clone())).collect())
        .collect();
    let logs = [vec![], vec![1], vec![2], vec![3], vec![1, 1], vec![1, 2], vec![1, 3], vec![2, 2]];
    let logs = logs.into_iter().chain([vec![2, 3], vec![3, 3]]);
    let servers: Vec<(u8, Vec<u8>)> = logs
        .flat_map(|log| {
            let min_term = log.last().copied().unwrap_or(0);
            (min_term..=MAX_TERM).map(move |term| (term, log.clone()))
        })
        .collect();
    let (mut impossible, mut missed) = (0, Vec::new());
    for a in &servers {
        for b in &servers {
            for c in &servers {
                let state = vec![a.clone(), b.clone(), c.clone()];
                let newest = [a, b, c].map(|(_, log)| log.last().copied().unwrap_or(0));
                let newest = newest.into_iter().max().unwrap_or(0);
                // The check deliberately accepts a term older than the newest entry.
                if known.contains(&state) || state.iter().any(|(term, _)| *term < newest) {
                    continue;
                }
                let without_votes: Vec<_> =
                    state.iter().map(|(term, log)| (*term, 0, log.clone())).collect();
                impossible += 1;
                let cluster = booted(&to_persistent_states(&without_votes));
                if cluster.violation().is_none() && cluster.reason_unreachable().is_none() {
                    missed.push(state);
                }
            }
        }
    }
    let max_missed = impossible / 10;
    assert!(missed.len() <= max_missed, "{} of {impossible} are missed: {missed:?}", missed.len());
}
