//! Golden files, which hold the exact expected output of a test.
//!
//! Set `UPDATE_EXPECT=1` or `UPDATE_GOLDENS=1` to regenerate them, and review the diff.
//!
//! A *golden script* is a simulator script in which each command is followed by its expected
//! output. The output is written as comments, so `cargo xtask play FILE` can still run the file.

use std::fs;
use std::path::Path;

/// The prefixes of the generated lines in a golden script.
const GENERATED_PREFIXES: [&str; 2] = [OUTPUT, ERROR];

/// The prefix of a line that holds output from the preceding command.
pub const OUTPUT: &str = "#|";

/// The prefix of a line that holds the preceding command's error message.
pub const ERROR: &str = "#!";

/// Compares `actual` with a golden file, or overwrites the file if an update was requested.
///
/// # Errors
/// Fails if the two differ. The error shows the first line that does not match.
pub fn check(golden: &Path, actual: &str) -> Result<(), String> {
    let expected = fs::read_to_string(golden).unwrap_or_default();
    // Do not rewrite a file that already matches, because other tests may be reading it.
    if expected == actual {
        return Ok(());
    }
    if ["UPDATE_EXPECT", "UPDATE_GOLDENS"].iter().any(|name| std::env::var_os(name).is_some()) {
        fs::write(golden, actual).map_err(|error| format!("{}: {error}", golden.display()))?;
        return Ok(());
    }
    let (mut actual_lines, mut expected_lines) = (actual.lines(), expected.lines());
    let mut line_number = 0;
    loop {
        line_number += 1;
        let (actual, expected) = (actual_lines.next(), expected_lines.next());
        if actual.is_none() && expected.is_none() {
            return Ok(());
        }
        if actual != expected {
            let [actual, expected] = [actual, expected].map(|line| line.unwrap_or("<end of file>"));
            let golden = golden.display();
            return Err(format!(
                "{golden}:{line_number}:\n  actual   {actual}\n  expected {expected}\n\
                 (set UPDATE_EXPECT=1 to regenerate it)"
            ));
        }
    }
}

/// Regenerates the output lines of a golden script and keeps all other lines. For each line that is
/// kept, calls `output_of` with the 1-based line number and the line. `output_of` returns the
/// output lines to insert after that line.
pub fn with_output(golden: &str, mut output_of: impl FnMut(usize, &str) -> Vec<String>) -> String {
    let mut output = String::new();
    for (line_number, line) in (1..).zip(golden.lines()) {
        if GENERATED_PREFIXES.iter().any(|prefix| line.starts_with(prefix)) {
            continue;
        }
        for line in std::iter::once(line.to_owned()).chain(output_of(line_number, line)) {
            output += &line;
            output.push('\n');
        }
    }
    output
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_output_replaces_old_output() {
        let golden = "# a point\nhold\ntimeout S1\n#| old\n#! error\n# a remark\n";
        let output = with_output(golden, |line_number, line| match line {
            "timeout S1" => vec![format!("{OUTPUT} new, of line {line_number}")],
            _ => Vec::new(),
        });
        assert_eq!(output, "# a point\nhold\ntimeout S1\n#| new, of line 3\n# a remark\n");
    }
}
