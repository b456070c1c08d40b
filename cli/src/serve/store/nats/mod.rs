//! A room store that several hosts can share. It is a single NATS JetStream stream, which every
//! host reads and appends to.
//!
//! A host writes optimistically, then reads the stream up to its own message to learn whether that
//! message *won*, meaning that no other host wrote to the room first. The exact rule is in
//! [`ledger`]. The host acknowledges an action only after the message that records it has won.
//!
//! Hosts fetch messages by sequence number from the stream's leader rather than through a consumer,
//! because a consumer can stop without any error when its server crashes. A writer announces each
//! message over core NATS so that the others fetch it immediately. Every host also checks the
//! stream's last sequence number once a second, in case an announcement was lost or the stream has
//! become unavailable.

mod ledger;
mod setup;

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use async_nats::header::NATS_ROLLUP;
use async_nats::jetstream::stream::{RawMessageErrorKind, Stream};
use async_nats::jetstream::{self, Context};
use async_nats::{Client, Subscriber};
use futures_util::StreamExt;
use futures_util::future::try_join_all;
use room::{RoomHost, StoreOp};
use tokio::time;

use self::ledger::{Change, END_MARKER_LIFETIME_MS, Kind, Ledger, Message, Verdict};
use self::setup::ROOM_SUBJECTS;
use super::failure::set_aside;
use crate::output::print_diagnostic;
use crate::serve::clock::now_ms;

/// The prefix of the subjects on which hosts list the browser tabs that are connected to them. Each
/// host appends its own id to the prefix.
const PRESENCE_SUBJECTS: &str = "raft-workshop.pages.";

/// The subject on which hosts announce the sequence number of each message that they append.
const APPENDED_SUBJECT: &str = "raft-workshop.appended";

/// The part of a message's maximum size that is reserved for its header.
const HEADER_BYTES: usize = 1 << 10;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// The timeout for the first request after a failure. A request sent during a leader election is
/// never answered, so a short timeout finds the new leader sooner.
const REOPEN_TIMEOUT: Duration = Duration::from_secs(2);

const PURGE_ATTEMPTS: u32 = 5;

/// Rooms in a JetStream stream.
pub struct NatsStore {
    client: Client,
    jetstream: Context,
    stream: Stream,
    /// This host's random id.
    id: u64,
    presence: Subscriber,
    appended: Subscriber,
    ledger: Ledger,
    /// The sequence number of the last message read, or `None` before the first load.
    position: Option<u64>,
    /// The Unix time in milliseconds of the last successful read.
    read_at_ms: u64,
    /// The winning messages that have been read but not yet applied to the host.
    pending: Vec<Update>,
}

/// A notification from another host.
pub enum Event {
    /// The stream has a message with this sequence number.
    Appended(u64),
    /// The list of browser tabs connected to a host.
    Presence { host: u64, pages: String },
}

struct Update {
    sequence: u64,
    code: String,
    /// `None` if the room has become unreadable.
    change: Option<Change>,
}

/// The changes to one room that [`NatsStore::save`] has not written yet.
struct Write<'a> {
    code: &'a str,
    base: u64,
    changes: VecDeque<Change>,
}

impl NatsStore {
    /// Connects to one of the comma-separated URLs, and opens or creates the stream.
    pub async fn connect(urls: &str) -> Result<Self> {
        let client = setup::connect(urls).await?;
        setup::check_payload(&client)?;
        let mut jetstream = jetstream::new(client.clone());
        jetstream.set_timeout(REQUEST_TIMEOUT);
        Ok(Self {
            stream: setup::open_at_startup(&jetstream).await?,
            id: getrandom::u64()?,
            presence: client.subscribe(format!("{PRESENCE_SUBJECTS}*")).await?,
            appended: client.subscribe(APPENDED_SUBJECT).await?,
            client,
            jetstream,
            ledger: Ledger::default(),
            position: None,
            read_at_ms: 0,
            pending: Vec::new(),
        })
    }

    /// Replays the whole stream into `host`.
    pub async fn load(&mut self, host: &mut RoomHost) -> Result<()> {
        if self.position.is_some() {
            let reopened = time::timeout(REOPEN_TIMEOUT, setup::reopen(&self.jetstream)).await;
            self.stream = reopened.ok().context("NATS is not responding")??;
        }
        setup::check_payload(&self.client)?;
        setup::check(self.stream.cached_info())?;
        let last = self.stream.cached_info().state.last_sequence;
        (self.ledger, self.position, self.read_at_ms) = (Ledger::default(), Some(0), now_ms());
        self.pending.clear();
        while self.position() < last
            && let Some((sequence, code, verdict)) = self.read_next().await?
        {
            // Unlike in `read_through`, a gap is not an error here, because reloading would find
            // the same gap. The host stops serving that room instead.
            self.enqueue(sequence, code, verdict);
        }
        self.apply_pending(host);
        Ok(())
    }

    /// Appends the records and reads them back. Returns whether all of them won.
    pub async fn save(&mut self, records: &[StoreOp]) -> Result<bool> {
        let mut by_room: BTreeMap<&str, Vec<&StoreOp>> = BTreeMap::new();
        for record in records {
            by_room.entry(record.code()).or_default().push(record);
        }
        let max_bytes = self.client.max_payload().saturating_sub(HEADER_BYTES);
        warn_of_large_snapshots(records, max_bytes);
        let mut writes: Vec<Write> = Vec::new();
        for (code, records) in by_room {
            let changes = Change::pack(&records, max_bytes).into();
            writes.push(Write { code, base: self.ledger.base(code), changes });
        }
        let mut own_sequences = Vec::new();
        // Each message names its predecessor as its base, so we cannot write it until we know that
        // the predecessor has won. Each round therefore writes at most one message per room.
        loop {
            writes.retain(|write| !write.changes.is_empty());
            if writes.is_empty() {
                // The host has already applied its own writes.
                self.pending.retain(|update| !own_sequences.contains(&update.sequence));
                return Ok(true);
            }
            let sequences = try_join_all(writes.iter().map(|write| self.append(write))).await?;
            let last = sequences.iter().copied().max().unwrap_or_default();
            ensure!(last > self.position(), "the NATS stream was reset");
            // If this announcement is lost, the other hosts' periodic check finds the message.
            let _ = self.client.publish(APPENDED_SUBJECT, last.to_string().into()).await;
            self.read_through(last).await?;
            for (write, sequence) in writes.iter_mut().zip(sequences) {
                let change = write.changes.pop_front();
                let is_this_write =
                    |update: &Update| update.sequence == sequence && update.change == change;
                if !self.pending.iter().any(is_this_write) {
                    return Ok(false);
                }
                write.base = sequence;
                own_sequences.push(sequence);
            }
        }
    }

    /// Publishes the next change of a write and returns its sequence number.
    async fn append(&self, write: &Write<'_>) -> Result<u64> {
        let subject = format!("{ROOM_SUBJECTS}{}", write.code);
        let payload = write.changes[0].encode(write.base);
        let publish = async { self.jetstream.publish(subject, payload.into()).await?.await };
        Ok(publish.await.context("cannot write to NATS")?.sequence)
    }

    /// Applies every message that the stream's leader has.
    pub async fn catch_up(&mut self, host: &mut RoomHost) -> Result<()> {
        let info = self.stream.get_info().await.context("cannot query the NATS stream")?;
        setup::check(&info)?;
        ensure!(info.state.last_sequence >= self.position(), "the NATS stream was reset");
        self.read_through(info.state.last_sequence).await?;
        self.apply_pending(host);
        Ok(())
    }

    /// Waits for a notification from another host. This is cancel safe.
    pub async fn next_event(&mut self) -> Event {
        loop {
            let event = tokio::select! {
                Some(message) = self.appended.next() => {
                    String::from_utf8_lossy(&message.payload).parse().ok().map(Event::Appended)
                }
                Some(message) = self.presence.next() => {
                    let host = message.subject.strip_prefix(PRESENCE_SUBJECTS);
                    let host = host.and_then(|id| id.parse().ok()).filter(|id| *id != self.id);
                    let pages = String::from_utf8_lossy(&message.payload).into_owned();
                    host.map(|host| Event::Presence { host, pages })
                }
                // The client has shut down, and the next request will report the error.
                else => std::future::pending().await,
            };
            if let Some(event) = event {
                return event;
            }
        }
    }

    /// Applies a notification from [`NatsStore::next_event`].
    pub async fn handle(&mut self, event: Event, host: &mut RoomHost) -> Result<()> {
        match event {
            Event::Appended(sequence) => self.read_through(sequence).await?,
            Event::Presence { host: id, pages } => host.record_remote_clients(now_ms(), id, &pages),
        }
        self.apply_pending(host);
        Ok(())
    }

    fn position(&self) -> u64 {
        self.position.unwrap_or_default()
    }

    /// Reads the messages up to `last` and queues the winners.
    async fn read_through(&mut self, last: u64) -> Result<()> {
        ensure!(
            now_ms().abs_diff(self.read_at_ms) < END_MARKER_LIFETIME_MS / 2,
            "this host was suspended and may have missed the end of a room"
        );
        while self.position() < last
            && let Some((sequence, code, verdict)) = self.read_next().await?
        {
            if verdict == Verdict::Gap {
                bail!("messages before {sequence} are missing from the NATS stream");
            }
            self.enqueue(sequence, code, verdict);
        }
        self.read_at_ms = now_ms();
        Ok(())
    }

    /// Fetches the next message, if there is one. Returns its sequence number, its room code and
    /// its effect.
    async fn read_next(&mut self) -> Result<Option<(u64, String, Verdict)>> {
        let message =
            match self.stream.get_first_raw_message_by_subject(">", self.position() + 1).await {
                Err(error) if error.kind() == RawMessageErrorKind::NoMessageFound => {
                    return Ok(None);
                }
                message => message.context("cannot read from NATS")?,
            };
        (self.position, self.read_at_ms) = (Some(message.sequence), now_ms());
        let code = message.subject.strip_prefix(ROOM_SUBJECTS).unwrap_or_default();
        let verdict = self.ledger.process(&Message {
            sequence: message.sequence,
            at_ms: u64::try_from(message.time.unix_timestamp()).unwrap_or_default() * 1_000,
            code,
            payload: &message.payload,
            is_rollup: message.headers.get(NATS_ROLLUP).is_some(),
        });
        Ok(Some((message.sequence, code.to_owned(), verdict)))
    }

    fn enqueue(&mut self, sequence: u64, code: String, verdict: Verdict) {
        let change = match verdict {
            Verdict::Won(change) => Some(change),
            Verdict::Unreadable | Verdict::Gap => None,
            Verdict::Lost => return,
        };
        self.pending.push(Update { sequence, code, change });
    }

    /// Applies the queued winners to the host.
    pub fn apply_pending(&mut self, host: &mut RoomHost) {
        let mut pending: VecDeque<_> = self.pending.drain(..).collect();
        while let Some(Update { code, change, .. }) = pending.pop_front() {
            let is_readable = change.is_some_and(|Change { kind, body }| match kind {
                Kind::Entries => {
                    body.lines().all(|entry| host.apply_remote_entry(&code, entry).is_ok())
                }
                // The migration of an earlier release's room needs all of its entries.
                Kind::Snapshot if room::is_outdated(&body) => {
                    let entries = take_entries(&mut pending, &code);
                    host.restore(
                        now_ms(),
                        &code,
                        &body,
                        entries.iter().flat_map(|body| body.lines()),
                    )
                    .is_ok()
                }
                Kind::Snapshot => host.restore(now_ms(), &code, &body, []).is_ok(),
                Kind::End => {
                    host.end(&code);
                    true
                }
            });
            if !is_readable {
                set_aside(host, &code);
            }
        }
    }

    /// Returns the rooms whose snapshots are old or in an earlier format.
    pub fn take_snapshots_due(&mut self) -> Vec<String> {
        self.ledger.take_snapshots_due(now_ms())
    }

    /// Purges obsolete messages and sends the other hosts a list of the browser tabs connected to
    /// this one.
    pub async fn maintain(&mut self, host: &RoomHost) {
        let (position, is_loaded) = (self.position(), |code: &str| host.room(code).is_some());
        let purges = self.ledger.take_purges(now_ms(), position, is_loaded);
        if !purges.is_empty() {
            tokio::spawn(purge(self.stream.clone(), purges));
        }
        // Errors are ignored, because the next report follows in a second.
        let subject = format!("{PRESENCE_SUBJECTS}{}", self.id);
        let _ = self.client.publish(subject, host.local_clients().into()).await;
    }
}

/// Removes a room's entries from the queue, up to its next change of another kind.
fn take_entries(pending: &mut VecDeque<Update>, code: &str) -> Vec<String> {
    let (mut bodies, mut has_ended) = (Vec::new(), false);
    pending.retain(|update| {
        let entries = update.change.as_ref().filter(|change| change.kind == Kind::Entries);
        has_ended |= update.code == code && entries.is_none();
        let taken = entries.filter(|_| update.code == code && !has_ended);
        bodies.extend(taken.map(|change| change.body.clone()));
        taken.is_none()
    });
    bodies
}

/// Reports the snapshots that [`Change::pack`] skips.
fn warn_of_large_snapshots(records: &[StoreOp], max_bytes: usize) {
    for record in records {
        if let StoreOp::Room { text, .. } = record
            && text.len() > max_bytes
        {
            print_diagnostic(format_args!(
                "warning: cannot compact a room's log in NATS, so it keeps growing; raise \
                 max_payload above {} bytes",
                text.len() + HEADER_BYTES
            ));
        }
    }
}

/// Deletes each room's messages below the sequence number given for that room. Purging is
/// idempotent, so every host does it. If a purge fails, it is scheduled again the next time that a
/// host loads the stream.
async fn purge(stream: Stream, purges: Vec<(String, u64)>) {
    for (code, below) in purges {
        for attempt in 1..=PURGE_ATTEMPTS {
            match stream.purge().filter(format!("{ROOM_SUBJECTS}{code}")).sequence(below).await {
                Ok(_) => break,
                Err(error) if attempt == PURGE_ATTEMPTS => {
                    print_diagnostic(format_args!(
                        "warning: cannot purge old messages from NATS: {error}"
                    ));
                }
                Err(_) => time::sleep(REQUEST_TIMEOUT).await,
            }
        }
    }
}
