//! Turns the simulator's typed events into text.
//!
//! The events of a step are grouped into reactions. A reaction is everything that one server did in
//! response to one input. Each reaction becomes one to three sentences of narration and a short
//! caption for the server's card.
//!
//! The wording is in `static/texts`. This crate chooses the text and fills in its arguments:
//!
//! - `context` groups events into reactions and looks up the state before the step.
//! - `protocol` explains the reactions, with one file per part of Raft.
//! - `errors` describes rejected commands, invalid input and safety violations.
//! - `labels` has the short texts on messages, server cards, the timeline and lesson tasks.
//! - `panels` assembles explanations for the side panels.

mod branch;
mod broken;
mod caption;
mod changes;
mod client;
mod commit;
mod disk;
mod election;
mod evidence;
mod explanation;
mod mark;
mod note;
mod reaction;
mod reason;
mod reasons;
mod received;
mod refusal;
mod replication;
mod sentence;
mod state;
mod step;
pub mod task;
mod teller;
mod words;
mod world;

pub use branch::branch_name;
pub use caption::{MAX_CAPTION_CHARS, caption};
pub use evidence::{Evidence, evidence};
pub use explanation::Explanation;
pub use mark::mark;
pub use note::{NoteText, gist, note, short_name};
pub use reasons::{GivenReason, ReasonLine, ReasonTopic, Reasons, ReasonsOf, Tense};
pub use received::{NoteOutcome, Received, received};
pub use refusal::{
    property, refusal, rule_name, rule_sentences, settings_error, value_error, violation,
};
pub use sentence::{file_error, sentence};
pub use state::{FactChange, ServerFact, changes as state_changes, facts, role_key, way_key};
pub use step::{tell_step, tell_step_after};
pub use words::servers;
pub use words::{decimal, in_seconds, seconds, time};
