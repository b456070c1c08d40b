//! Checks that messages in flight are legible from the back of a room.

use cluster::{Cluster, Command, Settings};
use layout::{Layout, Lettering, Rect, Space};
use raft::Micros;
use test_support::harness::TestCluster;
use test_support::{request, s};
use text::Texts;

use super::tables::{FLOWING, LAPTOP, PHONE, PROJECTOR, SMALL, Spread, layout};

/// How many frames are looked at.
const FRAMES: usize = 200;

/// The time between two of them: no whole part of a heartbeat.
const BETWEEN_US: Micros = 3_700;

/// A leader with a client that asks again and again, frame by frame.
fn frames(leader: usize, servers: usize, mut look: impl FnMut(&Cluster)) {
    let mut table = TestCluster::with(Settings { servers, seed: 11, ..Settings::default() });
    table.apply(Command::Timeout(s(leader)));
    table.until("it leads", |table| table.cluster.leaders().next().is_some());
    table.run(60_000);
    for nth in 0..FRAMES {
        if nth % 12 == 0 {
            table.apply(request("a"));
        }
        table.run(BETWEEN_US);
        look(&table.cluster);
    }
}

/// Of all notes under way, the share that lies on another one.
fn overlapping(layout: &Layout, leader: usize, servers: usize) -> f64 {
    let texts = Texts::english();
    let (mut all, mut overlap) = (0, 0);
    frames(leader, servers, |cluster| {
        let rects = Spread::new(&texts, cluster, cluster.now(), layout, FLOWING).rects;
        let meets = |nth: usize, rect: &Rect| {
            rects.iter().enumerate().any(|(other, it)| other != nth && it.overlaps(rect))
        };
        all += rects.len();
        overlap += rects.iter().enumerate().filter(|(nth, rect)| meets(*nth, rect)).count();
    });
    assert!(all > FRAMES, "notes were under way");
    f64::from(overlap as u32) / f64::from(all as u32)
}

#[test]
fn notes_under_way_hardly_ever_lie_on_each_other() {
    for space in [PROJECTOR, LAPTOP, SMALL] {
        for servers in [3, 4, 5, 7, 9] {
            let layout = layout(space, servers);
            let shares = (1..=servers).map(|leader| overlapping(&layout, leader, servers));
            let share = shares.sum::<f64>() / servers as f64;
            assert!(share <= 0.05, "{servers} servers in {space:?}: {share:.3}");
        }
    }
    // Chips on a phone leave them a third of the room.
    let phone = layout(PHONE, 5);
    let share = (1..=5).map(|leader| overlapping(&phone, leader, 5)).sum::<f64>() / 5.0;
    assert!(share <= 0.05, "on a phone: {share:.3}");
}

/// With five servers, in the last row of a room.
#[test]
fn lettering_is_as_large_as_the_room_allows() {
    for (space, least) in [(PROJECTOR, 26.0), (SMALL, 17.0)] {
        assert!(layout(space, 5).space.rem >= least, "{}", layout(space, 5).space.rem);
    }
}

/// The stage beside a presenter's window on a projector, without a lesson and with one.
const BESIDE_PRESENTER: Space = Space { width: 1920.0, height: 927.0, rem: 20.0, thumbs: false };
const BESIDE_LESSON: Space = Space { width: 1440.0, ..BESIDE_PRESENTER };

#[test]
fn beside_a_presenter_s_window_lettering_is_much_larger() {
    for servers in 1..=9 {
        let of = |lettering| Layout::new(BESIDE_PRESENTER, servers, s(1), lettering);
        // A size is tried every 5 %.
        assert!(
            of(Lettering::Largest).space.rem >= 0.95 * of(Lettering::Usual).space.rem,
            "{servers}"
        );
    }
    for space in [BESIDE_PRESENTER, BESIDE_LESSON] {
        let largest = Layout::new(space, 5, s(1), Lettering::Largest);
        assert!(largest.space.rem >= 39.0, "{}", largest.space.rem);
        let share = (1..=5).map(|leader| overlapping(&largest, leader, 5)).sum::<f64>() / 5.0;
        assert!(share <= 0.05, "{share:.2} of the notes lie on others");
    }
}
