//! Reads one or more files as a single sequence of parsed lines.

mod clusters;
mod cut_values;
mod file;
mod leftovers;
mod line_order;
mod naming;
mod order;
mod parts;
mod server_clock;

use std::cell::Cell;
use std::collections::{BTreeSet, VecDeque};
use std::io::{self, Read};
use std::mem;
use std::rc::Rc;

use text::key;

use self::clusters::Clusters;
use self::file::FileLines;
pub use self::file::{SNIFF_BYTES, decode_prefix, is_known};
use self::naming::Naming;
use self::order::TimedEvent;
use self::parts::{Copies, Duplicates, Parts};
use crate::format::{
    FileName, LineContent, LineMetadata, LineOrigin, Notice, ParsedLine, PatternSet, Recovery,
    is_doubtful_path,
};
use crate::input::time::{self, Clock};
use crate::model::options::TraceOptions;
use crate::model::reason::{TraceError, TraceReason};

/// The maximum number of files in one trace.
pub const MAX_FILES: usize = 256;

/// The number of events of an application log that are sorted together. Few logs have that many,
/// because most of their lines are not about Raft.
const MAX_SORTED_EVENTS: usize = 100_000;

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

/// The settings for reading a trace. By default, the format is detected automatically.
#[derive(Debug, Default)]
pub struct TraceReader {
    patterns: Option<PatternSet>,
    options: Option<TraceOptions>,
    expects_etcd: bool,
}

impl TraceReader {
    /// Creates a reader that parses a plain-text log with these patterns.
    #[must_use]
    pub fn with_patterns(patterns: PatternSet) -> Self {
        Self { patterns: Some(patterns), ..Self::default() }
    }

    /// Overrides the options that the trace declares, unless `options` is `None`.
    #[must_use]
    pub fn with_options(self, options: Option<TraceOptions>) -> Self {
        Self { options, ..self }
    }

    /// Sets whether the user has named the `etcd` option, and so needs no warning about what it allows.
    #[must_use]
    pub fn expecting_etcd(self, expects_etcd: bool) -> Self {
        Self { expects_etcd, ..self }
    }

    /// Starts reading the files of a trace.
    pub(crate) fn open(self, files: Vec<TraceFile<'_>>) -> Result<TraceLines<'_>, TraceError> {
        if files.len() > MAX_FILES {
            let reason = TraceReason::new(key!("trace-files-many")).with("max", MAX_FILES);
            return Err(reason.at(1).in_file(MAX_FILES));
        }
        let (names, bytes) = (server_names(&files), Rc::new(Cell::new(0)));
        let paths: Vec<String> = files.iter().map(|file| file.path.clone()).collect();
        let patterns = self.patterns.map(Rc::new);
        let mut sources: Vec<Source> = Vec::new();
        for (index, file) in files.into_iter().enumerate() {
            let has_doubtful_path = is_doubtful_path(&file.path, &paths);
            let name =
                FileName { own: names[index].clone(), all: names.clone(), has_doubtful_path };
            let content = Box::new(CountingReader { inner: file.content, bytes: bytes.clone() });
            let format = patterns.clone().map(PatternSet::into_format);
            let lines = FileLines::open(content, index, name, format);
            let lines = lines.map_err(|error| error.in_file(index))?;
            sources.push(Source::new(lines));
        }
        let named = sources.iter().map(|source| (&source.lines.name, &source.lines.mentions));
        let naming = Naming::new(&named.collect::<Vec<_>>());
        for (index, source) in sources.iter_mut().enumerate() {
            source.lines.set_default_server(naming.server_of(index));
        }
        // A timestamp without a year or a date takes them from one that has them, if there is one.
        let starts = || sources.iter().filter_map(|source: &Source| source.lines.start.as_ref());
        let start = starts().find(|(_, is_absolute)| *is_absolute).or_else(|| starts().next());
        let dates: Vec<_> =
            sources.iter().flat_map(|source| &source.lines.dates).copied().collect();
        let mut clock = Clock::for_dates(&dates);
        if let Some(timestamp) = start.and_then(|(text, _)| time::find(text)) {
            clock.read(timestamp);
        }
        // An empty file and a copy do not count.
        let identities: BTreeSet<_> =
            sources.iter().filter_map(|source| source.lines.identity).collect();
        let is_merged = identities.len() > 1;
        for Source { lines, .. } in &mut sources {
            (lines.clock, lines.order.is_merged) = (clock, is_merged);
        }
        let (duplicates, copies, parts, clusters) = Default::default();
        let Self { options, expects_etcd, .. } = self;
        Ok(TraceLines {
            sources,
            is_merged,
            naming,
            duplicates,
            copies,
            parts,
            clusters,
            bytes,
            options,
            expects_etcd,
            patterns,
        })
    }
}

/// Returns a default server name for each file. This is the file's name without its directory and
/// extensions, or the whole path if two files would otherwise get the same name.
fn server_names(files: &[TraceFile]) -> Vec<String> {
    let stem = |file: &TraceFile| {
        let name = file.path.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = name.trim_suffix(".gz");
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
            _ if files.len() == 1 && file.path.is_empty() => "-".to_owned(),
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

/// A file, and the events that have been read from it but not yet returned.
struct Source<'a> {
    lines: FileLines<'a>,
    /// The events that have not been sorted yet.
    unsorted: Vec<TimedEvent>,
    /// The next events. They are held here until no other file has an earlier one.
    ready: VecDeque<TimedEvent>,
    /// The time of the file's first event.
    start: Option<f64>,
    /// The times of the recoveries that no step of the recovered server has followed.
    open_recoveries: Vec<f64>,
    /// The result of reading the file, once it has ended.
    end: Option<Result<(), TraceError>>,
}

impl<'a> Source<'a> {
    fn new(lines: FileLines<'a>) -> Self {
        Self {
            lines,
            unsorted: Vec::new(),
            ready: VecDeque::new(),
            start: None,
            open_recoveries: Vec::new(),
            end: None,
        }
    }

    /// Reads until an event is ready or the file ends. Stops early to return a line that reports no
    /// event, because such a line needs no ordering.
    fn fill(&mut self, clusters: &mut Clusters) -> Result<Option<ParsedLine>, TraceError> {
        while self.ready.is_empty() {
            if let Some(end) = &self.end {
                return end.clone().map(|()| None);
            }
            let read = self.lines.next_line();
            if let (Ok(Some(((_, content), time))), Some(_)) = (&read, self.lines.system()) {
                clusters.connect(content);
                if content.metadata.announces_recovery {
                    self.open_recoveries.push(*time);
                } else if content.metadata.recovery.is_some() {
                    // In joined parts, the step that follows a recovery's line need not be the next in time.
                    let server = &content.observations[0].server;
                    let steps = self.unsorted.iter();
                    let own = steps.filter(|event| event.line.1.observations[0].server == *server);
                    let before = own.map(|event| event.time).filter(|earlier| earlier < time);
                    let previous = before.fold(f64::NEG_INFINITY, f64::max);
                    self.open_recoveries.pop_if(|announced| (previous..=*time).contains(announced));
                }
            }
            match read {
                Ok(Some((line, _))) if line.1.observations.is_empty() => return Ok(Some(line)),
                Ok(Some((line, time))) => {
                    let segment_start = *self.start.get_or_insert(time);
                    let event = TimedEvent {
                        line,
                        time,
                        segment: 0,
                        segment_start,
                        may_be_misplaced: false,
                        precedes_gap: false,
                    };
                    match self.lines.system() {
                        Some(_) => self.unsorted.push(event),
                        None => self.ready.push_back(event),
                    }
                }
                end => self.end = Some(end.map(drop)),
            }
            if self.end.is_some() || self.unsorted.len() == MAX_SORTED_EVENTS {
                for event in &mut self.unsorted {
                    event.precedes_gap = event.line.1.metadata.omissions < self.lines.omissions;
                }
                let was_disordered = order::sort(&mut self.unsorted);
                order::fill_in_terms(&mut self.unsorted);
                order::mark_restarts(&mut self.unsorted);
                order::mark_cut_restarts(&mut self.unsorted);
                if was_disordered {
                    let remark = Notice::Remark(TraceReason::new(key!("trace-file-sorted")));
                    self.unsorted[0].line.1.metadata.notices.push(remark);
                }
                self.ready = mem::take(&mut self.unsorted).into();
            }
        }
        Ok(None)
    }
}

/// The parsed lines of all files, merged by time. The lines of a trace file stay in their original
/// order, and those of an application log are sorted.
pub(crate) struct TraceLines<'a> {
    sources: Vec<Source<'a>>,
    /// Whether the lines come from several files.
    pub(crate) is_merged: bool,
    naming: Naming,
    duplicates: Duplicates,
    copies: Copies,
    parts: Parts,
    clusters: Clusters,
    bytes: Rc<Cell<u64>>,
    /// The options that override the trace's own.
    options: Option<TraceOptions>,
    expects_etcd: bool,
    /// The user's patterns. At the end of the trace, we report the ones that never matched and set
    /// this to `None`.
    patterns: Option<Rc<PatternSet>>,
}

impl TraceLines<'_> {
    /// Returns the number of bytes read so far. For a compressed file, this counts compressed
    /// bytes.
    pub(crate) fn bytes(&self) -> u64 {
        self.bytes.get()
    }

    /// Returns the next line, whether or not it reports an event. Returns `None` at the end of the
    /// trace.
    pub(crate) fn next_line(&mut self) -> Result<Option<ParsedLine>, TraceError> {
        let mut line = self.earliest()?.or_else(|| self.unused_patterns());
        if let Some((origin, content)) = &mut line {
            self.naming.mark(origin.file, content);
            content.metadata.options = self.options.or(content.metadata.options);
            content.metadata.expects_etcd |= self.expects_etcd;
        }
        Ok(line)
    }

    fn earliest(&mut self) -> Result<Option<ParsedLine>, TraceError> {
        if let [only] = &mut self.sources[..]
            && only.lines.system().is_none()
        {
            return Ok(only.lines.next_line()?.map(|(line, _)| line));
        }
        for (index, source) in self.sources.iter_mut().enumerate() {
            if let Some(line) =
                source.fill(&mut self.clusters).map_err(|error| error.in_file(index))?
            {
                return Ok(Some(line));
            }
        }
        // A gap at the end of a file comes before the remaining steps of the others.
        let finished = self.sources.iter().filter(|source| source.ready.is_empty());
        let final_gaps = finished.filter(|source| source.lines.ends_in_gap).count();
        let Some(mut event) =
            self.next_file().and_then(|file| self.sources[file].ready.pop_front())
        else {
            return Ok(None);
        };
        let LineContent { observations, metadata, .. } = &mut event.line.1;
        metadata.final_gaps = final_gaps;
        // Application logs are read ahead for sorting, so later lines have connected the servers too.
        if metadata.system.is_some() {
            let server = &mut observations[0].server;
            if let Some(name) = self.clusters.names.get(server) {
                server.clone_from(name);
            }
            metadata.cluster = self.clusters.cluster_of(server).map_or(usize::MAX, |id| id + 1);
            if self.clusters.contested.contains(server) {
                metadata.guess = Some(TraceReason::new(key!("trace-address-shared")));
            }
            // The rest of a rotated log shows which server has recovered.
            let mut recoveries = self.sources.iter().flat_map(|source| &source.open_recoveries);
            if recoveries.any(|time| *time <= event.time) {
                metadata.guess = Some(Recovery::guess());
            }
        }
        let (origin, content) = &event.line;
        let is_named_after_file =
            content.observations[0].server == self.sources[origin.file].lines.name.own;
        if content.metadata.system.is_some() && is_named_after_file && self.copies.record(&event) {
            event.line.1.metadata.guess = Some(FileName::guess());
        }
        if self.duplicates.record(&event) && event.line.1.metadata.recovery.is_none() {
            let content = &mut event.line.1;
            content.observations.clear();
            content.metadata.consumed = None;
            content.metadata.notices =
                vec![Notice::Remark(TraceReason::new(key!("trace-duplicates-skipped")))];
        } else if self.parts.record(&event) {
            event.line.1.metadata.guess = Some(LineMetadata::order_guess());
        }
        Ok(Some(event.line))
    }

    /// Returns the index of the file with the next event. A file's times need not ascend, so before a
    /// server moves on to another file, its current one is read up to its next line there.
    fn next_file(&self) -> Option<usize> {
        let next_events = self.sources.iter().filter_map(|source| source.ready.front());
        let earliest = next_events.min_by(|one, other| one.cmp_time(other))?;
        let current = self.parts.file_left_by(earliest).filter(|file| {
            self.sources[*file].ready.front().is_some_and(|next| next.server() != earliest.server())
        });
        Some(current.unwrap_or(earliest.line.0.file))
    }

    /// Returns a final synthetic line that reports the patterns that matched nothing.
    fn unused_patterns(&mut self) -> Option<ParsedLine> {
        let mut content = LineContent::default();
        content.metadata.notices =
            self.patterns.take()?.unused().map(Notice::UnusedPattern).collect();
        Some((LineOrigin::default(), content))
    }
}
