//! Checks that `tests/CLAIMS.md` refers to tests that exist.

use std::fs;
use std::path::{Path, PathBuf};

fn workspace_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns the tests that the table names, as `file.rs::function` or `script.raft`.
fn named_tests() -> Vec<String> {
    let table = fs::read_to_string(workspace_root().join("tests/CLAIMS.md"))
        .expect("the table can be read");
    let rows = table.lines().filter(|line| line.starts_with("| "));
    let cells = rows.filter_map(|row| row.trim_end_matches([' ', '|']).rsplit('|').next());
    cells.flat_map(|cell| cell.split('`').skip(1).step_by(2).map(str::to_string)).collect()
}

fn exists(reference: &str) -> bool {
    match reference.split_once("::") {
        None => workspace_root().join(reference).is_file(),
        Some((file, name)) => fs::read_to_string(workspace_root().join(file))
            .is_ok_and(|code| code.contains(&format!("fn {name}("))),
    }
}

#[test]
fn every_test_named_in_the_table_exists() {
    let named_tests = named_tests();
    assert!(named_tests.len() > 120, "only {} references were found", named_tests.len());
    let missing: Vec<_> = named_tests.iter().filter(|reference| !exists(reference)).collect();
    assert!(missing.is_empty(), "missing tests: {missing:?}");
}

/// Every claim names its test, or has a dash if it is deliberately not covered.
#[test]
fn every_claim_names_a_test() {
    let table = fs::read_to_string(workspace_root().join("tests/CLAIMS.md"))
        .expect("the table can be read");
    for row in table.lines().filter(|line| line.starts_with("| ")).skip(2) {
        let reference = row.trim_end_matches([' ', '|']).rsplit('|').next().unwrap_or_default();
        assert!(reference.contains('`') || reference.contains('—'), "no test covers {row}");
    }
}
