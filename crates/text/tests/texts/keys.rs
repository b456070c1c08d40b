//! Every text that is there is asked for. That every text that is asked for is there, the compiler
//! knows.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use text::{ENGLISH, Key, Texts, key};

/// The macro call that precedes a text's key in the source code.
const ASKS: &str = "key!(";

fn sources(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("the sources can be read");
    let paths = paths.map(|file| file.expect("the sources can be read").path());
    paths
        .flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] })
        .filter(|path| path.extension().is_some_and(|ending| ending == "rs"))
        .collect()
}

/// The sources of the page and of the crates, without comments and without tests.
fn code() -> Vec<String> {
    let top = fs::canonicalize(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."));
    let top = top.expect("the project has a top");
    let crates = fs::read_dir(top.join("crates")).expect("the crates can be listed");
    let folders = crates.map(|entry| entry.expect("a crate can be read").path().join("src"));
    let folders = folders.chain([top.join("src")]);
    let code = |path: PathBuf| {
        let source = fs::read_to_string(&path).expect("the sources can be read");
        let lines = source.lines().filter(|line| !line.trim_start().starts_with("//"));
        lines.collect::<Vec<_>>().join("\n")
    };
    folders.flat_map(|folder| sources(&folder)).map(code).collect()
}

/// The names of all texts that this code asks for.
fn asked(code: &str) -> impl Iterator<Item = &str> {
    let behind = code.split(ASKS).skip(1);
    behind.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next())
}

#[test]
fn every_text_that_is_there_is_asked_for() {
    let code = code();
    let asked: BTreeSet<&str> = code.iter().flat_map(|code| asked(code)).collect();
    let is_named = |key: &Key| ENGLISH.contains(&format!("{{ {} }}", key.name()));
    let idle = Key::all().filter(|key| !asked.contains(key.name()) && !is_named(key));
    let idle: Vec<Key> = idle.collect();
    assert!(idle.is_empty(), "nobody asks for these texts: {idle:#?}");
}

#[test]
fn a_key_is_found_by_its_name_and_by_no_other() {
    let names: Vec<&str> = Key::all().map(Key::name).collect();
    assert!(names.is_sorted());
    for key in Key::all() {
        assert_eq!(Key::find(key.name()), Some(key));
        assert_eq!(Key::find(&format!("{}-", key.name())), None);
    }
    assert_eq!((Key::find(""), Key::find("zzz")), (None, None));
}

#[test]
fn the_names_of_the_controls_are_those_that_others_rely_on() {
    let texts = Texts::english();
    let names = [
        (key!("app-title"), "Raft Workshop"),
        (key!("button-play"), "Play"),
        (key!("button-pause"), "Pause"),
        (key!("button-step"), "Step"),
        (key!("button-back"), "Back"),
        (key!("button-hold"), "Hold notes"),
        (key!("button-crash-leader"), "Crash leader"),
        (key!("button-split"), "Split network"),
        (key!("button-heal"), "Heal network"),
        (key!("button-split-vote"), "Force split vote"),
        (key!("button-request"), "Client request"),
        (key!("button-new"), "New cluster"),
        (key!("server-crash"), "Crash"),
        (key!("server-restart"), "Restart"),
        (key!("server-pause"), "Pause server"),
        (key!("server-resume"), "Resume server"),
        (key!("server-timeout"), "Time out"),
        (key!("server-request"), "Request"),
        (key!("note-deliver"), "Deliver"),
        (key!("note-drop"), "Drop"),
        (key!("note-duplicate"), "Duplicate"),
        (key!("role-follower"), "follower"),
        (key!("role-candidate"), "candidate"),
        (key!("role-leader"), "leader"),
    ];
    for (key, name) in names {
        assert_eq!(texts.get(key), name);
    }
}
