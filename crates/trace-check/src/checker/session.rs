//! Splits a trace into runs, one for each test, Raft group and recovery. Checks each cluster of a
//! run with its own checker, and collects the results in one report.

use std::collections::{BTreeMap, BTreeSet};

use text::key;

use super::engine::{TraceSummary, TraceViolation};
use super::generations::Generations;
use super::guesses::ClusterCheckers;
use super::operators::OperatorView;
use super::report::{
    MISSING_VOTES, TEST_FAILURE, TraceReport, TraceRun, TraceWarning, UNPROVEN_LOSS,
    UNREADABLE_LINE, UNUSABLE_VALUE,
};
use super::stalls::{NO_LEADER, RunWarning};
use crate::format::{LineContent, LineMetadata, MAX_NAMES, Notice, ParsedLine, Recovery};
use crate::input::go_test::{TestId, TestResult};
use crate::model::location::{Position, TraceLocation};
use crate::model::observation::{ObservedEvent, ObservedRole};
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

/// A test and a Raft group.
type GroupKey = (TestId, Option<String>);

/// A run that has not ended yet.
#[derive(Default)]
struct OpenRun {
    /// The run's index in [`TraceReport::runs`].
    index: usize,
    /// The checker of each cluster. Only an application log can have several.
    checkers: BTreeMap<usize, ClusterCheckers>,
    operator_view: OperatorView,
}

/// The state that we keep while checking one trace.
#[derive(Default)]
pub(crate) struct Session {
    /// The unfinished runs, by group and generation.
    open_runs: BTreeMap<(GroupKey, usize), OpenRun>,
    generations: BTreeMap<GroupKey, Generations>,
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
        let position = Position { location, event_index: self.summary.lines };
        let findings = self.check_step(content, position)?;
        self.latest = Some((position.event_index, metadata.test.clone()));
        let run = &mut self.report.runs[self.run];
        (run.events, run.violations) = (run.events + 1, run.violations + findings.len());
        if let Some((main, true)) = &self.main_group {
            run.group.get_or_insert_with(|| main.clone());
        }
        if run.test.is_none() {
            run.test = metadata.test_name.as_deref().map(str::to_owned);
        }
        let finding = |(at, violation): (Position, TraceViolation)| TraceFinding {
            violation,
            file: at.location.file,
            position: at.event_index,
            run: self.run,
        };
        Ok(findings.into_iter().map(finding).collect())
    }

    /// Finds or starts the run that a line belongs to, and makes it the current one.
    fn enter_run(&mut self, content: &LineContent, at: Position) -> (GroupKey, usize) {
        let line = &content.metadata;
        let group = (line.test.clone(), self.group_key(line));
        let first = self.open_runs.first_key_value();
        if !self.is_merged && first.is_some_and(|(((test, _), _), _)| *test != line.test) {
            self.finish_runs();
        }
        let generations = line.system.map(|_| self.generations.entry(group.clone()).or_default());
        let placed =
            generations.map(|all| all.place(&content.observations[0], line, at.location.file));
        let (generation, recovery) = placed.unwrap_or_default();
        let (key, runs) = ((group, generation), &mut self.report.runs);
        let run = self.open_runs.entry(key.clone()).or_insert_with_key(|((_, group), _)| {
            runs.push(TraceRun { group: group.clone(), generation, ..TraceRun::default() });
            OpenRun { index: runs.len() - 1, ..OpenRun::default() }
        });
        if line.system.is_some() {
            run.operator_view.observe(content, recovery, at);
        }
        self.run = run.index;
        key
    }

    /// Passes a line that reports an event to the checker of its cluster.
    fn check_step(
        &mut self,
        content: &LineContent,
        at: Position,
    ) -> Result<Vec<(Position, TraceViolation)>, TraceError> {
        let key = self.enter_run(content, at);
        let server = &content.observations[0].server;
        let is_uncertain = self.generations.get(&key.0).is_some_and(|all| all.is_uncertain(server));
        let guess = content.metadata.guess.clone().or_else(|| is_uncertain.then(Recovery::guess));
        self.compare_leaders_across_recoveries(content, &key, at);
        let checkers = &mut self.open_runs.entry(key).or_default().checkers;
        if self.run >= MAX_RUNS || checkers.len() > MAX_NAMES {
            let (key, max) = match self.run >= MAX_RUNS {
                true => (key!("trace-runs-many"), MAX_RUNS),
                false => (key!("trace-names-many"), MAX_NAMES),
            };
            return Err(TraceReason::new(key).with("max", max).at(at.location.line));
        }
        let cluster = checkers.entry(content.metadata.cluster).or_default();
        for checker in cluster.both() {
            checker.configure(self.summary.options, self.is_complete);
        }
        let known_names = cluster.all.names().len();
        let (found, unproven) = cluster.check_line(content, guess, at)?;
        let checker = &mut cluster.all;
        if checker.names().len() > known_names && self.names.len() < MAX_NAMES {
            self.names.extend(checker.names().iter().cloned());
        }
        // The checker skips a lost message, but the viewer draws it.
        if let ObservedEvent::Lost(lost) = &content.observations[0].event
            && self.names.len() < MAX_NAMES
        {
            self.names.extend([server, &lost.from, &lost.to].map(String::clone));
        }
        let mut warnings: Vec<_> =
            checker.warnings.drain(..).map(|(kind, reason)| (kind, at, reason)).collect();
        warnings.retain(|(kind, ..)| *kind != UNPROVEN_LOSS || !self.expects_etcd);
        warnings.extend(unproven.into_iter().map(|(at, reason)| ("ambiguous-input", at, reason)));
        self.report.coverage.include(&checker.coverage);
        self.report.runs[self.run].coverage.include(&checker.coverage);
        self.summary.add_line(checker.summary(), found.len(), at.location.line);
        for warning in warnings {
            let is_listed_once = warning.0 != MISSING_VOTES;
            self.warn_in_run(self.run, warning, is_listed_once);
        }
        Ok(found)
    }

    /// Warns if a line's server leads a term that has a leader in another run, which may be its own.
    fn compare_leaders_across_recoveries(
        &mut self,
        content: &LineContent,
        (group, generation): &(GroupKey, usize),
        at: Position,
    ) {
        let step = &content.observations[0];
        if let Some(term) =
            step.state.term.filter(|_| step.state.role == Some(ObservedRole::Leader))
            && let Some(generations) = self.generations.get_mut(group)
            && generations.record_leader(&step.server, term, *generation)
        {
            let reason = Recovery::guess().with("rule", "election-safety");
            self.warn_in_run(self.run, ("ambiguous-input", at, reason), false);
        }
    }

    /// Adds a warning about an event. One that is listed once gets a count for the whole trace.
    fn warn_in_run(&mut self, run: usize, (kind, at, reason): RunWarning, is_listed_once: bool) {
        let subject = if is_listed_once { String::new() } else { at.event_index.to_string() };
        let warning = TraceWarning::new(kind, Some(at.location), reason);
        self.warn(
            kind,
            subject,
            TraceWarning { position: Some(at.event_index), run: Some(run), ..warning },
        );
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
        self.generations.clear();
        for (((test, _), _), run) in std::mem::take(&mut self.open_runs) {
            let OpenRun { index, checkers, operator_view } = run;
            let has_passed = self.results.get(&test).copied();
            let result = &mut self.report.runs[index];
            result.has_failed = has_passed == Some(false);
            if result.has_failed && result.violations == 0 {
                result.final_states =
                    checkers.values().flat_map(|cluster| cluster.all.final_states()).collect();
            }
            let summary =
                operator_view.summary().into_iter().filter(|_| index < MAX_SUMMARIZED_RUNS);
            let remarks = operator_view.recovery().into_iter().chain(summary);
            self.report.remarks.extend(remarks.map(|remark| (Some(index), remark)));
            // A test that passes has made all the progress that it expects.
            let stalls = checkers.into_values().flat_map(|cluster| cluster.all.stalls.finish());
            let stalls = stalls.filter(|_| has_passed != Some(true));
            for warning in operator_view.warnings().chain(stalls) {
                self.warn_in_run(index, warning, false);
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
                (UNUSABLE_VALUE, (*field).to_owned(), reason.clone())
            }
            Notice::FieldsNotFound(names, reason) => {
                (UNUSABLE_VALUE, names.clone(), reason.clone())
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
