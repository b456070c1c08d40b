//! A room: many people at one run of a cluster.
//!
//! A room is a log. Whoever wants something done in it asks the host by an [`RoomAct`]; the host puts
//! every act that it accepts behind the last one, as an [`RoomEntry`] with a number, keeps it, and sends
//! it to everybody. [`Room`] is what follows from all entries so far, the same at the host and on every
//! page. A late page gets the [`Room`] instead of all entries.
//!
//! The host never computes Raft: for it the lines of a run are text. The presenter's page conducts. It
//! alone writes runs; what people at seats want done waits as a [`Wish`] until the presenter's page has
//! carried it out, and every page repeats the run with a cluster of its own.
//!
//! | file | holds |
//! | --- | --- |
//! | `act.rs` | what can be done in a room, and who may do it |
//! | `run_text.rs` | a table's run as text, and how it changes |
//! | `room.rs` | what follows from the entries |
//! | `message.rs` | what pages and host say to each other |
//! | `token.rs` | what tells the host who somebody is |
//! | `refusal.rs` | why something is refused |
//! | `client.rs` | a page's end of the line to the host |
//! | `host/` | the host: all rooms, who is in them, what is kept, what is said to whom |
//! | `limits.rs` | how much of everything there can be |

mod act;
mod client;
mod host;
pub mod limits;
mod message;
mod refusal;
mod room;
mod run_text;
mod token;

pub use act::{
    Answering, ParticipantId, Poll, RoomAct, RoomEntry, RoomQuestion, RoomSeat, SeatedTogether,
    ShownLesson, ShownTable,
};
pub use client::{Client, Reception};
pub use host::{HostFacts, PageId, PageMessage, PageQueues, RoomHost, ToKeep};
pub use message::{FromHost, HostTrouble, PROTOCOL, ToHost};
pub use refusal::RoomRefusal;
pub use room::{Participant, Room, RoomTable, Wish};
pub use run_text::{RunEdit, RunText};
pub use token::RoomToken;
