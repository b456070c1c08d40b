//! Tests that a cluster knows since when it has had no leader.

use cluster::{Cluster, Command, Settings};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::seeds;
use test_support::s;

#[test]
fn the_time_without_a_leader_starts_when_the_last_one_stops() {
    let mut vacancies = 0;
    for seed in seeds(0..100) {
        let mut settings = Settings { seed, ..Settings::default() };
        settings.raft.check_quorum = seed % 2 == 0;
        let mut cluster = Cluster::new(settings).expect("the settings are valid");
        let (mut random, mut expected) = (Pcg32::new(seed, 0), None);
        for _ in 0..1_500 {
            let server = s(random.next_u32() as usize % 5 + 1);
            let leader = cluster.leader().unwrap_or(server);
            let command = match random.next_u32() % 150 {
                0 => Command::Crash(leader),
                1 => Command::Pause(leader),
                2 => Command::Split(vec![[leader].into_iter().collect()]),
                3 => Command::Transfer(leader, server),
                4 => Command::FailWrite(leader),
                5 => Command::Timeout(server),
                6 | 7 => Command::Heal,
                8..=15 => Command::Restart(server),
                16..=23 => Command::Resume(server),
                _ => Command::Step,
            };
            let had_leader = cluster.leader().is_some();
            // A rejected command changes nothing, which is checked too.
            let _ = cluster.apply(&command, &mut Vec::new());
            if cluster.leader().is_some() {
                expected = None;
            } else if had_leader {
                expected = Some(cluster.now());
                vacancies += 1;
            }
            assert_eq!(cluster.leaderless_since(), expected, "seed {seed}: {command:?}");
        }
    }
    assert!(vacancies > 300, "{vacancies}");
}
