//! `cargo xtask split`: takes what the first picture does without out of the program, into a file of its
//! own. Trunk calls it when it has built the page.
//!
//! Trunk has no step for this: it runs `wasm-bindgen` on the whole program, and the splitter needs what
//! the linker wrote, before `wasm-bindgen`. So a release goes through both here, and what Trunk made of
//! the program is replaced. `src/main.rs` says where the program is parted.

use std::{env, fs, path::Path};

use anyhow::{Context, Result};

use crate::{
    project, shell,
    toolbox::Toolbox,
    tools::{self, Need},
};

/// Stands in the script that starts the program, and fetches the rest of it.
const LOADER: &str = "static/deferred.js";

/// The loader's name for the file with the deferred part, whose real name has a hash in it.
const DEFERRED_FILE: &str = "page_deferred.wasm";

/// The module from which the program expects the loader.
const LOADER_MODULE: &str = "from \"./__wasm_split.js\"";

const NEEDS: &[Need] = &[
    Need::Tool(&tools::WASM_SPLIT),
    Need::Tool(&tools::WASM_BINDGEN),
    Need::Tool(&tools::WASM_OPT),
];

/// The WebAssembly features that the compiler uses. The splitter does not list them in the deferred
/// part.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

/// Splits the program of the release that Trunk is building; a debug build stays whole.
///
/// # Errors
/// When an argument is given, a tool cannot be had, or the program is not as expected.
pub fn run(mut arguments: lexopt::Parser) -> Result<()> {
    if let Some(argument) = arguments.next()? {
        return Err(argument.unexpected().into());
    }
    if env::var("TRUNK_PROFILE").is_ok_and(|profile| profile != "release") {
        return Ok(());
    }
    let toolbox = Toolbox::with(NEEDS)?;
    let page = project::page_dir();
    let name = program_in(&page)?;
    // Named after its profile, as `index.html` asks for it, and after the program.
    let program = project::target_dir().join(tools::WASM_TARGET).join("page/page.wasm");
    let parts = project::target_dir().join("split");

    let mut split = toolbox.command("wasm-split-cli");
    shell::run(split.arg(program).arg(&parts).args(["--out-name", "page"]))?;
    let mut bindgen = toolbox.command("wasm-bindgen");
    bindgen.args(["--target", "web", "--no-typescript", "--out-name", "page"]);
    // By these the parts share memory and functions.
    bindgen.arg("--keep-lld-exports");
    shell::run(bindgen.arg("--out-dir").arg(&parts).arg(parts.join("page.wasm")))?;

    let script =
        fs::read_to_string(parts.join("page.js")).context("wasm-bindgen left no script")?;
    let loader = fs::read_to_string(project::root().join(LOADER)).context(LOADER)?;
    let loader = loader.replace(DEFERRED_FILE, &format!("{name}_deferred.wasm"));
    fs::write(page.join(format!("{name}.js")), with_loader(&script, &loader)?)?;
    for (part, file) in [("page_bg", "bg"), ("split_deferred", "deferred")] {
        let mut optimize = toolbox.command("wasm-opt");
        optimize.arg("-Oz").args(FEATURES).arg(parts.join(part).with_extension("wasm"));
        shell::run(optimize.arg("-o").arg(page.join(format!("{name}_{file}.wasm"))))?;
    }
    Ok(())
}

/// Trunk's name for the program: `page-84c810752949292a`.
fn program_in(page: &Path) -> Result<String> {
    let names = fs::read_dir(page)?.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    let mut programs = names.filter_map(|name| {
        name.strip_suffix("_bg.wasm").filter(|name| name.starts_with("page-")).map(str::to_owned)
    });
    programs.next().with_context(|| format!("there is no program in {}", page.display()))
}

/// The script that starts the program, with the loader in the place of the module that it would import:
/// one file less to wait for.
fn with_loader(script: &str, loader: &str) -> Result<String> {
    let import = script.lines().find(|line| line.contains(LOADER_MODULE));
    let import = import.context("the program asks for no deferred part")?;
    let name = import.strip_prefix("import * as ").and_then(|rest| rest.split(' ').next());
    let name = name.with_context(|| format!("`{import}` is not as expected"))?;
    Ok(script.replacen(import, &format!("const {name} = {};", loader.trim_end()), 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_loader_stands_where_it_was_imported() {
        let script = "import * as import1 from \"./__wasm_split.js\"\nlet wasm;\nuse(import1);\n";
        let filled = with_loader(script, "{ load() {} }\n").expect("it is imported");
        assert_eq!(filled, "const import1 = { load() {} };\nlet wasm;\nuse(import1);\n");
        with_loader("let wasm;", "{}").expect_err("nothing is imported");
    }
}
