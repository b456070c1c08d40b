//! The text of an entry's cell, in the log table and on a message.

use raft::Payload;

/// The [length](text_length) of the longest value that is cut only as a last resort.
pub const USUAL_LENGTH: usize = 8;

/// What a cell shows of a value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CellText {
    /// The value, or its beginning and its end.
    pub text: String,
    /// Whether the term could be read as part of the value, and is therefore drawn as a badge.
    pub has_term_badge: bool,
}

impl CellText {
    /// Shortens a payload to `max_length`, as counted by [`text_length`].
    #[must_use]
    pub fn new(payload: &Payload, max_length: usize) -> Self {
        let text = shortened(short_value(payload), max_length);
        let is_letter =
            text.chars().count() == 1 && !text.starts_with(|c: char| c.is_ascii_digit());
        Self { has_term_badge: payload.value().is_some() && !is_letter, text }
    }

    /// Returns whether the text has several characters, and is therefore drawn smaller.
    #[must_use]
    pub fn is_long(&self) -> bool {
        self.text.chars().count() > 1
    }
}

/// Estimates the width of a value in bold type, in multiples of its font size. Unlike a label, a
/// value may consist of capitals only.
#[must_use]
pub fn value_width(text: &str) -> f64 {
    let width = |character| match character {
        ' ' | ',' => 0.28,
        'Ж' | 'Ф' | 'Ш' | 'Щ' | 'Ы' | 'Ю' => 0.92,
        'm' | 'w' | 'M' | 'W' | '%' | '∅' | 'М' | 'ж' | 'ф' | 'ш' | 'щ' | 'ы' | 'ю' => 0.8,
        'A'..='Z' | 'À'..='Þ' | 'Ѐ'..='Я' => 0.66,
        ..='\u{7ff}' => 0.56,
        // Emoji are wider than Chinese characters.
        '☀'..='➿' | '\u{10000}'.. => 1.3,
        '…' => 1.0,
        _ => 1.08,
    };
    text.chars().map(width).sum()
}

/// Returns an entry's value. A configuration entry appears as `C`, or as `C±` if it is a joint
/// configuration. A no-op appears as `∅`.
#[must_use]
pub fn short_value(payload: &Payload) -> String {
    match (payload.members(), payload.value()) {
        (Some(members), _) => if members.is_joint() { "C±" } else { "C" }.to_owned(),
        (None, Some(value)) => value.to_string(),
        (None, None) => "∅".to_owned(),
    }
}

/// Returns the number of characters in a text, counting a Chinese one as two.
#[must_use]
pub fn text_length(text: &str) -> usize {
    text.chars().map(char_length).sum()
}

fn char_length(character: char) -> usize {
    if character.len_utf8() > 2 { 2 } else { 1 }
}

/// Replaces the middle of a long value with an ellipsis. Similar values, such as `counter=10` and
/// `counter=20`, mostly differ at their end.
#[must_use]
pub fn shortened(value: String, max_length: usize) -> String {
    let mut characters: Vec<char> = value.chars().collect();
    let length = |characters: &[char]| characters.iter().copied().map(char_length).sum::<usize>();
    if length(&characters) <= max_length {
        return value;
    }
    while characters.len() > 2 && length(&characters) + char_length('…') > max_length {
        characters.remove((characters.len() - 1) / 2);
    }
    characters.insert(characters.len() / 2, '…');
    characters.into_iter().collect()
}
