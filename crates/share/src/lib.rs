//! Saves *runs* (recorded simulations) as links, files or scripts, or in browser storage, and opens
//! them again.
//!
//! Every format holds the inputs of a [`Run`](cluster::history::Run) rather than its events, so
//! opening a run means replaying it. The inputs are the settings and the *actions*. An action
//! ([`TimedCommand`](cluster::history::TimedCommand)) is a command, together with the simulation step and the time at
//! which it was issued.
//!
//! A replay depends on the simulator's rules, which may change in a later release. Saved runs
//! therefore record the [`RULES_VERSION`] and an [`outcome_checksum`], and the `open` functions
//! return a [`ReplayWarning`] if the replay may differ from the recording.
//!
//! - [`link`]: a compact encoding for the fragment of the page's URL.
//! - [`mod@file`]: human-readable JSON, described in `docs/run-format.md`.
//! - [`store`]: the user's whole session, with every branch of its timeline, for browser storage.
//! - [`lines`]: one line per action, for streaming a run to the participants in a workshop room.
//! - [`to_script`]: the script language.
//!
//! Links, files and browser storage can also hold [`Attachments`]: the scripts and the custom lesson
//! that were loaded. They and scripts can hold a [`Talk`] too.
//!
//! All input is untrusted. Every decoder uses bounded time and memory, and returns either a value
//! or an error that can be translated for the user. Every format is versioned, and old versions
//! must stay readable. For that reason, no encoding depends on the order of an enum's variants or
//! on a default that may change. `docs/compatibility.md` lists the versions.
//!
//! ```
//! let json = r#"{"format": "raft-workshop-run", "version": 1, "settings": {"servers": 3},
//!     "acts": [{"after": 0, "at_us": 0, "do": "crash S2"}], "events": 20}"#;
//! let opened = share::file::open(json.as_bytes()).unwrap();
//! assert_eq!(opened.warning, None);
//!
//! let fragment = share::link::to_fragment(&opened.saved).unwrap();
//! assert_eq!(share::link::open(&fragment), Ok(opened));
//! ```

mod attachment_bytes;
mod attachments;
mod codec;
mod export;
pub mod file;
pub mod lines;
pub mod link;
mod progress;
mod replay;
mod saved;
pub mod store;
mod talk;

pub use attachments::{AttachedLesson, AttachedScript, Attachments, ScriptStep};
pub use export::{talk_to_script, to_script};
pub use replay::{
    Cause, Fidelity, Opened, RULES_VERSION, ReplayWarning, SkippedCommand, outcome_checksum,
    retime_room_run,
};
pub use saved::{Moment, Saved, SavedBookmark, Shown};
pub use script::{BuiltIn, ScenePace, SceneView, View};
pub use talk::{MAX_NOTE_CHARS, MAX_SCENES, Recording, Scene, SceneContent, Take, Talk};
