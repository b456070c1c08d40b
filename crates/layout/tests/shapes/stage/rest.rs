//! Tests where the messages rest while the clock is stopped.

use cluster::{Command, Fate};
use layout::{Flight, Form, Point, Rect};
use test_support::harness::TestCluster;
use test_support::s;

use super::fixtures::{LAPTOP, PHONE, PRESENTED, PROJECTOR, contains};
use super::viewer::{Stage, for_random_steps};

/// Asserts that the areas are on the stage, and overlap neither each other nor an obstacle.
fn assert_clear(stage: &Stage, areas: &[Rect], obstacles: &[Rect]) {
    for (nth, area) in areas.iter().enumerate() {
        // A tag touches its message, so allow for rounding.
        let area = Rect { width: area.width - 1e-6, height: area.height - 1e-6, ..*area };
        let covered = areas[..nth].iter().chain(obstacles).find(|it| it.overlaps(&area));
        assert_eq!(covered, None, "{area:?} in {:?}", stage.layout);
        assert!(stage.layout.space.contains(&area), "{area:?} in {:?}", stage.layout);
    }
}

/// Asserts that a blocked message is on its sender's side, and one that arrives on its receiver's.
fn assert_on_own_side(stage: &Stage, drawn: &[(&Flight, Rect)]) {
    for (flight, area) in drawn {
        let envelope = &flight.envelope;
        let server = if envelope.fate == Fate::Arrives { envelope.to } else { envelope.from };
        let mut groups = stage.layout.groups.iter().filter(|it| it.servers.contains(server));
        assert!(groups.all(|group| contains(&group.area, area)), "{flight:?}");
    }
}

fn covers(area: &Rect, center: Point) -> bool {
    contains(area, &Rect { center, width: 0.0, height: 0.0 })
}

#[test]
fn a_card_rests_on_its_arrow_and_nothing_covers_a_server_or_a_message() {
    for_random_steps(true, |_, stage, cluster| {
        let drawn = stage.drawn(stage.now);
        let servers: Vec<Rect> =
            cluster.servers().iter().map(|server| stage.layout.outline(server)).collect();
        let tags = stage.flights().iter().filter_map(|flight| flight.tag);
        let areas: Vec<Rect> = drawn.iter().map(|(_, area)| *area).chain(tags).collect();
        assert_clear(stage, &areas, &servers);
        assert_on_own_side(stage, &drawn);
        for (flight, area) in drawn {
            assert!(!covers(&area, flight.lane.end), "{flight:?}");
            if flight.shows_route() {
                assert!(flight.is_highlighted && flight.tag.is_some(), "{flight:?}");
            } else if flight.form == Form::Card {
                let near = Rect { width: area.width + 4.0, height: area.height + 4.0, ..area };
                let mut points = (0..=400).map(|nth| flight.lane.at(f64::from(nth) / 400.0));
                assert!(points.any(|point| covers(&near, point)), "{flight:?}");
            }
        }
    });
}

#[test]
fn no_other_message_takes_the_next_card_off_its_arrow() {
    let is_card_on_arrow = |flight: &Flight| flight.form == Form::Card && !flight.shows_route();
    for_random_steps(true, |_, stage, cluster| {
        let [Some(_), None] = stage.highlighted else { return };
        if is_card_on_arrow(&stage.flights()[0]) {
            return;
        }
        let (mut alone, mut cluster) = (stage.clone(), cluster.clone());
        for other in &stage.flights()[1..] {
            cluster
                .apply(&Command::Drop(other.envelope.id), &mut Vec::new())
                .expect("it is in flight");
        }
        alone.show(&cluster);
        assert!(!is_card_on_arrow(&alone.flights()[0]), "{:?}", stage.flights()[0]);
    });
}

#[test]
fn a_card_moves_only_for_a_message_that_is_at_least_as_important() {
    let (mut stayed, mut moved) = (0, 0);
    for_random_steps(true, |earlier, stage, _| {
        if (&earlier.layout, &earlier.cuts) != (&stage.layout, &stage.cuts) {
            return;
        }
        let em = stage.layout.em;
        for (old, new) in stage.pairs(earlier) {
            let is_plain_card =
                |flight: &Flight| flight.form == Form::Card && !flight.is_highlighted;
            let Some(area) = old.area else { continue };
            if !is_plain_card(old) || !is_plain_card(new) || old.lane != new.lane {
                continue;
            }
            let near =
                Rect { width: area.width + 2.2 * em, height: area.height + 2.2 * em, ..area };
            let needs_area = |other: &Flight| {
                let mut areas = other.area.iter().chain(&other.tag);
                other != new
                    && (other.is_highlighted || other.weight >= new.weight)
                    && (covers(&near, other.lane.end) || areas.any(|taken| taken.overlaps(&near)))
            };
            if new.area == old.area {
                stayed += 1;
            } else {
                assert!(stage.flights().iter().any(needs_area), "{old:?} → {new:?}");
                moved += 1;
            }
        }
    });
    assert!(moved * 10 < stayed, "{moved} moved, {stayed} stayed");
}

#[test]
fn the_next_message_of_a_split_vote_is_a_tagged_card() {
    for (space, servers) in
        [(PROJECTOR, 5), (PROJECTOR, 9), (LAPTOP, 5), (PRESENTED, 5), (PHONE, 3), (PHONE, 5)]
    {
        let mut sim = TestCluster::in_hold_mode(servers);
        sim.apply(Command::SplitVote);
        for (nth, next) in sim.cluster.network().envelopes().iter().enumerate() {
            let highlighted = [Some(next.id), None];
            let mut stage = Stage { highlighted, ..Stage::new(space, true) };
            stage.show(&sim.cluster);
            let flight = &stage.flights()[nth];
            assert!(flight.form == Form::Card && flight.tag.is_some(), "{space:?}: {flight:?}");
        }
    }
}

#[test]
fn a_short_link_does_not_take_the_cards_from_the_rest_of_a_broadcast() {
    let mut sim = TestCluster::new(9);
    sim.apply(Command::Timeout(s(1)));
    for is_resting in [false, true] {
        let mut stage = Stage::new(LAPTOP, is_resting);
        stage.show(&sim.cluster);
        let cards = stage.forms().into_iter().filter(|it| *it == Form::Card).count();
        assert!((3..8).contains(&cards), "{:?}", stage.forms());
    }
}

#[test]
fn a_message_that_a_partition_spares_is_drawn_beyond_it() {
    for is_resting in [false, true] {
        let (mut sim, mut stage) = (TestCluster::new(5), Stage::new(LAPTOP, is_resting));
        sim.apply(Command::Timeout(s(1)));
        stage.show(&sim.cluster);
        let halfway = sim.envelopes().iter().map(|it| it.halfway_at()).min();
        sim.run(halfway.expect("messages are in flight") + 1 - sim.cluster.now());
        sim.partition(&[1]);
        stage.show(&sim.cluster);
        let wall = stage.layout.partition_lines()[0][0].x;
        let is_beyond = |at: Point| (at.x < wall) != (stage.layout.cards[0].center.x < wall);
        let arrives: Vec<bool> = stage.flights().iter().map(|it| !it.is_blocked()).collect();
        assert!(arrives.contains(&true) && arrives.contains(&false));
        assert_eq!(stage.centers().into_iter().map(is_beyond).collect::<Vec<_>>(), arrives);
    }
}

#[test]
fn a_phone_has_room_for_the_deciding_messages_of_a_split_vote() {
    for servers in 3..=9 {
        let (mut sim, mut stage) = (TestCluster::in_hold_mode(servers), Stage::new(PHONE, true));
        sim.apply(Command::SplitVote);
        stage.show(&sim.cluster);
        // Up to five servers leave room for the other messages too.
        let mut needed = stage
            .flights()
            .iter()
            .filter(|flight| servers <= 5 || flight.weight == layout::Weight::Decisive);
        assert!(!needed.any(Flight::is_hidden), "{servers} servers");
    }
}
