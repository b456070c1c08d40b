//! The reader's quiz score. In the quiz, the reader acts as a server, which is called a *seat*. A
//! *turn* is the set of questions about one input to that server.

use std::collections::BTreeMap;

use raft::ServerId;

use super::turn::Turn;

/// The number of questions answered, and the number answered correctly.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Points {
    /// The number of correct answers.
    pub correct: usize,
    /// The total number of answers.
    pub asked: usize,
}

/// The maximum number of turns that a [`Score`] remembers. It remembers them so that no turn is
/// scored twice, and forgets the oldest first.
pub const MAX_SCORED_TURNS: usize = 1_000;

/// The points for each seat. A turn counts only once, even if the reader rewinds and answers again.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Score {
    points: BTreeMap<ServerId, Points>,
    /// The fingerprints of the scored turns, oldest first.
    counted: Vec<u64>,
}

impl Score {
    /// Restores a stored score from its points and the fingerprints of its turns.
    #[must_use]
    pub fn from_stored(points: BTreeMap<ServerId, Points>, counted: Vec<u64>) -> Self {
        Self { points, counted }
    }

    /// Returns the points for each seat.
    #[must_use]
    pub fn points(&self) -> &BTreeMap<ServerId, Points> {
        &self.points
    }

    /// Returns the fingerprints of the scored turns, at most [`MAX_SCORED_TURNS`] of them.
    #[must_use]
    pub fn counted(&self) -> &[u64] {
        &self.counted
    }

    /// Adds the results of [`Turn::grade`] to the score, unless that turn has already been scored.
    pub fn count(&mut self, turn: &Turn, grades: &[bool]) {
        let fingerprint = turn.fingerprint();
        if self.counted.contains(&fingerprint) {
            return;
        }
        let excess = (self.counted.len() + 1).saturating_sub(MAX_SCORED_TURNS);
        self.counted.drain(..excess);
        self.counted.push(fingerprint);
        let points = self.points.entry(turn.server()).or_default();
        points.asked += grades.len();
        points.correct += grades.iter().filter(|&&is_correct| is_correct).count();
    }

    /// Returns the points for one seat.
    #[must_use]
    pub fn of(&self, server: ServerId) -> Points {
        self.points.get(&server).copied().unwrap_or_default()
    }

    /// Returns the total points for all seats.
    #[must_use]
    pub fn total(&self) -> Points {
        self.points.values().fold(Points::default(), |sum, points| Points {
            correct: sum.correct + points.correct,
            asked: sum.asked + points.asked,
        })
    }
}
