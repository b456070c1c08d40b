//! The sequence diagram's captions for rejections and disk events.

use cluster::{DiskEvent, Envelope};
use raft::{Reason, ServerId};
use text::{Texts, key};

use crate::protocol::disk::describe;

/// Returns the reason for a rejection as a caption for the sequence diagram.
pub(super) fn rejection(
    texts: &Texts,
    server: ServerId,
    envelope: &Envelope,
    reason: Reason,
) -> String {
    let from = ("from", envelope.from.into());
    match reason {
        Reason::StaleTerm { theirs, ours } => {
            let terms = [from, ("theirs", theirs.into()), ("ours", ours.into())];
            // A pre-vote asks about a term that has not begun yet. If the receiver is already in
            // that term, the message is stale even though the two terms are equal.
            let key = match (envelope.message.kind().is_reply(), theirs == ours) {
                (true, true) => key!("caption-late-pre-vote"),
                (true, false) => key!("caption-late-term"),
                (false, true) => key!("caption-rejects-begun"),
                (false, false) => key!("caption-rejects-stale"),
            };
            texts.with(key, &terms)
        }
        Reason::AlreadyVoted(other) if other == server => {
            texts.with(key!("caption-rejects-campaigns"), &[from])
        }
        Reason::AlreadyVoted(other) => {
            texts.with(key!("caption-rejects-voted"), &[from, ("other", other.into())])
        }
        Reason::LogBehind { .. } => texts.with(key!("caption-rejects-behind"), &[from]),
        Reason::PrevEntryMissing { prev, .. } => {
            texts.with(key!("caption-rejects-gap"), &[from, ("index", prev.index.into())])
        }
        Reason::PrevEntryConflicts { prev, .. } => {
            texts.with(key!("caption-rejects-conflict"), &[from, ("index", prev.index.into())])
        }
        Reason::NotCandidate => texts.with(key!("caption-late-election"), &[from]),
        Reason::NotLeader => texts.with(key!("caption-late-leadership"), &[from]),
        Reason::AlreadyMatched(index) => {
            texts.with(key!("caption-late-match"), &[from, ("match", index.into())])
        }
        Reason::AlreadyBackedUp(_) => texts.with(key!("caption-outdated-rejection"), &[from]),
        Reason::ReceiverIsLeader => texts.with(key!("caption-leads-itself"), &[from]),
        Reason::LeaderAlive(leader) => {
            texts.with(key!("caption-leader-alive"), &[from, ("leader", leader.into())])
        }
        Reason::StaleRequest => texts.with(key!("caption-stale-request"), &[from]),
        Reason::LeaseMayHold => texts.with(key!("caption-lease-may-hold"), &[from]),
        Reason::NotAVoter => texts.with(key!("caption-not-a-voter"), &[from]),
        Reason::ChunkMissing { received } => {
            texts.with(key!("caption-chunk-missing"), &[from, ("received", received.into())])
        }
        Reason::OtherSnapshot(_) => texts.with(key!("caption-late-snapshot"), &[from]),
        Reason::NoSuchRead(_) => texts.with(key!("caption-late-read"), &[from]),
    }
}

/// Returns the caption for a disk event.
pub(super) fn disk(texts: &Texts, disk_event: DiskEvent) -> Option<String> {
    let format = |key, it| texts.with(key, &[("what", describe(texts, it).into())]);
    Some(match disk_event {
        DiskEvent::WriteStarted { what: data, blocks_reply: true } => {
            format(key!("caption-writes-first"), data)
        }
        DiskEvent::WriteStarted { blocks_reply: false, .. } => return None,
        DiskEvent::Wrote(data) => format(key!("caption-wrote"), data),
        DiskEvent::Failed => texts.get(key!("caption-write-failed")),
        DiskEvent::Lost(data) => format(key!("caption-lost-unwritten"), data),
    })
}
