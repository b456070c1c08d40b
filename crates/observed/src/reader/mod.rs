//! Reads one or more files as a single sequence of parsed lines.

mod file;

use std::cell::Cell;
use std::io::{self, Read};
use std::rc::Rc;

use text::key;

use self::file::FileLines;
pub use self::file::{BEGINNING_BYTES, decode_beginning, is_known};
use crate::format::{LineContent, LineOrigin, Notice, ParsedLine, TraceDescription};
use crate::model::options::TraceOptions;
use crate::model::reason::{TraceMistake, TraceReason};

/// The maximum number of files in one trace.
pub const MAX_FILES: usize = 256;

/// One file of a trace.
pub struct TraceFile<'a> {
    path: String,
    content: Box<dyn Read + 'a>,
}

impl<'a> TraceFile<'a> {
    /// Wraps a file's content. If a line does not say which server wrote it, the server's name is
    /// taken from the file name.
    pub fn new(path: impl Into<String>, content: impl Read + 'a) -> Self {
        Self { path: path.into(), content: Box::new(content) }
    }
}

/// The index of a file, and the error that stopped the reader in that file.
pub(crate) type FileError = (usize, TraceMistake);

/// The settings for reading a trace. By default, the format is detected automatically.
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

    /// Overrides the options that the trace declares, unless `options` is `None`.
    #[must_use]
    pub fn with_options(self, options: Option<TraceOptions>) -> Self {
        Self { options, ..self }
    }

    /// Starts reading the files of a trace.
    pub(crate) fn open(self, files: Vec<TraceFile<'_>>) -> Result<TraceLines<'_>, FileError> {
        if files.len() > MAX_FILES {
            let reason = TraceReason::new(key!("trace-files-many")).with("max", MAX_FILES);
            return Err((MAX_FILES, reason.at(1)));
        }
        let (names, bytes) = (server_names(&files), Rc::new(Cell::new(0)));
        let is_merged = files.len() > 1;
        let description = self.description.map(Rc::new);
        let mut sources = Vec::new();
        for (index, (file, name)) in files.into_iter().zip(names).enumerate() {
            let content = Box::new(CountingReader { inner: file.content, bytes: bytes.clone() });
            let format = description.clone().map(TraceDescription::into_format);
            let lines = FileLines::open(content, index, name, format, is_merged);
            let lines = lines.map_err(|error| (index, error))?;
            sources.push(Source { lines, next: None, is_finished: false });
        }
        Ok(TraceLines { sources, bytes, options: self.options, description })
    }
}

/// Returns a default server name for each file. This is the file's name without its directory and
/// extensions, or the whole path if two files would otherwise get the same name.
fn server_names(files: &[TraceFile]) -> Vec<String> {
    let stem = |file: &TraceFile| {
        let name = file.path.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = name.strip_suffix(".gz").unwrap_or(name);
        let is_extension = |it: &str| it.chars().all(|it| it.is_ascii_alphabetic());
        name.rsplit_once('.')
            .filter(|(_, it)| is_extension(it))
            .map_or(name, |(stem, _)| stem)
            .to_owned()
    };
    let name = |(index, file): (usize, &TraceFile)| {
        let count_matching =
            |matches: &dyn Fn(&TraceFile) -> bool| files.iter().filter(|it| matches(it)).count();
        match stem(file) {
            unique if count_matching(&|other| stem(other) == unique) == 1 => unique,
            _ if count_matching(&|other| other.path == file.path) == 1 => file.path.clone(),
            stem => format!("{stem}#{}", index + 1),
        }
    };
    files.iter().enumerate().map(name).collect()
}

/// A reader that counts the bytes it reads and adds the count to a shared total.
struct CountingReader<R> {
    inner: R,
    bytes: Rc<Cell<u64>>,
}

impl<R: Read> Read for CountingReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(buffer)?;
        self.bytes.set(self.bytes.get() + count as u64);
        Ok(count)
    }
}

struct Source<'a> {
    lines: FileLines<'a>,
    /// The file's next event. It is held here until no other file has an earlier one.
    next: Option<ParsedLine>,
    is_finished: bool,
}

/// The parsed lines of all files, merged by time. Lines from the same file stay in their original
/// order.
pub(crate) struct TraceLines<'a> {
    sources: Vec<Source<'a>>,
    bytes: Rc<Cell<u64>>,
    /// The options that override the trace's own.
    options: Option<TraceOptions>,
    /// The user's patterns. At the end of the trace, we report the ones that never matched and set
    /// this to `None`.
    description: Option<Rc<TraceDescription>>,
}

impl TraceLines<'_> {
    /// Returns the number of bytes read so far. For a compressed file, this counts compressed
    /// bytes.
    pub(crate) fn bytes(&self) -> u64 {
        self.bytes.get()
    }

    fn is_merged(&self) -> bool {
        self.sources.len() > 1
    }

    /// Returns the next line, whether or not it reports an event. Returns `None` at the end of the
    /// trace.
    pub(crate) fn next_line(&mut self) -> Result<Option<ParsedLine>, FileError> {
        let mut line = self.earliest()?.or_else(|| self.unused_patterns());
        if let Some((_, content)) = &mut line {
            content.metadata.options = self.options.or(content.metadata.options);
        }
        Ok(line)
    }

    fn earliest(&mut self) -> Result<Option<ParsedLine>, FileError> {
        let is_merged = self.is_merged();
        for (index, source) in self.sources.iter_mut().enumerate() {
            if source.next.is_none() && !source.is_finished {
                match source.lines.next_line().map_err(|error| (index, error))? {
                    Some(line) if !is_merged || line.1.observations.is_empty() => {
                        return Ok(Some(line));
                    }
                    Some(line) => source.next = Some(line),
                    None => source.is_finished = true,
                }
            }
        }
        let pending = self.sources.iter_mut().filter(|source| source.next.is_some());
        let earliest = pending.min_by(|one, other| one.lines.time().total_cmp(&other.lines.time()));
        Ok(earliest.and_then(|source| source.next.take()))
    }

    /// Returns a final synthetic line that reports the patterns that matched nothing.
    fn unused_patterns(&mut self) -> Option<ParsedLine> {
        let mut content = LineContent::default();
        content.metadata.notices =
            self.description.take()?.unused().map(Notice::UnusedPattern).collect();
        Some((LineOrigin::default(), content))
    }
}
