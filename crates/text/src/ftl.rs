//! Reads a file of texts, which is written in Fluent.

use std::fmt;
use std::sync::LazyLock;

use fluent_syntax::ast;
use fluent_syntax::parser::{ParserError, parse_runtime};
use fluent_syntax::unicode::unescape_unicode_to_string;

use super::catalog::ENGLISH;
use super::keys::{COUNT, Key};
use super::later::comes_later;
use super::pattern::{self, Pattern, PatternPart, PatternSelector};
use super::plural;
use super::table::{self, CHOICE};
use super::texts::Texts;

/// How deep texts can name other texts; deeper is a circle.
const MAX_DEPTH: usize = 5;

/// Why a file of texts can't be used.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TextError {
    /// Nobody has told the program yet how this language counts.
    UnknownLanguage(String),
    /// The file is not Fluent.
    Syntax {
        /// The line of the first mistake, from 1.
        line: usize,
        /// The description of the mistake, in English.
        mistake: String,
    },
    /// A text uses a part of Fluent that the page does without, such as a function.
    Unsupported {
        /// The text.
        key: String,
        /// Which part, in English.
        part: &'static str,
    },
    /// This text occurs twice in the file.
    Twice(String),
    /// English has no such text: nobody asks for it.
    Idle(String),
    /// A text names another one that isn't there.
    NoSuchText {
        /// The text.
        key: String,
        /// The key of the missing text.
        named: String,
    },
    /// A text names something that it is not given, because the English text doesn't name it.
    NoSuchArg {
        /// The text.
        key: String,
        /// The name of the unknown argument.
        named: String,
    },
    /// This text names itself, by way of others.
    Circle(String),
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownLanguage(lang) => write!(f, "no plural forms are known for {lang:?}"),
            Self::Syntax { line, mistake } => write!(f, "line {line}: {mistake}"),
            Self::Unsupported { key, part } => write!(f, "{key}: texts can't contain {part}"),
            Self::Twice(key) => write!(f, "the text {key} occurs twice"),
            Self::Idle(key) => write!(f, "English has no text {key}"),
            Self::NoSuchText { key, named } => write!(f, "{key}: there is no text {named}"),
            Self::NoSuchArg { key, named } => write!(f, "{key}: English doesn't name ${named}"),
            Self::Circle(key) => write!(f, "the text {key} names itself"),
        }
    }
}

impl std::error::Error for TextError {}

impl Texts {
    /// The English texts.
    ///
    /// # Panics
    /// If `static/texts/en` was broken when the program was compiled; a test reads it.
    #[must_use]
    pub fn english() -> Self {
        static TABLES: LazyLock<[String; 2]> =
            LazyLock::new(|| tables("en", ENGLISH).expect("the English texts are in order"));
        Self::from_tables(TABLES.clone())
    }

    /// The texts of a language, from the content of its file; English answers for what is missing
    /// in it.
    ///
    /// # Errors
    /// Why the file can't be used.
    pub fn from_ftl(lang: &str, source: &str) -> Result<Self, TextError> {
        tables(lang, source).map(Self::from_tables)
    }

    fn from_tables([first, later]: [String; 2]) -> Self {
        let texts = Self::from_table(first).expect("what is written as a table is one");
        texts.complete(later).expect("so is the other one");
        texts
    }
}

/// The tables of the texts of a language, from the content of its file: what the first picture needs,
/// for [`Texts::from_table`], and the rest, for [`Texts::complete`]. English answers for what is missing
/// in the file.
///
/// # Errors
/// Why the file can't be used.
///
/// # Panics
/// If `static/texts/en` was broken when the program was compiled; a test reads it.
pub fn tables(lang: &str, source: &str) -> Result<[String; 2], TextError> {
    if plural::rule(lang).is_none() {
        return Err(TextError::UnknownLanguage(lang.to_owned()));
    }
    let english = english();
    let mut patterns = english.clone();
    for (there, read) in patterns.iter_mut().zip(read(source)?) {
        if let Some(read) = read {
            *there = read;
        }
    }
    check_circles(&patterns)?;
    for key in Key::all() {
        let pattern = &patterns[key.place()];
        let given = pattern::args(&english, &english[key.place()]);
        let named = pattern::args(&patterns, pattern);
        if let Some(named) = named.difference(&given).next() {
            let (key, named) = (key.name().to_owned(), (*named).to_owned());
            return Err(TextError::NoSuchArg { key, named });
        }
        if pattern::depth(&patterns, pattern) > table::MAX_DEPTH {
            return Err(Wrong::Unsupported("choices so deep in each other").within(key.name()));
        }
    }
    let table = |is_later: bool| {
        let is_here = |key: Key| comes_later(key.name()) == is_later;
        pattern::table(lang, &patterns, is_here)
    };
    Ok([table(false), table(true)])
}

/// The English texts, by the places of their keys.
fn english() -> Vec<Pattern> {
    let patterns = read(ENGLISH).expect("the English texts are in order");
    let patterns = patterns.into_iter().collect::<Option<Vec<_>>>();
    let patterns = patterns.expect("every key is that of an English text");
    check_circles(&patterns).expect("no English text names itself");
    patterns
}

/// All texts of a file, by the places of their keys.
fn read(source: &str) -> Result<Vec<Option<Pattern>>, TextError> {
    let file = parse_runtime(source).map_err(|(_, mistakes)| syntax_error(source, &mistakes))?;
    let mut patterns = vec![None; COUNT];
    for entry in file.body {
        if let Some((name, pattern)) = read_entry(entry)? {
            let key = Key::find(name).ok_or_else(|| TextError::Idle(name.to_owned()))?;
            if patterns[key.place()].replace(pattern).is_some() {
                return Err(TextError::Twice(name.to_owned()));
            }
        }
    }
    Ok(patterns)
}

fn syntax_error(source: &str, mistakes: &[ParserError]) -> TextError {
    let first = mistakes.first();
    let at = first.map_or(0, |mistake| mistake.pos.start);
    TextError::Syntax {
        line: source.bytes().take(at).filter(|&byte| byte == b'\n').count() + 1,
        mistake: first.map(ToString::to_string).unwrap_or_default(),
    }
}

/// Why a text can't be used, before the text is named.
enum Wrong {
    Unsupported(&'static str),
    NoSuchText(String),
}

impl Wrong {
    fn within(self, key: &str) -> TextError {
        let key = key.to_owned();
        match self {
            Self::Unsupported(part) => TextError::Unsupported { key, part },
            Self::NoSuchText(named) => TextError::NoSuchText { key, named },
        }
    }
}

/// Reads an entry of a file; `None` for what is no text.
fn read_entry(entry: ast::Entry<&str>) -> Result<Option<(&str, Pattern)>, TextError> {
    match entry {
        ast::Entry::Message(message) => {
            let name = message.id.name;
            let pattern = match message.value {
                Some(value) if message.attributes.is_empty() => read_pattern(value),
                _ => Err(Wrong::Unsupported("attributes")),
            };
            Ok(Some((name, pattern.map_err(|wrong| wrong.within(name))?)))
        }
        ast::Entry::Term(term) => Err(Wrong::Unsupported("terms").within(term.id.name)),
        ast::Entry::Comment(_)
        | ast::Entry::GroupComment(_)
        | ast::Entry::ResourceComment(_)
        | ast::Entry::Junk { .. } => Ok(None),
    }
}

fn read_pattern(pattern: ast::Pattern<&str>) -> Result<Pattern, Wrong> {
    let part = |element: ast::PatternElement<&str>| match element {
        ast::PatternElement::TextElement { value } => words(value),
        ast::PatternElement::Placeable { expression } => read_expression(expression),
    };
    pattern.elements.into_iter().map(part).collect()
}

fn words(words: &str) -> Result<PatternPart, Wrong> {
    if words.chars().any(|c| c <= CHOICE) {
        return Err(Wrong::Unsupported("the signs of a table"));
    }
    Ok(PatternPart::Words(words.to_owned()))
}

fn read_expression(expression: ast::Expression<&str>) -> Result<PatternPart, Wrong> {
    match expression {
        ast::Expression::Inline(inline) => read_inline(inline),
        ast::Expression::Select {
            selector: ast::InlineExpression::VariableReference { id },
            variants,
        } => read_choice(id.name, variants),
        ast::Expression::Select { .. } => {
            Err(Wrong::Unsupported("choices by anything but what they are given"))
        }
    }
}

fn read_inline(inline: ast::InlineExpression<&str>) -> Result<PatternPart, Wrong> {
    match inline {
        ast::InlineExpression::StringLiteral { value } => words(&unescape_unicode_to_string(value)),
        ast::InlineExpression::NumberLiteral { value } => Ok(PatternPart::Words(value.to_owned())),
        ast::InlineExpression::VariableReference { id } => Ok(PatternPart::Arg(id.name.to_owned())),
        ast::InlineExpression::MessageReference { id, attribute: None } => {
            let key = Key::find(id.name).ok_or_else(|| Wrong::NoSuchText(id.name.to_owned()))?;
            Ok(PatternPart::Text(key))
        }
        ast::InlineExpression::Placeable { expression } => read_expression(*expression),
        ast::InlineExpression::FunctionReference { .. } => Err(Wrong::Unsupported("functions")),
        ast::InlineExpression::MessageReference { .. } => Err(Wrong::Unsupported("attributes")),
        ast::InlineExpression::TermReference { .. } => Err(Wrong::Unsupported("terms")),
    }
}

fn read_choice(arg: &str, variants: Vec<ast::Variant<&str>>) -> Result<PatternPart, Wrong> {
    let otherwise = variants.iter().position(|variant| variant.default).unwrap_or_default();
    let way = |variant: ast::Variant<&str>| {
        Ok::<_, Wrong>((read_selector(variant.key)?, read_pattern(variant.value)?))
    };
    let ways = variants.into_iter().map(way).collect::<Result<_, _>>()?;
    Ok(PatternPart::Choice { arg: arg.to_owned(), ways, otherwise })
}

fn read_selector(key: ast::VariantKey<&str>) -> Result<PatternSelector, Wrong> {
    match key {
        ast::VariantKey::Identifier { name } => Ok(PatternSelector::Word(name.to_owned())),
        ast::VariantKey::NumberLiteral { value } => value
            .parse()
            .map(PatternSelector::Number)
            .map_err(|_| Wrong::Unsupported("choices by anything but whole numbers")),
    }
}

fn check_circles(patterns: &[Pattern]) -> Result<(), TextError> {
    fn depth(patterns: &[Pattern], key: Key, above: usize) -> usize {
        let texts =
            pattern::parts(&patterns[key.place()]).into_iter().filter_map(|part| match part {
                PatternPart::Text(key) => Some(*key),
                _ => None,
            });
        match above {
            MAX_DEPTH => MAX_DEPTH,
            _ => texts.map(|key| depth(patterns, key, above + 1)).max().unwrap_or(above),
        }
    }
    let circle = Key::all().find(|&key| depth(patterns, key, 0) == MAX_DEPTH);
    circle.map_or(Ok(()), |key| Err(TextError::Circle(key.name().to_owned())))
}
