//! Follows one server's time through a trace, whose lines are not sorted.
//!
//! If that time goes back, the clock was set back, or parts of the log were joined in the wrong order.
//! Either way each part is an excerpt of its own, except where two parts cover the same time.

use std::collections::BTreeSet;

use super::leftovers::is_boot;
use crate::format::LineMetadata;
use crate::input::time::DAY;
use crate::model::observation::{Observation, ObservedEvent};

/// The largest share of a process's time by which two of its starts can differ in duration.
const STARTUP_SHARE: f64 = 0.05;

/// The number of a server's lines with one time among which a repetition is noticed.
const MAX_SIMULTANEOUS_LINES: usize = 10_000;

/// What a line's time shows about its place among its server's lines.
#[derive(Clone, Copy, Default)]
pub(super) struct Place {
    /// Whether the line may not follow the previous one.
    pub(super) begins_part: bool,
    /// Whether an earlier line has a later time.
    pub(super) is_behind: bool,
    /// Whether its time lies within the span of the earlier parts.
    pub(super) overlaps: bool,
    /// Whether an earlier line has the same text and the same time.
    pub(super) is_repeated: bool,
    /// Whether it is among repeated lines that include the latest original one, as an overlap does.
    pub(super) may_be_copy: bool,
}

/// The times of one server's lines.
pub(super) struct ServerClock {
    earliest: f64,
    /// The earliest time before the time last went back.
    earlier_parts_start: f64,
    previous: f64,
    latest: f64,
    place: Place,
    term: Option<u64>,
    /// The digests of the lines at the previous time.
    simultaneous: BTreeSet<u64>,
    /// The digest of the latest line that is no repetition.
    last_original: u64,
    /// Whether the first line is a restart, and its time has no date.
    may_count_from_start: bool,
    /// The time of the first line that is not a restart.
    first_step: Option<f64>,
    net_advances: i64,
}

impl ServerClock {
    pub(super) fn starting_at(time: f64, may_count_from_start: bool) -> Self {
        Self {
            earliest: time,
            earlier_parts_start: time,
            previous: time,
            latest: time,
            place: Place::default(),
            term: None,
            simultaneous: BTreeSet::new(),
            last_original: 0,
            may_count_from_start,
            first_step: None,
            net_advances: 0,
        }
    }

    /// Returns how much more often the time has advanced than gone back.
    pub(super) fn net_advances(&self) -> i64 {
        self.net_advances
    }

    /// Returns whether a restart at this time shows a clock that counts from the start of the process.
    fn starts_again_at(&self, time: f64) -> bool {
        let is_near_start =
            (time - self.earliest).abs() <= (self.latest - self.earliest) * STARTUP_SHARE;
        let precedes_steps = time < self.previous && Some(time) <= self.first_step;
        self.may_count_from_start && precedes_steps && is_near_start
    }

    /// Records the time of a step, which shows `term`.
    pub(super) fn record(
        &mut self,
        time: f64,
        step: &Observation,
        term: Option<u64>,
        line: &LineMetadata,
    ) -> Place {
        let has_lower_term = term.is_some() && term < self.term;
        self.term = term.or(self.term);
        if time != self.previous || self.simultaneous.len() == MAX_SIMULTANEOUS_LINES {
            self.simultaneous.clear();
        }
        let is_repeated = !self.simultaneous.insert(line.digest);
        if !is_repeated {
            self.last_original = line.digest;
        }
        if step.event != ObservedEvent::Restarted {
            self.first_step.get_or_insert(time);
        } else if self.starts_again_at(time) && !has_lower_term && !is_boot(step) {
            (self.earliest, self.previous, self.latest) = (time, time, time);
            self.place = Place::default();
            return self.place;
        }
        // Without a date, what looks like the next day may be an earlier one.
        let is_new_day = line.lacks_day && (time / DAY).floor() > (self.previous / DAY).floor();
        let has_gone_back = time < self.previous || is_new_day && has_lower_term;
        if time < self.previous {
            (self.earlier_parts_start, self.earliest) = (self.earliest, self.earliest.min(time));
        }
        let is_behind = time < self.latest || time == self.latest && self.place.is_behind;
        self.place = Place {
            begins_part: has_gone_back || self.place.is_behind && !is_behind,
            is_behind,
            is_repeated,
            may_be_copy: is_repeated
                && (line.digest == self.last_original || self.place.may_be_copy),
            overlaps: is_behind && time >= self.earlier_parts_start,
        };
        self.net_advances += i64::from(time > self.previous) - i64::from(time < self.previous);
        (self.previous, self.latest) = (time, self.latest.max(time));
        self.place
    }
}
