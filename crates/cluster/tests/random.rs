//! Randomized tests. A *schedule* is a generated sequence of actions that runs thousands of events
//! with every kind of fault. It is checked by an auditor that is independent of the servers and the
//! built-in safety checker.
//!
//! The schedules are the same in every run. Set `PROPTEST_RNG_SEED` for different ones and
//! `PROPTEST_CASES` for more.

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
