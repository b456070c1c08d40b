//! Checks which text is shown for each event.
//!
//! The wording is kept in snapshots. After editing the catalog, run these tests with
//! `UPDATE_EXPECT=1` and review the diff.

mod narration {
    mod back_up;
    mod core_protocol;
    mod disabled_rules;
    mod evidence;
    mod extensions;
    mod history;
    mod inspection;
    mod line;
    mod random_runs;
    mod random_steps;
    mod replicas;
    mod requests;
    mod script_errors;
    mod settings;
    mod support;
    mod tasks;
    mod variants;
}
