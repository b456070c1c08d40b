//! From a schedule that reaches a goal to one in which every event is needed.

use cluster::Violation;

use super::goal::SearchGoal;
use super::happening::Happening;
use super::model::Model;
use super::stage::ScheduleStage;

/// How many events are played to shrink one schedule, whose cost grows with the cube of its length.
const MAX_TRIED_EVENTS: usize = 300_000;

/// The result of playing a schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedSchedule {
    /// The happenings that were possible, up to where the goal was reached or a property was violated.
    pub happened: Vec<Happening>,
    /// The property that fell.
    pub violation: Option<Violation>,
    /// Whether the goal was reached.
    pub is_reached: bool,
}

/// Plays a schedule on a fresh cluster of the model. What can't happen, because something before
/// it is missing, is left out.
///
/// # Panics
/// If the model is not valid.
#[must_use]
pub fn play(model: &Model, goal: &SearchGoal, schedule: &[Happening]) -> PlayedSchedule {
    play_from(&ScheduleStage::new(model), goal, schedule)
}

/// Plays a schedule from this stage on.
pub(super) fn play_from(
    start: &ScheduleStage,
    goal: &SearchGoal,
    schedule: &[Happening],
) -> PlayedSchedule {
    let (stage, happened) = perform(start, goal, schedule);
    PlayedSchedule { happened, violation: stage.violation(), is_reached: stage.is_reached(goal) }
}

pub(super) fn perform(
    start: &ScheduleStage,
    goal: &SearchGoal,
    schedule: &[Happening],
) -> (ScheduleStage, Vec<Happening>) {
    let mut stage = start.clone();
    stage.look(goal);
    let mut happened = Vec::new();
    for happening in schedule {
        if stage.is_reached(goal) || stage.violation().is_some() {
            break;
        }
        if stage.perform(happening) {
            happened.push(happening.clone());
        }
        stage.look(goal);
    }
    (stage, happened)
}

/// Tries shorter schedules, up to [`MAX_TRIED_EVENTS`].
struct Trials<'a> {
    start: &'a ScheduleStage,
    goal: &'a SearchGoal,
    events_left: usize,
}

impl Trials<'_> {
    /// `None` once enough has been tried.
    fn play(&mut self, schedule: &[Happening]) -> Option<PlayedSchedule> {
        self.events_left = self.events_left.saturating_sub(schedule.len());
        (self.events_left > 0).then(|| play_from(self.start, self.goal, schedule))
    }
}

/// A part of the schedule that reaches the same goal, and whether it is known to need each of its
/// events; `None` if the whole doesn't reach it.
pub(super) fn shrink(
    start: &ScheduleStage,
    goal: &SearchGoal,
    schedule: Vec<Happening>,
) -> Option<(Vec<Happening>, bool)> {
    let played = play_from(start, goal, &schedule);
    let mut schedule = played.is_reached.then_some(played.happened)?;
    let mut trials = Trials { start, goal, events_left: MAX_TRIED_EVENTS };
    loop {
        schedule = without_needless(&mut trials, schedule);
        let needs_every_event = trials.events_left > 0;
        match without_copy(&mut trials, &schedule) {
            Some(shorter) => schedule = shorter,
            None => return Some((schedule, needs_every_event)),
        }
    }
}

/// Longer parts are tried first, as in delta debugging.
fn without_needless(trials: &mut Trials<'_>, mut schedule: Vec<Happening>) -> Vec<Happening> {
    let mut part = schedule.len() / 2;
    while part > 0 {
        let shorter = without_parts(trials, &schedule, part);
        let has_shrunk = shorter.is_some();
        schedule = shorter.unwrap_or(schedule);
        // Single events are tried until none can go.
        if !has_shrunk || part > 1 {
            part /= 2;
        }
    }
    schedule
}

/// Leaves out a copy of a note together with a later delivery or loss: neither can go alone where notes
/// are counted.
fn without_copy(trials: &mut Trials<'_>, schedule: &[Happening]) -> Option<Vec<Happening>> {
    let copies = (0..schedule.len()).filter(|&at| matches!(schedule[at], Happening::Duplicate(..)));
    let takes = |&at: &usize| matches!(schedule[at], Happening::Deliver(..) | Happening::Drop(..));
    copies
        .flat_map(|copy| (copy + 1..schedule.len()).filter(takes).map(move |end| (copy, end)))
        .map(|(copy, end)| {
            [&schedule[..copy], &schedule[copy + 1..end], &schedule[end + 1..]].concat()
        })
        .map_while(|shorter| trials.play(&shorter))
        .find_map(|played| played.is_reached.then_some(played.happened))
}

/// Leaves out one part after the other, wherever the goal is reached all the same.
fn without_parts(
    trials: &mut Trials<'_>,
    schedule: &[Happening],
    part: usize,
) -> Option<Vec<Happening>> {
    let mut shortest: Option<Vec<Happening>> = None;
    let mut at = 0;
    loop {
        let present = shortest.as_deref().unwrap_or(schedule);
        if at >= present.len() {
            return shortest;
        }
        let end = (at + part).min(present.len());
        let candidate = [&present[..at], &present[end..]].concat();
        let Some(played) = trials.play(&candidate) else { return shortest };
        if played.is_reached {
            shortest = Some(played.happened);
        } else {
            at = end;
        }
    }
}
