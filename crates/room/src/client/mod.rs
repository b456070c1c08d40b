//! The client side of the protocol: a page's copy of the room and its queue of actions.
//!
//! This module does no I/O. The caller owns the socket, passes incoming messages to
//! [`Client::handle`] and sends whatever [`Client::next_message`] returns.

pub mod watchdog;

use std::collections::{BTreeSet, VecDeque};

use serde::{Deserialize, Serialize};

use crate::model::action::{Answering, RoomAction, RoomEntry};
use crate::model::member::ParticipantId;
use crate::model::question::{Poll, RoomQuestion};
use crate::model::rejection::RoomRejection;
use crate::model::state::Room;
use crate::model::token::RoomToken;
use crate::protocol::{FromHost, HostError, PROTOCOL, ToHost};

/// The maximum number of queued actions, so that a page does not flood the host after a long
/// outage.
const MAX_QUEUED: usize = 50;

/// The maximum number of queued actions that still leaves space for a vote or a reveal.
const MAX_QUEUED_TAPS: usize = 2_000;

/// How long the conductor may be disconnected before another presenter page takes over. This is
/// long enough for the conductor to reload its page.
const MAX_ABSENCE_MS: u64 = 10_000;

/// A page's protocol state, including its copy of the room.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Client {
    /// The room's code, or empty until the host assigns one.
    code: String,
    token: RoomToken,
    /// The name to join under.
    name: String,
    participant_id: Option<ParticipantId>,
    /// Whether this is a presenter page.
    is_presenter: bool,
    /// The secret that lets this page join as a presenter page.
    invitation: Option<RoomToken>,
    room: Room,
    /// The room time minus the page's own clock, once the host has been heard.
    clock_offset_ms: Option<i64>,
    /// The latest room time that this page has received or derived.
    known_ms: u64,
    /// The secret that the presenter pages share.
    page_key: Option<RoomToken>,
    /// The connected participants.
    connected: Vec<ParticipantId>,
    /// Whether the page that opened the room is connected.
    is_opener_connected: bool,
    /// When this page first noticed that the conductor was disconnected, in Unix milliseconds.
    absent_since: Option<u64>,
    /// The host's public URL, or empty.
    address: String,
    /// How many hours the host keeps the room after everyone has disconnected. This is 0 until the
    /// host's welcome message arrives.
    retention_hours: u32,
    /// Whether the host has ever admitted this page.
    is_member: bool,
    /// Whether the host has admitted this page on the current connection.
    is_admitted: bool,
    /// The number of the entry up to which the page must catch up, according to the host's welcome.
    welcome_number: u64,
    /// The id of the last action that the host has accepted or rejected.
    last_id: u64,
    /// The queued actions. If `is_in_flight` is set, the first one is in flight.
    queue: VecDeque<RoomAction>,
    is_in_flight: bool,
    /// Whether the first action in the queue has ever been sent, even on an earlier connection.
    was_sent: bool,
}

/// What a page must store so that no tap is lost if it is closed while the host is out of reach.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Outbox {
    /// The votes or reveals that the host has yet to acknowledge.
    taps: Vec<RoomAction>,
    /// What a presenter needs in order to record more reveals.
    clock_offset_ms: Option<i64>,
    #[serde(default)]
    known_ms: u64,
    page_key: Option<RoomToken>,
}

impl Outbox {
    /// Converts the outbox for the next page, whose [clock](crate::SteadyClock) starts at the wall clock.
    /// The arguments are this page's clock and the wall clock now.
    pub fn for_next_page(mut self, now_ms: u64, wall_ms: u64) -> Self {
        let lead_ms = now_ms.checked_signed_diff(wall_ms).unwrap_or(0);
        self.clock_offset_ms = self.clock_offset_ms.map(|offset| offset + lead_ms);
        self
    }
}

/// The outcome of handling a message from the host.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reception {
    /// The room or the list of connected pages may have changed.
    Updated,
    /// The host rejected an action. The fields are the action and the reason.
    Rejected(RoomAction, RoomRejection),
    /// A log entry is missing, so the page must reconnect.
    Gap,
    /// The host reported a fatal error and is closing the connection.
    Error(HostError),
}

impl Client {
    fn new(token: RoomToken, code: &str, name: &str) -> Self {
        Self {
            code: code.to_owned(),
            token,
            name: name.to_owned(),
            participant_id: None,
            is_presenter: false,
            invitation: None,
            room: Room::default(),
            clock_offset_ms: None,
            known_ms: 0,
            page_key: None,
            connected: Vec::new(),
            is_opener_connected: false,
            absent_since: None,
            address: String::new(),
            retention_hours: 0,
            is_member: false,
            is_admitted: false,
            welcome_number: 0,
            last_id: 0,
            queue: VecDeque::new(),
            is_in_flight: false,
            was_sent: false,
        }
    }

    /// Creates a client that opens a new room.
    #[must_use]
    pub fn presenter(token: RoomToken) -> Self {
        Self { is_presenter: true, ..Self::new(token, "", "") }
    }

    /// Creates a client that joins as another presenter page, using an invitation.
    #[must_use]
    pub fn invited(token: RoomToken, code: &str, invitation: RoomToken) -> Self {
        let invitation = Some(invitation);
        Self { is_presenter: true, invitation, ..Self::new(token, code, "") }
    }

    /// Creates a client that joins as a new participant.
    #[must_use]
    pub fn newcomer(token: RoomToken, code: &str, name: &str) -> Self {
        Self::new(token, code, name)
    }

    /// Creates a client for a page that is already a member of the room.
    #[must_use]
    pub fn returning(
        token: RoomToken,
        code: &str,
        participant_id: Option<ParticipantId>,
        is_presenter: bool,
    ) -> Self {
        Self { participant_id, is_presenter, is_member: true, ..Self::new(token, code, "") }
    }

    /// Returns the first message to send on a new connection.
    #[must_use]
    pub fn greeting(&self) -> ToHost {
        let (version, token) = (PROTOCOL, self.token);
        if self.code.is_empty() {
            return ToHost::Open { version, token };
        }
        let (room, name, invitation) = (self.code.clone(), self.name.clone(), self.invitation);
        ToHost::Enter { version, room, token, name, seen: self.room.number, invitation }
    }

    /// Records that the connection was lost. The action in flight is resent on the next connection,
    /// and the host applies it only once.
    pub fn mark_disconnected(&mut self) {
        (self.is_admitted, self.is_in_flight) = (false, false);
        // The host may have received an action that is now dropped, so its ID cannot be used again.
        if self.was_sent && self.queue.front().is_some_and(RoomAction::expires_with_connection) {
            (self.last_id, self.was_sent) = (self.last_id + 1, false);
        }
        self.queue.retain(|action| !action.expires_with_connection());
    }

    /// Returns whether this page may show an answer before the host has accepted its reveal. Any other
    /// presenter page is a remote control, whose screen the audience does not see.
    pub fn may_reveal_offline(&self) -> bool {
        self.participant_id.is_none() && self.is_conductor()
    }

    /// Returns the room time at `now_ms` by the page's own clock, once the host has been heard.
    pub fn advance_to(&mut self, now_ms: u64) -> Option<u64> {
        self.known_ms = now_ms.saturating_add_signed(self.clock_offset_ms?);
        Some(self.known_ms)
    }

    /// Queues an action. Returns `false` if the queue is full.
    pub fn submit(&mut self, action: RoomAction) -> bool {
        let has_space = match action.is_timed() {
            true => self.queue.len() < MAX_QUEUED_TAPS,
            false => self.queue.iter().filter(|queued| !queued.is_timed()).count() < MAX_QUEUED,
        };
        if has_space {
            self.queue.push_back(action);
        }
        has_space
    }

    /// Queues an action that the user has taken at `now_ms` by the page's own [clock](crate::SteadyClock).
    /// A remote control's reveal gets no time, because it counts only from when the host accepts it.
    pub fn submit_at(&mut self, mut action: RoomAction, now_ms: u64) -> bool {
        if let RoomAction::Vote { tapped_ms, .. }
        | RoomAction::Reveal { tapped_ms, .. }
        | RoomAction::Conceal { tapped_ms, .. } = &mut action
            && (!self.is_presenter || self.may_reveal_offline())
        {
            *tapped_ms = self.advance_to(now_ms);
        }
        // A latecomer must not get an answer that has left the screen before they joined.
        if let RoomAction::Conceal { question, tapped_ms } = &action {
            for queued in &mut self.queue {
                if let RoomAction::Reveal { question: revealed, concealed_ms, .. } = queued
                    && revealed == question
                {
                    *concealed_ms = concealed_ms.or(*tapped_ms);
                }
            }
        }
        self.submit(action)
    }

    /// Returns what must survive a reload. It is the default if there is nothing.
    #[must_use]
    pub fn outbox(&self) -> Outbox {
        if self.room.has_ended {
            return Outbox::default();
        }
        let waits = |action: &&RoomAction| action.is_timed() && !action.expires_with_connection();
        let taps = self.queue.iter().filter(waits).cloned().collect();
        let Self { clock_offset_ms, known_ms, page_key, .. } = *self;
        match page_key {
            Some(_) => Outbox { taps, clock_offset_ms, known_ms, page_key },
            None => Outbox { taps, ..Outbox::default() },
        }
    }

    /// Continues with the [`outbox`](Self::outbox) of the same member's earlier page. The room time
    /// does not go back, even if the clock that now reads `now_ms` has.
    pub fn restore(&mut self, outbox: Outbox, now_ms: u64) {
        let Outbox { taps, clock_offset_ms, known_ms, page_key } = outbox;
        self.queue.extend(taps);
        let least_offset = known_ms.checked_signed_diff(now_ms);
        self.clock_offset_ms = clock_offset_ms.and(clock_offset_ms.max(least_offset));
        (self.known_ms, self.page_key) = (known_ms, page_key);
    }

    /// Returns the rules for answering that the room will have once it has this page's queued actions.
    pub fn answering(&self) -> &Answering {
        let queued = self.queue.iter().rev().find_map(|action| match action {
            RoomAction::Answering(answering) => Some(answering),
            _ => None,
        });
        queued.unwrap_or(&self.room.answering)
    }

    /// Returns whether an action is waiting for the host's answer.
    #[must_use]
    pub fn is_queued(&self, action: &RoomAction) -> bool {
        self.queue.contains(action)
    }

    /// Returns the next message to send, if any. Only one action is in flight at a time.
    pub fn next_message(&mut self) -> Option<ToHost> {
        if !self.is_admitted || self.is_in_flight {
            return None;
        }
        let action = self.queue.front()?.clone();
        (self.is_in_flight, self.was_sent) = (true, true);
        Some(ToHost::Do { id: self.last_id + 1, action })
    }

    /// Parses and processes a message that has arrived at `now_ms` by the page's own clock. An unknown
    /// message is reported as a version mismatch.
    pub fn receive(&mut self, text: &str, now_ms: u64) -> Reception {
        let Ok(message) = serde_json::from_str(text) else {
            return Reception::Error(HostError::Version);
        };
        let offset = |at_ms: u64| at_ms.checked_signed_diff(now_ms);
        // A message is always late, so the largest offset on a connection is the best one.
        self.clock_offset_ms = match &message {
            FromHost::Welcome { at_ms, .. } => offset(*at_ms),
            FromHost::Entries(entries) => {
                self.clock_offset_ms.max(entries.last().and_then(|last| offset(last.at_ms)))
            }
            _ => self.clock_offset_ms,
        };
        self.advance_to(now_ms);
        self.handle(message)
    }

    /// Handles a message from the host.
    pub fn handle(&mut self, message: FromHost) -> Reception {
        match message {
            FromHost::Welcome {
                room,
                you: participant_id,
                last_id,
                number,
                page_key,
                address,
                retention_hours,
                ..
            } => {
                self.page_key = page_key;
                (self.welcome_number, self.retention_hours) = (number, retention_hours);
                (self.code, self.participant_id, self.address) = (room, participant_id, address);
                // If the host processed the pending action but its reply was lost, keep `last_id`.
                // The action is then resent under the same id, and the host repeats its reply.
                let is_unanswered = self.was_sent && last_id == self.last_id + 1;
                if !is_unanswered {
                    // Rejections are not persisted, so a restarted host can report an older id. If
                    // we adopted that id, we would resend the pending action under a different id
                    // than before, and the host could apply the action twice.
                    self.last_id = self.last_id.max(last_id);
                }
                (self.is_member, self.is_admitted, self.is_in_flight) = (true, true, false);
                Reception::Updated
            }
            FromHost::Snapshot(room) => {
                self.room = *room;
                Reception::Updated
            }
            FromHost::Entries(entries) => self.apply(&entries),
            FromHost::Accepted { id, .. } => {
                self.complete(id);
                Reception::Updated
            }
            FromHost::Rejected { id, reason } => match self.complete(id) {
                Some(action) if action.is_timed() && reason == RoomRejection::TooFast => {
                    self.queue.push_front(action);
                    Reception::Updated
                }
                Some(action) => Reception::Rejected(action, reason),
                None => Reception::Updated,
            },
            FromHost::Presence(connected) => {
                self.is_opener_connected = connected.contains(&None);
                self.connected = connected.into_iter().flatten().collect();
                Reception::Updated
            }
            FromHost::Error(error) => Reception::Error(error),
        }
    }

    fn apply(&mut self, entries: &[RoomEntry]) -> Reception {
        let seen = self.room.number;
        for entry in entries.iter().filter(|entry| entry.number > seen) {
            // Only a presenter page gets every entry.
            if self.is_presenter && entry.number != self.room.number + 1 {
                return Reception::Gap;
            }
            self.room.apply(entry);
            self.record_arrival(entry);
        }
        Reception::Updated
    }

    /// Counts a participant who has just joined as connected. The host reports connections only
    /// once a second, and a game that starts in between must not leave the newcomer out.
    fn record_arrival(&mut self, entry: &RoomEntry) {
        if self.is_presenter
            && entry.number > self.welcome_number
            && let (RoomAction::Join { .. }, Some(id)) = (&entry.action, entry.by)
            && !self.connected.contains(&id)
        {
            self.connected.push(id);
        }
    }

    /// Removes and returns the in-flight action if its id matches `id`, the id in the host's reply.
    fn complete(&mut self, id: u64) -> Option<RoomAction> {
        if id != self.last_id + 1 {
            return None;
        }
        self.last_id = id;
        (self.is_in_flight, self.was_sent) = (false, false);
        self.queue.pop_front()
    }

    /// Returns this page's copy of the room.
    #[must_use]
    pub fn room(&self) -> &Room {
        &self.room
    }

    /// Returns the room's code, which is empty until the host assigns one.
    #[must_use]
    pub fn code(&self) -> &str {
        &self.code
    }

    /// Returns the secret token that identifies this page to the host.
    #[must_use]
    pub fn token(&self) -> RoomToken {
        self.token
    }

    /// Returns the secret with which a presenter page [disguises](RoomToken::disguise) custom pages.
    #[must_use]
    pub fn page_key(&self) -> Option<RoomToken> {
        self.page_key
    }

    /// Returns the host's public URL, for use in join links. If the string is empty, the page
    /// should use its own URL instead.
    #[must_use]
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Returns how many hours the host keeps the room after everyone has disconnected.
    #[must_use]
    pub fn retention_hours(&self) -> u32 {
        self.retention_hours
    }

    /// Returns whether this is a presenter page.
    #[must_use]
    pub fn is_presenter(&self) -> bool {
        self.is_presenter
    }

    /// Returns whether this page is the conductor.
    #[must_use]
    pub fn is_conductor(&self) -> bool {
        self.is_presenter && self.room.conductor == self.participant_id
    }

    /// Returns whether the conductor has been disconnected long enough for this page to take over.
    pub fn is_conductor_gone(&mut self, now_ms: u64) -> bool {
        let conductor = self.room.conductor;
        let is_connected =
            conductor.map_or(self.is_opener_connected, |id| self.connected.contains(&id));
        if is_connected || !self.is_caught_up() {
            self.absent_since = None;
            return false;
        }
        now_ms.saturating_sub(*self.absent_since.get_or_insert(now_ms)) >= MAX_ABSENCE_MS
    }

    /// Returns this page's participant id, or `None` if this is the page that opened the room.
    #[must_use]
    pub fn participant_id(&self) -> Option<ParticipantId> {
        self.participant_id
    }

    /// Iterates over the participants who are disconnected.
    pub fn offline(&self) -> impl Iterator<Item = ParticipantId> {
        self.room.participants.keys().copied().filter(|id| !self.connected.contains(id))
    }

    /// Returns the participants who are connected.
    #[must_use]
    pub fn connected(&self) -> &[ParticipantId] {
        &self.connected
    }

    /// Returns whether the host has ever admitted this page.
    #[must_use]
    pub fn is_member(&self) -> bool {
        self.is_member
    }

    /// Returns whether the page is connected and in the room.
    #[must_use]
    pub fn is_connected(&self) -> bool {
        self.is_admitted
    }

    /// Returns whether the page is in the room and has caught up with the room's log.
    #[must_use]
    pub fn is_caught_up(&self) -> bool {
        self.is_admitted && self.room.number >= self.welcome_number
    }

    /// Returns this page's latest vote in the open poll, if the host has yet to answer it.
    #[must_use]
    pub fn pending_vote(&self) -> Option<&BTreeSet<u8>> {
        let poll = self.room.poll.as_ref()?;
        let (_, chosen) = self.queued_votes().rfind(|(question, _)| **question == poll.question)?;
        Some(chosen)
    }

    /// Iterates over the votes that the host has yet to answer, oldest first.
    pub fn queued_votes(&self) -> impl DoubleEndedIterator<Item = (&RoomQuestion, &BTreeSet<u8>)> {
        self.queue.iter().filter_map(|action| match action {
            RoomAction::Vote { question, chosen, .. } => Some((question, chosen)),
            _ => None,
        })
    }

    /// Returns the questions whose answers the room will take to be on the presenter's screen, once it has
    /// this page's queued actions.
    #[must_use]
    pub fn shown_answers(&self) -> Vec<&RoomQuestion> {
        let shown = self.room.journal.questions.iter().filter(|asked| asked.is_shown());
        let mut shown: Vec<_> = shown.map(|asked| &asked.poll.question).collect();
        for action in &self.queue {
            match action {
                RoomAction::Reveal { question, .. } if !shown.contains(&question) => {
                    shown.push(question)
                }
                RoomAction::Conceal { question, .. } => shown.retain(|other| *other != question),
                _ => {}
            }
        }
        shown
    }

    /// Returns whether this presenter page may show the answer to the open poll.
    pub fn shows_answer(&self) -> bool {
        let is_recorded = |poll: &Poll| self.shown_answers().contains(&&poll.question);
        match self.may_reveal_offline() {
            true => self.room.poll.as_ref().is_some_and(is_recorded),
            false => self.room.is_revealed(),
        }
    }

    /// Returns whether the host has answered every queued action.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.queue.is_empty()
    }
}
