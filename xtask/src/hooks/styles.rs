//! Compiles the stylesheets that Trunk has inlined into the page.

use std::{fs, path::Path};

use anyhow::{Context, Error, Result, ensure};

use super::css;
use crate::project;

/// Compiles every `<style>` element of the `index.html` in the directory `page`.
///
/// # Errors
/// Fails if a file cannot be read or written, or if a stylesheet uses an unknown layout.
pub fn compile_in(page: &Path) -> Result<()> {
    let layouts = fs::read_to_string(project::root().join(css::LAYOUTS)).context(css::LAYOUTS)?;
    let index = page.join("index.html");
    let html = fs::read_to_string(&index).context("cannot read Trunk's index.html")?;
    fs::write(&index, compile(&html, &layouts)?).context("cannot write Trunk's index.html")
}

fn compile(html: &str, layouts: &str) -> Result<String> {
    ensure!(html.contains("<style>"), "Trunk's index.html has no <style> element");
    let mut parts = html.split("<style>");
    let mut compiled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (source, rest) = part.split_at(part.find("</style>").unwrap_or(0));
        let style = css::compile(source, layouts).map_err(Error::msg)?;
        compiled += &format!("<style>{style}{rest}");
    }
    Ok(compiled)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_stylesheets_lose_their_comments() {
        let html = "<style>/* Two\n lines. */\na {\n  top: 0; /* Why. */\n}\n</style><script>/* Kept. */</script>";
        assert_eq!(
            compile(html, "").expect("the page uses no layout"),
            "<style>a {\ntop: 0;\n}</style><script>/* Kept. */</script>"
        );
    }
}
