//! Tests of the messages between a presenter's window and the stage, and of the timers.

use presenter_protocol::follow::{Audience, Follower, RoomScreen};
use presenter_protocol::message::{
    LessonPosition, Order, PresenterMessage, SheetReport, StageReport,
};
use presenter_protocol::timer::{LessonTimer, Timers, clock_face};
use share::View;

fn report() -> StageReport {
    StageReport {
        lang: "ru".into(),
        place: Some(LessonPosition {
            slug: "terms".into(),
            page: 2,
            done: 1,
            count: 4,
            ..LessonPosition::default()
        }),
        text: Some("---\ntitle: \"T\"\n".into()),
        asked: Some("Уроните лидера.".into()),
        forward: Some("Следующий шаг".into()),
        is_playing: true,
        time: 1_234_567,
        slowness: 100,
        plan: "terms,game-1".into(),
        timer: LessonTimer { spent_ms: 61_000, since_ms: Some(1_700_000_000_000) },
        is_bare: true,
        view: View::Logs,
        alarm: Some("Два лидера".into()),
        notes: vec![(12, "S1→S2 AppendEntries".into())],
        sheets: vec![SheetReport {
            server: "S1".into(),
            sign: "★".into(),
            state: "лидер".into(),
            term: 3,
            log: "a@1 b@3".into(),
            is_crashed: false,
            is_paused: true,
        }],
        ..StageReport::default()
    }
}

fn said(stage: &str, report: StageReport) -> PresenterMessage {
    PresenterMessage::Report(stage.into(), report.into())
}

#[test]
fn what_is_said_is_heard_as_it_was_meant() {
    let orders = [
        Order::Hello,
        Order::Here,
        Order::Bye,
        Order::Forward,
        Order::Backward,
        Order::Step,
        Order::Back,
        Order::PlayPause,
        Order::Hold,
        Order::Slower,
        Order::Faster,
        Order::CrashLeader,
        Order::Split,
        Order::Heal,
        Order::SplitVote,
        Order::Request,
        Order::Read,
        Order::Undo,
        Order::Redo,
        Order::Look(View::Table),
        Order::Look(View::Diagram),
        Order::Look(View::Logs),
        Order::Blank,
        Order::Reveal,
        Order::Play("crash S1\nrequest \"a b\"".into()),
        Order::ReturnToLesson,
        Order::LeaveLesson,
        Order::Open("game-1".into(), 3),
        Order::PauseTimer,
        Order::ResetTimer,
    ];
    let asked = orders.into_iter().flat_map(|order| {
        [
            PresenterMessage::Ask(None, order.clone()),
            PresenterMessage::Ask(Some("stage 1".into()), order),
        ]
    });
    let from_stage = [
        said("a\"b", report()),
        said("a", StageReport::default()),
        PresenterMessage::Left("a".into()),
    ];
    for message in asked.chain(from_stage) {
        assert_eq!(PresenterMessage::from_text(&message.to_text()), Some(message));
    }
}

#[test]
fn whatever_else_is_said_is_not_heard() {
    let strange = [
        "",
        "null",
        "[]",
        "\"forward\"",
        "{",
        r#"{"order":"explode"}"#,
        r#"{"order":"open terms"}"#,
        r#"{"order":"open terms -1"}"#,
        r#"{"order":7}"#,
        r#"{"stage":"a"}"#,
        r#"{"stage":"a","report":{"lang":"en"}}"#,
        r#"{"left":1}"#,
    ];
    for text in strange {
        assert_eq!(PresenterMessage::from_text(text), None, "{text}");
    }
    let slow = said("a", report()).to_text().replace("\"slowness\":100", "\"slowness\":-1");
    assert_eq!(PresenterMessage::from_text(&slow), None);
}

#[test]
fn a_presenter_follows_one_stage_until_it_is_gone() {
    let first = Follower::of(None).hearing(&said("a", report()));
    assert!(first.is_there());
    let other = StageReport { lang: "zh".into(), ..report() };
    let still = first.clone().hearing(&said("b", other.clone()));
    assert_eq!(still, first);

    // While the stage is loaded again its presenter keeps what it knows.
    let gone = first.hearing(&PresenterMessage::Left("a".into()));
    assert!(!gone.is_there());
    assert_eq!(gone.report(), Some(&report()));
    assert_eq!(gone.stage().map(String::as_str), Some("a"));
    let mut silent = gone;
    for _ in 0..3 {
        silent = silent.asking();
    }
    let second = silent.hearing(&said("b", other));
    assert_eq!(second.stage().map(String::as_str), Some("b"));
    assert!(second.is_there());
}

#[test]
fn the_stage_that_the_address_names_is_waited_for() {
    let follower = Follower::of(Some("a".into()));
    assert!(!follower.clone().hearing(&said("b", report())).is_there());
    assert!(follower.hearing(&said("a", report())).is_there());
}

#[test]
fn the_text_of_a_lesson_is_kept_though_it_is_told_once() {
    let later = StageReport { text: None, ..report() };
    let follower = Follower::of(None).hearing(&said("a", report())).hearing(&said("a", later));
    assert_eq!(follower.report(), Some(&report()));
}

#[test]
fn who_wants_the_controls_keeps_them_until_a_presenter_comes_anew() {
    let led = Audience::Alone.reassured();
    assert!(led.is_bare());
    let open = led.opened();
    assert!(!open.is_bare() && !open.reassured().is_bare());
    assert!(open.greeted().is_bare());
    assert_eq!(Audience::Alone.opened(), Audience::Alone);
}

#[test]
fn the_room_sees_the_answer_of_one_page_and_nothing_while_its_screen_is_blank() {
    let at = |page| LessonPosition { slug: "terms".into(), page, ..LessonPosition::default() };
    let screen = RoomScreen::default().revealed(&at(2)).blanked();
    assert!(screen.is_blank && screen.reveals(&at(2)) && !screen.reveals(&at(3)));
    let next = screen.blanked().revealed(&at(3));
    assert!(!next.is_blank && next.reveals(&at(3)) && !next.reveals(&at(2)));
    assert!(!next.revealed(&at(3)).reveals(&at(3)));
}

#[test]
fn a_timer_runs_while_its_lesson_is_read() {
    let mut timers = Timers::default();
    timers.turn_to(Some("terms"), 1_000);
    timers.turn_to(Some("terms"), 4_000);
    assert_eq!(timers.current().elapsed_ms(61_000), 60_000);
    timers.turn_to(Some("game-1"), 61_000);
    assert_eq!(timers.current().elapsed_ms(62_000), 1_000);
    timers.turn_to(None, 70_000);
    assert_eq!(timers.current(), LessonTimer::default());
    timers.turn_to(Some("terms"), 100_000);
    assert_eq!(timers.current().elapsed_ms(101_000), 61_000);

    timers.pause_or_resume(101_000);
    assert_eq!(timers.current(), LessonTimer { spent_ms: 61_000, since_ms: None });
    // Stopped is stopped, whatever is read.
    timers.turn_to(Some("game-1"), 200_000);
    timers.turn_to(Some("terms"), 300_000);
    assert_eq!(timers.current().elapsed_ms(400_000), 61_000);
    assert_eq!(Timers::from_text(&timers.to_text()), Some(timers.clone()));
    timers.pause_or_resume(400_000);
    assert_eq!(timers.current().elapsed_ms(401_000), 62_000);
    timers.reset(401_000);
    assert_eq!(timers.current().elapsed_ms(403_000), 2_000);
    assert_eq!(Timers::from_text("{}"), None);
}

#[test]
fn a_timer_tells_by_how_much_it_is_over() {
    let timer = LessonTimer { spent_ms: 0, since_ms: Some(0) };
    assert_eq!(timer.over_ms(60_000, 1), None);
    assert_eq!(timer.over_ms(61_500, 1), Some(1_500));
    // A clock that goes back takes nothing away.
    assert_eq!(LessonTimer { spent_ms: 5, since_ms: Some(9) }.elapsed_ms(2), 5);
    assert_eq!(clock_face(187_900), "3:07");
}
