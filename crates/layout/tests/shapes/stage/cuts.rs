//! Checks that a cut link shows where it is cut and in which direction.

use cluster::Command;
use layout::{Rect, cut_links};
use raft::MAX_SERVERS;
use test_support::harness::TestCluster;
use test_support::s;

use super::tables::{ROOMS, distance, layout, links};

#[test]
fn the_cut_of_every_link_is_in_sight_between_its_servers() {
    for (space, servers) in
        ROOMS.iter().flat_map(|space| (2..=MAX_SERVERS).map(move |it| (*space, it)))
    {
        let layout = layout(space, servers);
        for (from, to) in links(servers) {
            let mut table = TestCluster::in_hold_mode(servers);
            table.apply(Command::Cut(from, to));
            let [cut] = &cut_links(&table.cluster, &layout)[..] else { panic!("one is cut") };
            assert_eq!((cut.from, cut.to, cut.both_ways, cut.bars.len()), (from, to, false, 1));
            assert!(distance(cut.before.at(1.0), cut.beyond.at(0.0)) < 1e-9, "it is one way");
            let (a, b) = cut.bars[0];
            let middle = Rect { center: cut.before.at(1.0), width: 0.0, height: 0.0 };
            assert!((distance(a, middle.center) - distance(b, middle.center)).abs() < 1e-6);
            let hidden = layout.sheets.iter().any(|sheet| sheet.overlaps(&middle));
            assert!(!hidden, "{from}->{to} of {servers} in {space:?}");
        }
    }
}

#[test]
fn a_link_that_is_cut_both_ways_is_one() {
    let layout = layout(ROOMS[0], 5);
    let mut table = TestCluster::in_hold_mode(5);
    for (from, to) in [(4, 2), (2, 4), (1, 3)] {
        table.apply(Command::Cut(s(from), s(to)));
    }
    let cuts = cut_links(&table.cluster, &layout);
    let drawn: Vec<_> =
        cuts.iter().map(|it| (it.from, it.to, it.both_ways, it.bars.len())).collect();
    assert_eq!(drawn, [(s(1), s(3), false, 1), (s(2), s(4), true, 2)]);
}
