//! Recognizes a line that was cut off in the number with which a pattern ends, and runs into other output.

/// The number of digits that a timestamp adds at least, if it follows a number directly.
const TIMESTAMP_DIGITS: usize = 3;

/// The punctuation that ends a value.
const SEPARATORS: &str = ",;!?|)]}>\"'，。；、）";

/// How the matches of one pattern have ended.
#[derive(Default)]
pub(super) struct Endings {
    max_digits: Option<usize>,
    /// How many more numbers were followed by a separator than by attached text.
    separated_surplus: i64,
}

impl Endings {
    /// Records the number that ends a match, and returns whether it runs into the `rest` of its line.
    /// Attached text is no sign of that in a log that usually has some, as in `T5L`.
    pub(super) fn record(&mut self, number: &str, rest: &str) -> bool {
        let is_attached = match rest.as_bytes() {
            [b'.' | b':', after @ ..] => after.first().is_some_and(u8::is_ascii_digit),
            _ => rest.starts_with(|next: char| !next.is_whitespace() && !SEPARATORS.contains(next)),
        };
        let is_unusual = is_attached && self.separated_surplus > 0;
        self.separated_surplus += if is_attached { -1 } else { 1 };
        let has_jumped = self.max_digits.is_some_and(|max| number.len() >= max + TIMESTAMP_DIGITS);
        self.max_digits = self.max_digits.max(Some(number.len()));
        is_unusual || has_jumped && !rest.trim().is_empty()
    }
}
