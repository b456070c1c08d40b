//! Tests of links, files, scripts and browser storage: runs round-trip and replay identically, data
//! from earlier releases opens, and malformed input is rejected cleanly.
//!
//! The random runs are the same every time. `cargo xtask fuzz --minutes N` tries other seeds.

mod share {
    mod runs;

    mod attachments;
    mod compatibility;
    mod doc;
    mod file;
    mod lines;
    mod link;
    mod pinned;
    mod replay;
    mod script;
    mod server_latency;
    mod start;
    mod store;
    mod untrusted;

    use ::script::Sentence;
    use test_support::cases::cases;

    /// Returns the catalog key of a sentence.
    fn key_of(sentence: &Sentence) -> text::Key {
        match sentence {
            Sentence::Text(key, _) => *key,
            other => panic!("{other:?} is not a catalog message"),
        }
    }
}
