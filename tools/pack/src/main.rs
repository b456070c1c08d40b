//! `pack lessons|texts DIR`: writes the lessons or the texts into the page in `DIR`. It must run in
//! the workspace root.
//!
//! This is separate from xtask, which runs it, because it links the simulator and the texts.

mod lessons;
mod texts;

use std::env;

use anyhow::{Result, bail};

fn main() -> Result<()> {
    match &env::args_os().skip(1).collect::<Vec<_>>()[..] {
        [what, page] if what == "lessons" => lessons::write(page.as_ref()),
        [what, page] if what == "texts" => texts::write(page.as_ref()),
        _ => bail!("usage: pack lessons|texts DIR"),
    }
}
