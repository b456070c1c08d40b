//! Tests the removal of speaker notes, and the detection of a lesson without front matter.

use lesson::{Lesson, LessonErrorKind, is_lesson, read, without_speaker_notes};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use test_support::cases::cases;

const FRONT: &str = "---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---\n";

const BODIES: &[&str] =
    &["Text.", "```text\n???\n---\n```", "```raft\ncluster 3\n```", "> [!EXPLANATION]\n> Because."];

/// Parts of the notes. Whatever is only for the presenter says SECRET.
const NOTES: &[&str] = &[
    "SECRET",
    "> SECRET\n> [!EXPLANATION]",
    "```text\n---\n> [!EXPLANATION] SECRET\n```",
    "> [!explanation] Because\nof this.",
    ">\n> [!EXPLANATION]\n> One.\n>\n> Two.\n- SECRET",
    "> [!EXPLANATION]\n> Because.\n>\nSECRET",
    "> [!EXPLANATION]\n> Because.\n# SECRET",
];

/// Returns what a reader can see or run on each page.
fn for_readers(lesson: &Lesson) -> Vec<String> {
    let page = |page: &lesson::Page| {
        let commands: Vec<_> = page.lines.iter().map(|line| &line.command).collect();
        format!("{:?} {:?} {commands:?}", page.body, page.explanation())
    };
    lesson.pages.iter().map(page).collect()
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn only_the_speaker_notes_are_removed(
        pages in vec((vec(select(BODIES), 0..3), vec(select(NOTES), 0..4)), 1..4),
        line_end in select(&["\n", "\r\n"][..]),
    ) {
        let page = |(body, notes): &(Vec<&str>, Vec<&str>)| {
            let separator = if notes.is_empty() { "" } else { "???\n" };
            format!("Page.\n\n{}\n{separator}{}\n", body.join("\n\n"), notes.join("\n\n"))
        };
        let text = FRONT.to_owned() + &pages.iter().map(page).collect::<Vec<_>>().join("---\n");
        let text = text.replace('\n', line_end);
        let stripped = without_speaker_notes(&text);
        assert!(!stripped.contains("SECRET"), "{stripped}");
        let [before, after] = [text, stripped].map(|text| read("a", &text).expect("it is valid"));
        assert_eq!(for_readers(&after), for_readers(&before));
    }
}

#[test]
fn a_lesson_without_front_matter_gets_the_lines_to_add() {
    let body = "# Votes\n\nText.\n\n```raft\ncluster 3\n```\n";
    for text in [body, "title: T\n\nText.", &format!("\n{FRONT}Text.")] {
        assert!(is_lesson(text), "{text}");
        assert_eq!(
            read("a", text).map_err(|error| error.kind),
            Err(LessonErrorKind::NoFrontMatter)
        );
    }
    assert!(!is_lesson("# ```raft\n# title: T\ncluster 3"));
    let message = LessonErrorKind::NoFrontMatter.to_string();
    let lines: Vec<&str> = message.lines().collect();
    let repaired = lines[1..lines.len() - 1].join("\n") + "\n" + body;
    assert!(read("a", &repaired).is_ok(), "{message}");
}
