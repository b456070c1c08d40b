//! `cargo xtask serve`: a local development server that rebuilds the page on every change.
//!
//! Trunk builds and serves the page. A *room* is a session that several browsers share. Rooms need
//! a second server, the *room host*, and Trunk proxies WebSocket connections to that server.

use std::{
    ffi::OsStr,
    net::{Ipv4Addr, TcpListener, TcpStream},
    path::Path,
    process::Child,
    thread,
    time::Duration,
};

use anyhow::{Context, Result, bail};
use lexopt::Arg;

use crate::{
    cli, project,
    tools::{toolbox::Toolbox, trunk},
};

const DEFAULT_PORT: u16 = 8080;
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The parsed command-line options.
#[derive(Debug, PartialEq, Eq)]
struct Options {
    port: u16,
    open: bool,
    release: bool,
}

/// Builds the page and serves it until interrupted.
///
/// # Errors
/// Fails if an argument is invalid, a tool cannot be installed, or the port is in use.
pub fn run(arguments: lexopt::Parser) -> Result<()> {
    let options = parse(arguments)?;
    check_port(options.port)?;
    let toolbox = Toolbox::with(trunk::NEEDS_SERVE)?;

    say!("Building the page. The first build takes a few minutes.");
    let room_host_port = free_port()?;
    // This is not `dist/`, so that a debug build does not overwrite the release.
    let page = project::target_dir()?.join("serve");
    let mut server = start(&toolbox, &options, &page, room_host_port)?;
    let mut room_host = None;
    if wait_until_listening(&mut server, options.port) {
        // Print the page's URL before building the room host. The host takes minutes to compile,
        // and the page does not need it until someone opens a room.
        announce(&options, &page);
        say!("Building the room host. Everything but rooms already works.");
        room_host = cli::start_room_host(room_host_port)
            .inspect(|_| say!("Rooms are ready."))
            .inspect_err(|error| say!("Rooms are unavailable: {error:#}"))
            .ok();
    }
    let status = server.wait().context("cannot wait for Trunk")?;
    if let Some(mut room_host) = room_host {
        // Ignore the error: the Ctrl-C that stopped Trunk may have stopped the room host too.
        let _ = room_host.kill();
    }
    if !status.success() {
        bail!("Trunk failed ({status}); see its output above");
    }
    Ok(())
}

fn parse(mut arguments: lexopt::Parser) -> Result<Options> {
    let mut options = Options { port: DEFAULT_PORT, open: true, release: false };
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("port") => options.port = parse_port(&arguments.value()?)?,
            Arg::Long("no-open") => options.open = false,
            Arg::Long("release") => options.release = true,
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(options)
}

fn parse_port(text: &OsStr) -> Result<u16> {
    match text.to_string_lossy().parse() {
        Ok(port) if port > 0 => Ok(port),
        _ => bail!(
            "invalid port `{}`: expected 1 to 65535, as in `--port {DEFAULT_PORT}`",
            text.display()
        ),
    }
}

/// Checks that the port is available, so that a conflict is reported before the long build.
fn check_port(port: u16) -> Result<()> {
    let Err(error) = TcpListener::bind((Ipv4Addr::LOCALHOST, port)) else { return Ok(()) };
    let hint = match free_port_above(port) {
        Some(free) => format!("try `cargo xtask serve --port {free}`"),
        None => "choose another one with `--port N`".to_owned(),
    };
    match error.kind() {
        std::io::ErrorKind::AddrInUse => {
            bail!("port {port} is already in use; {hint}")
        }
        _ => bail!("cannot bind 127.0.0.1:{port} ({error}); {hint}"),
    }
}

fn free_port_above(port: u16) -> Option<u16> {
    const MAX_ATTEMPTS: usize = 100;
    let first = port.max(1024).checked_add(1)?;
    (first..=u16::MAX)
        .take(MAX_ATTEMPTS)
        .find(|&p| TcpListener::bind((Ipv4Addr::LOCALHOST, p)).is_ok())
}

/// Picks a free port for the room host. Trunk proxies `/room` to it.
fn free_port() -> Result<u16> {
    let free = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).and_then(|socket| socket.local_addr());
    Ok(free.context("cannot find a free port for the room host")?.port())
}

/// Starts Trunk, which builds and serves the page and rebuilds it when a source file changes.
fn start(toolbox: &Toolbox, options: &Options, page: &Path, room_host_port: u16) -> Result<Child> {
    let mut command = trunk::command(toolbox, "serve");
    command.args(["--address", "127.0.0.1", "--port", &options.port.to_string(), "--dist"]);
    command.arg(page);
    command.args([
        "--proxy-ws",
        "--proxy-backend",
        &format!("ws://127.0.0.1:{room_host_port}/room"),
    ]);
    command.arg(if options.release { "--release" } else { "--cargo-profile=preview" });
    command.spawn().context("cannot start Trunk")
}

/// Waits until the server accepts connections. Returns `false` if the server exits first.
fn wait_until_listening(server: &mut Child, port: u16) -> bool {
    while matches!(server.try_wait(), Ok(None)) {
        if TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_ok() {
            return true;
        }
        thread::sleep(POLL_INTERVAL);
    }
    false
}

/// Prints the page's URL, and opens it in a browser if the build succeeded and `open` is set.
fn announce(options: &Options, page: &Path) {
    let address = format!("http://127.0.0.1:{}/", options.port);
    if !page.join("index.html").is_file() {
        say!("\nThe page will be at {address} once the errors above are fixed.");
        return;
    }
    say!("\nServing Raft Workshop at {address} (press Ctrl-C to stop).");
    if options.open
        && let Err(error) = static_site::open_in_browser(&address)
    {
        say!("Cannot open a browser: {error}. Open the address above yourself.");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_args(args: &[&str]) -> Result<Options> {
        parse(lexopt::Parser::from_args(args))
    }

    #[test]
    fn defaults() {
        let options = parse_args(&[]).expect("all options are optional");
        assert_eq!(options, Options { port: DEFAULT_PORT, open: true, release: false });
    }

    #[test]
    fn parses_all_options() {
        let options =
            parse_args(&["--release", "--port=8099", "--no-open"]).expect("the options are valid");
        assert_eq!(options, Options { port: 8099, open: false, release: true });
    }

    #[test]
    fn rejects_invalid_ports() {
        for args in [&["--port"][..], &["--port", "x"], &["--port", "65536"], &["--port", "0"]] {
            parse_args(args).expect_err("the port is invalid");
        }
    }

    #[test]
    fn a_port_in_use_is_reported_with_an_alternative() {
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("some port is free");
        let port = taken.local_addr().expect("the socket is bound").port();
        let error = check_port(port).expect_err("the port is in use").to_string();
        assert!(error.contains(&port.to_string()), "{error}");
        assert!(error.contains("--port"), "{error}");
    }
}
