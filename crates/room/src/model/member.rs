//! The IDs and names of a room's members.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::rejection::RoomRejection;
use crate::limits::MAX_NAME_CHARS;

/// The id of a participant or an additional presenter page, assigned in order of arrival.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ParticipantId(pub u32);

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
    is_valid.ok_or(RoomRejection::Name)
}

/// Appends a number to a name that is taken, as in `Anna (2)`.
pub(crate) fn distinct_name(name: &str, taken: &BTreeSet<&str>) -> String {
    let (mut distinct, mut number) = (name.to_owned(), 1);
    while !name.is_empty() && taken.contains(distinct.as_str()) {
        number += 1;
        distinct = format!("{name} ({number})");
    }
    distinct
}

/// Returns whether a character is a control character, a bidirectional format character or a blank
/// filler.
fn is_invisible(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{61C}' | '\u{200B}' | '\u{200E}' | '\u{200F}' | '\u{FEFF}')
        || matches!(c, '\u{2028}'..='\u{202E}' | '\u{2060}'..='\u{206F}')
        || matches!(c, '\u{115F}' | '\u{1160}' | '\u{2800}' | '\u{3164}' | '\u{FFA0}')
}
