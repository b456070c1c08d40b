//! `cargo xtask dist`: the release of the page, and what goes with it to a server.

mod files;
mod install;
mod pack;
pub mod policy;
mod single;
mod stamp;

use std::{env, fs, path::Path};

use anyhow::{Context, Result};
use lexopt::Arg;

pub use self::files::hash_in;
use self::files::{HEADERS, RECIPES, SINGLE, files_in};
use crate::{project, shell, toolbox::Toolbox, trunk};

/// Builds the release into `dist/`, and with `--single` one file with all of it.
///
/// # Errors
/// When an argument is unknown, a tool cannot be had, or the build fails.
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
        say!("The page is in dist/{SINGLE}, all of it: it opens by a double-click.");
        return Ok(());
    }
    build(&toolbox)?;
    write_recipes()?;
    say!("The page is in dist/; any static web server can serve it, in a sub-folder too.");
    say!("{RECIPES} tells what a server should send along.");
    Ok(())
}

/// Builds the release into `dist/` with tools that are there, with all that a server needs and the
/// page in one file; unless it is there already.
///
/// # Errors
/// When the build fails.
pub fn build(toolbox: &Toolbox) -> Result<()> {
    let (dist, last) = (project::dist_dir(), project::target_dir().join("dist-stamp"));
    let compiler = shell::cargo().arg("--version").output()?.stdout;
    let flags = env::var_os("RUSTFLAGS").unwrap_or_default().into_encoded_bytes();
    let sources = [compiler, flags, stamp::of(&project::root())?].concat();
    let now = || stamp::of(&dist).map(|built| [sources.clone(), built].concat());
    if matches!((fs::read(&last), now()), (Ok(last), Ok(now)) if last == now) {
        say!("Nothing has changed since dist/ was built.");
        return Ok(());
    }
    build_page(toolbox)?;
    complete(&dist)?;
    fs::write(&last, now()?).with_context(|| format!("cannot write {}", last.display()))
}

/// The files of which the built page consists.
///
/// # Errors
/// When a folder cannot be read.
pub fn parts(dist: &Path) -> Result<Vec<String>> {
    files_in(dist)
}

/// Makes what goes with the page that Trunk has built.
fn complete(dist: &Path) -> Result<()> {
    write_single(dist)?;
    tell_size(dist)?;
    install::add(dist)?;
    pack::pack(dist, &files_in(dist)?)?;
    fs::write(dist.join(HEADERS), headers(dist)?).context("the headers can't be written")
}

fn build_page(toolbox: &Toolbox) -> Result<()> {
    let dist = project::dist_dir();
    shell::run(trunk::command(toolbox, "build").arg("--release").arg("--dist").arg(&dist))
        .context("the page could not be built")?;
    let index = dist.join("index.html");
    index.metadata().with_context(|| format!("Trunk left no {}", index.display())).map(|_| ())
}

fn write_single(dist: &Path) -> Result<()> {
    fs::write(dist.join(SINGLE), single::bundle(dist)?).with_context(|| format!("no {SINGLE}"))
}

/// Writes into the page how large the program is: compressed, a server tells only the other size.
fn tell_size(dist: &Path) -> Result<()> {
    let index = dist.join("index.html");
    let mut html = fs::read_to_string(&index)?;
    for name in files_in(dist)?.iter().filter(|name| name.ends_with(".wasm")) {
        let size = dist.join(name).metadata()?.len();
        let link = format!("<link rel=\"preload\" href=\"./{name}\"");
        html = html.replacen(&link, &format!("{link} data-bytes=\"{size}\""), 1);
    }
    fs::write(&index, html).context("the page can't be written")
}

/// The `_headers` file: the response headers for Netlify and Cloudflare Pages.
fn headers(dist: &Path) -> Result<String> {
    let policy = policy::for_pages_in(dist)?;
    let mut text = format!(
        "/*\n  Content-Security-Policy: {policy}\n  X-Content-Type-Options: nosniff\n  \
         Referrer-Policy: no-referrer\n"
    );
    // A file with a hash of its content in its name never changes. All else is asked for anew each time,
    // which these hosts do by themselves.
    for name in files_in(dist)?.iter().filter(|name| hash_in(name).is_some()) {
        text += &format!("/{name}\n  Cache-Control: public, max-age=31536000, immutable\n");
    }
    Ok(text)
}

/// Puts the policy of this page into the recipes for servers.
fn write_recipes() -> Result<()> {
    let path = project::root().join(RECIPES);
    let text = fs::read_to_string(&path).with_context(|| RECIPES.to_owned())?;
    let policy = policy::for_pages_in(&project::root())?;
    fs::write(&path, with_policy(&text, &policy)).with_context(|| RECIPES.to_owned())
}

/// The text with this policy wherever one stands, up to the quote at its end.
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
    fn every_recipe_gets_the_policy() {
        let recipes = "add \"default-src 'old'; x\";\nset \"default-src y\"";
        assert_eq!(
            with_policy(recipes, "default-src z"),
            "add \"default-src z\";\nset \"default-src z\""
        );
    }
}
