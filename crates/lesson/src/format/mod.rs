//! The two file formats: Markdown as authors write it, and the packed form that the page downloads.

pub(crate) mod packed;
pub(crate) mod parse;
