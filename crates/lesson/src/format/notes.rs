//! Removes the speaker notes from a lesson file.
//!
//! This module does not use the Markdown parser, because the web app's binary does not include it.

use super::parse::{Fence, NOTES_SEPARATOR, PAGE_SEPARATOR, numbered_lines};
use crate::markdown::explanation::MARKER;

/// Returns a lesson file without its speaker notes. An explanation among them stays.
#[must_use]
pub fn without_speaker_notes(text: &str) -> String {
    let mut kept = Vec::new();
    // The page's notes so far, with a blank line in place of each line of a code block.
    let mut notes: Option<Vec<&str>> = None;
    let mut fence: Option<Fence<'_>> = None;
    for (number, line) in numbered_lines(text) {
        let was_in_fence = fence.is_some();
        fence = match fence {
            Some(open) => Some(open).filter(|open| !open.is_closed_by(line)),
            None => Fence::opened_by(number, line),
        };
        let is_code = was_in_fence || fence.is_some();
        match &mut notes {
            Some(page_notes) if line == PAGE_SEPARATOR && !is_code => {
                kept.extend(explanations(page_notes));
                kept.push(line);
                notes = None;
            }
            Some(page_notes) => page_notes.push(if is_code { "" } else { line }),
            None if line == NOTES_SEPARATOR && !is_code => notes = Some(Vec::new()),
            None => kept.push(line),
        }
    }
    kept.extend(explanations(&notes.unwrap_or_default()));
    kept.iter().flat_map(|line| [line, "\n"]).collect()
}

/// Returns the explanations in a page's notes, after the line that starts the notes.
fn explanations<'a>(mut notes: &[&'a str]) -> Vec<&'a str> {
    let mut kept = Vec::new();
    while let Some(start) = notes.iter().position(|line| quoted_text(line).is_some()) {
        let quote;
        (quote, notes) = notes[start..].split_at(quote_len(&notes[start..]));
        let first = quote.iter().filter_map(|line| quoted_text(line)).find(|text| !text.is_empty());
        let marker = first.and_then(|text| text.get(..MARKER.len()));
        if marker.is_some_and(|marker| marker.eq_ignore_ascii_case(MARKER)) {
            kept.push(if kept.is_empty() { NOTES_SEPARATOR } else { "" });
            kept.extend(quote);
        }
    }
    kept
}

/// Returns the number of lines in the block quote that `lines` starts with. A line without `>`
/// continues a quoted paragraph, unless it starts a heading or a list.
fn quote_len(lines: &[&str]) -> usize {
    let starts_block = |line: &str| {
        let first_word = line.split_whitespace().next().unwrap_or_default();
        matches!(first_word, "-" | "*" | "+" | "1." | "1)")
            || first_word.trim_matches('#').is_empty()
    };
    let continues = |pair: &&[&str]| {
        quoted_text(pair[1]).is_some()
            || (quoted_text(pair[0]) != Some("") && !starts_block(pair[1]))
    };
    1 + lines.windows(2).take_while(continues).count()
}

fn quoted_text(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix('>').map(str::trim_start)
}
