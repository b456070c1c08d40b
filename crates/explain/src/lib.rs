//! Turns the simulator's typed events into text.
//!
//! The events of a step are grouped into reactions. A reaction is everything that one server did in
//! response to one input. Each reaction becomes one to three sentences of narration and a short
//! caption for the sequence diagram.
//!
//! The wording is in `static/texts`. This crate chooses which string to use and fills in its
//! placeholders. Its modules are:
//!
//! - `context` groups events into reactions and looks up the state before the step.
//! - `protocol` explains the reactions, with one file per part of Raft.
//! - `errors` describes rejected commands, invalid input and safety violations.
//! - `labels` has the short labels for messages, the diagram, the timeline and lesson tasks.
//! - `inspection` lists the checks that a server made in a step, with their values.
//! - `narration` words the one line that is shown under the stage (the drawing of the cluster).
//! - `panels` assembles explanations for the side panels.

mod context;
mod errors;
mod explanation;
mod format;
mod inspection;
mod labels;
mod narration;
mod panels;
mod protocol;
mod values;

pub use errors::assumptions::broken_assumptions;
pub use errors::commands::{
    property, rejection, rule_name, rule_sentences, settings_error, value_error, violation,
};
pub use errors::input::{file_error, sentence};
pub use explanation::Explanation;
pub use format::servers;
pub use format::{decimal, in_seconds, seconds, time};
pub use inspection::condition::Condition;
pub use inspection::report::{Check, Field, Inspection, Verdict};
pub use inspection::step::{inspect_message, inspect_report, inspect_step};
pub use labels::branch::branch_name;
pub use labels::caption::{MAX_CAPTION_CHARS, caption};
pub use labels::mark::mark;
pub use labels::message::{MessageLabel, gist, is_positive, message_label, short_name};
pub use labels::task;
pub use narration::durability::{inspect_entry, narrate_entry};
pub use narration::line::{Narration, narrate_state, narrate_step, narrate_summary};
pub use panels::evidence::{Evidence, evidence};
pub use panels::history::{
    HistoryCache, HistoryEntry, HistoryItem, HistoryQuery, HistoryTopic, Tense,
};
pub use panels::received::{MessageOutcome, Received, received};
pub use panels::requests::{request_operation, request_state, write_fate};
pub use panels::server_state::{
    StateVariable, VariableChange, changes as state_changes, role_key, state_variables,
    transition_key,
};
pub use protocol::step::{explain_step, explain_step_with_state};
pub use protocol::timing::latency_tag;
pub use values::Values;
