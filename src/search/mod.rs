//! The model checker on the page. A web worker runs [`Search`](search::Search) and reports its
//! progress.
//!
//! `worker` is the code that runs in the worker, `client` is the page's side of it, and `protocol`
//! defines their messages. The same worker runs the trials of the election experiment.

pub mod cleanup;
pub(crate) mod client;
pub mod consequences;
pub mod goal;
pub mod log_editor;
pub mod panel;
pub mod protocol;
mod worker;

pub use worker::run;
