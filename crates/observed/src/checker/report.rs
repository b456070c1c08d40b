//! The report on a checked trace. It says how much of the input was used and which rules could be
//! checked, and it lists the warnings.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use text::{Texts, key};

use super::rules::{RULES, RaftRule};
use crate::model::location::TraceLocation;
use crate::model::reason::TraceReason;

/// A problem that is not a violation, such as input that could not be used or a cluster that makes
/// no progress.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceWarning {
    /// A stable identifier, such as `unusable-value` or `repeated-rejection`.
    pub kind: String,
    /// The first line with the problem, if the warning is about a line.
    pub location: Option<TraceLocation>,
    /// The position of that line among the trace's events, if the line reports an event.
    pub place: Option<usize>,
    /// The run's index in [`TraceReport::runs`], if the warning is about one run.
    pub run: Option<usize>,
    /// The number of lines with the same problem.
    pub count: usize,
    /// A description of the problem.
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

/// The [`TraceWarning::kind`] for a line that looks like a step but cannot be parsed.
pub(super) const UNREADABLE_LINE: &str = "unreadable-line";

/// The part of a trace that belongs to one test and one Raft group. Each run is checked
/// independently of the others.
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

/// The report on a checked trace. It says how many lines were used and which rules were checked,
/// and it lists the warnings.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceReport {
    /// The number of lines read, not counting blank ones.
    pub lines: usize,
    /// The number of non-blank lines that were skipped because they report no event.
    pub skipped: usize,
    /// The names of fields that the format does not define. Only the first few are kept.
    pub unknown_fields: BTreeSet<String>,
    /// The event names and message types that the checker does not recognize. Only the first few
    /// are kept.
    pub unknown_events: BTreeSet<String>,
    /// The warnings. The list is not complete or sorted by line until the whole trace has been
    /// read.
    pub warnings: Vec<TraceWarning>,
    /// The runs, in the order of their first events.
    pub runs: Vec<TraceRun>,
    /// One bit for each rule in [`RULES`]. A bit is set if some step had the data needed to check
    /// that rule.
    pub(super) checked: u64,
}

impl TraceReport {
    /// Returns whether any step had the data needed to check the rule called `name`.
    #[must_use]
    pub fn has_checked(&self, name: &str) -> bool {
        self.rules(true).any(|rule| rule.name == name)
    }

    /// Returns `true` if none of the rules could be checked.
    #[must_use]
    pub fn is_unchecked(&self) -> bool {
        self.checked == 0
    }

    /// If `checked` is true, returns the rules that were checked. Otherwise returns the ones that
    /// were not.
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
