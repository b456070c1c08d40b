//! The model checker's browser interface. A web worker runs [`Search`](search::Search) and reports
//! its progress.
//!
//! `worker` is the code that runs in the worker, `client` controls the worker from the main thread,
//! and `protocol` defines the messages between them. The same worker code runs the trials of the
//! election experiment. `walkthrough` presents a schedule that was found.

pub(crate) mod client;
pub mod consequences;
pub mod goal;
pub mod log_editor;
pub mod panel;
pub mod protocol;
mod report;
pub mod rules;
pub mod walkthrough;
mod worker;

pub use worker::run;
