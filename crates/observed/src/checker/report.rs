//! The report on a checked trace: how much of the input was used, which rules could be checked, and
//! the warnings.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use text::{Texts, key};

use super::rules::{RULES, RaftRule};
use crate::model::location::TraceLocation;
use crate::model::reason::TraceReason;

/// A problem that is not a violation: input that could not be used, or a lack of progress.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceWarning {
    /// A stable identifier, such as `unusable-value` or `repeated-rejection`.
    pub kind: String,
    /// The first line with the problem, if the warning is about a line.
    pub location: Option<TraceLocation>,
    /// The position of that line among the trace's events, if the line reports an event.
    pub place: Option<usize>,
    /// The index in [`TraceReport::runs`], if the warning is about one run.
    pub run: Option<usize>,
    /// The number of lines with the same problem.
    pub count: usize,
    /// The problem.
    pub reason: TraceReason,
}

impl TraceWarning {
    pub(crate) fn new(kind: &str, location: Option<TraceLocation>, reason: TraceReason) -> Self {
        Self { kind: kind.to_owned(), location, place: None, run: None, count: 1, reason }
    }

    /// Describes the problem in a sentence.
    #[must_use]
    pub fn sentence(&self, texts: &Texts) -> String {
        let reason = self.reason.sentence(texts);
        let reason = match self.kind.as_str() {
            UNREADABLE_LINE => texts.with(key!("trace-line-skipped"), &[("reason", reason.into())]),
            _ => reason,
        };
        match self.count {
            1 => reason,
            count => texts.with(
                key!("trace-repeated"),
                &[("reason", reason.into()), ("count", count.into())],
            ),
        }
    }
}

/// The kind of warning for a line that looks like a step but cannot be parsed.
pub(super) const UNREADABLE_LINE: &str = "unreadable-line";

/// A test or a Raft group that is checked independently of the rest of the trace.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceRun {
    /// The test's name, if the trace has one.
    pub test: Option<String>,
    /// The group's ID, if the trace has one.
    pub group: Option<String>,
    /// The number of events.
    pub events: usize,
    /// The number of violations.
    pub violations: usize,
}

impl TraceRun {
    /// Returns the run's test and group for display, or `None` if it has neither.
    #[must_use]
    pub fn name(&self, texts: &Texts) -> Option<String> {
        let group = self.group.as_deref();
        let group = group.map(|id| texts.with(key!("trace-group"), &[("group", id.into())]));
        let parts: Vec<String> = self.test.clone().into_iter().chain(group).collect();
        (!parts.is_empty()).then(|| parts.join(", "))
    }
}

/// The report on a checked trace: which lines and rules were covered, and the warnings.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceReport {
    /// The number of lines read, not counting blank ones.
    pub lines: usize,
    /// The number of those lines that report no event.
    pub skipped: usize,
    /// The names of fields that the format does not define. Only the first few are kept.
    pub unknown_fields: BTreeSet<String>,
    /// The event names and message types that the checker does not recognize. Only the first few
    /// are kept.
    pub unknown_events: BTreeSet<String>,
    /// The warnings. They are complete, and sorted by line, once reading has finished.
    pub warnings: Vec<TraceWarning>,
    /// The runs, in the order of their first events.
    pub runs: Vec<TraceRun>,
    /// One bit for each of [`RULES`], set if some step had the data to check it.
    pub(super) checked: u64,
}

impl TraceReport {
    /// Returns whether any step had the data to check the rule with this name.
    #[must_use]
    pub fn has_checked(&self, name: &str) -> bool {
        self.rules(true).any(|rule| rule.name == name)
    }

    /// Returns whether no rule could be checked.
    #[must_use]
    pub fn is_unchecked(&self) -> bool {
        self.checked == 0
    }

    /// Returns the rules that were checked if `checked` is true, and the remaining rules otherwise.
    pub fn rules(&self, checked: bool) -> impl Iterator<Item = &'static RaftRule> {
        let rules = RULES.iter().enumerate();
        rules
            .filter(move |(bit, _)| (self.checked >> bit & 1 == 1) == checked)
            .map(|(_, rule)| rule)
    }

    /// Describes how much of the input was used, in up to three sentences.
    #[must_use]
    pub fn describe_input(&self, texts: &Texts) -> Vec<String> {
        let counts = [("lines", self.lines.into()), ("skipped", self.skipped.into())];
        let list = |key, names: &BTreeSet<String>| {
            let list = names.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
            (!names.is_empty()).then(|| texts.with(key, &[("names", list.into())]))
        };
        let fields = list(key!("trace-unknown-fields"), &self.unknown_fields);
        let events = list(key!("trace-unknown-events"), &self.unknown_events);
        [Some(texts.with(key!("trace-lines-read"), &counts)), fields, events]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Describes how many of the rules were checked.
    #[must_use]
    pub fn describe_rules(&self, texts: &Texts) -> String {
        let counts = [("count", self.rules(true).count().into()), ("all", RULES.len().into())];
        texts.with(key!("trace-rules-checked"), &counts)
    }
}
