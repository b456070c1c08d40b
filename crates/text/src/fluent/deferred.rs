//! The split between the texts needed for the first paint and the deferred ones, which are
//! downloaded later along with the code that uses them.

/// The key prefixes of deferred texts.
const DEFERRED_PREFIXES: [&str; 25] = [
    "bookmark",
    "diagram-",
    "exam-",
    "figure-",
    "futures-",
    "hint-",
    "inspector-",
    "jump-",
    "keys-",
    "lesson",
    "limit-",
    "logs-",
    "outlook-",
    "plan-",
    "presenter-",
    "props-",
    "room-",
    "search-",
    "seat-",
    "story-",
    "tape-",
    "task-",
    "tell-",
    "trace-",
    "what-",
];

/// Keys that have a deferred prefix but are needed for the first paint.
const NOT_DEFERRED: [&str; 5] =
    ["presenter-blocked", "props-button", "seat-take", "seat-you", "seat-yours"];

/// Returns whether the text with this key is deferred.
#[must_use]
pub fn comes_later(name: &str) -> bool {
    !NOT_DEFERRED.contains(&name) && DEFERRED_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}
