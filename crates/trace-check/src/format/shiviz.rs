//! Parses logs for the ShiViz visualizer, in which each event has free text, a host and a vector
//! clock. A *parser expression* is a regular expression that captures these three parts. If no
//! parser expression is given, we work out how the parts are arranged from the first line that has
//! a clock.

use std::collections::{BTreeSet, VecDeque};

use regex_lite::Regex;
use text::key;

use super::clocks::{ClockedEvents, VectorClock, parse_clock};
use super::line::{LineContent, LineOrigin, ParsedLine, TraceFormat};
use super::regex::compile_javascript;
use crate::model::reason::{TraceError, TraceReason};

/// The capture groups that a parser expression must have.
const GROUPS: [&str; 3] = ["host", "clock", "event"];

/// The maximum number of lines in one event.
const MAX_EVENT_LINES: usize = 32;

/// The number of lines that are searched for the first clock.
const SAMPLED_LINES: usize = 200;

/// The maximum number of opening braces in one line at which we try to parse a clock.
const SAMPLED_BRACES: usize = 8;

/// The arrangement of an event's parts.
enum EventLayout {
    /// The layout is given by a parser expression. The number says how many log lines an event
    /// spans.
    Custom(Regex, usize),
    /// The text is on the same line as the clock.
    OneLine,
    /// The text is on the line before the clock.
    TextFirst,
    /// The text is on the line after the clock.
    ClockFirst,
}

pub(super) struct ShiVizFormat {
    layout: EventLayout,
    /// The pattern for the line that separates two executions of the program in one log. If it is
    /// `None`, the separator is a line of the form `=== name ===`.
    delimiter: Option<Regex>,
    /// The most recently read lines that are not yet part of an event.
    window: VecDeque<(String, LineOrigin)>,
    events: ClockedEvents,
}

/// An event as it appears in the log.
struct RawEvent {
    host: String,
    clock: VectorClock,
    text: String,
}

/// Returns whether the text looks like a ShiViz parser expression.
#[must_use]
pub fn is_parser(text: &str) -> bool {
    text.contains("(?<clock>")
}

/// Compiles a parser expression.
pub(super) fn parser(text: &str) -> Result<Regex, TraceReason> {
    let parser = compile_javascript(text)?;
    let is_missing = |group: &&str| !parser.capture_names().any(|name| name == Some(group));
    match GROUPS.into_iter().find(is_missing) {
        Some(group) => Err(TraceReason::new(key!("trace-pattern-group")).with("field", group)),
        None => Ok(parser),
    }
}

impl ShiVizFormat {
    fn new(layout: EventLayout) -> Self {
        Self { layout, delimiter: None, window: VecDeque::new(), events: ClockedEvents::default() }
    }

    /// Creates a reader that uses this parser expression.
    pub(super) fn with_parser(parser: Regex) -> Self {
        let lines = parser.as_str().matches("\\n").count() + 1;
        Self::new(EventLayout::Custom(parser, lines.min(MAX_EVENT_LINES)))
    }

    /// Detects a ShiViz log from its beginning. The first two lines may hold a parser expression
    /// and a delimiter.
    pub(super) fn detect(beginning: &str) -> Result<Option<Self>, TraceError> {
        let lines: Vec<&str> = beginning.lines().map(str::trim).take(SAMPLED_LINES).collect();
        let Some(first) = lines.first().filter(|first| is_parser(first)) else {
            return Ok(EventLayout::detect(&lines).map(Self::new));
        };
        let format = Self::with_parser(parser(first).map_err(|reason| reason.at(1))?);
        // The delimiter is often omitted, in which case the second line belongs to an event.
        let second = lines.get(1).filter(|line| line.contains("(?<") || line.starts_with('^'));
        let delimiter = second.map(|line| compile_javascript(line).map_err(|reason| reason.at(2)));
        Ok(Some(Self { delimiter: delimiter.transpose()?, ..format }))
    }
}

impl TraceFormat for ShiVizFormat {
    fn has_vector_clocks(&self) -> bool {
        true
    }

    fn read(&mut self, line: &str, origin: &LineOrigin) -> Result<LineContent, TraceReason> {
        let ends = self.delimiter.as_ref().map_or(is_heading(line), |it| it.is_match(line));
        if ends || origin.number <= 2 && line.contains("(?<") {
            self.window.clear();
            self.events.end_execution();
            return Ok(LineContent::default());
        }
        if self.window.len() == self.layout.lines() {
            self.window.pop_front();
        }
        self.window.push_back((line.to_owned(), origin.clone()));
        let lines: Vec<&str> = self.window.iter().map(|(line, _)| line.as_str()).collect();
        if let Some(RawEvent { host, clock, text }) = self.layout.event(&lines)? {
            let first = &self.window[0].1;
            let bytes = first.bytes.start..origin.bytes.end;
            self.events.push(LineOrigin { bytes, ..first.clone() }, &host, &clock, &text)?;
            self.window.clear();
        }
        Ok(LineContent::buffered())
    }

    fn next_buffered(&mut self) -> Option<ParsedLine> {
        self.events.next_line()
    }
}

impl EventLayout {
    /// Detects the layout from the first event.
    fn detect(lines: &[&str]) -> Option<Self> {
        let before = |nth: usize| nth.checked_sub(1).map_or("", |nth| lines[nth]);
        let event = |nth: usize| Some((nth, RawEvent::parse(before(nth), lines[nth])?));
        let (nth, first) = (0..lines.len()).find_map(event)?;
        // Other logs also contain JSON objects with numeric values. A real clock advances with
        // every event on its host, so a log in which too many counters repeat is not treated as a
        // ShiViz log. We skip this test if the line has the usual `host {clock}` form.
        let execution = (nth..lines.len()).take_while(|nth| !is_heading(lines[*nth]));
        let counts: Vec<_> = execution
            .filter_map(event)
            .map(|(_, it)| (it.clock.get(&it.host).copied(), it.host))
            .collect();
        let is_standard_layout = lines[nth].starts_with(&format!("{} {{", first.host));
        if !is_standard_layout && counts.iter().collect::<BTreeSet<_>>().len() * 2 <= counts.len() {
            return None;
        }
        Some(match before(nth) {
            _ if !first.text.is_empty() || nth + 1 < lines.len() && event(nth + 1).is_some() => {
                Self::OneLine
            }
            text if text.is_empty() || is_heading(text) => Self::ClockFirst,
            _ => Self::TextFirst,
        })
    }

    fn lines(&self) -> usize {
        match self {
            Self::Custom(_, lines) => *lines,
            Self::OneLine => 1,
            Self::TextFirst | Self::ClockFirst => 2,
        }
    }

    /// Parses these lines as one event.
    fn event(&self, lines: &[&str]) -> Result<Option<RawEvent>, TraceReason> {
        let with_text = |text: &str, event| RawEvent { text: text.to_owned(), ..event };
        Ok(match (self, lines) {
            (Self::Custom(parser, _), _) => {
                return RawEvent::parse_with(parser, &lines.join("\n"));
            }
            (Self::OneLine | Self::TextFirst, [line]) => RawEvent::parse("", line),
            (Self::TextFirst, [text, line]) => {
                RawEvent::parse(text, line).map(|event| with_text(text, event))
            }
            (Self::ClockFirst, [line, text]) => {
                RawEvent::parse("", line).map(|event| with_text(text, event))
            }
            _ => None,
        })
    }
}

impl RawEvent {
    fn parse_with(parser: &Regex, lines: &str) -> Result<Option<Self>, TraceReason> {
        let Some(found) = parser.captures(lines) else {
            return Ok(None);
        };
        let [host, clock, text] = GROUPS.map(|name| found.name(name).map_or("", |it| it.as_str()));
        let clock = parse_clock(clock).ok_or(TraceReason::new(key!("trace-clock")))?;
        Ok(Some(Self { host: host.to_owned(), clock, text: text.to_owned() }))
    }

    /// Parses a line that contains a clock. The event's text is whatever follows the clock. Its
    /// host is the last word before the clock that is also one of the clock's keys.
    fn parse(line_before: &str, line: &str) -> Option<Self> {
        line.match_indices('{').take(SAMPLED_BRACES).find_map(|(begin, _)| {
            let end = begin + line[begin..].find('}')? + 1;
            let clock = parse_clock(&line[begin..end])?;
            // The host may be on the previous line, as in `Host = n1`.
            let is_assigned = |host: &&String| line_before.ends_with(&format!("= {host}"));
            let locate_host = |host| Some((end_of_word(&line[..begin], host)?, host.len(), host));
            let last = clock.keys().map(String::as_str).filter_map(locate_host).max();
            let last = last.map(|(.., host)| host.to_owned());
            let host = last.or_else(|| clock.keys().find(is_assigned).cloned())?;
            let text = line[end..].trim_start_matches('"').trim().to_owned();
            Some(Self { host, clock, text })
        })
    }
}

/// Returns the offset just past the last occurrence of `word`. Returns `None` if that occurrence is
/// a JSON key or part of a longer word.
fn end_of_word(text: &str, word: &str) -> Option<usize> {
    let (before, after) = text.rsplit_once(word)?;
    let is_part =
        before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
    let is_field = after.starts_with("\":");
    (!is_part && !is_field).then_some(text.len() - after.len())
}

fn is_heading(line: &str) -> bool {
    line.starts_with("=== ") && line.trim_end().ends_with(" ===")
}
