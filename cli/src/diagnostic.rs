//! Shows where an error is in a script or lesson by quoting the line and underlining the problem.

use std::ops::Range;

use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};

/// Returns line `line_number` of `source`, and underlines the range returned by `span`.
/// Returns `None` if that line is blank, is too long or does not exist.
pub fn excerpt(
    source: &str,
    line_number: usize,
    span: impl Fn(&str) -> Range<usize>,
) -> Option<String> {
    let line = source.lines().nth(line_number.checked_sub(1)?)?;
    // A line that exceeds the length limit was never parsed, and may be too long to print.
    if line.trim().is_empty() || line.len() > script::MAX_LINE_BYTES {
        return None;
    }
    let underline = AnnotationKind::Primary.span(span(line));
    let snippet = Snippet::source(line).line_start(line_number).annotation(underline);
    Some(Renderer::plain().render(&[Group::with_level(Level::ERROR).element(snippet)]))
}

/// Returns the span of a line without its leading and trailing whitespace.
pub fn trimmed_span(line: &str) -> Range<usize> {
    let end = line.trim_end().len();
    end - line.trim().len()..end
}
