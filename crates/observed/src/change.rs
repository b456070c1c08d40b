//! The changes a line makes to a server's state, where both old and new values are known.

use std::ops::RangeInclusive;

use crate::knowledge::LogChange;
use crate::observation::ObservedState;

/// The changed parts of a server's state. A part that was unknown before counts as unchanged.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StateChange {
    /// Its term.
    pub term: bool,
    /// Its role.
    pub role: bool,
    /// Its vote: in a new term it is another one, whomever it is for.
    pub vote: bool,
    /// The entries that are gone, by index.
    pub torn: Option<RangeInclusive<u64>>,
    /// The entries that are new, by index.
    pub written: Option<RangeInclusive<u64>>,
    /// Its commit index.
    pub commit: bool,
}

impl StateChange {
    /// The changes from `before` to `after`.
    #[must_use]
    pub fn between(before: &ObservedState, after: &ObservedState) -> Self {
        fn is_other<T: PartialEq>(before: &Option<T>, after: &Option<T>) -> bool {
            before.is_some() && after.is_some() && before != after
        }
        let term = is_other(&before.term, &after.term);
        let votes_again = term && matches!(after.voted_for, Some(Some(_)));
        let (torn, written) = entries(before, after).unwrap_or_default();
        Self {
            term,
            role: is_other(&before.role, &after.role),
            vote: is_other(&before.voted_for, &after.voted_for) || votes_again,
            torn,
            written,
            commit: is_other(&before.commit, &after.commit),
        }
    }

    /// Whether nothing has changed.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

type Indexes = Option<RangeInclusive<u64>>;

/// The entries that are gone, and those that are new.
fn entries(before: &ObservedState, after: &ObservedState) -> Option<(Indexes, Indexes)> {
    let (before, after) = (before.log.as_deref()?, after.log.as_deref()?);
    let change = LogChange::between(Some(before), Some(after));
    let torn = change.lost.map(|first| first..=before.last_index());
    let written = change.first_new..=after.last_index();
    Some((torn, Some(written).filter(|written| !written.is_empty())))
}
