//! Makes the built page installable and usable offline: the manifest with its icons, and the
//! service worker with the list of all files.

use std::{fs, path::Path};

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use super::files::files_in;
use crate::project;

/// The folder with the files needed for that, besides those that Trunk has built.
const FOLDER: &str = "static/install";

/// The file that the browser runs to keep the others.
const WORKER: &str = "service-worker.js";

/// Puts the manifest, the icons and the service worker into the built page.
///
/// # Errors
/// When a file cannot be read or written.
pub fn add(dist: &Path) -> Result<()> {
    let source = project::root().join(FOLDER);
    for name in files_in(&source)? {
        fs::copy(source.join(&name), dist.join(&name)).with_context(|| name.clone())?;
    }
    let index = dist.join("index.html");
    let html = fs::read_to_string(&index)?;
    let link = "<link rel=\"manifest\" href=\"manifest.webmanifest\"></head>";
    fs::write(&index, html.replacen("</head>", link, 1))?;

    let files: Vec<String> = files_in(dist)?.into_iter().filter(|name| name != WORKER).collect();
    let mut hashes = Vec::new();
    for name in &files {
        hashes.push(hex(&Sha256::digest(fs::read(dist.join(name))?)));
    }
    let worker = fs::read_to_string(source.join(WORKER))?;
    fs::write(dist.join(WORKER), with_list(&worker, &files, &hashes)?)?;
    Ok(())
}

/// The service worker with the list of files and a name for the version.
fn with_list(worker: &str, files: &[String], hashes: &[String]) -> Result<String> {
    // Names of files and digits are plain, for which Rust's quoting is JavaScript's.
    let list: Vec<String> =
        files.iter().zip(hashes).map(|(name, hash)| format!("{name:?}: {hash:?}")).collect();
    let list = list.join(", ");
    let version = hex(&Sha256::digest(&list));
    let mut text = worker.to_owned();
    for (empty, filled) in [
        ("const FILES = {};", format!("const FILES = {{ {list} }};")),
        ("const VERSION = \"\";", format!("const VERSION = {:?};", &version[..16])),
    ] {
        if !text.contains(empty) {
            anyhow::bail!("there is no line `{empty}` in {FOLDER}/{WORKER}");
        }
        text = text.replacen(empty, &filled, 1);
    }
    Ok(text)
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_content_is_another_version() {
        let worker = fs::read_to_string(project::root().join(FOLDER).join(WORKER));
        let worker = worker.expect("the service worker is there");
        let files = ["a.js".to_owned()];
        let one = with_list(&worker, &files, &["12".to_owned()]).expect("it has both lines");
        let two = with_list(&worker, &files, &["34".to_owned()]).expect("it has both lines");
        assert!(one.contains("const FILES = { \"a.js\": \"12\" };"), "{one}");
        let version =
            |text: &str| text.lines().find(|line| line.contains("VERSION =")).map(str::to_owned);
        assert_ne!(version(&one), version(&two));
    }

    #[test]
    fn a_worker_without_its_lines_is_refused() {
        with_list("", &[], &[]).expect_err("there is nothing to fill in");
    }
}
