//! `wasm-bindgen`, with only the options that Trunk and `cargo xtask split` pass for this page.
//!
//! The official program takes much longer to compile, because it comes with a test runner and its web server.

use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use lexopt::{Arg, ValueExt};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.omit_default_module_path(false);
    let (mut arguments, mut out_dir) = (lexopt::Parser::from_env(), None);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("version") => {
                println!("wasm-bindgen {}", wasm_bindgen_shared::version());
                return Ok(());
            }
            Arg::Long("target") => ensure!(arguments.value()? == "web", "the target must be `web`"),
            Arg::Long("out-dir") => out_dir = Some(PathBuf::from(arguments.value()?)),
            Arg::Long("out-name") => _ = bindgen.out_name(&arguments.value()?.string()?),
            Arg::Long("no-typescript") => _ = bindgen.typescript(false),
            Arg::Long("keep-lld-exports") => _ = bindgen.keep_lld_exports(true),
            Arg::Value(module) => _ = bindgen.input_path(module),
            other => return Err(other.unexpected().into()),
        }
    }
    bindgen.generate(out_dir.context("--out-dir is missing")?)
}
