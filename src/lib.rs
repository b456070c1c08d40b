//! The web page, built with Yew.
//!
//! All state is in one [`app_state::AppState`], which changes only through [`app_state::Action`]s.
//! The `layout` crate turns that state into shapes, and the components render the shapes. The page
//! contains no Raft logic: it shows the events that the [`cluster`] reports. Between events, no
//! component is re-rendered. Instead, [`stage::paint`] animates the messages and timers on every
//! frame.
//!
//! The modules form three layers. [`app`] is the root component and wires everything together,
//! [`ui`] contains the shared building blocks, and every other module is a feature. Features may
//! depend on each other, as long as the dependencies do not form a cycle.
//!
//! The first load has the main view: the stage, logs, narration, inspector, timeline and controls.
//! Everything else is [deferred](app::deferred) to separate WebAssembly files. The presenter's
//! window, the search worker, the lesson parser and the [trace viewer](trace_viewer) are separate
//! binaries in `src/bin/`; see [`ui::entry`].

pub mod app;
pub mod diagram;
pub mod exam;
pub mod experiment;
pub mod in_flight;
pub mod inspector;
pub mod lesson;
pub mod logs;
pub mod narration;
pub mod panels;
pub mod presenter;
pub mod print;
pub mod room;
pub mod search;
pub mod seat;
pub mod stage;
pub mod status;
pub mod storage;
pub mod talk;
pub mod timeline;
pub mod trace_viewer;
pub mod ui;

pub use self::app::run;

// As an integration test, these would need a second native build of this library, which takes a minute.
#[cfg(test)]
extern crate self as raft_workshop;
#[cfg(test)]
#[path = "../tests/components/mod.rs"]
mod components;
