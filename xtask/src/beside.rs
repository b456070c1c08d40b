//! A call of ourselves that runs beside other work. What it prints is kept until its turn comes.

use std::{
    env,
    ffi::OsString,
    io::{self, BufRead, BufReader},
    process::{Child, Command},
    sync::mpsc::{self, Receiver},
    thread,
};

use anyhow::{Context, Result, bail};

/// A program at work, and the lines that it has printed and will print.
pub struct Beside {
    process: Child,
    lines: Receiver<String>,
}

impl Beside {
    /// Starts `cargo xtask` with these arguments.
    ///
    /// # Errors
    /// When it cannot be started.
    pub fn start(arguments: &[OsString]) -> Result<Self> {
        let mut command = Command::new(env::current_exe().context("where is this program?")?);
        command.args(arguments);
        Self::spawn(command)
    }

    fn spawn(mut command: Command) -> Result<Self> {
        let (reader, writer) = io::pipe()?;
        command.stdout(writer.try_clone()?).stderr(writer);
        let process = command.spawn().context("cannot start this program once more")?;
        let (sender, lines) = mpsc::channel();
        // A pipe that nobody reads would stop the program when it is full.
        thread::spawn(move || {
            let mut lines = BufReader::new(reader).split(b'\n').map_while(Result::ok);
            lines.try_for_each(|line| sender.send(String::from_utf8_lossy(&line).into_owned()))
        });
        Ok(Self { process, lines })
    }

    /// Hands over each line: those that were kept at once, the others as they come.
    ///
    /// # Errors
    /// When the program reports a failure.
    pub fn finish(mut self, mut each_line: impl FnMut(&str)) -> Result<()> {
        self.lines.iter().for_each(|line| each_line(&line));
        let status = self.process.wait()?;
        if !status.success() {
            bail!("it ended with {status}");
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
        let beside = Beside::spawn(command).expect("there is a shell");
        let result = beside.finish(|line| lines.push(line.to_owned()));
        (lines, result)
    }

    #[test]
    fn all_that_it_prints_comes_in_order() {
        let (lines, result) = run("echo one; echo two >&2; printf three");
        assert_eq!(lines, ["one", "two", "three"]);
        result.expect("it succeeds");
    }

    #[test]
    fn its_failure_is_ours() {
        let (lines, result) = run("echo why; exit 3");
        assert_eq!(lines, ["why"]);
        result.expect_err("it fails");
    }
}
