//! Saves and opens *runs* (recorded simulations) as links, files, scripts and browser storage.
//!
//! Every format holds the inputs of a [`Run`](cluster::history::Run), not its events, so opening a
//! run replays it. The inputs are the settings and the *actions* ([`Act`](cluster::history::Act)):
//! commands with the position and time at which they were issued. A replay depends on the
//! simulator's rules, which a later release may correct. Saved runs therefore record the
//! [`RULES_VERSION`] and an [`outcome_checksum`], and the `open` functions return a
//! [`ReplayWarning`] if the replay may differ from the recording.
//!
//! - [`link`]: a compact encoding for the fragment of the page's URL.
//! - [`mod@file`]: human-readable JSON, described in `docs/run-format.md`.
//! - [`store`]: all branches of a session, for browser storage.
//! - [`lines`]: one line per action, for streaming a run to a room.
//! - [`to_script`]: the script language.
//!
//! All input is untrusted. A reader returns a value or a translatable error, in bounded time and
//! memory. Every format is versioned and old versions stay readable, so no encoding depends on the
//! order of an enum or on a default that may change. `docs/compatibility.md` lists the versions.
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

mod codec;
mod export;
pub mod file;
pub mod lines;
pub mod link;
mod replay;
mod saved;
pub mod store;

pub use export::to_script;
pub use replay::{
    Cause, Fidelity, Opened, RULES_VERSION, ReplayWarning, SkippedCommand, outcome_checksum,
};
pub use saved::{MAX_NAME_BYTES, Saved, Shown, View};
