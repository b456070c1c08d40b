//! Tests of *rooms*, in which the participants' tabs mirror the presenter's tab.

use std::rc::Rc;

use app_state::sync::{Conductor, RunMirror, RunWriter, most_advanced, next_side_group_action};
use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Panel, ProgressAction, RunAction,
    SeatAction, TravelAction, UiAction,
};
use cluster::{Command, Settings};
use lesson::Lesson;
use lesson::seat::Points;
use proptest::prelude::*;
use raft::{ServerId, ServerSet};
use room::{
    Answering, GroupView, ParticipantId, Room, RoomAction, RoomEntry, RoomGroup, RoomSeat,
    SharedSeatRule,
};
use test_support::cases::cases;
use test_support::s;

use super::page::TestApp;
use super::random::{action, choices};

/// A presenter's tab, a participant's tab, and the room that connects them.
struct MirroredRoom {
    presenter: TestApp,
    writer: RunWriter,
    room: Room,
    app: TestApp,
    mirror: RunMirror,
    seat: Option<ServerId>,
}

impl MirroredRoom {
    fn new(servers: usize) -> Self {
        let fresh = || TestApp::new(servers);
        Self {
            presenter: fresh(),
            writer: RunWriter::default(),
            room: Room::default(),
            app: TestApp::with_settings(Settings { seed: 99, ..Settings::default() }),
            mirror: RunMirror::default(),
            seat: None,
        }
    }

    /// Applies a presenter's action and publishes the result.
    fn apply(&mut self, action: impl Into<Action>) {
        self.presenter.try_apply(action);
        while let Some(published) = self.publish() {
            let room_action = RoomAction::Show(published);
            assert_eq!(self.room.check(None, &room_action), Ok(()));
            let entry = RoomEntry {
                number: self.room.number + 1,
                at_ms: 0,
                by: None,
                action: room_action,
                names: Vec::new(),
            };
            self.room.apply(&entry);
            self.follow();
        }
    }

    fn publish(&mut self) -> Option<GroupView> {
        let empty = RoomGroup::default();
        let room_copy = self.room.groups.first().unwrap_or(&empty);
        let app = &self.presenter.0;
        let update = self.writer.update(app, app.cluster().now(), 0, room_copy, 0);
        update.expect("the run can be serialized")
    }

    fn follow(&mut self) {
        let app = self.mirror.follow(&self.app.0, &self.room.groups[0], self.seat);
        let app = app.expect("the published run is valid");
        assert_eq!(self.mirror.divergence(), None);
        self.app.try_apply(RunAction::Mirror(app.into()));
        // A follower's running clock never passes the presenter's.
        if let Some(until) = self.app.0.room().presenter_time() {
            self.app.try_apply(ClockAction::Tick(until));
        }
    }

    #[track_caller]
    fn assert_in_sync(&self) {
        let [one, other] = [&self.presenter, &self.app].map(|app| &app.0);
        assert_eq!(one.position(), other.position());
        assert_eq!(one.cluster().checksum(), other.cluster().checksum());
        assert_eq!(one.cluster().nodes(), other.cluster().nodes());
        assert_same_run(one, other);
    }
}

/// Asserts that a tab has the presenter's run. With a talk, it may lack what lies ahead of the stage.
#[track_caller]
pub(super) fn assert_same_run(presenter: &AppState, follower: &AppState) {
    let [ours, theirs] = [presenter, follower].map(|tab| tab.history().branch().run());
    let has_talk = !presenter.talk().scenes.is_empty();
    assert_eq!(if has_talk { ours.truncated(theirs.steps) } else { ours }, theirs);
}

#[test]
fn a_participant_receives_nothing_of_a_take_before_it_is_shown() {
    let mut room = MirroredRoom::new(5);
    room.apply(Action::play_script(include_str!("../../../../examples/talk.raft")));
    room.apply(LessonAction::SetPresented(true));
    for _ in 0..23 {
        assert_eq!(room.room.groups[0].run.steps, room.presenter.0.position());
        room.assert_in_sync();
        room.apply(LessonAction::Forward);
    }
    assert_eq!(room.presenter.0.talk().current, Some(7));
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn followers_mirror_any_presenter_action(choices in choices(60)) {
        let mut room = MirroredRoom::new(5);
        room.apply(ClockAction::SkipRoutine(choices.len() % 2 == 0));
        for choice in choices {
            let action = action(&room.presenter.0, choice);
            room.apply(action);
            room.assert_in_sync();
        }
    }
}

#[test]
fn a_follower_does_not_replay_a_command_before_the_presenter() {
    let mut room = MirroredRoom::new(5);
    let record = [(0, 170, 166), (0, 207, 51), (0, 186, 54), (7, 0, 0), (16, 56, 0)];
    let replay = [(39, 171, 0), (6, 0, 0), (0, 117, 96), (13, 0, 0)];
    for choice in record.into_iter().chain(replay) {
        room.apply(action(&room.presenter.0, choice));
        room.assert_in_sync();
    }
    assert!(room.app.0.timeline().is_at_end());
}

#[test]
fn a_follower_keeps_up_when_play_completes_a_held_step() {
    for crashes_first in [false, true] {
        let mut room = MirroredRoom::new(5);
        room.apply(ClockAction::ToggleHold);
        if crashes_first {
            room.apply(ClusterAction::Execute(Command::Crash(s(1))));
        }
        room.apply(SeatAction::Take(s(4)));
        room.apply(ClockAction::Step);
        assert!(room.presenter.0.playback().prompt().is_some());
        room.apply(ClockAction::PlayPause);
        room.assert_in_sync();
    }
}

#[test]
fn a_tab_that_navigates_stops_following_until_it_rejoins() {
    let mut room = MirroredRoom::new(3);
    room.apply(ClockAction::PlayPause);
    room.apply(ClockAction::Step);
    assert!(room.app.0.room().presenter_time().is_some());
    room.app.apply(TravelAction::Back);
    assert_eq!(room.app.0.room().presenter_time(), None);
    room.follow();
    room.assert_in_sync();
    assert!(room.app.0.room().presenter_time().is_some());
}

/// Returns a room in which a participant plays S3, which S1 has asked for its vote.
fn at_vote_prompt() -> MirroredRoom {
    let mut room = MirroredRoom::new(3);
    room.seat = Some(s(3));
    room.apply(SeatAction::Take(s(3)));
    room.apply(ClockAction::ToggleHold);
    room.apply(ClusterAction::Execute(Command::Timeout(s(1))));
    let in_flight = room.presenter.cluster().network().envelopes();
    let envelope =
        in_flight.iter().find(|envelope| envelope.to == s(3)).expect("the message is in flight").id;
    room.apply(ClusterAction::Deliver(envelope));
    room
}

#[test]
fn a_prompt_appears_for_the_participant_who_plays_the_server() {
    let mut room = at_vote_prompt();
    let [one, other] = [&room.presenter, &room.app].map(|app| app.0.playback().prompt().cloned());
    let (one, other) =
        (one.expect("a prompt is open"), other.expect("the participant is prompted too"));
    assert_eq!(one.turn.questions(), other.turn.questions());

    // The prompt does not reopen while the answer is in flight.
    for (nth, question) in other.turn.questions().iter().enumerate() {
        let text = question.write_answer(&question.correct).expect("the answer can be serialized");
        assert_eq!(question.read_answer(&text).as_ref(), Some(&question.correct));
        room.app.apply(SeatAction::Choose(nth, question.correct.clone()));
    }
    room.app.apply(SeatAction::Answer);
    room.mirror.mark_answered(&room.room.groups[0].shown);
    room.follow();
    assert!(room.app.0.playback().prompt().is_none() && room.app.0.seats().verdict().is_some());
    // If the answer is rejected, the prompt opens again.
    let (app, mirror) = (room.app.0.clone(), room.mirror.clone());
    room.mirror.reopen_prompt();
    room.follow();
    assert!(room.app.0.playback().prompt().is_some());
    (room.app.0, room.mirror) = (app, mirror);

    for (nth, question) in one.turn.questions().iter().enumerate() {
        room.apply(SeatAction::Choose(nth, question.correct.clone()));
    }
    room.apply(SeatAction::Answer);
    room.assert_in_sync();
    assert!(room.app.0.seats().verdict().is_some(), "the verdict is still shown");
    assert_eq!(room.app.0.seats().score().of(s(3)), Points { correct: 3, asked: 3 });
}

#[test]
fn a_reload_keeps_the_prompt_open() {
    let mut room = at_vote_prompt();
    let (restored, _) = AppState::restored(&room.app.0.stored()).expect("the run can be replayed");
    (room.app.0, room.mirror) = (restored, RunMirror::default());
    room.follow();
    let question =
        room.app.0.playback().prompt().expect("a prompt is open").turn.questions()[0].clone();
    room.app.apply(SeatAction::Choose(0, question.correct));
    assert!(room.app.0.playback().prompt().is_some(), "the prompt can be answered");
}

#[test]
fn a_participant_without_a_seat_is_not_prompted() {
    let mut room = at_vote_prompt();
    room.seat = None;
    room.follow();
    assert!(room.app.0.playback().prompt().is_none());
    assert!(room.presenter.0.playback().prompt().is_some());
}

/// A presenter's tab with its conductor, and the room that it drives.
struct ConductedRoom {
    app: TestApp,
    conductor: Conductor,
    room: Room,
    connected: Vec<ParticipantId>,
    now_ms: u64,
}

impl ConductedRoom {
    /// Creates a room in which `participant_count` participants play S3, which S1 has asked for its
    /// vote.
    fn at_vote_prompt(participant_count: u32, answering: Answering) -> Self {
        let mut app = TestApp::new(3);
        app.apply(ClockAction::ToggleHold);
        let connected = (1..=participant_count).map(ParticipantId).collect();
        let room = Room::default();
        let mut it = Self { app, conductor: Conductor::new(0), room, connected, now_ms: 1_000 };
        let seat = Some(RoomSeat { group: 0, server: 3 });
        for id in it.connected.clone() {
            it.receive(Some(id), RoomAction::Join { name: String::new() });
        }
        it.receive(None, RoomAction::Seat(it.connected.iter().map(|id| (*id, seat)).collect()));
        it.receive(None, RoomAction::Answering(answering));
        it.app.apply(ClusterAction::Execute(Command::Timeout(s(1))));
        let in_flight = it.app.cluster().network().envelopes();
        let envelope = in_flight
            .iter()
            .find(|envelope| envelope.to == s(3))
            .expect("the message is in flight")
            .id;
        it.app.apply(ClusterAction::Deliver(envelope));
        it.settle();
        it
    }

    fn receive(&mut self, by: Option<ParticipantId>, room_action: RoomAction) {
        assert_eq!(self.room.check(by, &room_action), Ok(()), "{room_action:?}");
        let entry = RoomEntry {
            number: self.room.number + 1,
            at_ms: 0,
            by,
            action: room_action,
            names: Vec::new(),
        };
        self.room.apply(&entry);
        self.settle();
    }

    /// Runs the conductor until it has nothing left to do.
    fn settle(&mut self) {
        let now = self.app.cluster().now();
        while let Some(step) =
            self.conductor.next(&self.app.0, &self.room, &self.connected, now, self.now_ms)
        {
            for action in step.actions {
                self.app.try_apply(action);
            }
            if let Some(room_action) = step.room_action {
                assert_eq!(self.room.check(None, &room_action), Ok(()), "{room_action:?}");
                let number = self.room.number + 1;
                self.room.apply(&RoomEntry {
                    number,
                    at_ms: 0,
                    by: None,
                    action: room_action,
                    names: Vec::new(),
                });
            }
        }
    }

    /// Submits an answer from participant `by`: the correct one if `is_correct` is set, and
    /// otherwise a wrong one that denies the vote.
    fn submit_answer(&mut self, by: u32, is_correct: bool) {
        let prompt = self.app.0.playback().prompt().expect("a prompt is open").clone();
        let text = |(nth, question): (usize, &lesson::seat::Question)| {
            let other = || question.choices.iter().find(|it| **it != question.correct);
            let answer = if is_correct || nth > 0 { Some(&question.correct) } else { other() };
            question
                .write_answer(answer.expect("there is a wrong choice"))
                .expect("the answer can be serialized")
        };
        let answers: Vec<String> = prompt.turn.questions().iter().enumerate().map(text).collect();
        let position = self.app.0.position();
        self.receive(
            Some(ParticipantId(by)),
            RoomAction::Answer { position, answers: answers.join(",") },
        );
    }

    /// Hands the room to another of the presenter's tabs, which knows only the room's state.
    fn switch_conductor(&mut self) {
        let taken = RunMirror::default().take_over(&TestApp::new(5).0, &self.room, 0);
        self.app = TestApp(taken);
        self.conductor = Conductor::new(0);
        self.settle();
    }

    fn points(&self) -> Vec<(u32, u32)> {
        self.room.participants.values().map(|it| (it.correct, it.answered)).collect()
    }

    /// Returns the candidate that S3 has voted for.
    fn vote(&self) -> Option<ServerId> {
        self.app.cluster().nodes()[2].persistent().voted_for
    }
}

#[test]
fn the_first_answer_is_scored_and_the_server_follows_raft() {
    let mut room = ConductedRoom::at_vote_prompt(2, Answering::default());
    room.submit_answer(2, false);
    assert!(room.app.0.playback().prompt().is_none());
    assert_eq!((room.vote(), room.points()), (Some(s(1)), vec![(0, 0), (0, 1)]));
}

#[test]
fn a_wrong_answer_can_be_executed() {
    let mut room = ConductedRoom::at_vote_prompt(
        1,
        Answering { applies_wrong_answers: true, ..Answering::default() },
    );
    room.submit_answer(1, false);
    assert_eq!((room.vote(), room.points()), (None, vec![(0, 1)]));
}

#[test]
fn the_majority_answer_counts_once_all_have_answered() {
    let together = SharedSeatRule::Majority;
    let mut room = ConductedRoom::at_vote_prompt(
        3,
        Answering {
            applies_wrong_answers: true,
            shared_seat_rule: together,
            ..Answering::default()
        },
    );
    room.submit_answer(1, false);
    room.submit_answer(2, true);
    assert!(room.app.0.playback().prompt().is_some(), "one answer is still missing");
    room.submit_answer(3, true);
    assert_eq!((room.vote(), room.points()), (Some(s(1)), vec![(0, 1), (1, 1), (1, 1)]));
}

#[test]
fn the_correct_answer_is_applied_after_the_time_limit() {
    let mut room =
        ConductedRoom::at_vote_prompt(1, Answering { limit_s: 30, ..Answering::default() });
    room.now_ms += 29_999;
    room.settle();
    assert!(room.app.0.playback().prompt().is_some());
    room.now_ms += 1;
    room.settle();
    assert_eq!((room.vote(), room.points()), (Some(s(1)), vec![(0, 0)]));
}

#[test]
fn a_delivery_requested_during_a_prompt_waits_for_the_answer() {
    let mut room = ConductedRoom::at_vote_prompt(2, Answering::default());
    let seat = Some(RoomSeat { group: 0, server: 1 });
    room.receive(None, RoomAction::Seat(vec![(ParticipantId(2), seat)]));
    let in_flight = room.app.cluster().network().envelopes();
    let envelope = in_flight
        .iter()
        .find(|envelope| envelope.to == s(2))
        .expect("S2 is asked for its vote")
        .id
        .0;
    room.receive(Some(ParticipantId(2)), RoomAction::Deliver { message: envelope });
    let vote = |room: &ConductedRoom| room.app.cluster().nodes()[1].persistent().voted_for;
    assert_eq!((room.app.0.playback().prompt().is_some(), vote(&room)), (true, None));
    room.submit_answer(1, true);
    assert_eq!((room.vote(), vote(&room)), (Some(s(1)), Some(s(1))));
}

#[test]
fn answers_and_deliveries_survive_a_change_of_conductor() {
    let together = SharedSeatRule::Majority;
    let mut room = ConductedRoom::at_vote_prompt(
        3,
        Answering { shared_seat_rule: together, ..Answering::default() },
    );
    let seat = Some(RoomSeat { group: 0, server: 1 });
    room.receive(None, RoomAction::Seat(vec![(ParticipantId(3), seat)]));
    let in_flight = room.app.cluster().network().envelopes();
    let envelope = in_flight
        .iter()
        .find(|envelope| envelope.to == s(2))
        .expect("S2 is asked for its vote")
        .id
        .0;
    room.receive(Some(ParticipantId(3)), RoomAction::Deliver { message: envelope });
    room.submit_answer(1, true);
    room.switch_conductor();
    assert!(room.app.0.playback().prompt().is_some(), "one answer is still missing");
    room.submit_answer(2, true);
    let votes = || room.app.cluster().nodes()[1..].iter().map(|it| it.persistent().voted_for);
    assert!(votes().all(|vote| vote == Some(s(1))));
    assert_eq!(room.points(), [(1, 1), (1, 1), (0, 0)]);
}

#[test]
fn repeated_answers_count_once() {
    let together = SharedSeatRule::Majority;
    let mut room = ConductedRoom::at_vote_prompt(
        3,
        Answering {
            applies_wrong_answers: true,
            shared_seat_rule: together,
            ..Answering::default()
        },
    );
    for _ in 0..3 {
        room.submit_answer(1, false);
    }
    assert!(room.app.0.playback().prompt().is_some(), "two answers are still missing");
}

#[test]
fn a_group_with_a_leader_is_ahead_of_one_without() {
    let (fresh, (elected, _)) = (TestApp::new(3), TestApp::with_leader(3));
    assert_eq!(most_advanced([fresh.cluster(), elected.cluster()]), Some(1));
    assert_eq!(
        most_advanced([elected.cluster(), fresh.cluster(), elected.cluster()]),
        None,
        "two groups are tied"
    );
    assert_eq!(most_advanced([elected.cluster()]), None, "a single group has no rival");
}

#[test]
fn a_group_that_has_committed_more_is_ahead() {
    let (elected, mut busy) = (TestApp::with_leader(3).0, TestApp::with_leader(3).0);
    busy.apply(ClusterAction::Request(None));
    busy.step_until(|app| app.cluster().safety().is_some_and(|it| it.committed_len() > 0));
    assert_eq!(most_advanced([elected.cluster(), busy.cluster()]), Some(1));
}

#[test]
fn a_delivery_that_would_derail_the_lesson_waits() {
    let mut room = ConductedRoom::at_vote_prompt(2, Answering::default());
    room.app = TestApp(super::lesson::lesson_state());
    room.conductor = Conductor::new(0);
    room.receive(
        None,
        RoomAction::Seat(vec![(ParticipantId(1), Some(RoomSeat { group: 0, server: 1 }))]),
    );
    room.receive(None, RoomAction::Seat(vec![(ParticipantId(2), None)]));
    room.app.apply(LessonAction::Forward);
    room.settle();
    room.submit_answer(1, true);
    let envelope = |room: &ConductedRoom, to| {
        let in_flight = room.app.cluster().network().envelopes();
        in_flight
            .iter()
            .find(|envelope| (envelope.from, envelope.to) == (s(1), s(to)))
            .map(|envelope| envelope.id.0)
    };
    let early = envelope(&room, 3).expect("S1 sent a request to S3");
    room.receive(Some(ParticipantId(1)), RoomAction::Deliver { message: early });
    assert_eq!(envelope(&room, 3), Some(early), "the lesson delivers to S2 first");
    assert_eq!(room.room.groups[0].requests.len(), 1, "the request is still pending");
    let correct = envelope(&room, 2).expect("S1 sent a request to S2");
    room.receive(Some(ParticipantId(1)), RoomAction::Deliver { message: correct });
    assert_eq!(envelope(&room, 2), None);
    assert!(!room.app.0.has_diverged());
    // Once the lesson is closed, the message no longer has to wait.
    room.app.apply(LessonAction::Leave);
    room.settle();
    assert_eq!(envelope(&room, 3), None);
}

#[test]
fn side_groups_follow_the_lesson_on_the_presenter_screen() {
    let stage = super::lesson::lesson_state();
    let mut side_group = TestApp::new(3).0;
    let catch_up = |stage: &AppState, side_group: &mut AppState| {
        while let Some(action) = next_side_group_action(side_group, stage, true) {
            *side_group = side_group.clone().after(action);
        }
    };
    catch_up(&stage, &mut side_group);
    assert_eq!(side_group.cluster().checksum(), stage.cluster().checksum());
    let stage = stage.after(LessonAction::Forward);
    catch_up(&stage, &mut side_group);
    assert_eq!(
        side_group.cluster().checksum(),
        stage.cluster().checksum(),
        "S1 is a candidate here too"
    );
    // A participant plays S1 in this group, so the delivery is left to them.
    side_group = side_group.after(SeatAction::TakeOnly(ServerSet::default().with(s(1))));
    let stage = stage.after(LessonAction::Forward);
    let before = side_group.position();
    catch_up(&stage, &mut side_group);
    assert_eq!(side_group.position(), before);
    // A new page starts the same way in every group.
    let stage = stage.after(LessonAction::Forward);
    catch_up(&stage, &mut side_group);
    assert_eq!(side_group.lessons().reading().map(|it| it.page()), Some(1));
    assert_eq!(side_group.cluster().checksum(), stage.cluster().checksum());
}

#[test]
fn an_unplayed_server_delivers_its_messages_in_a_side_group() {
    let hold =
        |app: TestApp| app.0.after(ClockAction::Animate(false)).after(ClockAction::ToggleHold);
    let stage = hold(TestApp::new(3));
    let mut side_group = stage.clone().after(ClusterAction::Execute(Command::Timeout(s(1))));
    side_group = side_group.after(SeatAction::TakeOnly(ServerSet::default().with(s(2))));
    assert_eq!(
        next_side_group_action(&side_group, &stage, false),
        None,
        "automatic delivery is off"
    );
    let action =
        next_side_group_action(&side_group, &stage, true).expect("S1 has sent its requests");
    assert!(side_group.after(action).playback().prompt().is_some(), "S2 has an input waiting");
}

#[test]
fn a_new_run_selects_the_participants_own_server() {
    let mut room = at_vote_prompt();
    room.presenter = TestApp::new(5);
    room.apply(ClockAction::ToggleHold);
    assert_eq!(room.app.0.ui().selected_server(), s(3));
}

#[test]
fn a_prompt_keeps_a_covering_panel_open() {
    let mut app = TestApp::new(1);
    app.apply(SeatAction::Take(s(1)));
    app.apply(UiAction::Open(Panel::Plan));
    app.apply(ClockAction::Tick(1_000_000));
    assert!(app.0.playback().prompt().is_some());
    assert_eq!(app.0.ui().panel(), Some(Panel::Plan));
}

/// Opens a lesson with one long line, in which S3 receives a vote request and a heartbeat.
fn game(answering: Answering) -> (ConductedRoom, Rc<Lesson>) {
    let text = super::lesson::TEXT.replace("deliver S1->S2 RequestVote", "settle");
    let lesson = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    let mut room = ConductedRoom::at_vote_prompt(1, answering);
    let lesson_state = super::lesson::lesson_state().after(LessonAction::SetPresented(true));
    room.app = TestApp(lesson_state.after(LessonAction::Open(lesson.clone(), 0)));
    for _ in 0..2 {
        room.settle();
        room.app.apply(LessonAction::Forward);
    }
    room.settle();
    (room, lesson)
}

#[test]
fn a_presenter_who_reloads_mid_line_resumes_at_the_open_prompt() {
    let (mut room, lesson) = game(Answering::default());
    room.submit_answer(1, true);
    while room.app.0.playback().prompt().is_none() {
        room.app.apply(LessonAction::Forward);
    }
    room.settle();
    let published = room.room.groups[0].shown.clone();
    let (restored, _) = AppState::restored(&room.app.0.stored()).expect("the run can be replayed");
    (room.app.0, room.conductor) = (restored, Conductor::new(0));
    room.settle();
    room.app.apply(ProgressAction::Resume(Some(lesson)));
    room.settle();
    assert_eq!(room.room.groups[0].shown, published);
    room.submit_answer(1, true);
    assert_eq!(room.points(), [(2, 2)]);
}

#[test]
fn a_wrong_answer_can_be_executed_during_a_lesson() {
    let (mut room, _) = game(Answering { applies_wrong_answers: true, ..Answering::default() });
    room.submit_answer(1, false);
    assert_eq!(room.vote(), None);
    assert!(room.app.0.has_diverged());
    room.app.apply(LessonAction::Forward);
    assert!(!room.app.0.has_diverged(), "one key leads back to the game");
}

#[test]
fn a_side_group_keeps_an_executed_wrong_answer() {
    let (mut room, lesson) =
        game(Answering { applies_wrong_answers: true, ..Answering::default() });
    room.submit_answer(1, false);
    let stage = super::lesson::lesson_state().after(LessonAction::Open(lesson, 0));
    let stage = stage.after(LessonAction::Forward).after(LessonAction::Forward);
    assert_eq!(next_side_group_action(&room.app.0, &stage, true), None);
}

#[test]
fn a_group_waits_for_a_connected_participant_but_not_for_a_disconnected_one() {
    let mut room = ConductedRoom::at_vote_prompt(1, Answering::default());
    let is_prompting_after = |room: &mut ConductedRoom, ms| {
        room.now_ms += ms;
        room.settle();
        room.app.0.playback().prompt().is_some()
    };
    assert!(is_prompting_after(&mut room, 600_000));
    room.connected.clear();
    assert!(is_prompting_after(&mut room, 0) && is_prompting_after(&mut room, 29_000));
    assert!(!is_prompting_after(&mut room, 1_000));
    assert_eq!(room.vote(), Some(s(1)));
}
