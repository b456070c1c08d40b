//! Pins the English questions and their choices, which rooms and saved progress refer to by position.

use std::fmt::Write;

use expect_test::expect_file;
use lesson::{Block, Page};

use super::support::{catalog, inline_text};

const HEADER: &str = "\
# Every multiple-choice question, with its choices in stored order. [x] marks a correct one.
#
# A POSITION KEEPS ITS MEANING. A stored vote or answer is only a lesson, a page and a position, and
# the results show it with today's text. You may reword a question or a choice, or add a choice at
# the end, if everyone who chose a position before would still agree that it is their answer.
# Never reorder, remove or replace a choice, and never move a question to another page.
";

/// Returns the last paragraph before the choices, which is what a room's results quote.
fn question(page: &Page) -> String {
    let mut question = String::new();
    for block in &page.body {
        match block {
            Block::Paragraph(line) => question = inline_text(line),
            Block::Choices(_) => break,
            _ => {}
        }
    }
    question
}

#[test]
fn a_position_keeps_its_meaning() {
    let mut lessons = catalog("en").lessons().to_vec();
    lessons.sort_by(|one, other| one.slug.cmp(&other.slug));
    let mut snapshot = HEADER.to_owned();
    for lesson in lessons {
        let pages = (1..).zip(&lesson.pages);
        for (number, page) in pages.filter(|(_, page)| !page.choices().is_empty()) {
            let _ = writeln!(snapshot, "\n{} {number}: {}", lesson.slug, question(page));
            for (position, choice) in page.choices().iter().enumerate() {
                let mark = if choice.is_correct { 'x' } else { ' ' };
                let _ = writeln!(snapshot, "  {position} [{mark}] {}", inline_text(&choice.answer));
            }
        }
    }
    expect_file!["choices.txt"].assert_eq(&snapshot);
}
