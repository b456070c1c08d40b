//! Every text the page shows, from one file per language.
//!
//! The files are written in Fluent: a translator can order the words of a sentence freely and
//! choose among plural forms, by the rules of the language. English answers for every text that
//! another language lacks.
//!
//! The page has no reader of Fluent, and no text in it. Each file becomes two tables (`table.rs`) when
//! the page is built: one comes beside the program, the other after the first picture, which does
//! without its texts. All languages are alike. What runs without a
//! browser reads Fluent itself, with the feature `ftl`.

mod arg;
mod case;
#[cfg(feature = "ftl")]
mod catalog;
#[cfg(feature = "ftl")]
mod ftl;
mod keys;
mod language;
#[cfg(feature = "ftl")]
mod later;
#[cfg(feature = "ftl")]
mod pattern;
mod plural;
mod table;
mod texts;
mod width;

pub use self::arg::Arg;
pub use self::case::{in_small_letters, small};
#[cfg(feature = "ftl")]
pub use self::catalog::{CHINESE, ENGLISH, RUSSIAN};
#[cfg(feature = "ftl")]
pub use self::ftl::{TextError, tables};
pub use self::keys::Key;
pub use self::language::Language;
#[cfg(feature = "ftl")]
pub use self::later::comes_later;
pub use self::table::TableError;
pub use self::texts::Texts;
pub use self::width::{letters, shortened};
