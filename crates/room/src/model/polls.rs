//! A room's current poll, and the participants' scores.

use std::collections::BTreeSet;

use super::member::ParticipantId;
use super::participant::Participant;
use super::question::RoomQuestion;
use super::state::Room;
use super::votes::{AskedQuestion, GradedVote, Votes};

impl Room {
    /// Returns the question of the current poll.
    #[must_use]
    pub fn asked(&self) -> Option<&AskedQuestion> {
        self.journal.asked(&self.poll.as_ref()?.question)
    }

    /// Returns the number of the current exam question, if the poll is about one.
    #[must_use]
    pub fn exam_number(&self) -> Option<u64> {
        match self.poll.as_ref()?.question {
            RoomQuestion::Exam(number) => Some(number),
            RoomQuestion::Page(_) | RoomQuestion::Reply(_) => None,
        }
    }

    /// Returns whether the presenter's screen shows the answer to the current poll.
    #[must_use]
    pub fn is_revealed(&self) -> bool {
        self.asked().is_some_and(AskedQuestion::is_shown)
    }

    /// Returns the correct choices of the current poll while they are shown.
    #[must_use]
    pub fn correct(&self) -> Option<&BTreeSet<u8>> {
        self.asked().filter(|asked| asked.is_shown())?.correct.as_ref()
    }

    /// Returns whether a vote in the current poll is correct, while the answer is shown.
    #[must_use]
    pub fn is_correct(&self, chosen: &BTreeSet<u8>) -> Option<bool> {
        Some(self.poll.as_ref()?.is_correct(chosen, self.correct()?))
    }

    /// Returns each participant's latest vote in the current poll.
    #[must_use]
    pub fn votes(&self) -> Votes<'_> {
        let Some(asked) = self.asked() else { return Votes::new() };
        asked.voters().filter_map(|id| Some((id, asked.latest_vote(id)?))).collect()
    }

    /// Returns the scored votes in the current poll.
    #[must_use]
    pub fn scored_votes(&self) -> Votes<'_> {
        let Some(asked) = self.asked() else { return Votes::new() };
        let scored =
            |id| self.graded_votes(asked, id).into_iter().find(|vote| vote.is_correct.is_some());
        asked.voters().filter_map(|id| Some((id, scored(id)?.chosen))).collect()
    }

    /// Returns whether an answer has been shown with a participant in the room.
    #[must_use]
    pub fn has_seen_answer(&self, asked: &AskedQuestion, id: ParticipantId) -> bool {
        let was_shown = |participant: &Participant| asked.first_shown(participant).is_some();
        self.participants.get(&id).is_some_and(was_shown)
    }

    /// Returns a participant's votes on a question, in order, with their scores.
    #[must_use]
    pub fn graded_votes<'a>(
        &self,
        asked: &'a AskedQuestion,
        id: ParticipantId,
    ) -> Vec<GradedVote<'a>> {
        self.participants.get(&id).map_or_default(|participant| asked.grade(id, participant))
    }

    /// Changes the record of a question, and updates the totals of `voter`, or else of everyone who has voted.
    pub(super) fn rescore(
        &mut self,
        question: &RoomQuestion,
        voter: Option<ParticipantId>,
        change: impl FnOnce(&mut AskedQuestion),
    ) {
        let asked = self.journal.asked_mut(question);
        let voters: Vec<_> = voter.map_or_else(|| asked.voters().collect(), |id| vec![id]);
        let mut count = |asked: &AskedQuestion, sign: i32| {
            for id in &voters {
                let Some(participant) = self.participants.get_mut(id) else { continue };
                let votes = asked.grade(*id, participant);
                votes
                    .iter()
                    .filter_map(|vote| vote.is_correct)
                    .for_each(|is_correct| participant.count(is_correct, sign));
            }
        };
        count(asked, -1);
        change(asked);
        count(asked, 1);
    }
}
