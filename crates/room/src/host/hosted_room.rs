//! One room at its host.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::allowance::Allowance;
use super::kept::KeptEntry;
use crate::act::{ParticipantId, RoomAct, RoomEntry};
use crate::limits::{MAX_ACTS_A_SECOND, MAX_PARTICIPANTS, MAX_PRESENTER_ACTS_A_SECOND};
use crate::message::FromHost;
use crate::refusal::RoomRefusal;
use crate::room::Room;
use crate::token::RoomToken;

/// The participant at a page; `None` for the page that opened the room.
pub type Who = Option<ParticipantId>;

/// The number of the entry that came of an act, or why none did.
pub type ActOutcome = Result<u64, RoomRefusal>;

/// For how long somebody may do acts faster than the limit says, as long as they were slower before.
const BURST_MS: u64 = 3_000;

/// Once the host knows so many people of a room, it forgets those who have gone.
const MAX_BADGES: usize = 2 * MAX_PARTICIPANTS;

/// Fewer bytes than this are never worth a short form.
const MIN_SHORT_BYTES: usize = 64 << 10;

/// One room at its host: what everybody knows, and what tells who is who.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HostedRoom {
    /// In milliseconds since 1970.
    opened_ms: u64,
    /// When the last entry was made.
    last_ms: u64,
    room: Room,
    presenter: Badge,
    /// The single-use secret that admits another page of the presenter.
    #[serde(default)]
    invitation: Option<RoomToken>,
    /// Of everybody who has come, up to [`MAX_BADGES`]: who was sent out is still known.
    badges: BTreeMap<ParticipantId, Badge>,
    /// The last entries, for pages that have all before them, each with its size.
    #[serde(skip)]
    recent: VecDeque<(RoomEntry, usize)>,
    #[serde(skip)]
    recent_bytes: usize,
    /// How many bytes of entries are kept beside the last short form.
    #[serde(skip)]
    unshortened_bytes: usize,
    /// How many bytes the last short form had.
    #[serde(skip)]
    short_bytes: usize,
    /// Cached updates for pages, by the number of entries a page has seen.
    #[serde(skip)]
    news: BTreeMap<u64, Arc<str>>,
}

/// The host's private record of someone in a room.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Badge {
    token: RoomToken,
    /// Of the last act that was dealt with; 0 for none.
    last_id: u64,
    /// The outcome of that act.
    outcome: ActOutcome,
    #[serde(skip)]
    allowance: Allowance,
}

impl Badge {
    fn new(token: RoomToken) -> Self {
        Self { token, last_id: 0, outcome: Ok(0), allowance: Allowance::default() }
    }
}

impl HostedRoom {
    /// A new room of this presenter.
    pub fn new(now_ms: u64, presenter: RoomToken) -> Self {
        Self {
            opened_ms: now_ms,
            last_ms: now_ms,
            room: Room::default(),
            presenter: Badge::new(presenter),
            invitation: None,
            badges: BTreeMap::new(),
            recent: VecDeque::new(),
            recent_bytes: 0,
            unshortened_bytes: 0,
            short_bytes: 0,
            news: BTreeMap::new(),
        }
    }

    /// Goes on by an entry that was kept.
    pub fn restore(&mut self, kept: KeptEntry, bytes: usize) {
        let KeptEntry { entry, id, token } = kept;
        self.learn_token(&entry, token);
        if id > 0
            && let Some(badge) = self.badge(entry.by)
        {
            (badge.last_id, badge.outcome) = (id, Ok(entry.number));
        }
        self.push(entry, bytes);
    }

    /// Records an entry's token as the invitation or as a newcomer's badge. Nobody else learns it.
    fn learn_token(&mut self, entry: &RoomEntry, token: Option<RoomToken>) {
        match (&entry.act, entry.by, token) {
            (RoomAct::Invite(_), ..) => self.invitation = token,
            (act, Some(newcomer), Some(token)) => {
                self.invitation.take_if(|_| *act == RoomAct::ComeToLead);
                if self.badges.len() >= MAX_BADGES {
                    self.badges.retain(|id, _| self.room.has(Some(*id)));
                }
                self.badges.insert(newcomer, Badge::new(token));
            }
            _ => {}
        }
    }

    /// The room's state, which all pages share.
    pub fn room(&self) -> &Room {
        &self.room
    }

    /// When the last entry was made, in milliseconds since 1970.
    pub fn last_ms(&self) -> u64 {
        self.last_ms
    }

    /// Looks up the holder of a token.
    pub fn who_has(&self, token: RoomToken) -> Option<Who> {
        if self.presenter.token == token {
            return Some(None);
        }
        self.badges.iter().find(|(_, badge)| badge.token == token).map(|(id, _)| Some(*id))
    }

    /// The last act of somebody that was dealt with.
    pub fn last_id(&self, who: Who) -> u64 {
        who.map_or(Some(&self.presenter), |id| self.badges.get(&id)).map_or(0, |it| it.last_id)
    }

    fn badge(&mut self, who: Who) -> Option<&mut Badge> {
        who.map_or(Some(&mut self.presenter), |id| self.badges.get_mut(&id))
    }

    /// Lets somebody new come in; with an invitation, as another page of the presenter.
    ///
    /// # Errors
    /// The reason why not.
    pub fn come(
        &mut self,
        now_ms: u64,
        token: RoomToken,
        name: String,
        invitation: Option<RoomToken>,
    ) -> Result<(ParticipantId, KeptEntry), RoomRefusal> {
        let newcomer = ParticipantId(self.room.came + 1);
        let act = match invitation {
            None => RoomAct::Come { name },
            Some(_) if invitation == self.invitation => RoomAct::ComeToLead,
            Some(_) => return Err(RoomRefusal::NotInvited),
        };
        self.room.check(Some(newcomer), &act)?;
        let entry = self.next_entry(now_ms, Some(newcomer), act);
        self.learn_token(&entry, Some(token));
        Ok((newcomer, KeptEntry { entry, id: 0, token: Some(token) }))
    }

    /// Carries out an act, unless it is refused or a repeated one, and says what came of it; of an old
    /// act that was followed by others, nothing. The entry still has to be pushed.
    pub fn act(
        &mut self,
        now_ms: u64,
        who: Who,
        id: u64,
        act: RoomAct,
    ) -> Option<(ActOutcome, Option<KeptEntry>)> {
        let is_presenter = self.room.is_led_by(who);
        let Some(badge) = self.badge(who) else {
            return Some((Err(RoomRefusal::Nobody), None));
        };
        if id <= badge.last_id {
            return (id == badge.last_id).then_some((badge.outcome, None));
        }
        let a_second = if is_presenter { MAX_PRESENTER_ACTS_A_SECOND } else { MAX_ACTS_A_SECOND };
        let is_slow = badge.allowance.spend(now_ms, 1_000 / u64::from(a_second), BURST_MS);
        let checked = if is_slow { self.room.check(who, &act) } else { Err(RoomRefusal::TooFast) };
        let outcome = checked.map(|()| self.room.number + 1);
        if let Some(badge) = self.badge(who) {
            (badge.last_id, badge.outcome) = (id, outcome);
        }
        let kept = outcome.is_ok().then(|| {
            let (act, token) = match act {
                RoomAct::Invite(secret) => (RoomAct::Invite(None), secret),
                act => (act, None),
            };
            let entry = self.next_entry(now_ms, who, act);
            self.learn_token(&entry, token);
            KeptEntry { entry, id, token }
        });
        Some((outcome, kept))
    }

    fn next_entry(&self, now_ms: u64, by: Who, act: RoomAct) -> RoomEntry {
        let at_ms = now_ms.saturating_sub(self.opened_ms);
        RoomEntry { number: self.room.number + 1, at_ms, by, act }
    }

    /// Puts an entry that takes so many bytes behind the last one.
    pub fn push(&mut self, entry: RoomEntry, bytes: usize) {
        self.room.apply(&entry);
        self.last_ms = self.opened_ms + entry.at_ms;
        self.news.clear();
        self.unshortened_bytes += bytes;
        self.recent_bytes += bytes;
        self.recent.push_back((entry, bytes));
    }

    /// Whether what was kept since the last short form is longer than that.
    pub fn needs_shortening(&self) -> bool {
        self.unshortened_bytes > self.short_bytes.max(MIN_SHORT_BYTES)
    }

    /// All of the room took so many bytes just now.
    pub fn shortened(&mut self, bytes: usize) {
        (self.short_bytes, self.unshortened_bytes) = (bytes, 0);
        let most = bytes.max(MIN_SHORT_BYTES);
        while self.recent_bytes > most
            && let Some((_, bytes)) = self.recent.pop_front()
        {
            self.recent_bytes -= bytes;
        }
    }

    /// Clears the cached updates, which could pile up: each page may have seen a different number of entries.
    pub fn forget_news(&mut self) {
        self.news.clear();
    }

    /// The update, as text, for a page that has seen `seen` entries: the later entries, or the
    /// whole room where that is shorter.
    pub fn news_after(&mut self, seen: u64) -> Arc<str> {
        let (room, recent) = (&self.room, &self.recent);
        let news = self.news.entry(seen).or_insert_with(|| {
            let missed = room.number.checked_sub(seen).map_or(usize::MAX, |count| count as usize);
            let message = if seen == 0 || missed > recent.len() {
                FromHost::Short(Box::new(room.clone()))
            } else {
                let missed = recent.range(recent.len() - missed..);
                FromHost::News(missed.map(|(entry, _)| entry.clone()).collect())
            };
            text_of(&message).into()
        });
        Arc::clone(news)
    }
}

/// As JSON.
pub fn text_of(value: &impl Serialize) -> String {
    // Nothing that we write has a map whose keys are no text, and that is all that can go wrong.
    serde_json::to_string(value).unwrap_or_default()
}
