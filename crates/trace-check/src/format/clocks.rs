//! Orders events by their vector clocks and finds their causal predecessors. A log with vector
//! clocks often lists all of one host's events before the next host's, so we cannot emit any event
//! until we have read the whole file.

use std::collections::{BTreeMap, VecDeque};
use std::mem;

use text::key;

use super::line::{LineOrigin, MAX_NAMES, ParsedLine};
use crate::model::observation::{Observation, ObservedEvent, ObservedState};
use crate::model::reason::TraceReason;

/// The memory limit for buffered events, in bytes.
const MAX_BUFFERED_BYTES: usize = 600 << 20;

/// The maximum length of an event's text, in characters. Longer text is truncated.
const MAX_CHARS: usize = 200;

/// A vector clock: one event counter for each host.
pub(super) type VectorClock = BTreeMap<String, u64>;

/// Parses a vector clock written as a JSON object. The quotes may be escaped with backslashes.
pub(super) fn parse_clock(text: &str) -> Option<VectorClock> {
    serde_json::from_str(text).or_else(|_| serde_json::from_str(&text.replace("\\\"", "\""))).ok()
}

struct ClockedEvent {
    origin: LineOrigin,
    host: usize,
    /// The clock as pairs of host and counter, sorted by host.
    clock: Vec<(usize, u64)>,
    text: String,
}

impl ClockedEvent {
    fn count(&self, host: usize) -> u64 {
        let found = self.clock.binary_search_by_key(&host, |(host, _)| *host);
        found.map_or(0, |nth| self.clock[nth].1)
    }

    /// Returns the event's host and its sequence number on that host.
    fn id(&self) -> (usize, u64) {
        (self.host, self.count(self.host))
    }
}

/// The buffered events of a log. A log may hold several executions of the traced program, each with
/// its own clocks.
#[derive(Default)]
pub(super) struct ClockedEvents {
    hosts: Vec<String>,
    /// The events of the current execution.
    current: Vec<ClockedEvent>,
    /// The events of finished executions, in causal order. Each event comes with a list of its
    /// direct predecessors on other hosts. A predecessor is given as its host and its position in
    /// this order.
    ordered: VecDeque<(ClockedEvent, Vec<(usize, usize)>)>,
    bytes: usize,
}

impl ClockedEvents {
    /// Buffers an event.
    pub(super) fn push(
        &mut self,
        origin: LineOrigin,
        host: &str,
        clock: &VectorClock,
        text: &str,
    ) -> Result<(), TraceReason> {
        if !clock.contains_key(host) {
            return Err(TraceReason::new(key!("trace-clock-host")).with("host", host));
        }
        let clock = clock.iter().map(|(host, count)| Ok((self.host_index(host)?, *count)));
        let mut clock = clock.collect::<Result<Vec<_>, TraceReason>>()?;
        clock.sort_unstable();
        let text = text::truncate(text.trim(), MAX_CHARS);
        self.bytes += size_of::<ClockedEvent>() + size_of_val(&clock[..]) + text.len();
        if self.bytes > MAX_BUFFERED_BYTES {
            return Err(TraceReason::new(key!("trace-full")).with("max", MAX_BUFFERED_BYTES >> 20));
        }
        let host = self.host_index(host)?;
        self.current.push(ClockedEvent { origin, host, clock, text });
        Ok(())
    }

    fn host_index(&mut self, host: &str) -> Result<usize, TraceReason> {
        if let Some(index) = self.hosts.iter().position(|known| known == host) {
            return Ok(index);
        }
        if self.hosts.len() == MAX_NAMES {
            return Err(TraceReason::new(key!("trace-names-many")).with("max", MAX_NAMES));
        }
        self.hosts.push(host.to_owned());
        Ok(self.hosts.len() - 1)
    }

    /// Ends the current execution. In the next execution, the clocks start from zero again.
    pub(super) fn end_execution(&mut self) {
        let mut events = mem::take(&mut self.current);
        let mut predecessors = direct_predecessors(&events);
        if predecessors
            .iter()
            .enumerate()
            .any(|(nth, preceding)| preceding.iter().any(|before| *before > nth))
        {
            events = sort_by_lamport_time(events, &predecessors);
            predecessors = direct_predecessors(&events);
        }
        let hosts: Vec<usize> = events.iter().map(|event| event.host).collect();
        let first = self.ordered.len();
        for (nth, (event, preceding)) in events.into_iter().zip(predecessors).enumerate() {
            // If the clocks are inconsistent, a predecessor may come later in the order. Drop it,
            // so that the diagram shows no message going back in time.
            let senders = preceding.into_iter().filter(|it| *it < nth && hosts[*it] != event.host);
            let senders = senders.map(|sender| (hosts[sender], first + sender)).collect();
            self.ordered.push_back((event, senders));
        }
    }

    /// Returns the next event in causal order. Call this only after the last [`Self::push`].
    pub(super) fn next_line(&mut self) -> Option<ParsedLine> {
        self.end_execution();
        let (ClockedEvent { origin, host, text, .. }, senders) = self.ordered.pop_front()?;
        let senders =
            senders.into_iter().map(|(host, position)| (self.hosts[host].clone(), position));
        let event = ObservedEvent::FreeText { text, senders: senders.collect() };
        let (server, state) = (self.hosts[host].clone(), ObservedState::default());
        Some((origin, vec![Observation { server, event, state }].into()))
    }
}

/// Returns each event's direct predecessors. These are the previous event on the same host, and any
/// events on other hosts that this event learned about directly rather than through another event.
fn direct_predecessors(events: &[ClockedEvent]) -> Vec<Vec<usize>> {
    let by_id: BTreeMap<_, usize> = events.iter().map(ClockedEvent::id).zip(0..).collect();
    let preceding = |event: &ClockedEvent| {
        let previous = by_id.range((event.host, 0)..event.id()).next_back().map(|(_, nth)| *nth);
        let is_new = |(host, count): &&(usize, u64)| {
            *host != event.host
                && *count > previous.map_or(0, |previous| events[previous].count(*host))
        };
        let learned = event.clock.iter().filter(is_new).filter_map(|id| by_id.get(id));
        let learned: Vec<usize> = learned.copied().collect();
        let is_direct = |nth: &usize| {
            let (host, count) = events[*nth].id();
            !learned.iter().any(|other| other != nth && events[*other].count(host) >= count)
        };
        learned.iter().copied().filter(is_direct).chain(previous).collect()
    };
    events.iter().map(preceding).collect()
}

/// Sorts the events by Lamport time.
fn sort_by_lamport_time(
    events: Vec<ClockedEvent>,
    predecessors: &[Vec<usize>],
) -> Vec<ClockedEvent> {
    // The sum of a clock's counters grows along every causal chain, so sorting by it gives a
    // topological order.
    let clock_sum = |it: &ClockedEvent| it.clock.iter().fold(0, |sum, it| it.1.saturating_add(sum));
    let mut order: Vec<(u64, usize)> = events.iter().map(clock_sum).zip(0..).collect();
    order.sort_unstable();
    let mut times = vec![0; events.len()];
    for (time, nth) in &mut order {
        *time =
            predecessors[*nth].iter().map(|before| times[*before] + 1).max().unwrap_or_default();
        times[*nth] = *time;
    }
    order.sort_unstable();
    let mut events: Vec<_> = events.into_iter().map(Some).collect();
    order.into_iter().filter_map(|(_, nth)| events[nth].take()).collect()
}
