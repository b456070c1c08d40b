//! The step inspector is the panel that shows how a server handled an input. An [`Inspection`]
//! holds its contents.

use text::{Key, key};

use super::condition::Condition;

/// Everything that the step inspector shows about a simulation step or a message.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Inspection {
    /// The message, timer or command that caused the step.
    pub title: String,
    /// The section of the Raft paper that covers the rule behind the outcome. Empty if no rule
    /// applies.
    pub section: &'static str,
    /// The fields of the message or request.
    pub fields: Vec<Field>,
    /// The checks, in the order in which the server made them. If a check failed, it is the last
    /// one.
    pub checks: Vec<Check>,
    /// What the server did as a result. Empty for a message that is still in flight.
    pub result: String,
    /// What a vote request did to the election timer. Empty for any other input.
    pub timer: String,
    /// The variables that changed, with their new values.
    pub changes: Vec<Field>,
    /// A sentence with information that the checks do not show, such as the effect of a crash.
    pub remark: String,
}

/// A message field or a server variable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// The name that the Raft paper uses. It is never translated.
    pub name: String,
    /// The value.
    pub value: String,
}

impl Field {
    pub(super) fn new(name: &str, value: impl ToString) -> Self {
        Self { name: name.to_owned(), value: value.to_string() }
    }
}

/// A condition that a server checked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Check {
    /// The condition.
    pub condition: Condition,
    /// What the server found, such as "Term is stale". It is true without the verdict's sign.
    pub finding: String,
    /// The values that were compared, such as `3 ≥ 2`.
    pub values: String,
    /// The outcome.
    pub verdict: Verdict,
    /// Whether this check decided the outcome. Exactly one check of a step has this set.
    pub is_deciding: bool,
}

/// The outcome of a check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The condition holds.
    Passed,
    /// The condition does not hold, so the message or request is lost, rejected or ignored.
    Failed,
    /// The condition does not hold, but this is a normal case in the algorithm and not a rejection.
    Unmet,
    /// The condition does not hold, but the server proceeded anyway because a rule is disabled or
    /// the user forced it to.
    Bypassed,
}

impl Verdict {
    /// Returns the key of the verdict's name.
    #[must_use]
    pub fn key(self) -> Key {
        match self {
            Self::Passed => key!("step-passed"),
            Self::Failed => key!("step-failed"),
            Self::Unmet => key!("step-unmet"),
            Self::Bypassed => key!("step-bypassed"),
        }
    }

    pub(super) fn met_if(holds: bool) -> Self {
        if holds { Self::Passed } else { Self::Unmet }
    }

    pub(super) fn bypassed_if(is_violated: bool) -> Self {
        if is_violated { Self::Bypassed } else { Self::Passed }
    }
}
