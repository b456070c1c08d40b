//! What a reader may see of a page. Speaker notes are never part of it.
//!
//! [`without_speaker_notes`](crate::without_speaker_notes) applies the same rule to a lesson's Markdown,
//! for a reader who gets the whole lesson.

use script::{Instruction, Statement};

use crate::format::packed::pack;
use crate::lesson::{Lesson, Page};
use crate::markdown::{Block, PageChoice};

/// The line that takes the place of a challenge's solution. A goal is open only while a line follows it.
const WITHHELD_SOLUTION: Instruction = Instruction::Step(0);

/// The text of a page as a reader sees it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VisibleText {
    /// The body. Before the answer, no choice is correct and none has feedback.
    pub body: Vec<Block>,
    /// The explanation, which is empty before the answer.
    pub explanation: Vec<Block>,
}

impl Page {
    /// Returns whether this is a challenge whose solution the reader has not been given.
    #[must_use]
    pub fn withholds_solution(&self) -> bool {
        self.goal().is_some_and(|(goal, _)| matches!(&self.lines[goal + 1..], [line] if line.command == WITHHELD_SOLUTION))
    }

    /// Returns what a reader may see before the page is answered or, if `is_answered`, afterwards.
    #[must_use]
    pub fn visible_text(&self, is_answered: bool) -> VisibleText {
        let mut body = self.body.clone();
        if is_answered {
            return VisibleText { body, explanation: self.explanation().to_vec() };
        }
        for block in &mut body {
            if let Block::Choices(choices) = block {
                for PageChoice { is_correct, feedback, .. } in choices {
                    (*is_correct, *feedback) = (false, Vec::new());
                }
            }
        }
        VisibleText { body, explanation: Vec::new() }
    }
}

impl Lesson {
    /// Packs a lesson that has only one page of this one, as far as it has been shown, for a participant in a
    /// room. Its only commands are those that set up a challenge.
    #[must_use]
    pub fn pack_page(&self, index: usize, is_answered: bool, is_explained: bool) -> String {
        let page = &self.pages[index];
        let explanation = page
            .notes
            .iter()
            .take(1)
            .filter(|block| is_explained && block.as_explanation().is_some());
        let copy = Page {
            body: page.visible_text(is_answered).body,
            notes: explanation.cloned().collect(),
            lines: self.challenge_setup(index).into(),
        };
        pack([&Self {
            slug: self.slug.clone(),
            title: self.title.clone(),
            pages: vec![copy],
            ..Self::default()
        }])
    }

    /// Returns a page for the migration of a room: the lesson's ID, the page's ID and [its content](Self::pack_page).
    /// Earlier releases gave participants the explanation with the answer.
    #[must_use]
    pub fn page_with_ids(&self, index: usize, is_answered: bool) -> Option<(String, u64, String)> {
        Some((
            self.progress_id(),
            *self.page_ids().get(index)?,
            self.pack_page(index, is_answered, is_answered),
        ))
    }

    /// Returns the lines that bring a new cluster to a page's goal, if it has one.
    fn challenge_setup(&self, index: usize) -> Vec<Statement> {
        let Some((goal, _)) = self.pages[index].goal() else { return Vec::new() };
        let earlier =
            self.pages[..index].iter().flat_map(|page| page.lines.iter().map(|line| (line, false)));
        let lines: Vec<_> = earlier
            .chain(self.pages[index].lines[..=goal].iter().map(|line| (line, true)))
            .collect();
        let start =
            lines.iter().rposition(|(line, _)| matches!(line.command, Instruction::Cluster(_)));
        let needed = |(nth, (line, is_own)): (usize, &(&Statement, bool))| {
            let command = match &line.command {
                Instruction::You(inner) if !is_own => inner,
                command => command,
            };
            let is_needed = match command.with_any_leader() {
                // Settings outlast a cluster.
                Instruction::Cluster(_) | Instruction::Seed(_) | Instruction::Set(_) => true,
                Instruction::Goal(_) | Instruction::Limit(_) | Instruction::Ask(_) => *is_own,
                Instruction::Expect(_) | Instruction::Talk(_) => false,
                _ => Some(nth) > start,
            };
            is_needed.then(|| Statement::new(line.number, command.clone()))
        };
        let placeholder = Statement::new(self.pages[index].lines[goal].number, WITHHELD_SOLUTION);
        lines.iter().enumerate().filter_map(needed).chain([placeholder]).collect()
    }
}
