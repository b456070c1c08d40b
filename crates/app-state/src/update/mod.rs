//! Applies an action to the state.
//!
//! The functions here coordinate the parts of the state (the timeline, the clock, the lesson and so
//! on) by calling each part's methods. The modules are layered, and each calls only those listed
//! before it: `base`, `take`, `beat`, `messages`, `line`, `script`, `lesson_steps`, `step`, `seat`, `lesson`, `play`, `travel`,
//! `undo`, `walkthrough`, `scenes`, `navigation`, and the handlers in `clock`, `commands`, `branches`, `talk`,
//! `talk_script`, `runs` and `ui`.

mod base;
mod beat;
mod branches;
mod clock;
mod commands;
mod dispatch;
mod lesson;
mod lesson_steps;
mod line;
mod messages;
mod navigation;
mod play;
mod progress;
mod runs;
mod scenes;
mod script;
mod seat;
mod step;
mod take;
mod talk;
mod talk_script;
mod travel;
mod ui;
mod undo;
mod walkthrough;

pub(crate) use self::base::{cancel_prompt, prompt_before, reset, seek, step_recorded};
pub(crate) use self::lesson::open_lesson;
pub(crate) use self::line::set_seats;
pub(crate) use self::runs::show_saved_position;
pub(crate) use self::scenes::replace_talk;
pub(crate) use self::step::finish_animation;
pub(crate) use self::take::rejoin_take;
