//! Decides whether the position of a line in its file shows when it happened.
//!
//! Servers that write each line at once, under their lock, produce a file in the order of their steps.
//! Buffers, log collectors and `cat` do not. The signs of that can come after the lines that they
//! affect, so the reader stays ahead of the checker.

use std::collections::{BTreeMap, VecDeque};

use text::key;

use super::leftovers::Read;
use super::server_clock::{Place, ServerClock};
use crate::format::{LineContent, LineMetadata, Notice, ParsedLine};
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
    clock: Option<ServerClock>,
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
    /// The sum of [`ServerClock::net_advances`] over the servers.
    net_advances: i64,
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
}

impl RunLines {
    /// Returns whether a server's lines may be listed newest first, so that even equal times prove no
    /// order. If its own times do not show a direction, those of the other servers count.
    fn may_run_backward(&self, name: u64) -> bool {
        let clock = self.servers.get(&name).and_then(|server| server.clock.as_ref());
        match clock.map_or(0, ServerClock::net_advances) {
            0 => self.net_advances < 0,
            own => own < 0,
        }
    }

    /// Records a line that ends with `step`. Returns its place among its server's lines.
    fn record(&mut self, step: &Observation, content: &LineContent) -> Place {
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

        let Some(time) = time else { return Place::default() };
        self.is_disordered |= Some(time) < own.busy_until;
        self.latest_time = Some(self.latest_time.map_or(time, |latest| latest.max(time)));
        own.busy_until = self.latest_time;
        while self.queued_times.pop_back_if(|queued| *queued > time).is_some() {}
        self.queued_times.push_back(time);

        let is_restart = step.event == ObservedEvent::Restarted;
        let start = || ServerClock::starting_at(time, line.lacks_date && is_restart);
        let clock = own.clock.get_or_insert_with(start);
        self.net_advances -= clock.net_advances();
        let place = clock.record(time, step, term, line);
        self.net_advances += clock.net_advances();
        place
    }
}

/// A line that has been read ahead.
#[derive(Default)]
struct Queued {
    line: (ParsedLine, f64),
    /// The digests of the test and the group, and of the server, if the line is a step.
    author: Option<(u64, u64)>,
    /// Whether an earlier line has a later time.
    is_late: bool,
    /// Whether the line is a later server's, and not its first. It may continue an appended file.
    is_continuation: bool,
    /// Whether the step before or after it is another server's.
    is_at_boundary: bool,
    place: Place,
}

impl Queued {
    fn time(&self) -> Option<f64> {
        self.line.0.1.metadata.timestamp
    }

    fn bytes(&self) -> u64 {
        let range = &self.line.0.0.bytes;
        (range.end - range.start).max(MIN_LINE_BYTES)
    }
}

/// Holds back a file's lines until the following ones have been compared with them.
#[derive(Default)]
pub(super) struct LineOrder {
    /// Whether the file is one of several, whose order proves nothing in any case.
    pub(super) is_merged: bool,
    queue: VecDeque<Queued>,
    queued_bytes: u64,
    end: Option<Result<(), TraceError>>,
    runs: BTreeMap<u64, RunLines>,
    has_damaged_line: bool,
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
        self.has_damaged_line |=
            metadata.notices.iter().any(|notice| matches!(notice, Notice::Unreadable(_)));
        // A lost message is logged by the test network.
        let is_step = |step: &&Observation| !matches!(step.event, ObservedEvent::Lost(_));
        if let Some(step) = observations.iter().rfind(is_step) {
            let (id, name) = (digest((&metadata.test, &metadata.group)), digest(&step.server));
            let run = self.runs.entry(id).or_default();
            queued.author = Some((id, name));
            queued.is_late = metadata.timestamp.is_some() && metadata.timestamp < run.latest_time;
            queued.is_continuation =
                run.first_server.is_some_and(|first| first != name) && run.previous_server == name;
            queued.place = run.record(step, content);
            let previous = self.queue.iter_mut().rfind(|previous| previous.author.is_some());
            if let Some(previous) = previous.filter(|previous| previous.author != queued.author) {
                (previous.is_at_boundary, queued.is_at_boundary) = (true, true);
            }
        }
        if queued.place.overlaps {
            self.mark_overlap(&queued);
        }
        if queued.place.may_be_copy {
            let own = self.queue.iter_mut().rev().filter(|earlier| earlier.author == queued.author);
            let places = own.map(|earlier| &mut earlier.place);
            let repeated = places.take_while(|place| place.is_repeated && !place.may_be_copy);
            repeated.for_each(|place| place.may_be_copy = true);
        }
        self.queued_bytes += queued.bytes();
        self.queue.push_back(queued);
    }

    /// Marks the queued lines between which a late line of their server belongs.
    fn mark_overlap(&mut self, late: &Queued) {
        let own = self.queue.iter_mut().rev().filter(|queued| queued.author == late.author);
        for queued in own.filter(|queued| queued.time().is_some()) {
            let is_later = queued.time() >= late.time();
            if !is_later && (queued.place.overlaps || !queued.place.is_behind) {
                break;
            }
            queued.place.overlaps |= is_later;
        }
    }

    /// Returns the next line, marked with what its position proves.
    pub(super) fn pop(&mut self) -> Read {
        let Some(queued) = self.queue.pop_front() else {
            return self.end.clone().unwrap_or(Ok(())).map(|()| None);
        };
        self.queued_bytes -= queued.bytes();
        let Queued { mut line, author, is_late, is_continuation, is_at_boundary, place } = queued;
        let Some((id, name)) = author else { return Ok(Some(line)) };
        let (metadata, run) = (&mut line.0.1.metadata, self.runs.entry(id).or_default());

        // An application log is sorted instead.
        let is_trace = metadata.system.is_none();
        if is_trace && (place.overlaps || run.may_run_backward(name)) {
            metadata.guess = Some(LineMetadata::order_guess());
        }
        metadata.begins_part = is_trace && place.begins_part;
        metadata.may_be_copy = place.may_be_copy;

        let is_early = metadata.timestamp.is_some_and(|time| {
            run.queued_times.pop_front_if(|earliest| *earliest == time).is_none()
        });
        let is_doubtful = run.is_disordered || run.may_be_concatenated && !run.is_interleaved;
        // A buffer that ends inside a line splices it with another server's, and the result may still parse.
        if is_trace && run.is_disordered && self.has_damaged_line && is_at_boundary {
            metadata.guess.get_or_insert_with(LineMetadata::splice_guess);
        }
        let may_be_in_part = !run.is_interleaved && (is_continuation || self.end.is_none());
        metadata.is_out_of_order =
            self.is_merged || is_doubtful || may_be_in_part || is_late || is_early;
        let has_several_servers = run.first_server != Some(name);
        if is_doubtful && has_several_servers && is_trace && !self.is_merged && !self.has_remark {
            self.has_remark = true;
            metadata.notices.push(Notice::Remark(TraceReason::new(key!("trace-file-unordered"))));
        }
        Ok(Some(line))
    }
}
