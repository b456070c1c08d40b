//! Puts the events of a trace in time order, and removes the duplicates that appear where files
//! overlap.

use std::collections::{BTreeMap, BTreeSet};

use crate::format::{LineMetadata, ParsedLine};
use crate::model::digest::digest;
use crate::model::observation::{ObservedEvent, ObservedRole};

/// The longest backward jump that is attributed to a clock adjustment, in seconds. It allows for
/// the end of daylight saving time.
const MAX_CLOCK_STEP: f64 = 2.0 * 3600.0;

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

    fn digest(&self) -> u64 {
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
    // For each server whose next line is a restart, that line's index.
    let mut restarts = BTreeMap::new();
    for nth in (0..events.len()).rev() {
        let content = &events[nth].line.1;
        let step = &content.observations[0];
        // The two lines belong together only within a test and without a gap.
        let LineMetadata { test, omissions, group, .. } = content.metadata.clone();
        let (server, term) = ((test, omissions, group, step.server.clone()), step.state.term);
        if step.event == ObservedEvent::Restarted {
            restarts.insert(server, nth);
        } else if let Some(restart) = restarts.remove(&server)
            && step.state.role == Some(ObservedRole::Follower)
        {
            let loaded = &mut events[restart].line.1.observations[0].state.term;
            *loaded = loaded.or(term);
            let is_loaded = *loaded == term;
            let metadata = &mut events[nth].line.1.metadata;
            metadata.precedes_restart = is_loaded;
            if is_loaded && metadata.may_be_copy {
                restarts.insert(server, restart);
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

/// Recognizes an event that another file or segment has already reported.
#[derive(Default)]
pub(super) struct Duplicates {
    time: f64,
    /// How often each file and segment has reported each event at that time.
    counts: BTreeMap<(u64, usize, usize), usize>,
}

impl Duplicates {
    /// Records an event and returns whether it is a duplicate. Call this in time order. A server
    /// may well log the same line twice, so the repetitions within one segment are not duplicates.
    pub(super) fn record(&mut self, event: &TimedEvent) -> bool {
        if !event.time.is_finite() {
            return false;
        }
        if self.time != event.time {
            *self = Self { time: event.time, ..Self::default() };
        }
        let digest = event.digest();
        let sources = self.counts.range((digest, 0, 0)..=(digest, usize::MAX, usize::MAX));
        let reported = sources.map(|(_, count)| *count).max().unwrap_or_default();
        let count = self.counts.entry((digest, event.line.0.file, event.segment)).or_default();
        *count += 1;
        *count <= reported
    }
}

/// Recognizes the copies of a log whose server is named after its file.
#[derive(Default)]
pub(super) struct Copies {
    /// The time, the term and the file of the latest line of a leader.
    latest: Option<(f64, u64, usize)>,
    files: BTreeSet<usize>,
}

impl Copies {
    /// Records an event, and returns whether its file has repeated another's election. Call this in
    /// time order.
    pub(super) fn record(&mut self, event: &TimedEvent) -> bool {
        let (file, state) = (event.line.0.file, &event.line.1.observations[0].state);
        if let Some(term) = state.term.filter(|_| state.role == Some(ObservedRole::Leader))
            && let Some((time, earlier_term, earlier_file)) =
                self.latest.replace((event.time, term, file))
            && (time, earlier_term) == (event.time, term)
            && earlier_file != file
        {
            self.files.insert(file);
        }
        self.files.contains(&file)
    }
}

/// Notices when the order of the parts of a server's log is a guess. A part is a file or a segment.
#[derive(Default)]
pub(super) struct Parts {
    /// The latest event of each server, by its name and its group.
    latest: BTreeMap<String, BTreeMap<Option<String>, Latest>>,
}

#[derive(Default)]
struct Latest {
    /// The file and the segment.
    part: Option<(usize, usize)>,
    time: f64,
    lacks_date: bool,
    precedes_gap: bool,
    /// The parts that the server's lines have left.
    earlier_parts: BTreeSet<(usize, usize)>,
    /// The term and the commit index.
    progress: [Option<u64>; 2],
    /// For each of those, whether a part has begun that may belong before the previous one, and has
    /// yet to show it.
    is_new_part_doubtful: [bool; 2],
    is_order_guessed: bool,
}

impl Parts {
    /// Returns the file that has the earlier lines of an event's server, if that is another one.
    pub(super) fn file_left_by(&self, event: &TimedEvent) -> Option<usize> {
        let (origin, content) = &event.line;
        let latest =
            self.latest.get(&content.observations[0].server)?.get(&content.metadata.group)?;
        let (file, _) = latest.part?;
        (file != origin.file && latest.time < event.time).then_some(file)
    }

    /// Records an event, and returns whether its server's order is a guess by now. Call this in time order.
    pub(super) fn record(&mut self, event: &TimedEvent) -> bool {
        let (origin, content) = &event.line;
        let step = &content.observations[0];
        let groups = self.latest.entry(step.server.clone()).or_default();
        let latest = groups.entry(content.metadata.group.clone()).or_default();
        let part = (origin.file, event.segment);
        if let Some(earlier) = latest.part.replace(part).filter(|earlier| *earlier != part) {
            let lacks_date = content.metadata.lacks_date || latest.lacks_date;
            let is_interleaved = latest.earlier_parts.contains(&part);
            latest.earlier_parts.insert(earlier);
            latest.is_order_guessed |= lacks_date || is_interleaved || event.time <= latest.time;
            // The lines that are missing from the end of the earlier part may include a recovery.
            latest.is_order_guessed |= latest.precedes_gap;
            let is_near = event.time - latest.time <= MAX_CLOCK_STEP;
            latest.is_new_part_doubtful = [earlier.0 == origin.file || is_near; 2];
        }
        for (nth, value) in [step.state.term, step.state.commit].into_iter().enumerate() {
            let Some(value) = value else { continue };
            // If it goes back between two parts, the clock may have gone back instead.
            let is_doubtful = std::mem::take(&mut latest.is_new_part_doubtful[nth]);
            let previous = latest.progress[nth].replace(value);
            latest.is_order_guessed |= is_doubtful && previous > Some(value);
        }
        (latest.time, latest.lacks_date) = (event.time, content.metadata.lacks_date);
        latest.precedes_gap = event.precedes_gap;
        latest.is_order_guessed |= event.may_be_misplaced;
        latest.is_order_guessed
    }
}
