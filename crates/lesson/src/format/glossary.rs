//! The glossary: the definitions that lessons link to with `glossary.md#id`.

use crate::error::{LessonError, LessonErrorKind};
use crate::format::parse::split_list;
use crate::markdown::{self, Block, MarkdownError};

/// The glossary of one language.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Glossary {
    entries: Vec<GlossaryEntry>,
}

/// A term and its definition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GlossaryEntry {
    /// The ID that links use, which is the same in every language.
    pub id: String,
    /// The term, in the glossary's language.
    pub term: String,
    /// Synonyms of the term. A search for any of them also finds this entry.
    pub synonyms: Vec<String>,
    /// The definition.
    pub definition: Vec<Block>,
}

impl Glossary {
    pub(crate) fn new(entries: Vec<GlossaryEntry>) -> Self {
        Self { entries }
    }

    /// Parses a glossary. Each entry is a `## Term {#id}` heading, an optional `synonyms: a, b` line
    /// and the definition. Text before the first entry is ignored.
    ///
    /// # Errors
    ///
    /// Returns the first error in the file, with its line number.
    pub fn read(text: &str) -> Result<Self, LessonError> {
        let lines: Vec<(usize, &str)> = (1..).zip(text.lines().map(str::trim_end)).collect();
        let mut entries: Vec<GlossaryEntry> = Vec::new();
        for section in lines.chunk_by(|_, (_, next)| !next.starts_with("## ")) {
            let (line, first) = section[0];
            let Some(heading) = first.strip_prefix("## ") else { continue };
            let entry = read_entry(line, heading, &section[1..])?;
            if entries.iter().any(|earlier| earlier.id == entry.id) {
                return Err(LessonError { line, kind: LessonErrorKind::Duplicate(entry.id) });
            }
            entries.push(entry);
        }
        Ok(Self { entries })
    }

    /// Returns the entries in the order in which they were written.
    #[must_use]
    pub fn entries(&self) -> &[GlossaryEntry] {
        &self.entries
    }

    /// Returns the entry with this ID.
    #[must_use]
    pub fn get(&self, id: &str) -> Option<&GlossaryEntry> {
        self.entries.iter().find(|entry| entry.id == id)
    }
}

fn read_entry(
    line: usize,
    heading: &str,
    rest: &[(usize, &str)],
) -> Result<GlossaryEntry, LessonError> {
    let parts = heading.strip_suffix('}').and_then(|heading| heading.rsplit_once("{#"));
    let (term, id) = parts
        .filter(|(_, id)| markdown::is_slug(id))
        .ok_or(LessonError { line, kind: LessonErrorKind::Missing("{#id}") })?;
    let (mut also, mut text) = (Vec::new(), String::new());
    for (_, line) in rest {
        match line.strip_prefix("synonyms:").or_else(|| line.strip_prefix("also:")) {
            Some(synonyms) => also.extend(split_list(synonyms)),
            // Within the glossary, `#id` is a link to another entry.
            None => text.push_str(&line.replace("](#", "](glossary.md#")),
        }
        text.push('\n');
    }
    let definition =
        markdown::read(&text).map_err(|MarkdownError { before: lines_before, kind }| {
            LessonError { line: line + 1 + lines_before, kind }
        })?;
    if definition.is_empty() {
        return Err(LessonError { line, kind: LessonErrorKind::EmptyPage });
    }
    Ok(GlossaryEntry {
        id: id.to_owned(),
        term: term.trim().to_owned(),
        synonyms: also,
        definition,
    })
}
