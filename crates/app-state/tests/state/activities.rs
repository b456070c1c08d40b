//! Tests that a room has one activity, and that the forward and back keys lead through a workshop.

use std::collections::{BTreeMap, BTreeSet};

use app_state::sync::Activity;
use app_state::{Forward, LessonAction, Panel, RoomStep, UiAction};
use lesson::Track;
use proptest::prelude::*;
use role_play::Game;
use room::{ParticipantId, RoomQuestion};
use test_support::cases::cases;

use super::class::{Class, Tab, lesson};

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

/// Something that can happen during a workshop. The numbers select a tab, a lesson or a game.
#[derive(Clone, Copy, Debug)]
enum Event {
    Forward,
    Backward,
    OpenPage(usize, usize),
    EndOfLesson(usize),
    StartGame(usize),
    EndGame,
    OpenExam,
    Vote,
    PlayTurn,
    FinishGame,
    Reload(usize),
    Resume(usize),
    AddDevice,
    RestartHost,
}

fn event() -> impl Strategy<Value = Event> {
    prop_oneof![
        8 => Just(Event::Forward),
        2 => Just(Event::Backward),
        3 => (1..=3_usize, 0..3_usize).prop_map(|(game, page)| Event::OpenPage(game, page)),
        2 => (1..=3_usize).prop_map(Event::EndOfLesson),
        2 => (0..3_usize).prop_map(Event::StartGame),
        1 => Just(Event::EndGame),
        1 => Just(Event::OpenExam),
        2 => Just(Event::Vote),
        1 => Just(Event::PlayTurn),
        1 => Just(Event::FinishGame),
        3 => (0..4_usize).prop_map(Event::Reload),
        3 => (0..4_usize).prop_map(Event::Resume),
        1 => Just(Event::AddDevice),
        1 => Just(Event::RestartHost),
    ]
}

fn presenters(class: &Class) -> impl Iterator<Item = (usize, &Tab)> {
    class.tabs.iter().enumerate().filter(|(_, tab)| tab.session.client().is_presenter())
}

/// What no failure may change: the activity, the lesson page and the votes.
type Progress = (Activity, Option<(String, usize)>, BTreeMap<ParticipantId, BTreeSet<u8>>);

/// Checks that all screens agree, and returns the workshop's progress.
fn check(class: &Class) -> Progress {
    let (activity, page) = (class.activity(), class.tabs[0].lesson_page());
    let room = class.tabs[0].session.client().room();
    let has_poll = matches!(activity, Activity::Vote | Activity::Challenge | Activity::Exam(_));
    assert_eq!(room.poll.is_some(), has_poll, "{activity:?}");
    for (nth, tab) in presenters(class) {
        let panel = tab.state.ui().panel().filter(|it| matches!(it, Panel::Room | Panel::Exam));
        assert_eq!(
            (panel, tab.lesson_page()),
            (activity.panel(), page.clone()),
            "tab {nth}, {activity:?}"
        );
        let is_asking = tab.state.lessons().open_reading().is_some_and(|it| it.has_open_question());
        assert!(!is_asking || activity != Activity::Stage, "the phones do not show the question");
    }
    if let Some(RoomQuestion::Page { lesson, page: index }) =
        room.poll.clone().map(|it| it.question)
    {
        assert_eq!(page, Some((lesson, index)));
    }
    (activity, page, room.votes.clone())
}

/// Applies an event on one of the presenter's devices. Returns whether the event is a failure or a
/// new device, which must not change the progress.
fn happen(class: &mut Class, device: usize, event: Event) -> bool {
    let request = |class: &mut Class, step| {
        class.apply(device, UiAction::Open(Panel::Room));
        class.tabs[device].session.request(step);
        class.settle();
    };
    let game_lesson = |number: usize| lesson(&format!("game-{number}"));
    match event {
        Event::Forward => class.apply(device, LessonAction::Forward),
        Event::Backward => class.apply(device, LessonAction::Backward),
        Event::OpenPage(game, page) => {
            class.apply(device, LessonAction::Open(game_lesson(game), page))
        }
        Event::EndOfLesson(game) => {
            class.apply(device, LessonAction::Open(game_lesson(game), usize::MAX))
        }
        Event::StartGame(nth) => request(class, RoomStep::Play(Game::ALL[nth])),
        Event::EndGame if matches!(class.activity(), Activity::Game(_)) => {
            request(class, RoomStep::Stage)
        }
        Event::OpenExam => class.apply(device, UiAction::Open(Panel::Exam)),
        Event::Vote => class.vote(1),
        Event::PlayTurn => drop(class.play_turn()),
        Event::FinishGame => class.finish_game(),
        Event::Reload(nth) => class.reload(nth % class.tabs.len()),
        Event::Resume(nth) => class.resume(nth % class.tabs.len()),
        Event::AddDevice if class.tabs.len() < 4 => drop(class.add_device()),
        Event::RestartHost => class.restart_host(),
        Event::AddDevice | Event::EndGame => {}
    }
    matches!(event, Event::Reload(_) | Event::Resume(_) | Event::AddDevice | Event::RestartHost)
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn every_screen_shows_the_same_activity_whatever_happens(
        events in prop::collection::vec((any::<bool>(), event()), 1..30)
    ) {
        let mut class = Class::new(Track::Workshop, 2);
        let mut progress = check(&class);
        for (uses_last_device, event) in events {
            let device = presenters(&class).last().filter(|_| uses_last_device).map_or(0, |it| it.0);
            let is_failure = happen(&mut class, device, event);
            let before = std::mem::replace(&mut progress, check(&class));
            prop_assert!(!is_failure || before == progress, "{event:?}: {before:?}, {progress:?}");
        }
    }
}
