//! The pages for those who use the project, README.md and docs/*.md, and the code that they show.

use std::fs;
use std::path::PathBuf;

/// A block of code on a page.
pub struct CodeBlock {
    /// `page:line` of its first line.
    pub place: String,
    /// The text after the opening fence; empty if the block is indented by four spaces instead.
    pub language: String,
    pub text: String,
}

impl CodeBlock {
    /// The name of its page, such as `lab.md`.
    pub fn page(&self) -> &str {
        self.place.split(':').next().unwrap_or_default()
    }

    /// Whether it is for a shell: its first line calls the program or Cargo.
    pub fn has_calls(&self) -> bool {
        let first = self.text.lines().next().unwrap_or_default();
        ["raft-workshop", "cargo"].iter().any(|program| !calls_in(program, first).is_empty())
    }

    /// Whether it is HTML that shows the page in a frame.
    pub fn is_frame(&self) -> bool {
        self.text.starts_with("<iframe ")
    }
}

/// A call of a program of this project, somewhere on a page.
pub struct DocCall {
    /// `page:line`.
    pub place: String,
    /// The arguments, without the name of the program.
    pub arguments: Vec<String>,
}

/// The pages, each with the name by which errors call it.
fn pages() -> Vec<(String, String)> {
    let top = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..");
    let docs = fs::read_dir(top.join("docs")).expect("the docs can be read");
    let docs = docs.map(|entry| entry.expect("an entry can be read").path());
    let is_page = |path: &PathBuf| path.extension().is_some_and(|ending| ending == "md");
    let mut paths: Vec<PathBuf> = docs.filter(is_page).collect();
    paths.push(top.join("README.md"));
    paths.sort();
    let page = |path: PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        (name, fs::read_to_string(path).expect("a page can be read"))
    };
    paths.into_iter().map(page).collect()
}

/// All blocks of code on all pages.
pub fn blocks() -> Vec<CodeBlock> {
    pages().iter().flat_map(|(name, page)| blocks_of(name, page)).collect()
}

/// The blocks of a page: those between fences, and those that are set in by four spaces.
fn blocks_of(name: &str, page: &str) -> Vec<CodeBlock> {
    let mut blocks: Vec<CodeBlock> = Vec::new();
    let lines: Vec<&str> = page.lines().collect();
    let mut at = 0;
    while at < lines.len() {
        let (language, first) = match lines[at].strip_prefix("```") {
            Some(language) => (language, at + 1),
            None if lines[at].starts_with("    ") && at > 0 && lines[at - 1].is_empty() => ("", at),
            None => {
                at += 1;
                continue;
            }
        };
        let is_fenced = first > at;
        let ends = |line: &&&str| match is_fenced {
            true => **line == "```",
            false => !line.is_empty() && !line.starts_with("    "),
        };
        let count = lines[first..].iter().take_while(|line| !ends(line)).count();
        let strip = |line: &&str| match is_fenced {
            true => format!("{line}\n"),
            false => line.strip_prefix("    ").unwrap_or(line).to_owned() + "\n",
        };
        let text: String = lines[first..first + count].iter().map(strip).collect();
        let text = text.trim_end().to_owned() + "\n";
        let place = format!("{name}:{}", first + 1);
        blocks.push(CodeBlock { place, language: language.to_owned(), text });
        at = first + count + usize::from(is_fenced);
    }
    blocks
}

/// All calls of a program, such as `cargo xtask`, on all pages: in blocks and in running text.
pub fn calls_of(program: &str) -> Vec<DocCall> {
    let mut calls = Vec::new();
    for (name, page) in pages() {
        for (number, line) in (1..).zip(page.lines()) {
            let in_block = line.strip_prefix("    ").into_iter();
            for code in in_block.chain(line.split('`').skip(1).step_by(2)) {
                let place = format!("{name}:{number}");
                let found = calls_in(program, code).into_iter();
                calls.extend(found.map(|arguments| DocCall { place: place.clone(), arguments }));
            }
        }
    }
    calls
}

/// The arguments of each call of a program in a line for a shell, which may have quotes, pipes, a
/// redirection at the end of a call, and a comment.
pub fn calls_in(program: &str, line: &str) -> Vec<Vec<String>> {
    let mut commands = vec![vec![String::new()]];
    let mut quote = None;
    for c in line.chars() {
        let command = commands.last_mut().expect("there is always one");
        let word = command.last_mut().expect("there is always one");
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
    fn a_line_for_a_shell_is_read_as_a_shell_reads_it() {
        let line = "echo 'until | leader' | xt play -  --to \"a b\" > out.txt # says xt too";
        assert_eq!(calls_in("xt", line), [["play", "-", "--to", "a b"]]);
        assert_eq!(calls_in("cargo xt", "cargo xt test | cargo xt"), [vec!["test"], vec![]]);
        assert!(calls_in("cargo xt", "cargo install --path cli").is_empty());
    }
}
