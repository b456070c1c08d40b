//! The sources of questions: a curated list and a random generator.

pub(crate) mod curated;
pub(crate) mod random;
