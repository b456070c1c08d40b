//! Checks that every message can be read and clicked while the simulation is paused.

use cluster::{Cluster, Command, Settings};
use layout::{Lane, Layout, Rect, Showing, Size, Space};
use raft::MAX_SERVERS;
use test_support::harness::TestCluster;
use test_support::{request, s};
use text::Texts;

use super::tables::{
    LYING, PHONE, PROJECTOR, Spread, TABLET, WIDE, distance, layout, wander, widths,
};

/// For each state of random runs: how many notes there are, and how many of them touch something.
fn crowded(space: Space, servers: usize, most: usize, mut look: impl FnMut(usize, usize)) {
    let texts = Texts::english();
    let layout = layout(space, servers);
    for seed in 0..3 {
        let settings = Settings { servers, seed, ..Settings::default() };
        wander(settings, true, 120, |cluster| {
            let notes = cluster.network().envelopes().len();
            if notes <= most {
                let spread = Spread::new(&texts, cluster, cluster.now(), &layout, LYING);
                assert_eq!(spread.placed.len(), notes);
                look(notes, spread.crowded(&layout));
            }
        });
    }
}

#[test]
fn thirty_notes_lie_apart_from_each_other_and_from_all_sheets() {
    for space in WIDE {
        let mut seen = 0;
        for servers in 3..=MAX_SERVERS {
            crowded(space, servers, 30, |notes, crowded| {
                assert_eq!(crowded, 0, "of {notes} notes, {servers} servers, {space:?}");
                seen = seen.max(notes);
            });
        }
        assert_eq!(seen, 30, "there were as many");
    }
}

#[test]
fn on_a_phone_ten_do() {
    for servers in 3..=MAX_SERVERS {
        crowded(PHONE, servers, 10, |notes, crowded| {
            assert_eq!(crowded, 0, "of {notes} notes, {servers} servers");
        });
    }
}

/// The buttons of a note are as large as thumbs need them, wherever there are thumbs.
#[test]
fn a_note_has_room_for_its_three_buttons() {
    const THUMB_PX: f64 = 44.0;
    let texts = Texts::english();
    for space in [TABLET, PHONE] {
        let layout = layout(space, 4);
        let mut with_buttons = 0;
        wander(Settings { servers: 4, ..Settings::default() }, true, 120, |cluster| {
            let spread = Spread::new(&texts, cluster, cluster.now(), &layout, LYING);
            for (placed, rect) in spread.placed.iter().zip(&spread.rects) {
                if placed.size != Size::Short {
                    with_buttons += 1;
                    assert!(rect.width >= 3.0 * THUMB_PX && rect.height > THUMB_PX, "{rect:?}");
                }
            }
        });
        assert!(with_buttons > 10, "{with_buttons} in {space:?}");
    }
}

/// More notes than there is room for lie on each other, but each can be told from the next.
#[test]
fn beyond_that_no_two_lie_in_the_same_place() {
    let texts = Texts::english();
    let mut table = TestCluster::in_hold_mode(9);
    for server in 1..=9 {
        table.apply(Command::Timeout(s(server)));
    }
    for _ in 0..3 {
        for note in table.envelopes().iter().map(|note| note.id).collect::<Vec<_>>() {
            table.apply(Command::Duplicate(note));
        }
    }
    assert!(table.envelopes().len() > 500);
    let layout = layout(PHONE, 9);
    let spread = Spread::new(&texts, &table.cluster, table.cluster.now(), &layout, LYING);
    assert_eq!(spread.placed.len(), table.envelopes().len());
    assert!(spread.placed.iter().all(|placed| placed.size == Size::Short));
}

#[test]
fn where_there_is_room_every_note_can_be_read() {
    let texts = Texts::english();
    for (servers, least) in [(3, Size::Card), (5, Size::Tag)] {
        let mut table = TestCluster::in_hold_mode(servers);
        table.apply(Command::Timeout(s(1)));
        let layout = layout(PROJECTOR, servers);
        let spread = Spread::new(&texts, &table.cluster, table.cluster.now(), &layout, LYING);
        assert!(spread.placed.iter().all(|placed| placed.size >= least), "{servers} servers");
    }
}

fn carries(lane: &Lane, note: &Rect) -> bool {
    let mut points = (0..=200).map(|step| lane.at(f64::from(step) / 200.0));
    points.any(|center| note.overlaps(&Rect { center, ..Rect::default() }))
}

/// No line has to bend for them.
#[test]
fn few_notes_lie_in_their_lanes() {
    let texts = Texts::english();
    let mut table = TestCluster::in_hold_mode(5);
    table.apply(Command::Timeout(s(1)));
    let layout = layout(PROJECTOR, 5);
    let spread = Spread::new(&texts, &table.cluster, table.cluster.now(), &layout, LYING);
    for (rect, note) in spread.rects.iter().zip(table.envelopes()) {
        assert!(carries(&layout.lane(note.from, note.to, (0.0, 0.0)), rect), "{}", note.id);
    }
}

#[test]
fn the_note_that_is_held_out_shows_all_it_has() {
    let texts = Texts::english();
    let layout = layout(PROJECTOR, 9);
    let mut looked = 0;
    wander(Settings { servers: 9, seed: 4, ..Settings::default() }, true, 60, |cluster| {
        for note in cluster.network().envelopes().iter().rev().step_by(5) {
            let showing = Showing { selected: Some(note.id), ..LYING };
            let spread = Spread::new(&texts, cluster, cluster.now(), &layout, showing);
            let selected = spread.placed.iter().find(|placed| placed.id == note.id);
            assert_eq!(selected.map(|placed| placed.size), Some(Size::Card));
            looked += 1;
        }
    });
    assert!(looked > 50);
}

/// With its buttons it is wide, and on a phone there is little room.
#[test]
fn the_note_that_is_held_out_lies_on_the_stage_as_a_whole() {
    let texts = Texts::english();
    for servers in [5, 9] {
        let layout = layout(PHONE, servers);
        wander(Settings { servers, seed: 4, ..Settings::default() }, true, 60, |cluster| {
            for (nth, note) in cluster.network().envelopes().iter().enumerate() {
                let showing = Showing { selected: Some(note.id), ..LYING };
                let spread = Spread::new(&texts, cluster, cluster.now(), &layout, showing);
                assert!(PHONE.holds(&spread.rects[nth]), "{:?}", spread.rects[nth]);
            }
        });
    }
}

#[test]
fn notes_lie_where_they_lie() {
    let texts = Texts::english();
    let layout = layout(PROJECTOR, 7);
    wander(Settings { servers: 7, seed: 2, ..Settings::default() }, true, 40, |cluster| {
        let lie = || Spread::new(&texts, cluster, cluster.now(), &layout, LYING);
        let (once, again) = (lie(), lie());
        assert_eq!(once.placed, again.placed);
        let ids: Vec<_> = once.placed.iter().map(|placed| placed.id).collect();
        let notes: Vec<_> = cluster.network().envelopes().iter().map(|note| note.id).collect();
        assert_eq!(ids, notes, "in the order of the notes");
    });
}

fn handed(cluster: &Cluster, layout: &Layout, nth: usize, share: f64) -> Spread {
    let note = cluster.network().envelopes()[nth].id;
    let showing = Showing { handed: Some((note, share)), ..LYING };
    Spread::new(&Texts::english(), cluster, cluster.now(), layout, showing)
}

#[test]
fn a_note_that_is_handed_over_goes_from_its_spot_to_its_receiver() {
    for space in [PROJECTOR, PHONE] {
        let mut table = TestCluster::in_hold_mode(5);
        table.apply(Command::Timeout(s(2)));
        let layout = layout(space, 5);
        let lying =
            Spread::new(&Texts::english(), &table.cluster, table.cluster.now(), &layout, LYING);
        for (nth, note) in table.envelopes().iter().enumerate() {
            let at = |share: f64| handed(&table.cluster, &layout, nth, share).placed[nth].at;
            assert_eq!(at(0.0), lying.placed[nth].at);
            let place = layout.places[note.to.slot()];
            let reach = place.width.hypot(place.height) / 2.0 + 2.5 * space.rem;
            assert!(distance(at(1.0), place.center) < reach, "{} is there", note.id);
            let left = [0.0, 0.25, 0.5, 0.75, 1.0].map(|share| distance(at(share), at(1.0)));
            assert!(left.is_sorted_by(|a, b| a >= b));
            let half = handed(&table.cluster, &layout, nth, 0.5);
            for (other, placed) in half.placed.iter().enumerate().filter(|it| it.0 != nth) {
                assert_eq!(placed, &lying.placed[other], "the others stay");
            }
        }
    }
}

/// Pausing the clock leaves notes where they are, if they can be read there.
#[test]
fn a_note_on_its_way_stays_where_the_clock_stops() {
    let texts = Texts::english();
    let layout = layout(PROJECTOR, 5);
    let mut table = TestCluster::of(5);
    table.until("a vote", |table| table.envelopes().len() == 1);
    let note = table.envelopes()[0].clone();
    let now = note.sent_at.midpoint(note.arrives_at);
    let flying = Spread::new(&texts, &table.cluster, now, &layout, super::tables::FLOWING);
    let lying = Spread::new(&texts, &table.cluster, now, &layout, LYING);
    assert_eq!(flying.placed[0].at, lying.placed[0].at);
}

#[test]
fn notes_that_wait_for_a_sleeper_lie_before_its_door_one_behind_the_other() {
    let texts = Texts::english();
    let layout = layout(PROJECTOR, 3);
    let mut table = TestCluster::of(3);
    let leader = table.elect();
    let sleeper = table.members().without(leader).iter().next().expect("there are two others");
    table.apply(Command::Pause(sleeper));
    table.apply(request("a"));
    table.run(120_000);
    let waiting: Vec<usize> =
        (0..table.envelopes().len()).filter(|&nth| table.envelopes()[nth].to == sleeper).collect();
    assert!(waiting.len() >= 3);
    let spread =
        Spread::new(&texts, &table.cluster, table.cluster.now(), &layout, super::tables::FLOWING);
    let door = layout.places[sleeper.slot()].center;
    let away: Vec<f64> = waiting.iter().map(|&nth| distance(spread.placed[nth].at, door)).collect();
    assert!(away.is_sorted_by(|a, b| a < b), "the oldest first: {away:?}");
}

#[test]
fn a_held_note_lies_at_its_receiver_s_door_however_far_it_had_come() {
    let layout = layout(PROJECTOR, 2);
    let mut table = TestCluster::of(2);
    table.apply(Command::Timeout(s(1)));
    table.run(3_000);
    table.apply(Command::Hold);
    let lying = Spread::new(&Texts::english(), &table.cluster, table.cluster.now(), &layout, LYING);
    let [sender, receiver] =
        [0, 1].map(|slot| distance(lying.placed[0].at, layout.places[slot].center));
    assert!(receiver < sender);
}

#[test]
fn every_note_lies_on_its_line_however_many_there_are() {
    let (texts, layout) = (Texts::english(), layout(PROJECTOR, 5));
    wander(Settings::default(), true, 60, |cluster| {
        let rects = Spread::new(&texts, cluster, cluster.now(), &layout, LYING).rects;
        let routes = layout::routes(cluster, &layout, &widths(&texts, cluster), LYING);
        assert_eq!(routes.len(), rects.len());
        assert!(routes.iter().zip(&rects).all(|(route, rect)| carries(route, rect)));
    });
}

#[test]
fn no_note_lies_on_the_counts_of_the_rings() {
    let layout = layout(PROJECTOR, 4);
    let mut table = TestCluster::of(4);
    table.elect();
    table.apply(Command::Hold);
    table.apply(Command::ChangeMembers(test_support::servers(&[1, 2, 3])));
    table.apply(request("a"));
    assert!(!layout::rings(&table.cluster).is_empty());
    let lying = Spread::new(&Texts::english(), &table.cluster, table.cluster.now(), &layout, LYING);
    assert!(lying.rects.iter().all(|rect| !rect.overlaps(&layout::legend_spot(&layout))));
}
