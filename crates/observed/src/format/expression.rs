//! Regular expressions of strangers. `regex_lite` never goes back in a text, so that a line takes a time that grows with
//! its length times the size of the expression at most.

use regex_lite::{Regex, RegexBuilder};
use text::key;

use crate::reason::TraceReason;

/// How much memory the expressions for a trace take, in bytes.
pub(super) const MAX_PATTERN_BYTES: usize = 1 << 18;

/// An expression that takes so many bytes at most.
pub(super) fn compiled(pattern: &str, most_bytes: usize) -> Result<Regex, TraceReason> {
    let built = RegexBuilder::new(pattern).multi_line(true).size_limit(most_bytes).build();
    built.map_err(|error| {
        // Its mistakes have no kinds, only English.
        let english = error.to_string();
        let kinds = [
            ("size limit", key!("trace-pattern-large")),
            ("not supported", key!("trace-pattern-unsupported")),
            ("duplicate capture", key!("trace-pattern-twice")),
            ("closing", key!("trace-pattern-bracket")),
        ];
        let kind = kinds.into_iter().find(|(words, _)| english.contains(words));
        TraceReason::new(kind.map_or(key!("trace-pattern-wrong"), |(_, key)| key))
    })
}

/// An expression as JavaScript reads it: there a brace that begins no count is a letter.
pub(super) fn of_javascript(pattern: &str) -> Result<Regex, TraceReason> {
    let (mut strict, mut is_escaped) = (String::new(), false);
    for (at, letter) in pattern.char_indices() {
        let counts = || pattern[at + 1..].starts_with(|next: char| next.is_ascii_digit());
        if letter == '{' && !is_escaped && !counts() {
            strict.push('\\');
        }
        strict.push(letter);
        is_escaped = letter == '\\' && !is_escaped;
    }
    compiled(&strict, MAX_PATTERN_BYTES)
}
