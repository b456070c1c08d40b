//! Logs in words. A description says which of their lines tell something, and what: each line of it names an event
//! and gives a regular expression, whose groups are called as the fields of `docs/trace-format.md`.
//!
//! The expressions may be a stranger's: their number and size are bounded, and so is what they see of a line.

use std::ops::Range;

use regex_lite::{Captures, Regex};
use serde_json::{Map, Value};
use text::key;

use super::expression::{MAX_PATTERN_BYTES, compiled};
use super::line::{LineContent, LineOrigin, TraceFormat};
use super::own;
use super::shiviz::{self, ShiVizFormat};
use crate::reason::{TraceMistake, TraceReason};

/// The longest description, in bytes.
pub const MAX_DESCRIPTION_BYTES: usize = 1 << 16;

/// How many regular expressions there can be.
const MAX_PATTERNS: usize = 32;

/// So much of a line is looked at, in bytes.
const MAX_DESCRIBED_BYTES: usize = 1 << 11;

/// Says what the lines of a log tell.
#[derive(Debug)]
pub struct TraceDescription {
    lines: Vec<DescribedLine>,
    /// A parser expression of ShiViz, which counts instead of them.
    parser: Option<Regex>,
}

/// Lines that tell of the same event.
#[derive(Debug)]
struct DescribedLine {
    /// The field values that all matching lines share.
    given: Vec<(TraceField, Value)>,
    pattern: Regex,
}

/// Where each field stands in a line, in bytes, and its name; from left to right.
pub type RecognizedFields = Vec<(Range<usize>, &'static str)>;

/// A field of `docs/trace-format.md`.
type TraceField = &'static (&'static str, TraceFieldKind, bool);

/// How the value of a field is written.
#[derive(Clone, Copy, Debug)]
enum TraceFieldKind {
    Text,
    Number,
    /// All numbers in it.
    Terms,
    YesOrNo,
}

impl TraceFieldKind {
    /// The default regular expression for a value of this kind.
    fn pattern(self) -> &'static str {
        match self {
            // What stands behind a name is no part of it.
            Self::Text => r"-?\w+(?:[.:-]\w+)*",
            Self::Number => r"\d+",
            Self::Terms => r"[\d ,]*",
            Self::YesOrNo => r"\w+",
        }
    }
}

/// The fields, and whether they belong to a message.
const FIELDS: [(&str, TraceFieldKind, bool); 29] = [
    ("server", TraceFieldKind::Text, false),
    ("event", TraceFieldKind::Text, false),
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
    ("voteGranted", TraceFieldKind::YesOrNo, true),
    ("success", TraceFieldKind::YesOrNo, true),
];

fn field(name: &str) -> Result<TraceField, TraceReason> {
    let found = FIELDS.iter().find(|(known, ..)| *known == name);
    found.ok_or_else(|| {
        let fields = FIELDS.map(|(name, ..)| name).join(", ");
        TraceReason::new(key!("trace-pattern-field")).with("field", name).with("fields", fields)
    })
}

impl TraceDescription {
    /// Reads a description: `event name=value … pattern`, line by line; # begins a comment.
    ///
    /// # Errors
    /// The number of a line, from 1, and what is wrong with it.
    pub fn of(text: &str) -> Result<Self, TraceMistake> {
        if text.len() > MAX_DESCRIPTION_BYTES {
            let reason = TraceReason::new(key!("trace-patterns-long"));
            return Err(reason.with("most", MAX_DESCRIPTION_BYTES).at(1));
        }
        let numbered = text.lines().map(str::trim).enumerate();
        let patterns = numbered.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
        let patterns: Vec<(usize, &str)> = patterns.collect();
        if let Some((nth, _)) = patterns.get(MAX_PATTERNS) {
            let reason = TraceReason::new(key!("trace-patterns-many"));
            return Err(reason.with("most", MAX_PATTERNS).at(nth + 1));
        }
        if let Some((nth, line)) = patterns.iter().find(|(_, line)| shiviz::is_parser(line)) {
            let parser = shiviz::parser(line.trim_start_matches("shiviz ").trim_start());
            let parser = parser.map_err(|why| why.at(nth + 1))?;
            return Ok(Self { lines: Vec::new(), parser: Some(parser) });
        }
        let most_bytes = MAX_PATTERN_BYTES / patterns.len().max(1);
        let line = |(nth, line): &(usize, &str)| {
            DescribedLine::of(line, most_bytes).map_err(|why| why.at(nth + 1))
        };
        Ok(Self { lines: patterns.iter().map(line).collect::<Result<_, _>>()?, parser: None })
    }

    /// Whether it is a parser expression of ShiViz, whose events need not be single lines.
    #[must_use]
    pub fn is_of_clocks(&self) -> bool {
        self.parser.is_some()
    }

    pub(super) fn into_format(self) -> Box<dyn TraceFormat> {
        match self.parser {
            Some(parser) => Box::new(ShiVizFormat::described(parser)),
            None => Box::new(self),
        }
    }

    /// The fields recognized in a line; `None` if no pattern matches.
    ///
    /// # Errors
    /// If a field's value is invalid.
    pub fn recognize(&self, line: &str) -> Result<Option<RecognizedFields>, TraceReason> {
        let line = beginning(line);
        self.content(line)?;
        let fits = |it: &DescribedLine| it.pattern.captures(line).map(|found| it.places(&found));
        Ok(self.lines.iter().find_map(fits))
    }

    /// Parses a line with the first pattern of the description that matches.
    fn content(&self, line: &str) -> Result<LineContent, TraceReason> {
        let line = beginning(line).trim_end();
        let fits = |it: &DescribedLine| it.pattern.captures(line).map(|found| it.object(&found));
        let Some(object) = self.lines.iter().find_map(fits) else {
            return Ok(LineContent::default());
        };
        own::read(&object?.to_string(), true)
    }
}

impl TraceFormat for TraceDescription {
    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        self.content(line)
    }
}

impl DescribedLine {
    fn of(line: &str, most_bytes: usize) -> Result<Self, TraceReason> {
        let (event, mut rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let mut given = vec![(field("event")?, Value::from(event))];
        while let Some((name, value, after)) = given_in(rest) {
            given.push((name, value?));
            rest = after;
        }
        let pattern = rest.trim_start();
        if pattern.is_empty() {
            return Err(TraceReason::new(key!("trace-pattern-none")));
        }
        let pattern = compiled(&written_out(pattern)?, most_bytes)?;
        let mut names: Vec<&str> = given.iter().map(|((name, ..), _)| *name).collect();
        for name in pattern.capture_names().flatten() {
            names.push(field(name)?.0);
        }
        if !names.contains(&"server") {
            return Err(TraceReason::new(key!("trace-pattern-group")).with("field", "server"));
        }
        Ok(Self { given, pattern })
    }

    fn places(&self, found: &Captures) -> RecognizedFields {
        let names = self.pattern.capture_names().flatten();
        let place = |name| Some((found.name(name)?.range(), field(name).ok()?.0));
        let mut places: Vec<_> = names.filter_map(place).collect();
        places.sort_by_key(|(place, _)| place.start);
        places
    }

    /// Converts a match to a JSON line as in `docs/trace-format.md`.
    fn object(&self, found: &Captures) -> Result<Value, TraceReason> {
        let (mut own, mut message) = (Map::new(), Map::new());
        let mut put = |&(name, _, is_in_message): TraceField, value: Value| {
            let name = if name == "messageTerm" { "term" } else { name };
            let object = if is_in_message { &mut message } else { &mut own };
            object.insert(name.to_owned(), value);
        };
        self.given.iter().for_each(|(field, value)| put(field, value.clone()));
        for name in self.pattern.capture_names().flatten() {
            if let Some(text) = found.name(name) {
                let field = field(name)?;
                put(field, value_of(field, text.as_str())?);
            }
        }
        if !message.is_empty() {
            own.insert("message".to_owned(), message.into());
        }
        Ok(own.into())
    }
}

/// As much of a line as is looked at.
fn beginning(line: &str) -> &str {
    &line[..line.floor_char_boundary(MAX_DESCRIBED_BYTES)]
}

/// A pattern whose fields are written out: `{term}` is short for `(?<term>\d+)`.
fn written_out(pattern: &str) -> Result<String, TraceReason> {
    let mut whole = String::new();
    let mut rest = pattern;
    while let Some((before, after)) = rest.split_once('{') {
        whole.push_str(before);
        // A letter with a number, such as \x{2713}, and a brace that is meant as one.
        let is_escaped = ["\\", "\\x", "\\u", "\\U"].iter().any(|it| before.ends_with(it));
        let name = after.split_once('}').filter(|(name, _)| {
            !is_escaped && name.starts_with(|first: char| first.is_ascii_alphabetic())
        });
        if let Some((name, behind)) = name {
            let (name, kind, _) = field(name)?;
            whole.push_str(&format!("(?<{name}>{})", kind.pattern()));
            rest = behind;
        } else {
            whole.push('{');
            rest = after;
        }
    }
    Ok(whole + rest)
}

/// A pattern that fits a line and others with other numbers.
#[must_use]
pub fn pattern_for(line: &str) -> String {
    let mut pattern = String::new();
    let mut is_number = false;
    for letter in beginning(line).trim().chars() {
        match letter {
            '0'..='9' if is_number => {}
            '0'..='9' => pattern.push_str("\\d+"),
            _ => {
                if regex_lite::escape(letter.encode_utf8(&mut [0; 4])).len() > letter.len_utf8() {
                    pattern.push('\\');
                }
                pattern.push(letter);
            }
        }
        is_number = letter.is_ascii_digit();
    }
    pattern
}

/// A value that a line of a description gives before its pattern, and what comes after it.
fn given_in(rest: &str) -> Option<(TraceField, Result<Value, TraceReason>, &str)> {
    let (word, after) = rest.trim_start().split_once(char::is_whitespace)?;
    // `term={term}` and `term=\d+` are where the pattern begins.
    let (name, value) =
        word.split_once('=').filter(|(_, value)| !value.contains(['{', '(', '[', '\\']))?;
    let field = field(name).ok()?;
    Some((field, value_of(field, value), after))
}

fn value_of(&(name, kind, _): TraceField, text: &str) -> Result<Value, TraceReason> {
    let number = |text: &str| {
        let reason = || TraceReason::new(key!("trace-pattern-number")).with("field", name);
        text.parse::<u64>().map_err(|_| reason().with("told", text))
    };
    Ok(match kind {
        TraceFieldKind::Text if matches!(text, "nil" | "null" | "None") => Value::Null,
        TraceFieldKind::Text => text.into(),
        TraceFieldKind::Number => number(text)?.into(),
        TraceFieldKind::Terms => {
            let terms = text.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty());
            terms.map(number).collect::<Result<Vec<_>, _>>()?.into()
        }
        TraceFieldKind::YesOrNo => {
            matches!(text.to_ascii_lowercase().as_str(), "true" | "yes" | "ok" | "1").into()
        }
    })
}
