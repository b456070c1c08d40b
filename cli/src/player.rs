//! Runs a script, lesson or saved run and streams its output, so that memory use does not grow with
//! the length of the run.

use std::error::Error;
use std::io::{self, ErrorKind, Write};
use std::iter;
use std::ops::ControlFlow;

use anyhow::anyhow;
use cluster::{Cluster, Event, Settings};
use script::{Runner, Statement, transcript};
use share::{Opened, ReplayWarning};
use tla_export::Tracer;

use crate::json;
use crate::output::{Format, print_diagnostic};

/// The maximum number of events that a script may produce. The web page's limit,
/// [`script::MAX_EVENTS_PER_SCRIPT`], is far lower, because the page opens untrusted scripts and
/// keeps every event in memory. For comparison, a run can last at most one simulated day, and nine
/// servers produce about 70 million events in that time.
const MAX_EVENTS: usize = 1_000_000_000;

/// The reason why a run ended early.
#[derive(Debug)]
pub enum StopReason {
    /// An error in a saved run, with its location: `acts[0].do: S2 is not crashed`.
    SavedRunError(String),
    /// An error in a script or lesson.
    ScriptError(script::Error),
    /// A line of the script does something that `raft.tla` does not model. The fields are the line
    /// number and the reason.
    Untraceable(usize, String),
    /// The transcript or the trace cannot be written.
    WriteFailed(anyhow::Error),
}

impl StopReason {
    /// Converts an error that occurred while writing the trace.
    fn from_trace_error(error: io::Error) -> Self {
        Self::WriteFailed(anyhow!(error).context("cannot write the trace"))
    }
}

/// The destination and format of a transcript.
pub struct TranscriptWriter<'a> {
    format: Format,
    /// The destination, or `None` once its reader has closed the pipe, as `head` does. The run then
    /// goes on without a transcript, because the exit code is its result.
    out: Option<&'a mut dyn Write>,
}

impl<'a> TranscriptWriter<'a> {
    /// Creates a writer that prints a transcript to `out`.
    pub fn new(format: Format, out: &'a mut dyn Write) -> Self {
        Self { format, out: Some(out) }
    }

    fn write(&mut self, events: &[Event]) -> Result<(), StopReason> {
        let Some(out) = &mut self.out else { return Ok(()) };
        let result = events.iter().try_for_each(|event| match self.format {
            Format::Text => writeln!(out, "{}", transcript::line(event)),
            Format::Json => writeln!(out, "{}", json::event(event)),
        });
        result.or_else(|error| self.handle_error(error))
    }

    fn flush(&mut self) -> Result<(), StopReason> {
        let Some(out) = &mut self.out else { return Ok(()) };
        out.flush().or_else(|error| self.handle_error(error))
    }

    fn handle_error(&mut self, error: io::Error) -> Result<(), StopReason> {
        if error.kind() == ErrorKind::BrokenPipe {
            self.out = None;
            return Ok(());
        }
        Err(StopReason::WriteFailed(anyhow!(error).context("cannot write the transcript")))
    }
}

/// A tracer and the writer that receives its output. The trace is for validation against
/// `raft.tla`.
pub struct TraceWriter<'a> {
    tracer: Tracer,
    out: &'a mut dyn Write,
}

impl<'a> TraceWriter<'a> {
    /// Creates a trace that starts at the beginning of a script.
    pub fn new(out: &'a mut dyn Write) -> Self {
        let servers = Settings::default().servers;
        Self { tracer: Tracer::new(servers), out }
    }

    fn write(&mut self, line: &Statement, events: &[Event]) -> Result<(), StopReason> {
        let mut write_result = Ok(());
        let mut write = |record| {
            if write_result.is_ok() {
                write_result = writeln!(self.out, "{record}");
            }
        };
        self.tracer.follow(events, &mut write).map_err(|reason| untraceable(line, &reason))?;
        write_result.map_err(StopReason::from_trace_error)
    }

    fn flush(&mut self) -> Result<(), StopReason> {
        self.out.flush().map_err(StopReason::from_trace_error)
    }
}

fn untraceable(line: &Statement, reason: &tla_export::Untraceable) -> StopReason {
    StopReason::Untraceable(line.number, reason.to_string())
}

/// The outputs to write while a script runs.
#[derive(Default)]
pub struct Outputs<'a> {
    pub transcript: Option<TranscriptWriter<'a>>,
    pub trace_writer: Option<TraceWriter<'a>>,
}

/// Runs a script or a lesson. In a lesson, the steps that ask the user to act are performed
/// automatically.
///
/// # Errors
/// Fails at the first line that cannot be parsed, executed or traced. Also fails if the output
/// cannot be written. In both cases, the earlier output has already been written.
pub fn play(script: &str, mut outputs: Outputs<'_>) -> Result<(), StopReason> {
    let mut runner = Runner::with_limit(MAX_EVENTS);
    let mut last_line = 1;
    let mut lease_warning = LeaseWarning::default();
    for line in lines(script) {
        let line = line.map_err(StopReason::ScriptError)?;
        outputs.begin_command(&line)?;
        let mut write_result = Ok(());
        let result = runner.run_line_to(&line, &mut |_, events| {
            write_result = outputs.write(&line, events);
            if write_result.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        });
        write_result?;
        // The `ControlFlow` can be ignored: the callback breaks only after a write error, and that
        // error was returned above.
        let _ = result.map_err(StopReason::ScriptError)?;
        outputs.end_command(&line, runner.cluster())?;
        lease_warning.check(runner.cluster());
        last_line = line.number;
    }
    runner.check_reachable().map_err(|sentence| {
        StopReason::ScriptError(script::Error { line: last_line, message: sentence })
    })?;
    // The page also refuses a lesson whose sample solution misses its goal or exceeds its limits.
    if let Ok(lesson) = lesson::read("lesson", script) {
        lesson.check().map_err(StopReason::ScriptError)?;
    }
    outputs.trace_writer.map_or(Ok(()), |mut trace_writer| trace_writer.flush())
}

impl Outputs<'_> {
    fn begin_command(&mut self, line: &Statement) -> Result<(), StopReason> {
        let Some(trace_writer) = &mut self.trace_writer else { return Ok(()) };
        trace_writer
            .tracer
            .begin_command(&line.command)
            .map_err(|reason| untraceable(line, &reason))
    }

    fn write(&mut self, line: &Statement, events: &[Event]) -> Result<(), StopReason> {
        if let Some(transcript) = &mut self.transcript {
            transcript.write(events)?;
            transcript.flush()?;
        }
        self.trace_writer.as_mut().map_or(Ok(()), |trace_writer| trace_writer.write(line, events))
    }

    fn end_command(&self, line: &Statement, cluster: &Cluster) -> Result<(), StopReason> {
        let Some(trace_writer) = &self.trace_writer else { return Ok(()) };
        trace_writer.tracer.end_command(cluster).map_err(|reason| untraceable(line, &reason))
    }
}

/// Parses a script, or the script blocks of a lesson.
fn lines(text: &str) -> Box<dyn Iterator<Item = Result<Statement, script::Error>> + '_> {
    if !lesson::is_lesson(text) {
        return Box::new(script::lines(text));
    }
    match lesson::read("lesson", text) {
        Ok(lesson) => Box::new(lesson.lines().cloned().map(Ok).collect::<Vec<_>>().into_iter()),
        Err(lesson::LessonError { line, kind: error }) => {
            Box::new(iter::once(Err(script::Error { line, message: error.sentence() })))
        }
    }
}

/// Replays a saved run.
///
/// # Errors
/// Fails without any output if the file is invalid. Also fails if the output cannot be written.
pub fn play_saved(file: &str, transcript: &mut TranscriptWriter<'_>) -> Result<(), StopReason> {
    let invalid = |error: &dyn Error| StopReason::SavedRunError(error.to_string());
    let Opened { saved, warning } =
        share::file::open(file.as_bytes()).map_err(|error| invalid(&error))?;
    warning.iter().for_each(report_replay_warning);
    let run = saved.run;
    transcript.write(&run.setup_events().map_err(|error| invalid(&error))?)?;
    let (mut write_result, mut lease_warning) = (Ok(()), LeaseWarning::default());
    run.play_while(|cluster, events| {
        lease_warning.check(cluster);
        write_result = transcript.write(events);
        write_result.is_ok()
    })
    .map_err(|error| invalid(&error))?;
    write_result?;
    transcript.flush()
}

/// Prints the warning to standard error, followed by each skipped command and the reason it was
/// skipped.
fn report_replay_warning(warning: &ReplayWarning) {
    print_diagnostic(format_args!("warning: {warning}"));
    for skipped in &warning.skipped {
        let (index, line, rejection) = (skipped.number - 1, &skipped.line, skipped.rejection);
        print_diagnostic(format_args!("warning: acts[{index}]: skipped `{line}`: {rejection}"));
    }
}

/// A warning that the settings allow stale lease reads. It is printed at most once per run.
#[derive(Default)]
struct LeaseWarning {
    was_printed: bool,
}

impl LeaseWarning {
    fn check(&mut self, cluster: &Cluster) {
        if !self.was_printed && cluster.settings().raft.has_unsafe_leases() {
            self.was_printed = true;
            print_diagnostic(format_args!(
                "warning: `lease on` with `leader-stickiness off` is unsafe: a new leader can be \
                 elected while the old one still serves reads"
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;

    fn text_transcript(out: &mut dyn Write) -> TranscriptWriter<'_> {
        TranscriptWriter::new(Format::Text, out)
    }

    /// Returns the transcript, along with the error message if the input had an error.
    fn output_and_error(
        transcript: Vec<u8>,
        result: Result<(), StopReason>,
    ) -> (String, Option<String>) {
        let transcript = String::from_utf8(transcript).expect("a transcript is text");
        match result {
            Ok(()) => (transcript, None),
            Err(StopReason::SavedRunError(error)) => (transcript, Some(error)),
            Err(StopReason::ScriptError(error)) => (transcript, Some(error.to_string())),
            Err(StopReason::Untraceable(line, reason)) => {
                (transcript, Some(format!("{line}: {reason}")))
            }
            Err(stop) => panic!("writing to memory does not fail: {stop:?}"),
        }
    }

    fn run_script(script: &str) -> (String, Option<String>) {
        let mut out = Vec::new();
        let transcript = Some(text_transcript(&mut out));
        let result = play(script, Outputs { transcript, trace_writer: None });
        output_and_error(out, result)
    }

    #[test]
    fn a_script_prints_its_transcript() {
        let (transcript, error) = run_script("cluster 3\ncrash S2\nexpect S2 crashed\n");
        assert_eq!((transcript.as_str(), error), ("     0.000ms  S2 crashes\n", None));
    }

    #[test]
    fn the_first_error_ends_the_run_and_reports_its_line() {
        let (transcript, error) = run_script("crash S2\nexpect S2 up\nno such line\n");
        assert_eq!(transcript, "     0.000ms  S2 crashes\n");
        expect!["2: expected S2 up, but S2 is crashed"].assert_eq(&error.unwrap_or_default());
    }

    #[test]
    fn an_unreachable_booted_state_is_reported_at_the_end_of_a_script() {
        let boots = "cluster 3\nboot S1 term 2 log a@2\nboot S2 term 2 log a@1 b@2\n";
        let (_, error) = run_script(boots);
        let error = error.expect("these logs imply two leaders in term 2");
        expect!["3: Raft cannot reach this state: the entries of term 2 start at two different positions, but a term has at most one leader (Election Safety); use `boot!` to start from it anyway"].assert_eq(&error);
        assert_eq!(run_script(&boots.replace("boot S1", "boot! S1")).1, None);
    }

    #[test]
    fn events_before_an_error_in_the_same_line_are_printed() {
        let (transcript, error) = run_script("crash S2 S3\ncrash S1 S2\n");
        assert_eq!(transcript.lines().last(), Some("     0.000ms  S1 crashes"));
        expect!["2: S2 is crashed"].assert_eq(&error.unwrap_or_default());
    }

    fn run_saved(file: &str) -> (String, Option<String>) {
        let mut out = Vec::new();
        let result = play_saved(file, &mut text_transcript(&mut out));
        output_and_error(out, result)
    }

    #[test]
    fn a_saved_run_and_its_script_have_the_same_transcript() {
        let file = r#"
            {"format": "raft-workshop-run", "version": 1, "settings": {"servers": 3},
             "acts": [{"after": 0, "at_us": 90001, "do": "crash S2"}], "events": 9}"#;
        let run = share::file::from_json(file.as_bytes()).expect("the saved run is valid").run;
        let script = share::to_script(&run).expect("the run converts to a script");
        assert!(script.contains("\ncrash S2\n"), "{script}");
        assert_eq!(run_saved(file), run_script(&script));
    }

    #[test]
    fn an_error_in_a_saved_run_has_its_location() {
        let file = r#"{"format": "raft-workshop-run", "version": 1, "settings": {},
            "acts": [{"after": 0, "at_us": 0, "do": "restart S2"}], "events": 1}"#;
        let (transcript, error) = run_saved(file);
        assert_eq!(transcript, "");
        expect!["acts[0].do: S2 is not crashed"].assert_eq(&error.unwrap_or_default());
    }

    #[test]
    fn user_steps_in_a_lesson_are_performed_automatically() {
        let front = "---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---\n\n";
        let page = "Crash *S2*.\n\n```raft\nyou crash S2\n```\n\n---\n\nSo?\n\n";
        let lesson = format!("{front}{page}```raft\nexpect S2 up\n```\n");
        let (transcript, error) = run_script(&lesson);
        assert_eq!(transcript, "     0.000ms  S2 crashes\n");
        expect!["19: expected S2 up, but S2 is crashed"].assert_eq(&error.unwrap_or_default());
        let (_, error) = run_script(&format!("{front}{page}```raft\nfly\n```\n"));
        expect!["19: unknown command `fly`; expected one of: flow, hold, boot, timeout, timer, heartbeat, request, deliver, drop, duplicate, forge, crash, restart, pause, resume, partition, cut, heal, split-vote, read, add, remove, promote, demote, members, snapshot, transfer, break, restore, deviate, wipe, fail-write, write, cluster, seed, set, run, step, until, boot!, settle, faults, expect, bookmark, note, goal, limit, ask, you"].assert_eq(&error.unwrap_or_default());
    }

    fn trace_script(script: &str) -> (String, Option<String>) {
        let mut out = Vec::new();
        let trace_writer = Some(TraceWriter::new(&mut out));
        let result = play(script, Outputs { transcript: None, trace_writer });
        output_and_error(out, result)
    }

    #[test]
    fn a_trace_has_only_the_events_that_raft_tla_models() {
        let script = "cluster 1\nset max-entries 1\npause S1\nresume S1\ncrash S1\nrestart S1\n";
        let st = r#"{"term":1,"role":"follower","voted":"nil","log":[],"commit":0}"#;
        let line = format!("{{\"e\":\"Restart\",\"i\":\"s1\",\"st\":{st}}}\n");
        assert_eq!(trace_script(script), (line, None));
    }

    #[test]
    fn an_untraceable_line_is_reported() {
        let (_, error) = trace_script("cluster 3\nset max-entries 2\n");
        let error = error.expect("max-entries above 1 cannot be traced");
        expect!["2: cannot trace this run: raft.tla sends one entry at a time, but max-entries is 2; set it to 1 at the start of the script"].assert_eq(&error);
        assert_eq!(run_script("cluster 3\nset max-entries 2\n"), (String::new(), None));
    }
}
