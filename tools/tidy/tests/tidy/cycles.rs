//! Checks that no crate has a dependency cycle between its files or directories.

use std::path::PathBuf;

use tidy::{Files, dir_cycles, file_cycles};

/// Builds a crate from pairs of module path and code.
fn build_crate(files: &[(&str, &str)]) -> Files {
    let mut all = Files::default();
    for (module, code) in files {
        let module = module.split("::").filter(|part| !part.is_empty()).map(str::to_owned);
        all.add(module.collect(), code).expect("the code is valid Rust");
    }
    all
}

#[test]
fn two_files_that_use_each_other_form_a_cycle() {
    let files = build_crate(&[
        ("", "mod a; mod b;"),
        ("a", "use super::b::B; pub struct A(B);"),
        ("b", "pub struct B; impl B { fn a(&self) -> crate::a::A { todo() } }"),
    ]);
    assert_eq!(file_cycles(&files), [["a", "b"]]);
}

#[test]
fn a_re_exported_item_belongs_to_the_file_that_defines_it() {
    let through_the_root = [
        ("", "mod a; mod b; pub use a::A; pub use b::B as Bee;"),
        ("a", "use crate::Bee; pub struct A(Bee);"),
    ];
    let one_way = build_crate(&[through_the_root[0], through_the_root[1], ("b", "pub struct B;")]);
    assert!(file_cycles(&one_way).is_empty());
    let both = [through_the_root[0], through_the_root[1], ("b", "use super::A; struct B(A);")];
    assert_eq!(file_cycles(&build_crate(&both)), [["a", "b"]]);
}

#[test]
fn macros_and_inline_modules_are_scanned() {
    let files = build_crate(&[
        ("", "mod a; mod b;"),
        ("a", "fn a() { html! { <p>{ crate::b::word() }</p> } }"),
        ("b", "pub fn word() {} mod inner { use super::super::a::a; }"),
    ]);
    assert_eq!(file_cycles(&files), [["a", "b"]]);
    let alone = build_crate(&[
        ("", "mod a;"),
        ("a", "fn a() {} mod inner { use super::a; } mod tests { use crate::*; }"),
    ]);
    assert!(file_cycles(&alone).is_empty());
}

#[test]
fn directories_form_a_cycle_even_if_their_files_do_not() {
    let mut modules = vec![
        ("", "mod app; mod room;"),
        ("app", "mod root; mod keys;"),
        ("app::root", "use crate::room::Lobby;"),
        ("app::keys", "pub fn key() {}"),
        ("room", "use crate::app::keys::key; pub struct Lobby;"),
    ];
    assert!(file_cycles(&build_crate(&modules)).is_empty());
    assert_eq!(dir_cycles(&build_crate(&modules)), [["app", "room"]]);
    modules[4].1 = "pub struct Lobby;";
    assert!(dir_cycles(&build_crate(&modules)).is_empty());
}

/// Runs a cycle check on every package and returns one line per cycle.
fn cycles_in_workspace(check: fn(&Files) -> Vec<Vec<String>>) -> String {
    let sources = tidy::packages().into_iter().map(|package| package.join("src"));
    let packages: Vec<PathBuf> = sources.filter(|src| src.is_dir()).collect();
    assert!(packages.len() > 12, "found too few packages");
    let mut found = String::new();
    for src in packages {
        let files = Files::read(&src).unwrap_or_else(|error| panic!("{}: {error}", src.display()));
        for cycle in check(&files) {
            found += &format!("{}: {}\n", src.display(), cycle.join(", "));
        }
    }
    found
}

#[test]
fn no_crate_has_a_cycle_of_files() {
    let found = cycles_in_workspace(file_cycles);
    assert!(
        found.is_empty(),
        "these files form a cycle; move the shared code to a new file\n{found}"
    );
}

#[test]
fn no_crate_has_a_cycle_of_directories() {
    let found = cycles_in_workspace(dir_cycles);
    assert!(found.is_empty(), "these modules form a cycle; move the shared code out\n{found}");
}
