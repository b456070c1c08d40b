//! The Fluent source of each catalog, as a constant. To look up the source for any supported
//! language, use [`Locale::catalog`].

use crate::locale::Locale;

/// The English catalog, in Fluent.
pub const ENGLISH: &str = Locale::English.catalog();

/// The Russian catalog, in Fluent.
pub const RUSSIAN: &str = Locale::Russian.catalog();

/// The Chinese catalog, in Fluent.
pub const CHINESE: &str = Locale::Chinese.catalog();
