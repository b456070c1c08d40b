//! The syntax tree of a localized text, which Fluent calls a pattern. This module also serializes
//! patterns to the table format that `table.rs` describes.
//!
//! The catalogs use a small subset of Fluent: literal text, variables, references to other texts,
//! and selectors on a number or a word. A full Fluent implementation with every language's plural
//! rules would make the page about a fifth larger. The tests check that every text is formatted as
//! `fluent-bundle` would format it.

use std::collections::BTreeSet;

use crate::keys::Key;
use crate::table::{self, ARG, END, INDEX_BASE, SELECTOR};

/// A text with placeholders.
pub(crate) type Pattern = Vec<PatternPart>;

/// A part of a pattern.
#[derive(Clone)]
pub(crate) enum PatternPart {
    /// Literal text.
    Literal(String),
    /// A variable.
    Arg(String),
    /// A reference to another text. That text is formatted with the same arguments as this one.
    Reference(Key),
    /// A selector, which picks one of several variants based on the value of a variable.
    /// `default_index` is the index of the default variant.
    Selector { arg: String, variants: Vec<(VariantKey, Pattern)>, default_index: usize },
}

/// The key of a variant.
#[derive(Clone)]
pub(crate) enum VariantKey {
    /// A key that matches exactly this number.
    Number(u64),
    /// A key that matches this word. If the word names a plural category, such as `few`, the key
    /// also matches any number in that category.
    Word(String),
}

/// Returns the variables that a pattern uses, directly or through the texts that it references. The
/// references must not form a cycle.
pub(crate) fn args<'a>(patterns: &'a [Pattern], pattern: &'a Pattern) -> BTreeSet<&'a str> {
    let part_args = |part: &'a PatternPart| match part {
        PatternPart::Literal(_) => BTreeSet::new(),
        PatternPart::Arg(name) | PatternPart::Selector { arg: name, .. } => {
            BTreeSet::from([name.as_str()])
        }
        PatternPart::Reference(key) => args(patterns, &patterns[key.index()]),
    };
    parts(pattern).into_iter().flat_map(part_args).collect()
}

/// Returns all parts of a pattern, including those inside its variants.
pub(crate) fn parts(pattern: &Pattern) -> Vec<&PatternPart> {
    fn add<'a>(pattern: &'a Pattern, all: &mut Vec<&'a PatternPart>) {
        for part in pattern {
            all.push(part);
            if let PatternPart::Selector { variants, .. } = part {
                variants.iter().for_each(|(_, variant)| add(variant, all));
            }
        }
    }
    let mut all = Vec::new();
    add(pattern, &mut all);
    all
}

/// Returns how deeply selectors are nested in a pattern. Selectors in referenced texts count too.
/// The references must not form a cycle.
pub(crate) fn depth(patterns: &[Pattern], pattern: &Pattern) -> usize {
    let part_depth = |part: &PatternPart| match part {
        PatternPart::Literal(_) | PatternPart::Arg(_) => 0,
        PatternPart::Reference(key) => depth(patterns, &patterns[key.index()]),
        PatternPart::Selector { variants, .. } => {
            1 + variants
                .iter()
                .map(|(_, variant)| depth(patterns, variant))
                .max()
                .unwrap_or_default()
        }
    };
    pattern.iter().map(part_depth).max().unwrap_or_default()
}

/// Writes a table with one pattern per key. Keys for which `is_included` is false get an empty
/// pattern. The patterns must have no cycles.
pub(crate) fn table(lang: &str, patterns: &[Pattern], is_included: impl Fn(Key) -> bool) -> String {
    let names: BTreeSet<&str> =
        patterns.iter().flat_map(|pattern| args(patterns, pattern)).collect();
    let names: Vec<&str> = names.into_iter().collect();
    let table = table::header(lang, &names);
    let mut writer = PatternWriter { patterns, names: &names, table };
    let empty = Pattern::new();
    for key in Key::all() {
        writer.write(if is_included(key) { &patterns[key.index()] } else { &empty });
    }
    writer.table
}

/// A writer that appends patterns to a table.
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
                PatternPart::Literal(literal) => self.table.push_str(literal),
                PatternPart::Arg(name) => {
                    self.table.push(ARG);
                    self.write_name(name);
                }
                PatternPart::Reference(key) => self.write_parts(&self.patterns[key.index()]),
                PatternPart::Selector { arg, variants, default_index } => {
                    self.table.push(SELECTOR);
                    self.write_name(arg);
                    self.write_index(*default_index);
                    for (key, pattern) in variants {
                        match key {
                            VariantKey::Number(number) => self.table.push_str(&number.to_string()),
                            VariantKey::Word(word) => self.table.push_str(word),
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
        let index = self.names.binary_search(&name);
        self.write_index(index.expect("every variable is listed in the header"));
    }

    fn write_index(&mut self, index: usize) {
        let character = u32::try_from(index).ok();
        let character = character.and_then(|index| char::from_u32(INDEX_BASE as u32 + index));
        self.table.push(character.expect("the index is a valid code point"));
    }
}
