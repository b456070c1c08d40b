//! Compiled tables, including corrupt and untrusted ones.

use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use expect_test::expect;
use proptest::prelude::*;
use text::{Arg, Key, Locale, TableError, TextError, Texts, is_deferred, key, tables};

fn english() -> String {
    static TABLES: LazyLock<[String; 2]> = LazyLock::new(|| {
        tables("en", Locale::English.catalog()).expect("the English catalog is valid")
    });
    TABLES[0].clone()
}

fn error(table: impl Into<String>) -> TableError {
    Texts::from_table(table.into()).expect_err("the table is invalid")
}

/// Formats every text with several sets of arguments, to check that nothing panics.
fn format_all(texts: &Texts) {
    for value in [Arg::Number(0), Arg::Number(21), Arg::from("yes")] {
        let args: Vec<(&str, Arg)> =
            ["server", "most", "count", "leads"].map(|name| (name, value.clone())).into();
        for key in Key::all() {
            let _ = texts.with(key, &args);
        }
    }
}

#[test]
fn the_two_tables_together_have_every_text() {
    let [first, deferred] =
        tables("ru", Locale::Russian.catalog()).expect("the Russian catalog is valid");
    let texts = Texts::from_table(first).expect("the first table is valid");
    assert_eq!(texts.lang(), "ru");
    expect!["Шаг"].assert_eq(&texts.get(key!("button-step")));
    let missing = || Key::all().filter(|key| texts.get(*key).is_empty());
    assert!(missing().all(|key| is_deferred(key.name())) && missing().count() > 300);
    let [_, english] =
        tables("en", Locale::English.catalog()).expect("the English catalog is valid");
    texts.complete(english).expect_err("the languages differ");
    texts.complete(deferred).expect("the deferred table is valid");
    assert_eq!(missing().count(), 0);
}

/// The first paint happens before the deferred code and texts are loaded. The files in `parts` are
/// exempt because they are deferred code, which `src/app/deferred/part.rs` lists.
#[test]
fn the_first_paint_uses_no_deferred_text() {
    let parts = [
        "caption",
        "caption_details",
        "clipboard",
        "evidence",
        "history",
        "image",
        "link_address",
        "number",
        "presenter",
        "projector",
        "script_bar",
        "task",
    ];
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let page =
        "app app/deferred in_flight inspector logs narration stage status timeline ui".split(' ');
    let explain = "context errors inspection labels narration protocol".split(' ');
    let dirs = (page.map(|dir| root.join("src").join(dir)))
        .chain(explain.map(|dir| root.join("crates/explain/src").join(dir)));
    let files = dirs.flat_map(|dir| fs::read_dir(dir).expect("the folder exists"));
    let mut checked = 0;
    for file in files.map(|file| file.expect("the entry is readable").path()) {
        if file.is_dir() || parts.iter().any(|part| file.file_stem() == Some(part.as_ref())) {
            continue;
        }
        let code = fs::read_to_string(&file).expect("the file is UTF-8");
        for key in code.split("key!(\"").skip(1).filter_map(|rest| rest.split('"').next()) {
            assert!(!is_deferred(key), "{} uses the deferred text {key}", file.display());
            checked += 1;
        }
    }
    assert!(checked > 100);
}

#[test]
fn a_table_from_another_version_is_rejected() {
    let english = english();
    let (first, rest) = english.split_once('\n').expect("a table has lines");
    let words: Vec<&str> = first.split(' ').collect();
    let [format, version, fingerprint, lang] = words[..] else {
        panic!("{first}");
    };
    assert!(Texts::from_table(format!("{format} {version} {fingerprint} {lang}\n{rest}")).is_ok());
    let with = |first: String| error(format!("{first}\n{rest}"));
    let other = fingerprint.replace(|c: char| c.is_ascii_digit(), "x");
    assert_eq!(with(format!("{format} {version} {other} {lang}")), TableError::Stale);
    assert_eq!(with(format!("{format} 2 {fingerprint} {lang}")), TableError::Format);
    let unknown = TableError::UnknownLanguage("xx".into());
    assert_eq!(with(format!("{format} {version} {fingerprint} xx")), unknown);
    expect!["the text table was built for another version of the page"]
        .assert_eq(&TableError::Stale.to_string());
}

#[test]
fn input_that_is_not_a_table_is_rejected() {
    for text in
        ["", "\n\n", "texts", "texts 1", "<!doctype html>\n<html>\n</html>", "a\n\u{0}\n\u{1}"]
    {
        assert_eq!(error(text), TableError::Format, "{text:?}");
    }
}

#[test]
fn truncated_tables_and_trailing_data_are_rejected() {
    let table = english();
    let offsets: Vec<usize> = table.char_indices().map(|(offset, _)| offset).collect();
    for &offset in offsets.iter().step_by(997).chain(offsets.last()) {
        error(&table[..offset]);
    }
    for trailing in ["\u{0}", "x", "x\u{0}"] {
        assert_eq!(error(table.clone() + trailing), TableError::Malformed(Key::all().count()));
    }
}

#[test]
fn out_of_range_indexes_are_rejected() {
    let (first, rest) =
        english().split_once('\n').map(|(a, b)| (a.to_owned(), b.to_owned())).expect("lines");
    let (_, patterns) = rest.split_once('\n').expect("more lines");
    let (_, others) = patterns.split_once('\u{0}').expect("more texts");
    let with = |pattern: &str| Texts::from_table(format!("{first}\na b\n{pattern}\u{0}")).err();
    // The table has only one text, so a valid pattern fails at index 1 and an invalid one at 0.
    let valid = Some(TableError::Malformed(1));
    let invalid = Some(TableError::Malformed(0));
    assert!(!others.is_empty());
    assert_eq!(with("\u{1} and \u{1}!"), valid);
    assert_eq!(with("\u{1}\""), invalid);
    assert_eq!(with("\u{1}\u{3}"), invalid);
    assert_eq!(with("\u{2}  one\u{0}x\u{0}\u{0}"), valid);
    assert_eq!(with("\u{2}\" one\u{0}x\u{0}\u{0}"), invalid);
    assert_eq!(with("\u{2} !one\u{0}x\u{0}\u{0}"), invalid);
    assert_eq!(with("\u{2}  one\u{1}x\u{0}\u{0}"), invalid);
    assert_eq!(with("\u{2}  \u{0}"), invalid);
    let nested = |depth: usize| {
        let (open, close) = ("\u{2}  a\u{0}".repeat(depth), "\u{0}\u{0}".repeat(depth));
        with(&format!("{open}x{close}"))
    };
    assert_eq!((nested(8), nested(9), nested(100_000)), (valid, invalid.clone(), invalid));
}

#[test]
fn a_catalog_that_a_table_cannot_encode_is_rejected() {
    let deep = |depth: usize| {
        let open = "{ $server ->\n *[a] ".repeat(depth);
        format!("rejection-is-crashed = {open}x{}\n", "\n }".repeat(depth))
    };
    assert!(tables("en", &deep(8)).is_ok());
    for source in [deep(9), "button-play = { \"\\u0001\" }\n".to_owned()] {
        match tables("en", &source) {
            Err(TextError::Unsupported { .. }) => {}
            other => panic!("{source}: {other:?}"),
        }
    }
}

proptest! {
    #[test]
    fn arbitrary_text_is_rejected(text in "\\PC*|[\u{0}-\u{3}a-c \n]*") {
        error(text);
    }

    #[test]
    fn arbitrary_patterns_never_panic(patterns in "[\u{0}-\u{2} -\"a-b]{0,400}") {
        let english = english();
        let first = english.lines().next().unwrap_or_default();
        let with = |terminators: usize| {
            let terminators = "\u{0}".repeat(terminators);
            Texts::from_table(format!("{first}\na b\n{patterns}{terminators}"))
        };
        let Err(TableError::Malformed(parsed)) = with(0) else { panic!("some texts are missing") };
        // Add a terminator for every missing text, plus some for selectors that are still open.
        let missing = Key::all().count() - parsed;
        (missing..missing + 40).flat_map(with).for_each(|texts| format_all(&texts));
    }

    #[test]
    fn corrupt_bytes_never_panic(
        corruptions in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..20),
    ) {
        let mut bytes = english().into_bytes();
        for (offset, byte) in corruptions {
            let offset = offset.index(bytes.len());
            bytes[offset] = byte;
        }
        // Decode the bytes as a browser would.
        if let Ok(texts) = Texts::from_table(String::from_utf8_lossy(&bytes).into_owned()) {
            format_all(&texts);
        }
    }
}
