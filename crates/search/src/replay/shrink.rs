//! Shrinks a schedule that the model checker found, by removing events until every remaining one is
//! needed to reach the goal.

use cluster::Violation;

use crate::event::ScheduleEvent;
use crate::goal::SearchGoal;
use crate::model::Model;
use crate::replay::Simulation;

/// The total number of events that may be replayed while shrinking one schedule. Without a limit,
/// the cost would be cubic in the schedule's length.
const MAX_REPLAYED_EVENTS: usize = 300_000;

/// The result of replaying a schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedSchedule {
    /// The events that were applied. The replay skips impossible events, and stops when it reaches
    /// the goal or violates a safety property.
    pub events: Vec<ScheduleEvent>,
    /// The safety violation, if any.
    pub violation: Option<Violation>,
    /// Whether the goal was reached.
    pub is_reached: bool,
}

/// Replays a schedule on a fresh cluster that is set up as the model specifies. Events whose
/// preconditions do not hold are skipped.
///
/// # Panics
/// Panics if the model is invalid.
#[must_use]
pub fn play(model: &Model, goal: &SearchGoal, schedule: &[ScheduleEvent]) -> PlayedSchedule {
    play_from(&Simulation::new(model), goal, schedule)
}

/// Replays a schedule starting from `start`.
pub(crate) fn play_from(
    start: &Simulation,
    goal: &SearchGoal,
    schedule: &[ScheduleEvent],
) -> PlayedSchedule {
    let (simulation, applied) = perform(start, goal, schedule);
    PlayedSchedule {
        events: applied,
        violation: simulation.violation(),
        is_reached: simulation.is_reached(goal),
    }
}

/// Replays a schedule until it reaches the goal or violates a property. Returns the resulting
/// simulation and the events that were applied, leaving out any that were impossible.
pub(crate) fn perform(
    start: &Simulation,
    goal: &SearchGoal,
    schedule: &[ScheduleEvent],
) -> (Simulation, Vec<ScheduleEvent>) {
    let mut simulation = start.clone();
    simulation.record_stages(goal);
    let mut applied = Vec::new();
    for event in schedule {
        if simulation.is_reached(goal) || simulation.violation().is_some() {
            break;
        }
        if simulation.perform(event) {
            applied.push(event.clone());
        }
        simulation.record_stages(goal);
    }
    (simulation, applied)
}

/// A budget for trying out shorter schedules. It allows up to [`MAX_REPLAYED_EVENTS`] events to be
/// replayed in total.
struct ReplayBudget<'a> {
    start: &'a Simulation,
    goal: &'a SearchGoal,
    events_left: usize,
}

impl ReplayBudget<'_> {
    /// Replays a schedule, or returns `None` if the budget is exhausted.
    fn play(&mut self, schedule: &[ScheduleEvent]) -> Option<PlayedSchedule> {
        self.events_left = self.events_left.saturating_sub(schedule.len());
        (self.events_left > 0).then(|| play_from(self.start, self.goal, schedule))
    }
}

/// Returns a subsequence of the schedule that reaches the same goal, and whether each of its events
/// is known to be necessary. Returns `None` if the full schedule does not reach the goal.
pub(crate) fn shrink(
    start: &Simulation,
    goal: &SearchGoal,
    schedule: Vec<ScheduleEvent>,
) -> Option<(Vec<ScheduleEvent>, bool)> {
    let played = play_from(start, goal, &schedule);
    let mut schedule = played.is_reached.then_some(played.events)?;
    let mut budget = ReplayBudget { start, goal, events_left: MAX_REPLAYED_EVENTS };
    loop {
        schedule = remove_unnecessary_events(&mut budget, schedule);
        let needs_every_event = budget.events_left > 0;
        match remove_duplication(&mut budget, &schedule) {
            Some(shorter) => schedule = shorter,
            None => return Some((schedule, needs_every_event)),
        }
    }
}

/// Removes unnecessary events. As in delta debugging, we first try to remove large windows of
/// consecutive events, then smaller and smaller ones.
fn remove_unnecessary_events(
    budget: &mut ReplayBudget<'_>,
    mut schedule: Vec<ScheduleEvent>,
) -> Vec<ScheduleEvent> {
    let mut window = schedule.len() / 2;
    while window > 0 {
        let shorter = remove_windows(budget, &schedule, window);
        let has_shrunk = shorter.is_some();
        schedule = shorter.unwrap_or(schedule);
        // Repeat with single events until none can be removed.
        if !has_shrunk || window > 1 {
            window /= 2;
        }
    }
    schedule
}

/// Tries to remove a pair of events: one that duplicates a message, and a later one that delivers
/// or drops a message. If the goal requires an exact number of messages, neither event can be
/// removed by itself.
fn remove_duplication(
    budget: &mut ReplayBudget<'_>,
    schedule: &[ScheduleEvent],
) -> Option<Vec<ScheduleEvent>> {
    let copies =
        (0..schedule.len()).filter(|&at| matches!(schedule[at], ScheduleEvent::Duplicate(..)));
    let consumes =
        |&at: &usize| matches!(schedule[at], ScheduleEvent::Deliver(..) | ScheduleEvent::Drop(..));
    copies
        .flat_map(|copy| (copy + 1..schedule.len()).filter(consumes).map(move |end| (copy, end)))
        .map(|(copy, end)| {
            [&schedule[..copy], &schedule[copy + 1..end], &schedule[end + 1..]].concat()
        })
        .map_while(|shorter| budget.play(&shorter))
        .find_map(|played| played.is_reached.then_some(played.events))
}

/// Splits the schedule into windows of consecutive events, and tries to remove each window in turn.
/// A window stays out if the schedule still reaches the goal without it. Returns `None` if nothing
/// was removed.
fn remove_windows(
    budget: &mut ReplayBudget<'_>,
    schedule: &[ScheduleEvent],
    window: usize,
) -> Option<Vec<ScheduleEvent>> {
    let mut shortest: Option<Vec<ScheduleEvent>> = None;
    let mut at = 0;
    loop {
        let current = shortest.as_deref().unwrap_or(schedule);
        if at >= current.len() {
            return shortest;
        }
        let end = (at + window).min(current.len());
        let candidate = [&current[..at], &current[end..]].concat();
        let Some(played) = budget.play(&candidate) else { return shortest };
        if played.is_reached {
            shortest = Some(played.events);
        } else {
            at = end;
        }
    }
}
