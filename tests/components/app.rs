//! Tests the whole page: the attributes and names that tests, screen readers and extensions rely
//! on.

use std::collections::BTreeSet;

use app_state::{AppState, ClockAction, ClusterAction, Panel, TravelAction, UiAction};
use cluster::Command;
use lesson::{Control, Target};
use raft::ServerId;
use raft_workshop::lesson::highlights::selector;

use super::render::{Rendered, embedded, en, name, page, reason};
use super::states::{apply, fresh, sample_states, with_leader};

fn data<'a>(element: scraper::ElementRef<'a>, name: &str) -> &'a str {
    element.attr(&format!("data-{name}")).unwrap_or_else(|| panic!("data-{name} is missing"))
}

#[test]
fn the_root_exposes_mode_clock_and_events() {
    let root = |state: &AppState| {
        let rendered = page(state);
        let root = rendered.one(".app");
        ["mode", "playing", "events"].map(|name| data(root, name).to_owned())
    };
    let state = fresh(5);
    assert_eq!(root(&state), ["flow", "true", "0"]);
    let state = apply(state, [ClockAction::Step, ClockAction::Step]);
    assert_eq!(root(&state), ["flow", "false", "2"]);
    let state = apply(state, [ClockAction::ToggleHold]);
    assert_eq!(root(&state), ["hold", "false", "2"]);
    let state = apply(state, [TravelAction::Back]);
    assert_eq!(root(&state), ["flow", "false", "1"]);
}

#[test]
fn servers_messages_and_properties_match_the_cluster() {
    for state in sample_states() {
        let rendered = page(&state);
        let cluster = state.cluster();
        assert_eq!(rendered.all("[data-server]").len(), cluster.nodes().len());
        for (element, node) in rendered.all("[data-server]").into_iter().zip(cluster.nodes()) {
            let persistent = node.persistent();
            let voted_for = persistent.voted_for.map_or_default(|id: ServerId| id.to_string());
            let commit = node.server().map_or(0, |server| server.volatile().commit_index);
            let log: Vec<String> = persistent.log.entries().map(ToString::to_string).collect();
            assert_eq!(data(element, "server"), node.id().to_string());
            assert_eq!(data(element, "alive"), node.state().name());
            assert_eq!(data(element, "term"), persistent.current_term.to_string());
            assert_eq!(data(element, "voted-for"), voted_for);
            assert_eq!(data(element, "commit"), commit.to_string());
            assert_eq!(data(element, "log"), log.join(" "));
            let role = node.server().map_or("follower", |server| server.role().kind().name());
            assert_eq!(data(element, "role"), role);
        }
        let messages = cluster.network().envelopes();
        assert_eq!(rendered.all("[data-note]").len(), messages.len());
        for (element, envelope) in rendered.all("[data-note]").into_iter().zip(messages) {
            assert_eq!(data(element, "note"), envelope.id.0.to_string());
            assert_eq!(data(element, "kind"), envelope.message.kind().name());
            assert_eq!(data(element, "from"), envelope.from.to_string());
            assert_eq!(data(element, "to"), envelope.to.to_string());
            assert_eq!(data(element, "term"), envelope.message.term().to_string());
        }
        let violated = cluster.violation().map(|violation| violation.property().name());
        assert_eq!(rendered.all("[data-property]").len(), 6);
        for indicator in rendered.all("[data-property]") {
            let holds = violated != Some(data(indicator, "property"));
            assert_eq!(data(indicator, "holds"), holds.to_string());
        }
    }
}

#[test]
fn the_buttons_have_their_stable_names() {
    let names = |rendered: &Rendered| -> BTreeSet<String> {
        rendered.all("button").into_iter().map(name).collect()
    };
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
    ];
    let running = names(&page(&fresh(5)));
    assert!(everywhere.iter().all(|name| running.contains(*name)), "{running:?}");
    assert!(running.contains(en!("button-pause")) && !running.contains(en!("button-play")));
    let state = apply(fresh(5), [ClockAction::ToggleHold, ClockAction::Step, ClockAction::Step]);
    let held = names(&page(&apply(state, [UiAction::CycleMessage(true)])));
    assert!(everywhere.iter().all(|name| held.contains(*name)), "{held:?}");
    assert!(held.contains(en!("button-play")) && !held.contains(en!("button-pause")));
    assert!(
        [en!("message-deliver"), en!("message-drop"), en!("message-duplicate")]
            .iter()
            .all(|name| held.contains(*name))
    );
}

#[test]
fn every_button_has_a_name_and_every_disabled_one_says_why() {
    for state in sample_states() {
        let rendered = page(&state);
        for button in rendered.all("button") {
            assert!(!name(button).is_empty(), "{}", button.html());
            assert_ne!(reason(button), Some(""), "{}", button.html());
        }
    }
}

#[test]
fn every_field_has_a_name() {
    for panel in [Panel::Split, Panel::NewCluster] {
        let rendered = page(&apply(fresh(5), [UiAction::TogglePanel(panel)]));
        let fields = rendered.all("input").len();
        assert_eq!(rendered.all("label input, input[aria-label]").len(), fields);
    }
}

#[test]
fn ids_are_unique() {
    for panel in [None, Some(Panel::Split), Some(Panel::NewCluster), Some(Panel::Keys)] {
        let state = apply(fresh(5), panel.map(UiAction::TogglePanel));
        let rendered = page(&state);
        let ids: Vec<&str> = rendered.all("[id]").iter().filter_map(|it| it.attr("id")).collect();
        assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len(), "{ids:?}");
        for named in rendered.all("[aria-labelledby]") {
            let id = named.attr("aria-labelledby").unwrap_or_default();
            assert!(ids.contains(&id), "no element has the id {id}");
        }
    }
}

#[test]
fn the_page_has_landmarks_and_one_top_heading() {
    let rendered = page(&fresh(5));
    for landmark in ["header", "main", "footer", "aside"] {
        rendered.one(landmark);
    }
    assert_eq!(rendered.plain_text("h1"), en!("app-title"));
}

/// A missing text would appear as its key.
#[test]
fn no_text_is_missing() {
    let is_key = |word: &str| {
        [
            "app-",
            "button-",
            "server-",
            "message-",
            "event-",
            "card-",
            "logs-",
            "legend-",
            "client-",
            "rejection-",
            "property-label-",
        ]
        .iter()
        .any(|family| word.starts_with(family))
    };
    for state in sample_states() {
        for panel in [None, Some(Panel::Split), Some(Panel::NewCluster), Some(Panel::Keys)] {
            let rendered = page(
                &state
                    .clone()
                    .after(UiAction::Close)
                    .after(panel.map_or(UiAction::Close, UiAction::TogglePanel)),
            );
            let plain_text = rendered.plain_text(".app");
            let missing: Vec<&str> = plain_text.split(' ').filter(|word| is_key(word)).collect();
            assert!(missing.is_empty(), "{missing:?}");
        }
    }
}

#[test]
fn a_panel_opens_next_to_the_stage() {
    let rendered = page(&apply(fresh(5), [UiAction::TogglePanel(Panel::Keys)]));
    assert!(rendered.has("aside .panel") && !rendered.has("main .panel"));
    assert!(rendered.has(".app.has-panel"));
    assert!(!page(&fresh(5)).has(".has-panel"));
}

#[test]
fn an_embedded_page_has_only_the_stage_the_logs_and_the_clock() {
    let rendered = embedded(&fresh(3));
    assert_eq!(rendered.all("[data-server]").len(), 3);
    assert_eq!(rendered.all("[data-log-row]").len(), 3);
    assert!(!rendered.has("header, .side > :not(.visually-hidden), .timeline, .actions"));
    let buttons = rendered.all("footer button").into_iter().map(name);
    assert_eq!(
        buttons.collect::<Vec<_>>(),
        [en!("button-back"), en!("button-pause"), en!("button-step")]
    );
}

#[test]
fn every_button_that_a_lesson_can_point_at_has_a_data_action() {
    let state = apply(with_leader(3).0, [UiAction::TogglePanel(Panel::Branches)]);
    let rendered = page(&state);
    for (action, control) in Control::ALL {
        let button = rendered.one(&format!("button[data-action='{action}']"));
        assert!(rendered.all(&selector(&Target::Button(control))).contains(&button), "{action}");
    }
    let leader = state.cluster().leader().expect("there is a leader");
    let follower = state.cluster().servers().without(leader).iter().next();
    let open = |server| page(&apply(state.clone(), [UiAction::SelectServer(server)]));
    let (leader_menu, follower_menu) = (open(Some(leader)), open(follower));
    let paused = page(&apply(state.clone(), [ClusterAction::Execute(Command::Pause(leader))]));
    let crashed = page(&apply(state, [ClusterAction::CrashLeader]));
    let running =
        ["crash", "pause", "heartbeat", "request", "more"].map(|it| (&leader_menu, leader, it));
    let others = [
        (&follower_menu, follower.expect("there is a follower"), "timeout"),
        (&paused, leader, "resume"),
        (&crashed, leader, "restart"),
    ];
    for (rendered, server, part) in running.into_iter().chain(others) {
        let name = format!("{server}-{part}");
        let target = Target::from_name(&name).expect("the target is valid");
        assert_eq!(rendered.attr(&selector(&target), "data-action"), Some(name.as_str()));
    }
}
