//! Estimates the display width of a string without measuring it in a browser, and converts
//! full-width characters.

/// The first character that we treat as full-width. Chinese characters and Chinese punctuation come
/// after it.
const FIRST_WIDE: char = '\u{2e80}';

/// Returns the display width of a string in columns. A Chinese character takes two columns, and any
/// other character takes one.
#[must_use]
pub fn display_width(text: &str) -> usize {
    text.chars().map(width).sum()
}

/// Truncates a string to at most `max` columns, adding an ellipsis if anything was removed.
#[must_use]
pub fn truncate(text: &str, max: usize) -> String {
    if display_width(text) <= max {
        return text.to_owned();
    }
    let mut remaining = max.saturating_sub(1);
    let fits = |c: &char| {
        let left = remaining.checked_sub(width(*c));
        remaining = left.unwrap_or(0);
        left.is_some()
    };
    let prefix: String = text.chars().take_while(fits).collect();
    if prefix.is_empty() { prefix } else { format!("{}…", prefix.trim_end()) }
}

/// Replaces the full-width letters, digits, signs and spaces of a Chinese input method with ASCII.
#[must_use]
pub fn to_half_width(text: &str) -> String {
    let narrow = |character: char| match character {
        '\u{3000}' => ' ',
        '！'..='～' => char::from(b'!' + (character as u32 - '！' as u32) as u8),
        _ => character,
    };
    text.chars().map(narrow).collect()
}

fn width(c: char) -> usize {
    if c < FIRST_WIDE { 1 } else { 2 }
}
