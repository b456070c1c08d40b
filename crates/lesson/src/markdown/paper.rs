//! Links from section numbers such as §5.4.2 to the Raft paper.

use std::ops::Range;

/// The URL of the extended Raft paper, to which a page number is appended.
const PAPER: &str = "https://raft.github.io/raft.pdf#page=";

/// The sections of the paper and their pages.
const PAGES: [(&str, u8); 23] = [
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
const DISSERTATION: &str =
    "https://github.com/ongardie/dissertation/blob/master/stanford.pdf?raw=true";

/// The dissertation sections that lessons cite. None of these numbers occurs in the paper.
const IN_DISSERTATION: [&str; 6] = ["3.10", "4.1", "4.2.1", "6.2", "6.4", "9.6"];

/// Returns the byte range and URL of each section reference in a text.
pub(super) fn references(text: &str) -> impl Iterator<Item = (Range<usize>, String)> {
    text.match_indices('§').filter_map(|(at, sign)| {
        let number = number_at_start(&text[at + sign.len()..]);
        Some((at..at + sign.len() + number.len(), url(number)?))
    })
}

/// Returns the section number at the start of a text, without a trailing period.
fn number_at_start(text: &str) -> &str {
    let is_other = |letter: char| !letter.is_ascii_digit() && letter != '.';
    text[..text.find(is_other).unwrap_or(text.len())].trim_end_matches('.')
}

fn url(section: &str) -> Option<String> {
    let page = PAGES.iter().find(|(name, _)| *name == section).map(|(_, page)| page);
    let in_paper = page.map(|page| format!("{PAPER}{page}"));
    in_paper.or_else(|| IN_DISSERTATION.contains(&section).then(|| DISSERTATION.to_owned()))
}
