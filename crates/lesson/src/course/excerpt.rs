//! Picks the sentence that shows why a lesson matches a search query.

use std::slice;

use super::query::Query;
use super::search::{FoundPage, LessonIndex};
use super::words::Stems;
use crate::markdown::{Block, plain_text};

impl LessonIndex {
    /// Returns the sentence that contains the most words of the query, or their synonyms. The
    /// candidates, in order of preference, are the lesson's summary and the found page's questions,
    /// text and explanation. Choices are left out, because most of them are false statements.
    #[must_use]
    pub fn excerpt(&self, found: &FoundPage, query: &str) -> String {
        found.best_sentence(&Query::parse(query, &self.names))
    }
}

impl FoundPage {
    fn best_sentence(&self, query: &Query) -> String {
        let lesson = &self.lesson;
        let questions = lesson.questions.iter().filter(|question| question.page == self.page);
        let page = lesson.pages.get(self.page).into_iter();
        let texts: Vec<String> = page
            .flat_map(|page| page.body.iter().chain(page.explanation()))
            .filter(|block| !matches!(block, Block::Choices(_)))
            .map(|block| plain_text(slice::from_ref(block)))
            .collect();
        let mut candidates = vec![lesson.summary.as_str()];
        candidates.extend(questions.map(|question| question.text.as_str()));
        candidates.extend(texts.iter().flat_map(|text| sentences(text)));
        let matches = |sentence: &&str| {
            let stems = Stems::of(sentence);
            query.terms.iter().map(|term| (term.quality_in(&stems) * 100.0) as u32).sum::<u32>()
        };
        // `max_by_key` returns the last maximum, so iterate in reverse to let the first win a tie.
        candidates.into_iter().rev().max_by_key(matches).unwrap_or_default().to_owned()
    }
}

/// Splits text into sentences. A period inside a word or number, as in §5.3, does not end one.
fn sentences(text: &str) -> Vec<&str> {
    let (mut sentences, mut start) = (Vec::new(), 0);
    for (at, mark) in text.match_indices(['.', '?', '!', '。', '？', '！']) {
        let end = at + mark.len();
        if !mark.is_ascii() || text[end..].starts_with(' ') {
            sentences.push(text[start..end].trim());
            start = end;
        }
    }
    sentences.push(text[start..].trim());
    sentences
}
