//! Compares the parts of a trace, which may overlap, be copies of each other or have no certain order.

use std::collections::{BTreeMap, BTreeSet};

use super::order::{MAX_CLOCK_STEP, TimedEvent};
use crate::model::observation::ObservedRole;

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
