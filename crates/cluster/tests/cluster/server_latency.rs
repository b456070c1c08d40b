//! Tests of a latency that applies to only one server.

use cluster::{Command, EventKind, MAX_LATENCY_US, NetworkEvent, Settings, SettingsError};
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{Micros, ServerId};
use test_support::cases::{cases, seeds};
use test_support::harness::TestCluster;
use test_support::schedule::schedules;
use test_support::{request, s};

const FAR: (Micros, Micros) = (80_000, 100_000);

fn with_latency(settings: Settings, server: ServerId, range: Option<(Micros, Micros)>) -> Settings {
    Settings { server_latencies: settings.server_latencies.with(server, range), ..settings }
}

/// Returns how long a write takes to commit after `choose` has picked a server to move far away.
fn commit_time(seed: u64, choose: fn(ServerId) -> ServerId) -> Micros {
    let servers = 3 + seed as usize % 5;
    let mut sim = TestCluster::with(Settings { servers, seed, ..Settings::default() });
    let leader = sim.elect();
    sim.run(100_000);
    sim.apply(Command::set(with_latency(*sim.cluster.settings(), choose(leader), Some(FAR))));
    let start = sim.cluster.now();
    sim.apply(request("x"));
    sim.until("the write is committed", |sim| sim.commit(leader.number()) == 1);
    sim.cluster.now() - start
}

#[test]
fn a_distant_follower_does_not_slow_a_commit_but_a_distant_leader_does() {
    for seed in seeds(0..100) {
        let with_far_follower = commit_time(seed, |leader| s(leader.number() % 3 + 1));
        assert!(with_far_follower <= 30_000, "seed {seed}: {with_far_follower}");
        let with_far_leader = commit_time(seed, |leader| leader);
        assert!(with_far_leader >= 2 * FAR.0, "seed {seed}: {with_far_leader}");
    }
}

#[test]
fn between_two_distant_servers_the_larger_draw_counts() {
    let settings = Settings { servers: 2, ..Settings::default() };
    let both =
        [s(1), s(2)].into_iter().fold(settings, |all, id| with_latency(all, id, Some((0, 9_000))));
    let latencies: Vec<Micros> = (TestCluster::with(both).run(60_000_000).iter())
        .filter_map(|event| match event {
            EventKind::Network(NetworkEvent::Sent(sent)) => Some(sent.arrives_at - sent.sent_at),
            _ => None,
        })
        .collect();
    // The larger of two uniform draws averages two thirds of the range, and a single one half of it.
    let average = latencies.iter().sum::<Micros>() / latencies.len() as Micros;
    assert!((5_700..6_300).contains(&average), "{average}");
}

#[test]
fn a_latency_is_validated_and_leaves_no_trace_when_it_is_off() {
    let with = |range| with_latency(Settings::default(), s(3), Some(range));
    assert_eq!(with((2, 1)).validate(), Err(SettingsError::LatencyReversed));
    for max in [MAX_LATENCY_US + 1, 1 << 32, Micros::MAX] {
        assert_eq!(with((0, max)).validate(), Err(SettingsError::LatencyRange));
    }
    assert_eq!(with_latency(with(FAR), s(3), None), Settings::default());
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn every_message_has_the_latency_of_its_servers_and_raft_stays_safe(
        mut schedule in schedules(50..200),
        own in vec(prop::option::of((0..150_000_u64, 0..50_000_u64)), 9),
    ) {
        let own: Vec<_> = own.iter().map(|range| range.map(|(min, spread)| (min, min + spread))).collect();
        for (slot, range) in own.iter().enumerate() {
            schedule.settings = with_latency(schedule.settings, s(slot + 1), *range);
        }
        let (mut cluster, mut events) = (schedule.cluster(), Vec::new());
        for action in &schedule.actions {
            action.apply(&mut cluster, &mut events, &mut |_, _| {});
        }
        for event in &events {
            let EventKind::Network(NetworkEvent::Sent(sent)) = &event.kind else { continue };
            let ranges = || [sent.from, sent.to].into_iter().filter_map(|id| own[id.slot()]);
            let bounds = ranges().map(|range| range.0).max().zip(ranges().map(|range| range.1).max());
            if let Some((min, max)) = bounds {
                prop_assert!((min..=max).contains(&(sent.arrives_at - sent.sent_at)), "{:?}", sent);
            }
        }
        prop_assert_eq!(cluster.violation(), None);
    }
}
