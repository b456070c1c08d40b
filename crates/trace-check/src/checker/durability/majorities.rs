//! Checks that a majority keeps each committed entry.
//!
//! The servers whose disks made up the majority for an entry never lose it (see `disk.rs`). So a
//! server that lacks the entry after its commit is not one of them. Once too many are ruled out,
//! there was no such majority, or one of its servers has lost the entry.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Included};
use std::rc::Rc;

use text::key;

use crate::model::reason::TraceReason;

/// The number of latest commits to remember. A log that lacks an earlier one lacks these too.
const MAX_COMMITS: usize = 1_024;

/// The voting servers: one set, or two during joint consensus.
type Members = Rc<[BTreeSet<String>]>;

/// How close a reported membership is to the one that committed an entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Closeness {
    /// Any number of changes may lie between them.
    Unknown,
    /// At most one change does.
    Adjacent,
    /// The leader counted these members.
    Same,
}

/// A line's evidence that an index is committed.
pub(super) struct CommitReport<'a> {
    pub(super) index: u64,
    pub(super) by: &'a str,
    pub(super) members: &'a [BTreeSet<String>],
    pub(super) closeness: Closeness,
    /// The members that did not acknowledge the entry.
    pub(super) silent: Vec<String>,
}

#[derive(Clone, Debug)]
struct Commit {
    by: String,
    members: Members,
    closeness: Closeness,
    /// The servers that are not in the entry's majority.
    ruled_out: Vec<String>,
}

impl Commit {
    fn has_lost_majority(&self, has_membership_changed: bool) -> bool {
        let mut shares = self.members.iter().map(|members| {
            let count = self.ruled_out.iter().filter(|name| members.contains(*name)).count();
            (2 * count).cmp(&members.len())
        });
        match (self.closeness, has_membership_changed) {
            // Joint consensus needs a majority of each set.
            (Closeness::Same, _) => shares.any(Ordering::is_ge),
            (Closeness::Adjacent, false) => shares.all(Ordering::is_ge),
            // A majority of an adjacent membership can avoid half of these members, but no more.
            (Closeness::Adjacent, true) | (Closeness::Unknown, false) => {
                shares.all(Ordering::is_gt)
            }
            (Closeness::Unknown, true) => false,
        }
    }
}

/// The indexes after the first number, up to the second, that a server is known to have lacked.
pub(super) type Lacked = (u64, u64);

/// The servers that may make up the majority for each recent commit.
#[derive(Clone, Debug, Default)]
pub(super) struct Majorities {
    commits: BTreeMap<u64, Commit>,
    /// The first membership that a line reported.
    first_members: Vec<BTreeSet<String>>,
    has_membership_changed: bool,
}

impl Majorities {
    pub(super) fn is_empty(&self) -> bool {
        self.commits.is_empty()
    }

    /// Records the membership that a line reports, if it has one.
    pub(super) fn record_members(&mut self, members: &[BTreeSet<String>]) {
        if self.first_members.is_empty() {
            self.first_members = members.to_vec();
        }
        self.has_membership_changed =
            self.has_membership_changed || !members.is_empty() && members != self.first_members;
    }

    /// Returns the only membership that the trace has reported so far.
    pub(super) fn fixed_members(&self) -> Option<&[BTreeSet<String>]> {
        let is_fixed = !self.has_membership_changed && !self.first_members.is_empty();
        is_fixed.then_some(&self.first_members)
    }

    /// Returns whether a report without acknowledgments would add anything.
    pub(super) fn is_news(&self, index: u64, closeness: Closeness) -> bool {
        let known = self.commits.get(&index);
        known.is_none_or(|commit| closeness > commit.closeness)
    }

    pub(super) fn record(&mut self, report: CommitReport) {
        let CommitReport { index, by, members, closeness, silent: mut ruled_out } = report;
        let latest = self.commits.values().next_back().map(|commit| &commit.members);
        let shared = latest.filter(|latest| ***latest == *members).cloned();
        let members = shared.unwrap_or_else(|| members.into());
        if let Some(earlier) = self.commits.remove(&index) {
            ruled_out.retain(|name| !earlier.ruled_out.contains(name));
            ruled_out.extend(earlier.ruled_out);
        }
        let commit = Commit { by: by.to_owned(), members, closeness, ruled_out };
        self.commits.insert(index, commit);
        if self.commits.len() > MAX_COMMITS {
            self.commits.pop_first();
        }
    }

    /// Records that `server` lacks some entries after their commit, and reports the first that
    /// thereby loses its majority. `done` holds the entries that need not be visited again.
    pub(super) fn rule_out(
        &mut self,
        server: &str,
        (after, end): Lacked,
        done: &mut Lacked,
    ) -> Option<TraceReason> {
        let is_continued = (done.0..=done.1).contains(&after);
        let start = if is_continued { done.1.min(end) } else { after };
        *done = if is_continued { (done.0, done.1.max(end)) } else { (after, end) };
        let (mut found, has_changed) = (None, self.has_membership_changed);
        for (index, commit) in self.commits.range_mut((Excluded(start), Included(end))) {
            if commit.ruled_out.iter().any(|name| name == server) {
                continue;
            }
            let was_lost = commit.has_lost_majority(has_changed);
            commit.ruled_out.push(server.to_owned());
            if found.is_none() && !was_lost && commit.has_lost_majority(has_changed) {
                let is_member =
                    |name: &&String| commit.members.iter().any(|set| set.contains(*name));
                let names: BTreeSet<&str> =
                    commit.ruled_out.iter().filter(is_member).map(String::as_str).collect();
                let reason = TraceReason::new(key!("trace-majority-lost")).with("entry", *index);
                let reason = reason.with("server", server).with("other", commit.by.as_str());
                found = Some(reason.with("servers", Vec::from_iter(names).join(", ")));
            }
        }
        found
    }
}
