//! Makes the built page installable and usable offline by adding a web app manifest, icons and a
//! service worker.

use std::{fs, path::Path};

use anyhow::{Context, Result};
use static_site::build::fingerprint::sha256;

use super::files::files_in;
use crate::project;

/// The directory with the manifest, the icons and the service worker's template.
const DIR: &str = "static/install";

/// The file name of the service worker, which caches all other files.
const WORKER: &str = "service-worker.js";

/// Adds the manifest, the icons and the script that registers the service worker.
///
/// # Errors
/// Fails if a file cannot be read or written.
pub fn add_manifest(dist: &Path) -> Result<()> {
    let source = project::root().join(DIR);
    for name in files_in(&source)?.into_iter().filter(|name| name != WORKER) {
        fs::copy(source.join(&name), dist.join(&name)).with_context(|| name.clone())?;
    }
    let index = dist.join("index.html");
    let html = fs::read_to_string(&index)?;
    let link = "<link rel=\"manifest\" href=\"manifest.webmanifest\"></head>";
    Ok(fs::write(&index, html.replacen("</head>", link, 1))?)
}

/// Adds the service worker. All other files must have their final names and contents.
///
/// # Errors
/// Fails if a file cannot be read or written.
pub fn add_worker(dist: &Path) -> Result<()> {
    let files = files_in(dist)?;
    let mut hashes = Vec::new();
    for name in &files {
        hashes.push(sha256(fs::read(dist.join(name))?));
    }
    let worker = fs::read_to_string(project::root().join(DIR).join(WORKER))?;
    fs::write(dist.join(WORKER), fill_template(&worker, &files, &hashes)?)?;
    Ok(())
}

/// Fills in the service worker's template with each file's name and hash. Also fills in a version
/// string, which changes whenever any name or hash changes.
fn fill_template(worker: &str, files: &[String], hashes: &[String]) -> Result<String> {
    // File names and hashes are plain ASCII, so their `Debug` form is valid JavaScript.
    let list: Vec<String> =
        files.iter().zip(hashes).map(|(name, hash)| format!("{name:?}: {hash:?}")).collect();
    let list = list.join(", ");
    let version = sha256(&list);
    let mut text = worker.to_owned();
    for (placeholder, filled) in [
        ("const FILES = {};", format!("const FILES = {{ {list} }};")),
        ("const VERSION = \"\";", format!("const VERSION = {:?};", &version[..16])),
    ] {
        if !text.contains(placeholder) {
            anyhow::bail!("{DIR}/{WORKER} does not contain `{placeholder}`");
        }
        text = text.replacen(placeholder, &filled, 1);
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_version_changes_with_file_contents() {
        let worker = fs::read_to_string(project::root().join(DIR).join(WORKER));
        let worker = worker.expect("the template exists");
        let files = ["a.js".to_owned()];
        let one =
            fill_template(&worker, &files, &["12".to_owned()]).expect("the template is valid");
        let two =
            fill_template(&worker, &files, &["34".to_owned()]).expect("the template is valid");
        assert!(one.contains("const FILES = { \"a.js\": \"12\" };"), "{one}");
        let version =
            |text: &str| text.lines().find(|line| line.contains("VERSION =")).map(str::to_owned);
        assert_ne!(version(&one), version(&two));
    }

    #[test]
    fn a_template_without_placeholders_is_rejected() {
        fill_template("", &[], &[]).expect_err("the placeholders are missing");
    }
}
