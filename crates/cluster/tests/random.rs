//! Random schedules: thousands of events each, with every fault there is, watched by an audit
//! that knows nothing of how the servers or the checks work.
//!
//! The schedules are the same in every run. `PROPTEST_RNG_SEED` makes others and
//! `PROPTEST_CASES` more.

mod random {
    mod audit;

    mod anything;
    mod determinism;
    mod going_on;
    mod history;
    mod labs;
    mod leases;
    mod liveness;
    mod repeated;
    mod safety;
    mod stragglers;
    mod teeth;

    use test_support::cases::cases;
}
