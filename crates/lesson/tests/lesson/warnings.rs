//! The warnings about likely mistakes in a lesson that still loads.

use std::fs;
use std::path::Path;

use expect_test::expect;
use lesson::{Catalog, read, warnings};
use test_support::lessons::lesson_file;
use text::Locale;

use super::support::catalog;

/// Returns each warning, followed by the line that it points to.
fn report(text: &str, catalog: &Catalog) -> String {
    let lesson = read("t", text).expect("a warning does not keep the lesson from loading");
    let has_lesson = |slug: &str| catalog.get(catalog.current_slug(slug)).is_some();
    let found = warnings(text, &lesson, &has_lesson, catalog.glossary());
    let lines: Vec<_> = text.lines().collect();
    found.iter().map(|it| format!("{}\n  {}\n", it.sentence, lines[it.line - 1])).collect()
}

fn report_pages(pages: &[&str]) -> String {
    report(&lesson_file(pages), &catalog("en"))
}

#[test]
fn commands_outside_a_raft_block_are_reported() {
    let page = "Text.\n\n```\ncluster 3\ncrsh S1\n```\n\n```Raft\nfly\n```\n\n~~~sh\nhold\n~~~\n";
    expect![[r#"
        these commands are shown as text and do not run; tag the block `raft` to run them, or `text` to show them
          ```
        these commands are shown as text and do not run; tag the block `raft` to run them, or `text` to show them
          ```Raft
        these commands are shown as text and do not run; tag the block `raft` to run them, or `text` to show them
          ~~~sh
    "#]].assert_eq(&report_pages(&[page]));
}

#[test]
fn links_that_lead_nowhere_are_reported() {
    let first = "A [quorum](glossary.md#quorom)\nand [terms](termz.md).\n\n[S7](#S7), [again][s].\n\n\
        [s]: #S1-S3\n\n```raft\ncluster 2\n```\n\n???\n\nSee [terms](termz).\n";
    let second = "[S3](#S3) joins.\n\n```raft\ntimeout S1\nuntil leader\nyou add S3\n```\n\n\
        > [!EXPLANATION]\n> [S4](#S4-log) does not.\n";
    expect![[r#"
        the link `glossary.md#quorom` points to a glossary entry that does not exist
          A [quorum](glossary.md#quorom)
        the course has no lesson named `termz`
          and [terms](termz.md).
        the link `#S7` points to a server that is not in the cluster on this page
          [S7](#S7), [again][s].
        the link `#S1-S3` points to a server that is not in the cluster on this page
          [s]: #S1-S3
        the course has no lesson named `termz`
          See [terms](termz).
        the link `#S4-log` points to a server that is not in the cluster on this page
          > [S4](#S4-log) does not.
    "#]]
    .assert_eq(&report_pages(&[first, second]));
}

#[test]
fn unsupported_markdown_is_reported() {
    let page = "| a | b |\n| --- | :-: |\n\n<b>bold</b>\n\n~~gone~~\n\nA note[^1].\n\n***\n\n\
        > [!EXPLANATON]\n> Why.\n";
    expect![[r#"
        tables are shown as plain text; use a list or a code block
          | --- | :-: |
        HTML tags and comments are shown as plain text
          <b>bold</b>
        strikethrough, footnotes and formulas are not supported
          ~~gone~~
        strikethrough, footnotes and formulas are not supported
          A note[^1].
        this line does not start a new page; pages are separated by exactly `---`
          ***
        this marker is shown as plain text; an explanation starts with `[!EXPLANATION]`
          > [!EXPLANATON]
    "#]]
    .assert_eq(&report_pages(&[page]));
}

#[test]
fn a_note_on_the_line_of_its_separator_is_reported() {
    expect![[r#"
        readers see this line; speaker notes start after a line that is exactly `???`
          ??? Ask first.
    "#]]
    .assert_eq(&report_pages(&["Text.\n\n??? Ask first.\n", "Why???\n\n???\n\nA note.\n"]));
}

#[test]
fn valid_text_has_no_warnings() {
    let page = "`<b>`, `[a](termz.md)`, \\<b>, <https://raft.github.io>, 1 < 2 > 0, S1 | S2, \
        [old](start-up.md), [run](experiment.md#trials=100), [S5](#S5).\n\n\
        ```text\ncrash S1\n```\n\n```\n---\n| - |\n<b>\n```\n\n> [!explanation]\n> Why.\n";
    assert_eq!(report_pages(&[page, "Next."]), "");
}

#[test]
fn servers_are_not_checked_after_a_command_has_failed() {
    let failing = "Text.\n\n```raft\ncluster 2\nexpect leader\ncluster 7\n```\n";
    assert_eq!(report_pages(&[failing, "[S7](#S7)"]), "");
}

#[test]
fn the_built_in_lessons_have_no_warnings() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/lessons");
    for lang in Locale::all().map(Locale::code) {
        let catalog = catalog(lang);
        for lesson in catalog.lessons() {
            let path = root.join(format!("{lang}/{}.md", lesson.slug));
            let text = fs::read_to_string(&path).expect("the lesson is readable");
            assert_eq!(report(&text, &catalog), "", "{}", path.display());
        }
    }
}

#[test]
fn quotes_around_a_front_matter_value_are_removed() {
    let title = |value: &str| {
        let text = lesson_file(&["Text."]).replace("title: T", &format!("title: {value}"));
        read("t", &text).expect("the lesson is valid").title
    };
    assert_eq!([title("\"Raft: terms\""), title("'Raft: terms'")], ["Raft: terms"; 2]);
    for kept in ["\"Yes\" or \"no\"", "\"", "\"\""] {
        assert_eq!(title(kept), kept);
    }
}
