//! Compiles each language's Fluent messages into two lookup tables. The page
//! loads one table before its first paint, and the other later.

use std::{fs, path::Path};

use anyhow::{Context, Result, anyhow};
use text::Locale;

/// Writes the tables to `texts/` in the directory `page`.
///
/// # Errors
/// Fails if a language's Fluent messages are invalid.
pub fn write(page: &Path) -> Result<()> {
    let dir = page.join("texts");
    fs::create_dir_all(&dir).with_context(|| format!("cannot create {}", dir.display()))?;
    for language in Locale::all() {
        let lang = language.code();
        check_files(lang)?;
        let tables = text::tables(lang, language.catalog())
            .map_err(|error| anyhow!("static/texts/{lang}: {error}"))?;
        for (name, table) in [lang.to_owned(), format!("{lang}-later")].iter().zip(tables) {
            fs::write(dir.join(name).with_extension("txt"), table)?;
        }
    }
    Ok(())
}

/// Parses each of a language's Fluent files on its own, so that a syntax error is reported with the
/// right file name and line number.
fn check_files(lang: &str) -> Result<()> {
    let dir = Path::new("static/texts").join(lang);
    for file in fs::read_dir(&dir).with_context(|| format!("cannot list {}", dir.display()))? {
        let path = file?.path();
        if path.extension() != Some("ftl".as_ref()) {
            continue;
        }
        let source =
            fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        text::check_syntax(&source).with_context(|| path.display().to_string())?;
    }
    Ok(())
}
