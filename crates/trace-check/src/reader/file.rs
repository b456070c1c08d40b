//! Reads one file: decodes it, splits it into lines, detects its format and parses each line.

use std::borrow::Cow;
use std::io::{self, BufReader, Cursor, Read};
use std::{mem, str};

use decode::{
    Decoded, MAX_DECOMPRESSED_BYTES, clean_text, decode, reject_unmarked_utf16,
    without_byte_order_mark,
};
use text::{Key, key};

use super::cut_values::{LastValues, Surroundings};
use super::leftovers::{Leftovers, is_boot};
use super::line_order::LineOrder;
use super::naming::Mentions;
use crate::format::{
    FileName, LineContent, LineMetadata, LineOrigin, Notice, ParsedLine, System, TraceFormat,
    detect_format, detect_line_format, guess_format,
};
use crate::input::go_test::{self, TestResult, TestTracker};
use crate::input::records::{MAX_LINE_BYTES, MAX_REVERSED_BYTES, Records};
use crate::input::time::{self, AmbiguousDate, Clock};
use crate::input::wrappers;
use crate::model::digest::digest;
use crate::model::observation::{Observation, ObservedEvent};
use crate::model::reason::{TraceError, TraceReason};

/// The number of bytes at the start of a file that are used to detect its format.
pub const SNIFF_BYTES: u32 = 1 << 20;

const BUFFER_BYTES: usize = 1 << 16;

/// The maximum number of characters to keep from a line that cannot be reread from its file later,
/// for example because the file is compressed.
const MAX_STORED_CHARS: usize = 1_000;

/// The number of lines at the start of a file whose timestamps show which way time runs in it.
const TIMED_LINES: usize = 500;

/// Returns whether a file that starts with this text is in a known format. The file may still
/// contain errors.
#[must_use]
pub fn is_known(beginning: &str) -> bool {
    !matches!(detect_format(&sample(beginning), beginning), Ok(None))
}

/// Decodes the first bytes of a possibly compressed file into at most [`SNIFF_BYTES`] of text.
#[must_use]
pub fn decode_prefix(bytes: &[u8]) -> String {
    let mut text = Vec::new();
    if let Ok(decoded) = decode(Box::new(bytes)) {
        // Decompressing only the start of a gzip file ends in an error. Ignore it, because the text
        // decoded up to that point is valid.
        let _ = decoded.text.take(SNIFF_BYTES.into()).read_to_end(&mut text);
    }
    clean_text(&String::from_utf8_lossy(&text))
}

/// Splits the beginning of a file into lines, and removes their color codes and JSON wrappers.
fn sample(beginning: &str) -> Vec<String> {
    let (mut records, mut lines) = (Records::new(beginning.as_bytes(), beginning), Vec::new());
    while records.advance().unwrap_or_default() {
        lines.push(wrappers::unwrap(&record_text(&records.record), true).into_owned());
    }
    lines
}

/// Returns the first lines of a file with their wrappers, which may hold the timestamps.
fn first_raw_lines(beginning: &str) -> Vec<String> {
    let (mut records, mut lines) = (Records::new(beginning.as_bytes(), beginning), Vec::new());
    while lines.len() < TIMED_LINES && records.advance().unwrap_or_default() {
        lines.push(record_text(&records.record).into_owned());
    }
    lines
}

/// Returns the function that finds the timestamps in the log of `system`, or else in a trace.
fn time_finder(system: Option<System>) -> time::Finder {
    if system.is_some() { time::find } else { time::find_in_step }
}

/// Returns how often time goes back in a file's first lines, or 0 unless it lists its newest line first. The servers
/// in a trace may have unrelated clocks, and a time of day starts again every night, so those need more evidence.
fn reversal_evidence(format: &dyn TraceFormat, lines: &[String]) -> usize {
    let find = time_finder(format.system());
    let has_dates = lines.iter().find_map(|line| find(line)).is_some_and(|time| time.is_absolute());
    let min_steps = if format.system().is_some() && has_dates { 1 } else { 2 };
    // The other output around a trace may mention any time.
    let is_from_logger = |line: &&str| {
        format.system().is_some()
            || format.may_be_step(line)
            || format.may_be_step(&wrappers::unwrap(line, true))
    };
    let (forward, backward) =
        time::count_steps(lines.iter().map(String::as_str).filter(is_from_logger).filter_map(find));
    let is_reversed =
        !format.has_vector_clocks() && backward >= min_steps && backward > 10 * forward;
    if is_reversed { backward } else { 0 }
}

fn record_text(record: &[u8]) -> Cow<'_, str> {
    // In a concatenation of files, any record may start with a byte order mark.
    let record = record.strip_prefix("\u{feff}".as_bytes()).unwrap_or(record);
    let end = record.iter().rposition(|byte| !matches!(byte, b'\r' | b'\n')).map_or(0, |at| at + 1);
    // Strict decoding is much faster than lossy decoding.
    str::from_utf8(&record[..end])
        .map_or_else(|_| String::from_utf8_lossy(&record[..end]), Into::into)
}

/// Parses a line of an application log, unless it looks like a step but is not a whole one.
/// `has_lost_start` returns whether the line lacks the timestamp that the earlier steps have.
fn read_log_line(
    format: &mut dyn TraceFormat,
    line: &str,
    origin: &LineOrigin,
    has_lost_start: impl Fn() -> bool,
) -> Result<LineContent, TraceReason> {
    let damaged = || LineContent::unreadable(TraceReason::new(key!("trace-line-incomplete")));
    let has_phrase = format.step_phrases().iter().any(|phrase| line.contains(phrase));
    let is_object = line.trim_start().starts_with("{\"");
    let is_open_object = line.starts_with("{\"") && !line.trim_end().ends_with('}');
    if is_open_object || has_phrase && (!is_balanced(line) || !is_object && has_lost_start()) {
        let mut content = damaged();
        content.metadata.announces_recovery = format.record_recovery(line);
        return Ok(content);
    }
    let content = format.read(line, origin)?;
    let is_damaged = if content.observations.is_empty() { has_phrase } else { !is_balanced(line) };
    Ok(if is_damaged { damaged() } else { content })
}

/// Returns whether a line closes the square brackets and quotes that it opens.
fn is_balanced(line: &str) -> bool {
    let count = |symbol: char| line.matches(symbol).count();
    count('[') <= count(']') && count('"') % 2 == 0
}

fn read_error(error: &io::Error) -> TraceReason {
    match error.kind() {
        io::ErrorKind::FileTooLarge => {
            TraceReason::new(key!("trace-gzip-large")).with("max", MAX_DECOMPRESSED_BYTES >> 30)
        }
        io::ErrorKind::OutOfMemory => {
            TraceReason::new(key!("trace-reversed-large")).with("max", MAX_REVERSED_BYTES >> 20)
        }
        _ => TraceReason::new(key!("trace-unreadable")).with("reason", error.to_string()),
    }
}

/// The parsed lines of one file.
pub(super) struct FileLines<'a> {
    records: Records<BufReader<Box<dyn Read + 'a>>>,
    index: usize,
    pub(super) name: FileName,
    pub(super) mentions: Mentions,
    /// The server of the lines that do not name one.
    default_server: Option<String>,
    /// The parser for the file's format. Until a format is detected, this holds an error with our
    /// best guess at what kind of file it is.
    format: Result<Box<dyn TraceFormat>, TraceReason>,
    /// Whether a line can be fetched from the file by its byte range.
    is_verbatim: bool,
    /// Whether any line at the start of the file has a log collector's JSON wrapper. If none does,
    /// we do not look for wrappers in later lines, because the search is slow.
    has_wrappers: bool,
    is_merged: bool,
    is_exhausted: bool,
    /// The current line and the offset of its next step. This is set only while a line that holds
    /// several steps is partly parsed.
    rest: Option<(String, usize)>,
    tests: TestTracker,
    leftovers: Leftovers,
    /// The file's first timestamp, and whether it has a complete date.
    pub(super) start: Option<(String, bool)>,
    /// The dates such as `01/03/2025` at the start of the file.
    pub(super) dates: Vec<AmbiguousDate>,
    /// Whether the previous step's date starts with a whole year, unless that is unknown.
    had_full_date: Option<bool>,
    pub(super) clock: Clock,
    pub(super) order: LineOrder,
    /// The digest of the file's beginning, unless that is blank.
    pub(super) identity: Option<u64>,
    /// The most recently read timestamp on a line that reports an event. It is tracked only if the
    /// file starts with timestamps, or if the events are merged or sorted.
    time: Option<f64>,
    is_reversed: bool,
    /// Whether the time of a reversed file goes back only once, as it does between two short parts.
    may_be_two_parts: bool,
    /// The number of gaps in the current test, where lines were left out or are damaged.
    pub(super) omissions: usize,
    has_gap_between_tests: bool,
    /// Whether a gap follows the last step that has been read.
    pub(super) ends_in_gap: bool,
    last_values: LastValues,
    /// The previous line, if the file is read in reverse.
    line_below: String,
    has_events: bool,
}

impl<'a> FileLines<'a> {
    /// Opens one of a trace's files. `index` is its position in the list of files. If `format` is
    /// `None`, the format is detected from the content.
    pub(super) fn open(
        content: Box<dyn Read + 'a>,
        index: usize,
        name: FileName,
        format: Option<Box<dyn TraceFormat>>,
    ) -> Result<Self, TraceError> {
        let read_error = |error| read_error(&error).at(1);
        let Decoded { mut text, is_verbatim } = decode(content).map_err(read_error)?;
        let mut bytes = Vec::new();
        (&mut text).take(SNIFF_BYTES.into()).read_to_end(&mut bytes).map_err(read_error)?;
        reject_unmarked_utf16(&bytes).map_err(|key| TraceReason::new(key).at(1))?;
        let beginning = without_byte_order_mark(&String::from_utf8_lossy(&bytes)).to_owned();
        let sample = sample(&beginning);
        let mut format = match format {
            Some(format) => Ok(format),
            None => detect_format(&sample, &beginning)?.ok_or_else(|| guess_format(&beginning)),
        };
        let is_merged = name.all.len() > 1;
        format.iter_mut().for_each(|format| format.begin_file(&name, &sample));
        let mentions = format.as_ref().map_or_default(|format| {
            Mentions::in_lines(sample.iter().filter_map(|line| format.read_sample(line)))
        });
        let text: Box<dyn Read> = Box::new(Cursor::new(bytes).chain(text));
        let mut records = Records::new(BufReader::with_capacity(BUFFER_BYTES, text), &beginning);
        let lines = first_raw_lines(&beginning);
        let evidence = format.as_ref().map_or(0, |format| reversal_evidence(&**format, &lines));
        let is_reversed = evidence > 0;
        if is_reversed {
            records.reverse().map_err(read_error)?;
        }
        let find = time_finder(format.as_ref().ok().and_then(|format| format.system()));
        let start = lines.iter().find_map(|line| find(line));
        let start = start.map(|timestamp| (timestamp.text.to_owned(), timestamp.is_absolute()));
        Ok(Self {
            records,
            index,
            name,
            mentions,
            default_server: None,
            format,
            is_verbatim,
            has_wrappers: beginning
                .split(['\n', '\r'])
                .any(|line| wrappers::wrapped(line).is_some()),
            is_merged,
            is_exhausted: false,
            rest: None,
            tests: TestTracker::default(),
            leftovers: Leftovers::default(),
            dates: time::ambiguous_dates(&beginning, find),
            start,
            had_full_date: None,
            clock: Clock::default(),
            order: LineOrder::default(),
            identity: (!beginning.trim().is_empty()).then(|| digest(&beginning)),
            time: None,
            is_reversed,
            may_be_two_parts: evidence == 1,
            omissions: 0,
            has_gap_between_tests: false,
            ends_in_gap: false,
            last_values: LastValues::default(),
            line_below: String::new(),
            has_events: false,
        })
    }

    /// Sets the server of the lines that do not name one.
    pub(super) fn set_default_server(&mut self, server: Option<&str>) {
        self.default_server = server.map(str::to_owned);
        self.format.iter_mut().for_each(|format| format.set_default_server(server));
    }

    /// Returns the system that wrote the file, if the file is an application log.
    pub(super) fn system(&self) -> Option<System> {
        self.format.as_ref().ok()?.system()
    }

    /// Returns the next line, whether or not it reports an event, and the time that orders it
    /// relative to the lines of other files. Returns `None` at the end of the file.
    pub(super) fn next_line(&mut self) -> Result<Option<(ParsedLine, f64)>, TraceError> {
        while self.order.needs_line() {
            let line = self.next_line_of_test();
            self.order.push(line);
        }
        self.order.pop()
    }

    fn next_line_of_test(&mut self) -> Result<Option<(ParsedLine, f64)>, TraceError> {
        // Only the lines around a test's start or result can belong to another test.
        if !self.tests.has_tests() && !self.tests.is_between_tests() && self.leftovers.is_idle() {
            let line = self.read_timed_line()?;
            line.iter().for_each(|((_, content), _)| self.leftovers.accept(content));
            return Ok(line);
        }
        while self.leftovers.needs_line() {
            let line = self.read_timed_line();
            self.leftovers.push(line);
        }
        self.leftovers.pop()
    }

    fn read_timed_line(&mut self) -> Result<Option<(ParsedLine, f64)>, TraceError> {
        Ok(self.read_line()?.map(|line| (line, self.time.unwrap_or(f64::NEG_INFINITY))))
    }

    fn read_line(&mut self) -> Result<Option<ParsedLine>, TraceError> {
        if self.rest.is_none() && !self.is_exhausted {
            let advanced = self.records.advance();
            self.is_exhausted =
                !advanced.map_err(|error| read_error(&error).at(self.records.line_number))?;
            if self.is_exhausted {
                return self.end_of_file().map(Some);
            }
        }
        if self.is_exhausted {
            return Ok(self.format.as_mut().ok().and_then(|format| format.next_buffered()));
        }
        let (number, bytes) = (self.records.line_number, self.records.bytes.clone());
        let mut origin = LineOrigin { file: self.index, number, bytes, text: None };
        let record = mem::take(&mut self.records.record);
        let content = self.parse(&record, &mut origin);
        self.records.record = record;
        Ok(Some((origin, content.map_err(|reason| reason.at(number))?)))
    }

    /// Returns a synthetic line that carries the warnings about the file as a whole.
    fn end_of_file(&mut self) -> Result<ParsedLine, TraceError> {
        let mut content = LineContent::default();
        let problem = match &self.format {
            Err(guess) if !self.is_merged => return Err(guess.clone().at(1)),
            Err(guess) => Some(guess.clone()),
            _ if !self.is_merged => None,
            _ if !self.has_events => Some(TraceReason::new(key!("trace-file-no-events"))),
            _ => self.time.is_none().then(|| TraceReason::new(key!("trace-file-no-time"))),
        };
        let remark = self.is_reversed.then(|| TraceReason::new(key!("trace-file-reversed")));
        content.metadata.notices.extend(problem.map(Notice::File));
        content.metadata.notices.extend(remark.map(Notice::Remark));
        content.metadata.system = self.system();
        Ok((LineOrigin { file: self.index, number: 1, ..LineOrigin::default() }, content))
    }

    fn parse(
        &mut self,
        record: &[u8],
        origin: &mut LineOrigin,
    ) -> Result<LineContent, TraceReason> {
        if record.len() > MAX_LINE_BYTES {
            return Err(TraceReason::new(key!("trace-line-long")).with("max", MAX_LINE_BYTES));
        }
        let is_first_step = self.rest.is_none();
        let raw = if is_first_step { record_text(record) } else { Cow::Borrowed("") };
        let (full_line, start) = match self.rest.take() {
            Some((line, start)) => (Cow::Owned(line), start),
            None => (wrappers::unwrap(&raw, self.has_wrappers), 0),
        };
        let line = &full_line[start..];
        if self.format.is_err()
            && let Some(mut format) = detect_line_format([line].into_iter())
        {
            format.begin_file(&self.name, &[line.to_owned()]);
            format.set_default_server(self.default_server.as_deref());
            self.format = Ok(format);
        }
        if !self.is_verbatim || !is_first_step {
            origin.text = Some(text::truncate(
                &line[..line.floor_char_boundary(4 * MAX_STORED_CHARS)],
                MAX_STORED_CHARS,
            ));
        }
        let mut content = match &mut self.format {
            Ok(format) if format.system().is_some() => {
                let has_lost_start = || self.time.is_some() && time::find(&raw).is_none();
                read_log_line(&mut **format, line, origin, has_lost_start)?
            }
            Ok(format) => format.read_wrapped(&raw, line, origin)?,
            Err(_) => LineContent::default(),
        };
        if let Some(damage) = self.find_damage(&content, line) {
            content = LineContent::unreadable(TraceReason::new(damage));
        }
        let metadata = &mut content.metadata;
        metadata.counts_as_line = is_first_step && !line.trim_start().is_empty();
        if self.records.is_unterminated
            && let [notice @ Notice::Unreadable(_)] = &mut metadata.notices[..]
            && !line.trim_end().ends_with('}')
        {
            *notice = Notice::CutOff;
        }
        self.classify(&mut content, &raw, line);
        if self.is_reversed {
            line.clone_into(&mut self.line_below);
        }
        if let Some(end) = content.metadata.consumed.filter(|end| line[*end..].contains('{')) {
            self.rest = Some((full_line.into_owned(), start + end));
        }
        Ok(content)
    }

    /// Returns why a step cannot be trusted, although its line could be parsed.
    fn find_damage(&mut self, content: &LineContent, line: &str) -> Option<Key> {
        let step = content.observations.last()?;
        // Different names can be decoded to the same replacement characters.
        let is_garbled = |text: &str| text.contains(char::REPLACEMENT_CHARACTER);
        if is_garbled(line) && content.names().any(is_garbled) {
            return Some(key!("trace-not-utf8"));
        }
        let is_object = line.trim_end().ends_with('}');
        let is_cut = !is_object && (time::follows_digit(line) || self.has_cut_value(line, step));
        is_cut.then_some(key!("trace-line-incomplete"))
    }

    /// Returns whether a step's timestamp has lost the start of its year. The previous step shows what a
    /// whole date looks like, or else the next line.
    fn has_cut_year(&mut self, own: &time::Timestamp) -> bool {
        let mut is_next_full = || {
            time::find(&record_text(self.records.peek())).is_some_and(|next| next.has_full_date())
        };
        let is_cut = own.has_short_year() && self.had_full_date.unwrap_or_else(&mut is_next_full);
        self.had_full_date = if is_cut { None } else { Some(own.has_full_date()) };
        is_cut
    }

    /// Returns whether a line ends in a value that has lost its end.
    fn has_cut_value(&mut self, line: &str, step: &Observation) -> bool {
        let value = self.last_values.record(line, step.state.term);
        let is_unterminated = self.records.is_unterminated;
        let next = record_text(self.records.peek());
        value.is_cut(&Surroundings {
            neighbors: [next.trim(), self.line_below.trim()],
            is_unterminated,
            is_later_part: !self.name.is_unique(),
        })
    }

    /// Advances the clock to a step's time, and marks the step if its order is a guess. `field` is
    /// the time that the step's format has found.
    fn read_time(&mut self, field: Option<&str>, raw: &str, metadata: &mut LineMetadata) {
        metadata.system = self.system();
        let timestamp = match metadata.system {
            Some(_) => time::find(raw),
            None if self.is_merged || self.start.is_some() || field.is_some() => {
                time::of_step(field, raw)
            }
            None => None,
        };
        let has_cut_year = timestamp.is_some_and(|timestamp| self.has_cut_year(&timestamp));
        let timestamp = timestamp.filter(|_| !has_cut_year);
        let time = timestamp.map(|timestamp| self.clock.read(timestamp));
        self.time = time.or(self.time);
        metadata.timestamp = time;
        metadata.lacks_date = timestamp.is_none_or(|timestamp| !timestamp.has_date());
        metadata.lacks_day = timestamp.is_some_and(|timestamp| timestamp.lacks_day());
        let is_ordered_by_time =
            (metadata.system.is_some() || self.is_merged) && self.time.is_some();
        let is_reversal_guessed = self.is_reversed
            && time_finder(metadata.system)(raw).is_none_or(|timestamp| timestamp.lacks_day());
        if is_reversal_guessed
            || self.may_be_two_parts
            || has_cut_year
            || self.clock.is_order_guessed && (is_ordered_by_time || self.is_reversed)
        {
            metadata.guess = Some(LineMetadata::order_guess());
        }
    }

    /// Adds what the file's earlier lines say about a line: its test, its time and the gaps before it.
    fn classify(&mut self, content: &mut LineContent, raw: &str, line: &str) {
        let metadata = &mut content.metadata;
        if content.observations.is_empty()
            && !metadata.is_buffered
            && wrappers::marks_omission(line)
        {
            metadata.notices.push(Notice::Omission);
        }
        self.ends_in_gap &= content.observations.is_empty();
        if metadata.notices.iter().any(Notice::is_gap) {
            self.omissions += 1;
            self.ends_in_gap = true;
            self.has_gap_between_tests |= self.tests.is_between_tests();
            self.format.iter_mut().for_each(|format| format.forget_steps());
        }
        if metadata.announces_recovery {
            self.time = time::find(raw).map(|timestamp| self.clock.read(timestamp)).or(self.time);
        }
        let (test, had_ended) = (self.tests.id.clone(), self.tests.is_between_tests());
        match content.observations.last() {
            None if metadata.is_buffered => {}
            None => {
                let is_application = self.system().is_some() && !self.tests.has_tests();
                metadata.notices.extend(self.tests.read(line).map(|result| match result {
                    TestResult::Failed(output) if is_application && go_test::is_crash(&output) => {
                        Notice::Panic(output)
                    }
                    result => Notice::Test(result),
                }));
                if self.tests.id != test {
                    self.last_values = LastValues::default();
                    self.format.iter_mut().for_each(|format| format.forget_steps());
                }
            }
            Some(last) => {
                if is_boot(last) {
                    self.tests.record_boot();
                }
                if let Some(term) = last.state.term {
                    self.tests.record_term(&last.server, term);
                }
                self.has_events = true;
                metadata.digest = digest(line);
                self.read_time(content.time.as_deref(), raw, metadata);
            }
        }
        // Unless a line marks the start of a test, an earlier gap may hide its first steps.
        if self.tests.id != test && (had_ended || self.tests.has_marked_start()) {
            self.omissions = mem::take(&mut self.has_gap_between_tests).into();
        }
        metadata.omissions = self.omissions;
        if let Some((instance, step)) = metadata.instance.as_ref().zip(content.observations.last())
        {
            let (server, is_restart) = (
                (metadata.group.clone(), step.server.clone()),
                step.event == ObservedEvent::Restarted,
            );
            if self.tests.is_leftover(instance)
                || self.tests.is_replaced(server, instance, is_restart)
            {
                content.observations.clear();
                metadata.consumed = None;
            }
        }
        (metadata.test, metadata.test_name) = (self.tests.id.clone(), self.tests.name());
        metadata.is_between_tests = self.tests.is_between_tests();
    }
}
