//! Rooms that NATS keeps, for any number of hosts.
//!
//! The stream has a subject a room. A message on it is some entries, a line each; or all of the room, in
//! place of everything before; or nothing, and then the room has ended. With every message a host names
//! the last one that it knows of the room, and JetStream refuses the message if there is a later one. So
//! all hosts have each room in the same order, and none has to wait for another.

use std::collections::{BTreeMap, HashMap};
use std::error::Error;
use std::future;
use std::sync::Arc;

use anyhow::{Context as _, Result, anyhow};
use async_nats::header::NATS_ROLLUP;
use async_nats::jetstream::consumer::pull::{Ordered, OrderedConfig};
use async_nats::jetstream::context::{CreateStreamErrorKind, PublishError, PublishErrorKind};
use async_nats::jetstream::message::PublishMessage;
use async_nats::jetstream::{self, Context, ErrorCode, stream};
use async_nats::{Client, ConnectOptions, Event, Subscriber};
use futures_util::future::try_join_all;
use futures_util::{FutureExt, StreamExt, TryStreamExt};
use room::{RoomHost, ToKeep};
use tokio::sync::Notify;

use super::clock::now_ms;

const STREAM: &str = "raft-workshop";

/// Where rooms are kept: behind this stands the room's code.
const ROOMS: &str = "raft-workshop.rooms.";

/// Where hosts say who has a page open: behind this stands the host's number.
const PAGES: &str = "raft-workshop.pages.";

/// Of the bytes that fit into a message, so many are left to its headers.
const HEADER_BYTES: usize = 1 << 10;

/// Rooms in a stream of JetStream.
pub struct NatsStore {
    client: Client,
    /// Told when the line to NATS is gone: what others kept meanwhile would come late, or never.
    lost: Arc<Notify>,
    jetstream: Context,
    /// This host's number, which no other one has.
    host: u64,
    /// The ordered stream of all hosts' writes; `None` before [`NatsStore::restore`].
    kept: Option<Ordered>,
    /// The subscription that tells who has a page open at the other hosts.
    pages: Subscriber,
    /// The last message of each room that this host knows.
    last: HashMap<String, u64>,
    /// The last message of all that has been read.
    read: u64,
}

/// A message about a room.
struct RoomMessage {
    text: String,
    /// Whether it takes the place of everything before.
    is_whole: bool,
}

impl NatsStore {
    /// Finds NATS at one of these addresses, with commas between them.
    ///
    /// # Errors
    /// When nobody answers there.
    pub async fn connect(addresses: &str) -> Result<Self> {
        let addresses: Vec<&str> = addresses.split(',').collect();
        let lost = Arc::new(Notify::new());
        let teller = Arc::clone(&lost);
        let options = ConnectOptions::new().event_callback(move |event| {
            if event == Event::Disconnected {
                teller.notify_one();
            }
            future::ready(())
        });
        let client = options.connect(addresses).await.context("NATS can't be reached")?;
        let pages = client.subscribe(format!("{PAGES}*")).await?;
        let (jetstream, host) = (jetstream::new(client.clone()), getrandom::u64()?);
        Ok(Self { client, lost, jetstream, host, kept: None, pages, last: HashMap::new(), read: 0 })
    }

    /// As [`RoomStore::restore`](super::store::RoomStore::restore).
    pub async fn restore(&mut self, host: &mut RoomHost) -> Result<()> {
        self.last.clear();
        let stream = self.stream().await?;
        self.read = stream.cached_info().state.last_sequence;
        let consumer = stream.create_consumer(OrderedConfig::default()).await?;
        let mut pending = consumer.cached_info().num_pending;
        let mut kept = consumer.messages().await?;
        while pending > 0 {
            let message = kept.try_next().await?.context("the stream has ended")?;
            pending = message.info().map_err(|error| anyhow!(error))?.pending;
            self.take_in(&message, host)?;
        }
        self.kept = Some(kept);
        // That the line was gone before does not matter any more.
        let _ = self.lost.notified().now_or_never();
        Ok(())
    }

    /// The stream that rooms are in, on three servers if there are as many.
    async fn stream(&self) -> Result<stream::Stream> {
        let config = |num_replicas| stream::Config {
            name: STREAM.to_owned(),
            subjects: vec![format!("{ROOMS}*")],
            allow_rollup: true,
            num_replicas,
            ..stream::Config::default()
        };
        let stream = self.jetstream.get_or_create_stream(config(3)).await;
        let is_single = |error: &CreateStreamErrorKind| {
            matches!(error, CreateStreamErrorKind::JetStream(error)
                if error.error_code() == ErrorCode::STREAM_REPLICAS_NOT_SUPPORTED)
        };
        match stream {
            Err(error) if is_single(&error.kind()) => {
                Ok(self.jetstream.get_or_create_stream(config(1)).await?)
            }
            stream => {
                stream.context("JetStream, which NATS has to have switched on, keeps no rooms")
            }
        }
    }

    /// As [`RoomStore::keep`](super::store::RoomStore::keep).
    pub async fn keep(&mut self, all: &[ToKeep]) -> Result<bool> {
        let mut rooms: BTreeMap<&str, Vec<&ToKeep>> = BTreeMap::new();
        for one in all {
            rooms.entry(one.code()).or_default().push(one);
        }
        let kept =
            try_join_all(rooms.into_iter().map(|(code, all)| self.keep_room(code, all))).await?;
        let kept: Option<Vec<(String, u64)>> = kept.into_iter().collect();
        let is_kept = kept.is_some();
        // What was kept of some rooms only comes back as if another host had kept it.
        self.last.extend(kept.into_iter().flatten());
        Ok(is_kept)
    }

    /// Keeps what is new of one room, and gives the number of its last message; `None` if another host has
    /// been faster.
    async fn keep_room(&self, code: &str, all: Vec<&ToKeep>) -> Result<Option<(String, u64)>> {
        let mut last = self.last.get(code).copied().unwrap_or_default();
        for message in messages(&all, self.client.max_payload().saturating_sub(HEADER_BYTES)) {
            let text = PublishMessage::build().payload(message.text.into());
            let text = text.expected_last_subject_sequence(last);
            let text = if message.is_whole { text.header(NATS_ROLLUP, "sub") } else { text };
            let sent = self.jetstream.send_publish(format!("{ROOMS}{code}"), text).await?;
            last = match sent.await {
                Ok(kept) => kept.sequence,
                Err(error) if is_overtaken(&error) => return Ok(None),
                Err(error) => return Err(error.into()),
            };
        }
        Ok(Some((code.to_owned(), last)))
    }

    /// As [`RoomStore::follow`](super::store::RoomStore::follow).
    pub async fn follow(&mut self, host: &mut RoomHost) -> Result<()> {
        let kept = self.kept.as_mut().context("no rooms have been read")?;
        tokio::select! {
            message = kept.next() => {
                let message = message.context("the stream has ended")??;
                self.take_in(&message, host)
            }
            Some(message) = self.pages.next() => {
                let from = message.subject.strip_prefix(PAGES).and_then(|from| from.parse().ok());
                if let Some(from) = from.filter(|from| *from != self.host) {
                    host.hear_host(now_ms(), from, &String::from_utf8_lossy(&message.payload));
                }
                Ok(())
            }
            () = self.lost.notified() => Err(anyhow!("the line to NATS is gone")),
        }
    }

    /// As [`RoomStore::catch_up`](super::store::RoomStore::catch_up).
    pub async fn catch_up(&mut self, host: &mut RoomHost) -> Result<()> {
        let stream = self.jetstream.get_stream(STREAM).await?;
        while self.read < stream.cached_info().state.last_sequence {
            self.follow(host).await?;
        }
        Ok(())
    }

    /// Lets a host go on by what has been kept of a room, unless that came from here.
    fn take_in(&mut self, message: &jetstream::Message, host: &mut RoomHost) -> Result<()> {
        let number = message.info().map_err(|error| anyhow!(error))?.stream_sequence;
        self.read = self.read.max(number);
        let code = message.subject.strip_prefix(ROOMS).unwrap_or_default();
        let last = self.last.entry(code.to_owned()).or_default();
        if number <= *last {
            return Ok(());
        }
        *last = number;
        let text = str::from_utf8(&message.payload)?;
        let is_whole = message.headers.as_ref().is_some_and(|all| all.get(NATS_ROLLUP).is_some());
        let read = match text {
            "" => {
                host.end(code);
                Ok(())
            }
            text if is_whole => host.restore(now_ms(), code, text, []),
            text => text.lines().try_for_each(|entry| host.go_on(code, entry)),
        };
        read.context("a room can't be read that a host of another version has kept")
    }

    /// As [`RoomStore::tell_pages`](super::store::RoomStore::tell_pages).
    pub async fn tell_pages(&self, pages: String) {
        // It is said again a second later.
        let _ = self.client.publish(format!("{PAGES}{}", self.host), pages.into()).await;
    }
}

/// Packs a room's changes into messages of at most `most` bytes. A room too long for one message
/// goes on as entries.
fn messages(all: &[&ToKeep], most: usize) -> Vec<RoomMessage> {
    let mut messages: Vec<RoomMessage> = Vec::new();
    for one in all {
        let (text, is_whole) = match one {
            ToKeep::Room { text, .. } if text.len() > most => continue,
            ToKeep::Room { text, .. } => (text.clone(), true),
            ToKeep::Entry { text, .. } => (text.clone(), false),
            ToKeep::Gone { .. } => (String::new(), true),
        };
        match messages.last_mut() {
            Some(last) if !is_whole && !last.is_whole && last.text.len() + text.len() < most => {
                last.text = format!("{}\n{text}", last.text);
            }
            _ => messages.push(RoomMessage { text, is_whole }),
        }
    }
    messages
}

/// Whether JetStream has refused a message because the room has a later one than its host knew.
fn is_overtaken(error: &PublishError) -> bool {
    let refusal = error.source().and_then(|it| it.downcast_ref::<jetstream::Error>());
    let constant = ErrorCode::STREAM_WRONG_LAST_SEQUENCE_CONSTANT;
    error.kind() == PublishErrorKind::WrongLastSequence
        || refusal.is_some_and(|refusal| refusal.error_code() == constant)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_share_messages_as_far_as_they_fit() {
        let code = || "222222".to_owned();
        let entry = |text: &str| ToKeep::Entry { code: code(), number: 1, text: text.to_owned() };
        let room = |text: &str| ToKeep::Room { code: code(), text: text.to_owned() };
        let all =
            [entry("aaa"), entry("bbb"), entry("ccc"), room("d"), room("too long"), entry("e")];
        let messages = messages(&all.iter().collect::<Vec<_>>(), 7);
        let texts: Vec<_> = messages.iter().map(|it| (&*it.text, it.is_whole)).collect();
        assert_eq!(texts, [("aaa\nbbb", false), ("ccc", false), ("d", true), ("e", false)]);
    }
}
