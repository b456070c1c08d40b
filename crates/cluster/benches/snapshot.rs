//! Measures the cost of cloning a cluster, which is how a run is rewound.
//!
//! Run it with `cargo bench --bench snapshot` or `cargo xtask bench snapshot`. The cluster has 5
//! servers, and each result's name gives the number of log entries. Every result is a `name: value`
//! line.
//!
//! The time is the median CPU time, in microseconds, to make a clone and drop an older one. The
//! bytes are those requested from the allocator, as counted by `allocation-counter` (a reallocation
//! counts in full). Clones are copy-on-write, so the benchmark also counts the bytes that the next
//! client request allocates, with and without a live clone.
//!
//! A history keeps a clone as a keyframe every `STEPS_PER_KEYFRAME` steps. The benchmark reports
//! how much memory these keyframes use per 1,000 steps.

#[cfg(not(target_arch = "wasm32"))]
mod snapshot {
    use std::hint::black_box;

    use allocation_counter::measure;
    use cluster::{Cluster, Command, MAX_LOG_ENTRIES, Settings};
    use raft::Value;

    use test_support::host;

    /// The number of timing runs, of which the median is reported.
    const RUNS: usize = 5;

    /// The minimum duration of one run, in seconds of CPU time.
    const RUN_S: f64 = 0.4;

    /// The number of live clones. Each new one replaces the oldest.
    const LIVE_CLONES: usize = 500;

    /// The log lengths to measure: a typical short log, and the longest log that still has room for
    /// the two measured requests.
    const ENTRIES: [usize; 2] = [1_000, MAX_LOG_ENTRIES - 2];

    /// The number of steps between a history's keyframes.
    const STEPS_PER_KEYFRAME: u64 = 256;

    /// The length of the run whose keyframes are measured.
    const STEPS: u64 = 100_000;

    /// The interval between client requests in that run.
    const REQUEST_EVERY_US: u64 = 20_000;

    pub fn run() {
        for (name, checks) in [("checked", true), ("unchecked", false)] {
            for entries in ENTRIES {
                report_clone(&format!("{name}, {entries} entries,"), entries, checks);
            }
            report_keyframes(name, checks);
        }
    }

    fn report_clone(name: &str, entries: usize, checks: bool) {
        let cluster = cluster(entries, checks);
        let bytes = measure(|| drop(black_box(cluster.clone()))).bytes_total;
        host::print_line(&format!("{name} clone us: {:.2}", median_us(&cluster)));
        host::print_line(&format!("{name} clone bytes: {bytes}"));
        host::print_line(&format!(
            "{name} request bytes: {}",
            request_bytes(cluster.clone(), false)
        ));
        host::print_line(&format!(
            "{name} request bytes after a clone: {}",
            request_bytes(cluster, true)
        ));
    }

    fn report_keyframes(name: &str, checks: bool) {
        let mut cluster = with_leader(checks);
        let (start, mut keyframes) = (cluster.steps(), Vec::new());
        let bytes = measure(|| keyframes = keep_keyframes(&mut cluster)).bytes_current as f64;
        let steps = (cluster.steps() - start) as f64;
        let (per_step, per_keyframe) = (bytes / steps, bytes / keyframes.len() as f64);
        host::print_line(&format!(
            "{name} keyframes, bytes for 1,000 steps: {:.0}",
            per_step * 1e3
        ));
        host::print_line(&format!("{name} keyframes, bytes each: {per_keyframe:.0}"));
    }

    /// Returns the keyframes of a run with periodic client requests.
    fn keep_keyframes(cluster: &mut Cluster) -> Vec<Cluster> {
        let (start, mut keyframes) = (cluster.steps(), Vec::new());
        while cluster.steps() < start + STEPS {
            submit(cluster);
            advance(cluster, REQUEST_EVERY_US);
            if cluster.steps() >= start + keyframes.len() as u64 * STEPS_PER_KEYFRAME {
                keyframes.push(cluster.clone());
            }
        }
        keyframes
    }

    /// Returns a cluster in which every server has committed this many entries.
    fn cluster(entries: usize, checks: bool) -> Cluster {
        let mut cluster = with_leader(checks);
        for _ in 0..entries {
            request(&mut cluster);
        }
        advance(&mut cluster, 1_000_000);
        for server in cluster.nodes().iter().filter_map(|node| node.server()) {
            assert_eq!(server.volatile().commit_index, entries as u64);
        }
        cluster
    }

    fn with_leader(checks: bool) -> Cluster {
        let cluster = Cluster::new(Settings::default()).expect("the settings are valid");
        let mut cluster = if checks { cluster } else { cluster.without_checks() };
        advance(&mut cluster, 2_000_000);
        assert!(cluster.leader().is_some());
        cluster
    }

    /// Submits a request and lets it replicate to every server.
    fn request(cluster: &mut Cluster) {
        submit(cluster);
        advance(cluster, 100_000);
    }

    fn submit(cluster: &mut Cluster) {
        let value = Value::new("x").expect("the value is valid");
        let request = Command::Request(None, value);
        cluster.apply(&request, &mut Vec::new()).expect("there is a leader");
    }

    fn advance(cluster: &mut Cluster, span_us: u64) {
        let until = cluster.now() + span_us;
        cluster.apply(&Command::Run(until), &mut Vec::new()).expect("the clock can run");
    }

    /// Returns the median time, in microseconds, for a clone that replaces another.
    fn median_us(cluster: &Cluster) -> f64 {
        let mut runs: Vec<f64> = (0..=RUNS).map(|_| us_per_clone(cluster)).skip(1).collect();
        runs.sort_by(f64::total_cmp);
        runs[RUNS / 2]
    }

    fn us_per_clone(cluster: &Cluster) -> f64 {
        let mut clones = vec![cluster.clone(); LIVE_CLONES];
        let start = host::cpu_seconds();
        for rounds in 1_u32.. {
            clones.iter_mut().for_each(|old| *old = black_box(cluster).clone());
            let spent = host::cpu_seconds() - start;
            if spent >= RUN_S {
                return spent * 1e6 / f64::from(rounds) / LIVE_CLONES as f64;
            }
        }
        unreachable!("the loop returns")
    }

    /// Returns the bytes allocated to replicate one request, with or without a live clone.
    fn request_bytes(mut cluster: Cluster, after_clone: bool) -> u64 {
        // The cluster initially shares its logs with the caller's clones. One request unshares
        // them.
        request(&mut cluster);
        let live_clone = after_clone.then(|| cluster.clone());
        let bytes = measure(|| request(&mut cluster)).bytes_total;
        drop(black_box(live_clone));
        bytes
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    snapshot::run();
}

/// Does nothing, because allocations can only be counted natively.
#[cfg(target_arch = "wasm32")]
fn main() {}
