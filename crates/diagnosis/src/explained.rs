//! Remembers which rejections the running clock has stopped for, so that it stops for each only
//! once.

use std::mem::{Discriminant, discriminant};

use raft::{Index, Reason, ServerId};

use crate::outcome::{Outcome, OutcomeKind, message_of};
use crate::report::Report;
use crate::turning_point::TurningPoint;

/// The subject of a rejection, without the details that change from one repetition to the next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Topic {
    Request(ServerId, Discriminant<Reason>),
    Defeat(ServerId),
    Duplicate(Index),
}

/// The rejections that have been explained while the clock runs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Explained(Vec<Topic>);

impl Explained {
    /// Returns whether a report only repeats rejections that have been explained.
    #[must_use]
    pub fn covers(&self, report: &Report) -> bool {
        topics(report).all(|topic| topic.is_some_and(|it| self.0.contains(&it)))
    }

    /// Returns whether a report is the first to say that a candidate is denied a vote because of its
    /// log (§5.4.1). That no longer matters once the election has a winner, or if the cluster is stuck.
    #[must_use]
    pub fn is_first_denial(&self, report: &Report) -> bool {
        let denials = report.outcomes.iter().filter(|outcome| outcome.denies_vote_for_log());
        let term = message_of(&report.step).map(|envelope| envelope.message.term());
        denials.filter_map(topic_of).any(|topic| !self.0.contains(&topic))
            && report.after.leaders().all(|leader| Some(leader.current_term()) < term)
            && !report.is_distraction()
    }

    /// Records that a report is shown. After an election, every rejection is news again.
    pub fn add(&mut self, report: &Report) {
        if report.turning_points.iter().any(|it| matches!(it, TurningPoint::Elected(..))) {
            self.0.clear();
        }
        for topic in topics(report).flatten() {
            if !self.0.contains(&topic) {
                self.0.push(topic);
            }
        }
    }
}

/// Returns the topic of each sentence of a report, or `None` for one that is not about a rejection.
fn topics(report: &Report) -> impl Iterator<Item = Option<Topic>> {
    let of_point = |point: &TurningPoint| match *point {
        TurningPoint::Defeated(id, _) => Some(Topic::Defeat(id)),
        _ => None,
    };
    report.turning_points.iter().map(of_point).chain(report.outcomes.iter().map(topic_of))
}

fn topic_of(outcome: &Outcome) -> Option<Topic> {
    let (callers, reason) = match outcome.kind {
        OutcomeKind::Rejected(reason) => (outcome.senders, reason),
        OutcomeKind::Denied(reason) => (outcome.receivers, reason?),
        OutcomeKind::SkippedDuplicate(index) => return index.map(Topic::Duplicate),
        _ => return None,
    };
    Some(Topic::Request(callers.iter().next()?, discriminant(&reason)))
}
