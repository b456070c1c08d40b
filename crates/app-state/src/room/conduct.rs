//! Conducting a room's table from the presenter's page: it carries out the requests of the people
//! at the seats and tells the others the results.

use std::collections::{BTreeMap, BTreeSet};

use cluster::{Command, EnvelopeId};
use lesson::seat::Answer;
use raft::{Micros, ServerSet};
use room::{ParticipantId, Room, RoomAct, RoomSeat, RoomTable, SeatedTogether, ShownTable, Wish};

use super::follow::seats_at;
use super::write::{RunWriter, UnwritableRun};
use crate::{
    Action, AppState, Asked, ClockAction, ClusterAction, LessonAction, RunAction, SeatAction,
};

/// The least time between two messages about a clock that runs, in milliseconds.
const MIN_PAUSE_MS: u64 = 100;

/// How long a table waits for a seat whose phones are all gone, in milliseconds. A reload takes less.
const MAX_AWAY_MS: u64 = 30_000;

/// More presses of the key that leads on than a line of a lesson takes.
const MAX_PRESSES_A_LINE: usize = 1_000;

/// The last wish, the place, and where a lesson stood: the page, and its steps.
type HandMoment = (u64, u64, Option<(usize, (usize, usize))>);

/// Conducts a table.
#[derive(Clone, Debug, Default)]
pub struct Conductor {
    /// Which table, from 0.
    table: u8,
    writer: RunWriter,
    /// Whether the page has come as far as the room was when it began to conduct.
    has_caught_up: bool,
    /// The seats that people had when the table learned of it last.
    seats: ServerSet,
    /// The last wish that has been dealt with.
    dealt_with: u64,
    /// The last wish when an answer was chosen: what was answered before does not count for the next question.
    answered: u64,
    /// When notes were handed over last.
    tried: Option<HandMoment>,
    /// Why the room can't be shown the run.
    unwritable: Option<UnwritableRun>,
    /// When the room was told last, in milliseconds.
    sent_at: u64,
    /// The place of the question that is open, and since when it is.
    asked: Option<(u64, u64)>,
    /// The seats whose people are all away, and since when, in milliseconds.
    away: BTreeMap<RoomSeat, u64>,
}

/// The next step in conducting a table.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TableStep {
    /// At the table.
    pub actions: Vec<Action>,
    /// In the room.
    pub act: Option<RoomAct>,
}

impl Conductor {
    /// Conducts this table, from 0.
    #[must_use]
    pub fn of(table: u8) -> Self {
        Self { table, ..Self::default() }
    }

    /// Why the room can't be shown the run: it stays where it is.
    #[must_use]
    pub fn unwritable(&self) -> Option<UnwritableRun> {
        self.unwritable
    }

    /// The next step for the table, which is at the virtual time `now`; `None` if there is nothing
    /// to do. `here` are the participants with a page open, and `now_ms` is the wall-clock time.
    pub fn next(
        &mut self,
        session: &AppState,
        room: &Room,
        here: &[ParticipantId],
        (now, now_ms): (Micros, u64),
    ) -> Option<TableStep> {
        let unknown = RoomTable::default();
        let table = room.tables.get(usize::from(self.table)).unwrap_or(&unknown);
        self.dealt_with = self.dealt_with.max(table.shown.dealt_with);
        if !self.has_caught_up {
            // After a reload the lesson comes a little later than the room.
            if session.lesson_to_take_up().is_some() && session.is_behind(&table.shown) {
                return None;
            }
            self.has_caught_up = true;
            if let Some(page) = session.caught_up_with(&table.shown) {
                return Some(TableStep {
                    actions: vec![RunAction::Follow(page.into()).into()],
                    act: None,
                });
            }
        }
        let seats = seats_at(room, self.table).intersection(session.cluster().servers());
        let is_new = std::mem::replace(&mut self.seats, seats) != seats;
        // Where time flows a lesson chooses its own seats; afterwards people have theirs again.
        let has_lost = !seats.is_empty() && (session.is_holding() || !session.has_open_lesson());
        if session.choices().seats != seats && (is_new || has_lost) {
            return Some(TableStep {
                actions: vec![SeatAction::TakeOnly(seats).into()],
                act: None,
            });
        }
        self.note_who_is_away(room, here, now_ms);
        let Some(asked) = session.asked() else {
            self.asked = None;
            return self
                .hand_over(session, table)
                .or_else(|| self.tell(session, table, now, now_ms));
        };
        let since = match self.asked {
            Some((place, since)) if place == session.place() => since,
            _ => now_ms,
        };
        self.asked = Some((session.place(), since));
        let limit_ms = u64::from(room.answering.limit_s) * 1_000;
        let is_late = limit_ms > 0 && now_ms.saturating_sub(since) >= limit_ms;
        let is_gone = self.away.iter().any(|(seat, since)| {
            usize::from(seat.server) == asked.turn.server().number()
                && now_ms >= since + MAX_AWAY_MS
        });
        self.answer(session, asked, (room, table), here, is_late || is_gone)
            .or_else(|| self.tell(session, table, now, now_ms))
    }

    fn note_who_is_away(&mut self, room: &Room, here: &[ParticipantId], now_ms: u64) {
        let present: BTreeSet<RoomSeat> = here.iter().filter_map(|id| room.seat_of(*id)).collect();
        let away = room.seats_at(self.table).filter(|seat| !present.contains(seat));
        self.away = away.map(|seat| (seat, *self.away.get(&seat).unwrap_or(&now_ms))).collect();
    }

    /// Delivers, one at a time, the messages that people hand over from their own seats. One that
    /// comes too early for the lesson waits.
    fn hand_over(&mut self, session: &AppState, table: &RoomTable) -> Option<TableStep> {
        if session.animation().is_some() {
            return None;
        }
        let handed = |wish: &Wish| {
            let RoomAct::Hand { note } = wish.act else { return None };
            let note = session.cluster().network().envelope(EnvelopeId(note))?;
            let is_theirs = note.from.number() == usize::from(wish.seat.server);
            let can_go = || session.cluster().check(&Command::Deliver(note.id)).is_ok();
            (is_theirs && can_go()).then_some((wish.number, note.id))
        };
        let last = table.wishes.last().map_or(0, |wish| wish.number);
        let lesson = session.open_reading().map(|reading| (reading.page(), reading.steps()));
        // Where nothing has changed, nothing else comes of it.
        let now = Some((last, session.place(), lesson));
        if std::mem::replace(&mut self.tried, now) == now {
            return None;
        }
        let left: Vec<_> = table.wishes.iter().filter_map(handed).collect();
        let settled = left.first().map_or(last, |(number, _)| number - 1);
        self.dealt_with = self.dealt_with.max(settled);
        let (_, note) = left.into_iter().find(|(_, note)| !session.is_too_early(*note))?;
        Some(TableStep { actions: vec![ClusterAction::Deliver(note).into()], act: None })
    }

    /// The step that gives the asked seat's answer, once that is decided. If no answer comes in
    /// time, Raft answers instead.
    fn answer(
        &mut self,
        session: &AppState,
        asked: &Asked,
        (room, table): (&Room, &RoomTable),
        here: &[ParticipantId],
        is_late: bool,
    ) -> Option<TableStep> {
        let server = asked.turn.server().number();
        let is_at_seat =
            |seat: RoomSeat| (seat.table, usize::from(seat.server)) == (self.table, server);
        let given: Vec<(&Wish, &str)> = table
            .wishes
            .iter()
            .filter(|wish| wish.number > self.answered && is_at_seat(wish.seat))
            .filter_map(|wish| match &wish.act {
                RoomAct::Answer { place, answers } if *place == session.place() => {
                    Some((wish, answers.as_str()))
                }
                _ => None,
            })
            .collect();
        let people = || here.iter().filter(|id| room.seat_of(**id).is_some_and(is_at_seat)).count();
        let enough = match room.answering.together {
            SeatedTogether::First => 1,
            SeatedTogether::Majority => people().max(1),
        };
        if given.len() < enough && !is_late {
            return None;
        }
        self.answered = table.wishes.last().map_or(self.answered, |wish| wish.number);
        let read = |answers: &str| read_answers(asked, answers);
        let points: Vec<_> = given
            .iter()
            .filter_map(|(wish, text)| Some((wish.by, is_right(asked, &read(text)?))))
            .collect();
        let chosen = most_common(given.iter().map(|(_, text)| *text)).and_then(read);
        let Some(answers) = chosen else {
            return Some(TableStep { actions: vec![SeatAction::ShowMe.into()], act: None });
        };
        let answer =
            if room.answering.happens { SeatAction::AnswerFreely } else { SeatAction::Answer };
        let choose = |(nth, answer)| SeatAction::Choose(nth, answer).into();
        let mut actions: Vec<Action> = answers.into_iter().enumerate().map(choose).collect();
        actions.push(answer.into());
        Some(TableStep { actions, act: Some(RoomAct::Score(points)) })
    }

    fn tell(
        &mut self,
        session: &AppState,
        table: &RoomTable,
        now: Micros,
        now_ms: u64,
    ) -> Option<TableStep> {
        if session.is_playing() && now_ms.saturating_sub(self.sent_at) < MIN_PAUSE_MS {
            return None;
        }
        let written = self.writer.tell(session, now, (self.table, table), self.dealt_with);
        self.unwritable = written.as_ref().err().copied();
        let shown = written.ok()??;
        self.sent_at = now_ms;
        Some(TableStep { actions: Vec::new(), act: Some(RoomAct::Show(shown)) })
    }
}

impl AppState {
    /// Whether the room has been shown more than is here: moments, or a question.
    fn is_behind(&self, shown: &ShownTable) -> bool {
        (self.place(), self.asked().is_some()) < (shown.place, !shown.waits.is_empty())
    }

    /// A reload leaves a lesson before the line that was being played. This page in that line where the room is, so that
    /// nobody answers twice; `None` if the line does not lead there.
    fn caught_up_with(&self, shown: &ShownTable) -> Option<Self> {
        let lesson = shown.lesson.as_deref().filter(|it| !it.is_left && self.is_behind(shown))?;
        let still = self.clone().after(ClockAction::Animate(false));
        let pages = std::iter::successors(Some(still), |page| {
            Some(page.clone().after(LessonAction::Forward))
        });
        let in_line = pages.take_while(|page| page.shown_lesson().as_ref() == Some(lesson));
        let page = in_line.take(MAX_PRESSES_A_LINE).find(|page| !page.is_behind(shown))?;
        Some(page.after(ClockAction::Animate(self.animate)))
    }
}

/// The answers in a text, if they answer all that is asked.
fn read_answers(asked: &Asked, text: &str) -> Option<Vec<Answer>> {
    let questions = asked.turn.questions();
    let texts: Vec<&str> = text.split(',').collect();
    let answers = texts.iter().zip(questions).map(|(text, question)| question.read_answer(text));
    answers.collect::<Option<Vec<_>>>().filter(|_| texts.len() == questions.len())
}

fn is_right(asked: &Asked, answers: &[Answer]) -> bool {
    asked.turn.marks(answers).iter().all(|&is_right| is_right)
}

/// The most frequent text; of equally frequent ones, the first.
fn most_common<'a>(texts: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let texts: Vec<&str> = texts.collect();
    let count = |text: &str| texts.iter().filter(|other| **other == text).count();
    // The first of the largest, where `max_by_key` would have the last.
    texts.iter().rev().copied().max_by_key(|text| count(text))
}
