//! The latest custom lessons, which let the address of one work in another tab. Their authors have them
//! too, so they give way to any other work.

use lesson::{MAX_LESSON_BYTES, hash_words};

use crate::area::StorageArea;

/// The key of the sources, the latest first.
pub(crate) const KEY: &str = "raft-workshop-custom-lessons";

/// The character between two sources. A lesson that contains it is not kept.
const SEPARATOR: char = '\0';

/// The maximum size of all sources together.
const MAX_BYTES: usize = 2 * MAX_LESSON_BYTES;

/// Returns the name of a lesson's source in an address.
#[must_use]
pub fn name_of(source: &str) -> String {
    format!("{:08x}", hash_words(source) as u32)
}

/// Keeps a lesson's source if there is room.
pub fn remember(area: &impl StorageArea, source: &str) {
    let (stored, name) = (area.get(KEY).unwrap_or_default(), name_of(source));
    let mut text = source.to_owned();
    for earlier in stored.split_terminator(SEPARATOR).filter(|earlier| name_of(earlier) != name) {
        if text.len() + earlier.len() < MAX_BYTES {
            text.push(SEPARATOR);
            text.push_str(earlier);
        }
    }
    if !source.contains(SEPARATOR) {
        area.set(KEY, &text);
    }
}

/// Returns the source that has this name.
pub fn find(area: &impl StorageArea, name: &str) -> Option<String> {
    area.get(KEY)?.split(SEPARATOR).find(|source| name_of(source) == name).map(str::to_owned)
}
