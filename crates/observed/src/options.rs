//! Extensions of basic Raft that an implementation may use. Each can be switched off.

use std::fmt;

use serde::{Deserialize, Serialize};
use text::{Key, key};

use crate::reason::TraceReason;

/// Something beyond the plainest Raft; `docs/trace-format.md` says what each one allows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the words of the field")]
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
    /// All of them.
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

    /// Its name in a trace and in a call.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.words().0
    }

    /// The key of a short description of the option.
    #[must_use]
    pub fn says(self) -> Key {
        self.words().1
    }

    fn words(self) -> (&'static str, Key) {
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

    /// The one that a role or a type of message belongs to by its name, such as `MsgPreVote` or `pre-candidate`.
    pub(crate) fn shown_by(name: &str) -> Option<Self> {
        let has = |part: &str| {
            name.as_bytes().windows(part.len()).any(|it| it.eq_ignore_ascii_case(part.as_bytes()))
        };
        if has("pre") && (has("vote") || has("candidate")) {
            Some(Self::PreVote)
        } else if has("snap") {
            Some(Self::Snapshots)
        } else {
            has("heartbeat").then_some(Self::Etcd)
        }
    }
}

/// The options that are on: all, unless somebody says otherwise.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TraceOptions(u8);

impl Default for TraceOptions {
    fn default() -> Self {
        Self(u8::MAX)
    }
}

impl TraceOptions {
    /// All are off.
    pub const NONE: Self = Self(0);

    /// Reads names with commas between them, `all` or `none`.
    ///
    /// # Errors
    /// Which one is no option.
    pub fn of(names: &str) -> Result<Self, TraceReason> {
        names.split(',').map(str::trim).try_fold(Self::NONE, |options, name| {
            match (name, TraceOption::ALL.into_iter().find(|it| it.name() == name)) {
                (_, Some(option)) => Ok(options.with(option, true)),
                ("all", _) => Ok(Self::default()),
                ("none" | "", _) => Ok(options),
                _ => Err(TraceReason::new(key!("trace-option-unknown"))
                    .with("option", text::shortened(name, 40))
                    .with("options", Self::default().to_string())),
            }
        })
    }

    /// Whether this one is on.
    #[must_use]
    pub fn has(self, option: TraceOption) -> bool {
        self == self.with(option, true)
    }

    /// Returns these options with one switched on or off.
    #[must_use]
    pub fn with(self, option: TraceOption, is_on: bool) -> Self {
        let bit = 1 << option as u8;
        Self(if is_on { self.0 | bit } else { self.0 & !bit })
    }
}

/// As [`TraceOptions::of`] reads them.
impl fmt::Display for TraceOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let on = TraceOption::ALL.into_iter().filter(|option| self.has(*option));
        f.write_str(&on.map(TraceOption::name).collect::<Vec<_>>().join(", "))
    }
}
