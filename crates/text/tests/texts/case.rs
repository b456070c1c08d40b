//! Small letters.

use text::{ENGLISH, in_small_letters, small};

use text::CHINESE;
use text::RUSSIAN;

#[test]
fn in_all_that_the_page_says_small_letters_are_those_of_unicode() {
    for source in [ENGLISH, RUSSIAN, CHINESE] {
        assert_eq!(in_small_letters(source), source.to_lowercase());
    }
}

#[test]
fn every_letter_of_both_alphabets_has_its_small_one() {
    for letter in ('\0'..='\u{7f}').chain('\u{400}'..='\u{45f}') {
        assert_eq!(Some(small(letter)), letter.to_lowercase().next(), "{letter:?}");
    }
    assert_eq!(in_small_letters("ÀЁ中Z"), "Àё中z");
}
