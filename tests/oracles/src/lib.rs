//! Tests and benchmarks that compare this Raft implementation with independent ones.
//!
//! The library itself is empty. `tests/oracle.rs` runs the same schedules through our
//! implementation and through TiKV's raft-rs. It also checks client histories with
//! stateright. The benchmarks compare our speed with that of raft-rs and stateright. All of this
//! lives in a separate crate so that nothing else has to wait for those two dependencies to build.
