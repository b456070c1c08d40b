//! The persistent state of one room, and a cache of its recent entries.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::privacy::{Audience, is_personal};
use super::rate_limit::RateLimit;
use super::record::{FORMAT, StoredEntry};
use crate::limits::{MAX_ACTIONS_PER_SECOND, MAX_PARTICIPANTS, MAX_PRESENTER_ACTIONS_PER_SECOND};
use crate::model::action::{RoomAction, RoomEntry};
use crate::model::member::{ParticipantId, distinct_name};
use crate::model::rejection::RoomRejection;
use crate::model::state::Room;
use crate::model::token::RoomToken;
use crate::protocol::FromHost;

/// A member of a room. `None` stands for the page that opened the room.
pub type Member = Option<ParticipantId>;

/// The number of the entry that an action produced, or the reason it was rejected.
pub type ActionOutcome = Result<u64, RoomRejection>;

/// What a page is missing.
#[derive(Clone, Debug)]
pub enum Backlog {
    /// The entries with these numbers.
    Entries(Vec<u64>),
    /// Too much to send as entries.
    Snapshot,
}

/// An entry that is still in memory.
#[derive(Clone, Debug)]
struct RecentEntry {
    entry: RoomEntry,
    audience: Audience,
    /// The entry's stored size.
    bytes: usize,
}

/// The burst size of the action rate limit, expressed as a duration. At 20 actions per second, a
/// member may send 60 actions in one burst.
const BURST_MS: u64 = 3_000;

/// The maximum number of member records. When a room reaches this limit, we drop the records of
/// everyone who has left.
const MAX_MEMBER_RECORDS: usize = 2 * MAX_PARTICIPANTS;

/// The size in bytes that the log must exceed before it can be compacted into a snapshot.
const MIN_SNAPSHOT_BYTES: usize = 64 << 10;

/// A room's public state plus the secrets that identify its members. Snapshots are stored as the
/// JSON form of this struct, so the serialized field names must not change.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoredRoom {
    /// [`FORMAT`].
    format: u8,
    /// The Unix time in milliseconds at which the room was opened.
    opened_ms: u64,
    /// The Unix time in milliseconds of the last entry.
    last_ms: u64,
    room: Room,
    presenter: MemberRecord,
    /// The single-use secret that lets another presenter page join.
    #[serde(default)]
    invitation: Option<RoomToken>,
    /// The page that shows the invitation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    inviter: Member,
    /// Everyone who has joined, up to [`MAX_MEMBER_RECORDS`]. Removed members stay here so that
    /// their tokens are rejected.
    #[serde(rename = "badges")]
    members: BTreeMap<ParticipantId, MemberRecord>,
    /// The latest entries. We use them to update pages that are only slightly behind.
    #[serde(skip)]
    recent: VecDeque<RecentEntry>,
    #[serde(skip)]
    recent_bytes: usize,
    /// The size of the entries stored since the last snapshot.
    #[serde(skip)]
    bytes_since_snapshot: usize,
    /// The size of the last snapshot.
    #[serde(skip)]
    snapshot_bytes: usize,
}

/// The host's private record of a member.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct MemberRecord {
    token: RoomToken,
    /// The id of the last action processed, or 0.
    last_id: u64,
    /// The outcome of that action.
    outcome: ActionOutcome,
    #[serde(skip)]
    rate_limit: RateLimit,
}

impl MemberRecord {
    fn new(token: RoomToken) -> Self {
        Self { token, last_id: 0, outcome: Ok(0), rate_limit: RateLimit::default() }
    }
}

impl StoredRoom {
    /// Creates an empty room for the presenter with this token.
    pub(crate) fn new(now_ms: u64, presenter: RoomToken) -> Self {
        Self {
            format: FORMAT,
            opened_ms: now_ms,
            last_ms: now_ms,
            room: Room::default(),
            presenter: MemberRecord::new(presenter),
            invitation: None,
            inviter: None,
            members: BTreeMap::new(),
            recent: VecDeque::new(),
            recent_bytes: 0,
            bytes_since_snapshot: 0,
            snapshot_bytes: 0,
        }
    }

    /// Parses a snapshot.
    pub(crate) fn parse(snapshot: &str) -> Result<Self, serde_json::Error> {
        let mut stored: Self = serde_json::from_str(snapshot)?;
        stored.record_snapshot(snapshot.len());
        Ok(stored)
    }

    /// Applies a stored entry.
    pub(crate) fn restore(&mut self, record: StoredEntry, bytes: usize) {
        let StoredEntry { entry, id, token, .. } = record;
        self.record_token(&entry, token);
        if id > 0
            && let Some(member) = self.record_mut(entry.by)
        {
            (member.last_id, member.outcome) = (id, Ok(entry.number));
        }
        self.push(entry, bytes);
    }

    /// Stores the token that accompanies an entry. The token is either a new invitation secret or
    /// the token of a member who has just joined.
    fn record_token(&mut self, entry: &RoomEntry, token: Option<RoomToken>) {
        match (&entry.action, entry.by, token) {
            (RoomAction::Invite(_), by, _) => (self.invitation, self.inviter) = (token, by),
            (action, Some(newcomer), Some(token)) => {
                self.invitation.take_if(|_| *action == RoomAction::JoinAsPresenter);
                if self.members.len() >= MAX_MEMBER_RECORDS {
                    self.members.retain(|id, _| self.room.has_member(Some(*id)));
                }
                self.members.insert(newcomer, MemberRecord::new(token));
            }
            _ => {}
        }
    }

    /// Returns the presenter page whose invitation is pending, if there is one.
    pub(crate) fn inviter(&self) -> Option<Member> {
        let is_pending = self.invitation.is_some() && self.room.is_presenter(self.inviter);
        is_pending.then_some(self.inviter)
    }

    /// Revokes the invitation. The caller must append the returned entry.
    pub(crate) fn revoke_invitation(&mut self, now_ms: u64) -> StoredEntry {
        let entry = self.next_entry(now_ms, self.inviter, RoomAction::Invite(None));
        self.record_token(&entry, None);
        StoredEntry { format: FORMAT, entry, id: 0, token: None }
    }

    /// Returns the state that presenter pages see.
    pub(crate) fn room(&self) -> &Room {
        &self.room
    }

    /// Returns the state for the migration of an earlier release's room.
    pub(super) fn room_mut(&mut self) -> &mut Room {
        &mut self.room
    }

    /// Makes the next entry compact the log.
    pub(super) fn request_snapshot(&mut self) {
        self.bytes_since_snapshot = self.snapshot_bytes + MIN_SNAPSHOT_BYTES;
    }

    /// Returns the Unix time in milliseconds of the last entry.
    pub(crate) fn last_ms(&self) -> u64 {
        self.last_ms
    }

    /// Returns the room time.
    pub(crate) fn time_at(&self, now_ms: u64) -> u64 {
        now_ms.max(self.last_ms).saturating_sub(self.opened_ms)
    }

    /// Returns the secret that the presenter pages share.
    pub(crate) fn page_key(&self) -> RoomToken {
        self.presenter.token.derive()
    }

    /// Returns the member that a token identifies, or `None` if the token is unknown.
    pub(crate) fn member_with(&self, token: RoomToken) -> Option<Member> {
        if self.presenter.token == token {
            return Some(None);
        }
        self.members.iter().find(|(_, member)| member.token == token).map(|(id, _)| Some(*id))
    }

    /// Returns the id of a member's last processed action.
    pub(crate) fn last_id(&self, member: Member) -> u64 {
        member
            .map_or(Some(&self.presenter), |id| self.members.get(&id))
            .map_or(0, |record| record.last_id)
    }

    fn record_mut(&mut self, member: Member) -> Option<&mut MemberRecord> {
        member.map_or(Some(&mut self.presenter), |id| self.members.get_mut(&id))
    }

    /// Admits a new participant or, given a valid invitation, another presenter page. The caller
    /// must append the returned entry.
    ///
    /// # Errors
    /// Returns the reason why the page may not join.
    pub(crate) fn admit(
        &mut self,
        now_ms: u64,
        token: RoomToken,
        name: String,
        invitation: Option<RoomToken>,
    ) -> Result<(ParticipantId, StoredEntry), RoomRejection> {
        let newcomer = ParticipantId(self.room.joined_count + 1);
        let action = match invitation {
            None => RoomAction::Join { name },
            Some(_) if invitation == self.invitation => RoomAction::JoinAsPresenter,
            Some(_) => return Err(RoomRejection::NotInvited),
        };
        self.room.check(Some(newcomer), &action)?;
        let entry = self.next_entry(now_ms, Some(newcomer), action);
        self.record_token(&entry, Some(token));
        Ok((newcomer, StoredEntry { format: FORMAT, entry, id: 0, token: Some(token) }))
    }

    /// Validates an action and returns its outcome. If the action is new and accepted, also returns
    /// the log entry that the caller must append.
    ///
    /// If the member is retrying their last action, returns the original outcome. If they are
    /// retrying an earlier action, returns `None`.
    pub(super) fn submit(
        &mut self,
        now_ms: u64,
        member: Member,
        id: u64,
        action: RoomAction,
    ) -> Option<(ActionOutcome, Option<StoredEntry>)> {
        let is_presenter = self.room.is_presenter(member);
        let Some(record) = self.record_mut(member) else {
            return Some((Err(RoomRejection::NoSuchMember), None));
        };
        if id <= record.last_id {
            return (id == record.last_id).then_some((record.outcome, None));
        }
        let per_second =
            if is_presenter { MAX_PRESENTER_ACTIONS_PER_SECOND } else { MAX_ACTIONS_PER_SECOND };
        let is_within_limit =
            record.rate_limit.spend(now_ms, 1_000 / u64::from(per_second), BURST_MS);
        let checked = if is_within_limit {
            self.room.check(member, &action)
        } else {
            Err(RoomRejection::TooFast)
        };
        let outcome = checked.map(|()| self.room.number + 1);
        if let Some(record) = self.record_mut(member) {
            (record.last_id, record.outcome) = (id, outcome);
        }
        if outcome.is_err() {
            return Some((outcome, None));
        }
        let (action, token) = match action {
            RoomAction::Invite(secret) => (RoomAction::Invite(None), secret),
            action => (action, None),
        };
        let entry = self.next_entry(now_ms, member, action);
        self.record_token(&entry, token);
        Some((outcome, Some(StoredEntry { format: FORMAT, entry, id, token })))
    }

    /// Returns the entry for an accepted action. A name that someone else has gets a number.
    fn next_entry(&self, now_ms: u64, by: Member, mut action: RoomAction) -> RoomEntry {
        if let RoomAction::Join { name } | RoomAction::Rename { name } = &mut action {
            let others = self.room.participants.iter().filter(|(id, _)| Some(**id) != by);
            let names = others.map(|(_, other)| other.name.as_str());
            let similar = names.filter(|other| other.starts_with(name.as_str())).collect();
            *name = distinct_name(name, &similar);
        }
        RoomEntry {
            number: self.room.number + 1,
            at_ms: self.time_at(now_ms),
            by,
            action,
            names: Vec::new(),
        }
    }

    /// Appends an entry whose stored size is `bytes`.
    pub(crate) fn push(&mut self, entry: RoomEntry, bytes: usize) {
        let audience = Audience::of(&entry, &self.room);
        self.room.apply(&entry);
        self.last_ms = self.opened_ms + entry.at_ms;
        self.bytes_since_snapshot += bytes;
        self.recent_bytes += bytes;
        self.recent.push_back(RecentEntry { entry, audience, bytes });
    }

    /// Returns whether the log should be compacted. That is the case once the entries since the
    /// last snapshot take up more space than both the snapshot itself and [`MIN_SNAPSHOT_BYTES`].
    pub(crate) fn needs_snapshot(&self) -> bool {
        self.bytes_since_snapshot > self.snapshot_bytes.max(MIN_SNAPSHOT_BYTES)
    }

    /// Records that a snapshot of this size was taken.
    pub(crate) fn record_snapshot(&mut self, bytes: usize) {
        (self.snapshot_bytes, self.bytes_since_snapshot) = (bytes, 0);
        let limit = bytes.max(MIN_SNAPSHOT_BYTES);
        while self.recent_bytes > limit
            && let Some(oldest) = self.recent.pop_front()
        {
            self.recent_bytes -= oldest.bytes;
        }
    }

    fn recent(&self, number: u64) -> Option<&RecentEntry> {
        let index = number.checked_sub(self.recent.front()?.entry.number)?;
        self.recent.get(index.try_into().ok()?)
    }

    /// Returns the participant whose view a member gets, or `None` for a presenter page.
    pub(crate) fn viewer(&self, member: Member) -> Option<ParticipantId> {
        member.filter(|_| !self.room.is_presenter(member))
    }

    /// Returns what a member is missing who enters with the entries up to number `seen`.
    pub(crate) fn backlog_on_entry(&self, member: Member, seen: u64) -> Option<Backlog> {
        if seen == self.room.number {
            return None;
        }
        if seen == 0 || self.recent(seen.saturating_add(1)).is_none() {
            return Some(Backlog::Snapshot);
        }
        let viewer = self.viewer(member);
        let is_missing = |recent: &&RecentEntry| {
            recent.entry.number > seen && viewer.is_none_or(|id| recent.audience.includes(id))
        };
        let numbers: Vec<u64> =
            self.recent.iter().filter(is_missing).map(|recent| recent.entry.number).collect();
        (!numbers.is_empty()).then_some(Backlog::Entries(numbers))
    }

    /// Returns whether participants who get these entries get them in different forms.
    pub(crate) fn is_personal(&self, numbers: &[u64]) -> bool {
        let mut entries = numbers.iter().filter_map(|number| self.recent(*number));
        entries.any(|recent| is_personal(&recent.entry))
    }

    /// Serializes the entries with these numbers for a member. Returns `None` if one of them is no
    /// longer in memory.
    pub(crate) fn entries_for(&self, member: Member, numbers: &[u64]) -> Option<Arc<str>> {
        let entry = |number: &u64| {
            let entry = &self.recent(*number)?.entry;
            Some(match self.viewer(member) {
                Some(viewer) => self.room.entry_seen_by(entry, viewer),
                None => entry.clone(),
            })
        };
        let entries = numbers.iter().map(entry).collect::<Option<_>>()?;
        Some(to_json(&FromHost::Entries(entries)).into())
    }

    /// Serializes a snapshot for a member.
    pub(crate) fn snapshot_for(&self, member: Member) -> Arc<str> {
        let viewer = self.viewer(member);
        let room = viewer.map_or_else(|| self.room.clone(), |viewer| self.room.seen_by(viewer));
        to_json(&FromHost::Snapshot(Box::new(room))).into()
    }
}

/// Serializes a value as JSON.
pub fn to_json(value: &impl Serialize) -> String {
    // Serialization fails only for maps with non-string keys, and no type here has one.
    serde_json::to_string(value).unwrap_or_default()
}
