//! The supported languages, with everything that this crate needs to know about each.

use super::plural::{self, PluralRule};

/// A supported language.
///
/// To add a language:
///
/// 1. Add a variant here and to [`Locale::all`], and fill in the `match` arms that the compiler
///    then asks for. Lengthen the array in `fluent/catalogs.rs`, and add a rule to `plural.rs` if
///    none of the existing ones fits.
/// 2. Translate `static/texts/en` and `static/lessons/en` into directories named after the language
///    code, and translate `static/glossary/en.md` into a file that is also named after the code.
/// 3. Add the language code and the translated startup messages to `index.html`. Add the translated
///    update prompt to `static/install/offline.js`. The scripts in both files run before the
///    WebAssembly module has loaded.
/// 4. Add size limits for the language's three generated files to `xtask/budget.txt`.
/// 5. Add the code to the expected list in `crates/app-state/tests/state/url_parameters.rs`.
/// 6. Check the quotation marks in `src/status/notice.rs`, the CSV separator in
///    `src/ui/csv.rs`, and the stop words and endings in `crates/lesson/src/course/words.rs`.
/// 7. List the language in `README.md`, `docs/reference.md` and `docs/teaching.md`.
///
/// If the language has uppercase letters that are neither ASCII nor Cyrillic, also add them to the
/// lowercasing function [`to_lowercase_char`](crate::to_lowercase_char). A test fails until you do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Locale {
    /// English.
    English,
    /// Russian.
    Russian,
    /// Simplified Chinese.
    Chinese,
}

impl Locale {
    /// Returns all supported languages.
    pub fn all() -> impl Iterator<Item = Self> {
        [Self::English, Self::Russian, Self::Chinese].into_iter()
    }

    /// Returns the code used in URLs and directory names.
    #[must_use]
    pub fn code(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Russian => "ru",
            Self::Chinese => "zh",
        }
    }

    /// Returns the BCP 47 tag, which browsers use to choose fonts.
    #[must_use]
    pub fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Russian => "ru",
            Self::Chinese => "zh-Hans",
        }
    }

    /// Returns the language's name in that language.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::English => "English",
            Self::Russian => "Русский",
            Self::Chinese => "中文",
        }
    }

    /// Returns the rule that selects the language's plural forms.
    pub(crate) fn plural_rule(self) -> PluralRule {
        match self {
            Self::English => plural::one_or_other,
            Self::Russian => plural::one_few_or_many,
            Self::Chinese => plural::always_other,
        }
    }

    /// Returns the language with this code or tag, or `None` if it is not supported.
    #[must_use]
    pub fn from_tag(tag: &str) -> Option<Self> {
        let code = tag.split('-').next()?;
        Self::all().find(|language| language.code() == code)
    }
}
