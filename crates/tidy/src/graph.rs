//! The files of a crate, and which of them uses which.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{fs, io};

use proc_macro2::TokenStream;

use super::paths::{Named, Segments};

/// How many times a name is followed through `pub use`s.
const MAX_HOPS: usize = 16;

/// The files of one crate by module path; `["log"]` is `src/log.rs` or `src/log/mod.rs`.
#[derive(Default, Debug)]
pub struct Files(BTreeMap<Segments, File>);

#[derive(Default, Debug)]
struct File {
    named: Named,
    /// The number of files in the circle for which a comment in this one gives the reason.
    excused: Option<usize>,
}

impl Files {
    /// Reads all source files under a crate's `src`.
    ///
    /// # Errors
    /// If a file can't be read or is not Rust.
    pub fn read(src: &Path) -> io::Result<Self> {
        let mut files = Self::default();
        for path in sources(src)? {
            let relative = path.strip_prefix(src).unwrap_or(&path).with_extension("");
            let mut module: Segments =
                relative.iter().map(|part| part.to_string_lossy().into_owned()).collect();
            if module.last().is_some_and(|last| ["mod", "lib", "main"].contains(&last.as_str())) {
                module.pop();
            }
            files.add(module, &fs::read_to_string(&path)?)?;
        }
        Ok(files)
    }

    /// Adds the file of a module.
    ///
    /// # Errors
    /// If it is not Rust.
    pub fn add(&mut self, module: Segments, code: &str) -> io::Result<()> {
        let tokens: TokenStream = code
            .parse()
            .map_err(|error: proc_macro2::LexError| io::Error::other(format!("{error}")))?;
        // The library and the binary of a package share the module path of the root.
        let file = self.0.entry(module).or_default();
        let named = Named::in_tokens(tokens);
        file.named.used.extend(named.used);
        file.named.passed_on.extend(named.passed_on);
        file.named.words.extend(named.words);
        file.named.inner.extend(named.inner);
        file.excused = file.excused.or(code.lines().find_map(size_of_circle));
        Ok(())
    }

    /// The modules that are files.
    pub(crate) fn modules(&self) -> impl Iterator<Item = &Segments> {
        self.0.keys()
    }

    /// Whether a comment in the file of a module gives the reason for a circle of this many files.
    pub(crate) fn excuses(&self, module: &Segments, size: usize) -> bool {
        self.0.get(module).is_some_and(|file| file.excused == Some(size))
    }

    /// The files that the file of a module uses.
    pub(crate) fn used_by(&self, module: &Segments) -> BTreeSet<&Segments> {
        let mut used = BTreeSet::new();
        if let Some(file) = self.0.get(module) {
            self.collect(module, &file.named, &mut used);
        }
        used.remove(module);
        used
    }

    fn collect<'a>(&'a self, here: &[String], named: &Named, used: &mut BTreeSet<&'a Segments>) {
        let paths = named.used.iter().filter_map(|path| self.absolute(here, path));
        used.extend(paths.filter_map(|path| self.file_of(&path, 0)));
        // What a file passes on and uses itself, it uses.
        let own = named.passed_on.iter().filter(|(name, _)| named.words.contains(*name));
        let own = own.filter_map(|(_, path)| self.absolute(here, path));
        used.extend(own.filter_map(|path| self.file_of(&path, 0)));
        for (name, inner) in &named.inner {
            self.collect(&[here, std::slice::from_ref(name)].concat(), inner, used);
        }
    }

    /// A path from the root of the crate; `None` if it leads out of the crate.
    fn absolute(&self, here: &[String], path: &[String]) -> Option<Segments> {
        let first = path.first()?.as_str();
        let ups = path.iter().take_while(|segment| *segment == "super").count();
        match first {
            "crate" => Some(path[1..].to_vec()),
            "self" => Some([here, &path[1..]].concat()),
            "super" => Some([here.get(..here.len().checked_sub(ups)?)?, &path[ups..]].concat()),
            _ => {
                let inside = [here, path].concat();
                self.0.contains_key(&inside[..=here.len()]).then_some(inside)
            }
        }
    }

    /// The file in which the thing at a path from the root stands.
    fn file_of(&self, path: &[String], hops: usize) -> Option<&Segments> {
        let (module, file) =
            (0..=path.len()).rev().find_map(|length| self.0.get_key_value(&path[..length]))?;
        let rest = &path[module.len()..];
        let passed_on = rest.first().and_then(|name| file.named.passed_on.get(name));
        let further = passed_on.and_then(|target| self.absolute(module, target));
        match further {
            Some(target) if hops < MAX_HOPS => {
                self.file_of(&[&target, &rest[1..]].concat(), hops + 1)
            }
            _ => Some(module),
        }
    }
}

/// The number in a line such as `// Cycle of 2 files: …`.
fn size_of_circle(line: &str) -> Option<usize> {
    line.trim_start().strip_prefix("// Cycle of ")?.split_once(" files: ")?.0.parse().ok()
}

/// All Rust files in a folder and below.
pub(crate) fn sources(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(sources(&path)?);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
    Ok(found)
}
