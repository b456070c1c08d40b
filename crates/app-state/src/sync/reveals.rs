//! Remembers the answers that the presenter has revealed until the room has them too.
//!
//! [`polls`](super::polls) matches the room to the current screen. During an outage, the screen can
//! reveal an answer and move on, and the votes on that question must still be scored.

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use room::{Client, Poll, Room, RoomAction, RoomQuestion};

use super::lesson_source::LessonSource;
use super::polls::{OpenQuestion, asked, correct_choices};
use crate::AppState;

/// A question on the presenter's screen.
#[derive(PartialEq)]
struct Asked {
    poll: Poll,
    correct: Option<BTreeSet<u8>>,
    /// The source of the question's lesson, if that is a custom lesson.
    source: Option<Rc<str>>,
}

/// The reveals that the conductor owes the room.
#[derive(Default)]
pub(super) struct Reveals {
    /// The question whose answer was hidden when the screen was last observed.
    hidden: Option<Asked>,
    /// The questions that have been revealed since, oldest first.
    owed: VecDeque<Asked>,
}

impl Reveals {
    /// Records what the conductor's screen shows.
    pub(super) fn observe(&mut self, state: &AppState, client: &Client) {
        let hidden = self.hidden.take();
        if let Some(passed) = passed_question(state, client.room()) {
            self.owe(passed);
        }
        let Some(OpenQuestion { poll, correct, is_shown }) = asked(state, client.room()) else {
            return;
        };
        let source = state.lessons().open_reading().and_then(|open| open.lesson().source.clone());
        let question = Asked { poll, correct, source };
        if !is_shown {
            self.hidden = Some(question);
        } else if hidden.as_ref() == Some(&question) {
            self.owe(question);
        }
    }

    fn owe(&mut self, question: Asked) {
        if !self.owed.contains(&question) {
            self.owed.push_back(question);
        }
    }

    /// Returns the actions that score the votes on the oldest question that still needs it. `lesson`
    /// is the room's custom lesson.
    pub(super) fn next(&mut self, client: &Client, lesson: &LessonSource) -> Vec<RoomAction> {
        let (room, journal) = (client.room(), client.journal());
        while let Some(Asked { poll, correct, source }) = self.owed.pop_front() {
            let scored = journal.scored_votes(&poll.question);
            let votes = journal.latest_votes(room, &poll.question);
            let is_same_lesson = source.is_none_or(|source| lesson.holds(&source));
            if !is_same_lesson || votes.keys().all(|id| scored.contains_key(id)) {
                continue;
            }
            let is_open = room.poll.as_ref() == Some(&poll) && !room.revealed;
            let reopen = (!is_open).then_some(RoomAction::StartPoll(poll));
            return reopen.into_iter().chain([RoomAction::Reveal { correct }]).collect();
        }
        Vec::new()
    }
}

/// Returns the room's open question if the lesson has revealed its answer and is on another page. The
/// lesson's progress is stored, so this outlasts a reload.
fn passed_question(state: &AppState, room: &Room) -> Option<Asked> {
    let poll = room.poll.as_ref().filter(|_| !room.revealed)?;
    let RoomQuestion::Page { lesson: slug, page } = &poll.question else { return None };
    let reading = state.lessons().open_reading().filter(|reading| reading.page() != *page)?;
    let lesson = Some(reading.lesson()).filter(|lesson| lesson.slug == *slug)?;
    let choices = lesson.pages.get(*page)?.choices();
    let is_revealed =
        !choices.is_empty() && reading.to_stored().answers.get(*page, false).is_settled(choices);
    is_revealed.then(|| Asked {
        poll: poll.clone(),
        correct: correct_choices(choices),
        source: lesson.source.clone(),
    })
}
