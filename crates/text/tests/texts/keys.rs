//! Checks that every text is used. The compiler already checks that every key used exists.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect;
use text::{Key, Locale, Texts, key};

/// The macro call that precedes a text's key in the source code.
const KEY_MACRO: &str = "key!(";

fn sources(dir: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(dir).expect("the sources can be read");
    let paths = paths.map(|file| file.expect("the sources can be read").path());
    paths
        .flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] })
        .filter(|path| path.extension().is_some_and(|extension| extension == "rs"))
        .collect()
}

/// Returns the source code of the page and the crates, without comments or integration tests.
fn code() -> Vec<String> {
    let root = fs::canonicalize(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."));
    let root = root.expect("the project root exists");
    let crates = fs::read_dir(root.join("crates")).expect("the crates can be listed");
    let dirs = crates.map(|entry| entry.expect("a crate can be read").path().join("src"));
    let dirs = dirs.chain([root.join("src")]);
    let code = |path: PathBuf| {
        let source = fs::read_to_string(&path).expect("the sources can be read");
        let lines = source.lines().filter(|line| !line.trim_start().starts_with("//"));
        lines.collect::<Vec<_>>().join("\n")
    };
    dirs.flat_map(|dir| sources(&dir)).map(code).collect()
}

/// Returns the names of all keys that this code uses.
fn used(code: &str) -> impl Iterator<Item = &str> {
    let calls = code.split(KEY_MACRO).skip(1);
    calls.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next())
}

#[test]
fn every_text_is_used() {
    let code = code();
    let used: BTreeSet<&str> = code.iter().flat_map(|code| used(code)).collect();
    let is_referenced =
        |key: &Key| Locale::English.catalog().contains(&format!("{{ {} }}", key.name()));
    let unused = Key::all().filter(|key| !used.contains(key.name()) && !is_referenced(key));
    let unused: Vec<Key> = unused.collect();
    assert!(unused.is_empty(), "unused texts: {unused:#?}");
}

#[test]
fn a_key_is_found_only_by_its_exact_name() {
    let names: Vec<&str> = Key::all().map(Key::name).collect();
    assert!(names.is_sorted());
    for key in Key::all() {
        assert_eq!(Key::find(key.name()), Some(key));
        assert_eq!(Key::find(&format!("{}-", key.name())), None);
    }
    assert_eq!((Key::find(""), Key::find("zzz")), (None, None));
}

/// These labels are a stable interface. The test deliberately uses no snapshot, so that
/// `UPDATE_EXPECT` cannot change them.
#[test]
fn the_stable_control_labels_do_not_change() {
    let texts = Texts::english();
    let names = [
        (key!("button-play"), "Play"),
        (key!("button-pause"), "Pause"),
        (key!("button-step"), "Step"),
        (key!("button-back"), "Back"),
        (key!("button-crash-leader"), "Crash leader"),
        (key!("button-split"), "Split network"),
        (key!("button-heal"), "Heal network"),
        (key!("button-split-vote"), "Force split vote"),
        (key!("button-request"), "Client request"),
        (key!("message-deliver"), "Deliver"),
        (key!("message-drop"), "Drop"),
        (key!("message-duplicate"), "Duplicate"),
    ];
    for (key, name) in names {
        assert_eq!(texts.get(key), name);
    }
}

#[test]
fn the_other_main_labels_match_their_snapshot() {
    let texts = Texts::english();
    let keys = [
        key!("app-title"),
        key!("button-hold"),
        key!("button-new"),
        key!("server-crash"),
        key!("server-restart"),
        key!("server-pause"),
        key!("server-resume"),
        key!("server-timeout"),
        key!("server-request"),
        key!("role-follower"),
        key!("role-candidate"),
        key!("role-leader"),
    ];
    let labels = keys.map(|key| format!("{}: {}\n", key.name(), texts.get(key)));
    expect![[r#"
        app-title: Raft Workshop
        button-hold: Hold messages
        button-new: New cluster
        server-crash: Crash
        server-restart: Restart
        server-pause: Pause server
        server-resume: Resume server
        server-timeout: Time out
        server-request: Send request
        role-follower: follower
        role-candidate: candidate
        role-leader: leader
    "#]]
    .assert_eq(&labels.concat());
}
