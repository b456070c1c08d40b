//! Loads the built-in course, and reads its text.

use std::fs;
use std::path::Path;

use lesson::{Catalog, Glossary, Inline, Redirects, read};

/// Returns the lessons, the glossary and the redirects of a language.
pub(crate) fn catalog(lang: &str) -> Catalog {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static");
    let text = |path: &Path| fs::read_to_string(path).expect("the file is readable");
    let lesson = |path: &Path| {
        let slug = path.file_stem().expect("a file has a name").to_string_lossy();
        read(&slug, &text(path)).expect("the lesson is valid")
    };
    let files = fs::read_dir(root.join("lessons").join(lang)).expect("the lessons can be listed");
    let glossary = Glossary::read(&text(&root.join(format!("glossary/{lang}.md"))));
    let redirects = Redirects::read(&text(&root.join("lessons/redirects.txt")));
    Catalog::new(files.map(|file| lesson(&file.expect("the folder can be read").path())))
        .with_glossary(glossary.expect("the glossary is valid"))
        .with_redirects(redirects.expect("the redirects are valid"))
}

/// Returns a line without its formatting.
pub(crate) fn inline_text(line: &[Inline]) -> String {
    let part = |part: &Inline| match part {
        Inline::Text(text) | Inline::Code(text) => text.clone(),
        Inline::Strong(line) | Inline::Emphasis(line) | Inline::Link(_, line) => inline_text(line),
        Inline::Break => " ".to_owned(),
    };
    line.iter().map(part).collect()
}
