//! Helpers for running subprocesses, with readable errors.

use std::{
    env, fmt,
    io::{self, BufRead, BufReader, Write},
    path::{Path, PathBuf},
    process::{self, Child, Command, ExitStatus, Stdio},
};

use anyhow::{Context, Result, bail};

use crate::project;

/// The extensions of the files that Windows can run, in order of precedence.
const WINDOWS_SUFFIXES: &[&str] = &[".exe", ".cmd", ".bat"];

/// Prints a line to stdout. Unlike `println!`, this does not panic if stdout is closed.
pub fn print_line(line: fmt::Arguments) {
    let _ = writeln!(io::stdout(), "{line}");
}

/// Returns a Cargo command that runs in the workspace root.
pub fn cargo() -> Command {
    let mut command = cargo_in_current_dir();
    command.current_dir(project::root());
    command
}

/// Returns a Cargo command that runs in the current directory.
pub fn cargo_in_current_dir() -> Command {
    let mut command = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    // `cargo run` sets these variables for the xtask package, and some build scripts watch them. If
    // we passed them on, Cargo would rebuild `ring` and all its dependents every time you switched
    // between `cargo xtask` and plain `cargo`.
    for (name, _) in env::vars_os() {
        if ["CARGO_PKG_", "CARGO_MANIFEST_"].iter().any(|it| name.to_string_lossy().starts_with(it))
        {
            command.env_remove(name);
        }
    }
    command
}

/// Runs a command to completion with inherited stdout and stderr.
///
/// # Errors
/// Fails if the command cannot be started or exits unsuccessfully.
pub fn run(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| spawn_error_message(command))?;
    check_status(command, status)
}

/// Runs a command to completion, echoing each line of its stdout and passing it to `each_line`.
///
/// # Errors
/// Fails if the command cannot be started or exits unsuccessfully.
pub fn run_streaming(command: &mut Command, mut each_line: impl FnMut(&str)) -> Result<()> {
    let mut child = spawn_piped(command)?;
    for line in stdout_lines(&mut child) {
        let line =
            line.with_context(|| format!("cannot read the output of `{}`", name(command)))?;
        say!("{line}");
        each_line(&line);
    }
    let status = child.wait().with_context(|| format!("cannot wait for `{}`", name(command)))?;
    check_status(command, status)
}

/// Starts a command with its stdout piped.
///
/// # Errors
/// Fails if the command cannot be started.
pub fn spawn_piped(command: &mut Command) -> Result<Child> {
    command.stdout(Stdio::piped()).spawn().with_context(|| spawn_error_message(command))
}

/// Iterates over the stdout lines of a child started by [`spawn_piped`].
pub fn stdout_lines(child: &mut Child) -> impl Iterator<Item = io::Result<String>> + use<> {
    child.stdout.take().into_iter().flat_map(|pipe| BufReader::new(pipe).lines())
}

/// Runs a command and returns its stdout, or `None` if the command fails or cannot be started.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy_owned(output.stdout))
}

/// Runs a command and returns whether it succeeded.
pub fn succeeds(command: &mut Command) -> bool {
    output(command).is_some()
}

/// Returns a command that runs a program from `PATH`. Unlike [`Command::new`], it also finds the
/// `.cmd` scripts that Windows uses to run npm and the programs that npm installs.
pub fn command(program: &str) -> Command {
    Command::new(find(program).unwrap_or_else(|| program.into()))
}

/// Looks up a program in `PATH`.
pub fn find(program: &str) -> Option<PathBuf> {
    env::split_paths(&env::var_os("PATH")?).find_map(|dir| find_in(&dir, program))
}

/// Looks up a program in one directory.
pub fn find_in(dir: &Path, program: &str) -> Option<PathBuf> {
    find_with_suffix(dir, program, if cfg!(windows) { WINDOWS_SUFFIXES } else { &[""] })
}

fn find_with_suffix(dir: &Path, program: &str, suffixes: &[&str]) -> Option<PathBuf> {
    suffixes.iter().map(|suffix| dir.join(format!("{program}{suffix}"))).find(|it| it.is_file())
}

/// Prepends directories to a command's `PATH`.
pub fn prepend_path(command: &mut Command, dirs: &[PathBuf]) {
    let path = env::var_os("PATH").unwrap_or_default();
    let dirs = dirs.iter().cloned().chain(env::split_paths(&path));
    // Joining fails if a directory name contains the `PATH` separator. We then leave `PATH`
    // unchanged, and the user later sees an error about a missing program.
    if let Ok(path) = env::join_paths(dirs) {
        command.env("PATH", path);
    }
}

/// Returns whether we are running as root. Root can install system packages but cannot use
/// Chromium's sandbox.
pub fn is_root() -> bool {
    output(Command::new("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}

/// Switches this process and its future children to Linux's `SCHED_BATCH` policy, under which a
/// thread that wakes up does not preempt a running thread. Does nothing on systems without that
/// policy.
pub fn prefer_throughput() {
    let pid = process::id().to_string();
    succeeds(Command::new("chrt").args(["--batch", "--all-tasks", "--pid", "0", &pid]));
}

fn check_status(command: &Command, status: ExitStatus) -> Result<()> {
    if !status.success() {
        bail!("`{}` failed ({status})", command_line(command));
    }
    Ok(())
}

fn spawn_error_message(command: &Command) -> String {
    format!("cannot start `{}`", name(command))
}

fn name(command: &Command) -> String {
    let path = PathBuf::from(command.get_program());
    path.file_name().unwrap_or(command.get_program()).to_string_lossy().into_owned()
}

/// Formats a command as it would be typed in a shell.
fn command_line(command: &Command) -> String {
    let mut line = name(command);
    for argument in command.get_args() {
        line += " ";
        line += &argument.to_string_lossy();
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cargo_does_not_inherit_package_variables() {
        let command = cargo();
        for name in ["CARGO_PKG_NAME", "CARGO_MANIFEST_DIR"] {
            assert!(command.get_envs().any(|it| it == (name.as_ref(), None)), "{name}");
        }
    }

    #[test]
    fn a_missing_program_is_named() {
        let error = run(&mut Command::new("no-such-program")).expect_err("the program is missing");
        assert!(error.to_string().contains("`no-such-program`"), "{error}");
    }

    #[test]
    fn a_failure_names_the_whole_command() {
        let error = run(cargo().args(["no-such-subcommand"]).stderr(Stdio::null()))
            .expect_err("cargo has no such subcommand");
        assert!(error.to_string().contains("cargo no-such-subcommand"), "{error}");
    }

    #[test]
    fn every_output_line_reaches_the_callback() {
        let mut lines = Vec::new();
        run_streaming(cargo().arg("--version"), |line| lines.push(line.to_owned()))
            .expect("cargo is installed");
        assert!(lines.iter().any(|line| line.starts_with("cargo ")), "{lines:?}");
    }

    #[test]
    fn npm_resolves_to_its_cmd_script_on_windows() -> io::Result<()> {
        let dir = test_support::programs::TempDir::new("cmd");
        // Node.js installs all three files, but Windows can only start `npm.cmd` directly.
        for name in ["npm", "npm.cmd", "npm.ps1"] {
            std::fs::write(dir.0.join(name), "")?;
        }
        assert_eq!(find_with_suffix(&dir.0, "npm", WINDOWS_SUFFIXES), Some(dir.0.join("npm.cmd")));
        Ok(())
    }

    #[test]
    fn find_returns_none_for_a_missing_program() {
        assert_eq!(find("no-such-program"), None);
    }
}
