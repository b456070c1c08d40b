//! `cargo xtask dist`: builds the release page and the files needed to deploy it.

pub mod budget;
mod compress;
mod files;
mod offline;
mod policy;
mod single;

use std::{
    env, fs,
    path::{Path, PathBuf},
    thread,
};

use anyhow::{Context, Result, anyhow, ensure};
use lexopt::Arg;
use static_site::build::{fingerprint, stamp::Stamp};

pub use self::files::SINGLE_FILE;
use self::files::{HEADERS, HOSTING_DOC, files_in};
use crate::{
    project, shell,
    tools::{
        WASM_TARGET, local,
        optimizer::{self, Optimizer},
        toolbox::Toolbox,
        trunk,
    },
};

/// The notice for a page that lacks `wasm-opt` although it should have it.
const UNOPTIMIZED_NOTICE: &str = "The page was built without wasm-opt. It works the same but \
    is a larger download. For the smaller page, install Node.js with npm and build again.";

/// What a release page is built for. All kinds are compiled alike, and differ in the slow steps after that.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PageBuild {
    /// The smallest download.
    Published,
    /// For `cargo install`: without `wasm-opt`, which saves only a few percent after compression.
    Installed,
    /// For the browser tests: also without the compressed copies.
    Tested,
}

/// Builds the release into `dist/`, or into the directory given with `--out`. With `--single`, the
/// command runs Trunk and writes the self-contained HTML file, but does not add offline support,
/// compressed copies or `_headers`. `--no-wasm-opt` builds the page as `cargo install` does.
///
/// # Errors
/// Fails if an argument is unknown, a tool cannot be installed, or the build fails.
pub fn run(mut arguments: lexopt::Parser) -> Result<()> {
    let (mut is_single, mut out, mut kind) = (false, None, PageBuild::Published);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("single") => is_single = true,
            Arg::Long("no-wasm-opt") => kind = PageBuild::Installed,
            Arg::Long("out") => out = Some(std::path::absolute(arguments.value()?)?),
            other => return Err(other.unexpected().into()),
        }
    }
    out.as_deref().map(prepare_output).transpose()?;
    let dist = out.unwrap_or_else(project::dist_dir);
    let toolbox = Toolbox::with(trunk::NEEDS_UNOPTIMIZED)?;
    if is_single {
        build_page(&toolbox, &dist, kind)?;
        write_single_file(&dist)?;
        say!("Built {}. It opens in a browser without a server.", dist.join(SINGLE_FILE).display());
    } else {
        build_into(&toolbox, &dist, kind)?;
        say!("Built the page in {}. Any static web server can serve it.", dist.display());
        say!("See {HOSTING_DOC} for the required HTTP headers.");
    }
    if kind == PageBuild::Published && !Optimizer::find().has_wasm_opt() {
        say!("{UNOPTIMIZED_NOTICE}");
    }
    Ok(())
}

/// Creates the output directory if necessary. Trunk deletes everything in that directory, so this
/// fails unless the directory is empty or holds an earlier build.
fn prepare_output(out: &Path) -> Result<()> {
    fs::create_dir_all(out).with_context(|| format!("cannot create {}", out.display()))?;
    let files = files_in(out)?;
    let is_empty = fs::read_dir(out)?.flatten().all(|entry| entry.file_name() == ".stage");
    let is_build = files.iter().any(|name| name.starts_with("page-") && name.ends_with("_bg.wasm"));
    ensure!(
        is_empty || is_build,
        "{} contains other files, which the build would delete; choose an empty directory",
        out.display()
    );
    Ok(())
}

/// Builds the complete release, including the single-file build, into `dist/`. Does nothing if
/// `dist/` is up to date.
///
/// # Errors
/// Fails if the build fails.
pub fn build(toolbox: &Toolbox) -> Result<()> {
    build_into(toolbox, &project::dist_dir(), PageBuild::Published)
}

/// Builds a release page into a directory, unless that is up to date.
///
/// # Errors
/// Fails if the build fails.
pub fn build_into(toolbox: &Toolbox, dist: &Path, kind: PageBuild) -> Result<()> {
    let version = shell::output(shell::cargo().arg("--version")).context("cannot run Cargo")?;
    let variables = ["RUSTFLAGS", "RAFT_WORKSHOP_REPOSITORY"];
    let flags = variables.map(|name| env::var(name).unwrap_or_default()).concat();
    let has_wasm_opt = kind == PageBuild::Published && Optimizer::find().has_wasm_opt();
    let stamp = Stamp::new(&project::root(), &format!("{version} {flags} {kind:?} {has_wasm_opt}"))
        .context("cannot read the page's sources")?;
    if Stamp::read(dist).as_ref() == Some(&stamp) {
        say!("{} is up to date.", dist.display());
        return Ok(());
    }
    build_page(toolbox, dist, kind)?;
    add_deployment_files(dist, kind)?;
    stamp.write(dist).with_context(|| format!("cannot write to {}", dist.display()))
}

/// Lists the files of the built page.
///
/// # Errors
/// Fails if a directory cannot be read.
pub fn page_files(dist: &Path) -> Result<Vec<String>> {
    files_in(dist)
}

/// Adds the single-file build, offline support, hashed names, compressed copies and headers to
/// Trunk's output.
fn add_deployment_files(dist: &Path, kind: PageBuild) -> Result<()> {
    write_single_file(dist)?;
    record_sizes(dist)?;
    offline::add_manifest(dist)?;
    fingerprint::rename_files(dist, &files_in(dist)?).context("cannot hash the file names")?;
    offline::add_worker(dist)?;
    if kind != PageBuild::Tested {
        compress::add_compressed_copies(dist, &files_in(dist)?)?;
    }
    fs::write(dist.join(HEADERS), headers(dist)?).context("cannot write dist/_headers")
}

fn build_page(toolbox: &Toolbox, dist: &Path, kind: PageBuild) -> Result<()> {
    let toolbox = toolbox.preferring(compile(kind)?);
    let mut trunk = trunk::command(&toolbox, "build");
    trunk.envs((kind != PageBuild::Published).then_some((optimizer::SKIP_VARIABLE, "1")));
    shell::run(trunk.arg("--release").arg("--dist").arg(dist)).context("cannot build the page")
}

/// Compiles the page's binaries and the local tools, and returns the directory of the latter. Trunk would link
/// one binary after another, and leave a core idle for minutes.
fn compile(kind: PageBuild) -> Result<PathBuf> {
    let tools = thread::spawn(move || {
        local::build("pack")?;
        if kind != PageBuild::Tested {
            local::build("compress")?;
        }
        local::build("bindgen")
    });
    let mut cargo = shell::cargo();
    cargo.args(["build", "--profile", "page", "--target", WASM_TARGET]);
    // These select what Trunk does. With `--package`, Cargo could choose other features.
    let index = fs::read_to_string(project::root().join("index.html"))?;
    for (binary, _) in index.split("data-bin=\"").skip(1).filter_map(|rest| rest.split_once('"')) {
        cargo.args(["--bin", binary]);
    }
    let compiled = shell::run(&mut cargo).context("cannot compile the page");
    compiled.and(tools.join().map_err(|_| anyhow!("the thread that builds the tools panicked"))?)
}

fn write_single_file(dist: &Path) -> Result<()> {
    fs::write(dist.join(SINGLE_FILE), single::bundle(dist)?)
        .with_context(|| format!("cannot write {SINGLE_FILE}"))
}

/// Writes the uncompressed size of each preloaded WebAssembly module into `index.html`. The loading
/// screen needs these sizes to show its progress, and `Content-Length` only gives the compressed
/// size.
fn record_sizes(dist: &Path) -> Result<()> {
    let index = dist.join("index.html");
    let mut html = fs::read_to_string(&index)?;
    for name in files_in(dist)?.iter().filter(|name| name.ends_with(".wasm")) {
        let size = dist.join(name).metadata()?.len();
        let link = format!("<link rel=\"preload\" href=\"./{name}\"");
        html = html.replacen(&link, &format!("{link} data-bytes=\"{size}\""), 1);
    }
    fs::write(&index, html).context("cannot write dist/index.html")
}

/// Returns the contents of `_headers`, the response headers for Netlify and Cloudflare Pages.
fn headers(dist: &Path) -> Result<String> {
    let policy = policy::for_pages_in(dist)?;
    let mut text = format!(
        "/*\n  Content-Security-Policy: {policy}\n  X-Content-Type-Options: nosniff\n  \
         Referrer-Policy: no-referrer\n"
    );
    // A file with a content hash in its name never changes, so it can be cached forever. The other
    // files need no rule, because both services make browsers revalidate them by default.
    for name in
        files_in(dist)?.iter().filter(|name| !fingerprint::UNHASHED.contains(&name.as_str()))
    {
        text += &format!("/{name}\n  Cache-Control: public, max-age=31536000, immutable\n");
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_output_directory_with_other_files_is_rejected() -> Result<()> {
        let dir = test_support::programs::TempDir::new("out");
        let out = dir.0.join("site");
        prepare_output(&out)?;
        fs::write(out.join("thesis.tex"), "")?;
        prepare_output(&out).expect_err("the build would delete the file");
        fs::rename(out.join("thesis.tex"), out.join("page-0123456789abcdef_bg.wasm"))?;
        prepare_output(&out)
    }
}
