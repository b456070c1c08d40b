//! Keeps a participant's browser tab in sync with the room. The tab mirrors the presenter's
//! simulation. If the participant has a seat, the tab also submits their answers.
//!
//! A *challenge* is a lesson page with a goal that each participant tries to reach on their own.
//! Mirroring is suspended during the attempt.

use std::rc::Rc;

use lesson::Lesson;
use raft::ServerId;
use room::{Client, ParticipantId, Room, RoomAction, RoomSeat};

use super::follower::{Divergence, MirrorError, RunMirror};
use super::mirror::mirror_captions;
use super::polls::question_id;
use crate::{Action, AppState, LessonAction, Reading, RunAction, Verdict};

/// The participant's synchronization state.
#[derive(Default)]
pub(super) struct Following {
    follower: RunMirror,
    /// The sequence number of the last update that was mirrored, the participant's seat at that
    /// time, and whether the presenter's lesson had loaded.
    mirrored: Option<(u64, Option<RoomSeat>, bool)>,
    /// The participant's graded answers that were most recently sent to the room.
    sent: Option<Rc<Verdict>>,
    /// Whether the participant is attempting the room's challenge.
    is_attempting_challenge: bool,
    /// The reason why the presenter's simulation cannot be replayed.
    pub(super) error: Option<MirrorError>,
}

impl Following {
    /// Returns whether no update has been mirrored yet.
    pub(super) fn is_new(&self) -> bool {
        self.mirrored.is_none()
    }

    /// Returns the outcome of the last mismatch between this tab's checksum and the presenter's, if
    /// there was one.
    pub(super) fn divergence(&self) -> Option<Divergence> {
        self.follower.divergence()
    }

    /// Resumes following the presenter.
    pub(super) fn go_live(&mut self) {
        self.mirrored = None;
    }

    /// Discards an answer that the host rejected, and shows the presenter's state again.
    pub(super) fn discard_answer(&mut self) {
        self.follower.reopen_prompt();
        self.go_live();
    }

    /// Submits the participant's new answer if there is one, and otherwise mirrors the latest
    /// update. Returns the action to apply to `state`. `custom` is the room's custom lesson.
    pub(super) fn sync(
        &mut self,
        client: &mut Client,
        state: &AppState,
        custom: Option<&Rc<Lesson>>,
    ) -> Option<Action> {
        let (you, room) = (client.participant_id()?, client.room());
        let is_attempting = is_attempting_challenge(room, state);
        if std::mem::replace(&mut self.is_attempting_challenge, is_attempting) && !is_attempting {
            self.go_live();
            return Some(LessonAction::Leave.into());
        }
        if is_attempting {
            client.submit(solved_vote(room, you, state).filter(|_| client.is_idle())?);
            return None;
        }
        let seat = room.seat_of(you);
        let group = room.groups.get(usize::from(seat.map_or(room.stage, |seat| seat.group)))?;
        // A participant who has stopped following the presenter is exploring on their own, and
        // their answers are not sent to the room.
        let is_prompted = seat.is_some() && state.room().presenter_time().is_some();
        if let Some(verdict) = state.seats().verdict().filter(|_| is_prompted)
            && !self.sent.as_ref().is_some_and(|sent| Rc::ptr_eq(sent, verdict))
        {
            self.sent = Some(verdict.clone());
            let position = group.shown.position;
            self.follower.mark_answered(&group.shown);
            client.submit(RoomAction::Answer { position, answers: serialize_answers(verdict) });
            return None;
        }
        let lesson = group.shown.lesson.as_ref().and_then(|shown| {
            let custom = custom.filter(|lesson| lesson.slug == shown.name);
            custom.or_else(|| state.lessons.curriculum().catalog.get(&shown.name))
        });
        let update = Some((group.number, seat, lesson.is_some()));
        let has_followed = self.mirrored.is_some() && self.error.is_none();
        let is_exploring = has_followed && state.room().presenter_time().is_none();
        // A vote in a lesson shows the servers of the presenter's run.
        let needs_run =
            room.poll.as_ref().is_some_and(|it| !it.is_challenge()) && room.exam_number().is_none();
        let is_called_back = is_exploring && needs_run;
        if (is_exploring || self.mirrored == update) && !is_called_back {
            return None;
        }
        self.mirrored = update;
        let server = seat.and_then(|seat| ServerId::new(seat.server.into()));
        let had_diverged = self.divergence().is_some();
        let mut mirrored = self.follower.follow(state, group, server);
        if let Ok(mirrored) = &mut mirrored {
            mirror_captions(mirrored, &group.shown, lesson.map(Rc::as_ref));
        }
        self.error = mirrored.as_ref().err().cloned();
        if self.divergence().is_some() && !had_diverged {
            client.submit(RoomAction::ReportDivergence);
        }
        Some(RunAction::Mirror(mirrored.ok()?.into()).into())
    }
}

/// Returns whether the participant is attempting the room's challenge. That is the case if they
/// have the challenge's lesson page open and the presenter has not revealed the solution.
#[must_use]
pub fn is_attempting_challenge(room: &Room, state: &AppState) -> bool {
    let asked = room.poll.as_ref().filter(|poll| poll.is_challenge() && !room.revealed);
    let open_question = state.lessons().open_reading().map(question_id);
    asked.is_some_and(|poll| Some(&poll.question) == open_question.as_ref())
}

/// Returns the vote that reports that the participant solved the challenge without help.
/// Returns `None` if they have not solved it that way, or if they have already voted.
fn solved_vote(room: &Room, you: ParticipantId, state: &AppState) -> Option<RoomAction> {
    let question = room.poll.as_ref()?.question.clone();
    let is_solved = state.lessons().reading().is_some_and(Reading::is_solved_unaided);
    let is_new = is_solved && !room.votes.contains_key(&you);
    is_new.then(|| RoomAction::Vote { question, chosen: [0].into() })
}

/// Serializes the answers. The result is empty if the user asked to see the solution instead of
/// answering.
fn serialize_answers(verdict: &Verdict) -> String {
    let answers = verdict.answers.iter().flatten().zip(verdict.turn.questions());
    let texts = answers.map(|((answer, _), question)| question.write_answer(answer));
    texts.collect::<Option<Vec<_>>>().unwrap_or_default().join(",")
}
