//! Compiles untrusted regular expressions. `regex_lite` does not backtrack, so in the worst case,
//! matching time is proportional to the length of the line multiplied by the size of the
//! expression.

use regex_lite::{Regex, RegexBuilder};
use text::key;

use crate::model::reason::TraceReason;

/// The memory limit for all compiled expressions of one trace, in bytes.
pub(super) const MAX_PATTERN_BYTES: usize = 1 << 18;

/// Compiles an expression. Fails if the compiled form needs more than `max_bytes` of memory.
pub(super) fn compile(pattern: &str, max_bytes: usize) -> Result<Regex, TraceReason> {
    let built = RegexBuilder::new(pattern).multi_line(true).size_limit(max_bytes).build();
    built.map_err(|error| {
        // `regex_lite` has no error kinds, so we inspect the error message.
        let message = error.to_string();
        let kinds = [
            ("size limit", key!("trace-pattern-large")),
            ("not supported", key!("trace-pattern-unsupported")),
            ("duplicate capture", key!("trace-pattern-twice")),
            ("closing", key!("trace-pattern-bracket")),
        ];
        let kind = kinds.into_iter().find(|(phrase, _)| message.contains(phrase));
        TraceReason::new(kind.map_or(key!("trace-pattern-wrong"), |(_, key)| key))
    })
}

/// Compiles an expression written in JavaScript syntax. In that syntax, `{` is a literal character
/// unless it starts a repetition count such as `{2,3}`.
pub(super) fn compile_javascript(pattern: &str) -> Result<Regex, TraceReason> {
    let (mut strict, mut is_escaped) = (String::new(), false);
    for (at, character) in pattern.char_indices() {
        let starts_quantifier =
            || pattern[at + 1..].starts_with(|next: char| next.is_ascii_digit());
        if character == '{' && !is_escaped && !starts_quantifier() {
            strict.push('\\');
        }
        strict.push(character);
        is_escaped = character == '\\' && !is_escaped;
    }
    compile(&strict, MAX_PATTERN_BYTES)
}
