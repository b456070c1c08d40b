//! A room that a host is serving, and the pages that are connected to it through any host.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::Arc;

use super::page_queues::{PageId, PageQueues};
use super::stored_room::{Member, Recipient, StoredRoom};

pub const HOUR_MS: u64 = 3_600_000;

/// The number of slots that must be free in a page's outgoing queue before we send it an update.
/// The update takes only one slot, which leaves the rest for replies.
const SPACE_FOR_UPDATE: usize = 3;

/// How long another host may stay silent before we treat it and all its pages as disconnected.
const HOST_TIMEOUT_MS: u64 = 5_000;

/// A page that is in a room.
#[derive(Clone, Debug)]
pub struct RoomPage {
    pub member: Member,
    /// The network that the page connected from.
    pub network: IpAddr,
    /// The Unix time in milliseconds at which the page entered the room.
    pub since_ms: u64,
    /// The number of the last log entry sent to the page.
    pub seen: u64,
}

/// Another host's report of who is connected to a room.
#[derive(Clone, Debug)]
struct HostReport {
    at_ms: u64,
    /// The members connected to that host, each with the time at which they entered the room.
    pages: BTreeMap<Member, u64>,
}

/// A room and its connected pages.
#[derive(Clone, Debug)]
pub struct LiveRoom {
    /// The room's persistent state. It is copy-on-write, so that the host can be cloned cheaply
    /// before each write to the store.
    stored: Arc<StoredRoom>,
    pub pages: BTreeMap<PageId, RoomPage>,
    /// The latest report from each of the other hosts, keyed by host id.
    remote: BTreeMap<u64, HostReport>,
    /// The last time that any page was connected to the room, in Unix milliseconds.
    pub last_occupied_ms: u64,
    /// Whether presenters need a new list of connected pages.
    pub presence_changed: bool,
    /// Whether some page may be missing entries.
    pub has_updates: bool,
}

impl LiveRoom {
    pub(crate) fn new(stored: StoredRoom, last_occupied_ms: u64) -> Self {
        Self {
            stored: Arc::new(stored),
            pages: BTreeMap::new(),
            remote: BTreeMap::new(),
            last_occupied_ms,
            presence_changed: false,
            has_updates: false,
        }
    }

    pub(crate) fn stored(&self) -> &StoredRoom {
        &self.stored
    }

    pub(crate) fn stored_mut(&mut self) -> &mut StoredRoom {
        Arc::make_mut(&mut self.stored)
    }

    /// Adopts a snapshot that another host wrote, if it is newer than the local state. `bytes` is
    /// the snapshot's serialized size. Pages stay connected.
    pub(crate) fn catch_up(&mut self, stored: StoredRoom, bytes: usize) {
        if stored.room().number > self.stored.room().number {
            self.stored = Arc::new(stored);
            self.has_updates = true;
        } else {
            self.stored_mut().record_snapshot(bytes);
        }
    }

    /// Returns whether the room can be deleted: nobody is connected, and the room has either ended
    /// or expired. A room expires once it has been unoccupied for `retention_ms`, or for one hour
    /// if its log is empty.
    pub(crate) fn has_ended(&self, now_ms: u64, retention_ms: u64) -> bool {
        let room = self.stored.room();
        let retention_ms = if room.number == 0 { HOUR_MS } else { retention_ms };
        let is_empty = self.pages.is_empty() && self.remote.is_empty();
        is_empty && (room.has_ended || now_ms >= self.last_occupied_ms + retention_ms)
    }

    /// Returns the members who are connected to any host.
    pub(crate) fn connected_members(&self) -> BTreeSet<Member> {
        let local = self.pages.values().map(|page| &page.member);
        local.chain(self.remote.values().flat_map(|report| report.pages.keys())).copied().collect()
    }

    /// Records which members are connected to another host. If a member connected to that host more
    /// recently than to this one, the member's page on this host is removed from the room. Returns
    /// the removed pages.
    pub(crate) fn record_remote_pages(
        &mut self,
        now_ms: u64,
        host: u64,
        pages: BTreeMap<Member, u64>,
    ) -> Vec<PageId> {
        let is_replaced = |page: &RoomPage| {
            pages.get(&page.member).is_some_and(|since_ms| *since_ms > page.since_ms)
        };
        let replaced =
            self.pages.extract_if(.., |_, page| is_replaced(page)).map(|(id, _)| id).collect();
        if pages.is_empty() {
            self.presence_changed |= self.remote.remove(&host).is_some();
            return replaced;
        }
        self.last_occupied_ms = now_ms;
        let previous = self.remote.insert(host, HostReport { at_ms: now_ms, pages: pages.clone() });
        self.presence_changed |= previous.is_none_or(|report| report.pages != pages);
        replaced
    }

    /// Drops the reports of hosts that have gone silent.
    pub(crate) fn expire_hosts(&mut self, now_ms: u64) {
        let count = self.remote.len();
        self.remote.retain(|_, report| now_ms <= report.at_ms + HOST_TIMEOUT_MS);
        self.presence_changed |= self.remote.len() < count;
    }

    pub(crate) fn broadcast(&mut self, queues: &mut impl PageQueues) {
        let pages: Vec<PageId> = self.pages.keys().copied().collect();
        pages.into_iter().for_each(|page| self.send_update(page, queues, SPACE_FOR_UPDATE));
        let number = self.stored.room().number;
        self.has_updates = self.pages.values().any(|page| page.seen != number);
        self.stored_mut().clear_updates();
    }

    /// Sends a page the entries it is missing, if its queue has at least `space` free slots.
    pub(crate) fn send_update(&mut self, page: PageId, queues: &mut impl PageQueues, space: usize) {
        let number = self.stored.room().number;
        let target = self.pages.get_mut(&page).filter(|target| target.seen != number);
        if let Some(target) = target.filter(|_| queues.space(page) >= space) {
            let recipient = match queues.wants_journal(page) {
                false => Recipient::WithoutJournal,
                true if self.stored.room().is_presenter(target.member) => Recipient::Presenter,
                true => Recipient::Participant,
            };
            queues.push(page, Arc::make_mut(&mut self.stored).update_after(target.seen, recipient));
            target.seen = number;
        }
    }
}
