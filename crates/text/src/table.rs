//! The texts of one language as the page takes them: a table, made from a file of Fluent when the
//! page is built.
//!
//! A table is itself a text, so that every host compresses it and the browser decodes it. Its first
//! line names the format, the fingerprint of the keys, and the language; the second has the names of
//! all that is filled in. Then comes a pattern for every key, in the order of the keys. Its words
//! stand as they are; what is not words begins with a sign that no text contains:
//!
//! | sign | and then | means |
//! | --- | --- | --- |
//! | [`END`] | | the pattern is over |
//! | [`ARG`] | the number of a name | what the text is given by this name |
//! | [`CHOICE`] | the numbers of a name and of a way, the ways, [`END`] | the way that fits what is given by this name; if none does, the one that was numbered |
//!
//! A way is a number in digits, a word, or a plural category, [`END`], and a pattern. A number is one
//! character, [`FIRST_NUMBER`] for 0. What a text of Fluent takes from other texts stands in its
//! pattern.
//!
//! Nothing is built from a table: texts are filled in from where they stand. It is checked once, when
//! it comes.

use std::fmt::{self, Write as _};

use super::arg::Arg;
use super::keys::{COUNT, FINGERPRINT};
use super::plural::{self, PluralRule};

/// The format, with its version.
const FORMAT: &str = "texts 1";

/// Ends a pattern, the key of a way, and the ways of a choice.
pub(super) const END: char = '\u{0}';

/// Stands before the number of a name.
pub(super) const ARG: char = '\u{1}';

/// Stands before a choice.
pub(super) const CHOICE: char = '\u{2}';

/// The character that stands for the number 0; the next one stands for 1.
pub(super) const FIRST_NUMBER: char = ' ';

/// How deep choices can stand in each other: deeper than any text goes.
pub(super) const MAX_DEPTH: usize = 8;

/// Why a table of texts can't be used.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TableError {
    /// It is something else, or of another version of the format.
    Format,
    /// It was made for another version of the program, which has other keys.
    Stale,
    /// Nobody has told the program yet how this language counts.
    UnknownLanguage(String),
    /// The text at this place among all of them, from 0, can't be read; what stands behind the last
    /// one counts as one more.
    Broken(usize),
}

impl fmt::Display for TableError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Format => f.write_str("this is no table of texts of this version"),
            Self::Stale => f.write_str("the table of texts belongs to another version of the page"),
            Self::UnknownLanguage(lang) => write!(f, "no plural forms are known for {lang:?}"),
            Self::Broken(place) => write!(f, "text {place} of the table can't be read"),
        }
    }
}

impl std::error::Error for TableError {}

/// The first line of a table.
fn first_line(lang: &str) -> String {
    format!("{FORMAT} {FINGERPRINT:016x} {lang}")
}

/// A table of texts in this language that name these things, without its patterns.
#[cfg(feature = "ftl")]
pub(super) fn begin(lang: &str, names: &[&str]) -> String {
    format!("{}\n{}\n", first_line(lang), names.join(" "))
}

/// A table that has been checked.
pub(super) struct TextTable {
    text: String,
    pub(super) lang: String,
    plural: PluralRule,
    /// The argument names, by number.
    names: Vec<String>,
    /// Where in the text the pattern of each key begins.
    places: Vec<usize>,
}

impl TextTable {
    /// Checks a table.
    ///
    /// # Errors
    /// Why it can't be used.
    pub(super) fn new(text: String) -> Result<Self, TableError> {
        let mut lines = text.splitn(3, '\n');
        let (Some(first), Some(names), Some(patterns)) = (lines.next(), lines.next(), lines.next())
        else {
            return Err(TableError::Format);
        };
        let (about, lang) = first.rsplit_once(' ').ok_or(TableError::Format)?;
        if !about.starts_with(FORMAT) {
            return Err(TableError::Format);
        }
        if first != first_line(lang) {
            return Err(TableError::Stale);
        }
        let plural = plural::rule(lang);
        let plural = plural.ok_or_else(|| TableError::UnknownLanguage(lang.to_owned()))?;
        let names: Vec<String> = names.split(' ').map(str::to_owned).collect();
        let places = places(patterns, text.len() - patterns.len(), names.len())?;
        let lang = lang.to_owned();
        Ok(Self { text, lang, plural, names, places })
    }

    /// The text at this place, with these things filled in.
    pub(super) fn write(&self, place: usize, args: &[(&str, Arg)]) -> String {
        let mut writer = PatternFiller { table: self, args, text: String::new() };
        let pattern = self.places.get(place).and_then(|&begin| self.text.get(begin..));
        if let Some(pattern) = pattern {
            // A table has been checked: no pattern breaks off.
            let _ = writer.write(&mut Cursor(pattern));
        }
        writer.text
    }
}

/// Where the patterns begin, the first at `begin`; all of them have been checked, with so many names.
fn places(patterns: &str, begin: usize, names: usize) -> Result<Vec<usize>, TableError> {
    let mut cursor = Cursor(patterns);
    let mut places = Vec::with_capacity(COUNT);
    for place in 0..COUNT {
        places.push(begin + patterns.len() - cursor.0.len());
        cursor.pass(names, MAX_DEPTH).ok_or(TableError::Broken(place))?;
    }
    if cursor.0.is_empty() { Ok(places) } else { Err(TableError::Broken(COUNT)) }
}

/// A part of a pattern.
enum TablePart<'a> {
    /// Words as they are.
    Words(&'a str),
    /// The argument whose name has this number.
    Arg(usize),
    /// A choice by what is given by the name with this number; its ways follow.
    Choice { arg: usize, otherwise: usize },
}

/// The unread rest of the patterns.
#[derive(Clone, Copy)]
struct Cursor<'a>(&'a str);

impl<'a> Cursor<'a> {
    /// The next part, or its end; `None` if the pattern breaks off.
    fn part(&mut self) -> Option<Option<TablePart<'a>>> {
        let words = self.words()?;
        if !words.is_empty() {
            return Some(Some(TablePart::Words(words)));
        }
        let part = match self.character()? {
            ARG => Some(TablePart::Arg(self.number()?)),
            CHOICE => Some(TablePart::Choice { arg: self.number()?, otherwise: self.number()? }),
            _ => None,
        };
        Some(part)
    }

    /// Reads the literal text up to the next control character.
    fn words(&mut self) -> Option<&'a str> {
        let end = self.0.bytes().position(|byte| byte <= CHOICE as u8)?;
        let (words, rest) = self.0.split_at_checked(end)?;
        self.0 = rest;
        Some(words)
    }

    fn character(&mut self) -> Option<char> {
        let mut rest = self.0.chars();
        let character = rest.next()?;
        self.0 = rest.as_str();
        Some(character)
    }

    fn number(&mut self) -> Option<usize> {
        (self.character()? as usize).checked_sub(FIRST_NUMBER as usize)
    }

    /// The key of the next way; empty behind the last one.
    fn way(&mut self) -> Option<&'a str> {
        let key = self.words()?;
        (self.character()? == END).then_some(key)
    }

    /// Goes on to behind this pattern. `None` if it breaks off, or holds what can't be filled in.
    fn pass(&mut self, names: usize, depth: usize) -> Option<()> {
        while let Some(part) = self.part()? {
            match part {
                TablePart::Words(_) => {}
                TablePart::Arg(arg) => {
                    (arg < names).then_some(())?;
                }
                TablePart::Choice { arg, otherwise } => {
                    let depth = depth.checked_sub(1)?;
                    let mut ways = 0;
                    while !self.way()?.is_empty() {
                        self.pass(names, depth)?;
                        ways += 1;
                    }
                    (arg < names && otherwise < ways).then_some(())?;
                }
            }
        }
        Some(())
    }
}

/// Fills in a pattern.
struct PatternFiller<'a> {
    table: &'a TextTable,
    args: &'a [(&'a str, Arg)],
    /// The output so far.
    text: String,
}

impl<'a> PatternFiller<'a> {
    /// Writes a pattern, up to behind its end. `None` if it breaks off.
    fn write(&mut self, pattern: &mut Cursor<'a>) -> Option<()> {
        while let Some(part) = pattern.part()? {
            match part {
                TablePart::Words(words) => self.text.push_str(words),
                TablePart::Arg(arg) => self.write_arg(self.table.names.get(arg)?),
                TablePart::Choice { arg, otherwise } => {
                    let arg = self.arg(self.table.names.get(arg)?);
                    let mut chosen = self.choose(pattern, arg, otherwise)?;
                    self.write(&mut chosen)?;
                }
            }
        }
        Some(())
    }

    /// The pattern of the way that is chosen. Goes on to behind the choice.
    fn choose(
        &self,
        ways: &mut Cursor<'a>,
        arg: Option<&Arg>,
        otherwise: usize,
    ) -> Option<Cursor<'a>> {
        let (mut chosen, mut default) = (None, None);
        for nth in 0.. {
            let key = ways.way()?;
            if key.is_empty() {
                break;
            }
            if chosen.is_none() && arg.is_some_and(|arg| self.is_chosen(arg, key)) {
                chosen = Some(*ways);
            }
            if nth == otherwise {
                default = Some(*ways);
            }
            ways.pass(self.table.names.len(), MAX_DEPTH)?;
        }
        chosen.or(default)
    }

    fn arg(&self, name: &str) -> Option<&'a Arg> {
        self.args.iter().find(|(given, _)| *given == name).map(|(_, arg)| arg)
    }

    fn write_arg(&mut self, name: &str) {
        // Writing to a string doesn't fail.
        match self.arg(name) {
            Some(Arg::Number(number)) => _ = write!(self.text, "{number}"),
            Some(Arg::Words(words)) => self.text.push_str(words),
            // A hole shows as Fluent writes it.
            None => _ = write!(self.text, "{{${name}}}"),
        }
    }

    fn is_chosen(&self, arg: &Arg, key: &str) -> bool {
        let is_number = key.starts_with(|c: char| c.is_ascii_digit());
        match arg {
            Arg::Number(number) if is_number => key.parse() == Ok(*number),
            Arg::Number(number) => (self.table.plural)(*number) == key,
            Arg::Words(words) => !is_number && words == key,
        }
    }
}
