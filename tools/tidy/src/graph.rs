//! Works out which of a crate's source files depend on which others, by resolving the paths that
//! each file mentions.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{fs, io};

use proc_macro2::TokenStream;

use super::paths::{Mentions, Segments};

/// The maximum number of `pub use` re-exports to follow for one name.
const MAX_HOPS: usize = 16;

/// The files of one crate, by module path. `["log"]` is `src/log.rs` or `src/log/mod.rs`.
#[derive(Default, Debug)]
pub struct Files(BTreeMap<Segments, Mentions>);

impl Files {
    /// Reads all source files under a crate's `src` directory.
    ///
    /// # Errors
    /// Fails if a file cannot be read or is not valid Rust.
    pub fn read(src: &Path) -> io::Result<Self> {
        let mut files = Self::default();
        for path in sources(src)? {
            let relative = path.trim_prefix(src).with_extension("");
            let mut module: Segments =
                relative.iter().map(|part| part.to_string_lossy().into_owned()).collect();
            if module.last().is_some_and(|last| ["mod", "lib", "main"].contains(&last.as_str())) {
                module.pop();
            }
            files.add(module, &fs::read_to_string(&path)?)?;
        }
        Ok(files)
    }

    /// Adds the source of a module.
    ///
    /// # Errors
    /// Fails if the code is not valid Rust.
    pub fn add(&mut self, module: Segments, code: &str) -> io::Result<()> {
        let tokens: TokenStream = code
            .parse()
            .map_err(|error: proc_macro2::LexError| io::Error::other(format!("{error}")))?;
        // `lib.rs` and `main.rs` both have the empty module path, so merge with any existing entry.
        let file = self.0.entry(module).or_default();
        let mentions = Mentions::in_tokens(tokens);
        file.used.extend(mentions.used);
        file.reexports.extend(mentions.reexports);
        file.identifiers.extend(mentions.identifiers);
        file.inline_modules.extend(mentions.inline_modules);
        Ok(())
    }

    /// Iterates over the modules that have their own file.
    pub(crate) fn modules(&self) -> impl Iterator<Item = &Segments> {
        self.0.keys()
    }

    /// Returns the files that this module's file depends on.
    pub(crate) fn dependencies(&self, module: &Segments) -> BTreeSet<&Segments> {
        let mut used = BTreeSet::new();
        if let Some(file) = self.0.get(module) {
            self.collect(module, file, &mut used);
        }
        used.remove(module);
        used
    }

    /// Finds the files that the module `current` and its inline modules refer to, and adds them to
    /// `used`.
    fn collect<'a>(
        &'a self,
        current: &[String],
        mentions: &Mentions,
        used: &mut BTreeSet<&'a Segments>,
    ) {
        let paths = mentions.used.iter().filter_map(|path| self.absolute(current, path));
        used.extend(paths.filter_map(|path| self.defining_file(&path, 0)));
        // A re-export counts as a dependency only if the module's own code also uses the name.
        let used_reexports =
            mentions.reexports.iter().filter(|(name, _)| mentions.identifiers.contains(*name));
        let used_reexports = used_reexports.filter_map(|(_, path)| self.absolute(current, path));
        used.extend(used_reexports.filter_map(|path| self.defining_file(&path, 0)));
        for (name, inner) in &mentions.inline_modules {
            self.collect(&[current, std::slice::from_ref(name)].concat(), inner, used);
        }
    }

    /// Converts a path that appears in the module `current` into a path from the crate root.
    /// Returns `None` if the path refers to another crate.
    fn absolute(&self, current: &[String], path: &[String]) -> Option<Segments> {
        let first = path.first()?.as_str();
        let super_count = path.iter().take_while(|segment| *segment == "super").count();
        match first {
            "crate" => Some(path[1..].to_vec()),
            "self" => Some([current, &path[1..]].concat()),
            "super" => Some(
                [current.get(..current.len().checked_sub(super_count)?)?, &path[super_count..]]
                    .concat(),
            ),
            _ => {
                let child_path = [current, path].concat();
                self.0.contains_key(&child_path[..=current.len()]).then_some(child_path)
            }
        }
    }

    /// Returns the file that defines the item at an absolute path, following re-exports.
    fn defining_file(&self, path: &[String], hops: usize) -> Option<&Segments> {
        let (module, file) =
            (0..=path.len()).rev().find_map(|length| self.0.get_key_value(&path[..length]))?;
        let rest = &path[module.len()..];
        let reexports = rest.first().and_then(|name| file.reexports.get(name));
        let reexport_target = reexports.and_then(|target| self.absolute(module, target));
        match reexport_target {
            Some(target) if hops < MAX_HOPS => {
                self.defining_file(&[&target, &rest[1..]].concat(), hops + 1)
            }
            _ => Some(module),
        }
    }
}

/// Returns all Rust files under a directory.
pub(crate) fn sources(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(sources(&path)?);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
    Ok(found)
}
