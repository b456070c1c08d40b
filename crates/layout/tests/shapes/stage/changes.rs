//! The shapes for configuration rings, snapshots and clients.

use cluster::Command;
use layout::{
    self, ClientSpeech, Layout, Lettering, Membership, Rect, RingKind, Space, client_news,
    legend_spot, rings,
};
use raft::{BreakableRule, MAX_SERVERS, ServerId};
use test_support::harness::TestCluster;
use test_support::{s, servers, value};

const ROOMS: [Space; 3] = [
    Space { width: 1500.0, height: 900.0, rem: 20.0, thumbs: false },
    Space { width: 986.0, height: 630.0, rem: 14.0, thumbs: false },
    Space { width: 390.0, height: 480.0, rem: 16.0, thumbs: false },
];

fn layouts() -> impl Iterator<Item = Layout> {
    let first = ServerId::new(1).expect("1 is a server's number");
    let sizes = move |space| {
        (1..=MAX_SERVERS).map(move |count| Layout::new(space, count, first, Lettering::Usual))
    };
    ROOMS.into_iter().flat_map(sizes)
}

#[test]
fn clients_and_counts_lie_on_no_sheet_and_in_the_room() {
    for layout in layouts() {
        let legend = legend_spot(&layout);
        for spot in [layout.client, legend] {
            assert!(layout.space.holds(&spot), "{spot:?} of {layout:?}");
            let on_a_sheet = layout.sheets.iter().any(|sheet: &Rect| sheet.overlaps(&spot));
            assert!(!on_a_sheet || layout.narrow, "{spot:?} of {layout:?}");
        }
        assert!(!legend.overlaps(&layout.client) || layout.narrow);
    }
}

#[test]
fn a_ring_goes_round_its_members_and_no_others() {
    let mut table = TestCluster::in_hold_mode(5);
    table.elect_manually(1);
    table.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    let rings = rings(&table.cluster);
    let kinds: Vec<_> = rings.iter().map(|ring| (ring.kind, ring.have, ring.needed)).collect();
    assert_eq!(kinds, [(RingKind::Old, 1, 3), (RingKind::New, 1, 2)]);
    let layout = Layout::new(ROOMS[0], 5, s(1), Lettering::Usual);
    for ring in &rings {
        let outline = ring.outline(&layout);
        assert!(outline.len() >= 4);
        for id in ring.members.iter() {
            let Rect { center, .. } = layout.places[id.slot()];
            let left = outline.iter().any(|at| at.x < center.x);
            assert!(left && outline.iter().any(|at| at.x > center.x), "{id}");
        }
    }
}

#[test]
fn votes_are_what_rings_count_while_somebody_stands() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4])));
    table.apply(Command::Crash(s(1)));
    table.apply(Command::Timeout(s(2)));
    // S2 has not heard of the change: its own members are all who vote.
    let ring = &rings(&table.cluster)[0];
    assert_eq!((ring.kind, ring.have, ring.needed), (RingKind::Old, 1, 2));
}

/// Figure 10: three become five in one step, and S1 and S2 have not heard of it when S1 and S5 stand.
#[test]
fn where_two_lists_are_in_use_each_server_and_each_ring_goes_by_its_own() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(3);
    table.settle();
    table.apply(Command::Break(BreakableRule::JointConsensus));
    table.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4, 5])));
    // They catch up, and S3 writes the new list, which S4 and S5 copy.
    for new in [4, 5] {
        table.deliver(3, new);
        table.deliver(new, 3);
    }
    for new in [4, 5] {
        table.deliver(3, new);
    }
    for (stands, voter) in [(1, 2), (5, 4)] {
        table.apply(Command::Timeout(s(stands)));
        table.deliver(stands, voter);
        table.deliver(voter, stands);
    }
    let sheet = |id| layout::Sheet::new(&table.cluster, table.node(id), &[]).membership;
    assert_eq!([1, 2, 3, 4, 5].map(sheet), [Membership::Member; 5]);
    let rings = rings(&table.cluster);
    let rings: Vec<_> = rings.iter().map(|it| (it.kind, it.members, it.have, it.needed)).collect();
    let (old, new) = (servers(&[1, 2, 3]), servers(&[1, 2, 3, 4, 5]));
    assert_eq!(rings, [(RingKind::Old, old, 2, 2), (RingKind::New, new, 2, 3)]);
}

#[test]
fn a_learner_catches_up_until_it_is_a_member() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(Command::Request(None, value("a")));
    table.settle();
    let membership = |table: &TestCluster| {
        let sheet = layout::Sheet::new(&table.cluster, table.node(4), &[]);
        sheet.membership
    };
    table.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4])));
    assert_eq!(membership(&table), Membership::CatchingUp);
    table.settle();
    assert_eq!(membership(&table), Membership::Member);
    table.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    table.settle();
    assert_eq!(membership(&table), Membership::Outsider);
}

#[test]
fn a_snapshot_takes_the_places_of_its_entries() {
    let mut table = TestCluster::in_hold_mode(1);
    table.elect_manually(1);
    for _ in 0..4 {
        table.apply(Command::Request(None, value("a")));
    }
    table.apply(Command::TakeSnapshot(s(1)));
    table.apply(Command::Request(None, value("b")));
    let sheet = layout::Sheet::new(&table.cluster, table.node(1), &[]);
    assert_eq!(sheet.snapshot.map(|last| last.index), Some(4));
    assert_eq!((sheet.in_snapshot, sheet.cells.len()), (4, 1));
    assert_eq!(sheet.cells[0].index, 5);
}

#[test]
fn what_was_said_to_clients_comes_latest_first() {
    let mut table = TestCluster::in_hold_mode(1);
    table.elect_manually(1);
    table.apply(Command::Request(None, value("a")));
    let now = table.cluster.now();
    let news = client_news(table.events.iter(), now, 2);
    let said: Vec<_> = news.iter().map(|news| (news.server, news.said.clone())).collect();
    let a = || "a".to_owned();
    assert_eq!(said, [(s(1), ClientSpeech::Answered(a())), (s(1), ClientSpeech::Asks(a()))]);
    assert!(news.iter().all(|news| news.is_new));
    let later = client_news(table.events.iter(), now + layout::CLIENT_US, 2);
    assert!(later.iter().all(|news| !news.is_new), "it is no news any more");
}
