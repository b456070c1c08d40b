//! The participants' copy of a custom lesson.
//!
//! The copy is written anew from the parsed lesson, so it holds only what is listed here. It never
//! has speaker notes or the comments of a script. Until a page is *disclosed*, it also lacks that
//! page's correct choice, feedback and explanation.

use std::collections::BTreeSet;

use lesson::{Block, FROM_A_FILE, Page, VisibleText};
use script::Instruction;

use super::markdown;
use crate::model::action::ShownLesson;

/// A lesson as the participants get it.
#[derive(Clone, Debug)]
pub struct Handout {
    front_matter: String,
    pages: Vec<HandoutPage>,
}

#[derive(Clone, Debug)]
struct HandoutPage {
    /// The Markdown before the page is disclosed.
    withheld: String,
    /// The Markdown afterwards.
    disclosed: String,
    has_question: bool,
    script_len: usize,
}

impl Handout {
    /// Returns the copy of the lesson with this source, or `None` if the lesson is invalid.
    pub(crate) fn new(source: &str) -> Option<Self> {
        let lesson = lesson::read(FROM_A_FILE, source.trim_start_matches('\u{feff}')).ok()?;
        let story = if lesson.is_story { "yes" } else { "no" };
        let front_matter = format!(
            "---\ntitle: {}\nsummary: {}\nminutes: {}\norder: {}\nstory: {story}\n",
            lesson.title, lesson.summary, lesson.minutes, lesson.order
        );
        Some(Self { front_matter, pages: lesson.pages.iter().map(HandoutPage::new).collect() })
    }

    /// Returns the Markdown, given the indexes of the disclosed pages.
    pub(crate) fn text(&self, disclosed: &BTreeSet<usize>) -> String {
        let mut text = self.front_matter.clone();
        for (nth, page) in self.pages.iter().enumerate() {
            let page = if disclosed.contains(&nth) { &page.disclosed } else { &page.withheld };
            text.extend(["---\n\n", page, "\n\n"]);
        }
        text
    }

    /// Returns whether a page has anything to disclose.
    pub(crate) fn withholds(&self, page: usize) -> bool {
        self.pages.get(page).is_some_and(|page| page.withheld != page.disclosed)
    }

    /// Returns whether the projector shows the answer to its page's question or task.
    pub(crate) fn is_answer_shown(&self, shown: &ShownLesson) -> bool {
        self.pages.get(shown.page).is_some_and(|page| match page.has_question {
            true => shown.is_answered,
            false => shown.line >= page.script_len,
        })
    }
}

impl HandoutPage {
    fn new(page: &Page) -> Self {
        let (has_question, script_len) = (!page.choices().is_empty(), page.lines.len());
        let text = |is_answered: bool| {
            let VisibleText { body, explanation } = page.visible_text(is_answered);
            let body = if is_answered { body } else { with_correct_choices(body) };
            let script = script(page, is_answered || !has_question);
            join([markdown::blocks(&body), script, quoted(&explanation)])
        };
        // With nothing to answer and nothing to play, the projector shows the whole page at once.
        let withheld = text(!has_question && page.setup_len() >= script_len);
        Self { withheld, disclosed: text(true), has_question, script_len }
    }
}

fn join<const N: usize>(parts: [String; N]) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n")
}

/// Marks every choice as correct, because a valid lesson needs one.
fn with_correct_choices(mut body: Vec<Block>) -> Vec<Block> {
    for block in &mut body {
        if let Block::Choices(choices) = block {
            choices.iter_mut().for_each(|choice| choice.is_correct = true);
        }
    }
    body
}

/// Writes a page's script. The `expect` lines after the setup state the outcome, so they are
/// written only if `has_outcome` is set.
fn script(page: &Page, has_outcome: bool) -> String {
    let (mut text, setup_len) = (String::new(), page.setup_len());
    for (nth, line) in page.lines.iter().enumerate() {
        let is_outcome = nth >= setup_len && matches!(line.command, Instruction::Expect(_));
        if has_outcome || !is_outcome {
            text.extend([&line.command.to_string(), "\n"]);
        }
    }
    if text.is_empty() { text } else { format!("```raft\n{text}```") }
}

fn quoted(explanation: &[Block]) -> String {
    match explanation {
        [] => String::new(),
        blocks => markdown::quote(&format!("[!EXPLANATION]\n\n{}", markdown::blocks(blocks))),
    }
}
