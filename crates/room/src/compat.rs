//! The former names of renamed items. They keep existing programs compiling.

use crate::{
    Client, FromHost, PageId, PageMessage, PageQueues, ParticipantId, Reception, Room, RoomAction,
    RoomHost, StoreOp,
};

#[doc(hidden)]
#[deprecated(note = "use `RoomAction`")]
pub use crate::RoomAction as RoomAct;

#[doc(hidden)]
#[deprecated(note = "use `HostError`")]
pub use crate::HostError as HostTrouble;

#[doc(hidden)]
#[deprecated(note = "use `RoomGroup`")]
pub type RoomTable = crate::RoomGroup;

#[doc(hidden)]
#[deprecated(note = "use `GroupView`")]
pub type ShownTable = crate::GroupView;

#[doc(hidden)]
#[deprecated(note = "use `SeatRequest`")]
pub type Wish = crate::SeatRequest;

#[doc(hidden)]
#[deprecated(note = "use `StoreOp`")]
pub use crate::StoreOp as ToKeep;

#[doc(hidden)]
#[deprecated(note = "use `HostConfig`")]
pub type HostFacts = crate::HostConfig;

#[doc(hidden)]
#[deprecated(note = "use `SharedSeatRule`")]
pub use crate::SharedSeatRule as SeatedTogether;

pub(crate) mod limits {
    #[doc(hidden)]
    #[deprecated(note = "use `MAX_ACTIONS_PER_SECOND`")]
    pub const MAX_ACTS_A_SECOND: u32 = crate::limits::MAX_ACTIONS_PER_SECOND;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_PRESENTER_ACTIONS_PER_SECOND`")]
    pub const MAX_PRESENTER_ACTS_A_SECOND: u32 = crate::limits::MAX_PRESENTER_ACTIONS_PER_SECOND;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_ACTIONS_PER_ROOM`")]
    pub const MAX_ACTS_IN_ROOM: u64 = crate::limits::MAX_ACTIONS_PER_ROOM;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_ACTIONS_PER_PARTICIPANT`")]
    pub const MAX_ACTS_EACH: u64 = crate::limits::MAX_ACTIONS_PER_PARTICIPANT;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_GROUPS`")]
    pub const MAX_TABLES: usize = crate::limits::MAX_GROUPS;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_SEAT_REQUESTS`")]
    pub const MAX_WISHES: usize = crate::limits::MAX_SEAT_REQUESTS;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_SEAT_REQUESTS_PER_PARTICIPANT`")]
    pub const MAX_WISHES_EACH: usize = crate::limits::MAX_SEAT_REQUESTS_PER_PARTICIPANT;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_EXTRA_PRESENTERS`")]
    pub const MAX_LEADING_PAGES: usize = crate::limits::MAX_EXTRA_PRESENTERS;

    #[doc(hidden)]
    #[deprecated(note = "use `WRONG_CODE_BURST`")]
    pub const MAX_TRIES_AT_ONCE: u64 = crate::limits::WRONG_CODE_BURST;

    #[doc(hidden)]
    #[deprecated(note = "use `WRONG_CODE_INTERVAL_MS`")]
    pub const TRY_COST_MS: u64 = crate::limits::WRONG_CODE_INTERVAL_MS;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_SCORED_ANSWERS`")]
    pub const MAX_KEPT_ANSWERS: usize = crate::limits::MAX_SCORED_ANSWERS;
}

impl Client {
    #[doc(hidden)]
    #[deprecated(note = "use `submit`")]
    pub fn ask(&mut self, action: RoomAction) -> bool {
        self.submit(action)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `handle`")]
    pub fn hear(&mut self, message: FromHost) -> Reception {
        self.handle(message)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `connected`")]
    #[must_use]
    pub fn here(&self) -> &[ParticipantId] {
        self.connected()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `participant_id`")]
    #[must_use]
    pub fn you(&self) -> Option<ParticipantId> {
        self.participant_id()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_connected`")]
    #[must_use]
    pub fn is_in(&self) -> bool {
        self.is_connected()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_caught_up`")]
    #[must_use]
    pub fn knows_room(&self) -> bool {
        self.is_caught_up()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_conductor`")]
    #[must_use]
    pub fn conducts(&self) -> bool {
        self.is_conductor()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `retention_hours`")]
    #[must_use]
    pub fn kept_hours(&self) -> u32 {
        self.retention_hours()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `mark_disconnected`")]
    pub fn lose_line(&mut self) {
        self.mark_disconnected()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_conductor_gone`")]
    pub fn misses_conductor(&mut self, now_ms: u64) -> bool {
        self.is_conductor_gone(now_ms)
    }
}

impl Room {
    #[doc(hidden)]
    #[deprecated(note = "use `is_presenter`")]
    #[must_use]
    pub fn is_led_by(&self, member: Option<ParticipantId>) -> bool {
        self.is_presenter(member)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `correct_votes`")]
    #[must_use]
    pub fn right_votes(&self) -> Option<usize> {
        self.correct_votes()
    }
}

impl RoomHost {
    #[doc(hidden)]
    #[deprecated(note = "use `handle`")]
    pub fn hear(&mut self, received: PageMessage) {
        self.handle(received)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `flush`")]
    pub fn tell(&mut self, queues: &mut impl PageQueues) {
        self.flush(queues)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `remove_client`")]
    pub fn forget(&mut self, now_ms: u64, page: PageId) {
        self.remove_client(now_ms, page)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `record_remote_clients`")]
    pub fn hear_host(&mut self, now_ms: u64, host: u64, pages: &str) {
        self.record_remote_clients(now_ms, host, pages)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `local_clients`")]
    pub fn pages_here(&self) -> String {
        self.local_clients()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `quarantine`")]
    pub fn set_aside(&mut self, code: &str) -> bool {
        self.quarantine(code)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `apply_remote_entry`")]
    pub fn go_on(&mut self, code: &str, text: &str) -> Result<(), serde_json::Error> {
        self.apply_remote_entry(code, text)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `tick`")]
    pub fn look_round(&mut self, now_ms: u64) {
        self.tick(now_ms)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `take_unsaved`")]
    pub fn take_unkept(&mut self) -> Vec<StoreOp> {
        self.take_unsaved()
    }
}
