//! Tests that a room has one activity, and that the forward and back keys lead through a workshop.

use app_state::sync::{Activity, ReplyVote};
use app_state::{Forward, LessonAction, Panel, RoomStep, SeatAction, TravelAction, UiAction};
use lesson::Track;
use role_play::Game;
use room::{ParticipantId, Room};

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
        let is_prompted = class.tabs[0].state.playback().prompt().is_some();
        assert!(!is_prompted || activity == Activity::Vote, "the phones cannot answer");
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

/// A tab can apply any number of presses before its session synchronizes again.
#[test]
fn the_end_of_a_lesson_leads_to_its_game_before_the_session_has_seen_it() {
    let mut class = Class::new(Track::Workshop, 2);
    class.apply(0, LessonAction::Open(lesson("game-0"), 0));
    for game in Game::ALL {
        let lesson = lesson(&format!("game-{}", game.number()));
        let mut state = class.tabs[0].state.clone().after(LessonAction::Open(lesson, usize::MAX));
        for _ in 0..100 {
            state = match state.forward() {
                Some(Forward::Room(_) | Forward::NextLesson(_) | Forward::EndPlan) => break,
                Some(Forward::Reveal | Forward::ShowAnswer) => state.after(SeatAction::Reveal),
                _ => state.after(LessonAction::Forward),
            };
        }
        let play = Some(Forward::Room(RoomStep::Play(game)));
        assert_eq!(state.forward(), play);
        assert_ne!(state.after(LessonAction::Backward).forward(), play);
    }
}

#[test]
fn a_vote_is_pending_until_the_host_has_it() {
    let mut class = Class::new(Track::Workshop, 2);
    class.apply(0, LessonAction::Open(lesson("game-2"), 1));
    let votes = |class: &Class| {
        let client = class.tabs[1].session.client();
        (
            client.pending_vote().cloned(),
            client.room().votes().get(&ParticipantId(1)).copied().cloned(),
        )
    };
    class.disconnect(1);
    for choice in [0, 1] {
        class.cast(1, choice);
        class.settle();
        assert_eq!(votes(&class), (Some([choice].into()), None));
    }
    class.restart_host();
    assert_eq!(votes(&class), (None, Some([1].into())));
}

#[test]
fn opening_the_link_again_shows_the_plan_only_until_a_lesson_is_open() {
    let mut class = Class::new(Track::Workshop, 2);
    class.open_link_again(0);
    assert_eq!(class.tabs[0].state.ui().panel(), Some(Panel::Plan));
    class.apply(0, LessonAction::Open(lesson("game-2"), 1));
    class.open_link_again(0);
    assert_eq!(class.tabs[0].lesson_page(), Some(("game-2".to_owned(), 1)));
    assert_eq!((class.activity(), class.tabs[0].state.ui().panel()), (Activity::Vote, None));
}

#[test]
fn the_plan_continues_at_the_page_where_the_presenter_left_it() {
    let returns: [fn(&mut Class, usize); 4] =
        [|_, _| {}, Class::reload, Class::resume, Class::open_link_again];
    for come_back in returns {
        let mut class = Class::new(Track::Workshop, 2);
        for (panel, page) in [(Panel::Room, 3), (Panel::Plan, 5)] {
            class.apply(0, LessonAction::Open(lesson("game-2"), page));
            class.apply(0, LessonAction::Leave);
            class.restart_host();
            come_back(&mut class, 0);
            class.apply(0, UiAction::Open(panel));
            assert!(matches!(
                class.tabs[0].state.forward(),
                Some(
                    Forward::Room(RoomStep::ContinuePlan)
                        | Forward::Return
                        | Forward::ResumePlan(..)
                )
            ));
            class.apply(0, LessonAction::Forward);
            assert_eq!(class.tabs[0].lesson_page(), Some(("game-2".to_owned(), page)));
            assert_eq!(class.tabs[0].state.ui().panel(), None);
        }
    }
}

#[test]
fn a_resumed_room_fetches_the_lessons_for_its_plan_and_its_results() {
    let choose_plan = |class: &mut Class| {
        class.ask(0, room::RoomAction::Order("track=workshop".to_owned()));
    };
    let leave_plan = |class: &mut Class| class.apply(0, LessonAction::Open(lesson("game-2"), 1));
    // This lesson is not in the plan, so the room stores only the vote.
    let score_vote = |class: &mut Class| {
        class.apply(0, LessonAction::Open(lesson("two-leaders"), 1));
        class.vote(1);
        class.apply(0, LessonAction::Forward);
    };
    let histories: [fn(&mut Class); 3] = [choose_plan, leave_plan, score_vote];
    for (nth, history) in histories.into_iter().enumerate() {
        let mut class = Class::new(Track::Workshop, 1);
        assert!(!class.tabs[0].session.needs_lessons());
        history(&mut class);
        class.apply(0, LessonAction::Leave);
        class.resume(0);
        assert!(class.tabs[0].session.needs_lessons(), "{nth}");
        assert!(!class.tabs[1].session.needs_lessons(), "{nth}");
    }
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

fn room(class: &Class) -> &Room {
    class.tabs[0].session.client().room()
}

#[test]
fn a_game_that_was_left_early_resumes_with_its_moves() {
    let mut class = playing();
    class.play_turn();
    let round = class.tabs[1].session.play().current().cloned();
    class.apply(0, LessonAction::Backward);
    assert!(!class.tabs[0].session.is_confirming());
    class.apply(0, LessonAction::Forward);
    class.apply(0, LessonAction::Forward);
    assert_eq!(class.activity(), Activity::Discussion(0));
    class.restart_host();
    class.apply(0, LessonAction::Backward);
    assert!(class.tabs[1].session.play().current() == round.as_ref());
    class.finish_game();
    assert_eq!(class.tabs[1].session.play().rounds()[0].unfinished().count(), 0);
}

#[test]
fn a_held_key_never_ends_a_game() {
    let mut class = playing();
    for _ in 0..50 {
        class.press(0, LessonAction::Forward);
        class.step();
    }
    assert_eq!(class.activity(), Activity::Game(0));
}

/// Presses the forward key until a new vote is open, about a server's reply or not.
fn advance_to_vote(class: &mut Class, is_about_reply: bool) {
    let is_found = (0..100).any(|_| {
        class.apply(0, LessonAction::Forward);
        let poll = room(class).poll.as_ref().filter(|_| !room(class).is_revealed());
        poll.is_some() && ReplyVote::asked_in(room(class)).is_some() == is_about_reply
    });
    assert!(is_found, "the lesson has no such vote");
}

#[test]
fn a_question_reopens_with_its_votes_and_scores_each_participant_once() {
    for is_about_reply in [false, true] {
        let mut class = Class::new(Track::Workshop, 2);
        class.apply(0, LessonAction::Open(lesson("game-1"), 0));
        advance_to_vote(&mut class, is_about_reply);
        class.vote(1);
        let poll = room(&class).poll.clone();
        let status = |class: &Class| (room(class).votes().len(), room(class).is_revealed());
        class.apply(0, TravelAction::Undo);
        assert_ne!(room(&class).poll, poll);
        class.restart_host();
        class.apply(0, LessonAction::Forward);
        class.resume(0);
        assert_eq!((&room(&class).poll, status(&class)), (&poll, (1, false)));

        class.apply(0, LessonAction::Forward);
        let scores = |class: &Class| -> Vec<_> {
            room(class).participants.values().map(|one| (one.correct, one.answered)).collect()
        };
        let revealed = scores(&class);
        assert_eq!((revealed[0].1, revealed[1].1), (1, 0));
        while room(&class).poll == poll {
            class.apply(0, LessonAction::Backward);
        }
        class.apply(0, LessonAction::Forward);
        assert_eq!(status(&class), (1, false));
        class.cast(1, 1);
        class.vote(2);
        class.apply(0, LessonAction::Forward);
        assert_eq!(status(&class), (2, true));
        assert_eq!(scores(&class), revealed, "a vote after the answer was shown has no score");
    }
}

#[test]
fn a_double_press_moves_through_a_game_as_a_single_press_does() {
    let screens =
        [(Activity::Game(0), false), (Activity::Game(0), true), (Activity::Discussion(0), false)];
    for gap in 1..=8 {
        let mut class = Class::new(Track::Workshop, 2);
        finish_lesson(&mut class, "game-1");
        for expected in screens {
            class.pause();
            class.press(0, LessonAction::Forward);
            for _ in 0..gap {
                class.step();
            }
            class.press(0, LessonAction::Forward);
            class.settle();
            let screen = (class.activity(), class.tabs[0].session.is_confirming());
            assert_eq!(screen, expected, "presses {gap}00 ms apart");
        }
    }
}

#[test]
fn the_forward_key_returns_from_the_end_of_a_replay() {
    let mut class = playing();
    class.finish_game();
    class.apply(0, LessonAction::Forward);
    class.apply(0, LessonAction::Leave);
    class.apply(0, UiAction::Close);
    class.apply(0, TravelAction::Back);
    class.apply(0, LessonAction::Forward);
    assert_eq!(class.tabs[0].state.ui().panel(), None);
    class.apply(0, LessonAction::Forward);
    let screen = (class.activity(), class.tabs[0].state.ui().panel());
    assert_eq!(screen, (Activity::Discussion(0), Some(Panel::Room)));
}

#[test]
fn the_remaining_time_includes_the_games_that_the_room_will_play() {
    let all_games = Game::ALL.map(Game::minutes).iter().sum();
    for (track, games) in [(Track::Workshop, all_games), (Track::Core, 0)] {
        let mut class = Class::new(track, 1);
        class.apply(0, LessonAction::Open(lesson("game-1"), 0));
        let state = &class.tabs[0].state;
        let [with, without] = [state.plan_progress(), state.lessons().plan_progress()]
            .map(|progress| progress.expect("the lesson is planned").minutes_left);
        assert_eq!(with - without, games);
    }
}

#[test]
fn a_phone_neither_narrates_the_staging_of_a_lesson_nor_keeps_its_settings() {
    let page = "Text.\n\n```raft\nset heartbeat 1s\nhold\ntimeout S1\nsettle\nrequest \"a\"\ndrop all\n```\n";
    let source = test_support::lessons::lesson_file(&[page]);
    let staged = lesson::read("t", &source).expect("the lesson is valid");
    let mut class = Class::new(Track::Core, 1);
    class.apply(0, LessonAction::Open(staged.into(), usize::MAX));
    let narrated =
        |nth: usize| class.tabs[nth].state.report().expect("it has a caption").step.position;
    assert_eq!(narrated(1), narrated(0));
    class.apply(0, LessonAction::Leave);
    for tab in &class.tabs {
        assert_eq!(*tab.state.cluster().settings(), cluster::Settings::default());
    }
}

#[test]
fn the_projector_leaves_the_room_panel_when_another_device_presents() {
    let mut class = Class::new(Track::Workshop, 1);
    class.apply(0, LessonAction::Open(lesson("game-1"), 0));
    let tablet = class.add_device();
    for _ in 0..6 {
        class.apply(0, UiAction::Open(Panel::Room));
        class.add_phone();
        assert_eq!(class.tabs[0].state.ui().panel(), Some(Panel::Room));
        class.apply(tablet, LessonAction::Forward);
        assert_eq!(class.tabs[0].state.ui().panel(), None);
    }
}
