//! Checks that everything the documents name exists.

use std::fs;
use std::path::Path;

/// The documents that name places in the project, relative to its top.
const DOCUMENTS: [&str; 5] =
    ["ARCHITECTURE.md", "README.md", "docs/lessons.md", "docs/run-format.md", "tests/CLAIMS.md"];

/// How the names of places begin.
const FOLDERS: [&str; 8] =
    ["crates/", "src/", "cli/", "xtask/", "tests/", "static/", "docs/", "benches/"];

fn top() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
}

/// The places that a document names between backticks.
fn places(document: &str) -> Vec<String> {
    let words = document.split('`').skip(1).step_by(2);
    let places = words.filter(|word| FOLDERS.iter().any(|folder| word.starts_with(folder)));
    let file = |place: &str| place.split("::").next().unwrap_or_default().to_owned();
    places.map(file).filter(|place| !place.contains([' ', '*', '<', '{'])).collect()
}

#[test]
fn every_place_that_a_document_names_is_there() {
    let mut missing = Vec::new();
    for name in DOCUMENTS {
        let document = fs::read_to_string(top().join(name));
        let document = document.unwrap_or_else(|error| panic!("{name}: {error}"));
        let gone = places(&document).into_iter().filter(|place| !top().join(place).exists());
        missing.extend(gone.map(|place| format!("{name} names {place}")));
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn a_place_between_backticks_is_found() {
    let found = places("See `crates/x/a.rs::f`, `cargo run`, `static/`, and tests/none.rs.");
    assert_eq!(found, ["crates/x/a.rs", "static/"]);
}
