//! Recognizes a line whose last value has lost its end.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use crate::format::MAX_NAMES;
use crate::input::wrappers;
use crate::model::digest::digest;

/// The length of the longest last word that is remembered, in bytes.
const MAX_WORD_BYTES: usize = 1_000;

/// What a file shows around a line.
pub(super) struct Surroundings<'a> {
    /// The lines that may hold the rest of its last value.
    pub(super) neighbors: [&'a str; 2],
    /// Whether the file ends without a line break after the value.
    pub(super) is_unterminated: bool,
    /// Whether the earlier lines may be in another file, as those of a rotated log are.
    pub(super) is_later_part: bool,
}

/// The values that have ended the lines of the current test.
#[derive(Default)]
pub(super) struct LastValues {
    /// The largest number, by the digest of its label.
    numbers: BTreeMap<u64, u64>,
    /// The recent words that are not just a number.
    words: BTreeSet<String>,
    highest_term: Option<u64>,
}

/// The value at the end of a line.
pub(super) struct LastValue<'a> {
    line: &'a str,
    is_number: bool,
    /// Whether it is shorter than the earlier values suggest, if they suggest anything.
    is_shorter: Option<bool>,
}

impl LastValues {
    /// Records and returns the value at the end of a step's line, which a marker for a gap may follow.
    pub(super) fn record<'a>(&mut self, line: &'a str, term: Option<u64>) -> LastValue<'a> {
        let text = without_marker(line).unwrap_or(line).trim_end();
        let before = text.trim_end_matches(|symbol: char| symbol.is_ascii_digit());
        let number: Option<u64> = text[before.len()..].parse().ok();
        let earlier = number.and_then(|number| {
            let highest_term = self.highest_term.filter(|_| term == Some(number));
            self.record_number(label(before), number).max(highest_term)
        });
        self.highest_term = self.highest_term.max(term);
        let digits = |number: u64| number.max(1).ilog10();
        let has_fewer_digits = earlier
            .zip(number)
            .map(|(earlier, number)| digits(number) < digits(earlier.saturating_add(1)));
        let is_prefix =
            self.record_word(text.rsplit(char::is_whitespace).next().unwrap_or_default());
        let is_shorter = if is_prefix { Some(true) } else { has_fewer_digits };
        LastValue { line, is_number: number.is_some(), is_shorter }
    }

    /// Records a number, and returns the largest earlier one with its label.
    fn record_number(&mut self, label: u64, number: u64) -> Option<u64> {
        let earlier = self.numbers.get(&label).copied();
        if earlier.is_some() || self.numbers.len() < MAX_NAMES {
            self.numbers.insert(label, number.max(earlier.unwrap_or_default()));
        }
        earlier
    }

    /// Records a word, and returns whether an earlier one continues it.
    fn record_word(&mut self, word: &str) -> bool {
        if is_number(word) || word.len() > MAX_WORD_BYTES {
            return false;
        }
        let mut later = self.words.range::<str, _>((Bound::Excluded(word), Bound::Unbounded));
        let is_prefix = later.next().is_some_and(|longer| longer.starts_with(word));
        if self.words.len() == MAX_NAMES {
            self.words.clear();
        }
        if !self.words.contains(word) {
            self.words.insert(word.to_owned());
        }
        is_prefix
    }
}

impl LastValue<'_> {
    /// Returns whether the value may be incomplete. Many whole files lack their last line break or
    /// have an ellipsis, so such a sign counts only if the value is shorter than expected.
    pub(super) fn is_cut(&self, around: &Surroundings) -> bool {
        let may_continue = |neighbor: &&str| {
            wrappers::marks_omission(neighbor)
                || self.is_number && starts_with_number(neighbor) && !starts_with_number(self.line)
        };
        let has_sign = without_marker(self.line).is_some()
            || around.is_unterminated
            || around.neighbors.iter().any(may_continue);
        let is_continued = self.line.ends_with("[...]")
            || around.neighbors.iter().any(|neighbor| is_number(neighbor));
        self.is_number && is_continued
            || has_sign && self.is_shorter.unwrap_or(self.is_number && around.is_later_part)
    }
}

/// Returns what identifies the field after this text: the last word, and the count of the numbers
/// that follow it.
fn label(before: &str) -> u64 {
    let words = before.trim_end_matches(|symbol: char| !symbol.is_alphabetic());
    let word = words.rsplit(|symbol: char| !symbol.is_alphabetic()).next();
    let numbers = before[words.len()..].split(|symbol: char| !symbol.is_ascii_digit());
    digest((word, numbers.filter(|number| !number.is_empty()).count()))
}

fn without_marker(line: &str) -> Option<&str> {
    // A terminal echoes Ctrl-C, and a file system may pad a file with zeros after a power failure.
    let markers = ["[...]", "...", "…", "^C", "\0"];
    markers
        .iter()
        .find(|marker| line.ends_with(**marker))
        .map(|marker| line.trim_end_matches(marker))
}

fn is_number(text: &str) -> bool {
    text.parse::<u64>().is_ok()
}

fn starts_with_number(line: &str) -> bool {
    line.split_whitespace().next().is_some_and(is_number)
}
