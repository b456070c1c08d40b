//! Tests that a track continues on a later visit, and that progress in a changed lesson still opens.

use std::rc::Rc;

use app_state::attempts::Device;
use app_state::{
    AppState, Forward, LessonAction, Panel, ProgressAction, Reading, Records, UiAction,
};
use lesson::{Catalog, Curriculum, Track};
use share::{link, store};

use super::plan::{catalog, following};

/// Opens a track's link in a browser whose storage holds `stored`.
fn visit(catalog: &Rc<Catalog>, track: Track, stored: &str) -> AppState {
    let curriculum = Curriculum { catalog: catalog.clone(), plan: track.plan(catalog) };
    following(catalog, "")
        .after(ProgressAction::LoadRecords(Records::from_text(stored).into(), Device::default()))
        .after(LessonAction::InstallTrack(curriculum.into()))
        .after(UiAction::Open(Panel::Plan))
}

fn reading(state: &AppState) -> &Reading {
    state.lessons().reading().expect("a lesson is open")
}

/// Returns every state of a learner who answers every other page correctly and skips the rest.
fn walk(mut state: AppState) -> Vec<AppState> {
    let mut states = Vec::new();
    while state.forward() != Some(Forward::End) {
        let asked =
            state.lessons().reading().filter(|it| it.has_open_question() && it.page() % 2 == 1);
        let right = asked.and_then(|it| it.choices().iter().position(|it| it.is_correct));
        state = state.after(right.map_or(LessonAction::Forward, LessonAction::Choose));
        assert_eq!(state.ui().notice(), None);
        states.push(state.clone());
    }
    states
}

#[test]
fn a_track_continues_from_every_step_with_its_answers() {
    let catalog = catalog("en");
    let seen = |state: &AppState| {
        let it = reading(state);
        (it.lesson().slug.clone(), it.page(), it.has_open_question(), state.lessons().first_tries())
    };
    for state in walk(visit(&catalog, Track::Core, "")) {
        let stored = state.lessons().records().to_text();
        let next_day = visit(&catalog, Track::Core, &stored);
        if state.lessons().is_completed() {
            let next = state.lessons().next().map(|it| Forward::ResumePlan(it.clone(), 0));
            assert!(next_day.forward() == next.or(Some(Forward::End)), "{stored}");
        } else {
            assert_eq!(seen(&next_day.clone().after(LessonAction::Forward)), seen(&state));
        }
        let in_class = next_day.after(LessonAction::SetPresented(true));
        assert!(matches!(in_class.forward(), Some(Forward::StartPlan(_))));
        let taught = in_class.after(LessonAction::Forward).after(LessonAction::Forward);
        assert_eq!(taught.lessons().records().to_text(), stored);
    }
}

#[test]
fn a_completed_lesson_stays_completed_and_a_second_attempt_continues() {
    let catalog = catalog("en");
    let end = walk(visit(&catalog, Track::Core, "")).pop().expect("the track has steps");
    let completed = |state: &AppState, slug: &str| {
        let stored = Records::from_text(&state.lessons().records().to_text());
        stored.completed().contains(slug)
    };
    for lesson in Track::Core.plan(&catalog).lessons(&catalog).iter().filter(|it| !it.is_story) {
        let next_day = visit(&catalog, Track::Core, &end.lessons().records().to_text());
        let again = walk(next_day.after(LessonAction::Open(lesson.clone(), 0)));
        assert!(again.iter().all(|state| completed(state, &lesson.slug)), "{}", lesson.slug);
        let on_page_two =
            again.iter().find(|state| reading(state).page() == 1).expect("it has two");
        let stored = Records::from_text(&on_page_two.lessons().records().to_text());
        assert_eq!(stored.page_in(lesson), 1, "{}", lesson.slug);
    }
}

#[test]
fn teaching_a_lesson_completes_it_and_keeps_the_teachers_own_progress() {
    let catalog = catalog("en");
    let in_class = visit(&catalog, Track::Core, "game-2 3 false 1:2:false\n");
    let mut end = in_class.after(LessonAction::SetPresented(true));
    while end.forward() != Some(Forward::End) {
        end = end.after(LessonAction::Forward);
        assert_eq!(end.ui().notice(), None);
    }
    let (records, lessons) =
        (end.lessons().records(), Track::Core.plan(&catalog).lessons(&catalog));
    assert!(lessons.iter().all(|lesson| records.completed().contains(&lesson.slug)));
    let (game, own) = (
        catalog.get("game-2").expect("it exists"),
        Records::from_text("game-2 3 false 1:2:false\n"),
    );
    assert_eq!(
        (records.results(game), records.page_in(game)),
        (own.results(game), own.page_in(game))
    );
}

#[test]
fn the_results_repeat_every_missed_question_and_role_form() {
    let catalog = catalog("en");
    for &track in Track::ALL {
        let end = walk(visit(&catalog, track, "")).pop().expect("the track has steps");
        let next_day = visit(&catalog, track, &end.lessons().records().to_text());
        for lesson in track.plan(&catalog).lessons(&catalog).iter().filter(|it| !it.is_story) {
            let score = |state: &AppState| {
                let results = state.lessons().records().results(lesson);
                results.first().map(|result| (result.correct, result.count))
            };
            let (right, count) = score(&end).expect("the lesson has questions");
            for start in [&end, &next_day] {
                let review = start.clone().after(ProgressAction::Review(lesson.clone()));
                let states = [vec![review.clone()], walk(review)].concat();
                let asks = |it: &&AppState| {
                    reading(it).has_open_question() || it.playback().prompt().is_some()
                };
                let mut pages: Vec<_> =
                    states.iter().filter(asks).map(|it| reading(it).page()).collect();
                pages.dedup();
                assert_eq!(pages.len(), count - right, "{}: {pages:?}", lesson.slug);
                assert!(states.iter().all(|it| reading(it).lesson() == lesson));
                assert_eq!(states.last().and_then(score), Some((right, count)));
            }
        }
    }
}

#[test]
fn a_reload_restores_every_step_of_a_review() {
    let catalog = catalog("en");
    let lesson = catalog.get("game-2").expect("the lesson exists");
    let mut state = following(&catalog, "").after(LessonAction::Open(lesson.clone(), 0));
    while !reading(&state).is_free_play() {
        state = state.after(LessonAction::Forward);
    }
    state = state.after(LessonAction::Repeat);
    let mut pages = Vec::new();
    while reading(&state).is_repeated() {
        let (restored, _) = AppState::restored(&state.stored()).expect("the run replays");
        let restored = restored.after(ProgressAction::Resume(Some(lesson.clone())));
        assert!(reading(&restored).is_on_same_page(reading(&state)) && !restored.has_diverged());
        assert_eq!(reading(&restored).steps(), reading(&state).steps());
        assert_eq!(restored.seats().taken(), state.seats().taken());
        pages.push(reading(&state).page());
        state = state.after(LessonAction::Forward);
    }
    pages.dedup();
    assert!(pages.len() > 1, "{pages:?}");
}

#[test]
fn a_damaged_record_loses_no_other() {
    let stored = "client x\n\ngame-2 999 false 1:2:false 999:255:true 4:?\n<b> 0 true";
    let state = visit(&catalog("en"), Track::Overview, stored).after(LessonAction::Forward);
    assert_eq!((reading(&state).page(), state.lessons().first_tries().0), (2, 1));
}

/// The fixtures come from release 0ced66b4: every step of its tour, and the end of `game-4`.
#[test]
fn progress_in_a_changed_lesson_keeps_its_run_and_answers_and_can_continue() {
    let catalog = catalog("en");
    let linked = include_str!("../fixtures/changed-lessons.links").lines().map(|text| {
        let opened = link::open(text).expect("the link opens");
        AppState::opened(&opened).expect("the run replays")
    });
    let stored = include_str!("../fixtures/changed-lessons.sessions").lines().map(|text| {
        let opened = store::open(text).expect("the session opens");
        AppState::restored(&opened.stored).expect("the run replays").0
    });
    for (nth, saved) in linked.chain(stored).enumerate() {
        let progress = saved.stored().lesson.expect("a lesson was open");
        let state =
            saved.clone().after(ProgressAction::Resume(catalog.get(&progress.slug).cloned()));
        assert_eq!(state.ui().notice(), None);
        assert!(saved.position() == 0 || state.cluster() == saved.cluster(), "{nth}");
        assert_eq!(Some(reading(&state).page()), progress.checkpoints.last().map(|it| it.page));
        let has_own_answer = progress.answers.iter().any(|answer| !answer.is_by_others);
        assert_eq!(
            state.lessons().first_tries().0,
            usize::from(&*progress.slug == "game-4" && has_own_answer)
        );
        walk(state);
    }
}

#[test]
fn a_question_hides_the_controls_and_singles_out_the_messages_that_it_names() {
    let catalog = catalog("en");
    let mut receded = 0;
    for state in walk(visit(&catalog, Track::Lecture, ""))
        .iter()
        .filter(|it| reading(it).has_open_question())
    {
        assert!(state.lessons().is_guided());
        assert!(!state.clone().after(LessonAction::Explore).lessons().is_guided());
        let page = &reading(state).lesson().pages[reading(state).page()];
        let subject = reading(state).subject_messages(state.cluster());
        for it in state.cluster().network().envelopes() {
            let is_subject = subject.as_ref().map(|ids| ids.contains(&it.id));
            let is_named = page.targets().contains(&lesson::Target::Messages(it.from, it.to, None));
            assert!(!is_named || is_subject == Some(true));
            receded += usize::from(is_subject == Some(false));
        }
    }
    assert!(receded > 20, "{receded}");
}
