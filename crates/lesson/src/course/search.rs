//! Full-text search over the glossary and the lessons. For each lesson, the search covers the
//! title, keywords, text and explanations. It also covers the common questions that the lesson
//! answers, and the names of the Raft rules that it disables.

use std::cmp::Reverse;
use std::rc::Rc;

use raft::BreakableRule;
use script::Instruction;

use super::catalog::{AnswerLocation, Catalog};
use super::query::{Names, Query, SAME_WORD};
use super::words::{Stems, words};
use crate::format::glossary::GlossaryEntry;
use crate::lesson::{Lesson, Page};
use crate::markdown::plain_text;
use crate::visibility::VisibleText;

/// The maximum number of lessons in the results.
const MAX_RESULTS: usize = 10;

/// The weight of a term's further matches on a page, relative to its best match there.
const REPETITION: f32 = 0.15;

/// A search result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FoundPage {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The index of the page that matches best.
    pub page: usize,
}

/// A search index that is fast enough to query on every keystroke.
#[derive(Debug, Default)]
pub struct LessonIndex {
    lessons: Vec<IndexedLesson>,
    questions: Vec<(Stems, AnswerLocation)>,
    entries: Vec<GlossaryEntry>,
    /// The names of each of the `entries`.
    pub(super) names: Vec<Names>,
}

#[derive(Debug)]
struct IndexedLesson {
    lesson: Rc<Lesson>,
    passages: Vec<Passage>,
}

/// A piece of a lesson's text.
#[derive(Debug)]
struct Passage {
    /// The page index, or `None` for front matter that describes every page.
    page: Option<usize>,
    kind: Kind,
    stems: Stems,
    /// The number of words other than stop words, if the passage names a subject.
    subject_words: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Kind {
    Title,
    Keyword,
    Question,
    Summary,
    Rule,
    Text,
}

impl Kind {
    /// Returns the weight of a match. A title says what the lesson is about, whereas the text
    /// mentions many other things.
    fn weight(self) -> f32 {
        match self {
            Self::Title => 1.0,
            Self::Keyword | Self::Question => 0.9,
            Self::Summary | Self::Rule => 0.7,
            Self::Text => 0.5,
        }
    }
}

/// A passage, and the quality of its match with each term of a query.
type Match<'a> = (&'a Passage, Vec<f32>);

impl LessonIndex {
    /// Indexes the lessons. `rule_name` returns a rule's name as it appears in the UI.
    #[must_use]
    pub fn new(catalog: &Catalog, rule_name: &dyn Fn(BreakableRule) -> String) -> Self {
        let lesson = |lesson: &Rc<Lesson>| IndexedLesson {
            lesson: lesson.clone(),
            passages: passages(lesson, rule_name),
        };
        let question = |answer: AnswerLocation| (Stems::of(&answer.question.text), answer);
        let entries = catalog.glossary().entries();
        Self {
            lessons: catalog.lessons().iter().map(lesson).collect(),
            questions: catalog.answers().map(question).collect(),
            entries: entries.to_vec(),
            names: entries.iter().map(Names::of).collect(),
        }
    }

    /// Returns up to ten lessons, ranked by the page of each that matches the query best. A word
    /// also matches its synonyms in the glossary, and a rare word counts for more than a common
    /// one. A page need not contain every word, so near matches follow the full ones.
    #[must_use]
    pub fn lessons(&self, query: &str) -> Vec<FoundPage> {
        let query = Query::parse(query, &self.names);
        let matches: Vec<_> = self.lessons.iter().map(|lesson| lesson.matches(&query)).collect();
        let total: usize = self.lessons.iter().map(|lesson| lesson.passages.len()).sum();
        let rarity = |nth: usize| {
            let count = matches.iter().flatten().filter(|(_, quality)| quality[nth] > 0.0).count();
            total.checked_div(count).map_or(0.0, |ratio| (2 * ratio * ratio).ilog2() as f32)
        };
        let rarities: Vec<f32> = (0..query.terms.len()).map(rarity).collect();
        let mut found = Vec::new();
        for (IndexedLesson { lesson, .. }, matches) in self.lessons.iter().zip(&matches) {
            let scored = |page| (rank(page, matches, &query, &rarities), Reverse(page));
            let best = (0..lesson.pages.len()).map(scored).max();
            if let Some((rank, Reverse(page))) = best.filter(|_| !matches.is_empty()) {
                found.push((rank, FoundPage { lesson: lesson.clone(), page }));
            }
        }
        // The sort is stable, so ties stay in course order.
        found.sort_by_key(|(rank, _)| Reverse(*rank));
        found.into_iter().take(MAX_RESULTS).map(|(_, found)| found).collect()
    }

    /// Returns the common questions that contain every word in the query or a synonym of it, in
    /// course order.
    pub fn answers(&self, query: &str) -> impl Iterator<Item = &AnswerLocation> {
        let query = Query::parse(query, &self.names);
        self.questions
            .iter()
            .filter(move |(text, _)| query.occurs_in(text))
            .map(|(_, answer)| answer)
    }

    /// Returns the glossary entries whose term or synonym contains every word in the query. Exact
    /// matches come first.
    #[must_use]
    pub fn terms(&self, query: &str) -> Vec<&GlossaryEntry> {
        let query = Query::parse(query, &[]);
        let entries = self.names.iter().zip(&self.entries);
        let matching = entries.filter(|(names, _)| names.0.iter().any(|it| query.occurs_in(it)));
        let (exact, others): (Vec<_>, Vec<_>) =
            matching.partition(|(names, _)| names.0.contains(&query.stems));
        exact.into_iter().chain(others).map(|(_, entry)| entry).collect()
    }
}

impl IndexedLesson {
    /// Returns the passages that match any term of the query.
    fn matches(&self, query: &Query) -> Vec<Match<'_>> {
        let qualities = |passage: &Passage| -> Vec<f32> {
            query.terms.iter().map(|term| term.quality_in(&passage.stems)).collect()
        };
        let all = self.passages.iter().map(|passage| (passage, qualities(passage)));
        all.filter(|(_, qualities)| qualities.iter().any(|quality| *quality > 0.0)).collect()
    }
}

/// Returns a page's rank, which is higher for a better match. A page whose title, keyword or
/// question is the whole query outranks all others, and a title or keyword leads to the first page.
/// Next come the pages that have all of the query's own words in one passage.
fn rank(page: usize, matches: &[Match], query: &Query, rarities: &[f32]) -> (bool, bool, u32) {
    let matches = || matches.iter().filter(|(passage, _)| passage.page.is_none_or(|it| it == page));
    let is_exact = matches().any(|(passage, _)| {
        passage.subject_words.is_some()
            && passage.page.unwrap_or(0) == page
            && passage.stems == query.stems
    });
    let is_literal = matches().any(|(_, qualities)| qualities.iter().all(|it| *it >= SAME_WORD));
    let mut score = 0.0;
    for (nth, rarity) in rarities.iter().enumerate() {
        let weights = || matches().map(|(passage, quality)| passage.kind.weight() * quality[nth]);
        let best = weights().fold(0.0, f32::max);
        score += rarity * (best + REPETITION * (weights().sum::<f32>() - best).min(2.0));
    }
    // Words that together make up most of a title, keyword or question count once more.
    let subject = |(passage, qualities): &Match| {
        let matched: f32 = qualities.iter().sum();
        let share = (matched / passage.subject_words?.max(1) as f32).min(1.0);
        Some(share * qualities.iter().zip(rarities).map(|(a, b)| a * b).sum::<f32>())
    };
    score += matches().filter_map(subject).fold(0.0, f32::max);
    (is_exact, is_literal, (score * 100.0) as u32)
}

fn passages(lesson: &Lesson, rule_name: &dyn Fn(BreakableRule) -> String) -> Vec<Passage> {
    let passage = |page: Option<usize>, kind: Kind, text: &str| {
        let subject_words = matches!(kind, Kind::Title | Kind::Keyword | Kind::Question)
            .then(|| words(text).iter().filter(|word| !word.is_stop_word).count());
        Passage { page, kind, stems: Stems::of(text), subject_words }
    };
    let mut passages = vec![
        passage(None, Kind::Title, &lesson.title),
        passage(None, Kind::Summary, &lesson.summary),
        passage(None, Kind::Text, &lesson.chapter),
        passage(None, Kind::Summary, &lesson.paper),
    ];
    passages.extend(lesson.keywords.iter().map(|word| passage(None, Kind::Keyword, word)));
    let questions = lesson.questions.iter();
    passages.extend(questions.map(|it| passage(Some(it.page), Kind::Question, &it.text)));
    for (nth, page) in lesson.pages.iter().enumerate() {
        let rules = disabled_rules(page).into_iter();
        passages.extend(rules.map(|rule| passage(Some(nth), Kind::Rule, &rule_name(rule))));
        let VisibleText { body, explanation } = page.visible_text(true);
        let texts = [&body[..], &explanation].map(plain_text);
        passages.extend(texts.iter().map(|text| passage(Some(nth), Kind::Text, text)));
    }
    passages
}

/// Returns the rules that a page disables or asks the reader to disable.
fn disabled_rules(page: &Page) -> Vec<BreakableRule> {
    let lines = page.lines.iter().map(|line| match &line.command {
        Instruction::You(action) => action,
        command => command,
    });
    lines.flat_map(Instruction::disabled_rules).collect()
}
