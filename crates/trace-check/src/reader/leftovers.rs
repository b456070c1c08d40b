//! Skips the lines that may belong to another test than the one around them.
//!
//! A killed server can log after the next test has begun, and without `=== RUN` lines, a test's
//! servers log before its title. Such a line is recognized by the lines that follow it.

use std::collections::{BTreeMap, VecDeque};
use std::mem;

use text::key;

use crate::format::{LineContent, Notice, ParsedLine};
use crate::input::go_test::TestId;
use crate::model::observation::{Observation, ObservedEvent};
use crate::model::reason::{TraceError, TraceReason};

/// The number of following lines that can show a line to belong to another test.
const LOOKAHEAD: usize = 500;

/// A line and its time, the end of the file, or an error.
pub(super) type Read = Result<Option<(ParsedLine, f64)>, TraceError>;

/// Returns whether a server starts from an empty state.
pub(super) fn is_boot(step: &Observation) -> bool {
    step.event == ObservedEvent::Restarted && step.state.term.unwrap_or_default() == 0
}

/// The terms that the servers of one test have reached.
#[derive(Default)]
struct Terms {
    latest: BTreeMap<String, u64>,
    highest: u64,
}

/// Holds back a doubtful line until the following lines decide about it.
#[derive(Default)]
pub(super) struct Leftovers {
    queue: VecDeque<Read>,
    test: TestId,
    current: Terms,
    previous: Terms,
    /// The number of lines that were skipped in this test. Each is a gap, because it may belong here.
    skipped: usize,
}

impl Leftovers {
    pub(super) fn is_idle(&self) -> bool {
        self.queue.is_empty()
    }

    /// Returns whether another line must be pushed before one can be popped.
    pub(super) fn needs_line(&mut self) -> bool {
        let Some(Ok(Some(((_, first), _)))) = self.queue.front() else { return self.is_idle() };
        if first.metadata.test != self.test {
            (self.test, self.skipped) = (first.metadata.test.clone(), 0);
            // A test without events does not outlast the servers of the one before it.
            if !self.current.latest.is_empty() {
                self.previous = mem::take(&mut self.current);
            }
        }
        let may_continue = matches!(self.queue.back(), Some(Ok(Some(((_, last), _))))
            if last.metadata.test == self.test);
        may_continue && self.queue.len() <= LOOKAHEAD && self.is_doubtful(first)
    }

    pub(super) fn push(&mut self, read: Read) {
        self.queue.push_back(read);
    }

    /// Returns the next line, without its events if they may belong to another test.
    pub(super) fn pop(&mut self) -> Read {
        let mut read = self.queue.pop_front().unwrap_or(Ok(None));
        if let Ok(Some(((_, content), _))) = &mut read {
            content.metadata.omissions += self.skipped;
            if self.is_doubtful(content) && self.is_misplaced(content) {
                self.skipped += 1;
                content.observations.clear();
                content.metadata.consumed = None;
                content.metadata.notices =
                    vec![Notice::Remark(TraceReason::new(key!("trace-leftovers-skipped")))];
            }
            self.accept(content);
        }
        read
    }

    /// Records a line of the current test.
    pub(super) fn accept(&mut self, content: &LineContent) {
        let Some(Observation { server, state, .. }) = content.observations.last() else { return };
        self.current.highest = self.current.highest.max(state.term.unwrap_or_default());
        if let Some(latest) = self.current.latest.get_mut(server) {
            *latest = state.term.unwrap_or(*latest);
        } else {
            self.current.latest.insert(server.clone(), state.term.unwrap_or_default());
        }
    }

    /// Returns whether a line follows its test's result, or continues the previous test while
    /// nothing in the current one has led up to it. An `instance` leaves no doubt.
    fn is_doubtful(&self, content: &LineContent) -> bool {
        let step = content.observations.last().filter(|_| content.metadata.instance.is_none());
        let Some(Observation { server, event, state }) = step else { return false };
        if content.metadata.is_between_tests {
            return !self.current.latest.is_empty();
        }
        let Some(&last) = self.previous.latest.get(server) else { return false };
        let (is_first, highest) = (!self.current.latest.contains_key(server), self.current.highest);
        let is_unexplained = state.term.map_or(highest == 0, |term| {
            // A killed server gets at most one term further than its test did.
            let is_own_election =
                term.saturating_sub(highest) == 1 && highest > self.previous.highest;
            term > highest && !is_own_election
        });
        *event != ObservedEvent::Restarted
            && state.term.is_none_or(|term| term >= last)
            && (is_first || is_unexplained)
    }

    /// Returns whether the queued lines speak against a doubtful line's place in the current test.
    fn is_misplaced(&self, content: &LineContent) -> bool {
        let mut following = self.queue.iter().flatten().flatten().map(|((_, later), _)| later);
        if content.metadata.is_between_tests {
            return following.any(|later| later.metadata.test != self.test);
        }
        let Some(step) = content.observations.last() else { return false };
        let term = step.state.term.or(self.previous.latest.get(&step.server).copied());
        let is_first = !self.current.latest.contains_key(&step.server);
        let is_ahead = step.event != ObservedEvent::TimedOut && term > Some(self.current.highest);
        let following = following.filter(|later| {
            later.metadata.test == self.test && later.metadata.group == content.metadata.group
        });
        for later in following.filter_map(|later| later.observations.last()) {
            let is_same_server = later.server == step.server;
            if is_same_server && later.event == ObservedEvent::Restarted {
                return is_first && is_boot(later);
            }
            let Some(later_term) = later.state.term else { continue };
            // The server is in a lower term again, or the election for the line's term is yet to come.
            if is_same_server && Some(later_term) < term
                || is_ahead && later.event == ObservedEvent::TimedOut && Some(later_term) <= term
            {
                return true;
            }
        }
        false
    }
}
