//! Carrying out a script, a lesson or a saved run, with what comes of it given out as it comes: it
//! takes as much memory for an hour as for a second.

use std::error::Error;
use std::io::{self, ErrorKind, Write};
use std::iter;
use std::ops::ControlFlow;

use anyhow::anyhow;
use cluster::{Cluster, Event, Settings};
use script::{Runner, Statement, transcript};
use share::file::from_json;
use trace::Tracer;

use crate::json;
use crate::output::Format;

/// The most work that a script can make here, counted in events. On the page it is
/// [`script::MAX_EVENTS_PER_SCRIPT`]: there strangers' scripts are opened, and all that happens is
/// kept. A day of nine servers, the longest that a clock goes, has some 70 million events.
const MAX_EVENTS: usize = 1_000_000_000;

/// Why something was not played to its end.
#[derive(Debug)]
pub enum Stop {
    /// An error in the input, with its place: `2: expected S2 up, but S2 is crashed`.
    Mistake(String),
    /// Nobody reads the transcript any more.
    Unread,
    /// The transcript or the trace can't be written.
    Unwritten(anyhow::Error),
}

impl Stop {
    /// A reader who stops reading a transcript has seen enough: that is no error.
    fn in_transcript(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::BrokenPipe => Self::Unread,
            _ => Self::Unwritten(anyhow!(error).context("the transcript could not be written")),
        }
    }

    /// Half a trace is of no use to anybody, whatever the reason.
    fn in_trace(error: io::Error) -> Self {
        Self::Unwritten(anyhow!(error).context("the trace could not be written"))
    }
}

/// Where the transcript goes, and in which format.
pub struct Transcript<'a> {
    pub format: Format,
    pub out: &'a mut dyn Write,
}

impl Transcript<'_> {
    /// Writes what happened.
    fn write(&mut self, events: &[Event]) -> Result<(), Stop> {
        events
            .iter()
            .try_for_each(|event| match self.format {
                Format::Text => writeln!(self.out, "{}", transcript::line(event)),
                Format::Json => writeln!(self.out, "{}", json::event(event)),
            })
            .map_err(Stop::in_transcript)
    }

    /// Writes what is still buffered.
    fn flush(&mut self) -> Result<(), Stop> {
        self.out.flush().map_err(Stop::in_transcript)
    }
}

/// A trace for `raft.tla`, and where it goes.
pub struct Tracing<'a> {
    tracer: Tracer,
    out: &'a mut dyn Write,
}

impl<'a> Tracing<'a> {
    /// A trace that begins with the script.
    pub fn to(out: &'a mut dyn Write) -> Self {
        let servers = Settings::default().servers;
        Self { tracer: Tracer::new(servers), out }
    }

    fn follow(&mut self, line: &Statement, events: &[Event]) -> Result<(), Stop> {
        let mut written = Ok(());
        let mut write = |record| {
            if written.is_ok() {
                written = writeln!(self.out, "{record}");
            }
        };
        self.tracer.follow(events, &mut write).map_err(|unfit| cannot_be_traced(line, &unfit))?;
        written.map_err(Stop::in_trace)
    }

    fn flush(&mut self) -> Result<(), Stop> {
        self.out.flush().map_err(Stop::in_trace)
    }
}

fn cannot_be_traced(line: &Statement, unfit: &trace::Untraceable) -> Stop {
    Stop::Mistake(format!("{}: {unfit}", line.number))
}

/// The outputs to write while a script is played.
#[derive(Default)]
pub struct Wanted<'a> {
    pub transcript: Option<Transcript<'a>>,
    pub tracing: Option<Tracing<'a>>,
}

/// Carries out a script, or a lesson as if its reader did all that is asked for.
///
/// # Errors
/// The first line that does not parse, can't be carried out, expects what is not so or can't be
/// traced; or that something can't be written. What came before it has been.
pub fn play(script: &str, mut wanted: Wanted<'_>) -> Result<(), Stop> {
    let mut runner = Runner::with_limit(MAX_EVENTS);
    let mut last = 1;
    for line in lines(script) {
        let line = line.map_err(|error| Stop::Mistake(error.to_string()))?;
        wanted.begin(&line)?;
        let mut given_out = Ok(());
        let done = runner.run_line_to(&line, &mut |_, events| {
            given_out = wanted.write(&line, events);
            if given_out.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        });
        given_out?;
        // A line that broke off has been dealt with.
        let _ = done.map_err(|error| Stop::Mistake(error.to_string()))?;
        wanted.end(&line, runner.cluster())?;
        last = line.number;
    }
    runner
        .check_table()
        .map_err(|sentence| Stop::Mistake(script::Error { line: last, sentence }.to_string()))?;
    wanted.tracing.map_or(Ok(()), |mut tracing| tracing.flush())
}

impl Wanted<'_> {
    fn begin(&mut self, line: &Statement) -> Result<(), Stop> {
        let Some(tracing) = &mut self.tracing else { return Ok(()) };
        tracing.tracer.begin_command(&line.command).map_err(|unfit| cannot_be_traced(line, &unfit))
    }

    fn write(&mut self, line: &Statement, events: &[Event]) -> Result<(), Stop> {
        if let Some(transcript) = &mut self.transcript {
            transcript.write(events)?;
            transcript.flush()?;
        }
        self.tracing.as_mut().map_or(Ok(()), |tracing| tracing.follow(line, events))
    }

    fn end(&self, line: &Statement, cluster: &Cluster) -> Result<(), Stop> {
        let Some(tracing) = &self.tracing else { return Ok(()) };
        tracing.tracer.end_command(cluster).map_err(|unfit| cannot_be_traced(line, &unfit))
    }
}

/// The lines of a script, or of a lesson.
fn lines(text: &str) -> Box<dyn Iterator<Item = Result<Statement, script::Error>> + '_> {
    if !lesson::is_lesson(text) {
        return Box::new(script::lines(text));
    }
    match lesson::read("lesson", text) {
        Ok(lesson) => Box::new(lesson.lines().cloned().map(Ok).collect::<Vec<_>>().into_iter()),
        Err(lesson::LessonError { line, mistake }) => {
            Box::new(iter::once(Err(script::Error { line, sentence: mistake.sentence() })))
        }
    }
}

/// Carries out a saved run.
///
/// # Errors
/// If the file is invalid, in which case none of it is carried out; or if output can't be written.
pub fn play_saved(file: &str, transcript: &mut Transcript<'_>) -> Result<(), Stop> {
    let mistake = |error: &dyn Error| Stop::Mistake(error.to_string());
    let run = from_json(file.as_bytes()).map_err(|error| mistake(&error))?.run;
    transcript.write(&run.stage().map_err(|error| mistake(&error))?)?;
    let mut given_out = Ok(());
    run.play_while(|_, events| {
        given_out = transcript.write(events);
        given_out.is_ok()
    })
    .map_err(|error| mistake(&error))?;
    given_out?;
    transcript.flush()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn in_text(out: &mut dyn Write) -> Transcript<'_> {
        Transcript { format: Format::Text, out }
    }

    /// The transcript as text, and the error in the input, if any.
    fn printed_and_error(transcript: Vec<u8>, done: Result<(), Stop>) -> (String, Option<String>) {
        let transcript = String::from_utf8(transcript).expect("a transcript is text");
        match done {
            Ok(()) => (transcript, None),
            Err(Stop::Mistake(mistake)) => (transcript, Some(mistake)),
            Err(stop) => panic!("writing to memory does not fail: {stop:?}"),
        }
    }

    fn played(script: &str) -> (String, Option<String>) {
        let mut out = Vec::new();
        let transcript = Some(in_text(&mut out));
        let done = play(script, Wanted { transcript, tracing: None });
        printed_and_error(out, done)
    }

    #[test]
    fn a_transcript_is_what_happened() {
        let (transcript, error) = played("cluster 3\ncrash S2\nexpect S2 crashed\n");
        assert_eq!((transcript.as_str(), error), ("     0.000ms  S2 crashes\n", None));
    }

    #[test]
    fn the_first_error_ends_the_run_with_its_line() {
        let (transcript, error) = played("crash S2\nexpect S2 up\nno such line\n");
        assert_eq!(transcript, "     0.000ms  S2 crashes\n");
        assert_eq!(error.as_deref(), Some("2: expected S2 up, but S2 is crashed"));
    }

    #[test]
    fn a_script_that_ends_with_its_sheets_is_told_if_no_run_leads_to_them() {
        let sheets = "cluster 3\nboot S1 term 2 log a@2\nboot S2 term 2 log a@1 b@2\n";
        let (_, error) = played(sheets);
        let error = error.expect("term 2 had one leader");
        assert!(error.starts_with("3: no run of Raft leads to this table: "), "{error}");
        assert_eq!(played(&sheets.replace("boot S1", "boot! S1")).1, None);
    }

    #[test]
    fn what_happened_before_an_error_in_the_same_line_is_told() {
        let (transcript, error) = played("crash S2 S3\ncrash S1 S2\n");
        assert_eq!(transcript.lines().last(), Some("     0.000ms  S1 crashes"));
        assert_eq!(error.as_deref(), Some("2: S2 is crashed"));
    }

    fn played_saved(file: &str) -> (String, Option<String>) {
        let mut out = Vec::new();
        let done = play_saved(file, &mut in_text(&mut out));
        printed_and_error(out, done)
    }

    #[test]
    fn a_saved_run_gives_the_transcript_of_its_script() {
        let file = r#"
            {"format": "raft-workshop-run", "version": 1, "settings": {"servers": 3},
             "acts": [{"after": 0, "at_us": 90001, "do": "crash S2"}], "events": 9}"#;
        let run = from_json(file.as_bytes()).expect("it opens").run;
        let script = share::to_script(&run).expect("it can be copied");
        assert!(script.contains("\ncrash S2\n"), "{script}");
        assert_eq!(played_saved(file), played(&script));
    }

    #[test]
    fn what_is_wrong_with_a_saved_run_is_told_with_its_place() {
        let file = r#"{"format": "raft-workshop-run", "version": 1, "settings": {},
            "acts": [{"after": 0, "at_us": 0, "do": "restart S2"}], "events": 1}"#;
        let error = "acts[0].do: S2 is not crashed".to_string();
        assert_eq!(played_saved(file), (String::new(), Some(error)));
    }

    #[test]
    fn a_lesson_is_played_and_its_reader_does_what_is_asked_for() {
        let front = "---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---\n\n";
        let page = "Crash *S2*.\n\n```raft\nyou crash S2\n```\n\n---\n\nSo?\n\n";
        let lesson = format!("{front}{page}```raft\nexpect S2 up\n```\n");
        let (transcript, error) = played(&lesson);
        assert_eq!(transcript, "     0.000ms  S2 crashes\n");
        assert_eq!(error.as_deref(), Some("19: expected S2 up, but S2 is crashed"));
        let (_, error) = played(&format!("{front}{page}```raft\nfly\n```\n"));
        assert!(error.is_some_and(|error| error.starts_with("19: there is no command `fly`")));
    }

    fn traced(script: &str) -> (String, Option<String>) {
        let mut out = Vec::new();
        let tracing = Some(Tracing::to(&mut out));
        let done = play(script, Wanted { transcript: None, tracing });
        printed_and_error(out, done)
    }

    #[test]
    fn a_trace_has_a_line_for_what_raft_tla_knows() {
        let script = "cluster 1\nset max-entries 1\npause S1\nresume S1\ncrash S1\nrestart S1\n";
        let st = r#"{"term":1,"role":"follower","voted":"nil","log":[],"commit":0}"#;
        let line = format!("{{\"e\":\"Restart\",\"i\":\"s1\",\"st\":{st}}}\n");
        assert_eq!(traced(script), (line, None));
    }

    #[test]
    fn what_cannot_be_traced_is_told_with_its_line() {
        let (_, error) = traced("cluster 3\nset max-entries 2\n");
        let error = error.expect("more than one entry cannot be traced");
        assert!(error.starts_with("2: the trace cannot be checked: "), "{error}");
        assert_eq!(played("cluster 3\nset max-entries 2\n"), (String::new(), None));
    }
}
