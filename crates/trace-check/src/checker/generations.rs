//! Follows the servers of an application log through recoveries.
//!
//! A recovered server may reuse terms and indexes, while the old cluster may still be running. So
//! it moves to a new generation, which is checked as a run of its own.

use std::collections::{BTreeMap, BTreeSet};

use crate::format::{LineMetadata, Recovery};
use crate::model::observation::Observation;

/// The term of a new cluster's first election. A server that goes back this far may have started
/// over in another cluster, and its log does not show whether it has.
const MAX_INITIAL_TERM: u64 = 2;

/// The number of elections to remember.
const MAX_LEADERS: usize = 10_000;

/// The generations of one Raft group, numbered from 0.
#[derive(Default)]
pub(super) struct Generations {
    /// Each server's generation, and its latest term in that generation.
    servers: BTreeMap<String, (usize, u64)>,
    /// The number of gaps before each server's latest line. A gap may hide a recovery.
    gaps: BTreeMap<String, usize>,
    /// The file of the group's first line, and the number of gaps before that line.
    first_part: Option<(usize, usize)>,
    /// The servers that appeared or recovered after a recovery or logged after a gap, and may be in
    /// another cluster.
    uncertain: BTreeSet<String>,
    /// The servers that have been named as leaders, but have no line of their own yet.
    only_named: BTreeSet<String>,
    latest: usize,
    /// The recovery that began the latest generation.
    begun_by: Option<Recovery>,
    /// Whether that generation has had a leader. A server that recovers afterwards may belong to yet
    /// another cluster.
    has_leader: bool,
    has_terms: bool,
    /// The first leader of each recent term in each generation, and whether it may be in another one.
    leaders: BTreeMap<(u64, usize), (String, bool)>,
}

impl Generations {
    /// Returns the generation of a line, and the recovery by which its server has left another.
    pub(super) fn place(
        &mut self,
        step: &Observation,
        line: &LineMetadata,
        file: usize,
    ) -> (usize, Option<Recovery>) {
        let known = self.servers.get(&step.server).copied();
        let earlier_gaps = self.gaps.insert(step.server.clone(), line.omissions);
        let first = *self.first_part.get_or_insert((file, line.omissions));
        let follows_gap = match earlier_gaps {
            Some(earlier) => earlier != line.omissions,
            // A gap before either this line or the group's first one may separate them.
            None => first != (file, line.omissions) && first.1.max(line.omissions) > 0,
        };
        let goes_back = known
            .zip(step.state.term)
            .is_some_and(|((_, before), term)| term <= MAX_INITIAL_TERM && term < before);
        let recovery = line.recovery.clone().or(goes_back.then_some(Recovery::NewState));
        // Every server starts with a new state once.
        let is_first_start = known.is_none() || !self.has_terms;
        let recovery = recovery.filter(|kind| *kind != Recovery::NewState || !is_first_start);
        // A server that was named before a recovery may have gone through it before its first line.
        let is_first_line = self.only_named.remove(&step.server);
        let known = known.filter(|(generation, _)| {
            !is_first_line || recovery.is_some() || *generation == self.latest
        });
        let (generation, term, is_certain) = match (known, &recovery) {
            (Some((generation, term)), None) => {
                (generation, term, !self.is_uncertain(&step.server) && !follows_gap)
            }
            (None, None) => (self.latest, 0, self.latest == 0 && !follows_gap),
            (_, Some(kind)) => {
                let is_certain = self.enter(kind, known.map(|(generation, _)| generation));
                (self.latest, 0, is_certain)
            }
        };
        // A restored cluster reuses IDs and terms, so a leader's name settles nothing after a gap.
        let is_confirmed =
            line.omissions == 0 && self.follows_leader_of(generation, &step.server, line);
        if is_certain || is_confirmed {
            self.uncertain.remove(&step.server);
        } else {
            self.uncertain.insert(step.server.clone());
        }
        self.servers.insert(step.server.clone(), (generation, step.state.term.unwrap_or(term)));
        // A leader that has only been named so far can start over too.
        if let Some((term, leader)) = &line.known_leader
            && !self.is_uncertain(&step.server)
            && !self.servers.contains_key(leader)
        {
            self.servers.insert(leader.clone(), (generation, *term));
            self.only_named.insert(leader.clone());
        }
        self.has_terms |= step.state.term.is_some();
        if generation == self.latest && line.leader(&step.server, &step.state).is_some() {
            self.has_leader = true;
        }
        (generation, recovery)
    }

    /// Returns whether a server may belong to another generation than the one that it is in.
    pub(super) fn is_uncertain(&self, server: &str) -> bool {
        self.uncertain.contains(server)
    }

    /// Records that a server leads a term. Returns whether another server leads it in another generation,
    /// and either of them may belong to the other's.
    pub(super) fn record_leader(&mut self, server: &str, term: u64, generation: usize) -> bool {
        if self.leaders.contains_key(&(term, generation)) {
            return false;
        }
        let is_uncertain = self.is_uncertain(server);
        let mut rivals =
            self.leaders.range((term, 0)..=(term, usize::MAX)).map(|(_, leader)| leader);
        let has_rival =
            rivals.any(|(rival, may_be_here)| rival != server && (is_uncertain || *may_be_here));
        self.leaders.insert((term, generation), (server.to_owned(), is_uncertain));
        if self.leaders.len() > MAX_LEADERS {
            self.leaders.pop_first();
        }
        has_rival
    }

    /// Returns whether `server` names another leader that is certainly in `generation`, and its current term.
    fn follows_leader_of(&self, generation: usize, server: &str, line: &LineMetadata) -> bool {
        line.known_leader.as_ref().is_some_and(|(term, leader)| {
            let is_current = self.servers.get(leader) == Some(&(generation, *term));
            is_current && leader != server && !self.is_uncertain(leader)
        })
    }

    /// Begins a generation for a server that leaves `left` by `recovery`, unless it may join the latest
    /// one. Returns whether it certainly belongs to the latest generation then.
    fn enter(&mut self, recovery: &Recovery, left: Option<usize>) -> bool {
        let is_same = self.begun_by.as_ref() == Some(recovery);
        let is_repeated = left == Some(self.latest);
        if is_same && !self.has_leader && !is_repeated {
            return true;
        }
        // An operator gives the same file to one server after another, and may need two tries.
        let may_join = is_same
            && matches!(recovery, Recovery::PeersJson(_))
            && !(self.has_leader && is_repeated);
        if !may_join {
            (self.latest, self.begun_by, self.has_leader) =
                (self.latest + 1, Some(recovery.clone()), false);
        }
        !may_join
    }
}
