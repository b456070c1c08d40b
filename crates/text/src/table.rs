//! A table is the compiled form of a language's Fluent catalog. Tables are generated at build time
//! and downloaded by the page.
//!
//! A table is plain text, so any web server can compress it and the browser can decode it. The
//! first line gives the format version, a fingerprint and the language. The fingerprint is a hash
//! of the names of all texts and variables. The second line lists the variable names. The rest of
//! the table has one pattern (a text with placeholders) per key, in key order. Literal text is
//! stored as is, and every other element starts with a control character that no text may contain:
//!
//! | Character | Followed by | Meaning |
//! | --- | --- | --- |
//! | [`END`] | | The end of the pattern |
//! | [`ARG`] | A name index | The value of that variable |
//! | [`SELECTOR`] | A name index, the default variant's index, the variants, [`END`] | The variant that matches the variable, or else the default |
//!
//! A name index is a position in the list of variable names. A variant consists of its key, then
//! [`END`], then a pattern. The variant's key is a decimal number, a word or a plural category. An
//! index `n` is encoded as the single character [`INDEX_BASE`] + `n`. References to other texts
//! are inlined.
//!
//! A table is validated once when it is loaded. After that, texts are formatted directly from it
//! without building a syntax tree.

use std::fmt::{self, Write as _};

use super::arg::Arg;
use super::keys::{COUNT, FINGERPRINT};
use super::locale::Locale;
use super::plural::PluralRule;

/// The format name and version.
const FORMAT: &str = "texts 1";

/// The terminator of a pattern, a variant's key or a list of variants.
pub(super) const END: char = '\u{0}';

/// The character that marks the start of a variable.
pub(super) const ARG: char = '\u{1}';

/// The character that marks the start of a selector.
pub(super) const SELECTOR: char = '\u{2}';

/// The character that encodes index 0. The next character encodes 1, and so on.
pub(super) const INDEX_BASE: char = ' ';

/// The maximum nesting depth of selectors. No text needs this many levels.
pub(super) const MAX_DEPTH: usize = 8;

/// The reason why a table is invalid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TableError {
    /// The input is not a table, or uses another version of the format.
    Format,
    /// The table was built for another version of the page, with different keys.
    Stale,
    /// The language is not supported, or the deferred table is in a different language than the
    /// initial one.
    UnknownLanguage(String),
    /// The text with this index is malformed. If there is extra data after the last text, the index
    /// is one past that text's index.
    Malformed(usize),
}

impl fmt::Display for TableError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Format => f.write_str("not a text table in a supported format"),
            Self::Stale => f.write_str("the text table was built for another version of the page"),
            Self::UnknownLanguage(lang) => write!(f, "unsupported language {lang:?}"),
            Self::Malformed(index) => write!(f, "text {index} in the table is malformed"),
        }
    }
}

impl std::error::Error for TableError {}

/// Returns the first line of a table.
fn first_line(lang: &str) -> String {
    format!("{FORMAT} {FINGERPRINT:016x} {lang}")
}

/// Returns the two header lines of a table with this language and these variable names.
#[cfg(feature = "ftl")]
pub(super) fn header(lang: &str, names: &[&str]) -> String {
    format!("{}\n{}\n", first_line(lang), names.join(" "))
}

/// A validated table.
pub(super) struct TextTable {
    text: String,
    pub(super) lang: String,
    plural: PluralRule,
    /// The variable names, by index.
    names: Vec<String>,
    /// The byte offset of each key's pattern in `text`.
    offsets: Vec<usize>,
}

impl TextTable {
    /// Validates a table.
    ///
    /// # Errors
    ///
    /// Returns an error if the table is malformed or was built for another version.
    pub(super) fn new(text: String) -> Result<Self, TableError> {
        let mut lines = text.splitn(3, '\n');
        let (Some(first), Some(names), Some(patterns)) = (lines.next(), lines.next(), lines.next())
        else {
            return Err(TableError::Format);
        };
        let (version, lang) = first.rsplit_once(' ').ok_or(TableError::Format)?;
        if !version.starts_with(FORMAT) {
            return Err(TableError::Format);
        }
        if first != first_line(lang) {
            return Err(TableError::Stale);
        }
        let plural = Locale::from_tag(lang).map(Locale::plural_rule);
        let plural = plural.ok_or_else(|| TableError::UnknownLanguage(lang.to_owned()))?;
        let names: Vec<String> = names.split(' ').map(str::to_owned).collect();
        let offsets = offsets(patterns, text.len() - patterns.len(), names.len())?;
        let lang = lang.to_owned();
        Ok(Self { text, lang, plural, names, offsets })
    }

    /// Formats the text with this index.
    pub(super) fn format(&self, index: usize, args: &[(&str, Arg)]) -> String {
        let mut formatter = PatternFormatter { table: self, args, text: String::new() };
        let pattern = self.offsets.get(index).and_then(|&start| self.text.get(start..));
        if let Some(pattern) = pattern {
            // The table was validated, so no pattern is truncated.
            let _ = formatter.write(&mut Cursor(pattern));
        }
        formatter.text
    }
}

/// Validates the patterns and returns their byte offsets. `start` is the offset of the first
/// pattern, and `name_count` is the number of variable names.
fn offsets(patterns: &str, start: usize, name_count: usize) -> Result<Vec<usize>, TableError> {
    let mut cursor = Cursor(patterns);
    let mut offsets = Vec::with_capacity(COUNT);
    for index in 0..COUNT {
        offsets.push(start + patterns.len() - cursor.0.len());
        cursor.skip(name_count, MAX_DEPTH).ok_or(TableError::Malformed(index))?;
    }
    if cursor.0.is_empty() { Ok(offsets) } else { Err(TableError::Malformed(COUNT)) }
}

/// A part of a pattern.
enum TablePart<'a> {
    /// Literal text.
    Literal(&'a str),
    /// The variable with this name index.
    Arg(usize),
    /// A selector on the variable with this name index. Its variants follow.
    Selector { arg: usize, default_index: usize },
}

/// A cursor over the patterns of a table.
#[derive(Clone, Copy)]
struct Cursor<'a>(&'a str);

impl<'a> Cursor<'a> {
    /// Reads the next part. Returns `Some(None)` at the end of the pattern, and `None` if the
    /// pattern is truncated.
    fn part(&mut self) -> Option<Option<TablePart<'a>>> {
        let literal = self.literal()?;
        if !literal.is_empty() {
            return Some(Some(TablePart::Literal(literal)));
        }
        let part = match self.character()? {
            ARG => Some(TablePart::Arg(self.index()?)),
            SELECTOR => {
                Some(TablePart::Selector { arg: self.index()?, default_index: self.index()? })
            }
            _ => None,
        };
        Some(part)
    }

    /// Reads the literal text up to the next control character.
    fn literal(&mut self) -> Option<&'a str> {
        let end = self.0.bytes().position(|byte| byte <= SELECTOR as u8)?;
        let (literal, rest) = self.0.split_at_checked(end)?;
        self.0 = rest;
        Some(literal)
    }

    fn character(&mut self) -> Option<char> {
        let mut rest = self.0.chars();
        let character = rest.next()?;
        self.0 = rest.as_str();
        Some(character)
    }

    fn index(&mut self) -> Option<usize> {
        (self.character()? as usize).checked_sub(INDEX_BASE as usize)
    }

    /// Reads the key of the next variant. Returns an empty key if there are no more variants.
    fn variant_key(&mut self) -> Option<&'a str> {
        let key = self.literal()?;
        (self.character()? == END).then_some(key)
    }

    /// Skips a pattern. Returns `None` if it is truncated or invalid. `name_count` is the number of
    /// variable names, and `depth` is how many more levels of nested selectors are allowed.
    fn skip(&mut self, name_count: usize, depth: usize) -> Option<()> {
        while let Some(part) = self.part()? {
            match part {
                TablePart::Literal(_) => {}
                TablePart::Arg(arg) => {
                    (arg < name_count).then_some(())?;
                }
                TablePart::Selector { arg, default_index } => {
                    let depth = depth.checked_sub(1)?;
                    let mut variants = 0;
                    while !self.variant_key()?.is_empty() {
                        self.skip(name_count, depth)?;
                        variants += 1;
                    }
                    (arg < name_count && default_index < variants).then_some(())?;
                }
            }
        }
        Some(())
    }
}

/// A formatter for one pattern.
struct PatternFormatter<'a> {
    table: &'a TextTable,
    args: &'a [(&'a str, Arg)],
    /// The output so far.
    text: String,
}

impl<'a> PatternFormatter<'a> {
    /// Formats a pattern and moves the cursor past it. Returns `None` if the pattern is truncated.
    fn write(&mut self, pattern: &mut Cursor<'a>) -> Option<()> {
        while let Some(part) = pattern.part()? {
            match part {
                TablePart::Literal(literal) => self.text.push_str(literal),
                TablePart::Arg(arg) => self.write_arg(self.table.names.get(arg)?),
                TablePart::Selector { arg, default_index } => {
                    let arg = self.arg(self.table.names.get(arg)?);
                    let mut selected = self.select_variant(pattern, arg, default_index)?;
                    self.write(&mut selected)?;
                }
            }
        }
        Some(())
    }

    /// Returns the pattern of the matching variant and moves the cursor past the selector.
    fn select_variant(
        &self,
        variants: &mut Cursor<'a>,
        arg: Option<&Arg>,
        default_index: usize,
    ) -> Option<Cursor<'a>> {
        let (mut selected, mut default) = (None, None);
        for nth in 0.. {
            let key = variants.variant_key()?;
            if key.is_empty() {
                break;
            }
            if selected.is_none() && arg.is_some_and(|arg| self.matches_variant(arg, key)) {
                selected = Some(*variants);
            }
            if nth == default_index {
                default = Some(*variants);
            }
            variants.skip(self.table.names.len(), MAX_DEPTH)?;
        }
        selected.or(default)
    }

    fn arg(&self, name: &str) -> Option<&'a Arg> {
        self.args.iter().find(|(given, _)| *given == name).map(|(_, arg)| arg)
    }

    fn write_arg(&mut self, name: &str) {
        // Writing to a string cannot fail.
        match self.arg(name) {
            Some(Arg::Number(number)) => _ = write!(self.text, "{number}"),
            Some(Arg::Text(text)) => self.text.push_str(text),
            // Show a missing argument the way Fluent does.
            None => _ = write!(self.text, "{{${name}}}"),
        }
    }

    fn matches_variant(&self, arg: &Arg, key: &str) -> bool {
        let is_number = key.starts_with(|c: char| c.is_ascii_digit());
        match arg {
            Arg::Number(number) if is_number => key.parse() == Ok(*number),
            Arg::Number(number) => (self.table.plural)(*number) == key,
            Arg::Text(text) => !is_number && text == key,
        }
    }
}
