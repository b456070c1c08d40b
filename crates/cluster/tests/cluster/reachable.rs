//! Which tables of sheets are told to be impossible, held against a plain account of all that can
//! come about.

use std::collections::{BTreeSet, HashSet};

use cluster::{Cluster, Command, Settings, Unreachable};
use raft::{Persistent, ServerId, Term, is_up_to_date};
use test_support::{FIGURE_7, at, s, sheet};

/// A table of so many servers with these sheets: the term, the vote, the terms of the log.
fn reason(sheets: &[(Term, Option<usize>, &[Term])]) -> Option<Unreachable> {
    let sheets = sheets.iter().map(|&(term, voted_for, log)| sheet(term, voted_for, log));
    booted(&sheets.collect::<Vec<_>>()).reason_unreachable()
}

/// The cluster with these sheets. Where logs don't match, that property falls at once.
fn booted(sheets: &[Persistent]) -> Cluster {
    let settings = Settings { servers: sheets.len(), ..Settings::default() };
    let mut cluster = Cluster::new(settings).expect("the settings are right");
    for (nth, sheet) in sheets.iter().enumerate() {
        let boot = Command::Boot(s(nth + 1), sheet.clone());
        if cluster.violation().is_none() {
            cluster.apply(&boot, &mut Vec::new()).expect("a server can have written this");
        }
    }
    cluster
}

#[test]
fn it_is_told_which_claim_a_table_breaks() {
    let fresh: (Term, Option<usize>, &[Term]) = (0, None, &[]);
    for (sheets, expected) in [
        (vec![(1, None, &[1][..]), (1, None, &[1]), fresh], None),
        // Who was left out counts as one that has heard of term 5.
        (vec![(5, None, &[5]), fresh, fresh], None),
        // A candidate of a later term without what a majority holds.
        (
            vec![(2, None, &[1, 2]), (2, None, &[1, 2]), (3, Some(3), &[1, 3])],
            Some(Unreachable::LogsAhead(3)),
        ),
        (vec![(2, None, &[1, 2]), (2, None, &[2]), fresh], Some(Unreachable::TwoLeaders(2))),
        (
            vec![(1, Some(1), &[1]), (1, Some(2), &[1]), (1, Some(3), &[])],
            Some(Unreachable::VotesElsewhere(1)),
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
        assert_eq!(reason(&sheets), expected, "{sheets:?}");
    }
}

/// Figure 7 has a leader of term 8 to come, and Figure 8 its servers as they stand in (c).
#[test]
fn the_tables_of_the_paper_can_come_about() {
    assert_eq!(reason(&FIGURE_7.map(|log| (7, None, log))), None);
    let figure_8: [&[Term]; 5] = [&[1, 2, 4], &[1, 2], &[1, 2], &[1], &[1, 3]];
    assert_eq!(reason(&figure_8.map(|log| (4, None, log))), None);
}

/// The highest term, and the longest log, of the plain account.
const MOST_TERMS: u8 = 3;
const MOST_ENTRIES: usize = 2;

/// A server as the plain account has it: term, vote (0 for nobody), terms of the log, whether it leads.
type PlainSheet = (u8, u8, Vec<u8>, bool);

type Plain = [PlainSheet; 3];

/// All that can come of this by one event: messages arrive at once, and a leader that crashed is as
/// good as one that says nothing.
fn after(table: &Plain) -> Vec<Plain> {
    let mut tables = Vec::new();
    let mut with = |changes: &[(usize, PlainSheet)]| {
        let mut next = table.clone();
        changes.iter().for_each(|(server, sheet)| next[*server] = sheet.clone());
        tables.push(next);
    };
    let last = |log: &[u8]| at(log.len() as u64, log.last().copied().unwrap_or(0).into());
    for one in 0..3 {
        let (term, vote, log, leads) = &table[one];
        let name = one as u8 + 1;
        if *term < MOST_TERMS {
            with(&[(one, (term + 1, name, log.clone(), false))]);
        }
        if *leads && log.len() < MOST_ENTRIES {
            let longer = log.iter().copied().chain([*term]).collect();
            with(&[(one, (*term, *vote, longer, true))]);
        }
        for other in (0..3).filter(|other| *other != one) {
            let (their_term, their_vote, their_log, _) = &table[other];
            if their_term < term {
                with(&[(other, (*term, 0, their_log.clone(), false))]);
            }
            // The candidate's own vote and one more are a majority.
            let has_vote = their_term < term || (their_term == term && *their_vote == 0);
            if *vote == name && has_vote && is_up_to_date(last(log), last(their_log)) {
                with(&[
                    (one, (*term, *vote, log.clone(), true)),
                    (other, (*term, name, their_log.clone(), false)),
                ]);
            }
            if *leads && their_term <= term {
                let vote = if their_term < term { 0 } else { *their_vote };
                let equal = log.iter().zip(their_log).take_while(|(a, b)| a == b).count();
                for length in equal + 1..=log.len() {
                    with(&[(other, (*term, vote, log[..length].to_vec(), false))]);
                }
            }
        }
    }
    tables
}

fn all_that_come_about() -> HashSet<Plain> {
    let fresh = || (0, 0, Vec::new(), false);
    let first = [fresh(), fresh(), fresh()];
    let mut seen = HashSet::from([first.clone()]);
    let mut left = vec![first];
    while let Some(table) = left.pop() {
        left.extend(after(&table).into_iter().filter(|next| seen.insert(next.clone())));
    }
    seen
}

fn as_sheets(table: &[(u8, u8, Vec<u8>)]) -> Vec<Persistent> {
    let sheet = |(term, vote, log): &(u8, u8, Vec<u8>)| {
        let terms: Vec<Term> = log.iter().copied().map(Term::from).collect();
        sheet((*term).into(), ServerId::new((*vote).into()).map(ServerId::number), &terms)
    };
    table.iter().map(sheet).collect()
}

#[test]
fn what_can_come_about_is_never_told_to_be_impossible_and_nearly_all_else_is() {
    let tables: BTreeSet<Vec<(u8, u8, Vec<u8>)>> = all_that_come_about()
        .into_iter()
        .map(|table| table.map(|(term, vote, log, _)| (term, vote, log)).to_vec())
        .collect();
    assert!(tables.len() > 10_000, "only {} tables come about", tables.len());
    for table in &tables {
        let cluster = booted(&as_sheets(table));
        assert_eq!((cluster.reason_unreachable(), cluster.violation()), (None, None), "{table:?}");
    }

    // Without votes, which may have gone to anybody.
    let known: HashSet<Vec<(u8, Vec<u8>)>> = tables
        .iter()
        .map(|table| table.iter().map(|(term, _, log)| (*term, log.clone())).collect())
        .collect();
    let logs = [vec![], vec![1], vec![2], vec![3], vec![1, 1], vec![1, 2], vec![1, 3], vec![2, 2]];
    let logs = logs.into_iter().chain([vec![2, 3], vec![3, 3]]);
    let sheets: Vec<(u8, Vec<u8>)> = logs
        .flat_map(|log| {
            let least = log.last().copied().unwrap_or(0);
            (least..=MOST_TERMS).map(move |term| (term, log.clone()))
        })
        .collect();
    let (mut impossible, mut missed) = (0, Vec::new());
    for a in &sheets {
        for b in &sheets {
            for c in &sheets {
                let table = vec![a.clone(), b.clone(), c.clone()];
                let newest = [a, b, c].map(|(_, log)| log.last().copied().unwrap_or(0));
                let newest = newest.into_iter().max().unwrap_or(0);
                // A term that lies behind the newest entry is let pass.
                if known.contains(&table) || table.iter().any(|(term, _)| *term < newest) {
                    continue;
                }
                let voteless: Vec<_> =
                    table.iter().map(|(term, log)| (*term, 0, log.clone())).collect();
                impossible += 1;
                let cluster = booted(&as_sheets(&voteless));
                if cluster.violation().is_none() && cluster.reason_unreachable().is_none() {
                    missed.push(table);
                }
            }
        }
    }
    let few = impossible / 10;
    assert!(missed.len() <= few, "{} of {impossible} are missed: {missed:?}", missed.len());
}
