//! Explains events in words: every text that is made from typed events.
//!
//! A step's events are sorted into reactions, each of one server because of one thing. A reaction becomes
//! one to three sentences for the column that says why, and a few words for the server's sheet.
//! The texts themselves are in `static/texts`; here is which of them is said when.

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
