//! Tests of the script language: golden scripts, syntax, round trips, errors, limits and copying.

mod script {
    mod batches;
    mod caveats;
    mod claims;
    mod compacted;
    mod copy;
    mod errors;
    mod faults;
    mod forms;
    mod golden;
    mod leader;
    mod limits;
    mod progress;
    mod reasons;
    mod round_trip;
    mod runner;
    mod split_vote;
    mod transcript;
    mod wipes;
}
