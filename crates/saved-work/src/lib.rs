//! The rules for everything that the page keeps in the browser, without the browser.
//!
//! A browser has two [`StorageArea`]s. One is shared by all tabs, and by other projects on the same
//! origin. The other belongs to one tab and survives a reload. They hold four kinds of data:
//!
//! - [`Homework`] cannot be recreated. It is read before it is written, so that no tab overwrites
//!   newer work. If there is no room, it displaces the saved runs. If that does not help, the tab
//!   keeps it and reports it as unsaved.
//! - [Talks](talks) and the results of [rooms] cannot be recreated either, and displace the saved runs too.
//! - [Saved runs](runs) let a later visit restore a session, and [custom lessons](custom_lessons) let it open
//!   their addresses. They displace nothing.
//! - Preferences and typed text are written if there is room. They need no rules.

mod area;
pub mod custom_lessons;
mod exam_record;
mod file;
mod homework;
mod kind;
mod practice;
pub mod rooms;
pub mod runs;
pub mod talks;

pub use area::StorageArea;
pub use exam_record::{ExamAttempt, ExamRecord};
pub use file::is_progress_file;
pub use homework::Homework;
pub use kind::{EXAM_FORM_KEY, PLAN_KEY, TRACK_KEY, is_homework};
