//! The persistent state of one room, and a cache of its recent entries.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::kept_votes::KeptVotes;
use super::rate_limit::RateLimit;
use super::record::StoredEntry;
use crate::limits::{MAX_ACTIONS_PER_SECOND, MAX_PARTICIPANTS, MAX_PRESENTER_ACTIONS_PER_SECOND};
use crate::model::action::{ParticipantId, RoomAction, RoomEntry};
use crate::model::journal::Journal;
use crate::model::rejection::RoomRejection;
use crate::model::state::Room;
use crate::model::token::RoomToken;
use crate::protocol::{FromHost, FullSnapshot};

/// A member of a room. `None` stands for the page that opened the room.
pub type Member = Option<ParticipantId>;

/// The number of the entry that an action produced, or the reason it was rejected.
pub type ActionOutcome = Result<u64, RoomRejection>;

/// The kind of page that an update is sent to. This determines how much of the journal the update
/// includes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Recipient {
    WithoutJournal,
    Participant,
    Presenter,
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
    /// The Unix time in milliseconds at which the room was opened.
    opened_ms: u64,
    /// The Unix time in milliseconds of the last entry.
    last_ms: u64,
    room: Room,
    #[serde(default, skip_serializing_if = "Journal::is_empty")]
    journal: Journal,
    #[serde(default, skip_serializing_if = "KeptVotes::is_empty")]
    kept_votes: KeptVotes,
    presenter: MemberRecord,
    /// The single-use secret that lets another presenter page join.
    #[serde(default)]
    invitation: Option<RoomToken>,
    /// Everyone who has joined, up to [`MAX_MEMBER_RECORDS`]. Removed members stay here so that
    /// their tokens are rejected.
    #[serde(rename = "badges")]
    members: BTreeMap<ParticipantId, MemberRecord>,
    /// The latest entries and their sizes. We use them to update pages that are only slightly
    /// behind.
    #[serde(skip)]
    recent: VecDeque<(RoomEntry, usize)>,
    #[serde(skip)]
    recent_bytes: usize,
    /// The size of the entries stored since the last snapshot.
    #[serde(skip)]
    bytes_since_snapshot: usize,
    /// The size of the last snapshot.
    #[serde(skip)]
    snapshot_bytes: usize,
    /// A cache of serialized updates. The key is the number of the receiving page's last entry and
    /// the kind of page.
    #[serde(skip)]
    updates: BTreeMap<(u64, Recipient), Arc<str>>,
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
            opened_ms: now_ms,
            last_ms: now_ms,
            room: Room::default(),
            journal: Journal::default(),
            kept_votes: KeptVotes::default(),
            presenter: MemberRecord::new(presenter),
            invitation: None,
            members: BTreeMap::new(),
            recent: VecDeque::new(),
            recent_bytes: 0,
            bytes_since_snapshot: 0,
            snapshot_bytes: 0,
            updates: BTreeMap::new(),
        }
    }

    /// Applies a stored entry.
    pub(crate) fn restore(&mut self, record: StoredEntry, bytes: usize) {
        let StoredEntry { entry, id, token } = record;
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
            (RoomAction::Invite(_), ..) => self.invitation = token,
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

    /// Returns the state that all pages share.
    pub(crate) fn room(&self) -> &Room {
        &self.room
    }

    /// Returns the Unix time in milliseconds of the last entry.
    pub(crate) fn last_ms(&self) -> u64 {
        self.last_ms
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
        Ok((newcomer, StoredEntry { entry, id: 0, token: Some(token) }))
    }

    /// Validates an action and returns its outcome. If the action is new and accepted, also returns
    /// the log entries that the caller must append, in order.
    ///
    /// If the member is retrying their last action, returns the original outcome. If they are
    /// retrying an earlier action, returns `None`.
    pub(super) fn submit(
        &mut self,
        now_ms: u64,
        member: Member,
        id: u64,
        action: RoomAction,
    ) -> Option<(ActionOutcome, Vec<StoredEntry>)> {
        let is_presenter = self.room.is_presenter(member);
        let Some(record) = self.record_mut(member) else {
            return Some((Err(RoomRejection::NoSuchMember), Vec::new()));
        };
        if id <= record.last_id {
            return (id == record.last_id).then_some((record.outcome, Vec::new()));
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
        let checked = checked.and_then(|()| self.journal.check(is_presenter, &action));
        let around = checked.map(|()| self.kept_votes.around(&self.room, &self.journal, &action));
        let (before, after) = around.unwrap_or_default();
        let outcome = checked.map(|()| self.room.number + before.len() as u64 + 1);
        if let Some(record) = self.record_mut(member) {
            (record.last_id, record.outcome) = (id, outcome);
        }
        if outcome.is_err() {
            return Some((outcome, Vec::new()));
        }
        let (action, token) = match action {
            RoomAction::Invite(secret) => (RoomAction::Invite(None), secret),
            action => (action, None),
        };
        let entry = self.next_entry(now_ms, member, action);
        self.record_token(&entry, token);
        let added = |(by, action)| StoredEntry {
            entry: self.next_entry(now_ms, by, action),
            id: 0,
            token: None,
        };
        let mut stored: Vec<_> = before.into_iter().map(added).collect();
        stored.push(StoredEntry { entry, id, token });
        stored.extend(after.into_iter().map(added));
        (0..).zip(&mut stored).for_each(|(nth, record)| record.entry.number += nth);
        Some((outcome, stored))
    }

    fn next_entry(&self, now_ms: u64, by: Member, action: RoomAction) -> RoomEntry {
        let at_ms = now_ms.saturating_sub(self.opened_ms);
        RoomEntry { number: self.room.number + 1, at_ms, by, action }
    }

    /// Appends an entry whose stored size is `bytes`.
    pub(crate) fn push(&mut self, entry: RoomEntry, bytes: usize) {
        self.kept_votes.record(&self.room, &self.journal, &entry);
        self.journal.record(&self.room, &entry);
        self.room.apply(&entry);
        self.last_ms = self.opened_ms + entry.at_ms;
        self.updates.clear();
        self.bytes_since_snapshot += bytes;
        self.recent_bytes += bytes;
        self.recent.push_back((entry, bytes));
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
            && let Some((_, bytes)) = self.recent.pop_front()
        {
            self.recent_bytes -= bytes;
        }
    }

    /// Clears the cache of serialized updates, which could otherwise grow to hold one update per
    /// page.
    pub(crate) fn clear_updates(&mut self) {
        self.updates.clear();
    }

    /// Returns the serialized update for a page whose last entry is number `seen`. The update
    /// contains the entries that the page is missing, or a snapshot if the page has no entries yet
    /// or the missing ones are no longer cached.
    pub(crate) fn update_after(&mut self, seen: u64, recipient: Recipient) -> Arc<str> {
        let (room, journal, recent) = (&self.room, &self.journal, &self.recent);
        let updates = self.updates.entry((seen, recipient)).or_insert_with(|| {
            let missed = room.number.checked_sub(seen).map_or(usize::MAX, |count| count as usize);
            if seen > 0 && missed <= recent.len() {
                let missed = recent.range(recent.len() - missed..);
                let update = FromHost::Entries(missed.map(|(entry, _)| entry.clone()).collect());
                return to_json(&update).into();
            }
            let journal = match recipient {
                Recipient::WithoutJournal => Journal::default(),
                Recipient::Participant => journal.for_participants(),
                Recipient::Presenter => journal.clone(),
            };
            if journal.is_empty() {
                return to_json(&FromHost::Snapshot(Box::new(room.clone()))).into();
            }
            to_json(&FullSnapshot { journal, room: room.clone() }).into()
        });
        Arc::clone(updates)
    }
}

/// Serializes a value as JSON.
pub fn to_json(value: &impl Serialize) -> String {
    // Serialization fails only for maps with non-string keys, and no type here has one.
    serde_json::to_string(value).unwrap_or_default()
}
