//! Rooms, in which many people share one simulation.
//!
//! A room is a replicated log. A page submits an action ([`RoomAction`]). The host validates it,
//! appends it as a numbered [`RoomEntry`], persists it and sends it to the members who may see it.
//! [`Room`] is the state machine that the host and every page compute from their entries. A page that
//! joins late gets a snapshot of the [`Room`] instead of the whole log. The host never runs Raft.
//!
//! The crate does no I/O. [`RoomHost`] is the host's side of the protocol and [`Client`] is a
//! page's side. [`Watchdog`] detects a dead connection. `docs/room-protocol.md` describes the wire
//! format.
//!
//! # Terms
//!
//! - A *page* is a browser tab of a participant or of the presenter, who can have several.
//! - A *run* is a recorded simulation: an initial state and the commands applied to it. The host
//!   stores it as opaque text.
//! - The *conductor* is the presenter page that publishes the runs. Every other page replays them
//!   in its own simulator.
//! - A *group* is a set of participants with its own cluster and run. The wire name is `table`.
//! - A *seat* is the server that a participant plays. A seated participant's [`SeatRequest`]s are
//!   queued in the room until the conductor executes them.
//! - The [`Journal`] stores the votes, the answers on behalf of servers and the moves in the role-play games.
//! - *Room time* is the number of milliseconds since the room was opened, by the host's clock.

mod client;
mod clock;
mod host;
pub mod limits;
mod model;
mod protocol;

pub use client::watchdog::Watchdog;
pub use client::{Client, Outbox, Reception};
pub use clock::SteadyClock;
pub use host::migration::{PageReader, is_outdated, upgrade_room};
pub use host::{HostConfig, PageId, PageMessage, PageQueues, RoomHost, StoreOp};
pub use model::action::{
    Answering, GroupView, Ranks, RoomAction, RoomEntry, RoomSeat, Screen, SharedSeatRule,
    ShownLesson,
};
pub use model::custom_lesson::{PagePart, SharedPage, SharedText, TextPart};
pub use model::journal::Journal;
pub use model::member::ParticipantId;
pub use model::moves::{Fault, Move};
pub use model::participant::Participant;
pub use model::question::{LessonPage, Poll, ReplyQuestion, RoomQuestion};
pub use model::rejection::RoomRejection;
pub use model::run_text::{RunEdit, RunText};
pub use model::state::{Room, RoomGroup, SeatRequest};
pub use model::token::RoomToken;
pub use model::votes::{AskedQuestion, GradedVote, Votes};
pub use protocol::{
    FromHost, HEARTBEAT, HEARTBEAT_INTERVAL_MS, HostError, Outage, PROTOCOL, ToHost,
};
