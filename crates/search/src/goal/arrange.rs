//! Conditions that need no search because they can be satisfied at any time: by dropping or
//! duplicating messages, setting a timer or pausing a server. They are arranged as soon as the rest
//! of the goal holds.

use cluster::{Cluster, Envelope, NodeState};
use raft::{Micros, ServerId};
use script::{Condition, Conditions, Fact, Field, Number};

use crate::happening::Happening;
use crate::model::extras::fields_in;

/// The maximum number of in-flight messages that are arranged for a goal.
pub(crate) const MAX_ARRANGED_NOTES: usize = 100;

/// The constraint that a condition puts on a number.
#[derive(Clone, Copy)]
struct Demand {
    number: Number,
    negated: bool,
}

impl Demand {
    fn is_met_by(self, actual: u64) -> bool {
        self.number.holds(actual) != self.negated
    }

    /// Returns the condition's constraint on the number of messages, if it has one.
    fn on_notes(&Condition { negated, ref fact }: &Condition) -> Option<Self> {
        match *fact {
            Fact::Notes(_, number) => Some(Self { number, negated }),
            Fact::Note(..) => Some(Self { number: Number::exactly(0), negated: !negated }),
            _ => None,
        }
    }
}

/// Returns the smallest number that is at least `from` and satisfies every constraint.
fn least(demands: &[Demand], from: u64) -> Option<u64> {
    let edges = demands.iter().flat_map(|it| [it.number.value, it.number.value.saturating_add(1)]);
    let fits = |&number: &u64| number >= from && demands.iter().all(|it| it.is_met_by(number));
    edges.chain([from]).filter(fits).min()
}

fn demands(conditions: &Conditions, number_in: impl Fn(&Fact) -> Option<Number>) -> Vec<Demand> {
    let demand =
        |it: &Condition| Some(Demand { number: number_in(&it.fact)?, negated: it.negated });
    conditions.0.iter().filter_map(demand).collect()
}

/// Returns how much time must pass to satisfy the conditions, or `None` if it is already too late.
pub(crate) fn time_to(conditions: &Conditions, now: Micros) -> Option<Micros> {
    let time = |fact: &Fact| if let Fact::Time(number) = fact { Some(*number) } else { None };
    Some(least(&demands(conditions, time), now)? - now)
}

/// Returns whether the condition counts this message.
pub(crate) fn counts(condition: &Condition, note: &Envelope) -> bool {
    let (Fact::Note(filter, _) | Fact::Notes(filter, _)) = &condition.fact else {
        return false;
    };
    filter.fits(note) && Field::are_said_by(fields_in(&condition.fact), &note.message)
}

/// Returns whether the condition requires at least one message.
pub(crate) fn wants_notes(condition: &Condition) -> bool {
    Demand::on_notes(condition).is_some_and(|demand| !demand.is_met_by(0))
}

/// Returns events that may make the conditions hold in this cluster, or `None` if some unmet
/// condition cannot be arranged.
pub(crate) fn arrangement(
    conditions: &Conditions,
    table: &Cluster,
    is_wanted_later: impl Fn(&Envelope) -> bool,
) -> Option<Vec<Happening>> {
    let unmet = || conditions.0.iter().filter(|condition| !condition.holds(table));
    let has_sleepers = conditions.0.iter().any(|condition| sleeper(condition).is_some());
    let can_be_arranged = |condition: &Condition| match condition.fact {
        Fact::Note(..) | Fact::Notes(..) | Fact::Timer(..) => true,
        // These conditions ignore paused servers, so a pause can change them.
        Fact::Leader(_) | Fact::Leaders(_) | Fact::Agreed | Fact::Members(_) => has_sleepers,
        _ => sleeper(condition).is_some(),
    };
    if !unmet().all(can_be_arranged) {
        return None;
    }
    let minds_notes = unmet().any(|condition| Demand::on_notes(condition).is_some());
    let mut happenings =
        if minds_notes { notes(conditions, table, is_wanted_later)? } else { Vec::new() };
    for condition in unmet() {
        if let Fact::Timer(server, _) = condition.fact {
            happenings.push(Happening::SetTimer(server, time_left(conditions, server)?));
        }
    }
    happenings.extend(unmet().filter_map(sleeper).map(Happening::Pause));
    Some(happenings)
}

/// Returns the server that has to be paused to satisfy the condition, if any.
pub(crate) fn sleeper(condition: &Condition) -> Option<ServerId> {
    match (condition.negated, &condition.fact) {
        (false, Fact::State(server, NodeState::Paused))
        | (true, Fact::State(server, NodeState::Up)) => Some(*server),
        _ => None,
    }
}

fn time_left(conditions: &Conditions, server: ServerId) -> Option<Micros> {
    let left = |fact: &Fact| match *fact {
        Fact::Timer(whose, number) if whose == server => Some(number),
        _ => None,
    };
    least(&demands(conditions, left), 0)
}

/// Returns the drops and duplications that leave the required number of each kind of message.
fn notes(
    conditions: &Conditions,
    table: &Cluster,
    is_wanted_later: impl Fn(&Envelope) -> bool,
) -> Option<Vec<Happening>> {
    let mut happenings = Vec::new();
    let needed = times_needed(conditions, table, is_wanted_later)?;
    for (note, times) in table.network().envelopes().iter().zip(needed) {
        let Envelope { from, to, ref message, .. } = **note;
        happenings.extend((times == 0).then(|| Happening::Drop(from, to, message.clone())));
        happenings.extend((1..times).map(|_| Happening::Duplicate(from, to, message.clone())));
    }
    Some(happenings)
}

/// Returns how many copies of each in-flight message should remain.
///
/// The choice is greedy: each round picks the message that helps the most conditions without
/// exceeding any, and prefers an existing message to a duplicate. Messages that a later stage of
/// the goal needs win ties, and are kept unless they would break a condition.
fn times_needed(
    conditions: &Conditions,
    table: &Cluster,
    is_wanted_later: impl Fn(&Envelope) -> bool,
) -> Option<Vec<usize>> {
    let notes = table.network().envelopes();
    let mut times = vec![0; notes.len()];
    let tally = |condition| Some((condition, Demand::on_notes(condition)?, 0));
    let mut tallies: Vec<_> = conditions.0.iter().filter_map(tally).collect();
    for _ in 0..=MAX_ARRANGED_NOTES {
        if tallies.iter().all(|&(_, demand, count)| demand.is_met_by(count)) {
            for (note, times) in notes.iter().zip(&mut times) {
                let mut counting = tallies.iter().filter(|it| counts(it.0, note));
                let has_room = counting.all(|&(_, demand, count)| demand.is_met_by(count + 1));
                if *times == 0 && has_room && is_wanted_later(note) {
                    *times = 1;
                    count_in(&mut tallies, note);
                }
            }
            return Some(times);
        }
        let worth = |nth: usize| {
            let mut helped = 0;
            for &(_, demand, count) in tallies.iter().filter(|it| counts(it.0, &notes[nth])) {
                least(&[demand], count + 1)?;
                helped += usize::from(!demand.is_met_by(count));
            }
            (helped > 0).then_some((helped, times[nth] == 0, is_wanted_later(&notes[nth]), nth))
        };
        let (.., best) = (0..notes.len()).filter_map(worth).max()?;
        times[best] += 1;
        count_in(&mut tallies, &notes[best]);
    }
    None
}

fn count_in(tallies: &mut [(&Condition, Demand, u64)], note: &Envelope) {
    for (condition, _, count) in tallies {
        *count += u64::from(counts(condition, note));
    }
}
