//! `cargo xtask split`: splits the page's WebAssembly module, and shrinks all modules. Code
//! that is not needed for the main view moves to the *deferred* modules, which are downloaded
//! later.
//!
//! Trunk cannot do this itself: the splitter has to run between the linker and `wasm-bindgen`, and
//! Trunk has no hook at that point. In a release build, this hook therefore starts over from the
//! linker's output, runs the splitter and `wasm-bindgen`, and overwrites Trunk's files. The
//! functions in `src/main.rs` that are marked `wasm_split` determine which code is deferred.

use std::{
    env, fs,
    path::{Path, PathBuf},
    thread,
};

use anyhow::{Context, Result, anyhow, ensure};

use super::{guard, styles};
use crate::{
    project, shell,
    tools::{self, local, optimizer::Optimizer},
};

/// The script that fetches the deferred modules. It is inlined into the `wasm-bindgen` glue code.
const LOADER: &str = "static/deferred.js";

/// The splitter's name and our name for each module. `deferred` is the code that all three entry points
/// reach, and `games` is that of the last two, so `participant` and `player` are little more than entry points.
const MODULES: [(&str, &str); 6] = [
    ("page_bg", "bg"),
    ("chunk_4", "deferred"),
    ("chunk_5", "games"),
    ("split_participant", "participant"),
    ("split_player", "player"),
    ("split_tools", "tools"),
];

/// The end of the glue code's `import` statement for the loader.
const LOADER_MODULE: &str = "from \"./__wasm_split.js\"";

/// The WebAssembly features that rustc uses. The splitter does not record them in the deferred
/// module, so `wasm-opt` needs them as flags.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

/// Compiles the inlined stylesheets, splits the page's module if Trunk builds a release, and adds the
/// [`guard`] to the scripts.
///
/// # Errors
/// Fails if any argument is given, a tool cannot be installed, or the build output is not as
/// expected.
pub fn run(mut arguments: lexopt::Parser) -> Result<()> {
    if let Some(argument) = arguments.next()? {
        return Err(argument.unexpected().into());
    }
    let page = project::page_dir();
    styles::compile_in(&page)?;
    let is_debug = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile != "release");
    if !is_debug {
        split(&page)?;
    }
    for name in [&hashed_name(&page, ".js")?, "presenter", "trace-viewer"] {
        guard::append_to(&page.join(format!("{name}.js")))?;
    }
    Ok(())
}

/// Splits the page's module in the directory `page`, and shrinks all modules there.
fn split(page: &Path) -> Result<()> {
    let name = hashed_name(page, "_bg.wasm")?;
    rename_script(page, &name)?;
    // The path is `PROFILE/BINARY.wasm`. The Cargo profile and the binary are both called `page`.
    // The profile is selected in `index.html`.
    let module = project::target_dir()?.join(tools::WASM_TARGET).join("page/page.wasm");
    let split_dir = project::target_dir()?.join("split");

    // This shows the progress of a first build, which takes a minute.
    local::build("bindgen")?;
    shell::run(local::command("bindgen", "wasm-split").arg(module).arg(&split_dir))?;
    let mut bindgen = local::command("bindgen", "wasm-bindgen");
    bindgen.args(["--target", "web", "--no-typescript", "--out-name", "page"]);
    // Keep the linker's exports, through which the modules share memory and functions.
    bindgen.arg("--keep-lld-exports");
    shell::run(bindgen.arg("--out-dir").arg(&split_dir).arg(split_dir.join("page.wasm")))?;

    let script = fs::read_to_string(split_dir.join("page.js"))
        .context("cannot read wasm-bindgen's page.js")?;
    let loader = fs::read_to_string(project::root().join(LOADER)).context(LOADER)?;
    let loader = loader.replace("page_", &format!("{name}_"));
    fs::write(page.join(format!("{name}.js")), with_loader(&script, &loader)?)?;
    let optimizer = Optimizer::find();
    let others = other_modules(page, &name)?;
    thread::scope(|scope| {
        let others = scope.spawn(|| others.iter().try_for_each(|it| optimizer.shrink(it, it, &[])));
        for (part, file) in MODULES {
            let from = split_dir.join(part).with_extension("wasm");
            optimizer.shrink(&from, &page.join(format!("{name}_{file}.wasm")), &FEATURES)?;
        }
        others.join().map_err(|_| anyhow!("the optimizer's thread panicked"))?
    })
}

/// Lists all WebAssembly modules except the page's own. For example, the web workers and the
/// presenter window have separate modules.
fn other_modules(page: &Path, page_module: &str) -> Result<Vec<PathBuf>> {
    let names = fs::read_dir(page)?.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    let others = names.filter(|name| name.ends_with(".wasm") && !name.starts_with(page_module));
    Ok(others.map(|name| page.join(name)).collect())
}

/// Returns the hashed name that Trunk gave the page's file with this suffix, such as
/// `page-84c810752949292a`.
fn hashed_name(page: &Path, suffix: &str) -> Result<String> {
    let names = fs::read_dir(page)?.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    let mut stems = names.filter_map(|name| {
        name.strip_suffix(suffix).filter(|name| name.starts_with("page-")).map(str::to_owned)
    });
    stems.next().with_context(|| format!("no page-*{suffix} file in {}", page.display()))
}

/// Names the page's script after its module. Trunk 0.22 hashes the two separately, but the script that
/// replaces Trunk's refers to the deferred modules, so its name must change whenever theirs do.
fn rename_script(page: &Path, module: &str) -> Result<()> {
    let [old, new] = [&hashed_name(page, ".js")?, module].map(|name| format!("{name}.js"));
    fs::rename(page.join(&old), page.join(&new))?;
    let index = page.join("index.html");
    let html = fs::read_to_string(&index).context("cannot read Trunk's index.html")?;
    ensure!(html.contains(&old), "index.html does not refer to {old}");
    Ok(fs::write(index, html.replace(&old, &new))?)
}

/// Replaces the imports of the loader with the loader's source, which saves one request. There is
/// one import for each entry point.
fn with_loader(script: &str, loader: &str) -> Result<String> {
    ensure!(script.contains(LOADER_MODULE), "page.js does not import the loader");
    let (mut filled, mut value) = (script.to_owned(), loader.trim_end());
    for import in script.lines().filter(|line| line.contains(LOADER_MODULE)) {
        let name = import.strip_prefix("import * as ").and_then(|rest| rest.split(' ').next());
        let name = name.with_context(|| format!("unexpected import statement `{import}`"))?;
        filled = filled.replacen(import, &format!("const {name} = {value};"), 1);
        value = name;
    }
    Ok(filled)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_is_named_after_the_module_whichever_hash_trunk_gave_it() -> Result<()> {
        for script in ["page-1a.js", "page-2b.js"] {
            let dir = test_support::programs::TempDir::new("split");
            let page = &dir.0;
            fs::write(page.join(script), "")?;
            fs::write(page.join("index.html"), format!("<link href=\"./{script}\">"))?;
            rename_script(page, "page-1a")?;
            assert_eq!(
                fs::read_to_string(page.join("index.html"))?,
                "<link href=\"./page-1a.js\">"
            );
            assert!(page.join("page-1a.js").exists() && !page.join("page-2b.js").exists());
        }
        Ok(())
    }

    #[test]
    fn the_loader_replaces_its_import() {
        let script = "import * as import1 from \"./__wasm_split.js\"\nlet wasm;\nuse(import1);\n";
        let filled = with_loader(script, "{ load() {} }\n").expect("the script has the import");
        assert_eq!(filled, "const import1 = { load() {} };\nlet wasm;\nuse(import1);\n");
        let twice = format!("import * as a {LOADER_MODULE}\nimport * as b {LOADER_MODULE}");
        assert_eq!(
            with_loader(&twice, "{}").expect("it has imports"),
            "const a = {};\nconst b = a;"
        );
        with_loader("let wasm;", "{}").expect_err("the script has no import");
    }
}
