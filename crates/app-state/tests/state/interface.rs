//! Tests of the user interface state that does not affect the cluster.

use app_state::{Action, ClockAction, ClusterAction, Panel, SPEEDS, TravelAction, UiAction};
use cluster::Command;
use test_support::s;

use super::page::Page;

#[test]
fn speeds_range_from_real_time_to_a_thousand_times_slower() {
    let mut page = Page::new(3);
    let mut seen = vec![page.0.playback().slowdown()];
    assert_eq!(page.0.playback().at_speed_limits(), (false, false));
    for _ in 0..SPEEDS.len() {
        page.apply(ClockAction::Slower);
        seen.push(page.0.playback().slowdown());
    }
    assert_eq!(
        (page.0.playback().slowdown(), page.0.playback().at_speed_limits()),
        (1_000, (true, false))
    );
    assert!(seen.is_sorted());
    for _ in 0..SPEEDS.len() {
        page.apply(ClockAction::Faster);
    }
    assert_eq!(
        (page.0.playback().slowdown(), page.0.playback().at_speed_limits()),
        (1, (false, true))
    );
    page.apply(ClockAction::Slower);
    assert_eq!(page.0.playback().slowdown(), 2);
}

#[test]
fn one_panel_is_open_at_a_time() {
    let mut page = Page::new(3);
    page.apply(UiAction::TogglePanel(Panel::Split));
    assert_eq!(page.0.ui().panel(), Some(Panel::Split));
    page.apply(UiAction::TogglePanel(Panel::Keys));
    assert_eq!(page.0.ui().panel(), Some(Panel::Keys));
    page.apply(UiAction::TogglePanel(Panel::Keys));
    assert_eq!(page.0.ui().panel(), None);
    page.apply(UiAction::TogglePanel(Panel::NewCluster));
    page.apply(UiAction::Close);
    assert_eq!(page.0.ui().panel(), None);
}

#[test]
fn a_selected_message_is_deselected_when_it_disappears() {
    let mut page = Page::held_election();
    let in_flight = page.in_flight();
    page.apply(UiAction::SelectMessage(Some(in_flight[1])));
    page.apply(ClusterAction::Execute(Command::Drop(in_flight[0])));
    assert_eq!(page.0.ui().selected_message(), Some(in_flight[1]), "the selection is unaffected");
    page.apply(ClusterAction::Execute(Command::Drop(in_flight[1])));
    assert_eq!(page.0.ui().selected_message(), None);

    page.apply(UiAction::SelectMessage(Some(in_flight[2])));
    page.apply(UiAction::Close);
    assert_eq!(page.0.ui().selected_message(), None);
    page.apply(UiAction::SelectMessage(Some(in_flight[2])));
    page.apply(UiAction::SelectMessage(None));
    assert_eq!(page.0.ui().selected_message(), None);
    page.apply(UiAction::SelectMessage(Some(in_flight[2])));
    page.apply(TravelAction::Back);
    assert_eq!(page.0.ui().selected_message(), None);
}

#[test]
fn selecting_a_server_opens_its_menu_and_deselects_the_message() {
    for close in [UiAction::SelectServer(None), UiAction::Close] {
        let mut page = Page::held_election();
        page.apply(UiAction::CycleMessage(true));
        page.apply(UiAction::SelectServer(Some(s(4))));
        assert_eq!((page.0.ui().open_server(), page.0.ui().selected_message()), (Some(s(4)), None));
        page.apply(close);
        assert_eq!((page.0.ui().open_server(), page.0.ui().selected_server()), (None, s(4)));
    }
}

#[test]
fn interface_actions_are_not_steps() {
    let mut page = Page::held_election();
    let (before, moment_count) = (page.cluster().clone(), page.moment_count());
    for action in [
        Action::Clock(ClockAction::Slower),
        Action::Clock(ClockAction::Faster),
        Action::Ui(UiAction::TogglePanel(Panel::Keys)),
        Action::Ui(UiAction::Close),
        Action::Ui(UiAction::SelectServer(Some(s(2)))),
        Action::Ui(UiAction::CycleMessage(true)),
        Action::Clock(ClockAction::Auto),
        Action::Ui(UiAction::SelectMessage(page.in_flight().first().copied())),
        Action::Ui(UiAction::NextSide(s(1))),
        Action::Ui(UiAction::SetRequestValue("x".to_owned())),
        Action::Clock(ClockAction::Animate(true)),
    ] {
        page.apply(action);
    }
    assert_eq!((page.cluster(), page.moment_count()), (&before, moment_count));
}
