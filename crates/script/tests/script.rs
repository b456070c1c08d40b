//! Tests of the script language: golden scripts, syntax, round trips, errors, limits, copying and
//! fuzzing.

mod script {
    mod batches;
    mod caveats;
    mod claims;
    mod compacted;
    mod copy;
    mod errors;
    mod faults;
    mod forms;
    mod fuzz;
    mod golden;
    mod leader;
    mod limits;
    mod progress;
    mod quoting;
    mod reasons;
    mod round_trip;
    mod runner;
    mod split_vote;
    mod transcript;
    mod wipes;
}
