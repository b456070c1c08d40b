//! Lists the behavior that a model leaves out, such as crashes or duplicated messages. A search
//! cannot rule out violations that depend on such behavior.

use std::fmt;

use script::Sentence;
use text::{Key, key};

use crate::model::Granularity::Actions;
use crate::model::Model;
use crate::model::extras::Extra;

/// A kind of behavior that a search does not cover. It displays as an English noun phrase.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Omission {
    name: &'static str,
    key: Key,
    english: &'static str,
}

/// A row of [`OMISSIONS`]. The first field is a function that returns whether a model omits the
/// behavior. The others are the omission's name, its key in the translation catalog, and its
/// English text. We repeat the text here so that the web worker that runs the search does not need
/// the catalog.
type Row = (fn(&Model) -> bool, &'static str, Key, &'static str);

const OMISSIONS: &[Row] = &[
    (|_| true, "bounds", key!("search-omits-bounds"), "schedules beyond the bounds"),
    (
        |m| m.granularity == Actions,
        "interleavings",
        key!("search-omits-interleavings"),
        "other interleavings of the events within an action",
    ),
    (
        |m| m.granularity == Actions && m.bounds.late_messages == 0,
        "delayed-messages",
        key!("search-omits-delayed-messages"),
        "delayed messages",
    ),
    (
        |m| m.granularity == Actions && m.bounds.late_messages > 0,
        "some-delayed-messages",
        key!("search-omits-some-delayed-messages"),
        "delayed messages other than ReadIndex, its replies and current-term AppendEntries \
         with entries",
    ),
    (
        |m| {
            m.granularity == Actions
                && m.bounds.late_messages > 0
                && m.has_reads()
                && m.bounds.reads == 0
        },
        "delayed-reads",
        key!("search-omits-delayed-reads"),
        "delayed ReadIndex messages",
    ),
    (
        |m| m.granularity == Actions || m.bounds.duplicates == 0,
        "duplicates",
        key!("search-omits-duplicates"),
        "duplicated messages",
    ),
    (
        |m| m.granularity == Actions && m.bounds.lost_elections == 0,
        "lost-elections",
        key!("search-omits-lost-elections"),
        "lost elections",
    ),
    (
        |m| m.granularity == Actions && m.bounds.lost_replies == 0,
        "lost-replies",
        key!("search-omits-lost-replies"),
        "lost replies",
    ),
    (|m| !serves_reads(m), "reads", key!("search-omits-reads"), "reads"),
    (
        |m| serves_reads(m) && !m.extras.has(Extra::FollowerReads),
        "follower-reads",
        key!("search-omits-follower-reads"),
        "follower reads",
    ),
    (
        |m| serves_reads(m) && !m.extras.has(Extra::NoOp) && m.bounds.requests < m.bounds.terms,
        "reads-in-every-term",
        key!("search-omits-reads-in-every-term"),
        "reads in every term (a leader must first commit a request)",
    ),
    (|m| m.bounds.crashes == 0, "crashes", key!("search-omits-crashes"), "crashes"),
    (|m| m.bounds.wipes == 0, "disk-wipes", key!("search-omits-disk-wipes"), "disk loss"),
    (|m| m.bounds.stalls == 0, "disk-stalls", key!("search-omits-disk-stalls"), "slow disks"),
    (
        |m| m.bounds.client_retries == 0,
        "client-retries",
        key!("search-omits-client-retries"),
        "client retries",
    ),
    (
        |m| m.bounds.membership_changes == 0,
        "membership-changes",
        key!("search-omits-membership-changes"),
        "membership changes",
    ),
    (
        |m| m.bounds.membership_changes > 0 && !m.extras.has(Extra::Learners),
        "learners",
        key!("search-omits-learners"),
        "learners",
    ),
    (|m| m.leases.is_none(), "leases", key!("search-omits-leases"), "leases"),
    (|m| !m.extras.has(Extra::PreVote), "pre-vote", key!("search-omits-pre-vote"), "pre-vote"),
    (|m| !m.extras.has(Extra::NoOp), "no-op", key!("search-omits-no-op"), "no-op entries"),
    (|m| !m.extras.has(Extra::Snapshots), "snapshots", key!("search-omits-snapshots"), "snapshots"),
    (
        |m| !m.extras.has(Extra::Transfers),
        "transfers",
        key!("search-omits-transfers"),
        "leadership transfer",
    ),
    (
        |m| !m.extras.has(Extra::BackUpByTerms),
        "backup-by-terms",
        key!("search-omits-backup-by-terms"),
        "backing up by terms",
    ),
    (|_| true, "pipelining", key!("search-omits-pipelining"), "pipelining"),
    (|_| true, "timers", key!("search-omits-timers"), "RPC retries and check quorum"),
    (|_| true, "liveness", key!("search-omits-liveness"), "liveness"),
];

fn serves_reads(model: &Model) -> bool {
    model.has_reads() || model.bounds.reads > 0
}

impl Omission {
    /// Returns the stable name used in JSON output, such as `delayed-messages`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.name
    }
}

impl fmt::Display for Omission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.english)
    }
}

impl Model {
    /// Returns the kinds of behavior that a search of this model does not cover, assuming that the
    /// search starts from a fresh cluster.
    #[must_use]
    pub fn omissions(&self) -> Vec<Omission> {
        let omitted = OMISSIONS.iter().filter(|(is_omitted, ..)| is_omitted(self));
        omitted.map(|&(_, name, key, english)| Omission { name, key, english }).collect()
    }

    /// Returns a translatable sentence that lists the [omissions](Self::omissions).
    #[must_use]
    pub fn omissions_sentence(&self) -> Sentence {
        let join = |first: Sentence, second: Sentence| {
            let parts = [("first", first.into()), ("second", second.into())];
            Sentence::with(key!("search-omissions-join"), parts)
        };
        let items = self.omissions().into_iter().map(|omission| Sentence::of(omission.key));
        let list = items.reduce(join).expect("every model has bounds");
        Sentence::with(key!("search-omissions"), [("list", list.into())])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_english_texts_match_the_catalog() {
        for &(_, _, key, english) in OMISSIONS {
            assert_eq!(Sentence::of(key).to_string(), english);
        }
    }

    #[test]
    fn every_omission_is_documented() {
        let page = include_str!("../../../../docs/search.md");
        for (_, name, ..) in OMISSIONS {
            assert!(page.contains(&format!("`{name}`")), "docs/search.md lacks `{name}`");
        }
    }
}
