//! Extracts code blocks and commands from README.md and docs/*.md, so that tests can run them.

use std::fs;
use std::path::PathBuf;

/// A code block in the documentation.
pub struct CodeBlock {
    /// The location of the block's first line, as `page:line`.
    pub location: String,
    /// The language named after the opening fence. It is empty for an indented block.
    pub language: String,
    pub text: String,
}

impl CodeBlock {
    /// Returns the file name of the block's page, such as `room.md`.
    pub fn page(&self) -> &str {
        self.location.split(':').next().unwrap_or_default()
    }

    /// Returns whether the block's first line runs `raft-workshop` or `cargo`.
    pub fn has_commands(&self) -> bool {
        let first = self.text.lines().next().unwrap_or_default();
        ["raft-workshop", "cargo"].iter().any(|program| !invocations_in(program, first).is_empty())
    }

    /// Returns whether the block is an `<iframe>` that embeds the app.
    pub fn is_iframe(&self) -> bool {
        self.text.starts_with("<iframe ")
    }
}

/// A command line in the documentation that runs one of this project's binaries.
pub struct Invocation {
    /// The location, as `page:line`.
    pub location: String,
    /// The arguments, without the program name.
    pub arguments: Vec<String>,
}

/// Returns the file name and text of each documentation page.
fn pages() -> Vec<(String, String)> {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..");
    let docs = fs::read_dir(root.join("docs")).expect("the docs can be read");
    let docs = docs.map(|entry| entry.expect("an entry can be read").path());
    let is_page = |path: &PathBuf| path.extension().is_some_and(|extension| extension == "md");
    let mut paths: Vec<PathBuf> = docs.filter(is_page).collect();
    paths.push(root.join("README.md"));
    paths.sort();
    let page = |path: PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        (name, fs::read_to_string(path).expect("a page can be read"))
    };
    paths.into_iter().map(page).collect()
}

/// Returns the code blocks of all pages.
pub fn blocks() -> Vec<CodeBlock> {
    pages().iter().flat_map(|(name, page)| parse_blocks(name, page)).collect()
}

/// Returns the fenced and indented code blocks of a page.
fn parse_blocks(name: &str, page: &str) -> Vec<CodeBlock> {
    let mut blocks: Vec<CodeBlock> = Vec::new();
    let lines: Vec<&str> = page.lines().collect();
    let mut row = 0;
    while row < lines.len() {
        let (language, first) = match lines[row].strip_prefix("```") {
            Some(language) => (language, row + 1),
            None if lines[row].starts_with("    ") && row > 0 && lines[row - 1].is_empty() => {
                ("", row)
            }
            None => {
                row += 1;
                continue;
            }
        };
        let is_fenced = first > row;
        let ends_block = |line: &&&str| match is_fenced {
            true => **line == "```",
            false => !line.is_empty() && !line.starts_with("    "),
        };
        let count = lines[first..].iter().take_while(|line| !ends_block(line)).count();
        let strip = |line: &&str| match is_fenced {
            true => format!("{line}\n"),
            false => line.trim_prefix("    ").to_owned() + "\n",
        };
        let text: String = lines[first..first + count].iter().map(strip).collect();
        let text = text.trim_end().to_owned() + "\n";
        let location = format!("{name}:{}", first + 1);
        blocks.push(CodeBlock { location, language: language.to_owned(), text });
        row = first + count + usize::from(is_fenced);
    }
    blocks
}

/// Returns every invocation of a program, such as `cargo xtask`, that appears in the
/// documentation's indented code blocks or inline code.
pub fn invocations_of(program: &str) -> Vec<Invocation> {
    let mut invocations = Vec::new();
    for (name, page) in pages() {
        for (line_number, line) in (1..).zip(page.lines()) {
            let in_block = line.strip_prefix("    ").into_iter();
            for code in in_block.chain(line.split('`').skip(1).step_by(2)) {
                let location = format!("{name}:{line_number}");
                let found = invocations_in(program, code).into_iter();
                invocations.extend(
                    found.map(|arguments| Invocation { location: location.clone(), arguments }),
                );
            }
        }
    }
    invocations
}

/// Finds each invocation of a program in a shell command line and returns its arguments. The line
/// may contain quotes, pipes, a trailing redirection and a comment.
pub fn invocations_in(program: &str, line: &str) -> Vec<Vec<String>> {
    let mut commands = vec![vec![String::new()]];
    let mut quote = None;
    for c in line.chars() {
        let command = commands.last_mut().expect("the list is never empty");
        let word = command.last_mut().expect("the list is never empty");
        match c {
            _ if quote == Some(c) => quote = None,
            '\'' | '"' if quote.is_none() => quote = Some(c),
            '#' if quote.is_none() && word.is_empty() => break,
            '|' if quote.is_none() => commands.push(vec![String::new()]),
            ' ' if quote.is_none() => command.push(String::new()),
            _ => word.push(c),
        }
    }
    let name: Vec<&str> = program.split(' ').collect();
    let arguments = |command: Vec<String>| {
        let words = command.into_iter().filter(|word| !word.is_empty());
        let words: Vec<String> = words.take_while(|word| word != ">").collect();
        words
            .starts_with(&name.iter().map(|&word| word.to_owned()).collect::<Vec<_>>())
            .then(|| words[name.len()..].to_vec())
    };
    commands.into_iter().filter_map(arguments).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_quotes_pipes_redirections_and_comments() {
        let line = "echo 'until | leader' | xt play -  --to \"a b\" > out.txt # says xt too";
        assert_eq!(invocations_in("xt", line), [["play", "-", "--to", "a b"]]);
        assert_eq!(invocations_in("cargo xt", "cargo xt test | cargo xt"), [vec!["test"], vec![]]);
        assert!(invocations_in("cargo xt", "cargo install --path cli").is_empty());
    }
}
