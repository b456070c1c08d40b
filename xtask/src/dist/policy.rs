//! The page's Content Security Policy. It allows only same-origin resources and the page's own
//! inline scripts, identified by their hashes.

use std::{fs, path::Path};

use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use sha2::{Digest, Sha256};

/// Returns the policy for the HTML files in a directory.
///
/// # Errors
/// Fails if the directory or one of the files cannot be read.
pub fn for_pages_in(dir: &Path) -> Result<String> {
    let mut pages = Vec::new();
    for entry in fs::read_dir(dir).with_context(|| format!("cannot list {}", dir.display()))? {
        let path = entry?.path();
        let is_page = path.extension().is_some_and(|extension| extension == "html")
            && path.file_name().is_some_and(|name| name != super::files::SINGLE_FILE);
        if is_page {
            pages.push(fs::read_to_string(&path).with_context(|| path.display().to_string())?);
        }
    }
    Ok(policy(&hashes(pages.iter().map(String::as_str))))
}

/// Returns a policy that allows the inline scripts with the given hashes. The argument must be in
/// the format that [`hashes`] returns.
fn policy(hashes: &str) -> String {
    // `style-src` needs 'unsafe-inline' because Yew sets `style` attributes.
    format!(
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'{hashes}; \
         style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; \
         connect-src 'self'; worker-src 'self'; manifest-src 'self'; base-uri 'none'; \
         form-action 'none'"
    )
}

/// Returns the policy for the single-file build. This policy allows no network requests at all.
pub fn for_single_file(html: &str) -> String {
    let hashes = hashes([html].into_iter());
    format!(
        "default-src 'none'; script-src 'wasm-unsafe-eval' blob:{hashes}; \
         style-src 'unsafe-inline'; img-src data: blob:; font-src data:; \
         connect-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'"
    )
}

/// Returns the sorted, deduplicated hashes of all inline scripts as one string, with a space before
/// each hash.
fn hashes<'a>(pages: impl Iterator<Item = &'a str>) -> String {
    let mut hashes: Vec<String> = pages
        .flat_map(inline_scripts)
        .map(|script| format!(" 'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(script))))
        .collect();
    hashes.sort_unstable();
    hashes.dedup();
    hashes.concat()
}

/// Returns the contents of a page's inline scripts.
fn inline_scripts(html: &str) -> impl Iterator<Item = &str> {
    html.split("<script").skip(1).filter_map(|after| {
        let (attributes, rest) = after.split_once('>')?;
        let is_inline_code = !attributes.contains("src=") && !attributes.contains("json");
        rest.split_once("</script>").map(|(script, _)| script).filter(|_| is_inline_code)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project;

    #[test]
    fn finds_only_inline_scripts() {
        let page = "<script>a</script><script src='x.js'></script><script type=\"module\">b</script>\
                    <script type='application/json'>{}</script>";
        assert_eq!(inline_scripts(page).collect::<Vec<_>>(), ["a", "b"]);
    }

    /// The classic (non-module) scripts in `index.html` show the "browser too old" message, so old
    /// browsers must be able to parse them.
    #[test]
    fn classic_scripts_avoid_modern_syntax() {
        let page =
            fs::read_to_string(project::root().join("index.html")).expect("index.html exists");
        let scripts = page.split("<script>").skip(1).filter_map(|it| it.split("</script>").next());
        let modern =
            ["=>", "`", "?.", "??", "...", "const ", "let ", "async ", "import(", "catch {"];
        let mut count = 0;
        for script in scripts {
            let code = script.lines().filter(|line| !line.trim_start().starts_with("//"));
            // Skip string literals, which contain messages rather than code.
            let code: String = code.flat_map(|line| line.split('"').step_by(2)).collect();
            for syntax in modern {
                assert!(!code.contains(syntax), "old browsers cannot parse `{syntax}`: {code}");
            }
            count += 1;
        }
        assert_eq!(count, 2);
    }

    #[test]
    fn hashes_match_the_specification() {
        // The example from the specification (CSP 3, §8.3).
        let page = "<script>alert('Hello, world.');</script>";
        let expected = "'sha256-qznLcsROx4GACP2dm0UCKCzCG+HiZ1guq6ZZDob/Tng='";
        assert!(policy(&hashes([page].into_iter())).contains(expected));
    }

    /// Replaces every Content Security Policy in `text` with `policy`. Each one starts at
    /// `default-src` and ends before the next double quote.
    fn with_policy(text: &str, policy: &str) -> String {
        let mut parts = text.split("default-src ");
        let mut updated = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            updated += policy;
            updated += part.find('"').map_or("", |end| &part[end..]);
        }
        updated
    }

    #[test]
    fn the_documented_policy_is_current() {
        let policy = for_pages_in(&project::root()).expect("the page can be read");
        let path = project::root().join(super::super::files::HOSTING_DOC);
        let doc = with_policy(&fs::read_to_string(&path).expect("the doc page exists"), &policy);
        assert!(doc.matches(&policy).count() >= 2, "nginx and Caddy each need the policy");
        expect_test::expect_file![path].assert_eq(&doc);
    }
}
