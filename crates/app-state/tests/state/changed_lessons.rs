//! Opens sessions, links and rooms that release 946f663b saved in lessons whose scripts have changed.
//! Their learner answered every multiple-choice question correctly.

use app_state::sync::{RunMirror, RunWriter};
use app_state::{AppState, ClockAction, Forward, LessonAction, ProgressAction};
use cluster::Mode;
use room::{Room, RoomAction, RoomEntry, ShownLesson};
use share::store::StoredLesson;
use share::{link, store};

use super::plan::{catalog, following};

/// Iterates over the saved states before their lessons have loaded, each with its progress.
fn saved_states() -> impl Iterator<Item = (AppState, StoredLesson)> {
    include_str!("../fixtures/changed-lessons.946f663b").lines().map(|text| {
        let state = if text.starts_with('#') {
            let opened = link::open(text).expect("the link opens");
            AppState::opened(&opened).expect("the run replays")
        } else {
            let opened = store::open(text).expect("the session opens");
            AppState::restored(&opened.stored).expect("the run replays").0
        };
        let progress = state.stored().lesson.expect("a lesson was open");
        (state.after(ClockAction::Animate(false)), progress)
    })
}

/// Asserts that `state` shows the saved run and page, and that its lesson can be finished.
fn assert_continues(mut state: AppState, saved: &AppState, progress: &StoredLesson) {
    let last = progress.checkpoints.last();
    let context = format!("{} at {last:?}", progress.slug);
    let is_same_run = state.cluster().checksum() == saved.cluster().checksum();
    assert!(saved.position() == 0 || is_same_run, "{context}");
    let page = state.lessons().open_reading().map(app_state::Reading::page);
    assert_eq!(page, last.map(|turn| turn.page), "{context}");
    while !matches!(state.forward(), Some(Forward::End | Forward::NextLesson(_))) {
        assert_eq!(state.ui().notice(), None, "{context}");
        state = state.after(LessonAction::Forward);
    }
}

#[test]
fn a_session_or_a_link_keeps_its_run_page_and_answers() {
    let catalog = catalog("en");
    for (saved, progress) in saved_states() {
        let state =
            saved.clone().after(ProgressAction::Resume(catalog.get(&progress.slug).cloned()));
        let resumed = state.stored().lesson.expect("the lesson is open");
        for answer in progress.answers.iter() {
            assert_eq!(resumed.answers.get(answer.page, false), *answer, "{}", progress.slug);
        }
        assert_continues(state, &saved, &progress);
    }
}

/// Returns a room that shows a saved run at the last checkpoint of its lesson.
fn room_showing(saved: &AppState, progress: &StoredLesson, has_diverged: bool) -> Room {
    let (mut room, mut writer) = (Room::default(), RunWriter::default());
    loop {
        let group = room.groups.first().cloned().unwrap_or_default();
        let update = writer.update(saved, saved.cluster().now(), 0, &group, 0);
        let Some(shown) = update.expect("the run can be serialized") else { break };
        let (number, timed) = (room.number + 1, RoomAction::Show(shown));
        room.apply(&RoomEntry { number, at_ms: 0, by: None, action: timed, names: Vec::new() });
    }
    let last = progress.checkpoints.last().expect("the lesson has a checkpoint");
    let lesson = ShownLesson {
        name: progress.slug.to_string(),
        page: last.page,
        line: last.line,
        position: last.position,
        at_us: last.at,
        holds: last.mode == Mode::Hold,
        is_answered: true,
        has_diverged,
        ..ShownLesson::default()
    };
    room.groups[0].shown.lesson = Some(lesson.into());
    room
}

#[test]
fn a_room_keeps_its_run_and_page_even_if_the_presenter_was_exploring() {
    let tab = following(&catalog("en"), "").after(LessonAction::SetPresented(true));
    for (saved, progress) in saved_states() {
        for has_diverged in [false, true] {
            let room = room_showing(&saved, &progress, has_diverged);
            let state = RunMirror::default().take_over(&tab, &room, 0);
            assert_continues(state, &saved, &progress);
        }
    }
}
