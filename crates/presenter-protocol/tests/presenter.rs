//! Tests of the messages between a presenter's window and the stage (the window that the audience
//! sees), and of the lesson timers.

use presenter_protocol::follow::{Audience, RoomScreen, StageFollower};
use presenter_protocol::message::{
    LessonPosition, MessageRow, PlayOutcome, PresenterCommand, PresenterMessage, ServerReport,
    StageReport,
};
use presenter_protocol::timer::{LessonTimer, Timers, format_duration};
use share::View;

fn report() -> StageReport {
    StageReport {
        lang: "ru".into(),
        position: Some(LessonPosition {
            slug: "terms".into(),
            page: 2,
            done: 1,
            count: 4,
            ..LessonPosition::default()
        }),
        text: Some("---\ntitle: \"T\"\n".into()),
        task: Some("Уроните лидера.".into()),
        forward: Some("Следующий шаг".into()),
        is_playing: true,
        time: 1_234_567,
        slowdown: 100,
        plan: "terms,game-1".into(),
        timer: LessonTimer { spent_ms: 61_000, since_ms: Some(1_700_000_000_000) },
        hides_controls: true,
        view: View::Logs,
        violation: Some("Два лидера".into()),
        rows: vec![MessageRow {
            id: 12,
            ids: vec![12, 14],
            is_next: true,
            ..MessageRow::default()
        }],
        servers: vec![ServerReport {
            server: "S1".into(),
            symbol: "★".into(),
            state: "лидер".into(),
            term: 3,
            log: "a@1 b@3".into(),
            is_crashed: false,
            is_paused: true,
        }],
        ..StageReport::default()
    }
}

fn report_from(stage: &str, report: StageReport) -> PresenterMessage {
    PresenterMessage::Report(stage.into(), report.into())
}

#[test]
fn messages_round_trip() {
    let commands = [
        PresenterCommand::Hello,
        PresenterCommand::Heartbeat,
        PresenterCommand::Bye,
        PresenterCommand::Forward,
        PresenterCommand::Backward,
        PresenterCommand::Step,
        PresenterCommand::Back,
        PresenterCommand::PlayPause,
        PresenterCommand::Hold,
        PresenterCommand::Slower,
        PresenterCommand::Faster,
        PresenterCommand::CrashLeader,
        PresenterCommand::Split,
        PresenterCommand::SkipRoutine(false),
        PresenterCommand::Heal,
        PresenterCommand::SplitVote,
        PresenterCommand::Request,
        PresenterCommand::Read,
        PresenterCommand::Undo,
        PresenterCommand::Redo,
        PresenterCommand::ToggleView(View::Cluster),
        PresenterCommand::ToggleView(View::Diagram),
        PresenterCommand::ToggleView(View::Logs),
        PresenterCommand::Blank,
        PresenterCommand::Reveal,
        PresenterCommand::Play("crash S1\nrequest \"a b\"".into()),
        PresenterCommand::ReturnToLesson,
        PresenterCommand::LeaveLesson,
        PresenterCommand::Open("game-1".into(), 3),
        PresenterCommand::PauseTimer,
        PresenterCommand::ResetTimer,
    ];
    let from_presenter = commands.into_iter().flat_map(|command| {
        [
            PresenterMessage::Command(None, command.clone()),
            PresenterMessage::Command(Some("stage 1".into()), command),
        ]
    });
    let from_stage = [
        report_from("a\"b", report()),
        report_from("a", StageReport::default()),
        PresenterMessage::Left("a".into()),
        PresenterMessage::Played("a".into(), PlayOutcome { lines: "heal".into(), refusal: None }),
    ];
    for message in from_presenter.chain(from_stage) {
        assert_eq!(PresenterMessage::from_text(&message.to_text()), Some(message));
    }
}

#[test]
fn invalid_messages_are_ignored() {
    let invalid = [
        "",
        "null",
        "[]",
        "\"forward\"",
        "{",
        r#"{"Command":[null,"Explode"]}"#,
        r#"{"Command":[null,{"Open":["terms"]}]}"#,
        r#"{"Command":[null,{"Open":["terms",-1]}]}"#,
        r#"{"Command":[null,7]}"#,
        r#"{"Report":["a"]}"#,
        r#"{"Report":["a",{"lang":"en"}]}"#,
        r#"{"Left":1}"#,
        r#"{"order":"forward"}"#,
    ];
    for text in invalid {
        assert_eq!(PresenterMessage::from_text(text), None, "{text}");
    }
    let slow = report_from("a", report()).to_text().replace("\"slowdown\":100", "\"slowdown\":-1");
    assert_eq!(PresenterMessage::from_text(&slow), None);
}

#[test]
fn a_presenter_waits_for_its_stage_and_changes_only_when_asked() {
    let first = StageFollower::new(None).after_message(&report_from("a", report()));
    assert!(first.is_connected());
    let other = StageReport { lang: "zh".into(), ..report() };
    let unchanged = first.clone().after_message(&report_from("b", other.clone()));
    assert_eq!(unchanged, first);

    // The presenter keeps the last report while the stage reloads.
    let gone = first.after_message(&PresenterMessage::Left("a".into()));
    assert!(!gone.is_connected());
    assert_eq!(gone.report(), Some(&report()));
    assert_eq!(gone.stage().map(String::as_str), Some("a"));
    let mut silent = gone;
    for _ in 0..100 {
        silent = silent.after_heartbeat().after_message(&report_from("b", other.clone()));
        assert_eq!((silent.stage().map(String::as_str), silent.is_connected()), (Some("a"), false));
        assert_eq!(silent.others().iter().map(|other| &other.name).collect::<Vec<_>>(), ["b"]);
    }
    let back = silent.clone().after_message(&report_from("a", report()));
    assert!(back.is_connected() && back.others().is_empty());
    let forgotten = (0..3).fold(silent.clone(), |follower, _| follower.after_heartbeat());
    assert_eq!(forgotten.others(), []);
    let second = silent.switched_to("b".into()).after_message(&report_from("b", other));
    assert_eq!(second.stage().map(String::as_str), Some("b"));
    assert!(second.is_connected());
}

#[test]
fn a_presenter_waits_for_the_stage_in_its_url() {
    let follower = StageFollower::new(Some("a".into()));
    assert!(!follower.clone().after_message(&report_from("b", report())).is_connected());
    assert!(follower.after_message(&report_from("a", report())).is_connected());
}

#[test]
fn a_lesson_text_is_kept_across_reports() {
    let later = StageReport { text: None, ..report() };
    let follower = StageFollower::new(None)
        .after_message(&report_from("a", report()))
        .after_message(&report_from("a", later));
    assert_eq!(follower.report(), Some(&report()));
}

#[test]
fn requested_controls_stay_until_a_new_presenter_connects() {
    let presented = Audience::Alone.after_heartbeat();
    assert!(presented.hides_controls());
    let open = presented.after_controls_requested();
    assert!(!open.hides_controls() && !open.after_heartbeat().hides_controls());
    assert!(open.after_hello().hides_controls());
    assert_eq!(Audience::Alone.after_controls_requested(), Audience::Alone);
}

#[test]
fn revealing_applies_to_one_page_and_is_independent_of_blanking() {
    let at = |page| LessonPosition { slug: "terms".into(), page, ..LessonPosition::default() };
    let screen = RoomScreen::default().with_notes_toggled(&at(2)).with_blank_toggled();
    assert!(screen.is_blank && screen.reveals(&at(2)) && !screen.reveals(&at(3)));
    let next = screen.with_blank_toggled().with_notes_toggled(&at(3));
    assert!(!next.is_blank && next.reveals(&at(3)) && !next.reveals(&at(2)));
    assert!(!next.with_notes_toggled(&at(3)).reveals(&at(3)));
}

#[test]
fn a_timer_runs_while_its_lesson_is_open() {
    let mut timers = Timers::default();
    timers.switch_to(Some("terms"), 1_000);
    timers.switch_to(Some("terms"), 4_000);
    assert_eq!(timers.current().elapsed_ms(61_000), 60_000);
    timers.switch_to(Some("game-1"), 61_000);
    assert_eq!(timers.current().elapsed_ms(62_000), 1_000);
    timers.switch_to(None, 70_000);
    assert_eq!(timers.current(), LessonTimer::default());
    timers.switch_to(Some("terms"), 100_000);
    assert_eq!(timers.current().elapsed_ms(101_000), 61_000);

    timers.pause_or_resume(101_000);
    assert_eq!(timers.current(), LessonTimer { spent_ms: 61_000, since_ms: None });
    // Pausing applies across lessons.
    timers.switch_to(Some("game-1"), 200_000);
    timers.switch_to(Some("terms"), 300_000);
    assert_eq!(timers.current().elapsed_ms(400_000), 61_000);
    assert_eq!(Timers::from_text(&timers.to_text()), Some(timers.clone()));
    timers.pause_or_resume(400_000);
    assert_eq!(timers.current().elapsed_ms(401_000), 62_000);
    timers.reset(401_000);
    assert_eq!(timers.current().elapsed_ms(403_000), 2_000);
    assert_eq!(Timers::from_text("{}"), None);
}

#[test]
fn the_storage_format_of_timers_is_stable() {
    let stored = r#"{"lesson":"terms","of":{"terms":[5,null]},"paused":true}"#;
    let timers = Timers::from_text(stored).expect("the timers are valid");
    assert_eq!(timers.current(), LessonTimer { spent_ms: 5, since_ms: None });
    assert_eq!(timers.to_text(), stored);
}

#[test]
fn a_timer_reports_its_overrun() {
    let timer = LessonTimer { spent_ms: 0, since_ms: Some(0) };
    assert_eq!(timer.overrun_ms(60_000, 1), None);
    assert_eq!(timer.overrun_ms(61_500, 1), Some(1_500));
    // A clock that jumps backward does not reduce the elapsed time.
    assert_eq!(LessonTimer { spent_ms: 5, since_ms: Some(9) }.elapsed_ms(2), 5);
    assert_eq!(format_duration(187_900), "3:07");
}
