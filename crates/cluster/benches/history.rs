//! Measures how long it takes to seek within a recorded run, and how much memory the run's
//! keyframes (periodic clones of the cluster) use.
//!
//! Run it with `cargo xtask bench history`. Each run has 5 servers and a client that sends a
//! request every 20 ms. Every result is a `name: value` line: the median and 99th percentile wall
//! time of random seeks, the speedup of the median seek over a full replay, and the history's
//! memory per 1,000 events as counted by `allocation-counter`.

#[cfg(not(target_arch = "wasm32"))]
mod history {
    use std::hint::black_box;
    use std::time::Instant;

    use allocation_counter::measure;
    use cluster::history::{History, Run, TimedCommand};
    use cluster::{Cluster, Command, Settings};
    use raft::Value;

    /// The lengths of the runs, in events.
    const SIZES: [u64; 3] = [1_000, 10_000, 100_000];

    /// The interval between client requests.
    const REQUEST_EVERY_US: u64 = 20_000;

    /// The number of requests after which the client stops, because the length of a log is limited.
    const REQUESTS: usize = 5_000;

    /// The number of seeks per run.
    const SEEKS: usize = 2_000;

    pub fn run() {
        for events in SIZES {
            let run = with_requests(events);
            let mut history = History::new(Settings::default()).expect("the settings are valid");
            let bytes =
                measure(|| history.open(&run, None).expect("the run replays")).bytes_current;
            let mut seeks = seeks(&history);
            seeks.sort_by(f64::total_cmp);
            let (median, p99) = (seeks[SEEKS / 2], seeks[SEEKS * 99 / 100]);
            let replay_us = full_replay_us(&run);
            println!("{events} events, seek us, median: {median:.0}");
            println!("{events} events, seek us, 99th percentile: {p99:.0}");
            println!("{events} events, whole run us: {replay_us:.0}");
            println!("{events} events, whole run / median seek: {:.0}", replay_us / median);
            let per_thousand = bytes as f64 / events as f64;
            println!("{events} events, KB for 1,000 events: {per_thousand:.0}");
        }
    }

    /// Builds a run of this length with periodic client requests.
    fn with_requests(events: u64) -> Run {
        let settings = Settings::default();
        let mut cluster = Cluster::new(settings).expect("the settings are valid");
        let (mut actions, mut steps, mut request_at) = (Vec::new(), 0, 2_000_000);
        while steps < events {
            let next = cluster.next().map_or(u64::MAX, |(at, _)| at);
            let command = if next > request_at && actions.len() < REQUESTS {
                cluster.apply(&Command::Run(request_at), &mut Vec::new()).expect("nothing is due");
                request_at += REQUEST_EVERY_US;
                let command = Command::Request(None, Value::new("x").expect("the value is valid"));
                actions.push(TimedCommand {
                    after: steps,
                    at: cluster.now(),
                    command: command.clone(),
                });
                command
            } else {
                Command::Step
            };
            cluster.apply(&command, &mut Vec::new()).expect("the command is valid");
            steps += 1;
        }
        Run { settings, start: None, commands: actions, steps }
    }

    /// Returns the durations of random seeks, in microseconds.
    fn seeks(history: &History) -> Vec<f64> {
        let branch = history.branch();
        let mut position = 1;
        let mut seek = || {
            position = (position * 48_271) % 2_147_483_647;
            let start = Instant::now();
            black_box(branch.seek(position % branch.len()));
            start.elapsed().as_secs_f64() * 1e6
        };
        (0..SEEKS).map(|_| seek()).collect()
    }

    fn full_replay_us(run: &Run) -> f64 {
        let start = Instant::now();
        black_box(run.play(|_, _| ()).expect("the run replays"));
        start.elapsed().as_secs_f64() * 1e6
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    history::run();
}
