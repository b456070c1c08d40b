//! Parsing and matching of lesson search queries. The words of a query are stemmed, because people
//! rarely type the exact form that a lesson uses.

use text::to_lowercase;

/// The lowest code point that is treated as Chinese. Chinese is written without spaces between
/// words.
const FIRST_CHINESE: char = '\u{2e80}';

/// The characters that separate words. The period is not among them, because it occurs in section
/// numbers such as 5.4.
const PUNCTUATION: &str = "?!,:;()\"“”«»？！，。：；、（）";

/// Common English and Russian words that are ignored, because they say nothing about a query's
/// topic.
const STOP_WORDS: &str = "a after an and are as at be before by can do does for happen happens \
    how i if in is it its may my of on or raft should that the to we what when which why will with \
    would you \
    а в если зачем и из как какой когда ли на нужен нужна нужно от по почему при с у что это";

/// An approximate match compares only this many letters at the start of each word.
const APPROXIMATE_PREFIX_CHARS: usize = 5;

/// A parsed query.
pub(super) struct Query {
    /// The stems of all words.
    all_stems: Vec<String>,
    /// The stems of all words except stop words. If the query consists entirely of stop words, we
    /// keep them all.
    pub(super) stems: Vec<String>,
}

impl Query {
    pub(super) fn parse(text: &str) -> Self {
        let text = normalize(text);
        let words = || split_words(&text);
        let is_significant = |word: &&str| !STOP_WORDS.split(' ').any(|stop| stop == *word);
        let all_stems: Vec<_> = words().map(|word| stem(word).to_owned()).collect();
        let stems: Vec<_> =
            words().filter(is_significant).map(|word| stem(word).to_owned()).collect();
        Self { stems: if stems.is_empty() { all_stems.clone() } else { stems }, all_stems }
    }

    /// Returns a more tolerant query, with shorter stems and with Chinese phrases split into
    /// overlapping pairs of characters.
    pub(super) fn approximate(&self) -> Self {
        let mut stems: Vec<String> = Vec::new();
        for stem in &self.stems {
            let letters: Vec<char> = stem.chars().collect();
            for run in letters.chunk_by(|a, b| (*a >= FIRST_CHINESE) == (*b >= FIRST_CHINESE)) {
                if run[0] >= FIRST_CHINESE {
                    stems.extend(run.windows(2).map(String::from_iter));
                } else {
                    stems.push(run.iter().take(APPROXIMATE_PREFIX_CHARS).collect());
                }
            }
        }
        Self { all_stems: self.all_stems.clone(), stems }
    }

    /// Returns how many of the query's words occur in `text`, which must be normalized.
    pub(super) fn count_in(&self, text: &str) -> usize {
        self.stems.iter().filter(|word| has_prefix(text, word)).count()
    }

    /// Returns whether all of the query's words occur in `text`, which must be normalized.
    pub(super) fn occurs_in(&self, text: &str) -> bool {
        self.stems.iter().all(|word| has_prefix(text, word))
    }

    /// Returns whether `text` consists of exactly the query's words, ignoring word endings such as
    /// plurals. `text` must be normalized.
    pub(super) fn matches_exactly(&self, text: &str) -> bool {
        let words: Vec<&str> = split_words(text).map(stem).collect();
        words.len() == self.all_stems.len()
            && words.iter().zip(&self.all_stems).all(|(word, query)| is_same_word(word, query))
    }
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split_whitespace().map(|word| word.trim_end_matches('.')).filter(|word| !word.is_empty())
}

/// Normalizes spelling variants: case, hyphens, punctuation, the Russian ё and the curly
/// apostrophe.
pub(super) fn normalize(text: &str) -> String {
    let normalize_char = |c: char| match c {
        'ё' => 'е',
        '’' => '\'',
        '-' | '‑' | '\u{a0}' => ' ',
        c if PUNCTUATION.contains(c) => ' ',
        c => c,
    };
    to_lowercase(text).chars().map(normalize_char).collect()
}

/// Strips an English plural or a Russian case ending from a word.
fn stem(word: &str) -> &str {
    if word.is_ascii() {
        let is_plural = word.len() > 3 && !word.ends_with("ss");
        return word.strip_suffix('s').filter(|_| is_plural).unwrap_or(word);
    }
    let ending = match word.chars().count() {
        _ if !word.chars().all(is_russian) => 0,
        0..5 => 0,
        5 => 1,
        _ => 2,
    };
    word.char_indices().rev().nth(ending).map_or(word, |(at, last)| &word[..at + last.len_utf8()])
}

/// Returns whether two stems belong to the same word. Russian stems may differ by up to two
/// trailing letters, because an ending can be longer than the part that [`stem`] removes.
fn is_same_word(word: &str, other: &str) -> bool {
    let (short, long) = if word.len() < other.len() { (word, other) } else { (other, word) };
    let extra = long.strip_prefix(short).map(|ending| ending.chars().count());
    extra == Some(0) || (extra.is_some_and(|extra| extra <= 2) && short.starts_with(is_russian))
}

fn is_russian(c: char) -> bool {
    ('а'..='я').contains(&c)
}

/// Returns whether a word in `text` starts with `word`. A Chinese `word` matches anywhere, because
/// Chinese has no word boundaries.
pub(super) fn has_prefix(text: &str, word: &str) -> bool {
    let is_word_char = |before: char| before.is_ascii_alphanumeric() || is_russian(before);
    let is_chinese = word.starts_with(|first| first >= FIRST_CHINESE);
    let starts_word = |at: usize| !text[..at].chars().next_back().is_some_and(is_word_char);
    text.match_indices(word).any(|(at, _)| is_chinese || starts_word(at))
}
