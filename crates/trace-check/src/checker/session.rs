//! Splits a trace into runs, one for each test and Raft group. Checks each run with its own
//! checker, and collects the results in one report.

use std::collections::{BTreeMap, BTreeSet};

use text::key;

use super::engine::{TraceChecker, TraceSummary, TraceViolation};
use super::report::{TEST_FAILURE, TraceReport, TraceRun, TraceWarning, UNREADABLE_LINE};
use super::stalls::NO_LEADER;
use crate::format::{LineMetadata, MAX_NAMES, Notice, ParsedLine};
use crate::input::go_test::{TestId, TestResult};
use crate::model::location::{Position, TraceLocation};
use crate::model::observation::ObservedEvent;
use crate::model::reason::{TraceError, TraceReason};

/// The maximum number of runs in a trace.
const MAX_RUNS: usize = 100_000;

/// The maximum number of warnings of each kind. Any further warning only increments the count of
/// the last one.
const MAX_WARNINGS: usize = 100;

/// The maximum length of the report's lists of unknown fields and unknown events.
const MAX_UNKNOWN_NAMES: usize = 20;

/// The number of runs whose elections are summarized. A TiKV log has thousands of regions.
const MAX_SUMMARIZED_RUNS: usize = 4;

/// The kind of the warning about restarts that lose entries without proof of a fault.
const UNPROVEN_LOSS: &str = "restart-loses-entries";

/// The kind of the warning about restarts that lose a term or a vote that no other server has seen.
const UNWRITTEN_VOTE: &str = "restart-loses-vote";

/// A violation and its location in a trace, which may span several files and runs.
#[derive(Clone, Debug)]
pub struct TraceFinding {
    /// The violation.
    pub violation: TraceViolation,
    /// The index of the file that contains the offending line.
    pub file: usize,
    /// The position of the offending line among the trace's events.
    pub position: usize,
    /// The run's index in [`TraceReport::runs`].
    pub run: usize,
}

/// The state that we keep while checking one trace.
#[derive(Default)]
pub(crate) struct Session {
    /// Each unfinished run's index and checker, by test and group.
    checkers: BTreeMap<(TestId, Option<String>), (usize, TraceChecker)>,
    /// Whether each test has passed, if it has reported a result.
    results: BTreeMap<TestId, bool>,
    /// The position of the latest event, and its test.
    latest: Option<(usize, TestId)>,
    /// The first implied group, and whether the trace has another one.
    main_group: Option<(String, bool)>,
    is_merged: bool,
    is_complete: bool,
    expects_etcd: bool,
    /// Maps a warning's kind and subject (such as a field name) to its index in the report.
    warning_indexes: BTreeMap<(&'static str, String), usize>,
    /// The index of the run that the latest event belongs to.
    pub(crate) run: usize,
    /// The server names from all runs. We stop adding names once there are [`MAX_NAMES`] of them.
    pub(crate) names: BTreeSet<String>,
    pub(crate) summary: TraceSummary,
    pub(crate) report: TraceReport,
}

impl Session {
    pub(crate) fn new(is_merged: bool) -> Self {
        Self { is_merged, ..Self::default() }
    }

    /// Checks a line and returns its violations.
    pub(crate) fn check_line(
        &mut self,
        line: &ParsedLine,
    ) -> Result<Vec<TraceFinding>, TraceError> {
        let (origin, content) = line;
        let (metadata, location) =
            (&content.metadata, TraceLocation { file: origin.file, line: origin.number });
        self.is_complete |= metadata.is_complete;
        self.expects_etcd |= metadata.expects_etcd || metadata.system.is_some();
        self.summary.options = metadata.options.unwrap_or(self.summary.options);
        self.report.lines += usize::from(metadata.counts_as_line);
        self.report.system = self.report.system.or(metadata.system);
        self.report.has_election_without_term |= content.observations.iter().any(|observation| {
            observation.event == ObservedEvent::TimedOut && observation.state.term.is_none()
        });
        metadata.notices.iter().for_each(|notice| self.notice(notice, location, line));
        if content.observations.is_empty() {
            let is_used = metadata.is_buffered || metadata.consumed.is_some();
            self.report.skipped += usize::from(metadata.counts_as_line && !is_used);
            return Ok(Vec::new());
        }
        let key = (metadata.test.clone(), self.group_key(metadata));
        if !self.is_merged && self.checkers.first_key_value().is_some_and(|(it, _)| it.0 != key.0) {
            self.finish_runs();
        }
        let runs = &mut self.report.runs;
        let (run, checker) = self.checkers.entry(key).or_insert_with_key(|(_, group)| {
            runs.push(TraceRun { group: group.clone(), ..TraceRun::default() });
            (runs.len() - 1, TraceChecker::default())
        });
        if *run >= MAX_RUNS {
            return Err(TraceReason::new(key!("trace-runs-many"))
                .with("max", MAX_RUNS)
                .at(origin.number));
        }
        checker.configure(self.summary.options, self.is_complete, self.is_merged);
        let known_names = checker.names().len();
        let found =
            checker.check_line(content, Position { location, event_index: self.summary.lines })?;
        if checker.names().len() > known_names && self.names.len() < MAX_NAMES {
            self.names.extend(checker.names().iter().cloned());
        }
        self.run = *run;
        self.latest = Some((self.summary.lines, metadata.test.clone()));
        self.report.coverage.include(&checker.coverage);
        self.summary.add_line(checker.summary(), found.len(), origin.number);
        let run = &mut runs[self.run];
        (run.events, run.violations) = (run.events + 1, run.violations + found.len());
        run.coverage = checker.coverage;
        if let Some((main, true)) = &self.main_group {
            run.group.get_or_insert_with(|| main.clone());
        }
        if run.test.is_none() {
            run.test = metadata.test_name.as_deref().map(str::to_owned);
        }
        let loss = checker.unproven_loss.take().filter(|_| !self.expects_etcd);
        let vote = checker.unwritten_vote.take();
        self.warn_about_restart(UNPROVEN_LOSS, loss, location);
        self.warn_about_restart(UNWRITTEN_VOTE, vote, location);
        let finding = |(at, violation): (Position, TraceViolation)| TraceFinding {
            violation,
            file: at.location.file,
            position: at.event_index,
            run: self.run,
        };
        Ok(found.into_iter().map(finding).collect())
    }

    /// Adds a warning about the latest event, which is given once for the whole trace.
    fn warn_about_restart(
        &mut self,
        kind: &'static str,
        reason: Option<TraceReason>,
        at: TraceLocation,
    ) {
        let Some(reason) = reason else { return };
        let warning = TraceWarning::new(kind, Some(at), reason);
        let (position, run) = (Some(self.summary.lines - 1), Some(self.run));
        self.warn(kind, String::new(), TraceWarning { position, run, ..warning });
    }

    /// Returns the group under which a line is checked. The first implied group is the default one.
    /// It also takes the lines that imply no group, and it gets a name only if there is another.
    fn group_key(&mut self, line: &LineMetadata) -> Option<String> {
        let group = line.group.as_ref()?;
        if line.is_group_implied {
            let (main, is_named) = self.main_group.get_or_insert_with(|| (group.clone(), false));
            if main == group {
                return None;
            }
            if !std::mem::replace(is_named, true) {
                let unnamed = self.report.runs.iter_mut().filter(|run| run.group.is_none());
                unnamed.for_each(|run| run.group = Some(main.clone()));
            }
        }
        Some(group.clone())
    }

    /// Ends all runs, adds warnings for those that stalled, and sorts the warnings by line.
    /// Elections without a winner come last, because they are usually a symptom.
    pub(crate) fn finish(&mut self) {
        self.finish_runs();
        self.warning_indexes.clear();
        self.report.warnings.sort_by_key(|warning| (warning.kind == NO_LEADER, warning.location));
        self.report.failed_tests = self.results.values().filter(|has_passed| !**has_passed).count();
    }

    fn finish_runs(&mut self) {
        for ((test, _), (run, checker)) in std::mem::take(&mut self.checkers) {
            let has_passed = self.results.get(&test).copied();
            let result = &mut self.report.runs[run];
            result.has_failed = has_passed == Some(false);
            if result.has_failed && result.violations == 0 {
                result.final_states = checker.final_states();
            }
            if run < MAX_SUMMARIZED_RUNS {
                let summary = checker.operator_view.summary().into_iter();
                self.report.remarks.extend(summary.map(|remark| (Some(run), remark)));
            }
            // A test that passes has made all the progress that it expects.
            let stalls = checker.stalls.finish(&checker.cluster.voters);
            let stalls = stalls.into_iter().filter(|_| has_passed != Some(true));
            for (kind, at, reason) in checker.operator_view.warnings().chain(stalls) {
                let warning = TraceWarning::new(kind, Some(at.location), reason);
                let subject = format!("{run} {}", at.event_index);
                self.warn(
                    kind,
                    subject,
                    TraceWarning { position: Some(at.event_index), run: Some(run), ..warning },
                );
            }
        }
    }

    fn notice(&mut self, notice: &Notice, location: TraceLocation, (_, content): &ParsedLine) {
        let list = |names: &mut BTreeSet<String>, name: &String| {
            if names.len() < MAX_UNKNOWN_NAMES && !names.contains(name) {
                names.insert(text::truncate(name, 40));
            }
        };
        let this_line = || format!("{location:?}");
        let (kind, subject, reason) = match notice {
            Notice::UnknownField(name) => return list(&mut self.report.unknown_fields, name),
            Notice::UnknownEvent(name) => return list(&mut self.report.unknown_events, name),
            Notice::Unusable(field, reason) => {
                ("unusable-value", (*field).to_owned(), reason.clone())
            }
            Notice::GuessedServer(name) => {
                let reason = TraceReason::new(key!("trace-server-guessed"));
                ("unusable-value", format!("server {name}"), reason.with("name", name.as_str()))
            }
            Notice::FieldsNotFound(names, reason) => {
                ("unusable-value", names.clone(), reason.clone())
            }
            Notice::Unreadable(reason) => {
                (UNREADABLE_LINE, location.file.to_string(), reason.clone())
            }
            Notice::CutOff => {
                ("cut-off-line", this_line(), TraceReason::new(key!("trace-line-cut")))
            }
            Notice::File(reason) => ("file", this_line(), reason.clone()),
            Notice::UnusedPattern(line) => {
                let reason = TraceReason::new(key!("trace-pattern-unused")).with("line", *line);
                ("unused-pattern", line.to_string(), reason)
            }
            Notice::Test(result) => {
                return self.record_result(&content.metadata.test, result, location);
            }
            Notice::Omission => (
                "omitted-lines",
                location.file.to_string(),
                TraceReason::new(key!("trace-lines-omitted")),
            ),
            Notice::Panic(output) => {
                let reason = TraceReason::new(key!("trace-panic"));
                ("panic", this_line(), reason.with("output", output.as_str()))
            }
            Notice::Remark(reason) => {
                let (remark, remarks) = ((None, reason.clone()), &mut self.report.remarks);
                return remarks.extend((!remarks.contains(&remark)).then_some(remark));
            }
        };
        let warning = TraceWarning::new(kind, Some(location).filter(|it| it.line > 0), reason);
        let position = (!content.observations.is_empty()).then_some(self.summary.lines);
        self.warn(kind, subject, TraceWarning { position, ..warning });
    }

    /// Records a test's result. A failure becomes a warning that points to the test's last event.
    fn record_result(&mut self, test: &TestId, result: &TestResult, location: TraceLocation) {
        if self.results.len() < MAX_RUNS {
            *self.results.entry(test.clone()).or_insert(true) &=
                matches!(result, TestResult::Passed);
        }
        let TestResult::Failed(output) = result else { return };
        let reason = TraceReason::new(key!("trace-test-failed")).with("output", output.as_str());
        let position = self
            .latest
            .as_ref()
            .filter(|(_, latest)| latest == test)
            .map(|(position, _)| *position);
        let warning = TraceWarning::new(TEST_FAILURE, Some(location), reason);
        let warning = TraceWarning { position, run: position.map(|_| self.run), ..warning };
        self.warn(TEST_FAILURE, format!("{location:?}"), warning);
    }

    /// Adds a warning. If one with the same kind and subject exists, increments its count instead.
    fn warn(&mut self, kind: &'static str, subject: String, warning: TraceWarning) {
        let (key, warnings) = ((kind, subject), &mut self.report.warnings);
        let earlier = self.warning_indexes.get(&key).copied().or_else(|| {
            let mut same_kind = warnings.iter().enumerate().filter(|(_, it)| it.kind == kind);
            same_kind.nth(MAX_WARNINGS - 1).map(|(index, _)| index)
        });
        match earlier {
            Some(index) => warnings[index].count += 1,
            None => {
                self.warning_indexes.insert(key, warnings.len());
                warnings.push(warning);
            }
        }
    }
}
