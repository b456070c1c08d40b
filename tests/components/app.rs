//! The whole page: the attributes and names that tests, screen readers and extensions rely on.

use std::collections::BTreeSet;

use app_state::{AppState, ClockAction, ClusterAction, Panel, TravelAction, UiAction};
use cluster::Command;
use expect_test::expect;
use lesson::{Control, Target};
use raft::ServerId;
use raft_workshop::lesson::points::selector;

use super::draw::{Drawn, embedded, en, name, page, reason};
use super::states::{apply, fresh, many, with_leader};

fn hook<'a>(element: scraper::ElementRef<'a>, hook: &str) -> &'a str {
    element.attr(&format!("data-{hook}")).unwrap_or_else(|| panic!("data-{hook} is missing"))
}

#[test]
fn the_root_exposes_mode_clock_and_events() {
    let root = |state: &AppState| {
        let drawn = page(state);
        let root = drawn.one(".app");
        ["mode", "playing", "events"].map(|name| hook(root, name).to_owned())
    };
    let state = fresh(5);
    assert_eq!(root(&state), ["flow", "true", "0"]);
    let state = apply(state, [ClockAction::Step, ClockAction::Step]);
    assert_eq!(root(&state), ["flow", "false", "2"]);
    let state = apply(state, [ClockAction::ToggleHold]);
    assert_eq!(root(&state), ["hold", "false", "2"]);
    let state = apply(state, [TravelAction::Back]);
    assert_eq!(root(&state), ["hold", "false", "1"]);
}

#[test]
fn servers_messages_and_properties_match_the_cluster() {
    for state in many() {
        let drawn = page(&state);
        let cluster = state.cluster();
        assert_eq!(drawn.all("[data-server]").len(), cluster.nodes().len());
        for (element, seat) in drawn.all("[data-server]").into_iter().zip(cluster.nodes()) {
            let sheet = seat.persistent();
            let voted_for = sheet.voted_for.map_or_else(String::new, |id: ServerId| id.to_string());
            let commit = seat.server().map_or(0, |server| server.volatile().commit_index);
            let log: Vec<String> = sheet.log.entries().map(ToString::to_string).collect();
            assert_eq!(hook(element, "server"), seat.id().to_string());
            assert_eq!(hook(element, "alive"), seat.state().name());
            assert_eq!(hook(element, "term"), sheet.current_term.to_string());
            assert_eq!(hook(element, "voted-for"), voted_for);
            assert_eq!(hook(element, "commit"), commit.to_string());
            assert_eq!(hook(element, "log"), log.join(" "));
            let role = seat.server().map_or("follower", |server| server.role().kind().name());
            assert_eq!(hook(element, "role"), role);
        }
        let notes = cluster.network().envelopes();
        assert_eq!(drawn.all("[data-note]").len(), notes.len());
        for (element, note) in drawn.all("[data-note]").into_iter().zip(notes) {
            assert_eq!(hook(element, "note"), note.id.0.to_string());
            assert_eq!(hook(element, "kind"), note.message.kind().name());
            assert_eq!(hook(element, "from"), note.from.to_string());
            assert_eq!(hook(element, "to"), note.to.to_string());
            assert_eq!(hook(element, "term"), note.message.term().to_string());
        }
        let fallen = cluster.violation().map(|violation| violation.property().name());
        assert_eq!(drawn.all("[data-property]").len(), 6);
        for indicator in drawn.all("[data-property]") {
            let holds = fallen != Some(hook(indicator, "property"));
            assert_eq!(hook(indicator, "holds"), holds.to_string());
        }
    }
}

#[test]
fn the_buttons_have_their_stable_names() {
    let names =
        |drawn: &Drawn| -> BTreeSet<String> { drawn.all("button").into_iter().map(name).collect() };
    let everywhere = [
        en!("button-step"),
        en!("button-back"),
        en!("button-hold"),
        en!("button-crash-leader"),
        en!("button-split"),
        en!("button-heal"),
        en!("button-split-vote"),
        en!("button-request"),
        en!("button-new"),
        en!("server-crash"),
        en!("server-pause"),
        en!("server-timeout"),
        en!("server-request"),
    ];
    let running = names(&page(&fresh(5)));
    assert!(everywhere.iter().all(|name| running.contains(*name)), "{running:?}");
    assert!(running.contains(en!("button-pause")) && !running.contains(en!("button-play")));
    let state = apply(fresh(5), [ClockAction::ToggleHold, ClockAction::Step, ClockAction::Step]);
    let held = names(&page(&state));
    assert!(everywhere.iter().all(|name| held.contains(*name)), "{held:?}");
    assert!(held.contains(en!("button-play")) && !held.contains(en!("button-pause")));
    assert!(
        [en!("note-deliver"), en!("note-drop"), en!("note-duplicate")]
            .iter()
            .all(|name| held.contains(*name))
    );
}

#[test]
fn every_button_has_a_name_and_every_disabled_one_says_why() {
    for state in many() {
        let drawn = page(&state);
        for button in drawn.all("button") {
            assert!(!name(button).is_empty(), "{}", button.html());
            assert_ne!(reason(button), Some(""), "{}", button.html());
        }
    }
}

#[test]
fn every_field_has_a_name() {
    for panel in [Panel::Split, Panel::NewCluster] {
        let drawn = page(&apply(fresh(5), [UiAction::TogglePanel(panel)]));
        let fields = drawn.all("input").len();
        assert_eq!(drawn.all("label input, input[aria-label]").len(), fields);
    }
}

#[test]
fn ids_are_unique() {
    for panel in [None, Some(Panel::Split), Some(Panel::NewCluster), Some(Panel::Keys)] {
        let state = apply(fresh(5), panel.map(UiAction::TogglePanel));
        let drawn = page(&state);
        let ids: Vec<&str> = drawn.all("[id]").iter().filter_map(|it| it.attr("id")).collect();
        assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len(), "{ids:?}");
        for named in drawn.all("[aria-labelledby]") {
            let id = named.attr("aria-labelledby").unwrap_or_default();
            assert!(ids.contains(&id), "nothing is called {id}");
        }
    }
}

#[test]
fn the_page_has_landmarks_and_one_top_heading() {
    let drawn = page(&fresh(5));
    for landmark in ["header", "main", "footer", "aside"] {
        drawn.one(landmark);
    }
    assert_eq!(drawn.plain_text("h1"), en!("app-title"));
}

/// A missing text would appear as its key.
#[test]
fn no_text_is_missing() {
    let is_key = |word: &str| {
        ["app-", "button-", "server-", "sheet-", "note-", "tell-", "caption-", "refusal-", "lamp-"]
            .iter()
            .any(|family| word.starts_with(family))
    };
    for state in many() {
        for panel in [None, Some(Panel::Split), Some(Panel::NewCluster), Some(Panel::Keys)] {
            let drawn = page(
                &state
                    .clone()
                    .after(UiAction::Close)
                    .after(panel.map_or(UiAction::Close, UiAction::TogglePanel)),
            );
            let plain_text = drawn.plain_text(".app");
            let missing: Vec<&str> = plain_text.split(' ').filter(|word| is_key(word)).collect();
            assert!(missing.is_empty(), "{missing:?}");
        }
    }
}

#[test]
fn a_panel_opens_next_to_the_stage() {
    let drawn = page(&apply(fresh(5), [UiAction::TogglePanel(Panel::Keys)]));
    assert!(drawn.has("aside .panel") && !drawn.has("main .panel"));
    assert!(drawn.has(".app.has-panel"));
    assert!(!page(&fresh(5)).has(".has-panel"));
}

#[test]
fn a_paused_page_shows_a_hint() {
    let still = |state: AppState| page(&state).all_texts(".why-still");
    assert!(still(fresh(3)).is_empty());
    let paused = still(apply(fresh(3), [ClockAction::PlayPause]));
    assert_eq!(paused, [en!("still-paused")]);
    let held = still(apply(fresh(3), [ClockAction::ToggleHold]));
    expect!["The clock is stopped: choose which note is handed over, or whose timer runs out."]
        .assert_eq(&held[0]);
}

#[test]
fn an_embedded_page_has_only_the_stage_and_the_clock() {
    let drawn = embedded(&fresh(3));
    assert_eq!(drawn.all("[data-server]").len(), 3);
    assert!(!drawn.has("header") && !drawn.has(".side") && !drawn.has(".actions"));
    let buttons = drawn.all("footer button").into_iter().map(name);
    assert_eq!(
        buttons.collect::<Vec<_>>(),
        [en!("button-back"), en!("button-pause"), en!("button-step")]
    );
}

#[test]
fn every_button_that_a_lesson_can_point_at_has_a_data_action() {
    let state = apply(with_leader(3).0, [UiAction::TogglePanel(Panel::Branches)]);
    let drawn = page(&state);
    for (action, control) in Control::ALL {
        let button = drawn.one(&format!("button[data-action='{action}']"));
        assert!(drawn.all(&selector(&Target::Button(control))).contains(&button), "{action}");
    }
    let leader = state.cluster().leader().expect("there is a leader");
    let paused = page(&apply(state.clone(), [ClusterAction::Do(Command::Pause(leader))]));
    let crashed = page(&apply(state, [ClusterAction::CrashLeader]));
    let running =
        ["crash", "pause", "timeout", "heartbeat", "request", "more"].map(|it| (&drawn, it));
    for (drawn, part) in running.into_iter().chain([(&paused, "resume"), (&crashed, "restart")]) {
        let name = format!("{leader}-{part}");
        let target = Target::from_name(&name).expect("it is a target");
        assert_eq!(drawn.attr(&selector(&target), "data-action"), Some(name.as_str()));
    }
}
