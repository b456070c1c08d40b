//! The logs of ShiViz: any words, and for each event a host and a vector clock. A parser expression says where they
//! stand; without one the clocks are looked for.

use std::collections::{BTreeSet, VecDeque};

use regex_lite::Regex;
use text::key;

use super::clocks::{ClockedEvents, VectorClock, clock_in};
use super::expression::of_javascript;
use super::line::{LineContent, LineOrigin, ParsedLine, TraceFormat};
use crate::reason::{TraceMistake, TraceReason};

/// The groups of a parser expression.
const GROUPS: [&str; 3] = ["host", "clock", "event"];

/// So many lines an event can have.
const MAX_EVENT_LINES: usize = 32;

/// Among so many lines the first clock is looked for, and at so many braces of each.
const LOOKED_AT_LINES: usize = 200;
const LOOKED_AT_BRACES: usize = 8;

/// Where the parts of an event stand.
enum EventLayout {
    /// As a parser expression says, in so many lines.
    Described(Regex, usize),
    /// Its words are in the line of its clock.
    OneLine,
    /// They are in the line before.
    WordsFirst,
    /// They are in the line behind.
    ClockFirst,
}

pub(super) struct ShiVizFormat {
    layout: EventLayout,
    /// The delimiter between two executions, if it is not `=== name ===`.
    delimiter: Option<Regex>,
    /// The last lines, which are part of no event yet.
    window: VecDeque<(String, LineOrigin)>,
    events: ClockedEvents,
}

/// An event as it is written.
struct WrittenEvent {
    host: String,
    clock: VectorClock,
    words: String,
}

/// Whether a text is meant as a parser expression of ShiViz.
#[must_use]
pub fn is_parser(text: &str) -> bool {
    text.contains("(?<clock>")
}

/// Reads a parser expression.
pub(super) fn parser(text: &str) -> Result<Regex, TraceReason> {
    let parser = of_javascript(text)?;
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

    /// Reads by a parser expression.
    pub(super) fn described(parser: Regex) -> Self {
        let lines = parser.as_str().matches("\\n").count() + 1;
        Self::new(EventLayout::Described(parser, lines.min(MAX_EVENT_LINES)))
    }

    /// Reads a log that begins so, if it is one of these: its first two lines may be parser and delimiter.
    pub(super) fn of(beginning: &str) -> Result<Option<Self>, TraceMistake> {
        let lines: Vec<&str> = beginning.lines().map(str::trim).take(LOOKED_AT_LINES).collect();
        let Some(first) = lines.first().filter(|first| is_parser(first)) else {
            return Ok(EventLayout::of(&lines).map(Self::new));
        };
        let format = Self::described(parser(first).map_err(|reason| reason.at(1))?);
        // Many leave that line out: what is there then is part of the first event.
        let second = lines.get(1).filter(|line| line.contains("(?<") || line.starts_with('^'));
        let delimiter = second.map(|line| of_javascript(line).map_err(|reason| reason.at(2)));
        Ok(Some(Self { delimiter: delimiter.transpose()?, ..format }))
    }
}

impl TraceFormat for ShiVizFormat {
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
        if let Some(WrittenEvent { host, clock, words }) = self.layout.event(&lines)? {
            let first = &self.window[0].1;
            let bytes = first.bytes.start..origin.bytes.end;
            self.events.push(LineOrigin { bytes, ..*first }, (&host, &clock), &words)?;
            self.window.clear();
        }
        Ok(LineContent::default())
    }

    fn held_back(&mut self) -> Option<ParsedLine> {
        self.events.next_line()
    }
}

impl EventLayout {
    /// As the first event shows it.
    fn of(lines: &[&str]) -> Option<Self> {
        let before = |nth: usize| nth.checked_sub(1).map_or("", |nth| lines[nth]);
        let event = |nth: usize| Some((nth, WrittenEvent::of(before(nth), lines[nth])?));
        let (nth, first) = (0..lines.len()).find_map(event)?;
        // Other logs have objects of numbers, too; but a clock goes on with each event of its host.
        let execution = (nth..lines.len()).take_while(|nth| !is_heading(lines[*nth]));
        let counts: Vec<_> = execution
            .filter_map(event)
            .map(|(_, it)| (it.clock.get(&it.host).copied(), it.host))
            .collect();
        let is_usual = lines[nth].starts_with(&format!("{} {{", first.host));
        if !is_usual && counts.iter().collect::<BTreeSet<_>>().len() * 2 <= counts.len() {
            return None;
        }
        Some(match before(nth) {
            _ if !first.words.is_empty() || nth + 1 < lines.len() && event(nth + 1).is_some() => {
                Self::OneLine
            }
            words if words.is_empty() || is_heading(words) => Self::ClockFirst,
            _ => Self::WordsFirst,
        })
    }

    fn lines(&self) -> usize {
        match self {
            Self::Described(_, lines) => *lines,
            Self::OneLine => 1,
            Self::WordsFirst | Self::ClockFirst => 2,
        }
    }

    /// The event that these lines are, if any.
    fn event(&self, lines: &[&str]) -> Result<Option<WrittenEvent>, TraceReason> {
        let saying = |words: &str, event| WrittenEvent { words: words.to_owned(), ..event };
        Ok(match (self, lines) {
            (Self::Described(parser, _), _) => return WrittenEvent::by(parser, &lines.join("\n")),
            (Self::OneLine | Self::WordsFirst, [line]) => WrittenEvent::of("", line),
            (Self::WordsFirst, [words, line]) => {
                WrittenEvent::of(words, line).map(|event| saying(words, event))
            }
            (Self::ClockFirst, [line, words]) => {
                WrittenEvent::of("", line).map(|event| saying(words, event))
            }
            _ => None,
        })
    }
}

impl WrittenEvent {
    fn by(parser: &Regex, lines: &str) -> Result<Option<Self>, TraceReason> {
        let Some(found) = parser.captures(lines) else {
            return Ok(None);
        };
        let [host, clock, words] = GROUPS.map(|name| found.name(name).map_or("", |it| it.as_str()));
        let clock = clock_in(clock).ok_or(TraceReason::new(key!("trace-clock")))?;
        Ok(Some(Self { host: host.to_owned(), clock, words: words.to_owned() }))
    }

    /// That of a line with a clock: its host is the one of the clock that is named last before it, and its words are
    /// behind it.
    fn of(line_before: &str, line: &str) -> Option<Self> {
        line.match_indices('{').take(LOOKED_AT_BRACES).find_map(|(begin, _)| {
            let end = begin + line[begin..].find('}')? + 1;
            let clock = clock_in(&line[begin..end])?;
            // `Host = n1` in a line of its own.
            let is_assigned = |host: &&String| line_before.ends_with(&format!("= {host}"));
            let named = |host| Some((end_of_word(&line[..begin], host)?, host.len(), host));
            let last = clock.keys().map(String::as_str).filter_map(named).max();
            let last = last.map(|(.., host)| host.to_owned());
            let host = last.or_else(|| clock.keys().find(is_assigned).cloned())?;
            let words = line[end..].trim_start_matches('"').trim().to_owned();
            Some(Self { host, clock, words })
        })
    }
}

/// Where a word ends that stands in a text by itself, for the last time; the name of a field is none.
fn end_of_word(text: &str, word: &str) -> Option<usize> {
    let (before, behind) = text.rsplit_once(word)?;
    let is_part =
        before.ends_with(char::is_alphanumeric) || behind.starts_with(char::is_alphanumeric);
    let is_field = behind.starts_with("\":");
    (!is_part && !is_field).then_some(text.len() - behind.len())
}

fn is_heading(line: &str) -> bool {
    line.starts_with("=== ") && line.trim_end().ends_with(" ===")
}
