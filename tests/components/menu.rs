//! Tests the controls that overlay the stage: a server's menu, the shortcut buttons on its card,
//! and the legend.

use app_state::{AppState, ClusterAction, Panel, UiAction};
use cluster::{Command, Rejection};
use raft::MessageKind::{InstallSnapshot, PreVote, ReadIndex, TimeoutNow};
use raft::ServerId;
use test_support::s;
use text::Texts;

use super::render::{Rendered, en, name, page, reason};
use super::states::{apply, held, settled};

/// Returns a cluster of three with the clock stopped. S1 is the leader and has committed one entry.
fn with_leader_s1() -> AppState {
    settled(apply(settled(held(3, [Command::Timeout(s(1))])), [ClusterAction::Request(None)]))
}

fn menu(state: AppState, server: ServerId) -> Rendered {
    page(&apply(state, [UiAction::SelectServer(Some(server))]))
}

fn actions<'a>(rendered: &'a Rendered, within: &str) -> Vec<&'a str> {
    let buttons = rendered.all(&format!("{within} button"));
    buttons.iter().filter_map(|button| button.attr("data-action")).collect()
}

#[test]
fn a_menu_is_open_only_for_the_selected_server() {
    assert!(!page(&with_leader_s1()).has(".server-menu, .card-open[aria-expanded=true]"));
    let rendered = menu(with_leader_s1(), s(2));
    rendered.assert_snapshot_of(".server-menu", "menu");
    assert_eq!(
        rendered.one(".card-open[aria-expanded=true]"),
        rendered.one("[data-server=S2] .card-open")
    );
    assert_eq!(name(rendered.one(".server-menu")), name(rendered.one("[data-server=S2]")));
}

#[test]
fn the_actions_depend_on_the_servers_state() {
    let after = |command: Command| apply(with_leader_s1(), [ClusterAction::Execute(command)]);
    let cases = [
        (with_leader_s1(), 1, "S1-crash S1-pause S1-heartbeat S1-request S1-more"),
        (with_leader_s1(), 2, "S2-crash S2-pause S2-timeout S2-request S2-more"),
        (after(Command::Pause(s(1))), 1, "S1-crash S1-resume S1-request S1-more"),
        (after(Command::Crash(s(1))), 1, "S1-restart S1-request S1-more"),
    ];
    for (state, number, expected) in cases {
        assert_eq!(actions(&menu(state, s(number)), ".server-menu").join(" "), expected);
    }
}

#[test]
fn the_details_use_the_papers_names() {
    let details = |state: AppState, number: usize| {
        let rendered = menu(state, s(number));
        rendered.all_texts(".server-menu dl div > *").join(" ")
    };
    let follower = "currentTerm 1 votedFor S1 commitIndex 0 lastApplied 0";
    assert_eq!(details(with_leader_s1(), 2), follower);
    let leader =
        format!("currentTerm 1 votedFor S1 commitIndex 1 lastApplied 1 {} a", en!("logs-machine"));
    assert_eq!(details(with_leader_s1(), 1), leader);
    assert_eq!(
        details(apply(with_leader_s1(), [ClusterAction::CrashLeader]), 1),
        "currentTerm 1 votedFor S1"
    );
}

#[test]
fn an_action_that_the_cluster_would_reject_says_why() {
    let rendered =
        menu(apply(with_leader_s1(), [ClusterAction::Execute(Command::Pause(s(1)))]), s(1));
    let paused = explain::rejection(&Texts::english(), &Rejection::IsPaused(s(1)));
    assert_eq!(reason(rendered.one("[data-action=S1-request]")), Some(paused.as_str()));
    assert_eq!(reason(rendered.one("[data-action=S1-resume]")), None);
}

#[test]
fn a_stopped_servers_card_has_a_restart_or_resume_button() {
    assert!(!page(&with_leader_s1()).has(".card-shortcuts button"));
    let state = apply(
        with_leader_s1(),
        [Command::Crash(s(1)), Command::Pause(s(3))].map(ClusterAction::Execute),
    );
    assert_eq!(actions(&page(&state), ".card-shortcuts"), ["S1-restart", "S3-resume"]);
    assert_eq!(
        actions(&menu(state, s(1)), ".card-shortcuts"),
        ["S3-resume"],
        "S1's button is in its menu"
    );
}

#[test]
fn match_index_and_next_index_belong_to_the_leader() {
    let cells = menu(with_leader_s1(), s(1)).all_texts(".server-progress tr > *").join(" ");
    assert_eq!(cells.trim(), "S2 S3 matchIndex 1 1 nextIndex 2 2");
    let record = en!("server-record", server = s(2), match = 1_u64, next = 2_u64);
    assert_eq!(menu(with_leader_s1(), s(2)).plain_text(".server-progress"), record);
}

#[test]
fn the_legend_explains_every_abbreviation_and_every_kind_of_entry() {
    let rendered = page(&apply(with_leader_s1(), [UiAction::Open(Panel::Legend)]));
    rendered.assert_snapshot_of(".panel section.legend", "legend");
    let legend = rendered.plain_text("section.legend");
    for kind in [PreVote, InstallSnapshot, TimeoutNow, ReadIndex] {
        assert!(legend.contains(&format!("{} {}", explain::short_name(kind, None), kind.name())));
    }
    for class in ["committed", "unwritten", "doomed", "removed", "compacted"] {
        rendered.one(&format!(".legend .entry.{class}"));
    }
}

#[test]
fn a_distant_server_is_marked_and_its_switch_is_on() {
    let is_far = |state: AppState| {
        menu(state, s(2)).button(en!("server-far")).attr("aria-pressed") == Some("true")
    };
    assert!(!is_far(with_leader_s1()));
    let state =
        apply(with_leader_s1(), [app_state::Action::play_lines("set latency S2 80ms..100ms")]);
    let rendered = page(&state);
    assert_eq!(rendered.all_texts(".card-tags"), ["80–100 ms away"]);
    assert!(rendered.has("[data-server=S2] .card-tags"));
    assert!(rendered.plain_text("[data-narration]").contains("only for the fastest majority"));
    assert!(is_far(state));
}
