//! End-to-end tests of the binary: its output and its exit codes.

mod program {
    mod binary;
    pub mod host;

    mod check;
    mod compatibility;
    mod completions;
    #[cfg(unix)]
    mod docs;
    mod errors;
    mod experiment;
    mod hosts;
    mod json_readers;
    mod play;
    mod search;
    mod serve;
    mod streaming;
    mod trace;
}

mod rooms;
