//! Checks Election Safety. A server counts as a leader if it says so itself, or if another server
//! names it.

use std::collections::BTreeSet;

use text::key;

use super::knowledge::{MAX_INITIAL_TERM, ObservedStep};
use crate::model::reason::TraceReason;

/// Two leaders of one term.
pub(super) struct Rivals<'a> {
    term: u64,
    pub(super) earlier: &'a str,
    pub(super) later: &'a str,
}

impl<'a> Rivals<'a> {
    /// Returns the two leaders if this step is the first to show the later one.
    pub(super) fn of(step: &'a ObservedStep) -> Option<Self> {
        let term = step.term().filter(|_| !step.starts_over())?;
        let later = step.leader()?;
        let earlier = step.cluster.leaders.get(&term).filter(|it| *it != later)?;
        let is_known = step.cluster.rival_leaders.contains(&(term, later.to_owned()));
        (!is_known).then_some(Self { term, earlier, later })
    }

    /// Returns whether an application log shows that the two leaders belong to different clusters.
    pub(super) fn are_separate(&self, step: &'a ObservedStep) -> bool {
        let cluster = step.cluster;
        let witness = cluster.leader_witnesses.get(&self.term).map_or(self.earlier, String::as_str);
        let [one, other] =
            [(self.earlier, witness), (self.later, step.server)].map(|(leader, witness)| {
                let voters = voters(step, leader).into_iter().flatten().map(String::as_str);
                voters.chain([leader, witness]).collect::<BTreeSet<_>>()
            });
        // Two leaders with one follower each could be parts of one cluster, so we need more
        // evidence. Every new or restored cluster elects a leader in an initial term.
        let has_evidence = voters(step, self.earlier).or(voters(step, self.later)).is_some()
            || self.term <= MAX_INITIAL_TERM
            || cluster.has_several_clusters;
        cluster.line.system.is_some()
            && has_evidence
            && one.len() > 1
            && other.len() > 1
            && one.is_disjoint(&other)
    }
}

/// Returns the voters in a leader's latest election, if its own log shows them.
fn voters<'a>(step: &'a ObservedStep, leader: &str) -> Option<&'a BTreeSet<String>> {
    let members = match leader == step.server {
        true => step.members(),
        false => &step.others.get(leader)?.last_known.members,
    };
    members.first().filter(|voters| voters.len() > 1)
}

/// Checks that a term has at most one leader (Figure 3).
pub(super) fn election_safety(step: &ObservedStep) -> Option<TraceReason> {
    let Rivals { term, earlier, later } = Rivals::of(step).filter(|it| !it.are_separate(step))?;
    let reason = match later == step.server {
        true => TraceReason::new(key!("trace-two-leaders")),
        false => TraceReason::new(key!("trace-follows-rival")).with("leader", later),
    };
    Some(reason.with("term", term).with("other", earlier))
}
