//! `cargo xtask dist`: builds the release page and the files needed to deploy it.

pub mod budget;
mod compress;
mod files;
mod offline;
mod policy;
mod single;
mod stamp;

use std::{env, fs, path::Path};

use anyhow::{Context, Result};
use lexopt::Arg;

use self::files::{HEADERS, RECIPES, SINGLE, files_in, hash_in};
use crate::{
    project, shell,
    tools::{toolbox::Toolbox, trunk},
};

/// Builds the release into `dist/`, or with `--single` only the self-contained HTML file.
///
/// # Errors
/// Fails if an argument is unknown, a tool cannot be installed, or the build fails.
pub fn run(mut arguments: lexopt::Parser) -> Result<()> {
    let mut is_single = false;
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("single") => is_single = true,
            other => return Err(other.unexpected().into()),
        }
    }
    let toolbox = Toolbox::with(trunk::NEEDS_RELEASE)?;
    if is_single {
        build_page(&toolbox)?;
        write_single(&project::dist_dir())?;
        say!("Built dist/{SINGLE}. It opens in a browser without a server.");
        return Ok(());
    }
    build(&toolbox)?;
    write_recipes()?;
    say!("Built the page in dist/. Any static web server can serve it, under any path.");
    say!("See {RECIPES} for the required HTTP headers.");
    Ok(())
}

/// Builds the complete release into `dist/`, including the single-file build, unless it is up to
/// date.
///
/// # Errors
/// Fails if the build fails.
pub fn build(toolbox: &Toolbox) -> Result<()> {
    let (dist, last) = (project::dist_dir(), project::target_dir().join("dist-stamp"));
    let compiler = shell::cargo().arg("--version").output()?.stdout;
    let flags = env::var_os("RUSTFLAGS").unwrap_or_default().into_encoded_bytes();
    let sources = [compiler, flags, stamp::of(&project::root())?].concat();
    let now = || stamp::of(&dist).map(|built| [sources.clone(), built].concat());
    if matches!((fs::read(&last), now()), (Ok(last), Ok(now)) if last == now) {
        say!("dist/ is up to date.");
        return Ok(());
    }
    build_page(toolbox)?;
    complete(&dist)?;
    fs::write(&last, now()?).with_context(|| format!("cannot write {}", last.display()))
}

/// Lists the files of the built page.
///
/// # Errors
/// Fails if a directory cannot be read.
pub fn parts(dist: &Path) -> Result<Vec<String>> {
    files_in(dist)
}

/// Adds the single-file build, offline support, compressed copies and headers to Trunk's output.
fn complete(dist: &Path) -> Result<()> {
    write_single(dist)?;
    record_sizes(dist)?;
    offline::add(dist)?;
    compress::add_copies(dist, &files_in(dist)?)?;
    fs::write(dist.join(HEADERS), headers(dist)?).context("cannot write dist/_headers")
}

fn build_page(toolbox: &Toolbox) -> Result<()> {
    let dist = project::dist_dir();
    shell::run(trunk::command(toolbox, "build").arg("--release").arg("--dist").arg(&dist))
        .context("cannot build the page")?;
    let index = dist.join("index.html");
    index
        .metadata()
        .with_context(|| format!("Trunk did not create {}", index.display()))
        .map(|_| ())
}

fn write_single(dist: &Path) -> Result<()> {
    fs::write(dist.join(SINGLE), single::bundle(dist)?)
        .with_context(|| format!("cannot write {SINGLE}"))
}

/// Records the uncompressed size of each preloaded module in `index.html`, for the progress
/// display. `Content-Length` only gives the compressed size.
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
    // A file with a content hash in its name never changes. These hosts revalidate all other files
    // by default.
    for name in files_in(dist)?.iter().filter(|name| hash_in(name).is_some()) {
        text += &format!("/{name}\n  Cache-Control: public, max-age=31536000, immutable\n");
    }
    Ok(text)
}

/// Updates the Content Security Policy in the documented web server configurations.
fn write_recipes() -> Result<()> {
    let path = project::root().join(RECIPES);
    let text = fs::read_to_string(&path).with_context(|| RECIPES.to_owned())?;
    let policy = policy::for_pages_in(&project::root())?;
    fs::write(&path, with_policy(&text, &policy)).with_context(|| RECIPES.to_owned())
}

/// Replaces every policy in `text`, from `default-src` up to the closing quote.
fn with_policy(text: &str, policy: &str) -> String {
    let mut parts = text.split("default-src ");
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        filled += policy;
        filled += part.find('"').map_or("", |end| &part[end..]);
    }
    filled
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replaces_the_policy_in_every_recipe() {
        let recipes = "add \"default-src 'old'; x\";\nset \"default-src y\"";
        assert_eq!(
            with_policy(recipes, "default-src z"),
            "add \"default-src z\";\nset \"default-src z\""
        );
    }
}
