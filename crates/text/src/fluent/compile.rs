//! Parses a Fluent catalog and compiles it to the compact tables that the page downloads.
//! `table.rs` describes their format.

use std::fmt;
use std::sync::LazyLock;

use fluent_syntax::ast;
use fluent_syntax::parser::{ParserError, parse_runtime};
use fluent_syntax::unicode::unescape_unicode_to_string;

use super::deferred::is_deferred;
use super::pattern::{self, Pattern, PatternPart, VariantKey};
use crate::keys::{COUNT, Key};
use crate::locale::Locale;
use crate::table::{self, SELECTOR};
use crate::texts::Texts;

/// The limit on chains of references from one text to another. A chain of this many references is
/// treated as a cycle.
const MAX_DEPTH: usize = 5;

/// The reason why a catalog is invalid.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TextError {
    /// The language is not supported.
    UnknownLanguage(String),
    /// The file is not valid Fluent.
    Syntax {
        /// The 1-based line number of the first error.
        line: usize,
        /// The parser's error message, in English.
        message: String,
    },
    /// A text uses an unsupported Fluent feature, such as a function.
    Unsupported {
        /// The key of the text.
        key: String,
        /// The name of the feature, in English.
        part: &'static str,
    },
    /// This key is defined twice.
    Duplicate(String),
    /// This key is not in `keys.txt`, so no code can refer to it.
    Unused(String),
    /// This key is in `keys.txt`, but not in the English catalog.
    Missing(String),
    /// A text references a text that does not exist.
    NoSuchText {
        /// The key of the referencing text.
        key: String,
        /// The key of the missing text.
        named: String,
    },
    /// A text uses an argument that the English text does not use, so the code never passes it.
    NoSuchArg {
        /// The key of the text.
        key: String,
        /// The name of the unknown argument.
        named: String,
    },
    /// Following the references from the text with this key leads into a cycle. A chain of
    /// references that is too long is reported in the same way.
    Cycle(String),
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownLanguage(lang) => write!(f, "unsupported language {lang:?}"),
            Self::Syntax { line, message } => write!(f, "line {line}: {message}"),
            Self::Unsupported { key, part } => write!(f, "{key}: {part} are not supported"),
            Self::Duplicate(key) => write!(f, "{key} is defined twice"),
            Self::Unused(key) => {
                write!(f, "{key} is not a key; define it in English, and run `cargo xtask keys`")
            }
            Self::Missing(key) => write!(f, "{key} has no English text; run `cargo xtask keys`"),
            Self::NoSuchText { key, named } => {
                write!(f, "{key} references the unknown text {named}")
            }
            Self::NoSuchArg { key, named } => {
                write!(f, "{key} uses ${named}, but the English text does not")
            }
            Self::Cycle(key) => write!(f, "{key} references itself"),
        }
    }
}

impl std::error::Error for TextError {}

impl Texts {
    /// Returns the English texts.
    ///
    /// # Panics
    ///
    /// Panics if `static/texts/en` is invalid. A test checks that it is valid.
    #[must_use]
    pub fn english() -> Self {
        static TABLES: LazyLock<[String; 2]> = LazyLock::new(|| {
            tables("en", Locale::English.catalog()).unwrap_or_else(|error| panic!("{error}"))
        });
        Self::from_tables(TABLES.clone())
    }

    /// Parses a language's Fluent catalog. Missing texts fall back to English.
    ///
    /// # Errors
    ///
    /// Returns an error if the language is unknown or the catalog is invalid.
    pub fn from_ftl(lang: &str, source: &str) -> Result<Self, TextError> {
        tables(lang, source).map(Self::from_tables)
    }

    fn from_tables([first, deferred]: [String; 2]) -> Self {
        let texts = Self::from_table(first).expect("a compiled table is valid");
        texts.complete(deferred).expect("a compiled table is valid");
        texts
    }
}

/// Compiles a language's Fluent catalog to two tables. The first has the texts that the page needs
/// for its first paint, and is loaded with [`Texts::from_table`]. The second has the remaining
/// (deferred) texts, and is loaded with [`Texts::complete`]. Missing texts fall back to English.
///
/// # Errors
///
/// Returns an error if the language is unknown, or if this catalog or the English one is invalid.
pub fn tables(lang: &str, source: &str) -> Result<[String; 2], TextError> {
    if Locale::from_tag(lang).is_none() {
        return Err(TextError::UnknownLanguage(lang.to_owned()));
    }
    let translations = read(source)?;
    let english = english()?;
    let mut patterns = english.clone();
    for (slot, translation) in patterns.iter_mut().zip(translations) {
        if let Some(translation) = translation {
            *slot = translation;
        }
    }
    check_cycles(&patterns)?;
    for key in Key::all() {
        let pattern = &patterns[key.index()];
        let provided = pattern::args(&english, &english[key.index()]);
        let used = pattern::args(&patterns, pattern);
        if let Some(unknown) = used.difference(&provided).next() {
            let (key, named) = (key.name().to_owned(), (*unknown).to_owned());
            return Err(TextError::NoSuchArg { key, named });
        }
        if pattern::depth(&patterns, pattern) > table::MAX_DEPTH {
            return Err(
                PatternError::Unsupported("selectors nested this deeply").with_key(key.name())
            );
        }
    }
    let table = |deferred: bool| {
        let is_included = |key: Key| is_deferred(key.name()) == deferred;
        pattern::table(lang, &patterns, is_included)
    };
    Ok([table(false), table(true)])
}

/// Checks that a file is valid Fluent.
///
/// # Errors
///
/// Returns the first syntax error.
pub fn check_syntax(source: &str) -> Result<(), TextError> {
    parse_runtime(source).map(drop).map_err(|(_, errors)| syntax_error(source, &errors))
}

/// Returns the English patterns, indexed by key.
fn english() -> Result<Vec<Pattern>, TextError> {
    let mut patterns = Vec::new();
    for (key, pattern) in Key::all().zip(read(Locale::English.catalog())?) {
        patterns.push(pattern.ok_or_else(|| TextError::Missing(key.name().to_owned()))?);
    }
    check_cycles(&patterns)?;
    Ok(patterns)
}

/// Parses a catalog into patterns, indexed by key.
fn read(source: &str) -> Result<Vec<Option<Pattern>>, TextError> {
    let file = parse_runtime(source).map_err(|(_, errors)| syntax_error(source, &errors))?;
    let mut patterns = vec![None; COUNT];
    for entry in file.body {
        if let Some((name, pattern)) = read_entry(entry)? {
            let key = Key::find(name).ok_or_else(|| TextError::Unused(name.to_owned()))?;
            if patterns[key.index()].replace(pattern).is_some() {
                return Err(TextError::Duplicate(name.to_owned()));
            }
        }
    }
    Ok(patterns)
}

fn syntax_error(source: &str, errors: &[ParserError]) -> TextError {
    let first = errors.first();
    let offset = first.map_or(0, |error| error.pos.start);
    TextError::Syntax {
        line: source.bytes().take(offset).filter(|&byte| byte == b'\n').count() + 1,
        message: first.map_or_default(ToString::to_string),
    }
}

/// An error in a pattern. `with_key` turns it into a `TextError` by adding the text's key.
enum PatternError {
    Unsupported(&'static str),
    NoSuchText(String),
}

impl PatternError {
    fn with_key(self, key: &str) -> TextError {
        let key = key.to_owned();
        match self {
            Self::Unsupported(part) => TextError::Unsupported { key, part },
            Self::NoSuchText(named) => TextError::NoSuchText { key, named },
        }
    }
}

/// Parses one catalog entry. Returns `None` for comments.
fn read_entry(entry: ast::Entry<&str>) -> Result<Option<(&str, Pattern)>, TextError> {
    match entry {
        ast::Entry::Message(message) => {
            let name = message.id.name;
            let pattern = match message.value {
                Some(value) if message.attributes.is_empty() => read_pattern(value),
                _ => Err(PatternError::Unsupported("attributes")),
            };
            Ok(Some((name, pattern.map_err(|error| error.with_key(name))?)))
        }
        ast::Entry::Term(term) => Err(PatternError::Unsupported("terms").with_key(term.id.name)),
        ast::Entry::Comment(_)
        | ast::Entry::GroupComment(_)
        | ast::Entry::ResourceComment(_)
        | ast::Entry::Junk { .. } => Ok(None),
    }
}

fn read_pattern(pattern: ast::Pattern<&str>) -> Result<Pattern, PatternError> {
    let part = |element: ast::PatternElement<&str>| match element {
        ast::PatternElement::TextElement { value } => read_literal(value),
        ast::PatternElement::Placeable { expression } => read_expression(expression),
    };
    pattern.elements.into_iter().map(part).collect()
}

fn read_literal(text: &str) -> Result<PatternPart, PatternError> {
    if text.chars().any(|c| c <= SELECTOR) {
        return Err(PatternError::Unsupported("the control characters U+0000 to U+0002"));
    }
    Ok(PatternPart::Literal(text.to_owned()))
}

fn read_expression(expression: ast::Expression<&str>) -> Result<PatternPart, PatternError> {
    match expression {
        ast::Expression::Inline(inline) => read_inline(inline),
        ast::Expression::Select {
            selector: ast::InlineExpression::VariableReference { id },
            variants,
        } => read_selector(id.name, variants),
        ast::Expression::Select { .. } => {
            Err(PatternError::Unsupported("selectors other than variables"))
        }
    }
}

fn read_inline(inline: ast::InlineExpression<&str>) -> Result<PatternPart, PatternError> {
    match inline {
        ast::InlineExpression::StringLiteral { value } => {
            read_literal(&unescape_unicode_to_string(value))
        }
        ast::InlineExpression::NumberLiteral { value } => {
            Ok(PatternPart::Literal(value.to_owned()))
        }
        ast::InlineExpression::VariableReference { id } => Ok(PatternPart::Arg(id.name.to_owned())),
        ast::InlineExpression::MessageReference { id, attribute: None } => {
            let key =
                Key::find(id.name).ok_or_else(|| PatternError::NoSuchText(id.name.to_owned()))?;
            Ok(PatternPart::Reference(key))
        }
        ast::InlineExpression::Placeable { expression } => read_expression(*expression),
        ast::InlineExpression::FunctionReference { .. } => {
            Err(PatternError::Unsupported("functions"))
        }
        ast::InlineExpression::MessageReference { .. } => {
            Err(PatternError::Unsupported("attributes"))
        }
        ast::InlineExpression::TermReference { .. } => Err(PatternError::Unsupported("terms")),
    }
}

fn read_selector(
    arg: &str,
    variants: Vec<ast::Variant<&str>>,
) -> Result<PatternPart, PatternError> {
    let default_index = variants.iter().position(|variant| variant.default).unwrap_or_default();
    let convert = |variant: ast::Variant<&str>| {
        Ok::<_, PatternError>((read_variant_key(variant.key)?, read_pattern(variant.value)?))
    };
    let variants = variants.into_iter().map(convert).collect::<Result<_, _>>()?;
    Ok(PatternPart::Selector { arg: arg.to_owned(), variants, default_index })
}

fn read_variant_key(key: ast::VariantKey<&str>) -> Result<VariantKey, PatternError> {
    match key {
        ast::VariantKey::Identifier { name } => Ok(VariantKey::Word(name.to_owned())),
        ast::VariantKey::NumberLiteral { value } => value
            .parse()
            .map(VariantKey::Number)
            .map_err(|_| PatternError::Unsupported("variant keys that are negative or fractional")),
    }
}

fn check_cycles(patterns: &[Pattern]) -> Result<(), TextError> {
    fn depth(patterns: &[Pattern], key: Key, level: usize) -> usize {
        let references =
            pattern::parts(&patterns[key.index()]).into_iter().filter_map(|part| match part {
                PatternPart::Reference(key) => Some(*key),
                _ => None,
            });
        match level {
            MAX_DEPTH => MAX_DEPTH,
            _ => references.map(|key| depth(patterns, key, level + 1)).max().unwrap_or(level),
        }
    }
    let cycle = Key::all().find(|&key| depth(patterns, key, 0) == MAX_DEPTH);
    cycle.map_or(Ok(()), |key| Err(TextError::Cycle(key.name().to_owned())))
}
