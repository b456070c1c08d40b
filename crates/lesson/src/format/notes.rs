//! Rewrites the speaker notes of a lesson file for a reader.
//!
//! This module does not use the Markdown parser, because the web app's binary does not include it.

use std::mem;

use super::parse::{Fence, NOTES_SEPARATOR, PAGE_SEPARATOR, numbered_lines};
use crate::markdown::explanation::{MARKER, is_marked, quoted_text};

/// Returns a lesson file without its speaker notes. An explanation among them stays.
#[must_use]
pub fn without_speaker_notes(text: &str) -> String {
    let mut kept = Vec::new();
    for (body, notes) in pages(text) {
        kept.extend(body.iter().map(|line| line.text));
        kept.extend(explanations(&notes.iter().map(Line::prose).collect::<Vec<_>>()));
    }
    kept.iter().flat_map(|line| [line, "\n"]).collect()
}

/// Returns a link's lesson with everything that release 0.2 showed to its readers marked as an explanation.
/// That is all notes of a lesson without an explanation, and otherwise each line that continues a quote.
/// Returns `None` if there is nothing to mark.
#[must_use]
pub fn notes_as_explanations(text: &str) -> Option<String> {
    let (pages, mut rewritten, mut is_changed) = (pages(text), String::new(), false);
    let lines = pages.iter().flat_map(|(body, notes)| body.iter().chain(notes));
    let has_explanation = lines.filter_map(|line| quoted_text(line.prose())).any(is_marked);
    for (body, notes) in &pages {
        rewritten.extend(body.iter().flat_map(|line| [line.text, "\n"]));
        match notes[..] {
            [] => {}
            _ if has_explanation => rewritten.extend([NOTES_SEPARATOR, "\n"]),
            _ => rewritten.extend([NOTES_SEPARATOR, "\n> ", MARKER, "\n>\n"]),
        }
        let (mut is_in_paragraph, mut fence) = (false, None);
        for line in notes {
            let quoted = quoted_text(line.prose());
            let continues = is_in_paragraph && quoted.is_none() && is_paragraph(line.prose());
            let was_in_fence = fence.is_some();
            fence = quoted.and_then(|text| fence_after(fence.take(), text));
            is_in_paragraph = continues
                || (!was_in_fence && quoted.is_some_and(|text| is_paragraph(without_bullet(text))));
            let needs_quote = continues || !has_explanation;
            is_changed |= needs_quote;
            rewritten.extend([if needs_quote { "> " } else { "" }, line.text, "\n"]);
        }
    }
    is_changed.then_some(rewritten)
}

/// Returns whether a line is certain to be the text of a paragraph.
fn is_paragraph(line: &str) -> bool {
    let first_word = line.split_whitespace().next().unwrap_or_default();
    line.contains(char::is_alphanumeric)
        && !first_word.trim_matches('#').is_empty()
        && !line.starts_with("    ")
        && !line.trim_start_matches(' ').starts_with(['<', '>', '\t'])
        && Fence::opened_by(0, line).is_none()
        && without_bullet(line) == line
}

/// Returns a line without the marker of a list item.
fn without_bullet(line: &str) -> &str {
    let (marker, text) =
        line.trim_start().split_once([' ', '\t']).unwrap_or((line.trim_start(), ""));
    let is_number =
        marker.strip_suffix(['.', ')']).is_some_and(|number| number.parse::<u32>().is_ok());
    if is_number || matches!(marker, "-" | "*" | "+") { text } else { line }
}

/// Returns the fence that is open after a line.
fn fence_after<'a>(fence: Option<Fence<'a>>, line: &'a str) -> Option<Fence<'a>> {
    match fence {
        Some(open) => Some(open).filter(|open| !open.is_closed_by(line)),
        None => Fence::opened_by(0, line),
    }
}

struct Line<'a> {
    text: &'a str,
    /// Whether the line belongs to a fenced code block.
    is_code: bool,
}

impl<'a> Line<'a> {
    /// Returns the text, or a blank line in place of code.
    fn prose(&self) -> &'a str {
        if self.is_code { "" } else { self.text }
    }
}

/// Splits a file into pages, each with the lines before and after its `???`.
fn pages(text: &str) -> Vec<(Vec<Line<'_>>, Vec<Line<'_>>)> {
    let (mut pages, mut body, mut notes) = (Vec::new(), Vec::new(), Vec::new());
    let (mut fence, mut is_in_notes) = (None::<Fence<'_>>, false);
    for (_, text) in numbered_lines(text) {
        let was_in_fence = fence.is_some();
        fence = fence_after(fence, text);
        let line = Line { text, is_code: was_in_fence || fence.is_some() };
        match line.prose() {
            PAGE_SEPARATOR => {
                pages.push((mem::replace(&mut body, vec![line]), mem::take(&mut notes)));
                is_in_notes = false;
            }
            _ if is_in_notes => notes.push(line),
            NOTES_SEPARATOR => is_in_notes = true,
            _ => body.push(line),
        }
    }
    pages.push((body, notes));
    pages
}

/// Returns the explanations in a page's notes, after the line that starts the notes.
fn explanations<'a>(mut notes: &[&'a str]) -> Vec<&'a str> {
    let mut kept = Vec::new();
    while let Some(start) = notes.iter().position(|line| quoted_text(line).is_some()) {
        let texts = notes[start..].iter().map(|line| quoted_text(line).unwrap_or(line).trim_end());
        let quote;
        let len = notes[start..].iter().take_while(|line| quoted_text(line).is_some()).count();
        (quote, notes) = notes[start..].split_at(len);
        let mut first_block =
            texts.skip_while(|text| text.is_empty()).take_while(|text| !text.is_empty());
        // An underline makes the marker part of a heading.
        let is_heading =
            first_block.any(|text| text.trim_matches(['=', '-', '>', ' ', '\t']).is_empty());
        let first = quote.iter().filter_map(|line| quoted_text(line)).find(|text| !text.is_empty());
        if first.is_some_and(is_marked) && !is_heading {
            kept.push(if kept.is_empty() { NOTES_SEPARATOR } else { "" });
            kept.extend(quote);
        }
    }
    kept
}
