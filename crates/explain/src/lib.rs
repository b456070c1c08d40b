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

mod context;
mod errors;
mod explanation;
mod format;
mod labels;
mod panels;
mod protocol;

pub use errors::commands::{
    property, refusal, rule_name, rule_sentences, settings_error, value_error, violation,
};
pub use errors::input::{file_error, sentence};
pub use explanation::Explanation;
pub use format::servers;
pub use format::{decimal, in_seconds, seconds, time};
pub use labels::branch::branch_name;
pub use labels::caption::{MAX_CAPTION_CHARS, caption};
pub use labels::mark::mark;
pub use labels::message::{MessageLabel, gist, message_label, short_name};
pub use labels::task;
pub use panels::evidence::{Evidence, evidence};
pub use panels::received::{MessageOutcome, Received, received};
pub use panels::server_state::{
    FactChange, ServerFact, changes as state_changes, facts, role_key, transition_key,
};
pub use panels::why::{ReasonLine, ReasonTopic, Reasons, Tense, WhyEntry, WhyQuery};
pub use protocol::step::{explain_step, explain_step_after};
