//! Rooms, in which many people share one simulation.
//!
//! A room is a replicated log. A *page*, which is one member's browser tab, submits an action
//! ([`RoomAction`]). The host validates it, appends it as a numbered [`RoomEntry`], persists it and
//! broadcasts it. [`Room`] is the state machine that the host and every page compute from those
//! entries. A page that joins late gets a snapshot of the [`Room`] instead of the whole log.
//!
//! The host never runs Raft. A *run* is a recording of a simulation's commands, and the host stores
//! it as opaque text. One of the presenter's pages, the *conductor*, publishes the runs, and every
//! other page replays them in its own simulator. A room has one or more clusters, each with its own
//! run. The protocol calls these clusters *tables*. A participant can play the role of a server,
//! which is then that participant's *seat*. Requests from seated participants ([`SeatRequest`]) are queued
//! in the room until the conductor executes them.
//!
//! Each room also has a [`Journal`]. It stores the participants' scored answers. It also stores
//! *posts*, which are short strings that record the moves in the role-play games.
//!
//! The crate does no I/O. [`RoomHost`] is the host's side of the protocol and [`Client`] is a
//! page's side. [`Watchdog`] detects a dead connection. `docs/room-protocol.md` describes the wire
//! format.

mod client;
mod host;
pub mod limits;
mod model;
mod protocol;

pub use client::watchdog::Watchdog;
pub use client::{Client, Reception};
pub use host::{HostConfig, PageId, PageMessage, PageQueues, RoomHost, StoreOp};
pub use model::action::{
    Answering, GroupView, ParticipantId, Poll, RoomAction, RoomEntry, RoomQuestion, RoomSeat,
    SharedSeatRule, ShownLesson,
};
pub use model::journal::{Journal, ScoredQuestion};
pub use model::post::Post;
pub use model::rejection::RoomRejection;
pub use model::run_text::{RunEdit, RunText};
pub use model::state::{Participant, Room, RoomGroup, SeatRequest};
pub use model::token::RoomToken;
pub use protocol::{
    FromHost, HEARTBEAT, HEARTBEAT_INTERVAL_MS, HEARTBEAT_QUERY, HostError, JOURNAL_QUERY, Outage,
    PROTOCOL, ToHost,
};
