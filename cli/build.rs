//! Embeds the web page in release binaries. If `dist/` is not up to date, builds the page first.
//! Also embeds the English texts, and lists the built-in lessons, so that `play` can check the links
//! in a custom lesson.
//!
//! Most of the logic is in `static_site::build`, where it can be tested.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs, io};

use static_site::build::embed::{self, BUILD_NOTICE, NO_PAGE_VARIABLE, Source};
use static_site::build::stamp::{self, Stamp};

fn main() -> ExitCode {
    if let Err(error) = write_lesson_ids().and_then(|()| write_english()) {
        eprintln!("error: cannot read the built-in lessons and texts: {error}");
        return ExitCode::FAILURE;
    }
    match write_file_list() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: cannot embed the web page: {error}");
            eprintln!("To build the command-line tools without it, set {NO_PAGE_VARIABLE}=1.");
            ExitCode::FAILURE
        }
    }
}

/// Writes `lesson-ids.txt`, which has the ID of one built-in lesson on each line.
fn write_lesson_ids() -> io::Result<()> {
    const LESSONS: &str = "../static/lessons/en";
    println!("cargo::rerun-if-changed={LESSONS}");
    let mut ids = Vec::new();
    for entry in fs::read_dir(LESSONS)? {
        ids.extend(entry?.file_name().to_string_lossy().strip_suffix(".md").map(str::to_owned));
    }
    ids.sort_unstable();
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    fs::write(out.join("lesson-ids.txt"), ids.join("\n"))
}

/// Writes `en.ftl`, the English text catalog.
fn write_english() -> io::Result<()> {
    println!("cargo::rerun-if-changed=../static/texts/en");
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    fs::write(out.join("en.ftl"), text::Locale::English.catalog())
}

/// Writes `page.rs`, the list of embedded files.
fn write_file_list() -> io::Result<()> {
    println!("cargo::rerun-if-env-changed={NO_PAGE_VARIABLE}");
    let variable = |name| env::var_os(name).unwrap_or_default();
    let package = PathBuf::from(variable("CARGO_MANIFEST_DIR"));
    let (root, out) = (package.parent().unwrap_or(&package), PathBuf::from(variable("OUT_DIR")));
    let profile = variable("PROFILE");
    let files = match Source::choose(root, &profile.to_string_lossy(), &variable(NO_PAGE_VARIABLE))
    {
        Source::Nothing => String::new(),
        Source::Dist => include(root, &root.join("dist"), &out)?,
        Source::Build => include(root, &build(root, &out)?, &out)?,
    };
    fs::write(out.join("page.rs"), format!("&[{files}]"))
}

/// Builds the page in a subdirectory of `out` and returns its directory.
fn build(root: &Path, out: &Path) -> io::Result<PathBuf> {
    let page = out.join("dist");
    // Redirect the build's output to standard error. Cargo would parse standard output as
    // directives, and it shows standard error if this script fails.
    let status = embed::build_command(root, &out.join("t"), &page).stdout(io::stderr()).status()?;
    if !status.success() {
        return Err(io::Error::other("its build failed; see the error above"));
    }
    println!("cargo::warning={BUILD_NOTICE}");
    Ok(page)
}

/// Returns the Rust source of the file list's items for the built page in directory `page`. Also
/// tells Cargo to rerun this script when the page's sources change.
fn include(root: &Path, page: &Path, out: &Path) -> io::Result<String> {
    for source in stamp::sources(root)? {
        println!("cargo::rerun-if-changed={}", source.display());
    }
    Stamp::read(page).ok_or_else(|| io::Error::other("its build is incomplete"))?;
    embed::copy(page, &out.join("embedded"))
}
