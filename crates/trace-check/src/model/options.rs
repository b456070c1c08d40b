//! The extensions to basic Raft that the implementation being checked may use. The checker has one
//! option for each extension. If the option is off, using the extension is a violation.

use std::fmt;

use serde::{Deserialize, Serialize};
use text::{Key, key};

use crate::model::reason::TraceReason;

/// An extension to basic Raft. `docs/trace-reference.md` lists what each one allows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the variants use the standard names of the extensions")]
pub enum TraceOption {
    PreVote,
    NoOp,
    Batches,
    Snapshots,
    SingleServer,
    JointConsensus,
    CheckQuorum,
    Etcd,
}

impl TraceOption {
    /// All options.
    pub const ALL: [Self; 8] = [
        Self::PreVote,
        Self::NoOp,
        Self::Batches,
        Self::Snapshots,
        Self::SingleServer,
        Self::JointConsensus,
        Self::CheckQuorum,
        Self::Etcd,
    ];

    /// Returns the name used in traces and on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.name_and_description().0
    }

    /// Returns whether a list for [`TraceOptions::of`] names this option. `all` names none.
    #[must_use]
    pub fn is_named_in(self, names: &str) -> bool {
        names.split(',').any(|name| name.trim() == self.name())
    }

    /// Returns the key of the option's description in the translation catalog.
    #[must_use]
    pub fn description_key(self) -> Key {
        self.name_and_description().1
    }

    fn name_and_description(self) -> (&'static str, Key) {
        match self {
            Self::PreVote => ("pre-vote", key!("trace-option-pre-vote")),
            Self::NoOp => ("no-op", key!("trace-option-no-op")),
            Self::Batches => ("batches", key!("trace-option-batches")),
            Self::Snapshots => ("snapshots", key!("trace-option-snapshots")),
            Self::SingleServer => ("single-server", key!("trace-option-single-server")),
            Self::JointConsensus => ("joint-consensus", key!("trace-option-joint-consensus")),
            Self::CheckQuorum => ("check-quorum", key!("trace-option-check-quorum")),
            Self::Etcd => ("etcd", key!("trace-option-etcd")),
        }
    }

    /// Returns the option implied by a role or message type, such as `MsgPreVote` or
    /// `pre-candidate`.
    pub(crate) fn implied_by(name: &str) -> Option<Self> {
        let has = |part: &str| {
            name.as_bytes().windows(part.len()).any(|it| it.eq_ignore_ascii_case(part.as_bytes()))
        };
        // The letters must begin a word, unlike in `HttpRequestVote`.
        let has_prefix = || {
            let starts_word = |(at, _)| !name[..at].ends_with(char::is_alphabetic);
            name.contains("Pre")
                || name.contains("PRE")
                || name.match_indices("pre").any(starts_word)
        };
        if has("prevote") || has("pre") && has_prefix() && (has("vote") || has("candidate")) {
            Some(Self::PreVote)
        } else if has("snap") {
            Some(Self::Snapshots)
        } else {
            has("heartbeat").then_some(Self::Etcd)
        }
    }
}

/// A set of enabled options. The default enables all of them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TraceOptions(u8);

impl Default for TraceOptions {
    fn default() -> Self {
        Self(u8::MAX)
    }
}

impl TraceOptions {
    /// The empty set.
    pub(crate) const NONE: Self = Self(0);

    /// Parses a comma-separated list of option names. Also accepts `all` and `none`.
    ///
    /// # Errors
    /// Fails on an unknown name.
    pub fn of(names: &str) -> Result<Self, TraceReason> {
        names.split(',').map(str::trim).try_fold(Self::NONE, |options, name| {
            match (name, TraceOption::ALL.into_iter().find(|it| it.name() == name)) {
                (_, Some(option)) => Ok(options.with(option, true)),
                ("all", _) => Ok(Self::default()),
                ("none" | "", _) => Ok(options),
                _ => Err(TraceReason::new(key!("trace-option-unknown"))
                    .with("option", text::truncate(name, 40))
                    .with("options", Self::default().to_string())),
            }
        })
    }

    /// Returns whether the option is enabled.
    #[must_use]
    pub fn has(self, option: TraceOption) -> bool {
        self == self.with(option, true)
    }

    /// Returns a copy of this set with `option` switched on or off.
    #[must_use]
    pub fn with(self, option: TraceOption, is_on: bool) -> Self {
        let bit = 1 << option as u8;
        Self(if is_on { self.0 | bit } else { self.0 & !bit })
    }
}

/// Writes the format that [`TraceOptions::of`] parses.
impl fmt::Display for TraceOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let on = TraceOption::ALL.into_iter().filter(|option| self.has(*option));
        f.write_str(&on.map(TraceOption::name).collect::<Vec<_>>().join(", "))
    }
}
