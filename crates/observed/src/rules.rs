//! The rules of the paper, as far as a trace can break them: one function each, which says what is wrong.

use std::mem::discriminant;

use text::{Key, key};

use crate::beyond::option_is_on;
use crate::knowledge::{ObservedStep, newly_committed};
use crate::observation::{ObservedEvent, ObservedRole, ObservedRpc, Place};
use crate::options::TraceOption;
use crate::reason::TraceReason;

/// A rule of Raft.
#[derive(Debug)]
pub struct RaftRule {
    /// Its name for machines.
    pub name: &'static str,
    /// Where it stands in the paper.
    pub section: &'static str,
    /// The lesson about it.
    pub lesson: &'static str,
    /// The key of the sentence that states the rule.
    pub says: Key,
    /// Checks a step, and returns the reason if it breaks the rule.
    pub(crate) broken_by: fn(&ObservedStep) -> Option<TraceReason>,
}

const fn rule(
    name: &'static str,
    section: &'static str,
    lesson: &'static str,
    says: Key,
    broken_by: fn(&ObservedStep) -> Option<TraceReason>,
) -> RaftRule {
    RaftRule { name, section, lesson, says, broken_by }
}

/// The rules that are named only where no other one says more.
pub(crate) const ANY_OPTION: &str = "option-is-on";
pub(crate) const ANY_ACTION: &str = "figure-2";

/// All of them, in the order of the paper; those about all of Figure 2 come last.
pub static RULES: [RaftRule; 28] = [
    rule(
        "term-never-falls",
        "§5.1",
        "terms",
        key!("trace-rule-term-never-falls"),
        term_never_falls,
    ),
    rule(
        "newer-term-is-taken",
        "§5.1",
        "terms",
        key!("trace-rule-newer-term-is-taken"),
        newer_term_is_taken,
    ),
    rule(
        "step-down-on-newer-term",
        "§5.1",
        "deposed",
        key!("trace-rule-step-down-on-newer-term"),
        step_down_on_newer_term,
    ),
    rule("vote-once", "§5.2", "restart", key!("trace-rule-vote-once"), vote_once),
    rule("majority-elects", "§5.2", "quorums", key!("trace-rule-majority-elects"), majority_elects),
    rule(
        "election-safety",
        "§5.2",
        "election-safety",
        key!("trace-rule-election-safety"),
        election_safety,
    ),
    rule("timer-restarts", "§5.2", "candidate", key!("trace-rule-timer-restarts"), timer_restarts),
    rule(
        "timer-runs-out",
        "§5.2",
        "leader-fails",
        key!("trace-rule-timer-runs-out"),
        timer_runs_out,
    ),
    rule(
        "append-entries",
        "§5.3",
        "log-matching",
        key!("trace-rule-append-entries"),
        append_entries,
    ),
    rule(
        "consistency-check",
        "§5.3",
        "log-matching",
        key!("trace-rule-consistency-check"),
        consistency_check,
    ),
    rule(
        "follower-commit",
        "§5.3",
        "log-matching",
        key!("trace-rule-follower-commit"),
        follower_commit,
    ),
    rule(
        "majority-commits",
        "§5.3",
        "quorums",
        key!("trace-rule-majority-commits"),
        majority_commits,
    ),
    rule(
        "commit-never-falls",
        "§5.3",
        "state-machine-safety",
        key!("trace-rule-commit-never-falls"),
        commit_never_falls,
    ),
    rule(
        "commit-within-log",
        "§5.3",
        "state-machine-safety",
        key!("trace-rule-commit-within-log"),
        commit_within_log,
    ),
    rule(
        "apply-committed",
        "§5.3",
        "state-machine-safety",
        key!("trace-rule-apply-committed"),
        apply_committed,
    ),
    rule(
        "leader-append-only",
        "§5.3",
        "leader-append-only",
        key!("trace-rule-leader-append-only"),
        leader_append_only,
    ),
    rule("log-matching", "§5.3", "log-matching", key!("trace-rule-log-matching"), log_matching),
    rule("next-index", "§5.3", "back-up", key!("trace-rule-next-index"), next_index),
    rule(
        "up-to-date-vote",
        "§5.4.1",
        "leader-completeness",
        key!("trace-rule-up-to-date-vote"),
        up_to_date_vote,
    ),
    rule(
        "current-term-commit",
        "§5.4.2",
        "old-term",
        key!("trace-rule-current-term-commit"),
        current_term_commit,
    ),
    rule(
        "leader-completeness",
        "§5.4.3",
        "leader-completeness",
        key!("trace-rule-leader-completeness"),
        leader_completeness,
    ),
    rule(
        "state-machine-safety",
        "§5.4.3",
        "state-machine-safety",
        key!("trace-rule-state-machine-safety"),
        state_machine_safety,
    ),
    rule("members-change", "§6", "members", key!("trace-rule-members-change"), members_change),
    rule("exactly-once", "§8", "exactly-once", key!("trace-rule-exactly-once"), exactly_once),
    rule("linearizability", "§8", "reads", key!("trace-rule-linearizability"), linearizability),
    rule(
        "message-was-sent",
        "§2",
        "byzantine",
        key!("trace-rule-message-was-sent"),
        message_was_sent,
    ),
    rule(ANY_OPTION, "§5", "your-sheet", key!("trace-rule-option-is-on"), option_is_on),
    rule(ANY_ACTION, "§5", "your-sheet", key!("trace-rule-figure-2"), |step| {
        step.unexplained.clone()
    }),
];

/// Terms increase, also across a crash (Figure 2: currentTerm is persistent).
fn term_never_falls(step: &ObservedStep) -> Option<TraceReason> {
    let (before, after) = (step.before.last.term?, step.after.term?);
    (after < before).then(|| {
        TraceReason::new(key!("trace-term-falls")).with("before", before).with("after", after)
    })
}

/// A server adopts any newer term it receives. `RequestVote` may be ignored near a leader (§6).
fn newer_term_is_taken(step: &ObservedStep) -> Option<TraceReason> {
    let message =
        step.received().filter(|it| !matches!(it.rpc, ObservedRpc::RequestVote { .. }))?;
    let (received, after) = (message.term?, step.after.term?);
    (after < received).then(|| {
        TraceReason::new(key!("trace-term-ignored")).with("told", received).with("after", after)
    })
}

/// A newer term makes a follower of everybody.
fn step_down_on_newer_term(step: &ObservedStep) -> Option<TraceReason> {
    let (received, before) = (step.received()?.term?, step.before.last.term?);
    let stays = step.after.role.is_some_and(|role| role != ObservedRole::Follower);
    // Whoever has voted for itself has come into this term on its own.
    let voted_for = step.after.voted_for.as_ref()?.as_deref();
    let is_taken =
        received > before && step.term() == Some(received) && voted_for != Some(step.server);
    (stays && is_taken).then(|| TraceReason::new(key!("trace-stays")).with("told", received))
}

/// One vote a term, also across a crash (Figure 2: votedFor is persistent).
fn vote_once(step: &ObservedStep) -> Option<TraceReason> {
    let before = step.before.last.voted_for.as_ref()?.as_ref()?;
    let after = step.after.voted_for.as_ref()?;
    if !step.is_in_its_term() || after.as_ref() == Some(before) {
        return None;
    }
    let term = step.term()?;
    let reason = match after {
        Some(after) => TraceReason::new(key!("trace-votes-twice")).with("after", after.as_str()),
        None => TraceReason::new(key!("trace-forgets-vote")),
    };
    Some(reason.with("before", before.as_str()).with("term", term))
}

/// A majority of the votes makes a leader.
fn majority_elects(step: &ObservedStep) -> Option<TraceReason> {
    let votes = &step.before.votes;
    // Whoever has led the term before is no winner either, and breaks another rule.
    let term = step.term()?;
    let is_elected = step.leads()
        && !step.led()
        && step.before.is_term_whole
        && step_down_on_newer_term(step).is_none();
    let lacks = is_elected && step.common.tells_votes && !step.is_majority(votes.iter());
    lacks.then(|| {
        let voters: Vec<&str> =
            [step.server].into_iter().chain(votes.iter().map(String::as_str)).collect();
        TraceReason::new(key!("trace-no-majority"))
            .with("term", term)
            .with("voters", voters.join(", "))
    })
}

/// At most one leader a term (Figure 3).
fn election_safety(step: &ObservedStep) -> Option<TraceReason> {
    let term = step.term().filter(|_| step.leads())?;
    let other = step.common.leaders.get(&term).filter(|other| *other != step.server)?;
    Some(
        TraceReason::new(key!("trace-two-leaders"))
            .with("term", term)
            .with("other", other.as_str()),
    )
}

/// Of all messages only those of the leader restart the election timer, and a call that gets the vote (Figure 2). Whoever
/// changes its role may begin anew, and etcd does with each term.
fn timer_restarts(step: &ObservedStep) -> Option<TraceReason> {
    let message = step.received().filter(|_| step.after.new_timeout.is_some() && !step.leads())?;
    let is_current = message.term? == step.term()?;
    let has_cause = match message.rpc {
        ObservedRpc::AppendEntries { .. } => is_current,
        ObservedRpc::RequestVote { .. } => {
            is_current && step.after.voted_for.as_ref()?.as_ref() == Some(&message.from)
        }
        ObservedRpc::RequestVoteReply { .. } | ObservedRpc::AppendEntriesReply { .. } => false,
        ObservedRpc::Other => true,
    };
    let begins_anew = step.before.now.role? != step.after.role?
        || !step.is_in_its_term() && step.common.options.has(TraceOption::Etcd);
    (!has_cause && !begins_anew).then(|| {
        TraceReason::new(key!("trace-timer-restarted")).with("from", message.from.as_str())
    })
}

/// When the election timeout elapses, a new election starts (Figure 2).
fn timer_runs_out(step: &ObservedStep) -> Option<TraceReason> {
    // Others may tell of these, long after the server has stopped.
    let is_own = !matches!(step.event, ObservedEvent::Lost(_) | ObservedEvent::Crashed);
    let (waited, timeout) =
        step.before.overdue(step.common.line.time).filter(|_| is_own && !step.is_outsider())?;
    let rounded = |span: f64| ((span * 1e3).round() / 1e3).to_string();
    let reason = TraceReason::new(key!("trace-timer-overdue"));
    Some(reason.with("waited", rounded(waited)).with("timeout", rounded(timeout)))
}

/// nextIndex is "reinitialized after election" to the leader's last index + 1 (Figure 2), before or after a no-op.
fn next_index(step: &ObservedStep) -> Option<TraceReason> {
    let log = step.after.log.as_ref().filter(|_| step.wins())?;
    let has_no_op = log.last().is_none_or(|last| Some(last.term) == step.term());
    let behind = log.last_index() + 1;
    let right = behind - u64::from(has_no_op)..=behind;
    let (other, reported) = step.after.next_index.iter().find(|(_, next)| !right.contains(next))?;
    let reason = TraceReason::new(key!("trace-next-index-kept")).with("other", other.as_str());
    Some(reason.with("told", *reported).with("expected", behind))
}

/// The log after an AppendEntries is the one that Figure 2 leads to, or, where the server took no notice, the one
/// before.
fn append_entries(step: &ObservedStep) -> Option<TraceReason> {
    let message = step.received()?;
    let (before, after) = (step.before.now.log.as_ref()?, step.after.log.as_ref()?);
    let is_old = message.term? < step.term()?;
    if before.first != after.first || after == before {
        return None;
    }
    let expected = before.appended(&message.rpc)?;
    if !is_old && **after == expected {
        return None;
    }
    let reason = if is_old {
        TraceReason::new(key!("trace-obeys-old"))
    } else {
        let first = after.first_lost(&expected).or_else(|| expected.first_lost(after))?;
        TraceReason::new(key!("trace-log")).with("entry", first)
    };
    Some(reason.with("from", message.from.as_str()))
}

/// A follower that accepts an `AppendEntries` has the leader's log up to the message's last entry.
/// This holds as long as both stay in the message's term.
fn consistency_check(step: &ObservedStep) -> Option<TraceReason> {
    let message = step.received()?;
    let ObservedRpc::AppendEntriesReply { success: true, match_index: Some(index) } = message.rpc
    else {
        return None;
    };
    let follower = &step.others.get(&message.from)?.now;
    let is_of_now = message.term.is_some() && [step.term(), follower.term] == [message.term; 2];
    let (own, theirs) = (step.after.log.as_ref()?, follower.log.as_ref()?);
    let term = own.term_at(index).filter(|_| is_of_now && step.leads())?;
    // A snapshot may hold it.
    (index >= theirs.first && theirs.term_at(index) != Some(term)).then(|| {
        let from = TraceReason::new(key!("trace-accepts-all")).with("from", message.from.as_str());
        from.with("entry", index)
    })
}

/// A follower commits what the leader has committed, as far as the message has compared the logs.
fn follower_commit(step: &ObservedStep) -> Option<TraceReason> {
    let ObservedRpc::AppendEntries {
        prev: Some(prev),
        entries: Some(entries),
        commit: Some(commit),
    } = &step.received()?.rpc
    else {
        return None;
    };
    let (before, after) = (step.before.now.commit?, step.after.commit?);
    let compared = prev.index + entries.len() as u64;
    (after > before.max(compared.min(*commit))).then(|| {
        TraceReason::new(key!("trace-commits-unseen"))
            .with("after", after)
            .with("commit", *commit)
            .with("compared", compared)
    })
}

/// A leader commits what a majority holds.
fn majority_commits(step: &ObservedStep) -> Option<TraceReason> {
    let commit = step.after.commit.filter(|_| step.led() && step.leads())?;
    let rises = commit > step.before.commit_in_term? && step.before.is_term_whole;
    let holders = step.before.matches.iter().filter(|(_, index)| **index >= commit);
    let lacks = step.common.tells_matches && !step.is_majority(holders.map(|(name, _)| name));
    (rises && lacks).then(|| TraceReason::new(key!("trace-commits-alone")).with("entry", commit))
}

/// Nothing committed is taken back (Figure 2: commitIndex "increases monotonically").
fn commit_never_falls(step: &ObservedStep) -> Option<TraceReason> {
    let (before, after) = (step.before.last.commit?, step.after.commit?);
    (after < before).then(|| {
        TraceReason::new(key!("trace-commit-falls")).with("before", before).with("after", after)
    })
}

/// Only what is in the log is committed.
fn commit_within_log(step: &ObservedStep) -> Option<TraceReason> {
    let (commit, last) = (step.after.commit?, step.after.log.as_ref()?.last_index());
    (commit > last).then(|| {
        TraceReason::new(key!("trace-commit-beyond")).with("commit", commit).with("last", last)
    })
}

/// Only what is committed is applied.
fn apply_committed(step: &ObservedStep) -> Option<TraceReason> {
    let (applied, commit) = (step.after.applied?, step.after.commit?);
    (applied > commit).then(|| {
        TraceReason::new(key!("trace-applies-early"))
            .with("applied", applied)
            .with("commit", commit)
    })
}

/// A leader never overwrites or deletes entries in its log (Figure 3).
fn leader_append_only(step: &ObservedStep) -> Option<TraceReason> {
    let (before, after) = (step.before.last.log.as_ref()?, step.after.log.as_ref()?);
    let cut_off = Some(after.last_index() + 1).filter(|next| *next <= before.last_index());
    let lost = step.change.lost.or(cut_off).filter(|_| step.led() && step.leads())?;
    Some(TraceReason::new(key!("trace-leader-removes")).with("entry", lost))
}

/// Two logs that have an entry with the same index and term are equal up to it (Figure 3).
fn log_matching(step: &ObservedStep) -> Option<TraceReason> {
    let log = step.after.log.as_ref()?;
    step.change.new_entries(log).find_map(|(index, term)| {
        let own = log.term_at(index - 1)?;
        let other = *step.common.before.get(&(index, term))?;
        (own != other).then(|| {
            let entry = TraceReason::new(key!("trace-logs-differ")).with("entry", index);
            entry.with("term", term).with("own", own).with("other", other)
        })
    })
}

/// No vote for a candidate whose log is behind.
fn up_to_date_vote(step: &ObservedStep) -> Option<TraceReason> {
    let candidate = step.after.voted_for.as_ref()?.as_ref()?;
    let now = &step.before.now;
    let is_new = now.term.is_some() && now.term < step.term()
        || now.voted_for.as_ref().is_some_and(|before| before.as_ref() != Some(candidate));
    let (term, theirs) = step.before.calls.get(candidate)?;
    let own = now.log.as_ref()?.last()?;
    let is_behind = is_new && Some(*term) == step.term() && *theirs < own;
    is_behind.then(|| {
        let vote = TraceReason::new(key!("trace-vote-behind")).with("other", candidate.as_str());
        let theirs = vote.with("theirs", theirs.term).with("place", theirs.index);
        theirs.with("own", own.term).with("last", own.index)
    })
}

/// By counting, a leader commits only entries of its own term.
fn current_term_commit(step: &ObservedStep) -> Option<TraceReason> {
    let commit = step.after.commit.filter(|_| step.led() && step.leads())?;
    let (entry, term) = (step.after.log.as_ref()?.term_at(commit)?, step.term()?);
    let is_old = commit > step.before.commit_in_term? && entry < term;
    is_old.then(|| {
        let reason = TraceReason::new(key!("trace-commits-old")).with("term", term);
        reason.with("entry", commit).with("own", entry)
    })
}

/// Committed entries are in the logs of all later leaders (Figure 3).
fn leader_completeness(step: &ObservedStep) -> Option<TraceReason> {
    let (log, term) = (step.after.log.as_ref()?, step.term()?);
    if !step.leads() || step.led() {
        return None;
    }
    let earlier = step.common.committed.range(log.first..).filter(|(_, it)| it.in_term < term);
    let mut lost = earlier.filter(|(index, it)| log.term_at(**index) != Some(it.term));
    let (index, entry) = lost.next()?;
    let reason = TraceReason::new(key!("trace-leads-without")).with("other", entry.by.as_str());
    Some(reason.with("term", term).with("own", entry.term).with("entry", *index))
}

/// Nobody commits another entry at the same place, and nobody loses a committed one (Figure 3).
fn state_machine_safety(step: &ObservedStep) -> Option<TraceReason> {
    // What it has committed since it last told its log may be what has replaced the lost entry.
    let is_short =
        step.after.log.as_ref().is_some_and(|log| log.last_index() < step.before.committed);
    let committed = if is_short { step.before.committed } else { step.before.compared };
    if let Some(lost) = step.change.lost.filter(|lost| *lost <= committed) {
        return Some(TraceReason::new(key!("trace-loses-committed")).with("entry", lost));
    }
    if let ObservedEvent::Applied(request, index) = step.event
        && let Some(other) = step.common.requests.commands.get(index).filter(|it| *it != request)
    {
        let reason = TraceReason::new(key!("trace-applies-another")).with("entry", *index);
        return Some(reason.with("request", request.as_str()).with("other", other.as_str()));
    }
    newly_committed(step.before, step.after).find_map(|(index, term)| {
        let other = step.common.committed.get(&index).filter(|other| other.term != term)?;
        let reason = TraceReason::new(key!("trace-commits-another")).with("entry", index);
        Some(reason.with("own", term).with("other", other.by.as_str()).with("term", other.term))
    })
}

/// Without joint consensus a leader's entry changes one member, and only after one of its own term is committed
/// (dissertation §4.1, as repaired in 2015).
fn members_change(step: &ObservedStep) -> Option<TraceReason> {
    let ([before], [after]) = (&step.before.last.members[..], &step.after.members[..]) else {
        return None;
    };
    let log = step
        .after
        .log
        .as_ref()
        .filter(|_| step.common.is_complete && step.led() && step.leads())?;
    step.change.new_entries(log).next()?;
    let key = match before.symmetric_difference(after).count() {
        0 => return None,
        1 if log.has(Place::of(step.term(), step.after.commit)?) && step.after.commit > Some(0) => {
            return None;
        }
        1 => key!("trace-changes-early"),
        _ => key!("trace-changes-several"),
    };
    Some(TraceReason::new(key))
}

/// A command takes effect at one place of the log, however often it stands there.
fn exactly_once(step: &ObservedStep) -> Option<TraceReason> {
    let ObservedEvent::Applied(request, index) = step.event else {
        return None;
    };
    let first = step.common.requests.indexes.get(request).filter(|first| *first != index)?;
    let reason = TraceReason::new(key!("trace-applies-twice")).with("request", request.as_str());
    Some(reason.with("entry", *index).with("other", *first))
}

/// A read sees all that any client had been told before it came.
fn linearizability(step: &ObservedStep) -> Option<TraceReason> {
    let ObservedEvent::Answered(request, index) = step.event else {
        return None;
    };
    let least = step.common.requests.reads.get(request).filter(|least| *least > index)?;
    let reason = TraceReason::new(key!("trace-reads-stale")).with("request", request.as_str());
    Some(reason.with("entry", *index).with("other", *least))
}

/// The network loses, delays and repeats messages, but makes none up. It takes a complete trace to see that: by the
/// lines that send such messages, or else by the state of the sender.
fn message_was_sent(step: &ObservedStep) -> Option<TraceReason> {
    let message = step.event.message().filter(|it| it.rpc != ObservedRpc::Other)?;
    if !step.common.is_complete {
        return None;
    }
    let was_sent = if let Some(sent) = step.common.sent.get(&discriminant(&message.rpc)) {
        sent.contains(&message.digest())
    } else {
        let sender = &step.others.get(&message.from)?.now;
        let (term, own) = (message.term?, sender.term?);
        let grants = message.rpc == ObservedRpc::RequestVoteReply { granted: true };
        let has_voted = sender.voted_for.as_ref().is_none_or(|it| it.as_ref() == Some(&message.to));
        term < own || term == own && (has_voted || !grants)
    };
    (!was_sent)
        .then(|| TraceReason::new(key!("trace-never-sent")).with("from", message.from.as_str()))
}
