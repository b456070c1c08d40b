//! The stage: partitions, a candidate's votes, lost messages and captions.

use app_state::{Action, AppState, ClockAction, ClusterAction, UiAction};
use cluster::{Command, Settings};
use expect_test::expect;
use test_support::{s, servers};

use super::draw::{self, Drawn, en, name, plain_text};
use super::states::{apply, fresh, with_leader};

fn draw(state: &AppState) -> Drawn {
    draw::page(state)
}

#[test]
fn a_partition_is_drawn_between_neighbors_on_different_sides() {
    let walls = |sides: &[&[usize]]| {
        let sides = sides.iter().map(|side| servers(side)).collect();
        draw(&apply(fresh(6), [ClusterAction::Do(Command::Split(sides))])).all("line.wall").len()
    };
    assert_eq!(draw(&fresh(6)).all("line.wall").len(), 0);
    assert_eq!(walls(&[&[1, 2, 3]]), 2, "one straight wall");
    assert_eq!(walls(&[&[1, 2], &[3, 4], &[5, 6]]), 3);
    assert_eq!(walls(&[&[1, 3, 5]]), 6);
}

#[test]
fn a_cut_link_is_drawn_with_its_direction() {
    let label = |state: &AppState| draw(state).one(".table").attr("aria-label").map(str::to_owned);
    let cut = apply(fresh(5), [ClusterAction::Do(Command::Cut(s(2), s(1)))]);
    let drawn = draw(&cut);
    assert_eq!((drawn.all("line.wall").len(), drawn.all(".cut-head").len()), (1, 1));
    assert!(drawn.has(".cut.one-way[data-cut=S2-S1]"));
    expect![[r#"
        Some(
            "The table. S2 → S1 was cut",
        )
    "#]]
    .assert_debug_eq(&label(&cut).as_deref());
    let both = apply(cut, [ClusterAction::Do(Command::Cut(s(1), s(2)))]);
    let drawn = draw(&both);
    assert_eq!((drawn.all("line.wall").len(), drawn.all(".cut-head").len()), (2, 0));
    assert!(drawn.has(".cut.both-ways[data-cut=S1-S2]"));
    let healed = apply(both, [ClusterAction::Do(Command::Heal)]);
    assert!(!draw(&healed).has(".cut"));
}

#[test]
fn a_candidates_votes_point_toward_each_peer() {
    let state = apply(fresh(5), [ClockAction::ToggleHold, ClockAction::Step]);
    let drawn = draw(&state);
    assert_eq!(drawn.all(".pip").len(), 4);
    assert_eq!(drawn.all(".pip.open").len(), 4);
    let state = apply(state, [ClockAction::Step]);
    assert_eq!(draw(&state).plain_text(".pip.under-way text"), "…");
    let vote = state.cluster().network().envelopes().last().expect("the vote").id;
    let state = apply(state, [ClusterAction::Deliver(vote)]);
    assert_eq!(draw(&state).plain_text(".pip.have text"), "✓");
    let (led, _) = with_leader(5);
    assert!(!draw(&led).has(".pip"));
}

#[test]
fn a_lost_message_stays_visible_briefly() {
    let state = apply(
        fresh(3),
        [
            Action::Clock(ClockAction::PlayPause),
            Action::Cluster(ClusterAction::Do(Command::Timeout(s(1)))),
        ],
    );
    let note = state.cluster().network().envelopes()[0].id;
    let state = apply(state, [ClusterAction::Do(Command::Drop(note))]);
    let drawn = draw(&state);
    assert_eq!(drawn.plain_text(".pieces"), "✗");
    assert!(!drawn.has(&format!("[data-note=\"{}\"]", note.0)));
    let later = state.cluster().now() + 20_000;
    let state = apply(state, [ClockAction::PlayPause, ClockAction::Tick(later)]);
    assert!(!draw(&state).has(".pieces"));
}

#[test]
fn a_server_has_a_caption_for_its_last_event() {
    let state = apply(fresh(5), [ClockAction::Step]);
    let drawn = draw(&state);
    let captions: Vec<String> =
        drawn.all_texts(".sheet-caption").into_iter().filter(|text| !text.is_empty()).collect();
    assert_eq!(captions.len(), 1, "{captions:?}");
    assert!(captions[0].contains("candidate"), "{captions:?}");
    assert_eq!(drawn.all("[data-server] .sheet-term.changed").len(), 1);
}

/// Captions are hidden when playback is too fast to read them.
#[test]
fn captions_do_not_flicker() {
    let running = apply(fresh(5), [ClockAction::Tick(300_000)]);
    let captions = |state: &AppState| {
        draw(state).all_texts(".sheet-caption").iter().filter(|text| !text.is_empty()).count()
    };
    assert!(captions(&running.clone().at_slowness(100)) > 0);
    assert_eq!(captions(&running.clone().at_slowness(1)), 0);
    let paused = apply(running.at_slowness(1), [ClockAction::PlayPause]);
    assert!(captions(&paused) > 0, "captions appear when paused");
}

/// At high speed, messages are colored patches with the same attributes and accessible name.
#[test]
fn fast_messages_have_no_text() {
    const FIRST: &str = "article[data-note=\"1\"]";
    let state = apply(fresh(3), [ClusterAction::Do(Command::Timeout(s(1)))]);
    let moving = apply(state, [ClockAction::Animate(true)]);
    let fast = moving.clone().at_slowness(1);
    let (slow, drawn) = (draw(&moving), draw(&fast));
    assert_eq!(drawn.all("article.patch[data-note]").len(), 2);
    assert!(drawn.all_texts("article").iter().all(String::is_empty));
    assert_eq!(drawn.attr(FIRST, "aria-label"), slow.attr(FIRST, "aria-label"));
    assert!(!slow.has(".patch") && slow.all_texts("article")[0].contains("RequestVote"));
    let paused = draw(&apply(fast, [ClockAction::PlayPause]));
    assert!(!paused.has(".patch") && paused.has("article button"));
}

#[test]
fn a_paused_clock_is_indicated() {
    let state = fresh(3);
    assert!(!draw(&state).has(".still"));
    let paused = draw(&apply(state.clone(), [ClockAction::PlayPause]));
    assert_eq!(paused.attr(".still", "aria-hidden"), Some("true"));
    assert!(draw(&apply(state, [ClockAction::ToggleHold])).has(".still"));
}

#[test]
fn messages_have_buttons_while_they_are_still() {
    let state = apply(fresh(3), [ClusterAction::Do(Command::Timeout(s(1)))]);
    let shown = |state: &AppState| draw(state).all(".note-actions").len();
    // With reduced motion, messages stay still even while the clock is running.
    assert_eq!(shown(&state), 2);
    let moving = apply(state, [ClockAction::Animate(true)]);
    assert_eq!(shown(&moving), 0);
    assert_eq!(shown(&apply(moving.clone(), [ClockAction::PlayPause])), 2);
    let note = moving.cluster().network().envelopes()[0].id;
    let state = apply(moving, [UiAction::SelectMessage(Some(note))]);
    assert_eq!(shown(&state), 1);
    let held_out = draw(&state).attr("article.selected", "data-note").map(str::to_owned);
    assert_eq!(held_out, Some(note.0.to_string()));
}

#[test]
fn a_blocked_message_names_its_paused_receiver() {
    let state = apply(
        fresh(3),
        [
            Action::Clock(ClockAction::ToggleHold),
            Action::Cluster(ClusterAction::Do(Command::Timeout(s(1)))),
            Action::Cluster(ClusterAction::Do(Command::Pause(s(2)))),
        ],
    );
    let drawn = draw(&state);
    let waiting = drawn.one("article.waits");
    assert_eq!(waiting.attr("data-to"), Some("S2"));
    let deliver = drawn.one("article.waits button:first-of-type");
    expect![[r#"
        Some(
            "S2 is paused: note #1 waits until it wakes up.",
        )
    "#]]
    .assert_debug_eq(&draw::reason(deliver));
    assert_eq!(draw::reason(drawn.one("article:not(.waits) button:first-of-type")), None);
}

/// The cluster decides whether a server's buttons are available.
#[test]
fn a_servers_buttons_are_disabled_when_the_cluster_would_reject_them() {
    let (state, leader) = with_leader(3);
    let state = apply(state, [ClusterAction::Do(Command::Pause(leader))]);
    let drawn = draw(&state);
    let button_of =
        |name: &str| drawn.one(&format!("[data-server={leader}] button[aria-label=\"{name}\"]"));
    let paused = explain::refusal(&text::Texts::english(), &cluster::Refusal::IsPaused(leader));
    for button in [en!("server-timeout"), en!("server-request")] {
        assert_eq!(draw::reason(button_of(button)), Some(paused.as_str()));
    }
    assert_eq!(draw::reason(button_of(en!("server-resume"))), None);
}

#[test]
fn the_stage_has_a_name_and_shows_every_server() {
    for servers in 1..=9 {
        let state = AppState::new(Settings { servers, ..Settings::default() });
        let drawn = draw(&state.expect("the settings are valid"));
        assert_eq!(name(drawn.one("svg.table")), en!("table-label"));
        let names: Vec<String> =
            drawn.all("[data-server] .ring").into_iter().map(plain_text).collect();
        assert_eq!(names, (1..=servers).map(|number| format!("S{number}")).collect::<Vec<_>>());
    }
}

#[test]
fn the_last_actor_and_its_message_route_are_highlighted() {
    let state = apply(fresh(3), [ClockAction::ToggleHold]);
    let state = apply(state, [ClusterAction::Do(Command::Timeout(s(1)))]);
    assert!(!draw(&state).has(".route.latest"));
    let drawn = draw(&apply(state, [ClockAction::Step]));
    assert_eq!(drawn.one(".sheet.acted").attr("data-voted-for"), Some("S1"));
    assert_eq!(drawn.one(".sheet.acted").attr("data-role"), Some("follower"));
    assert!(drawn.has(".route.latest"));
}
