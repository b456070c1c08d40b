//! Events with vector clocks: in which order they can have happened, and which one has heard of which. Their logs are
//! often those of each host behind each other, so that nothing can be told before the end.

use std::collections::{BTreeMap, VecDeque};
use std::mem;

use text::key;

use super::line::{LineOrigin, MAX_NAMES, ParsedLine};
use crate::observation::{Observation, ObservedEvent, ObservedState};
use crate::reason::TraceReason;

/// So much memory the events of a log can take, in bytes.
const MAX_HELD_BYTES: usize = 600 << 20;

/// So many letters of an event are kept.
const MAX_LETTERS: usize = 200;

/// Of how many events of each host one knows.
pub(super) type VectorClock = BTreeMap<String, u64>;

/// The clock in a text; its quotes may be escaped.
pub(super) fn clock_in(text: &str) -> Option<VectorClock> {
    serde_json::from_str(text).or_else(|_| serde_json::from_str(&text.replace("\\\"", "\""))).ok()
}

struct ClockedEvent {
    origin: LineOrigin,
    host: usize,
    /// Hosts and their counts, in the order of the hosts.
    clock: Vec<(usize, u64)>,
    words: String,
}

impl ClockedEvent {
    fn count(&self, host: usize) -> u64 {
        let found = self.clock.binary_search_by_key(&host, |(host, _)| *host);
        found.map_or(0, |nth| self.clock[nth].1)
    }

    /// Its host, and which of that one's events it is.
    fn id(&self) -> (usize, u64) {
        (self.host, self.count(self.host))
    }
}

/// The events of a log.
#[derive(Default)]
pub(super) struct ClockedEvents {
    hosts: Vec<String>,
    /// Those of the execution that is being read.
    open: Vec<ClockedEvent>,
    /// Those before, in order; each with the hosts and places of the events that it hears of.
    ordered: VecDeque<(ClockedEvent, Vec<(usize, usize)>)>,
    bytes: usize,
}

impl ClockedEvents {
    /// Takes in an event.
    pub(super) fn push(
        &mut self,
        origin: LineOrigin,
        (host, clock): (&str, &VectorClock),
        words: &str,
    ) -> Result<(), TraceReason> {
        if !clock.contains_key(host) {
            return Err(TraceReason::new(key!("trace-clock-host")).with("host", host));
        }
        let clock = clock.iter().map(|(host, count)| Ok((self.number(host)?, *count)));
        let mut clock = clock.collect::<Result<Vec<_>, TraceReason>>()?;
        clock.sort_unstable();
        let words = text::shortened(words.trim(), MAX_LETTERS);
        self.bytes += size_of::<ClockedEvent>() + size_of_val(&clock[..]) + words.len();
        if self.bytes > MAX_HELD_BYTES {
            return Err(TraceReason::new(key!("trace-full")).with("most", MAX_HELD_BYTES >> 20));
        }
        let host = self.number(host)?;
        self.open.push(ClockedEvent { origin, host, clock, words });
        Ok(())
    }

    fn number(&mut self, host: &str) -> Result<usize, TraceReason> {
        if let Some(number) = self.hosts.iter().position(|known| known == host) {
            return Ok(number);
        }
        if self.hosts.len() == MAX_NAMES {
            return Err(TraceReason::new(key!("trace-names-many")).with("most", MAX_NAMES));
        }
        self.hosts.push(host.to_owned());
        Ok(self.hosts.len() - 1)
    }

    /// Clocks count anew from here on.
    pub(super) fn end_execution(&mut self) {
        let mut events = mem::take(&mut self.open);
        let mut pasts = pasts_of(&events);
        if pasts.iter().enumerate().any(|(nth, past)| past.iter().any(|before| *before > nth)) {
            events = in_order(events, &pasts);
            pasts = pasts_of(&events);
        }
        let hosts: Vec<usize> = events.iter().map(|event| event.host).collect();
        let first = self.ordered.len();
        for (nth, (event, past)) in events.into_iter().zip(pasts).enumerate() {
            // Clocks that contradict each other get no arrow from the future.
            let senders = past.into_iter().filter(|it| *it < nth && hosts[*it] != event.host);
            let senders = senders.map(|sender| (hosts[sender], first + sender)).collect();
            self.ordered.push_back((event, senders));
        }
    }

    /// The next event, when all have been taken in.
    pub(super) fn next_line(&mut self) -> Option<ParsedLine> {
        self.end_execution();
        let (ClockedEvent { origin, host, words, .. }, senders) = self.ordered.pop_front()?;
        let senders = senders.into_iter().map(|(host, place)| (self.hosts[host].clone(), place));
        let event = ObservedEvent::Noted { words, senders: senders.collect() };
        let (server, state) = (self.hosts[host].clone(), ObservedState::default());
        Some((origin, vec![Observation { server, event, state }].into()))
    }
}

/// For each event those right before it: that of its own host, and those that it hears of at first hand.
fn pasts_of(events: &[ClockedEvent]) -> Vec<Vec<usize>> {
    let by_id: BTreeMap<_, usize> = events.iter().map(ClockedEvent::id).zip(0..).collect();
    let past = |event: &ClockedEvent| {
        let own = by_id.range((event.host, 0)..event.id()).next_back().map(|(_, nth)| *nth);
        let is_news = |(host, count): &&(usize, u64)| {
            *host != event.host && *count > own.map_or(0, |own| events[own].count(*host))
        };
        let news = event.clock.iter().filter(is_news).filter_map(|id| by_id.get(id));
        let news: Vec<usize> = news.copied().collect();
        let is_first_hand = |nth: &usize| {
            let (host, count) = events[*nth].id();
            !news.iter().any(|other| other != nth && events[*other].count(host) >= count)
        };
        news.iter().copied().filter(is_first_hand).chain(own).collect()
    };
    events.iter().map(past).collect()
}

/// Each event as early as its past allows: by Lamport's time.
fn in_order(events: Vec<ClockedEvent>, pasts: &[Vec<usize>]) -> Vec<ClockedEvent> {
    // Who comes later knows of more.
    let known = |it: &ClockedEvent| it.clock.iter().fold(0, |sum, it| it.1.saturating_add(sum));
    let mut order: Vec<(u64, usize)> = events.iter().map(known).zip(0..).collect();
    order.sort_unstable();
    let mut times = vec![0; events.len()];
    for (time, nth) in &mut order {
        *time = pasts[*nth].iter().map(|before| times[*before] + 1).max().unwrap_or_default();
        times[*nth] = *time;
    }
    order.sort_unstable();
    let mut events: Vec<_> = events.into_iter().map(Some).collect();
    order.into_iter().filter_map(|(_, nth)| events[nth].take()).collect()
}
