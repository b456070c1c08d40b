//! Tests of the simulator: the network, faults, clients, the clock, forced split votes, the safety
//! checker and rejected commands, followed by the randomized and liveness tests.

mod cluster {
    mod clients;
    mod clock;
    mod corrections;
    mod faults;
    mod history;
    mod leaderless;
    mod limits;
    mod linearizability;
    mod network;
    mod random_faults;
    mod reachable;
    mod rejections;
    mod routine;
    mod safety;
    mod server_latency;
    mod sort;
    mod split_vote;
    mod starting_state;
}

/// Randomized tests. A *schedule* is a generated sequence of actions that runs thousands of events
/// with every kind of fault. It is checked by an auditor that is independent of the servers and the
/// built-in safety checker.
///
/// The schedules are the same in every run. Set `PROPTEST_RNG_SEED` for different ones and
/// `PROPTEST_CASES` for more.
#[path = "random"] // Without the path, rustfmt looks for these modules in `cluster/`.
mod random {
    mod audit;

    mod continued_runs;
    mod determinism;
    mod disabled_rules;
    mod fuzz;
    mod history;
    mod idempotence;
    mod labs;
    mod leases;
    mod liveness;
    mod removal;
    mod safety;
    mod stragglers;

    use test_support::cases::cases;
}

/// Liveness tests: a connected majority makes progress while every other fault stays in place.
///
/// Each seed defines one run under a steady load of writes and reads:
///
/// 1. Faults of every kind are injected at random.
/// 2. A *core* is chosen: a quorum of every configuration that can still take effect. Its servers
///    are restarted and connected. Every other server gets a permanent fault.
/// 3. The core must recover, complete some operator requests, and keep serving clients for up to
///    several minutes. `monitor` states the requirements and their bounds, and `exceptions` lists
///    the cases in which Raft itself promises no progress.
///
/// The idea comes from the liveness mode of TigerBeetle's simulator.
///
/// The seeds are the same in every run. Set `PROPTEST_RNG_SEED` for different ones,
/// `PROPTEST_CASES` for more, and `LIVENESS_SEED` to print the events of a single one.
#[path = "liveness"]
mod liveness {
    mod exceptions;
    mod faults;
    mod monitor;
    mod operator;
    mod plan;
    mod run;
    mod seeds;
}
