//! [`Explanation`]: an event and its reason, in a sentence or two.

use raft::{BrokenRules, Micros, Rule, ServerId};

/// A sentence or two about something that happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Explanation {
    /// When, in virtual time.
    pub at: Micros,
    /// The section of the paper that states the rule; empty if no rule did it.
    pub section: &'static str,
    /// The rule that fired.
    pub rule: Option<Rule>,
    /// The server that it is about.
    pub server: Option<ServerId>,
    /// The sentences that tell the event and its reason.
    pub text: String,
    /// Whether it is worth reading afterwards: votes, roles, logs, commits, faults; not the daily
    /// round of heartbeats and answers.
    pub key_moment: bool,
    /// The rules that forbid it, and are broken in this run.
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

    pub(crate) fn whose(self, server: ServerId) -> Self {
        Self { server: Some(server), ..self }
    }
}
