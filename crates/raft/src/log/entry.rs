//! Log entries and their payloads.

use std::fmt;
use std::sync::Arc;

use crate::quorum::Configuration;
use crate::state_machine::ClientSession;
use crate::types::{MEMBERS, NO_OP, ServerId, ServerSet, Term, Value, ValueError};

/// The content of an entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Payload {
    /// The empty entry that a leader may append at the start of its term (§8).
    NoOp,
    /// A client's command.
    Value(Value),
    /// A command from a client that has a session. The command is applied only once, even if the
    /// client retries it (§8). It is displayed like a plain value.
    Command(ClientSession, Value),
    /// A new configuration (§6).
    Members(Configuration),
}

impl Payload {
    /// Returns the client's value, if there is one.
    #[must_use]
    pub fn value(&self) -> Option<&Value> {
        match self {
            Self::NoOp | Self::Members(_) => None,
            Self::Value(value) | Self::Command(_, value) => Some(value),
        }
    }

    /// Returns the configuration if this is a configuration entry.
    #[must_use]
    pub fn members(&self) -> Option<Configuration> {
        match self {
            Self::Members(configuration) => Some(*configuration),
            Self::NoOp | Self::Value(_) | Self::Command(..) => None,
        }
    }
}

impl fmt::Display for Payload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoOp => f.write_str(NO_OP),
            Self::Value(value) | Self::Command(_, value) => f.write_str(value.as_str()),
            Self::Members(configuration) => {
                f.write_str(MEMBERS)?;
                let names = |servers: ServerSet| servers.to_string().replace(' ', ",");
                for (nth, part) in configuration.parts().enumerate() {
                    write!(f, "{}{}", if nth == 0 { "" } else { "/" }, names(part))?;
                }
                let learners = configuration.learners();
                if learners.is_empty() { Ok(()) } else { write!(f, "+{}", names(learners)) }
            }
        }
    }
}

impl std::str::FromStr for Payload {
    type Err = ValueError;

    fn from_str(text: &str) -> Result<Self, ValueError> {
        if text == NO_OP {
            return Ok(Self::NoOp);
        }
        match text.strip_prefix(MEMBERS) {
            Some(members) => parse_members(members).map(Self::Members).ok_or(ValueError::Reserved),
            None => Value::new(text).map(Self::Value),
        }
    }
}

/// Parses a list of voters such as `S1,S2`, or a joint configuration such as `S1,S2/S2,S3`. Either
/// may be followed by learners, as in `S1,S2+S4`. None of the lists may be empty.
fn parse_members(text: &str) -> Option<Configuration> {
    let server = |name: &str| match name.as_bytes() {
        [b'S', digit] => ServerId::new(usize::from(digit.checked_sub(b'0')?)),
        _ => None,
    };
    let set = |names: &str| names.split(',').map(server).collect::<Option<ServerSet>>();
    let (voters, learners) = match text.split_once('+') {
        Some((voters, learners)) => (voters, set(learners)?),
        None => (text, ServerSet::default()),
    };
    let configuration = match voters.split_once('/') {
        None => Configuration::simple(set(voters)?),
        Some((old, new)) => Configuration::joint(set(old)?, set(new)?),
    };
    Some(configuration.with_learners(learners))
}

/// A log entry, displayed as `value@term`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The entry's content.
    pub payload: Payload,
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.payload, self.term)
    }
}

/// Consecutive entries sent from a leader to a follower. Clones share the allocation.
pub type Entries = Arc<[Entry]>;
