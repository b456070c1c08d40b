//! The tables of a room that the stage does not show: they play the same game as the one on it.

use script::{Instruction, NoteAct, Selector};

use crate::{Action, AppState, ClusterAction, LessonAction, Reading};

impl AppState {
    /// The next action that keeps this table in step with the one on the stage; acts that its
    /// people can do are left to them. Outside a lesson, the messages of servers that nobody plays
    /// are delivered automatically, if `is_turn`.
    #[must_use]
    pub fn next_beside(&self, stage: &Self, is_turn: bool) -> Option<Action> {
        let is_busy = self.asked().is_some() || self.animation().is_some();
        let (ours, theirs) = match (self.open_reading(), stage.open_reading()) {
            (None, None) => return self.hand_over_beside().filter(|_| is_turn && !is_busy),
            (Some(_), None) => return Some(LessonAction::Leave.into()),
            (ours, Some(theirs)) => (ours, theirs),
        };
        let is_same =
            |it: &&Reading| it.lesson().slug == theirs.lesson().slug && it.page() == theirs.page();
        let Some(ours) = ours.filter(is_same) else {
            return Some(LessonAction::Open(theirs.lesson().clone(), theirs.page()).into());
        };
        let is_behind = ours.steps().0 < theirs.steps().0;
        // Where a wrong answer has happened, people see what comes of it until the page is turned.
        let has_deviated = self.latest_deviation().is_some() && self.is_off_the_path();
        let goes_on = is_behind && !has_deviated && !is_busy && !self.leaves_next_line_to_people();
        goes_on.then(|| LessonAction::Forward.into())
    }

    fn hand_over_beside(&self) -> Option<Action> {
        if !self.is_holding() {
            return None;
        }
        let notes = self.cluster.network().envelopes().iter();
        let mut own = notes.filter(|note| !self.choices.seats.contains(note.from));
        let next = own.find(|note| !self.cluster.waits(note))?;
        Some(ClusterAction::Deliver(next.id).into())
    }

    /// Whether the lesson goes on with a note that somebody at the table hands over.
    fn leaves_next_line_to_people(&self) -> bool {
        let next = self.reading().and_then(Reading::next_act);
        let Some(Instruction::Notes(NoteAct::Deliver, selector)) = next else {
            return false;
        };
        let (Selector::Matching(notes) | Selector::Newest(notes)) = selector else {
            return false;
        };
        notes.from.is_some_and(|from| self.choices.seats.contains(from))
    }
}
