//! `cargo xtask keys`: lists the texts of the English catalog and their arguments. The code is
//! compiled against that list, so it does not depend on the wording.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use anyhow::Result;

use crate::project;

const ENGLISH: &str = "static/texts/en";
const LIST: &str = "crates/text/keys.txt";

/// Rewrites the list if it is out of date.
///
/// # Errors
/// Fails if any argument is given, or if a file cannot be read or written.
pub fn run(mut arguments: lexopt::Parser) -> Result<()> {
    if let Some(argument) = arguments.next()? {
        return Err(argument.unexpected().into());
    }
    let (path, keys) = (project::root().join(LIST), list(&english()?));
    // Writing the same bytes again would make Cargo recompile most crates.
    if fs::read_to_string(&path).ok().as_ref() != Some(&keys) {
        fs::write(path, keys)?;
        say!("Updated {LIST}.");
    }
    Ok(())
}

fn english() -> Result<String> {
    let mut catalog = String::new();
    for entry in fs::read_dir(project::root().join(ENGLISH))? {
        let path = entry?.path();
        if path.extension() == Some("ftl".as_ref()) {
            catalog += &(fs::read_to_string(path)? + "\n");
        }
    }
    Ok(catalog)
}

/// Returns one line per text, such as `event-crashed $server`, sorted by name.
fn list(catalog: &str) -> String {
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter);
    let mut texts: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let mut name = "";
    for line in catalog.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        // The later lines of a text start with a space or a brace.
        if line.starts_with(|letter: char| letter.is_ascii_alphabetic()) {
            name = line.split(is_separator).next().unwrap_or(line);
        }
        let arguments = line.split('$').skip(1).filter_map(|rest| rest.split(is_separator).next());
        texts.entry(name).or_default().extend(arguments);
    }
    let lines = texts.into_iter().map(|(name, arguments)| {
        let words: Vec<&str> = [name].into_iter().chain(arguments).collect();
        words.join(" $") + "\n"
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_is_up_to_date() -> Result<()> {
        let listed = fs::read_to_string(project::root().join(LIST))?;
        assert!(listed == list(&english()?), "{LIST} is out of date; run `cargo xtask keys`");
        Ok(())
    }

    #[test]
    fn the_list_has_names_and_arguments_but_no_wording() {
        let catalog = "# $note\nvotes =\n    { $server } has { $count ->\n    *[other] { $count }\n}\n\nplay = Play\n";
        assert_eq!(list(catalog), "play\nvotes $count $server\n");
    }
}
