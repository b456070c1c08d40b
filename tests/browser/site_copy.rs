//! A copy of the built page that a test can modify, to simulate an update or a broken deployment.

use std::fs;
use std::path::{Path, PathBuf};
use std::process;

use sha2::{Digest, Sha256};

/// A copy of the built page in a subdirectory of the same site. Dropping it removes the directory.
pub struct SiteCopy {
    dir: PathBuf,
    /// The directory's name, relative to the page.
    pub name: String,
}

impl SiteCopy {
    /// The content of a file that has changed in the new version.
    pub const ANOTHER_VERSION: &str = "another version";

    /// Copies the page for the named test.
    pub fn new(test: &str) -> Self {
        let dist = Path::new(env!("CARGO_MANIFEST_DIR")).join("dist");
        let name = format!("copy-{test}-{}", process::id());
        let copy = Self { dir: dist.join(&name), name };
        for dir in ["", "texts", "lessons"] {
            fs::create_dir_all(copy.dir.join(dir)).expect("the directory is writable");
            for entry in fs::read_dir(dist.join(dir)).expect("the page is built") {
                let entry = entry.expect("the directory is readable");
                if entry.file_type().is_ok_and(|kind| kind.is_file()) {
                    let to = copy.dir.join(dir).join(entry.file_name());
                    fs::copy(entry.path(), to).expect("the file can be copied");
                }
            }
        }
        copy
    }

    /// Modifies a file.
    pub fn rewrite(&self, file: &str, change: impl FnOnce(String) -> String) {
        let path = self.dir.join(file);
        let before = fs::read(&path).expect("the file is readable");
        let before = String::from_utf8_lossy(&before).into_owned();
        let after = change(before.clone());
        assert_ne!(after, before, "{file} did not change");
        // Remove the precompressed copies, which would still have the old content.
        for coding in ["br", "gz"] {
            let _ = fs::remove_file(self.dir.join(format!("{file}.{coding}")));
        }
        // Rename into place, so that a concurrent request never sees a partial file.
        let temporary = path.with_extension("new");
        fs::write(&temporary, after).expect("the file is writable");
        fs::rename(temporary, path).expect("the file is writable");
    }

    /// Simulates the deployment of a new version, in which the content of each given file is
    /// [`ANOTHER_VERSION`](Self::ANOTHER_VERSION).
    pub fn deploy_update(&self, files: &[&str]) {
        let hash = format!("{:x}", Sha256::digest(Self::ANOTHER_VERSION));
        for file in files {
            self.rewrite(file, |_| Self::ANOTHER_VERSION.to_owned());
        }
        self.rewrite("service-worker.js", |mut worker| {
            for file in files {
                let entry = format!("{file:?}: \"");
                let start =
                    worker.find(&entry).expect("the service worker lists the file") + entry.len();
                worker.replace_range(start..start + hash.len(), &hash);
            }
            worker.replace("const VERSION = \"", "const VERSION = \"f")
        });
    }

    /// Returns the name of the file with the given prefix and suffix.
    pub fn find(&self, start: &str, end: &str) -> String {
        let files = fs::read_dir(&self.dir).expect("the directory is readable").flatten();
        let names = files.map(|file| file.file_name().to_string_lossy().into_owned());
        let mut found = names.filter(|name| name.starts_with(start) && name.ends_with(end));
        found.next().unwrap_or_else(|| panic!("no file matches {start}…{end}"))
    }
}

impl Drop for SiteCopy {
    fn drop(&mut self) {
        // Ignore errors, because the next build of the page removes anything left over.
        let _ = fs::remove_dir_all(&self.dir);
    }
}
