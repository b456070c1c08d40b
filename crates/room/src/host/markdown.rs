//! Writes the text of a lesson's page as Markdown.

use lesson::{Block, Inline, Link, PageChoice};

/// Writes blocks, with an empty line between them.
pub fn blocks(all: &[Block]) -> String {
    all.iter().enumerate().map(block).collect::<Vec<_>>().join("\n\n")
}

/// Writes a block as a quote.
pub fn quote(text: &str) -> String {
    indent("> ", "> ", text)
}

fn block((nth, block): (usize, &Block)) -> String {
    // Two lists in a row stay apart only if their markers differ.
    let (bullet, number) = if nth % 2 == 0 { ("- ", "1. ") } else { ("+ ", "1) ") };
    match block {
        Block::Heading(text) => format!("## {}", line(text)),
        Block::Paragraph(text) => line(text),
        Block::List(is_numbered, items) => {
            let (marker, padding) = if *is_numbered { (number, "   ") } else { (bullet, "  ") };
            let items = items.iter().map(|item| indent(marker, padding, &blocks(item)));
            items.collect::<Vec<_>>().join("\n")
        }
        Block::Code(code) => {
            let fence = backticks(code, 3);
            format!("{fence}\n{code}\n{fence}")
        }
        Block::Quote(inner) => quote(&blocks(inner)),
        Block::Choices(choices) => choices.iter().map(choice).collect::<Vec<_>>().join("\n"),
    }
}

fn choice(choice: &PageChoice) -> String {
    let marker = if choice.is_correct { "* [x] " } else { "* [ ] " };
    let text = format!("{}\n{}", line(&choice.answer), line(&choice.feedback));
    indent(marker, "  ", text.trim_end())
}

/// Puts `first` before the first line of a text, and `rest` before each other line.
fn indent(first: &str, rest: &str, text: &str) -> String {
    format!("{first}{}", text.replace('\n', &format!("\n{rest}")))
}

fn line(parts: &[Inline]) -> String {
    parts.iter().map(inline).collect()
}

fn inline(part: &Inline) -> String {
    match part {
        Inline::Text(text) => escape(text),
        Inline::Code(code) => {
            let fence = backticks(code, 1);
            // The parser strips one space from each end.
            let is_padded = code.contains('`') || (code.starts_with(' ') && code.trim() != "");
            let padding = if is_padded { " " } else { "" };
            format!("{fence}{padding}{code}{padding}{fence}")
        }
        Inline::Strong(inner) => format!("**{}**", line(inner)),
        Inline::Emphasis(inner) => format!("*{}*", line(inner)),
        Inline::Link(link, inner) => format!("[{}](<{}>)", line(inner), escape(&address(link))),
        Inline::Break => "\\\n".to_owned(),
    }
}

fn address(link: &Link) -> String {
    match link {
        Link::Web(url) => url.clone(),
        Link::Lesson(slug) => format!("{slug}.md"),
        Link::Glossary(id) => format!("glossary.md#{id}"),
        Link::Experiment(settings) => format!("experiment.md#{settings}"),
        Link::Stage(target) => format!("#{target}"),
    }
}

/// Returns a run of at least `minimum` backticks that is longer than any in `code`.
fn backticks(code: &str, minimum: usize) -> String {
    let longest = code.split(|character| character != '`').map(str::len).max().unwrap_or(0);
    "`".repeat(minimum.max(longest + 1))
}

/// Escapes the characters that could be read as markup, or as a separator of the lesson format.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    let (mut previous, mut is_in_marker) = (None, true);
    for character in text.chars() {
        let is_markup = match character {
            '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '&' | '#' | '~' | '"' | '\'' => true,
            // The first would begin an image before a link. The others form dashes and ellipses.
            '!' => true,
            '-' | '.' if previous == Some(character) => true,
            '-' | '.' | '+' | ')' | '=' | '?' => is_in_marker,
            _ => false,
        };
        if is_markup {
            escaped.push('\\');
        }
        escaped.push(if character == '\n' { ' ' } else { character });
        is_in_marker &= character.is_ascii_digit() || character.is_whitespace();
        previous = Some(character);
    }
    escaped
}
