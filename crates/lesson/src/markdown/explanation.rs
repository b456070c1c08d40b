//! A lesson page's explanation, which is revealed after the reader has done the page's task or
//! answered its question. Authors write it as a block quote whose first line is `[!EXPLANATION]`.
//!
//! The parser moves the explanation to the front of [`Page::notes`](crate::Page::notes), so that
//! displaying a page's body never gives away the answer.

use super::tree::{Block, Inline};

/// The first line of an explanation.
pub(crate) const MARKER: &str = "[!EXPLANATION]";

/// Returns the text after a quote's `>`, which at most three spaces may precede.
pub(crate) fn quoted_text(line: &str) -> Option<&str> {
    let text =
        line.trim_start_matches(' ').strip_prefix('>').filter(|_| !line.starts_with("    "))?;
    Some(text.trim_prefix(' '))
}

/// Returns whether a line of a block quote starts with the marker. A formatter may have escaped its brackets.
pub(crate) fn is_marked(text: &str) -> bool {
    let text = text.trim_start().replacen("\\[", "[", 1).replacen("\\]", "]", 1);
    text.get(..MARKER.len()).is_some_and(|start| start.eq_ignore_ascii_case(MARKER))
}

/// Removes the explanations from `body` and `notes`, and puts their content into one quote at the
/// front of `notes`. That quote starts with a paragraph that holds only the marker.
pub(crate) fn move_to_notes(body: &mut Vec<Block>, notes: &mut Vec<Block>) {
    let mut content = Vec::new();
    for blocks in [&mut *body, &mut *notes] {
        blocks.retain(|block| after_marker(block).map(|rest| content.extend(rest)).is_none());
    }
    if !content.is_empty() {
        content.insert(0, Block::Paragraph(vec![Inline::Text(MARKER.to_owned())]));
        notes.insert(0, Block::Quote(content));
    }
}

/// Returns the content of a quote that starts with the marker.
fn after_marker(block: &Block) -> Option<Vec<Block>> {
    let Block::Quote(blocks) = block else { return None };
    let [Block::Paragraph(line), later @ ..] = &blocks[..] else { return None };
    let [Inline::Text(first), rest @ ..] = &line[..] else { return None };
    let (marker, text) = first.split_at_checked(MARKER.len())?;
    if !marker.eq_ignore_ascii_case(MARKER) {
        return None;
    }
    let text = text.trim_start();
    let start = (!text.is_empty()).then(|| Inline::Text(text.to_owned()));
    let line = start.into_iter().chain(rest.iter().cloned());
    let line: Vec<_> = line.skip_while(|part| *part == Inline::Break).collect();
    let paragraph = (!line.is_empty()).then_some(Block::Paragraph(line));
    Some(paragraph.into_iter().chain(later.iter().cloned()).collect())
}

impl Block {
    /// Returns the content of this block if it is the explanation in a page's notes.
    #[must_use]
    pub fn as_explanation(&self) -> Option<&[Self]> {
        let Self::Quote(blocks) = self else { return None };
        let [Self::Paragraph(line), content @ ..] = &blocks[..] else { return None };
        matches!(&line[..], [Inline::Text(text)] if text == MARKER).then_some(content)
    }
}
