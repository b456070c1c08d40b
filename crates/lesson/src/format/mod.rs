//! The file formats. Authors write lessons, the glossary and the redirects as text files, and the
//! web app downloads them in a packed format.

pub(crate) mod glossary;
pub(crate) mod notes;
pub(crate) mod packed;
pub(crate) mod parse;
pub(crate) mod redirects;
pub(crate) mod warnings;
