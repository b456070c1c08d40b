//! The votes on a question, and the rule that scores them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::member::ParticipantId;
use super::participant::Participant;
use super::question::Poll;

/// One vote of each participant.
pub type Votes<'a> = BTreeMap<ParticipantId, &'a BTreeSet<u8>>;

/// A room time, and the number of a log entry, which breaks ties.
pub(crate) type Moment = (u64, u64);

/// A question, when its answer was shown, and every vote on it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AskedQuestion {
    /// The latest poll on the question. It has no choices if the room has only seen the answer.
    pub poll: Poll,
    /// The correct choices, once they have been revealed.
    #[serde(rename = "right")]
    pub correct: Option<BTreeSet<u8>>,
    /// The moments at which the answer appeared on the presenter's screen or disappeared, in order.
    pub(crate) shown: Vec<(Moment, bool)>,
    /// Each participant's votes, in order.
    pub(crate) votes: BTreeMap<ParticipantId, Vec<Vote>>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Vote {
    pub(crate) chosen: BTreeSet<u8>,
    pub(crate) tapped: Moment,
    pub(crate) received_ms: u64,
    /// Whether the vote is correct, if an earlier release has scored it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) settled: Option<bool>,
}

/// A vote and its score.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GradedVote<'a> {
    /// The selected choices.
    pub chosen: &'a BTreeSet<u8>,
    /// Whether the vote is correct, or `None` if it is not scored.
    pub is_correct: Option<bool>,
    /// Whether the vote is scored although it reached the host after the answer was shown. Only the
    /// participant's device vouches for its time.
    pub is_late: bool,
}

impl AskedQuestion {
    pub(crate) fn new(poll: Poll) -> Self {
        Self { poll, correct: None, shown: Vec::new(), votes: BTreeMap::new() }
    }

    /// Returns the votes of a participant, in order.
    ///
    /// Their last vote before the answer was first shown with them in the room is scored, and no other.
    pub(crate) fn grade(&self, id: ParticipantId, voter: &Participant) -> Vec<GradedVote<'_>> {
        let votes = self.votes.get(&id).map_or(&[][..], Vec::as_slice);
        let deadline = self.first_shown(voter).filter(|_| !self.is_settled(id)).unwrap_or_default();
        let scored = votes.iter().rposition(|vote| vote.tapped < deadline);
        let mut graded = Vec::new();
        for (nth, Vote { chosen, tapped, received_ms, settled }) in votes.iter().enumerate() {
            let correct = self.correct.as_ref().filter(|_| scored == Some(nth));
            let is_correct =
                settled.or(correct.map(|correct| self.poll.is_correct(chosen, correct)));
            let is_late = correct.is_some() && (*received_ms, tapped.1) > deadline;
            graded.push(GradedVote { chosen, is_correct, is_late });
        }
        graded
    }

    /// Returns whether an earlier release has scored a participant's vote.
    fn is_settled(&self, id: ParticipantId) -> bool {
        self.votes.get(&id).is_some_and(|votes| votes.iter().any(|vote| vote.settled.is_some()))
    }

    /// Returns when the answer was first shown to a participant, on the presenter's screen or on their own.
    pub(crate) fn first_shown(&self, participant: &Participant) -> Option<Moment> {
        let joined = (participant.joined_ms, 0);
        // Until the host hears that an answer has left the screen, it shows it to those who join.
        let heard = self.shown.iter().rfind(|((_, entry), _)| *entry < participant.joined_entry);
        let (before, after) = self.shown.split_at(self.changes_until(joined));
        let next = after.iter().find(|(_, is_shown)| *is_shown).map(|(moment, _)| *moment);
        let is_shown = [before.last(), heard].into_iter().flatten().any(|(_, is_shown)| *is_shown);
        if is_shown { Some(joined) } else { next }
    }

    fn changes_until(&self, moment: Moment) -> usize {
        self.shown.partition_point(|(other, _)| *other <= moment)
    }

    /// Returns whether the presenter's screen shows the answer.
    #[must_use]
    pub fn is_shown(&self) -> bool {
        matches!(self.shown.last(), Some((_, true)))
    }

    pub(crate) fn set_shown(&mut self, moment: Moment, is_shown: bool) {
        self.shown.insert(self.changes_until(moment), (moment, is_shown));
    }

    /// Adds a vote, unless it repeats an earlier one. Returns whether it did.
    pub(crate) fn add(&mut self, id: ParticipantId, mut vote: Vote) -> bool {
        let votes = self.votes.entry(id).or_default();
        // A page that has been reloaded sends again what it had not seen acknowledged.
        let is_resent = |old: &Vote| (old.tapped.0, &old.chosen) == (vote.tapped.0, &vote.chosen);
        let last = votes.last();
        if last.is_some_and(|last| {
            last.chosen == vote.chosen
                || (vote.tapped.0 < last.tapped.0 && votes.iter().any(is_resent))
        }) {
            return false;
        }
        vote.tapped.0 = vote.tapped.0.max(last.map_or(0, |last| last.tapped.0));
        votes.push(vote);
        true
    }

    /// Returns a participant's latest vote.
    #[must_use]
    pub fn latest_vote(&self, id: ParticipantId) -> Option<&BTreeSet<u8>> {
        Some(&self.votes.get(&id)?.last()?.chosen)
    }

    /// Iterates over the participants who have voted.
    pub fn voters(&self) -> impl Iterator<Item = ParticipantId> {
        self.votes.keys().copied()
    }
}
