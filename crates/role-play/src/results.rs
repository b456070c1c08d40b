//! A room's results: the ranking and the most frequently missed questions.

use std::cmp::{Ordering, Reverse};
use std::collections::{BTreeMap, BTreeSet};

use room::{ParticipantId, Ranks, Room, RoomQuestion};

use crate::question::{Decision, Topic};
use crate::round::{RolePlay, Round};

/// The number of answers that is always enough to be ranked by accuracy.
const ENOUGH_ANSWERS: usize = 10;

/// A count of answers and of how many were correct.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// The number of correct answers.
    pub correct: usize,
    /// The number of answers.
    pub answered: usize,
}

impl Tally {
    /// Counts these decisions and how many of them are correct.
    pub fn of<'a>(decisions: impl IntoIterator<Item = &'a Decision>) -> Self {
        let mut tally = Self::default();
        decisions.into_iter().for_each(|decision| tally.add(decision.is_correct()));
        tally
    }

    fn add(&mut self, is_correct: bool) {
        self.answered += 1;
        self.correct += usize::from(is_correct);
    }

    /// Returns the percentage of correct answers, rounded down.
    #[must_use]
    pub fn percent(self) -> usize {
        100 * self.correct / self.answered.max(1)
    }

    /// Returns the number of wrong answers.
    #[must_use]
    pub fn wrong(self) -> usize {
        self.answered - self.correct
    }

    fn compare_accuracy(self, other: Self) -> Ordering {
        let product = |a: usize, b: usize| a as u64 * b as u64;
        product(self.correct, other.answered).cmp(&product(other.correct, self.answered))
    }
}

/// A participant's entry in the ranking.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Standing {
    /// The participant.
    pub player: ParticipantId,
    /// The rank, starting at 1. Participants with the same proportion of correct answers have the
    /// same rank.
    pub rank: usize,
    /// The participant's answers in games, polls and lessons.
    pub tally: Tally,
    /// The number of answers that the participant needed, if they gave fewer. They then rank below
    /// everyone who gave enough.
    pub missed_minimum: Option<usize>,
}

/// Iterates over a round's answers by the participants who are still in the room.
pub fn decisions<'a>(
    room: &'a Room,
    round: &'a Round,
) -> impl Iterator<Item = &'a Decision> + Clone {
    let all = round.groups.iter().flat_map(|group| group.decisions());
    all.filter(|decision| room.participants.contains_key(&decision.player))
}

/// Ranks the participants by their proportion of correct answers. Ranking them by the number of
/// correct answers would be unfair, because some servers get far more questions than others.
/// Participants who have not answered anything are omitted.
///
/// One lucky answer must not win, so there is a minimum number of answers. It is half of the median
/// number, which suits a short quiz too, and at most ten.
#[must_use]
pub fn ranking(room: &Room, play: &RolePlay) -> Vec<Standing> {
    let mut tallies: BTreeMap<ParticipantId, Tally> = BTreeMap::new();
    for (id, it) in &room.participants {
        tallies.insert(*id, Tally { correct: it.correct as usize, answered: it.answered as usize });
    }
    for decision in play.rounds().iter().flat_map(|round| decisions(room, round)) {
        tallies.entry(decision.player).and_modify(|tally| tally.add(decision.is_correct()));
    }
    let mut tallies: Vec<_> = tallies.into_iter().filter(|(_, it)| it.answered > 0).collect();
    let mut counts: Vec<usize> = tallies.iter().map(|(_, it)| it.answered).collect();
    counts.sort_unstable();
    let median = counts.get(counts.len() / 2).copied().unwrap_or(0);
    let minimum = median.div_ceil(2).min(ENOUGH_ANSWERS);
    let is_short = |tally: Tally| tally.answered < minimum;
    let best_first = |one: Tally, other: Tally| {
        is_short(one).cmp(&is_short(other)).then(other.compare_accuracy(one))
    };
    tallies.sort_by(|(_, one), (_, other)| best_first(*one, *other));
    let standing = |&(player, tally): &(ParticipantId, Tally)| {
        let ahead = tallies.partition_point(|(_, other)| best_first(*other, tally).is_lt());
        let missed_minimum = is_short(tally).then_some(minimum);
        Standing { player, rank: ahead + 1, tally, missed_minimum }
    };
    tallies.iter().map(standing).collect()
}

/// Returns the [`ranking`] in the form that a room carries to the phones.
#[must_use]
pub fn ranks(room: &Room, play: &RolePlay) -> Ranks {
    let ranks: Vec<_> =
        ranking(room, play).iter().map(|standing| (standing.player, standing.rank)).collect();
    Ranks { count: ranks.len(), ranks }
}

/// What a question tests.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Subject {
    /// A rule of Raft, which many questions apply to different states.
    Rule(Topic),
    /// A question from a lesson or the exam.
    Poll {
        /// The question's id.
        question: RoomQuestion,
        /// The correct choices.
        correct: BTreeSet<u8>,
    },
}

impl Decision {
    /// Returns this answer as an item for [`most_missed`].
    #[must_use]
    pub fn graded(&self) -> (Subject, Tally) {
        (Subject::Rule(self.question.topic), Tally::of([self]))
    }
}

/// Adds up the answers by subject, and returns each subject that has a wrong answer, starting with
/// the most frequently missed.
pub fn most_missed(answers: impl Iterator<Item = (Subject, Tally)>) -> Vec<(Subject, Tally)> {
    let mut totals: Vec<(Subject, Tally)> = Vec::new();
    for (subject, tally) in answers {
        if let Some((_, total)) = totals.iter_mut().find(|(other, _)| *other == subject) {
            total.correct += tally.correct;
            total.answered += tally.answered;
        } else {
            totals.push((subject, tally));
        }
    }
    totals.retain(|(_, tally)| tally.wrong() > 0);
    totals.sort_by_key(|(_, tally)| (Reverse(tally.wrong()), tally.correct));
    totals
}
