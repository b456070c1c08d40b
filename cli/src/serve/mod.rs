//! `raft-workshop serve`: a web server for the app and its rooms.
//!
//! [`net`] serves the static files and one WebSocket per page (browser tab). [`host`] runs the
//! `room` crate's state machine on its own thread, and [`store`] persists the rooms to a file or to
//! NATS.

mod clock;
mod host;
mod net;
mod rooms_file;
mod store;

use std::io::{self, ErrorKind, IsTerminal, Write};
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, anyhow, ensure};
use room::HostConfig;
use static_site::Site;
use tokio::net::TcpListener;
use tokio::runtime;

use self::host::HostHandle;
use self::net::files::{self, Files};
use self::net::lan::{self, PublicAddress};
use self::net::listener;
use self::store::Store;

/// Serve the web app and host rooms for an audience
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct ServeArguments {
    /// Port to listen on
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Accept connections from other machines, and print the address as a QR code
    #[arg(long)]
    lan: bool,
    /// Host name, IP address or URL to use in links and QR codes [default: detected with --lan]
    #[arg(long, value_name = "HOST")]
    address: Option<PublicAddress>,
    /// Open the web app in the default browser
    #[arg(long)]
    open: bool,
    /// Serve the web app from this directory instead of the built-in copy
    #[arg(long)]
    dir: Option<PathBuf>,
    /// File in which to store rooms [default: raft-workshop.rooms in the current directory or, if
    /// that is read-only, in the user's data directory]
    #[arg(long, value_name = "FILE")]
    rooms: Option<PathBuf>,
    /// Store rooms in NATS JetStream so that several hosts can share them (comma-separated URLs)
    #[arg(long, value_name = "URL", conflicts_with = "rooms")]
    nats: Option<String>,
    /// Delete a room after it has been empty for this many hours
    #[arg(long, value_name = "HOURS", default_value_t = 24, value_parser = clap::value_parser!(u32).range(1..=8760))]
    retention_hours: u32,
    /// Serve HTTPS with this certificate chain (PEM)
    #[arg(long, value_name = "FILE", requires = "key")]
    cert: Option<PathBuf>,
    /// Private key for --cert (PEM)
    #[arg(long, value_name = "FILE", requires = "cert")]
    key: Option<PathBuf>,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop serve --open
  raft-workshop serve --lan
  raft-workshop serve --lan --address 192.168.0.7
  raft-workshop serve --port 8099 --dir dist --rooms /var/lib/raft-workshop/rooms
  raft-workshop serve --lan --port 443 --cert fullchain.pem --key privkey.pem
  raft-workshop serve --lan --nats nats://10.0.0.5:4222

The credentials for --nats come from the environment: NATS_USER and NATS_PASSWORD, or NATS_TOKEN.

Exit codes: 2 if it cannot bind the port, or cannot read the web app, the certificate or the room
store. Otherwise it runs until it is stopped. Rooms survive a restart.";

/// The web app's files, embedded by `cli/build.rs`.
const EMBEDDED_APP: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

/// The limit on open files that we request from the operating system. Each connection needs a file
/// descriptor, and the usual default is only 1,024.
const MAX_OPEN_FILES: u64 = 1 << 16;

/// Runs the server until the process is stopped.
///
/// # Errors
/// Fails if the server cannot bind the port, or cannot read the web app, the certificate or the
/// room store.
pub fn run(arguments: &ServeArguments) -> Result<ExitCode> {
    let site = match &arguments.dir {
        Some(directory) => read_site(directory)?,
        None => Site::new(EMBEDDED_APP.iter().map(|(name, file)| ((*name).to_owned(), *file))),
    };
    let _ = rlimit::increase_nofile_limit(MAX_OPEN_FILES);
    let runtime = runtime::Builder::new_multi_thread().enable_all().build();
    runtime.context("failed to start the async runtime")?.block_on(serve(arguments, site))
}

fn read_site(directory: &Path) -> Result<Site> {
    let name = directory.display();
    ensure!(directory.is_dir(), "cannot serve {name}: no such directory");
    let site = Site::read(directory).with_context(|| format!("cannot read {name}"))?;
    ensure!(site.has_page(), "no index.html in {name}; build the web app with `cargo xtask dist`");
    ensure!(
        directory.join("_headers").is_file(),
        "cannot serve {name}: it has no _headers, which lists the page's files"
    );
    Ok(site)
}

async fn serve(arguments: &ServeArguments, site: Site) -> Result<ExitCode> {
    let socket = bind(arguments).await?;
    let tls = arguments.cert.as_ref().zip(arguments.key.as_ref());
    let tls = tls.map(|(certificate, key)| listener::load_tls(certificate, key)).transpose()?;
    let port = socket.local_addr()?.port();
    let scheme = if tls.is_some() { "https" } else { "http" };
    let detected = || arguments.lan.then(lan::local_address).flatten().map(PublicAddress::from);
    let public_url = arguments.address.clone().or_else(detected).map(|it| it.url(scheme, port));
    // With a certificate or a load balancer, people connect through a host name that we cannot
    // detect, so links must not use the detected IP address.
    let has_host_name = tls.is_some() || arguments.nats.is_some();
    let link_url = public_url.clone().filter(|_| arguments.address.is_some() || !has_host_name);
    let (store, store_name) = open_store(arguments).await?;
    let address = link_url.clone().unwrap_or_default();
    let host = HostHandle::start(
        store,
        HostConfig {
            address,
            retention_hours: arguments.retention_hours,
            read_page: Some(read_page),
        },
    )
    .await?;
    let local_url = format!("{scheme}://127.0.0.1:{port}/");
    let mut banner = banner(arguments, &local_url, public_url.as_deref(), site.has_page());
    banner.push(format!("Rooms are stored in {store_name}."));
    if arguments.open {
        // With TLS, open the public URL, because the certificate is not valid for 127.0.0.1.
        let url = link_url.as_ref().filter(|_| tls.is_some()).unwrap_or(&local_url);
        banner.extend(static_site::open_in_browser(url).err().map(|error| {
            format!("Cannot open a browser: {error}. Open the address above yourself.")
        }));
    }
    // Keep serving even if standard output is closed.
    let _ = writeln!(io::stdout(), "{}", banner.join("\n"));
    match listener::run(socket, tls, Files::new(site, link_url.as_deref()), host).await {}
}

/// Opens the room store, and returns it along with the name to show in the startup banner.
async fn open_store(arguments: &ServeArguments) -> Result<(Store, String)> {
    if let Some(urls) = &arguments.nats {
        return Ok((Store::connect_nats(urls).await?, "NATS".to_owned()));
    }
    let path = arguments.rooms.clone().map_or_else(rooms_file::default_path, Ok)?;
    Ok((Store::open_file(&path)?, path.display().to_string()))
}

async fn bind(arguments: &ServeArguments) -> Result<TcpListener> {
    let address = if arguments.lan { Ipv4Addr::UNSPECIFIED } else { Ipv4Addr::LOCALHOST };
    let port = arguments.port;
    TcpListener::bind((address, port)).await.map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => {
            anyhow!("port {port} is already in use; choose another with --port")
        }
        _ => anyhow!(error).context(format!("cannot listen on port {port}")),
    })
}

/// Returns the lines to print at startup. Scripts that launch the server read the local URL from
/// the first line.
fn banner(
    arguments: &ServeArguments,
    local_url: &str,
    public_url: Option<&str>,
    has_app: bool,
) -> Vec<String> {
    let mut lines = vec![format!("Raft Workshop is at {local_url} (press Ctrl-C to stop).")];
    if !has_app {
        lines.push(files::NO_APP.to_owned());
    }
    match (public_url, arguments.lan) {
        (Some(url), true) => {
            lines.push(format!("Others on this network can open {url}"));
            if arguments.address.is_none() {
                lines.push("If that is the wrong network, such as a VPN, use --address.".into());
            }
            if io::stdout().is_terminal() {
                lines.push(lan::qr_code(url));
            }
        }
        (Some(url), false) => {
            lines.push(format!("Links use {url}, which needs --lan or a reverse proxy."));
        }
        (None, true) => lines.push("No network was found, so other devices cannot connect.".into()),
        (None, false) => lines.push("Add --lan to let other devices connect.".into()),
    }
    lines
}

/// Reads a page of a custom lesson in a room of an earlier release.
fn read_page(source: &str, index: usize, is_answered: bool) -> Option<(String, u64, String)> {
    let lesson = lesson::read(lesson::FROM_A_FILE, source.trim_start_matches('\u{feff}')).ok()?;
    lesson.page_with_ids(index, is_answered)
}
