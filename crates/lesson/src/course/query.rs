//! Parses a search query into terms, and expands them with the glossary's synonyms.

use std::ops::Range;

use super::words::{Stems, Word, is_chinese, words};
use crate::format::glossary::GlossaryEntry;

// How well a piece of text matches a term, from 0 to 1.
pub(super) const SAME_WORD: f32 = 1.0;
/// The heading of the term's glossary entry, which is the word that the lessons use.
const GLOSSARY_TERM: f32 = 0.9;
/// A longer word, such as "heartbeat" for "heartb".
const LONGER_WORD: f32 = 0.7;
const SYNONYM: f32 = 0.7;
/// A word with the same first [`SIMILAR_WORD_CHARS`] letters.
const SIMILAR_WORD: f32 = 0.3;

const SIMILAR_WORD_CHARS: usize = 5;

/// The names of a glossary entry: its term, followed by its synonyms.
#[derive(Debug)]
pub(super) struct Names(pub(super) Vec<Stems>);

impl Names {
    pub(super) fn of(entry: &GlossaryEntry) -> Self {
        Self([&entry.term].into_iter().chain(&entry.synonyms).map(|name| Stems::of(name)).collect())
    }
}

/// A parsed query.
pub(super) struct Query {
    /// The whole query.
    pub(super) stems: Stems,
    pub(super) terms: Vec<Term>,
}

/// One word of a query, or two adjacent Chinese characters.
pub(super) struct Term {
    /// The positions of the term's words in the query.
    span: Range<usize>,
    /// The patterns that match the term, each with the quality of the match.
    patterns: Vec<(Stems, f32)>,
}

impl Query {
    /// Parses a query. Stop words are ignored, unless the query has no other words.
    pub(super) fn parse(text: &str, glossary: &[Names]) -> Self {
        let mut words = words(text);
        if words.iter().all(|word| word.is_stop_word) {
            words.iter_mut().for_each(|word| word.is_stop_word = false);
        }
        let mut terms: Vec<_> = (0..words.len()).filter_map(|at| Term::at(&words, at)).collect();
        let mut start = 0;
        while start < words.len() {
            let Some((length, names)) = longest_name(&words[start..], glossary) else {
                start += 1;
                continue;
            };
            let end = start + length;
            for term in terms.iter_mut().filter(|it| start <= it.span.start && it.span.end <= end) {
                let quality = |nth| if nth == 0 { GLOSSARY_TERM } else { SYNONYM };
                let names = names.0.iter().enumerate();
                term.patterns.extend(names.map(|(nth, name)| (name.clone(), quality(nth))));
            }
            start = end;
        }
        Self { stems: Stems::of(text), terms }
    }

    /// Returns whether `stems` contains every term or a synonym of it.
    pub(super) fn occurs_in(&self, stems: &Stems) -> bool {
        self.terms.iter().all(|term| term.quality_in(stems) >= SYNONYM)
    }
}

impl Term {
    /// Returns the term that starts at this word, if there is one.
    fn at(words: &[Word], at: usize) -> Option<Self> {
        let word = Some(&words[at]).filter(|word| !word.is_stop_word)?;
        let character = |at: usize| {
            words.get(at).filter(|word| !word.is_stop_word && word.stem.starts_with(is_chinese))
        };
        if character(at).is_some() {
            if character(at + 1).is_some() {
                let pair = Stems::of_words(&words[at..at + 2]);
                return Some(Self { span: at..at + 2, patterns: vec![(pair, SAME_WORD)] });
            }
            if at.checked_sub(1).and_then(character).is_some() {
                return None;
            }
        }
        let start: String = word.stem.chars().take(SIMILAR_WORD_CHARS).collect();
        let patterns = vec![
            (Stems::of_words(&words[at..=at]), SAME_WORD),
            (Stems::starting_with(&word.stem), LONGER_WORD),
            (Stems::starting_with(&start), SIMILAR_WORD),
        ];
        Some(Self { span: at..at + 1, patterns })
    }

    /// Returns the quality of the term's best match in `stems`, or 0 if there is none.
    pub(super) fn quality_in(&self, stems: &Stems) -> f32 {
        let mut best = 0.0;
        for (pattern, quality) in &self.patterns {
            if *quality > best && stems.contains(pattern) {
                best = *quality;
            }
        }
        best
    }
}

/// Finds the longest glossary name that `words` start with. Returns its number of words and all
/// the names of its entry.
fn longest_name<'a>(words: &[Word], glossary: &'a [Names]) -> Option<(usize, &'a Names)> {
    let length = |name: &Stems| {
        let mut length = 0;
        for stem in name.iter() {
            words.get(length).filter(|it| it.is_form_of(stem))?;
            length += 1;
        }
        (length > 0).then_some(length)
    };
    let longest = |names: &'a Names| Some((names.0.iter().filter_map(length).max()?, names));
    glossary.iter().filter_map(longest).max_by_key(|(length, _)| *length)
}
