//! Turns section numbers such as §5.4.2 into links to the Raft paper.

use std::ops::{Range, RangeInclusive};

/// The URL of the extended Raft paper, to which a page number is appended.
const PAPER_URL: &str = "https://raft.github.io/raft.pdf#page=";

/// The sections of the paper and their pages.
const SECTION_PAGES: [(&str, u8); 23] = [
    ("1", 1),
    ("2", 1),
    ("3", 2),
    ("4", 3),
    ("5", 3),
    ("5.1", 5),
    ("5.2", 5),
    ("5.3", 6),
    ("5.4", 8),
    ("5.4.1", 8),
    ("5.4.2", 8),
    ("5.4.3", 9),
    ("5.5", 10),
    ("5.6", 10),
    ("6", 10),
    ("7", 11),
    ("8", 13),
    ("9", 13),
    ("9.1", 13),
    ("9.2", 14),
    ("9.3", 15),
    ("10", 15),
    ("11", 16),
];

/// The URL of Ongaro's dissertation, which covers topics that the paper omits.
const DISSERTATION_URL: &str =
    "https://github.com/ongardie/dissertation/blob/master/stanford.pdf?raw=true";

/// The chapters of the dissertation that have numbered sections.
const DISSERTATION_CHAPTERS: RangeInclusive<u8> = 2..=12;

/// A section number that comes after one of these words refers to the dissertation.
const DISSERTATION_PREFIXES: [&str; 5] =
    ["dissertation", "диссертация", "диссертации", "博士论文", "学位论文"];
/// A section number that comes before one of these phrases refers to the dissertation.
const DISSERTATION_SUFFIXES: [&str; 2] = [" of the dissertation", " диссертации"];

/// Returns the byte range and URL of each section reference in `text`.
pub(super) fn references(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    text.match_indices('§').filter_map(|(at, sign)| {
        let number = number_at_start(&text[at + sign.len()..]);
        let end = at + sign.len() + number.len();
        let url = if !number.is_empty() && mentions_dissertation(&text[..at], &text[end..]) {
            DISSERTATION_URL.to_owned()
        } else {
            url(number)?
        };
        Some((at..end, url))
    })
}

/// Returns the section number at the start of `text`, without a trailing period.
fn number_at_start(text: &str) -> &str {
    let ends_number = |c: char| !c.is_ascii_digit() && c != '.';
    text[..text.find(ends_number).unwrap_or(text.len())].trim_end_matches('.')
}

fn mentions_dissertation(before: &str, after: &str) -> bool {
    let before = before.trim_end_matches([' ', '\u{a0}', ',', '(']);
    let last_word = before.rsplit([' ', '(']).next().unwrap_or_default().to_lowercase();
    DISSERTATION_PREFIXES.iter().any(|word| last_word.ends_with(word))
        || DISSERTATION_SUFFIXES.iter().any(|suffix| after.starts_with(suffix))
}

/// Returns the URL of a section of the paper. If the paper has no such section, falls back to the
/// dissertation.
fn url(section: &str) -> Option<String> {
    if let Some((_, page)) = SECTION_PAGES.iter().find(|(name, _)| *name == section) {
        return Some(format!("{PAPER_URL}{page}"));
    }
    let chapter = section.split_once('.')?.0.parse().ok()?;
    DISSERTATION_CHAPTERS.contains(&chapter).then(|| DISSERTATION_URL.to_owned())
}
