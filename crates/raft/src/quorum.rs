//! Cluster configurations and their quorums (§6).

use std::fmt;

use arrayvec::ArrayVec;

use crate::breakable::{BreakableRule, BrokenRules};
use crate::types::{MAX_SERVERS, ServerId, ServerSet};

/// The voters and learners of a cluster. A joint configuration (C-old,new) has two sets of voters,
/// and every decision needs a majority of each.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Configuration {
    members: ServerSet,
    /// The voters of C-new if this is a joint configuration. `members` then holds C-old.
    new: Option<ServerSet>,
    /// The learners, which receive the log but do not vote (dissertation §4.2.1). In a joint
    /// configuration, these are the learners after the change.
    learners: ServerSet,
}

/// A membership change that involves a learner.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LearnerChange {
    /// Adds a server as a learner.
    Add,
    /// Removes a learner.
    Remove,
    /// Turns a learner into a voter, through an ordinary membership change (§6).
    Promote,
    /// Turns a voter into a learner.
    Demote,
}

impl LearnerChange {
    /// All kinds of change.
    pub const ALL: [Self; 4] = [Self::Add, Self::Remove, Self::Promote, Self::Demote];

    /// Returns the script command for this change, without the server name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Add => "add learner",
            Self::Remove => "remove learner",
            Self::Promote => "promote",
            Self::Demote => "demote",
        }
    }
}

/// Progress toward a quorum within one set of voters.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Tally {
    /// The number of voters that have agreed.
    pub have: usize,
    /// The quorum size.
    pub needed: usize,
}

/// One tally, or two in a joint configuration: C-old, then C-new.
pub type Tallies = ArrayVec<Tally, 2>;

impl Configuration {
    /// Creates a configuration with one set of voters and no learners.
    #[must_use]
    pub fn simple(members: ServerSet) -> Self {
        Self { members, new: None, learners: ServerSet::default() }
    }

    /// Creates the joint configuration C-old,new.
    #[must_use]
    pub fn joint(old: ServerSet, new: ServerSet) -> Self {
        Self { members: old, new: Some(new), learners: ServerSet::default() }
    }

    /// Returns this configuration with the given learners and the same voters.
    #[must_use]
    pub fn with_learners(self, learners: ServerSet) -> Self {
        Self { learners, ..self }
    }

    /// Returns the learners. In a joint configuration, these are the learners after the change.
    #[must_use]
    pub fn learners(self) -> ServerSet {
        self.learners
    }

    /// Returns all voters and learners.
    #[must_use]
    pub fn everyone(self) -> ServerSet {
        self.voters().union(self.learners)
    }

    /// Returns the voters. In a joint configuration, returns only the voters of C-old.
    #[must_use]
    pub fn old(self) -> ServerSet {
        self.members
    }

    /// Returns the voters of C-new if this is a joint configuration.
    #[must_use]
    pub fn new_members(self) -> Option<ServerSet> {
        self.new
    }

    /// Returns whether this is a joint configuration.
    #[must_use]
    pub fn is_joint(self) -> bool {
        self.new.is_some()
    }

    /// Iterates over the sets of voters. A joint configuration has two sets, and any other has one.
    /// A decision needs a majority of each set.
    pub fn parts(self) -> impl Iterator<Item = ServerSet> + Clone {
        [self.members].into_iter().chain(self.new)
    }

    /// Returns all voters. In a joint configuration, this is the union of C-old and C-new.
    #[must_use]
    pub fn voters(self) -> ServerSet {
        self.new.map_or(self.members, |new| self.members.union(new))
    }

    /// Returns whether the server is a voter.
    #[must_use]
    pub fn contains(self, server: ServerId) -> bool {
        self.voters().contains(server)
    }

    /// Returns, for each voter set, how many of its servers are in `agreed` and how many make a
    /// quorum.
    #[must_use]
    pub fn tallies(self, agreed: ServerSet, broken: BrokenRules) -> Tallies {
        let tally = |part: ServerSet| Tally {
            have: part.intersection(agreed).len(),
            needed: quorum_size(part, broken),
        };
        self.parts().map(tally).collect()
    }

    /// Returns whether the `agreed` servers include a majority of every voter set (§5.2, §6). A
    /// configuration without voters never has a quorum.
    #[must_use]
    pub fn has_quorum(self, agreed: ServerSet, broken: BrokenRules) -> bool {
        !self.members.is_empty()
            && self.parts().all(|part| part.intersection(agreed).len() >= quorum_size(part, broken))
    }

    /// Returns the highest value that a quorum has reached, where `value_of` gives each server's
    /// value. For example, if five voters have `matchIndex` values 9, 7, 4, 2 and 1, the result is
    /// 4.
    pub(crate) fn reached_by_quorum(
        self,
        value_of: impl Fn(ServerId) -> u64,
        broken: BrokenRules,
    ) -> u64 {
        let reached = |part: ServerSet| {
            let mut values: ArrayVec<u64, MAX_SERVERS> = part.iter().map(&value_of).collect();
            values.sort_unstable();
            let at = values.len().saturating_sub(quorum_size(part, broken));
            values.get(at).copied().unwrap_or(0)
        };
        self.parts().map(reached).min().unwrap_or(0)
    }
}

/// Returns the quorum size for these voters. It is a majority, so any two quorums overlap.
fn quorum_size(servers: ServerSet, broken: BrokenRules) -> usize {
    if broken.contains(BreakableRule::Majority) {
        (servers.len() / 2).max(1)
    } else {
        servers.majority()
    }
}

impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.members)?;
        self.new.map_or(Ok(()), |new| write!(f, " / {new}"))?;
        if self.learners.is_empty() { Ok(()) } else { write!(f, " + {}", self.learners) }
    }
}
