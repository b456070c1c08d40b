//! The Fluent sources as constants. [`Language::catalog`] covers every language.

use crate::language::Language;

/// The English catalog, in Fluent.
pub const ENGLISH: &str = Language::English.catalog();

/// The Russian catalog, in Fluent.
pub const RUSSIAN: &str = Language::Russian.catalog();

/// The Chinese catalog, in Fluent.
pub const CHINESE: &str = Language::Chinese.catalog();
