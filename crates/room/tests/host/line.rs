//! The simulated environment of hosts: queues, a disk, a clock, and the order of their writes.

use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::sync::Arc;

use room::{
    FromHost, HostFacts, HostTrouble, PROTOCOL, PageId, PageMessage, PageQueues, Room, RoomHost,
    RoomToken, ToHost, ToKeep,
};

/// How many messages wait for a page.
const QUEUE: usize = 6;

/// A page that is connected.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Seated(pub PageId);

/// Each page's unread messages, and whether the page is to be disconnected after them.
#[derive(Default)]
pub struct Queues(BTreeMap<PageId, (VecDeque<Arc<str>>, bool)>);

impl PageQueues for Queues {
    fn space(&self, page: PageId) -> usize {
        self.0.get(&page).filter(|(_, closed)| !closed).map_or(0, |(queue, _)| QUEUE - queue.len())
    }

    fn push(&mut self, page: PageId, text: Arc<str>) {
        let (queue, _) = self.0.get_mut(&page).expect("there was space");
        queue.push_back(text);
        assert!(queue.len() <= QUEUE, "the host looks for space first");
    }

    fn close(&mut self, page: PageId) {
        if let Some((_, closed)) = self.0.get_mut(&page) {
            *closed = true;
        }
    }
}

/// A room on disk: its full state, and the later entries by number.
type KeptRoom = (String, BTreeMap<u64, String>);

/// Something that comes to a host.
#[derive(Clone)]
enum HostEvent {
    Said(Box<PageMessage>),
    Gone(u64, PageId),
    Second(u64),
}

/// A host that runs.
struct Running {
    host: RoomHost,
    /// The events not persisted yet, and a copy of the host before them if there are other hosts.
    unsaved: Vec<HostEvent>,
    before: Option<RoomHost>,
    /// How much it knows of what all hosts have kept.
    read: usize,
}

impl Running {
    fn hear(&mut self, event: HostEvent) {
        if self.unsaved.is_empty() && self.before.is_some() {
            self.before = Some(self.host.clone());
        }
        self.unsaved.push(event.clone());
        match event {
            HostEvent::Said(message) => self.host.hear(*message),
            HostEvent::Gone(now_ms, page) => self.host.forget(now_ms, page),
            HostEvent::Second(now_ms) => self.host.look_round(now_ms),
        }
    }

    /// Goes on by what other hosts have kept.
    fn read(&mut self, now_ms: u64, log: &[ToKeep]) {
        for one in &log[self.read..] {
            let read = match one {
                ToKeep::Room { code, text } => self.host.restore(now_ms, code, text, []),
                ToKeep::Entry { code, text, .. } => self.host.go_on(code, text),
                ToKeep::Gone { code } => {
                    self.host.end(code);
                    Ok(())
                }
            };
            read.expect("hosts read what others wrote");
        }
        self.read = log.len();
    }
}

/// Hosts of the same rooms, with everything that they need.
pub struct Hall {
    hosts: Vec<Running>,
    disk: BTreeMap<String, KeptRoom>,
    /// All that was ever kept, in order.
    log: Vec<ToKeep>,
    pub queues: Queues,
    now_ms: u64,
    pages: u64,
    kills: usize,
    /// The first room's code.
    pub code: String,
    /// The last entry that each page was told.
    seen: BTreeMap<PageId, u64>,
}

impl Default for Hall {
    fn default() -> Self {
        Self::with_hosts(1)
    }
}

fn facts() -> HostFacts {
    HostFacts { address: String::new(), kept_hours: 24 }
}

pub fn token(number: u128) -> RoomToken {
    RoomToken::new(number.to_le_bytes())
}

impl Hall {
    pub fn with_hosts(count: usize) -> Self {
        let mut hall = Self {
            hosts: Vec::new(),
            disk: BTreeMap::new(),
            log: Vec::new(),
            queues: Queues::default(),
            now_ms: 1_700_000_000_000,
            pages: 0,
            kills: 0,
            code: String::new(),
            seen: BTreeMap::new(),
        };
        hall.hosts = (0..count).map(|_| hall.start(count > 1)).collect();
        hall
    }

    /// A host that begins with what was kept.
    fn start(&self, has_others: bool) -> Running {
        let mut host = RoomHost::new(facts());
        for (code, (whole, entries)) in &self.disk {
            let entries = entries.values().map(String::as_str);
            let restored = host.restore(self.now_ms, code, whole, entries);
            restored.expect("the host reads what it wrote");
        }
        Running {
            before: has_others.then(|| host.clone()),
            host,
            unsaved: Vec::new(),
            read: self.log.len(),
        }
    }

    /// The host that a page is connected to.
    fn host_of(&self, page: PageId) -> usize {
        page.0 as usize % self.hosts.len()
    }

    pub fn connect(&mut self) -> Seated {
        self.pages += 1;
        let page = PageId(self.pages);
        self.queues.0.insert(page, Default::default());
        Seated(page)
    }

    /// A page opens a room, or comes back to the one that it opened.
    pub fn open(&mut self, number: u128) -> Seated {
        let page = self.connect();
        self.say(&page, ToHost::Open { version: PROTOCOL, token: token(number) });
        if self.code.is_empty() {
            self.code = self.disk.keys().next().expect("a room is open").clone();
        }
        page
    }

    /// A page comes into the room.
    pub fn enter(&mut self, number: u128, name: &str) -> Seated {
        self.enter_room(&self.code.clone(), number, name)
    }

    pub fn enter_room(&mut self, code: &str, number: u128, name: &str) -> Seated {
        self.enter_with(code, number, name, None)
    }

    /// Another page of the presenter comes in, if this is the secret of the invitation.
    pub fn enter_to_lead(&mut self, number: u128, secret: u128) -> Seated {
        self.enter_with(&self.code.clone(), number, "", Some(token(secret)))
    }

    fn enter_with(
        &mut self,
        code: &str,
        number: u128,
        name: &str,
        invitation: Option<RoomToken>,
    ) -> Seated {
        let page = self.connect();
        let (room, token, name) = (code.to_owned(), token(number), name.to_owned());
        self.say(
            &page,
            ToHost::Enter { version: PROTOCOL, room, token, name, seen: 0, invitation },
        );
        page
    }

    /// A page says something, and the host does all that follows.
    pub fn say(&mut self, page: &Seated, message: ToHost) {
        self.hear(page.0, ToHost::read(&serde_json::to_string(&message).expect("it is JSON")));
        self.keep();
        self.tell();
    }

    /// A host hears something, and no more.
    pub fn hear(&mut self, page: PageId, message: Result<ToHost, HostTrouble>) {
        if !self.queues.0.contains_key(&page) {
            return;
        }
        let from = [192, 0, 2, 1].into();
        // Another room each time.
        let chance = self.pages * 7_919;
        let message = PageMessage { now_ms: self.now_ms, page, from, message, chance };
        let host = self.host_of(page);
        self.hosts[host].hear(HostEvent::Said(Box::new(message)));
    }

    pub fn keep(&mut self) {
        (0..self.hosts.len()).for_each(|host| self.keep_at(host));
    }

    /// Persists a host's changes. A host that had missed earlier writes catches up and replays its events.
    fn keep_at(&mut self, host: usize) {
        let it = &mut self.hosts[host];
        let mut unkept = it.host.take_unkept();
        if !unkept.is_empty() && it.read < self.log.len() {
            it.host = it.before.clone().expect("somebody else has kept something");
            it.read(self.now_ms, &self.log);
            mem::take(&mut it.unsaved).into_iter().for_each(|event| it.hear(event));
            unkept = it.host.take_unkept();
        }
        it.unsaved.clear();
        if !unkept.is_empty() {
            it.read = self.log.len() + unkept.len();
        }
        unkept.iter().for_each(|one| self.write(one));
        self.log.extend(unkept);
    }

    fn write(&mut self, one: &ToKeep) {
        match one.clone() {
            ToKeep::Room { code, text } => drop(self.disk.insert(code, (text, BTreeMap::new()))),
            ToKeep::Entry { code, number, text } => {
                let (_, entries) = self.disk.get_mut(&code).expect("the room is kept");
                assert!(entries.insert(number, text).is_none(), "{number} is kept twice");
            }
            ToKeep::Gone { code } => drop(self.disk.remove(&code)),
        }
    }

    pub fn tell(&mut self) {
        for it in &mut self.hosts {
            it.read(self.now_ms, &self.log);
            it.host.tell(&mut self.queues);
        }
    }

    /// One host after the other dies, with all lines to it, and begins again with what was kept.
    pub fn kill(&mut self) {
        let host = self.kills % self.hosts.len();
        self.kills += 1;
        let count = self.hosts.len();
        self.queues.0.retain(|page, _| page.0 as usize % count != host);
        self.hosts[host] = self.start(count > 1);
    }

    /// Time goes by.
    pub fn wait(&mut self, ms: u64) {
        self.now_ms += ms;
        self.hosts.iter_mut().for_each(|it| it.hear(HostEvent::Second(self.now_ms)));
        self.keep();
        let pages: Vec<String> = self.hosts.iter().map(|it| it.host.pages_here()).collect();
        for (host, it) in self.hosts.iter_mut().enumerate() {
            for (other, pages) in pages.iter().enumerate().filter(|(other, _)| *other != host) {
                it.host.hear_host(self.now_ms, other as u64, pages);
            }
        }
        self.tell();
    }

    pub fn hang_up(&mut self, page: &Seated) {
        self.queues.0.remove(&page.0);
        let host = self.host_of(page.0);
        self.hosts[host].hear(HostEvent::Gone(self.now_ms, page.0));
    }

    /// The next message that a page takes.
    pub fn next(&mut self, page: PageId) -> Option<FromHost> {
        let text = self.queues.0.get_mut(&page)?.0.pop_front()?;
        let message = serde_json::from_str(&text).expect("the host says what pages read");
        let last = match &message {
            FromHost::News(entries) => entries.last().map(|entry| entry.number),
            FromHost::Short(room) => Some(room.number),
            _ => None,
        };
        self.seen.extend(last.map(|last| (page, last)));
        Some(message)
    }

    /// All that a page takes.
    pub fn take_messages(&mut self, page: &Seated) -> Vec<FromHost> {
        std::iter::from_fn(|| self.next(page.0)).collect()
    }

    pub fn seen(&self, page: &Seated) -> u64 {
        self.seen.get(&page.0).copied().unwrap_or_default()
    }

    pub fn is_closed(&self, page: &Seated) -> bool {
        self.queues.0.get(&page.0).is_none_or(|(_, closed)| *closed)
    }

    /// Whether a page is still connected, or has something to take.
    pub fn is_alive(&self, page: PageId) -> bool {
        self.queues.0.get(&page).is_some_and(|(queue, closed)| !closed || !queue.is_empty())
    }

    pub fn rooms(&self) -> usize {
        self.hosts[0].host.counts().0
    }

    /// The first room, as whoever comes now gets it, at any host.
    pub fn room(&self) -> Room {
        let mut rooms = self.hosts.iter().map(|it| it.host.room(&self.code));
        let room = rooms.next().flatten().expect("there is a room");
        assert!(rooms.all(|other| other == Some(room)), "hosts have different rooms");
        room.clone()
    }
}
