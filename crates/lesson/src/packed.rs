//! Lessons as the page takes them: read already, one thing a line.
//!
//! The page has no reader of Markdown. The lessons that come with it are packed when it is built; a
//! text from outside is packed by a program of its own, which comes when somebody opens such a file.
//!
//! A packed text begins with a line that names its format and says how many bytes follow, so that
//! one of another version, or one that broke off, is told from a whole one. Each further line is a
//! sign and what belongs to it; [`CLOSE`] ends what another sign has opened. A line break within a
//! text is written `\n`, a backslash `\\`.

use std::fmt::{self, Write};
use std::rc::Rc;

use script::{Instruction, Statement};

use super::lesson::{LearnerQuestion, Lesson, Page};
use super::markdown::TextMistake;
use super::markdown::{self, Block, Inline, Link, PageChoice};
use super::mistake::Mistake;
use super::read::words_in;
use super::target::Target;

/// The format of packed lessons, with its version.
const LESSONS: &str = "lessons 3";

/// The format of the packed text of a page, with its version.
const TEXT: &str = "text 2";

/// How deep blocks and stressed words can stand in each other: deeper than any lesson goes.
const MAX_DEPTH: usize = 64;

const LESSON: char = 'L';
const TITLE: char = 'T';
const SUMMARY: char = 'S';
const MINUTES: char = 'M';
const ORDER: char = 'O';
const CHAPTER: char = 'C';
const PAPER: char = 'R';
const SOUGHT: char = 'W';
const STORY: char = 'A';
const QUESTION: char = 'Q';
const PAGE: char = 'P';
const NOTES: char = 'N';
const STATEMENT: char = 'X';

const HEADING: char = 'h';
const PARAGRAPH: char = 'p';
const NUMBERED: char = 'o';
const LIST: char = 'u';
const ITEM: char = 'i';
const CODE_BLOCK: char = 'c';
const QUOTE: char = 'q';
const CHOICES: char = 'a';
const RIGHT: char = 'y';
const WRONG: char = 'n';
const WHY: char = 'v';

const WORDS: char = 't';
const CODE: char = 'k';
const STRONG: char = 's';
const EMPHASIS: char = 'e';
const WEB: char = 'w';
const TO_LESSON: char = 'l';
const TO_STAGE: char = 'g';
const BREAK: char = 'b';

/// Ends the block that was opened last.
const CLOSE: char = '.';

const MISTAKE_LINK: char = '1';
const MISTAKE_TARGET: char = '2';
const MISTAKE_PICTURE: char = '3';
const MISTAKE_DEPTH: char = '4';
const MISTAKE_CHOICE_COUNT: char = '5';
const MISTAKE_CHOICE_WITHOUT_WHY: char = '6';
const MISTAKE_CHOICES_MIXED: char = '7';

/// Why a packed text can't be unpacked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PackError {
    /// It is something else, or was packed by another version of the program.
    Format,
    /// The text breaks off, or goes on behind its end.
    Length,
    /// This line, from 1, can't be understood.
    Line(usize),
}

impl fmt::Display for PackError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Format => f.write_str("this is no packed text of this version"),
            Self::Length => f.write_str("the packed text is not whole"),
            Self::Line(line) => write!(f, "line {line} of the packed text can't be understood"),
        }
    }
}

impl std::error::Error for PackError {}

/// Packs lessons; [`unpack`] reads them again.
pub fn pack<'a>(lessons: impl IntoIterator<Item = &'a Lesson>) -> String {
    let mut packer = Packer::default();
    lessons.into_iter().for_each(|lesson| packer.lesson(lesson));
    packer.finish(LESSONS)
}

/// Unpacks lessons, in the order in which they were packed.
///
/// # Errors
/// If the text is not whole, or of another version.
pub fn unpack(packed: &str) -> Result<Vec<Lesson>, PackError> {
    unpack_with(packed, Statement::new)
}

/// Unpacks lessons whose lines nobody plays, for a program that has no cluster.
///
/// # Errors
/// If the text is not whole, or of another version.
pub fn unpack_to_read(packed: &str) -> Result<Vec<Lesson>, PackError> {
    unpack_with(packed, Statement::to_read)
}

/// Builds a statement from its line number and instruction.
type StatementMaker = fn(usize, Instruction) -> Statement;

fn unpack_with(packed: &str, statement: StatementMaker) -> Result<Vec<Lesson>, PackError> {
    let mut lines = Lines::of(packed, LESSONS)?;
    let mut lessons = Vec::new();
    while let Some(slug) = lines.take(LESSON) {
        lessons.push(lesson(slug, &mut lines, statement)?);
    }
    lines.end().map(|()| lessons)
}

/// Reads the Markdown of a page and packs what comes out, or the mistake in it;
/// [`unpack_text`] reads both.
#[must_use]
pub fn pack_text(markdown: &str) -> String {
    let mut packer = Packer::default();
    match markdown::read(markdown) {
        Ok(blocks) => packer.blocks(&blocks),
        Err(TextMistake { before, mistake }) => {
            let (sign, what) = match &mistake {
                Mistake::Link(to) => (MISTAKE_LINK, to.as_str()),
                Mistake::NoSuchTarget(name) => (MISTAKE_TARGET, name.as_str()),
                Mistake::Picture => (MISTAKE_PICTURE, ""),
                Mistake::ChoiceCount => (MISTAKE_CHOICE_COUNT, ""),
                Mistake::ChoiceWithoutWhy => (MISTAKE_CHOICE_WITHOUT_WHY, ""),
                Mistake::ChoicesMixed => (MISTAKE_CHOICES_MIXED, ""),
                _ => (MISTAKE_DEPTH, ""),
            };
            packer.line(sign, &format!("{before} {what}"));
        }
    }
    packer.finish(TEXT)
}

/// Unpacks the text of a page.
///
/// # Errors
/// The mistake that was found in it; that it has no reader, if what packed it is of another version.
pub fn unpack_text(packed: &str) -> Result<Vec<Block>, TextMistake> {
    unpacked_text(packed).unwrap_or(Err(TextMistake { before: 0, mistake: Mistake::NoReader }))
}

fn unpacked_text(packed: &str) -> Result<Result<Vec<Block>, TextMistake>, PackError> {
    let mut lines = Lines::of(packed, TEXT)?;
    let what: fn(&str) -> Mistake = match lines.sign() {
        Some(MISTAKE_LINK) => |to| Mistake::Link(to.to_owned()),
        Some(MISTAKE_TARGET) => |name| Mistake::NoSuchTarget(name.to_owned()),
        Some(MISTAKE_PICTURE) => |_| Mistake::Picture,
        Some(MISTAKE_DEPTH) => |_| Mistake::TooDeep,
        Some(MISTAKE_CHOICE_COUNT) => |_| Mistake::ChoiceCount,
        Some(MISTAKE_CHOICE_WITHOUT_WHY) => |_| Mistake::ChoiceWithoutWhy,
        Some(MISTAKE_CHOICES_MIXED) => |_| Mistake::ChoicesMixed,
        _ => {
            let blocks = lines.blocks(0)?;
            return lines.end().map(|()| Ok(blocks));
        }
    };
    let (_, text) = lines.next().ok_or(PackError::Length)?;
    let (before, about) = text.split_once(' ').ok_or(lines.error())?;
    let before = before.parse().map_err(|_| lines.error())?;
    let mistake = what(&lines.text(about)?);
    lines.end().map(|()| Err(TextMistake { before, mistake }))
}

/// Writes packed lines.
#[derive(Default)]
struct Packer {
    lines: String,
}

impl Packer {
    fn finish(self, format: &str) -> String {
        format!("{format} {}\n{}", self.lines.len(), self.lines)
    }

    fn line(&mut self, sign: char, text: &str) {
        self.lines.push(sign);
        for letter in text.chars() {
            match letter {
                '\\' => self.lines.push_str("\\\\"),
                '\n' => self.lines.push_str("\\n"),
                letter => self.lines.push(letter),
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
        self.line(SOUGHT, &lesson.words.join(","));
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
                Block::Heading(words) => self.open(HEADING, "", words),
                Block::Paragraph(words) => self.open(PARAGRAPH, "", words),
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
                    for PageChoice { answer, why, is_right } in choices {
                        self.open(if *is_right { RIGHT } else { WRONG }, "", answer);
                        self.open(WHY, "", why);
                    }
                    self.line(CLOSE, "");
                }
            }
        }
    }

    fn open(&mut self, sign: char, text: &str, words: &[Inline]) {
        self.line(sign, text);
        for part in words {
            match part {
                Inline::Text(words) => self.line(WORDS, words),
                Inline::Code(code) => self.line(CODE, code),
                Inline::Strong(words) => self.open(STRONG, "", words),
                Inline::Emphasis(words) => self.open(EMPHASIS, "", words),
                Inline::Link(Link::Web(to), words) => self.open(WEB, to, words),
                Inline::Link(Link::Lesson(slug), words) => self.open(TO_LESSON, slug, words),
                Inline::Link(Link::Stage(target), words) => {
                    let mut name = String::new();
                    // Writing to a string never fails.
                    let _ = write!(name, "{target}");
                    self.open(TO_STAGE, &name, words);
                }
                Inline::Break => self.line(BREAK, ""),
            }
        }
        self.line(CLOSE, "");
    }
}

/// The lines of a packed text that have not been read yet.
struct Lines<'a> {
    rest: &'a str,
    /// The number of the line that was read last, from 1.
    number: usize,
}

impl<'a> Lines<'a> {
    fn of(packed: &'a str, format: &str) -> Result<Self, PackError> {
        let (head, rest) = packed.split_once('\n').ok_or(PackError::Format)?;
        let length = head.strip_prefix(format).and_then(|length| length.strip_prefix(' '));
        let length = length.and_then(|length| length.parse().ok()).ok_or(PackError::Format)?;
        if rest.len() == length { Ok(Self { rest, number: 1 }) } else { Err(PackError::Length) }
    }

    fn error(&self) -> PackError {
        PackError::Line(self.number)
    }

    /// The sign of the next line.
    fn sign(&self) -> Option<char> {
        self.rest.chars().next()
    }

    fn next(&mut self) -> Option<(char, &'a str)> {
        let (line, rest) = self.rest.split_once('\n')?;
        let sign = line.chars().next()?;
        self.rest = rest;
        self.number += 1;
        Some((sign, &line[sign.len_utf8()..]))
    }

    /// Consumes the next line and returns its text, if it starts with this sign.
    fn take(&mut self, sign: char) -> Option<&'a str> {
        if self.sign() == Some(sign) { self.next().map(|(_, text)| text) } else { None }
    }

    fn need(&mut self, sign: char) -> Result<&'a str, PackError> {
        self.take(sign).ok_or(PackError::Line(self.number + 1))
    }

    fn end(&self) -> Result<(), PackError> {
        if self.rest.is_empty() { Ok(()) } else { Err(PackError::Line(self.number + 1)) }
    }

    /// A text as it was before it was packed.
    fn text(&self, packed: &str) -> Result<String, PackError> {
        let mut text = String::with_capacity(packed.len());
        let mut letters = packed.chars();
        while let Some(letter) = letters.next() {
            text.push(match letter {
                '\\' => match letters.next() {
                    Some('n') => '\n',
                    Some('\\') => '\\',
                    _ => return Err(self.error()),
                },
                letter => letter,
            });
        }
        Ok(text)
    }

    fn text_of(&mut self, sign: char) -> Result<String, PackError> {
        let packed = self.need(sign)?;
        self.text(packed)
    }

    fn number_of(&mut self, sign: char) -> Result<u32, PackError> {
        let number = self.need(sign)?;
        number.parse().map_err(|_| self.error())
    }

    /// The blocks up to a line that is none.
    fn blocks(&mut self, depth: usize) -> Result<Vec<Block>, PackError> {
        self.deep_enough(depth)?;
        let mut blocks = Vec::new();
        loop {
            blocks.push(match self.sign() {
                Some(HEADING) => Block::Heading(self.opened(depth)?),
                Some(PARAGRAPH) => Block::Paragraph(self.opened(depth)?),
                Some(sign @ (NUMBERED | LIST)) => {
                    self.next();
                    Block::List(sign == NUMBERED, self.items(depth)?)
                }
                Some(CODE_BLOCK) => Block::Code(self.text_of(CODE_BLOCK)?),
                Some(QUOTE) => {
                    self.next();
                    let inner = self.blocks(depth + 1)?;
                    self.need(CLOSE)?;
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
            self.need(CLOSE)?;
        }
        self.need(CLOSE).map(|_| items)
    }

    fn choices(&mut self) -> Result<Vec<PageChoice>, PackError> {
        let mut choices = Vec::new();
        while let Some(sign @ (RIGHT | WRONG)) = self.sign() {
            let answer = self.opened(0)?;
            if self.sign() != Some(WHY) {
                return Err(PackError::Line(self.number + 1));
            }
            let why = self.opened(0)?;
            choices.push(PageChoice { answer, why, is_right: sign == RIGHT });
        }
        self.need(CLOSE).map(|_| choices)
    }

    /// The words after the next line, up to what closes them.
    fn opened(&mut self, depth: usize) -> Result<Vec<Inline>, PackError> {
        self.deep_enough(depth)?;
        self.next();
        let mut words = Vec::new();
        loop {
            let inner = |lines: &mut Self| lines.opened(depth + 1);
            words.push(match self.sign() {
                Some(WORDS) => Inline::Text(self.text_of(WORDS)?),
                Some(CODE) => Inline::Code(self.text_of(CODE)?),
                Some(STRONG) => Inline::Strong(inner(self)?),
                Some(EMPHASIS) => Inline::Emphasis(inner(self)?),
                Some(sign @ (WEB | TO_LESSON | TO_STAGE)) => {
                    let link = self.link(sign)?;
                    Inline::Link(link, inner(self)?)
                }
                Some(BREAK) => {
                    self.next();
                    Inline::Break
                }
                _ => return self.need(CLOSE).map(|_| words),
            });
        }
    }

    /// The link in the next line, which is looked at only: what it opens is read by
    /// [`Lines::opened`].
    fn link(&self, sign: char) -> Result<Link, PackError> {
        let line = self.rest.split_once('\n').map_or(self.rest, |(line, _)| line);
        let to = self.text(&line[sign.len_utf8()..])?;
        Ok(match sign {
            WEB => Link::Web(to),
            TO_LESSON => Link::Lesson(to),
            _ => Link::Stage(Target::from_name(&to).ok_or(PackError::Line(self.number + 1))?),
        })
    }

    fn deep_enough(&self, depth: usize) -> Result<(), PackError> {
        if depth < MAX_DEPTH { Ok(()) } else { Err(PackError::Line(self.number + 1)) }
    }
}

/// The lesson after the line that names it.
fn lesson(
    slug: &str,
    lines: &mut Lines<'_>,
    statement: StatementMaker,
) -> Result<Lesson, PackError> {
    let mut lesson = Lesson {
        slug: lines.text(slug)?,
        title: lines.text_of(TITLE)?,
        summary: lines.text_of(SUMMARY)?,
        minutes: lines.number_of(MINUTES)?,
        order: lines.number_of(ORDER)?,
        chapter: lines.text_of(CHAPTER)?,
        paper: lines.text_of(PAPER)?,
        words: words_in(&lines.text_of(SOUGHT)?),
        is_story: lines.take(STORY).is_some(),
        questions: Vec::new(),
        pages: Vec::new(),
    };
    while let Some(question) = lines.take(QUESTION) {
        let (page, text) = question.split_once(' ').ok_or(lines.error())?;
        let page = page.parse().map_err(|_| lines.error())?;
        lesson.questions.push(LearnerQuestion { page, text: lines.text(text)? });
    }
    while lines.take(PAGE).is_some() {
        let body = lines.blocks(0)?;
        lines.need(NOTES)?;
        let notes = lines.blocks(0)?;
        lesson.pages.push(Page { body, notes, lines: statements(lines, statement)? });
    }
    // A question is answered on a page, and a lesson has one: the page relies on both.
    let is_answered = |question: &LearnerQuestion| question.page < lesson.pages.len();
    if lesson.pages.is_empty() || !lesson.questions.iter().all(is_answered) {
        return Err(lines.error());
    }
    Ok(lesson)
}

fn statements(
    lines: &mut Lines<'_>,
    statement: StatementMaker,
) -> Result<Rc<[Statement]>, PackError> {
    let mut statements = Vec::new();
    while let Some(line) = lines.take(STATEMENT) {
        let (number, command) = line.split_once(' ').ok_or(lines.error())?;
        let number = number.parse().map_err(|_| lines.error())?;
        let command = script::parse_line(&lines.text(command)?).ok().flatten();
        statements.push(statement(number, command.ok_or(lines.error())?));
    }
    Ok(statements.into())
}
