//! The report on a checked trace. It says how much of the input was used and which rules could be
//! checked, and it lists the warnings.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use text::{Texts, key};

use super::omitted::{self, FieldSet};
use super::rules::{RULES, RaftRule, listed_rules};
use crate::format::System;
use crate::model::location::TraceLocation;
use crate::model::observation::FinalState;
use crate::model::reason::TraceReason;

/// The number of lines in a system's wording that show that the system wrote the log. Their share
/// does not matter, because most lines of an unfiltered log are not about Raft.
const CONVINCING_LINES: usize = 10;

/// A problem that is not a violation, such as input that could not be used or a cluster that makes
/// no progress.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TraceWarning {
    /// A stable identifier, such as `unusable-value` or `repeated-rejection`.
    pub kind: String,
    /// The first line with the problem, if the warning is about a line.
    pub location: Option<TraceLocation>,
    /// The position of that line among the trace's events, if the line reports an event. For a
    /// test failure, it is the position of the test's last event before that line.
    pub position: Option<usize>,
    /// The run's index in [`TraceReport::runs`], if the warning is about one run.
    pub run: Option<usize>,
    /// The number of lines with the same problem.
    pub count: usize,
    /// A description of the problem.
    pub reason: TraceReason,
}

impl TraceWarning {
    pub(crate) fn new(kind: &str, location: Option<TraceLocation>, reason: TraceReason) -> Self {
        Self { kind: kind.to_owned(), location, position: None, run: None, count: 1, reason }
    }

    /// Returns whether the warning quotes a failure that a test reported.
    #[must_use]
    pub fn is_test_failure(&self) -> bool {
        self.kind == TEST_FAILURE
    }

    /// Returns whether the warning is about a step that was skipped because it is damaged.
    #[must_use]
    pub fn is_damage(&self) -> bool {
        self.kind == UNREADABLE_LINE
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

/// The kind of warning for a field that is missing or cannot be read.
pub(super) const UNUSABLE_VALUE: &str = "unusable-value";

/// The [`TraceWarning::kind`] for a line in which a test reports a failure.
pub(super) const TEST_FAILURE: &str = "test-failure";

/// The [`TraceWarning::kind`] for a restart that loses entries without proof of a fault.
pub(super) const UNPROVEN_LOSS: &str = "restart-loses-entries";

/// The [`TraceWarning::kind`] for a restart that loses a term or a vote that no other server has seen.
pub(super) const UNWRITTEN_VOTE: &str = "restart-loses-vote";

/// The [`TraceWarning::kind`] for a leader whose votes an application log does not show.
pub(super) const MISSING_VOTES: &str = "missing-votes";

/// The [`TraceWarning::kind`] for a timer that is overdue after a silence.
pub(crate) const SILENT_SERVER: &str = "silent-server";

const _: () = assert!(RULES.len() <= u64::BITS as usize, "a `Coverage` mask needs a bit per rule");

/// The extent to which each rule was checked. Every mask has one bit for each of [`RULES`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(super) struct Coverage {
    /// The rules for which some step had the data.
    pub(super) checked: u64,
    /// The rules that were about a step that lacked the data.
    pub(super) missed: u64,
    /// For each of [`omitted::NAMES`], the rules that needed the field in a line that omits it.
    omitted: [u64; omitted::NAMES.len()],
}

impl Coverage {
    /// Records that the rule with this bit needed `fields` in a line that omits them.
    pub(super) fn record_omitted(&mut self, rule_bit: u64, mut fields: FieldSet) {
        while fields != 0 {
            let field = fields.trailing_zeros();
            self.omitted[field as usize] |= rule_bit;
            fields ^= 1 << field;
        }
    }

    /// Adds the coverage of a run.
    pub(super) fn include(&mut self, run: &Self) {
        self.checked |= run.checked;
        self.missed |= run.missed;
        for (all, rules) in self.omitted.iter_mut().zip(run.omitted) {
            *all |= rules;
        }
    }

    /// Returns what the rule called `name` lacked at some step.
    fn missing_for(self, name: &str) -> Option<&'static str> {
        if let Some(rule) = Self::select(self.missed, name).next() {
            return Some(rule.needs());
        }
        let field =
            self.omitted.iter().position(|mask| Self::select(*mask, name).next().is_some())?;
        Some(omitted::NAMES[field])
    }

    /// Returns the rule called `name` and its special cases, if their bits are set in `mask`.
    fn select(mask: u64, name: &str) -> impl Iterator<Item = &'static RaftRule> {
        let selected = RULES
            .iter()
            .enumerate()
            .filter(move |(bit, it)| mask >> bit & 1 == 1 && it.name == name);
        selected.map(|(_, rule)| rule)
    }

    fn has_checked(self, name: &str) -> bool {
        Self::select(self.checked, name).next().is_some()
    }
}

/// The part of a trace that belongs to one test and one Raft group, up to a recovery. Each run is
/// checked independently of the others.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct TraceRun {
    /// The test's name, if the trace has one.
    pub test: Option<String>,
    /// The group's ID, if the trace has one.
    pub group: Option<String>,
    /// The number of the group's runs that an operator's recovery has ended before this one.
    pub(super) generation: usize,
    /// The number of events.
    pub events: usize,
    /// The number of violations.
    pub violations: usize,
    /// Whether the test reported a failure.
    pub has_failed: bool,
    pub(super) coverage: Coverage,
    /// Each server's name and last known state, if the test failed without a violation.
    pub(crate) final_states: Vec<(String, FinalState)>,
}

impl TraceRun {
    /// Returns whether any step of this run had the data needed to check the rule called `name`.
    #[must_use]
    pub fn has_checked(&self, name: &str) -> bool {
        self.coverage.has_checked(name)
    }

    /// Returns the run's test, group and number for display, or `None` if it needs none.
    #[must_use]
    pub fn name(&self, texts: &Texts) -> Option<String> {
        let group = self.group.as_deref();
        let group = group.map(|id| texts.with(key!("trace-group"), &[("group", id.into())]));
        let number = [("number", (self.generation + 1).into())];
        let generation =
            (self.generation > 0).then(|| texts.with(key!("trace-run-number"), &number));
        let parts: Vec<String> =
            self.test.clone().into_iter().chain(group).chain(generation).collect();
        (!parts.is_empty()).then(|| parts.join(", "))
    }
}

/// The report on a checked trace. It says how many lines were used and which rules were checked,
/// and it lists the warnings.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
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
    /// The number of tests that reported a failure.
    pub failed_tests: usize,
    pub(super) coverage: Coverage,
    /// The system that wrote the input, if the input is an application log.
    pub(super) system: Option<System>,
    /// Whether an election started on a line that gives no term, as in an old hashicorp/raft log.
    pub(super) has_election_without_term: bool,
    /// The remarks on how the input was read and on the elections in it, each with the index of
    /// the run that it is about.
    pub(super) remarks: Vec<(Option<usize>, TraceReason)>,
}

impl TraceReport {
    /// Returns whether any step had the data needed to check the rule called `name`.
    #[must_use]
    pub fn has_checked(&self, name: &str) -> bool {
        self.coverage.has_checked(name)
    }

    /// If the rule called `name` was checked at some steps but not at others, returns the events
    /// and fields that those others lack, in the notation of [`RaftRule::needs`].
    #[must_use]
    pub fn missing_for(&self, name: &str) -> Option<&'static str> {
        let has_lost_steps = self.warnings.iter().any(|warning| warning.kind == UNREADABLE_LINE);
        let missing = self.coverage.missing_for(name).or(has_lost_steps.then_some("server, event"));
        missing.filter(|_| self.has_checked(name))
    }

    /// Returns the name of the system that wrote the input, such as `etcd`, if the input is an
    /// application log rather than a trace.
    #[must_use]
    pub fn system(&self) -> Option<&'static str> {
        self.system.map(System::name)
    }

    /// Returns sentences on how the input was reordered. For an application log, they also
    /// summarize the elections and say which further logs would help.
    #[must_use]
    pub fn remarks(&self, texts: &Texts) -> Vec<String> {
        let system = self.system().map(|system| {
            let key = match self.is_unchecked() {
                true if self.has_election_without_term => key!("trace-log-without-terms"),
                true => key!("trace-log-too-short"),
                false => key!("trace-log-of"),
            };
            texts.with(key, &[("system", system.into())])
        });
        // One line in a system's wording is enough to select its format.
        let has_few_matches = self.lines < self.skipped + CONVINCING_LINES;
        let hint = self
            .system()
            .filter(|_| self.skipped > 0 && has_few_matches)
            .map(|system| texts.with(key!("trace-log-other-system"), &[("system", system.into())]));
        let remarks = self.remarks.iter().map(|(run, remark)| {
            let name = run.and_then(|run| self.runs[run].name(texts));
            remark.sentence(texts) + &name.map_or_default(|name| format!(" [{name}]"))
        });
        system.into_iter().chain(hint).chain(remarks).collect()
    }

    /// Returns `true` if none of the rules could be checked.
    #[must_use]
    pub fn is_unchecked(&self) -> bool {
        self.coverage.checked == 0
    }

    /// If `checked` is true, returns the rules that were checked. Otherwise returns the ones that
    /// were not.
    pub fn rules(&self, checked: bool) -> impl Iterator<Item = &'static RaftRule> {
        listed_rules().filter(move |rule| self.has_checked(rule.name) == checked)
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
        let partly = listed_rules().filter(|rule| self.missing_for(rule.name).is_some()).count();
        let counts = [
            ("count", self.rules(true).count().into()),
            ("all", listed_rules().count().into()),
            ("partly", partly.into()),
        ];
        match partly {
            0 => texts.with(key!("trace-rules-checked"), &counts[..2]),
            _ => texts.with(key!("trace-rules-partly-checked"), &counts),
        }
    }
}
