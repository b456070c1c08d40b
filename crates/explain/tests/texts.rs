//! Checks which text is shown for each event.
//!
//! The wording is kept in snapshots. After editing the catalog, run these tests with
//! `UPDATE_EXPECT=1` and review the diff.

mod texts {
    mod anything;
    mod back_up;
    mod broken;
    mod changes;
    mod evidence;
    mod mistakes;
    mod reasons;
    mod stories;
    mod support;
    mod tasks;
    mod vocabulary;
}
