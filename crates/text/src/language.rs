//! The first three languages, as an enum that programs may match exhaustively.

use super::locale::Locale;
use super::texts::Texts;

/// English, Russian or Chinese. This enum never grows; [`Locale`] lists every supported language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Language {
    /// English.
    English,
    /// Russian.
    Russian,
    /// Simplified Chinese.
    Chinese,
}

impl Language {
    /// All three languages.
    pub const ALL: [Self; 3] = [Self::English, Self::Russian, Self::Chinese];

    /// Returns the code used in URLs and directory names.
    #[must_use]
    pub fn code(self) -> &'static str {
        self.locale().code()
    }

    /// Returns the BCP 47 tag, which browsers use to choose fonts.
    #[must_use]
    pub fn tag(self) -> &'static str {
        self.locale().tag()
    }

    /// Returns the language's name in that language.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.locale().name()
    }

    /// Returns the Fluent source of the language's catalog.
    #[cfg(feature = "ftl")]
    #[must_use]
    pub const fn catalog(self) -> &'static str {
        self.locale().catalog()
    }

    const fn locale(self) -> Locale {
        match self {
            Self::English => Locale::English,
            Self::Russian => Locale::Russian,
            Self::Chinese => Locale::Chinese,
        }
    }

    /// Returns the language of these texts, or English if it is none of the three.
    #[must_use]
    pub fn of(texts: &Texts) -> Self {
        Self::from_tag(texts.lang()).unwrap_or(Self::English)
    }

    /// Returns the language with this code or tag, or `None` if it is none of the three.
    #[must_use]
    pub fn from_tag(tag: &str) -> Option<Self> {
        let locale = Locale::from_tag(tag)?;
        Self::ALL.into_iter().find(|language| language.locale() == locale)
    }
}
