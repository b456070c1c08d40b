//! Converts the cluster state at one line of a trace into a script, so that the simulator can
//! continue from that state.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use super::step::ObservedStep;
use crate::model::observation::ObservedState;

/// The largest cluster that the simulator supports.
const MAX_SERVERS: usize = 9;

/// The maximum number of entries per log in a generated script.
const MAX_ENTRIES: u64 = 500;

impl ObservedStep {
    /// Returns a script that boots each server with its reported persistent state. The first server
    /// in `names` becomes S1, the second S2, and so on. State that the trace does not report is
    /// left empty. A trace does not record client commands, so each entry gets a letter as its
    /// value. Entries with the same index and term get the same letter. Returns `None` if there are
    /// too many servers or entries for the simulator.
    #[must_use]
    pub fn to_script(&self, names: &[String]) -> Option<String> {
        let unknown = ObservedState::default();
        let states: Vec<_> =
            names.iter().map(|name| self.state(name).unwrap_or(&unknown)).collect();
        let logs: Vec<_> = states.iter().map(|state| entries(state, &states)).collect();
        let is_within_limit = |log: &BTreeMap<u64, u64>| log.len() as u64 <= MAX_ENTRIES;
        if names.is_empty() || names.len() > MAX_SERVERS || !logs.iter().all(is_within_limit) {
            return None;
        }
        let all: BTreeSet<_> = logs.iter().flatten().collect();
        let letters: BTreeMap<_, _> = all.into_iter().zip(('a'..='z').cycle()).collect();
        let mut script = format!("cluster {}\nhold\n", names.len());
        for (nth, (state, log)) in states.iter().zip(&logs).enumerate() {
            let last = log.values().next_back().copied().unwrap_or_default();
            let term = state.term.unwrap_or_default().max(last);
            // Writing to a string cannot fail.
            let _ = write!(script, "boot! S{} term {term}", nth + 1);
            let vote = state.voted_for.as_ref().and_then(Option::as_ref);
            if let Some(voted_for) =
                vote.and_then(|vote| names.iter().position(|name| name == vote))
            {
                let _ = write!(script, " voted S{}", voted_for + 1);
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

/// Returns the term of each entry in a server's log, keyed by index. If the server has compacted an
/// entry into a snapshot, we look up its term in the other servers' logs.
fn entries(state: &ObservedState, all: &[&ObservedState]) -> BTreeMap<u64, u64> {
    let Some(log) = state.log.as_deref() else {
        return BTreeMap::new();
    };
    let first_term = log.terms.first().copied();
    let term_in_any_log = |index: u64| all.iter().find_map(|it| it.log.as_deref()?.term_at(index));
    // One entry beyond the limit is enough to reject the log.
    let before = (1..log.first).take(MAX_ENTRIES as usize + 1);
    let before = before.map_while(|index| Some((index, term_in_any_log(index).or(first_term)?)));
    before.chain(log.entries()).collect()
}
