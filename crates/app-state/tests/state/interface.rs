//! Tests of the user interface state that does not affect the cluster.

use app_state::{Action, ClockAction, ClusterAction, Panel, SPEEDS, TravelAction, UiAction};
use cluster::Command;
use test_support::s;

use super::page::TestApp;

#[test]
fn speeds_range_from_real_time_to_a_thousand_times_slower() {
    let mut app = TestApp::new(3);
    app.apply(ClockAction::FixSpeed);
    let mut seen = vec![app.0.playback().slowdown()];
    for _ in 0..SPEEDS.len() {
        app.apply(ClockAction::Slower);
        seen.push(app.0.playback().slowdown());
    }
    assert_eq!((app.0.playback().slowdown(), app.0.playback().speed().slower()), (1_000, None));
    assert!(seen.is_sorted());
    for _ in 0..SPEEDS.len() {
        app.apply(ClockAction::Faster);
    }
    assert_eq!((app.0.playback().slowdown(), app.0.playback().speed().faster()), (1, None));
    app.apply(ClockAction::Slower);
    assert_eq!(app.0.playback().slowdown(), 2);
}

#[test]
fn one_panel_is_open_at_a_time() {
    let mut app = TestApp::new(3);
    app.apply(UiAction::TogglePanel(Panel::Split));
    assert_eq!(app.0.ui().panel(), Some(Panel::Split));
    app.apply(UiAction::TogglePanel(Panel::Keys));
    assert_eq!(app.0.ui().panel(), Some(Panel::Keys));
    app.apply(UiAction::TogglePanel(Panel::Keys));
    assert_eq!(app.0.ui().panel(), None);
    app.apply(UiAction::TogglePanel(Panel::NewCluster));
    app.apply(UiAction::Close);
    assert_eq!(app.0.ui().panel(), None);
}

#[test]
fn a_selected_message_is_deselected_when_it_disappears() {
    let mut app = TestApp::held_election();
    let in_flight = app.in_flight();
    app.apply(UiAction::SelectMessage(Some(in_flight[1])));
    app.apply(ClusterAction::Execute(Command::Drop(in_flight[0])));
    assert_eq!(app.0.ui().selected_message(), Some(in_flight[1]), "the selection is unaffected");
    app.apply(ClusterAction::Execute(Command::Drop(in_flight[1])));
    assert_eq!(app.0.ui().selected_message(), None);

    app.apply(UiAction::SelectMessage(Some(in_flight[2])));
    app.apply(UiAction::Close);
    assert_eq!(app.0.ui().selected_message(), None);
    app.apply(UiAction::SelectMessage(Some(in_flight[2])));
    app.apply(UiAction::SelectMessage(None));
    assert_eq!(app.0.ui().selected_message(), None);
    app.apply(UiAction::SelectMessage(Some(in_flight[2])));
    app.apply(TravelAction::Back);
    assert_eq!(app.0.ui().selected_message(), None);
}

#[test]
fn selecting_a_server_opens_its_menu_and_deselects_the_message() {
    for close in [UiAction::SelectServer(None), UiAction::Close] {
        let mut app = TestApp::held_election();
        app.apply(UiAction::CycleMessage(true));
        app.apply(UiAction::SelectServer(Some(s(4))));
        assert_eq!((app.0.ui().open_server(), app.0.ui().selected_message()), (Some(s(4)), None));
        app.apply(close);
        assert_eq!((app.0.ui().open_server(), app.0.ui().selected_server()), (None, s(4)));
    }
}

#[test]
fn interface_actions_are_not_steps() {
    let mut app = TestApp::held_election();
    let (before, step_count) = (app.cluster().clone(), app.step_count());
    for action in [
        Action::Clock(ClockAction::Slower),
        Action::Clock(ClockAction::Faster),
        Action::Ui(UiAction::TogglePanel(Panel::Keys)),
        Action::Ui(UiAction::Close),
        Action::Ui(UiAction::SelectServer(Some(s(2)))),
        Action::Ui(UiAction::CycleMessage(true)),
        Action::Clock(ClockAction::Auto),
        Action::Ui(UiAction::SelectMessage(app.in_flight().first().copied())),
        Action::Ui(UiAction::NextSide(s(1))),
        Action::Ui(UiAction::SetRequestValue("x".to_owned())),
        Action::Clock(ClockAction::Animate(true)),
    ] {
        app.apply(action);
    }
    assert_eq!((app.cluster(), app.step_count()), (&before, step_count));
}

#[test]
fn a_servers_panel_closes_after_its_own_action_but_stays_open_to_be_watched() {
    let (mut app, leader) = TestApp::with_leader(3);
    let panel = Panel::Server(leader);
    app.apply(UiAction::Open(panel));
    app.apply(ClusterAction::Request(None));
    app.apply(ClusterAction::DeliverAll);
    assert_eq!(app.0.ui().panel(), Some(panel));
    app.apply(ClusterAction::Read(Some(leader)));
    assert_eq!(app.0.ui().panel(), None);
}
