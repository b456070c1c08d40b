//! Packs the lessons into files that the page can download.
//!
//! Each language gets one file with its lessons, its glossary and the redirects for lessons that
//! have been removed. A separate file holds the example traces from `examples/lab`, a deliberately
//! buggy Raft implementation.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::{Context, Result, anyhow, bail};
use lesson::{Catalog, Glossary, Lesson, Redirects, read};
use text::Locale;

/// Writes the packed files into the directory `page`.
///
/// # Errors
/// Fails if a lesson is invalid. For an invalid lesson, the error
/// includes the file name and line number.
pub fn write(page: &Path) -> Result<()> {
    let dir = page.join("lessons");
    fs::create_dir_all(&dir).with_context(|| format!("cannot create {}", dir.display()))?;
    let english = lessons_in("en")?;
    for lang in Locale::all().map(Locale::code) {
        // A lesson without a translation falls back to English.
        let mut lessons = english.clone();
        lessons.extend(lessons_in(lang)?);
        let catalog = Catalog::new(lessons.into_values());
        let packed = catalog.with_glossary(glossary_in(lang)?).with_redirects(redirects()?).pack();
        fs::write(dir.join(lang).with_extension("txt"), packed)?;
    }
    fs::write(page.join("traces.txt"), traces()?).context("cannot write traces.txt")
}

/// Parses a language's glossary. Falls back to English if the glossary has not been translated.
fn glossary_in(lang: &str) -> Result<Glossary> {
    let file = |lang: &str| Path::new("static/glossary").join(format!("{lang}.md"));
    let path = if file(lang).exists() { file(lang) } else { file("en") };
    let text =
        fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    Glossary::read(&text).map_err(|error| anyhow!("{}:{error}", path.display()))
}

/// Parses the table that maps the IDs of removed lessons to their replacements.
fn redirects() -> Result<Redirects> {
    let path = Path::new("static/lessons/redirects.txt");
    let text =
        fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
    Redirects::read(&text)
        .map_err(|line| anyhow!("{}:{line}: expected `old-id new-id first-page`", path.display()))
}

/// Concatenates the traces in `examples/lab/traces`. Each one is preceded by its name and followed
/// by a blank line.
fn traces() -> Result<String> {
    let dir = Path::new("examples/lab/traces");
    let entries = fs::read_dir(dir).with_context(|| dir.display().to_string())?;
    let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort_unstable();
    let mut traces = String::new();
    for path in paths {
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        traces += &format!("{name}\n{}\n\n", fs::read_to_string(&path)?.trim_end());
    }
    Ok(traces)
}

/// Parses all the lessons in one language and returns them keyed by slug.
fn lessons_in(lang: &str) -> Result<BTreeMap<String, Lesson>> {
    let mut lessons = BTreeMap::new();
    let dir = Path::new("static/lessons").join(lang);
    let Ok(entries) = fs::read_dir(&dir) else {
        return Ok(lessons);
    };
    for entry in entries {
        let path = entry?.path();
        if path.extension().is_none_or(|extension| extension != "md") {
            continue;
        }
        let slug = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let Ok(text) = decode::decode_text(&fs::read(&path)?) else {
            bail!("{}: the file is not UTF-8", path.display());
        };
        match read(&slug, &text) {
            Ok(lesson) => lessons.insert(slug, lesson),
            Err(error) => bail!("{}:{error}", path.display()),
        };
    }
    Ok(lessons)
}
