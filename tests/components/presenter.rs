//! Tests the presenter window, which shows speaker notes and controls while the main window is on
//! the projector.

use std::rc::Rc;

use app_state::{Action, ClockAction, ClusterAction, Panel, UiAction};
use expect_test::expect;
use lesson::{Catalog, Lesson, read};
use presenter_protocol::follow::StageFollower;
use presenter_protocol::message::{
    LessonPosition, PresenterCommand, PresenterMessage, ServerReport, StageReport,
};
use presenter_protocol::timer::LessonTimer;
use raft_workshop::app::projector::ProjectorHeader;
use raft_workshop::in_flight::in_flight;
use raft_workshop::presenter::{Dashboard, add_details};
use raft_workshop::status::safety::SafetyProps;
use test_support::cases::seeds;
use text::Texts;
use yew::prelude::*;

use super::render::{Rendered, en, fragment, page};
use super::states::{apply, fresh, violated, with_leader};

fn lesson(slug: &str, order: u32) -> Lesson {
    let text = format!(
        "---\ntitle: Title {slug}\nsummary: S\nminutes: 2\norder: {order}\n---\n\nFirst page.\n\n\
         ???\n\nSay <b>this</b>.\n\n---\n\nSecond page.\n\n```raft\ncluster 3\nstep\n```\n"
    );
    read(slug, &text).expect("the lesson is valid")
}

fn dashboard(follower: StageFollower) -> Rendered {
    let catalog = Rc::new(Catalog::new([lesson("a", 1), lesson("b", 2), lesson("c", 3)]));
    let slug = follower.report().and_then(|report| report.position.as_ref()).map(|it| &it.slug);
    let lesson = slug.and_then(|slug| catalog.get(slug)).cloned();
    let content = html! {
        <Dashboard texts={Rc::new(Texts::english())} {follower} {lesson} {catalog} now_ms=150_000
            time_of_day="9:05" oncommand={Callback::<PresenterCommand>::noop()} />
    };
    fragment(&fresh(3), content)
}

fn following(report: StageReport) -> StageFollower {
    StageFollower::new(None).after_message(&PresenterMessage::Report("x".into(), report.into()))
}

fn at(slug: &str, page: usize, done: usize) -> StageReport {
    let position =
        LessonPosition { slug: slug.into(), page, done, count: page, ..LessonPosition::default() };
    let forward = Some("What comes next".into());
    StageReport { position: Some(position), forward, ..StageReport::default() }
}

#[test]
fn the_window_shows_the_notes_and_the_current_and_next_page() {
    let timer = LessonTimer { spent_ms: 0, since_ms: Some(0) };
    let rendered =
        dashboard(following(StageReport { timer, hides_controls: true, ..at("a", 0, 0) }));
    assert_eq!(rendered.plain_text("h1"), "Title a");
    assert_eq!(
        rendered.plain_text(".presenter-notes"),
        [en!("presenter-notes"), "Say <b>this</b>."].concat()
    );
    let pages = [[en!("presenter-now"), "First page."], [en!("presenter-next"), "Second page."]];
    assert_eq!(rendered.all_texts(".presenter-page"), pages.map(|parts| parts.concat()));
    assert_eq!(
        rendered.plain_text("[role=timer]"),
        en!("presenter-timer-of", spent = "2:30", minutes = 2_u64)
    );
    assert_eq!(
        rendered.plain_text(".presenter-timer [role=status]"),
        en!("presenter-timer-over", over = "0:30")
    );
    assert_eq!(rendered.plain_text("time"), "9:05");
    assert_eq!(rendered.plain_text(".presenter-alarm"), "");
    assert_eq!(rendered.reason("What comes next"), None);
    expect![[r#"
        [
            "1. First page.",
            "2. Second page.",
            "Title a",
            "Title b",
            "Title c",
        ]
    "#]]
    .assert_debug_eq(&rendered.all_texts("nav b, nav span"));
}

#[test]
fn the_next_lesson_follows_the_plan() {
    let rendered = dashboard(following(StageReport { plan: "c,a".into(), ..at("c", 1, 1) }));
    let next = [en!("presenter-next"), en!("lesson-next", title = "Title a")].concat();
    assert_eq!(rendered.plain_text(".presenter-next"), next);
    assert_eq!(rendered.plain_text("details h2"), en!("plan-title"));
    expect![[r#"
        [
            "Title c",
            "Title a",
        ]
    "#]]
    .assert_debug_eq(&rendered.all_texts("details li span"));
    assert_eq!(rendered.plain_text("nav p"), en!("lessons-sum", count = 2_u64, minutes = 4_u64));
}

#[test]
fn the_window_shows_the_plans_remaining_time() {
    let rendered = dashboard(following(StageReport { plan: "c,a".into(), ..at("c", 1, 1) }));
    assert_eq!(
        rendered.plain_text(".presenter-plan"),
        en!("plan-progress", lesson = 1_u64, count = 2_u64, minutes = 3_u64)
    );
}

#[test]
fn the_window_shows_the_servers_and_any_violation() {
    let server = |server: &str, is_crashed| ServerReport {
        server: server.into(),
        symbol: "★".into(),
        state: "leader".into(),
        term: 2,
        log: "a@1".into(),
        is_crashed,
        is_paused: false,
    };
    let servers = vec![server("S1", false), server("S2", true)];
    let alarm = Some("S1 and S2 both led term 2.".into());
    let rendered = dashboard(following(StageReport { servers, violation: alarm, ..at("a", 1, 0) }));
    assert_eq!(rendered.plain_text(".presenter-alarm"), "S1 and S2 both led term 2.");
    let summaries = rendered.all_texts(".presenter-server");
    expect![[r#"
        [
            "S1★ leaderterm 2a@1",
            "S2★ leaderterm 2a@1",
        ]
    "#]]
    .assert_debug_eq(&summaries);
    for name in [
        en!("server-crash"),
        en!("server-restart"),
        en!("server-pause"),
        en!("server-timeout"),
        en!("presenter-reveal"),
        en!("presenter-blank"),
    ] {
        rendered.button(name);
    }
}

#[test]
fn the_projector_view_shows_a_violation_and_offers_the_window_and_a_room() {
    let state = violated();
    let rendered = fragment(
        &state,
        html! { <ProjectorHeader safety={SafetyProps::of(state.cluster())} onlanguage={|_| ()} /> },
    );
    assert_eq!(rendered.all("[data-holds=false]").len(), 1);
    for name in
        [en!("safety-violated"), en!("presenter-open"), en!("button-room"), en!("present-exit")]
    {
        assert_eq!(rendered.reason(name), None);
    }
    assert!(!rendered.has(".room-blank"));
}

#[test]
fn the_window_reports_free_play() {
    let rendered = dashboard(following(StageReport { has_diverged: true, ..at("a", 1, 0) }));
    assert_eq!(rendered.plain_text(".presenter-aside"), en!("lesson-away"));
}

#[test]
fn a_disconnected_window_says_so_and_keeps_its_last_report() {
    let alone = dashboard(StageFollower::new(None));
    assert_eq!(alone.plain_text(".presenter-alarm"), en!("presenter-alone"));
    let left = following(at("a", 0, 0)).after_message(&PresenterMessage::Left("x".into()));
    let rendered = dashboard(left);
    assert_eq!(rendered.plain_text(".presenter-alarm"), en!("presenter-alone"));
    assert_eq!(rendered.plain_text("h1"), "Title a");
    assert!(rendered.reason(en!("button-crash-leader")).is_some());
}

#[test]
fn nothing_describes_the_cluster_while_a_room_replaces_it() {
    let state = violated().after(UiAction::Open(Panel::Room));
    assert_eq!(page(&state).plain_text(".above"), "");
    assert_ne!(page(&violated()).plain_text(".above"), "");

    let room = Some("Room KFRM4T".to_owned());
    let rendered =
        dashboard(following(StageReport { room, is_replaced: true, ..StageReport::default() }));
    assert_eq!(rendered.plain_text(".presenter-room"), "Room KFRM4T");
    assert!(!rendered.has(".presenter-cluster, .presenter-column, .presenter-command"));
}

/// Returns the messages and the classes of each row in a list of messages.
fn listed_rows(rendered: &Rendered) -> Vec<[String; 2]> {
    let rows = rendered.all("[data-message-row]").into_iter();
    let names = ["data-message-ids", "class"];
    rows.map(|row| names.map(|name| row.attr(name).unwrap_or_default().to_owned())).collect()
}

#[test]
fn the_window_lists_the_same_rows_as_the_page() {
    let (texts, mut classes) = (Texts::english(), String::new());
    for seed in seeds(0..3_u64) {
        let mut state = apply(with_leader(5).0, [ClockAction::SetPlaying(false)]);
        for press in 0..24 {
            let action: Action = match press % (5 + seed % 7) {
                0 => ClusterAction::Request(None).into(),
                _ if press == 18 => ClusterAction::CrashLeader.into(),
                _ => ClockAction::Step.into(),
            };
            state = state.after(action);
            let mut report = StageReport::default();
            add_details(&mut report, &state, &texts);
            assert_eq!(report.message_count, state.in_flight().len());
            let rows = listed_rows(&dashboard(following(report)));
            assert_eq!(rows, listed_rows(&fragment(&state, in_flight(&state, &texts))));
            classes.extend(rows.into_iter().map(|[_, class]| class));
        }
    }
    assert!(classes.contains("next") && classes.contains("routine"), "{classes}");
}
