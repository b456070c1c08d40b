//! Checks the release files as a user would: unpacks them elsewhere and runs the binary.

use std::{
    env::{self, consts::EXE_SUFFIX},
    fs,
    io::{Read, Write},
    net::TcpStream,
    path::Path,
    process::{self, Command},
    time::Duration,
};

use anyhow::{Context, Result, ensure};
use static_site::build::embed::Source;

use super::{
    archive,
    files::{PROGRAM, Release},
};
use crate::shell;

const RESPONSE_TIMEOUT: Duration = Duration::from_secs(60);

/// The headers of a WebSocket handshake, with the example key from RFC 6455.
const UPGRADE: &str = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
                       Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==";

/// Checks that the unpacked binary can run a script, serve the page and accept a WebSocket
/// connection for a room (a shared session). If `embeds_page` is false, the binary has no page of
/// its own, so we point it at the unpacked static site.
///
/// # Errors
/// Fails if any of these checks fails.
pub fn run(release: &Release, embeds_page: bool) -> Result<()> {
    let dir = env::temp_dir().join(format!("raft-workshop-package-{}", process::id()));
    let result = check_source(&dir, release).and_then(|()| check_in(&dir, release, embeds_page));
    let _ = fs::remove_dir_all(dir);
    result.context("the release files do not work")
}

/// Checks that the source archive is a complete workspace, and that a build of it embeds the page
/// that it includes.
fn check_source(dir: &Path, release: &Release) -> Result<()> {
    archive::unpack(&release.source_archive(), dir)?;
    let root = dir.join(&release.source_name);
    let source = Source::choose(&root, "release", "".as_ref());
    ensure!(source == Source::Dist, "the source archive's page does not match its sources");
    for file in [".ci/run", ".gitignore", "biome.jsonc", "clippy.toml", "rustfmt.toml"] {
        ensure!(root.join(file).is_file(), "the source archive lacks {file}, which the tests need");
    }
    let mut metadata = shell::cargo();
    metadata.current_dir(root).args(["metadata", "--no-deps", "--format-version=1"]);
    ensure!(shell::succeeds(&mut metadata), "Cargo cannot read the source archive's workspace");
    Ok(())
}

fn check_in(dir: &Path, release: &Release, embeds_page: bool) -> Result<()> {
    archive::unpack(&release.binary_archive(), dir)?;
    archive::unpack(&release.site_archive(), dir)?;
    let (binary_dir, site) = (dir.join(&release.binary_name), dir.join(&release.site_name));
    for name in
        ["licenses/LICENSE-MIT", "licenses/LICENSE-APACHE", "completions/raft-workshop.bash"]
    {
        let size = binary_dir.join(name).metadata().map(|file| file.len());
        ensure!(size.is_ok_and(|size| size > 0), "the archive has no {name}");
    }
    let program = |arguments: &[&str]| {
        let mut command = Command::new(binary_dir.join(format!("{PROGRAM}{EXE_SUFFIX}")));
        command.current_dir(dir).args(arguments);
        command
    };
    fs::write(dir.join("elect.raft"), "cluster 3\nuntil leader\n")?;
    let transcript = shell::output(&mut program(&["play", "elect.raft"]));
    ensure!(transcript.is_some_and(|it| it.contains("BecomeLeader")), "`play` elected no leader");

    let mut serve = program(&["serve", "--port", "0"]);
    if !embeds_page {
        serve.arg("--dir").arg(&site);
    }
    let mut server = shell::spawn_piped(&mut serve)?;
    let banner = shell::stdout_lines(&mut server).next().and_then(Result::ok).unwrap_or_default();
    let result = check_server(&banner, &site);
    let _ = server.kill().and_then(|()| server.wait());
    result
}

/// Checks that the server serves every file of the static site and accepts a WebSocket connection.
/// `banner` is the first line that the server printed. It contains the server's URL.
fn check_server(banner: &str, site: &Path) -> Result<()> {
    let address = banner.split('/').nth(2).context("`serve` printed no address")?;
    let files = crate::dist::page_files(site)?;
    ensure!(files.iter().any(|name| name == "index.html"), "the static site has no index.html");
    for name in files.into_iter().filter(|name| !name.starts_with("licenses/")) {
        let mut response = Vec::new();
        request(address, &name, "Connection: close")?.read_to_end(&mut response)?;
        let is_intact = response.ends_with(&fs::read(site.join(&name))?);
        ensure!(response.starts_with(b"HTTP/1.1 200") && is_intact, "`serve` did not send {name}");
    }
    let mut status = [0; 12];
    request(address, "room", UPGRADE)?.read_exact(&mut status)?;
    ensure!(&status == b"HTTP/1.1 101", "`serve` rejected a room connection");
    Ok(())
}

fn request(address: &str, path: &str, headers: &str) -> Result<TcpStream> {
    let mut stream = TcpStream::connect(address)?;
    stream.set_read_timeout(Some(RESPONSE_TIMEOUT))?;
    write!(stream, "GET /{path} HTTP/1.1\r\nHost: {address}\r\n{headers}\r\n\r\n")?;
    Ok(stream)
}
