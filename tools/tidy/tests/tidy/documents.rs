//! Checks that every repository path and relative link in the documentation exists.

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// The documents outside `docs/`, relative to the repository root.
const OTHER_DOCUMENTS: [&str; 3] = ["README.md", "ARCHITECTURE.md", "tests/CLAIMS.md"];

/// The prefixes that mark inline code as a repository path.
const DIRS: [&str; 8] =
    ["crates/", "src/", "cli/", "xtask/", "tests/", "static/", "docs/", "examples/"];

fn root() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn markdown_files_under(dir: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(dir).expect("the folder is readable") {
        let path = entry.expect("the entry is readable").path();
        if path.is_dir() {
            files.extend(markdown_files_under(&path));
        } else if path.extension().is_some_and(|extension| extension == "md") {
            files.push(path);
        }
    }
    files
}

/// Runs `find_missing` on every document and fails with a list of its findings.
fn check_documents(find_missing: impl Fn(&Path) -> Vec<String>) {
    let mut documents = markdown_files_under(&root().join("docs"));
    assert!(!documents.is_empty(), "docs/ has no pages");
    documents.sort();
    documents.extend(OTHER_DOCUMENTS.map(|name| root().join(name)));
    let mut report = String::new();
    for document in &documents {
        let name = document.strip_prefix(root()).unwrap_or(document).display();
        for target in find_missing(document) {
            report += &format!("{name}: {target} does not exist\n");
        }
    }
    assert!(report.is_empty(), "\n{report}");
}

fn parse(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

/// Returns the repository paths in inline code, without any `::item` suffix. Skips patterns and
/// placeholders.
fn paths(markdown: &str) -> Vec<String> {
    let spans = parse(markdown).filter_map(|event| match event {
        Event::Code(code) => Some(code.split("::").next()?.to_owned()),
        _ => None,
    });
    spans
        .filter(|span| DIRS.iter().any(|dir| span.starts_with(dir)))
        .filter(|path| !path.contains([' ', '*', '<', '{']))
        .collect()
}

/// Returns the targets of all links and images that have no URL scheme.
fn relative_links(markdown: &str) -> Vec<String> {
    let targets = parse(markdown).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => Some(dest_url),
        _ => None,
    });
    targets.filter(|target| !target.contains(':')).map(|target| target.to_string()).collect()
}

/// Returns the anchor that GitHub generates for each heading.
fn anchors(markdown: &str) -> Vec<String> {
    let mut slugs: Vec<String> = Vec::new();
    let mut anchors = Vec::new();
    let mut heading = String::new();
    for event in parse(markdown) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading.clear(),
            Event::Text(text) | Event::Code(text) => heading += &text,
            Event::End(TagEnd::Heading(_)) => {
                let mut slug = heading.to_lowercase().replace(' ', "-");
                slug.retain(|c| c.is_alphanumeric() || c == '-' || c == '_');
                let repeats = slugs.iter().filter(|other| **other == slug).count();
                anchors.push(if repeats == 0 { slug.clone() } else { format!("{slug}-{repeats}") });
                slugs.push(slug);
            }
            _ => {}
        }
    }
    anchors
}

/// Returns whether a link in `document` points to an existing file. If the link has an anchor and
/// the file is Markdown, the heading must exist too.
fn resolves(document: &Path, link: &str) -> bool {
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let target = if file.is_empty() { document.to_owned() } else { document.with_file_name(file) };
    let names_heading = !anchor.is_empty() && target.extension().is_some_and(|it| it == "md");
    target.exists() && (!names_heading || anchors(&read(&target)).iter().any(|it| it == anchor))
}

#[test]
fn every_path_in_the_documentation_exists() {
    check_documents(|document| {
        paths(&read(document)).into_iter().filter(|path| !root().join(path).exists()).collect()
    });
}

#[test]
fn every_relative_link_in_the_documentation_resolves() {
    check_documents(|document| {
        let links = relative_links(&read(document));
        links.into_iter().filter(|link| !resolves(document, link)).collect()
    });
}

#[test]
fn paths_are_found_in_inline_code_only() {
    let found = paths("See `crates/x/a.rs::f`, `cargo run`, `static/`, and tests/none.rs.");
    assert_eq!(found, ["crates/x/a.rs", "static/"]);
}

#[test]
fn relative_links_are_found_in_every_syntax_except_code() {
    let markdown = "[a](a.md#x) ![b](b.png) [c][ref] [d](https://example.org) `[e](e.md)`\n\n\
                    [ref]: ../c.md\n";
    assert_eq!(relative_links(markdown), ["a.md#x", "b.png", "../c.md"]);
}

#[test]
fn anchors_follow_githubs_rules() {
    let markdown = "# The `check` command\ntext\n## What's new?\n## What's new?\n";
    assert_eq!(anchors(markdown), ["the-check-command", "whats-new", "whats-new-1"]);
}

#[test]
fn a_link_needs_both_its_file_and_its_heading() {
    let claims = root().join("tests/CLAIMS.md");
    let heading = format!("#{}", anchors(&read(&claims))[0]);
    assert!(resolves(&claims, "../README.md") && resolves(&claims, &heading));
    assert!(!resolves(&claims, "README.md") && !resolves(&claims, "#no-such-heading"));
}
