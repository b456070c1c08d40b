//! A moment of a trace as a script, by which the page goes on from there with a cluster of its own.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use crate::moment::ObservedMoment;
use crate::observation::ObservedState;

/// The most servers, as many as a cluster of the page has, and entries of a log that such a script sets up.
const MOST_SERVERS: usize = 9;
const MOST_ENTRIES: u64 = 500;

impl ObservedMoment {
    /// A script that begins with the sheets as they are told; the first of these names is S1. What is not told is
    /// empty, and entries get letters: equal ones the same. `None` if there are more servers or entries than a table
    /// has room for.
    #[must_use]
    pub fn to_script(&self, names: &[String]) -> Option<String> {
        let unknown = ObservedState::default();
        let states: Vec<_> =
            names.iter().map(|name| self.state(name).unwrap_or(&unknown)).collect();
        let logs: Vec<_> = states.iter().map(|state| entries(state, &states)).collect();
        let is_small = |log: &BTreeMap<u64, u64>| log.len() as u64 <= MOST_ENTRIES;
        if names.is_empty() || names.len() > MOST_SERVERS || !logs.iter().all(is_small) {
            return None;
        }
        let all: BTreeSet<_> = logs.iter().flatten().collect();
        let letters: BTreeMap<_, _> = all.into_iter().zip(('a'..='z').cycle()).collect();
        let mut script = format!("cluster {}\nhold\n", names.len());
        for (nth, (state, log)) in states.iter().zip(&logs).enumerate() {
            let last = log.values().next_back().copied().unwrap_or_default();
            let term = state.term.unwrap_or_default().max(last);
            // Writing to a string does not fail.
            let _ = write!(script, "boot! S{} term {term}", nth + 1);
            let vote = state.voted_for.as_ref().and_then(Option::as_ref);
            if let Some(voted) = vote.and_then(|vote| names.iter().position(|name| name == vote)) {
                let _ = write!(script, " voted S{}", voted + 1);
            }
            if !log.is_empty() {
                script.push_str(" log");
            }
            for entry in log {
                let _ = write!(script, " {}@{}", letters[&entry], entry.1);
            }
            script.push('\n');
        }
        Some(script)
    }
}

/// The terms of a log by index. For what a snapshot stands for, others are asked.
fn entries(state: &ObservedState, all: &[&ObservedState]) -> BTreeMap<u64, u64> {
    let Some(log) = state.log.as_deref() else {
        return BTreeMap::new();
    };
    let first_term = log.terms.first().copied();
    let elsewhere = |index: u64| all.iter().find_map(|it| it.log.as_deref()?.term_at(index));
    // More than can be shown need not be looked for.
    let before = (1..log.first).take(MOST_ENTRIES as usize + 1);
    let before = before.map_while(|index| Some((index, elsewhere(index).or(first_term)?)));
    before.chain(log.entries()).collect()
}
