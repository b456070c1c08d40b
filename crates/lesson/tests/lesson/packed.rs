//! Checks that packed lessons round-trip and that corrupt input is rejected.

use std::fs;
use std::path::Path;

use lesson::{
    Catalog, Lesson, LessonErrorKind, MarkdownError, PackError, Target, pack, pack_text, read,
    read_with, unpack, unpack_text,
};
use text::Locale;

/// A lesson that uses every kind of element.
const ALL_KINDS: &str = "---
title: One of each
summary: A backslash \\n is no line break
minutes: 3
order: 7
chapter: Tests
paper: §5.2
words: vote, no-op
story: yes
question 2: Why?
---

# A *heading* with `code` and **[strong](#S1-S2-RequestVote)** words

A [page](https://example.org/a?b=c), a [lesson](terms), the [leader](#leader) \\
on a line of its own.

1. First
2. Second

   - inner

> Quoted

```
two
lines \\n
```

```raft
cluster 3
you timeout S1
until leader S1
```

???

Notes.

---

The second page. Which one?

- [ ] `one`
  No: [the leader](#leader).
- [x] *Two*, says
  §5.2.
- [x] Three
";

fn lesson() -> Lesson {
    read("each", ALL_KINDS).expect("the lesson is valid")
}

/// Returns the built-in lessons of a language.
fn built_in_lessons(lang: &str) -> Vec<Lesson> {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/lessons").join(lang);
    let entries = fs::read_dir(dir).expect("there are lessons");
    let paths = entries.map(|entry| entry.expect("the folder can be read").path());
    let is_lesson = |path: &std::path::PathBuf| path.extension().is_some_and(|it| it == "md");
    paths
        .filter(is_lesson)
        .map(|path| {
            let slug = path.file_stem().expect("the file has a name").to_string_lossy();
            let text = fs::read_to_string(&path).expect("the lesson is readable");
            read(&slug, &text).expect("the lesson is valid")
        })
        .collect()
}

#[test]
fn packing_round_trips() {
    let sample = lesson();
    assert_eq!(unpack(&pack([&sample])), Ok(vec![sample]));
    for lang in Locale::all().map(Locale::code) {
        let catalog = Catalog::new(built_in_lessons(lang));
        assert!(catalog.lessons().len() > 10, "{lang}");
        assert_eq!(Catalog::unpack(&catalog.pack()), Ok(catalog), "{lang}");
    }
}

#[test]
fn truncated_or_outdated_text_is_rejected() {
    let packed = pack([&lesson()]);
    for end in (0..packed.len()).filter(|&end| packed.is_char_boundary(end)) {
        let error = unpack(&packed[..end]).expect_err("a part is missing");
        assert!(matches!(error, PackError::Format | PackError::Length), "{end}: {error}");
    }
    assert_eq!(unpack(&format!("{packed}P\n")), Err(PackError::Length));
    assert_eq!(unpack(&packed.replacen("lessons 3", "lessons 2", 1)), Err(PackError::Format));
    assert_eq!(unpack("<!doctype html>\n"), Err(PackError::Format));
    assert_eq!(unpack(ALL_KINDS), Err(PackError::Format));
}

/// After corrupting any one byte, unpacking either fails or yields a lesson whose questions refer
/// to existing pages.
#[test]
fn a_corrupt_byte_never_yields_an_invalid_lesson() {
    let packed = pack([&lesson()]);
    let mut rejected = 0;
    for index in 0..packed.len() {
        for wrong in *b".9\n\\PqiX" {
            let mut bytes = packed.clone().into_bytes();
            bytes[index] = wrong;
            let Ok(text) = String::from_utf8(bytes) else {
                continue;
            };
            match unpack(&text) {
                Err(_) => rejected += 1,
                Ok(lessons) => {
                    for lesson in lessons {
                        assert!(!lesson.pages.is_empty());
                        assert!(lesson.questions.iter().all(|it| it.page < lesson.pages.len()));
                    }
                }
            }
        }
    }
    assert!(rejected > 1000, "{rejected}");
}

#[test]
fn deep_nesting_does_not_overflow_the_stack() {
    let lines = "q\n".repeat(100_000);
    let packed = format!("text 2 {}\n{lines}", lines.len());
    let no_reader = MarkdownError { before: 0, kind: LessonErrorKind::NoReader };
    assert_eq!(unpack_text(&packed), Err(no_reader.clone()));
    assert_eq!(unpack_text(""), Err(no_reader));
}

#[test]
fn parsing_through_the_packed_format_gives_the_same_result() {
    let via_packing = |text: &str| unpack_text(&pack_text(text));
    let replaced = |from: &str, to: &str| ALL_KINDS.replacen(from, to, 1);
    for text in [
        ALL_KINDS.to_owned(),
        replaced("https://example.org/a?b=c", "ftp://example.org"),
        replaced("#leader", "#nobody"),
        replaced("Notes.", "![picture](a.png)"),
        replaced("> Quoted", &format!("{}too deep", "> ".repeat(9))),
        replaced("The second page.", ""),
    ] {
        assert_eq!(read_with("each", &text, &via_packing), read("each", &text), "{text}");
    }
    let unavailable = |_: &str| Err(MarkdownError { before: 0, kind: LessonErrorKind::NoReader });
    let error = read_with("each", ALL_KINDS, &unavailable).expect_err("the parser is unavailable");
    assert_eq!(error.to_string(), format!("12: {}", LessonErrorKind::NoReader));
}

#[test]
fn target_names_round_trip() {
    let names = [
        "S3",
        "S3-term",
        "S3-log",
        "S3-log-12",
        "S9-restart",
        "leader",
        "S1-S2",
        "S1-S2-AppendEntries",
        "button-crash-leader",
        "election-safety",
        "tape",
    ];
    for name in names {
        let target = Target::from_name(name).expect(name);
        assert_eq!(target.to_string(), name);
    }
}
