//! The name of a file, which stands for the server in lines that do not name one.

use text::key;

use crate::model::reason::TraceReason;

/// The words that, followed by a number, make a file's name that of a server, as in `node3`.
const SERVER_WORDS: [&str; 7] = ["node", "server", "peer", "member", "replica", "n", "s"];

/// The maximum length of a server's number in a file's name.
const MAX_DIGITS: usize = 2;

/// A file's name without its directory and extension, and those of all files of its trace.
#[derive(Clone, Default)]
pub(crate) struct FileName {
    pub(crate) own: String,
    pub(crate) all: Vec<String>,
    /// Whether the file's path is that of a stream, or names the same server as another file's.
    pub(crate) has_doubtful_path: bool,
}

/// Returns whether one of these paths may fail to identify a server of its own.
pub(crate) fn is_doubtful_path(path: &str, all: &[String]) -> bool {
    let is_stream = ["-", "/dev/stdin"].contains(&path) || path.contains("/fd/");
    let own = server_number(path);
    is_stream || own.is_some() && all.iter().filter(|other| server_number(other) == own).count() > 1
}

/// Returns the number of the last name in a path that is like `node3` or `Node-03`.
fn server_number(path: &str) -> Option<u64> {
    path.rmatch_indices(|symbol: char| symbol.is_ascii_digit()).find_map(|(digit, _)| {
        let before = path[..digit].trim_end_matches(['-', '_']);
        let letters = before.rsplit(|symbol: char| !symbol.is_alphabetic()).next()?;
        numbers(&path[digit..]).next().filter(|_| is_server_word(letters))?.parse().ok()
    })
}

/// Returns the number of a name that can only be one server's, such as `node3`, `raft-node3.log.1` or
/// `n3/raft.log`. In `raft-n3`, the letter may stand for a size or a seed.
fn own_server_number(name: &str) -> Option<u64> {
    let stem = |part| str::split(part, ".log").next().unwrap_or(part);
    let part = name.rsplit(['/', '\\']).map(stem).find(|part| numbers(part).next().is_some())?;
    let before = part.split(|symbol: char| symbol.is_ascii_digit()).next()?;
    let last_word = before.split(['-', '_', '.']).rfind(|word| !word.is_empty())?;
    let is_named = is_server_word(before) || last_word.len() > 1 && is_server_word(last_word);
    last_number(part).filter(|_| is_named && numbers(part).count() == 1)
}

/// Returns a name without the number at its end.
pub(crate) fn word(name: &str) -> &str {
    name.trim_end_matches(|character: char| character.is_ascii_digit())
}

/// Returns the numbers in a name, as digits. One after `#` only tells equal names apart.
fn numbers(name: &str) -> impl DoubleEndedIterator<Item = &str> {
    let name = name.split('#').next().unwrap_or(name);
    name.split(|character: char| !character.is_ascii_digit()).filter(|digits| !digits.is_empty())
}

fn last_number(name: &str) -> Option<u64> {
    numbers(name).next_back()?.parse().ok()
}

/// Returns a name without the suffixes that rotating or copying a file adds, as in `.log.1` or `node2-old`.
fn without_suffixes(name: &str) -> &str {
    let start = name.rfind(['/', '\\']).map_or(0, |slash| slash + 1);
    let file = &name[start..];
    let after_number = |digit: usize| {
        file.len() - file[digit..].trim_start_matches(|symbol: char| symbol.is_ascii_digit()).len()
    };
    let digit = file.find(|symbol: char| symbol.is_ascii_digit());
    let end = digit.filter(|digit| is_server_word(&file[..*digit])).map(after_number);
    &name[..start + end.or(file.find(['.', '#'])).unwrap_or(file.len())]
}

fn is_server_word(word: &str) -> bool {
    SERVER_WORDS.iter().any(|known| word.trim_end_matches(['-', '_']).eq_ignore_ascii_case(known))
}

/// Returns whether `name` is `base`, perhaps followed by a separator and more text.
fn extends(name: &str, base: &str) -> bool {
    name.strip_prefix(base).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
}

/// Returns a name without its directory.
fn base(name: &str) -> &str {
    name.rsplit(['/', '\\']).next().unwrap_or_default()
}

/// Returns whether two files may both belong to one server's log. A different directory implies a different
/// server only if the file name has no number and neither path is a suffix of the other.
fn may_be_one_log(one: &str, other: &str) -> bool {
    let has_number = numbers(base(one)).next().is_some();
    let [one, other] =
        [one, other].map(|name| if has_number { base(name) } else { name.trim_prefix("./") });
    let includes = |long: &str, short: &str| {
        extends(long, short)
            || long.strip_suffix(short).is_some_and(|directory| directory.ends_with(['/', '\\']))
    };
    includes(one, other) || includes(other, one)
}

impl FileName {
    /// Returns the number of a name such as `node3`, or else the last one, unless it is also another name's last.
    pub(crate) fn number(&self) -> Option<u64> {
        let is_unique = |number: &u64| {
            self.all.iter().filter(|name| last_number(name) == Some(*number)).count() == 1
        };
        own_server_number(&self.own).or_else(|| last_number(&self.own).filter(is_unique))
    }

    /// Returns whether no other file could be an earlier or a later part of this one.
    pub(crate) fn is_unique(&self) -> bool {
        let own = without_suffixes(&self.own);
        let others = self.all.iter().map(|name| without_suffixes(name));
        others.filter(|other| may_be_one_log(own, other)).count() == 1
    }

    /// Returns whether neither the name nor the path suggests that the file is only a part of a log. A
    /// long number may be a date.
    pub(crate) fn is_whole_log(&self) -> bool {
        self.is_unique()
            && !self.has_doubtful_path
            && numbers(base(&self.own)).all(|digits| digits.len() <= MAX_DIGITS)
    }

    /// Returns whether the name is one such as `node3`.
    pub(crate) fn is_named_like_a_server(&self) -> bool {
        own_server_number(&self.own).is_some()
    }

    /// Returns the warning that replaces a violation if nothing confirms the name.
    pub(crate) fn guess() -> TraceReason {
        TraceReason::new(key!("trace-server-guessed"))
    }
}
