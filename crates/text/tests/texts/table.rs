//! Tables of texts: what was made of them, and what strangers make of them.

use std::sync::LazyLock;

use std::fs;
use std::path::Path;

use proptest::prelude::*;
use text::{Arg, ENGLISH, Key, TableError, TextError, Texts, comes_later, key, tables};

use text::RUSSIAN;

fn english() -> String {
    static TABLES: LazyLock<[String; 2]> =
        LazyLock::new(|| tables("en", ENGLISH).expect("the English texts are in order"));
    TABLES[0].clone()
}

fn error(table: impl Into<String>) -> TableError {
    Texts::from_table(table.into()).expect_err("the table is bad")
}

/// Fills in every text in several ways, whatever the table has in it.
fn fill_in(texts: &Texts) {
    for given in [Arg::Number(0), Arg::Number(21), Arg::from("yes")] {
        let args: Vec<(&str, Arg)> =
            ["server", "most", "count", "leads"].map(|name| (name, given.clone())).into();
        for key in Key::all() {
            let _ = texts.with(key, &args);
        }
    }
}

#[test]
fn a_table_knows_its_language_and_two_have_every_text() {
    let [first, later] = tables("ru", RUSSIAN).expect("the Russian texts are in order");
    let texts = Texts::from_table(first).expect("it is a table");
    assert_eq!(texts.lang(), "ru");
    assert_eq!(texts.get(key!("button-step")), "Шаг");
    let missing = || Key::all().filter(|key| texts.get(*key).is_empty());
    assert!(missing().all(|key| comes_later(key.name())) && missing().count() > 300);
    let [_, english] = tables("en", ENGLISH).expect("the English texts are in order");
    texts.complete(english).expect_err("it is of another language");
    texts.complete(later).expect("it is the other table");
    assert_eq!(missing().count(), 0);
}

/// The first picture is drawn before the rest of the program is loaded: all but the parts that
/// `src/deferred/part.rs` names.
#[test]
fn the_first_picture_speaks_no_text_that_comes_later() {
    let parts = ["why", "evidence", "script_bar", "keys", "keep", "files"];
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../src");
    let folders = ["shell", "table", "ui", "deferred"].map(|folder| source.join(folder));
    let files = folders.iter().flat_map(|folder| fs::read_dir(folder).expect("it is there"));
    let mut spoken = 0;
    for file in files.map(|file| file.expect("it can be read").path()) {
        if parts.iter().any(|part| file.file_stem().is_some_and(|it| it == *part)) {
            continue;
        }
        let code = fs::read_to_string(&file).expect("it is text");
        for key in code.split("key!(\"").skip(1).filter_map(|rest| rest.split('"').next()) {
            assert!(!comes_later(key), "{} speaks {key}", file.display());
            spoken += 1;
        }
    }
    assert!(spoken > 100);
}

#[test]
fn a_table_of_another_version_is_refused() {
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
    assert!(TableError::Stale.to_string().contains("another version of the page"));
}

#[test]
fn what_is_no_table_is_refused() {
    for text in
        ["", "\n\n", "texts", "texts 1", "<!doctype html>\n<html>\n</html>", "a\n\u{0}\n\u{1}"]
    {
        assert_eq!(error(text), TableError::Format, "{text:?}");
    }
}

#[test]
fn a_table_that_broke_off_or_goes_on_is_refused() {
    let table = english();
    let places: Vec<usize> = table.char_indices().map(|(place, _)| place).collect();
    for &place in places.iter().step_by(997).chain(places.last()) {
        error(&table[..place]);
    }
    for more in ["\u{0}", "x", "x\u{0}"] {
        assert_eq!(error(table.clone() + more), TableError::Broken(Key::all().count()));
    }
}

#[test]
fn numbers_that_lead_nowhere_are_refused() {
    let (first, rest) =
        english().split_once('\n').map(|(a, b)| (a.to_owned(), b.to_owned())).expect("lines");
    let (_, patterns) = rest.split_once('\n').expect("more lines");
    let (_, others) = patterns.split_once('\u{0}').expect("more texts");
    let with = |pattern: &str| Texts::from_table(format!("{first}\na b\n{pattern}\u{0}")).err();
    // One text, and none of the others.
    let is_read = Some(TableError::Broken(1));
    let is_refused = Some(TableError::Broken(0));
    assert!(!others.is_empty());
    assert_eq!(with("\u{1} and \u{1}!"), is_read);
    assert_eq!(with("\u{1}\""), is_refused);
    assert_eq!(with("\u{1}\u{3}"), is_refused);
    assert_eq!(with("\u{2}  one\u{0}x\u{0}\u{0}"), is_read);
    assert_eq!(with("\u{2}\" one\u{0}x\u{0}\u{0}"), is_refused);
    assert_eq!(with("\u{2} !one\u{0}x\u{0}\u{0}"), is_refused);
    assert_eq!(with("\u{2}  one\u{1}x\u{0}\u{0}"), is_refused);
    assert_eq!(with("\u{2}  \u{0}"), is_refused);
    let nested = |depth: usize| {
        let (open, close) = ("\u{2}  a\u{0}".repeat(depth), "\u{0}\u{0}".repeat(depth));
        with(&format!("{open}x{close}"))
    };
    assert_eq!((nested(8), nested(9), nested(100_000)), (is_read, is_refused.clone(), is_refused));
}

#[test]
fn what_a_table_can_not_hold_is_said_of_the_file() {
    let deep = |depth: usize| {
        let open = "{ $server ->\n *[a] ".repeat(depth);
        format!("refusal-is-crashed = {open}x{}\n", "\n }".repeat(depth))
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
    fn any_text_is_a_table_or_none(text in "\\PC*|[\u{0}-\u{3}a-c \n]*") {
        error(text);
    }

    #[test]
    fn any_patterns_are_read_or_refused(patterns in "[\u{0}-\u{2} -\"a-b]{0,400}") {
        let english = english();
        let first = english.lines().next().unwrap_or_default();
        let with = |ends: usize| {
            let ends = "\u{0}".repeat(ends);
            Texts::from_table(format!("{first}\na b\n{patterns}{ends}"))
        };
        let Err(TableError::Broken(whole)) = with(0) else { panic!("some texts are missing") };
        // As many ends as all texts need, and what is open.
        let lacking = Key::all().count() - whole;
        (lacking..lacking + 40).flat_map(with).for_each(|texts| fill_in(&texts));
    }

    #[test]
    fn any_bytes_in_a_table_are_read_or_refused(
        slips in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..20),
    ) {
        let mut bytes = english().into_bytes();
        for (place, byte) in slips {
            let place = place.index(bytes.len());
            bytes[place] = byte;
        }
        // As a browser reads it.
        if let Ok(texts) = Texts::from_table(String::from_utf8_lossy(&bytes).into_owned()) {
            fill_in(&texts);
        }
    }
}
