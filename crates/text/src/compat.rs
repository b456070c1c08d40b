//! The former names of renamed items. They keep existing programs compiling.

#[doc(hidden)]
#[deprecated(note = "use `to_lowercase_char`")]
#[must_use]
pub fn small(letter: char) -> char {
    crate::to_lowercase_char(letter)
}

#[doc(hidden)]
#[deprecated(note = "use `to_lowercase`")]
#[must_use]
pub fn in_small_letters(text: &str) -> String {
    crate::to_lowercase(text)
}

#[doc(hidden)]
#[deprecated(note = "use `display_width`")]
#[must_use]
pub fn letters(text: &str) -> usize {
    crate::display_width(text)
}

#[doc(hidden)]
#[deprecated(note = "use `truncate`")]
#[must_use]
pub fn shortened(text: &str, max: usize) -> String {
    crate::truncate(text, max)
}

#[cfg(feature = "ftl")]
#[doc(hidden)]
#[deprecated(note = "use `is_deferred`")]
#[must_use]
pub fn comes_later(name: &str) -> bool {
    crate::is_deferred(name)
}
