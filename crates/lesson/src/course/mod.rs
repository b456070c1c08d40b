//! Collections of lessons: the catalog, workshop plans, reading progress and search.

pub(crate) mod catalog;
pub(crate) mod plan;
pub(crate) mod progress;
pub(crate) mod search;
