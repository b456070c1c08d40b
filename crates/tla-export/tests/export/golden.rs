//! Tests the exact trace format against a golden file. In `golden.raft`, each command is followed
//! by the lines that it produces.
//!
//! To regenerate them, run `UPDATE_GOLDENS=1 cargo test -p tla-export --test export golden` and review
//! the diff.

use std::fs;
use std::path::Path;

use test_support::golden::{self, OUTPUT, with_output};

use super::play::{lines, traced_by_line};
use super::raft_tla::check;

#[test]
fn every_kind_of_line_matches_the_golden_file() {
    let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/export/golden.raft");
    let script = fs::read_to_string(&golden).expect("the script exists");
    let trace = traced_by_line(&script).expect("the script can be traced");
    let written = with_output(&script, |number, _| {
        let records = trace.iter().filter(|(script_line, _)| *script_line == number);
        records.map(|(_, line)| format!("{OUTPUT} {line}")).collect()
    });
    golden::check(&golden, &written).unwrap_or_else(|difference| panic!("{difference}"));
    assert!(check(3, &lines(&script)).is_ok());
    for e in
        ["Timeout", "Send", "Recv", "Drop", "Dup", "BecomeLeader", "Commit", "Propose", "Restart"]
    {
        assert!(written.contains(&format!("{{\"e\":\"{e}\"")), "{e}");
    }
    for mtype in ["rv", "rvr", "ae", "aer"] {
        assert!(written.contains(&format!("\"mtype\":\"{mtype}\"")), "{mtype}");
    }
}
