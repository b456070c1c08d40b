//! Tests of network partitions, whether predefined or set up server by server.

use app_state::{ClusterAction, Notice, Panel, Preset, TravelAction, UiAction, Unattainable};
use cluster::{Cluster, Command, Node, Rejection};
use proptest::prelude::*;
use raft::{BrokenRules, MAX_SERVERS, ServerId, ServerSet};
use test_support::cases::cases;
use test_support::schedule::{learner_changes, membership_changes};
use test_support::{s, servers};

use super::page::TestApp;

#[test]
fn presets_partition_the_servers_as_named() {
    for count in 3..=MAX_SERVERS {
        let (app, leader) = TestApp::with_leader(count);
        for preset in Preset::ALL {
            let sides = preset.sides(app.0.cluster()).expect("there is a leader");
            let [leader_side, others] = sides[..] else { panic!("expected two sides") };
            assert!(leader_side.contains(leader), "{preset:?} of {count}");
            assert!(leader_side.iter().all(|server| !others.contains(server)));
            assert_eq!(leader_side.len() + others.len(), count);
            match preset {
                Preset::LeaderAlone => assert_eq!(leader_side.len(), 1),
                Preset::LeaderInMinority => {
                    assert!(
                        !leader_side.is_empty() && leader_side.len() * 2 < count,
                        "{leader_side} of {count}"
                    );
                    assert!(
                        (leader_side.len() + 1) * 2 >= count,
                        "the minority is as large as possible"
                    );
                }
                Preset::Halves => assert!(leader_side.len().abs_diff(others.len()) <= 1),
            }
        }
    }
}

fn assert_presets_count_voters(cluster: &Cluster) {
    let configuration = cluster.configuration();
    let up: ServerSet = cluster.nodes().iter().filter(|it| it.is_up()).map(Node::id).collect();
    let has_quorum = |side| configuration.has_quorum(side, BrokenRules::default());
    assert_eq!(Preset::Halves.sides(cluster).is_ok(), cluster.servers().len() > 1);
    for preset in Preset::ALL {
        let Ok(sides) = preset.sides(cluster) else { continue };
        let (side, others) = (sides[0], sides[1]);
        assert!(!side.is_empty() && !others.is_empty());
        assert!(cluster.leader().is_none_or(|it| side.contains(it)));
        let is_as_named = match preset {
            Preset::LeaderAlone => side.len() == 1,
            Preset::LeaderInMinority => !has_quorum(side) && has_quorum(others.intersection(up)),
            Preset::Halves => configuration
                .parts()
                .all(|it| it.intersection(side).len().abs_diff(it.intersection(others).len()) <= 1),
        };
        assert!(is_as_named, "{preset:?} of {configuration:?}: {side} | {others}");
    }
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn presets_count_voters_while_the_members_change(
        schedule in prop_oneof![membership_changes(20..60), learner_changes(20..60)],
    ) {
        let mut cluster = schedule.cluster();
        for action in &schedule.actions {
            action.apply(&mut cluster, &mut Vec::new(), &mut |_, _| ());
            assert_presets_count_voters(&cluster);
        }
    }
}

#[test]
fn prepared_sides_are_a_preview_until_they_are_applied_or_reset() {
    let mut app = TestApp::new(5);
    let is_preview = |app: &TestApp| app.0.ui().has_unapplied_sides(app.0.cluster());
    app.apply(UiAction::NextSide(s(1)));
    assert!(is_preview(&app) && app.cluster().network().is_whole());
    app.apply(ClusterAction::SplitAsPrepared);
    assert!(!is_preview(&app));
    app.apply(UiAction::NextSide(s(2)));
    assert!(is_preview(&app));
    app.apply(UiAction::ResetSides);
    assert!(!is_preview(&app) && !app.cluster().network().is_whole());
}

/// The servers on each side are adjacent in the drawing, so one straight line can separate the
/// sides.
#[test]
fn each_side_of_a_preset_is_contiguous() {
    for count in 3..=MAX_SERVERS {
        let (app, _) = TestApp::with_leader(count);
        for preset in Preset::ALL {
            let leader_side = preset.sides(app.0.cluster()).expect("there is a leader")[0];
            let is_on_leader_side = |slot: usize| leader_side.contains(s(slot % count + 1));
            let boundaries = (0..count)
                .filter(|&slot| is_on_leader_side(slot) != is_on_leader_side(slot + 1))
                .count();
            assert_eq!(boundaries, 2, "{preset:?} of {count}: {leader_side}");
        }
    }
}

#[test]
fn a_preset_splits_the_network_and_closes_the_panel() {
    let (mut app, leader) = TestApp::with_leader(5);
    app.apply(UiAction::TogglePanel(Panel::Split));
    app.apply(ClusterAction::SplitPreset(Preset::LeaderAlone));
    assert_eq!(app.0.ui().panel(), None);
    let others = app.cluster().members().without(leader);
    let sides = app.cluster().network().sides();
    assert_eq!(sides, [ServerSet::from_iter([leader]), others]);
}

#[test]
fn only_the_halves_are_available_without_a_leader() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    for preset in [Preset::LeaderAlone, Preset::LeaderInMinority] {
        app.assert_rejected(
            ClusterAction::SplitPreset(preset),
            Notice::Rejected(Rejection::NoLeader),
        );
    }
    app.apply(ClusterAction::SplitPreset(Preset::Halves));
    assert_eq!(app.cluster().network().sides(), [servers(&[1, 2, 3]), servers(&[4, 5])]);
}

#[test]
fn a_single_server_cannot_be_partitioned() {
    let (mut app, _) = TestApp::with_leader(1);
    app.apply(UiAction::TogglePanel(Panel::Split));
    let one_side = Notice::Rejected(Rejection::OneSideOnly);
    for preset in Preset::ALL {
        app.assert_rejected(ClusterAction::SplitPreset(preset), one_side.clone());
    }
    app.apply(UiAction::NextSide(s(1)));
    app.assert_rejected(ClusterAction::SplitAsPrepared, one_side);
    assert_eq!(app.0.ui().panel(), Some(Panel::Split), "the panel stays open");
}

#[test]
fn a_partition_needs_two_sides() {
    let mut app = TestApp::new(5);
    assert_eq!(app.0.ui().prepared_sides(app.0.cluster()), [ServerSet::first(5)]);
    app.assert_rejected(ClusterAction::SplitAsPrepared, Notice::Rejected(Rejection::OneSideOnly));
}

#[test]
fn a_server_goes_to_the_other_side_and_back() {
    let mut app = TestApp::new(5);
    app.apply(UiAction::NextSide(s(2)));
    assert_eq!(app.0.ui().sides(), [0, 1, 0, 0, 0]);
    app.apply(UiAction::NextSide(s(3)));
    app.apply(UiAction::NextSide(s(2)));
    app.apply(UiAction::NextSide(s(2)));
    assert_eq!(app.0.ui().sides(), [0, 0, 1, 0, 0], "S2 passed through a third side");
    app.apply(ClusterAction::SplitAsPrepared);
    let sides = app.cluster().network().sides();
    assert_eq!(sides, [servers(&[1, 2, 4, 5]), servers(&[3])]);
}

#[test]
fn any_number_of_sides_can_be_made() {
    for count in 1..=MAX_SERVERS {
        for side_count in 1..=count {
            let mut app = TestApp::new(count);
            for (slot, server) in app.0.ui().sides().to_vec().iter().zip(1..) {
                let side = (server - 1) % side_count + slot;
                let mut presses = 0;
                while app.0.ui().sides()[server - 1] != side {
                    app.apply(UiAction::NextSide(s(server)));
                    presses += 1;
                    assert!(
                        presses <= count,
                        "{count} servers, {side_count} sides: the side is never reached"
                    );
                }
            }
            assert_eq!(app.0.ui().prepared_sides(app.0.cluster()).len(), side_count);
        }
    }
}

#[test]
fn moving_a_nonexistent_server_does_nothing() {
    let mut app = TestApp::new(3);
    let before = app.0.clone();
    app.apply(UiAction::NextSide(s(7)));
    assert_eq!(app.0, before);
}

#[test]
fn the_same_clicks_make_the_same_partition_after_healing() {
    for is_open_while_healing in [false, true] {
        let mut app = TestApp::new(4);
        for _ in 0..2 {
            app.apply(UiAction::Open(Panel::Split));
            app.apply(UiAction::NextSide(s(2)));
            app.apply(ClusterAction::SplitAsPrepared);
            assert_eq!(app.cluster().network().sides(), [servers(&[1, 3, 4]), servers(&[2])]);
            if is_open_while_healing {
                app.apply(UiAction::Open(Panel::Split));
            }
            app.apply(ClusterAction::Execute(Command::Heal));
        }
    }
}

#[test]
fn stopped_servers_join_the_minority_until_no_majority_is_left() {
    let (mut app, leader) = TestApp::with_leader(5);
    let others: Vec<ServerId> = app.cluster().servers().without(leader).iter().collect();
    let preset = ClusterAction::SplitPreset(Preset::LeaderInMinority);
    for &stopped in &others {
        app.apply(ClusterAction::Execute(Command::Pause(stopped)));
        app.apply(preset.clone());
        assert_eq!(app.cluster().network().sides()[0], ServerSet::from_iter([leader, stopped]));
        app.apply(ClusterAction::Execute(Command::Resume(stopped)));
    }
    others[..2].iter().for_each(|id| app.apply(ClusterAction::Execute(Command::Crash(*id))));
    app.assert_rejected(preset.clone(), Notice::Unattainable(Unattainable::NoOtherMajority));
    app.apply(ClusterAction::Execute(Command::Pause(leader)));
    app.assert_rejected(preset, Notice::Rejected(Rejection::IsPaused(leader)));
}

#[test]
fn the_panel_opens_on_the_current_partition() {
    let mut app = TestApp::new(5);
    app.apply(ClusterAction::SplitPreset(Preset::Halves));
    app.apply(UiAction::TogglePanel(Panel::Split));
    assert_eq!(app.0.ui().sides(), [0, 0, 0, 1, 1]);
}

#[test]
fn a_new_server_joins_the_side_of_the_leader_in_one_undo_step() {
    let (mut app, leader) = TestApp::with_leader(5);
    app.apply(ClusterAction::SplitPreset(Preset::Halves));
    let before = app.cluster().clone();
    app.apply(UiAction::ToggleMember(s(6)));
    app.apply(ClusterAction::ChangeMembers);
    let after = app.cluster().clone();
    assert!(!after.network().is_cut(leader, s(6)));
    app.apply(TravelAction::Undo);
    assert_eq!(app.cluster(), &before);
    app.apply(TravelAction::Redo);
    assert_eq!(app.cluster(), &after);
    app.step_until(|app| app.cluster().configuration().old().contains(s(6)));
}
