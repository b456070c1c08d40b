//! Tests what the audience can conclude from the election timers.

use cluster::{Cluster, Command, EventKind, ServerEvent, Settings};
use diagnosis::SplitVote;
use layout::{TimerDetail, TimerLabel, TimerView, time_left_text};
use proptest::prelude::*;
use raft::{Micros, ServerId, ServerSet, Timer};
use test_support::cases::{cases, seeds};
use test_support::harness::TestCluster;
use test_support::request;
use test_support::schedule::all_features;
use text::Texts;

fn timers(cluster: &Cluster, detail: TimerDetail) -> Vec<(ServerId, TimerView)> {
    let all = cluster.nodes().iter().zip(TimerView::all(cluster, detail));
    all.filter(|(node, _)| node.is_up())
        .filter_map(|(node, timer)| Some((node.id(), timer?)))
        .collect()
}

fn labeled(cluster: &Cluster, labels: &[TimerLabel]) -> ServerSet {
    let all = timers(cluster, TimerDetail::Countdowns(cluster.servers())).into_iter();
    all.filter(|(_, timer)| labels.contains(&timer.label)).map(|(id, _)| id).collect()
}

fn marked(cluster: &Cluster) -> ServerSet {
    labeled(cluster, &[TimerLabel::Next])
}

fn counting(cluster: &Cluster) -> ServerSet {
    labeled(cluster, &[TimerLabel::TimeLeft, TimerLabel::Next])
}

/// Runs a copy of the cluster until a server times out.
fn first_timeout(cluster: &Cluster) -> ServerId {
    let mut copy = cluster.clone();
    loop {
        let mut events = Vec::new();
        copy.apply(&Command::Step, &mut events).expect("a timer is running");
        for event in events {
            if let EventKind::Server(ServerEvent::TimedOut(id, Timer::Election)) = event.kind {
                return id;
            }
        }
    }
}

fn with_leader(seed: u64) -> TestCluster {
    let mut sim = TestCluster::with(Settings { seed, ..Settings::default() });
    sim.elect();
    sim.run(100_000 + seed % 50 * 1_000);
    sim
}

fn check_rings_and_mark(cluster: &Cluster) {
    let now = cluster.now();
    let left = |id: ServerId| -> Micros {
        let timer = cluster.node(id).and_then(|node| node.up()?.role().election_timer());
        timer.expect("the server has a timer").ends_at.saturating_sub(now)
    };
    let rings = timers(cluster, TimerDetail::Rings);
    for (one, ring) in &rings {
        assert_eq!(ring.label, TimerLabel::Quiet);
        for (other, other_ring) in &rings {
            let order = ring.fraction(now).total_cmp(&other_ring.fraction(now));
            assert_eq!(order, left(*one).cmp(&left(*other)), "{rings:?}");
        }
    }
    let marked = marked(cluster);
    if let Some(next) = marked.iter().next() {
        assert!(counting(cluster).iter().all(|id| left(id) >= left(next)));
        assert_eq!(left(first_timeout(cluster)), left(next), "{marked:?}");
    }
}

proptest! {
    #![proptest_config(cases(24))]

    #[test]
    fn a_shorter_ring_has_less_time_and_a_marked_timer_expires_first(schedule in all_features(10..40)) {
        let mut cluster = schedule.cluster();
        for action in &schedule.actions {
            action.apply(&mut cluster, &mut Vec::new(), &mut |_, _| {});
            check_rings_and_mark(&cluster);
        }
    }
}

#[test]
fn a_healthy_leader_keeps_the_timers_quiet_and_unequal() {
    for seed in seeds(1..=10) {
        let mut sim = with_leader(seed);
        for step in 0..100 {
            sim.apply(if step % 30 == 0 { request("x") } else { Command::Step });
            assert_eq!(counting(&sim.cluster), ServerSet::default(), "seed {seed}");
        }
        let rings = timers(&sim.cluster, TimerDetail::Rings);
        let length = |(_, ring): &(ServerId, TimerView)| ring.fraction(sim.cluster.now());
        assert!(rings.iter().any(|ring| length(ring) != length(&rings[0])), "seed {seed}");
    }
}

#[test]
fn under_a_leader_only_a_highlighted_timer_shows_its_time_left() {
    for seed in seeds(1..=10) {
        let sim = with_leader(seed);
        for follower in sim.cluster.servers().without(sim.leader()).iter() {
            let servers = ServerSet::default().with(follower);
            let detail = TimerDetail::Highlighted { servers, marks_next: true };
            for (id, timer) in timers(&sim.cluster, detail) {
                let expected =
                    if id == follower { TimerLabel::TimeLeft } else { TimerLabel::Quiet };
                assert_eq!(timer.label, expected, "seed {seed}");
            }
        }
    }
}

#[test]
fn after_a_crash_and_after_a_split_vote_the_next_server_to_time_out_is_marked() {
    for seed in seeds(1..=30) {
        let (mut crashed, mut split) = (with_leader(seed), with_leader(seed));
        crashed.apply(Command::Crash(crashed.leader()));
        // The last heartbeats arrive.
        crashed.run(crashed.cluster.settings().latency_max_us);
        split.apply(Command::SplitVote);
        while SplitVote::of(&split.cluster).is_none() {
            assert_eq!(marked(&split.cluster), ServerSet::default(), "seed {seed}");
            split.apply(Command::Step);
        }
        for (cluster, followers) in [(&crashed.cluster, 4), (&split.cluster, 5)] {
            assert_eq!(counting(cluster).len(), followers, "seed {seed}");
            assert!(marked(cluster).contains(first_timeout(cluster)), "seed {seed}");
        }
    }
}

#[test]
fn private_rings_look_alike_when_the_timers_start() {
    let cluster = TestCluster::new(5).cluster;
    let rings = timers(&cluster, TimerDetail::Private);
    let faces: Vec<_> = rings.iter().map(|(_, ring)| (ring.fraction(0), ring.label)).collect();
    assert_eq!(faces, [(1.0, TimerLabel::Quiet); 5]);
}

#[test]
fn the_time_left_has_at_most_three_digits() {
    let shown = [0, 999, 1_000, 1_001, 60_000].map(|ms| time_left_text(&Texts::english(), ms));
    assert_eq!(shown, ["0 ms", "999 ms", "1.0 s", "1.1 s", "60.0 s"]);
}
