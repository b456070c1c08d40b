//! A run as a link, a file, a script and what a browser keeps: what comes back is what was saved,
//! it does the same again, and whatever strangers make of it is an error in a sentence.
//!
//! The runs here are the same every time; `cargo xtask fuzz --minutes N` tries others.

mod share {
    mod runs;

    mod doc;
    mod file;
    mod lines;
    mod link;
    mod script;
    mod start;
    mod store;
    mod strangers;

    use test_support::cases::cases;
}
