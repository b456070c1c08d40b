//! Moves through the course at random, and checks that a page never shows what belongs to another.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, LessonAction, Panel, ProgressAction, Reading, SeatAction,
    TravelAction, UiAction,
};
use lesson::Lesson;
use lesson::seat::Turn;
use proptest::collection::vec;
use proptest::prelude::*;
use test_support::cases::cases;
use test_support::s;

use super::{lesson_state, lessons};

thread_local! {
    /// The lessons that have a role form or a panel, in a fixed order.
    static LESSONS: Vec<Rc<Lesson>> = {
        let mut lessons = lessons();
        let is_wanted = |line: &str| line.starts_with("ask S") || line.starts_with("you cut");
        lessons.retain(|lesson| lesson.lines().any(|line| is_wanted(&line.command.to_string())));
        lessons.sort_by(|one, other| one.slug.cmp(&other.slug));
        lessons
    };
}

fn random_action(state: &AppState, lesson: &Rc<Lesson>, (kind, argument): (u8, usize)) -> Action {
    let page = argument % lesson.pages.len();
    let panels = [Panel::Split, Panel::Members, Panel::Rules, Panel::Settings, Panel::Server(s(1))];
    let message = state.cluster().network().envelopes().first().map(|envelope| envelope.id);
    match kind {
        0 | 1 => LessonAction::Backward.into(),
        2 => TravelAction::Undo.into(),
        3 => TravelAction::Redo.into(),
        4 => ProgressAction::Visit(Some(page)).into(),
        5 => LessonAction::Open(lesson.clone(), page).into(),
        6 => ProgressAction::Review(lesson.clone()).into(),
        7 => LessonAction::Repeat.into(),
        8 => LessonAction::Choose(argument % 3).into(),
        9 => UiAction::Open(panels[argument % panels.len()]).into(),
        10 => UiAction::SelectServer(Some(s(1))).into(),
        11 => UiAction::SelectMessage(message).into(),
        12 => SeatAction::Continue.into(),
        _ => LessonAction::Forward.into(),
    }
}

/// Returns the turn of the role form or the verdict on screen.
fn shown_turn(state: &AppState) -> Option<&Rc<Turn>> {
    let prompted = state.playback().prompt().map(|prompt| &prompt.turn);
    prompted.or_else(|| Some(&state.seats().verdict()?.turn))
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn a_page_shows_nothing_from_another_page(
        lesson: prop::sample::Index,
        skips_to_end: bool,
        choices in vec((0..30_u8, 0..100_usize), 60),
    ) {
        let lesson = LESSONS.with(|lessons| lesson.get(lessons).clone());
        let mut state = lesson_state().after(ClockAction::Animate(false));
        state = state.after(LessonAction::Open(lesson.clone(), 0));
        while skips_to_end && !state.lessons().reading().is_some_and(Reading::is_free_play) {
            state = state.after(LessonAction::Forward);
        }
        // Each turn, with the page on which it first appeared.
        let mut origins: Vec<(Rc<Turn>, usize)> = Vec::new();
        for choice in choices {
            let (before, action) = (state.clone(), random_action(&state, &lesson, choice));
            state = state.after(action.clone());
            let readings = state.lessons().open_reading().zip(before.lessons().open_reading());
            let Some((now, previous)) = readings.filter(|(now, _)| *now.lesson() == lesson) else {
                break;
            };
            if let Some(turn) = shown_turn(&state) {
                match origins.iter().find(|(known, _)| Rc::ptr_eq(known, turn)) {
                    Some((_, page)) => prop_assert_eq!(*page, now.page(), "{:?}", action),
                    None => origins.push((turn.clone(), now.page())),
                }
            }
            if !now.is_on_same_page(previous) {
                let ui = state.ui();
                let message = ui.selected_message().filter(|_| state.playback().prompt().is_none());
                prop_assert_eq!((ui.panel(), ui.open_server(), message), (None, None, None));
                prop_assert_eq!(ui.cuts_one_way(), now.has_one_way_task());
            }
        }
    }
}
