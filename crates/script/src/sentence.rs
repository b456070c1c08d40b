//! Translatable error messages.
//!
//! A [`Sentence`] holds a key into the translation catalog, and the arguments for that message. The
//! page renders it in the user's language. With the `english` feature, `Sentence` also implements
//! `Display`, using the catalog in `static/texts/en`. Errors from the `raft` and `cluster` crates
//! are an exception: they are printed by their own `Display` implementations, because those crates
//! have no catalog and their error messages appear in transcripts.

#[cfg(feature = "english")]
use std::{fmt, sync::OnceLock};

use cluster::history::RunError;
use cluster::{MAX_INDEX, MAX_TERM, Rejection, SettingsError, StartError, Unreachable, Violation};
use raft::{BreakableRule, ValueError};
#[cfg(feature = "english")]
use text::Texts;
use text::{Arg, Key, key};

/// A translatable message, or a fragment of one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Sentence {
    /// A catalog message with the values of its placeholders.
    Text(Key, Vec<(&'static str, SentencePart)>),
    /// The reason why the cluster rejected a command.
    Rejection(Rejection),
    /// A safety violation.
    Violation(Violation),
    /// The reason why a string is not a valid client value.
    Value(ValueError),
    /// The name of a rule that can be disabled.
    Rule(BreakableRule),
}

/// The value of a placeholder.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SentencePart {
    /// A number or string that is the same in every language.
    Plain(Arg),
    /// A nested sentence, which is translated too.
    Nested(Sentence),
}

impl SentencePart {
    /// Converts this part to a catalog argument. `render` turns a nested sentence into text.
    #[must_use]
    pub fn to_arg(&self, render: impl Fn(&Sentence) -> String) -> Arg {
        match self {
            Self::Plain(arg) => arg.clone(),
            Self::Nested(sentence) => Arg::Text(render(sentence)),
        }
    }
}

impl Sentence {
    /// Returns the catalog message with this key. Use it for messages that have no placeholders.
    #[must_use]
    pub fn of(key: Key) -> Self {
        Self::Text(key, Vec::new())
    }

    /// Returns the catalog message with this key and these placeholder values.
    #[must_use]
    pub fn with<const N: usize>(key: Key, parts: [(&'static str, SentencePart); N]) -> Self {
        Self::Text(key, parts.into())
    }
}

#[cfg(feature = "english")]
impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(key, parts) => {
                let args: Vec<(&str, Arg)> = parts
                    .iter()
                    .map(|(name, part)| (*name, part.to_arg(Self::to_string)))
                    .collect();
                f.write_str(&english().with(*key, &args))
            }
            Self::Rejection(rejection) => rejection.fmt(f),
            Self::Violation(violation) => violation.fmt(f),
            Self::Value(error) => error.fmt(f),
            Self::Rule(rule) => f.write_str(rule.name()),
        }
    }
}

/// Returns the English catalog, which is parsed on first use.
#[cfg(feature = "english")]
fn english() -> &'static Texts {
    static ENGLISH: OnceLock<Texts> = OnceLock::new();
    ENGLISH.get_or_init(Texts::english)
}

impl From<Rejection> for Sentence {
    fn from(rejection: Rejection) -> Self {
        Self::Rejection(rejection)
    }
}

impl From<SettingsError> for Sentence {
    fn from(error: SettingsError) -> Self {
        Self::Rejection(error.into())
    }
}

impl From<ValueError> for Sentence {
    fn from(error: ValueError) -> Self {
        Self::Value(error)
    }
}

/// Explains why Raft cannot reach the state given by the `boot` lines.
impl From<Unreachable> for Sentence {
    fn from(reason: Unreachable) -> Self {
        let (key, term) = match reason {
            Unreachable::TwoLeaders(term) => (key!("unreachable-two-leaders"), term),
            Unreachable::NoPossibleMajority(term) => (key!("unreachable-votes"), term),
            Unreachable::LeaderLostEntries(term) => (key!("unreachable-leader-lost"), term),
            Unreachable::LogsAhead(term) => (key!("unreachable-logs-ahead"), term),
            Unreachable::NoSuchCandidate(voter) => {
                return Self::with(key!("unreachable-candidate"), [("voter", voter.into())]);
            }
        };
        Self::with(key, [("term", term.into())])
    }
}

impl From<RunError> for Sentence {
    fn from(error: RunError) -> Self {
        use cluster::history::{MAX_COMMANDS, MAX_STEPS};
        let rejected = |key, number: u64, rejection: Rejection| {
            Self::with(key, [("number", number.into()), ("refusal", Self::from(rejection).into())])
        };
        match error {
            RunError::Settings(error) | RunError::Start(StartError::Settings(error)) => {
                error.into()
            }
            RunError::Start(error) => {
                Self::with(key!("run-start"), [("why", start_sentence(error).into())])
            }
            RunError::TooLong => Self::with(key!("run-too-long"), [("most", MAX_STEPS.into())]),
            RunError::TooManyCommands => {
                Self::with(key!("run-too-many-actions"), [("most", MAX_COMMANDS.into())])
            }
            RunError::OutOfOrder(number) => {
                Self::with(key!("run-out-of-order"), [("number", number.into())])
            }
            RunError::Command(number, rejection) => {
                rejected(key!("run-action"), number as u64, rejection)
            }
            RunError::Step(number, rejection) => rejected(key!("run-event"), number, rejection),
        }
    }
}

/// Explains why a starting state is invalid.
fn start_sentence(error: StartError) -> Sentence {
    match error {
        StartError::Settings(error) => error.into(),
        StartError::Servers => Sentence::of(key!("start-servers")),
        StartError::Time => Sentence::of(key!("start-time")),
        StartError::Partition => Sentence::of(key!("start-partitions")),
        StartError::Envelope(envelope) => {
            Sentence::with(key!("start-message"), [("message", envelope.0.into())])
        }
        StartError::TooMany => Sentence::of(key!("start-too-many")),
        StartError::Invariant(server, _) => {
            Sentence::with(key!("start-unsound"), [("server", server.into())])
        }
        StartError::TooHigh => {
            let limits = [("term", MAX_TERM.into()), ("index", MAX_INDEX.into())];
            Sentence::with(key!("start-too-high"), limits)
        }
        StartError::Summary => Sentence::of(key!("start-account")),
        StartError::Violates(property) => {
            Sentence::with(key!("start-violates"), [("property", property.name().into())])
        }
    }
}

impl<T: Into<Arg>> From<T> for SentencePart {
    fn from(plain: T) -> Self {
        Self::Plain(plain.into())
    }
}

impl From<Sentence> for SentencePart {
    fn from(sentence: Sentence) -> Self {
        Self::Nested(sentence)
    }
}
