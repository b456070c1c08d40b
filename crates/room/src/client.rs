//! A page's end of the line to the host: what it knows of the room, and what it wants done.
//!
//! Pure: whoever has the socket hands over what comes, and sends what [`Client::next_message`] gives.

use std::collections::VecDeque;

use crate::act::{ParticipantId, RoomAct};
use crate::message::{FromHost, HostTrouble, PROTOCOL, ToHost};
use crate::refusal::RoomRefusal;
use crate::room::Room;
use crate::token::RoomToken;

/// The most acts that wait to be sent. A page that is cut off for long does not come back with a flood.
const MAX_WAITING: usize = 50;

/// After so many milliseconds without the page that conducts, another one of the presenter's goes on. A page that is
/// loaded again is back before.
const MAX_ABSENCE_MS: u64 = 10_000;

/// A page's end of the connection to the host, with its copy of the room.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Client {
    /// The room's code; empty until the host has given one.
    code: String,
    token: RoomToken,
    /// The name of somebody new.
    name: String,
    you: Option<ParticipantId>,
    /// Whether this is a page of the presenter.
    is_presenter: bool,
    /// The secret that admits this page as one of the presenter's.
    invitation: Option<RoomToken>,
    room: Room,
    /// The participants who have a page open.
    here: Vec<ParticipantId>,
    /// Whether the page is open that opened the room.
    is_opener_here: bool,
    /// Since when no page conducts, in milliseconds on the wall.
    absent_since: Option<u64>,
    /// Where others reach the host, if it knows better than the page's own address.
    address: String,
    /// After how many hours without anybody the room ends; 0 until the host has said so.
    kept_hours: u32,
    /// Whether the host has let this page in, and whether the line has held since.
    is_member: bool,
    is_in: bool,
    /// The last entry when the host let this page in: with it the page knows the room.
    expected: u64,
    /// The last act that was given a number.
    last_id: u64,
    /// The queued acts; the first one is in flight if `is_sent`.
    waiting: VecDeque<RoomAct>,
    is_sent: bool,
    /// Whether the first one has ever been sent, be it on a line that is gone.
    was_sent: bool,
}

/// The outcome of handling a message from the host.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reception {
    /// The room, or who is there, has changed.
    News,
    /// This act has changed nothing, for this reason.
    Refused(RoomAct, RoomRefusal),
    /// Something between is missing: the page has to come in again.
    Gap,
    /// The host can't go on with this page.
    Trouble(HostTrouble),
}

impl Client {
    fn new(token: RoomToken, code: &str, name: &str) -> Self {
        Self {
            code: code.to_owned(),
            token,
            name: name.to_owned(),
            you: None,
            is_presenter: false,
            invitation: None,
            room: Room::default(),
            here: Vec::new(),
            is_opener_here: false,
            absent_since: None,
            address: String::new(),
            kept_hours: 0,
            is_member: false,
            is_in: false,
            expected: 0,
            last_id: 0,
            waiting: VecDeque::new(),
            is_sent: false,
            was_sent: false,
        }
    }

    /// The page of somebody who opens a room.
    #[must_use]
    pub fn presenter(token: RoomToken) -> Self {
        Self { is_presenter: true, ..Self::new(token, "", "") }
    }

    /// Another page of a presenter, who has invited it.
    #[must_use]
    pub fn invited(token: RoomToken, code: &str, invitation: RoomToken) -> Self {
        let invitation = Some(invitation);
        Self { is_presenter: true, invitation, ..Self::new(token, code, "") }
    }

    /// The page of somebody who comes into a room.
    #[must_use]
    pub fn newcomer(token: RoomToken, code: &str, name: &str) -> Self {
        Self::new(token, code, name)
    }

    /// A page that has been in a room before.
    #[must_use]
    pub fn returning(
        token: RoomToken,
        code: &str,
        you: Option<ParticipantId>,
        is_presenter: bool,
    ) -> Self {
        Self { you, is_presenter, is_member: true, ..Self::new(token, code, "") }
    }

    /// The first message to send on a new connection.
    #[must_use]
    pub fn greeting(&self) -> ToHost {
        let (version, token) = (PROTOCOL, self.token);
        if self.code.is_empty() {
            return ToHost::Open { version, token };
        }
        let (room, name, invitation) = (self.code.clone(), self.name.clone(), self.invitation);
        ToHost::Enter { version, room, token, name, seen: self.room.number, invitation }
    }

    /// The line is gone. What was under way is sent again on the next one: it counts once.
    pub fn lose_line(&mut self) {
        (self.is_in, self.is_sent) = (false, false);
    }

    /// Something is to be done. `false` if too much waits already.
    pub fn ask(&mut self, act: RoomAct) -> bool {
        let has_space = self.waiting.len() < MAX_WAITING;
        if has_space {
            self.waiting.push_back(act);
        }
        has_space
    }

    /// The next message to send, if any: one act at a time.
    pub fn next_message(&mut self) -> Option<ToHost> {
        if !self.is_in || self.is_sent {
            return None;
        }
        let act = self.waiting.front()?.clone();
        (self.is_sent, self.was_sent) = (true, true);
        Some(ToHost::Do { id: self.last_id + 1, act })
    }

    /// The host has said something.
    pub fn hear(&mut self, message: FromHost) -> Reception {
        match message {
            FromHost::Welcome { room, you, last_id, number, address, kept_hours } => {
                (self.expected, self.kept_hours) = (number, kept_hours);
                (self.code, self.you, self.address) = (room, you, address);
                // An act whose answer got lost on the way is sent again, for the same answer.
                let is_unanswered = self.was_sent && last_id == self.last_id + 1;
                if !is_unanswered {
                    self.last_id = last_id;
                }
                (self.is_member, self.is_in, self.is_sent) = (true, true, false);
                Reception::News
            }
            FromHost::Short(room) => {
                self.room = *room;
                Reception::News
            }
            FromHost::News(entries) => {
                let seen = self.room.number;
                for entry in entries.iter().filter(|entry| entry.number > seen) {
                    if entry.number != self.room.number + 1 {
                        return Reception::Gap;
                    }
                    self.room.apply(entry);
                }
                Reception::News
            }
            FromHost::Accepted { id, .. } => {
                self.settle(id);
                Reception::News
            }
            FromHost::Refused { id, why } => match self.settle(id) {
                Some(act) => Reception::Refused(act, why),
                None => Reception::News,
            },
            FromHost::Here(here) => {
                self.is_opener_here = here.contains(&None);
                self.here = here.into_iter().flatten().collect();
                Reception::News
            }
            FromHost::Trouble(trouble) => Reception::Trouble(trouble),
        }
    }

    /// The act with this number has been dealt with.
    fn settle(&mut self, id: u64) -> Option<RoomAct> {
        if id != self.last_id + 1 {
            return None;
        }
        self.last_id = id;
        (self.is_sent, self.was_sent) = (false, false);
        self.waiting.pop_front()
    }

    /// The room as far as this page has heard.
    #[must_use]
    pub fn room(&self) -> &Room {
        &self.room
    }

    /// The room's code; empty until there is one.
    #[must_use]
    pub fn code(&self) -> &str {
        &self.code
    }

    /// The token that identifies this page to the host. It must stay secret.
    #[must_use]
    pub fn token(&self) -> RoomToken {
        self.token
    }

    /// Where others reach the host, if it knows better than the page's own address; else empty.
    #[must_use]
    pub fn address(&self) -> &str {
        &self.address
    }

    /// After how many hours without anybody the room ends.
    #[must_use]
    pub fn kept_hours(&self) -> u32 {
        self.kept_hours
    }

    /// Whether this is a page of the presenter.
    #[must_use]
    pub fn is_presenter(&self) -> bool {
        self.is_presenter
    }

    /// Whether this is the page of the presenter that conducts.
    #[must_use]
    pub fn conducts(&self) -> bool {
        self.is_presenter && self.room.conductor == self.you
    }

    /// Whether the page that conducts has been gone for so long that another one goes on.
    pub fn misses_conductor(&mut self, now_ms: u64) -> bool {
        let conductor = self.room.conductor;
        let is_here = conductor.map_or(self.is_opener_here, |id| self.here.contains(&id));
        if is_here || !self.knows_room() {
            self.absent_since = None;
            return false;
        }
        now_ms.saturating_sub(*self.absent_since.get_or_insert(now_ms)) >= MAX_ABSENCE_MS
    }

    /// This page's participant id; `None` for the page that opened the room.
    #[must_use]
    pub fn you(&self) -> Option<ParticipantId> {
        self.you
    }

    /// The participants who have a page open right now.
    #[must_use]
    pub fn here(&self) -> &[ParticipantId] {
        &self.here
    }

    /// Whether the host has let this page in, though the line may be gone since.
    #[must_use]
    pub fn is_member(&self) -> bool {
        self.is_member
    }

    /// Whether the page is in the room, and the line holds.
    #[must_use]
    pub fn is_in(&self) -> bool {
        self.is_in
    }

    /// Whether the page is in the room and has heard all that had happened before.
    #[must_use]
    pub fn knows_room(&self) -> bool {
        self.is_in && self.room.number >= self.expected
    }

    /// Whether all that was to be done has been dealt with.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.waiting.is_empty()
    }
}
