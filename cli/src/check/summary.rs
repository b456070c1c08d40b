//! The summary that `raft-workshop check` prints last: warnings, the runs found in the trace, the
//! rules that could be checked, and the verdict.

use observed::{RaftRule, TraceOutcome, TraceRun, TraceWarning};
use serde_json::{Value, json};
use text::{Texts, key};

use super::arguments::CheckArguments;

/// The maximum number of runs listed in text output.
const MAX_LISTED_RUNS: usize = 40;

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
}

/// Returns ` [name]` for a named run, and an empty string otherwise.
pub(super) fn run_suffix(run: &TraceRun, texts: &Texts) -> String {
    run.name(texts).map(|name| format!(" [{name}]")).unwrap_or_default()
}

fn pluralize(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

impl Summary<'_> {
    pub(super) fn verdict(&self) -> Verdict {
        match self.outcome.summary.breaches {
            0 if self.outcome.report.is_unchecked() => Verdict::Unchecked,
            0 => Verdict::Ok,
            _ => Verdict::Violated,
        }
    }

    /// Returns every line of the summary except the last, which comes from [`Self::conclusion`].
    pub(super) fn lines(&self) -> Vec<String> {
        let (report, texts) = (&self.outcome.report, self.texts);
        let mut lines: Vec<String> = report.warnings.iter().map(|it| self.warning(it)).collect();
        lines.extend(self.outcome.summary.caveat(texts).map(|caveat| format!("warning: {caveat}")));
        if !lines.is_empty() || self.verdict() == Verdict::Violated {
            lines.push(String::new());
        }
        if report.runs.len() > 1 {
            lines.push(texts.with(key!("trace-runs"), &[("count", report.runs.len().into())]));
            lines.extend(report.runs.iter().enumerate().take(MAX_LISTED_RUNS).map(
                |(index, run)| {
                    let name = run.name(texts).unwrap_or_else(|| format!("run {}", index + 1));
                    format!(
                        "  {name}: {}, {}",
                        pluralize(run.events, "event"),
                        pluralize(run.violations, "violation")
                    )
                },
            ));
            let more = report.runs.len().checked_sub(MAX_LISTED_RUNS).filter(|more| *more > 0);
            lines.extend(more.map(|more| format!("  and {more} more")));
        }
        lines.extend(report.describe_input(texts));
        lines.push(report.describe_rules(texts));
        let checked: Vec<&str> = report.rules(true).map(|rule| rule.name).collect();
        lines.extend(checked.chunks(4).map(|names| format!("  {}", names.join(", "))));
        let unchecked = |rule: &RaftRule| format!("  {:24} {}", rule.name, rule.needs());
        if report.rules(false).next().is_some()
            && self.outcome.summary.lines > 0
            && !self.outcome.summary.has_clocks
        {
            lines.push("Not checked, because no step has these events and fields:".to_owned());
            lines.extend(report.rules(false).map(unchecked));
        }
        lines
    }

    /// Returns the last line of the output.
    pub(super) fn conclusion(&self) -> String {
        let (totals, warnings) = (&self.outcome.summary, self.outcome.report.warnings.len());
        let events = pluralize(totals.lines, "event");
        let mut line = match totals.breaches {
            0 => format!("no violations of the checked rules in {events}"),
            count => format!("{} in {events}", pluralize(count, "violation")),
        };
        if warnings > 0 {
            line += &format!(", {}", pluralize(warnings, "warning"));
        }
        if totals.breaches > self.arguments.limit {
            line += &format!("; use --limit {} to see all violations", totals.breaches);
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
        let run = |it: &TraceRun| json!({ "name": it.name(texts), "events": it.events, "violations": it.violations });
        let unchecked = |rule: &RaftRule| json!({ "rule": rule.name, "needs": rule.needs() });
        let verdict = match self.verdict() {
            Verdict::Ok => "ok",
            Verdict::Violated => "violated",
            Verdict::Unchecked => "unchecked",
        };
        json!({ "summary": {
            "verdict": verdict, "violations": totals.breaches, "events": totals.lines,
            "lines": report.lines, "skipped": report.skipped, "caveat": totals.caveat(texts),
            "unknownFields": report.unknown_fields, "unknownEvents": report.unknown_events,
            "checked": report.rules(true).map(|rule| rule.name).collect::<Vec<_>>(),
            "unchecked": report.rules(false).map(unchecked).collect::<Vec<_>>(),
            "warnings": report.warnings.iter().map(warning).collect::<Vec<_>>(),
            "runs": report.runs.iter().map(run).collect::<Vec<_>>(),
        } })
    }
}
