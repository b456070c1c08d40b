//! Finds the commits that a line shows.

use super::knowledge::CheckedStep;
use crate::format::Applied;
use crate::model::observation::{ObservedEvent, ObservedMessage, ObservedRpc};

/// The highest indexes that a line shows to be committed.
#[derive(Clone, Copy)]
pub(super) struct ShownCommits<'a> {
    /// The index that the line's server has committed, applied, answered or put in a snapshot.
    pub(super) own: u64,
    /// The `leaderCommit` or `lastIncludedIndex` of a request that it sends or receives.
    pub(super) requested: Option<(u64, &'a ObservedMessage)>,
}

impl<'a> ShownCommits<'a> {
    /// `event` is the step's event. It is passed separately, so that the result can outlive the step.
    pub(super) fn of(step: &CheckedStep, event: &'a ObservedEvent) -> Self {
        let (after, line) = (step.after, &step.cluster.line);
        let applied = match (event, line.applied) {
            (ObservedEvent::Applied(_, index) | ObservedEvent::Answered(_, index), _) => {
                Some(*index)
            }
            (_, Some(Applied::Entry(index) | Applied::Snapshot(index))) => Some(index),
            _ => None,
        };
        let shows_snapshot = line.lists_entries && (line.compacts_log || step.is_restart());
        let snapshot = after.log.as_ref().filter(|_| shows_snapshot).map(|log| log.first - 1);
        let own = applied.max(snapshot).max(after.commit).max(after.applied).unwrap_or_default();
        let requested = match event {
            ObservedEvent::Sent(request) | ObservedEvent::Received(request) => {
                commit_in(&request.rpc).map(|index| (index, request))
            }
            _ => None,
        };
        Self { own, requested }
    }

    pub(super) fn highest(self) -> u64 {
        self.own.max(self.requested.map_or(0, |(index, _)| index))
    }
}

fn commit_in(rpc: &ObservedRpc) -> Option<u64> {
    match rpc {
        ObservedRpc::AppendEntries { commit, .. } => *commit,
        ObservedRpc::InstallSnapshot(snapshot) => snapshot.last_index,
        _ => None,
    }
}
