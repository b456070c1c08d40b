//! The sources of questions: a curated list, a random generator, and a balanced selection of
//! generated questions.

pub(crate) mod balanced;
pub(crate) mod curated;
pub(crate) mod random;
