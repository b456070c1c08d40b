//! A script injects a fault on every tick that calls for one, however its lines divide the time.

use proptest::prelude::*;
use script::{Runner, parse};
use test_support::cases::cases;
use test_support::faults::run_tick_by_tick;

fn play(runner: &mut Runner, script: &str) {
    for line in &parse(script).expect("the script is valid").lines {
        runner.run_line(line, &mut Vec::new()).expect("the line succeeds");
    }
}

proptest! {
    #![proptest_config(cases(60))]

    /// At 100%, each tick of the first three seconds has a fault or a repair, however late they begin.
    #[test]
    fn faults_begin_with_three_seconds_of_faults(seed in 0..1_000_000_u64, start_ms in 0..12_000_u64) {
        let mut runner = Runner::new();
        play(&mut runner, &format!("seed {seed}\nrun {start_ms}ms\nfaults 100%"));
        let mut events = Vec::new();
        let run = parse("run 2900ms").expect("the script is valid");
        runner.run_line(&run.lines[0], &mut events).expect("the line succeeds");
        events.retain(|event| matches!(event.kind, cluster::EventKind::Operator(_)));
        prop_assert_eq!(events.len(), 29);
    }

    #[test]
    fn no_tick_is_skipped_or_repeated(
        (seed, servers, percent) in (0..1_000_000_u64, 1..=5_usize, 1..=100_u8),
        // After the first of these, every heartbeat falls on a tick or halfway between two.
        start in prop::sample::select(&["timeout S1\nsettle", "until leader", "run 1s"]),
        lines in prop::collection::vec((1..30_u64, any::<bool>()), 1..12),
    ) {
        let mut runner = Runner::new();
        play(&mut runner, &format!("cluster {servers}\nseed {seed}\n{start}\nfaults {percent}%"));
        let start = runner.cluster().clone();
        for (span, is_until) in lines {
            let (span_us, now) = (span * 50_000, runner.cluster().now());
            let line = match is_until {
                true => format!("until time >= {}us", now + span_us),
                false => format!("run {span_us}us"),
            };
            play(&mut runner, &line);
        }
        play(&mut runner, "run 1us");
        let expected = run_tick_by_tick(start, percent, runner.cluster().now());
        prop_assert!(*runner.cluster() == expected);
    }
}
