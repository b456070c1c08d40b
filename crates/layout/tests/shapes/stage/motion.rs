//! Tests that a message can be followed from its sender to its receiver.

use cluster::{Command, Fate, Loss};
use layout::{Delivery, Flight, Point, Pose, Rect};
use raft::Micros;
use test_support::harness::TestCluster;
use test_support::s;

use super::fixtures::{LAPTOP, distance};
use super::viewer::{Stage, for_random_steps};

fn pose(flight: &Flight, now: Micros, progress: Option<f64>) -> Pose {
    let delivery = progress.map(|progress| Delivery { progress, is_lost: false });
    flight.pose(now, delivery).expect("the message is visible")
}

/// Asserts that three poses have one size, and that the second is halfway between the others.
fn assert_even([first, second, third]: [Pose; 3]) {
    let (from, to) = (first.area.center, third.area.center);
    let halfway = Point { x: from.x.midpoint(to.x), y: from.y.midpoint(to.y) };
    assert!(distance(second.area.center, halfway) < 1e-6, "{first:?}, {second:?}, {third:?}");
    assert!([second, third].iter().all(|pose| Rect { center: from, ..pose.area } == first.area));
}

#[test]
fn a_message_follows_its_arrow_at_one_size_and_an_even_pace_to_its_receiver() {
    for_random_steps(false, |_, stage, _| {
        for (flight, area) in stage.drawn(stage.now) {
            let (envelope, now) = (&flight.envelope, stage.now);
            assert!(
                distance(area.center, flight.lane.at(flight.progress(now))) < 1e-3,
                "{flight:?}"
            );
            let half = envelope.ends_at().saturating_sub(now) / 2;
            assert_even([0, 1, 2].map(|nth| pose(flight, now + nth * half, None)));
            if envelope.fate == Fate::Arrives {
                let last = pose(flight, envelope.arrives_at.max(now + 1), None).area;
                let receiver = stage.layout.outline(envelope.to);
                let near = Rect { width: last.width + 1.0, height: last.height + 1.0, ..last };
                assert!(near.overlaps(&receiver), "{flight:?}");
            }
        }
    });
}

#[test]
fn no_event_makes_a_flying_message_jump_grow_or_disappear() {
    for_random_steps(false, |earlier, stage, _| {
        for (old, new) in stage.pairs(earlier).filter(|(old, new)| !old.is_hidden() && !new.waits) {
            let [from, to] = [old, new].map(|flight| pose(flight, stage.now, None).area.center);
            assert!(old.lane != new.lane || distance(from, to) < 1e-6, "{old:?} → {new:?}");
            assert!(new.form == old.form || (new.form < old.form && !new.may_be_card), "{new:?}");
        }
    });
}

#[test]
fn the_more_important_message_is_on_top() {
    for_random_steps(false, |_, stage, _| {
        let mut drawn = stage.drawn(stage.now);
        drawn.sort_by_key(|(flight, _)| pose(flight, stage.now, None).layer);
        assert!(drawn.is_sorted_by_key(|(flight, _)| (flight.weight, flight.form)));
    });
}

#[test]
fn the_message_that_a_step_delivers_is_on_top_all_the_way() {
    for_random_steps(true, |_, stage, _| {
        let drawn = stage.drawn(stage.now);
        let is_next = |flight: &Flight| Some(flight.envelope.id) == stage.highlighted[0];
        let Some((next, area)) = drawn.iter().find(|(flight, _)| is_next(flight)) else { return };
        let poses = [0.0, 0.5, 1.0].map(|progress| pose(next, stage.now, Some(progress)));
        assert_even(poses);
        assert_eq!(poses[0].area, *area);
        assert!(distance(poses[2].area.center, next.lane.end) < 1e-6);
        for (other, _) in drawn.iter().filter(|(other, _)| !is_next(other)) {
            // The step may pass over the routine messages, which then move too.
            assert!(pose(other, stage.now, other.recedes().then_some(0.5)).layer < poses[1].layer);
        }
    });
}

#[test]
fn a_step_moves_a_randomly_lost_message_to_the_mark_of_its_loss() {
    for_random_steps(true, |_, stage, cluster| {
        for (flight, _) in stage.drawn(stage.now) {
            let path = match flight.envelope.fate {
                Fate::LostAtRandom => {
                    stage.layout.lost_path(&flight.envelope, cluster, Loss::Random, 0.0)
                }
                Fate::Arrives | Fate::LostToPartition => flight.lane,
            };
            let is_lost = flight.envelope.fate == Fate::LostAtRandom;
            let last = flight.pose(stage.now, Some(Delivery { progress: 1.0, is_lost }));
            assert!(
                last.is_some_and(|pose| distance(pose.area.center, path.end) < 1e-6),
                "{flight:?}"
            );
        }
    });
}

#[test]
fn a_resting_message_resumes_from_the_same_position() {
    let (mut sim, mut stage) = (TestCluster::new(5), Stage::new(LAPTOP, true));
    sim.apply(Command::Timeout(s(1)));
    sim.run(2_000);
    stage.show(&sim.cluster);
    let resting = stage.clone();
    stage.is_resting = false;
    stage.show(&sim.cluster);
    assert_eq!((stage.forms(), stage.flights().len()), (resting.forms(), 4));
    for (new, (from, to)) in
        stage.flights().iter().zip(resting.centers().into_iter().zip(stage.centers()))
    {
        assert!(distance(from, to) < 1e-6);
        assert!(
            pose(new, new.envelope.arrives_at, None)
                .area
                .overlaps(&stage.layout.outline(new.envelope.to))
        );
    }
}

#[test]
fn a_message_to_a_paused_server_stops_short_of_it() {
    let (mut sim, mut stage) = (TestCluster::new(3), Stage::new(LAPTOP, false));
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Pause(s(2)));
    stage.show(&sim.cluster);
    let flight = &stage.flights()[0];
    let area = pose(flight, stage.now + 1_000_000, None).area;
    let inner = Rect { width: area.width - 1.0, height: area.height - 1.0, ..area };
    assert!(flight.waits && !inner.overlaps(&stage.layout.cards[1]), "{area:?}");
}
