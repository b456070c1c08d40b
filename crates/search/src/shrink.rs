//! From a schedule that reaches a goal to one in which every event is needed.

use cluster::Violation;

use super::goal::SearchGoal;
use super::happening::Happening;
use super::model::Model;
use super::stage::ScheduleStage;

/// What came of playing a schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedSchedule {
    /// What could happen of it, up to where the goal was reached or a property fell.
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

/// A part of the schedule that reaches the same goal, and no longer does if any one event is
/// left out; `None` if the whole doesn't reach it. Longer parts are tried first, as in delta debugging.
pub(super) fn shrink(
    start: &ScheduleStage,
    goal: &SearchGoal,
    schedule: Vec<Happening>,
) -> Option<Vec<Happening>> {
    let played = play_from(start, goal, &schedule);
    let mut schedule = played.is_reached.then_some(played.happened)?;
    let mut part = schedule.len() / 2;
    while part > 0 {
        let shorter = without_parts(start, goal, &schedule, part);
        let has_shrunk = shorter.is_some();
        schedule = shorter.unwrap_or(schedule);
        // Single events are tried until none can go.
        if !has_shrunk || part > 1 {
            part /= 2;
        }
    }
    match without_copy(start, goal, &schedule) {
        Some(shorter) => shrink(start, goal, shorter),
        None => Some(schedule),
    }
}

/// Leaves out a copy of a note together with a later delivery or loss: neither can go alone where notes
/// are counted.
fn without_copy(
    start: &ScheduleStage,
    goal: &SearchGoal,
    schedule: &[Happening],
) -> Option<Vec<Happening>> {
    let copies = (0..schedule.len()).filter(|&at| matches!(schedule[at], Happening::Duplicate(..)));
    let takes = |&at: &usize| matches!(schedule[at], Happening::Deliver(..) | Happening::Drop(..));
    copies
        .flat_map(|copy| (copy + 1..schedule.len()).filter(takes).map(move |end| (copy, end)))
        .map(|(copy, end)| {
            [&schedule[..copy], &schedule[copy + 1..end], &schedule[end + 1..]].concat()
        })
        .find(|shorter| play_from(start, goal, shorter).is_reached)
}

/// Leaves out one part after the other, wherever the goal is reached all the same.
fn without_parts(
    start: &ScheduleStage,
    goal: &SearchGoal,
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
        let played = play_from(start, goal, &candidate);
        if played.is_reached {
            shortest = Some(played.happened);
        } else {
            at = end;
        }
    }
}
