//! [`Explanation`]: an event and its reason, in a sentence or two.

use raft::{BrokenRules, Micros, Rule, ServerId};

/// A sentence or two that explain an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Explanation {
    /// The virtual time of the event.
    pub at: Micros,
    /// The section of the paper that states the rule, or an empty string if no rule applies.
    pub section: &'static str,
    /// The rule that fired.
    pub rule: Option<Rule>,
    /// The server that the explanation is about.
    pub server: Option<ServerId>,
    /// The text, which describes the event and its reason.
    pub text: String,
    /// Whether the event is significant enough to keep in the event list. Votes, role changes, log changes, commits
    /// and faults are; routine heartbeats and their replies are not.
    pub key_moment: bool,
    /// The disabled rules that would have prevented the event.
    pub broken: BrokenRules,
}

impl Explanation {
    pub(crate) fn of(text: String) -> Self {
        let broken = BrokenRules::default();
        Self { at: 0, section: "", rule: None, server: None, text, key_moment: false, broken }
    }

    pub(crate) fn by(rule: Rule, text: String) -> Self {
        Self { rule: Some(rule), section: rule.section(), ..Self::of(text) }
    }

    pub(crate) fn key(self) -> Self {
        Self { key_moment: true, ..self }
    }

    pub(crate) fn section(self, section: &'static str) -> Self {
        Self { section, ..self }
    }

    pub(crate) fn about(self, server: ServerId) -> Self {
        Self { server: Some(server), ..self }
    }
}
