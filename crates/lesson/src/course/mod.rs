//! Collections of lessons: the catalog, the built-in tracks, teachers' own lesson plans, reading
//! progress and search.

pub(crate) mod catalog;
mod excerpt;
pub(crate) mod plan;
pub(crate) mod progress;
mod query;
pub(crate) mod search;
pub(crate) mod track;
mod words;
