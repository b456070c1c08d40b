//! Reads and judges a trace piece by piece, wherever it lies. Its text is not kept: a piece has what the lines tell,
//! packed, and can be sent from a worker to the page.

use std::collections::BTreeSet;
use std::io::BufRead;

use serde::{Deserialize, Serialize};
use text::key;

use crate::block::LineBlock;
use crate::checker::{TraceBreach, TraceChecker, TraceSummary};
use crate::compare::TraceDigests;
use crate::format::{ParsedLine, TraceLines, TraceReader};
use crate::moment::ObservedServers;
use crate::other_ends::MessagesUnderWay;
use crate::reason::{TraceMistake, TraceReason};

/// So much memory the lines of a trace can take, in bytes.
const MAX_KEPT_BYTES: usize = 1 << 30;

/// Bytes that a line takes outside its block: its digest, and the other end of its message.
const BYTES_BESIDE: usize = 12;

/// So many breaches are kept, and beyond them the first one of each rule.
const MAX_KEPT_BREACHES: usize = 1_000;

/// After so many lines of the file it is asked whether a piece is due.
const LINES_AT_ONCE: usize = 64;

/// How far a trace has been read.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct TraceProgress {
    /// How many bytes of it.
    pub bytes: u64,
    /// The highest number of a line.
    pub last_line: usize,
    /// How much memory its lines take, in bytes.
    pub memory: usize,
    /// The checker's summary of the lines read.
    pub summary: TraceSummary,
    /// Whether messages without ids have been joined by what is in them.
    pub joins_by_content: bool,
    /// Whether nothing more comes.
    pub is_over: bool,
    /// The error that stopped the reading, if any. The lines before it remain valid.
    pub mistake: Option<TraceMistake>,
}

/// The part of a trace read since the previous piece.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct TracePiece {
    pub(crate) blocks: Vec<LineBlock>,
    pub(crate) breaches: Vec<(usize, TraceBreach)>,
    /// The places of lines at the two ends of a message.
    pub(crate) joins: Vec<(usize, usize)>,
    pub(crate) digests: TraceDigests,
    /// Everybody who has been named so far.
    pub(crate) names: Vec<String>,
    pub(crate) progress: TraceProgress,
}

impl TracePiece {
    /// Serializes the piece to bytes that only this same program reads.
    #[must_use]
    pub fn pack(&self) -> Vec<u8> {
        postcard::to_extend(self, Vec::new()).unwrap_or_default()
    }

    /// The piece that has been packed so.
    #[must_use]
    pub fn unpack(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}

/// A trace that is being read.
pub struct TraceReading<'a> {
    lines: Result<TraceLines<'a>, TraceMistake>,
    checker: TraceChecker,
    servers: ObservedServers,
    under_way: MessagesUnderWay,
    /// The names of the rules that have been broken.
    broken: BTreeSet<&'static str>,
    progress: TraceProgress,
}

impl<'a> TraceReading<'a> {
    /// Begins to read.
    pub fn new(reader: TraceReader, trace: &'a mut dyn BufRead) -> Self {
        Self {
            lines: reader.open(trace),
            checker: TraceChecker::default(),
            servers: ObservedServers::default(),
            under_way: MessagesUnderWay::default(),
            broken: BTreeSet::new(),
            progress: TraceProgress::default(),
        }
    }

    /// Reads on until a piece is due, or the trace is over; `None` after that.
    pub fn next_piece(&mut self, is_due: &dyn Fn() -> bool) -> Option<TracePiece> {
        if self.progress.is_over {
            return None;
        }
        let mut piece = TracePiece::default();
        for count in 1.. {
            let read = self.read_line(&mut piece);
            (self.progress.is_over, self.progress.mistake) = (read != Ok(true), read.err());
            if self.progress.is_over || count % LINES_AT_ONCE == 0 && is_due() {
                break;
            }
        }
        self.progress.summary = self.checker.summary();
        let names = self.checker.names().map(str::to_owned).collect();
        Some(TracePiece { names, progress: self.progress.clone(), ..piece })
    }

    /// Whether there was one.
    fn read_line(&mut self, piece: &mut TracePiece) -> Result<bool, TraceMistake> {
        let lines = self.lines.as_mut().map_err(|mistake| mistake.clone())?;
        let Some(line) = lines.next_line()? else {
            return Ok(false);
        };
        self.progress.bytes = lines.bytes();
        self.progress.last_line = self.progress.last_line.max(line.0.number);
        if self.progress.memory > MAX_KEPT_BYTES {
            let full = TraceReason::new(key!("trace-full")).with("most", MAX_KEPT_BYTES >> 20);
            return Err(full.at(line.0.number));
        }
        let TraceSummary { lines: place, breaches, .. } = self.checker.summary();
        for breach in self.checker.judge(&line)? {
            if self.broken.insert(breach.rule.name) || breaches < MAX_KEPT_BREACHES {
                piece.breaches.push((place, breach));
            }
        }
        if !line.1.observations.is_empty() {
            self.keep(place, line, piece);
        }
        Ok(true)
    }

    fn keep(&mut self, place: usize, line: ParsedLine, piece: &mut TracePiece) {
        let open = piece.blocks.pop_if(|block| block.has_room_for(place));
        let before = open.as_ref().map_or(0, LineBlock::memory);
        let mut block = open.unwrap_or_else(|| LineBlock::new(place, &self.servers));
        block.push(&line);
        self.progress.memory += block.memory() - before + BYTES_BESIDE;
        piece.blocks.push(block);
        for observation in line.1.observations {
            self.servers.learn(&observation);
            if let Some(sender) = self.under_way.sender(place, &observation.event) {
                let has_id = observation.event.message().is_some_and(|it| it.id.is_some());
                self.progress.joins_by_content |= !has_id;
                piece.joins.push((sender, place));
            }
            piece.digests.take_in(place, observation);
        }
    }
}
