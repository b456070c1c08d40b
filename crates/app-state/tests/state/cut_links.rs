//! Tests of cutting individual network links, and of the second leader that a partition can
//! produce.

use app_state::{
    ClockAction, ClusterAction, LinkDirections, Notice, Preset, TravelAction, UndoLabel,
};
use cluster::{Command, Refusal};
use test_support::s;

use super::page::Page;

fn cuts(page: &Page) -> Vec<(usize, usize)> {
    let network = page.cluster().network();
    let links = (1..=5).flat_map(|from| (1..=5).map(move |to| (from, to)));
    links.filter(|&(from, to)| from != to && network.is_link_cut(s(from), s(to))).collect()
}

#[test]
fn a_link_is_cut_and_healed_one_way_or_both() {
    let mut page = Page::new(5);
    page.apply(ClusterAction::ToggleLink(s(1), s(3), LinkDirections::One));
    assert_eq!(cuts(&page), [(1, 3)]);
    page.apply(ClusterAction::ToggleLink(s(3), s(1), LinkDirections::Both));
    assert_eq!(cuts(&page), [(1, 3), (3, 1)], "a cut link stays cut");
    page.apply(ClusterAction::ToggleLink(s(2), s(4), LinkDirections::Both));
    page.apply(ClusterAction::ToggleLink(s(1), s(3), LinkDirections::One));
    assert_eq!(cuts(&page), [(2, 4), (3, 1), (4, 2)], "the others stay cut");
    page.apply(ClusterAction::ToggleLink(s(4), s(2), LinkDirections::Both));
    assert_eq!(cuts(&page), [(3, 1)]);
}

#[test]
fn one_undo_reverts_a_cut_in_both_directions() {
    let mut page = Page::new(5);
    page.apply(ClusterAction::ToggleLink(s(1), s(3), LinkDirections::Both));
    page.apply(TravelAction::Undo);
    assert_eq!(cuts(&page), []);
    let cut = UndoLabel::Command(Command::Cut(s(1), s(3)).into());
    assert_eq!(page.0.ui().notice(), Some(&Notice::Undone(cut)));
    page.apply(TravelAction::Redo);
    assert_eq!(cuts(&page), [(1, 3), (3, 1)]);
}

#[test]
fn the_leader_can_be_made_to_send_a_heartbeat() {
    let mut page = Page::new(3);
    page.assert_rejected(ClusterAction::SendHeartbeat, Notice::Rejected(Refusal::NoLeader));
    let (mut page, leader) = Page::with_leader(5);
    let before = page.in_flight();
    page.apply(ClusterAction::SendHeartbeat);
    let in_flight = page.cluster().network().envelopes().iter();
    let sent: Vec<_> = in_flight.filter(|envelope| !before.contains(&envelope.id)).collect();
    assert_eq!(sent.len(), 4);
    assert!(sent.iter().all(|envelope| envelope.from == leader));
}

#[test]
fn isolating_the_leader_offers_to_skip_to_the_second_leader() {
    for preset in [Preset::LeaderAlone, Preset::LeaderInMinority] {
        for is_holding in [false, true] {
            let (mut page, first) = Page::with_leader(5);
            if is_holding {
                page.apply(ClockAction::ToggleHold);
            }
            page.apply(ClusterAction::SplitPreset(preset));
            let majority = preset.sides(page.0.cluster())[1];
            assert_eq!(page.0.ui().notice(), Some(&Notice::MajorityCutOff { first, majority }));
            page.apply(ClusterAction::Request(None));
            assert_eq!(
                page.0.ui().notice(),
                Some(&Notice::MajorityCutOff { first, majority }),
                "the notice stays"
            );
            page.apply(ClusterAction::GoToSecondLeader);
            let leaders: Vec<_> = page.cluster().leaders().map(|leader| leader.id()).collect();
            assert!(
                matches!(leaders[..], [second, old] if majority.contains(second) && old == first)
            );
            assert_eq!(page.0.timeline().is_holding(), is_holding);
            let again = page.0.history().branch().run().play(|_, _| {});
            assert!(again.is_ok(), "the run can be saved: {again:?}");
            page.apply(TravelAction::Undo);
            assert_eq!(page.cluster().leader(), Some(first), "one undo is enough");
            assert!(!page.cluster().network().sides().is_empty());
        }
    }
}

#[test]
fn the_offer_disappears_once_there_is_a_second_leader() {
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClockAction::PlayPause);
    page.apply(ClusterAction::SplitPreset(Preset::LeaderAlone));
    page.advance_clock(1_000);
    assert!(matches!(page.0.ui().notice(), Some(Notice::MajorityCutOff { .. })));
    page.advance_clock(5_000_000);
    assert_eq!(page.cluster().leaders().count(), 2);
    assert_eq!(page.0.ui().notice(), None);
    page.assert_rejected(ClusterAction::GoToSecondLeader, Notice::NoSuchMoment);
}

#[test]
fn nothing_is_offered_if_no_side_can_elect_a_leader() {
    let (mut page, _) = Page::with_leader(4);
    page.apply(ClusterAction::SplitPreset(Preset::Halves));
    assert_eq!(page.0.ui().notice(), None);
    let (mut page, leader) = Page::with_leader(5);
    let others = page.cluster().servers().without(leader);
    others
        .iter()
        .take(2)
        .for_each(|server| page.apply(ClusterAction::Execute(Command::Crash(server))));
    page.apply(ClusterAction::SplitPreset(Preset::LeaderAlone));
    assert_eq!(page.0.ui().notice(), None);
}

#[test]
fn a_minority_leader_loses_its_entry_within_twelve_seconds_of_page_load() {
    for seed in 0..20 {
        let mut page = Page::with_settings(cluster::Settings { seed, ..Default::default() });
        page.apply(ClusterAction::SplitPreset(Preset::LeaderInMinority));
        let old = page.cluster().leader().expect("the preset skips to the election");
        page.apply(ClusterAction::Request(None));
        let log = |page: &Page| page.cluster().nodes()[old.slot()].persistent().log.clone();
        let lost = log(&page);
        page.apply(ClusterAction::RequestAtSecondLeader);
        page.apply(ClusterAction::Execute(Command::Heal));
        // The five actions above are assumed to take one second each, which leaves seven seconds.
        page.advance_clock(7_000_000 / u64::from(page.0.playback().slowdown()));
        assert_eq!((lost.last_index(), log(&page).last_index()), (1, 1), "seed {seed}");
        assert_ne!(log(&page), lost, "seed {seed}");
    }
}

#[test]
fn undoing_a_split_also_undoes_the_election_that_it_skipped_to() {
    let mut page = Page::new(5);
    let before = page.cluster().clone();
    page.apply(ClusterAction::SplitPreset(Preset::LeaderInMinority));
    page.apply(TravelAction::Undo);
    assert_eq!(page.cluster(), &before);
}
