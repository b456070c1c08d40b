//! Rooms: live sessions that a presenter opens and an audience joins from their phones.
//!
//! In lessons and free play, the presenter's browser runs the simulation and the participants'
//! browsers mirror it. `presenting` and `following` synchronize the app state with the room. The
//! role-play games do not use the app state. Instead, each browser computes the state of the games
//! from the moves recorded in the room's journal. `watch` copies one group's game to the
//! presenter's cluster view.
//!
//! The room protocol calls a group of participants a *table*. A presenter can have the room open in
//! several browser tabs. Only one of them, the *conductor*, runs the simulation. The others are on
//! standby and mirror it.
//!
//! `controller` holds the connection and this tab's identity in the room. `phone` is the
//! participant's full-screen view, and `lobby`, `games`, `results` and `badge` are the presenter's
//! views.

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
mod poll_labels;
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
