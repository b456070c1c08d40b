//! Satisfies the goal conditions that do not need a search. Some conditions can be met at any time,
//! simply by dropping or duplicating messages, setting a timer or pausing a server. We call this
//! *arranging* a condition, and we do it as soon as the goal's other conditions hold.

use cluster::{Cluster, Envelope, NodeState};
use raft::{Micros, ServerId};
use script::{Condition, Conditions, Fact, Field, Number};

use crate::event::ScheduleEvent;
use crate::model::extras::fields_in;

/// The maximum number of messages that we put in flight to satisfy a goal.
pub(crate) const MAX_ARRANGED_MESSAGES: usize = 100;

/// The constraint that a condition puts on a number.
#[derive(Clone, Copy)]
struct Constraint {
    number: Number,
    negated: bool,
}

impl Constraint {
    fn is_met_by(self, actual: u64) -> bool {
        self.number.holds(actual) != self.negated
    }

    /// Returns the condition's constraint on the number of messages, if it has one.
    fn on_messages(&Condition { negated, ref fact }: &Condition) -> Option<Self> {
        match *fact {
            Fact::MessageCount(_, number) => Some(Self { number, negated }),
            Fact::Message(..) => Some(Self { number: Number::exactly(0), negated: !negated }),
            _ => None,
        }
    }
}

/// Returns the smallest number that is at least `from` and satisfies every constraint.
fn smallest_satisfying(constraints: &[Constraint], from: u64) -> Option<u64> {
    let boundaries =
        constraints.iter().flat_map(|it| [it.number.value, it.number.value.saturating_add(1)]);
    let is_solution =
        |&number: &u64| number >= from && constraints.iter().all(|it| it.is_met_by(number));
    boundaries.chain([from]).filter(is_solution).min()
}

fn constraints(
    conditions: &Conditions,
    extract_number: impl Fn(&Fact) -> Option<Number>,
) -> Vec<Constraint> {
    let constraint = |it: &Condition| {
        Some(Constraint { number: extract_number(&it.fact)?, negated: it.negated })
    };
    conditions.0.iter().filter_map(constraint).collect()
}

/// Returns how much time must pass to satisfy the conditions, or `None` if it is already too late.
pub(crate) fn time_until_satisfied(conditions: &Conditions, now: Micros) -> Option<Micros> {
    let time = |fact: &Fact| if let Fact::Time(number) = fact { Some(*number) } else { None };
    Some(smallest_satisfying(&constraints(conditions, time), now)? - now)
}

/// Returns whether the condition is about messages and this message matches it.
pub(crate) fn counts_message(condition: &Condition, envelope: &Envelope) -> bool {
    let (Fact::Message(filter, _) | Fact::MessageCount(filter, _)) = &condition.fact else {
        return false;
    };
    filter.matches(envelope) && Field::all_match(fields_in(&condition.fact), &envelope.message)
}

/// Returns whether the condition requires at least one message.
pub(crate) fn needs_messages(condition: &Condition) -> bool {
    Constraint::on_messages(condition).is_some_and(|constraint| !constraint.is_met_by(0))
}

/// Returns events that may make the conditions hold in this cluster, or `None` if some unmet
/// condition cannot be arranged.
pub(crate) fn arrangement(
    conditions: &Conditions,
    cluster: &Cluster,
    is_needed_later: impl Fn(&Envelope) -> bool,
) -> Option<Vec<ScheduleEvent>> {
    let unmet = || conditions.0.iter().filter(|condition| !condition.holds(cluster));
    let pauses_servers = conditions.0.iter().any(|condition| server_to_pause(condition).is_some());
    let can_be_arranged = |condition: &Condition| match condition.fact {
        Fact::Message(..) | Fact::MessageCount(..) | Fact::Timer(..) => true,
        // These conditions ignore paused servers, so pausing a server can make them hold.
        Fact::Leader(_) | Fact::Leaders(_) | Fact::Agreed | Fact::Members(_) => pauses_servers,
        _ => server_to_pause(condition).is_some(),
    };
    if !unmet().all(can_be_arranged) {
        return None;
    }
    let counts_messages = unmet().any(|condition| Constraint::on_messages(condition).is_some());
    let mut events = if counts_messages {
        arrange_messages(conditions, cluster, is_needed_later)?
    } else {
        Vec::new()
    };
    for condition in unmet() {
        if let Fact::Timer(server, _) = condition.fact {
            events.push(ScheduleEvent::SetTimer(
                server,
                required_timer_duration(conditions, server)?,
            ));
        }
    }
    events.extend(unmet().filter_map(server_to_pause).map(ScheduleEvent::Pause));
    Some(events)
}

/// Returns the server that has to be paused to satisfy the condition, if any.
pub(crate) fn server_to_pause(condition: &Condition) -> Option<ServerId> {
    match (condition.negated, &condition.fact) {
        (false, Fact::State(server, NodeState::Paused))
        | (true, Fact::State(server, NodeState::Up)) => Some(*server),
        _ => None,
    }
}

fn required_timer_duration(conditions: &Conditions, server: ServerId) -> Option<Micros> {
    let timer_number = |fact: &Fact| match *fact {
        Fact::Timer(owner, number) if owner == server => Some(number),
        _ => None,
    };
    smallest_satisfying(&constraints(conditions, timer_number), 0)
}

/// Returns the drops and duplications that leave the required number of each kind of message.
fn arrange_messages(
    conditions: &Conditions,
    cluster: &Cluster,
    is_needed_later: impl Fn(&Envelope) -> bool,
) -> Option<Vec<ScheduleEvent>> {
    let mut events = Vec::new();
    let needed = copies_needed(conditions, cluster, is_needed_later)?;
    for (envelope, copies) in cluster.network().envelopes().iter().zip(needed) {
        let Envelope { from, to, ref message, .. } = **envelope;
        events.extend((copies == 0).then(|| ScheduleEvent::Drop(from, to, message.clone())));
        events.extend((1..copies).map(|_| ScheduleEvent::Duplicate(from, to, message.clone())));
    }
    Some(events)
}

/// Returns how many copies of each in-flight message should remain.
///
/// The choice is greedy. In each round, we add the message that counts toward the most unmet
/// conditions without exceeding any upper bound. To break a tie, we prefer an existing message to a
/// duplicate. If there is still a tie, we prefer a message that is needed by a later stage of the
/// goal (after `then`). At the end, we also keep every other message that a later stage needs,
/// unless keeping it would break a condition.
fn copies_needed(
    conditions: &Conditions,
    cluster: &Cluster,
    is_needed_later: impl Fn(&Envelope) -> bool,
) -> Option<Vec<usize>> {
    let envelopes = cluster.network().envelopes();
    let mut copies = vec![0; envelopes.len()];
    let tally = |condition| Some((condition, Constraint::on_messages(condition)?, 0));
    let mut tallies: Vec<_> = conditions.0.iter().filter_map(tally).collect();
    for _ in 0..=MAX_ARRANGED_MESSAGES {
        if tallies.iter().all(|&(_, constraint, count)| constraint.is_met_by(count)) {
            for (envelope, copies) in envelopes.iter().zip(&mut copies) {
                let mut matching = tallies.iter().filter(|it| counts_message(it.0, envelope));
                let is_within_limits =
                    matching.all(|&(_, constraint, count)| constraint.is_met_by(count + 1));
                if *copies == 0 && is_within_limits && is_needed_later(envelope) {
                    *copies = 1;
                    add_to_tallies(&mut tallies, envelope);
                }
            }
            return Some(copies);
        }
        let score = |nth: usize| {
            let mut unmet_matches = 0;
            for &(_, constraint, count) in
                tallies.iter().filter(|it| counts_message(it.0, &envelopes[nth]))
            {
                smallest_satisfying(&[constraint], count + 1)?;
                unmet_matches += usize::from(!constraint.is_met_by(count));
            }
            (unmet_matches > 0).then_some((
                unmet_matches,
                copies[nth] == 0,
                is_needed_later(&envelopes[nth]),
                nth,
            ))
        };
        let (.., best) = (0..envelopes.len()).filter_map(score).max()?;
        copies[best] += 1;
        add_to_tallies(&mut tallies, &envelopes[best]);
    }
    None
}

fn add_to_tallies(tallies: &mut [(&Condition, Constraint, u64)], envelope: &Envelope) {
    for (condition, _, count) in tallies {
        *count += u64::from(counts_message(condition, envelope));
    }
}
