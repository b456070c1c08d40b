//! Full-text search over the lessons' titles, keywords, questions, rules, text and speaker notes.
//! Words are stemmed, because people rarely type the exact form that a lesson uses.

use std::rc::Rc;

use cluster::Command;
use raft::BreakableRule;
use script::Instruction;
use text::in_small_letters;

use super::catalog::{AnswerPlace, Catalog};
use crate::lesson::{Lesson, Page};
use crate::markdown::plain_text;

/// The score of a match, by where it occurs. A title says what a lesson is about, whereas the text
/// mentions many other things.
const TITLE: u32 = 50;
const KEYWORD: u32 = 60;
const QUESTION: u32 = 20;
const SUMMARY: u32 = 20;
const RULE: u32 = 15;
const HEADING: u32 = 10;
const BODY: u32 = 6;
const NOTES: u32 = 3;

/// The bonus for a query that matches a whole title or keyword.
const EXACT_MATCH: u32 = 1_000;

/// The start of the Chinese characters, which are written without spaces between words.
const FIRST_CHINESE: char = '\u{2e80}';

/// A search result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FoundPage {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The index of the best matching page.
    pub page: usize,
}

/// A search index that is fast enough to query on every keystroke.
#[derive(Debug, Default)]
pub struct LessonIndex {
    lessons: Vec<IndexedLesson>,
    /// The learner questions, normalized by [`folded`].
    questions: Vec<(String, AnswerPlace)>,
}

#[derive(Debug)]
struct IndexedLesson {
    lesson: Rc<Lesson>,
    passages: Vec<Passage>,
}

/// A piece of a lesson's text, with the score of a match in it.
#[derive(Debug)]
struct Passage {
    page: usize,
    score: u32,
    /// The text, normalized by [`folded`].
    text: String,
}

impl LessonIndex {
    /// Indexes the lessons. `rule_name` returns a rule's name as the page shows it.
    #[must_use]
    pub fn new(catalog: &Catalog, rule_name: &dyn Fn(BreakableRule) -> String) -> Self {
        let lesson = |lesson: &Rc<Lesson>| IndexedLesson {
            lesson: lesson.clone(),
            passages: passages(lesson, rule_name),
        };
        let question = |answer: AnswerPlace| (folded(&answer.question.text), answer);
        Self {
            lessons: catalog.lessons().iter().map(lesson).collect(),
            questions: catalog.answers().map(question).collect(),
        }
    }

    /// Returns the lessons that contain all words of the query, best match first, each with its
    /// best page.
    #[must_use]
    pub fn lessons(&self, query: &str) -> Vec<FoundPage> {
        let words = QueryWords::of(query);
        let found = |it: &IndexedLesson| {
            let (score, page) = it.find(&words)?;
            Some((score, FoundPage { lesson: it.lesson.clone(), page }))
        };
        let mut found: Vec<_> = self.lessons.iter().filter_map(found).collect();
        // The sort is stable, so ties stay in course order.
        found.sort_by_key(|(score, _)| u32::MAX - score);
        found.into_iter().map(|(_, found)| found).collect()
    }

    /// Returns the learner questions that contain all words of the query, in course order.
    pub fn answers(&self, query: &str) -> impl Iterator<Item = &AnswerPlace> {
        let words = QueryWords::of(query);
        let has_all = move |text: &str| words.stems.iter().all(|word| has_prefix(text, word));
        self.questions.iter().filter(move |(text, _)| has_all(text)).map(|(_, answer)| answer)
    }
}

impl IndexedLesson {
    /// Returns the lesson's score and its best matching page, or `None` if a word is missing.
    fn find(&self, words: &QueryWords) -> Option<(u32, usize)> {
        let best = |word: &String| {
            let having = self.passages.iter().filter(|passage| has_prefix(&passage.text, word));
            having.map(|passage| passage.score).max()
        };
        let parts = words.stems.iter().map(best).sum::<Option<u32>>()?;
        let count = |passage: &Passage| {
            words.stems.iter().filter(|word| has_prefix(&passage.text, word)).count()
        };
        let rank = |passage: &&Passage| {
            let is_exact = passage.score >= TITLE && words.are_all_of(&passage.text);
            (is_exact, count(passage), passage.score)
        };
        // Reverse, so that the first passage wins a tie.
        let place = self.passages.iter().rev().max_by_key(rank)?;
        let (is_exact, count, score) = rank(&place);
        let together = if count > 1 && count == words.stems.len() { score } else { 0 };
        Some((parts + together + if is_exact { EXACT_MATCH } else { 0 }, place.page))
    }
}

fn passages(lesson: &Lesson, rule_name: &dyn Fn(BreakableRule) -> String) -> Vec<Passage> {
    let at = |page: usize, score: u32, text: &str| Passage { page, score, text: folded(text) };
    let mut passages = vec![
        at(0, TITLE, &lesson.title),
        at(0, SUMMARY, &lesson.summary),
        at(0, HEADING, &lesson.chapter),
        at(0, HEADING, &lesson.paper),
    ];
    passages.extend(lesson.words.iter().map(|word| at(0, KEYWORD, word)));
    let questions = lesson.questions.iter();
    passages.extend(questions.map(|question| at(question.page, QUESTION, &question.text)));
    for (nth, page) in lesson.pages.iter().enumerate() {
        let rules = broken_rules(page).into_iter();
        passages.extend(rules.map(|rule| at(nth, RULE, &rule_name(rule))));
        passages.push(at(nth, BODY, &plain_text(&page.body)));
        passages.push(at(nth, NOTES, &plain_text(&page.notes)));
    }
    passages
}

/// Returns the rules that a page disables or asks the reader to disable.
fn broken_rules(page: &Page) -> Vec<BreakableRule> {
    let rule = |command: &Command| match command {
        Command::Break(rule) => Some(*rule),
        _ => None,
    };
    let rules = |command: &Instruction| match command {
        Instruction::Apply { commands, .. } => commands.iter().filter_map(rule).collect(),
        _ => Vec::new(),
    };
    let lines = page.lines.iter().map(|line| match &line.command {
        Instruction::You(act) => act,
        command => command,
    });
    lines.flat_map(rules).collect()
}

/// The stemmed words of a query.
struct QueryWords {
    stems: Vec<String>,
}

impl QueryWords {
    fn of(text: &str) -> Self {
        Self { stems: folded(text).split_whitespace().map(|word| stem(word).to_owned()).collect() }
    }

    /// Returns whether a normalized text consists of exactly these words, in any inflection.
    fn are_all_of(&self, text: &str) -> bool {
        let words: Vec<&str> = text.split_whitespace().map(stem).collect();
        words.len() == self.stems.len()
            && words.iter().zip(&self.stems).all(|(word, query)| is_same(word, query))
    }
}

/// Normalizes spelling variants: case, hyphens, the Russian ё and the curly apostrophe.
fn folded(text: &str) -> String {
    let same = |letter: char| match letter {
        'ё' => 'е',
        '’' => '\'',
        '-' | '‑' => ' ',
        letter => letter,
    };
    in_small_letters(text).chars().map(same).collect()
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

/// Returns whether two stems belong to the same word. A Russian ending can be longer than the part
/// that [`stem`] removes.
fn is_same(word: &str, other: &str) -> bool {
    let (short, long) = if word.len() < other.len() { (word, other) } else { (other, word) };
    let more = long.strip_prefix(short).map(|ending| ending.chars().count());
    more == Some(0) || (more.is_some_and(|more| more <= 2) && short.starts_with(is_russian))
}

fn is_russian(letter: char) -> bool {
    ('а'..='я').contains(&letter)
}

/// Returns whether a word in `text` starts with `word`. Chinese has no word boundaries, so it
/// matches anywhere.
fn has_prefix(text: &str, word: &str) -> bool {
    let is_word_char = |before: char| before.is_ascii_alphanumeric() || is_russian(before);
    let is_chinese = word.starts_with(|first| first >= FIRST_CHINESE);
    let begins = |at: usize| !text[..at].chars().next_back().is_some_and(is_word_char);
    text.match_indices(word).any(|(at, _)| is_chinese || begins(at))
}
