//! The keywords that have more than one spelling.

use crate::language::instruction::Instruction;

/// The older spellings, each with the documented one. Both are accepted.
const OLD_SPELLINGS: [(&str, &str); 7] = [
    ("note", "message"),
    ("notes", "messages"),
    ("mend", "restore"),
    ("trouble", "faults"),
    ("split", "partition"),
    ("refused", "rejected"),
    ("refused", "denied"),
];

/// Returns the older spelling of a word, or the word itself if it has none.
fn old_spelling(word: &str) -> &str {
    OLD_SPELLINGS.iter().find(|(_, documented)| *documented == word).map_or(word, |(old, _)| old)
}

/// Returns whether two words are spellings of one keyword.
pub(crate) fn is_same_keyword(one: &str, other: &str) -> bool {
    old_spelling(one) == old_spelling(other)
}

impl Instruction {
    /// Returns the line as run files, links and rooms store it. Those formats keep the older
    /// spellings, because programs read them.
    #[must_use]
    pub fn stored_line(&self) -> String {
        // A value is never mistaken for a keyword: it has no spaces, and is quoted or ends in `@term`.
        self.to_string().split(' ').map(old_spelling).collect::<Vec<_>>().join(" ")
    }
}
