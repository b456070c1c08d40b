//! A copy of the built page that a test can modify, to simulate an update or a broken deployment.

use std::fs;
use std::path::{Path, PathBuf};

use static_site::build::fingerprint::{self, without_hash};
use test_support::programs::TempDir;

use crate::driver::required_env;
use crate::site_server::{Listener, SiteServer};

const DIRS: [&str; 3] = ["", "texts/", "lessons/"];

/// A copy of the built page. It is outside `dist/`, because other tests read every file in there.
pub struct SiteCopy {
    dir: TempDir,
}

impl SiteCopy {
    /// Copies the page for the named test.
    pub fn new(test: &str) -> Self {
        let dist = PathBuf::from(required_env("RAFT_WORKSHOP_DIST"));
        let copy = Self { dir: TempDir::new(test) };
        for dir in DIRS {
            fs::create_dir_all(copy.dir.0.join(dir)).expect("the directory is writable");
            for entry in fs::read_dir(dist.join(dir)).expect("the page is built") {
                let entry = entry.expect("the directory is readable");
                if entry.file_type().is_ok_and(|kind| kind.is_file()) {
                    let to = copy.dir.0.join(dir).join(entry.file_name());
                    fs::copy(entry.path(), to).expect("the file can be copied");
                }
            }
        }
        copy
    }

    pub fn dir(&self) -> &Path {
        &self.dir.0
    }

    /// Modifies a file.
    pub fn rewrite(&self, file: &str, change: impl FnOnce(String) -> String) {
        let path = self.dir.0.join(file);
        let before = String::from_utf8_lossy_owned(self.read(file));
        let after = change(before.clone());
        assert_ne!(after, before, "{file} did not change");
        // Remove the precompressed copies, which would still have the old content.
        for coding in ["br", "gz"] {
            let _ = fs::remove_file(self.dir.0.join(format!("{file}.{coding}")));
        }
        // Rename into place, so that a concurrent request never sees a partial file.
        let temporary = path.with_extension("new");
        fs::write(&temporary, after).expect("the file is writable");
        fs::rename(temporary, path).expect("the file is writable");
    }

    /// Serves the copy from its own port, with this `Cache-Control` header on every file.
    pub fn serve(&self, caching: &'static str) -> SiteServer {
        SiteServer::start(&self.dir.0, Listener::Page(caching))
    }

    /// Deploys a new version, in which one file has changed. `file` is its name without the hash.
    /// As in a real deployment, the previous version of the file is gone.
    ///
    /// The service worker changes last and in one step, because the browser may fetch it at any time.
    pub fn deploy_update(&self, file: &str, change: impl FnOnce(String) -> String) {
        let cached_files = || -> Vec<String> {
            self.files().into_iter().filter(|name| name != "service-worker.js").collect()
        };
        let names_and_digests = || -> Vec<String> {
            let digest = |name: &str| fingerprint::sha256(self.read(name));
            cached_files().iter().flat_map(|name| [format!("\"{name}\""), digest(name)]).collect()
        };
        let (files, before) = (cached_files(), names_and_digests());
        let name = files.iter().find(|name| without_hash(name) == file).expect("the file exists");
        self.rewrite(name, change);
        fingerprint::rename_files(&self.dir.0, &files).expect("the files can be renamed");
        self.rewrite("service-worker.js", |worker| {
            let worker = worker.replace("const VERSION = \"", "const VERSION = \"f");
            let changes = before.iter().zip(names_and_digests());
            changes.fold(worker, |worker, (old, new)| worker.replace(old, &new))
        });
    }

    /// Lists the page's files in the order of their plain names, without the compressed copies and
    /// the files that the page never requests.
    pub fn files(&self) -> Vec<String> {
        let mut files = Vec::new();
        for dir in DIRS {
            let entries = fs::read_dir(self.dir.0.join(dir)).expect("the directory is readable");
            let entries = entries.flatten().filter(|entry| entry.path().is_file());
            files.extend(entries.map(|entry| format!("{dir}{}", entry.file_name().display())));
        }
        let others = [".br", ".gz", ".stamp", "_headers", "raft-workshop.html"];
        files.retain(|name| !others.iter().any(|end| name.ends_with(end)));
        files.sort_by_key(|name| without_hash(name));
        files
    }

    /// Returns the content of a file.
    pub fn read(&self, file: &str) -> Vec<u8> {
        fs::read(self.dir.0.join(file)).expect("the file is readable")
    }

    /// Returns the name of the file with the given prefix and suffix.
    pub fn find(&self, start: &str, end: &str) -> String {
        let files = fs::read_dir(&self.dir.0).expect("the directory is readable").flatten();
        let names = files.map(|file| file.file_name().to_string_lossy().into_owned());
        let mut found = names.filter(|name| name.starts_with(start) && name.ends_with(end));
        found.next().unwrap_or_else(|| panic!("no file matches {start}…{end}"))
    }
}
