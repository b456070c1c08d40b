//! The subset of Markdown used in lesson pages.
//!
//! Raw HTML is treated as plain text, images are rejected, and links may point only to the web, a
//! lesson, the glossary or an element of the UI. The result is a small syntax tree that contains no
//! HTML.

pub(crate) mod explanation;
mod paper;
mod tree;

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

pub use self::tree::plain_line;
pub(crate) use self::tree::plain_text;
pub use self::tree::{Block, Inline, Link, PageChoice};
use crate::error::LessonErrorKind;
use crate::limits::MAX_CHOICES;
use crate::target::Target;

/// The maximum nesting depth of lists and block quotes.
const MAX_DEPTH: usize = 6;

/// An error in the Markdown of a page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MarkdownError {
    /// The number of lines before the error.
    pub before: usize,
    /// The kind of error.
    pub kind: LessonErrorKind,
}

/// Parses the Markdown of a page.
pub(super) fn read(text: &str) -> Result<Vec<Block>, MarkdownError> {
    let mut builder = Builder::default();
    let options = Options::ENABLE_SMART_PUNCTUATION | Options::ENABLE_TASKLISTS;
    for (event, range) in Parser::new_ext(text, options).into_offset_iter() {
        builder.handle(event).map_err(|kind| {
            let prefix = text.as_bytes().get(..range.start).unwrap_or_default();
            let lines_before = prefix.iter().filter(|&&byte| byte == b'\n').count();
            MarkdownError { before: lines_before, kind }
        })?;
    }
    Ok(builder.blocks)
}

/// A builder that turns Markdown events into blocks, using a stack of open elements.
#[derive(Default)]
struct Builder {
    /// The finished top-level blocks.
    blocks: Vec<Block>,
    open: Vec<OpenElement>,
}

enum OpenElement {
    /// Inline content, such as the text of a paragraph or of a list item.
    Line(SpanKind, Vec<Inline>),
    Code(String),
    Blocks(Vec<Block>),
    List(bool, Vec<Vec<Block>>),
}

enum SpanKind {
    Heading,
    Paragraph,
    Strong,
    Emphasis,
    Link(Link),
    /// A choice, and whether it is correct.
    Choice(bool),
}

impl Builder {
    fn handle(&mut self, event: Event<'_>) -> Result<(), LessonErrorKind> {
        match event {
            Event::Start(tag) => self.start(tag)?,
            Event::End(tag) => self.end(tag)?,
            Event::TaskListMarker(is_correct) => self.start_choice(is_correct),
            Event::Code(code) => self.add(Inline::Code(code.into_string())),
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => {
                self.add_text(&text);
            }
            Event::SoftBreak if self.is_in_answer() => self.add(Inline::Break),
            Event::SoftBreak => self.add_text(" "),
            Event::HardBreak => self.add(Inline::Break),
            // Ignore the other events: horizontal rules, and events from Markdown extensions that
            // we do not enable. Lessons use horizontal rules only to separate pages.
            _ => {}
        }
        Ok(())
    }

    fn start(&mut self, tag: Tag<'_>) -> Result<(), LessonErrorKind> {
        let open = match tag {
            Tag::Heading { .. } => OpenElement::Line(SpanKind::Heading, Vec::new()),
            Tag::Strong => OpenElement::Line(SpanKind::Strong, Vec::new()),
            Tag::Emphasis => OpenElement::Line(SpanKind::Emphasis, Vec::new()),
            Tag::Link { dest_url, .. } => {
                OpenElement::Line(SpanKind::Link(link(&dest_url)?), Vec::new())
            }
            Tag::Image { .. } => return Err(LessonErrorKind::Image),
            Tag::CodeBlock(_) => OpenElement::Code(String::new()),
            Tag::List(start) => OpenElement::List(start.is_some(), Vec::new()),
            Tag::Item | Tag::BlockQuote(_) => OpenElement::Blocks(Vec::new()),
            _ => OpenElement::Line(SpanKind::Paragraph, Vec::new()),
        };
        let is_inline = matches!(
            open,
            OpenElement::Line(SpanKind::Strong | SpanKind::Emphasis | SpanKind::Link(_), _)
        );
        if !is_inline {
            self.close_bare_text();
        }
        self.open.push(open);
        // A list and its item each take one stack entry.
        if self.open.len() > 2 * MAX_DEPTH { Err(LessonErrorKind::TooDeep) } else { Ok(()) }
    }

    fn end(&mut self, tag: TagEnd) -> Result<(), LessonErrorKind> {
        if matches!(tag, TagEnd::Item | TagEnd::BlockQuote(_)) {
            self.close_bare_text();
        }
        self.close();
        if matches!(tag, TagEnd::List(_)) { self.check_choices() } else { Ok(()) }
    }

    /// Marks the inline content that starts here as a choice.
    fn start_choice(&mut self, is_correct: bool) {
        if let Some(OpenElement::Line(kind, _)) = self.open.last_mut() {
            *kind = SpanKind::Choice(is_correct);
        } else {
            self.open.push(OpenElement::Line(SpanKind::Choice(is_correct), Vec::new()));
        }
    }

    /// Returns whether the parser is on the first line of a choice. That line is the answer, and
    /// any following lines are its feedback.
    fn is_in_answer(&self) -> bool {
        match self.open.last() {
            Some(OpenElement::Line(SpanKind::Choice(_), line)) => !line.contains(&Inline::Break),
            _ => false,
        }
    }

    /// Validates the list that was just closed. A list that contains choices must contain nothing
    /// else, and is converted to a [`Block::Choices`].
    fn check_choices(&mut self) -> Result<(), LessonErrorKind> {
        let blocks = match self.open.last_mut() {
            Some(OpenElement::Blocks(blocks)) => blocks,
            _ => &mut self.blocks,
        };
        let Some(Block::List(_, items)) = blocks.last() else {
            return Ok(());
        };
        let choice = |item: &Vec<Block>| match &item[..] {
            [Block::Choices(choice)] => Some(choice[0].clone()),
            _ => None,
        };
        let has_choice = |item: &Vec<Block>| item.iter().any(|it| matches!(it, Block::Choices(_)));
        if !items.iter().any(has_choice) {
            return Ok(());
        }
        let choices: Option<Vec<PageChoice>> = items.iter().map(choice).collect();
        blocks.pop();
        let is_only_question = !blocks.iter().any(|block| matches!(block, Block::Choices(_)));
        let choices = choices.filter(|_| is_only_question).ok_or(LessonErrorKind::ChoicesMixed)?;
        let is_correct = |choice: &PageChoice| choice.is_correct;
        if !(2..=MAX_CHOICES).contains(&choices.len()) || !choices.iter().any(is_correct) {
            return Err(LessonErrorKind::ChoiceCount);
        }
        if choices.iter().any(|choice| !choice.is_correct && choice.feedback.is_empty()) {
            return Err(LessonErrorKind::MissingFeedback);
        }
        blocks.push(Block::Choices(choices));
        self.open.is_empty().ok_or(LessonErrorKind::ChoicesMixed)
    }

    /// Closes the text of an item in a tight list (one with no blank lines between items). The
    /// Markdown parser does not wrap such text in a paragraph, so no event marks the end of the
    /// text.
    fn close_bare_text(&mut self) {
        let is_bare_text = |open: &OpenElement| {
            matches!(open, OpenElement::Line(SpanKind::Paragraph | SpanKind::Choice(_), _))
        };
        if self.open.len() > 1 && self.open.last().is_some_and(is_bare_text) {
            self.close();
        }
    }

    fn close(&mut self) {
        match self.open.pop() {
            Some(OpenElement::Line(SpanKind::Heading, line)) => {
                self.add_block(Block::Heading(line))
            }
            Some(OpenElement::Line(SpanKind::Paragraph, line)) => {
                self.add_block(Block::Paragraph(link_sections(line)))
            }
            Some(OpenElement::Line(SpanKind::Choice(is_correct), mut answer)) => {
                let end = answer.iter().position(|part| *part == Inline::Break);
                let feedback = answer.split_off(end.unwrap_or(answer.len()));
                let feedback = link_sections(feedback.into_iter().skip(1).collect());
                self.add_block(Block::Choices(vec![PageChoice { answer, feedback, is_correct }]))
            }
            Some(OpenElement::Line(SpanKind::Strong, line)) => self.add(Inline::Strong(line)),
            Some(OpenElement::Line(SpanKind::Emphasis, line)) => self.add(Inline::Emphasis(line)),
            Some(OpenElement::Line(SpanKind::Link(link), line)) => {
                self.add(Inline::Link(link, line))
            }
            Some(OpenElement::Code(code)) => {
                self.add_block(Block::Code(code.trim_end().to_owned()))
            }
            Some(OpenElement::List(numbered, items)) => {
                self.add_block(Block::List(numbered, items))
            }
            Some(OpenElement::Blocks(blocks)) => match self.open.last_mut() {
                Some(OpenElement::List(_, items)) => items.push(blocks),
                _ => self.add_block(Block::Quote(blocks)),
            },
            None => {}
        }
    }

    fn add_block(&mut self, block: Block) {
        match self.open.last_mut() {
            Some(OpenElement::Blocks(blocks)) => blocks.push(block),
            _ => self.blocks.push(block),
        }
    }

    fn add_text(&mut self, text: &str) {
        match self.open.last_mut() {
            Some(OpenElement::Code(code)) => code.push_str(text),
            Some(OpenElement::Line(_, line)) => match line.last_mut() {
                Some(Inline::Text(last)) => last.push_str(text),
                _ => line.push(Inline::Text(text.to_owned())),
            },
            _ => self.add(Inline::Text(text.to_owned())),
        }
    }

    /// Adds an inline element. Opens a paragraph first if none is open, which happens in a tight
    /// list.
    fn add(&mut self, part: Inline) {
        match self.open.last_mut() {
            Some(OpenElement::Line(_, line)) => line.push(part),
            Some(OpenElement::Code(_)) => {}
            _ => self.open.push(OpenElement::Line(SpanKind::Paragraph, vec![part])),
        }
    }
}

/// Turns references to sections of the paper into links.
fn link_sections(line: Vec<Inline>) -> Vec<Inline> {
    let linked = |part| match part {
        Inline::Text(text) => link_sections_in_text(&text),
        Inline::Strong(line) => vec![Inline::Strong(link_sections(line))],
        Inline::Emphasis(line) => vec![Inline::Emphasis(link_sections(line))],
        part => vec![part],
    };
    line.into_iter().flat_map(linked).collect()
}

fn link_sections_in_text(text: &str) -> Vec<Inline> {
    let slice = |range: Range<usize>| Inline::Text(text[range].to_owned());
    let (mut parts, mut offset) = (Vec::new(), 0);
    for (section, url) in paper::references(text) {
        parts.push(slice(offset..section.start));
        offset = section.end;
        parts.push(Inline::Link(Link::Web(url), vec![slice(section)]));
    }
    parts.push(slice(offset..text.len()));
    parts.retain(|part| *part != Inline::Text(String::new()));
    parts
}

fn link(to: &str) -> Result<Link, LessonErrorKind> {
    if let Some(name) = to.strip_prefix('#') {
        let target = Target::from_name(name);
        return target.map(Link::Stage).ok_or_else(|| LessonErrorKind::NoSuchTarget(to.to_owned()));
    }
    if is_web_address(to) {
        return Ok(Link::Web(to.to_owned()));
    }
    if let Some(id) = to.strip_prefix("glossary.md#").filter(|id| is_slug(id)) {
        return Ok(Link::Glossary(id.to_owned()));
    }
    if let Some(settings) = to.strip_prefix("experiment.md#") {
        return Ok(Link::Experiment(settings.to_owned()));
    }
    let slug = to.trim_suffix(".md");
    if is_slug(slug) {
        Ok(Link::Lesson(slug.to_owned()))
    } else {
        Err(LessonErrorKind::Link(to.to_owned()))
    }
}

/// Returns whether a name is a valid lesson slug.
pub(super) fn is_slug(name: &str) -> bool {
    let is_slug_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    !name.is_empty() && name.len() <= 60 && name.chars().all(is_slug_char)
}

/// Returns whether a link may lead to this address.
pub(crate) fn is_web_address(address: &str) -> bool {
    let lower = address.to_ascii_lowercase();
    lower.starts_with("https://") || lower.starts_with("http://")
}
