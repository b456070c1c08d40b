//! Tests where the messages rest while the clock is stopped.

use std::rc::Rc;

use cluster::{Command, Fate};
use diagnosis::arrival_order;
use layout::{Emphasis, Flight, Form, Point, Rect, Traffic};
use test_support::harness::TestCluster;
use test_support::{request, s};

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

/// Returns whether a message's arrow passes through an area that is scaled about its center.
fn passes_through(flight: &Flight, area: &Rect, scale: f64) -> bool {
    let scaled = Rect { width: area.width * scale, height: area.height * scale, ..*area };
    (0..=400).any(|nth| covers(&scaled, flight.lane.at(f64::from(nth) / 400.0)))
}

fn route(flight: &Flight) -> (raft::ServerId, raft::ServerId) {
    (flight.envelope.from, flight.envelope.to)
}

/// Returns whether another message on the same arrow may be a card.
fn shares_arrow(stage: &Stage, flight: &Flight) -> bool {
    let mut others = stage.flights().iter().filter(|other| other.envelope.id != flight.envelope.id);
    others.any(|other| other.may_be_card && other.lane == flight.lane)
}

#[test]
fn cards_rest_in_their_order_of_arrival_and_on_no_other_arrow() {
    let mut queues = 0;
    for_random_steps(true, |_, stage, cluster| {
        let mut cards = stage.drawn(stage.now);
        cards.retain(|(flight, _)| flight.form == Form::Card);
        cards.sort_by_key(|(flight, _)| (flight.waits, arrival_order(cluster, &flight.envelope)));
        for (nth, (card, area)) in cards.iter().enumerate() {
            for (later, _) in cards[nth + 1..].iter().filter(|(later, _)| later.lane == card.lane) {
                assert!(later.progress(stage.now) <= card.progress(stage.now), "{card:?}");
                queues += 1;
            }
            if !card.shows_route() && !passes_through(card, area, 0.6) {
                let mut others = stage.flights().iter().filter(|other| route(other) != route(card));
                assert!(!others.any(|other| passes_through(other, area, 0.99)), "{card:?}");
            }
        }
    });
    assert!(queues > 100, "{queues}");
}

#[test]
fn the_writes_that_a_lesson_asks_about_are_cards_in_the_order_of_sending() {
    for space in [PROJECTOR, LAPTOP, PRESENTED] {
        let (mut sim, mut stage) =
            (TestCluster::in_hold_mode(3), Stage { card: None, ..Stage::new(space, true) });
        sim.elect_manually(1);
        for value in ["a", "b", "c"] {
            sim.apply(request(value));
            let writes = sim.envelopes().iter().filter(|write| write.to == s(3));
            let mut traffic = Rc::new(stage.traffic);
            Traffic::emphasize(
                &mut traffic,
                &Emphasis::Only(writes.map(|write| write.id).collect()),
            );
            stage.traffic = Rc::unwrap_or_clone(traffic);
            stage.show(&sim.cluster);
            let writes = stage.flights().iter().filter(|write| write.envelope.to == s(3));
            assert!(writes.clone().all(|write| write.form == Form::Card), "{space:?}: {value}");
            assert!(writes.rev().is_sorted_by_key(|write| write.progress(stage.now)));
        }
    }
}

#[test]
fn a_pause_moves_only_the_cards_that_are_in_the_way() {
    let mut stayed = 0;
    for_random_steps(false, |_, flying, cluster| {
        // A partition and a cut link have labels that a card must avoid too.
        if cluster.steps() % 3 != 0 || !flying.cuts.is_empty() || !flying.layout.groups.is_empty() {
            return;
        }
        let mut paused = Stage { is_resting: true, ..flying.clone() };
        paused.show(cluster);
        let layout = &paused.layout;
        let is_crowded = layout.is_compact && !paused.forms().contains(&Form::Card);
        for (old, new) in paused.pairs(flying).filter(|(old, _)| old.form == Form::Card) {
            let area = old.pose(flying.now, None).expect("a card is visible").area;
            if new.area == Some(area) {
                stayed += 1;
                continue;
            }
            let margin = 2.2 * layout.em;
            let near = Rect { width: area.width + margin, height: area.height + margin, ..area };
            let others = paused.flights().iter().filter(|other| *other != new);
            let mut obstacles: Vec<Rect> =
                others.flat_map(|other| [other.area, other.tag]).flatten().collect();
            obstacles.extend(cluster.servers().iter().map(|server| layout.outline(server)));
            let is_near_signs = area.top_left().y < 4.0 * layout.small_font(1.0);
            let is_in_the_way = obstacles.iter().any(|obstacle| obstacle.overlaps(&near))
                || paused.flights().iter().any(|other| covers(&near, other.lane.end))
                || is_near_signs
                || !layout.space.contains(&near)
                || shares_arrow(&paused, new);
            assert!(is_in_the_way || is_crowded, "{old:?} → {new:?}");
        }
    });
    assert!(stayed > 100, "{stayed}");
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
        // A card that its arrow only touches has to name its route when another arrow comes near.
        // Exactly on the edge of the card's middle half, rounding decides.
        let next = &alone.flights()[0];
        let is_centered = next.area.is_some_and(|area| passes_through(next, &area, 0.499));
        assert!(!(is_card_on_arrow(next) && is_centered), "{:?}", stage.flights()[0]);
    });
}

#[test]
fn a_card_moves_only_for_an_important_message_or_to_stay_clear_of_another_arrow() {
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
                let crosses = |other: &Flight| {
                    route(other) != route(new) && passes_through(other, &area, 1.05)
                };
                let is_ambiguous =
                    !passes_through(new, &area, 0.5) && stage.flights().iter().any(crosses);
                assert!(
                    stage.flights().iter().any(needs_area)
                        || is_ambiguous
                        || shares_arrow(stage, new),
                    "{old:?} → {new:?}"
                );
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
        let partition_x = stage.layout.partition_lines()[0][0].x;
        let is_beyond =
            |at: Point| (at.x < partition_x) != (stage.layout.cards[0].center.x < partition_x);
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
