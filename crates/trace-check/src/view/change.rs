//! The changes that a trace line makes to a server's state. A change is detected only if both the
//! old and the new value are known.

use std::ops::RangeInclusive;

use crate::checker::knowledge::LogChange;
use crate::model::observation::ObservedState;

/// The changed parts of a server's state. A part whose old value is unknown counts as unchanged.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StateChange {
    /// Whether the term changed.
    pub term: bool,
    /// Whether the role changed.
    pub role: bool,
    /// Whether the vote changed. A vote in a new term counts as a change, even if it goes to the
    /// same candidate as before.
    pub vote: bool,
    /// The indexes of the truncated entries.
    pub truncated: Option<RangeInclusive<u64>>,
    /// The indexes of the appended entries.
    pub written: Option<RangeInclusive<u64>>,
    /// Whether the commit index changed.
    pub commit: bool,
}

impl StateChange {
    /// Returns the changes from `before` to `after`.
    #[must_use]
    pub fn between(before: &ObservedState, after: &ObservedState) -> Self {
        fn differs<T: PartialEq>(before: &Option<T>, after: &Option<T>) -> bool {
            before.is_some() && after.is_some() && before != after
        }
        let term = differs(&before.term, &after.term);
        let votes_again = term && matches!(after.voted_for, Some(Some(_)));
        let (truncated, appended) = entries(before, after).unwrap_or_default();
        Self {
            term,
            role: differs(&before.role, &after.role),
            vote: differs(&before.voted_for, &after.voted_for) || votes_again,
            truncated,
            written: appended,
            commit: differs(&before.commit, &after.commit),
        }
    }
}

type Indexes = Option<RangeInclusive<u64>>;

/// Returns the indexes of the truncated entries and of the appended entries.
fn entries(before: &ObservedState, after: &ObservedState) -> Option<(Indexes, Indexes)> {
    let (before, after) = (before.log.as_deref()?, after.log.as_deref()?);
    let change = LogChange::between(Some(before), Some(after));
    // A log that lists only its end has also lost the entries between the two last indexes.
    let cut = Some(after.last_index() + 1).filter(|next| *next <= before.last_index());
    let truncated =
        change.lost.into_iter().chain(cut).min().map(|first| first..=before.last_index());
    let appended = change.first_new..=after.last_index();
    Some((truncated, Some(appended).filter(|appended| !appended.is_empty())))
}
