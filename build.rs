//! Prepares release builds of the page for code splitting; see `xtask/src/hooks/split.rs`.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is = |name, value| env::var(name).is_ok_and(|is| is == value);
    if is("PROFILE", "release") && is("CARGO_CFG_TARGET_FAMILY", "wasm") {
        // The splitter derives the call graph from the relocations.
        println!("cargo::rustc-link-arg-bin=page=--emit-relocs");
    }
}
