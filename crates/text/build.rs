//! Assigns a number to each text in `static/texts/en`, in alphabetical order of their names.
//!
//! `key!("button-play")` looks up that number at compile time, so an unknown name is a compile
//! error and the names stay out of the page's binary. The compiled catalogs that the page downloads
//! use the same numbers. Each contains a fingerprint of the names, so that the page can detect a
//! catalog built for another version.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::{env, fs};

const ENGLISH: &str = "../../static/texts/en";

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-changed={ENGLISH}");
    let files = fs::read_dir(ENGLISH).expect("static/texts/en can be listed").flatten();
    let files =
        files.map(|file| file.path()).filter(|path| path.extension() == Some("ftl".as_ref()));
    let source: String = files
        .map(|path| fs::read_to_string(path).expect("the catalog can be read") + "\n")
        .collect();
    let names: BTreeSet<&str> = source.lines().filter_map(name).collect();
    let hashed = names.iter().copied().chain(variable_names(&source));
    let mut generated = format!(
        "/// A hash of what a table and the binary must agree on: the sorted names of the\n\
         /// texts and of their variables.\n\
         pub(super) const FINGERPRINT: u64 = {:#x};\n\n\
         static NAMES: [&str; {}] = [\n",
        fingerprint(hashed),
        names.len(),
    );
    for name in names {
        generated.push_str(&format!("    {name:?},\n"));
    }
    generated.push_str("];\n");
    let dir = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(dir.join("names.rs"), generated).expect("the names can be written");
}

/// Returns the name of the text that starts on this line. All other Fluent lines start with `#`,
/// `-`, a space or a brace.
fn name(line: &str) -> Option<&str> {
    let (name, _) = line.split_once('=')?;
    let name = name.trim_end();
    name.starts_with(|c: char| c.is_ascii_alphabetic()).then_some(name)
}

/// Returns the variable names, sorted.
fn variable_names(source: &str) -> BTreeSet<&str> {
    let ends_name = |c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_';
    let texts = source.lines().filter(|line| !line.starts_with('#'));
    let after_dollar = texts.flat_map(|line| line.split('$').skip(1));
    after_dollar.filter_map(|rest| rest.split(ends_name).next()).collect()
}

/// Hashes with FNV-1a, which gives the same result on every machine and compiler.
fn fingerprint<'a>(names: impl Iterator<Item = &'a str>) -> u64 {
    let bytes = names.flat_map(|name| name.bytes().chain([b'\n']));
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}
