//! Writes to standard output and standard error.

use std::fmt;
use std::io::{self, BufWriter, ErrorKind, Write};
use std::process::ExitCode;

use clap::ValueEnum;

/// An output format.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, ValueEnum)]
pub enum Format {
    /// Human-readable text.
    #[default]
    Text,
    /// Machine-readable JSON.
    Json,
}

/// Returns buffered standard output. The caller must flush it.
pub fn stdout() -> impl Write {
    BufWriter::new(io::stdout().lock())
}

/// Writes a line to standard error, ignoring write errors.
pub fn print_diagnostic(line: fmt::Arguments) {
    let _ = writeln!(io::stderr(), "{line}");
}

/// The exit code for an I/O error or an invalid argument. Clap uses the same code for usage errors.
pub const ERROR_EXIT_CODE: u8 = 2;

/// Prints an error with its causes.
pub fn print_error(error: &anyhow::Error) {
    print_diagnostic(format_args!("error: {error:#}"));
}

/// Prints an error and returns the exit code for it.
pub fn report_error(error: &anyhow::Error) -> ExitCode {
    print_error(error);
    ExitCode::from(ERROR_EXIT_CODE)
}

/// The context of an error in writing to standard output.
pub const WRITE_FAILED: &str = "cannot write the result";

/// A writer that ignores a broken pipe. Once the reader closes the pipe, further output is
/// discarded.
pub struct IgnoreBrokenPipe<W>(pub W);

impl<W: Write> Write for IgnoreBrokenPipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self.0.write(bytes) {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(bytes.len()),
            result => result,
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self.0.flush() {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
            result => result,
        }
    }
}
