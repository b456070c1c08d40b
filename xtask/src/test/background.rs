//! Runs some test steps in a second `xtask` process. Its output is buffered until the foreground
//! steps have finished, so that the two outputs do not interleave.

use std::{
    env,
    ffi::OsString,
    io::{self, BufRead, BufReader},
    process::{Child, Command},
    sync::mpsc::{self, Receiver},
    thread,
};

use anyhow::{Context, Result, bail};

/// A background process and its combined stdout and stderr.
pub struct Background {
    process: Child,
    lines: Receiver<String>,
}

impl Background {
    /// Starts `cargo xtask` with the given arguments.
    ///
    /// # Errors
    /// Fails if the process cannot be started.
    pub fn start(arguments: &[OsString]) -> Result<Self> {
        let mut command =
            Command::new(env::current_exe().context("cannot locate the xtask binary")?);
        command.args(arguments);
        Self::spawn(command)
    }

    fn spawn(mut command: Command) -> Result<Self> {
        let (reader, writer) = io::pipe()?;
        command.stdout(writer.try_clone()?).stderr(writer);
        let process = command.spawn().context("cannot start a second xtask process")?;
        let (sender, lines) = mpsc::channel();
        // Start reading right away. Otherwise the process would block once the pipe filled up.
        thread::spawn(move || {
            let mut lines = BufReader::new(reader).split(b'\n').map_while(Result::ok);
            lines.try_for_each(|line| sender.send(String::from_utf8_lossy_owned(line)))
        });
        Ok(Self { process, lines })
    }

    /// Passes every output line to `each_line`, buffered lines first, and waits for the process to
    /// exit.
    ///
    /// # Errors
    /// Fails if the process exits unsuccessfully.
    pub fn finish(mut self, mut each_line: impl FnMut(&str)) -> Result<()> {
        self.lines.iter().for_each(|line| each_line(&line));
        let status = self.process.wait()?;
        if !status.success() {
            bail!("the background process failed ({status})");
        }
        Ok(())
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    fn run(script: &str) -> (Vec<String>, Result<()>) {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        let mut lines = Vec::new();
        let background = Background::spawn(command).expect("sh is installed");
        let result = background.finish(|line| lines.push(line.to_owned()));
        (lines, result)
    }

    #[test]
    fn stdout_and_stderr_arrive_in_order() {
        let (lines, result) = run("echo one; echo two >&2; printf three");
        assert_eq!(lines, ["one", "two", "three"]);
        result.expect("the script succeeds");
    }

    #[test]
    fn a_nonzero_exit_code_is_an_error() {
        let (lines, result) = run("echo why; exit 3");
        assert_eq!(lines, ["why"]);
        result.expect_err("the script fails");
    }
}
