//! Reads and checks a trace incrementally, and delivers the result in *pieces* that a web worker
//! can send to the main thread. A piece holds a batch of parsed lines in compact form, without
//! their text.

use std::collections::{BTreeMap, BTreeSet};
use std::io::BufRead;

use serde::{Deserialize, Serialize};
use text::key;

use super::block::LineBlock;
use super::compare::TraceDigests;
use super::pairing::MessagesInFlight;
use super::step::ObservedServers;
use crate::checker::engine::{TraceSummary, TraceViolation};
use crate::checker::report::TraceReport;
use crate::checker::session::{Session, TraceFinding};
use crate::format::ParsedLine;
use crate::model::reason::{TraceError, TraceReason};
use crate::reader::{FileError, TraceFile, TraceLines, TraceReader};

/// The memory limit for a trace's stored lines, in bytes.
const MAX_STORED_BYTES: usize = 1 << 30;

/// The number of bytes that each line needs outside its block. They hold the line's digest and the
/// position of the line at the other end of its message.
const BYTES_PER_LINE: usize = 12;

/// The limit on the number of stored violations. Once it is reached, we store only the first
/// violation of each rule.
const MAX_STORED_VIOLATIONS: usize = 1_000;

/// The number of lines read between two calls to `is_due` in [`TraceReading::next_piece`].
const POLL_INTERVAL: usize = 64;

/// The progress made so far in reading a trace.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct TraceProgress {
    /// The number of bytes read.
    pub bytes: u64,
    /// The highest line number seen.
    pub last_line: usize,
    /// The memory used by the stored lines, in bytes.
    pub memory: usize,
    /// The checker's summary of the lines read.
    pub summary: TraceSummary,
    /// Whether any messages without IDs were paired by content.
    pub joins_by_content: bool,
    /// Whether reading has finished.
    pub is_over: bool,
    /// The error that stopped the reader, if any. The lines before it remain valid.
    pub error: Option<TraceError>,
}

/// The part of a trace read since the previous piece.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct TraceChunk {
    pub(crate) blocks: Vec<LineBlock>,
    pub(crate) violations: Vec<(usize, TraceViolation)>,
    /// One pair of line positions per message: where it was sent, and where it was received or
    /// lost.
    pub(crate) message_pairs: Vec<(usize, usize)>,
    pub(crate) digests: TraceDigests,
    /// The names of all servers seen so far.
    pub(crate) names: Vec<String>,
    pub(crate) progress: TraceProgress,
    pub(crate) report: TraceReport,
    /// The index of the file in which reading failed.
    pub(crate) failed_file: Option<usize>,
}

impl TraceChunk {
    /// Serializes the piece. Only the same build of the program can deserialize it.
    #[must_use]
    pub fn pack(&self) -> Vec<u8> {
        postcard::to_extend(self, Vec::new()).unwrap_or_default()
    }

    /// Deserializes the result of [`Self::pack`].
    #[must_use]
    pub fn unpack(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}

/// A trace that is being read.
pub struct TraceReading<'a> {
    lines: Result<TraceLines<'a>, FileError>,
    session: Session,
    /// The last reported state of each server, by run (test or Raft group).
    servers: BTreeMap<usize, ObservedServers>,
    in_flight: MessagesInFlight,
    /// The names of the rules violated so far.
    violated_rules: BTreeSet<&'static str>,
    progress: TraceProgress,
}

impl<'a> TraceReading<'a> {
    /// Starts reading a trace.
    pub fn new(reader: TraceReader, trace: &'a mut dyn BufRead) -> Self {
        Self::of_files(reader, vec![TraceFile::new("", trace)])
    }

    /// Starts reading a trace that consists of one or more files.
    #[must_use]
    pub fn of_files(reader: TraceReader, files: Vec<TraceFile<'a>>) -> Self {
        Self {
            session: Session::new(files.len() > 1),
            lines: reader.open(files),
            servers: BTreeMap::new(),
            in_flight: MessagesInFlight::default(),
            violated_rules: BTreeSet::new(),
            progress: TraceProgress::default(),
        }
    }

    /// Reads until `is_due` returns true or the trace ends. Returns `None` after the last piece.
    pub fn next_piece(&mut self, is_due: &dyn Fn() -> bool) -> Option<TraceChunk> {
        if self.progress.is_over {
            return None;
        }
        let mut piece = TraceChunk::default();
        for count in 1.. {
            let read = self.read_line(&mut piece);
            self.progress.is_over = read != Ok(true);
            (piece.failed_file, self.progress.error) = read.err().unzip();
            if self.progress.is_over || count % POLL_INTERVAL == 0 && is_due() {
                break;
            }
        }
        if self.progress.is_over {
            self.session.finish();
        }
        self.progress.summary = self.session.summary;
        let (names, report) =
            (self.session.names.iter().cloned().collect(), self.session.report.clone());
        Some(TraceChunk { names, report, progress: self.progress.clone(), ..piece })
    }

    /// Reads and checks the next line, and adds it to `piece`. Returns false at the end of the
    /// trace.
    fn read_line(&mut self, piece: &mut TraceChunk) -> Result<bool, FileError> {
        let lines = self.lines.as_mut().map_err(|error| error.clone())?;
        let Some(line) = lines.next_line()? else {
            return Ok(false);
        };
        self.progress.bytes = lines.bytes();
        self.progress.last_line = self.progress.last_line.max(line.0.number);
        if self.progress.memory > MAX_STORED_BYTES {
            let reason = TraceReason::new(key!("trace-full")).with("max", MAX_STORED_BYTES >> 20);
            return Err((line.0.file, reason.at(line.0.number)));
        }
        let TraceSummary { lines: position, violations, .. } = self.session.summary;
        let found = self.session.check_line(&line).map_err(|error| (line.0.file, error))?;
        for TraceFinding { position, violation, .. } in found {
            if self.violated_rules.insert(violation.rule.name) || violations < MAX_STORED_VIOLATIONS
            {
                piece.violations.push((position, violation));
            }
        }
        if !line.1.observations.is_empty() {
            self.store_line(position, line, piece);
        }
        Ok(true)
    }

    fn store_line(&mut self, position: usize, line: ParsedLine, piece: &mut TraceChunk) {
        let run = self.session.run;
        let servers = self.servers.entry(run).or_default();
        let open = piece.blocks.pop_if(|block| block.has_room_for(position, run));
        let before = open.as_ref().map_or(0, LineBlock::memory);
        let mut block = open.unwrap_or_else(|| LineBlock::new(position, run, servers));
        block.push(&line);
        self.progress.memory += block.memory() - before + BYTES_PER_LINE;
        piece.blocks.push(block);
        for observation in line.1.observations {
            servers.learn(&observation);
            if let Some(sender) = self.in_flight.sender(position, run, &observation.event) {
                let has_id = observation.event.message().is_some_and(|it| it.id.is_some());
                self.progress.joins_by_content |= !has_id;
                piece.message_pairs.push((sender, position));
            }
            piece.digests.record(position, observation);
        }
    }
}
