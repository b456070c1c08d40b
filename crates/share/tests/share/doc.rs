//! Checks `docs/run-format.md` against the implementation.

use cluster::history::{MAX_COMMANDS, MAX_STEPS, TimedCommand};
use cluster::{Command, Settings};
use raft::ServerSet;
use script::MAX_NAME_BYTES;
use serde_json::Value;
use share::file::{MAX_FILE_BYTES, from_json, open, to_json};
use share::link::{MAX_LINK_CHARS, MAX_LINK_STEPS};
use share::{BuiltIn, MAX_NOTE_CHARS, MAX_SCENES, Moment, Saved, SceneView, View};
use test_support::s;

use super::attachments::attached;

const PAGE: &str = include_str!("../../../../docs/run-format.md");

fn examples() -> impl Iterator<Item = &'static str> {
    let blocks = PAGE.split("```json\n").skip(1);
    blocks.map(|block| block.split("```").next().unwrap_or_default())
}

/// Returns the cells of each row of the table under a heading.
fn rows(heading: &str) -> Vec<Vec<&'static str>> {
    let section = PAGE.split(heading).nth(1).expect("the heading exists");
    let section = section.split("\n#").next().unwrap_or_default();
    let rows = section.lines().filter(|line| line.starts_with("| `"));
    rows.map(|row| {
        row.trim_matches('|')
            .split(" | ")
            .map(|cell| cell.trim().trim_matches('|').trim())
            .collect()
    })
    .collect()
}

fn names(heading: &str) -> Vec<String> {
    rows(heading).iter().map(|row| row[0].trim_matches('`').to_string()).collect()
}

fn keys(object: &Value) -> Vec<String> {
    let mut keys: Vec<String> =
        object.as_object().expect("an object").keys().map(|key| key.to_string()).collect();
    keys.sort();
    keys
}

fn sorted(mut names: Vec<String>) -> Vec<String> {
    names.sort();
    names
}

fn complete_example() -> Saved {
    let mut saved = Saved { attachments: attached(&["crash S1"], Some("---")), ..example() };
    saved.other_branches = vec![example()];
    (saved.bookmarks[0].mode, saved.bookmarks[0].is_current) = (Some(cluster::Mode::Hold), true);
    let view = SceneView { main: View::Logs, shows_roles: true, is_wide: true };
    (saved.shown.view, saved.bookmarks[0].view) = (view, view);
    saved.bookmarks[0].note = "Ask first.".into();
    saved.bookmarks[0].end = Some(Moment { position: 1, at: 0, mode: cluster::Mode::Flow });
    saved.bookmarks[0].built_in = BuiltIn::lesson("terms");
    saved
}

fn example() -> Saved {
    from_json(examples().next().expect("there is an example").as_bytes())
        .expect("the example opens")
}

#[test]
fn every_example_opens_and_round_trips() {
    assert!(examples().count() > 0);
    for example in examples() {
        let opened = open(example.as_bytes()).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(opened.warning, None);
        let saved = opened.saved;
        let resaved = to_json(&saved).expect("an opened run can be saved");
        assert_eq!(from_json(resaved.as_bytes()), Ok(saved));
    }
}

#[test]
fn the_documented_fields_are_exactly_the_written_ones() {
    let mut saved = complete_example();
    // Settings added since the first release are only written when they are in use.
    saved.run.settings.disk_us = Some((0, 0));
    saved.run.settings.disk_lies = ServerSet::first(1);
    saved.run.settings.raft.lease = true;
    saved.run.settings.raft.back_up_by_terms = true;
    saved.run.settings.raft.pipeline = 2;
    saved.run.settings.raft.single_server_changes = true;
    saved.run.commands.truncate(1);
    saved.run.commands[0] = TimedCommand { after: 0, at: 0, command: Command::Crash(s(1)) };
    saved.run.settings.clocks = saved.run.settings.clocks.with(s(1), 10);
    let text = to_json(&saved).expect("the run can be saved");
    let file: Value = serde_json::from_str(&text).expect("a file is JSON");
    let sections = [
        ("## Fields\n", &file),
        ("### `settings`\n", &file["settings"]),
        ("### `acts`\n", &file["acts"][0]),
        ("### `shown`\n", &file["shown"]),
        ("### `bookmarks`\n", &file["bookmarks"][0]),
        ("### `attachments`\n", &file["attachments"]),
        ("### `steps`\n", &file["attachments"]["scripts"][0]["steps"][0]),
    ];
    for (heading, written) in sections {
        assert_eq!(sorted(names(heading)), keys(written), "{heading}");
    }
}

#[test]
fn exactly_the_required_fields_are_required() {
    let text = to_json(&complete_example()).expect("the run can be saved");
    let complete: Value = serde_json::from_str(&text).expect("a file is JSON");
    let sections = [
        ("## Fields\n", ""),
        ("### `acts`\n", "/acts/0"),
        ("### `shown`\n", "/shown"),
        ("### `bookmarks`\n", "/bookmarks/0"),
        ("### `scene`\n", "/bookmarks/0/scene"),
        ("### `attachments`\n", "/attachments"),
        ("### `steps`\n", "/attachments/scripts/0/steps/0"),
    ];
    for (heading, pointer) in sections {
        for row in rows(heading) {
            let name = row[0].trim_matches('`');
            let mut file = complete.clone();
            let parent = file.pointer_mut(pointer).and_then(Value::as_object_mut);
            parent.expect("the JSON pointer is valid").remove(name);
            let opened = open(file.to_string().as_bytes());
            assert_eq!(opened.is_err(), row[1] == "yes", "{heading}{name}: {opened:?}");
        }
    }
}

#[test]
fn missing_settings_have_the_documented_defaults() {
    let text = to_json(&example()).expect("an opened run can be saved");
    let mut file: Value = serde_json::from_str(&text).expect("a file is JSON");
    file["settings"] = Value::Object(Default::default());
    file["acts"] = Value::Array(Vec::new());
    let plain = from_json(file.to_string().as_bytes()).expect("all settings are optional");
    assert_eq!(plain.run.settings, Settings::default());
    let text = to_json(&plain).expect("an opened run can be saved");
    let resaved: Value = serde_json::from_str(&text).expect("a file is JSON");
    for row in rows("### `settings`\n") {
        let (name, value) = (row[0].trim_matches('`'), row[1].trim_matches('`'));
        let omitted = match name {
            "backup" => "\"entries\"",
            "membership" => "\"joint\"",
            _ => "\"off\"",
        };
        let written = resaved["settings"].get(name).map_or(omitted.to_owned(), Value::to_string);
        assert_eq!(written, value, "{name}");
    }
}

#[test]
fn the_limits_are_as_described() {
    let with_commas = |number: u64| {
        let digits = number.to_string();
        let groups = digits.as_bytes().rchunks(3).rev();
        let groups: Vec<_> = groups.map(String::from_utf8_lossy).collect();
        groups.join(",")
    };
    let limits = [
        (MAX_FILE_BYTES as u64, "bytes"),
        (MAX_NAME_BYTES as u64, "bytes"),
        (MAX_COMMANDS as u64, "commands"),
        (MAX_STEPS, "events"),
        (MAX_SCENES as u64, "bookmarks"),
        (MAX_NOTE_CHARS as u64, "characters"),
        (MAX_LINK_CHARS as u64, "characters"),
        (MAX_LINK_STEPS, "events"),
    ];
    for (limit, unit) in limits {
        let phrase = format!("{} {unit}", with_commas(limit));
        assert!(PAGE.contains(&phrase), "{phrase}");
    }
}
