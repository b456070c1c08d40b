//! The data that each rule needs from a trace line (a "step"). If no step in the trace has that
//! data, the rule is reported as unchecked rather than as passed. If only some of the steps
//! that the rule is about have it, the rule is reported as partly checked.

use super::knowledge::{ObservedStep, newly_committed};
use super::{applying, replication, requests, snapshots};
use crate::model::observation::{ObservedEvent, ObservedRpc};
use crate::model::options::TraceOptions;

/// The events and fields that a rule needs, and a predicate that tests whether a step has them.
#[derive(Debug)]
pub(super) struct Needs {
    pub(super) fields: &'static str,
    pub(super) are_met: fn(&ObservedStep) -> Option<bool>,
    /// Whether the rule is about this step, so that it goes unchecked if it lacks the data. This is
    /// always false for a rule that later steps can still check.
    pub(super) is_subject: fn(&ObservedStep) -> bool,
}

impl Needs {
    const fn at(self, is_subject: fn(&ObservedStep) -> bool) -> Self {
        Self { is_subject, ..self }
    }
}

const fn needs(fields: &'static str, are_met: fn(&ObservedStep) -> Option<bool>) -> Needs {
    Needs { fields, are_met, is_subject: |_| false }
}

fn receives_append(step: &ObservedStep) -> bool {
    step.received().is_some_and(|it| matches!(it.rpc, ObservedRpc::AppendEntries { .. }))
}

fn receives_snapshot(step: &ObservedStep) -> bool {
    step.received().is_some() && step.snapshot_request().is_some()
}

fn hears_leader(step: &ObservedStep) -> bool {
    step.received().is_some_and(|it| it.term.is_some()) && step.leader_request().is_some()
}

fn becomes_leader(step: &ObservedStep) -> bool {
    step.is_leader() && step.term().is_some() && !step.was_leader()
}

fn leader_commits(step: &ObservedStep) -> bool {
    leader_advances_commit(step) == Some(true)
}

/// Returns whether a leader's commit index advances.
fn leader_advances_commit(step: &ObservedStep) -> Option<bool> {
    Some(step.is_still_leader() && step.after.commit? > step.before.commit_in_term?)
}

pub(super) const TWO_TERMS: Needs =
    needs("term (2×)", |step| step.before.last_known.term.and(step.term()).map(|_| true));
pub(super) const MESSAGE_TERM: Needs = needs("receive, term, message.term", |step| {
    let message = step.received()?;
    message.term.and(step.term()).map(|_| !matches!(message.rpc, ObservedRpc::RequestVote { .. }))
});
pub(super) const STEP_DOWN: Needs = needs("receive, term, role, votedFor, message.term", |step| {
    step.received()?.term.and(step.before.last_known.term).and(step.term()).and(step.after.role)?;
    Some(step.after.voted_for.is_some())
});
pub(super) const TWO_VOTES: Needs = needs("term, votedFor (2×)", |step| {
    Some(
        step.is_same_term()
            && step.before.last_known.voted_for.is_some()
            && step.after.voted_for.is_some(),
    )
});
pub(super) const VOTE_REPLIES: Needs =
    needs("candidate, leader, receive RequestVoteReply", |step| {
        Some(
            step.is_leader()
                && !step.was_leader()
                && step.before.saw_term_start
                && step.cluster.reports_votes
                && !(step.lacks_votes() && step.may_have_unlogged_votes()),
        )
    })
    .at(becomes_leader);
pub(super) const LEADER: Needs =
    needs("leader, term", |step| step.term().map(|_| step.leader().is_some()));
pub(super) const APPEND_SENDER: Needs =
    needs("leader, receive AppendEntries, message.term", |step| {
        Some(hears_leader(step) && step.cluster.leaders.contains_key(&step.received()?.term?))
    });
pub(super) const APPEND_ROLE: Needs = needs("receive AppendEntries, term, role", |step| {
    step.term().and(step.after.role).map(|_| hears_leader(step))
});
pub(super) const TIMER_RESET: Needs = needs("receive, term, role, newTimeout", |step| {
    step.received()?
        .term
        .and(step.term())
        .and(step.before.previous_line.role)
        .and(step.after.role)?;
    Some(step.after.new_timeout.is_some())
});
pub(super) const TIMER: Needs = needs("time, role, newTimeout", |step| {
    step.cluster.line.time.and(step.before.timer).map(|_| true)
});
pub(super) const APPEND_LOG: Needs = needs(
    "receive AppendEntries, term, log, message.prevLogIndex, message.prevLogTerm, message.entries",
    replication::is_decidable,
)
.at(receives_append);
pub(super) const SNAPSHOT_LOG: Needs = needs(
    "receive InstallSnapshot, term, log, logFrom, message.lastIncludedIndex, message.lastIncludedTerm",
    snapshots::is_decidable,
).at(receives_snapshot);
pub(super) const CANDIDATE_LOG: Needs = needs(
    "candidate, log, message.lastLogIndex, message.lastLogTerm",
    requests::can_compare_vote_request,
);
pub(super) const LEADER_LOG: Needs =
    needs("leader, log, message.prevLogIndex, message.prevLogTerm", requests::can_compare_append)
        .at(receives_append);
pub(super) const LEADER_SNAPSHOT: Needs = needs(
    "leader, log, message.lastIncludedIndex, message.lastIncludedTerm",
    requests::can_compare_snapshot,
)
.at(receives_snapshot);
pub(super) const MATCH_INDEX: Needs =
    needs("receive AppendEntriesReply, log, message.matchIndex", |step| {
        let message = step.received()?;
        let ObservedRpc::AppendEntriesReply { match_index, success: true } = message.rpc else {
            return None;
        };
        step.after.log.as_ref()?.term_at(match_index?)?;
        Some(step.is_leader() && step.others.get(&message.from)?.previous_line.log.is_some())
    });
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
.at(receives_append);
pub(super) const REPLICAS: Needs =
    needs("leader, commit, receive AppendEntriesReply, message.matchIndex | log", |step| {
        let commit = step.after.commit.filter(|_| leader_advances_commit(step) == Some(true))?;
        let has_indexes =
            step.has_all_acks() && step.before.match_indexes.values().all(|it| *it != u64::MAX);
        Some(
            has_indexes
                || step.others.keys().any(|name| step.peer_has_entry(name, commit).is_some()),
        )
    })
    .at(leader_commits);
pub(super) const TWO_COMMITS: Needs = needs("commit (2×)", |step| {
    step.before.last_known.commit.and(step.after.commit).map(|_| true)
});
pub(super) const COMMIT_AND_LOG: Needs =
    needs("commit, log", |step| step.after.commit.map(|_| step.after.log.is_some()));
pub(super) const APPLIED: Needs = needs("applied, commit", |step| {
    step.after.applied.or(step.before.just_applied).and(step.after.commit).map(|_| true)
});
pub(super) const APPLY: Needs =
    needs("apply, index", applying::is_decidable).at(|step| step.applied_index().is_some());
pub(super) const LEADER_LOGS: Needs = needs("leader, term, log (2×)", |step| {
    Some(step.is_still_leader() && step.before.last_known.log.is_some() && step.after.log.is_some())
});
pub(super) const SHARED_ENTRY: Needs = needs("term, log (2×)", |step| {
    let log = step.after.log.as_ref()?;
    let is_known = |(index, term): (u64, u64)| {
        log.term_at(index - 1).is_some() && step.cluster.previous_terms.contains_key(&(index, term))
    };
    Some(step.change.new_entries(log).any(is_known))
});
pub(super) const RESTART_LOG: Needs = needs("restart, log (2×)", |step| {
    Some(step.is_restart() && step.before.last_known.log.is_some() && step.after.log.is_some())
})
.at(|step| step.is_restart() && step.before.last_known.term > Some(0));
pub(super) const NEXT_INDEX: Needs = needs("candidate, leader, log, nextIndex", |step| {
    Some(step.wins_election() && step.after.log.is_some() && !step.after.next_index.is_empty())
});
pub(super) const VOTE_REQUEST: Needs = needs(
    "receive RequestVote, votedFor, log, message.lastLogIndex, message.lastLogTerm",
    |step| {
        step.before.previous_line.log.as_ref()?.last()?;
        let (term, _) = step.before.vote_requests.get(step.after.voted_for.as_ref()?.as_ref()?)?;
        Some(term.is_some() && *term == step.term())
    },
);
pub(super) const LEADER_COMMIT_AND_LOG: Needs = needs("leader, term, commit, log", |step| {
    step.after.log.as_ref()?.term_at(step.after.commit?)?;
    leader_advances_commit(step)
})
.at(leader_commits);
pub(super) const LATER_LEADER: Needs = needs("commit, log, leader", |step| {
    let (log, term) =
        (step.after.log.as_ref().filter(|_| step.is_leader() && !step.was_leader())?, step.term()?);
    Some(step.cluster.committed.range(log.first..).any(|(_, entry)| entry.in_term < term))
});
pub(super) const COMMITTED_TWICE: Needs =
    needs("term, commit, log (2×) | apply, request", |step| {
        let mut entries = newly_committed(step.before, step.after);
        let is_shared = entries.any(|(index, _)| step.cluster.committed.contains_key(&index));
        let has_entries = step.after.log.as_ref().is_some_and(|log| log.terms.len() > 1);
        let is_retained =
            step.before.compared_up_to > 0 && step.before.last_known.log.is_some() && has_entries;
        Some(is_shared || is_retained || matches!(step.event, ObservedEvent::Applied(..)))
    });
pub(super) const MEMBERS: Needs = needs("complete, leader, log, members", |step| {
    let has_members = !step.before.last_known.members.is_empty() && !step.after.members.is_empty();
    Some(step.cluster.is_complete && step.was_leader() && has_members && step.after.log.is_some())
});
pub(super) const COMMAND: Needs =
    needs("apply, request, index", |step| Some(matches!(step.event, ObservedEvent::Applied(..))));
pub(super) const READ: Needs = needs("read, answer, request, index", |step| {
    Some(
        matches!(step.event, ObservedEvent::Answered(id, _) if step.cluster.requests.reads.contains_key(id)),
    )
});
pub(super) const COMPLETE: Needs = needs("complete, receive", |step| {
    Some(step.cluster.is_complete && step.received()?.rpc != ObservedRpc::Other)
});
pub(super) const OPTIONS: Needs = needs("options", |step| {
    let has_data = !step.cluster.line.used_options.is_empty()
        || step.is_same_term() && step.after.role.is_some();
    Some(step.cluster.options != TraceOptions::default() && has_data)
});
pub(super) const TWO_STATES: Needs = needs("term, role (2×)", |step| {
    step.before
        .previous_line
        .term
        .and(step.before.previous_line.role)
        .and(step.term())
        .and(step.after.role)
        .map(|_| true)
});
