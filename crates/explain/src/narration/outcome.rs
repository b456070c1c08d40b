//! Chooses the sentence about an outcome from the explanations of its step.

use cluster::history::RecordedStep;
use cluster::{ClientEvent, DiskEvent, EventKind, ReadEvent, ServerEvent};
use diagnosis::{Milestone, Outcome, OutcomeKind};
use raft::Rule;
use text::{Texts, key};

use crate::context::narrator::Narrator;
use crate::explanation::{Explanation, headline_only};
use crate::format::join_sentences;
use crate::protocol::step::{explain, explain_step_with_state};
use crate::protocol::{disk, rejection};

/// Returns the sentence for an outcome. Its subject is plural if several servers share it.
pub(super) fn outcome_line(texts: &Texts, outcome: &Outcome) -> Option<Explanation> {
    let RecordedStep { before, events, .. } = &*outcome.step;
    let lines =
        explain(Narrator { group: Some(outcome), ..Narrator::new(texts, Some(before)) }, events);
    let rules: &[Rule] = match outcome.kind {
        OutcomeKind::Rejected(reason) => &[rejection::rule(reason), Rule::StickToLeader],
        OutcomeKind::Voted => &[Rule::GrantVote],
        OutcomeKind::Appended(..) => &[Rule::AppendEntries],
        OutcomeKind::LearnedCommit(..) => &[Rule::FollowCommitIndex],
        OutcomeKind::SkippedDuplicate(_) => &[Rule::Deduplicate],
        OutcomeKind::Replicated(_) => &[Rule::CountReplica, Rule::TransferLeadership],
        OutcomeKind::ReadDelayed => &[Rule::ReadIndex],
        _ => &[Rule::ClientRequest, Rule::TimeoutNow, Rule::ReadIndex],
    };
    // Prefer explanations that are about a server. The others can be off topic: for example, the
    // remark that a forced split vote has ended is about the previous term.
    let server_lines = || lines.iter().filter(|line| line.server.is_some());
    (server_lines().rfind(|line| line.rule.is_some_and(|rule| rules.contains(&rule))))
        .or_else(|| server_lines().find(|line| !line.violated_rules.is_empty()))
        .or_else(|| server_lines().find(|line| line.is_notable && line.rule.is_some()))
        .or(lines.first())
        .cloned()
        .map(|line| with_disk_wait(texts, outcome, line.shortened()))
}

/// Replaces the reason for one follower's append if its reply has to wait for the disk.
fn with_disk_wait(texts: &Texts, outcome: &Outcome, line: Explanation) -> Explanation {
    let is_append = matches!(outcome.kind, OutcomeKind::Appended(..)) && outcome.steps == 1;
    let narrator = Narrator::new(texts, Some(&outcome.step.before));
    let waits = outcome.step.events.iter().any(|event| match event.kind {
        EventKind::Server(ServerEvent::Disk(
            _,
            DiskEvent::WriteStarted { what, blocks_reply: answers },
        )) => answers && disk::is_durable(&narrator, what),
        _ => false,
    });
    if !(is_append && waits && line.violated_rules.is_empty()) {
        return line;
    }
    let wait = texts.get(key!("narration-waits-for-disk"));
    Explanation { text: join_sentences(texts, headline_only(line.text), wait), ..line }
}

/// Returns the sentence about the redirect of a write or read, if the leader then accepts it.
pub(super) fn redirect_line(texts: &Texts, step: &RecordedStep) -> Option<Explanation> {
    let is_request = matches!(
        step.events.first()?.kind,
        EventKind::Client(
            ClientEvent::Requested(..)
                | ClientEvent::Retried(..)
                | ClientEvent::Read(_, _, ReadEvent::Requested(_))
        )
    );
    if !is_request {
        return None;
    }
    let lines = explain_step_with_state(texts, &step.before, &step.events);
    let is_accepted =
        lines.iter().any(|line| matches!(line.rule, Some(Rule::ClientRequest | Rule::ReadIndex)));
    lines.into_iter().find(|line| is_accepted && line.rule == Some(Rule::RedirectClient))
}

/// Returns the sentence for a step in which the user intervened.
pub(super) fn intervention_line(
    texts: &Texts,
    step: &RecordedStep,
    kind: Milestone,
) -> Option<Explanation> {
    let failed_write = step.events.iter().find_map(|event| match event.kind {
        EventKind::Server(ServerEvent::Disk(server, DiskEvent::Failed)) => Some(server),
        _ => None,
    });
    if let Some(server) = failed_write {
        return Some(disk::explain_event(&Narrator::new(texts, None), server, DiskEvent::Failed));
    }
    let lines = explain_step_with_state(texts, &step.before, &step.events);
    if let Some(violation) =
        lines.iter().find(|line| line.server.is_some() && !line.violated_rules.is_empty())
    {
        return Some(violation.clone());
    }
    if kind == Milestone::LeaderDown {
        let leader = [("server", step.before.leader()?.into())];
        let mut events = step.events.iter();
        let has_pending_write = events
            .any(|event| matches!(event.kind, EventKind::Client(ClientEvent::Unanswered(..))));
        let key = if has_pending_write {
            key!("narration-write-in-doubt")
        } else {
            key!("narration-leader-down")
        };
        return Some(Explanation::new(texts.with(key, &leader)));
    }
    // What the leader does about a membership change says more than the request for it.
    let rules = [Rule::CatchUp, Rule::ChangeMembers, Rule::ChangeOneServer];
    let change = lines.iter().rfind(|line| line.rule.is_some_and(|rule| rules.contains(&rule)));
    change.or(lines.first()).cloned().map(Explanation::shortened)
}
