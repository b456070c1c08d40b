//! Assigns a number to each text in `keys.txt`, which `cargo xtask keys` writes. That file has only
//! the names of the texts and of their arguments, so rewording a text recompiles nothing.
//!
//! `key!("button-play")` looks up that number at compile time, so an unknown name is a compile
//! error and the names stay out of the page's binary. The compiled catalogs that the page downloads
//! use the same numbers. Each contains a fingerprint of the names, so that the page can detect a
//! catalog built for another version.

use std::path::PathBuf;
use std::{env, fs};

const KEYS: &str = include_str!("keys.txt");

fn main() {
    println!("cargo::rerun-if-changed=keys.txt");
    let names: Vec<&str> = KEYS.lines().filter_map(|line| line.split(' ').next()).collect();
    let mut generated = format!(
        "/// A hash of what a table and the binary must agree on: the sorted names of the\n\
         /// texts and of their variables.\n\
         pub(super) const FINGERPRINT: u64 = {:#x};\n\n\
         static NAMES: [&str; {}] = [\n",
        fingerprint(KEYS),
        names.len(),
    );
    for name in names {
        generated.push_str(&format!("    {name:?},\n"));
    }
    generated.push_str("];\n");
    let dir = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    fs::write(dir.join("names.rs"), generated).expect("the names can be written");
}

/// Hashes with FNV-1a, which gives the same result on every machine and compiler.
fn fingerprint(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}
