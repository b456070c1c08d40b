//! A room that a host is serving, and the pages that are connected to it through any host.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::Arc;

use super::page_queues::{PageId, PageQueues};
use super::privacy::Audience;
use super::record::StoredEntry;
use super::stored_room::{Backlog, Member, StoredRoom};
use crate::model::action::{RoomAction, RoomEntry};

pub const HOUR_MS: u64 = 3_600_000;

/// The number of slots that must be free in a page's outgoing queue before we send it an update.
/// The update takes only one slot, which leaves the rest for replies.
const SPACE_FOR_UPDATE: usize = 3;

/// How long another host may stay silent before we treat it and all its pages as disconnected.
const HOST_TIMEOUT_MS: u64 = 5_000;

/// How long another host may take to report a page that has just connected to it.
const REPORT_DELAY_MS: u64 = 2_000;

/// The number of missing entries beyond which a page that does not read gets a snapshot instead.
const MAX_BACKLOG: usize = 4_096;

/// The updates that have been serialized for one broadcast. The key is whether they are for presenter
/// pages, and the numbers of their entries.
type UpdateCache = BTreeMap<(bool, Vec<u64>), Arc<str>>;

/// A page that is in a room.
#[derive(Clone, Debug)]
pub struct RoomPage {
    pub member: Member,
    /// The network that the page connected from.
    pub network: IpAddr,
    /// The Unix time in milliseconds at which the page entered the room.
    pub since_ms: u64,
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
    pages: BTreeMap<PageId, RoomPage>,
    /// Each member's page.
    member_pages: BTreeMap<Member, PageId>,
    /// What the pages are missing. A vote touches only the pages that get it, so its cost does not
    /// grow with the room.
    backlogs: BTreeMap<PageId, Backlog>,
    /// The latest report from each of the other hosts, keyed by host id.
    remote: BTreeMap<u64, HostReport>,
    /// The Unix time in milliseconds at which another host last accepted an invitation.
    remote_invitation_ms: Option<u64>,
    /// The last time that any page was connected to the room, in Unix milliseconds.
    pub last_occupied_ms: u64,
    /// Whether presenters need a new list of connected pages.
    pub presence_changed: bool,
}

impl LiveRoom {
    pub(crate) fn new(stored: StoredRoom, last_occupied_ms: u64) -> Self {
        Self {
            stored: Arc::new(stored),
            pages: BTreeMap::new(),
            member_pages: BTreeMap::new(),
            backlogs: BTreeMap::new(),
            remote: BTreeMap::new(),
            remote_invitation_ms: None,
            last_occupied_ms,
            presence_changed: false,
        }
    }

    pub(crate) fn stored(&self) -> &StoredRoom {
        &self.stored
    }

    pub(crate) fn stored_mut(&mut self) -> &mut StoredRoom {
        Arc::make_mut(&mut self.stored)
    }

    pub(crate) fn pages(&self) -> &BTreeMap<PageId, RoomPage> {
        &self.pages
    }

    /// Returns the page through which a member is connected to this host.
    pub(crate) fn page_of(&self, member: Member) -> Option<PageId> {
        self.member_pages.get(&member).copied()
    }

    /// Adds the only page of a member, which has the entries up to number `seen`. Returns the number
    /// that the page will have reached once it has caught up.
    pub(crate) fn add_page(&mut self, id: PageId, page: RoomPage, seen: u64) -> u64 {
        let backlog = self.stored.backlog_on_entry(page.member, seen);
        let number = match &backlog {
            None => seen,
            Some(Backlog::Entries(numbers)) => numbers.last().copied().unwrap_or(seen),
            Some(Backlog::Snapshot) => self.stored.room().number,
        };
        self.backlogs.extend(backlog.map(|backlog| (id, backlog)));
        self.member_pages.insert(page.member, id);
        self.pages.insert(id, page);
        self.presence_changed = true;
        number
    }

    /// Removes a page, and returns its member.
    pub(crate) fn remove_page(&mut self, id: PageId) -> Option<Member> {
        let member = self.pages.remove(&id)?.member;
        self.member_pages.remove(&member);
        self.backlogs.remove(&id);
        self.presence_changed = true;
        Some(member)
    }

    /// Adds the log's next entry to the backlog of each page that may see it.
    pub(crate) fn announce(&mut self, entry: &RoomEntry) {
        let pages: Vec<PageId> = match Audience::of(entry, self.stored.room()) {
            Audience::Everyone => self.pages.keys().copied().collect(),
            Audience::Only(mut members) => {
                members.extend(&self.stored.room().presenters);
                let members = members.into_iter().map(Some).chain([None]);
                members.filter_map(|member| self.page_of(member)).collect()
            }
        };
        for page in pages {
            match self.backlogs.entry(page).or_insert(Backlog::Entries(Vec::new())) {
                Backlog::Entries(numbers) if numbers.len() < MAX_BACKLOG => {
                    numbers.push(entry.number);
                }
                backlog => *backlog = Backlog::Snapshot,
            }
        }
    }

    /// Applies the log's next entry, which another host has stored with this size.
    pub(crate) fn apply_remote(&mut self, record: StoredEntry, bytes: usize) {
        let is_invitation = matches!(record.entry.action, RoomAction::Invite(_));
        self.announce(&record.entry);
        self.stored_mut().restore(record, bytes);
        if is_invitation {
            self.remote_invitation_ms = Some(self.stored.last_ms());
        }
    }

    /// Returns whether a pending invitation's page is still connected. A host that crashes cannot
    /// revoke the invitations of the pages that it disconnects.
    pub(crate) fn is_inviter_connected(&self, now_ms: u64) -> bool {
        let is_unreported =
            self.remote_invitation_ms.is_some_and(|ms| now_ms < ms + REPORT_DELAY_MS);
        let is_connected = |inviter| is_unreported || self.connected_members().contains(&inviter);
        self.stored.inviter().is_some_and(is_connected)
    }

    /// Adopts a snapshot that another host wrote, if it is newer than the local state. `bytes` is
    /// the snapshot's serialized size. Pages stay connected.
    pub(crate) fn catch_up(&mut self, stored: StoredRoom, bytes: usize) {
        if stored.room().number > self.stored.room().number {
            self.stored = Arc::new(stored);
            self.backlogs = self.pages.keys().map(|page| (*page, Backlog::Snapshot)).collect();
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
        let replaced = self.pages.iter().filter(|(_, page)| is_replaced(page));
        let replaced: Vec<PageId> = replaced.map(|(id, _)| *id).collect();
        for page in &replaced {
            self.remove_page(*page);
        }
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

    /// Sends every page the entries it is missing.
    pub(crate) fn broadcast(&mut self, queues: &mut impl PageQueues) {
        let mut cache = UpdateCache::new();
        let behind: Vec<PageId> = self.backlogs.keys().copied().collect();
        for page in behind {
            if queues.space(page) >= SPACE_FOR_UPDATE {
                self.send_backlog(page, queues, &mut cache);
            }
        }
    }

    /// Sends a page the entries it is missing, unless its queue is full.
    pub(crate) fn send_update(&mut self, page: PageId, queues: &mut impl PageQueues) {
        if queues.space(page) > 0 {
            self.send_backlog(page, queues, &mut UpdateCache::new());
        }
    }

    fn send_backlog(&mut self, id: PageId, queues: &mut impl PageQueues, cache: &mut UpdateCache) {
        let (Some(page), Some(backlog)) = (self.pages.get(&id), self.backlogs.remove(&id)) else {
            return;
        };
        let entries = match backlog {
            Backlog::Entries(numbers) => self.serialize(page.member, numbers, cache),
            Backlog::Snapshot => None,
        };
        let snapshot = || self.stored.snapshot_for(page.member);
        let update = entries.unwrap_or_else(snapshot);
        queues.push(id, update);
    }

    /// Serializes entries for a member. The pages that get the same message share it.
    fn serialize(
        &self,
        member: Member,
        numbers: Vec<u64>,
        cache: &mut UpdateCache,
    ) -> Option<Arc<str>> {
        if self.stored.is_personal(&numbers) {
            return self.stored.entries_for(member, &numbers);
        }
        let key = (self.stored.viewer(member).is_none(), numbers);
        if let Some(update) = cache.get(&key) {
            return Some(Arc::clone(update));
        }
        let update = self.stored.entries_for(member, &key.1)?;
        cache.insert(key, Arc::clone(&update));
        Some(update)
    }
}
