//! Turns the text of the request field into a value.

use raft::{MAX_VALUE_BYTES, Value, ValueError};

use crate::notice::Notice;

/// Returns the value for a typed text, or `None` if the text is blank. Values cannot contain
/// spaces, so `x = 3` becomes `x=3` and `SET 5` becomes `SET_5`.
///
/// # Errors
/// Returns the notice that explains why the text is not a value.
pub fn parse_typed_value(typed: &str) -> Result<Option<Value>, Notice> {
    let mut characters = typed.chars().filter(|character| !character.is_whitespace()).peekable();
    if characters.peek().is_some() && characters.all(is_invisible) {
        return Err(Notice::InvisibleValue);
    }
    let joined = |side: &str| side.split_whitespace().collect::<Vec<_>>().join("_");
    let stored = |typed: &str| typed.split('=').map(joined).collect::<Vec<_>>().join("=");
    match Value::new(&stored(typed)) {
        Ok(value) => Ok(Some(value)),
        Err(ValueError::Empty) => Ok(None),
        Err(ValueError::TooLong) => {
            let typed = typed.trim_start();
            let prefixes = typed.char_indices().map(|(end, _)| &typed[..end]);
            let fitting = prefixes.take_while(|prefix| stored(prefix).len() <= MAX_VALUE_BYTES);
            Err(Notice::LongValue(fitting.last().unwrap_or_default().trim_end().to_owned()))
        }
        Err(error) => Err(Notice::Value(error)),
    }
}

/// Returns whether a character draws nothing by itself. These are Unicode's default ignorable code
/// points, the annotation marks and the blank Braille pattern. [`Value`] accepts them, because
/// emoji and some scripts need them between other characters, and stored runs may contain them.
fn is_invisible(character: char) -> bool {
    matches!(
        u32::from(character),
        0xad | 0x34f | 0x61c | 0x115f..=0x1160 | 0x17b4..=0x17b5 | 0x180b..=0x180f
            | 0x200b..=0x200f | 0x202a..=0x202e | 0x2060..=0x206f | 0x2800 | 0x3164
            | 0xfe00..=0xfe0f | 0xfeff | 0xffa0 | 0xfff0..=0xfffb | 0x1bca0..=0x1bca3
            | 0x1d173..=0x1d17a | 0xe0000..=0xe0fff
    )
}
