//! Full-text search over the glossary and the lessons. For each lesson, the search covers the
//! title, keywords, text and explanations. It also covers the common questions that the lesson
//! answers, and the names of the Raft rules that it disables.

use std::rc::Rc;

use cluster::Command;
use raft::BreakableRule;
use script::Instruction;

use super::catalog::{AnswerLocation, Catalog};
use super::query::{Query, has_prefix, normalize};
use crate::format::glossary::{Glossary, GlossaryEntry};
use crate::lesson::{Lesson, Page};
use crate::markdown::{Block, Link, plain_text};

// The score of a match depends on where it occurs. A title scores high because it says what the
// lesson is about, whereas the body mentions many other things.
const TITLE: u32 = 50;
const KEYWORD: u32 = 60;
const QUESTION: u32 = 20;
const SUMMARY: u32 = 19;
const RULE: u32 = 15;
const HEADING: u32 = 10;
const BODY: u32 = 6;
const LINKED_TERM: u32 = 5;
const NOTES: u32 = 3;

/// The bonus for a query that matches a whole title or keyword.
const EXACT_MATCH: u32 = 1_000;

/// The bonus for a query that matches a whole learner question.
const EXACT_QUESTION: u32 = 500;

/// The bonus that applies when a query has three or more words and a single learner question
/// contains them all.
const SIMILAR_QUESTION: u32 = 150;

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
    /// The learner questions, normalized by [`normalize`].
    questions: Vec<(String, AnswerLocation)>,
    /// The glossary entries. Each is paired with its term and synonyms, normalized by
    /// [`normalize`].
    terms: Vec<(Vec<String>, GlossaryEntry)>,
}

#[derive(Debug)]
struct IndexedLesson {
    lesson: Rc<Lesson>,
    passages: Vec<Passage>,
}

/// A piece of a lesson's text, and the score that a match in it earns.
#[derive(Debug)]
struct Passage {
    page: usize,
    score: u32,
    /// The text, normalized by [`normalize`].
    text: String,
}

impl LessonIndex {
    /// Indexes the lessons. `rule_name` returns a rule's name as it appears in the UI.
    #[must_use]
    pub fn new(catalog: &Catalog, rule_name: &dyn Fn(BreakableRule) -> String) -> Self {
        let lesson = |lesson: &Rc<Lesson>| IndexedLesson {
            lesson: lesson.clone(),
            passages: passages(lesson, catalog.glossary(), rule_name),
        };
        let question = |answer: AnswerLocation| (normalize(&answer.question.text), answer);
        Self {
            lessons: catalog.lessons().iter().map(lesson).collect(),
            questions: catalog.answers().map(question).collect(),
            terms: catalog.glossary().entries().iter().map(|it| (names(it), it.clone())).collect(),
        }
    }

    /// Returns the lessons that contain every word in the query, with the best match first. Each
    /// result includes the page that matches best. If no lesson contains all the words, we fall
    /// back to approximate matching, and return the lessons in which a single passage has more than
    /// half of the words.
    #[must_use]
    pub fn lessons(&self, query: &str) -> Vec<FoundPage> {
        let query = Query::parse(query);
        let found = self.ranked(&query, |lesson| lesson.has_all_words(&query));
        if !found.is_empty() {
            return found;
        }
        let query = query.approximate();
        let has_most_words = |it: &Passage| 2 * query.count_in(&it.text) > query.stems.len().max(2);
        self.ranked(&query, |lesson| lesson.passages.iter().any(has_most_words))
    }

    fn ranked(&self, query: &Query, matches: impl Fn(&IndexedLesson) -> bool) -> Vec<FoundPage> {
        let found = |it: &IndexedLesson| {
            let (score, page) = it.score(query)?;
            Some((score, FoundPage { lesson: it.lesson.clone(), page }))
        };
        let mut found: Vec<_> =
            self.lessons.iter().filter(|it| matches(it)).filter_map(found).collect();
        // The sort is stable, so ties stay in course order.
        found.sort_by_key(|(score, _)| u32::MAX - score);
        found.into_iter().map(|(_, found)| found).collect()
    }

    /// Returns the common questions that contain every word in the query, in course order.
    pub fn answers(&self, query: &str) -> impl Iterator<Item = &AnswerLocation> {
        let query = Query::parse(query);
        self.questions
            .iter()
            .filter(move |(text, _)| query.occurs_in(text))
            .map(|(_, answer)| answer)
    }

    /// Returns the glossary entries whose term or synonym contains every word in the query. Exact
    /// matches come first.
    #[must_use]
    pub fn terms(&self, query: &str) -> Vec<&GlossaryEntry> {
        let query = Query::parse(query);
        let matching =
            self.terms.iter().filter(|(names, _)| names.iter().any(|it| query.occurs_in(it)));
        let (exact, others): (Vec<_>, Vec<_>) =
            matching.partition(|(names, _)| names.iter().any(|name| query.matches_exactly(name)));
        exact.into_iter().chain(others).map(|(_, entry)| entry).collect()
    }
}

impl IndexedLesson {
    fn has_all_words(&self, query: &Query) -> bool {
        query.stems.iter().all(|word| self.best_score(word).is_some())
    }

    fn best_score(&self, word: &str) -> Option<u32> {
        let matching = self.passages.iter().filter(|passage| has_prefix(&passage.text, word));
        matching.map(|passage| passage.score).max()
    }

    /// Returns the lesson's score and its best matching page.
    fn score(&self, query: &Query) -> Option<(u32, usize)> {
        let word_score: u32 = query.stems.iter().filter_map(|word| self.best_score(word)).sum();
        let rank = |passage: &&Passage| {
            let bonus = match passage.score {
                TITLE | KEYWORD if query.matches_exactly(&passage.text) => EXACT_MATCH,
                QUESTION if query.matches_exactly(&passage.text) => EXACT_QUESTION,
                QUESTION if query.stems.len() > 2 && query.occurs_in(&passage.text) => {
                    SIMILAR_QUESTION
                }
                _ => 0,
            };
            (bonus, query.count_in(&passage.text), passage.score)
        };
        // `max_by_key` returns the last maximum, so iterate in reverse to let the first passage win
        // a tie.
        let best = self.passages.iter().rev().max_by_key(rank)?;
        let (bonus, count, score) = rank(&best);
        // Words that occur in one passage score higher than the same words scattered over the
        // lesson.
        let proximity_bonus = count.saturating_sub(1) as u32 * score.max(QUESTION);
        Some((word_score + proximity_bonus + bonus, best.page))
    }
}

/// Returns a glossary entry's term and synonyms, normalized by [`normalize`].
fn names(entry: &GlossaryEntry) -> Vec<String> {
    [&entry.term].into_iter().chain(&entry.also).map(|name| normalize(name)).collect()
}

fn passages(
    lesson: &Lesson,
    glossary: &Glossary,
    rule_name: &dyn Fn(BreakableRule) -> String,
) -> Vec<Passage> {
    let passage =
        |page: usize, score: u32, text: &str| Passage { page, score, text: normalize(text) };
    let mut passages = vec![
        passage(0, TITLE, &lesson.title),
        passage(0, SUMMARY, &lesson.summary),
        passage(0, HEADING, &lesson.chapter),
        passage(0, HEADING, &lesson.paper),
    ];
    passages.extend(lesson.words.iter().map(|word| passage(0, KEYWORD, word)));
    let questions = lesson.questions.iter();
    passages.extend(questions.map(|question| passage(question.page, QUESTION, &question.text)));
    for (nth, page) in lesson.pages.iter().enumerate() {
        let rules = disabled_rules(page).into_iter();
        passages.extend(rules.map(|rule| passage(nth, RULE, &rule_name(rule))));
        passages.push(passage(nth, BODY, &plain_text(&page.body)));
        passages.push(passage(nth, BODY, &plain_text(page.explanation())));
        // Index the speaker notes only if the lesson has no explanations. If it has any, readers
        // never see the notes.
        if !lesson.has_explanations() {
            passages.push(passage(nth, NOTES, &plain_text(&page.notes)));
        }
        let links = page.body.iter().chain(page.explanation()).flat_map(Block::links);
        let terms = links.filter_map(Link::glossary_id).filter_map(|id| glossary.get(id));
        passages.extend(terms.map(|entry| passage(nth, LINKED_TERM, &names(entry).join(" "))));
    }
    passages
}

/// Returns the rules that a page disables or asks the reader to disable.
fn disabled_rules(page: &Page) -> Vec<BreakableRule> {
    let rule = |command: &Command| match command {
        Command::Break(rule) => Some(*rule),
        _ => None,
    };
    let rules = |command: &Instruction| match command {
        Instruction::Apply { commands, .. } => commands.iter().filter_map(rule).collect(),
        _ => Vec::new(),
    };
    let lines = page.lines.iter().map(|line| match &line.command {
        Instruction::You(action) => action,
        command => command,
    });
    lines.flat_map(rules).collect()
}
