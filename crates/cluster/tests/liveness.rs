//! Liveness tests: a connected majority makes progress while every other fault stays in place.
//!
//! Each seed defines one run under a steady load of writes and reads:
//!
//! 1. Faults of every kind are injected at random.
//! 2. A *core* is chosen: a quorum of every configuration that can still take effect. Its servers
//!    are restarted and connected. Every other server gets a permanent fault.
//! 3. The core must recover, complete some operator requests, and keep serving clients for up to
//!    several minutes. `monitor` states the requirements and their bounds, and `exceptions` lists
//!    the cases in which Raft itself promises no progress.
//!
//! The idea comes from the liveness mode of TigerBeetle's simulator.
//!
//! The seeds are the same in every run. Set `PROPTEST_RNG_SEED` for different ones,
//! `PROPTEST_CASES` for more, and `LIVENESS_SEED` to print the events of a single one.
#![cfg(not(target_arch = "wasm32"))]

mod liveness {
    mod exceptions;
    mod faults;
    mod monitor;
    mod operator;
    mod plan;
    mod run;
    mod seeds;
}
