//! The syntax tree of a lesson page's Markdown.

use crate::target::Target;

/// A block of text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Block {
    /// A heading.
    Heading(Vec<Inline>),
    /// A paragraph.
    Paragraph(Vec<Inline>),
    /// A list: whether it is numbered, and its items.
    List(bool, Vec<Vec<Self>>),
    /// A code block.
    Code(String),
    /// A block quote.
    Quote(Vec<Self>),
    /// The choices of a multiple-choice question.
    Choices(Vec<PageChoice>),
}

/// One choice of a multiple-choice question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PageChoice {
    /// The text of the answer.
    pub answer: Vec<Inline>,
    /// The feedback shown once the choice has been selected.
    pub feedback: Vec<Inline>,
    /// Whether the choice is correct.
    pub is_correct: bool,
}

/// An inline element.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Inline {
    /// Plain text.
    Text(String),
    /// Inline code.
    Code(String),
    /// Strong emphasis.
    Strong(Vec<Self>),
    /// Emphasis.
    Emphasis(Vec<Self>),
    /// A link and its text.
    Link(Link, Vec<Self>),
    /// A line break.
    Break,
}

/// The destination of a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Link {
    /// A URL that starts with `https://` or `http://`.
    Web(String),
    /// The lesson with this slug.
    Lesson(String),
    /// The glossary entry with this ID, written as `glossary.md#id`.
    Glossary(String),
    /// The election experiment with these settings, written as `experiment.md#settings`.
    Experiment(String),
    /// An element of the UI, which is highlighted while the text is shown.
    Stage(Target),
}

impl Block {
    /// Returns all links in this block, including those in each choice's feedback.
    #[must_use]
    pub fn links(&self) -> Vec<&Link> {
        match self {
            Self::Heading(line) | Self::Paragraph(line) => links_in(line),
            Self::List(_, items) => items.iter().flatten().flat_map(Self::links).collect(),
            Self::Code(_) => Vec::new(),
            Self::Quote(blocks) => blocks.iter().flat_map(Self::links).collect(),
            Self::Choices(choices) => {
                let lines = choices.iter().flat_map(|choice| [&choice.answer, &choice.feedback]);
                lines.flat_map(|line| links_in(line)).collect()
            }
        }
    }

    /// Appends to `targets` every UI element that this block links to.
    pub(crate) fn add_targets(&self, targets: &mut Vec<Target>) {
        match self {
            Self::Heading(line) | Self::Paragraph(line) => add_targets(line, targets),
            Self::List(_, items) => {
                items.iter().flatten().for_each(|block| block.add_targets(targets));
            }
            Self::Code(_) => {}
            Self::Quote(blocks) => blocks.iter().for_each(|block| block.add_targets(targets)),
            // Skip the feedback, whose highlights would give away the answer.
            Self::Choices(choices) => {
                choices.iter().for_each(|choice| add_targets(&choice.answer, targets));
            }
        }
    }
}

fn links_in(line: &[Inline]) -> Vec<&Link> {
    let mut links = Vec::new();
    for part in line {
        match part {
            Inline::Text(_) | Inline::Code(_) | Inline::Break => {}
            Inline::Strong(line) | Inline::Emphasis(line) => links.extend(links_in(line)),
            Inline::Link(link, _) => links.push(link),
        }
    }
    links
}

fn add_targets(line: &[Inline], targets: &mut Vec<Target>) {
    for part in line {
        match part {
            Inline::Text(_) | Inline::Code(_) | Inline::Break => {}
            Inline::Strong(line) | Inline::Emphasis(line) => add_targets(line, targets),
            Inline::Link(link, line) => {
                if let Link::Stage(target) = link {
                    targets.push(target.clone());
                }
                add_targets(line, targets);
            }
        }
    }
}

/// Returns the text of these blocks without formatting.
pub(crate) fn plain_text(blocks: &[Block]) -> String {
    let mut text = String::new();
    blocks.iter().for_each(|block| add_block(block, &mut text));
    text
}

/// Returns the text of a line without formatting.
pub fn plain_line(line: &[Inline]) -> String {
    let mut text = String::new();
    add_inlines(line, &mut text);
    text
}

fn add_block(block: &Block, text: &mut String) {
    match block {
        Block::Heading(line) | Block::Paragraph(line) => add_inlines(line, text),
        Block::List(_, items) => items.iter().flatten().for_each(|block| add_block(block, text)),
        Block::Code(code) => text.push_str(code),
        Block::Quote(blocks) => blocks.iter().for_each(|block| add_block(block, text)),
        Block::Choices(choices) => {
            for line in choices.iter().flat_map(|choice| [&choice.answer, &choice.feedback]) {
                add_inlines(line, text);
                text.push(' ');
            }
        }
    }
    text.push(' ');
}

fn add_inlines(line: &[Inline], text: &mut String) {
    for part in line {
        match part {
            Inline::Text(content) | Inline::Code(content) => text.push_str(content),
            Inline::Strong(line) | Inline::Emphasis(line) | Inline::Link(_, line) => {
                add_inlines(line, text);
            }
            Inline::Break => text.push(' '),
        }
    }
}
