//! Lowercasing.

use text::{Locale, to_lowercase, to_lowercase_char};

#[test]
fn lowercasing_matches_unicode_for_every_catalog() {
    for source in Locale::all().map(Locale::catalog) {
        assert_eq!(to_lowercase(source), source.to_lowercase());
    }
}

#[test]
fn all_ascii_and_cyrillic_letters_are_lowercased() {
    for letter in ('\0'..='\u{7f}').chain('\u{400}'..='\u{45f}') {
        assert_eq!(Some(to_lowercase_char(letter)), letter.to_lowercase().next(), "{letter:?}");
    }
    assert_eq!(to_lowercase("ÀЁ中Z"), "Àё中z");
}
