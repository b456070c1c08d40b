//! Rooms: live sessions that a presenter opens and an audience joins from their phones.
//!
//! In lessons and free play, the presenter's page runs the simulation and the participants' pages
//! mirror it. `presenting` and `following` synchronize the app state with the room. The role-play
//! games do not use the app state. Every page computes them from the moves in the room's journal,
//! and `watch` copies one group's game to the presenter's cluster view.
//!
//! The room protocol calls a group of participants a *table*. The *conductor* is the one presenter
//! page that runs the simulation; the presenter's other pages are on standby and mirror it.
//!
//! `controller` holds the membership and the connection. `phone` is the participant's full-screen
//! view, and `lobby`, `games`, `results` and `badge` are the presenter's views.

mod absence;
mod badge;
mod confirm;
mod connection;
mod controller;
mod devices;
mod exam;
mod export;
mod following;
mod game_labels;
mod games;
mod groups;
mod labels;
mod lobby;
mod membership;
mod participant;
mod phone;
mod presenting;
mod question;
mod results;
mod watch;

pub use self::badge::RoomBadge;
pub use self::controller::{RoomRole, RoomState, use_room};
pub use self::exam::ExamSheet;
pub use self::lobby::{Lobby, LobbyProps};
pub use self::participant::{ParticipantView, ParticipantViewProps};
pub use self::question::poll_slots;
