//! The data that each rule needs from a trace line (a "step"). If no step in the trace has that
//! data, the rule is reported as unchecked rather than as passed. It is reported as partly checked if
//! a step that it is about lacks the data, or if a line omits one of its inputs. Such a line may hide
//! that the rule applies at all: without `commit`, no step shows that a leader commits.

use super::knowledge::{CheckedStep, newly_committed};
use super::omitted::{
    COMMIT, FieldSet, LOG, LOG_FROM, MESSAGE, NEW_TIMEOUT, ROLE, RPC_LOG, RPC_TERM, TERM, TIME,
    VOTE,
};
use super::{applying, replication, requests, snapshots};
use crate::model::observation::{ObservedEvent, ObservedRole, ObservedRpc};
use crate::model::options::TraceOptions;

/// Some fields that a rule reads, and a predicate that selects the lines in which it reads them.
type Input = (FieldSet, fn(&CheckedStep) -> bool);

/// The events and fields that a rule needs, and a predicate that tests whether a step has them.
#[derive(Debug)]
pub(super) struct Needs {
    pub(super) fields: &'static str,
    pub(super) are_met: fn(&CheckedStep) -> Option<bool>,
    /// Whether the rule is about this step, so that it goes unchecked if it lacks the data. This is
    /// always false for a rule that later steps can still check.
    pub(super) is_subject: fn(&CheckedStep) -> bool,
    pub(super) inputs: &'static [Input],
}

impl Needs {
    const fn at(self, is_subject: fn(&CheckedStep) -> bool) -> Self {
        Self { is_subject, ..self }
    }

    const fn reading(self, inputs: &'static [Input]) -> Self {
        Self { inputs, ..self }
    }
}

const fn needs(fields: &'static str, are_met: fn(&CheckedStep) -> Option<bool>) -> Needs {
    Needs { fields, are_met, is_subject: |_| false, inputs: &[] }
}

fn always(_: &CheckedStep) -> bool {
    true
}

fn receives(step: &CheckedStep) -> bool {
    step.received().is_some()
}

fn has_vote_request(step: &CheckedStep) -> bool {
    matches!(step.rpc(), Some(ObservedRpc::RequestVote { .. }))
}

fn has_vote(step: &CheckedStep) -> bool {
    matches!(step.rpc(), Some(ObservedRpc::RequestVoteReply { granted: true }))
}

fn has_ack(step: &CheckedStep) -> bool {
    matches!(step.rpc(), Some(ObservedRpc::AppendEntriesReply { success: true, .. }))
}

/// Returns whether a leader receives an acknowledgment whose sender's lines may be elsewhere in the trace.
fn has_ack_out_of_order(step: &CheckedStep) -> bool {
    let is_sender_unseen =
        step.received().is_some_and(|reply| !step.others.contains_key(&reply.from));
    receives(step)
        && has_ack(step)
        && step.is_leader()
        && (!step.cluster.is_ordered() || is_sender_unseen)
}

fn has_leader_request(step: &CheckedStep) -> bool {
    step.leader_request().is_some()
}

/// Returns whether a candidate stays one after a leader's request.
fn ignores_leader(step: &CheckedStep) -> bool {
    hears_leader(step) && step.after.role == Some(ObservedRole::Candidate)
}

fn takes_snapshot(step: &CheckedStep) -> bool {
    step.cluster.line.compacts_log
}

fn campaigns(step: &CheckedStep) -> bool {
    *step.event == ObservedEvent::TimedOut
}

/// Returns whether Figure 2 starts a new election timeout at this step.
fn starts_timer(step: &CheckedStep) -> bool {
    let Some(message) = step.received() else { return campaigns(step) || step.is_restart() };
    let has_vote_for_sender =
        matches!(&step.after.voted_for, Some(Some(vote)) if *vote == message.from);
    let grants_vote = has_vote_request(step) && has_vote_for_sender;
    message.term == step.term() && (hears_leader(step) || grants_vote)
}

/// Returns whether the server's last reported role is leader.
fn may_lead(step: &CheckedStep) -> bool {
    step.after.role.or(step.before.last_known.role) == Some(ObservedRole::Leader)
}

/// Returns whether this may be the first line that shows the server leading its term.
fn may_become_leader(step: &CheckedStep) -> bool {
    may_lead(step) && !step.was_leader()
}

fn receives_append(step: &CheckedStep) -> bool {
    step.received().is_some_and(|it| matches!(it.rpc, ObservedRpc::AppendEntries { .. }))
}

fn receives_snapshot(step: &CheckedStep) -> bool {
    step.received().is_some() && step.snapshot_request().is_some()
}

fn hears_leader(step: &CheckedStep) -> bool {
    step.received().is_some_and(|it| it.term.is_some()) && step.leader_request().is_some()
}

fn becomes_leader(step: &CheckedStep) -> bool {
    step.is_leader() && step.term().is_some() && !step.was_leader()
}

fn leader_commits(step: &CheckedStep) -> bool {
    step.new_leader_commit().is_some()
}

/// The inputs of the catch-all rules.
const WHOLE_STEP: &[Input] = &[
    (MESSAGE | TERM | ROLE | VOTE | LOG | COMMIT | RPC_TERM, always),
    (RPC_LOG, has_vote_request),
    (RPC_LOG, has_leader_request),
];

pub(super) const TWO_TERMS: Needs =
    needs("term (2×)", |step| step.before.last_known.term.and(step.term()).map(|_| true))
        .reading(&[(TERM, always)]);
pub(super) const MESSAGE_TERM: Needs = needs("receive, term, message.term", |step| {
    let message = step.received()?;
    message.term.and(step.term()).map(|_| !matches!(message.rpc, ObservedRpc::RequestVote { .. }))
})
.reading(&[(MESSAGE, always), (TERM | RPC_TERM, receives)]);
pub(super) const STEP_DOWN: Needs = needs("receive, term, role, votedFor, message.term", |step| {
    step.received()?.term.and(step.before.last_known.term).and(step.term()).and(step.after.role)?;
    Some(step.after.voted_for.is_some())
})
.reading(&[(MESSAGE | TERM, always), (ROLE | VOTE | RPC_TERM, receives)]);
pub(super) const TWO_VOTES: Needs = needs("term, votedFor (2×)", |step| {
    Some(
        step.is_same_term()
            && step.before.last_known.voted_for.is_some()
            && step.after.voted_for.is_some(),
    )
})
.reading(&[(TERM | VOTE, always)]);
pub(super) const VOTE_REPLIES: Needs =
    needs("candidate, leader, term, receive RequestVoteReply", |step| {
        Some(
            becomes_leader(step)
                && step.before.saw_term_start
                && step.cluster.reports_votes
                && !step.has_unknown_members()
                && !(step.lacks_votes() && step.may_have_unlogged_votes()),
        )
    })
    .at(becomes_leader)
    .reading(&[(MESSAGE, always), (TERM | ROLE, may_become_leader), (RPC_TERM, has_vote)]);
pub(super) const LEADER: Needs =
    needs("leader, term", |step| step.term().map(|_| step.leader().is_some()))
        .reading(&[(TERM | ROLE, may_become_leader)]);
pub(super) const APPEND_SENDER: Needs =
    needs("leader, receive AppendEntries, message.term", |step| {
        Some(hears_leader(step) && step.cluster.leaders.contains_key(&step.received()?.term?))
    })
    .reading(&[(MESSAGE, always), (TERM, may_become_leader), (RPC_TERM, has_leader_request)]);
pub(super) const APPEND_ROLE: Needs = needs("receive AppendEntries, term, role", |step| {
    step.term().and(step.after.role).map(|_| hears_leader(step))
})
.reading(&[
    (MESSAGE, always),
    (TERM | ROLE | RPC_TERM, has_leader_request),
    (LOG | COMMIT, ignores_leader),
]);
pub(super) const TIMER_RESET: Needs = needs("receive, term, role, newTimeout", |step| {
    step.received()?
        .term
        .and(step.term())
        .and(step.before.previous_line.role)
        .and(step.after.role)?;
    Some(step.after.new_timeout.is_some())
})
.reading(&[
    (MESSAGE | ROLE, always),
    (TERM | RPC_TERM, receives),
    (VOTE, has_vote_request),
    (NEW_TIMEOUT, starts_timer),
]);
pub(super) const TIMER: Needs = needs("time, role, newTimeout", |step| {
    step.cluster.time.and(step.before.timer).map(|_| !step.has_unknown_members())
})
.reading(&[(TIME | ROLE, always), (NEW_TIMEOUT, starts_timer)]);
pub(super) const APPEND_LOG: Needs = needs(
    "receive AppendEntries, term, log, message.prevLogIndex, message.prevLogTerm, message.entries",
    replication::is_decidable,
)
.at(receives_append)
.reading(&[(MESSAGE, always), (COMMIT, receives_append)]);
pub(super) const SNAPSHOT_LOG: Needs = needs(
    "receive InstallSnapshot, term, log, logFrom, message.lastIncludedIndex, message.lastIncludedTerm",
    snapshots::is_decidable,
).at(receives_snapshot).reading(&[(LOG | LOG_FROM, takes_snapshot)]);
pub(super) const CANDIDATE_LOG: Needs = needs(
    "candidate, log, message.lastLogIndex, message.lastLogTerm",
    requests::can_compare_vote_request,
)
.reading(&[(TERM | LOG, campaigns), (RPC_TERM | RPC_LOG, has_vote_request)]);
pub(super) const LEADER_LOG: Needs =
    needs("leader, log, message.prevLogIndex, message.prevLogTerm", requests::can_compare_append)
        .at(receives_append)
        .reading(&[(RPC_LOG, receives_append)]);
pub(super) const LEADER_SNAPSHOT: Needs = needs(
    "leader, log, message.lastIncludedIndex, message.lastIncludedTerm",
    requests::can_compare_snapshot,
)
.at(receives_snapshot);
pub(super) const MATCH_INDEX: Needs = needs(
    "receive AppendEntriesReply, term, role, log, message.term, message.matchIndex",
    |step| {
        let message = step.received()?;
        let ObservedRpc::AppendEntriesReply { match_index, success: true } = message.rpc else {
            return None;
        };
        message.term.and(step.term())?;
        step.after.log.as_ref()?.term_at(match_index?)?;
        Some(step.is_leader() && step.current_sender_log().is_some())
    },
)
.at(has_ack_out_of_order)
.reading(&[(MESSAGE | TERM | LOG, always), (ROLE | RPC_TERM | RPC_LOG, has_ack)]);
pub(super) const FOLLOWER_COMMIT: Needs = needs(
    "receive AppendEntries, commit, message.prevLogIndex, message.entries, message.leaderCommit",
    |step| {
        step.before.previous_line.commit.and(step.after.commit)?;
        let rpc = &step.received()?.rpc;
        Some(matches!(
            rpc,
            ObservedRpc::AppendEntries { prev: Some(_), entries: Some(_), commit: Some(_) }
        ))
    },
)
.at(receives_append)
.reading(&[(MESSAGE, always)]);
pub(super) const REPLICAS: Needs =
    needs("leader, commit, receive AppendEntriesReply, message.matchIndex | log", |step| {
        let commit = step.new_leader_commit().filter(|_| !step.has_unknown_members())?;
        let has_indexes =
            step.has_all_acks() && step.before.match_indexes.values().all(|it| *it != u64::MAX);
        Some(
            has_indexes
                || step.others.keys().any(|name| step.peer_has_entry(name, commit).is_some()),
        )
    })
    .at(leader_commits)
    .reading(&[(MESSAGE, always), (TERM | COMMIT, may_lead), (RPC_TERM | RPC_LOG, has_ack)]);
pub(super) const TWO_COMMITS: Needs = needs("commit (2×)", |step| {
    step.before.last_known.commit.and(step.after.commit).map(|_| true)
})
.reading(&[(COMMIT, always)]);
pub(super) const COMMIT_AND_LOG: Needs =
    needs("commit, log", |step| step.after.commit.map(|_| step.after.log.is_some()))
        .reading(&[(COMMIT | LOG, always)]);
pub(super) const APPLIED: Needs = needs("applied, commit", |step| {
    step.after.applied.or(step.before.just_applied).and(step.after.commit).map(|_| true)
})
.reading(&[(COMMIT, always)]);
pub(super) const APPLY: Needs =
    needs("apply, index", applying::is_decidable).at(|step| step.applied_index().is_some());
pub(super) const LEADER_LOGS: Needs = needs("leader, term, log (2×)", |step| {
    Some(step.is_still_leader() && step.before.has_log_in_term && step.after.log.is_some())
})
.reading(&[(TERM | LOG, may_lead)]);
pub(super) const SHARED_ENTRY: Needs = needs("term, log (2×)", |step| {
    let log = step.after.log.as_ref()?;
    let is_known = |(index, term): (u64, u64)| {
        log.term_at(index - 1).is_some() && step.cluster.previous_terms.contains_key(&(index, term))
    };
    Some(step.change.new_entries(log).any(is_known))
})
.reading(&[(TERM | LOG, always)]);
pub(super) const RESTART_LOG: Needs = needs("restart, log (2×)", |step| {
    let has_earlier = step.before.last_known.log.is_some() || step.losses.has_promises;
    Some(step.is_restart() && has_earlier && step.after.log.is_some())
})
.at(|step| step.is_restart() && step.before.last_known.term > Some(0))
.reading(&[(MESSAGE | TERM | LOG, always), (RPC_TERM | RPC_LOG, has_ack)]);
pub(super) const NEXT_INDEX: Needs = needs("candidate, leader, log, nextIndex", |step| {
    let peers = step.initial_next_index().count();
    let has_all_peers = peers == step.after.next_index.len() || step.reported_members().is_some();
    Some(step.wins_election() && step.after.log.is_some() && peers > 0 && has_all_peers)
})
.at(|step| step.wins_election())
.reading(&[(TERM | LOG, may_become_leader)]);
pub(super) const VOTE_REQUEST: Needs = needs(
    "receive RequestVote, votedFor, log, message.lastLogIndex, message.lastLogTerm",
    |step| {
        step.before.previous_line.log.as_ref()?.last()?;
        let (term, _) = step.before.vote_requests.get(step.after.voted_for.as_ref()?.as_ref()?)?;
        Some(term.is_some() && *term == step.term())
    },
)
.reading(&[(MESSAGE | LOG, always), (TERM | VOTE | RPC_TERM | RPC_LOG, has_vote_request)]);
pub(super) const LEADER_COMMIT_AND_LOG: Needs = needs("leader, term, commit, log", |step| {
    step.after.log.as_ref()?.term_at(step.after.commit?)?;
    Some(leader_commits(step))
})
.at(leader_commits)
.reading(&[(TERM | COMMIT, may_lead)]);
pub(super) const LATER_LEADER: Needs = needs("commit, log, leader", |step| {
    step.first_log_as_leader()?;
    Some(step.cluster.committed.index_by(step.term()?.checked_sub(1)?) > 0)
})
.reading(&[(TERM | COMMIT | LOG, always), (ROLE, may_become_leader)]);
pub(super) const COMMITTED_TWICE: Needs =
    needs("term, commit, log (2×) | apply, request", |step| {
        let mut entries = newly_committed(step.before, step.after);
        let is_shared =
            entries.any(|(index, _)| step.cluster.committed.entries.contains_key(&index));
        let has_entries = step.after.log.as_ref().is_some_and(|log| log.terms.len() > 1);
        let is_retained =
            step.before.compared_up_to > 0 && step.before.last_known.log.is_some() && has_entries;
        let is_counted = step.losses.has_majorities && step.after.log.is_some();
        Some(
            is_shared
                || is_retained
                || is_counted
                || matches!(step.event, ObservedEvent::Applied(..)),
        )
    })
    .reading(&[(MESSAGE | TERM | COMMIT | LOG, always), (RPC_TERM | RPC_LOG, has_ack)]);
pub(super) const MEMBERS: Needs = needs("complete, leader, log, members", |step| {
    let has_members = !step.before.last_known.members.is_empty() && !step.after.members.is_empty();
    Some(step.cluster.is_complete && step.was_leader() && has_members && step.after.log.is_some())
})
.reading(&[(TERM | ROLE | COMMIT | LOG, may_lead)]);
pub(super) const COMMAND: Needs =
    needs("apply, request, index", |step| Some(matches!(step.event, ObservedEvent::Applied(..))));
pub(super) const READ: Needs = needs("read, answer, request, index", |step| {
    Some(
        matches!(step.event, ObservedEvent::Answered(id, _) if step.cluster.requests.reads.contains_key(id)),
    )
});
pub(super) const COMPLETE: Needs = needs("complete, receive", |step| {
    Some(step.cluster.is_complete && step.received()?.rpc.is_in_figure_2())
})
.reading(&[(MESSAGE | RPC_TERM, always)]);
pub(super) const OPTIONS: Needs = needs("options", |step| {
    let has_data = !step.cluster.line.used_options.is_empty()
        || step.is_same_term() && step.after.role.is_some();
    Some(step.cluster.options != TraceOptions::default() && has_data)
})
.reading(WHOLE_STEP);
pub(super) const TWO_STATES: Needs = needs("term, role (2×)", |step| {
    step.before
        .previous_line
        .term
        .and(step.before.previous_line.role)
        .and(step.term())
        .and(step.after.role)
        .map(|_| true)
})
.reading(WHOLE_STEP);
