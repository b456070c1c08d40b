//! Tests of how a lesson page ends. After the user completes a task, the page plays its remaining
//! steps automatically and then shows its explanation. The last page ends in *free play*, where the
//! user may do anything with the cluster.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Forward, LessonAction, ProgressAction, Reading,
    SeatAction, TravelAction,
};
use cluster::Command;
use lesson::{Curriculum, Lesson, Track};
use test_support::lessons::lesson_file;
use test_support::s;

use super::lesson::{lesson_state, lessons};
use super::plan::catalog;

const PAGES: [&str; 3] = [
    "Elect S1, then crash S3.

```raft
cluster 3
hold
you timeout S1
deliver S1->S2
deliver S2->S1
you crash S3
drop all
```

> [!EXPLANATION]
> Two votes are a majority.
",
    "Can S1 commit?

- [ ] No
  S2 is up.
- [x] Yes

```raft
request \"a\"
settle
```

> [!EXPLANATION]
> Two copies are a majority.
",
    "You are S1.

```raft
timeout S2
ask S1
you deliver S2->S1
ask nobody
deliver S1->S2
```

> [!EXPLANATION]
> A higher term wins.
",
];

fn lesson() -> Rc<Lesson> {
    Rc::new(lesson::read("t", &lesson_file(&PAGES)).expect("the lesson is valid"))
}

fn at_page(page: usize) -> AppState {
    lesson_state().after(LessonAction::Open(lesson(), page))
}

fn reading(state: &AppState) -> &Reading {
    state.lessons().reading().expect("a lesson is open")
}

/// Plays the page's steps as the page's timer would, until the page needs input from the user.
fn autoplay(mut state: AppState) -> AppState {
    while state.continues_page() {
        state = state.after(LessonAction::ContinuePage);
    }
    state
}

fn timed_out() -> AppState {
    at_page(0).after(ClusterAction::Execute(Command::Timeout(s(1))))
}

#[test]
fn after_an_action_the_page_plays_up_to_the_next_task_and_then_explains() {
    assert!(!at_page(0).continues_page());
    let waiting = autoplay(timed_out());
    assert_eq!((reading(&waiting).steps(), waiting.cluster().leader()), ((3, 4), Some(s(1))));
    assert!(!reading(&waiting).is_explained());
    let end = autoplay(waiting.after(ClusterAction::Execute(Command::Crash(s(3)))));
    assert!(reading(&end).is_explained());
    assert_eq!((reading(&end).page(), end.forward()), (0, Some(Forward::Turn)));
    assert!(!end.after(LessonAction::Forward).continues_page(), "the next page waits");
}

#[test]
fn going_back_or_presenting_keeps_the_steps_manual() {
    let playing = timed_out().after(LessonAction::ContinuePage);
    assert!(playing.continues_page());
    let stops: [Action; 4] = [
        LessonAction::Backward.into(),
        TravelAction::Back.into(),
        TravelAction::Undo.into(),
        LessonAction::SetPresented(true).into(),
    ];
    for stop in stops {
        let stopped = playing.clone().after(stop.clone());
        assert!(!stopped.continues_page(), "{stop:?}");
        let late_timer = stopped.clone().after(LessonAction::ContinuePage);
        assert_eq!(late_timer.cluster(), stopped.cluster(), "{stop:?}");
    }
    assert!(!at_page(0).after(LessonAction::Forward).continues_page(), "a clicker steps manually");
}

#[test]
fn only_a_correct_answer_plays_the_page() {
    let wrong = at_page(1).after(LessonAction::Choose(0));
    assert!(!wrong.continues_page());
    let correct = wrong.after(LessonAction::Choose(1));
    assert!(!reading(&correct).is_explained());
    assert!(reading(&autoplay(correct)).is_explained());
}

#[test]
fn skipping_an_explained_question_reveals_its_answer() {
    assert_eq!(at_page(1).forward(), Some(Forward::Reveal));
}

#[test]
fn a_verdict_stays_until_the_user_dismisses_it() {
    let mut state = at_page(2).after(LessonAction::Forward);
    let prompt = state.playback().prompt().expect("S1 is prompted").clone();
    for (nth, question) in prompt.turn.questions().iter().enumerate() {
        state = state.after(SeatAction::Choose(nth, question.correct.clone()));
    }
    let graded = state.after(SeatAction::Answer);
    assert!(graded.seats().verdict().is_some() && !graded.continues_page());
    assert!(reading(&autoplay(graded.after(SeatAction::Continue))).is_explained());
}

#[test]
fn every_lesson_ends_in_free_play_that_leads_to_the_next_lesson() {
    let curriculum = Rc::new(Curriculum { catalog: catalog("en"), ..Curriculum::default() });
    for lesson in lessons().into_iter().filter(|lesson| !lesson.is_story) {
        let state = lesson_state().after(LessonAction::InstallCurriculum(curriculum.clone()));
        let end = state.after(LessonAction::Open(lesson.clone(), usize::MAX));
        let expected =
            curriculum.after(&lesson.slug).cloned().map_or(Forward::End, Forward::NextLesson);
        // After a safety violation the cluster rejects commands, but the user can still go back.
        let up = end.cluster().nodes().iter().find(|node| node.is_up()).expect("a server is up");
        let crashed = end.clone().after(ClusterAction::Execute(Command::Crash(up.id())));
        let earlier = end.clone().after(TravelAction::Seek(0));
        assert!(earlier.has_diverged(), "{}", lesson.slug);
        for free in [crashed, earlier.clone()] {
            assert_eq!(free.forward().as_ref(), Some(&expected), "{}", lesson.slug);
            assert!(reading(&free).is_explained() && free.has_backward(), "{}", lesson.slug);
        }
        assert_eq!(earlier.after(LessonAction::Backward).cluster(), end.cluster());
    }
}

fn on_track(track: Track) -> AppState {
    let catalog = catalog("en");
    let curriculum = Curriculum { plan: track.plan(&catalog), catalog };
    let first = curriculum.first_planned().expect("the track has lessons").clone();
    let state = lesson_state().after(LessonAction::InstallTrack(curriculum.into()));
    state.after(LessonAction::Open(first, 0))
}

#[test]
fn forward_follows_a_track_without_implying_an_audience() {
    let mut state = on_track(Track::Core);
    let mut visited = vec![reading(&state).lesson().slug.clone()];
    while state.forward() != Some(Forward::EndPlan) {
        assert!(!state.lessons().has_audience());
        state = state.after(LessonAction::Forward);
        visited.push(reading(&state).lesson().slug.clone());
    }
    visited.dedup();
    assert_eq!(visited, Track::Core.slugs());
}

#[test]
fn the_tour_stays_open_on_a_track() {
    let mut state = on_track(Track::Overview).after(ClockAction::Animate(true));
    state = state.after(LessonAction::PauseStory);
    let interrupted = state.clone().after(ClockAction::ToggleHold);
    assert!(interrupted.lessons().is_open());
    while !reading(&state).is_free_play() {
        state = state.after(LessonAction::Forward);
    }
    assert_eq!((state.lessons().story_autoplays(), state.story_delay_ms()), (Some(true), None));
    let playing = state.after(ClockAction::PlayPause);
    assert!(playing.is_playing() && matches!(playing.forward(), Some(Forward::NextLesson(_))));
}

fn reloaded(state: &AppState) -> AppState {
    AppState::restored(&state.stored()).expect("the run can be replayed").0
}

#[test]
fn a_session_in_a_retired_lesson_resumes_in_its_replacement() {
    let replacement = Rc::new(Lesson { slug: "u".into(), ..Lesson::clone(&lesson()) });
    let resume = ProgressAction::ResumeAt(replacement, 2);
    let resumed = reloaded(&at_page(1)).after(resume.clone());
    assert_eq!((&*reading(&resumed).lesson().slug, reading(&resumed).page()), ("u", 2));
    let closed = reloaded(&at_page(1).after(LessonAction::Leave)).after(resume);
    assert!(!closed.lessons().is_open() && closed.lessons().lesson_to_resume().is_none());
}

#[test]
fn a_session_in_a_lesson_with_fewer_commands_restarts_its_page() {
    let end = at_page(1).after(LessonAction::Forward).after(LessonAction::Forward);
    let end = end.after(LessonAction::Forward);
    let shorter = lesson_file(&PAGES).replace("settle\n", "");
    let shorter = Rc::new(lesson::read("t", &shorter).expect("the lesson is valid"));
    let resumed = reloaded(&end).after(ProgressAction::Resume(Some(shorter)));
    assert_eq!((reading(&resumed).page(), reading(&resumed).steps()), (1, (0, 1)));
}
