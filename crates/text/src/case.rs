//! Lowercasing for the alphabets of the supported languages. The standard library's `to_lowercase`
//! would add Unicode's full case tables to the page's download.

/// The offset from an uppercase letter to its lowercase form, for the Latin letters A to Z and the
/// Cyrillic letters А to Я.
const BASIC_OFFSET: u32 = 0x20;

/// The offset from an uppercase letter to its lowercase form, for the Cyrillic letters Ѐ to Џ. This
/// range includes the Russian Ё.
const EXTENDED_OFFSET: u32 = 0x50;

/// Lowercases an ASCII or Cyrillic letter. Any other character is returned unchanged.
#[must_use]
pub fn to_lowercase_char(letter: char) -> char {
    let offset = match letter {
        'A'..='Z' | 'А'..='Я' => BASIC_OFFSET,
        'Ѐ'..='Џ' => EXTENDED_OFFSET,
        _ => 0,
    };
    char::from_u32(letter as u32 + offset).unwrap_or(letter)
}

/// Lowercases a string by applying [`to_lowercase_char`] to each character.
#[must_use]
pub fn to_lowercase(text: &str) -> String {
    text.chars().map(to_lowercase_char).collect()
}
