//! A simulated environment for room hosts: message queues, a disk, a clock and a total order of
//! writes.

use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::net::IpAddr;
use std::sync::Arc;

use room::{
    FromHost, HostConfig, HostError, PROTOCOL, PageId, PageMessage, PageQueues, Room, RoomHost,
    RoomToken, StoreOp, ToHost,
};

/// The capacity of a page's queue.
const QUEUE: usize = 6;

/// A connected page.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Connection(pub PageId);

/// Each page's unread messages, and whether the page will be disconnected once it has read them.
#[derive(Default)]
pub struct Queues(BTreeMap<PageId, (VecDeque<Arc<str>>, bool)>);

impl PageQueues for Queues {
    fn space(&self, page: PageId) -> usize {
        self.0.get(&page).filter(|(_, closed)| !closed).map_or(0, |(queue, _)| QUEUE - queue.len())
    }

    fn push(&mut self, page: PageId, text: Arc<str>) {
        let (queue, _) = self.0.get_mut(&page).expect("the page has a queue");
        queue.push_back(text);
        assert!(queue.len() <= QUEUE, "the host overfilled a queue");
    }

    fn close(&mut self, page: PageId) {
        if let Some((_, closed)) = self.0.get_mut(&page) {
            *closed = true;
        }
    }
}

/// A room on disk: its full state, and the later entries by number.
type StoredRoom = (String, BTreeMap<u64, String>);

/// An input to a host.
#[derive(Clone)]
enum HostEvent {
    Received(Box<PageMessage>),
    Disconnected(u64, PageId),
    Tick(u64),
}

/// A running host.
struct RunningHost {
    host: RoomHost,
    /// The events whose effects are not persisted yet. `before` is the host's state before them,
    /// kept only if there are other hosts.
    unsaved: Vec<HostEvent>,
    before: Option<RoomHost>,
    /// The number of records of the shared log that this host has applied.
    read: usize,
}

impl RunningHost {
    fn handle(&mut self, event: HostEvent) {
        if self.unsaved.is_empty() && self.before.is_some() {
            self.before = Some(self.host.clone());
        }
        self.unsaved.push(event.clone());
        match event {
            HostEvent::Received(message) => self.host.handle(*message),
            HostEvent::Disconnected(now_ms, page) => self.host.remove_client(now_ms, page),
            HostEvent::Tick(now_ms) => self.host.tick(now_ms),
        }
    }

    /// Applies the records that other hosts have written.
    fn read(&mut self, now_ms: u64, log: &[StoreOp]) {
        for record in &log[self.read..] {
            let read = match record {
                StoreOp::Room { code, text } => self.host.restore(now_ms, code, text, []),
                StoreOp::Entry { code, text, .. } => self.host.apply_remote_entry(code, text),
                StoreOp::Delete { code } => {
                    self.host.end(code);
                    Ok(())
                }
            };
            read.expect("another host's record parses");
        }
        self.read = log.len();
    }
}

/// One or more hosts that serve the same rooms, and their environment.
pub struct Simulation {
    hosts: Vec<RunningHost>,
    disk: BTreeMap<String, StoredRoom>,
    /// Every record ever written, in order.
    log: Vec<StoreOp>,
    pub queues: Queues,
    /// The address that messages appear to come from.
    pub address: IpAddr,
    now_ms: u64,
    pages: u64,
    kills: usize,
    /// The first room's code.
    pub code: String,
    /// The number of the last entry that each page has received.
    seen: BTreeMap<PageId, u64>,
}

impl Default for Simulation {
    fn default() -> Self {
        Self::with_hosts(1)
    }
}

fn host_config() -> HostConfig {
    HostConfig { address: String::new(), retention_hours: 24, read_page: None }
}

pub fn token(number: u128) -> RoomToken {
    RoomToken::new(number.to_le_bytes())
}

impl Simulation {
    pub fn with_hosts(count: usize) -> Self {
        let mut sim = Self {
            hosts: Vec::new(),
            disk: BTreeMap::new(),
            log: Vec::new(),
            queues: Queues::default(),
            address: [192, 0, 2, 1].into(),
            now_ms: 1_700_000_000_000,
            pages: 0,
            kills: 0,
            code: String::new(),
            seen: BTreeMap::new(),
        };
        sim.hosts = (0..count).map(|_| sim.start(count > 1)).collect();
        sim
    }

    /// Starts a host from the contents of the disk.
    fn start(&self, has_others: bool) -> RunningHost {
        let mut host = RoomHost::new(host_config());
        for (code, (snapshot, entries)) in &self.disk {
            let entries = entries.values().map(String::as_str);
            let restored = host.restore(self.now_ms, code, snapshot, entries);
            restored.expect("the stored room parses");
        }
        RunningHost {
            before: has_others.then(|| host.clone()),
            host,
            unsaved: Vec::new(),
            read: self.log.len(),
        }
    }

    /// Returns the index of the host that a page is connected to.
    fn host_of(&self, page: PageId) -> usize {
        page.0 as usize % self.hosts.len()
    }

    pub fn connect(&mut self) -> Connection {
        self.pages += 1;
        let page = PageId(self.pages);
        self.queues.0.insert(page, Default::default());
        Connection(page)
    }

    /// Connects a page that opens a room. If its token has already opened one, it rejoins that
    /// room.
    pub fn open(&mut self, number: u128) -> Connection {
        let page = self.connect();
        self.send(&page, ToHost::Open { version: PROTOCOL, token: token(number) });
        if self.code.is_empty() {
            self.code = self.disk.keys().next().expect("a room is open").clone();
        }
        page
    }

    /// Connects a page that enters the first room.
    pub fn enter(&mut self, number: u128, name: &str) -> Connection {
        self.enter_room(&self.code.clone(), number, name)
    }

    pub fn enter_room(&mut self, code: &str, number: u128, name: &str) -> Connection {
        self.enter_with(code, number, name, None)
    }

    /// Connects a page that enters the first room with an invitation.
    pub fn enter_as_presenter(&mut self, number: u128, secret: u128) -> Connection {
        self.enter_with(&self.code.clone(), number, "", Some(token(secret)))
    }

    fn enter_with(
        &mut self,
        code: &str,
        number: u128,
        name: &str,
        invitation: Option<RoomToken>,
    ) -> Connection {
        let page = self.connect();
        let (room, token, name) = (code.to_owned(), token(number), name.to_owned());
        self.send(
            &page,
            ToHost::Enter { version: PROTOCOL, room, token, name, seen: 0, invitation },
        );
        page
    }

    /// Sends a message from a page, then persists and broadcasts its effects.
    pub fn send(&mut self, page: &Connection, message: ToHost) {
        self.deliver(
            page.0,
            ToHost::read(&serde_json::to_string(&message).expect("the message serializes")),
        );
        self.persist();
        self.broadcast();
    }

    /// Delivers a message to a host without persisting or broadcasting anything.
    pub fn deliver(&mut self, page: PageId, message: Result<ToHost, HostError>) {
        if !self.queues.0.contains_key(&page) {
            return;
        }
        let from = self.address;
        // Vary the room code.
        let random = self.pages * 7_919;
        let message = PageMessage { now_ms: self.now_ms, page, from, message, entropy: random };
        let host = self.host_of(page);
        self.hosts[host].handle(HostEvent::Received(Box::new(message)));
    }

    pub fn persist(&mut self) {
        (0..self.hosts.len()).for_each(|host| self.persist_at(host));
    }

    /// Persists a host's changes. A host that had missed earlier writes catches up and replays its
    /// events.
    fn persist_at(&mut self, host: usize) {
        let running = &mut self.hosts[host];
        let mut records = running.host.take_unsaved();
        if !records.is_empty() && running.read < self.log.len() {
            running.host = running.before.clone().expect("only a shared store has conflicts");
            running.read(self.now_ms, &self.log);
            mem::take(&mut running.unsaved).into_iter().for_each(|event| running.handle(event));
            records = running.host.take_unsaved();
        }
        running.unsaved.clear();
        if !records.is_empty() {
            running.read = self.log.len() + records.len();
        }
        records.iter().for_each(|record| self.write(record));
        self.log.extend(records);
    }

    fn write(&mut self, record: &StoreOp) {
        match record.clone() {
            StoreOp::Room { code, text } => drop(self.disk.insert(code, (text, BTreeMap::new()))),
            StoreOp::Entry { code, number, text } => {
                let (_, entries) = self.disk.get_mut(&code).expect("the room is on disk");
                assert!(entries.insert(number, text).is_none(), "entry {number} was written twice");
            }
            StoreOp::Delete { code } => drop(self.disk.remove(&code)),
        }
    }

    pub fn broadcast(&mut self) {
        for running in &mut self.hosts {
            running.read(self.now_ms, &self.log);
            running.host.flush(&mut self.queues);
        }
    }

    /// Crashes the next host in turn, dropping its connections, and restarts it from the disk.
    pub fn kill(&mut self) {
        let host = self.kills % self.hosts.len();
        self.kills += 1;
        let count = self.hosts.len();
        self.queues.0.retain(|page, _| page.0 as usize % count != host);
        self.hosts[host] = self.start(count > 1);
    }

    /// Advances the clock and runs every host's periodic work.
    pub fn wait(&mut self, ms: u64) {
        self.now_ms += ms;
        self.hosts.iter_mut().for_each(|running| running.handle(HostEvent::Tick(self.now_ms)));
        self.persist();
        let pages: Vec<String> =
            self.hosts.iter().map(|running| running.host.local_clients()).collect();
        for (host, running) in self.hosts.iter_mut().enumerate() {
            for (other, pages) in pages.iter().enumerate().filter(|(other, _)| *other != host) {
                running.host.record_remote_clients(self.now_ms, other as u64, pages);
            }
        }
        self.broadcast();
    }

    pub fn disconnect(&mut self, page: &Connection) {
        self.queues.0.remove(&page.0);
        let host = self.host_of(page.0);
        self.hosts[host].handle(HostEvent::Disconnected(self.now_ms, page.0));
    }

    /// Takes the next message from a page's queue.
    pub fn next(&mut self, page: PageId) -> Option<FromHost> {
        let text = self.queues.0.get_mut(&page)?.0.pop_front()?;
        let message = serde_json::from_str(&text).expect("the host's message parses");
        let last = match &message {
            FromHost::Entries(entries) => entries.last().map(|entry| entry.number),
            FromHost::Snapshot(room) => Some(room.number),
            _ => None,
        };
        self.seen.extend(last.map(|last| (page, last)));
        Some(message)
    }

    /// Drains a page's queue.
    pub fn take_messages(&mut self, page: &Connection) -> Vec<FromHost> {
        std::iter::from_fn(|| self.next(page.0)).collect()
    }

    pub fn seen(&self, page: &Connection) -> u64 {
        self.seen.get(&page.0).copied().unwrap_or_default()
    }

    pub fn is_closed(&self, page: &Connection) -> bool {
        self.queues.0.get(&page.0).is_none_or(|(_, closed)| *closed)
    }

    /// Returns whether a page is still connected or has unread messages.
    pub fn is_alive(&self, page: PageId) -> bool {
        self.queues.0.get(&page).is_some_and(|(queue, closed)| !closed || !queue.is_empty())
    }

    pub fn rooms(&self) -> usize {
        self.hosts[0].host.counts().0
    }

    /// Returns the state of the first room, after checking that all hosts agree on it.
    pub fn room(&self) -> Room {
        let mut rooms = self.hosts.iter().map(|running| running.host.room(&self.code));
        let room = rooms.next().flatten().expect("the room exists");
        assert!(rooms.all(|other| other == Some(room)), "the hosts have diverged");
        room.clone()
    }
}
