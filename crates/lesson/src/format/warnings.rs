//! Finds the likely mistakes in a lesson file that still loads.
//!
//! This module does not use the Markdown parser, because the web app's binary does not include it.

use script::{Runner, Sentence};
use text::{Key, key, truncate};

use super::glossary::Glossary;
use super::parse::{Fence, NOTES_SEPARATOR, NumberedLine, PAGE_SEPARATOR, numbered_lines};
use crate::lesson::{Lesson, Page};
use crate::markdown::explanation::is_marked;
use crate::markdown::{Block, Link};
use crate::target::Target;

/// The number of characters to which a warning shortens the text that it quotes.
const MAX_QUOTED_CHARS: usize = 60;

/// A likely mistake in a lesson file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LessonWarning {
    /// The line number, starting at 1.
    pub line: usize,
    /// The description of the mistake.
    pub sentence: Sentence,
}

/// Returns the likely mistakes in `text`, the source of `lesson`, in line order. `has_lesson` and
/// `glossary` determine which lessons and terms a link may point to.
#[must_use]
pub fn warnings(
    text: &str,
    lesson: &Lesson,
    has_lesson: &dyn Fn(&str) -> bool,
    glossary: &Glossary,
) -> Vec<LessonWarning> {
    let mut warnings = Vec::new();
    let mut runner = Some(Runner::new());
    for (source, page) in split_pages(text).iter().zip(&lesson.pages) {
        let blocks = source.code_blocks.iter().filter(|block| block.looks_like_commands());
        let untagged = |block: &CodeBlock<'_>| LessonWarning {
            line: block.fence.line,
            sentence: Sentence::of(key!("lesson-warning-untagged")),
        };
        warnings.extend(blocks.map(untagged));
        for (line, text) in &source.prose {
            let warning = |key| LessonWarning { line: *line, sentence: Sentence::of(key) };
            warnings.extend(unsupported_markdown(text).map(warning));
        }
        let servers = run_page(&mut runner, page);
        let mut broken = Vec::new();
        for link in page.body.iter().chain(&page.notes).flat_map(Block::links) {
            let problem = broken_link(link, has_lesson, glossary, servers);
            broken.extend(problem.filter(|problem| !broken.contains(problem)));
        }
        for (key, to) in broken {
            let quoted = truncate(&to, MAX_QUOTED_CHARS);
            let sentence = Sentence::with(key, [("to", quoted.into())]);
            let warning = |line| LessonWarning { line, sentence: sentence.clone() };
            warnings.extend(source.lines_linking_to(&to).into_iter().map(warning));
        }
    }
    warnings.sort_by_key(|warning| warning.line);
    warnings
}

/// The source of one page.
#[derive(Default)]
struct PageSource<'a> {
    /// The lines outside fenced code blocks, without their inline code.
    prose: Vec<(usize, String)>,
    code_blocks: Vec<CodeBlock<'a>>,
}

struct CodeBlock<'a> {
    fence: Fence<'a>,
    lines: Vec<&'a str>,
}

fn split_pages(text: &str) -> Vec<PageSource<'_>> {
    let is_text = |(_, line): &NumberedLine<'_>| *line != PAGE_SEPARATOR;
    let mut lines = numbered_lines(text).skip(1).skip_while(is_text).skip(1);
    let (mut pages, mut page) = (Vec::new(), PageSource::default());
    while let Some((number, line)) = lines.next() {
        if line == PAGE_SEPARATOR {
            pages.push(std::mem::take(&mut page));
        } else if let Some(fence) = Fence::opened_by(number, line) {
            let rest = lines.by_ref().map(|(_, line)| line);
            let lines = rest.take_while(|line| !fence.is_closed_by(line)).collect();
            page.code_blocks.push(CodeBlock { fence, lines });
        } else {
            page.prose.push((number, line.split('`').step_by(2).collect::<Vec<_>>().join("`")));
        }
    }
    pages.push(page);
    pages
}

impl PageSource<'_> {
    /// Returns the numbers of the lines that link to `to`. Falls back to the page's first line,
    /// because Markdown allows a destination to be written with escapes.
    fn lines_linking_to(&self, to: &str) -> Vec<usize> {
        let is_destination = |word: &str| word.trim_suffix(".md") == to;
        let has_link = |text: &str| {
            let rests = text.split("](").skip(1).chain(text.split("]:").skip(1));
            let mut words = rests.filter_map(|rest| {
                rest.trim_start_matches([' ', '<']).split([' ', '>', ')']).next()
            });
            words.any(is_destination)
        };
        let linking = self.prose.iter().filter(|(_, text)| has_link(text));
        let mut lines: Vec<usize> = linking.map(|(number, _)| *number).collect();
        if lines.is_empty() {
            lines.extend(self.prose.first().map(|(number, _)| *number));
        }
        lines
    }
}

impl CodeBlock<'_> {
    /// Returns whether the block is shown as text although it was probably meant to run. The tag
    /// `text` confirms that the author wants it shown.
    fn looks_like_commands(&self) -> bool {
        if self.fence.is_raft() || self.fence.tag == "text" {
            return false;
        }
        let parsed = self.lines.iter().filter_map(|line| script::parse_line(line).transpose());
        let (commands, others): (Vec<_>, Vec<_>) = parsed.partition(Result::is_ok);
        self.fence.tag.eq_ignore_ascii_case("raft") || commands.len() >= others.len().max(1)
    }
}

/// Returns the warning for a line that uses a Markdown feature that lessons lack.
fn unsupported_markdown(line: &str) -> Option<Key> {
    let content = line.trim_start_matches([' ', '\t', '>']);
    let consists_of = |allowed: &str| content.chars().all(|c| allowed.contains(c));
    let is_rule = |mark: &str| {
        content.matches(mark).count() >= 3 && content.replace(mark, "").trim().is_empty()
    };
    let is_meant_as_notes =
        [NOTES_SEPARATOR, "？？？"].iter().any(|mark| content.starts_with(mark));
    if is_meant_as_notes && line != NOTES_SEPARATOR {
        Some(key!("lesson-warning-notes"))
    } else if content.contains('|') && content.contains('-') && consists_of("|-: \t") {
        Some(key!("lesson-warning-table"))
    } else if ["*", "_", "-"].into_iter().any(is_rule) {
        Some(key!("lesson-warning-rule"))
    } else if line.trim_start().starts_with('>') && content.starts_with("[!") && !is_marked(content)
    {
        Some(key!("lesson-warning-alert"))
    } else if has_html(content) {
        Some(key!("lesson-warning-html"))
    } else if content.matches("~~").count() >= 2 || content.contains("[^") || content.contains("$$")
    {
        Some(key!("lesson-warning-extension"))
    } else {
        None
    }
}

/// Returns whether the text has an HTML tag or comment. An autolink such as `<https://…>` and an
/// escaped `\<` do not count.
fn has_html(text: &str) -> bool {
    text.match_indices('<').any(|(at, _)| {
        let (before, rest) = (&text[..at], text[at + 1..].trim_start_matches('/'));
        let after_name = rest.trim_start_matches(|c: char| c.is_ascii_alphanumeric());
        let is_tag = rest.starts_with(|c: char| c.is_ascii_alphabetic())
            && after_name.starts_with([' ', '/', '>'])
            && after_name.contains('>');
        (is_tag || rest.starts_with("!--")) && !before.ends_with('\\') && !before.ends_with("](")
    })
}

/// Runs a page and returns the largest number of servers that exist while it is shown. Returns
/// `None`, and discards the runner, once a command has failed.
fn run_page(runner: &mut Option<Runner>, page: &Page) -> Option<usize> {
    let mut running = runner.take()?;
    let (opening, mut most) = (page.setup_len(), running.cluster().nodes().len());
    for (nth, line) in page.lines.iter().enumerate() {
        running.run_line(line, &mut Vec::new()).ok()?;
        let servers = running.cluster().nodes().len();
        most = if nth < opening { servers } else { most.max(servers) };
    }
    *runner = Some(running);
    Some(most)
}

/// Returns the warning for a link that leads nowhere, and the link's destination as it is written.
fn broken_link(
    link: &Link,
    has_lesson: &dyn Fn(&str) -> bool,
    glossary: &Glossary,
    servers: Option<usize>,
) -> Option<(Key, String)> {
    match link {
        Link::Glossary(id) if glossary.get(id).is_none() => {
            Some((key!("lesson-warning-no-term"), format!("glossary.md#{id}")))
        }
        Link::Lesson(slug) if !has_lesson(slug) => {
            Some((key!("lesson-warning-no-lesson"), slug.clone()))
        }
        Link::Stage(target) => {
            let slot = match target {
                Target::Server(server, _) => server.slot(),
                Target::Messages(from, to, _) => from.slot().max(to.slot()),
                _ => return None,
            };
            (slot >= servers?).then(|| (key!("lesson-warning-no-server"), format!("#{target}")))
        }
        Link::Lesson(_) | Link::Glossary(_) | Link::Experiment(_) | Link::Web(_) => None,
    }
}
