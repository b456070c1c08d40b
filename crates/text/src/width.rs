//! Estimates the width of a text without a browser.

/// The first full-width character. Chinese characters and punctuation come after it.
const FIRST_WIDE: char = '\u{2e80}';

/// Returns the width of a text in letters. A Chinese character counts as two.
#[must_use]
pub fn letters(text: &str) -> usize {
    text.chars().map(width).sum()
}

/// Truncates a text to a width of at most `max` letters, adding an ellipsis if it was cut.
#[must_use]
pub fn shortened(text: &str, max: usize) -> String {
    if letters(text) <= max {
        return text.to_owned();
    }
    let mut left = max.saturating_sub(1);
    let has_room = |c: &char| {
        let room = left.checked_sub(width(*c));
        left = room.unwrap_or(0);
        room.is_some()
    };
    let kept: String = text.chars().take_while(has_room).collect();
    if kept.is_empty() { kept } else { format!("{}…", kept.trim_end()) }
}

fn width(c: char) -> usize {
    if c < FIRST_WIDE { 1 } else { 2 }
}
