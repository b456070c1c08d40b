//! Looks for words in all lessons: in titles, texts, notes, questions and rules, and among the words of
//! the field that a lesson names. Few people type a word in the form in which it stands there.

use std::rc::Rc;

use cluster::Command;
use raft::BreakableRule;
use script::Instruction;
use text::in_small_letters;

use super::catalog::{AnswerPlace, Catalog};
use super::lesson::{Lesson, Page};
use super::markdown::plain_text;

/// A word's score by where it occurs: a lesson is about its title, but mentions much else.
const TITLE: u32 = 50;
const WORDS: u32 = 60;
const QUESTION: u32 = 20;
const SUMMARY: u32 = 20;
const RULE: u32 = 15;
const HEADING: u32 = 10;
const BODY: u32 = 6;
const NOTES: u32 = 3;

/// The bonus for a query that matches a whole title or keyword.
const WHOLE: u32 = 1_000;

/// From here on characters are Chinese, and nothing parts the words.
const FIRST_CHINESE: char = '\u{2e80}';

/// The place in a lesson that has what somebody looks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FoundPage {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// Its page, counted from 0.
    pub page: usize,
}

/// All that can be found, ready to be looked through at every letter that is typed.
#[derive(Debug, Default)]
pub struct LessonIndex {
    lessons: Vec<IndexedLesson>,
    /// The questions of learners, as [`folded`] has them.
    questions: Vec<(String, AnswerPlace)>,
}

#[derive(Debug)]
struct IndexedLesson {
    lesson: Rc<Lesson>,
    passages: Vec<Passage>,
}

/// Some words of a lesson, and what they are worth.
#[derive(Debug)]
struct Passage {
    page: usize,
    worth: u32,
    /// As [`folded`] has it.
    text: String,
}

impl LessonIndex {
    /// Indexes these lessons; `rule_name` gives a rule's name as the page shows it.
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

    /// Where the lessons have all these words, the best place first; each lesson comes once.
    #[must_use]
    pub fn lessons(&self, sought: &str) -> Vec<FoundPage> {
        let words = QueryWords::of(sought);
        let found = |it: &IndexedLesson| {
            let (worth, page) = it.find(&words)?;
            Some((worth, FoundPage { lesson: it.lesson.clone(), page }))
        };
        let mut found: Vec<_> = self.lessons.iter().filter_map(found).collect();
        // Equals stay in the order of the course.
        found.sort_by_key(|(worth, _)| u32::MAX - worth);
        found.into_iter().map(|(_, found)| found).collect()
    }

    /// The questions that have all these words, in the order of the lessons.
    pub fn answers(&self, sought: &str) -> impl Iterator<Item = &AnswerPlace> {
        let words = QueryWords::of(sought);
        let has_all = move |text: &str| words.stems.iter().all(|word| has(text, word));
        self.questions.iter().filter(move |(text, _)| has_all(text)).map(|(_, answer)| answer)
    }
}

impl IndexedLesson {
    /// The lesson's score for these words, and the page that has most of them; `None` if the lesson
    /// lacks one.
    fn find(&self, words: &QueryWords) -> Option<(u32, usize)> {
        let best = |word: &String| {
            let having = self.passages.iter().filter(|passage| has(&passage.text, word));
            having.map(|passage| passage.worth).max()
        };
        let parts = words.stems.iter().map(best).sum::<Option<u32>>()?;
        let count =
            |passage: &Passage| words.stems.iter().filter(|word| has(&passage.text, word)).count();
        let rank = |passage: &&Passage| {
            let is_whole = passage.worth >= TITLE && words.are_all_of(&passage.text);
            (is_whole, count(passage), passage.worth)
        };
        // Of equals the first one.
        let place = self.passages.iter().rev().max_by_key(rank)?;
        let (is_whole, count, worth) = rank(&place);
        let together = if count > 1 && count == words.stems.len() { worth } else { 0 };
        Some((parts + together + if is_whole { WHOLE } else { 0 }, place.page))
    }
}

fn passages(lesson: &Lesson, rule_name: &dyn Fn(BreakableRule) -> String) -> Vec<Passage> {
    let at = |page: usize, worth: u32, text: &str| Passage { page, worth, text: folded(text) };
    let mut passages = vec![
        at(0, TITLE, &lesson.title),
        at(0, SUMMARY, &lesson.summary),
        at(0, HEADING, &lesson.chapter),
        at(0, HEADING, &lesson.paper),
    ];
    passages.extend(lesson.words.iter().map(|word| at(0, WORDS, word)));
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

/// The rules that a page breaks or asks the reader to break.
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

/// A search query: its words without their endings.
struct QueryWords {
    stems: Vec<String>,
}

impl QueryWords {
    fn of(text: &str) -> Self {
        Self { stems: folded(text).split_whitespace().map(|word| stem(word).to_owned()).collect() }
    }

    /// Whether a text, as [`folded`] has it, consists of these words in any form.
    fn are_all_of(&self, text: &str) -> bool {
        let words: Vec<&str> = text.split_whitespace().map(stem).collect();
        words.len() == self.stems.len()
            && words.iter().zip(&self.stems).all(|(word, sought)| is_same(word, sought))
    }
}

/// A text without what people write in several ways: capitals, hyphens, the dots of the Russian ё, the
/// curved apostrophe.
fn folded(text: &str) -> String {
    let same = |letter: char| match letter {
        'ё' => 'е',
        '’' => '\'',
        '-' | '‑' => ' ',
        letter => letter,
    };
    in_small_letters(text).chars().map(same).collect()
}

/// A word without its ending, so that it is found in every form: an English plural, a Russian case.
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

/// Whether two stems are those of one word: a Russian case may be longer than the ending that is cut off.
fn is_same(word: &str, other: &str) -> bool {
    let (short, long) = if word.len() < other.len() { (word, other) } else { (other, word) };
    let more = long.strip_prefix(short).map(|ending| ending.chars().count());
    more == Some(0) || (more.is_some_and(|more| more <= 2) && short.starts_with(is_russian))
}

fn is_russian(letter: char) -> bool {
    ('а'..='я').contains(&letter)
}

/// Whether a word of the text begins like this one. Chinese doesn't part its words.
fn has(text: &str, word: &str) -> bool {
    let goes_on = |before: char| before.is_ascii_alphanumeric() || is_russian(before);
    let is_chinese = word.starts_with(|first| first >= FIRST_CHINESE);
    let begins = |at: usize| !text[..at].chars().next_back().is_some_and(goes_on);
    text.match_indices(word).any(|(at, _)| is_chinese || begins(at))
}
