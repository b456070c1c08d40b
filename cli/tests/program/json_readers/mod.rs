//! Reads each JSON output as a strict program written against the last release would.
//!
//! Such a reader fails on a new kind of line, on a missing field and on a field with another type.
//! It ignores new fields. `json_shapes.txt` describes what the last release printed, with one line
//! per kind of object: `KIND PATH=TYPE…`, where `?` marks an optional field. After a release, run
//! this test with `PIN_RELEASE=1` to add its new fields.
//!
//! A client of the room protocol is stricter: it also fails on a new field.

mod room_session;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

/// What a reader expects of the value at one path.
#[derive(Default)]
struct Field {
    types: BTreeSet<String>,
    is_optional: bool,
}

/// The fields of each kind of line, by path. A path looks like `.note.entries[]`.
type Shapes = BTreeMap<String, BTreeMap<String, Field>>;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns the files in a directory of the repository and in its subdirectories.
fn files_in(dir: &Path) -> Vec<String> {
    let entries = fs::read_dir(root().join(dir)).expect("the directory can be listed");
    let paths = entries.map(|entry| dir.join(entry.expect("the entry is readable").file_name()));
    let expand = |path: PathBuf| {
        if root().join(&path).is_dir() { files_in(&path) } else { vec![path.display().to_string()] }
    };
    paths.flat_map(expand).collect()
}

/// Returns the commands whose output is read, each with the name of its format.
fn commands() -> Vec<(&'static str, String)> {
    let scripts = files_in("crates/script/tests/scripts".as_ref());
    let scripts = scripts.iter().filter(|path| path.ends_with(".raft") && !path.contains("errors"));
    let lab = "examples/lab/traces";
    let cases = "crates/trace-check/tests/cases";
    let mut commands = vec![
        ("search", "search --break vote-once".into()),
        ("search", "search --until split-vote".into()),
        ("search", "search --terms 1 --requests 0 --crashes 0".into()),
        ("search", "search --max-states 10".into()),
        ("experiment", "experiment --trials 5".into()),
        ("experiment", "experiment --trials 5 --preset figure-16".into()),
        ("compare", format!("check {lab}/lock-held.jsonl --compare {lab}/lock-released.jsonl")),
        ("check", format!("check {cases}/07a-server1.jsonl {cases}/07b-server2.jsonl")),
        ("check", format!("check {lab}/leader-stays.jsonl {lab}/old-votes-count.jsonl")),
        ("check", format!("check {lab}/vote-not-persisted.jsonl")),
    ];
    let checked = ["06-nothing-told", "12-two-tests", "13-debug-print-between", "14-last-line-cut"];
    commands.extend(checked.map(|name| ("check", format!("check {cases}/{name}.jsonl"))));
    commands.extend(scripts.map(|path| ("play", format!("play {path}"))));
    commands.iter_mut().for_each(|(_, command)| *command += " --format json");
    commands.push(("trace", "trace crates/tla-export/tests/export/golden.raft".into()));
    commands
}

/// Returns every line of every output, with its kind.
fn output_lines() -> Vec<(String, Value)> {
    let mut lines = Vec::new();
    for (format, arguments) in commands() {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raft-workshop"));
        let output = command.args(arguments.split(' ')).current_dir(root()).output();
        let output = output.expect("the binary starts").stdout;
        assert!(format == "play" || !output.is_empty(), "`{arguments}` prints nothing");
        for line in String::from_utf8_lossy(&output).lines() {
            let line: Value = serde_json::from_str(line).expect("each line is JSON");
            lines.push((kind_of(format, &line), line));
        }
    }
    for name in ["1-disks-and-members", "2-rollback", "3-split-vote-stepped"] {
        let path = root().join(format!("crates/share/tests/fixtures/rules-3/{name}.json"));
        let opened = share::file::open(&fs::read(path).expect("the fixture is readable"));
        let file = share::file::to_json(&opened.expect("the run opens").saved);
        let file = serde_json::from_str(&file.expect("the run is saved"));
        lines.push(("run-file".into(), file.expect("the file is JSON")));
    }
    lines.extend(room_session::host_messages().into_iter().map(|it| (kind_of("room", &it), it)));
    lines
}

/// Returns the name under which a reader looks up the fields of a line.
fn kind_of(format: &str, line: &Value) -> String {
    let tag = ["event", "e", "outcome"].into_iter().find_map(|field| line[field].as_str());
    let tag = tag.or(line.get("summary").map(|_| "summary"));
    let first_field = || Some(line.as_object()?.keys().next()?.as_str());
    let tag = if format == "room" { first_field() } else { tag };
    tag.map_or(format.into(), |tag| format!("{format}/{tag}"))
}

/// Returns a value and everything in it, each with its path.
fn flatten(path: String, value: &Value) -> Vec<(String, &Value)> {
    let children: Vec<(String, &Value)> = match value {
        Value::Object(fields) => {
            fields.iter().map(|(key, it)| (format!("{path}.{key}"), it)).collect()
        }
        Value::Array(items) => items.iter().map(|item| (format!("{path}[]"), item)).collect(),
        _ => Vec::new(),
    };
    let nested = children.into_iter().flat_map(|(path, child)| flatten(path, child));
    nested.chain([(path, value)]).collect()
}

fn type_of(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_f64() => "float",
        Value::Number(_) => "integer",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// Returns whether `value` is the object at `parent` and lacks the field at `path`.
fn lacks(parent: &str, value: &Value, path: &str) -> bool {
    let key = path.strip_prefix(parent).and_then(|rest| rest.strip_prefix('.'));
    let key = key.filter(|key| !key.contains(['.', '[']));
    key.zip(value.as_object()).is_some_and(|(key, fields)| !fields.contains_key(key))
}

/// Returns the reason why a strict reader fails on a line, if it does.
fn read(shapes: &Shapes, kind: &str, line: &Value) -> Result<(), String> {
    let fields = shapes.get(kind).ok_or(format!("{kind} is a new kind of line"))?;
    for (path, value) in flatten(String::new(), line) {
        if fields.get(&path).is_some_and(|field| !field.types.contains(type_of(value))) {
            return Err(format!("{kind}{path} has the new type {}", type_of(value)));
        }
        let is_closed = kind.starts_with("room/") && !path.is_empty();
        if is_closed && !fields.contains_key(&path) {
            return Err(format!("{kind}{path} is a new field"));
        }
        let mut required = fields.iter().filter(|(_, field)| !field.is_optional);
        if let Some((missing, _)) = required.find(|(field, _)| lacks(&path, value, field)) {
            return Err(format!("{kind}{missing} is missing"));
        }
    }
    Ok(())
}

/// Adds the new kinds and fields of the lines to `pinned`, which has the format of `json_shapes.txt`.
/// The lines are only samples, so a pinned field stays as it is even if they lack it or one of its types.
fn record(pinned: &str, lines: &[(String, Value)]) -> String {
    let mut kinds: BTreeMap<&str, Vec<(String, &Value)>> = BTreeMap::new();
    for (kind, line) in lines {
        kinds.entry(kind).or_default().extend(flatten(String::new(), line));
    }
    let mut shapes = parse(pinned);
    for (kind, values) in kinds {
        let mut types: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
        for (path, value) in values.iter().filter(|(path, _)| !path.is_empty()) {
            types.entry(path).or_default().insert(type_of(value).into());
        }
        let fields = shapes.entry(kind.into()).or_default();
        for (path, types) in types {
            let is_optional = values.iter().any(|(parent, value)| lacks(parent, value, path));
            fields.entry(path.into()).or_insert(Field { types, is_optional });
        }
    }
    let mut text = String::new();
    for (kind, fields) in shapes {
        text += &kind;
        for (path, Field { types, is_optional }) in fields {
            let types = Vec::from_iter(types).join("|");
            text += &format!(" {path}{}={types}", if is_optional { "?" } else { "" });
        }
        text += "\n";
    }
    text
}

fn parse(text: &str) -> Shapes {
    let field = |word: &str| {
        let (path, types) = word.split_once('=').expect("a field has a type");
        let types = types.split('|').map(String::from).collect();
        (path.trim_end_matches('?').into(), Field { types, is_optional: path.ends_with('?') })
    };
    let shape = |line: &str| {
        let (kind, fields) = line.split_once(' ').expect("a line has fields");
        (kind.into(), fields.split(' ').map(field).collect())
    };
    text.lines().map(shape).collect()
}

#[test]
fn strict_readers_of_the_last_release_accept_every_line() {
    let (path, lines) = (root().join("cli/tests/json_shapes.txt"), output_lines());
    if std::env::var_os("PIN_RELEASE").is_some() {
        let pinned = fs::read_to_string(&path).expect("the shapes are readable");
        fs::write(&path, record(&pinned, &lines)).expect("the shapes are writable");
    }
    let shapes = parse(&fs::read_to_string(path).expect("the shapes are readable"));
    let errors = lines.iter().filter_map(|(kind, line)| read(&shapes, kind, line).err());
    assert_eq!(errors.collect::<BTreeSet<_>>(), BTreeSet::new());
    let is_printed = |kind: &&String| lines.iter().any(|(printed, _)| printed == *kind);
    assert_eq!(shapes.keys().find(|kind| !is_printed(kind)), None, "no longer printed");
}

#[test]
fn a_strict_reader_accepts_only_new_fields() {
    let old =
        [json!({ "line": 1, "at": [{ "term": 1 }], "run": "a" }), json!({ "line": 2, "at": [] })];
    let shapes = parse(&record("", &old.map(|line| ("check".into(), line))));
    let read = |line: Value| read(&shapes, &kind_of("check", &line), &line).err();
    assert_eq!(read(json!({ "line": 3, "at": [], "new": true })), None);
    for (line, error) in [
        (json!({ "summary": {} }), "check/summary is a new kind of line"),
        (json!({ "progress": 1, "at": [] }), "check.line is missing"),
        (json!({ "line": 3, "at": [{}] }), "check.at[].term is missing"),
        (json!({ "line": "3", "at": [] }), "check.line has the new type string"),
    ] {
        assert_eq!(read(line).as_deref(), Some(error));
    }
}

#[test]
fn a_room_client_rejects_new_fields_too() {
    let shapes =
        parse(&record("", &[("room/accepted".into(), json!({ "accepted": { "id": 1 } }))]));
    let read = |line: Value| read(&shapes, &kind_of("room", &line), &line).err();
    assert_eq!(read(json!({ "accepted": { "id": 2 } })), None);
    let error = read(json!({ "accepted": { "id": 2, "new": true } }));
    assert_eq!(error.as_deref(), Some("room/accepted.accepted.new is a new field"));
}

#[test]
fn pinning_only_adds() {
    let pinned = "check .caveat=null|string .line=integer .run?=string\ncompare .server=string\n";
    let lines = [("check".into(), json!({ "caveat": null, "line": "1", "new": true }))];
    assert_eq!(record(pinned, &lines), pinned.replace(" .run", " .new=bool .run"));
}
