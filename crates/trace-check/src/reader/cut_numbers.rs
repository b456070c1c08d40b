//! Recognizes a line whose last number has lost some of its digits.

use std::collections::BTreeMap;

use crate::format::MAX_NAMES;
use crate::input::wrappers;
use crate::model::digest::digest;

/// What a file shows around a line that ends in a number.
pub(super) struct Surroundings<'a> {
    /// The lines that may hold the rest of the number.
    pub(super) neighbors: [&'a str; 2],
    /// Whether the file ends without a line break after the number.
    pub(super) is_unterminated: bool,
    /// Whether the earlier lines may be in another file, as those of a rotated log are.
    pub(super) is_later_part: bool,
}

/// The largest number that has ended a line of the current test, by the digest of the word before it.
#[derive(Default)]
pub(super) struct LastNumbers(BTreeMap<u64, u64>);

/// The number at the end of a line.
pub(super) struct LastNumber<'a> {
    line: &'a str,
    /// Whether it has fewer digits than the number that would follow the earlier ones, if there are any.
    is_shorter: Option<bool>,
}

impl LastNumbers {
    /// Records and returns the number at the end of a line, which a marker for a gap may follow.
    pub(super) fn record<'a>(&mut self, line: &'a str) -> Option<LastNumber<'a>> {
        let text = without_marker(line).unwrap_or(line).trim_end();
        let before = text.trim_end_matches(|symbol: char| symbol.is_ascii_digit());
        let number: u64 = text[before.len()..].parse().ok()?;
        let word = digest(before.trim_end().rsplit(' ').next());
        let earlier = self.0.get(&word).copied();
        if earlier.is_some() || self.0.len() < MAX_NAMES {
            self.0.insert(word, number.max(earlier.unwrap_or_default()));
        }
        let is_longer = |earlier: u64| earlier.saturating_add(1).ilog10() > number.max(1).ilog10();
        Some(LastNumber { line, is_shorter: earlier.map(is_longer) })
    }
}

impl LastNumber<'_> {
    /// Returns whether the number may be incomplete. Many whole files lack their last line break or
    /// have an ellipsis, so such a sign counts only if the number is shorter than expected.
    pub(super) fn is_cut(&self, around: &Surroundings) -> bool {
        let may_continue = |neighbor: &&str| {
            wrappers::marks_omission(neighbor)
                || starts_with_number(neighbor) && !starts_with_number(self.line)
        };
        let has_sign = without_marker(self.line).is_some()
            || around.is_unterminated
            || around.neighbors.iter().any(may_continue);
        self.line.ends_with("[...]")
            || around.neighbors.iter().any(|neighbor| is_number(neighbor))
            || has_sign && self.is_shorter.unwrap_or(around.is_later_part)
    }
}

fn without_marker(line: &str) -> Option<&str> {
    ["[...]", "...", "…"].iter().find_map(|marker| line.strip_suffix(marker))
}

fn is_number(text: &str) -> bool {
    text.parse::<u64>().is_ok()
}

fn starts_with_number(line: &str) -> bool {
    line.split_whitespace().next().is_some_and(is_number)
}
