//! Names each file of the built page after the hash of its bytes.
//!
//! A name then always refers to the same content, so no cache can mix the files of two versions. The
//! page's code keeps using the plain names, and looks them up in a list in `index.html`.

use std::ops::RangeInclusive;
use std::path::Path;
use std::{fs, io};

use sha2::{Digest, Sha256};

use crate::response::INDEX;

/// The files whose URL must stay the same in every version.
pub const UNHASHED: [&str; 3] = [INDEX, "manifest.webmanifest", "service-worker.js"];

/// The lengths that a hash in a file name can have. Ours are the shortest, and Trunk's are longer.
const HASH_DIGITS: RangeInclusive<usize> = 12..=16;

/// The start of the element in `index.html` that lists the hashed names.
const LIST: &str = "<meta name=\"files\" content=\"";

/// Renames `files`, which are paths relative to `dir`, and updates the references to them. A hash
/// that a name already has is replaced.
///
/// # Errors
/// Fails if a file cannot be read or written, if scripts refer to each other in a cycle, or if
/// `index.html` has no list of files.
pub fn rename_files(dir: &Path, files: &[String]) -> io::Result<()> {
    let mut pending: Vec<&str> =
        files.iter().map(String::as_str).filter(|name| !UNHASHED.contains(name)).collect();
    let mut renamed: Vec<(&str, String)> = Vec::new();
    while !pending.is_empty() {
        let name = pending.remove(first_without_references(dir, &pending)?);
        if name.ends_with(".js") {
            rewrite(&dir.join(name), |script| replace(script, &renamed, &SCRIPT_REFERENCES))?;
        }
        let hashed = with_hash(name, &fs::read(dir.join(name))?);
        fs::rename(dir.join(name), dir.join(&hashed))?;
        renamed.push((name, hashed));
    }
    for name in files.iter().filter(|name| *name != INDEX && UNHASHED.contains(&name.as_str())) {
        rewrite(&dir.join(name), |text| replace(text, &renamed, &SCRIPT_REFERENCES))?;
    }
    let page = replace(fs::read_to_string(dir.join(INDEX))?, &renamed, &PAGE_REFERENCES);
    let parts = page.split_once(LIST).and_then(|(head, it)| Some((head, it.split_once('"')?.1)));
    let (head, rest) = parts.ok_or_else(|| io::Error::other("index.html has no list of files"))?;
    let names: Vec<&str> = renamed.iter().map(|(_, hashed)| hashed.as_str()).collect();
    fs::write(dir.join(INDEX), format!("{head}{LIST}{}\"{rest}", names.join(" ")))
}

/// The text before and after a file name that a script refers to.
const SCRIPT_REFERENCES: [(&str, &str); 3] = [("'", "'"), ("'./", "'"), ("\"", "\"")];

/// The same for `index.html`. Its inline scripts must not change, because the Content Security
/// Policy has their hashes.
const PAGE_REFERENCES: [(&str, &str); 3] =
    [("href=\"", "\""), ("href=\"./", "\""), ("url(\"", "\"")];

/// Finds a file that refers to none of the others, so that its bytes are final.
fn first_without_references(dir: &Path, files: &[&str]) -> io::Result<usize> {
    for (nth, name) in files.iter().enumerate() {
        let is_script = name.ends_with(".js");
        let script = if is_script { fs::read_to_string(dir.join(name))? } else { String::new() };
        let refers_to = |other: &&str| {
            let mut forms = SCRIPT_REFERENCES.iter();
            other != name
                && forms.any(|(open, close)| script.contains(&[open, *other, close].concat()))
        };
        if !files.iter().any(refers_to) {
            return Ok(nth);
        }
    }
    Err(io::Error::other(format!("these scripts refer to each other: {}", files.join(", "))))
}

fn replace(mut text: String, renamed: &[(&str, String)], forms: &[(&str, &str)]) -> String {
    for (old, new) in renamed {
        for (open, close) in forms {
            text = text.replace(&format!("{open}{old}{close}"), &format!("{open}{new}{close}"));
        }
    }
    text
}

fn rewrite(path: &Path, change: impl FnOnce(String) -> String) -> io::Result<()> {
    fs::write(path, change(fs::read_to_string(path)?))
}

/// Returns the name that a file with these bytes gets, such as `presenter-84c810752949_bg.wasm`.
pub fn with_hash(file: &str, bytes: &[u8]) -> String {
    let plain = without_hash(file);
    let (stem, rest) = plain.split_at(plain.find(['.', '_']).unwrap_or(plain.len()));
    format!("{stem}-{}{rest}", &sha256(bytes)[..*HASH_DIGITS.start()])
}

/// Returns the SHA-256 hash of the bytes in hexadecimal.
pub fn sha256(bytes: impl AsRef<[u8]>) -> String {
    base16ct::lower::encode_string(&Sha256::digest(bytes))
}

/// Removes the hash from a file name, if it has one.
pub fn without_hash(file: &str) -> String {
    let plain = file.match_indices('-').find_map(|(dash, _)| {
        let rest = &file[dash + 1..];
        let end = rest.find(|letter: char| !letter.is_ascii_hexdigit())?;
        let is_hash = HASH_DIGITS.contains(&end) && rest[end..].starts_with(['.', '_']);
        is_hash.then(|| [&file[..dash], &rest[end..]].concat())
    });
    plain.unwrap_or_else(|| file.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::build::fixture::Workspace;

    const PAGE: &str = "<meta name=\"files\" content=\"\"><link href=\"./a_loader.js\">\
                        <script>load(\"a_loader.js\")</script>";

    /// Renames the files of a site whose module has the given content. Returns `index.html`.
    fn build(test: &str, module: &str) -> io::Result<String> {
        let site = Workspace::new(test);
        let files = [
            ("a_loader.js", "import './a.js'"),
            ("a.js", "new URL('a-0123456789abcdef_bg.wasm')"),
            ("a-0123456789abcdef_bg.wasm", module),
            ("texts/en.txt", "texts"),
            (INDEX, PAGE),
        ];
        files.iter().for_each(|(name, text)| site.write(name, text));
        rename_files(&site.0, &files.map(|(name, _)| name.to_owned()))?;
        let page = fs::read_to_string(site.0.join(INDEX))?;
        for name in names(&page) {
            let text = fs::read_to_string(site.0.join(name))?;
            assert_eq!(with_hash(name, text.as_bytes()), name);
            assert!(text.split('\'').nth(1).is_none_or(|it| site.0.join(it).exists()), "{text}");
        }
        Ok(page)
    }

    fn names(page: &str) -> Vec<&str> {
        page.split('"').nth(3).unwrap_or_default().split(' ').collect()
    }

    #[test]
    fn a_change_renames_the_file_and_the_scripts_that_lead_to_it() -> io::Result<()> {
        let (old, new) = (build("fingerprint-old", "one")?, build("fingerprint-new", "two")?);
        let kept = names(&new).into_iter().filter(|name| names(&old).contains(name));
        assert_eq!(kept.map(without_hash).collect::<Vec<_>>(), ["texts/en.txt"]);
        assert_eq!(names(&new).len(), 4);
        assert!(new.contains("href=\"./a-") && new.contains("load(\"a_loader.js\")"), "{new}");
        Ok(())
    }

    #[test]
    fn only_a_hash_is_removed_from_a_name() {
        for (file, plain) in [
            ("page-84c810752949292a_bg.wasm", "page_bg.wasm"),
            ("texts/en-later-56abb632ed71.txt", "texts/en-later.txt"),
            ("source-sans-3-latin.woff2", "source-sans-3-latin.woff2"),
            ("icon-512.png", "icon-512.png"),
        ] {
            assert_eq!(without_hash(file), plain);
        }
    }
}
