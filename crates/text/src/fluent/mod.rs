//! Compiles Fluent catalogs to tables. The page itself does not include this module.

pub(crate) mod compile;
pub(crate) mod deferred;
pub(crate) mod pattern;
pub(crate) mod sources;
