//! User-defined patterns for plain-text logs. Each line of a pattern file has an event name and a
//! regular expression. The expression's capture groups are named after the fields in
//! `docs/trace-format.md`.
//!
//! Patterns are untrusted input, so we limit their number and their size. Matching then takes
//! time in proportion to the length of a line.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, Ordering};

use regex_lite::{Captures, Match, Regex};
use serde_json::{Map, Value};
use text::key;

use super::line::{LineContent, LineOrigin, TraceFormat};
use super::native::NativeFormat;
use super::regex::{MAX_PATTERN_BYTES, compile};
use super::run_on::Endings;
use super::shiviz::{self, ShiVizFormat};
use crate::input::time;
use crate::model::reason::{TraceError, TraceReason};

/// The maximum size of a pattern file, in bytes.
pub const MAX_DESCRIPTION_BYTES: usize = 1 << 16;

/// The maximum number of patterns.
const MAX_PATTERNS: usize = 32;

/// The maximum number of bytes at the start of a log line that [`pattern_for`] turns into a pattern.
const MAX_TEMPLATE_BYTES: usize = 1 << 11;

/// A set of patterns that turns a plain-text log into a trace.
#[derive(Debug)]
pub struct PatternSet {
    lines: Vec<Pattern>,
    /// A ShiViz parser expression (the regular expression that ShiViz uses to split a log into
    /// events). If it is set, there are no other patterns.
    parser: Option<Regex>,
    /// The line numbers of the patterns that are ignored because the file has a parser expression.
    ignored: Vec<usize>,
}

/// One line of a pattern file.
#[derive(Debug)]
struct Pattern {
    /// The fields to which the pattern gives a fixed value, such as `voteGranted=true`.
    constants: Vec<(TraceField, Value)>,
    pattern: Regex,
    /// The line number in the pattern file.
    line_number: usize,
    has_server: bool,
    has_matched: AtomicBool,
}

/// The byte range and name of each field in a line, from left to right.
pub type RecognizedFields = Vec<(Range<usize>, &'static str)>;

/// An entry of [`FIELDS`].
type TraceField = &'static (&'static str, TraceFieldKind, bool);

/// The type of a field's value.
#[derive(Clone, Copy, Debug)]
enum TraceFieldKind {
    Text,
    Number,
    /// A list of all the numbers in the matched text.
    Terms,
    Boolean,
}

impl TraceFieldKind {
    /// Returns the default regular expression for a value of this type.
    fn pattern(self) -> &'static str {
        match self {
            // Trailing punctuation is not part of a name.
            Self::Text => r"-?\w+(?:[.:-]\w+)*",
            Self::Number => r"\d+",
            Self::Terms => r"[\d ,]*",
            Self::Boolean => r"\w+",
        }
    }
}

/// The fields that a pattern can set. Each entry gives the field's name (see
/// `docs/trace-reference.md`), its type, and whether it belongs to the line's `message` object.
const FIELDS: [(&str, TraceFieldKind, bool); 32] = [
    ("server", TraceFieldKind::Text, false),
    ("event", TraceFieldKind::Text, false),
    ("group", TraceFieldKind::Text, false),
    ("term", TraceFieldKind::Number, false),
    ("role", TraceFieldKind::Text, false),
    ("votedFor", TraceFieldKind::Text, false),
    ("log", TraceFieldKind::Terms, false),
    ("logFrom", TraceFieldKind::Number, false),
    ("commit", TraceFieldKind::Number, false),
    ("applied", TraceFieldKind::Number, false),
    ("lastIndex", TraceFieldKind::Number, false),
    ("lastTerm", TraceFieldKind::Number, false),
    ("time", TraceFieldKind::Text, false),
    ("newTimeout", TraceFieldKind::Number, false),
    ("request", TraceFieldKind::Text, false),
    ("index", TraceFieldKind::Number, false),
    ("from", TraceFieldKind::Text, false),
    ("to", TraceFieldKind::Text, false),
    ("type", TraceFieldKind::Text, true),
    ("id", TraceFieldKind::Text, true),
    ("messageTerm", TraceFieldKind::Number, true),
    ("lastLogIndex", TraceFieldKind::Number, true),
    ("lastLogTerm", TraceFieldKind::Number, true),
    ("prevLogIndex", TraceFieldKind::Number, true),
    ("prevLogTerm", TraceFieldKind::Number, true),
    ("entries", TraceFieldKind::Terms, true),
    ("leaderCommit", TraceFieldKind::Number, true),
    ("matchIndex", TraceFieldKind::Number, true),
    ("lastIncludedIndex", TraceFieldKind::Number, true),
    ("lastIncludedTerm", TraceFieldKind::Number, true),
    ("voteGranted", TraceFieldKind::Boolean, true),
    ("success", TraceFieldKind::Boolean, true),
];

fn field(name: &str) -> Result<TraceField, TraceReason> {
    let found = FIELDS.iter().find(|(known, ..)| *known == name);
    found.ok_or_else(|| {
        let fields = FIELDS.map(|(name, ..)| name).join(", ");
        TraceReason::new(key!("trace-pattern-field")).with("field", name).with("fields", fields)
    })
}

impl PatternSet {
    /// Parses a pattern file. Each line has the form `event name=value … pattern`. A line that
    /// starts with `#` is a comment.
    ///
    /// # Errors
    /// Fails if the file is too large or has an invalid line. The error gives the line number.
    pub fn of(text: &str) -> Result<Self, TraceError> {
        Self::parse(text, true)
    }

    /// Parses a pattern file like [`Self::of`], for a trace with one file per server. A pattern may
    /// then omit `server`, which defaults to the file's name.
    ///
    /// # Errors
    /// Fails if the file is too large or has an invalid line. The error gives the line number.
    pub fn for_server_files(text: &str) -> Result<Self, TraceError> {
        Self::parse(text, false)
    }

    fn parse(text: &str, needs_server: bool) -> Result<Self, TraceError> {
        if text.len() > MAX_DESCRIPTION_BYTES {
            let reason = TraceReason::new(key!("trace-patterns-long"));
            return Err(reason.with("max", MAX_DESCRIPTION_BYTES).at(1));
        }
        let numbered = text.lines().map(str::trim).enumerate();
        let patterns = numbered.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
        let patterns: Vec<(usize, &str)> = patterns.collect();
        if let Some((nth, _)) = patterns.get(MAX_PATTERNS) {
            let reason = TraceReason::new(key!("trace-patterns-many"));
            return Err(reason.with("max", MAX_PATTERNS).at(nth + 1));
        }
        if let Some((nth, line)) = patterns.iter().find(|(_, line)| shiviz::is_parser(line)) {
            let parser = shiviz::parser(line.trim_start_matches("shiviz ").trim_start());
            let parser = parser.map_err(|reason| reason.at(nth + 1))?;
            let others = patterns.iter().filter(|(other, _)| other != nth);
            let ignored = others.map(|(other, _)| other + 1).collect();
            return Ok(Self { lines: Vec::new(), parser: Some(parser), ignored });
        }
        let max_bytes = MAX_PATTERN_BYTES / patterns.len().max(1);
        let line = |(nth, line): &(usize, &str)| {
            Pattern::parse(line, nth + 1, max_bytes, needs_server)
                .map_err(|reason| reason.at(nth + 1))
        };
        let lines = patterns.iter().map(line).collect::<Result<_, _>>()?;
        Ok(Self { lines, parser: None, ignored: Vec::new() })
    }

    /// Returns whether the pattern file holds a ShiViz parser expression. If so, one event in the
    /// log may span several lines.
    #[must_use]
    pub fn is_shiviz(&self) -> bool {
        self.parser.is_some()
    }

    /// Returns a parser for one file.
    pub(crate) fn into_format(self: Rc<Self>) -> Box<dyn TraceFormat> {
        match &self.parser {
            Some(parser) => Box::new(ShiVizFormat::with_parser(parser.clone())),
            None => Box::new(PatternFormat {
                description: self,
                native: NativeFormat::default(),
                endings: BTreeMap::new(),
            }),
        }
    }

    /// Returns the line numbers of the patterns that have not matched any line.
    pub(crate) fn unused(&self) -> impl Iterator<Item = usize> {
        let unmatched = self.lines.iter().filter(|it| !it.has_matched.load(Ordering::Relaxed));
        unmatched.map(|it| it.line_number).chain(self.ignored.iter().copied())
    }

    /// Returns the fields recognized in a line, or `None` if no pattern matches.
    ///
    /// # Errors
    /// Fails if a field's value is invalid.
    pub fn recognize(&self, line: &str) -> Result<Option<RecognizedFields>, TraceReason> {
        let Some((pattern, found)) = self.first_match(line) else { return Ok(None) };
        pattern.object(&found)?;
        Ok(Some(pattern.field_ranges(&found)))
    }

    fn first_match<'a>(&self, line: &'a str) -> Option<(&Pattern, Captures<'a>)> {
        let line = line.trim_end();
        self.lines.iter().find_map(|pattern| Some((pattern, pattern.pattern.captures(line)?)))
    }
}

/// Parses one file with a set of patterns.
struct PatternFormat {
    description: Rc<PatternSet>,
    native: NativeFormat,
    /// The endings of the matches, by the name of the number's field.
    endings: BTreeMap<&'static str, Endings>,
}

impl TraceFormat for PatternFormat {
    fn read_sample(&self, line: &str) -> Option<LineContent> {
        let (pattern, found) = self.description.first_match(line)?;
        self.native.read_sample(&pattern.object(&found).ok()?.to_string())
    }

    fn set_default_server(&mut self, server: Option<&str>) {
        let may_omit_server = self.description.lines.iter().any(|pattern| !pattern.has_server);
        self.native.set_default_server(server.filter(|_| may_omit_server));
    }

    fn may_be_step(&self, line: &str) -> bool {
        self.description.first_match(line).is_some()
    }

    /// Tries the raw line before the unwrapped one, because the user's pattern may expect the log
    /// collector's JSON wrapper or the color codes to be present.
    fn read_wrapped(
        &mut self,
        raw: &str,
        line: &str,
        origin: &LineOrigin,
    ) -> Result<LineContent, TraceReason> {
        let content = self.read(raw, origin)?;
        if content.observations.is_empty() && raw != line {
            self.read(line, origin)
        } else {
            Ok(content)
        }
    }

    fn read(&mut self, line: &str, origin: &LineOrigin) -> Result<LineContent, TraceReason> {
        let Some((pattern, found)) = self.description.first_match(line) else {
            return Ok(LineContent::default());
        };
        pattern.has_matched.store(true, Ordering::Relaxed);
        let mut numbers = pattern.numbers(&found);
        let is_damaged = numbers.any(|(name, number)| {
            let ends_match = found.get(0).is_some_and(|whole| whole.end() == number.end());
            let rest = &line[number.end()..];
            time::starts_with_timestamp(&line[number.start()..])
                || ends_match && self.endings.entry(name).or_default().record(number.as_str(), rest)
        });
        if is_damaged {
            return Ok(LineContent::unreadable(TraceReason::new(key!("trace-line-incomplete"))));
        }
        let mut content = self.native.read(&pattern.object(&found)?.to_string(), origin)?;
        content.metadata.consumed = None;
        Ok(content)
    }
}

impl Pattern {
    fn parse(
        line: &str,
        line_number: usize,
        max_bytes: usize,
        needs_server: bool,
    ) -> Result<Self, TraceReason> {
        let (event, mut rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let mut constants = vec![(field("event")?, Value::from(event))];
        while let Some((name, value, after)) = parse_constant(rest) {
            constants.push((name, value?));
            rest = after;
        }
        let pattern = rest.trim_start();
        if pattern.is_empty() {
            return Err(TraceReason::new(key!("trace-pattern-none")));
        }
        let pattern = compile(&expand_placeholders(pattern)?, max_bytes)?;
        let mut names: Vec<&str> = constants.iter().map(|((name, ..), _)| *name).collect();
        for name in pattern.capture_names().flatten() {
            names.push(field(name)?.0);
        }
        let has_server = names.contains(&"server");
        if needs_server && !has_server {
            return Err(TraceReason::new(key!("trace-pattern-group")).with("field", "server"));
        }
        Ok(Self {
            constants,
            pattern,
            line_number,
            has_server,
            has_matched: AtomicBool::new(false),
        })
    }

    fn field_ranges(&self, found: &Captures) -> RecognizedFields {
        let names = self.pattern.capture_names().flatten();
        let locate = |name| Some((found.name(name)?.range(), field(name).ok()?.0));
        let mut ranges: Vec<_> = names.filter_map(locate).collect();
        ranges.sort_by_key(|(range, _)| range.start);
        ranges
    }

    /// Returns the numeric fields of a match, with their names.
    fn numbers<'a>(&self, found: &Captures<'a>) -> impl Iterator<Item = (&'static str, Match<'a>)> {
        self.pattern.capture_names().flatten().filter_map(|name| match field(name) {
            Ok((field, TraceFieldKind::Number, _)) => Some((*field, found.name(name)?)),
            _ => None,
        })
    }

    /// Converts a match to a JSON object in the format of `docs/trace-reference.md`.
    fn object(&self, found: &Captures) -> Result<Value, TraceReason> {
        let (mut fields, mut message) = (Map::new(), Map::new());
        let mut put = |&(name, _, is_in_message): TraceField, value: Value| {
            let name = if name == "messageTerm" { "term" } else { name };
            let object = if is_in_message { &mut message } else { &mut fields };
            object.insert(name.to_owned(), value);
        };
        self.constants.iter().for_each(|(field, value)| put(field, value.clone()));
        for name in self.pattern.capture_names().flatten() {
            if let Some(text) = found.name(name) {
                let field = field(name)?;
                put(field, parse_value(field, text.as_str())?);
            }
        }
        if !message.is_empty() {
            fields.insert("message".to_owned(), message.into());
        }
        Ok(fields.into())
    }
}

/// Expands placeholders such as `{term}` into named groups such as `(?<term>\d+)`.
fn expand_placeholders(pattern: &str) -> Result<String, TraceReason> {
    let mut expanded = String::new();
    let mut rest = pattern;
    while let Some((before, after)) = rest.split_once('{') {
        expanded.push_str(before);
        // Skip escapes such as `\x{2713}` and `\{`.
        let is_escaped = ["\\", "\\x", "\\u", "\\U"].iter().any(|it| before.ends_with(it));
        let name = after.split_once('}').filter(|(name, _)| {
            !is_escaped && name.starts_with(|first: char| first.is_ascii_alphabetic())
        });
        if let Some((name, tail)) = name {
            let (name, kind, _) = field(name)?;
            expanded.push_str(&format!("(?<{name}>{})", kind.pattern()));
            rest = tail;
        } else {
            expanded.push('{');
            rest = after;
        }
    }
    Ok(expanded + rest)
}

/// Returns a pattern that matches this line literally, except that each number becomes `\d+`.
#[must_use]
pub fn pattern_for(line: &str) -> String {
    let mut pattern = String::new();
    let mut is_number = false;
    for character in line[..line.floor_char_boundary(MAX_TEMPLATE_BYTES)].trim().chars() {
        match character {
            '0'..='9' if is_number => {}
            '0'..='9' => pattern.push_str("\\d+"),
            _ => {
                if regex_lite::escape(character.encode_utf8(&mut [0; 4])).len()
                    > character.len_utf8()
                {
                    pattern.push('\\');
                }
                pattern.push(character);
            }
        }
        is_number = character.is_ascii_digit();
    }
    pattern
}

/// Parses a leading `name=value` constant and returns it with the rest of the line.
fn parse_constant(rest: &str) -> Option<(TraceField, Result<Value, TraceReason>, &str)> {
    let (word, after) = rest.trim_start().split_once(char::is_whitespace)?;
    // `term={term}` and `term=\d+` are not constants. They begin the regular expression.
    let (name, value) =
        word.split_once('=').filter(|(_, value)| !value.contains(['{', '(', '[', '\\']))?;
    let field = field(name).ok()?;
    Some((field, parse_value(field, value), after))
}

fn parse_value(&(name, kind, _): TraceField, text: &str) -> Result<Value, TraceReason> {
    let number = |text: &str| {
        let reason = || TraceReason::new(key!("trace-pattern-number")).with("field", name);
        text.parse::<u64>().map_err(|_| reason().with("actual", text))
    };
    Ok(match kind {
        TraceFieldKind::Text if matches!(text, "nil" | "null" | "None") => Value::Null,
        // The parser of the native format knows the words for true and false.
        TraceFieldKind::Text | TraceFieldKind::Boolean => text.into(),
        TraceFieldKind::Number => number(text)?.into(),
        TraceFieldKind::Terms => {
            let terms = text.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty());
            terms.map(number).collect::<Result<Vec<_>, _>>()?.into()
        }
    })
}
