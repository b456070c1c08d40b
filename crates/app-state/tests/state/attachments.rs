//! Tests that a link, a file and browser storage keep the loaded script or the lesson, and the
//! position in it.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Notice, Preset, ProgressAction,
    Reading, RunAction, TravelAction,
};
use cluster::{Cluster, Command, Settings};
use lesson::{FROM_A_FILE, Lesson};
use proptest::collection::vec;
use proptest::prelude::*;
use share::{AttachedLesson, AttachedScript, Attachments, Opened, Saved, file, link, store};
use test_support::cases::cases;
use test_support::s;

use super::page::TestApp;
use super::script_playback::{SCRIPTS, next_frame, until_stopped};

/// A lesson with a task, a question and a second cluster.
const LESSON: &str = "---\ntitle: T\nsummary: S\nminutes: 2\norder: 1\n---\n\nOne.\n\n\
    ```raft\ncluster 3\nhold\nyou timeout S1\ndeliver S1->S2\ndeliver S2->S1\n```\n\n---\n\n\
    Who leads?\n\n- [x] S1\n  Yes.\n- [ ] S2\n  No.\n\n---\n\nThree.\n\n\
    ```raft\ncluster 5\nflow\nuntil leader\nyou request \"a\"\nrun 80ms\n```\n\n---\n\nFour.\n";

fn parsed(source: &str) -> Rc<Lesson> {
    let lesson = lesson::read(FROM_A_FILE, source).expect("the lesson is valid");
    Rc::new(Lesson { source: Some(source.into()), ..lesson })
}

const COURSE_ID: &str = "of-the-course";

fn of_course() -> Rc<Lesson> {
    lesson::read(COURSE_ID, LESSON).expect("the lesson is valid").into()
}

/// Does what the page does once it has loaded: it installs the curriculum and resumes the lesson.
fn resumed(state: AppState) -> AppState {
    let lesson = state.lessons().source_to_resume().map(|source| parsed(source));
    let is_of_course = state.lessons().lesson_to_resume().is_some_and(|it| **it == *COURSE_ID);
    let lesson = lesson.or_else(|| is_of_course.then(of_course));
    let state = state.after(LessonAction::InstallCurriculum(Rc::default()));
    state.after(ProgressAction::Resume(lesson))
}

fn reading(page: usize) -> AppState {
    resumed(TestApp::new(5).0).after(LessonAction::Open(parsed(LESSON), page))
}

/// Returns the state as it arrives by link in a new tab, by file in a tab that is in use, and after
/// a reload.
fn round_trips(state: &AppState) -> [(&'static str, AppState); 3] {
    let saved = state.shareable();
    let fragment = link::to_fragment(&saved).expect("the run fits");
    let linked = link::open(&fragment).expect("the link opens");
    let by_link = AppState::opened(&linked).expect("the run replays");

    let json = file::to_json(&saved).expect("the run fits");
    let filed = file::open(json.as_bytes()).expect("the file opens");
    assert_eq!(linked.saved.attachments, saved.attachments);
    assert_eq!(filed.saved.attachments, saved.attachments);
    let in_use = TestApp::new(3).0.after(Action::play_script(SCRIPTS[0])).after(ClockAction::Step);
    let by_file = in_use.after(Action::open(filed));

    let encoded = state.stored().to_text(Some(state.history())).expect("the session fits");
    assert!(!encoded.lacks_attachments);
    let opened = store::open(&encoded.text).expect("the session opens");
    let (by_reload, _) = AppState::restored(&opened.stored).expect("the run replays");

    let skips = state.playback().skips_routine();
    [("link", by_link), ("file", by_file), ("reload", by_reload)].map(|(name, state)| {
        let state = resumed(state);
        assert_eq!(state.ui().notice(), None, "{name}");
        (name, state.after(ClockAction::Animate(false)).after(ClockAction::SkipRoutine(skips)))
    })
}

/// The parts of the state that have to survive.
#[derive(PartialEq, Debug)]
struct Summary {
    position: u64,
    script: Option<(usize, usize)>,
    /// The page, its steps, whether its question is open and whether the user has left the path.
    lesson: Option<(usize, (usize, usize), bool, bool)>,
    cluster: Rc<Cluster>,
}

fn summary(state: &AppState) -> Summary {
    let lesson = state.lessons().open_reading();
    Summary {
        position: state.position(),
        script: state.timeline().program().map(|program| program.progress()),
        lesson: lesson
            .map(|it| (it.page(), it.steps(), it.has_open_question(), state.has_diverged())),
        cluster: state.cluster().clone(),
    }
}

fn random_action(state: &AppState, (kind, argument): (u8, u8)) -> Option<Action> {
    let server = s(usize::from(argument) % state.cluster().nodes().len() + 1);
    let first_message = state.cluster().network().envelopes().first().map(|it| it.id);
    Some(match kind {
        0 | 1 => ClockAction::PlayPause.into(),
        2..=6 => ClockAction::Step.into(),
        7 => TravelAction::Back.into(),
        8 => TravelAction::Undo.into(),
        9 => TravelAction::Redo.into(),
        10 => ClockAction::Tick(state.cluster().now() + u64::from(argument) * 500).into(),
        11 => match argument % 7 {
            0 => ClusterAction::Execute(Command::Crash(server)).into(),
            1 => ClusterAction::Execute(Command::Restart(server)).into(),
            2 => ClusterAction::Execute(Command::Drop(first_message?)).into(),
            3 => ClusterAction::SplitPreset(Preset::Halves).into(),
            4 => ClockAction::InjectFaults(Some(50)).into(),
            5 => ClockAction::ToggleHold.into(),
            _ => TravelAction::Seek(state.history().branch().len() * u64::from(argument) / 255)
                .into(),
        },
        12 => LessonAction::Choose(usize::from(argument % 2)).into(),
        _ => next_frame(state)?,
    })
}

/// Stops playback, and lets a lesson's step finish, because that is where a copy opens.
fn paused(mut state: AppState) -> AppState {
    state = state.after(ClockAction::InjectFaults(None));
    if state.lessons().reading().is_some_and(|it| it.is_replaying()) {
        state = state.after(LessonAction::Forward);
    }
    if state.is_playing() {
        state = state.after(ClockAction::PlayPause);
    }
    until_stopped(state).after(ClockAction::Animate(false))
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn every_copy_has_the_same_state_and_continues_in_the_same_way(
        script in prop::option::weighted(0.6, prop::sample::select(&SCRIPTS[..])),
        animates: bool,
        is_custom: bool,
        choices in vec((0..17_u8, any::<u8>()), 0..40),
    ) {
        let mut state = match script {
            Some(script) => TestApp::new(5).0.after(Action::play_script(script)),
            None if is_custom => reading(0),
            None => resumed(TestApp::new(5).0).after(LessonAction::Open(of_course(), 0)),
        };
        state = state.after(ClockAction::Animate(animates));
        let is_out_of_order = |it: &AppState| it.lessons().reading().is_some_and(Reading::is_out_of_order);
        let (mut was_out_of_order, mut took_detour) = (false, false);
        let went_back = choices.iter().any(|it| random_action(&state, *it) == Some(TravelAction::Back.into()));
        for choice in choices {
            was_out_of_order |= is_out_of_order(&state);
            took_detour |= state.has_diverged();
            state = random_action(&state, choice).into_iter().fold(state, AppState::after);
        }
        let state = paused(state).after(ClockAction::SkipRoutine(true));
        let copies = round_trips(&state);
        for (index, (name, mut copy)) in copies.clone().into_iter().enumerate() {
            let mut original = state.clone();
            let page = |it: &AppState| it.lessons().open_reading().map(Reading::page);
            prop_assert_eq!((copy.cluster(), page(&copy)), (state.cluster(), page(&state)), "{}", name);
            // Saved progress omits the steps that were done out of order.
            if is_out_of_order(&state) {
                continue;
            }
            prop_assert_eq!(summary(&copy), summary(&original), "{}", name);
            if was_out_of_order {
                continue;
            }
            // Back leaves the clock just before an event, and a copy opens just after the previous
            // one. The copies must still agree with each other.
            if went_back && !state.timeline().is_at_end() {
                original = copies[(index + 1) % copies.len()].1.clone();
            }
            let (step, back) = (Action::from(ClockAction::Step), Action::from(TravelAction::Back));
            let actions = [&step, &step, &back, &back, &back, &step];
            // Off a lesson's path, Back depends on the undo stack, which is not saved.
            let count = if state.has_diverged() { 2 } else { actions.len() };
            for (nth, action) in actions.into_iter().take(count).enumerate() {
                (original, copy) = (original.after(action.clone()), copy.after(action.clone()));
                // See `only_the_original_goes_back_to_a_detour`.
                if took_detour && *action == back && original.has_diverged() && !copy.has_diverged() {
                    break;
                }
                // See `only_a_reload_keeps_an_undone_branch`.
                let has_later_steps = |it: &AppState| !it.timeline().is_at_end();
                let has_rejoined = state.history().is_detached() && has_later_steps(&original) != has_later_steps(&copy);
                if has_rejoined && name != "reload" {
                    break;
                }
                let (mut found, expected) = (summary(&copy), summary(&original));
                if nth >= 2 {
                    // Back shows the clock just before an event, and idle time is not recorded.
                    prop_assert_eq!(found.cluster.nodes(), expected.cluster.nodes(), "{}", name);
                    found.cluster = expected.cluster.clone();
                }
                prop_assert_eq!(found, expected, "{}, action {}", name, nth);
            }
        }
    }
}

#[test]
fn back_reverts_a_step_whose_animation_was_cut_short() {
    let first = reading(0).after(ClockAction::Animate(true)).after(ClockAction::Step);
    let interrupted = first.clone().after(ClockAction::Step).after(ClockAction::PlayPause);
    let repeated = interrupted.after(TravelAction::Seek(1)).after(ClockAction::Step);
    let rejoined = repeated.after(ClockAction::PlayPause).after(TravelAction::Undo);
    assert!(!rejoined.has_diverged());
    assert_eq!(summary(&rejoined.after(TravelAction::Back)), summary(&first));
}

/// Back reverses the step that rejoined a lesson by undoing it, and the undo history is not saved.
#[test]
fn only_the_original_goes_back_to_a_detour() {
    let start = reading(0).after(ClockAction::Animate(false));
    let returned = start.clone().after(ClockAction::Step).after(TravelAction::Back);
    let detour = returned.after(ClockAction::ToggleHold);
    let rejoined = detour.clone().after(ClockAction::Step);
    assert!(detour.has_diverged() && !rejoined.has_diverged());
    for (name, copy) in round_trips(&rejoined) {
        assert_eq!(summary(&copy.after(TravelAction::Back)), summary(&start), "{name}");
    }
    assert_eq!(summary(&rejoined.after(TravelAction::Back)), summary(&detour));
}

/// Repeating an undone step rejoins the old branch, which a link or a file does not contain.
#[test]
fn only_a_reload_keeps_an_undone_branch() {
    let script = Action::play_script("cluster 3\nhold\ntimeout S1\ncrash S2\ncrash S3");
    let mut app = TestApp::new(5);
    app.apply(script);
    (0..3).for_each(|_| app.apply(ClockAction::Step));
    let undone = app.0.after(TravelAction::Undo).after(TravelAction::Undo);
    for (name, copy) in round_trips(&undone) {
        assert_eq!(
            copy.after(ClockAction::Step).timeline().is_at_end(),
            name != "reload",
            "{name}"
        );
    }
}

#[test]
fn repeating_an_undone_line_does_not_skip_a_last_line_without_events() {
    let script = Action::play_script("cluster 3\nuntil leader\nhold");
    let start = TestApp::new(5).0.after(script).after(ClockAction::Animate(false));
    let elected = start.after(ClockAction::Step);
    let ended = elected.clone().after(ClockAction::Step);
    assert_eq!((ended.position(), summary(&ended).script), (elected.position(), Some((3, 3))));
    let undone = ended.after(TravelAction::Undo).after(TravelAction::Undo);
    assert_eq!(summary(&undone.after(ClockAction::Step)), summary(&elected));
}

#[test]
fn a_copy_opens_within_the_review_of_missed_questions() {
    let page = |it: &AppState| it.lessons().reading().map(Reading::page);
    let missed = reading(1).after(ClockAction::Animate(false)).after(LessonAction::Choose(1));
    let steps = std::iter::successors(Some(missed), |it| Some(it.clone().after(ClockAction::Step)));
    let end = steps.take(9).find(|it| page(it) == Some(3)).expect("the lesson ends");
    let review = end.clone().after(LessonAction::Forward);
    assert_eq!(page(&review), Some(1));
    for (name, copy) in round_trips(&review) {
        assert_eq!(summary(&copy), summary(&review), "{name}");
        assert_eq!(summary(&copy.after(TravelAction::Back)), summary(&end), "{name}");
    }
}

#[test]
fn a_copy_of_a_script_plays_to_the_same_end() {
    for script in SCRIPTS {
        let state = TestApp::new(5).0.after(Action::play_script(script)).after(ClockAction::Step);
        let end = |state: AppState| summary(&until_stopped(state.after(ClockAction::PlayPause)));
        for (name, copy) in round_trips(&state) {
            assert_eq!(end(copy), end(state.clone()), "{name}: {script}");
        }
    }
}

#[test]
fn a_run_without_a_script_or_an_open_lesson_has_no_attachments() {
    let plain = TestApp::with_leader(3).0.0;
    assert_eq!(plain.shareable(), plain.saved());
    assert!(plain.stored().attachments.is_empty());
    // The session itself names a lesson of the course.
    assert!(plain.after(LessonAction::Open(of_course(), 1)).stored().attachments.is_empty());
    let closed = reading(1).after(LessonAction::Leave);
    assert!(closed.shareable().attachments.is_empty());
    assert!(closed.stored().attachments.lesson.is_some());
}

fn opened_with(state: &AppState, attachments: Attachments) -> AppState {
    let opened = Opened { saved: Saved { attachments, ..state.saved() }, warning: None };
    TestApp::new(5).0.after(Action::open(opened))
}

#[test]
fn a_lesson_that_is_still_loading_is_passed_on() {
    let state = reading(2);
    let loading = opened_with(&state, state.shareable().attachments);
    for (name, copy) in round_trips(&loading) {
        assert_eq!(summary(&copy), summary(&state), "{name}");
    }
}

#[test]
fn a_lesson_without_usable_progress_restarts_its_page() {
    let state = reading(1).after(LessonAction::Open(parsed(LESSON), 2));
    let lesson = Some(AttachedLesson::new(LESSON.into()));
    let attachments = Attachments { scripts: Vec::new(), lesson };
    assert_eq!(summary(&resumed(opened_with(&state, attachments))), summary(&reading(0)));

    let elsewhere = state.clone().after(RunAction::NewCluster(Settings::default()));
    let mut attachments = elsewhere.shareable().attachments;
    attachments.lesson.iter_mut().for_each(|lesson| lesson.other_runs.clear());
    assert_eq!(summary(&resumed(opened_with(&elsewhere, attachments))), summary(&state));
}

#[test]
fn an_invalid_script_is_reported_and_the_run_still_opens() {
    let state = TestApp::with_leader(3).0.0;
    let mut attachments = Attachments::default();
    attachments.scripts.push(AttachedScript::new("cluster 3\nfly".into()));
    let opened = opened_with(&state, attachments);
    assert!(matches!(opened.ui().notice(), Some(Notice::Script(error)) if error.line == 2));
    assert_eq!(opened.cluster(), state.cluster());
}

#[test]
fn a_script_that_was_saved_with_a_byte_order_mark_opens() {
    let state = TestApp::new(5).0.after(Action::play_script(SCRIPTS[0])).after(ClockAction::Step);
    let mut attachments = state.shareable().attachments;
    attachments.scripts[0].source = format!("\u{feff}{}", SCRIPTS[0]).into();
    let opened = opened_with(&state, attachments);
    assert_eq!(opened.ui().notice(), None);
    assert_eq!(summary(&opened).script, summary(&state).script);
}

/// Opens the data in `crates/share/tests/fixtures/attachments`.
#[test]
fn the_fixtures_open_at_their_position() {
    let script = TestApp::new(5).0.after(Action::play_script(SCRIPTS[0]));
    let script = script.after(ClockAction::Step).after(ClockAction::Step);
    for (name, state) in [("script", script), ("lesson", reading(2))] {
        let path = |kind| {
            format!(
                "{}/../share/tests/fixtures/attachments/{name}.{kind}",
                env!("CARGO_MANIFEST_DIR")
            )
        };
        let read = |kind| std::fs::read_to_string(path(kind)).expect("the fixture exists");
        let linked = link::open(&read("link")).expect("the link opens");
        let filed = file::open(read("json").as_bytes()).expect("the file opens");
        for opened in [linked, filed] {
            let copy = AppState::opened(&opened).expect("the run replays");
            assert_eq!(summary(&resumed(copy)), summary(&state), "{name}");
        }
        let opened = store::open(read("storage").trim()).expect("the session opens");
        let (copy, _) = AppState::restored(&opened.stored).expect("the run replays");
        assert_eq!(summary(&resumed(copy)), summary(&state));
    }
}

#[test]
fn undoing_a_link_closes_its_lesson_whether_or_not_it_has_loaded() {
    let fragment = link::to_fragment(&reading(1).shareable()).expect("the run fits");
    let opened = link::open(&fragment).expect("the link opens");
    let own = TestApp::new(5).0;
    let loading = own.clone().after(Action::open(opened));
    let loaded = resumed(loading.clone());
    for state in [loading, loaded.clone()] {
        let undone = resumed(state.after(TravelAction::Undo));
        assert_eq!(summary(&undone), summary(&own));
        assert!(undone.shareable().attachments.is_empty());
    }
    let redone = loaded.clone().after(TravelAction::Undo).after(TravelAction::Redo);
    assert_eq!(summary(&redone), summary(&loaded));
}

#[test]
fn a_script_closes_the_lesson_until_it_is_undone() {
    let before = reading(1);
    let state = before.clone().after(Action::play_script(SCRIPTS[0]));
    assert!(!state.lessons().is_open());
    assert!(state.clone().after(LessonAction::Forward).timeline().program().is_some());
    assert_eq!(summary(&state.after(TravelAction::Undo)), summary(&before));
}

/// Returns a teacher who has answered the question of a lesson with these notes on its last page.
fn teacher_with(notes: &str) -> AppState {
    let lesson = parsed(&format!("{LESSON}\n???\n\n{notes}\n"));
    let state = resumed(TestApp::new(5).0).after(LessonAction::Open(lesson, 1));
    state.after(LessonAction::Choose(0)).after(LessonAction::Forward)
}

fn opened_as_link(saved: &Saved) -> AppState {
    let opened = link::open(&link::to_fragment(saved).expect("it fits")).expect("the link opens");
    resumed(AppState::opened(&opened).expect("the run replays"))
}

#[test]
fn a_link_for_a_class_starts_the_lesson_afresh() {
    let of_the_course = resumed(TestApp::new(5).0).after(LessonAction::Open(of_course(), 1));
    for teacher in [teacher_with("Notes."), of_the_course.after(LessonAction::Choose(0))] {
        assert_eq!(teacher.lessons().first_tries(), (1, 1));
        let student = opened_as_link(&teacher.lesson_for_class().expect("a lesson is open"));
        let reading = student.lessons().open_reading().expect("the lesson is open");
        assert_eq!((reading.page(), reading.steps().0), (0, 0));
        assert_eq!((student.lessons().first_tries(), student.ui().notice()), ((0, 1), None));
        assert!(!student.has_diverged());
    }
}

#[test]
fn only_a_file_has_the_notes_that_only_the_presenter_sees() {
    let has_notes =
        |saved: Saved| saved.attachments.lesson.is_some_and(|it| it.source.contains("Hint"));
    for notes in ["Hint.", "> [!EXPLANATION] Why.\n\nHint."] {
        let teacher = teacher_with(notes);
        assert!(has_notes(teacher.shareable()));
        assert!(!has_notes(teacher.linkable()));
        assert_eq!(teacher.lesson_for_class().map(has_notes), Some(false));
        let guest = opened_as_link(&teacher.linkable());
        assert_eq!(guest.lessons().reading().map(Reading::page), Some(2));
        assert_eq!(guest.cluster(), teacher.cluster());
    }
}

#[test]
fn the_notes_in_a_link_of_an_earlier_release_open_as_explanations() {
    let guest = opened_as_link(&teacher_with("Hint.").shareable());
    let lesson = guest.lessons().reading().expect("the lesson is open").lesson();
    let last = lesson.pages.last().expect("the lesson has pages");
    assert!(
        format!("{:?}", last.explanation()).contains("Hint") && last.speaker_notes().is_empty()
    );
}
