//! Turns the text of the request field into a value.

use raft::{MAX_VALUE_BYTES, Value, ValueError};

use crate::notice::Notice;

/// Returns the value for a typed text, or `None` if the text is blank. Values cannot contain
/// spaces, so `x = 3` becomes `x=3` and `SET 5` becomes `SET_5`.
///
/// # Errors
/// Returns the notice that explains why the text is not a value.
pub fn parse_typed_value(typed: &str) -> Result<Option<Value>, Notice> {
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
