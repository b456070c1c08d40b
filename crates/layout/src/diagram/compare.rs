//! Compares two branches of the history to find the first row in which their space-time diagrams
//! differ. Each branch is a complete run, and each row is one simulation step.

use std::rc::Rc;

use cluster::history::{Branch, BranchId};

/// The maximum number of rows to compare. Initial rows that the two runs are already known to share
/// are skipped and do not count toward this limit.
pub const MAX_COMPARED: u64 = 10_000;

/// The number of rows compared at a time.
const BATCH_ROWS: u64 = 128;

/// The first difference between two runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Difference {
    /// The events in this row differ, or only one run has the row.
    At(u64),
    /// The runs are identical.
    None,
    /// The comparison stopped at this row without finding a difference.
    NotBefore(u64),
}

/// Returns the number of rows that two branches share through a common ancestor.
#[must_use]
pub fn shared_rows(all: &[Rc<Branch>], one: &Branch, other: &Branch) -> u64 {
    let (one, other) = (ancestors(all, one), ancestors(all, other));
    let shared = one.iter().filter_map(|(id, rows)| {
        let (_, other_rows) = other.iter().find(|(other, _)| other == id)?;
        Some(*rows.min(other_rows))
    });
    shared.max().unwrap_or(0)
}

/// Returns the IDs of `branch` and its ancestors. Each ID is paired with the number of rows that
/// the ancestor shares with `branch`, or with the full length for `branch` itself.
fn ancestors(all: &[Rc<Branch>], branch: &Branch) -> Vec<(BranchId, u64)> {
    let mut ancestors = vec![(branch.id(), branch.len())];
    let mut fork = branch.fork();
    // A branch forks only from an older branch, so a valid history has no cycles. Untrusted input
    // could contain a cycle, though, so limit the loop to the total number of branches.
    while let Some(from) = fork.filter(|_| ancestors.len() <= all.len()) {
        let shared = ancestors.last().map_or(0, |(_, rows)| from.position.min(*rows));
        ancestors.push((from.branch, shared));
        let parent = all.iter().find(|branch| branch.id() == from.branch);
        fork = parent.and_then(|branch| branch.fork());
    }
    ancestors
}

/// Finds the first row in which two runs differ. The search starts at row `from`.
#[must_use]
pub fn first_difference(one: &Branch, other: &Branch, from: u64) -> Difference {
    let (shorter, longer) = (one.len().min(other.len()), one.len().max(other.len()));
    let stop = shorter.min(from + MAX_COMPARED);
    let mut position = from.min(stop);
    while position < stop {
        let range = position..(position + BATCH_ROWS).min(stop);
        let (ours, theirs) = (one.steps(range.clone()), other.steps(range.clone()));
        let mut pairs = ours.iter().zip(&theirs);
        if let Some((step, _)) = pairs.find(|(ours, theirs)| ours.events != theirs.events) {
            return Difference::At(step.position);
        }
        position = range.end;
    }
    match () {
        () if stop < shorter => Difference::NotBefore(stop),
        () if shorter < longer => Difference::At(shorter),
        () => Difference::None,
    }
}
