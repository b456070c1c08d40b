//! Parses and prints the lines that describe a talk.

use std::fmt;

use raft::BrokenRules;
use text::key;

use crate::language::talk::{BuiltIn, ScenePace, SceneView, TalkLine, View};
use crate::limits::MAX_NAME_BYTES;
use crate::sentence::Sentence;
use crate::syntax::arguments::rule;
use crate::syntax::cursor::Cursor;

/// The keyword of a note's line.
pub(super) const NOTE: &str = "note";

/// A word that may follow a bookmark's name.
#[derive(Clone, Copy)]
enum SceneOption {
    View(View),
    Roles,
    Wide,
    Pace(ScenePace),
    Lesson,
    Without,
}

const OPTIONS: [(&str, SceneOption); 9] = [
    (View::Cluster.word(), SceneOption::View(View::Cluster)),
    (View::Diagram.word(), SceneOption::View(View::Diagram)),
    (View::Logs.word(), SceneOption::View(View::Logs)),
    ("roles", SceneOption::Roles),
    ("wide", SceneOption::Wide),
    ("play", SceneOption::Pace(ScenePace::Play)),
    ("step", SceneOption::Pace(ScenePace::Step)),
    ("lesson", SceneOption::Lesson),
    ("without", SceneOption::Without),
];

/// Parses the rest of a `bookmark` line.
pub(super) fn bookmark(cursor: &mut Cursor<'_>) -> Result<TalkLine, Sentence> {
    if cursor.eat_word("end") {
        return Ok(TalkLine::End);
    }
    let name = prose(cursor)?.trim().to_owned();
    if !(1..=MAX_NAME_BYTES).contains(&name.len()) {
        return Err(Sentence::with(key!("error-bookmark-name"), [("most", MAX_NAME_BYTES.into())]));
    }
    let (mut view, mut pace, mut built_in) = (SceneView::default(), ScenePace::default(), None);
    while !cursor.is_done() && built_in.is_none() {
        match cursor.one_of(key!("error-what-scene-option"), &OPTIONS)? {
            SceneOption::View(main) => view.main = main,
            SceneOption::Roles => view.shows_roles = true,
            SceneOption::Wide => view.is_wide = true,
            SceneOption::Pace(chosen) => pace = chosen,
            SceneOption::Lesson => built_in = Some(lesson(cursor)?),
            SceneOption::Without => built_in = Some(walkthrough(cursor)?),
        }
    }
    Ok(TalkLine::Bookmark { name, view, pace, built_in })
}

/// Parses the rest of a `note` line.
pub(super) fn note(cursor: &mut Cursor<'_>) -> Result<TalkLine, Sentence> {
    prose(cursor).map(TalkLine::Note)
}

fn lesson(cursor: &mut Cursor<'_>) -> Result<BuiltIn, Sentence> {
    let id = cursor.peek_item();
    let lesson = BuiltIn::lesson(id).ok_or_else(|| Sentence::of(key!("error-lesson-id")))?;
    cursor.skip(id);
    Ok(lesson)
}

fn walkthrough(cursor: &mut Cursor<'_>) -> Result<BuiltIn, Sentence> {
    let mut rules = BrokenRules::default().with(rule(cursor)?);
    while !cursor.is_done() {
        rules = rules.with(rule(cursor)?);
    }
    Ok(BuiltIn::Walkthrough(rules))
}

/// Parses a quoted text, in which two quotation marks mean one.
fn prose(cursor: &mut Cursor<'_>) -> Result<String, Sentence> {
    let mut text = String::new();
    loop {
        let start = cursor.rest();
        let part = cursor.string()?;
        text.push_str(part);
        if !start[part.len() + 2..].starts_with('"') {
            return Ok(text);
        }
        text.push('"');
    }
}

impl fmt::Display for TalkLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let quoted = |text: &str| format!("\"{}\"", text.replace('"', "\"\""));
        let (name, view, pace, built_in) = match self {
            Self::End => return f.write_str("bookmark end"),
            Self::Note(text) => return write!(f, "{NOTE} {}", quoted(text)),
            Self::Bookmark { name, view, pace, built_in } => (name, view, pace, built_in),
        };
        write!(f, "bookmark {}", quoted(name))?;
        for (word, option) in OPTIONS {
            let is_set = match option {
                SceneOption::View(main) => view.main == main && main != View::default(),
                SceneOption::Roles => view.shows_roles,
                SceneOption::Wide => view.is_wide,
                SceneOption::Pace(named) => *pace == named && named != ScenePace::default(),
                SceneOption::Lesson => matches!(built_in, Some(BuiltIn::Lesson(_))),
                SceneOption::Without => matches!(built_in, Some(BuiltIn::Walkthrough(_))),
            };
            if is_set {
                write!(f, " {word}")?;
            }
        }
        match built_in {
            None => Ok(()),
            Some(BuiltIn::Lesson(id)) => write!(f, " {id}"),
            Some(BuiltIn::Walkthrough(rules)) => {
                rules.iter().try_for_each(|rule| write!(f, " {}", rule.name()))
            }
        }
    }
}
