//! Writes an output file so that a command that fails leaves the existing one as it was.

use std::fs::{self, File, Metadata};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow};
use tempfile::{Builder, NamedTempFile, TempPath};

/// An output file, whose content takes effect only on [`OutputFile::commit`].
pub struct OutputFile {
    /// The path as the user typed it.
    path: PathBuf,
    file: File,
    /// The temporary path of `file`, which is removed on drop. It is `None` for a pipe or a device,
    /// which is written directly.
    draft: Option<TempPath>,
}

impl OutputFile {
    /// Prepares to write `path`, without changing a file that is there.
    ///
    /// # Errors
    /// Fails if the file cannot be written.
    pub fn create(path: &Path) -> Result<Self> {
        let (file, draft) = open(path).map_err(|error| write_error(path, error))?;
        Ok(Self { path: path.to_owned(), file, draft })
    }

    /// Returns whether the output reaches its destination before it is committed.
    pub fn is_direct(&self) -> bool {
        self.draft.is_none()
    }

    /// Replaces the file with what has been written.
    ///
    /// # Errors
    /// Fails if the file cannot be replaced.
    pub fn commit(self) -> Result<()> {
        let Some(draft) = self.draft else { return Ok(()) };
        replace(&self.path, self.file, draft).map_err(|error| write_error(&self.path, error))
    }
}

impl Write for OutputFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.file.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

fn open(path: &Path) -> io::Result<(File, Option<TempPath>)> {
    let draft = match fs::metadata(path) {
        Ok(existing) if existing.is_file() => draft_to_replace(path, &existing)?,
        Ok(_) => return Ok((File::create(path)?, None)),
        Err(error) if error.kind() == ErrorKind::NotFound => draft_beside(path)?,
        Err(error) => return Err(error),
    };
    let (file, draft) = draft.into_parts();
    Ok((file, Some(draft)))
}

fn draft_to_replace(path: &Path, existing: &Metadata) -> io::Result<NamedTempFile> {
    // Renaming would replace even a read-only file.
    File::options().write(true).open(path)?;
    match draft_beside(path) {
        Ok(draft) => {
            // Some file systems have no permissions to set.
            let _ = draft.as_file().set_permissions(existing.permissions());
            Ok(draft)
        }
        // A writable file can be in a directory that is not.
        Err(error) if error.kind() == ErrorKind::PermissionDenied => NamedTempFile::new(),
        Err(error) => Err(error),
    }
}

/// Creates a temporary file, with the usual permissions, in the directory of the file at `path`.
fn draft_beside(path: &Path) -> io::Result<NamedTempFile> {
    let target = link_target(path);
    let directory = target.parent().unwrap_or(Path::new(""));
    Builder::new().prefix(".raft-workshop-").make_in(directory, |draft| File::create_new(draft))
}

fn replace(path: &Path, file: File, draft: TempPath) -> io::Result<()> {
    // A full disk may be reported only now.
    file.sync_all()?;
    drop(file);
    let Err(failure) = draft.persist(link_target(path)) else { return Ok(()) };
    match failure.error.kind() {
        // A file that is a mount point, or whose directory is read-only, can only be overwritten.
        ErrorKind::ResourceBusy | ErrorKind::CrossesDevices | ErrorKind::PermissionDenied => {
            io::copy(&mut File::open(&failure.path)?, &mut File::create(path)?).map(drop)
        }
        _ => Err(failure.error),
    }
}

/// Follows symbolic links, even to a file that does not exist yet. They must not form a loop.
fn link_target(path: &Path) -> PathBuf {
    let mut target = path.to_owned();
    while let Ok(link) = fs::read_link(&target) {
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
        ErrorKind::IsADirectory => anyhow!("cannot write {path}: it is a directory"),
        ErrorKind::PermissionDenied => anyhow!("cannot write {path}: permission denied"),
        _ => anyhow!(error).context(format!("cannot write {path}")),
    }
}
