//! Tests that a room has one activity, and that the forward and back keys lead through a workshop.

use app_state::sync::Activity;
use app_state::{Forward, LessonAction, Panel, RoomStep, UiAction};
use lesson::Track;
use role_play::Game;
use room::ParticipantId;

use super::class::{Class, lesson};

/// Opens a lesson at its end in the presenter's tab.
fn finish_lesson(class: &mut Class, slug: &str) {
    let lesson = lesson(slug);
    class.apply(0, LessonAction::Open(lesson.clone(), lesson.pages.len() - 1));
    while !matches!(class.tabs[0].state.forward(), Some(Forward::Room(_) | Forward::NextLesson(_)))
    {
        class.apply(0, LessonAction::Forward);
    }
}

/// Returns a class that has just started the first game with the forward key.
fn playing() -> Class {
    let mut class = Class::new(Track::Workshop, 2);
    finish_lesson(&mut class, "game-1");
    class.apply(0, LessonAction::Forward);
    assert_eq!(class.activity(), Activity::Game(0));
    class
}

#[test]
fn the_forward_key_leads_through_every_lesson_game_and_discussion() {
    let mut class = Class::new(Track::Workshop, 2);
    class.apply(0, UiAction::Open(Panel::Room));
    let (mut trail, mut votes) = (Vec::new(), 0);
    for _ in 0..1_000 {
        class.apply(0, LessonAction::Forward);
        let activity = class.activity();
        votes += usize::from(activity == Activity::Vote);
        trail.push(match activity {
            Activity::Stage | Activity::Vote => {
                class.tabs[0].lesson_page().expect("a lesson is open").0
            }
            other => format!("{other:?}"),
        });
        class.finish_game();
        if activity == Activity::Summary {
            break;
        }
    }
    trail.dedup();
    let games = (0..5).map(|nth| format!("game-{} Game({nth}) Discussion({nth})", nth + 1));
    let games = games.collect::<Vec<_>>().join(" ");
    assert_eq!(trail.join(" "), format!("game-0 your-sheet {games} Summary"));
    let rounds = class.tabs[1].session.play().rounds();
    assert_eq!(rounds.iter().map(|round| round.game).collect::<Vec<_>>(), Game::ALL);
    assert!(votes > 0);
    class.apply(0, LessonAction::Forward);
    assert_eq!(class.activity(), Activity::Summary);
    class.apply(0, LessonAction::Backward);
    assert_eq!((class.activity(), class.tabs[0].state.ui().panel()), (Activity::Stage, None));
}

#[test]
fn interrupting_a_game_needs_a_confirmation() {
    let mut class = playing();
    class.play_turn();
    class.apply(0, LessonAction::Forward);
    assert!(class.tabs[0].session.is_confirming());
    class.apply(0, LessonAction::Backward);
    assert!(!class.tabs[0].session.is_confirming());
    assert_eq!(class.activity(), Activity::Game(0));

    class.apply(0, LessonAction::Open(lesson("game-2"), 1));
    assert!(class.tabs[0].session.is_confirming());
    assert_eq!(class.activity(), Activity::Game(0));
    class.apply(0, LessonAction::Forward);
    assert_eq!((class.activity(), class.tabs[0].state.ui().panel()), (Activity::Vote, None));
}

#[test]
fn a_vote_ends_a_finished_game_and_gives_way_to_the_stage() {
    let mut class = playing();
    class.finish_game();
    class.apply(0, LessonAction::Open(lesson("game-2"), 1));
    class.vote(1);
    class.apply(0, LessonAction::Forward);
    assert_eq!(class.activity(), Activity::Vote);
    assert_eq!(class.tabs[1].session.client().room().participants[&ParticipantId(1)].answered, 1);
    class.apply(0, LessonAction::Forward);
    assert_eq!(class.tabs[0].lesson_page(), Some(("game-2".to_owned(), 1)));
    assert_eq!(class.activity(), Activity::Stage);
}

#[test]
fn impatient_presses_start_one_game_and_do_not_end_it() {
    let mut class = Class::new(Track::Workshop, 2);
    finish_lesson(&mut class, "game-1");
    for _ in 0..2 {
        class.press(0, LessonAction::Forward);
        class.step();
    }
    class.settle();
    assert_eq!(class.activity(), Activity::Game(0));
    assert!(!class.tabs[0].session.is_confirming());
}

#[test]
fn going_back_leads_to_the_discussion_of_a_game_that_was_played() {
    let mut class = playing();
    class.finish_game();
    for action in [LessonAction::Forward, LessonAction::Forward, LessonAction::Backward] {
        class.apply(0, action);
    }
    assert_eq!(class.tabs[0].state.forward(), Some(Forward::Room(RoomStep::Discuss)));
}

#[test]
fn a_timed_track_and_an_empty_room_skip_the_games() {
    for mut class in [Class::new(Track::Core, 2), Class::new(Track::Workshop, 0)] {
        finish_lesson(&mut class, "game-1");
        assert!(matches!(class.tabs[0].state.forward(), Some(Forward::NextLesson(_))));
    }
}

#[test]
fn the_keys_continue_the_lessons_without_a_connection() {
    let mut class = playing();
    class.disconnect(0);
    class.settle();
    class.apply(0, LessonAction::Forward);
    class.apply(0, LessonAction::Forward);
    assert_eq!(class.tabs[0].lesson_page(), Some(("game-2".to_owned(), 0)));
}

