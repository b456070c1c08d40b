//! Tests and benchmarks that compare this Raft implementation with independent ones.
//!
//! The library is empty. `tests/oracle.rs` runs the same schedules through TiKV's raft-rs,
//! `tests/linear.rs` checks client histories with stateright, and the benchmarks compare speed with
//! both. They live in their own crate so that nothing else has to wait for those dependencies to
//! build.
