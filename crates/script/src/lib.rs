//! The script language. Each line of a script is either a command for a simulated Raft cluster or
//! an assertion about that cluster. Lessons, tests, `raft-workshop play` and the web page's "copy
//! as script" feature all use this language. The language reference is `docs/scripts.md`.
//!
//! ```
//! let script = script::parse(
//!     "cluster 3
//!      hold                           # messages stay in flight until they are delivered
//!      timeout S1                     # S1 starts an election
//!      deliver S1->S2 RequestVote
//!      deliver S2->S1                 # the vote
//!      expect leader S1",
//! )?;
//! let (mut runner, mut events) = (script::Runner::new(), Vec::new());
//! for line in &script.lines {
//!     runner.run_line(line, &mut events)?;
//! }
//! assert!(script::transcript::text(&events).contains("S1 becomes leader of term 1"));
//! # Ok::<(), script::Error>(())
//! ```
//!
//! A [`Script`] is a list of [`Statement`]s. A [`Runner`] executes them on its own cluster, through
//! the same [`Cluster::apply`](cluster::Cluster::apply) that the page uses. [`transcript`] formats
//! the resulting events, and [`copy`] converts the commands of a run back into a script.
//!
//! If you print an [`Instruction`] and parse the text, you get the same instruction back. The same
//! is true of [`Conditions`].

pub mod copy;
mod language;
mod limits;
mod runner;
mod sentence;
pub mod switches;
mod syntax;
pub mod transcript;

pub use language::action_limits::{ActionCounts, ActionKind, ActionLimits};
pub use language::condition::{Condition, Conditions, Fact};
pub use language::instruction::{
    ClockRates, Honesty, Instruction, LeaderLine, MessageOp, Selector, Setting,
};
pub use language::notation::{Comparison, Field, MessageFilter, MessageText, Number, Span};
pub use language::talk::{BuiltIn, ScenePace, SceneView, TalkLine, View};
pub use limits::{
    MAX_EVENTS_PER_SCRIPT, MAX_LINE_BYTES, MAX_LINES, MAX_NAME_BYTES, MAX_RUN_US, MAX_SCRIPT_BYTES,
    MAX_STEPS_PER_LINE,
};
pub use runner::execute::{AppliedChange, Runner, work_cost};
pub use runner::sink::Listener;
pub use runner::statement::{Error, Script, Statement};
pub use sentence::{Sentence, SentencePart};
pub use syntax::commands;
pub use syntax::parse::{check, lines, parse, parse_line, parse_stages};
