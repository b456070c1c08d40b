//! The Fluent source of each catalog, as a constant. To look up the source for any supported
//! language, use [`Language::catalog`].

use crate::language::Language;

/// The English catalog, in Fluent.
pub const ENGLISH: &str = Language::English.catalog();

/// The Russian catalog, in Fluent.
pub const RUSSIAN: &str = Language::Russian.catalog();

/// The Chinese catalog, in Fluent.
pub const CHINESE: &str = Language::Chinese.catalog();
