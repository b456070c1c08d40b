//! Tests the removal of speaker notes, and the detection of a lesson without front matter.

use lesson::{
    Lesson, LessonErrorKind, is_lesson, notes_as_explanations, read, without_speaker_notes,
};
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
    "> [!explanation] Because\nSECRET",
    "> [!EXPLANATION]\n> - Because.\nSECRET",
    ">\n> [!EXPLANATION]\n> One.\n>\n> Two.\n- SECRET",
    "> [!EXPLANATION]\n> Because.\n>\nSECRET",
    "> [!EXPLANATION]\n> Because.\n# SECRET",
];

/// Lines that start each kind of Markdown block. `W` stands for a word that is different in each line.
const STARTS: &[&str] = &[
    "W",
    "W",
    "*W*",
    "`W`",
    "3 W",
    "",
    "## W",
    "- W",
    "2. W",
    "1) W",
    "```",
    "```W",
    "~~~",
    "<!-- W -->",
    "<div>",
    "***",
    "===",
    "    W",
    "\tW",
    "[W]: x",
    "[W]",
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
        assert_eq!(notes_as_explanations(&stripped), None);
        let [before, after] = [text, stripped].map(|text| read("a", &text).expect("it is valid"));
        assert_eq!(for_readers(&after), for_readers(&before));
        for page in &before.pages {
            assert!(!format!("{:?}", page.visible_text(true)).contains("SECRET"));
            assert!(!format!("{:?}", page.visible_text(false)).contains("Because"));
        }
    }

    #[test]
    fn no_line_after_an_explanation_reaches_a_reader_unless_the_page_shows_it(
        lines in vec((select(&["> ", "> ", ">", "", "", "  ", "    > ", "> > "][..]), select(STARTS)), 1..6),
    ) {
        let line = |(nth, (quote, start)): (usize, &(&str, &str))| {
            format!("{quote}{}\n", start.replace('W', &format!("word{nth}")))
        };
        let lines: String = lines.iter().enumerate().map(line).collect();
        let text = format!("{FRONT}Page.\n???\n> [!EXPLANATION]\n> Why.\n{lines}");
        let Ok(lesson) = read("a", &text) else { return Ok(()) };
        let (notes, stripped) = (format!("{:?}", lesson.pages[0].speaker_notes()), without_speaker_notes(&text));
        for word in (0..6).map(|nth| format!("word{nth}")) {
            assert!(!(notes.contains(&word) && stripped.contains(&word)), "{word} in {text}");
        }
    }

    /// Release 0.2 read a quote among the notes by the rules of Markdown, which still apply to a page's body.
    #[test]
    fn an_earlier_link_shows_the_lines_that_continued_an_explanation_and_no_others(
        lines in vec((any::<bool>(), select(&["w", "w", "**w**", "`w`", "## w", "- w", "2. w", "1) w", "", "~~~"][..])), 1..6),
    ) {
        let line = |(nth, (is_quoted, text)): (usize, &(bool, &str))| {
            let text = text.replace('w', &format!("word{nth}"));
            if *is_quoted || text == "~~~" { format!("> {text}\n") } else { format!("{text}\n") }
        };
        let quote = "> [!EXPLANATION]\n>\n".to_owned() + &lines.iter().enumerate().map(line).collect::<String>();
        let link = format!("{FRONT}Page.\n???\n{quote}");
        let [expected, shown] = [format!("{FRONT}Page.\n\n{quote}"), notes_as_explanations(&link).unwrap_or(link)]
            .map(|text| format!("{:?}", read("a", &text).expect("it is valid").pages[0].explanation()));
        for word in (0..6).map(|nth| format!("word{nth}")) {
            assert_eq!(shown.contains(&word), expected.contains(&word), "{word} in {quote}");
        }
    }

    #[test]
    fn the_notes_of_a_lesson_without_explanations_can_become_explanations(
        pages in vec(vec(select(&["One\ntwo.", "- a\n- b", "> Quote", "```text\n---\n???\n```"][..]), 0..3), 1..4),
    ) {
        let page = |notes: &Vec<&str>| format!("> Page.\n???\n{}\n", notes.join("\n\n"));
        let text = FRONT.to_owned() + &pages.iter().map(page).collect::<Vec<_>>().join("---\n");
        let rewritten = notes_as_explanations(&text).expect("the lesson has notes");
        let [before, after] = [text, rewritten].map(|text| read("a", &text).expect("it is valid"));
        assert_eq!(before.pages.len(), after.pages.len());
        for (before, after) in before.pages.iter().zip(&after.pages) {
            assert_eq!((&after.body, after.explanation()), (&before.body, before.speaker_notes()));
            assert_eq!(after.speaker_notes(), []);
        }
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

#[test]
fn an_indented_explanation_among_the_notes_reaches_the_readers() {
    for indent in ["", " ", "  ", "   "] {
        let text = format!(
            "{FRONT}Page.\n???\n- SECRET\n{indent}> [!EXPLANATION]\n{indent}> Because.\nSECRET\n"
        );
        for text in [without_speaker_notes(&text), text] {
            let shown = format!("{:?}", for_readers(&read("a", &text).expect("it is valid")));
            assert!(shown.contains("Because") && !shown.contains("SECRET"), "{shown}");
        }
    }
}

#[test]
fn an_explanation_with_escaped_brackets_stays_in_a_link() {
    for marker in [r"\[!EXPLANATION]", r"\[!EXPLANATION\]"] {
        let text = format!("{FRONT}Page.\n???\n> {marker}\n> Because.\n");
        let shown = format!(
            "{:?}",
            for_readers(&read("a", &without_speaker_notes(&text)).expect("it is valid"))
        );
        assert!(shown.contains("Because"), "{shown}");
    }
}

#[test]
fn an_error_in_the_notes_has_its_own_line_number() {
    for before in ["One\nTwo", "> One\nTwo", "> [!EXPLANATION]\nTwo"] {
        let text = format!("{FRONT}Page.\n???\n{before}\n\n[x](#no-such-target)\n");
        assert_eq!(read("a", &text).expect_err("the target is unknown").line, 12, "{before}");
    }
}
