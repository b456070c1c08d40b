//! Tests of the multiple-choice questions in lessons: second tries, and repeating wrongly answered
//! questions at the end.

use std::rc::Rc;

use app_state::{
    AppState, ClockAction, ClusterAction, Forward, LessonAction, ProgressAction, SeatAction,
    TravelAction,
};
use cluster::{Cluster, Settings};
use lesson::{Curriculum, Lesson};
use raft::ServerId;
use test_support::lessons::{QUESTIONS, lesson_file};

fn lesson() -> Rc<Lesson> {
    Rc::new(lesson::read("t", &lesson_file(&QUESTIONS)).expect("the lesson is valid"))
}

fn lesson_state() -> AppState {
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let install = LessonAction::InstallCurriculum(Rc::default());
    state.after(ClockAction::Animate(false)).after(install).after(LessonAction::Open(lesson(), 0))
}

fn choose(state: &AppState, choices: &[usize]) -> AppState {
    choices.iter().fold(state.clone(), |state, nth| state.after(LessonAction::Choose(*nth)))
}

fn forward(state: &AppState) -> AppState {
    state.clone().after(LessonAction::Forward)
}

/// Returns the page, whether its question is open, the forward action and the cluster.
fn visible_state(state: &AppState) -> (usize, bool, Option<Forward>, Rc<Cluster>) {
    let reading = state.lessons().reading().expect("a lesson is open");
    let (page, is_open) = (reading.page(), reading.has_open_question());
    (page, is_open, state.forward(), state.cluster().clone())
}

fn first_tries(state: &AppState) -> (usize, usize) {
    state.lessons().first_tries()
}

#[test]
fn a_wrong_answer_allows_another_try() {
    let start = lesson_state();
    let wrong = choose(&start, &[0]);
    let correct = choose(&wrong, &[1]);
    let is_open = [&start, &wrong, &correct].map(|state| visible_state(state).1);
    assert_eq!(is_open, [true, true, false]);
    assert_eq!((first_tries(&correct), first_tries(&choose(&start, &[1]))), ((0, 3), (1, 3)));
    assert!(choose(&correct, &[0]) == correct, "a correctly answered question is closed");
    assert!(choose(&start, &[7]) == start, "there is no such answer");
    assert!(
        visible_state(&correct.after(TravelAction::Undo)) == visible_state(&wrong),
        "one undo is enough"
    );
}

#[test]
fn a_solo_reader_may_skip_a_question_unless_it_ends_the_lesson() {
    let mut state = lesson_state();
    while state.forward() != Some(Forward::End) {
        assert_eq!(state.forward() == Some(Forward::Reveal), visible_state(&state).0 == 2);
        state = forward(&state);
    }
    assert_eq!((visible_state(&state).0, first_tries(&state)), (2, (0, 3)));
    assert!(state.lessons().is_completed());
}

/// A presenter can always advance without choosing an answer, and a revealed answer earns no
/// points.
#[test]
fn with_an_audience_forward_reveals_the_answer_first_and_back_hides_it() {
    let mut state = lesson_state().after(LessonAction::SetPresented(true));
    let mut trail = vec![visible_state(&state)];
    while state.forward() != Some(Forward::End) {
        state = forward(&state);
        trail.push(visible_state(&state));
    }
    let asked = trail.iter().filter(|state| state.2 == Some(Forward::Reveal)).count();
    assert_eq!((asked, first_tries(&state)), (3, (0, 3)));
    trail.pop();
    for before in trail.iter().rev() {
        state = state.after(LessonAction::Backward);
        assert!(visible_state(&state) == *before);
    }
}

#[test]
fn an_audience_choice_is_graded_when_the_answer_is_revealed() {
    let selected = choose(&lesson_state().after(LessonAction::SetPresented(true)), &[0, 1]);
    let answer = |state: &AppState| state.lessons().reading().expect("a lesson is open").answer();
    assert_eq!((answer(&selected).marked, answer(&selected).graded), (Some(1), 0));
    assert_eq!(selected.forward(), Some(Forward::Reveal));
    // The button in the presenter's window does the same as the key.
    let shown = selected.after(SeatAction::Reveal);
    assert_eq!((shown.forward(), first_tries(&shown)), (Some(Forward::Turn), (1, 3)));
}

/// Goes through all pages. On the second and third, the first answer is wrong.
fn at_last_page() -> AppState {
    let first = forward(&choose(&lesson_state(), &[1]));
    let second = forward(&forward(&forward(&choose(&first, &[0, 1]))));
    choose(&second, &[0, 2])
}

#[test]
fn a_missed_question_is_repeated_with_its_cluster() {
    let end = at_last_page();
    assert_eq!((end.forward(), first_tries(&end)), (Some(Forward::Repeat), (1, 3)));
    let again = forward(&end);
    assert_eq!((visible_state(&again).0, again.forward()), (1, Some(Forward::Reveal)));
    assert_eq!(again.cluster().leader(), None, "the cluster is as it was on that page");
    let last = forward(&choose(&again, &[1]));
    assert_eq!((visible_state(&last).0, last.cluster().leader()), (2, ServerId::new(1)));
    let over = forward(&last);
    assert_eq!((over.forward(), first_tries(&over)), (Some(Forward::End), (1, 3)));
    let back = [LessonAction::Backward, LessonAction::Backward, LessonAction::Backward];
    let back = back.into_iter().fold(over, AppState::after);
    assert!(visible_state(&back) == visible_state(&end));
    let visited = last.after(ProgressAction::Visit(Some(2)));
    assert!(visible_state(&visited) == visible_state(&end), "browser navigation ends the review");
}

#[test]
fn a_command_during_a_repeated_question_can_be_undone() {
    let again = forward(&at_last_page());
    let timeout = cluster::Command::Timeout(ServerId::new(1).expect("the server id is valid"));
    let effect = again.clone().after(ClusterAction::Execute(timeout));
    assert_eq!(effect.forward(), Some(Forward::Undo));
    assert!(visible_state(&forward(&effect)) == visible_state(&again));
}

fn restored(state: &AppState) -> AppState {
    let (restored, _) = AppState::restored(&state.stored()).expect("the run can be replayed");
    restored.after(ClockAction::Animate(false)).after(ProgressAction::Resume(Some(lesson())))
}

#[test]
fn going_back_neither_improves_nor_loses_a_first_try() {
    let undone = |choice| choose(&lesson_state(), &[choice]).after(TravelAction::Undo);
    for (first, second, correct) in [(0, 1, 0), (1, 0, 1)] {
        for state in [undone(first), restored(&undone(first))] {
            assert!(visible_state(&state).1 && !state.lessons().is_first_try());
            assert_eq!(first_tries(&choose(&state, &[second])), (correct, 3));
        }
    }
}

#[test]
fn play_leaves_a_question_open_and_its_outcome_ends_the_first_try() {
    let page = "Who will lead?\n\n- [ ] Nobody\n  Timers expire.\n- [x] Somebody\n\n\
        ```raft\ncluster 3\nuntil leader\n```\n\n> [!EXPLANATION]\n> A timer expires.\n";
    let lesson = Rc::new(lesson::read("u", &lesson_file(&[page])).expect("the lesson is valid"));
    let playing = lesson_state().after(LessonAction::Open(lesson, 0)).after(ClockAction::PlayPause);
    assert!(playing.is_playing() && visible_state(&playing).1);
    let score_after = |micros| {
        let returned = playing.clone().after(ClockAction::Tick(micros)).after(LessonAction::Return);
        assert!(visible_state(&returned).1);
        first_tries(&choose(&returned, &[1]))
    };
    assert_eq!([score_after(1), score_after(1_000_000)], [(1, 1), (0, 1)]);
}

#[test]
fn a_lesson_that_was_opened_at_its_last_page_is_not_completed() {
    let late = choose(&lesson_state().after(LessonAction::Open(lesson(), 2)), &[1]);
    assert_eq!((first_tries(&late), late.lessons().is_completed()), ((1, 3), false));
}

#[test]
fn starting_over_from_the_end_resets_the_score() {
    assert_eq!(first_tries(&at_last_page().after(LessonAction::Open(lesson(), 0))), (0, 3));
}

#[test]
fn answers_survive_a_reload() {
    let end = at_last_page();
    let reloaded = restored(&end);
    assert!((visible_state(&reloaded), first_tries(&reloaded)) == (visible_state(&end), (1, 3)));
    let again = forward(&end);
    assert!(visible_state(&restored(&again)) == visible_state(&again));
}

#[test]
fn back_into_the_previous_lesson_repeats_no_questions() {
    let next = Rc::new(Lesson { slug: "u".into(), order: 2, ..Lesson::clone(&lesson()) });
    let catalog = lesson::Catalog::new([Lesson::clone(&lesson()), Lesson::clone(&next)]);
    let curriculum = Curriculum { catalog: catalog.into(), plan: lesson::Plan::default() };
    let install = LessonAction::InstallCurriculum(curriculum.into());
    let opened = lesson_state().after(install).after(LessonAction::Open(next.clone(), 0));
    let back = opened.after(LessonAction::Backward);
    assert_eq!((visible_state(&back).0, back.forward()), (2, Some(Forward::NextLesson(next))));
}

#[test]
fn a_reload_during_a_repeated_question_stays_on_it() {
    let mut state = choose(&lesson_state(), &[0, 1]);
    while !state.lessons().reading().expect("the lesson is open").is_repeated() {
        state = forward(&state);
    }
    let (restored, skipped) = AppState::restored(&state.stored()).expect("the run can be replayed");
    let install = LessonAction::InstallCurriculum(Rc::default());
    let restored = restored.after(install).after(ProgressAction::Resume(Some(lesson())));
    assert_eq!((skipped, restored.has_diverged()), (0, false));
    assert_eq!(restored.forward(), Some(Forward::Reveal));
    assert!(visible_state(&restored) == visible_state(&state));
}

#[test]
fn a_log_entry_gives_nothing_away_while_a_question_is_open() {
    use ClusterAction::{DeliverAll, Execute, Request};
    let timeout = Execute(cluster::Command::Timeout(test_support::s(2)));
    let actions = [timeout, DeliverAll, DeliverAll, Request(None)];
    let state = actions.into_iter().fold(lesson_state(), AppState::after);
    let entry = state.cluster().nodes()[1].persistent().log.last();
    let ask =
        |state: AppState| state.after(app_state::UiAction::SelectEntry(Some(entry))).durability();
    assert_eq!(ask(state.clone()), None);
    assert!(ask(state.after(LessonAction::Leave)).is_some());
}

#[test]
fn a_line_that_waits_at_a_prompt_does_not_resume_in_the_next_lesson() {
    let read = |slug, page| {
        Rc::new(
            lesson::read(slug, &test_support::lessons::lesson_file(&[page])).expect("it is valid"),
        )
    };
    let exercise =
        read("first", "Vote.\n\n```raft\ncluster 3\nhold\ntimeout S1\nask S3\ndeliver S1->S3\n```");
    let asked = forward(&lesson_state().after(LessonAction::Open(exercise, 0)));
    assert!(asked.playback().prompt().is_some());
    let state = asked.clone().after(LessonAction::Open(read("second", "No commands."), 0));
    assert_eq!(state.lessons().reading().map(|reading| reading.steps()), Some((0, 0)));
    assert_eq!((state.playback().prompt(), state.position()), (None, asked.position()));
}
