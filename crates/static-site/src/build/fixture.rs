//! A temporary workspace for the tests.

use std::path::PathBuf;
use std::{env, fs, process};

/// A workspace with one source file. It is removed on drop.
pub(super) struct Workspace(pub(super) PathBuf);

impl Workspace {
    /// Creates the workspace. The name must be unique among the tests.
    pub(super) fn new(name: &str) -> Self {
        let workspace =
            Self(env::temp_dir().join(format!("raft-workshop-{name}-{}", process::id())));
        workspace.write("src/lib.rs", "one");
        workspace
    }

    pub(super) fn write(&self, name: &str, text: &str) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().expect("a file has a parent"))
            .expect("the directory is writable");
        fs::write(path, text).expect("the file is writable");
    }
}

impl Drop for Workspace {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}
