//! Measures simulator throughput: simulated seconds and delivered messages per second of CPU time.
//!
//! `cargo bench --bench core` runs it natively. `cargo xtask bench` also runs it as WebAssembly
//! under Node.js and compares the two. Every result is a `name: value` line and is the median of
//! several runs.
//!
//! The cluster has the settings that other implementations used for their published figures: 5
//! servers, 10–15 ms latency, a 50 ms heartbeat and a 100–200 ms election timeout. All events are
//! generated and scanned for deliveries. The native run also measures TiKV's raft-rs on the same
//! workloads.

use test_support::host;
#[cfg(not(target_arch = "wasm32"))]
mod peer;

use cluster::{ClientEvent, Cluster, Command, Event, EventKind, NetworkEvent, Settings};
use raft::{Config, Value};

/// The number of runs. The median is reported.
const RUNS: usize = 25;

/// The minimum duration of one run, in seconds of CPU time.
const RUN_S: f64 = 0.1;

/// The number of requests sent to one cluster. It is small because the simulator limits the log
/// length, and because interactive runs are short too.
const REQUESTS_PER_CLUSTER: usize = 2_000;

/// The amount of work done in part of a benchmark.
#[derive(Clone, Copy, Default)]
struct WorkDone {
    simulated_s: f64,
    messages: f64,
    commits: f64,
}

/// A workload that takes a fraction of a second.
type Workload = fn() -> WorkDone;

/// An implementation's name and its function for each of the three workloads.
type Implementation = (&'static str, [Workload; 3]);

const OURS: [Implementation; 2] = [
    ("checked", [|| idle(true), || load(true), || commits(true)]),
    ("unchecked", [|| idle(false), || load(false), || commits(false)]),
];

#[cfg(not(target_arch = "wasm32"))]
const PEERS: [Implementation; 1] = [("TiKV raft", [peer::idle, peer::load, peer::commits])];
#[cfg(target_arch = "wasm32")]
const PEERS: [Implementation; 0] = [];

/// A workload's name, and the unit and accessor of its main metric.
type WorkloadInfo = (&'static str, &'static str, fn(&WorkDone) -> f64);

const WORKLOADS: [WorkloadInfo; 3] = [
    ("idle", "simulated s/s", |done| done.simulated_s),
    ("20 requests/s", "simulated s/s", |done| done.simulated_s),
    ("one request at a time", "commits/s", |done| done.commits),
];

fn main() {
    // Ignore the arguments that Cargo passes, such as `--bench`.
    let implementations = || OURS.iter().chain(&PEERS);
    for (nth, (kind, unit, metric)) in WORKLOADS.into_iter().enumerate() {
        // Interleave the implementations, because a shared machine's speed varies from second to
        // second.
        let round = || implementations().map(|(_, works)| rates(works[nth])).collect::<Vec<_>>();
        let rounds: Vec<Vec<WorkDone>> = (0..RUNS).map(|_| round()).collect();
        for (implementation, (name, _)) in implementations().enumerate() {
            let done = median_rates(&rounds, implementation);
            host::print_line(&format!("{name} {kind} {unit}: {:.0}", metric(&done)));
            host::print_line(&format!("{name} {kind} messages/s: {:.0}", done.messages));
        }
    }
}

/// Returns an implementation's median work per second of CPU time.
fn median_rates(rounds: &[Vec<WorkDone>], implementation: usize) -> WorkDone {
    let median = |metric: fn(&WorkDone) -> f64| {
        let mut samples: Vec<f64> =
            rounds.iter().map(|round| metric(&round[implementation])).collect();
        samples.sort_by(f64::total_cmp);
        samples[RUNS / 2]
    };
    WorkDone {
        simulated_s: median(|done| done.simulated_s),
        messages: median(|done| done.messages),
        commits: median(|done| done.commits),
    }
}

fn rates(work: Workload) -> WorkDone {
    let start = host::cpu_seconds();
    let mut sum = WorkDone::default();
    loop {
        let done = work();
        sum.simulated_s += done.simulated_s;
        sum.messages += done.messages;
        sum.commits += done.commits;
        let spent = host::cpu_seconds() - start;
        if spent >= RUN_S {
            return WorkDone {
                simulated_s: sum.simulated_s / spent,
                messages: sum.messages / spent,
                commits: sum.commits / spent,
            };
        }
    }
}

/// Runs a leader that only sends heartbeats.
fn idle(checks: bool) -> WorkDone {
    let mut bench = Bench::new(checks);
    for _ in 0..10_000 {
        bench.run(50_000);
    }
    bench.done()
}

/// Submits 20 requests per second.
fn load(checks: bool) -> WorkDone {
    let mut bench = Bench::new(checks);
    for _ in 0..REQUESTS_PER_CLUSTER {
        bench.request();
        bench.run(50_000);
    }
    bench.done()
}

/// Submits requests one at a time, delivering all messages after each.
fn commits(checks: bool) -> WorkDone {
    let mut bench = Bench::new(checks);
    bench.apply(&Command::Hold);
    for _ in 0..REQUESTS_PER_CLUSTER {
        bench.request();
        while !bench.cluster.network().envelopes().is_empty() {
            bench.apply(&Command::Step);
        }
        bench.count();
    }
    bench.done()
}

/// A cluster being measured.
struct Bench {
    cluster: Cluster,
    events: Vec<Event>,
    value: Value,
    done: WorkDone,
}

impl Bench {
    /// Creates a cluster that has elected a leader.
    fn new(checks: bool) -> Self {
        let raft = Config {
            election_timeout_min_us: 100_000,
            election_timeout_max_us: 200_000,
            ..Config::default()
        };
        let cluster = Cluster::new(Settings { raft, ..Settings::default() });
        let cluster = cluster.expect("the settings are valid");
        let cluster = if checks { cluster } else { cluster.without_checks() };
        let value = Value::new("x").expect("the value is valid");
        let mut bench = Self { cluster, events: Vec::new(), value, done: WorkDone::default() };
        bench.run(2_000_000);
        assert!(bench.cluster.leader().is_some());
        bench.done = WorkDone::default();
        bench
    }

    fn apply(&mut self, command: &Command) {
        self.cluster.apply(command, &mut self.events).expect("the command is valid");
    }

    fn run(&mut self, span_us: u64) {
        self.apply(&Command::Run(self.cluster.now() + span_us));
        self.done.simulated_s += span_us as f64 / 1e6;
        self.count();
    }

    fn request(&mut self) {
        self.apply(&Command::Request(None, self.value));
    }

    /// Counts and discards the buffered events.
    fn count(&mut self) {
        for event in self.events.drain(..) {
            match event.kind {
                EventKind::Network(NetworkEvent::Delivered(_)) => self.done.messages += 1.0,
                EventKind::Client(ClientEvent::Answered(..)) => self.done.commits += 1.0,
                _ => {}
            }
        }
    }

    fn done(self) -> WorkDone {
        assert!(self.cluster.violation().is_none());
        self.done
    }
}
