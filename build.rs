//! Compiles the stylesheets that the code includes, and prepares release builds of the page for code
//! splitting; see `xtask/src/hooks/split.rs`.

#[path = "xtask/src/hooks/css.rs"]
mod css;

use std::{env, error::Error, fs, path::PathBuf};

const STYLES: &str = "static/style";

fn main() -> Result<(), Box<dyn Error>> {
    let env_is = |name, expected| env::var(name).is_ok_and(|value| value == expected);
    if env_is("PROFILE", "release") && env_is("CARGO_CFG_TARGET_FAMILY", "wasm") {
        // Keep the relocations in the linked module. The splitter derives the call graph from them.
        println!("cargo::rustc-link-arg-bin=page=--emit-relocs");
    }
    compile_styles()
}

/// Writes the compiled stylesheets to `OUT_DIR`, where `include_styles!` reads them.
fn compile_styles() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={STYLES}");
    let out_dir = PathBuf::from(env::var_os("OUT_DIR").ok_or("Cargo did not set OUT_DIR")?);
    let layouts = fs::read_to_string(css::LAYOUTS)?;
    for entry in fs::read_dir(STYLES)? {
        let entry = entry?;
        let path = entry.path();
        if path.is_file() && path.extension().is_some_and(|extension| extension == "css") {
            let compiled = css::compile(&fs::read_to_string(&path)?, &layouts)
                .map_err(|error| format!("{}: {error}", path.display()))?;
            fs::write(out_dir.join(entry.file_name()), compiled)?;
        }
    }
    Ok(())
}
