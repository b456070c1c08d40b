//! The name of a file, which stands for the server in lines that do not name one.

use text::key;

use crate::model::reason::TraceReason;

/// The words that, followed by a number, make a file's name that of a server, as in `node3`.
const SERVER_WORDS: [&str; 7] = ["node", "server", "peer", "member", "replica", "n", "s"];

/// A file's name without its directory and extension, and those of all files of its trace.
#[derive(Clone, Default)]
pub(crate) struct FileName {
    pub(crate) own: String,
    pub(crate) all: Vec<String>,
}

/// Returns a name without the number at its end.
fn word(name: &str) -> &str {
    name.trim_end_matches(|character: char| character.is_ascii_digit())
}

impl FileName {
    /// Returns the last number in the name. One after `#` only tells equal names apart.
    pub(super) fn number(&self) -> Option<u64> {
        let mut numbers =
            self.own.split('#').next()?.rsplit(|character: char| !character.is_ascii_digit());
        numbers.find_map(|digits| digits.parse().ok())
    }

    /// Returns whether the file holds one server's lines: it is one of several, or is named so.
    pub(super) fn is_one_servers(&self) -> bool {
        let word = word(&self.own).trim_end_matches(['-', '_']);
        let is_server_word = SERVER_WORDS.iter().any(|known| word.eq_ignore_ascii_case(known));
        self.all.len() > 1 || is_server_word && self.number().is_some()
    }

    /// Returns whether some file has this server's name, except perhaps for the number.
    pub(super) fn is_spelled_like(&self, server: &str) -> bool {
        self.all.iter().any(|name| word(name) == word(server))
    }

    /// Returns the warning that replaces a violation if nothing confirms the name.
    pub(super) fn guess() -> TraceReason {
        TraceReason::new(key!("trace-server-guessed"))
    }
}
