//! Sorts the events of an application log by time, and completes those that depend on their neighbors.

use std::collections::{BTreeMap, BTreeSet};

use crate::format::{LineMetadata, ParsedLine};
use crate::model::digest::digest;
use crate::model::observation::{ObservedEvent, ObservedRole};

/// The longest backward jump that is attributed to a clock adjustment, in seconds. It allows for
/// the end of daylight saving time.
pub(super) const MAX_CLOCK_STEP: f64 = 2.0 * 3600.0;

/// A line that reports an event, with the keys that order it.
pub(super) struct TimedEvent {
    pub(super) line: ParsedLine,
    /// The time in seconds, or negative infinity if it is unknown.
    pub(super) time: f64,
    /// The index of the event's segment in its file. A segment is a stretch of the file in which
    /// time runs forward. A file that was concatenated from rotated logs has several.
    pub(super) segment: usize,
    /// The time at which its server's lines in that segment begin. If timestamps are coarse, two segments can have
    /// events at the same time, and those of the older segment come first.
    pub(super) segment_start: f64,
    /// Whether its server's lines may have gone back in time in the file, although we kept their order.
    pub(super) may_be_misplaced: bool,
    /// Whether a gap follows it in its file, if that is sorted.
    pub(super) precedes_gap: bool,
}

impl TimedEvent {
    pub(super) fn cmp_time(&self, other: &Self) -> std::cmp::Ordering {
        self.time.total_cmp(&other.time).then(self.segment_start.total_cmp(&other.segment_start))
    }

    /// Returns the event's Raft group and server.
    pub(super) fn server(&self) -> (Option<String>, String) {
        let content = &self.line.1;
        (content.metadata.group.clone(), content.observations[0].server.clone())
    }

    pub(super) fn digest(&self) -> u64 {
        let content = &self.line.1;
        digest((&content.observations, &content.metadata.group, self.time.to_bits()))
    }
}

/// Sorts the events of one application log by time. Returns whether a server's events were out of
/// order.
///
/// If a server's time goes back a little and the line is new, its clock was adjusted, so its lines
/// keep their order.
pub(super) fn sort(events: &mut [TimedEvent]) -> bool {
    // The first and the latest time of each server in its current segment.
    let mut spans = BTreeMap::new();
    let mut previous_digests = BTreeMap::new();
    let (mut seen, mut adjusted) = (BTreeSet::new(), BTreeSet::new());
    let (mut segment, mut own_starts) = (0, Vec::new());
    for event in events.iter_mut() {
        let (time, is_repeated) = (event.time, !seen.insert(event.digest()));
        let (first, latest) = spans.entry(event.server()).or_insert((time, time));
        // Within one tick of a coarse clock, lines that return may be an overlap.
        let previous = previous_digests.insert(event.server(), event.digest());
        event.may_be_misplaced = is_repeated && time == *latest && previous != Some(event.digest());
        let is_earlier = time < *first || time < *latest - MAX_CLOCK_STEP;
        if is_earlier || is_repeated && time < *latest {
            (*first, *latest) = (time, time);
            segment += 1;
        }
        if time < *latest {
            adjusted.insert(event.server());
        }
        *latest = latest.max(time);
        (event.time, event.segment) = (*latest, segment);
        own_starts.push(*first);
    }
    // The later lines may belong before any of the earlier ones, so those are in doubt too.
    for (event, own_start) in events.iter_mut().zip(own_starts) {
        event.may_be_misplaced |= adjusted.contains(&event.server());
        if segment > 0 {
            event.segment_start = own_start;
        }
    }
    // Sorting the indexes compiles to much less code than sorting the large events.
    let mut order: Vec<usize> = (0..events.len()).collect();
    order.sort_unstable_by(|one, other| {
        let test = |nth: &usize| &events[*nth].line.1.metadata.test;
        test(one).cmp(test(other)).then(events[*one].cmp_time(&events[*other])).then(one.cmp(other))
    });
    for start in 0..order.len() {
        let mut at = start;
        while order[at] != start {
            let next = std::mem::replace(&mut order[at], at);
            events.swap(at, next);
            at = next;
        }
        order[at] = at;
    }
    segment > 0
}

/// Gives a leader the term of its election, which hashicorp/raft logs only in the line before.
pub(super) fn fill_in_terms(events: &mut [TimedEvent]) {
    let mut elections = BTreeMap::new();
    for event in events {
        let (server, metadata) = (event.server(), &event.line.1.metadata);
        // The two lines belong together only within a test and a segment, and without a gap.
        let place = (metadata.test.clone(), metadata.omissions, event.segment);
        let state = &mut event.line.1.observations[0].state;
        let election = elections.remove(&server).filter(|(earlier, _)| *earlier == place);
        if state.role == Some(ObservedRole::Leader) {
            state.term = state.term.or(election.and_then(|(_, term)| term));
        }
        if state.role != Some(ObservedRole::Follower) {
            elections.insert(server, (place, state.term));
        }
    }
}

/// Marks the lines with which a restart begins. etcd and raft-rs log "became follower" with the term
/// that they have loaded, and only then the restart itself.
pub(super) fn mark_restarts(events: &mut [TimedEvent]) {
    // For each server whose next line is a restart, that line's index. Once the line before it is marked,
    // also that line's digest, because an overlap may repeat it.
    let mut restarts = BTreeMap::new();
    for nth in (0..events.len()).rev() {
        let content = &events[nth].line.1;
        let step = &content.observations[0];
        // The two lines belong together only within a test and without a gap.
        let LineMetadata { test, omissions, group, .. } = content.metadata.clone();
        let (server, term) = ((test, omissions, group, step.server.clone()), step.state.term);
        if step.event == ObservedEvent::Restarted {
            restarts.insert(server, (nth, None));
        } else if let Some((restart, marked)) = restarts.remove(&server)
            && marked.is_none_or(|marked| marked == events[nth].digest())
            && step.state.role == Some(ObservedRole::Follower)
        {
            let loaded = &mut events[restart].line.1.observations[0].state.term;
            *loaded = loaded.or(term);
            let is_loaded = *loaded == term;
            let digest = events[nth].digest();
            let metadata = &mut events[nth].line.1.metadata;
            metadata.precedes_restart = is_loaded;
            if is_loaded {
                restarts.insert(server, (restart, (!metadata.may_be_copy).then_some(digest)));
            }
        }
    }
}

/// Marks the lines that may begin a restart whose own line is missing. Such a line is the server's last
/// before a gap or the end of the file, and takes back the term of its own election.
pub(super) fn mark_cut_restarts(events: &mut [TimedEvent]) {
    // For each server, its latest line, and whether that takes back an election.
    let mut latest: BTreeMap<_, (usize, bool)> = BTreeMap::new();
    for (nth, event) in events.iter().enumerate() {
        let state = |nth: usize| &events[nth].line.1.observations[0].state;
        let metadata = &event.line.1.metadata;
        let server = (metadata.test.clone(), metadata.omissions, event.server());
        let takes_back = latest.get(&server).is_some_and(|(previous, _)| {
            let (before, after) = (state(*previous), state(nth));
            before.role == Some(ObservedRole::Candidate)
                && after.role == Some(ObservedRole::Follower)
                && after.term.is_some_and(|term| term.checked_add(1) == before.term)
        });
        latest.insert(server, (nth, takes_back));
    }
    for (nth, takes_back) in latest.into_values() {
        events[nth].line.1.metadata.precedes_restart |= takes_back;
    }
}
