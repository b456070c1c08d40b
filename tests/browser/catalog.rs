//! Looks up the page's texts in the message catalog by key, so that rewording breaks no test.
//!
//! Use [`t!`] for a label or a message whose arguments are all known, and [`pattern!`] if some are
//! not. Tests use literal text only for labels that are part of the stable interface, such as
//! "Crash leader".

use std::fmt;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use lesson::{Catalog, Lesson};
use text::{Arg, Key, Locale, Texts};

/// Formats a catalog message: `t!("seat-take", server = "S3")`, or in another language,
/// `t!("ru" => "button-lessons")`. An unknown key is a compile error.
///
/// The result is leaked so that it can be used wherever a string literal can.
macro_rules! t {
    ($lang:expr => $key:literal $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::catalog::format(
            $lang,
            ::text::key!($key),
            &[$((stringify!($name), $value.to_string())),*],
        )
    };
    ($($message:tt)*) => { $crate::catalog::t!("en" => $($message)*) };
}

/// Like [`t!`], but returns a [`Pattern`] in which each omitted argument matches any text. If the
/// omitted argument selects a variant, such as a plural form, the default variant is used.
macro_rules! pattern {
    ($($message:tt)*) => { $crate::catalog::Pattern($crate::catalog::t!($($message)*)) };
}

pub(crate) use {pattern, t};

/// Implements [`t!`]. Arguments that look like numbers are passed as numbers, to select plurals.
pub fn format(lang: &str, key: Key, args: &[(&str, String)]) -> &'static str {
    static TEXTS: LazyLock<[Texts; 3]> = LazyLock::new(|| {
        let parse = |lang, source| Texts::from_ftl(lang, source).expect("the catalog is valid");
        [
            Texts::english(),
            parse("ru", Locale::Russian.catalog()),
            parse("zh", Locale::Chinese.catalog()),
        ]
    });
    let texts = TEXTS.iter().find(|texts| texts.lang() == lang).expect("the language is known");
    let to_arg = |value: &str| value.parse().map_or_else(|_| Arg::of(value), Arg::Number);
    let args: Vec<_> = args.iter().map(|(name, value)| (*name, to_arg(value))).collect();
    texts.with(key, &args).leak()
}

/// A message with wildcards, written `{$name}`. Matching ignores differences in whitespace.
pub struct Pattern(pub &'static str);

impl Pattern {
    /// Returns whether the pattern matches the whole of `text`.
    pub fn matches(&self, text: &str) -> bool {
        // The delimiters anchor the pattern at both ends.
        contains_pattern(&format!("\0{}\0", self.0), &format!("\0{}\0", text.trim()))
    }

    /// Returns whether the pattern matches somewhere in `text`.
    pub fn is_in(&self, text: &str) -> bool {
        contains_pattern(self.0, text)
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}

/// Returns whether the literal parts of `pattern` occur in `text`, in order.
fn contains_pattern(pattern: &str, text: &str) -> bool {
    let normalize = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let (pattern, text) = (normalize(pattern), normalize(text));
    let mut parts = pattern.split("{$");
    let first = parts.next();
    let others = parts.map(|part| part.split_once('}').map_or(part, |(_name, literal)| literal));
    let mut literals = first.into_iter().chain(others);
    literals.try_fold(&*text, |rest, literal| Some(rest.split_once(literal)?.1)).is_some()
}

const INDEX_HTML: &str = include_str!("../../index.html");

/// Returns a loading screen message. These are defined in `index.html`, not in the catalog.
pub fn loader_text(lang: &str, key: &str) -> &'static str {
    script_text(INDEX_HTML, lang, key)
}

/// Returns an update prompt message. These are defined in `offline.js`, not in the catalog.
pub fn update_text(lang: &str, key: &str) -> &'static str {
    script_text(include_str!("../../static/install/offline.js"), lang, key)
}

/// Returns the `<noscript>` message for a language tag.
pub fn noscript_text(tag: &str) -> &'static str {
    between(INDEX_HTML, &["<noscript>", &format!("<p lang=\"{tag}\">")], "</p>")
}

/// Extracts a string from a JavaScript object of the form `{ en: { key: "text" } }`.
fn script_text(source: &'static str, lang: &str, key: &str) -> &'static str {
    between(source, &[&format!(" {lang}: {{"), &format!(" {key}: \"")], "\"")
}

/// Skips past each marker in turn, and returns the text from there up to `end`.
fn between(source: &'static str, markers: &[&str], end: &str) -> &'static str {
    let rest = markers.iter().try_fold(source, |rest, marker| Some(rest.split_once(marker)?.1));
    let text = rest.and_then(|rest| Some(rest.split_once(end)?.0));
    text.unwrap_or_else(|| panic!("no text after {markers:?}"))
}

/// Reads all lessons of a language.
pub fn lesson_catalog(lang: &str) -> Catalog {
    let files = fs::read_dir(Path::new(LESSONS).join(lang)).expect("the lessons exist");
    Catalog::new(files.map(|file| read_lesson(&file.expect("the directory is readable").path())))
}

/// Reads one English lesson.
pub fn lesson(slug: &str) -> Lesson {
    read_lesson(&Path::new(LESSONS).join(format!("en/{slug}.md")))
}

const LESSONS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/lessons");

fn read_lesson(path: &Path) -> Lesson {
    let slug = path.file_stem().expect("the file has a name").to_string_lossy();
    let text = fs::read_to_string(path).expect("the lesson is readable");
    lesson::read(&slug, &text).expect("the lesson is valid")
}

#[test]
fn a_pattern_matches_its_literal_parts_in_order() {
    let pattern = Pattern("S1 votes for {$candidate} in term {$term}.");
    assert!(pattern.matches("S1 votes for\u{a0}S2 in term 3."));
    for text in ["Now S1 votes for S2 in term 3.", "S1 votes for S2 in term 3. Done"] {
        assert!(pattern.is_in(text) && !pattern.matches(text), "{text}");
    }
    for text in ["", "S2 votes for S1 in term 3.", " in term 3. S1 votes for S2"] {
        assert!(!pattern.is_in(text), "{text}");
    }
}
