//! Which option a step makes use of, as far as its line shows it.

use text::key;

use crate::knowledge::ObservedStep;
use crate::observation::ObservedRole::{Candidate, Follower};
use crate::observation::{ObservedEvent, ObservedRpc};
use crate::options::TraceOption;
use crate::reason::TraceReason;

/// Whether a step does something; `None` if its line does not tell.
type StepTest = fn(&ObservedStep) -> Option<bool>;

/// Tests that detect the use of an option in a step, apart from the names in its line.
const USES: [(TraceOption, StepTest); 10] = [
    (TraceOption::PreVote, stands_in_its_term),
    (TraceOption::NoOp, wins_with_an_entry),
    (TraceOption::Batches, carries_several_entries),
    (TraceOption::SingleServer, changes_members_at_once),
    (TraceOption::JointConsensus, |step| Some(step.after.members.len() > 1)),
    (TraceOption::CheckQuorum, steps_down_in_its_term),
    (TraceOption::CheckQuorum, ignores_a_call),
    (TraceOption::Etcd, |step| step.event.message().map(|it| it.from == it.to)),
    (TraceOption::Etcd, ignores_entries),
    (TraceOption::Etcd, remembers_its_commit),
];

/// Nobody makes use of an option that is off.
pub(crate) fn option_is_on(step: &ObservedStep) -> Option<TraceReason> {
    let is_off = |option: &TraceOption| !step.common.options.has(*option);
    let used = USES.iter().filter(|(option, uses)| is_off(option) && uses(step) == Some(true));
    let shown = step.common.line.shown.iter().copied().filter(is_off);
    let option = shown.chain(used.map(|(option, _)| *option)).next()?;
    Some(TraceReason::new(key!("trace-option-off")).with("option", option.name()))
}

fn stands_in_its_term(step: &ObservedStep) -> Option<bool> {
    let stands = *step.event == ObservedEvent::TimedOut;
    Some(stands && step.is_in_its_term() && step.before.last.role? == Follower)
}

fn wins_with_an_entry(step: &ObservedStep) -> Option<bool> {
    let (before, after) = (step.before.now.log.as_ref()?, step.after.log.as_ref()?);
    Some(step.wins() && after.last_index() > before.last_index())
}

fn carries_several_entries(step: &ObservedStep) -> Option<bool> {
    let ObservedRpc::AppendEntries { entries, .. } = &step.event.message()?.rpc else {
        return None;
    };
    Some(entries.as_ref()?.len() > 1)
}

/// Only a leader shows it: a follower can get both entries of a joint consensus in one message.
fn changes_members_at_once(step: &ObservedStep) -> Option<bool> {
    let ([before], [after]) = (&step.before.last.members[..], &step.after.members[..]) else {
        return None;
    };
    Some(step.led() && before != after)
}

/// A leader that is no member any more does so without any option (§6).
fn steps_down_in_its_term(step: &ObservedStep) -> Option<bool> {
    let mut members = step.after.members.iter().chain(&step.before.last.members);
    let is_member = members.all(|members| members.contains(step.server));
    Some(
        step.led()
            && step.after.role? == Follower
            && is_member
            && *step.event != ObservedEvent::Crashed,
    )
}

/// It does not take the term of a call for votes, or keeps a vote that it has to give. etcd may ignore any request.
fn ignores_a_call(step: &ObservedStep) -> Option<bool> {
    let message = step.received().filter(|_| !step.common.options.has(TraceOption::Etcd))?;
    let ObservedRpc::RequestVote { last } = message.rpc else { return None };
    let (offered, own) = (message.term?, step.term()?);
    let is_free = offered == own && step.after.voted_for == Some(None);
    Some(offered > own || is_free && last? >= step.after.log.as_ref()?.last()?)
}

/// It stays a candidate though the term has a leader, or lacks entries that fit its log.
fn ignores_entries(step: &ObservedStep) -> Option<bool> {
    let message = step.received()?;
    let is_due =
        matches!(message.rpc, ObservedRpc::AppendEntries { .. }) && message.term? == step.term()?;
    let lacks = || {
        let log = step.after.log.as_deref()?;
        Some(log.appended(&message.rpc)? != *log)
    };
    Some(is_due && (step.after.role == Some(Candidate) || lacks()?))
}

/// Whether a restarted server has kept its commit index. Entries in a snapshot are committed from
/// the start. A single entry may be just the end of a log, which does not tell where its snapshot
/// ends.
fn remembers_its_commit(step: &ObservedStep) -> Option<bool> {
    let has_snapshots = step.common.options.has(TraceOption::Snapshots);
    let log = step.after.log.as_ref().filter(|log| log.terms.len() != 1);
    let first = if has_snapshots { log?.first } else { 1 };
    Some(*step.event == ObservedEvent::Restarted && step.after.commit? >= first)
}
