//! The recorded history of the simulation, and the point in that history that is currently on
//! screen.

mod aftermath;
mod cursor;
mod overwrite;
mod partition;
mod played;
mod program;
mod scripted;
mod stop;
mod stride;
mod take;
mod time;
mod timeline;
mod walkthrough;
mod what_if;

pub(crate) use self::cursor::Cursor;
pub use self::overwrite::overwriting_commands;
pub use self::partition::{Preset, elects_unopposed};
pub(crate) use self::played::PlayedScript;
pub use self::program::Program;
pub(crate) use self::time::time_of;
pub use self::timeline::{DeviatingReply, Goal, MAX_NAME_CHARS, RECENT_STEPS, Timeline, goal_from};
pub(crate) use self::timeline::{MAX_RESTORED_STEPS, clean_name};
pub(crate) use self::what_if::toggle_command;
pub use self::what_if::{decides, decisive_rules};
