//! Parses a lesson file.

use script::{Instruction, Statement};

use crate::error::{LessonError, LessonErrorKind};
use crate::lesson::{LearnerQuestion, Lesson, Page};
use crate::limits::{MAX_LESSON_BYTES, MAX_MINUTES, MAX_PAGES};
use crate::markdown::explanation::quoted_text;
use crate::markdown::{self, Block, MarkdownError};

/// The line that separates pages and delimits the front matter.
pub(super) const PAGE_SEPARATOR: &str = "---";

/// The line that starts the speaker notes.
pub(super) const NOTES_SEPARATOR: &str = "???";

/// Returns whether `text` looks like a lesson rather than a script. A lesson starts with `---`.
/// One whose front matter is missing is recognized by its `title:` line or a block of commands.
/// None of these can occur in a script.
#[must_use]
pub fn is_lesson(text: &str) -> bool {
    let mut lines = numbered_lines(text).filter(|(_, line)| !line.is_empty()).peekable();
    let opens_commands =
        |(number, line)| Fence::opened_by(number, line).is_some_and(|fence| fence.is_raft());
    lines.peek().is_some_and(|(_, line)| *line == PAGE_SEPARATOR || line.starts_with("title:"))
        || lines.any(opens_commands)
}

/// Parses a lesson file and gives the lesson the ID `slug`.
///
/// # Errors
///
/// Returns the first error in the file, with its line number.
pub fn read(slug: &str, text: &str) -> Result<Lesson, LessonError> {
    read_with(slug, text, &markdown::read)
}

/// A parser for the Markdown of a page.
type MarkdownParser<'a> = &'a dyn Fn(&str) -> Result<Vec<Block>, MarkdownError>;

/// Does the same as [`read`], but uses `reader` to parse the Markdown. See
/// [`pack_text`](crate::pack_text).
///
/// # Errors
///
/// Returns the first error in the file, with its line number.
pub fn read_with(
    slug: &str,
    text: &str,
    reader: MarkdownParser<'_>,
) -> Result<Lesson, LessonError> {
    if text.len() > MAX_LESSON_BYTES {
        return Err(LessonError { line: 1, kind: LessonErrorKind::TooLong });
    }
    let mut lines = numbered_lines(text);
    let front = parse_front_matter(&mut lines)?;
    let pages = parse_pages(lines, reader)?;
    front.into_lesson(slug, pages)
}

/// A line of the file and its 1-based line number.
pub(super) type NumberedLine<'a> = (usize, &'a str);

pub(super) fn numbered_lines(text: &str) -> impl Iterator<Item = NumberedLine<'_>> {
    (1..).zip(text.lines().map(str::trim_end))
}

fn at_line<T>(line: usize, result: Result<T, LessonErrorKind>) -> Result<T, LessonError> {
    result.map_err(|kind| LessonError { line, kind })
}

/// The front matter, before validation.
#[derive(Default)]
struct FrontMatter {
    title: Option<String>,
    summary: Option<String>,
    minutes: Option<u32>,
    order: Option<u32>,
    chapter: Option<String>,
    paper: Option<String>,
    keywords: Option<String>,
    story: Option<bool>,
    /// The questions, each with its line number.
    questions: Vec<(usize, LearnerQuestion)>,
}

fn parse_front_matter<'a>(
    lines: &mut impl Iterator<Item = NumberedLine<'a>>,
) -> Result<FrontMatter, LessonError> {
    if lines.next().is_none_or(|(_, line)| line != PAGE_SEPARATOR) {
        return Err(LessonError { line: 1, kind: LessonErrorKind::NoFrontMatter });
    }
    let mut front = FrontMatter::default();
    for (number, line) in lines {
        match line {
            PAGE_SEPARATOR => return Ok(front),
            "" => {}
            _ => at_line(number, front.add_line(number, line))?,
        }
    }
    Err(LessonError { line: 1, kind: LessonErrorKind::UnclosedFrontMatter })
}

impl FrontMatter {
    fn add_line(&mut self, number: usize, line: &str) -> Result<(), LessonErrorKind> {
        let (key, value) = line.split_once(':').ok_or(LessonErrorKind::NoKey)?;
        let (key, value) = (key.trim(), unquoted(value.trim()));
        let field = match key {
            "title" => &mut self.title,
            "summary" => &mut self.summary,
            "chapter" => &mut self.chapter,
            "paper" => &mut self.paper,
            "keywords" | "words" => &mut self.keywords,
            "story" => return set_once(&mut self.story, key, parse_yes_no(key, value)?),
            "minutes" => return set_once(&mut self.minutes, key, parse_integer(value)?),
            "order" => return set_once(&mut self.order, key, parse_integer(value)?),
            _ => return self.add_question(number, key, value),
        };
        set_once(field, key, value.to_owned())
    }

    fn add_question(
        &mut self,
        number: usize,
        key: &str,
        text: &str,
    ) -> Result<(), LessonErrorKind> {
        let page = key.strip_prefix("question ");
        let page = page.ok_or_else(|| LessonErrorKind::UnknownKey(key.to_owned()))?;
        let page = parse_integer(page.trim())? as usize;
        let page = page.checked_sub(1).ok_or(LessonErrorKind::NoSuchPage(page))?;
        self.questions.push((number, LearnerQuestion { page, text: text.to_owned() }));
        Ok(())
    }

    fn into_lesson(self, slug: &str, pages: Vec<Page>) -> Result<Lesson, LessonError> {
        let missing = |key| LessonError { line: 1, kind: LessonErrorKind::Missing(key) };
        let non_empty = |text: Option<String>| text.filter(|text| !text.is_empty());
        for (line, question) in &self.questions {
            if question.page >= pages.len() {
                let kind = LessonErrorKind::NoSuchPage(question.page + 1);
                return Err(LessonError { line: *line, kind });
            }
        }
        Ok(Lesson {
            slug: slug.to_owned(),
            title: non_empty(self.title).ok_or(missing("title"))?,
            summary: non_empty(self.summary).ok_or(missing("summary"))?,
            minutes: self.minutes.ok_or(missing("minutes"))?,
            order: self.order.ok_or(missing("order"))?,
            chapter: self.chapter.unwrap_or_default(),
            paper: self.paper.unwrap_or_default(),
            keywords: split_list(&self.keywords.unwrap_or_default()),
            is_story: self.story.unwrap_or_default(),
            questions: self.questions.into_iter().map(|(_, question)| question).collect(),
            pages,
            source: None,
        })
    }
}

/// Removes the quotes that YAML allows around a value.
fn unquoted(value: &str) -> &str {
    let inside = |quote: char| {
        let inner = value.strip_circumfix(quote, quote)?;
        (!inner.is_empty() && !inner.contains(quote)).then_some(inner)
    };
    inside('"').or_else(|| inside('\'')).unwrap_or(value)
}

fn set_once<T>(slot: &mut Option<T>, key: &str, value: T) -> Result<(), LessonErrorKind> {
    match slot.replace(value) {
        None => Ok(()),
        Some(_) => Err(LessonErrorKind::Duplicate(key.to_owned())),
    }
}

fn parse_yes_no(key: &str, value: &str) -> Result<bool, LessonErrorKind> {
    match value {
        "yes" => Ok(true),
        "no" => Ok(false),
        _ => Err(LessonErrorKind::UnknownKey(format!("{key}: {value}"))),
    }
}

/// Splits a comma-separated list. Both ASCII and full-width commas count as separators.
pub(crate) fn split_list(text: &str) -> Vec<String> {
    let items = text.split([',', '，']).map(str::trim).filter(|item| !item.is_empty());
    items.map(str::to_owned).collect()
}

fn parse_integer(text: &str) -> Result<u32, LessonErrorKind> {
    let number = text.parse().ok().filter(|&number| number <= MAX_MINUTES);
    number.ok_or_else(|| LessonErrorKind::InvalidNumber(text.to_owned()))
}

/// A page whose Markdown has not been parsed yet.
struct PageDraft {
    /// The number of the page's first line in the file.
    first_line: usize,
    body: String,
    /// The number of the line where the speaker notes start, and their text. This is `None` until
    /// the parser reaches `???`.
    notes: Option<(usize, String)>,
    lines: Vec<Statement>,
}

impl PageDraft {
    fn new(first_line: usize) -> Self {
        Self { first_line, body: String::new(), notes: None, lines: Vec::new() }
    }

    fn add(&mut self, line: &str) {
        let text = self.notes.as_mut().map_or(&mut self.body, |(_, notes)| notes);
        text.push_str(line);
        text.push('\n');
    }

    /// Adds a line that is not code. In the notes, a quote consists of exactly the lines that start with `>`.
    /// Markdown would let another line continue it, and a note would then become part of an explanation.
    fn add_prose(&mut self, line: &str) {
        let Some((_, notes)) = &mut self.notes else { return self.add(line) };
        if quoted_text(line).is_some() {
            return self.add(line.trim_start());
        }
        if !line.is_empty() && notes.lines().next_back().is_some_and(|last| last.starts_with('>')) {
            // This blank line ends with a carriage return, which line numbers do not count.
            notes.push('\r');
        }
        self.add(line);
    }

    fn into_page(self, reader: MarkdownParser<'_>) -> Result<Page, LessonError> {
        let (notes_first_line, notes) = self.notes.unwrap_or_default();
        let parse_text = |first_line: usize, text: &str| {
            let error = |MarkdownError { before: lines_before, kind }| LessonError {
                line: first_line + lines_before,
                kind,
            };
            reader(text).map_err(error)
        };
        let mut body = parse_text(self.first_line, &self.body)?;
        let mut notes = parse_text(notes_first_line, &notes)?;
        markdown::explanation::move_to_notes(&mut body, &mut notes);
        if body.is_empty() {
            return Err(LessonError { line: self.first_line, kind: LessonErrorKind::EmptyPage });
        }
        let page = Page { body, notes, lines: self.lines.into() };
        let is_limit = |line: &&Statement| matches!(line.command, Instruction::Limit(_));
        match page.lines.iter().find(is_limit).filter(|_| page.goal().is_none()) {
            Some(line) => {
                Err(LessonError { line: line.number, kind: LessonErrorKind::LimitWithoutGoal })
            }
            None => Ok(page),
        }
    }
}

fn parse_pages<'a>(
    lines: impl Iterator<Item = NumberedLine<'a>>,
    reader: MarkdownParser<'_>,
) -> Result<Vec<Page>, LessonError> {
    let mut pages = Vec::new();
    let mut draft = None;
    let mut fence: Option<Fence<'_>> = None;
    let mut last = 1;
    for (number, line) in lines {
        last = number;
        let page = draft.get_or_insert_with(|| PageDraft::new(number));
        if let Some(open) = &fence {
            let is_last = open.is_closed_by(line);
            at_line(number, open.add_line(number, line, is_last, page))?;
            if is_last {
                fence = None;
            }
            continue;
        }
        match line {
            PAGE_SEPARATOR => {
                pages.extend(draft.take().map(|draft| draft.into_page(reader)).transpose()?);
                if pages.len() >= MAX_PAGES {
                    return Err(LessonError { line: number, kind: LessonErrorKind::TooManyPages });
                }
                draft = Some(PageDraft::new(number + 1));
            }
            NOTES_SEPARATOR if page.notes.is_some() => {
                return Err(LessonError { line: number, kind: LessonErrorKind::DuplicateNotes });
            }
            NOTES_SEPARATOR => page.notes = Some((number + 1, String::new())),
            _ => {
                fence = Fence::opened_by(number, line);
                let is_raft = fence.as_ref().is_some_and(Fence::is_raft);
                if is_raft && page.notes.is_some() {
                    return Err(LessonError {
                        line: number,
                        kind: LessonErrorKind::CommandsInNotes,
                    });
                }
                page.add_prose(if is_raft { "" } else { line });
            }
        }
    }
    if let Some(open) = fence {
        return Err(LessonError { line: open.line, kind: LessonErrorKind::UnclosedFence });
    }
    let page = draft.unwrap_or_else(|| PageDraft::new(last));
    pages.push(page.into_page(reader)?);
    Ok(pages)
}

/// An open fenced code block.
pub(super) struct Fence<'a> {
    /// The line number of the opening fence.
    pub(super) line: usize,
    /// The backticks or tildes that close the block.
    marker: &'a str,
    /// The first word after the opening fence, or an empty string.
    pub(super) tag: &'a str,
}

impl<'a> Fence<'a> {
    pub(super) fn opened_by(number: usize, line: &'a str) -> Option<Self> {
        let line = line.trim_start();
        let fence_char =
            line.chars().next().filter(|fence_char| matches!(fence_char, '`' | '~'))?;
        let rest = line.trim_start_matches(fence_char);
        let marker = &line[..line.len() - rest.len()];
        let is_fence = marker.len() >= 3 && !(fence_char == '`' && rest.contains('`'));
        let tag = rest.split_whitespace().next().unwrap_or_default();
        is_fence.then_some(Self { line: number, marker, tag })
    }

    /// Returns whether the block contains script commands.
    pub(super) fn is_raft(&self) -> bool {
        self.tag == "raft"
    }

    pub(super) fn is_closed_by(&self, line: &str) -> bool {
        let line = line.trim();
        line.starts_with(self.marker)
            && line.trim_matches(self.marker.as_bytes()[0] as char).is_empty()
    }

    /// Handles a line inside the block, or its closing line.
    fn add_line(
        &self,
        number: usize,
        line: &str,
        is_last: bool,
        page: &mut PageDraft,
    ) -> Result<(), LessonErrorKind> {
        if !self.is_raft() {
            page.add(line);
            return Ok(());
        }
        // Replace the script line with a blank line in the Markdown, so that Markdown errors still
        // have the right line numbers.
        page.add("");
        if is_last {
            return Ok(());
        }
        let command = script::parse_line(line).map_err(LessonErrorKind::Script)?;
        let commands = command.into_iter().flat_map(split_task);
        page.lines.extend(commands.map(|command| Statement::new(number, command)));
        Ok(())
    }
}

/// Splits `you split-vote` into the reader's click, which only begins the election, and the rest of
/// the election. Any other instruction stays whole.
fn split_task(instruction: Instruction) -> Vec<Instruction> {
    match instruction {
        Instruction::You(task) if *task == Instruction::SplitVote => {
            let click = Instruction::apply(cluster::Command::SplitVote);
            vec![Instruction::You(Box::new(click)), Instruction::FinishSplitVote]
        }
        whole => vec![whole],
    }
}
