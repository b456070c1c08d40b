//! Rooms, in which many people share one run. The presenter's page opens the room and conducts it,
//! and participants watch or play the servers. A large group is divided into tables, each with
//! its own cluster.
//!
//! `controller` holds the membership and the connection. `presenting` and `following` synchronize the app
//! state with the room. The other modules are views.

mod connection;
mod controller;
mod devices;
mod exam;
mod following;
mod labels;
mod lobby;
mod membership;
mod participant;
mod presenting;
mod question;
mod tables;

pub use self::controller::{RoomRole, RoomState, use_room};
pub use self::exam::ExamSheet;
pub use self::lobby::{Lobby, LobbyProps};
pub use self::participant::{ParticipantView, ParticipantViewProps};
pub use self::question::poll_slots;
