//! A text with places to fill in, as it is read from Fluent and written to a table.
//!
//! Of Fluent, texts use words, the things they name, other texts, and choices by number or word.
//! That is a small part of it; the whole, with the plural rules of every language, would make the
//! page a fifth larger. The tests hold every text against what Fluent itself makes of it.

use std::collections::BTreeSet;

use super::keys::Key;
use super::table::{self, ARG, CHOICE, END, FIRST_NUMBER};

/// A text with places to fill in.
pub(super) type Pattern = Vec<PatternPart>;

/// A part of a text.
#[derive(Clone)]
pub(super) enum PatternPart {
    /// Words as they are.
    Words(String),
    /// Something that the text is given.
    Arg(String),
    /// Another text, given the same things.
    Text(Key),
    /// One of several patterns, by something that the text is given; if that chooses none, the one
    /// at this place.
    Choice { arg: String, ways: Vec<(PatternSelector, Pattern)>, otherwise: usize },
}

/// The key that selects a variant of a choice.
#[derive(Clone)]
pub(super) enum PatternSelector {
    /// Exactly this number.
    Number(u64),
    /// This word, or a number of this plural category.
    Word(String),
}

/// All that a text names, and the texts in it. There are no circles.
pub(super) fn args<'a>(patterns: &'a [Pattern], pattern: &'a Pattern) -> BTreeSet<&'a str> {
    let named = |part: &'a PatternPart| match part {
        PatternPart::Words(_) => BTreeSet::new(),
        PatternPart::Arg(name) | PatternPart::Choice { arg: name, .. } => {
            BTreeSet::from([name.as_str()])
        }
        PatternPart::Text(key) => args(patterns, &patterns[key.place()]),
    };
    parts(pattern).into_iter().flat_map(named).collect()
}

/// All that stands in a text: its parts, and those of its choices.
pub(super) fn parts(pattern: &Pattern) -> Vec<&PatternPart> {
    fn add<'a>(pattern: &'a Pattern, all: &mut Vec<&'a PatternPart>) {
        for part in pattern {
            all.push(part);
            if let PatternPart::Choice { ways, .. } = part {
                ways.iter().for_each(|(_, way)| add(way, all));
            }
        }
    }
    let mut all = Vec::new();
    add(pattern, &mut all);
    all
}

/// How deep choices stand in each other in a text, and in the texts in it. There are no circles.
pub(super) fn depth(patterns: &[Pattern], pattern: &Pattern) -> usize {
    let of_part = |part: &PatternPart| match part {
        PatternPart::Words(_) | PatternPart::Arg(_) => 0,
        PatternPart::Text(key) => depth(patterns, &patterns[key.place()]),
        PatternPart::Choice { ways, .. } => {
            1 + ways.iter().map(|(_, way)| depth(patterns, way)).max().unwrap_or_default()
        }
    };
    pattern.iter().map(of_part).max().unwrap_or_default()
}

/// The table of these texts, one for every key by its place; those that are elsewhere are empty. There
/// are no circles.
pub(super) fn table(lang: &str, patterns: &[Pattern], is_here: impl Fn(Key) -> bool) -> String {
    let names: BTreeSet<&str> =
        patterns.iter().flat_map(|pattern| args(patterns, pattern)).collect();
    let names: Vec<&str> = names.into_iter().collect();
    let table = table::begin(lang, &names);
    let mut writer = PatternWriter { patterns, names: &names, table };
    let nothing = Pattern::new();
    for key in Key::all() {
        writer.write(if is_here(key) { &patterns[key.place()] } else { &nothing });
    }
    writer.table
}

/// Writes patterns to a table.
struct PatternWriter<'a> {
    patterns: &'a [Pattern],
    /// The argument names, sorted.
    names: &'a [&'a str],
    table: String,
}

impl PatternWriter<'_> {
    fn write(&mut self, pattern: &Pattern) {
        self.write_parts(pattern);
        self.table.push(END);
    }

    fn write_parts(&mut self, pattern: &Pattern) {
        for part in pattern {
            match part {
                PatternPart::Words(words) => self.table.push_str(words),
                PatternPart::Arg(name) => {
                    self.table.push(ARG);
                    self.write_name(name);
                }
                PatternPart::Text(key) => self.write_parts(&self.patterns[key.place()]),
                PatternPart::Choice { arg, ways, otherwise } => {
                    self.table.push(CHOICE);
                    self.write_name(arg);
                    self.write_number(*otherwise);
                    for (selector, pattern) in ways {
                        match selector {
                            PatternSelector::Number(number) => {
                                self.table.push_str(&number.to_string())
                            }
                            PatternSelector::Word(word) => self.table.push_str(word),
                        }
                        self.table.push(END);
                        self.write(pattern);
                    }
                    self.table.push(END);
                }
            }
        }
    }

    fn write_name(&mut self, name: &str) {
        let number = self.names.binary_search(&name);
        self.write_number(number.expect("all that is named has a number"));
    }

    fn write_number(&mut self, number: usize) {
        let character = u32::try_from(number).ok();
        let character = character.and_then(|number| char::from_u32(FIRST_NUMBER as u32 + number));
        self.table.push(character.expect("there are fewer names and ways than characters"));
    }
}
