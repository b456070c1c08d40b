//! The host of rooms as a pure value: time, chance and connections come from outside, and it says what
//! is to be kept and what is to be said to whom.
//!
//! The caller loops: it lets the host [hear](RoomHost::hear) all messages that have arrived,
//! [persists](RoomHost::take_unkept) the changes, and only then lets it [tell](RoomHost::tell) the
//! pages.
//!
//! Several hosts can have the same rooms, if what they keep has one order. A host that is overtaken goes back
//! to the copy of itself from before it heard, [goes on](RoomHost::go_on) by what the other one has kept, and
//! hears it all again: an act that counted already counts once.
//!
//! | file | holds |
//! | --- | --- |
//! | `mod.rs` | all rooms, which page is in which, who may try how often |
//! | `open_room.rs` | one room with the pages that are in it |
//! | `hosted_room.rs` | one room: tokens, repeated acts, the last entries |
//! | `kept.rs` | what is kept on a disk |
//! | `code.rs` | codes that can be said aloud |
//! | `page_queues.rs` | which pages are connected, and where what is said to them waits |
//! | `allowance.rs` | how much somebody may do in a time |

mod allowance;
mod code;
mod hosted_room;
mod kept;
mod open_room;
mod page_queues;

use std::collections::BTreeMap;
use std::mem;
use std::net::IpAddr;

use self::allowance::Allowance;
use self::hosted_room::{HostedRoom, Who, text_of};
use self::kept::KeptEntry;
pub use self::kept::ToKeep;
use self::open_room::{HOUR_MS, OpenRoom, RoomPage};
pub use self::page_queues::{PageId, PageQueues};
use crate::act::{ParticipantId, RoomAct};
use crate::limits::{MAX_ROOMS, MAX_TRIES_AT_ONCE, TRY_COST_MS};
use crate::message::{FromHost, HostTrouble, ToHost};
use crate::refusal::RoomRefusal;
use crate::room::Room;
use crate::token::RoomToken;

/// A message from a page, with the inputs that the host can't obtain itself.
#[derive(Clone, Debug)]
pub struct PageMessage {
    /// Milliseconds since 1970.
    pub now_ms: u64,
    /// The sending page.
    pub page: PageId,
    /// Where the page is.
    pub from: IpAddr,
    /// The message, as parsed by [`ToHost::read`].
    pub message: Result<ToHost, HostTrouble>,
    /// Anything, unforeseeable.
    pub chance: u64,
}

/// Facts about a host, sent to every page that enters a room.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct HostFacts {
    /// Where others reach it; empty if a page knows as well.
    pub address: String,
    /// After how many hours without anybody a room ends.
    pub kept_hours: u32,
}

/// All rooms of a host.
#[derive(Clone, Debug, Default)]
pub struct RoomHost {
    facts: HostFacts,
    rooms: BTreeMap<String, OpenRoom>,
    /// The room of each page that is in one.
    places: BTreeMap<PageId, String>,
    /// The remaining allowance of tries for each IP address.
    tries: BTreeMap<IpAddr, Allowance>,
    unkept: Vec<ToKeep>,
    answers: Vec<(PageId, FromHost)>,
}

/// A new room costs as much as so many wrong codes.
const TRIES_FOR_A_ROOM: u64 = 2;

impl RoomHost {
    /// A host without rooms.
    pub fn new(facts: HostFacts) -> Self {
        Self { facts, ..Self::default() }
    }

    /// Takes up a room that was kept, here or by another host: all of it, and the entries behind that.
    /// Its members have at least an hour to come back.
    ///
    /// # Errors
    /// When this was written by another version, or is damaged.
    pub fn restore<'a>(
        &mut self,
        now_ms: u64,
        code: &str,
        whole: &str,
        entries: impl IntoIterator<Item = &'a str>,
    ) -> Result<(), serde_json::Error> {
        let mut hosted: HostedRoom = serde_json::from_str(whole)?;
        hosted.shortened(whole.len());
        for text in entries {
            hosted.restore(serde_json::from_str(text)?, text.len());
        }
        let latest = now_ms.saturating_sub(self.kept_ms()) + HOUR_MS;
        let left_ms = hosted.last_ms().max(latest);
        match self.rooms.get_mut(code) {
            Some(room) => room.catch_up(hosted, whole.len()),
            None => drop(self.rooms.insert(code.to_owned(), OpenRoom::new(hosted, left_ms))),
        }
        Ok(())
    }

    /// Another host has kept this entry of a room.
    ///
    /// # Errors
    /// As [`RoomHost::restore`].
    pub fn go_on(&mut self, code: &str, text: &str) -> Result<(), serde_json::Error> {
        let kept: KeptEntry = serde_json::from_str(text)?;
        let Some(room) = self.rooms.get_mut(code) else { return Ok(()) };
        if kept.entry.number == room.hosted().room().number + 1 {
            let sent_out = sent_out_by(&kept.entry.act);
            room.hosted_mut().restore(kept, text.len());
            room.has_news = true;
            self.send_out(code, sent_out);
        }
        Ok(())
    }

    /// Another host has ended this room.
    pub fn end(&mut self, code: &str) {
        for page in self.rooms.remove(code).into_iter().flat_map(|room| room.pages.into_keys()) {
            self.dismiss(page, HostTrouble::Refused(RoomRefusal::Over));
        }
    }

    /// Serializes who has a page open at this host, for [`RoomHost::hear_host`] at the others.
    pub fn pages_here(&self) -> String {
        let pages = |room: &OpenRoom| -> Vec<(Who, u64)> {
            room.pages.values().map(|page| (page.who, page.since_ms)).collect()
        };
        let rooms = self.rooms.iter().filter(|(_, room)| !room.pages.is_empty());
        text_of(&rooms.map(|(code, room)| (code, pages(room))).collect::<BTreeMap<_, _>>())
    }

    /// Another host, which no other one shares its number with, says who has a page open there.
    pub fn hear_host(&mut self, now_ms: u64, host: u64, pages: &str) {
        // What a host of another version says is left to it.
        let Ok(mut pages) = serde_json::from_str::<BTreeMap<String, Vec<(Who, u64)>>>(pages) else {
            return;
        };
        let mut older = Vec::new();
        for (code, room) in &mut self.rooms {
            let pages = pages.remove(code).unwrap_or_default();
            older.extend(room.hear_host(now_ms, host, pages.into_iter().collect()));
        }
        older.into_iter().for_each(|page| self.dismiss(page, HostTrouble::Elsewhere));
    }

    /// How many rooms there are, and how many pages are in one.
    pub fn counts(&self) -> (usize, usize) {
        (self.rooms.len(), self.places.len())
    }

    /// The room with this code, as far as it has come.
    pub fn room(&self, code: &str) -> Option<&Room> {
        self.rooms.get(code).map(|room| room.hosted().room())
    }

    fn kept_ms(&self) -> u64 {
        u64::from(self.facts.kept_hours.max(1)) * HOUR_MS
    }

    /// Hears what a page says.
    pub fn hear(&mut self, received: PageMessage) {
        let PageMessage { now_ms, page, from, message, chance } = received;
        let is_in = self.places.contains_key(&page);
        let done = match message {
            Ok(ToHost::Do { id, act }) if is_in => {
                self.act(now_ms, page, id, act);
                Ok(())
            }
            Ok(ToHost::Open { token, .. }) if !is_in => self
                .open(now_ms, from, token, chance)
                .map(|code| self.welcome(now_ms, page, &code, None, 0)),
            Ok(ToHost::Enter { room, token, name, seen, invitation, .. }) if !is_in => {
                let code = code::meant_by(&room);
                let who = self.enter(now_ms, from, &code, token, (name, invitation));
                who.map(|who| self.welcome(now_ms, page, &code, who, seen))
            }
            Ok(_) => Err(HostTrouble::Unreadable),
            Err(trouble) => Err(trouble),
        };
        if let Err(trouble) = done {
            self.answers.push((page, FromHost::Trouble(trouble)));
        }
    }

    /// A page is gone.
    pub fn forget(&mut self, now_ms: u64, page: PageId) {
        let Some(room) = self.places.remove(&page).and_then(|code| self.rooms.get_mut(&code))
        else {
            return;
        };
        room.pages.remove(&page);
        room.left_ms = now_ms;
        room.here_changed = true;
    }

    /// Once a second: rooms end in which nobody has been for long, and presenters are told who is here.
    pub fn look_round(&mut self, now_ms: u64) {
        let kept_ms = self.kept_ms();
        self.rooms.values_mut().for_each(|room| room.forget_hosts(now_ms));
        let ended = self.rooms.extract_if(.., |_, room| room.has_ended(now_ms, kept_ms));
        self.unkept.extend(ended.map(|(code, _)| ToKeep::Gone { code }));
        self.tries.retain(|_, tries| !tries.is_full(now_ms));
        for room in self.rooms.values_mut().filter(|room| room.here_changed) {
            room.here_changed = false;
            let here = FromHost::Here(room.here().into_iter().collect());
            let is_presenter = |page: &RoomPage| room.hosted().room().is_led_by(page.who);
            let presenters = room.pages.iter().filter(|(_, page)| is_presenter(page));
            self.answers.extend(presenters.map(|(page, _)| (*page, here.clone())));
        }
    }

    /// Takes the records that must be persisted before [`RoomHost::tell`] is called.
    pub fn take_unkept(&mut self) -> Vec<ToKeep> {
        mem::take(&mut self.unkept)
    }

    /// Tells everybody what they have to know. Whoever lags behind is told later, and then all at once.
    pub fn tell(&mut self, queues: &mut impl PageQueues) {
        for (page, message) in mem::take(&mut self.answers) {
            if matches!(message, FromHost::Accepted { .. }) {
                self.tell_news(page, queues);
            }
            let has_space = queues.space(page) > 0;
            if has_space {
                queues.push(page, text_of(&message).into());
            }
            // A page that does not take its answers has to ask for them anew.
            if !has_space || matches!(message, FromHost::Trouble(_)) {
                queues.close(page);
            }
        }
        for room in self.rooms.values_mut().filter(|room| room.has_news) {
            room.tell_all(queues);
        }
    }

    fn tell_news(&mut self, page: PageId, queues: &mut impl PageQueues) {
        if let Some(room) = self.places.get(&page).and_then(|code| self.rooms.get_mut(code)) {
            room.tell(page, queues, 1);
        }
    }

    /// Spends one of the tries of an address.
    fn spend_tries(&mut self, now_ms: u64, from: IpAddr, cost: u64) -> Result<(), HostTrouble> {
        let tries = self.tries.entry(network_of(from)).or_default();
        let can = tries.spend(now_ms, cost * TRY_COST_MS, MAX_TRIES_AT_ONCE * TRY_COST_MS);
        if can { Ok(()) } else { Err(HostTrouble::TooManyTries) }
    }

    fn open(
        &mut self,
        now_ms: u64,
        from: IpAddr,
        token: RoomToken,
        chance: u64,
    ) -> Result<String, HostTrouble> {
        let is_theirs = |room: &OpenRoom| {
            !room.hosted().room().over && room.hosted().who_has(token) == Some(None)
        };
        if let Some((code, _)) = self.rooms.iter().find(|(_, room)| is_theirs(room)) {
            return Ok(code.clone());
        }
        if self.rooms.len() >= MAX_ROOMS {
            return Err(HostTrouble::TooManyRooms);
        }
        self.spend_tries(now_ms, from, TRIES_FOR_A_ROOM)?;
        let mut codes = (0..=MAX_ROOMS as u64).map(|more| code::draw(chance.wrapping_add(more)));
        let code = codes.find(|code| !self.rooms.contains_key(code));
        let code = code.ok_or(HostTrouble::TooManyRooms)?;
        let mut hosted = HostedRoom::new(now_ms, token);
        self.unkept.push(shorten(&code, &mut hosted));
        self.rooms.insert(code.clone(), OpenRoom::new(hosted, now_ms));
        Ok(code)
    }

    /// Finds out who wants to come into a room.
    fn enter(
        &mut self,
        now_ms: u64,
        from: IpAddr,
        code: &str,
        token: RoomToken,
        (name, invitation): (String, Option<RoomToken>),
    ) -> Result<Who, HostTrouble> {
        if let Some(room) = self.rooms.get(code)
            && let Some(who) = room.hosted().who_has(token)
        {
            return if room.hosted().room().has(who) {
                Ok(who)
            } else {
                Err(HostTrouble::Refused(RoomRefusal::SentOut))
            };
        }
        self.spend_tries(now_ms, from, 1)?;
        let room = self.rooms.get_mut(code).ok_or(HostTrouble::NoRoom)?;
        // Only wrong codes cost something: many people may come from one address.
        if let Some(tries) = self.tries.get_mut(&network_of(from)) {
            tries.give_back(TRY_COST_MS);
        }
        let came = room.hosted_mut().come(now_ms, token, name, invitation);
        let (newcomer, entry) = came.map_err(HostTrouble::Refused)?;
        self.push(code, entry);
        Ok(Some(newcomer))
    }

    /// A page is in a room from now on.
    fn welcome(&mut self, now_ms: u64, page: PageId, code: &str, who: Who, seen: u64) {
        let Some(room) = self.rooms.get_mut(code) else { return };
        let before = room.pages.iter().find(|(_, page)| page.who == who).map(|(page, _)| *page);
        room.pages.retain(|page, _| Some(*page) != before);
        room.pages.insert(page, RoomPage { who, since_ms: now_ms, seen });
        (room.here_changed, room.has_news) = (true, true);
        let welcome = FromHost::Welcome {
            room: code.to_owned(),
            you: who,
            last_id: room.hosted().last_id(who),
            number: room.hosted().room().number,
            address: self.facts.address.clone(),
            kept_hours: self.facts.kept_hours,
        };
        before.into_iter().for_each(|before| self.dismiss(before, HostTrouble::Elsewhere));
        self.places.insert(page, code.to_owned());
        self.answers.push((page, welcome));
    }

    fn act(&mut self, now_ms: u64, page: PageId, id: u64, act: RoomAct) {
        let Some(code) = self.places.get(&page).cloned() else { return };
        let Some(room) = self.rooms.get_mut(&code) else { return };
        let Some(who) = room.pages.get(&page).map(|page| page.who) else { return };
        let Some((outcome, entry)) = room.hosted_mut().act(now_ms, who, id, act) else { return };
        if let Some(entry) = entry {
            self.push(&code, entry);
        }
        let answer = match outcome {
            Ok(number) => FromHost::Accepted { id, number },
            Err(why) => FromHost::Refused { id, why },
        };
        self.answers.push((page, answer));
    }

    /// Puts an entry behind the last one of a room.
    fn push(&mut self, code: &str, kept: KeptEntry) {
        let Some(room) = self.rooms.get_mut(code) else { return };
        let (number, text) = (kept.entry.number, text_of(&kept));
        let sent_out = sent_out_by(&kept.entry.act);
        room.hosted_mut().push(kept.entry, text.len());
        room.has_news = true;
        self.unkept.push(ToKeep::Entry { code: code.to_owned(), number, text });
        if room.hosted().needs_shortening() {
            self.unkept.push(shorten(code, room.hosted_mut()));
        }
        self.send_out(code, sent_out);
    }

    /// A page is in no room any more, and told why.
    fn dismiss(&mut self, page: PageId, why: HostTrouble) {
        self.places.remove(&page);
        self.answers.push((page, FromHost::Trouble(why)));
    }

    /// Takes leave of whoever was sent out just now.
    fn send_out(&mut self, code: &str, id: Option<ParticipantId>) {
        let Some(room) = self.rooms.get(code).filter(|_| id.is_some()) else { return };
        let pages = room.pages.iter().filter(|(_, page)| page.who == id);
        let farewell = FromHost::Trouble(HostTrouble::Refused(RoomRefusal::SentOut));
        self.answers.extend(pages.map(|(page, _)| (*page, farewell.clone())));
    }
}

/// The participant that an act removes, if any.
fn sent_out_by(act: &RoomAct) -> Option<ParticipantId> {
    if let RoomAct::Remove(id) = act { Some(*id) } else { None }
}

/// All of a room, to be kept in place of its entries.
fn shorten(code: &str, hosted: &mut HostedRoom) -> ToKeep {
    let text = text_of(hosted);
    hosted.shortened(text.len());
    ToKeep::Room { code: code.to_owned(), text }
}

/// The address that limits apply to: all IPv6 addresses of a /64 network count as one.
fn network_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => IpAddr::V6((u128::from(address) >> 64 << 64).into()),
        address => address,
    }
}
