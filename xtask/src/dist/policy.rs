//! The content security policy of the built page: nothing from elsewhere, and no script but the files
//! beside it and the inline scripts that stand in it now, by their hashes.

use std::{fs, path::Path};

use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use sha2::{Digest, Sha256};

/// The policy for the pages (`*.html`) in a folder.
///
/// # Errors
/// When the folder or a page in it cannot be read.
pub fn for_pages_in(folder: &Path) -> Result<String> {
    let mut pages = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("no {}", folder.display()))? {
        let path = entry?.path();
        let is_page = path.extension().is_some_and(|extension| extension == "html")
            && path.file_name().is_some_and(|name| name != super::files::SINGLE);
        if is_page {
            pages.push(fs::read_to_string(&path).with_context(|| path.display().to_string())?);
        }
    }
    Ok(policy(&hashes(pages.iter().map(String::as_str))))
}

/// The policy, with these sources for inline scripts.
fn policy(hashes: &str) -> String {
    // Yew sets style attributes, which only 'unsafe-inline' allows.
    format!(
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'{hashes}; \
         style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; \
         connect-src 'self'; worker-src 'self'; manifest-src 'self'; base-uri 'none'; \
         form-action 'none'"
    )
}

/// The policy of a page that carries all its files within itself: no address at all is reached.
pub fn for_single(html: &str) -> String {
    let hashes = hashes([html].into_iter());
    format!(
        "default-src 'none'; script-src 'wasm-unsafe-eval' blob:{hashes}; \
         style-src 'unsafe-inline'; img-src data: blob:; font-src data:; \
         connect-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'"
    )
}

/// The hashes of all inline scripts, each with a blank in front, sorted, none twice.
fn hashes<'a>(pages: impl Iterator<Item = &'a str>) -> String {
    let mut hashes: Vec<String> = pages
        .flat_map(inline_scripts)
        .map(|script| format!(" 'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(script))))
        .collect();
    hashes.sort_unstable();
    hashes.dedup();
    hashes.concat()
}

/// The contents of a page's inline scripts.
fn inline_scripts(html: &str) -> impl Iterator<Item = &str> {
    html.split("<script").skip(1).filter_map(|after| {
        let (attributes, rest) = after.split_once('>')?;
        let runs = !attributes.contains("src=") && !attributes.contains("json");
        rest.split_once("</script>").map(|(script, _)| script).filter(|_| runs)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project;

    #[test]
    fn inline_scripts_are_found_and_others_are_not() {
        let page = "<script>a</script><script src='x.js'></script><script type=\"module\">b</script>\
                    <script type='application/json'>{}</script>";
        assert_eq!(inline_scripts(page).collect::<Vec<_>>(), ["a", "b"]);
    }

    /// They tell whoever has an old browser that it is too old, in their language: so it must be able to
    /// read them.
    #[test]
    fn the_scripts_that_are_no_modules_are_in_the_words_of_old_browsers() {
        let page = fs::read_to_string(project::root().join("index.html")).expect("it is there");
        let scripts = page.split("<script>").skip(1).filter_map(|it| it.split("</script>").next());
        let newer =
            ["=>", "`", "?.", "??", "...", "const ", "let ", "async ", "import(", "catch {"];
        let mut count = 0;
        for script in scripts {
            let code = script.lines().filter(|line| !line.trim_start().starts_with("//"));
            // What stands between quotes are words for people.
            let code: String = code.flat_map(|line| line.split('"').step_by(2)).collect();
            for word in newer {
                assert!(!code.contains(word), "`{word}` is newer than they are: {code}");
            }
            count += 1;
        }
        assert_eq!(count, 2);
    }

    #[test]
    fn a_hash_is_what_browsers_compute() {
        // The example of the specification (CSP 3, §8.3).
        let page = "<script>alert('Hello, world.');</script>";
        let expected = "'sha256-qznLcsROx4GACP2dm0UCKCzCG+HiZ1guq6ZZDob/Tng='";
        assert!(policy(&hashes([page].into_iter())).contains(expected));
    }

    #[test]
    fn the_recipes_in_the_docs_have_the_policy_of_this_page() {
        let policy = for_pages_in(&project::root()).expect("the page can be read");
        let recipes = fs::read_to_string(project::root().join(super::super::files::RECIPES));
        let recipes = recipes.expect("the recipes are there");
        let found = recipes.matches(&policy).count();
        assert!(
            found >= 2,
            "`cargo xtask dist` writes it into {}: {policy}",
            super::super::files::RECIPES
        );
        assert_eq!(
            recipes.matches("default-src").count(),
            found,
            "another policy stands there, too"
        );
    }
}
