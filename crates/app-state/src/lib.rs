//! The state of the web page, independent of Yew and the browser.
//!
//! [`AppState`] is a value that changes only through [`AppState::after`], one [`Action`] at a time.
//! It consists of the following parts. Each part keeps its fields private and does not depend on
//! `AppState`.
//!
//! | module | type | owns |
//! | --- | --- | --- |
//! | `history` | [`Timeline`] | the branches, and the cluster at the position on screen |
//! | `talk` | `OpenTalk` | the scenes, the current one and the recording in progress |
//! | `playback` | [`Playback`] | whether the clock runs, its speed, and what it is waiting for |
//! | `spotlight` | `Spotlight` | the event that the narration, the inspector and the highlight describe |
//! | `seat` | [`Seats`] | the servers whose roles the user plays, the last verdict and the score |
//! | `lesson` | [`Lessons`] | the curriculum and the progress through the current lesson |
//! | `room` | [`RoomRole`] | whether another tab drives this one |
//! | `ui` | [`Ui`] | the open panel, the selection, form inputs and the notice |
//! | `undo` | `UndoStack` | the changes that can be undone and redone |
//!
//! The functions in `update` route each action and coordinate the parts. [`sync`] synchronizes the
//! browser tabs that share a simulation in a *room*.
//!
//! A *position* in a run is the number of steps before it. A *seat* is a server that the user
//! plays: a [`Prompt`] asks what it does, and a [`Verdict`] grades the answers. A *story* is a lesson
//! that advances by itself, and a lesson's *path* is the run that its script produces.

mod action;
mod attachments;
pub mod attempts;
mod backstage;
mod frame_clock;
mod history;
pub mod keys;
mod lesson;
mod narration;
mod notice;
mod pacing;
mod playback;
mod promise;
mod reading_timer;
mod room;
mod saved;
mod scene;
mod script_line;
mod seat;
mod skipping;
mod spotlight;
mod state;
mod stepping;
pub mod sync;
mod talk;
mod ui;
mod undo;
mod undo_label;
mod update;
mod url_parameters;

pub use self::action::{
    Action, BranchAction, ClockAction, ClusterAction, Deferred, LessonAction, LinkDirections,
    ProgressAction, RunAction, SeatAction, TalkAction, TravelAction, UiAction,
};
pub use self::frame_clock::{Frame, FrameClock};
pub use self::history::{
    DeviatingReply, Goal, MAX_NAME_CHARS, Preset, Program, RECENT_STEPS, Timeline, decides,
    decisive_rules, elects_unopposed, goal_from, overwriting_commands,
};
pub use self::lesson::{Forward, LessonResult, Lessons, Reading, Records, parse_track_parameter};
pub use self::notice::{Notice, RunLimit, StorageError, Unattainable, UrlParameterError};
pub use self::playback::{Pace, PendingStep, Playback, SPEEDS, Speed, StepAnimation, StepDelivery};
pub use self::reading_timer::{READING_MS, ReadingTimer};
pub use self::room::{RoomKeys, RoomRole, RoomStep};
pub use self::seat::{Prompt, Seats, Verdict};
pub use self::state::AppState;
pub use self::talk::SceneStep;
pub use self::ui::{Panel, Ui, parse_typed_value};
pub use self::undo::MAX_UNDO;
pub use self::undo_label::{TalkEdit, UndoLabel};
pub use self::url_parameters::{UrlOptions, parse_page_parameter, parse_url_options};
