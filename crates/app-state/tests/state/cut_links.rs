//! Tests of cutting individual network links.

use app_state::{
    ClockAction, ClusterAction, LinkDirections, Notice, Panel, TravelAction, UiAction, UndoLabel,
};
use cluster::{Command, Rejection};
use test_support::s;

use super::page::TestApp;

fn cuts(app: &TestApp) -> Vec<(usize, usize)> {
    let network = app.cluster().network();
    let links = (1..=5).flat_map(|from| (1..=5).map(move |to| (from, to)));
    links.filter(|&(from, to)| from != to && network.is_link_cut(s(from), s(to))).collect()
}

#[test]
fn a_link_is_cut_and_healed_one_way_or_both() {
    let mut app = TestApp::new(5);
    app.apply(ClusterAction::ToggleLink(s(1), s(3), LinkDirections::One));
    assert_eq!(cuts(&app), [(1, 3)]);
    app.apply(ClusterAction::ToggleLink(s(3), s(1), LinkDirections::Both));
    assert_eq!(cuts(&app), [(1, 3), (3, 1)], "a cut link stays cut");
    app.apply(ClusterAction::ToggleLink(s(2), s(4), LinkDirections::Both));
    app.apply(ClusterAction::ToggleLink(s(1), s(3), LinkDirections::One));
    assert_eq!(cuts(&app), [(2, 4), (3, 1), (4, 2)], "the others stay cut");
    app.apply(ClusterAction::ToggleLink(s(4), s(2), LinkDirections::Both));
    assert_eq!(cuts(&app), [(3, 1)]);
}

#[test]
fn one_undo_reverts_a_cut_in_both_directions() {
    let mut app = TestApp::new(5);
    app.apply(ClusterAction::ToggleLink(s(1), s(3), LinkDirections::Both));
    app.apply(TravelAction::Undo);
    assert_eq!(cuts(&app), []);
    let cut = UndoLabel::Command(Command::Cut(s(1), s(3)).into());
    assert_eq!(app.0.ui().notice(), Some(&Notice::Undone(cut)));
    app.apply(TravelAction::Redo);
    assert_eq!(cuts(&app), [(1, 3), (3, 1)]);
}

#[test]
fn the_leader_can_be_made_to_send_a_heartbeat() {
    let mut app = TestApp::new(3);
    app.assert_rejected(ClusterAction::SendHeartbeat, Notice::Rejected(Rejection::NoLeader));
    let (mut app, leader) = TestApp::with_leader(5);
    let before = app.in_flight();
    app.apply(ClusterAction::SendHeartbeat);
    let in_flight = app.cluster().network().envelopes().iter();
    let sent: Vec<_> = in_flight.filter(|envelope| !before.contains(&envelope.id)).collect();
    assert_eq!(sent.len(), 4);
    assert!(sent.iter().all(|envelope| envelope.from == leader));
}

#[test]
fn play_closes_the_split_panel_and_pause_does_not() {
    let mut app = TestApp::new(3);
    app.apply(UiAction::Open(Panel::Split));
    app.apply(ClockAction::PlayPause);
    assert!(!app.0.is_playing() && app.0.ui().panel().is_some());
    app.apply(ClockAction::PlayPause);
    assert!(app.0.is_playing() && app.0.ui().panel().is_none());
}
