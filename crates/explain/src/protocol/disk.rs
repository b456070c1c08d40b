//! Explanations for disk writes and for the replies that wait for them (Figure 2).

use cluster::{DiskEvent, PendingWrite};
use raft::{BreakableRule, Rule, ServerId};
use text::{Texts, key};

use super::{commit, election};
use crate::context::narrator::Narrator;
use crate::context::reaction::Reaction;
use crate::explanation::Explanation;

/// Returns a phrase that names the data being written. The phrase fits a sentence such as "S1
/// persists ...".
pub(crate) fn describe(texts: &Texts, data: PendingWrite) -> String {
    match data {
        PendingWrite::Entries(first, last) => {
            let args = [
                ("first", first.into()),
                ("last", last.into()),
                ("count", (last + 1 - first).into()),
            ];
            texts.with(key!("disk-entries"), &args)
        }
        PendingWrite::Vote(candidate) => {
            texts.with(key!("disk-vote"), &[("candidate", candidate.into())])
        }
        PendingWrite::Term(term) => texts.with(key!("disk-term"), &[("term", term.into())]),
        PendingWrite::Removal => texts.get(key!("disk-removal")),
    }
}

/// Explains a disk event. If a disabled Raft rule played a part, the explanation names that rule.
pub(crate) fn explain_event(
    narrator: &Narrator<'_>,
    server: ServerId,
    disk_event: DiskEvent,
) -> Explanation {
    let line = match (narrator.lost_log(disk_event), disk_event) {
        (Some(violation), DiskEvent::Lost(lost)) => {
            let args = [("server", server.into()), ("what", describe(narrator.texts, lost).into())];
            narrator.explain_violations(
                Rule::Start,
                key!("behavior-loses-entries"),
                &args,
                vec![violation],
            )
        }
        _ => explain_write(narrator, server, disk_event),
    };
    line.about(server)
}

/// Returns whether the rule that makes this data survive a crash is enabled.
pub(crate) fn is_durable(narrator: &Narrator<'_>, data: PendingWrite) -> bool {
    !narrator.is_disabled(match data {
        PendingWrite::Vote(_) | PendingWrite::Term(_) => BreakableRule::PersistVote,
        PendingWrite::Entries(..) | PendingWrite::Removal => BreakableRule::PersistLog,
    })
}

/// Explains a disk event that violates no rule by itself.
fn explain_write(narrator: &Narrator<'_>, server: ServerId, disk_event: DiskEvent) -> Explanation {
    let texts = narrator.texts;
    let phase = if matches!(disk_event, DiskEvent::Wrote(_)) { "end" } else { "start" };
    let server = ("server", server.into());
    let format = |key, data| {
        texts.with(
            key,
            &[server.clone(), ("what", describe(texts, data).into()), ("phase", phase.into())],
        )
    };
    let (text, is_notable) = match disk_event {
        DiskEvent::WriteStarted { what: data, .. } | DiskEvent::Wrote(data)
            if !is_durable(narrator, data) =>
        {
            (format(key!("event-disk-not-durable"), data), false)
        }
        DiskEvent::WriteStarted { what: data, blocks_reply: true } => {
            (format(key!("event-disk-writes-first"), data), true)
        }
        DiskEvent::WriteStarted { what: data, blocks_reply: false } => {
            (format(key!("event-disk-writes"), data), false)
        }
        DiskEvent::Wrote(data) => (format(key!("event-disk-wrote"), data), false),
        DiskEvent::Failed => (texts.with(key!("event-disk-failed"), &[server]), true),
        DiskEvent::Lost(data) => (format(key!("event-disk-lost"), data), true),
    };
    Explanation { is_notable, ..Explanation::new(text) }
}

/// Explains a completed write and the work that was waiting for it, such as a leader's commit.
pub(crate) fn write_completed(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    data: PendingWrite,
) -> Vec<Explanation> {
    let write_line = explain_write(narrator, reaction.server, DiskEvent::Wrote(data));
    let won = reaction
        .effects
        .won
        .as_ref()
        .map(|(term, _)| election::won_alone(narrator, reaction, *term));
    let consequences = won
        .unwrap_or_else(|| commit::leader_commit(narrator, reaction, None).into_iter().collect());
    [write_line].into_iter().chain(consequences).collect()
}
