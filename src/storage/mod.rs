//! Loads and saves runs: autosave in the browser, links in the URL, and files.

pub mod autosave;
pub mod files;
pub mod links;
