//! The progress file, a JSON object whose `items` are storage keys with their texts.

use script::Sentence;
use serde_json::{Map, Value, json};
use text::key;

const FORMAT: &str = "raft-workshop-progress";

const VERSION: u64 = 3;

/// The maximum number of items in a file. Each exam that a learner has taken is one.
const MAX_ITEMS: usize = 2_000;

/// The maximum size of an item's key and text. One attempt at every lesson of the course has a few kilobytes.
const MAX_ITEM_BYTES: usize = 1_000_000;

/// Returns whether a file claims to be a progress file, even if it is damaged.
#[must_use]
pub fn is_progress_file(text: &str) -> bool {
    let mut tokens = text.split(['"', ':']).map(str::trim).filter(|token| !token.is_empty());
    tokens.next() == Some("{")
        && tokens.find(|token| *token == "format").is_some()
        && tokens.next() == Some(FORMAT)
}

pub(crate) fn write(items: impl Iterator<Item = (String, String)>) -> String {
    let mut object = Map::new();
    for (key, text) in items {
        object.insert(key, text.into());
    }
    format!("{:#}\n", json!({ "format": FORMAT, "version": VERSION, "items": object }))
}

pub(crate) fn read(text: &str) -> Result<Vec<(String, String)>, Sentence> {
    if !is_progress_file(text) {
        return Err(Sentence::of(key!("progress-other-file")));
    }
    let damaged = || Sentence::of(key!("progress-damaged"));
    let file: Value = serde_json::from_str(text).map_err(|_| damaged())?;
    if file["version"].as_u64().ok_or_else(damaged)? > VERSION {
        return Err(Sentence::of(key!("progress-newer-version")));
    }
    let items = file["items"].as_object().filter(|items| items.len() <= MAX_ITEMS);
    let item = |(key, text): (&String, &Value)| {
        let text = text.as_str().filter(|text| key.len() + text.len() <= MAX_ITEM_BYTES)?;
        Some((key.clone(), text.to_owned()))
    };
    items.and_then(|items| items.iter().map(item).collect()).ok_or_else(damaged)
}
