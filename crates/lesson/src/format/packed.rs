//! The packed format: a compact serialization of parsed lessons, with one element per line.
//!
//! The web app's binary has no Markdown parser. The built-in lessons are packed at build time. A
//! user's lesson file is packed by a separate WebAssembly module, which is downloaded when such a
//! file is opened.
//!
//! The first line gives the format and the number of bytes that follow, so that we can detect
//! truncated input or a version mismatch. Every line after that consists of a one-character tag and
//! its content. [`CLOSE`] ends the innermost open element. Within the content, a line break is
//! escaped as `\n` and a backslash as `\\`.

use std::fmt::{self, Write};
use std::rc::Rc;

use script::Statement;

use super::glossary::{Glossary, GlossaryEntry};
use super::parse::split_list;
use super::redirects::Redirects;
use crate::error::LessonErrorKind;
use crate::lesson::{LearnerQuestion, Lesson, Page};
use crate::markdown::MarkdownError;
use crate::markdown::{self, Block, Inline, Link, PageChoice};
use crate::target::Target;

/// The format name and version for packed lessons.
const LESSONS_FORMAT: &str = "lessons 3";

/// The format name and version for the packed text of one page.
const TEXT_FORMAT: &str = "text 2";

/// The maximum nesting depth of blocks and inline markup. No lesson needs this many levels.
const MAX_DEPTH: usize = 64;

const LESSON: char = 'L';
const TITLE: char = 'T';
const SUMMARY: char = 'S';
const MINUTES: char = 'M';
const ORDER: char = 'O';
const CHAPTER: char = 'C';
const PAPER: char = 'R';
const KEYWORDS: char = 'W';
const STORY: char = 'A';
const QUESTION: char = 'Q';
const PAGE: char = 'P';
const NOTES: char = 'N';
const STATEMENT: char = 'X';
const GLOSSARY_ENTRY: char = 'G';
const REDIRECTS: char = 'D';

const HEADING: char = 'h';
const PARAGRAPH: char = 'p';
const NUMBERED: char = 'o';
const LIST: char = 'u';
const ITEM: char = 'i';
const CODE_BLOCK: char = 'c';
const QUOTE: char = 'q';
const CHOICES: char = 'a';
const CORRECT: char = 'y';
const WRONG: char = 'n';
const FEEDBACK: char = 'v';

const PLAIN_TEXT: char = 't';
const CODE: char = 'k';
const STRONG: char = 's';
const EMPHASIS: char = 'e';
const WEB_LINK: char = 'w';
const LESSON_LINK: char = 'l';
const STAGE_LINK: char = 'g';
const BREAK: char = 'b';

/// The prefixes that turn a [`LESSON_LINK`] into another kind of link. No slug contains a `#`.
const GLOSSARY_PREFIX: &str = "glossary#";
const EXPERIMENT_PREFIX: &str = "experiment#";

/// The tag that ends the innermost open element.
const CLOSE: char = '.';

const ERROR_LINK: char = '1';
const ERROR_TARGET: char = '2';
const ERROR_IMAGE: char = '3';
const ERROR_DEPTH: char = '4';
const ERROR_CHOICE_COUNT: char = '5';
const ERROR_CHOICE_WITHOUT_FEEDBACK: char = '6';
const ERROR_CHOICES_MIXED: char = '7';

/// The reason why the input cannot be unpacked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PackError {
    /// The input is not in the packed format, or uses a different version of the format.
    Format,
    /// The input is truncated or has trailing data.
    Length,
    /// The line with this 1-based number is malformed.
    Line(usize),
}

impl fmt::Display for PackError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Format => f.write_str("not a packed lesson in a supported format"),
            Self::Length => f.write_str("the packed lesson is truncated or has trailing data"),
            Self::Line(line) => write!(f, "line {line} of the packed lesson is malformed"),
        }
    }
}

impl std::error::Error for PackError {}

/// Packs lessons for [`unpack`].
pub fn pack<'a>(lessons: impl IntoIterator<Item = &'a Lesson>) -> String {
    pack_course(lessons, &Glossary::default(), &Redirects::default())
}

/// Packs lessons, followed by the glossary and the redirects, for [`unpack_course`].
pub(crate) fn pack_course<'a>(
    lessons: impl IntoIterator<Item = &'a Lesson>,
    glossary: &Glossary,
    redirects: &Redirects,
) -> String {
    let mut packer = Packer::default();
    lessons.into_iter().for_each(|lesson| packer.lesson(lesson));
    for entry in glossary.entries() {
        packer.line(GLOSSARY_ENTRY, &entry.id);
        packer.line(TITLE, &entry.term);
        packer.line(KEYWORDS, &entry.synonyms.join(","));
        packer.blocks(&entry.definition);
    }
    if redirects.iter().next().is_some() {
        packer.line(REDIRECTS, &redirects.to_text());
    }
    packer.finish(LESSONS_FORMAT)
}

/// Unpacks lessons in the order in which they were packed.
///
/// # Errors
///
/// Returns an error if the input is truncated, is malformed or uses a different version of the
/// format.
pub fn unpack(packed: &str) -> Result<Vec<Lesson>, PackError> {
    unpack_course(packed).map(|course| course.lessons)
}

/// The content of a packed course.
pub(crate) struct Unpacked {
    pub(crate) lessons: Vec<Lesson>,
    pub(crate) glossary: Glossary,
    pub(crate) redirects: Redirects,
}

pub(crate) fn unpack_course(packed: &str) -> Result<Unpacked, PackError> {
    let mut lines = Lines::new(packed, LESSONS_FORMAT)?;
    let mut lessons = Vec::new();
    while let Some(slug) = lines.take(LESSON) {
        lessons.push(unpack_lesson(slug, &mut lines)?);
    }
    let mut entries = Vec::new();
    while let Some(id) = lines.take(GLOSSARY_ENTRY) {
        entries.push(GlossaryEntry {
            id: lines.unescape(id)?,
            term: lines.require_text(TITLE)?,
            synonyms: split_list(&lines.require_text(KEYWORDS)?),
            definition: lines.blocks(0)?,
        });
    }
    let redirects = lines.take(REDIRECTS).unwrap_or_default();
    let redirects = Redirects::read(&lines.unescape(redirects)?).map_err(|_| lines.error())?;
    lines.end().map(|()| Unpacked { lessons, glossary: Glossary::new(entries), redirects })
}

/// Parses the Markdown of a lesson page and packs either the result or the error. [`unpack_text`]
/// reverses this.
#[must_use]
pub fn pack_text(markdown: &str) -> String {
    let mut packer = Packer::default();
    match markdown::read(markdown) {
        Ok(blocks) => packer.blocks(&blocks),
        Err(MarkdownError { before: lines_before, kind }) => {
            let (tag, detail) = match &kind {
                LessonErrorKind::Link(to) => (ERROR_LINK, to.as_str()),
                LessonErrorKind::NoSuchTarget(name) => (ERROR_TARGET, name.as_str()),
                LessonErrorKind::Image => (ERROR_IMAGE, ""),
                LessonErrorKind::ChoiceCount => (ERROR_CHOICE_COUNT, ""),
                LessonErrorKind::MissingFeedback => (ERROR_CHOICE_WITHOUT_FEEDBACK, ""),
                LessonErrorKind::ChoicesMixed => (ERROR_CHOICES_MIXED, ""),
                _ => (ERROR_DEPTH, ""),
            };
            packer.line(tag, &format!("{lines_before} {detail}"));
        }
    }
    packer.finish(TEXT_FORMAT)
}

/// Unpacks the text of a page.
///
/// # Errors
///
/// If [`pack_text`] packed a Markdown error, returns that error. Returns [`LessonErrorKind::NoReader`] if
/// the input is malformed or uses a different version of the format.
pub fn unpack_text(packed: &str) -> Result<Vec<Block>, MarkdownError> {
    try_unpack_text(packed)
        .unwrap_or(Err(MarkdownError { before: 0, kind: LessonErrorKind::NoReader }))
}

fn try_unpack_text(packed: &str) -> Result<Result<Vec<Block>, MarkdownError>, PackError> {
    let mut lines = Lines::new(packed, TEXT_FORMAT)?;
    let make_kind: fn(&str) -> LessonErrorKind = match lines.tag() {
        Some(ERROR_LINK) => |to| LessonErrorKind::Link(to.to_owned()),
        Some(ERROR_TARGET) => |name| LessonErrorKind::NoSuchTarget(name.to_owned()),
        Some(ERROR_IMAGE) => |_| LessonErrorKind::Image,
        Some(ERROR_DEPTH) => |_| LessonErrorKind::TooDeep,
        Some(ERROR_CHOICE_COUNT) => |_| LessonErrorKind::ChoiceCount,
        Some(ERROR_CHOICE_WITHOUT_FEEDBACK) => |_| LessonErrorKind::MissingFeedback,
        Some(ERROR_CHOICES_MIXED) => |_| LessonErrorKind::ChoicesMixed,
        _ => {
            let blocks = lines.blocks(0)?;
            return lines.end().map(|()| Ok(blocks));
        }
    };
    let (_, text) = lines.next().ok_or(PackError::Length)?;
    let (lines_before, detail) = text.split_once(' ').ok_or(lines.error())?;
    let lines_before = lines_before.parse().map_err(|_| lines.error())?;
    let kind = make_kind(&lines.unescape(detail)?);
    lines.end().map(|()| Err(MarkdownError { before: lines_before, kind }))
}

/// A writer for packed lines.
#[derive(Default)]
struct Packer {
    lines: String,
}

impl Packer {
    fn finish(self, format: &str) -> String {
        format!("{format} {}\n{}", self.lines.len(), self.lines)
    }

    fn line(&mut self, tag: char, text: &str) {
        self.lines.push(tag);
        for c in text.chars() {
            match c {
                '\\' => self.lines.push_str("\\\\"),
                '\n' => self.lines.push_str("\\n"),
                c => self.lines.push(c),
            }
        }
        self.lines.push('\n');
    }

    fn lesson(&mut self, lesson: &Lesson) {
        self.line(LESSON, &lesson.slug);
        self.line(TITLE, &lesson.title);
        self.line(SUMMARY, &lesson.summary);
        self.line(MINUTES, &lesson.minutes.to_string());
        self.line(ORDER, &lesson.order.to_string());
        self.line(CHAPTER, &lesson.chapter);
        self.line(PAPER, &lesson.paper);
        self.line(KEYWORDS, &lesson.keywords.join(","));
        if lesson.is_story {
            self.line(STORY, "");
        }
        for LearnerQuestion { page, text } in &lesson.questions {
            self.line(QUESTION, &format!("{page} {text}"));
        }
        for page in &lesson.pages {
            self.line(PAGE, "");
            self.blocks(&page.body);
            self.line(NOTES, "");
            self.blocks(&page.notes);
            for Statement { number, command, .. } in page.lines.iter() {
                self.line(STATEMENT, &format!("{number} {command}"));
            }
        }
    }

    fn blocks(&mut self, blocks: &[Block]) {
        for block in blocks {
            match block {
                Block::Heading(inlines) => self.inlines(HEADING, "", inlines),
                Block::Paragraph(inlines) => self.inlines(PARAGRAPH, "", inlines),
                Block::List(is_numbered, items) => {
                    self.line(if *is_numbered { NUMBERED } else { LIST }, "");
                    for item in items {
                        self.line(ITEM, "");
                        self.blocks(item);
                        self.line(CLOSE, "");
                    }
                    self.line(CLOSE, "");
                }
                Block::Code(code) => self.line(CODE_BLOCK, code),
                Block::Quote(inner) => {
                    self.line(QUOTE, "");
                    self.blocks(inner);
                    self.line(CLOSE, "");
                }
                Block::Choices(choices) => {
                    self.line(CHOICES, "");
                    for PageChoice { answer, feedback, is_correct } in choices {
                        self.inlines(if *is_correct { CORRECT } else { WRONG }, "", answer);
                        self.inlines(FEEDBACK, "", feedback);
                    }
                    self.line(CLOSE, "");
                }
            }
        }
    }

    /// Writes an opening line, the inline content and a [`CLOSE`].
    fn inlines(&mut self, tag: char, text: &str, inlines: &[Inline]) {
        self.line(tag, text);
        for part in inlines {
            match part {
                Inline::Text(text) => self.line(PLAIN_TEXT, text),
                Inline::Code(code) => self.line(CODE, code),
                Inline::Strong(inlines) => self.inlines(STRONG, "", inlines),
                Inline::Emphasis(inlines) => self.inlines(EMPHASIS, "", inlines),
                Inline::Link(Link::Web(to), inlines) => self.inlines(WEB_LINK, to, inlines),
                Inline::Link(Link::Lesson(slug), inlines) => {
                    self.inlines(LESSON_LINK, slug, inlines)
                }
                Inline::Link(Link::Glossary(id), inlines) => {
                    self.inlines(LESSON_LINK, &format!("{GLOSSARY_PREFIX}{id}"), inlines);
                }
                Inline::Link(Link::Experiment(settings), inlines) => {
                    self.inlines(LESSON_LINK, &format!("{EXPERIMENT_PREFIX}{settings}"), inlines);
                }
                Inline::Link(Link::Stage(target), inlines) => {
                    let mut name = String::new();
                    // Writing to a string cannot fail.
                    let _ = write!(name, "{target}");
                    self.inlines(STAGE_LINK, &name, inlines);
                }
                Inline::Break => self.line(BREAK, ""),
            }
        }
        self.line(CLOSE, "");
    }
}

/// The lines of packed input that have not been read yet.
struct Lines<'a> {
    rest: &'a str,
    /// The 1-based number of the line that was read most recently.
    line_number: usize,
}

impl<'a> Lines<'a> {
    fn new(packed: &'a str, format: &str) -> Result<Self, PackError> {
        let (header, rest) = packed.split_once('\n').ok_or(PackError::Format)?;
        let length = header.strip_prefix(format).and_then(|length| length.strip_prefix(' '));
        let length = length.and_then(|length| length.parse().ok()).ok_or(PackError::Format)?;
        if rest.len() == length {
            Ok(Self { rest, line_number: 1 })
        } else {
            Err(PackError::Length)
        }
    }

    fn error(&self) -> PackError {
        PackError::Line(self.line_number)
    }

    /// Returns the tag of the next line.
    fn tag(&self) -> Option<char> {
        self.rest.chars().next()
    }

    fn next(&mut self) -> Option<(char, &'a str)> {
        let (line, rest) = self.rest.split_once('\n')?;
        let tag = line.chars().next()?;
        self.rest = rest;
        self.line_number += 1;
        Some((tag, &line[tag.len_utf8()..]))
    }

    /// Consumes the next line only if it has this tag, and returns the line's content.
    fn take(&mut self, tag: char) -> Option<&'a str> {
        if self.tag() == Some(tag) { self.next().map(|(_, text)| text) } else { None }
    }

    fn require(&mut self, tag: char) -> Result<&'a str, PackError> {
        self.take(tag).ok_or(PackError::Line(self.line_number + 1))
    }

    fn end(&self) -> Result<(), PackError> {
        if self.rest.is_empty() { Ok(()) } else { Err(PackError::Line(self.line_number + 1)) }
    }

    /// Unescapes the content of a line.
    fn unescape(&self, packed: &str) -> Result<String, PackError> {
        let mut text = String::with_capacity(packed.len());
        let mut chars = packed.chars();
        while let Some(c) = chars.next() {
            text.push(match c {
                '\\' => match chars.next() {
                    Some('n') => '\n',
                    Some('\\') => '\\',
                    _ => return Err(self.error()),
                },
                c => c,
            });
        }
        Ok(text)
    }

    fn require_text(&mut self, tag: char) -> Result<String, PackError> {
        let packed = self.require(tag)?;
        self.unescape(packed)
    }

    fn require_number(&mut self, tag: char) -> Result<u32, PackError> {
        let number = self.require(tag)?;
        number.parse().map_err(|_| self.error())
    }

    /// Reads blocks until it reaches a line that does not start one.
    fn blocks(&mut self, depth: usize) -> Result<Vec<Block>, PackError> {
        self.check_depth(depth)?;
        let mut blocks = Vec::new();
        loop {
            blocks.push(match self.tag() {
                Some(HEADING) => Block::Heading(self.inlines(depth)?),
                Some(PARAGRAPH) => Block::Paragraph(self.inlines(depth)?),
                Some(tag @ (NUMBERED | LIST)) => {
                    self.next();
                    Block::List(tag == NUMBERED, self.items(depth)?)
                }
                Some(CODE_BLOCK) => Block::Code(self.require_text(CODE_BLOCK)?),
                Some(QUOTE) => {
                    self.next();
                    let inner = self.blocks(depth + 1)?;
                    self.require(CLOSE)?;
                    Block::Quote(inner)
                }
                Some(CHOICES) => {
                    self.next();
                    Block::Choices(self.choices()?)
                }
                _ => return Ok(blocks),
            });
        }
    }

    fn items(&mut self, depth: usize) -> Result<Vec<Vec<Block>>, PackError> {
        let mut items = Vec::new();
        while self.take(ITEM).is_some() {
            items.push(self.blocks(depth + 1)?);
            self.require(CLOSE)?;
        }
        self.require(CLOSE).map(|_| items)
    }

    fn choices(&mut self) -> Result<Vec<PageChoice>, PackError> {
        let mut choices = Vec::new();
        while let Some(tag @ (CORRECT | WRONG)) = self.tag() {
            let answer = self.inlines(0)?;
            if self.tag() != Some(FEEDBACK) {
                return Err(PackError::Line(self.line_number + 1));
            }
            let feedback = self.inlines(0)?;
            choices.push(PageChoice { answer, feedback, is_correct: tag == CORRECT });
        }
        self.require(CLOSE).map(|_| choices)
    }

    /// Consumes an opening line and reads the inline content up to the matching [`CLOSE`].
    fn inlines(&mut self, depth: usize) -> Result<Vec<Inline>, PackError> {
        self.check_depth(depth)?;
        self.next();
        let mut inlines = Vec::new();
        loop {
            let inner = |lines: &mut Self| lines.inlines(depth + 1);
            inlines.push(match self.tag() {
                Some(PLAIN_TEXT) => Inline::Text(self.require_text(PLAIN_TEXT)?),
                Some(CODE) => Inline::Code(self.require_text(CODE)?),
                Some(STRONG) => Inline::Strong(inner(self)?),
                Some(EMPHASIS) => Inline::Emphasis(inner(self)?),
                Some(tag @ (WEB_LINK | LESSON_LINK | STAGE_LINK)) => {
                    let link = self.link(tag)?;
                    Inline::Link(link, inner(self)?)
                }
                Some(BREAK) => {
                    self.next();
                    Inline::Break
                }
                _ => return self.require(CLOSE).map(|_| inlines),
            });
        }
    }

    /// Parses the link destination on the next line, but does not consume the line.
    /// [`Lines::inlines`] reads the link's text.
    fn link(&self, tag: char) -> Result<Link, PackError> {
        let line = self.rest.split_once('\n').map_or(self.rest, |(line, _)| line);
        let to = self.unescape(&line[tag.len_utf8()..])?;
        Ok(match tag {
            WEB_LINK if markdown::is_web_address(&to) => Link::Web(to),
            WEB_LINK => return Err(PackError::Line(self.line_number + 1)),
            LESSON_LINK => unpack_lesson_link(to),
            _ => Link::Stage(Target::from_name(&to).ok_or(PackError::Line(self.line_number + 1))?),
        })
    }

    fn check_depth(&self, depth: usize) -> Result<(), PackError> {
        if depth < MAX_DEPTH { Ok(()) } else { Err(PackError::Line(self.line_number + 1)) }
    }
}

fn unpack_lesson_link(to: String) -> Link {
    if let Some(id) = to.strip_prefix(GLOSSARY_PREFIX) {
        Link::Glossary(id.to_owned())
    } else if let Some(settings) = to.strip_prefix(EXPERIMENT_PREFIX) {
        Link::Experiment(settings.to_owned())
    } else {
        Link::Lesson(to)
    }
}

/// Reads the rest of a lesson after its `LESSON` line.
fn unpack_lesson(slug: &str, lines: &mut Lines<'_>) -> Result<Lesson, PackError> {
    let mut lesson = Lesson {
        slug: lines.unescape(slug)?,
        title: lines.require_text(TITLE)?,
        summary: lines.require_text(SUMMARY)?,
        minutes: lines.require_number(MINUTES)?,
        order: lines.require_number(ORDER)?,
        chapter: lines.require_text(CHAPTER)?,
        paper: lines.require_text(PAPER)?,
        keywords: split_list(&lines.require_text(KEYWORDS)?),
        is_story: lines.take(STORY).is_some(),
        questions: Vec::new(),
        pages: Vec::new(),
        source: None,
    };
    while let Some(question) = lines.take(QUESTION) {
        let (page, text) = question.split_once(' ').ok_or(lines.error())?;
        let page = page.parse().map_err(|_| lines.error())?;
        lesson.questions.push(LearnerQuestion { page, text: lines.unescape(text)? });
    }
    while lines.take(PAGE).is_some() {
        let body = lines.blocks(0)?;
        lines.require(NOTES)?;
        let notes = lines.blocks(0)?;
        lesson.pages.push(Page { body, notes, lines: unpack_statements(lines)? });
    }
    // The app assumes that a lesson has at least one page and that every question refers to an
    // existing page.
    let has_valid_page = |question: &LearnerQuestion| question.page < lesson.pages.len();
    if lesson.pages.is_empty() || !lesson.questions.iter().all(has_valid_page) {
        return Err(lines.error());
    }
    Ok(lesson)
}

fn unpack_statements(lines: &mut Lines<'_>) -> Result<Rc<[Statement]>, PackError> {
    let mut statements = Vec::new();
    while let Some(line) = lines.take(STATEMENT) {
        let (number, command) = line.split_once(' ').ok_or(lines.error())?;
        let number = number.parse().map_err(|_| lines.error())?;
        let command = script::parse_line(&lines.unescape(command)?).ok().flatten();
        statements.push(Statement::new(number, command.ok_or(lines.error())?));
    }
    Ok(statements.into())
}
