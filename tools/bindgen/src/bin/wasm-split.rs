//! `wasm-split MODULE DIR`: splits the page's module into `DIR/page.wasm` and the modules that it loads later.

use std::{env, fs, path::PathBuf};

use anyhow::{Context, Result, anyhow, bail};
use wasm_split_cli_support::{Options, transform};

fn main() -> Result<()> {
    let paths: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [module, dir] = &paths[..] else { bail!("usage: wasm-split MODULE DIR") };
    let bytes = fs::read(module).with_context(|| format!("cannot read {}", module.display()))?;
    let main_path = dir.join("page.wasm");
    let mut options = Options::new(&bytes);
    options.output_dir = dir;
    options.main_out_path = &main_path;
    options.main_module = "./page.js";
    transform(options).map_err(|error| anyhow!("cannot split {}: {error:#}", module.display()))?;
    Ok(())
}
