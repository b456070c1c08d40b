//! A participant's page: it shows what the presenter shows, and forwards the answers given at its
//! seat.

use std::rc::Rc;

use app_state::room::{Divergence, RunFollower, UnreadableRun};
use app_state::{AppState, LessonAction, Reading, RunAction, Verdict};
use raft::ServerId;
use room::{ParticipantId, Room, RoomAct, RoomSeat};

use super::desk::RoomDesk;
use super::presenting::place_of;
use crate::ui::shared::Shared;

/// How far the page has followed.
#[derive(Default)]
pub(super) struct Following {
    follower: RunFollower,
    /// The last entry about the table that has been shown here, and the seat at that time.
    shown: Option<(u64, Option<RoomSeat>)>,
    /// The latest verdict whose answers have been sent.
    sent: Option<Rc<Verdict>>,
    /// Whether somebody tries here what the room is to reach.
    is_trying: bool,
    /// Why the run can't be shown here.
    pub(super) mistake: Option<UnreadableRun>,
}

impl Following {
    /// Whether nothing that the presenter shows has been shown here yet.
    pub(super) fn is_new(&self) -> bool {
        self.shown.is_none()
    }

    /// Whether this page has differed from the presenter's.
    pub(super) fn divergence(&self) -> Option<Divergence> {
        self.follower.divergence()
    }

    /// Shows what the presenter shows from now on.
    pub(super) fn go_live(&mut self) {
        self.shown = None;
    }

    /// Takes back a seat's answer that was refused: the page shows the presenter's state again.
    pub(super) fn take_answer_back(&mut self) {
        self.follower.ask_again();
        self.go_live();
    }

    /// Sends what has been answered; else shows what is new.
    pub(super) fn keep_up(desk: &mut RoomDesk, shared: &Shared, session: &AppState) {
        let (Some(you), Some(client)) = (desk.you(), &desk.client) else {
            return;
        };
        let room = client.room();
        let it = &mut desk.following;
        let is_trying = is_trying(room, session);
        if std::mem::replace(&mut it.is_trying, is_trying) && !is_trying {
            it.go_live();
            return shared.act(LessonAction::Leave);
        }
        if is_trying {
            let act = found_way(room, you, session).filter(|_| client.is_idle());
            return act.into_iter().for_each(|act| desk.ask(act));
        }
        let seat = room.seat_of(you);
        let table = seat.map_or(room.stage, |seat| seat.table);
        let Some(table) = room.tables.get(usize::from(table)) else {
            return;
        };
        // What somebody answers who has gone their own way is no answer to the room.
        let is_asked = seat.is_some() && session.shown_until().is_some();
        if let Some(verdict) = session.verdict().filter(|_| is_asked)
            && !it.sent.as_ref().is_some_and(|sent| Rc::ptr_eq(sent, verdict))
        {
            it.sent = Some(verdict.clone());
            let place = table.shown.place;
            it.follower.answered(&table.shown);
            return desk.ask(RoomAct::Answer { place, answers: written(verdict) });
        }
        let news = Some((table.number, seat));
        let is_away = it.shown.is_some() && session.shown_until().is_none();
        if is_away || it.shown == news {
            return;
        }
        it.shown = news;
        let server = seat.and_then(|seat| ServerId::new(seat.server.into()));
        let had_differed = it.divergence().is_some();
        match it.follower.follow(session, table, server) {
            Ok(page) => {
                it.mistake = None;
                shared.act(RunAction::Follow(page.into()));
            }
            Err(mistake) => it.mistake = Some(mistake),
        }
        if it.divergence().is_some() && !had_differed {
            desk.ask(RoomAct::Differ);
        }
    }
}

/// Whether somebody tries for themselves what the room is to reach: that page lies open here, until the way is shown.
pub(super) fn is_trying(room: &Room, session: &AppState) -> bool {
    let asked = room.poll.as_ref().filter(|poll| poll.is_challenge() && !room.revealed);
    let tried = session.open_reading().map(place_of);
    asked.is_some_and(|poll| Some(&poll.question) == tried.as_ref())
}

/// The vote that reports, once, that this participant has reached the goal set for the room.
fn found_way(room: &Room, you: ParticipantId, session: &AppState) -> Option<RoomAct> {
    let question = room.poll.as_ref()?.question.clone();
    let has_found = session.reading().is_some_and(Reading::has_found_the_way);
    let is_new = has_found && !room.votes.contains_key(&you);
    is_new.then(|| RoomAct::Vote { question, chosen: [0].into() })
}

/// The seat's answers in a form that every page can parse. Empty where Raft's answer was shown.
fn written(verdict: &Verdict) -> String {
    let answers = verdict.answers.iter().flatten().zip(verdict.turn.questions());
    let texts = answers.map(|((answer, _), question)| question.write_answer(answer));
    texts.collect::<Option<Vec<_>>>().unwrap_or_default().join(",")
}
