//! Tests the traces for `raft.tla`: their format, the runs that cannot be traced, and a replay of
//! every line against an independent model of the specification.
//!
//! The random schedules are deterministic. Set `PROPTEST_RNG_SEED` for other schedules and
//! `PROPTEST_CASES` for more.

mod export {
    mod line;
    mod play;
    mod raft_tla;

    mod actions;
    mod golden;
    mod mutations;
    mod replay;
    mod untraceable;
}
