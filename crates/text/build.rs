//! Gives every text of `static/texts/en` a number: its place among their names in order.
//!
//! `key!("button-play")` finds that number while the program is compiled; a name that is not in the
//! file does not compile, and no names travel with the page. The page's tables of texts go by the
//! same numbers; a fingerprint tells whether a table was made for this program.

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
    let agreed = names.iter().copied().chain(named_things(&source));
    let mut generated = format!(
        "/// A number for what a table of texts and the program have to agree on: the names of the\n\
         /// texts, in order, and of what is filled in.\n\
         pub(super) const FINGERPRINT: u64 = {:#x};\n\n\
         static NAMES: [&str; {}] = [\n",
        fingerprint(agreed),
        names.len(),
    );
    for name in names {
        generated.push_str(&format!("    {name:?},\n"));
    }
    generated.push_str("];\n");
    let folder = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo names a folder"));
    fs::write(folder.join("names.rs"), generated).expect("the names can be written");
}

/// The name of the text that begins in this line. Fluent's other lines begin with `#`, `-`, a space
/// or a brace.
fn name(line: &str) -> Option<&str> {
    let (name, _) = line.split_once('=')?;
    let name = name.trim_end();
    name.starts_with(|c: char| c.is_ascii_alphabetic()).then_some(name)
}

/// The names behind `$`, in order.
fn named_things(source: &str) -> BTreeSet<&str> {
    let is_over = |c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_';
    let texts = source.lines().filter(|line| !line.starts_with('#'));
    let behind = texts.flat_map(|line| line.split('$').skip(1));
    behind.filter_map(|rest| rest.split(is_over).next()).collect()
}

/// FNV-1a: the same on every machine and with every compiler.
fn fingerprint<'a>(words: impl Iterator<Item = &'a str>) -> u64 {
    let bytes = words.flat_map(|word| word.bytes().chain([b'\n']));
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}
