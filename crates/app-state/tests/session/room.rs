//! A room: whatever the presenter does, the other pages show it.

use std::rc::Rc;

use app_state::room::{Conductor, RunFollower, RunWriter, ahead};
use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Panel, RunAction, SeatAction,
    TravelAction, UiAction,
};
use cluster::{Command, Settings};
use lesson::Lesson;
use lesson::seat::Points;
use proptest::prelude::*;
use raft::{ServerId, ServerSet};
use room::{
    Answering, ParticipantId, Room, RoomAct, RoomEntry, RoomSeat, RoomTable, SeatedTogether,
    ShownTable,
};
use test_support::cases::cases;
use test_support::s;

use super::page::Page;
use super::random::{action, choices};

/// A presenter's page, a participant's, and the room between them.
struct Together {
    presenter: Page,
    writer: RunWriter,
    room: Room,
    page: Page,
    follower: RunFollower,
    seat: Option<ServerId>,
}

impl Together {
    fn of(servers: usize) -> Self {
        let fresh = || Page::of(servers);
        Self {
            presenter: fresh(),
            writer: RunWriter::default(),
            room: Room::default(),
            page: Page::with(Settings { seed: 99, ..Settings::default() }),
            follower: RunFollower::default(),
            seat: None,
        }
    }

    /// The presenter does something, and the room hears of it.
    fn does(&mut self, action: impl Into<Action>) {
        self.presenter.tries(action);
        while let Some(shown) = self.tell() {
            let act = RoomAct::Show(shown);
            assert_eq!(self.room.check(None, &act), Ok(()));
            let entry = RoomEntry { number: self.room.number + 1, at_ms: 0, by: None, act };
            self.room.apply(&entry);
            self.follow();
        }
    }

    fn tell(&mut self) -> Option<ShownTable> {
        let unknown = RoomTable::default();
        let known = self.room.tables.first().unwrap_or(&unknown);
        let page = &self.presenter.0;
        let written = self.writer.tell(page, page.cluster().now(), (0, known), 0);
        written.expect("there are words for it")
    }

    fn follow(&mut self) {
        let page = self.follower.follow(&self.page.0, &self.room.tables[0], self.seat);
        let page = page.expect("it was just told");
        assert_eq!(self.follower.divergence(), None);
        self.page.tries(RunAction::Follow(page.into()));
        // Whose clock runs has shown no more than the presenter.
        if let Some(until) = self.page.0.shown_until() {
            self.page.tries(ClockAction::Tick(until));
        }
    }

    #[track_caller]
    fn shows_the_same(&self) {
        let [one, other] = [&self.presenter, &self.page].map(|page| &page.0);
        assert_eq!(one.place(), other.place());
        assert_eq!(one.cluster().checksum(), other.cluster().checksum());
        assert_eq!(one.cluster().nodes(), other.cluster().nodes());
        assert_eq!(one.history().branch().run(), other.history().branch().run());
    }
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn whatever_the_presenter_does_the_others_show_it(choices in choices(60)) {
        let mut room = Together::of(5);
        for choice in choices {
            let action = action(&room.presenter.0, choice);
            room.does(action);
            room.shows_the_same();
        }
    }
}

#[test]
fn a_page_that_goes_its_own_way_is_not_led_until_it_wants_to_be() {
    let mut room = Together::of(3);
    room.does(ClockAction::PlayPause);
    room.does(ClockAction::Step);
    assert!(room.page.0.shown_until().is_some());
    room.page.does(TravelAction::Back);
    assert_eq!(room.page.0.shown_until(), None);
    room.follow();
    room.shows_the_same();
    assert!(room.page.0.shown_until().is_some());
}

/// S3 is somebody's, and S1 has asked it for its vote.
fn asked() -> Together {
    let mut room = Together::of(3);
    room.seat = Some(s(3));
    room.does(SeatAction::Take(s(3)));
    room.does(ClockAction::ToggleHold);
    room.does(ClusterAction::Do(Command::Timeout(s(1))));
    let notes = room.presenter.cluster().network().envelopes();
    let note = notes.iter().find(|note| note.to == s(3)).expect("it is asked").id;
    room.does(ClusterAction::Deliver(note));
    room
}

#[test]
fn what_comes_to_a_seat_is_asked_on_the_page_of_whoever_has_it() {
    let mut room = asked();
    let [one, other] = [&room.presenter, &room.page].map(|page| page.0.asked().cloned());
    let (one, other) = (one.expect("it has stopped"), other.expect("here too"));
    assert_eq!(one.turn.questions(), other.turn.questions());

    // Answered there, the question is not asked again while the answer is on its way.
    for (nth, question) in other.turn.questions().iter().enumerate() {
        let text = question.write_answer(&question.right).expect("it can be given");
        assert_eq!(question.read_answer(&text).as_ref(), Some(&question.right));
        room.page.does(SeatAction::Choose(nth, question.right.clone()));
    }
    room.page.does(SeatAction::Answer);
    room.follower.answered(&room.room.tables[0].shown);
    room.follow();
    assert!(room.page.0.asked().is_none() && room.page.0.verdict().is_some());
    // Refused, it has to be answered again.
    let (page, follower) = (room.page.0.clone(), room.follower.clone());
    room.follower.ask_again();
    room.follow();
    assert!(room.page.0.asked().is_some());
    (room.page.0, room.follower) = (page, follower);

    for (nth, question) in one.turn.questions().iter().enumerate() {
        room.does(SeatAction::Choose(nth, question.right.clone()));
    }
    room.does(SeatAction::Answer);
    room.shows_the_same();
    assert!(room.page.0.verdict().is_some(), "it can still be read");
    assert_eq!(room.page.0.score().of(s(3)), Points { right: 3, asked: 3 });
}

#[test]
fn a_reload_while_a_seat_is_asked_leaves_the_question_open() {
    let mut room = asked();
    let (restored, _) = AppState::restored(&room.page.0.stored()).expect("it can be read");
    (room.page.0, room.follower) = (restored, RunFollower::default());
    room.follow();
    let question = room.page.0.asked().expect("it is asked").turn.questions()[0].clone();
    room.page.does(SeatAction::Choose(0, question.right));
    assert!(room.page.0.asked().is_some(), "it can be answered");
}

#[test]
fn who_has_no_seat_is_not_asked() {
    let mut room = asked();
    room.seat = None;
    room.follow();
    assert!(room.page.0.asked().is_none());
    assert!(AppState::asked(&room.presenter.0).is_some());
}

/// A presenter's page that conducts its room by itself: whatever is next is done.
struct Conducted {
    page: Page,
    conductor: Conductor,
    room: Room,
    here: Vec<ParticipantId>,
    now_ms: u64,
}

impl Conducted {
    /// So many people play S3, which S1 asks for its vote.
    fn asked(people: u32, answering: Answering) -> Self {
        let mut page = Page::of(3);
        page.does(ClockAction::ToggleHold);
        let here = (1..=people).map(ParticipantId).collect();
        let room = Room::default();
        let mut it = Self { page, conductor: Conductor::of(0), room, here, now_ms: 1_000 };
        let seat = Some(RoomSeat { table: 0, server: 3 });
        for id in it.here.clone() {
            it.hears(Some(id), RoomAct::Come { name: String::new() });
        }
        it.hears(None, RoomAct::Seat(it.here.iter().map(|id| (*id, seat)).collect()));
        it.hears(None, RoomAct::Answering(answering));
        it.page.does(ClusterAction::Do(Command::Timeout(s(1))));
        let notes = it.page.cluster().network().envelopes();
        let note = notes.iter().find(|note| note.to == s(3)).expect("it is asked").id;
        it.page.does(ClusterAction::Deliver(note));
        it.goes_on();
        it
    }

    fn hears(&mut self, by: Option<ParticipantId>, act: RoomAct) {
        assert_eq!(self.room.check(by, &act), Ok(()), "{act:?}");
        let entry = RoomEntry { number: self.room.number + 1, at_ms: 0, by, act };
        self.room.apply(&entry);
        self.goes_on();
    }

    /// Until nothing is to be done.
    fn goes_on(&mut self) {
        let now = self.page.cluster().now();
        while let Some(step) =
            self.conductor.next(&self.page.0, &self.room, &self.here, (now, self.now_ms))
        {
            for action in step.actions {
                self.page.tries(action);
            }
            if let Some(act) = step.act {
                assert_eq!(self.room.check(None, &act), Ok(()), "{act:?}");
                let number = self.room.number + 1;
                self.room.apply(&RoomEntry { number, at_ms: 0, by: None, act });
            }
        }
    }

    /// The seat's answer: right, or the server refuses and changes nothing.
    fn answers(&mut self, by: u32, right: bool) {
        let asked = self.page.0.asked().expect("the seat is asked").clone();
        let text = |(nth, question): (usize, &lesson::seat::Question)| {
            let other = || question.choices.iter().find(|it| **it != question.right);
            let answer = if right || nth > 0 { Some(&question.right) } else { other() };
            question.write_answer(answer.expect("there is another one")).expect("it can be given")
        };
        let answers: Vec<String> = asked.turn.questions().iter().enumerate().map(text).collect();
        let place = self.page.0.place();
        self.hears(Some(ParticipantId(by)), RoomAct::Answer { place, answers: answers.join(",") });
    }

    /// Another page of the presenter conducts from now on, which has only heard of the room.
    fn changes_hands(&mut self) {
        let taken = RunFollower::default().take_over(&Page::of(5).0, &self.room, 0);
        self.page = Page(taken.expect("it was told"));
        self.conductor = Conductor::of(0);
        self.goes_on();
    }

    fn points(&self) -> Vec<(u32, u32)> {
        self.room.participants.values().map(|it| (it.right, it.answered)).collect()
    }

    /// The candidate that S3 has voted for.
    fn vote(&self) -> Option<ServerId> {
        self.page.cluster().nodes()[2].persistent().voted_for
    }
}

#[test]
fn the_first_answer_counts_and_raft_s_is_what_happens() {
    let mut room = Conducted::asked(2, Answering::default());
    room.answers(2, false);
    assert!(room.page.0.asked().is_none());
    assert_eq!((room.vote(), room.points()), (Some(s(1)), vec![(0, 0), (0, 1)]));
}

#[test]
fn a_wrong_answer_can_happen() {
    let mut room = Conducted::asked(1, Answering { happens: true, ..Answering::default() });
    room.answers(1, false);
    assert_eq!((room.vote(), room.points()), (None, vec![(0, 1)]));
}

#[test]
fn most_answers_count_once_all_have_answered() {
    let together = SeatedTogether::Majority;
    let mut room =
        Conducted::asked(3, Answering { happens: true, together, ..Answering::default() });
    room.answers(1, false);
    room.answers(2, true);
    assert!(room.page.0.asked().is_some(), "one has not answered");
    room.answers(3, true);
    assert_eq!((room.vote(), room.points()), (Some(s(1)), vec![(0, 1), (1, 1), (1, 1)]));
}

#[test]
fn raft_answers_for_who_takes_too_long() {
    let mut room = Conducted::asked(1, Answering { limit_s: 30, ..Answering::default() });
    room.now_ms += 29_999;
    room.goes_on();
    assert!(room.page.0.asked().is_some());
    room.now_ms += 1;
    room.goes_on();
    assert_eq!((room.vote(), room.points()), (Some(s(1)), vec![(0, 0)]));
}

#[test]
fn a_note_that_is_handed_over_while_a_seat_is_asked_goes_on_after_the_answer() {
    let mut room = Conducted::asked(2, Answering::default());
    let seat = Some(RoomSeat { table: 0, server: 1 });
    room.hears(None, RoomAct::Seat(vec![(ParticipantId(2), seat)]));
    let notes = room.page.cluster().network().envelopes();
    let note = notes.iter().find(|note| note.to == s(2)).expect("S2 is asked for its vote").id.0;
    room.hears(Some(ParticipantId(2)), RoomAct::Hand { note });
    let vote = |room: &Conducted| room.page.cluster().nodes()[1].persistent().voted_for;
    assert_eq!((room.page.0.asked().is_some(), vote(&room)), (true, None));
    room.answers(1, true);
    assert_eq!((room.vote(), vote(&room)), (Some(s(1)), Some(s(1))));
}

#[test]
fn nothing_that_was_answered_or_handed_over_is_lost_when_another_page_conducts() {
    let together = SeatedTogether::Majority;
    let mut room = Conducted::asked(3, Answering { together, ..Answering::default() });
    let seat = Some(RoomSeat { table: 0, server: 1 });
    room.hears(None, RoomAct::Seat(vec![(ParticipantId(3), seat)]));
    let notes = room.page.cluster().network().envelopes();
    let note = notes.iter().find(|note| note.to == s(2)).expect("S2 is asked for its vote").id.0;
    room.hears(Some(ParticipantId(3)), RoomAct::Hand { note });
    room.answers(1, true);
    room.changes_hands();
    assert!(room.page.0.asked().is_some(), "one has not answered");
    room.answers(2, true);
    let votes = || room.page.cluster().nodes()[1..].iter().map(|it| it.persistent().voted_for);
    assert!(votes().all(|vote| vote == Some(s(1))));
    assert_eq!(room.points(), [(1, 1), (1, 1), (0, 0)]);
}

#[test]
fn who_answers_twice_counts_once() {
    let together = SeatedTogether::Majority;
    let mut room =
        Conducted::asked(3, Answering { happens: true, together, ..Answering::default() });
    for _ in 0..3 {
        room.answers(1, false);
    }
    assert!(room.page.0.asked().is_some(), "two have not answered");
}

#[test]
fn a_table_with_a_leader_is_ahead_of_one_without() {
    let (fresh, (led, _)) = (Page::of(3), Page::with_leader(3));
    assert_eq!(ahead([fresh.cluster(), led.cluster()]), Some(1));
    assert_eq!(ahead([led.cluster(), fresh.cluster(), led.cluster()]), None, "two are as far");
    assert_eq!(ahead([led.cluster()]), None, "there is nobody to be ahead of");
}

#[test]
fn a_table_that_has_committed_more_is_ahead() {
    let (led, mut busy) = (Page::with_leader(3).0, Page::with_leader(3).0);
    busy.does(ClusterAction::Request(None));
    busy.until(|page| page.cluster().safety().is_some_and(|it| it.committed_len() > 0));
    assert_eq!(ahead([led.cluster(), busy.cluster()]), Some(1));
}

#[test]
fn a_note_that_comes_before_its_time_in_a_lesson_waits_for_it() {
    let mut room = Conducted::asked(2, Answering::default());
    room.page = Page(super::lesson::reader());
    room.conductor = Conductor::of(0);
    room.hears(
        None,
        RoomAct::Seat(vec![(ParticipantId(1), Some(RoomSeat { table: 0, server: 1 }))]),
    );
    room.hears(None, RoomAct::Seat(vec![(ParticipantId(2), None)]));
    room.page.does(LessonAction::Forward);
    room.goes_on();
    room.answers(1, true);
    let note = |room: &Conducted, to| {
        let notes = room.page.cluster().network().envelopes();
        notes.iter().find(|note| (note.from, note.to) == (s(1), s(to))).map(|note| note.id.0)
    };
    let early = note(&room, 3).expect("S1 asks S3");
    room.hears(Some(ParticipantId(1)), RoomAct::Hand { note: early });
    assert_eq!(note(&room, 3), Some(early), "the lesson goes on with S2");
    assert_eq!(room.room.tables[0].wishes.len(), 1, "it is not forgotten");
    let right = note(&room, 2).expect("S1 asks S2");
    room.hears(Some(ParticipantId(1)), RoomAct::Hand { note: right });
    assert_eq!(note(&room, 2), None);
    assert!(!room.page.0.is_off_the_path());
    // Whoever plays freely does not wait for a lesson.
    room.page.does(LessonAction::Leave);
    room.goes_on();
    assert_eq!(note(&room, 3), None);
}

#[test]
fn tables_beside_the_stage_play_the_same_game() {
    let stage = super::lesson::reader();
    let mut beside = Page::of(3).0;
    let along = |stage: &AppState, beside: &mut AppState| {
        while let Some(action) = beside.next_beside(stage, true) {
            *beside = beside.clone().after(action);
        }
    };
    along(&stage, &mut beside);
    assert_eq!(beside.cluster().checksum(), stage.cluster().checksum());
    let stage = stage.after(LessonAction::Forward);
    along(&stage, &mut beside);
    assert_eq!(beside.cluster().checksum(), stage.cluster().checksum(), "S1 stands here too");
    // Somebody plays S1 here: the note is theirs.
    beside = beside.after(SeatAction::TakeOnly(ServerSet::default().with(s(1))));
    let stage = stage.after(LessonAction::Forward);
    let before = beside.place();
    along(&stage, &mut beside);
    assert_eq!(beside.place(), before);
    // A new page begins in the same way everywhere.
    let stage = stage.after(LessonAction::Forward);
    along(&stage, &mut beside);
    assert_eq!(beside.reading().map(|it| it.page()), Some(1));
    assert_eq!(beside.cluster().checksum(), stage.cluster().checksum());
}

#[test]
fn a_server_that_nobody_plays_hands_over_its_notes_beside_the_stage() {
    let hold =
        |page: Page| page.0.after(ClockAction::Animate(false)).after(ClockAction::ToggleHold);
    let stage = hold(Page::of(3));
    let mut beside = stage.clone().after(ClusterAction::Do(Command::Timeout(s(1))));
    beside = beside.after(SeatAction::TakeOnly(ServerSet::default().with(s(2))));
    assert_eq!(beside.next_beside(&stage, false), None, "it is not its turn");
    let action = beside.next_beside(&stage, true).expect("S1 has asked");
    assert!(beside.after(action).asked().is_some(), "S2 is asked");
}

#[test]
fn at_a_new_table_a_seat_sees_its_own_sheet() {
    let mut room = asked();
    room.presenter = Page::of(5);
    room.does(ClockAction::ToggleHold);
    assert_eq!(room.page.0.selected_server, s(3));
}

#[test]
fn a_question_at_a_seat_leaves_open_what_lies_over_the_table() {
    let mut page = Page::of(1);
    page.does(SeatAction::Take(s(1)));
    page.does(UiAction::Open(Panel::Plan));
    page.does(ClockAction::Tick(1_000_000));
    assert!(page.0.asked().is_some());
    assert_eq!(page.0.panel, Some(Panel::Plan));
}

/// A game in one line, in which S3 gets a request for its vote and a heartbeat.
fn game(answering: Answering) -> (Conducted, Rc<Lesson>) {
    let text = super::lesson::TEXT.replace("deliver S1->S2 RequestVote", "settle");
    let lesson = Rc::new(lesson::read("t", &text).expect("it is in order"));
    let mut room = Conducted::asked(1, answering);
    let reader = super::lesson::reader().after(LessonAction::Present(true));
    room.page = Page(reader.after(LessonAction::Open(lesson.clone(), 0)));
    for _ in 0..2 {
        room.goes_on();
        room.page.does(LessonAction::Forward);
    }
    room.goes_on();
    (room, lesson)
}

#[test]
fn a_presenter_who_reloads_in_the_middle_of_a_line_goes_on_with_the_open_question() {
    let (mut room, lesson) = game(Answering::default());
    room.answers(1, true);
    while room.page.0.asked().is_none() {
        room.page.does(LessonAction::Forward);
    }
    room.goes_on();
    let shown = room.room.tables[0].shown.clone();
    let (restored, _) = AppState::restored(&room.page.0.stored()).expect("it can be read");
    (room.page.0, room.conductor) = (restored, Conductor::of(0));
    room.goes_on();
    room.page.does(LessonAction::Resume(Some(lesson)));
    room.goes_on();
    assert_eq!(room.room.tables[0].shown, shown);
    room.answers(1, true);
    assert_eq!(room.points(), [(2, 2)]);
}

#[test]
fn a_wrong_answer_can_happen_in_a_game_that_the_presenter_leads() {
    let (mut room, _) = game(Answering { happens: true, ..Answering::default() });
    room.answers(1, false);
    assert_eq!(room.vote(), None);
    assert!(room.page.0.is_off_the_path());
    room.page.does(LessonAction::Forward);
    assert!(!room.page.0.is_off_the_path(), "one key leads back to the game");
}

#[test]
fn beside_the_stage_a_wrong_answer_that_has_happened_is_not_taken_back() {
    let (mut room, lesson) = game(Answering { happens: true, ..Answering::default() });
    room.answers(1, false);
    let stage = super::lesson::reader().after(LessonAction::Open(lesson, 0));
    let stage = stage.after(LessonAction::Forward).after(LessonAction::Forward);
    assert_eq!(room.page.0.next_beside(&stage, true), None);
}

#[test]
fn a_table_waits_for_whoever_thinks_but_not_for_a_phone_that_is_gone() {
    let mut room = Conducted::asked(1, Answering::default());
    let is_asked_after = |room: &mut Conducted, ms| {
        room.now_ms += ms;
        room.goes_on();
        room.page.0.asked().is_some()
    };
    assert!(is_asked_after(&mut room, 600_000));
    room.here.clear();
    assert!(is_asked_after(&mut room, 0) && is_asked_after(&mut room, 29_000));
    assert!(!is_asked_after(&mut room, 1_000));
    assert_eq!(room.vote(), Some(s(1)));
}
