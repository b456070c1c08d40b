//! Whatever a room's stored stage contains, its presenter gets control and the phones follow.

use app_state::sync::checksum;
use app_state::sync::review::answered_questions;
use app_state::{
    Action, ClockAction, ClusterAction, LessonAction, Notice, RunAction, TravelAction,
};
use cluster::{Command, Settings};
use lesson::Track;
use proptest::prelude::*;
use room::{Client, GroupView, RoomAction, RoomSeat, RunEdit};
use script::Sentence;
use serde_json::json;
use test_support::cases::cases;
use test_support::s;

use super::class::{Class, lesson};

/// Returns a stage from 0.1.12, with a removal followed by writes. Its last command is now too late.
fn earlier_stage() -> GroupView {
    let commands = [
        "21 318541 members S1 S2 S3",
        "38 364150 request \"a\"",
        "47 388768 request \"b\"",
        "56 413587 request \"c\"",
        "85 613587 crash S2",
    ];
    let edit = json!({"beginning": "#r1.CwQCAAAAAAAAAAAA7I32ww", "keep": 0, "acts": commands, "moments": 90});
    let stage = json!({"table": 0, "edit": edit, "place": 90, "at_us": 636_743});
    serde_json::from_value(stage).expect("the stage is valid")
}

/// Stores a stage in the room, and closes the presenter's tab before it can publish its own.
fn leave_with(class: &mut Class, stage: GroupView) {
    class.send(0, RoomAction::Show(stage));
    class.step();
    class.set_asleep(0, true);
    class.restart_host();
}

fn warning(class: &Class, tab: usize) -> Option<Sentence> {
    match class.tabs[tab].state.ui().notice()? {
        Notice::Replay { warning, .. } => Some(warning.clone()),
        other => panic!("{other:?}"),
    }
}

#[track_caller]
fn assert_phones_follow(class: &Class, presenter: usize) {
    let session = &class.tabs[presenter].session;
    assert!(
        session.conducted().is_some() && !session.has_sync_error() && !session.has_failed_replay()
    );
    let shown = &session.client().room().groups[0].shown;
    assert_eq!(shown.checksum, checksum(class.tabs[presenter].state.cluster()));
    for phone in class.tabs.iter().filter(|tab| !tab.session.client().is_presenter()) {
        assert_eq!(phone.session.replay_error(), None);
        assert_eq!(checksum(&phone.state.history().branch().seek(shown.position)), shown.checksum);
    }
}

#[track_caller]
fn assert_has_control(class: &mut Class, presenter: usize) {
    assert_phones_follow(class, presenter);
    class.apply(presenter, RunAction::NewCluster(Settings { servers: 7, ..Settings::default() }));
    assert_eq!(class.tabs[presenter].state.cluster().nodes().len(), 7);
    assert_phones_follow(class, presenter);
}

#[test]
fn a_stage_from_earlier_rules_is_resumed_with_all_its_commands_and_a_warning() {
    let mut class = Class::new(Track::ALL[0], 1);
    leave_with(&mut class, earlier_stage());
    class.add_phone();
    assert!(class.tabs[2].session.replay_error().is_some());
    class.resume(0);
    let state = &class.tabs[0].state;
    assert_eq!(state.history().branch().commands().len(), 5);
    assert_eq!(state.cluster().now(), 636_743);
    let warning = warning(&class, 0).expect("there is a warning").to_string();
    assert!(warning.contains("earlier rules") && warning.contains("all commands were kept"));
    assert_has_control(&mut class, 0);
}

#[test]
fn another_device_takes_over_such_a_stage_when_the_presenter_acts() {
    let mut class = Class::new(Track::ALL[0], 1);
    let device = class.add_device();
    leave_with(&mut class, earlier_stage());
    let session = &class.tabs[device].session;
    assert!(session.has_failed_replay() && !session.has_sync_error());
    class.apply(device, ClusterAction::Execute(Command::Crash(s(1))));
    assert_eq!(class.tabs[device].state.history().branch().commands().len(), 6);
    assert!(warning(&class, device).is_some());
    assert_has_control(&mut class, device);
}

#[test]
fn the_warning_outlasts_the_animation_of_the_action_that_took_over() {
    let actions: [Action; 4] = [
        ClockAction::Step.into(),
        ClockAction::ToggleHold.into(),
        TravelAction::Back.into(),
        ClusterAction::Execute(Command::Timeout(s(1))).into(),
    ];
    let mut animations = 0;
    for action in actions {
        let mut class = Class::new(Track::ALL[0], 1);
        let device = class.add_device();
        class.apply(device, ClockAction::Animate(true));
        leave_with(&mut class, earlier_stage());
        class.apply(device, action.clone());
        while let Some(animation) = class.tabs[device].state.playback().animation() {
            class.apply(device, ClockAction::FinishStep(animation.number));
            animations += 1;
        }
        assert!(warning(&class, device).is_some(), "{action:?}");
    }
    assert!(animations > 0);
}

/// Generates the stage from 0.1.12 with further faults in any of its parts.
fn stages() -> impl Strategy<Value = GroupView> {
    let command = prop::sample::select(vec![
        "crash S1",
        "crash S9",
        "restart S2",
        "hold",
        "flow",
        "deliver #40",
        "heal",
        "request \"z\"",
        "members S1 S4",
        "no such command",
    ]);
    let timed = (0..100_u64, prop_oneof![20 => 0..900_000_u64, 1 => Just(u64::MAX)], command)
        .prop_map(|(after, at, command)| format!("{after} {at} {command}"));
    let number = |usual: u64| prop_oneof![4 => Just(usual), 2 => 0..2 * usual, 1 => Just(u64::MAX)];
    let header = prop::option::weighted(0.1, prop::sample::select(vec!["#r1.AAAA", "#r9.", "x"]));
    let run = (header, prop::collection::vec((0..5_usize, timed), 0..3), 0..=5_usize, number(90));
    let waits = prop::sample::select(vec!["", "", "S1 step", "S2 deliver #999", "S3 nonsense"]);
    let shown = (number(90), number(636_743), any::<bool>(), waits, prop::bool::weighted(0.2));
    (run, shown).prop_map(|((header, replaced, kept, steps), shown)| {
        let mut edit: RunEdit = earlier_stage().edit.expect("the stage has a run");
        replaced.into_iter().for_each(|(nth, timed)| edit.commands[nth] = timed);
        edit.commands.truncate(kept.max(3));
        edit.header = header.map(str::to_owned).or(edit.header);
        let (position, at_us, holds, waits, is_playing) = shown;
        GroupView {
            edit: Some(RunEdit { steps, ..edit }),
            position,
            at_us,
            holds,
            pending_question: waits.to_owned(),
            slowdown: if is_playing { 100 } else { 0 },
            checksum: "0".repeat(16),
            ..earlier_stage()
        }
    })
}

proptest! {
    #![proptest_config(cases(60))]

    #[test]
    fn any_stage_can_be_resumed_and_the_votes_stay(
        stage in stages(),
        is_in_lesson: bool,
        is_revealed: bool,
        is_hidden in prop::bool::weighted(0.2),
    ) {
        let mut class = Class::new(Track::ALL[0], 2);
        class.apply(0, LessonAction::Open(lesson("terms"), 1));
        class.cast(2, 1);
        class.vote(1);
        if is_revealed {
            class.apply(0, LessonAction::Forward);
        }
        let progress = class.tabs[0].session.client().room().groups[0].shown.lesson.clone();
        let group = u8::from(is_hidden);
        if is_hidden {
            let player = class.tabs[2].session.client().participant_id().expect("it has joined");
            class.ask(0, RoomAction::Seat(vec![(player, Some(RoomSeat { group, server: 1 }))]));
        }
        leave_with(&mut class, GroupView { group, lesson: progress.filter(|_| is_in_lesson), ..stage });
        class.add_phone();
        let before = class.tabs[0].session.client().clone();
        prop_assert_eq!(before.room().votes().len(), 2);

        class.resume(0);
        let after = class.tabs[0].session.client();
        let scores = |client: &Client| -> Vec<_> {
            client.room().participants.values().map(|one| (one.correct, one.answered)).collect()
        };
        prop_assert_eq!(scores(after), [scores(&before), vec![(0, 0)]].concat());
        prop_assert_eq!(answered_questions(after.room()), answered_questions(before.room()));
        prop_assert!(after.room().journal.moves.starts_with(&before.room().journal.moves));
        if is_in_lesson {
            prop_assert_eq!(class.tabs[0].lesson_page(), Some(("terms".to_owned(), 1)));
        }
        prop_assert!(warning(&class, 0).is_some());
        if is_hidden {
            prop_assert_eq!(class.tabs[2].session.replay_error(), None);
            class.with_session(0, |session| { session.show_group(1); Vec::new() });
            prop_assert_eq!(class.tabs[0].session.conducted(), Some(1));
        } else {
            assert_has_control(&mut class, 0);
        }
        class.apply(0, LessonAction::Open(lesson("terms"), 1));
        prop_assert_eq!(&class.tabs[0].session.client().room().votes(), &before.room().votes());
    }
}
