//! Tracks how far a server's state machine has got, across applied entries and restored snapshots.

use crate::model::location::Position;

/// The maximum number of pending restores to remember.
const MAX_PENDING: usize = 16;

/// The entries that a server has applied since it started.
#[derive(Clone, Debug, Default)]
pub(crate) struct AppliedEntries {
    highest: Option<u64>,
    /// The last index of each snapshot beyond `highest` that the state machine may have loaded, and
    /// whether a `restore` line reports it.
    restores: Vec<(u64, bool)>,
    /// The latest gap in the applied indexes. A server is allowed to skip no-ops and duplicate
    /// commands. If that could explain the gap, we report a violation only if the server later
    /// applies one of the skipped entries.
    gap: Option<Gap>,
}

/// A jump in the applied indexes: the line at `at` applied entry `to` directly after entry `from`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Gap {
    from: u64,
    pub(crate) to: u64,
    pub(crate) at: Position,
    pub(crate) is_reported: bool,
}

impl AppliedEntries {
    pub(crate) fn starting_at(highest: Option<u64>) -> Self {
        Self { highest, ..Self::default() }
    }

    /// Returns the index that the state machine has reached, just before it applies entry `next`.
    ///
    /// Some implementations let the state machine reject a snapshot. We then assume
    /// that a snapshot took effect only if `next` lies beyond it, or if `is_installed` says so.
    pub(crate) fn reached(&self, next: u64, is_installed: &dyn Fn(u64) -> bool) -> Option<u64> {
        let effective = self
            .restores
            .iter()
            .filter(|(index, is_logged)| *index < next || *is_logged && is_installed(*index));
        effective.map(|(index, _)| *index).max().max(self.highest)
    }

    /// Returns the latest gap if `index` lies inside it.
    pub(crate) fn gap_at(&self, index: u64) -> Option<Gap> {
        self.gap.filter(|gap| gap.from < index && index < gap.to)
    }

    /// Records a `restore` line.
    pub(crate) fn restore(&mut self, index: u64) {
        self.add_restore(index, true);
    }

    /// Moves the state machine back to a snapshot, so that the entries it applies next are not
    /// reported as well.
    pub(crate) fn rewind(&mut self, index: u64) {
        let reached = self.reached(u64::MAX, &|_| true).unwrap_or_default();
        *self = Self::starting_at(Some(index));
        self.allow_restore(reached);
    }

    /// Records that the state machine may have loaded a snapshot without a `restore` line.
    pub(crate) fn allow_restore(&mut self, index: u64) {
        if self.highest.is_some_and(|highest| highest < index) {
            self.add_restore(index, false);
        }
    }

    fn add_restore(&mut self, index: u64, is_logged: bool) {
        if !self.restores.contains(&(index, is_logged)) {
            self.restores.drain(..self.restores.len().saturating_sub(MAX_PENDING));
            self.restores.push((index, is_logged));
        }
    }

    /// Records an applied entry. `reached` is the result of [`Self::reached`] for that entry.
    pub(crate) fn apply(&mut self, index: u64, reached: Option<u64>, at: Position) {
        let from = reached.unwrap_or_default();
        if let Some(gap) = self.gap_at(index) {
            self.gap = Some(Gap { is_reported: true, ..gap });
        } else if index > from.saturating_add(1) {
            self.gap = Some(Gap { from, to: index, at, is_reported: false });
        }
        let highest = from.max(index);
        self.highest = Some(highest);
        self.restores.retain(|(index, _)| *index > highest);
    }

    /// Records that the latest gap has been reported, so that it is not reported again when a
    /// skipped entry is applied.
    pub(crate) fn mark_reported(&mut self) {
        self.gap.iter_mut().for_each(|gap| gap.is_reported = true);
    }
}
