//! The validation of participants' names.

use super::rejection::RoomRejection;
use crate::limits::MAX_NAME_CHARS;

/// The zero-width non-joiner and zero-width joiner. They are needed in Persian, in Indic scripts
/// and in emoji sequences.
const JOINERS: [char; 2] = ['\u{200C}', '\u{200D}'];

/// Checks that a name is not too long and has no invisible characters. Joiners are allowed, but not
/// at the start of the name and not two in a row.
pub(super) fn check_name(name: &str) -> Result<(), RoomRejection> {
    let is_valid = name.is_empty()
        || (name.chars().count() <= MAX_NAME_CHARS
            && !name.chars().any(is_invisible)
            && !name.starts_with(JOINERS)
            && name.split_terminator(JOINERS).all(|part| !part.is_empty()));
    if is_valid { Ok(()) } else { Err(RoomRejection::Name) }
}

/// Returns whether a character is a control character, a bidirectional format character or a blank
/// filler.
fn is_invisible(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{61C}' | '\u{200B}' | '\u{200E}' | '\u{200F}' | '\u{FEFF}')
        || matches!(c, '\u{2028}'..='\u{202E}' | '\u{2060}'..='\u{206F}')
        || matches!(c, '\u{115F}' | '\u{1160}' | '\u{2800}' | '\u{3164}' | '\u{FFA0}')
}
