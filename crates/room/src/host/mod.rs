//! The room host as a deterministic state machine. A host orders the actions that pages submit to
//! their rooms. The caller supplies time, randomness and connections; the host returns the records
//! to persist and the messages to send.
//!
//! The caller runs a loop: pass every pending message to [`RoomHost::handle`], persist the records
//! from [`RoomHost::take_unsaved`], and only then call [`RoomHost::flush`] to send the replies.
//!
//! Several hosts can serve the same rooms if their writes are totally ordered. Each host clones its
//! state before it processes a batch of messages. If its write then conflicts with another host's
//! and fails, it rolls back to the clone, applies the other host's entries with
//! [`RoomHost::apply_remote_entry`] and processes the batch again. Action ids make this retry
//! idempotent.

mod code;
mod live_room;
pub mod migration;
mod page_queues;
mod privacy;
mod rate_limit;
mod record;
mod stored_room;
#[cfg(test)]
mod wire_names;

use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::net::IpAddr;

use serde::de::Error as _;

use self::live_room::{HOUR_MS, LiveRoom, RoomPage};
use self::migration::PageReader;
pub use self::page_queues::{PageId, PageQueues};
use self::rate_limit::RateLimit;
pub use self::record::StoreOp;
use self::record::StoredEntry;
use self::stored_room::{Member, StoredRoom, to_json};
use crate::limits::{MAX_ROOMS, WRONG_CODE_BURST, WRONG_CODE_INTERVAL_MS};
use crate::model::action::RoomAction;
use crate::model::member::ParticipantId;
use crate::model::rejection::RoomRejection;
use crate::model::state::Room;
use crate::model::token::RoomToken;
use crate::protocol::{FromHost, HostError, ToHost};

/// A message from a page, with the nondeterministic inputs needed to process it.
#[derive(Clone, Debug)]
pub struct PageMessage {
    /// The Unix time in milliseconds.
    pub now_ms: u64,
    /// The sending page.
    pub page: PageId,
    /// The page's IP address.
    pub from: IpAddr,
    /// The message, as parsed by [`ToHost::read`].
    pub message: Result<ToHost, HostError>,
    /// An unpredictable number, from which a new room's code is derived.
    pub entropy: u64,
}

/// The host's configuration.
#[derive(Clone, Debug, Default)]
pub struct HostConfig {
    /// The host's public URL, for use in join links. If the string is empty, each page uses its own
    /// URL instead.
    pub address: String,
    /// The number of hours after which an empty room expires.
    pub retention_hours: u32,
    /// The reader of the custom lessons in the rooms of an earlier release.
    pub read_page: Option<PageReader>,
}

/// The state of all rooms on one host.
#[derive(Clone, Debug, Default)]
pub struct RoomHost {
    config: HostConfig,
    rooms: BTreeMap<String, LiveRoom>,
    /// The code of the room that each page has entered.
    page_rooms: BTreeMap<PageId, String>,
    /// The rate limit on wrong room codes, per network.
    wrong_codes: BTreeMap<IpAddr, RateLimit>,
    /// The rate limit on opening rooms, per network.
    new_rooms: BTreeMap<IpAddr, RateLimit>,
    /// The codes of stored rooms that could not be loaded. These codes are never given to new
    /// rooms.
    reserved_codes: BTreeSet<String>,
    unsaved: Vec<StoreOp>,
    replies: Vec<(PageId, FromHost)>,
}

/// The number of attempts that the rate limiter charges for opening a room. (A wrong room code
/// counts as one attempt.) At this cost, a network can open 50 rooms in a burst, then one every 2
/// seconds.
const OPEN_ROOM_COST: u64 = 2;

impl RoomHost {
    /// Creates a host with no rooms.
    pub fn new(config: HostConfig) -> Self {
        Self { config, ..Self::default() }
    }

    /// Loads a room from a snapshot and the entries that follow it, which may be from an earlier release. The room does not expire for at
    /// least an hour, so that its members can reconnect.
    ///
    /// # Errors
    /// Fails, leaving the host unchanged, if a record is malformed or an entry is missing.
    pub fn restore<'a>(
        &mut self,
        now_ms: u64,
        code: &str,
        snapshot: &str,
        entries: impl IntoIterator<Item = &'a str>,
    ) -> Result<(), serde_json::Error> {
        let mut entries = entries.into_iter().peekable();
        let mut stored = if migration::is_outdated(snapshot) {
            let outdated =
                std::iter::from_fn(|| entries.next_if(|text| migration::is_outdated(text)));
            let read_page = self.config.read_page.unwrap_or(|_, _, _| None);
            migration::upgrade_stored(snapshot, outdated, &read_page)?
        } else {
            StoredRoom::parse(snapshot)?
        };
        for text in entries {
            let record: StoredEntry = serde_json::from_str(text)?;
            if record.entry.number != stored.room().number + 1 {
                return Err(serde_json::Error::custom("a log entry is missing"));
            }
            stored.restore(record, text.len());
        }
        self.reserved_codes.remove(code);
        // If necessary, move the last-occupied time forward so that the room has at least an hour
        // left before it expires.
        let grace_ms = now_ms.saturating_sub(self.retention_ms()) + HOUR_MS;
        let last_occupied_ms = stored.last_ms().max(grace_ms);
        match self.rooms.get_mut(code) {
            Some(room) => room.catch_up(stored, snapshot.len()),
            None => {
                drop(self.rooms.insert(code.to_owned(), LiveRoom::new(stored, last_occupied_ms)))
            }
        }
        Ok(())
    }

    /// Applies an entry that another host has persisted. The entry is ignored unless it comes next
    /// in the room's log.
    ///
    /// # Errors
    /// Fails if the entry is malformed.
    pub fn apply_remote_entry(&mut self, code: &str, text: &str) -> Result<(), serde_json::Error> {
        let record: StoredEntry = serde_json::from_str(text)?;
        let Some(room) = self.rooms.get_mut(code) else { return Ok(()) };
        if record.entry.number == room.stored().room().number + 1 {
            let removed = removed_by(&record.entry.action);
            room.apply_remote(record, text.len());
            self.notify_removed(code, removed);
        }
        Ok(())
    }

    /// Removes a room that another host has ended, and disconnects its pages.
    pub fn end(&mut self, code: &str) {
        self.reserved_codes.remove(code);
        self.unload(code, HostError::Rejected(RoomRejection::Ended));
    }

    /// Stops serving a room whose records cannot be read. The room's code stays reserved, so that
    /// no new room overwrites those records. Returns `false` if the room was already set aside.
    pub fn quarantine(&mut self, code: &str) -> bool {
        self.unload(code, HostError::NoSuchRoom);
        self.reserved_codes.insert(code.to_owned())
    }

    fn unload(&mut self, code: &str, reason: HostError) {
        let Some(room) = self.rooms.remove(code) else { return };
        room.pages().keys().for_each(|page| self.disconnect(*page, reason));
    }

    /// Adds a fresh snapshot of a room to the records to persist.
    pub fn snapshot(&mut self, code: &str) {
        if let Some(room) = self.rooms.get_mut(code) {
            self.unsaved.push(take_snapshot(code, room.stored_mut()));
        }
    }

    /// Serializes the list of connected pages, which the other hosts pass to
    /// [`RoomHost::record_remote_clients`].
    pub fn local_clients(&self) -> String {
        let pages = |room: &LiveRoom| -> Vec<(Member, u64)> {
            room.pages().values().map(|page| (page.member, page.since_ms)).collect()
        };
        let rooms = self.rooms.iter().filter(|(_, room)| !room.pages().is_empty());
        to_json(&rooms.map(|(code, room)| (code, pages(room))).collect::<BTreeMap<_, _>>())
    }

    /// Records which pages are connected to another host. `host` is that host's unique id.
    pub fn record_remote_clients(&mut self, now_ms: u64, host: u64, pages: &str) {
        // Ignore reports in another version's format.
        let Ok(mut pages) = serde_json::from_str::<BTreeMap<String, Vec<(Member, u64)>>>(pages)
        else {
            return;
        };
        let mut replaced = Vec::new();
        for (code, room) in &mut self.rooms {
            let pages = pages.remove(code).unwrap_or_default();
            replaced.extend(room.record_remote_pages(now_ms, host, pages.into_iter().collect()));
        }
        replaced.into_iter().for_each(|page| self.disconnect(page, HostError::Replaced));
    }

    /// Returns the number of rooms and the total number of pages that are in a room on this host.
    pub fn counts(&self) -> (usize, usize) {
        (self.rooms.len(), self.page_rooms.len())
    }

    /// Returns the current state of the room with this code.
    pub fn room(&self, code: &str) -> Option<&Room> {
        self.rooms.get(code).map(|room| room.stored().room())
    }

    fn retention_ms(&self) -> u64 {
        u64::from(self.config.retention_hours.max(1)) * HOUR_MS
    }

    /// Processes a message from a page.
    pub fn handle(&mut self, received: PageMessage) {
        let PageMessage { now_ms, page, from, message, entropy } = received;
        let network = network_of(from);
        let has_entered = self.page_rooms.contains_key(&page);
        let room_page = |member| RoomPage { member, network, since_ms: now_ms };
        let result = match message {
            Ok(ToHost::Do { id, action }) if has_entered => {
                self.handle_action(now_ms, page, id, action);
                Ok(())
            }
            Ok(ToHost::Open { token, .. }) if !has_entered => self
                .open(now_ms, network, token, entropy)
                .map(|code| self.welcome(page, &code, room_page(None), 0)),
            Ok(ToHost::Enter { room, token, name, seen, invitation, .. }) if !has_entered => {
                let code = code::normalize(&room);
                let member = self.enter(now_ms, network, &code, token, name, invitation);
                member.map(|member| self.welcome(page, &code, room_page(member), seen))
            }
            Ok(_) => Err(HostError::Unreadable),
            Err(error) => Err(error),
        };
        if let Err(error) = result {
            self.replies.push((page, FromHost::Error(error)));
        }
    }

    /// Records that a page has disconnected.
    pub fn remove_client(&mut self, now_ms: u64, page: PageId) {
        let Some(code) = self.page_rooms.remove(&page) else { return };
        let Some(room) = self.rooms.get_mut(&code) else { return };
        room.last_occupied_ms = now_ms;
        if let Some(member) = room.remove_page(page) {
            self.revoke_invitation(now_ms, &code, member);
        }
    }

    /// Revokes the invitation of a member whose connection has ended, because the page that showed
    /// it may be gone.
    fn revoke_invitation(&mut self, now_ms: u64, code: &str, member: Member) {
        let Some(room) = self.rooms.get_mut(code) else { return };
        if room.stored().inviter() == Some(member) && !room.stored().room().has_ended {
            let record = room.stored_mut().revoke_invitation(now_ms);
            self.append_entry(code, record);
        }
    }

    /// Runs the periodic work: expires empty rooms and sends presenters the list of connected
    /// pages. Call it once a second.
    pub fn tick(&mut self, now_ms: u64) {
        let retention_ms = self.retention_ms();
        self.rooms.values_mut().for_each(|room| room.expire_hosts(now_ms));
        let ended = self.rooms.extract_if(.., |_, room| room.has_ended(now_ms, retention_ms));
        self.unsaved.extend(ended.map(|(code, _)| StoreOp::Delete { code }));
        self.wrong_codes.retain(|_, limit| !limit.is_full(now_ms));
        self.new_rooms.retain(|_, limit| !limit.is_full(now_ms));
        for room in self.rooms.values_mut().filter(|room| room.presence_changed) {
            room.presence_changed = false;
            let presence = FromHost::Presence(room.connected_members().into_iter().collect());
            let is_presenter = |page: &RoomPage| room.stored().room().is_presenter(page.member);
            let presenters = room.pages().iter().filter(|(_, page)| is_presenter(page));
            self.replies.extend(presenters.map(|(page, _)| (*page, presence.clone())));
        }
    }

    /// Takes the unsaved records, which must be persisted before [`RoomHost::flush`] is called.
    pub fn take_unsaved(&mut self) -> Vec<StoreOp> {
        mem::take(&mut self.unsaved)
    }

    /// Sends the pending replies and updates. If a page's queue is full, its updates are sent
    /// later, merged into one message.
    pub fn flush(&mut self, queues: &mut impl PageQueues) {
        for (page, message) in mem::take(&mut self.replies) {
            if matches!(message, FromHost::Accepted { .. }) {
                self.send_update(page, queues);
            }
            let has_space = queues.space(page) > 0;
            if has_space {
                queues.push(page, to_json(&message).into());
            }
            // If a page's queue has no space for a reply, we disconnect the page. It then retries
            // on a new connection.
            if !has_space || matches!(message, FromHost::Error(_)) {
                queues.close(page);
            }
        }
        self.rooms.values_mut().for_each(|room| room.broadcast(queues));
    }

    fn send_update(&mut self, page: PageId, queues: &mut impl PageQueues) {
        if let Some(room) = self.page_rooms.get(&page).and_then(|code| self.rooms.get_mut(code)) {
            room.send_update(page, queues);
        }
    }

    fn open(
        &mut self,
        now_ms: u64,
        network: IpAddr,
        token: RoomToken,
        entropy: u64,
    ) -> Result<String, HostError> {
        let is_opened_by_sender = |room: &LiveRoom| {
            !room.stored().room().has_ended && room.stored().member_with(token) == Some(None)
        };
        if let Some((code, _)) = self.rooms.iter().find(|(_, room)| is_opened_by_sender(room)) {
            return Ok(code.clone());
        }
        if self.rooms.len() >= MAX_ROOMS {
            return Err(HostError::TooManyRooms);
        }
        charge_attempts(self.new_rooms.entry(network).or_default(), now_ms, OPEN_ROOM_COST)?;
        let mut codes =
            (0..=MAX_ROOMS as u64).map(|offset| code::generate(entropy.wrapping_add(offset)));
        let code = codes
            .find(|code| !self.rooms.contains_key(code) && !self.reserved_codes.contains(code));
        let code = code.ok_or(HostError::TooManyRooms)?;
        let mut stored = StoredRoom::new(now_ms, token);
        self.unsaved.push(take_snapshot(&code, &mut stored));
        self.rooms.insert(code.clone(), LiveRoom::new(stored, now_ms));
        Ok(code)
    }

    /// Identifies the member with this token, or admits a new one.
    fn enter(
        &mut self,
        now_ms: u64,
        network: IpAddr,
        code: &str,
        token: RoomToken,
        name: String,
        invitation: Option<RoomToken>,
    ) -> Result<Member, HostError> {
        if let Some(room) = self.rooms.get(code)
            && let Some(member) = room.stored().member_with(token)
        {
            return if room.stored().room().has_member(member) {
                Ok(member)
            } else {
                Err(HostError::Rejected(RoomRejection::Removed))
            };
        }
        // Once a network exceeds the rate limit, even correct codes are rejected. Otherwise an
        // attacker could ignore the errors and keep guessing. The limit does not apply if the room
        // already has a page on the same network, so that typos cannot lock out a class that shares
        // one IP address.
        let has_neighbor =
            |room: &LiveRoom| room.pages().values().any(|page| page.network == network);
        if !self.rooms.get(code).is_some_and(has_neighbor) {
            let limit = self.wrong_codes.entry(network).or_default();
            charge_attempts(limit, now_ms, 1)?;
            if self.rooms.contains_key(code) {
                limit.refund(WRONG_CODE_INTERVAL_MS);
            }
        }
        let room = self.rooms.get_mut(code).ok_or(HostError::NoSuchRoom)?;
        if invitation.is_some() && !room.is_inviter_connected(now_ms) {
            return Err(HostError::Rejected(RoomRejection::NotInvited));
        }
        let admitted = room.stored_mut().admit(now_ms, token, name, invitation);
        let (newcomer, entry) = admitted.map_err(HostError::Rejected)?;
        self.append_entry(code, entry);
        Ok(Some(newcomer))
    }

    /// Adds a page to a room, replacing any earlier page of the same member. The page has the
    /// entries up to number `seen`.
    fn welcome(&mut self, page: PageId, code: &str, room_page: RoomPage, seen: u64) {
        let member = room_page.member;
        self.revoke_invitation(room_page.since_ms, code, member);
        let Some(room) = self.rooms.get_mut(code) else { return };
        let previous = room.page_of(member);
        if let Some(previous) = previous {
            room.remove_page(previous);
        }
        let at_ms = room.stored().time_at(room_page.since_ms);
        let number = room.add_page(page, room_page, seen);
        let welcome = FromHost::Welcome {
            room: code.to_owned(),
            you: member,
            last_id: room.stored().last_id(member),
            number,
            at_ms,
            page_key: room.stored().room().is_presenter(member).then(|| room.stored().page_key()),
            address: self.config.address.clone(),
            retention_hours: self.config.retention_hours,
        };
        previous.into_iter().for_each(|previous| self.disconnect(previous, HostError::Replaced));
        self.page_rooms.insert(page, code.to_owned());
        self.replies.push((page, welcome));
    }

    fn handle_action(&mut self, now_ms: u64, page: PageId, id: u64, action: RoomAction) {
        let Some(code) = self.page_rooms.get(&page).cloned() else { return };
        let Some(room) = self.rooms.get_mut(&code) else { return };
        let Some(member) = room.pages().get(&page).map(|page| page.member) else { return };
        let Some((outcome, entry)) = room.stored_mut().submit(now_ms, member, id, action) else {
            return;
        };
        entry.into_iter().for_each(|record| self.append_entry(&code, record));
        let reply = match outcome {
            Ok(number) => FromHost::Accepted { id, number },
            Err(reason) => FromHost::Rejected { id, reason },
        };
        self.replies.push((page, reply));
    }

    /// Appends an entry to a room's log.
    fn append_entry(&mut self, code: &str, record: StoredEntry) {
        let Some(room) = self.rooms.get_mut(code) else { return };
        let (number, text) = (record.entry.number, to_json(&record));
        let removed = removed_by(&record.entry.action);
        room.announce(&record.entry);
        room.stored_mut().push(record.entry, text.len());
        self.unsaved.push(StoreOp::Entry { code: code.to_owned(), number, text });
        if room.stored().needs_snapshot() {
            self.unsaved.push(take_snapshot(code, room.stored_mut()));
        }
        self.notify_removed(code, removed);
    }

    /// Removes a page from its room and sends it the reason.
    fn disconnect(&mut self, page: PageId, reason: HostError) {
        self.page_rooms.remove(&page);
        self.replies.push((page, FromHost::Error(reason)));
    }

    /// Notifies the pages of a participant who has just been removed.
    fn notify_removed(&mut self, code: &str, id: Option<ParticipantId>) {
        let Some(room) = self.rooms.get(code).filter(|_| id.is_some()) else { return };
        let notice = FromHost::Error(HostError::Rejected(RoomRejection::Removed));
        self.replies.extend(room.page_of(id).map(|page| (page, notice)));
    }
}

/// Counts `attempts` against a network's rate limit, and fails if that exceeds the limit.
fn charge_attempts(limit: &mut RateLimit, now_ms: u64, attempts: u64) -> Result<(), HostError> {
    let is_allowed = limit.spend(
        now_ms,
        attempts * WRONG_CODE_INTERVAL_MS,
        WRONG_CODE_BURST * WRONG_CODE_INTERVAL_MS,
    );
    is_allowed.ok_or(HostError::TooManyTries)
}

/// Returns the participant that an action removes, if any.
fn removed_by(action: &RoomAction) -> Option<ParticipantId> {
    if let RoomAction::Remove(id) = action { Some(*id) } else { None }
}

/// Takes a snapshot of a room. In the store, the snapshot replaces the room's log entries.
fn take_snapshot(code: &str, stored: &mut StoredRoom) -> StoreOp {
    let text = to_json(stored);
    stored.record_snapshot(text.len());
    StoreOp::Room { code: code.to_owned(), text }
}

/// Returns the address that rate limits apply to. An IPv6 /64 network counts as one address.
fn network_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => IpAddr::V6((u128::from(address) >> 64 << 64).into()),
        address => address,
    }
}
