//! Decides whether the position of a line in its file shows when it happened.
//!
//! Servers that write each line at once, under their lock, produce a file in the order of their steps.
//! Buffers, log collectors and `cat` do not. The signs of that can come after the lines that they
//! affect, so the reader stays ahead of the checker.

use std::collections::{BTreeMap, VecDeque};

use text::key;

use super::leftovers::Read;
use crate::format::{LineContent, Notice, ParsedLine};
use crate::input::time::DAY;
use crate::model::digest::digest;
use crate::model::observation::{Observation, ObservedEvent};
use crate::model::reason::{TraceError, TraceReason};

/// The number of bytes to read ahead. It is several times the size of a large output buffer.
const LOOKAHEAD_BYTES: u64 = 256 << 10;

/// The number of bytes that a line counts for at least, which bounds the memory for short lines.
const MIN_LINE_BYTES: u64 = 128;

/// The number of lines in which a server handles one event, such as a request and its reply.
const MAX_BLOCK_LINES: usize = 2;

/// What the lines so far show about one server.
#[derive(Default)]
struct ServerLines {
    count: usize,
    first_time: Option<f64>,
    time: Option<f64>,
    term: Option<u64>,
    highest_term: u64,
    /// The latest time in the file when the server wrote its previous line. It held its lock until
    /// then, so its next step cannot be earlier.
    busy_until: Option<f64>,
    /// The highest term of a message that another server has received from it.
    sent_term: u64,
}

/// What the lines so far show about one test and one Raft group.
#[derive(Default)]
struct RunLines {
    /// The servers, by the digests of their names.
    servers: BTreeMap<u64, ServerLines>,
    first_server: Option<u64>,
    previous_server: u64,
    latest_time: Option<f64>,
    highest_term: Option<u64>,
    /// The times of the queued lines that no later line precedes, in ascending order.
    queued_times: VecDeque<f64>,
    /// Whether a server has logged again after another one, which rules out a concatenation.
    is_interleaved: bool,
    /// Whether the lines of a later server look like a file that was appended: they do not start in the
    /// latest term, or there are more than [`MAX_BLOCK_LINES`].
    may_be_concatenated: bool,
    /// Whether a line contradicts the order by more than a race between two servers explains.
    is_disordered: bool,
    /// The earliest time to which a server's own clock has gone back from later lines.
    returns_to: Option<f64>,
}

impl RunLines {
    /// Records a line that ends with `step`. Returns whether its server's own lines are out of order.
    fn record(&mut self, step: &Observation, content: &LineContent) -> bool {
        let line = &content.metadata;
        if let ObservedEvent::Received(message) = &step.event {
            let sender = self.servers.entry(digest(&message.from)).or_default();
            sender.sent_term = sender.sent_term.max(message.term.unwrap_or_default());
        }
        let term = content.observations.iter().rev().find_map(|step| step.state.term);
        let (name, time) = (digest(&step.server), line.timestamp);
        let own = self.servers.entry(name).or_default();

        self.is_interleaved |= own.count > 0 && name != self.previous_server;
        let continues_run = term.is_some() && term >= self.highest_term && line.omissions == 0;
        let is_like_a_file = own.count == 0 && !continues_run || own.count >= MAX_BLOCK_LINES;
        self.may_be_concatenated |=
            *self.first_server.get_or_insert(name) != name && is_like_a_file;
        (self.previous_server, self.highest_term) = (name, self.highest_term.max(term));
        own.count += 1;

        own.highest_term = own.highest_term.max(term.unwrap_or_default());
        self.is_disordered |= term.is_some() && own.highest_term < own.sent_term;
        let has_lower_term = term.is_some() && term < own.term;
        own.term = term.or(own.term);

        let Some(time) = time else { return false };
        self.is_disordered |= Some(time) < own.busy_until;
        self.latest_time = Some(self.latest_time.map_or(time, |latest| latest.max(time)));
        own.busy_until = self.latest_time;
        while self.queued_times.pop_back_if(|queued| *queued > time).is_some() {}
        self.queued_times.push_back(time);

        let previous = own.time.replace(time).unwrap_or(time);
        let first = *own.first_time.get_or_insert(time);
        if first < time && time < previous {
            self.returns_to = Some(self.returns_to.map_or(time, |known| known.min(time)));
        }
        // Without a date, what looks like the next day may be an earlier one.
        let is_day_guessed = line.lacks_day && (time / DAY).floor() > (previous / DAY).floor();
        time < previous || is_day_guessed && has_lower_term
    }
}

/// A line that has been read ahead.
#[derive(Default)]
struct Queued {
    line: (ParsedLine, f64),
    /// The digest of the test and the group, if the line is a server's step.
    run: Option<u64>,
    /// Whether an earlier line has a later time.
    is_late: bool,
    /// Whether the line is a later server's, and not its first. It may continue an appended file.
    is_continuation: bool,
    has_gone_back: bool,
}

impl Queued {
    fn bytes(&self) -> u64 {
        let range = &self.line.0.0.bytes;
        (range.end - range.start).max(MIN_LINE_BYTES)
    }
}

/// Holds back a file's lines until the following ones have been compared with them.
#[derive(Default)]
pub(super) struct LineOrder {
    /// Whether the file's parts may have been joined in the wrong order, so that the order of even one
    /// server's lines is a guess from here on.
    pub(super) has_gone_back: bool,
    /// Whether the file is one of several, whose order proves nothing in any case.
    pub(super) is_merged: bool,
    queue: VecDeque<Queued>,
    queued_bytes: u64,
    end: Option<Result<(), TraceError>>,
    runs: BTreeMap<u64, RunLines>,
    has_remark: bool,
}

impl LineOrder {
    /// Returns whether another line must be pushed before one can be popped.
    pub(super) fn needs_line(&self) -> bool {
        self.end.is_none() && self.queued_bytes <= LOOKAHEAD_BYTES
    }

    pub(super) fn push(&mut self, read: Read) {
        let Ok(Some(line)) = read else {
            self.end = Some(read.map(drop));
            return;
        };
        let mut queued = Queued { line, ..Queued::default() };
        let content @ LineContent { observations, metadata, .. } = &queued.line.0.1;
        // A lost message is logged by the test network.
        let steps =
            observations.iter().filter(|step| !matches!(step.event, ObservedEvent::Lost(_)));
        if let Some(step) = steps.last() {
            let id = *queued.run.insert(digest((&metadata.test, &metadata.group)));
            let run = self.runs.entry(id).or_default();
            queued.is_late = metadata.timestamp.is_some() && metadata.timestamp < run.latest_time;
            let name = digest(&step.server);
            queued.is_continuation =
                run.first_server.is_some_and(|first| first != name) && run.previous_server == name;
            queued.has_gone_back = run.record(step, content);
        }
        self.queued_bytes += queued.bytes();
        self.queue.push_back(queued);
    }

    /// Returns the next line, marked with what its position proves.
    pub(super) fn pop(&mut self) -> Read {
        let Some(queued) = self.queue.pop_front() else {
            return self.end.clone().unwrap_or(Ok(())).map(|()| None);
        };
        self.queued_bytes -= queued.bytes();
        let Queued { mut line, run, is_late, is_continuation, has_gone_back } = queued;
        let metadata = &mut line.0.1.metadata;
        let Some(run) = run.and_then(|id| self.runs.get_mut(&id)) else { return Ok(Some(line)) };

        // An application log is sorted instead.
        let is_trace = metadata.system.is_none();
        self.has_gone_back |=
            has_gone_back || run.returns_to.is_some_and(|time| metadata.timestamp > Some(time));
        if self.has_gone_back && is_trace {
            metadata.guess = Some(TraceReason::new(key!("trace-dates-guessed")));
        }

        let is_early = metadata.timestamp.is_some_and(|time| {
            run.queued_times.pop_front_if(|earliest| *earliest == time).is_none()
        });
        let is_doubtful = run.is_disordered || run.may_be_concatenated && !run.is_interleaved;
        let may_be_in_part = !run.is_interleaved && (is_continuation || self.end.is_none());
        metadata.is_out_of_order =
            self.is_merged || is_doubtful || may_be_in_part || is_late || is_early;
        if is_doubtful && is_trace && !self.is_merged && !self.has_remark {
            self.has_remark = true;
            metadata.notices.push(Notice::Remark(TraceReason::new(key!("trace-file-unordered"))));
        }
        Ok(Some(line))
    }
}
