//! Fuzz tests: random bytes as scripts, mutated scripts, and random command sequences.
//!
//! Nothing may panic or hang, every parsed line must survive printing, and no schedule may violate
//! a safety property while all rules are enabled. The seed is fixed. `cargo xtask fuzz --minutes N`
//! tries other seeds by setting `PROPTEST_RNG_SEED` and `PROPTEST_CASES`.

mod fuzz {
    mod schedule;
    mod script;

    use test_support::cases::cases;
}
