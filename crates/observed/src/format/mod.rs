//! The supported trace formats, and format detection. Each format implements the trait in
//! `line.rs`.

mod ccf;
mod clocks;
mod disviz;
mod etcd_trace;
mod guess;
mod json;
mod line;
mod native;
mod patterns;
mod raft_rs;
mod regex;
mod shiviz;
mod tla_model;
mod tla_trace;

use std::io::{self, BufRead, Chain, Cursor, Read};
use std::str;

use text::key;

pub use self::guess::guess_at;
use self::json::has_fields;
pub use self::line::MAX_NAMES;
use self::line::TraceFormat;
pub(crate) use self::line::{LineContent, LineOrigin, ParsedLine};
pub use self::patterns::{MAX_DESCRIPTION_BYTES, RecognizedFields, TraceDescription, pattern_for};
use self::shiviz::ShiVizFormat;
pub use self::shiviz::is_parser;
use crate::model::options::TraceOptions;
use crate::model::reason::{TraceMistake, TraceReason};

/// The maximum length of a line, in bytes.
pub const MAX_LINE_BYTES: usize = 1 << 20;

/// The number of bytes at the start of a file that are used to detect its format.
pub const BEGINNING_BYTES: u32 = 1 << 20;

/// The mark that some editors put at the start of a file.
const BYTE_ORDER_MARK: char = '\u{feff}';

/// Detects a JSON format from one line.
fn format_of_line(line: &str) -> Option<Box<dyn TraceFormat>> {
    Some(match line {
        _ if has_fields(line, &["VCString"]) => Box::new(disviz::DisVizFormat::default()),
        _ if has_fields(line, &["server", "event"]) => Box::new(native::NativeFormat::default()),
        _ if has_fields(line, &["e", "i"]) => Box::new(tla_trace::TlaFormat::default()),
        _ if has_fields(line, &["event", "nid"]) => Box::new(etcd_trace::EtcdFormat::default()),
        _ if has_fields(line, &["tag"]) && ccf::has_tag(line) => Box::new(ccf::CcfFormat),
        _ => return None,
    })
}

/// Detects the format from the beginning of a file.
fn format_of(beginning: &str) -> Result<Option<Box<dyn TraceFormat>>, TraceMistake> {
    let beginning = beginning.trim_start_matches(BYTE_ORDER_MARK);
    match beginning.lines().find_map(format_of_line) {
        None if beginning.lines().any(raft_rs::is_step) => {
            Ok(Some(Box::new(raft_rs::TikvFormat::default())))
        }
        None => Ok(ShiVizFormat::of(beginning)?.map(|format| Box::new(format) as _)),
        format => Ok(format),
    }
}

/// Returns whether a file that starts with this text is in a known format. It may still contain
/// errors.
#[must_use]
pub fn is_known(beginning: &str) -> bool {
    !matches!(format_of(beginning), Ok(None))
}

/// The settings for reading a trace. By default, the format is detected.
#[derive(Debug, Default)]
pub struct TraceReader {
    description: Option<TraceDescription>,
    options: Option<TraceOptions>,
}

impl TraceReader {
    /// Creates a reader that parses a plain-text log with these patterns.
    #[must_use]
    pub fn described(description: TraceDescription) -> Self {
        Self { description: Some(description), options: None }
    }

    /// Overrides the trace's own options with these, if any.
    #[must_use]
    pub fn with_options(self, options: Option<TraceOptions>) -> Self {
        Self { options, ..self }
    }

    /// Starts reading a trace.
    pub(crate) fn open(self, trace: &mut dyn BufRead) -> Result<TraceLines<'_>, TraceMistake> {
        let mut beginning = Vec::new();
        let read = (&mut *trace).take(BEGINNING_BYTES.into()).read_to_end(&mut beginning);
        read.map_err(|error| unreadable(&error).at(1))?;
        let text = String::from_utf8_lossy(&beginning);
        let format = match self.description {
            Some(description) => Ok(description.into_format()),
            None => format_of(&text)?.ok_or_else(|| guess_at(&text)),
        };
        let source = Some(Cursor::new(beginning).chain(trace));
        Ok(TraceLines {
            source,
            format,
            options: self.options,
            line: Vec::new(),
            origin: LineOrigin::default(),
        })
    }
}

/// The parsed lines of a trace.
pub(crate) struct TraceLines<'a> {
    /// The unread rest of the trace.
    source: Option<Chain<Cursor<Vec<u8>>, &'a mut dyn BufRead>>,
    /// The format or, until one is detected, a guess at what the file is.
    format: Result<Box<dyn TraceFormat>, TraceReason>,
    /// The options that override the trace's own.
    options: Option<TraceOptions>,
    /// The current line and its location.
    line: Vec<u8>,
    origin: LineOrigin,
}

impl TraceLines<'_> {
    /// Returns the number of bytes read.
    pub(crate) fn bytes(&self) -> u64 {
        self.origin.bytes.end
    }

    /// Returns the next line, which may report no event, or `None` at the end.
    pub(crate) fn next_line(&mut self) -> Result<Option<ParsedLine>, TraceMistake> {
        let number = self.origin.number + 1;
        self.line.clear();
        if let Some(source) = &mut self.source {
            let read = source.take(MAX_LINE_BYTES as u64 + 1).read_until(b'\n', &mut self.line);
            read.map_err(|error| unreadable(&error).at(number))?;
        }
        if self.line.is_empty() {
            self.source = None;
            return Ok(self.format.as_mut().map_err(|guess| guess.clone().at(1))?.next_buffered());
        }
        let bytes = self.bytes()..self.bytes() + self.line.len() as u64;
        self.origin = LineOrigin { number, bytes };
        let mut content = self.content().map_err(|reason| reason.at(number))?;
        content.metadata.options = self.options.or(content.metadata.options);
        Ok(Some((self.origin.clone(), content)))
    }

    fn content(&mut self) -> Result<LineContent, TraceReason> {
        if self.line.len() > MAX_LINE_BYTES {
            return Err(TraceReason::new(key!("trace-line-long")).with("max", MAX_LINE_BYTES));
        }
        // Strict decoding is much faster than lossy decoding.
        let line = str::from_utf8(&self.line);
        let line = line.map_or_else(|_| String::from_utf8_lossy(&self.line), Into::into);
        let line = line.trim_start_matches(BYTE_ORDER_MARK).trim_end_matches(['\r', '\n']);
        if self.format.is_err()
            && let Some(format) = format_of_line(line)
        {
            self.format = Ok(format);
        }
        match &mut self.format {
            Ok(format) => format.read(line, &self.origin),
            Err(_) => Ok(LineContent::default()),
        }
    }
}

fn unreadable(error: &io::Error) -> TraceReason {
    TraceReason::new(key!("trace-unreadable")).with("reason", error.to_string())
}
