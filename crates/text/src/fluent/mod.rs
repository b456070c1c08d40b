//! Compiles Fluent catalogs to the tables that the page downloads. The page's binary does not
//! include this module.

pub(crate) mod catalogs;
pub(crate) mod compile;
pub(crate) mod deferred;
pub(crate) mod pattern;
