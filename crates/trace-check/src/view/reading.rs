//! Reads and checks a trace incrementally, and delivers the result in chunks that a web worker
//! can send to the main thread. A chunk holds a batch of parsed lines in compact form, without
//! their text.

use std::collections::{BTreeMap, BTreeSet};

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
use crate::reader::{TraceFile, TraceLines, TraceReader};

/// The memory limit for a trace's stored lines, in bytes.
const MAX_STORED_BYTES: usize = 1 << 30;

/// The number of bytes that each line needs outside its block. They hold the line's digest and the
/// position of the line at the other end of its message.
const BYTES_PER_LINE: usize = 12;

/// The limit on the number of stored violations. Once it is reached, we store only the first
/// violation of each rule.
const MAX_STORED_VIOLATIONS: usize = 1_000;

/// The number of lines read between two calls to `is_due` in [`TraceReading::next_chunk`].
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

/// The part of a trace read since the previous chunk.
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
}

impl TraceChunk {
    /// Serializes the chunk. Only the same build of the program can deserialize it.
    #[must_use]
    pub fn pack(&self) -> Vec<u8> {
        postcard::to_vec(self).unwrap_or_default()
    }

    /// Deserializes the result of [`Self::pack`].
    #[must_use]
    pub fn unpack(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}

/// A trace that is being read.
pub struct TraceReading<'a> {
    lines: Result<TraceLines<'a>, TraceError>,
    session: Session,
    /// The last reported state of each server, by run (test or Raft group).
    servers: BTreeMap<usize, ObservedServers>,
    in_flight: MessagesInFlight,
    /// The names of the rules violated so far.
    violated_rules: BTreeSet<&'static str>,
    progress: TraceProgress,
}

impl<'a> TraceReading<'a> {
    /// Starts reading a trace that consists of one or more files.
    #[must_use]
    pub fn new(reader: TraceReader, files: Vec<TraceFile<'a>>) -> Self {
        let lines = reader.open(files);
        Self {
            session: Session::new(lines.as_ref().is_ok_and(|lines| lines.is_merged)),
            lines,
            servers: BTreeMap::new(),
            in_flight: MessagesInFlight::default(),
            violated_rules: BTreeSet::new(),
            progress: TraceProgress::default(),
        }
    }

    /// Reads until `is_due` returns true or the trace ends. Returns `None` after the last chunk.
    pub fn next_chunk(&mut self, is_due: &dyn Fn() -> bool) -> Option<TraceChunk> {
        if self.progress.is_over {
            return None;
        }
        let mut chunk = TraceChunk::default();
        for count in 1.. {
            let read = self.read_line(&mut chunk);
            self.progress.is_over = read != Ok(true);
            self.progress.error = read.err();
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
        Some(TraceChunk { names, report, progress: self.progress.clone(), ..chunk })
    }

    /// Reads and checks the next line, and adds it to `chunk`. Returns false at the end of the
    /// trace.
    fn read_line(&mut self, chunk: &mut TraceChunk) -> Result<bool, TraceError> {
        let lines = self.lines.as_mut().map_err(|error| error.clone())?;
        let Some(line) = lines.next_line()? else {
            return Ok(false);
        };
        self.progress.bytes = lines.bytes();
        self.progress.last_line = self.progress.last_line.max(line.0.number);
        if self.progress.memory > MAX_STORED_BYTES {
            let reason = TraceReason::new(key!("trace-full")).with("max", MAX_STORED_BYTES >> 20);
            return Err(reason.at(line.0.number).in_file(line.0.file));
        }
        let TraceSummary { lines: position, violations, .. } = self.session.summary;
        let found = self.session.check_line(&line).map_err(|error| error.in_file(line.0.file))?;
        for TraceFinding { position, violation, .. } in found {
            if self.violated_rules.insert(violation.rule.name) || violations < MAX_STORED_VIOLATIONS
            {
                chunk.violations.push((position, violation));
            }
        }
        if !line.1.observations.is_empty() {
            self.store_line(position, line, chunk);
        }
        Ok(true)
    }

    fn store_line(&mut self, position: usize, line: ParsedLine, chunk: &mut TraceChunk) {
        let run = self.session.run;
        let servers = self.servers.entry(run).or_default();
        let open = chunk.blocks.pop_if(|block| block.has_room_for(position, run));
        let before = open.as_ref().map_or(0, LineBlock::memory);
        let mut block = open.unwrap_or_else(|| LineBlock::new(position, run, servers));
        block.push(&line);
        self.progress.memory += block.memory() - before + BYTES_PER_LINE;
        chunk.blocks.push(block);
        for observation in line.1.observations {
            servers.learn(&observation);
            if let Some(sender) = self.in_flight.sender(position, run, &observation.event) {
                let has_id = observation.event.message().is_some_and(|it| it.id.is_some());
                self.progress.joins_by_content |= !has_id;
                chunk.message_pairs.push((sender, position));
            }
            chunk.digests.record(position, observation);
        }
    }
}
