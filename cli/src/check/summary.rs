//! The summary that `raft-workshop check` prints around the violations: the coverage and the
//! warnings before them, and the verdict after them.

use serde_json::{Value, json};
use text::{Texts, key};
use trace_check::{RaftRule, TraceOutcome, TraceRun, TraceWarning};

use super::arguments::CheckArguments;

/// The maximum number of runs listed in text output.
const MAX_LISTED_RUNS: usize = 40;

/// The maximum number of warnings listed without `--details`.
const MAX_LISTED_WARNINGS: usize = 15;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    Ok,
    Violated,
    Unchecked,
}

pub(super) struct Summary<'a> {
    pub(super) arguments: &'a CheckArguments,
    pub(super) outcome: &'a TraceOutcome,
    pub(super) texts: &'a Texts,
    pub(super) was_interrupted: bool,
}

/// Returns ` [name]` for a named run, and an empty string otherwise.
pub(super) fn run_suffix(run: &TraceRun, texts: &Texts) -> String {
    run.name(texts).map_or_default(|name| format!(" [{name}]"))
}

fn pluralize(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

impl Summary<'_> {
    pub(super) fn verdict(&self) -> Verdict {
        match self.outcome.summary.violations {
            0 if self.outcome.report.is_unchecked() => Verdict::Unchecked,
            0 => Verdict::Ok,
            _ => Verdict::Violated,
        }
    }

    /// Returns the lines that precede the violations. The most important ones come last, where a
    /// terminal shows them.
    pub(super) fn lines(&self) -> Vec<String> {
        let (report, texts) = (&self.outcome.report, self.texts);
        let mut lines = report.remarks(texts);
        lines.extend(if self.arguments.details { self.details() } else { vec![self.coverage()] });
        let limit = if self.arguments.details { usize::MAX } else { MAX_LISTED_WARNINGS };
        let listed = &report.warnings[..limit.min(report.warnings.len())];
        let mut warnings = Vec::new();
        for (nth, warning) in listed.iter().enumerate() {
            warnings.push(self.warning(warning));
            let is_last = |run: &usize| listed[nth + 1..].iter().all(|it| it.run != Some(*run));
            if let Some(run) = warning.run.filter(is_last) {
                let states = report.runs[run].describe_final_states(texts);
                warnings.extend(states.iter().map(|state| format!("  {state}")));
            }
        }
        if report.warnings.len() > limit {
            warnings.push(format!("use --details to see all {} warnings", report.warnings.len()));
        }
        warnings
            .extend(self.outcome.summary.caveat(texts).map(|caveat| format!("warning: {caveat}")));
        if !warnings.is_empty() || self.verdict() == Verdict::Violated {
            lines.push(String::new());
        }
        lines.extend(warnings);
        lines
    }

    /// Returns the one line that says how much was checked.
    fn coverage(&self) -> String {
        let report = &self.outcome.report;
        let unknown = match report.unknown_fields.len() + report.unknown_events.len() {
            0 => String::new(),
            count => format!(", {} not understood", pluralize(count, "name")),
        };
        let (rules, used) =
            (report.describe_rules(self.texts), report.lines.saturating_sub(report.skipped));
        format!(
            "{rules}; {used} of {} used{unknown}. See --details.",
            pluralize(report.lines, "line")
        )
    }

    /// Lists the runs, the unused input, and the rules with the extent to which each was checked.
    fn details(&self) -> Vec<String> {
        let (report, texts) = (&self.outcome.report, self.texts);
        let mut lines = Vec::new();
        if report.runs.len() > 1 {
            lines.push(texts.with(key!("trace-runs"), &[("count", report.runs.len().into())]));
            lines.extend(report.runs.iter().enumerate().take(MAX_LISTED_RUNS).map(
                |(index, run)| {
                    let name = run.name(texts).unwrap_or_else(|| format!("run {}", index + 1));
                    let (events, violations) =
                        (pluralize(run.events, "event"), pluralize(run.violations, "violation"));
                    format!(
                        "  {name}: {events}, {violations}{}",
                        if run.has_failed { ", failed" } else { "" }
                    )
                },
            ));
            let more = report.runs.len().checked_sub(MAX_LISTED_RUNS).filter(|more| *more > 0);
            lines.extend(more.map(|more| format!("  and {more} more")));
        }
        lines.extend(report.describe_input(texts));
        lines.push(report.describe_rules(texts));
        let checked = |rule: &RaftRule| match report
            .runs
            .iter()
            .filter(|run| run.has_checked(rule.name))
            .count()
        {
            count if count == report.runs.len() => rule.name.to_owned(),
            count => format!("{} (in {})", rule.name, pluralize(count, "run")),
        };
        let checked: Vec<String> = report.rules(true).map(checked).collect();
        lines.extend(checked.chunks(4).map(|names| format!("  {}", names.join(", "))));
        let mut list = |heading: &str, rules: Vec<(&str, &str)>| {
            lines.extend((!rules.is_empty()).then(|| heading.to_owned()));
            lines.extend(rules.iter().map(|(name, needs)| format!("  {name:24} {needs}")));
        };
        list(
            "Checked only in part, because some steps lack these events and fields:",
            self.partly_checked(),
        );
        if report.system().is_some() {
            let unchecked =
                report.rules(false).map(|rule| (rule.name, texts.get(rule.description_key)));
            let unchecked: Vec<_> = unchecked.collect();
            list(
                "Not checked, because the log does not show it:",
                unchecked.iter().map(|(name, says)| (*name, &**says)).collect(),
            );
        } else if self.outcome.summary.lines > 0 && !self.outcome.summary.has_clocks {
            let unchecked = report.rules(false).map(|rule| (rule.name, rule.needs())).collect();
            list(
                "Not checked, because no step has these events and fields in a known order:",
                unchecked,
            );
        }
        lines
    }

    /// Returns the name of each rule that was checked only in part, and what it needs.
    fn partly_checked(&self) -> Vec<(&'static str, &'static str)> {
        let report = &self.outcome.report;
        report
            .rules(true)
            .filter_map(|rule| Some((rule.name, report.missing_for(rule.name)?)))
            .collect()
    }

    /// Returns the last line of the output.
    pub(super) fn conclusion(&self) -> String {
        let (totals, warnings) = (&self.outcome.summary, self.outcome.report.warnings.len());
        let events = pluralize(totals.lines, "event");
        let mut line = match totals.violations {
            0 => format!("no violations of the checked rules in {events}"),
            count => format!("{} in {events}", pluralize(count, "violation")),
        };
        if let failed @ 1.. = self.outcome.report.failed_tests {
            line = format!("{} failed; {line}", pluralize(failed, "test"));
        }
        if warnings > 0 {
            line += &format!(", {}", pluralize(warnings, "warning"));
        }
        if totals.violations > self.arguments.limit {
            line += &format!("; use --limit {} to see all violations", totals.violations);
        }
        line
    }

    fn warning(&self, warning: &TraceWarning) -> String {
        let path = |file: usize| self.arguments.files[file].display();
        let location = warning.location.map(|at| format!("{}:{}: ", path(at.file), at.line));
        let run = warning.run.map(|run| run_suffix(&self.outcome.report.runs[run], self.texts));
        let (location, run) = (location.unwrap_or_default(), run.unwrap_or_default());
        format!("{location}warning: {}{run}", warning.sentence(self.texts))
    }

    /// Returns the summary as the final JSON record. The record has a single key, `summary`, so
    /// that it cannot be mistaken for a violation.
    pub(super) fn to_json(&self) -> Value {
        let (TraceOutcome { summary: totals, report, .. }, texts) = (self.outcome, self.texts);
        let warning = |it: &TraceWarning| {
            json!({
                "kind": it.kind, "count": it.count, "reason": it.sentence(texts),
                "file": it.location.map(|at| self.arguments.files[at.file].to_string_lossy()),
                "line": it.location.map(|at| at.line),
                "run": it.run.and_then(|run| report.runs[run].name(texts)),
            })
        };
        let run = |it: &TraceRun| {
            let checked =
                report.rules(true).map(|rule| rule.name).filter(|name| it.has_checked(name));
            json!({
                "name": it.name(texts), "events": it.events, "violations": it.violations,
                "failed": it.has_failed, "checked": checked.collect::<Vec<_>>(),
            })
        };
        let partly = self
            .partly_checked()
            .into_iter()
            .map(|(rule, needs)| json!({ "rule": rule, "needs": needs }));
        let unchecked = |rule: &RaftRule| json!({ "rule": rule.name, "needs": rule.needs() });
        let verdict = match self.verdict() {
            Verdict::Ok => "ok",
            Verdict::Violated => "violated",
            Verdict::Unchecked => "unchecked",
        };
        json!({ "summary": {
            "verdict": verdict, "violations": totals.violations, "events": totals.lines,
            "lines": report.lines, "skipped": report.skipped, "caveat": totals.caveat(texts),
            "unknownFields": report.unknown_fields, "unknownEvents": report.unknown_events,
            "checked": report.rules(true).map(|rule| rule.name).collect::<Vec<_>>(),
            "unchecked": report.rules(false).map(unchecked).collect::<Vec<_>>(),
            "partlyChecked": partly.collect::<Vec<_>>(), "remarks": report.remarks(texts),
            "failedTests": report.failed_tests, "interrupted": self.was_interrupted,
            "warnings": report.warnings.iter().map(warning).collect::<Vec<_>>(),
            "runs": report.runs.iter().map(run).collect::<Vec<_>>(),
        } })
    }
}
