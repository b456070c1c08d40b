//! Writes an output file so that a command that fails leaves the existing one as it was.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow};
use atomic_write_file::AtomicWriteFile;

/// The directories whose entries stand for files that are already open, as `/dev/stdout` does.
const DESCRIPTOR_DIRECTORIES: [&str; 2] = ["/dev/fd", "/proc"];

/// The longest chain of symbolic links that Linux follows.
const MAX_LINKS: usize = 40;

/// An output file. The content of an ordinary one takes effect only on [`OutputFile::commit`].
pub struct OutputFile {
    /// The path as the user typed it.
    path: PathBuf,
    destination: Destination,
}

enum Destination {
    Ordinary(AtomicWriteFile),
    /// A pipe, a device or an open file.
    Direct(File),
}

impl OutputFile {
    /// Prepares to write `path`, without changing a file that is there.
    ///
    /// # Errors
    /// Fails if the file cannot be written.
    pub fn create(path: &Path) -> Result<Self> {
        let destination = open(path).map_err(|error| write_error(path, error))?;
        Ok(Self { path: path.to_owned(), destination })
    }

    /// Returns whether the output reaches its destination before it is committed.
    pub fn is_direct(&self) -> bool {
        matches!(self.destination, Destination::Direct(_))
    }

    /// Replaces the file with what has been written.
    ///
    /// # Errors
    /// Fails if the file cannot be replaced.
    pub fn commit(self) -> Result<()> {
        let Destination::Ordinary(file) = self.destination else { return Ok(()) };
        file.commit().map_err(|error| write_error(&self.path, error))
    }
}

impl Write for OutputFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match &mut self.destination {
            Destination::Ordinary(file) => file.write(bytes),
            Destination::Direct(file) => file.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn open(path: &Path) -> io::Result<Destination> {
    let target = link_target(path);
    #[cfg(unix)]
    if let Some(stream) = standard_stream(&target) {
        return stream.map(Destination::Direct);
    }
    if target.to_string_lossy().trim_suffix('.').ends_with(std::path::is_separator) {
        return Err(ErrorKind::IsADirectory.into());
    }
    // This also rejects a read-only file, which renaming would replace, and a loop of links.
    let existing = match File::options().append(true).open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        opened => Some(opened?),
    };
    let options = &mut AtomicWriteFile::options();
    // Fail rather than take the file away from its owner.
    #[cfg(unix)]
    atomic_write_file::unix::OpenOptionsExt::preserve_owner(options, true);
    match existing {
        Some(file) if is_descriptor(&target) || !target.is_file() => Ok(Destination::Direct(file)),
        _ => options.open(target).map(Destination::Ordinary),
    }
}

/// Duplicates standard output or standard error, if `path` stands for it. Opening the path instead
/// would give the file a second offset, and the two would overwrite each other.
#[cfg(unix)]
fn standard_stream(path: &Path) -> Option<io::Result<File>> {
    use std::os::fd::AsFd;

    let descriptor = match path.to_str()? {
        "/dev/fd/1" | "/proc/self/fd/1" => io::stdout().as_fd().try_clone_to_owned(),
        "/dev/fd/2" | "/proc/self/fd/2" => io::stderr().as_fd().try_clone_to_owned(),
        _ => return None,
    };
    Some(descriptor.map(File::from))
}

fn is_descriptor(path: &Path) -> bool {
    DESCRIPTOR_DIRECTORIES.iter().any(|directory| path.starts_with(directory))
}

/// Follows symbolic links up to a descriptor or a file, which need not exist yet.
fn link_target(path: &Path) -> PathBuf {
    let mut target = path.to_owned();
    for _ in 0..MAX_LINKS {
        let (false, Ok(link)) = (is_descriptor(&target), fs::read_link(&target)) else { break };
        target.pop();
        target.push(link);
    }
    target
}

fn write_error(path: &Path, error: io::Error) -> anyhow::Error {
    // Windows reports a directory as a permission error.
    let kind = if path.is_dir() { ErrorKind::IsADirectory } else { error.kind() };
    let path = path.display();
    match kind {
        ErrorKind::NotFound => anyhow!("cannot write {path}: its directory does not exist"),
        ErrorKind::IsADirectory => anyhow!("cannot write {path}: the path names a directory"),
        ErrorKind::PermissionDenied => anyhow!("cannot write {path}: permission denied"),
        _ => anyhow!(error).context(format!("cannot write {path}")),
    }
}
