//! Checks the steps of an election that have no rule of their own (Figure 2).

use text::key;

use super::knowledge::CheckedStep;
use crate::model::observation::{ObservedEvent, ObservedRole, ObservedRpc};
use crate::model::reason::TraceReason;

/// Checks that a new candidate votes for itself, that a server denies a stale `RequestVote`, and
/// that a vote does not outlive its term.
pub(super) fn vote_belongs_to_term(step: &CheckedStep) -> Option<TraceReason> {
    let previous = &step.before.previous_line;
    let (term, previous_term) = (step.term()?, previous.term?);
    let vote = step.after.voted_for.as_ref()?.as_deref();
    if *step.event == ObservedEvent::TimedOut {
        let is_candidate = term > previous_term && step.after.role? == ObservedRole::Candidate;
        return (is_candidate && vote != Some(step.server))
            .then(|| TraceReason::new(key!("trace-no-own-vote")).with("term", term));
    }
    let message = step.received().filter(|it| matches!(it.rpc, ObservedRpc::RequestVote { .. }))?;
    let (vote, earlier_vote) = (vote?, previous.voted_for.as_ref()?.as_deref());
    let (key, old_term) = if vote == message.from {
        let is_stale = message.term? < term && term == previous_term && earlier_vote.is_none();
        is_stale.then_some((key!("trace-grants-stale"), message.term?))?
    } else {
        // A vote for the server itself may come from an election that the trace omits.
        let is_adopted = term > previous_term && message.term? == term && vote != step.server;
        (is_adopted && earlier_vote == Some(vote))
            .then_some((key!("trace-keeps-vote"), previous_term))?
    };
    Some(TraceReason::new(key).with("other", vote).with("before", old_term).with("term", term))
}

/// Returns the warning about a new leader whose votes an application log does not show.
pub(super) fn missing_votes(step: &CheckedStep) -> Option<TraceReason> {
    let term = step.term().filter(|_| step.lacks_votes() && step.may_have_unlogged_votes())?;
    Some(
        TraceReason::new(key!("trace-votes-missing"))
            .with("server", step.server)
            .with("term", term),
    )
}
