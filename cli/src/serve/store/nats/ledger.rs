//! The format of the messages that store rooms in a JetStream stream, and the rule that decides
//! which messages take effect.
//!
//! Each room has its own subject. A message is a header line followed by a body:
//!
//! ```text
//! raft-workshop/2 entries 17
//! {"entry":{"number":5,...},"id":2}
//! ```
//!
//! Several hosts may write to a room at the same time, so not every message takes effect. Those
//! that do are said to *win*. The header gives the format, the kind of message and the message's
//! *base*. The base is the sequence number of the last winner that the writer had seen for the
//! room, or 0 for a new room. A message wins if no other message for the room has won since its
//! base. In effect, this is a compare-and-swap in which the readers do the comparison. Every host
//! reads the same stream in the same order, so all of them agree on the winners and ignore the
//! rest.
//!
//! JetStream's own features cannot do this job. A NATS 2.9 cluster checks
//! `Nats-Expected-Last-Subject-Sequence` before replication, so two concurrent writes can both
//! pass. If the losing message had a `Nats-Rollup` header, which deletes the subject's earlier
//! messages, it would then delete the winner.
//!
//! Instead of using rollups, hosts wait until a snapshot has won and then purge the messages before
//! it. A slow reader can therefore miss messages, but the next message that it sees for that room
//! is always a winning snapshot or a winning *end marker*, which records that the room was deleted.
//! For that reason, a snapshot or end marker also wins if its base is newer than the last winner
//! that the reader saw.
//!
//! Format 1 messages have no header line and always win. In that format, an empty message is an end
//! marker, a non-empty message with a `Nats-Rollup` header is a snapshot, and the remaining
//! messages hold log entries.

use std::collections::HashMap;
use std::fmt;

use room::StoreOp;

/// The current stream format.
pub const FORMAT: u64 = 3;

/// The start of a header line. It is not JSON, so a host that knows only format 1 fails to parse
/// the message instead of misreading it.
const MAGIC: &str = "raft-workshop/";

/// How long an end marker stays in the stream for the other hosts to read.
pub const END_MARKER_LIFETIME_MS: u64 = 120_000;

/// The age at which a live room's snapshot is rewritten, well before the stream would expire it.
const SNAPSHOT_LIFETIME_MS: u64 = 30 * 24 * 3_600_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// Log entries, one per line.
    Entries,
    /// The room's full state, which supersedes all earlier messages.
    Snapshot,
    /// The deletion of the room. It has no body.
    End,
}

impl Kind {
    fn name(self) -> &'static str {
        match self {
            Self::Entries => "entries",
            Self::Snapshot => "snapshot",
            Self::End => "end",
        }
    }
}

/// The content of one message.
#[derive(Clone, PartialEq, Eq)]
pub struct Change {
    pub kind: Kind,
    pub body: String,
}

/// Omits the body, which holds names and tokens.
impl fmt::Debug for Change {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        self.kind.fmt(f)
    }
}

impl Change {
    /// Packs one room's records into changes, combining entries as long as the body fits in
    /// `max_bytes`. A snapshot that exceeds this size is skipped, which is safe because the entries
    /// that it would replace remain in the stream.
    pub fn pack(records: &[&StoreOp], max_bytes: usize) -> Vec<Self> {
        let mut changes: Vec<Self> = Vec::new();
        for record in records {
            let (kind, body) = match record {
                StoreOp::Room { text, .. } if text.len() > max_bytes => continue,
                StoreOp::Room { text, .. } => (Kind::Snapshot, text.as_str()),
                StoreOp::Entry { text, .. } => (Kind::Entries, text.as_str()),
                StoreOp::Delete { .. } => (Kind::End, ""),
            };
            let last = changes.last_mut().filter(|last| last.kind == kind && kind == Kind::Entries);
            match last.filter(|last| last.body.len() + body.len() < max_bytes) {
                Some(last) => last.body.extend(["\n", body]),
                None => changes.push(Self { kind, body: body.to_owned() }),
            }
        }
        changes
    }

    /// Returns the message payload for this change.
    pub fn encode(&self, base: u64) -> String {
        format!("{MAGIC}{FORMAT} {} {base}\n{}", self.kind.name(), self.body)
    }

    /// Parses a payload into its change and its base. The base is `None` for a format 1 message.
    fn decode(payload: &[u8], is_rollup: bool) -> Option<(Self, Option<u64>)> {
        let text = str::from_utf8(payload).ok()?;
        let Some(rest) = text.strip_prefix(MAGIC) else {
            let kind = match text {
                "" => Kind::End,
                _ if is_rollup => Kind::Snapshot,
                _ => Kind::Entries,
            };
            return Some((Self { kind, body: text.to_owned() }, None));
        };
        let (header, body) = rest.split_once('\n')?;
        let [format, kind, base] = header.split(' ').collect::<Vec<_>>()[..] else { return None };
        let kind =
            [Kind::Entries, Kind::Snapshot, Kind::End].into_iter().find(|it| it.name() == kind)?;
        let change = Self { kind, body: body.to_owned() };
        (2..=FORMAT).contains(&format.parse().ok()?).then_some((change, Some(base.parse().ok()?)))
    }
}

/// A message read from the stream.
pub struct Message<'a> {
    pub sequence: u64,
    /// The Unix time in milliseconds at which the message was stored.
    pub at_ms: u64,
    pub code: &'a str,
    pub payload: &'a [u8],
    pub is_rollup: bool,
}

/// The effect of a message.
#[derive(PartialEq, Eq, Debug)]
pub enum Verdict {
    Won(Change),
    Lost,
    /// The message is malformed or in a newer format.
    Unreadable,
    /// The message's base is a winner that this reader never saw.
    Gap,
}

/// The last winning message of each room.
#[derive(Default)]
pub struct Ledger(HashMap<String, RoomHead>);

#[derive(Default)]
struct RoomHead {
    /// The sequence number of the last winner.
    sequence: u64,
    is_live: bool,
    /// The time of the last snapshot or end marker.
    snapshot_or_end_ms: u64,
    /// The sequence number below which the room's messages are obsolete. It is reset to `None`
    /// once a purge of those messages has been scheduled.
    purge_below: Option<u64>,
}

impl Ledger {
    /// Returns the base for the next write to a room.
    pub fn base(&self, code: &str) -> u64 {
        self.0.get(code).filter(|head| head.is_live).map_or(0, |head| head.sequence)
    }

    /// Decides the effect of the next message in the stream.
    pub fn process(&mut self, message: &Message) -> Verdict {
        let head = self.0.get(message.code);
        let (last, is_live) = head.map_or((0, false), |head| (head.sequence, head.is_live));
        let Some((change, base)) = Change::decode(message.payload, message.is_rollup) else {
            let head = self.0.entry(message.code.to_owned()).or_default();
            (head.sequence, head.is_live) = (message.sequence, true);
            return Verdict::Unreadable;
        };
        let wins = match (change.kind, base) {
            (Kind::Entries, Some(base)) if is_live && base > last => return Verdict::Gap,
            (Kind::Entries, base) => is_live && base.is_none_or(|base| base == last),
            (Kind::Snapshot, Some(0)) => !is_live,
            (Kind::Snapshot | Kind::End, base) => base.is_none_or(|base| base >= last),
        };
        if !wins {
            return Verdict::Lost;
        }
        let head = self.0.entry(message.code.to_owned()).or_default();
        head.sequence = message.sequence;
        if change.kind != Kind::Entries {
            head.is_live = change.kind == Kind::Snapshot;
            // Treat an earlier release's snapshot as expired, so that it is rewritten in the current format.
            let is_current = message.payload.starts_with(format!("{MAGIC}{FORMAT} ").as_bytes());
            head.snapshot_or_end_ms = if head.is_live && !is_current { 0 } else { message.at_ms };
            head.purge_below = (last > 0).then_some(message.sequence);
        }
        Verdict::Won(change)
    }

    /// Returns the live rooms whose snapshots should be rewritten, and restarts their timers.
    pub fn take_snapshots_due(&mut self, now_ms: u64) -> Vec<String> {
        let mut codes = Vec::new();
        for (code, head) in &mut self.0 {
            if head.is_live && now_ms >= head.snapshot_or_end_ms + SNAPSHOT_LIFETIME_MS {
                head.snapshot_or_end_ms = now_ms;
                codes.push(code.clone());
            }
        }
        codes
    }

    /// Returns the rooms that have obsolete messages. Each room comes with a sequence number, and
    /// its messages below that number should be purged. `position` is the sequence number of the
    /// last message read. A live room is purged only if `is_loaded` returns `true` for it, because
    /// the older messages of an unreadable room may be the only way to recover it.
    pub fn take_purges(
        &mut self,
        now_ms: u64,
        position: u64,
        is_loaded: impl Fn(&str) -> bool,
    ) -> Vec<(String, u64)> {
        let expired = self.0.extract_if(|_, head| {
            !head.is_live && now_ms >= head.snapshot_or_end_ms + END_MARKER_LIFETIME_MS
        });
        let mut purges: Vec<_> = expired.map(|(code, _)| (code, position + 1)).collect();
        for (code, head) in
            self.0.iter_mut().filter(|(code, head)| !head.is_live || is_loaded(code))
        {
            purges.extend(head.purge_below.take().map(|below| (code.clone(), below)));
        }
        purges
    }
}

#[cfg(test)]
mod tests {
    use super::Kind::{End, Entries, Snapshot};
    use super::*;

    const CODE: &str = "222222";

    /// One room's messages, each given as (sequence number, kind, base). Two hosts race at every
    /// step.
    const RACE: [(u64, Kind, u64); 11] = [
        (1, Snapshot, 0),
        (2, Snapshot, 0),
        (3, Entries, 1),
        (4, Snapshot, 1),
        (5, Entries, 3),
        (6, End, 3),
        (7, Snapshot, 5),
        (8, Entries, 5),
        (9, Entries, 7),
        (10, End, 9),
        (11, Snapshot, 9),
    ];

    fn process_payload(
        ledger: &mut Ledger,
        sequence: u64,
        payload: &str,
        is_rollup: bool,
    ) -> Verdict {
        let payload = payload.as_bytes();
        ledger.process(&Message { sequence, at_ms: 1_000, code: CODE, payload, is_rollup })
    }

    fn process(ledger: &mut Ledger, (sequence, kind, base): (u64, Kind, u64)) -> Verdict {
        process_payload(ledger, sequence, &Change { kind, body: String::new() }.encode(base), false)
    }

    fn winners(ledger: &mut Ledger, messages: &[(u64, Kind, u64)]) -> Vec<u64> {
        let won =
            messages.iter().filter(|message| matches!(process(ledger, **message), Verdict::Won(_)));
        won.map(|(sequence, ..)| *sequence).collect()
    }

    #[test]
    fn the_first_message_on_each_base_wins() {
        assert_eq!(winners(&mut Ledger::default(), &RACE), [1, 3, 5, 7, 9, 10]);
    }

    #[test]
    fn a_reader_that_misses_purged_messages_agrees_on_the_later_winners() {
        for read_before_purge in 0..=6 {
            let mut ledger = Ledger::default();
            winners(&mut ledger, &RACE[..read_before_purge]);
            assert_eq!(winners(&mut ledger, &RACE[6..]), [7, 9, 10], "{read_before_purge}");
        }
    }

    #[test]
    fn missing_entries_and_newer_formats_are_detected() {
        let mut ledger = Ledger::default();
        winners(&mut ledger, &RACE[..1]);
        assert_eq!(process(&mut ledger, (5, Entries, 3)), Verdict::Gap);
        let newer = format!("{MAGIC}{} entries 1\n{{}}", FORMAT + 1);
        assert_eq!(process_payload(&mut ledger, 6, &newer, false), Verdict::Unreadable);
    }

    #[test]
    fn superseded_messages_are_purged_unless_the_room_is_set_aside() {
        let mut ledger = Ledger::default();
        winners(&mut ledger, &RACE[..9]);
        assert_eq!(ledger.take_purges(1_000, 9, |_| false), []);
        assert_eq!(ledger.take_purges(1_000, 9, |_| true), [(CODE.to_owned(), 7)]);
        assert_eq!(ledger.take_purges(1_000, 9, |_| true), []);
    }

    #[test]
    fn an_ended_room_is_eventually_purged_completely() {
        let mut ledger = Ledger::default();
        winners(&mut ledger, &RACE);
        assert_eq!(ledger.take_purges(1_000, 11, |_| false), [(CODE.to_owned(), 10)]);
        let later = 1_000 + END_MARKER_LIFETIME_MS;
        assert_eq!(ledger.take_purges(later, 11, |_| false), [(CODE.to_owned(), 12)]);
        assert!(ledger.0.is_empty());
    }

    #[test]
    fn old_and_format_1_snapshots_are_rewritten() {
        let mut ledger = Ledger::default();
        process_payload(&mut ledger, 1, "{}", true);
        assert_eq!(ledger.take_snapshots_due(SNAPSHOT_LIFETIME_MS), [CODE]);
        process(&mut ledger, (2, Snapshot, 1));
        assert!(ledger.take_snapshots_due(SNAPSHOT_LIFETIME_MS).is_empty());
        assert_eq!(ledger.take_snapshots_due(SNAPSHOT_LIFETIME_MS + 1_000), [CODE]);
    }

    #[test]
    fn entries_share_a_message_while_they_fit() {
        let code = || CODE.to_owned();
        let entry = |text: &str| StoreOp::Entry { code: code(), number: 1, text: text.to_owned() };
        let room = |text: &str| StoreOp::Room { code: code(), text: text.to_owned() };
        let records =
            [entry("aaa"), entry("bbb"), entry("ccc"), room("d"), room("too long"), entry("e")];
        let changes = Change::pack(&records.iter().collect::<Vec<_>>(), 7);
        let changes: Vec<_> = changes.iter().map(|change| (&*change.body, change.kind)).collect();
        assert_eq!(
            changes,
            [("aaa\nbbb", Entries), ("ccc", Entries), ("d", Snapshot), ("e", Entries)]
        );
    }
}
