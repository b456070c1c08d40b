//! Adds `static/guard.js` and `static/render.js` to the scripts of the binaries that have a user interface.
//!
//! They could not be files of their own, because they replace functions within these scripts.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};

use crate::project;

const GUARDS: [&str; 2] = ["static/guard.js", "static/render.js"];

/// The declarations of the functions that the guard wraps.
const WRAPPED: [&str; 3] = [
    "function makeMutClosure(arg0, arg1, f)",
    "function makeClosure(arg0, arg1, f)",
    "function handleError(f, args)",
];

/// Appends the guard to a script that `wasm-bindgen` has generated.
///
/// # Errors
/// Fails if a file cannot be read or written, or if the script lacks a function that the guard wraps.
pub fn append_to(path: &Path) -> Result<()> {
    let read = |name| fs::read_to_string(project::root().join(name)).context(name);
    let guard = GUARDS.into_iter().map(read).collect::<Result<String>>()?;
    let add =
        || -> Result<()> { Ok(fs::write(path, with_guard(&fs::read_to_string(path)?, &guard)?)?) };
    add().with_context(|| format!("cannot add the guards to {}", path.display()))
}

fn with_guard(script: &str, guard: &str) -> Result<String> {
    for declaration in WRAPPED {
        ensure!(script.contains(declaration), "the script has no `{declaration}`");
    }
    let code: Vec<&str> =
        guard.lines().map(str::trim).filter(|line| !line.starts_with("//")).collect();
    Ok(format!("{script}\n{}\n", code.join("\n")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_guard_needs_every_function_that_it_wraps() {
        let guard = "// Why.\nif (a) {\n  // How.\n  b();\n}\n";
        let script = WRAPPED.join(" {}\n");
        let guarded = with_guard(&script, guard).expect("the script has the functions");
        assert_eq!(guarded, format!("{script}\nif (a) {{\nb();\n}}\n"));
        for declaration in WRAPPED {
            let error =
                with_guard(&script.replace(declaration, ""), guard).expect_err("one is missing");
            assert!(error.to_string().contains(declaration), "{error}");
        }
    }
}
