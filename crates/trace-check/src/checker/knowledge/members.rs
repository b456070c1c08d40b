//! Who votes, and whether some servers are a majority of them.
//!
//! Without `members`, the trace leaves the cluster open. A violation must hold for every cluster
//! that the lines allow, so the rules count the one that is most favorable to the server.

use std::borrow::Cow;
use std::collections::BTreeSet;

use super::CheckedStep;

impl CheckedStep<'_> {
    /// Returns the voting servers: one set, or two during joint consensus. If the trace reports no
    /// membership, every server named so far counts as a voter.
    pub(crate) fn members(&self) -> &[BTreeSet<String>] {
        self.reported_members().unwrap_or(std::slice::from_ref(&self.cluster.names))
    }

    /// Returns the `members` that the server has reported last.
    pub(crate) fn reported_members(&self) -> Option<&[BTreeSet<String>]> {
        let reports = [&self.after.members[..], &self.before.last_known.members[..]];
        reports.into_iter().find(|members| !members.is_empty())
    }

    /// Returns whether it is unknown who votes, because `members` may have changed in a gap.
    pub(crate) fn has_unknown_members(&self) -> bool {
        self.cluster.has_lost_members && self.reported_members().is_none()
    }

    /// Returns whether the server is missing from the membership reported before or after the step.
    pub(crate) fn is_non_member(&self) -> bool {
        [&self.before.last_known.members, &self.after.members]
            .iter()
            .any(|sets| !sets.is_empty() && !sets.iter().any(|set| set.contains(self.server)))
    }

    /// Returns the members that are most favorable to this server: the reported ones, or else the
    /// certain ones and its `supporters`. Returns `None` if the members are unknown, or if the
    /// supporters are too many for any known server to matter.
    pub(crate) fn favorable_members<'a>(
        &self,
        supporters: impl Iterator<Item = &'a String>,
    ) -> Option<Cow<'_, [BTreeSet<String>]>> {
        if let Some(reported) = self.reported_members() {
            return Some(Cow::Borrowed(reported));
        }
        let mut members: BTreeSet<String> = self.cluster.certain_names().cloned().collect();
        for supporter in supporters {
            members.insert(supporter.clone());
            if members.len() > 2 * self.cluster.names.len() {
                return None;
            }
        }
        (!self.has_unknown_members()).then(|| vec![members].into())
    }

    /// Returns the peers whose messages of an unknown type may mean that they hold entry `index`.
    pub(crate) fn unknown_holders(&self, index: u64) -> impl Iterator<Item = &String> {
        let peers = &self.before.unknown_peers;
        // If the replies are logged, a peer that has sent none since the entry supports nothing.
        let senders = peers.senders(if self.has_all_acks_of(index) { index } else { 0 });
        let counts_receivers = !self.cluster.reports_acks && self.was_leader();
        senders.chain(counts_receivers.then_some(&peers.receivers).into_iter().flatten())
    }

    /// Returns whether this server and `others` may be a majority for entry `index`, or for an
    /// election if it is 0. Joint consensus needs a majority of both configurations.
    pub(crate) fn may_be_majority<'a>(
        &'a self,
        others: impl Iterator<Item = &'a String> + Clone,
        index: u64,
    ) -> bool {
        let is_certain =
            |name: &str| self.reported_members().is_some() || self.cluster.is_certain(name);
        let is_opposed = |name: &&String| {
            *name != self.server && is_certain(name) && !others.clone().any(|other| other == *name)
        };
        let has_majority =
            |set: &BTreeSet<String>| 2 * set.iter().filter(is_opposed).count() < set.len();
        let members = self.favorable_members(others.clone().chain(self.unknown_holders(index)));
        members.is_none_or(|sets| sets.iter().all(has_majority))
    }

    /// Returns whether `holders` are a majority of the leader's members. If it reports none, they are
    /// the servers that any line has shown to be members.
    pub(crate) fn is_certain_majority(&self, holders: &BTreeSet<String>) -> bool {
        let is_majority_of = |members: BTreeSet<&String>| {
            2 * holders.iter().filter(|name| members.contains(name)).count() > members.len()
        };
        if let Some(reported) = self.reported_members() {
            return reported.iter().all(|members| is_majority_of(members.iter().collect()));
        }
        let listed =
            self.others.values().flat_map(|other| other.last_known.members.iter().flatten());
        let shown = self.cluster.certain_names().chain(listed);
        !self.has_unknown_members() && is_majority_of(shown.collect())
    }
}
