//! The page's text catalog and its localization.
//!
//! Each language has a directory of Fluent files in `static/texts`. Fluent lets a translator
//! reorder a sentence and choose plural forms according to the language's rules. A text that has no
//! translation falls back to English.
//!
//! The page's binary contains neither the texts nor a Fluent parser. At build time each catalog,
//! including the English one, is compiled to two tables (see `table.rs`). One is downloaded
//! alongside the binary and the other after the first paint. Native programs enable the `ftl`
//! feature and parse the Fluent files directly.
//!
//! [`Locale`] lists the supported languages and explains how to add one.

mod arg;
mod case;
#[cfg(feature = "ftl")]
mod fluent;
mod keys;
mod locale;
mod plural;
mod table;
mod texts;
mod width;

pub use self::arg::Arg;
pub use self::case::{to_lowercase, to_lowercase_char};
#[cfg(feature = "ftl")]
pub use self::fluent::catalogs::provide_english;
#[cfg(feature = "ftl")]
pub use self::fluent::compile::{TextError, check_syntax, tables};
#[cfg(feature = "ftl")]
pub use self::fluent::deferred::is_deferred;
pub use self::keys::Key;
pub use self::locale::Locale;
pub use self::table::TableError;
pub use self::texts::Texts;
pub use self::width::{display_width, to_half_width, truncate};
