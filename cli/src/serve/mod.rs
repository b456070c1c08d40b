//! `raft-workshop serve`: the page, and rooms that many people share.
//!
//! [`rooms`] runs the host, which is a pure value of the crate `room`, on a thread of its own, and keeps
//! what it says in a [`store`]: in a [file](file_store), or by [NATS](nats_store), where other hosts keep the
//! same rooms; [`connection`] carries messages between it and one page; [`page`] sends
//! the files.

mod address;
mod clock;
mod connection;
mod door;
mod file_store;
mod nats_store;
mod page;
mod rooms;
mod store;

use std::io::{self, ErrorKind, IsTerminal, Write};
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context, Result, anyhow};
use axum::Router;
use axum::routing::any;
use axum::serve::Listener;
use room::HostFacts;
use static_site::Site;
use tokio::net::TcpListener;
use tokio::runtime;

use self::door::{Door, Peer};
use self::file_store::FileStore;
use self::nats_store::NatsStore;
use self::rooms::Rooms;
use self::store::RoomStore;

/// Serve the page, with rooms that many people share
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct ServeArguments {
    /// The port to listen on
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Let others on the local network in, and show the address as a QR code
    #[arg(long)]
    lan: bool,
    /// The folder of a built page, in place of the page that is in this program
    #[arg(long)]
    dir: Option<PathBuf>,
    /// The file that rooms are kept in
    #[arg(long, value_name = "FILE", default_value = "raft-workshop.rooms")]
    rooms: PathBuf,
    /// Let NATS keep the rooms, so that many hosts behind a balancer serve the same ones
    #[arg(long, value_name = "URL", conflicts_with = "rooms")]
    nats: Option<String>,
    /// After how many hours without anybody a room ends
    #[arg(long, value_name = "HOURS", default_value_t = 24, value_parser = clap::value_parser!(u32).range(1..=8760))]
    keep: u32,
    /// A certificate with its chain, PEM: then the page is served over HTTPS
    #[arg(long, value_name = "FILE", requires = "key")]
    cert: Option<PathBuf>,
    /// The certificate's private key, PEM
    #[arg(long, value_name = "FILE", requires = "cert")]
    key: Option<PathBuf>,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop serve --lan
  raft-workshop serve --port 8099 --dir dist --rooms /var/lib/raft-workshop/rooms
  raft-workshop serve --lan --port 443 --cert fullchain.pem --key privkey.pem
  raft-workshop serve --lan --nats nats://10.0.0.5:4222

Exit codes: 2 if the page or the rooms can't be read, or nobody can be listened to. Otherwise it serves
until it is stopped; the rooms go on when it is started again.";

/// Serves until it is stopped.
///
/// # Errors
/// When the page or the rooms can't be read, or the port can't be had.
pub fn run(arguments: &ServeArguments) -> Result<ExitCode> {
    let site = match &arguments.dir {
        Some(folder) => read(folder)?,
        None => Site::new(PAGE.iter().map(|(name, file)| ((*name).to_owned(), *file))),
    };
    // A connection is an open file, and there are more of them than a program may have unasked.
    let _ = rlimit::increase_nofile_limit(MAX_CONNECTIONS);
    let runtime = runtime::Builder::new_multi_thread().enable_all().build();
    runtime.context("no threads can be had")?.block_on(serve(arguments, site))?;
    Ok(ExitCode::SUCCESS)
}

/// The files of the page that was built before this program, see `cli/build.rs`.
const PAGE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

/// As many as this could be open at once, if the system lets us.
const MAX_CONNECTIONS: u64 = 1 << 16;

fn read(folder: &Path) -> Result<Site> {
    if !folder.is_dir() {
        return Err(anyhow!("there is no folder {}", folder.display()));
    }
    let site = Site::read(folder).with_context(|| format!("{} can't be read", folder.display()))?;
    if site.has_page() {
        return Ok(site);
    }
    Err(anyhow!("there is no index.html in {}; `cargo xtask dist` builds one", folder.display()))
}

async fn serve(arguments: &ServeArguments, site: Site) -> Result<()> {
    let door = listen(arguments).await?;
    let port = door.local_addr()?.port();
    let scheme = if door.is_secure() { "https" } else { "http" };
    let lan = arguments.lan.then(address::on_the_network).flatten();
    let lan = lan.map(|address| format!("{scheme}://{address}:{port}/"));
    // A certificate is for a name, and so is a balancer: only the page's own address has it.
    let is_named = door.is_secure() || arguments.nats.is_some();
    let address = lan.clone().filter(|_| !is_named).unwrap_or_default();
    let facts = HostFacts { address, kept_hours: arguments.keep };
    let store = match &arguments.nats {
        Some(url) => RoomStore::Nats(Box::new(NatsStore::connect(url).await?)),
        None => RoomStore::File(FileStore::open(&arguments.rooms)?),
    };
    let rooms = Rooms::start(store, facts).await?;
    announce(arguments, &format!("{scheme}://127.0.0.1:{port}/"), lan.as_deref(), site.has_page());

    let router = Router::new()
        .route("/room", any(connection::accept).with_state(rooms))
        .fallback(page::send)
        .with_state(Arc::new(site));
    let service = router.into_make_service_with_connect_info::<Peer>();
    axum::serve(door, service).await.context("nobody can be listened to any more")
}

async fn listen(arguments: &ServeArguments) -> Result<Door> {
    let address = if arguments.lan { Ipv4Addr::UNSPECIFIED } else { Ipv4Addr::LOCALHOST };
    let listener = TcpListener::bind((address, arguments.port)).await;
    let listener = listener.map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => {
            anyhow!("port {} is taken by another program; choose one with --port", arguments.port)
        }
        _ => anyhow!(error).context(format!("port {} can't be listened to", arguments.port)),
    })?;
    match (&arguments.cert, &arguments.key) {
        (Some(certificate), Some(key)) => Door::secure(listener, certificate, key),
        _ => Ok(Door::open(listener)),
    }
}

/// Says where the page is, on standard output: whoever starts this program can read it there.
fn announce(arguments: &ServeArguments, own: &str, lan: Option<&str>, has_page: bool) {
    let mut lines = vec![format!("Raft Workshop is at {own} (Ctrl-C stops it).")];
    if !has_page {
        lines.push(page::MISSING.to_owned());
    }
    match lan {
        Some(address) => {
            lines.push(format!("Others on this network find it at {address}"));
            if io::stdout().is_terminal() {
                lines.push(address::qr_code(address));
            }
        }
        None if arguments.lan => {
            lines.push("This machine is in no network, so nobody else finds it.".to_owned());
        }
        None => {}
    }
    lines.push(match arguments.nats {
        Some(_) => "NATS keeps the rooms.".to_owned(),
        None => format!("Rooms are kept in {}.", arguments.rooms.display()),
    });
    // It serves whether or not somebody reads this.
    let _ = writeln!(io::stdout(), "{}", lines.join("\n"));
}
