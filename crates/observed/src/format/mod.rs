//! The formats that are read, a module each under the trait in `line.rs`, and how a file comes to its own.

mod ccf;
mod clocks;
mod disviz;
mod etcd;
mod expression;
mod guess;
mod json;
mod line;
mod own;
mod raft_tla;
mod shiviz;
mod specification;
mod tikv;
mod words;

use std::io::{self, BufRead, Chain, Cursor, Read};
use std::str;

use text::key;

pub use self::guess::guess_at;
use self::json::has_fields;
pub use self::line::MAX_NAMES;
use self::line::TraceFormat;
pub(crate) use self::line::{LineContent, LineOrigin, ParsedLine};
use self::shiviz::ShiVizFormat;
pub use self::shiviz::is_parser;
pub use self::words::{MAX_DESCRIPTION_BYTES, RecognizedFields, TraceDescription, pattern_for};
use crate::options::TraceOptions;
use crate::reason::{TraceMistake, TraceReason};

/// The longest line of a trace, in bytes.
pub const MAX_LINE_BYTES: usize = 1 << 20;

/// So much of a file says what it is.
pub const BEGINNING_BYTES: u32 = 1 << 20;

/// The mark that some editors put at the start of a file.
const BYTE_ORDER_MARK: char = '\u{feff}';

/// The format that has such lines of JSON.
fn format_of_line(line: &str) -> Option<Box<dyn TraceFormat>> {
    Some(match line {
        _ if has_fields(line, &["VCString"]) => Box::new(disviz::DisVizFormat::default()),
        _ if has_fields(line, &["server", "event"]) => Box::new(own::OwnFormat::default()),
        _ if has_fields(line, &["e", "i"]) => Box::new(raft_tla::TlaFormat::default()),
        _ if has_fields(line, &["event", "nid"]) => Box::new(etcd::EtcdFormat::default()),
        _ if has_fields(line, &["tag"]) && ccf::has_tag(line) => Box::new(ccf::CcfFormat),
        _ => return None,
    })
}

/// The format of a file that begins so.
fn format_of(beginning: &str) -> Result<Option<Box<dyn TraceFormat>>, TraceMistake> {
    let beginning = beginning.trim_start_matches(BYTE_ORDER_MARK);
    match beginning.lines().find_map(format_of_line) {
        None if beginning.lines().any(tikv::tells_a_step) => {
            Ok(Some(Box::new(tikv::TikvFormat::default())))
        }
        None => Ok(ShiVizFormat::of(beginning)?.map(|format| Box::new(format) as _)),
        format => Ok(format),
    }
}

/// Whether a file that begins so is a trace of a known format, be it with a mistake.
#[must_use]
pub fn is_known(beginning: &str) -> bool {
    !matches!(format_of(beginning), Ok(None))
}

/// How a trace is read: as its beginning shows, unless somebody has described its lines.
#[derive(Debug, Default)]
pub struct TraceReader {
    description: Option<TraceDescription>,
    options: Option<TraceOptions>,
}

impl TraceReader {
    /// Reads a log in words.
    #[must_use]
    pub fn described(description: TraceDescription) -> Self {
        Self { description: Some(description), options: None }
    }

    /// Overrides the trace's own options with these, if any.
    #[must_use]
    pub fn with_options(self, options: Option<TraceOptions>) -> Self {
        Self { options, ..self }
    }

    /// Begins to read.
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

/// The lines of a trace, one by one.
pub(crate) struct TraceLines<'a> {
    /// The unread rest of the trace.
    source: Option<Chain<Cursor<Vec<u8>>, &'a mut dyn BufRead>>,
    /// Its format; as long as no line has shown it, what the file seems to be.
    format: Result<Box<dyn TraceFormat>, TraceReason>,
    /// The options that count instead of its own.
    options: Option<TraceOptions>,
    /// The last line, and where it stands.
    line: Vec<u8>,
    origin: LineOrigin,
}

impl TraceLines<'_> {
    /// How many bytes have been read.
    pub(crate) fn bytes(&self) -> u64 {
        self.origin.bytes.end
    }

    /// The next line, which may tell nothing; `None` at the end.
    pub(crate) fn next_line(&mut self) -> Result<Option<ParsedLine>, TraceMistake> {
        let number = self.origin.number + 1;
        self.line.clear();
        if let Some(source) = &mut self.source {
            let read = source.take(MAX_LINE_BYTES as u64 + 1).read_until(b'\n', &mut self.line);
            read.map_err(|error| unreadable(&error).at(number))?;
        }
        if self.line.is_empty() {
            self.source = None;
            return Ok(self.format.as_mut().map_err(|guess| guess.clone().at(1))?.held_back());
        }
        let bytes = self.bytes()..self.bytes() + self.line.len() as u64;
        self.origin = LineOrigin { number, bytes };
        let mut content = self.content().map_err(|reason| reason.at(number))?;
        content.remarks.options = self.options.or(content.remarks.options);
        Ok(Some((self.origin.clone(), content)))
    }

    fn content(&mut self) -> Result<LineContent, TraceReason> {
        if self.line.len() > MAX_LINE_BYTES {
            return Err(TraceReason::new(key!("trace-line-long")).with("most", MAX_LINE_BYTES));
        }
        // The strict way is much the faster one.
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
