//! Prepares release builds of the page for code splitting; see `xtask/src/hooks/split.rs`.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let env_is = |name, expected| env::var(name).is_ok_and(|value| value == expected);
    if env_is("PROFILE", "release") && env_is("CARGO_CFG_TARGET_FAMILY", "wasm") {
        // Keep the relocations in the linked module. The splitter derives the call graph from them.
        println!("cargo::rustc-link-arg-bin=page=--emit-relocs");
    }
}
