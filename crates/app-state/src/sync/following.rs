//! Keeps a participant's browser tab in sync with the room. The tab mirrors the presenter's
//! simulation. If the participant has a seat, the tab also submits their answers.
//!
//! A *challenge* is a lesson page with a goal that each participant tries to reach on their own.
//! Mirroring is suspended during the attempt.

use std::rc::Rc;

use raft::ServerId;
use room::{Client, RoomAction, RoomSeat};

use super::follower::{Divergence, MirrorError, RunMirror};
use super::mirror::mirror_captions;
use crate::{Action, AppState, LessonAction, Reading, RunAction, Verdict};

/// The participant's synchronization state.
#[derive(Default)]
pub(super) struct Following {
    follower: RunMirror,
    /// The sequence number of the last update that was mirrored, and the participant's seat at that time.
    mirrored: Option<(u64, Option<RoomSeat>)>,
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
    /// update. Returns the action to apply to `state`.
    pub(super) fn sync(
        &mut self,
        client: &mut Client,
        state: &AppState,
        is_attempting: bool,
    ) -> Option<Action> {
        let (you, room) = (client.participant_id()?, client.room());
        if std::mem::replace(&mut self.is_attempting_challenge, is_attempting) && !is_attempting {
            self.go_live();
            return Some(LessonAction::Leave.into());
        }
        if is_attempting {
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
        let update = Some((group.number, seat));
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
            mirror_captions(mirrored, &group.shown);
        }
        self.error = mirrored.as_ref().err().cloned();
        if self.divergence().is_some() && !had_diverged {
            client.submit(RoomAction::ReportDivergence);
        }
        Some(RunAction::Mirror(mirrored.ok()?.into()).into())
    }
}

/// Returns the vote that reports that the participant solved the room's challenge without help.
/// Returns `None` if they have not solved it that way, or if they have already voted.
pub(super) fn solved_vote(client: &Client, state: &AppState) -> Option<RoomAction> {
    let asked = client.room().asked()?;
    let has_voted = client.pending_vote().or(asked.latest_vote(client.participant_id()?)).is_some();
    let is_solved = state.lessons().reading().is_some_and(Reading::is_solved_unaided);
    let vote = RoomAction::Vote {
        question: asked.poll.question.clone(),
        chosen: [0].into(),
        tapped_ms: None,
    };
    (is_solved && !has_voted).then_some(vote)
}

/// Serializes the answers. The result is empty if the user asked to see the solution instead of
/// answering.
fn serialize_answers(verdict: &Verdict) -> String {
    let answers = verdict.answers.iter().flatten().zip(verdict.turn.questions());
    let texts = answers.map(|((answer, _), question)| question.write_answer(answer));
    texts.collect::<Option<Vec<_>>>().unwrap_or_default().join(",")
}
