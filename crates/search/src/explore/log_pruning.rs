//! Prunes a search state if the servers can no longer end up with the logs that the goal requires.
//!
//! A goal is a sequence of *stages*, as in `S1 log a@1 then S1 log b@2`, and each stage may require
//! different logs.

use raft::{Index, Log, Term};

use crate::goal::{RequiredEntry, SearchGoal};
use crate::model::Model;
use crate::state::SearchState;

/// The logs that a goal requires, each with the index of its stage.
#[derive(Debug)]
pub(crate) struct RequiredLogs(Vec<(usize, Vec<RequiredEntry>)>);

impl RequiredLogs {
    pub(crate) fn new(goal: &SearchGoal) -> Self {
        Self(goal.logs().collect())
    }

    /// Returns whether the logs of all remaining stages are still reachable.
    ///
    /// Only a leader creates entries, and only in its own term. Logs that share an entry are
    /// identical up to that entry (Figure 3). The leader that creates the next missing entry must
    /// therefore hold all the entries before it.
    pub(crate) fn are_reachable(&self, state: &SearchState, model: &Model) -> bool {
        let remaining =
            self.0.iter().filter(|(nth, _)| *nth >= usize::from(state.used.stages_reached));
        let mut missing: Vec<(Index, Option<Term>)> = Vec::new();
        for (_, required) in remaining {
            let longest =
                logs(state).map(|log| common_prefix_len(log, required)).max().unwrap_or(0);
            let (prefix, rest) = required.split_at(longest);
            if !rest.first().is_none_or(|next| can_be_appended(next, prefix, state)) {
                return false;
            }
            missing.extend(rest.iter().map(|entry| (entry.index, entry.term)));
        }
        missing.sort_unstable();
        missing.dedup();
        missing.len() <= usize::from(model.bounds.requests - state.used.requests)
    }
}

fn logs(state: &SearchState) -> impl Iterator<Item = &Log> {
    state.servers.iter().map(|it| &it.node.persistent().log)
}

/// Returns the length of the common prefix.
fn common_prefix_len(log: &Log, required: &[RequiredEntry]) -> usize {
    required
        .iter()
        .zip(log.entries())
        .take_while(|(required, entry)| required.matches(entry))
        .count()
}

/// Returns whether a current or future leader can append `next` directly after `prefix`.
fn can_be_appended(next: &RequiredEntry, prefix: &[RequiredEntry], state: &SearchState) -> bool {
    let Some(term) = next.term else { return true };
    let can_append = |log: &Log| {
        log.entries().count() == prefix.len() && common_prefix_len(log, prefix) == prefix.len()
    };
    let mut leaders = state.leaders().filter(|leader| leader.current_term() == term);
    if leaders.any(|leader| can_append(&leader.persistent().log)) {
        return true;
    }
    let available_voters = state.servers.iter().map(|it| it.node.persistent()).filter(|voter| {
        voter.current_term < term || (voter.current_term == term && voter.voted_for.is_none())
    });
    2 * available_voters.count() > state.servers.len()
}
