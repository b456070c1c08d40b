//! Rooms: live sessions that a presenter opens and an audience joins from their phones.
//!
//! In lessons and free play, the presenter's browser runs the simulation and the participants'
//! browsers mirror it. [`app_state::sync::Session`] synchronizes the app state with the room. The
//! role-play games do not use the app state. Instead, each browser computes the state of the games
//! from the moves recorded in the room's journal. `watch` copies one group's game to the
//! presenter's cluster view.
//!
//! The `room` crate and [`app_state::sync`] define terms such as conductor, group and seat.
//!
//! `tab` connects the session to the browser, and `controller` offers it to the components. `phone`
//! is the participant's full-screen view, and `lobby`, `games`, `discussion`, `results` and `badge`
//! are the presenter's views. All of them derive their screen from the room's current activity.

mod badge;
mod cluster_table;
mod confirm;
mod connection;
mod controller;
mod devices;
mod discussion;
mod entry;
mod exam;
mod export;
mod game_labels;
mod games;
mod groups;
mod invitation;
mod labels;
mod lobby;
mod membership;
mod migration;
mod mistakes;
mod outbox;
mod participant;
mod phone;
mod plan;
mod poll_labels;
mod question;
mod results;
mod saved;
mod settings;
mod tab;
mod watch;

pub use self::badge::{RoomBadge, room_status};
pub use self::controller::{RoomRole, RoomState, use_room};
pub use self::exam::ExamSheet;
pub use self::lobby::{Lobby, LobbyProps};
pub(crate) use self::membership::ROOM_PARAM;
pub use self::participant::{ParticipantView, ParticipantViewProps};
pub use self::phone::GameScreens;
pub use self::plan::{room_offer, use_room_plan};
pub use self::question::{ReplyAnswers, poll_slots};
