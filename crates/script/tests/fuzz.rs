//! Bytes from strangers: as scripts, as scripts that went wrong somewhere, and as schedules.
//! Nothing panics or hangs, what is read is printed as it was read, and no schedule, however odd,
//! makes a property fall while no rule is broken.
//!
//! Every run here uses the same bytes; `cargo xtask fuzz --minutes N` tries others, for as long as
//! it is told to, through `PROPTEST_RNG_SEED` and `PROPTEST_CASES`.

mod fuzz {
    mod schedule;
    mod script;

    use test_support::cases::cases;
}
