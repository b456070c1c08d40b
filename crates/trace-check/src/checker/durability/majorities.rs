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
    /// The members, or no set if the trace has yet to report any.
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
            _ if self.members.is_empty() => false,
            // Joint consensus needs a majority of each set.
            (Closeness::Same, _) => shares.any(Ordering::is_ge),
            // A majority of an adjacent membership can avoid half of these members, but no more.
            (Closeness::Adjacent, _) | (Closeness::Unknown, false) => shares.all(Ordering::is_gt),
            (Closeness::Unknown, true) => false,
        }
    }

    /// Reports that the entry at `index` has no majority, now that `server` is ruled out too.
    fn describe_loss(&self, index: u64, server: &str) -> TraceReason {
        let names: BTreeSet<&str> = self.members_ruled_out().collect();
        let reason = TraceReason::new(key!("trace-majority-lost")).with("entry", index);
        let reason = reason.with("server", server).with("other", self.by.as_str());
        reason.with("servers", Vec::from_iter(names).join(", "))
    }

    fn members_ruled_out(&self) -> impl Iterator<Item = &str> {
        let is_member = |name: &&String| self.members.iter().any(|set| set.contains(*name));
        self.ruled_out.iter().filter(is_member).map(String::as_str)
    }
}

/// The indexes after the first number, up to the second, that a server is known to have lacked.
pub(super) type Lacked = (u64, u64);

/// The servers that may make up the majority for each recent commit.
#[derive(Clone, Debug, Default)]
pub(super) struct Majorities {
    commits: BTreeMap<u64, Commit>,
    /// The highest commit that each server lacked before it had any entry. It may have joined later.
    newcomers: BTreeMap<String, u64>,
    /// The first membership that a line reported.
    first_members: Vec<BTreeSet<String>>,
    /// Whether the trace has reported another membership, or has a gap in which it could have.
    pub(super) has_membership_changed: bool,
}

impl Majorities {
    /// Returns whether the members are known for some commit.
    pub(super) fn are_known(&self) -> bool {
        self.commits.last_key_value().is_some_and(|(_, commit)| !commit.members.is_empty())
    }

    /// Records the membership that a line reports, if it has one. The first one also applies to the
    /// commits before it, without their newcomers. This reports the earliest of them that has lost its majority.
    pub(super) fn record_members(&mut self, members: &[BTreeSet<String>]) -> Option<TraceReason> {
        if members.is_empty() || !self.first_members.is_empty() {
            self.has_membership_changed |= !members.is_empty() && members != self.first_members;
            return None;
        }
        self.first_members = members.to_vec();
        let mut found = None;
        for (index, commit) in
            self.commits.iter_mut().filter(|(_, commit)| commit.members.is_empty())
        {
            let was_member =
                |name: &&String| self.newcomers.get(*name).is_none_or(|last| last < index);
            let earlier =
                members.iter().map(|set| set.iter().filter(was_member).cloned().collect());
            commit.members = earlier.filter(|set: &BTreeSet<String>| !set.is_empty()).collect();
            if found.is_none() && commit.has_lost_majority(self.has_membership_changed) {
                found = commit
                    .members_ruled_out()
                    .last()
                    .map(|last| commit.describe_loss(*index, last));
            }
        }
        found
    }

    /// Records that `server`, which has never had an entry, lacks the commits up to `index`.
    pub(super) fn record_newcomer(&mut self, server: &str, index: u64) {
        self.newcomers.insert(server.to_owned(), index);
    }

    /// Returns the only membership that the trace has reported so far.
    pub(super) fn fixed_members(&self) -> Option<&[BTreeSet<String>]> {
        let is_fixed = !self.has_membership_changed && !self.first_members.is_empty();
        is_fixed.then_some(&self.first_members)
    }

    /// Records a commit that a line shows without its acknowledgments, unless it adds nothing.
    pub(super) fn record_shown(
        &mut self,
        index: u64,
        by: &str,
        reported: Option<&[BTreeSet<String>]>,
        closeness: Closeness,
    ) {
        let is_news =
            index > 0 && self.commits.get(&index).is_none_or(|known| closeness > known.closeness);
        if is_news && (reported.is_some() || !self.has_membership_changed) {
            let members = &reported.unwrap_or(&self.first_members).to_vec();
            self.record(CommitReport { index, by, members, closeness, silent: Vec::new() });
        }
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
                found = Some(commit.describe_loss(*index, server));
            }
        }
        found
    }
}
