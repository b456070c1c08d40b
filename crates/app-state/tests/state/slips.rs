//! Tests that nothing that happens during a workshop loses a vote or a game, however the messages
//! and the dispatched actions are delayed.

use std::collections::{BTreeMap, BTreeSet};

use app_state::sync::Activity;
use app_state::sync::review::answered_questions;
use app_state::{LessonAction, Panel, RoomStep, TravelAction, UiAction};
use lesson::Track;
use proptest::prelude::*;
use role_play::Game;
use room::{ParticipantId, Room, RoomAction, RoomQuestion};
use test_support::cases::{cases, seeds};

use super::class::{Class, Tab, lesson};

const PHONES: usize = 3;

/// Something that can happen during a workshop. The numbers select a tab, a lesson or a game.
#[derive(Clone, Debug)]
enum Event {
    Forward,
    Backward,
    /// Presses of the forward (`true`) and back keys, 100 ms apart, while a phone votes.
    Burst(Vec<bool>),
    Undo,
    OpenPage(usize, usize),
    EndOfLesson(usize),
    StartGame(usize),
    EndGame,
    OpenExam,
    Vote(usize, u8),
    PlayTurn,
    FinishGame,
    Reload(usize),
    Resume(usize),
    OpenLinkAgain,
    AddDevice,
    RestartHost,
    SetAsleep(usize, bool),
    AddPhone,
    /// A minute in which nobody answers.
    Hesitate,
}

fn event() -> impl Strategy<Value = Event> {
    let tab = || prop_oneof![Just(0), 0..PHONES + 2];
    prop_oneof![
        10 => Just(Event::Forward),
        5 => Just(Event::Backward),
        5 => prop::collection::vec(prop::bool::weighted(0.7), 2..5).prop_map(Event::Burst),
        2 => Just(Event::Undo),
        4 => (1..=3_usize, 0..3_usize).prop_map(|(game, page)| Event::OpenPage(game, page)),
        2 => (1..=3_usize).prop_map(Event::EndOfLesson),
        1 => (0..3_usize).prop_map(Event::StartGame),
        1 => Just(Event::EndGame),
        1 => Just(Event::OpenExam),
        8 => (1..=PHONES, 0..3_u8).prop_map(|(phone, choice)| Event::Vote(phone, choice)),
        2 => Just(Event::PlayTurn),
        1 => Just(Event::FinishGame),
        3 => tab().prop_map(Event::Reload),
        3 => tab().prop_map(Event::Resume),
        2 => Just(Event::OpenLinkAgain),
        1 => Just(Event::AddDevice),
        1 => Just(Event::RestartHost),
        4 => (1..=PHONES, any::<bool>()).prop_map(|(phone, it)| Event::SetAsleep(phone, it)),
        1 => Just(Event::AddPhone),
        1 => Just(Event::Hesitate),
    ]
}

fn presenters(class: &Class) -> impl Iterator<Item = (usize, &Tab)> {
    class.tabs.iter().enumerate().filter(|(_, tab)| tab.session.client().is_presenter())
}

fn room(class: &Class) -> &Room {
    class.tabs[0].session.client().room()
}

/// Applies an event on one of the presenter's devices.
fn happen(class: &mut Class, device: usize, event: &Event) {
    let request = |class: &mut Class, step| {
        class.apply(device, UiAction::Open(Panel::Room));
        class.tabs[device].session.request(step);
    };
    let open = |game: usize, page| LessonAction::Open(lesson(&format!("game-{game}")), page);
    class.pause();
    match *event {
        Event::Forward => class.press(device, LessonAction::Forward),
        Event::Backward => class.press(device, LessonAction::Backward),
        Event::Burst(ref keys) => {
            for is_forward in keys {
                let key = if *is_forward { LessonAction::Forward } else { LessonAction::Backward };
                class.press(device, key);
                class.cast(1, 1);
                class.step();
            }
        }
        // The page offers no Undo while another activity replaces the stage.
        Event::Undo if class.tabs[device].state.is_stage_replaced() => {}
        Event::Undo => class.press(device, TravelAction::Undo),
        Event::OpenPage(game, page) => class.press(device, open(game, page)),
        Event::EndOfLesson(game) => class.press(device, open(game, usize::MAX)),
        Event::StartGame(nth) => request(class, RoomStep::Play(Game::ALL[nth])),
        Event::EndGame if matches!(class.activity(), Activity::Game(_)) => {
            request(class, RoomStep::Stage)
        }
        Event::OpenExam => class.press(device, UiAction::Open(Panel::Exam)),
        Event::Vote(phone, choice) => class.cast(phone, choice),
        Event::PlayTurn => drop(class.play_turn()),
        Event::FinishGame => class.finish_game(),
        Event::Reload(nth) => class.reload(nth % class.tabs.len()),
        Event::Resume(nth) => class.resume(nth % class.tabs.len()),
        Event::OpenLinkAgain => class.open_link_again(device),
        Event::AddDevice if presenters(class).count() == 1 => drop(class.add_device()),
        Event::RestartHost => class.restart_host(),
        Event::SetAsleep(phone, is_asleep) => class.set_asleep(phone, is_asleep),
        Event::AddPhone => class.add_phone(),
        Event::Hesitate => drop(class.wait(60_000)),
        Event::AddDevice | Event::EndGame => {}
    }
    class.settle();
}

fn assert_screens_agree(class: &Class) {
    let (activity, page) = (class.activity(), class.tabs[0].lesson_page());
    let has_poll = matches!(activity, Activity::Vote | Activity::Challenge | Activity::Exam(_));
    assert_eq!(room(class).poll.is_some(), has_poll, "{activity:?}");
    for tab in class.tabs.iter().filter(|tab| !tab.is_asleep) {
        let client = tab.session.client();
        match client.participant_id().filter(|_| !client.is_presenter()) {
            Some(you) => {
                // The last entries may be the votes of others, and a phone keeps what a snapshot omits.
                let view = |room: &Room| Room { number: 0, ..room.seen_by(you) };
                assert_eq!(view(client.room()), view(room(class)));
            }
            None => assert_eq!(client.room(), room(class)),
        }
        assert!(tab.session.play() == class.tabs[0].session.play());
    }
    for (nth, tab) in presenters(class) {
        let panel = tab.state.ui().panel().filter(|it| matches!(it, Panel::Room | Panel::Exam));
        let screen = (panel, tab.lesson_page());
        assert_eq!(screen, (activity.panel(), page.clone()), "tab {nth}, {activity:?}");
        let is_asking = tab.state.lessons().open_reading().is_some_and(|it| it.has_open_question());
        assert!(!is_asking || activity != Activity::Stage, "the phones do not show the question");
        let is_open = is_asking || tab.state.playback().prompt().is_some();
        let agrees = activity != Activity::Vote || is_open != room(class).is_revealed();
        assert!(agrees, "the projector and the phones disagree on whether the question is open");
    }
    if let Some(id) = room(class).poll.as_ref().and_then(|poll| poll.question.page()) {
        assert_eq!(page, Some((id.lesson.clone(), id.page as usize)));
    }
}

/// Returns the latest votes in the open poll.
fn latest_votes(class: &Class) -> BTreeMap<ParticipantId, BTreeSet<u8>> {
    room(class).votes().into_iter().map(|(id, chosen)| (id, chosen.clone())).collect()
}

/// Checks that the open poll has every vote that the host ever accepted for its question, and that
/// no question counts twice for anyone.
fn assert_votes_count_once(class: &Class) {
    let open = room(class).poll.as_ref().map(|poll| &poll.question);
    let votes = class.accepted().into_iter().filter_map(|entry| match entry.action {
        RoomAction::Vote { question, chosen, .. } if Some(&question) == open => {
            Some((entry.by?, chosen))
        }
        _ => None,
    });
    assert_eq!(latest_votes(class), votes.collect(), "a vote was lost");
    let mut scored = BTreeSet::new();
    for (nth, asked) in answered_questions(room(class)).into_iter().enumerate() {
        for (id, _) in asked.answers.iter().filter(|(_, vote)| vote.is_correct.is_some()) {
            assert!(scored.insert((nth, *id)), "an answer was scored twice");
        }
    }
    let answered: u32 = room(class).participants.values().map(|it| it.answered).sum();
    assert_eq!(answered as usize, scored.len());
}

/// The state of a workshop that a failure must not change.
#[derive(PartialEq, Debug)]
struct Progress {
    activity: Activity,
    page: Option<(String, usize)>,
    question: Option<RoomQuestion>,
    is_revealed: bool,
    votes: BTreeMap<ParticipantId, BTreeSet<u8>>,
    /// The number of commands that each group of each round has executed.
    moves: Vec<usize>,
}

fn progress(class: &Class) -> Progress {
    let groups = class.tabs[0].session.play().rounds().iter().flat_map(|round| &round.groups);
    Progress {
        activity: class.activity(),
        page: class.tabs[0].lesson_page(),
        question: room(class).poll.as_ref().map(|poll| poll.question.clone()),
        is_revealed: room(class).is_revealed(),
        votes: latest_votes(class),
        moves: groups.map(|group| group.commands().len()).collect(),
    }
}

/// Returns the questions that have been both asked and revealed after the log entry `since`.
fn revealed_since(class: &Class, since: u64) -> Vec<RoomQuestion> {
    let mut open = None;
    let entries = class.accepted().into_iter().filter(|entry| entry.number > since);
    let revealed = entries.filter_map(|entry| match entry.action {
        RoomAction::StartPoll(poll) => {
            open = Some(poll.question);
            None
        }
        RoomAction::Reveal { question, .. } => open.clone().filter(|open| *open == question),
        _ => None,
    });
    revealed.collect()
}

fn check_event(class: &mut Class, device: usize, event: &Event) {
    let (before, last_entry) = (progress(class), room(class).number);
    let session = &class.tabs[device].session;
    let is_playing = session.play().current().is_some_and(|it| it.unfinished().next().is_some());
    let asked = session.client().room().journal.questions.iter();
    let revealed: Vec<_> = asked
        .filter(|asked| asked.correct.is_some())
        .map(|asked| asked.poll.question.clone())
        .collect();
    let is_undecided = is_playing && !session.is_confirming();
    let has_sleepers = class.tabs.iter().any(|tab| tab.is_asleep);
    happen(class, device, event);
    let after = progress(class);
    match event {
        Event::Reload(_)
        | Event::Resume(_)
        | Event::OpenLinkAgain
        | Event::AddDevice
        | Event::RestartHost => {
            // A game goes on without a sleeping player in the meantime.
            let moves = if has_sleepers { &before.moves } else { &after.moves }.clone();
            assert_eq!(before, Progress { moves, ..progress(class) }, "resuming changed the room");
            let was_published = class.accepted().iter().any(|entry| {
                entry.number > last_entry
                    && matches!(entry.action, RoomAction::StartPoll(_) | RoomAction::DismissPoll)
            });
            assert!(!was_published, "resuming replaced the poll");
        }
        Event::Burst(_) | Event::Forward | Event::Backward => {
            assert!(!is_undecided || after.activity == before.activity, "a slip ended the game");
            // Going back to a page that shows its answer publishes that answer again.
            let is_seen = |question: &RoomQuestion| {
                revealed.iter().chain(&before.question).any(|seen| seen == question)
            };
            assert!(
                revealed_since(class, last_entry).iter().all(is_seen),
                "a slip revealed a vote"
            );
        }
        _ => {}
    }
    let keeps_moves = before.moves.iter().zip(&after.moves).all(|(before, after)| before <= after);
    assert!(keeps_moves && before.moves.len() <= after.moves.len(), "a move was lost");
    assert_votes_count_once(class);
    assert_screens_agree(class);
}

#[test]
fn the_back_key_does_not_close_a_discussion_that_is_just_opening() {
    for seed in seeds(0..20_u64) {
        let mut class = Class::new(Track::Workshop, PHONES);
        class.apply(0, LessonAction::Open(lesson("game-1"), 1));
        for event in [Event::StartGame(0), Event::FinishGame, Event::EndGame, Event::EndOfLesson(1)]
        {
            check_event(&mut class, 0, &event);
        }
        class.delay_randomly([seed as u8; 32]);
        class.tabs[0].session.request(RoomStep::Discuss);
        check_event(&mut class, 0, &Event::Burst(vec![false; 4]));
    }
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn no_slip_or_failure_loses_a_vote_or_a_game(
        seed in any::<[u8; 32]>().no_shrink(),
        events in prop::collection::vec((any::<bool>(), event()), 1..40),
    ) {
        let mut class = Class::new(Track::Workshop, PHONES);
        class.apply(0, LessonAction::Open(lesson("game-1"), 1));
        class.delay_randomly(seed);
        for (uses_last_device, event) in events {
            let device = presenters(&class).last().filter(|_| uses_last_device).map_or(0, |it| it.0);
            check_event(&mut class, device, &event);
        }
    }
}
