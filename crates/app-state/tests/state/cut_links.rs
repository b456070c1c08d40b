//! Tests of cutting individual network links, and of the second leader that a partition can
//! produce.

use app_state::{
    ClockAction, ClusterAction, LinkDirections, Notice, Preset, TravelAction, UndoLabel,
};
use cluster::{Command, Refusal};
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
    app.assert_rejected(ClusterAction::SendHeartbeat, Notice::Rejected(Refusal::NoLeader));
    let (mut app, leader) = TestApp::with_leader(5);
    let before = app.in_flight();
    app.apply(ClusterAction::SendHeartbeat);
    let in_flight = app.cluster().network().envelopes().iter();
    let sent: Vec<_> = in_flight.filter(|envelope| !before.contains(&envelope.id)).collect();
    assert_eq!(sent.len(), 4);
    assert!(sent.iter().all(|envelope| envelope.from == leader));
}

#[test]
fn isolating_the_leader_offers_to_skip_to_the_second_leader() {
    for preset in [Preset::LeaderAlone, Preset::LeaderInMinority] {
        for is_holding in [false, true] {
            let (mut app, first) = TestApp::with_leader(5);
            if is_holding {
                app.apply(ClockAction::ToggleHold);
            }
            app.apply(ClusterAction::SplitPreset(preset));
            let majority = preset.sides(app.0.cluster())[1];
            assert_eq!(app.0.ui().notice(), Some(&Notice::MajorityCutOff { first, majority }));
            app.apply(ClusterAction::Request(None));
            assert_eq!(
                app.0.ui().notice(),
                Some(&Notice::MajorityCutOff { first, majority }),
                "the notice stays"
            );
            app.apply(ClusterAction::GoToSecondLeader);
            let leaders: Vec<_> = app.cluster().leaders().map(|leader| leader.id()).collect();
            assert!(
                matches!(leaders[..], [second, old] if majority.contains(second) && old == first)
            );
            assert_eq!(app.0.timeline().is_holding(), is_holding);
            let again = app.0.history().branch().run().play(|_, _| {});
            assert!(again.is_ok(), "the run can be saved: {again:?}");
            app.apply(TravelAction::Undo);
            assert_eq!(app.cluster().leader(), Some(first), "one undo is enough");
            assert!(!app.cluster().network().sides().is_empty());
        }
    }
}

#[test]
fn the_offer_disappears_once_there_is_a_second_leader() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClockAction::PlayPause);
    app.apply(ClusterAction::SplitPreset(Preset::LeaderAlone));
    app.advance_clock(1_000);
    assert!(matches!(app.0.ui().notice(), Some(Notice::MajorityCutOff { .. })));
    app.advance_clock(5_000_000);
    assert_eq!(app.cluster().leaders().count(), 2);
    assert_eq!(app.0.ui().notice(), None);
    app.assert_rejected(ClusterAction::GoToSecondLeader, Notice::NoSuchMoment);
}

#[test]
fn nothing_is_offered_if_no_side_can_elect_a_leader() {
    let (mut app, _) = TestApp::with_leader(4);
    app.apply(ClusterAction::SplitPreset(Preset::Halves));
    assert_eq!(app.0.ui().notice(), None);
    let (mut app, leader) = TestApp::with_leader(5);
    let others = app.cluster().servers().without(leader);
    others
        .iter()
        .take(2)
        .for_each(|server| app.apply(ClusterAction::Execute(Command::Crash(server))));
    app.apply(ClusterAction::SplitPreset(Preset::LeaderAlone));
    assert_eq!(app.0.ui().notice(), None);
}

#[test]
fn a_minority_leader_loses_its_entry_within_twelve_seconds_of_page_load() {
    for seed in 0..20 {
        let mut app = TestApp::with_settings(cluster::Settings { seed, ..Default::default() });
        app.apply(ClusterAction::SplitPreset(Preset::LeaderInMinority));
        let old = app.cluster().leader().expect("the preset skips to the election");
        app.apply(ClusterAction::Request(None));
        let log = |app: &TestApp| app.cluster().nodes()[old.slot()].persistent().log.clone();
        let lost = log(&app);
        app.apply(ClusterAction::RequestAtSecondLeader);
        app.apply(ClusterAction::Execute(Command::Heal));
        // The five actions above are assumed to take one second each, which leaves seven seconds.
        app.advance_clock(7_000_000 / u64::from(app.0.playback().slowdown()));
        assert_eq!((lost.last_index(), log(&app).last_index()), (1, 1), "seed {seed}");
        assert_ne!(log(&app), lost, "seed {seed}");
    }
}

#[test]
fn undoing_a_split_also_undoes_the_election_that_it_skipped_to() {
    let mut app = TestApp::new(5);
    let before = app.cluster().clone();
    app.apply(ClusterAction::SplitPreset(Preset::LeaderInMinority));
    app.apply(TravelAction::Undo);
    assert_eq!(app.cluster(), &before);
}
