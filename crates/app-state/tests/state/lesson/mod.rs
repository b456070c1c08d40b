//! Tests of stepping through a lesson, performing its tasks, and going back to exactly the same
//! state.

mod leftovers;

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Forward, LessonAction, Panel, ProgressAction,
    RunAction, SeatAction, TravelAction, UiAction,
};
use cluster::{Command, Event, Settings};
use lesson::Lesson;
use lesson::seat::Answer;
use raft::{MessageKind, ServerId, ServerSet};

pub(super) const TEXT: &str = "---
title: T
summary: S
minutes: 2
order: 1
---

One.

```raft
cluster 3
seed 7
hold
you timeout S1
deliver S1->S2 RequestVote
```

---

Two.

```raft
you deliver S2->S1
expect leader S1
you crash S1
```

---

Three.

```raft
until leader
expect not S1 leader
```
";

pub(super) fn lesson_state() -> AppState {
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let install = LessonAction::InstallCurriculum(Rc::default());
    state.after(ClockAction::Animate(false)).after(install).after(LessonAction::Open(lesson(), 0))
}

/// Returns whether the forward key leads to another step of the open lesson.
pub(super) fn has_next_step(state: &AppState) -> bool {
    let is_over = matches!(
        state.forward(),
        None | Some(Forward::NextLesson(_) | Forward::EndPlan | Forward::End)
    );
    !is_over && !state.has_diverged()
}

fn lesson() -> Rc<Lesson> {
    Rc::new(lesson::read("t", TEXT).expect("the lesson is valid"))
}

fn server(number: usize) -> ServerId {
    ServerId::new(number).expect("the server id is valid")
}

/// Returns the visible state that a step back has to restore.
fn visible_state(state: &AppState) -> impl PartialEq + std::fmt::Debug + use<> {
    let reading = state.lessons().reading().expect("a lesson is open");
    (reading.page(), reading.steps(), state.position(), state.cluster().clone())
}

fn page(state: &AppState) -> (usize, (usize, usize)) {
    let reading = state.lessons().reading().expect("a lesson is open");
    (reading.page(), reading.steps())
}

#[test]
fn a_lesson_starts_with_the_cluster_of_its_first_page() {
    let state = lesson_state();
    assert_eq!(state.cluster().nodes().len(), 3);
    assert!(state.timeline().is_holding() && !state.is_playing());
    assert_eq!(page(&state), (0, (0, 2)));
}

/// These lines must run first, because the page's text describes their result.
#[test]
fn the_lines_before_the_first_task_run_when_a_page_opens() {
    let text = TEXT.replace("you deliver S2->S1", "deliver S2->S1");
    let lesson = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    let state = lesson_state().after(LessonAction::Open(lesson, 0));
    let before = state.after(LessonAction::Forward).after(LessonAction::Forward);
    let opened = before.clone().after(LessonAction::Forward);
    assert_eq!(opened.cluster().leader(), Some(server(1)));
    assert_eq!(page(&opened), (1, (0, 1)));
    assert!(visible_state(&opened.after(LessonAction::Backward)) == visible_state(&before));
}

#[test]
fn back_exactly_reverses_forward_through_a_whole_lesson() {
    let mut state = lesson_state();
    let mut trail = vec![visible_state(&state)];
    while has_next_step(&state) {
        state = state.after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None);
        trail.push(visible_state(&state));
    }
    assert_eq!(page(&state), (2, (1, 1)));
    // The start, two steps, a page turn, two steps, a page turn and one step.
    assert_eq!(trail.len(), 8);
    for before in trail.iter().rev().skip(1) {
        state = state.after(LessonAction::Backward);
        assert!(visible_state(&state) == *before, "{:?} != {before:?}", visible_state(&state));
    }
    assert!(!state.lesson_has_previous());
}

#[test]
fn forward_after_back_reaches_the_same_state() {
    let mut state = lesson_state();
    for _ in 0..4 {
        state = state.after(LessonAction::Forward);
    }
    let expected = visible_state(&state);
    for round in 0..3 {
        for _ in 0..=round {
            state = state.after(LessonAction::Backward);
        }
        for _ in 0..=round {
            state = state.after(LessonAction::Forward);
        }
        assert!(visible_state(&state) == expected, "round {round}");
    }
}

#[test]
fn a_task_is_recognized_however_it_is_done() {
    let actions = [
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Cluster(ClusterAction::Execute(Command::Crash(server(1)))),
        Action::Lesson(LessonAction::Forward),
        Action::Clock(ClockAction::Step),
    ];
    for action in actions {
        let mut state = lesson_state();
        for _ in 0..4 {
            state = state.after(LessonAction::Forward);
        }
        let asked = state
            .lessons()
            .reading()
            .and_then(|reading| reading.requested_action())
            .expect("the page has a task");
        assert_eq!(asked.to_string(), "crash S1");
        state = state.after(action.clone());
        assert_eq!(page(&state), (1, (2, 2)), "{action:?}");
        assert!(!state.has_diverged());
    }
}

#[test]
fn another_command_leaves_the_path_and_forward_returns_to_it() {
    let mut state = lesson_state();
    for _ in 0..4 {
        state = state.after(LessonAction::Forward);
    }
    let expected = visible_state(&state);
    state = state.after(ClusterAction::Execute(Command::Crash(server(2))));
    assert!(state.has_diverged() && !has_next_step(&state));
    assert!(!state.cluster().nodes()[1].is_up());
    assert_eq!(page(&state), (1, (1, 2)));
    let returned = state.clone().after(LessonAction::Forward);
    assert!(visible_state(&returned) == expected && !returned.has_diverged());
    assert_eq!(state.forward(), Some(Forward::Undo));
    // Undo is not offered to a user who had already left the path.
    let diverged = returned.after(TravelAction::Seek(0));
    let diverged = diverged.after(ClusterAction::Execute(Command::Crash(server(2))));
    assert_eq!(diverged.forward(), Some(Forward::Return));
    // Undoing the command also returns to the path.
    let undone = state.after(TravelAction::Undo);
    assert!(visible_state(&undone) == expected && !undone.has_diverged());
}

#[test]
fn doing_the_next_step_manually_stays_on_the_path() {
    let guided = lesson_state().after(LessonAction::Forward).after(LessonAction::Forward);
    let state = lesson_state().after(ClusterAction::Execute(Command::Timeout(server(1))));
    assert!(!state.has_diverged());
    assert_eq!(page(&state), (0, (1, 2)));
    let in_flight = state.cluster().network().envelopes();
    let envelope = in_flight
        .iter()
        .find(|envelope| envelope.to == server(2))
        .expect("S2 has an input waiting")
        .id;
    let state = state.after(ClusterAction::Deliver(envelope));
    assert!(visible_state(&state) == visible_state(&guided) && !state.has_diverged());
    let back = state.after(LessonAction::Backward);
    assert_eq!(page(&back), (0, (1, 2)));
}

#[test]
fn a_closed_lesson_can_be_resumed() {
    let state = lesson_state().after(LessonAction::Forward);
    let expected = visible_state(&state);
    let left = state.after(LessonAction::Leave).after(RunAction::NewCluster(Settings::default()));
    assert!(
        left.lessons().reading().is_some_and(|reading| reading.is_closed())
            && !has_next_step(&left)
    );
    let back = left.after(LessonAction::Return);
    assert!(visible_state(&back) == expected && has_next_step(&back));
}

#[test]
fn a_lesson_that_loads_late_keeps_the_room_panel_open() {
    let opened = |panel| {
        let state = lesson_state().after(UiAction::Open(panel));
        state.after(LessonAction::Open(lesson(), 0)).ui().panel()
    };
    assert_eq!(opened(Panel::Room), Some(Panel::Room));
    assert_eq!(opened(Panel::Lessons), None);
}

#[test]
fn a_lesson_can_open_at_a_page_and_resume_after_a_reload() {
    let state = lesson_state().after(LessonAction::Open(lesson(), 2));
    assert_eq!(page(&state), (2, (0, 1)));
    let (restored, skipped) = AppState::restored(&state.stored()).expect("the run can be replayed");
    assert_eq!(skipped, 0);
    // A second reload before the lesson has loaded loses nothing.
    let (restored, _) = AppState::restored(&restored.stored()).expect("the run can be replayed");
    assert_eq!(restored.lessons().lesson_to_resume().map(|slug| &**slug), Some(&*lesson().slug));
    let restored = restored.after(ProgressAction::Resume(Some(lesson())));
    assert_eq!(restored.lessons().lesson_to_resume(), None);
    assert_eq!(visible_state(&restored), visible_state(&state));
    let ends = [state, restored].map(|state| {
        let state = state.after(ClockAction::Animate(false)).after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None);
        visible_state(&state)
    });
    assert!(ends[0] == ends[1]);
}

#[test]
fn tasks_can_be_done_out_of_order_and_survive_a_reload() {
    let text = TEXT.replace("deliver S1->S2 RequestVote", "you deliver S1->S2\nyou deliver S1->S3");
    let lesson = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    let at_task =
        lesson_state().after(LessonAction::Open(lesson.clone(), 0)).after(LessonAction::Forward);
    let to = |state: &AppState, number| {
        let mut in_flight = state.cluster().network().envelopes().iter();
        in_flight
            .find(|envelope| envelope.to == server(number))
            .expect("the message is in flight")
            .id
    };
    let later = at_task.clone().after(ClusterAction::Deliver(to(&at_task, 3)));
    assert_eq!((page(&later), later.has_diverged()), ((0, (2, 3)), false));
    let done = later.clone().after(ClusterAction::Deliver(to(&later, 2)));
    assert_eq!((page(&done), done.has_diverged()), ((0, (3, 3)), false));
    // The out-of-order step stays in the run, and the lesson resumes just before it.
    let (restored, _) = AppState::restored(&later.stored()).expect("the run can be replayed");
    let restored = restored.after(ProgressAction::Resume(Some(lesson)));
    assert_eq!(restored.cluster(), later.cluster());
    assert!(visible_state(&restored.after(LessonAction::Forward)) == visible_state(&at_task));
}

/// The second command cuts the first one's animation short, and the lesson counts both commands.
#[test]
fn a_command_during_an_animation_is_recognized() {
    let text = TEXT.replace(
        "deliver S1->S2 RequestVote",
        "you deliver S1->S2\nyou deliver S1->S3\nyou timeout S3",
    );
    let lesson = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    let at_task = lesson_state().after(LessonAction::Open(lesson, 0)).after(LessonAction::Forward);
    let envelope =
        at_task.cluster().network().envelopes().iter().find(|envelope| envelope.to == server(3));
    let deliver = ClusterAction::Deliver(envelope.expect("S3 has an input waiting").id);
    let animating = at_task.after(ClockAction::Animate(true)).after(deliver);
    assert!(animating.playback().animation().is_some());
    let done = animating.after(ClusterAction::Execute(Command::Timeout(server(3))));
    assert_eq!((page(&done), done.has_diverged()), ((0, (3, 4)), false));
}

#[test]
fn a_step_is_replayed_and_can_be_skipped() {
    let mut state = lesson_state();
    for _ in 0..6 {
        state = state.after(LessonAction::Forward);
    }
    let skipped = state.clone().after(LessonAction::Forward);
    let animating = state.after(ClockAction::Animate(true)).after(LessonAction::Forward);
    assert!(
        animating.is_playing()
            && animating.lessons().reading().is_some_and(|reading| reading.is_replaying())
    );
    assert!(!animating.has_diverged());
    // Another step skips the replay, and letting the clock run ends in the same state.
    assert!(
        visible_state(&animating.clone().after(LessonAction::Forward)) == visible_state(&skipped)
    );
    let mut replayed = animating.clone();
    let mut now = replayed.cluster().now();
    while replayed.lessons().reading().is_some_and(|reading| reading.is_replaying()) {
        now += 1_000;
        replayed = replayed.after(ClockAction::Tick(now));
        assert!(now < 10_000_000, "the replay never ends");
    }
    assert!(visible_state(&replayed) == visible_state(&skipped) && !replayed.is_playing());
    assert!(replayed.timeline().is_holding());
    // Going back during the replay reverts the step.
    let back = animating.after(ClockAction::Tick(50_000)).after(LessonAction::Backward);
    assert_eq!(page(&back), (2, (0, 1)));
    assert!(!back.has_diverged());
}

/// The replay belongs to the old run, so it must not continue on the new one.
#[test]
fn a_new_run_ends_the_replay() {
    let mut state = lesson_state();
    for _ in 0..6 {
        state = state.after(LessonAction::Forward);
    }
    let animating = state.after(ClockAction::Animate(true)).after(LessonAction::Forward);
    assert!(animating.lessons().reading().is_some_and(|reading| reading.is_replaying()));
    let others: [Action; 3] = [
        RunAction::NewCluster(Settings { servers: 7, ..Settings::default() }).into(),
        Action::play_script("cluster 7\nflow\nuntil leader\n"),
        RunAction::Open(Rc::new(AppState::saved(
            &AppState::new(Settings { servers: 7, ..Settings::default() })
                .expect("the settings are valid"),
        )))
        .into(),
    ];
    for other in others {
        let state = animating.clone().after(other);
        assert!(!state.lessons().reading().is_some_and(|reading| reading.is_replaying()));
        let later = state.cluster().now() + 100_000;
        let state = state.after(ClockAction::Tick(later)).after(ClockAction::Step);
        assert_eq!(state.cluster().nodes().len(), 7, "the new run stays");
    }
}

#[test]
fn a_delivery_step_is_animated_first() {
    let state = lesson_state().after(LessonAction::Forward).after(ClockAction::Animate(true));
    let delivering = state.clone().after(LessonAction::Forward);
    let animation = delivering.playback().animation().expect("the delivery is animated");
    assert!(animation.message.is_some());
    let done = delivering.clone().after(ClockAction::FinishStep(animation.number));
    assert_eq!(page(&done), (0, (2, 2)));
    assert_eq!(page(&delivering.after(LessonAction::Backward)), (0, (1, 2)));
}

#[test]
fn a_failing_line_is_reported_with_its_number() {
    let text = TEXT.replace("expect leader S1", "expect leader S2");
    let broken = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    let mut state = lesson_state().after(LessonAction::Open(broken, 0));
    for _ in 0..4 {
        state = state.after(LessonAction::Forward);
    }
    let notice = format!("{:?}", state.ui().notice());
    assert!(notice.contains("line: 24"), "{notice}");
}

/// Opens the test lesson with the user in S2's seat from the first page on.
fn seated() -> AppState {
    let text = TEXT.replace("timeout S1\n", "timeout S1\nask S2\n");
    let lesson = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    lesson_state().after(LessonAction::Open(lesson, 0))
}

#[test]
fn a_lesson_pauses_at_a_prompt_and_continues_after_the_answer() {
    let at_seat = seated().after(LessonAction::Forward).after(LessonAction::Forward);
    let prompt = at_seat.playback().prompt().expect("a prompt is open");
    assert_eq!(prompt.turn.server(), server(2));
    assert_eq!(page(&at_seat), (0, (1, 2)));
    // The lesson continues as written whatever the answer is, even if the prompt is skipped.
    let unseated = lesson_state().after(LessonAction::Forward).after(LessonAction::Forward);
    for action in [
        Action::Seat(SeatAction::Answer),
        Action::Lesson(LessonAction::Forward),
        Action::Seat(SeatAction::Reveal),
    ] {
        let mut answered = at_seat.clone();
        for (nth, question) in prompt.turn.questions().iter().enumerate() {
            let wrong = question.choices.last().cloned().or(question.previous.clone());
            if let Some(wrong) = wrong {
                answered = answered.after(SeatAction::Choose(nth, wrong));
            }
        }
        let done = answered.after(action.clone());
        assert_eq!(
            (page(&done), done.position()),
            ((0, (2, 2)), unseated.position()),
            "{action:?}"
        );
        assert!(done.cluster() == unseated.cluster() && !done.has_diverged(), "{action:?}");
        let question = done.after(LessonAction::Backward);
        assert!(
            question.playback().prompt().is_some_and(|it| it.turn == prompt.turn),
            "{action:?}"
        );
        let back = question.after(LessonAction::Backward);
        assert_eq!(page(&back), (0, (1, 2)));
        assert!(back.playback().prompt().is_none() && !back.has_diverged());
        assert!(back.after(LessonAction::Forward).playback().prompt().is_some());
    }
    let back = at_seat.after(LessonAction::Backward);
    assert!(back.playback().prompt().is_none() && page(&back) == (0, (1, 2)));
}

#[test]
fn a_manual_delivery_prompts_and_back_returns_to_the_prompt() {
    let state = seated().after(LessonAction::Forward);
    let in_flight = state.cluster().network().envelopes();
    let envelope = in_flight
        .iter()
        .find(|envelope| envelope.to == server(2))
        .expect("S2 has an input waiting")
        .id;
    let at_seat = state.clone().after(ClusterAction::Deliver(envelope));
    let prompt = at_seat.playback().prompt().expect("a prompt is open").clone();
    let done = at_seat.after(SeatAction::Reveal);
    assert_eq!((page(&done), done.has_diverged()), ((0, (2, 2)), false));
    let question = done.after(LessonAction::Backward);
    assert!(question.playback().prompt().is_some_and(|it| it.turn == prompt.turn));
    assert_eq!((page(&question), question.has_diverged()), ((0, (1, 2)), false));
    let back = question.after(LessonAction::Backward);
    assert!(visible_state(&back) == visible_state(&state) && back.playback().prompt().is_none());
}

/// Opens a lesson whose lines run several commands each, with the user in these seats.
fn with_long_lines(seats: &str) -> AppState {
    let text = TEXT
        .replace(
            "timeout S1\ndeliver S1->S2 RequestVote\n",
            "timeout S1\nASK\nsettle\nexpect leader S1\n",
        )
        .replace("deliver S2->S1\nexpect leader S1\nyou crash S1\n", "crash S1\n")
        .replace("ASK", seats);
    let lesson = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    lesson_state().after(LessonAction::Open(lesson, 0))
}

/// Returns all events up to the current position.
fn events(state: &AppState) -> Vec<Event> {
    let steps = state.history().branch().steps(0..state.position());
    steps.iter().flat_map(|step| step.events.to_vec()).collect()
}

/// Answers the prompt correctly or incorrectly, and continues.
fn answer(mut state: AppState, is_correct: bool) -> AppState {
    let prompt = state.playback().prompt().expect("a prompt is open").clone();
    for (nth, question) in prompt.turn.questions().iter().enumerate() {
        let other = question.choices.iter().find(|choice| **choice != question.correct);
        let wrong = other.cloned().unwrap_or(Answer::Number(1_000));
        let answer = if is_correct { question.correct.clone() } else { wrong };
        state = state.after(SeatAction::Choose(nth, answer));
    }
    state = state.after(SeatAction::Answer);
    assert!(state.seats().verdict().is_some());
    state.after(SeatAction::Continue)
}

#[test]
fn the_score_counts_the_first_try_at_playing_a_server() {
    let score = |state: &AppState| Some(state.lessons().first_tries());
    // S2 gets messages on the first and the last page.
    let asked = seated().after(LessonAction::Forward).after(LessonAction::Forward);
    assert_eq!(score(&answer(asked.clone(), true)), Some((1, 2)));
    assert_eq!(score(&asked.clone().after(SeatAction::Reveal)), Some((0, 2)));
    let wrong = answer(asked, false);
    assert_eq!(score(&wrong), Some((0, 2)));
    let lesson = wrong.lessons().reading().map(|reading| reading.lesson().clone());
    let (restored, _) = AppState::restored(&wrong.stored()).expect("the run can be replayed");
    assert_eq!(score(&restored.after(ProgressAction::Resume(lesson))), Some((0, 2)));
    let mut again = wrong.after(LessonAction::Backward);
    if again.playback().prompt().is_none() {
        again = again.after(LessonAction::Forward);
    }
    assert_eq!(score(&answer(again, true)), Some((0, 2)));
    // A server that the user chose to play is not one of the lesson's exercises.
    let own = lesson_state().after(LessonAction::Forward).after(SeatAction::Take(server(2)));
    assert_eq!(score(&answer(own.after(LessonAction::Forward), true)), Some((0, 0)));
}

#[test]
fn a_long_line_prompts_for_each_message_to_the_seat() {
    let (mut unseated, mut state) = (with_long_lines("ask nobody"), with_long_lines("ask S1 S3"));
    let mut asked = Vec::new();
    for is_correct in [true, false].into_iter().cycle().take(4) {
        unseated = unseated.after(LessonAction::Forward);
        state = state.after(LessonAction::Forward);
        while let Some(it) = state.playback().prompt() {
            assert!(!state.has_diverged() && has_next_step(&state) && state.lesson_has_previous());
            asked.push((
                it.turn.server(),
                it.turn.message().map(|envelope| envelope.message.kind()),
            ));
            state = answer(state, is_correct);
            assert_eq!(state.ui().notice(), None);
        }
        assert!(
            visible_state(&state) == visible_state(&unseated),
            "{:?} != {:?}",
            visible_state(&state),
            visible_state(&unseated)
        );
        assert_eq!(events(&state), events(&unseated));
    }
    assert_eq!(page(&state), (1, (1, 1)));
    let all = |server, kind| asked.iter().filter(|it| **it == (server, kind)).count();
    assert_eq!(all(server(3), Some(MessageKind::RequestVote)), 1);
    assert_eq!(all(server(1), Some(MessageKind::RequestVoteReply)), 2);
    assert_eq!(all(server(3), Some(MessageKind::AppendEntries)), 1);
}

#[test]
fn back_in_a_long_line_visits_each_prompt() {
    let before = with_long_lines("ask S1 S3").after(LessonAction::Forward);
    let mut state = before.clone().after(LessonAction::Forward);
    let mut questions = Vec::new();
    while let Some(it) = state.playback().prompt() {
        questions.push((it.turn.clone(), state.cluster().clone()));
        state = state.after(SeatAction::Reveal);
        if state.lessons().reading().is_some_and(|reading| reading.steps() != (2, 2)) {
            state = state.after(SeatAction::Continue);
        }
    }
    assert!(questions.len() > 3);
    // The last verdict is still shown, so Back leads to its prompt first.
    for (turn, cluster) in questions.iter().rev() {
        state = state.after(LessonAction::Backward);
        assert!(state.playback().prompt().is_some_and(|it| it.turn == *turn));
        assert_eq!((state.cluster(), page(&state)), (cluster, (0, (1, 2))));
        assert!(!state.has_diverged());
    }
    state = state.after(LessonAction::Backward);
    assert!(visible_state(&state) == visible_state(&before) && state.playback().prompt().is_none());
    // From a verdict in the middle of the line, Back also leads to its prompt.
    let animating = state.after(LessonAction::Forward).after(SeatAction::Reveal);
    let question = animating.after(TravelAction::Back);
    assert!(question.playback().prompt().is_some_and(|it| it.turn == questions[0].0));
}

/// Advances to the last page, which runs the clock while messages are held.
fn at_last_page(animate: bool) -> AppState {
    let mut state = with_long_lines("ask nobody");
    while page(&state) != (2, (0, 1)) {
        state = state.after(LessonAction::Forward);
    }
    state.after(SeatAction::TakeOnly(ServerSet::first(3))).after(ClockAction::Animate(animate))
}

/// Runs the clock until the replay has finished.
fn finish_replay(mut state: AppState) -> AppState {
    let mut now = state.cluster().now();
    while state.lessons().reading().is_some_and(|reading| reading.is_replaying()) {
        assert!(state.is_playing() && !state.has_diverged());
        now += 1_000;
        state = state.after(ClockAction::Tick(now));
        assert!(now < 10_000_000, "the replay never ends");
    }
    state
}

#[test]
fn a_clock_replay_stops_at_each_prompt() {
    let unseated = at_last_page(false).after(SeatAction::TakeOnly(ServerSet::default()));
    let unseated = unseated.after(LessonAction::Forward);
    for skips in [false, true] {
        let mut state = at_last_page(true).after(LessonAction::Forward);
        let mut asked = 0;
        loop {
            let is_replaying =
                state.lessons().reading().is_some_and(|reading| reading.is_replaying());
            state = match skips && is_replaying {
                true => state.after(LessonAction::Forward),
                false => finish_replay(state),
            };
            let Some(it) = state.playback().prompt() else {
                break;
            };
            assert_eq!(
                state.cluster().now() + 1,
                it.turn.events()[0].at,
                "the prompt opens just before its event"
            );
            asked += 1;
            state = answer(state, asked % 2 == 0);
        }
        assert!(asked > 1, "{asked}");
        assert!(visible_state(&state) == visible_state(&unseated) && state.timeline().is_holding());
        assert_eq!(events(&state), events(&unseated));
    }
}

#[test]
fn back_during_a_replay_returns_to_the_previous_prompt_or_step() {
    let before = at_last_page(true);
    let animating = before.clone().after(LessonAction::Forward);
    assert!(
        visible_state(&animating.clone().after(LessonAction::Backward)) == visible_state(&before)
    );
    let first = finish_replay(animating);
    let turn = first.playback().prompt().expect("a prompt is open").turn.clone();
    let animating = answer(first, true);
    assert!(animating.lessons().reading().is_some_and(|reading| reading.is_replaying()));
    let question = animating.after(LessonAction::Backward);
    assert!(question.playback().prompt().is_some_and(|it| it.turn == turn));
    assert!(!question.lessons().reading().is_some_and(|reading| reading.is_replaying()));
}

#[test]
fn leaving_the_seat_plays_the_rest_of_the_line() {
    let unseated =
        with_long_lines("ask nobody").after(LessonAction::Forward).after(LessonAction::Forward);
    let state = with_long_lines("ask S3").after(LessonAction::Forward).after(LessonAction::Forward);
    assert!(state.playback().prompt().is_some());
    let left = state.clone().after(SeatAction::Leave(server(3)));
    assert!(left.playback().prompt().is_none() && visible_state(&left) == visible_state(&unseated));
    // Closing the lesson or issuing another command at the prompt takes the run off the path.
    for action in [
        Action::Lesson(LessonAction::Leave),
        Action::Cluster(ClusterAction::Execute(Command::Crash(server(2)))),
    ] {
        let diverged = state.clone().after(action);
        assert!(diverged.playback().prompt().is_none() && diverged.has_diverged());
        let back = diverged.after(LessonAction::Return);
        assert!(!back.has_diverged() && page(&back) == (0, (1, 2)));
    }
}

#[test]
fn a_reload_restarts_an_interrupted_line() {
    let before = with_long_lines("ask S3").after(LessonAction::Forward);
    let state = before.clone().after(LessonAction::Forward).after(SeatAction::Reveal);
    assert!(state.seats().verdict().is_some());
    let reading = state.lessons().reading().expect("the lesson is open");
    let lesson = reading.lesson().clone();
    let (restored, _) = AppState::restored(&state.stored()).expect("the run can be replayed");
    let restored = restored.after(ProgressAction::Resume(Some(lesson)));
    assert!(visible_state(&restored) == visible_state(&before) && !restored.has_diverged());
    assert_eq!(restored.seats().taken(), before.seats().taken());
    let again = restored.after(ClockAction::Animate(false)).after(LessonAction::Forward);
    assert!(again.playback().prompt().is_some());
}

/// Returns all English lessons. Their commands are the same in every language.
pub(super) fn lessons() -> Vec<Rc<Lesson>> {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/lessons/en"));
    let paths =
        files.expect("there are lessons").map(|file| file.expect("the entry is readable").path());
    let lesson = |path: &std::path::PathBuf| {
        let slug = path.file_stem().and_then(|stem| stem.to_str()).expect("the file has a name");
        let text = std::fs::read_to_string(path).expect("the lesson is readable");
        Rc::new(lesson::read(slug, &text).expect("the lesson is valid"))
    };
    let is_lesson = |path: &std::path::PathBuf| path.extension().is_some_and(|it| it == "md");
    paths.filter(is_lesson).map(|path| lesson(&path)).collect()
}

/// The user's answers cannot derail a lesson: it runs the same as when the user plays no server.
#[test]
fn every_lesson_runs_as_written_with_the_user_in_all_seats() {
    let mut asked = 0;
    for lesson in lessons() {
        let mut unseated = lesson_state().after(LessonAction::Open(lesson.clone(), 0));
        let mut state = unseated.clone();
        while has_next_step(&unseated) {
            unseated = unseated
                .after(LessonAction::Forward)
                .after(SeatAction::TakeOnly(ServerSet::default()));
            state =
                state.after(SeatAction::TakeOnly(ServerSet::first(9))).after(LessonAction::Forward);
            while state.playback().prompt().is_some() {
                asked += 1;
                state = answer(state, asked % 3 > 0);
            }
            assert_eq!(
                (state.ui().notice(), unseated.ui().notice()),
                (None, None),
                "{}",
                lesson.slug
            );
            assert!(
                visible_state(&state) == visible_state(&unseated),
                "{} {:?}",
                lesson.slug,
                page(&unseated)
            );
            assert!(!state.has_diverged(), "{} {:?}", lesson.slug, page(&unseated));
        }
        assert_eq!(events(&state), events(&unseated), "{}", lesson.slug);
    }
    assert!(asked > 500, "{asked}");
}

/// A small screen shows only one server in full, which must be the one that the page is about.
#[test]
fn a_page_selects_the_server_that_it_is_about() {
    let text =
        TEXT.replace("Two.", "Two: [look](#S2-log).").replace("you crash S1", "you timeout S3");
    let text = text.replace("expect not S1 leader\n", "");
    let lesson = Rc::new(lesson::read("t", &text).expect("the lesson is valid"));
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let state = state.after(ClockAction::Animate(false)).after(LessonAction::Open(lesson, 1));
    assert_eq!(state.ui().selected_server(), server(2));
    let asked = state.after(LessonAction::Forward);
    assert_eq!(asked.ui().selected_server(), server(3));
    assert_eq!(asked.after(LessonAction::Backward).ui().selected_server(), server(2));
}

/// The browser's Back and Forward buttons show an earlier page as the user left it, and a later
/// page from its start. Such a move can be undone.
#[test]
fn a_revisited_page_is_as_it_was_left() {
    let mut state = lesson_state();
    let mut left = Vec::new();
    while has_next_step(&state) {
        let before = state.clone();
        state = state.after(LessonAction::Forward);
        if page(&state).0 > page(&before).0 {
            left.push(before);
        }
    }
    let end = state.clone();
    for number in [1, 0] {
        let back = end.clone().after(ProgressAction::Visit(Some(number)));
        assert!(visible_state(&back) == visible_state(&left[number]), "{:?}", visible_state(&back));
        assert!(visible_state(&back.after(TravelAction::Undo)) == visible_state(&end));
    }
    let first = end.after(ProgressAction::Visit(Some(0)));
    let second = first.clone().after(ProgressAction::Visit(Some(1)));
    assert!(visible_state(&second) == visible_state(&first.after(LessonAction::Forward)));
    let third = second.after(ProgressAction::Visit(Some(2)));
    assert!(visible_state(&third) == visible_state(&left[1].clone().after(LessonAction::Forward)));
    assert_eq!(third.ui().notice(), None);
}

#[test]
fn leaving_the_lessons_restores_the_earlier_run() {
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let played = state.after(ClockAction::Animate(false)).after(ClockAction::Step);
    let lesson = played.clone().after(LessonAction::Open(lesson(), 1));
    let another = lesson::read("u", TEXT).expect("the lesson is valid");
    let another = lesson.after(LessonAction::Open(another.into(), 0));
    let back = another.clone().after(ProgressAction::Visit(None));
    assert_eq!((back.cluster(), back.lessons().is_open()), (played.cluster(), false));
    let again = back.after(ProgressAction::Visit(Some(0)));
    assert!(again.lessons().is_open() && visible_state(&again) == visible_state(&another));
    // A user who has left the path keeps the resulting run.
    let free = again.after(ClusterAction::Execute(Command::Crash(server(2))));
    let left = free.clone().after(ProgressAction::Visit(None));
    assert_eq!((left.cluster(), left.lessons().is_open()), (free.cluster(), false));
}
