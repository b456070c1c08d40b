//! Goldens: files that hold, to the letter, what a test must come to.
//!
//! With the environment variable `UPDATE_GOLDENS=1` the tests write them anew; look at the diff
//! before you keep it.
//!
//! A golden of a script is one file: the script, and behind each command, as comments, what must
//! come of it. So the file stays a script, which `cargo xtask play FILE` runs.

use std::fs;
use std::path::Path;

/// How the lines begin that the tests write into a script: what came of the command above.
const WRITTEN: [&str; 2] = [OUTPUT, ERROR];

/// The prefix of a line with output of the command above.
pub const OUTPUT: &str = "#|";

/// The error with which the command above ended.
pub const ERROR: &str = "#!";

/// Holds what a test came to against a golden; `UPDATE_GOLDENS=1` writes the golden instead.
///
/// # Errors
/// Where they differ first.
pub fn hold(golden: &Path, is: &str) -> Result<(), String> {
    if ["UPDATE_EXPECT", "UPDATE_GOLDENS"].iter().any(|name| std::env::var_os(name).is_some()) {
        fs::write(golden, is).map_err(|error| format!("{}: {error}", golden.display()))?;
        return Ok(());
    }
    let should_be = fs::read_to_string(golden).unwrap_or_default();
    let (mut is_lines, mut should_be_lines) = (is.lines(), should_be.lines());
    let mut number = 0;
    loop {
        number += 1;
        let (is, should_be) = (is_lines.next(), should_be_lines.next());
        if is.is_none() && should_be.is_none() {
            return Ok(());
        }
        if is != should_be {
            let [is, should_be] = [is, should_be].map(|line| line.unwrap_or("the end"));
            let golden = golden.display();
            return Err(format!(
                "{golden}:{number}:\n  is        {is}\n  should be {should_be}\n\
                 (UPDATE_GOLDENS=1 writes it anew)"
            ));
        }
    }
}

/// A golden script with the lines that come of it now: all that is somebody's own stays, and behind
/// each line stands what `comes_of` tells of it, given its number in `golden`, from 1.
pub fn with_output(golden: &str, mut comes_of: impl FnMut(usize, &str) -> Vec<String>) -> String {
    let mut written = String::new();
    for (number, line) in (1..).zip(golden.lines()) {
        if WRITTEN.iter().any(|mark| line.starts_with(mark)) {
            continue;
        }
        for line in std::iter::once(line.to_owned()).chain(comes_of(number, line)) {
            written += &line;
            written.push('\n');
        }
    }
    written
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_output_makes_room_for_new() {
        let golden = "# a point\nhold\ntimeout S1\n#| old\n#! error\n# a remark\n";
        let written = with_output(golden, |number, line| match line {
            "timeout S1" => vec![format!("{OUTPUT} new, of line {number}")],
            _ => Vec::new(),
        });
        assert_eq!(written, "# a point\nhold\ntimeout S1\n#| new, of line 3\n# a remark\n");
    }
}
