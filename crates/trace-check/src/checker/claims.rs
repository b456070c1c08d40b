//! Checks acknowledgments against the follower's log when the order of the two servers' lines proves
//! nothing, as when they come from different files.
//!
//! The follower's line with the entry can come before or after the
//! leader's line with the reply. But it comes before the follower leaves the reply's term.

use std::collections::BTreeMap;
use std::mem;
use std::rc::Rc;

use text::key;

use super::knowledge::CheckedStep;
use crate::model::location::Position;
use crate::model::observation::{ObservedEntryId, ObservedLog, ObservedRpc};
use crate::model::reason::TraceReason;

/// The number of a follower's latest terms to remember.
const MAX_TERMS: usize = 16;

/// The number of a follower's other logs to remember in one term.
const MAX_OTHER_LOGS: usize = 16;

/// A follower's claim to have one of a leader's entries.
#[derive(Clone, Debug)]
struct Claim {
    entry: ObservedEntryId,
    leader: String,
    /// The leader's line that shows the reply.
    position: Position,
}

/// What is known about a follower in one term.
#[derive(Clone, Debug, Default)]
struct FollowerTerm {
    /// The highest claim that has not been checked yet.
    claim: Option<Claim>,
    /// The log in the follower's latest line of the term.
    log: Option<Rc<ObservedLog>>,
    /// The other logs of the term: those that a restart has loaded or that have lost entries since.
    other_logs: Vec<Rc<ObservedLog>>,
    /// Whether those logs may lack an entry that the follower had earlier or later in the term.
    is_uncertain: bool,
}

/// The claims and logs of each follower, by term.
#[derive(Clone, Debug, Default)]
pub(super) struct Claims(BTreeMap<String, BTreeMap<u64, FollowerTerm>>);

impl Claims {
    /// Records a step. Returns a claim that has turned out to be false, and the line that shows it.
    pub(super) fn observe(&mut self, step: &CheckedStep) -> Option<(Position, TraceReason)> {
        // A server that may not have written its term can come back to the one before.
        if step.cluster.line.may_be_unwritten() {
            return None;
        }
        self.record_log(step);
        let follower = self.record_claim(step).unwrap_or(step.server);
        let current = match follower == step.server {
            true => step.term()?,
            false => step.others.get(follower)?.last_known.term?,
        };
        let mut ended = self.0.get_mut(follower)?.range_mut(..current);
        ended.find_map(|(_, known)| {
            let Claim { entry, leader, position } = known.claim.take()?;
            known.log.as_ref().filter(|log| !known.is_uncertain && log.lacks(entry))?;
            known.other_logs.iter().all(|log| log.lacks(entry)).then_some(())?;
            let reason = TraceReason::new(key!("trace-accepts-all")).with("entry", entry.index);
            Some((position, reason.with("server", follower).with("other", leader)))
        })
    }

    fn term_of(&mut self, server: &str, term: u64) -> &mut FollowerTerm {
        let terms = self.0.entry(server.to_owned()).or_default();
        if terms.len() > MAX_TERMS && !terms.contains_key(&term) {
            terms.pop_first();
        }
        terms.entry(term).or_default()
    }

    /// Records the server's log. Only a trace that shows every request shows every change to it.
    fn record_log(&mut self, step: &CheckedStep) -> Option<()> {
        let is_request = step.received().and(step.leader_request()).is_some();
        let known = self.term_of(step.server, step.term().or(step.before.last_known.term)?);
        let log = step.after.log.as_ref().filter(|_| step.term().is_some());
        known.is_uncertain |= log.is_none() && step.may_receive_request();
        // The follower may have had the entry in a gap.
        known.is_uncertain |= step.cluster.has_gap && !step.before.saw_term_start;
        if is_request || known.log.is_some() && log.is_some() && !step.is_restart() {
            let previous = mem::replace(&mut known.log, log.cloned());
            let has_lost_its_end = |previous: &Rc<ObservedLog>| {
                previous.last().zip(log).is_some_and(|(last, log)| log.lacks(last))
            };
            known.other_logs.extend(previous.filter(has_lost_its_end));
        } else if known.log.is_some() {
            known.other_logs.extend(log.cloned());
        }
        known.is_uncertain |= known.other_logs.len() > MAX_OTHER_LOGS;
        known.other_logs.truncate(MAX_OTHER_LOGS);
        Some(())
    }

    /// Records a reply that a leader receives, and returns its sender, unless the reply has been checked
    /// at once.
    fn record_claim<'a>(&mut self, step: &'a CheckedStep) -> Option<&'a str> {
        let is_unchecked = step.is_leader() && step.current_sender_log().is_none();
        let reply = step.received().filter(|reply| reply.term == step.term() && is_unchecked)?;
        let ObservedRpc::AppendEntriesReply { success: true, match_index } = reply.rpc else {
            return None;
        };
        let entry =
            ObservedEntryId::of(step.after.log.as_ref()?.term_at(match_index?), match_index)?;
        let known = self.term_of(&reply.from, reply.term?);
        if known.claim.as_ref().is_none_or(|claim| claim.entry.index < entry.index) {
            let (leader, position) = (step.server.to_owned(), step.cluster.position);
            known.claim = Some(Claim { entry, leader, position });
        }
        Some(&reply.from)
    }
}
