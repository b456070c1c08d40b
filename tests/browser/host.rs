//! Starts the *room host*, `raft-workshop serve`, which serves the built app and its shared
//! sessions. Tests reach the host directly, through a load balancer, or through a relay that can
//! drop traffic.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::{io, thread};

use test_support::port::Port;
use test_support::programs::{ChildProcess, Nats, TempDir, serve};

use crate::driver::required_env;

/// A room host on its own port. It is killed when the test ends.
pub struct RoomHost {
    process: ChildProcess,
    /// The address that it listens on, such as `127.0.0.1:40123`.
    pub address: String,
    /// The URL that pages open.
    pub url: String,
    arguments: Vec<String>,
    port: Port,
    _dir: Option<TempDir>,
}

impl RoomHost {
    /// Starts a host with an empty store file.
    pub fn start() -> Self {
        Self::with_store_file(&[])
    }

    /// Starts a host whose invitations name this public address.
    pub fn behind(address: &str) -> Self {
        Self::with_store_file(&["--address", address])
    }

    fn with_store_file(options: &[&str]) -> Self {
        let dir = TempDir::new("rooms");
        let file = dir.0.join("rooms");
        Self::launch(&[&["--rooms", &*file.to_string_lossy()], options].concat(), Some(dir))
    }

    /// Starts two hosts that share this NATS server, behind one load balancer.
    pub fn pair(nats: &Nats) -> [Self; 2] {
        let hosts = [(); 2].map(|()| Self::launch(&["--nats", &nats.url], None));
        let url = balance(hosts.each_ref().map(|host| host.address.clone()));
        hosts.map(|host| Self { url: url.clone(), ..host })
    }

    fn launch(options: &[&str], dir: Option<TempDir>) -> Self {
        let mut arguments = vec!["--dir".to_owned(), required_env("RAFT_WORKSHOP_DIST")];
        arguments.extend(options.iter().map(|option| (*option).to_owned()));
        let port = Port::reserve();
        let (process, address) =
            serve(&required_env("RAFT_WORKSHOP_HOST"), &port.number.to_string(), &arguments);
        Self { process, url: format!("http://{address}/"), address, arguments, port, _dir: dir }
    }

    /// Starts a host, and returns it with a function that turns a simulated full disk on or off.
    /// The function sets the process's file size limit to zero, which makes every write fail and
    /// needs no privileges.
    #[cfg(target_os = "linux")]
    pub fn with_fillable_disk() -> (Self, impl Fn(bool)) {
        use std::process::Command;

        let dir = TempDir::new("rooms");
        let mut shell = Command::new("sh");
        let script = r#"trap '' XFSZ; echo $$ > pid; exec "$0" serve --dir "$1" --port "$2""#;
        shell.args([
            "-c",
            script,
            &required_env("RAFT_WORKSHOP_HOST"),
            &required_env("RAFT_WORKSHOP_DIST"),
        ]);
        let port = Port::reserve();
        shell.arg(port.number.to_string()).current_dir(&dir.0);
        let (process, address) = test_support::programs::start_host(shell);
        let pid = std::fs::read_to_string(dir.0.join("pid")).expect("the shell wrote its id");
        let set_full = move |is_full| {
            let limit = if is_full { "--fsize=0:" } else { "--fsize=unlimited:" };
            let status = Command::new("prlimit").args(["--pid", pid.trim(), limit]).status();
            assert!(status.expect("prlimit is installed").success());
        };
        let url = format!("http://{address}/");
        (Self { process, url, address, arguments: Vec::new(), port, _dir: Some(dir) }, set_full)
    }

    /// Kills the host with SIGKILL.
    pub fn kill(&mut self) {
        self.process.kill();
    }

    /// Kills the host and restarts it on the same port.
    pub fn kill_and_restart(&mut self) {
        self.kill();
        self.restart();
    }

    /// Restarts the host with its store file's other copy, which is empty at first.
    pub fn switch_store(&mut self) {
        let store = self.arguments.last_mut().expect("the host has a store");
        *store = store.strip_suffix(".other").map_or(format!("{store}.other"), str::to_owned);
        self.kill_and_restart();
    }

    /// Restarts the host with the page in another directory.
    pub fn deploy(&mut self, dir: &Path) {
        self.arguments[1] = dir.to_string_lossy().into_owned();
        self.kill_and_restart();
    }

    fn restart(&mut self) {
        let port = self.port.number.to_string();
        (self.process, _) = serve(&required_env("RAFT_WORKSHOP_HOST"), &port, &self.arguments);
    }
}

/// Starts a round-robin load balancer that skips a dead host, and returns its URL.
fn balance(mut hosts: [String; 2]) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let url = format!("http://{}/", listener.local_addr().expect("the listener has an address"));
    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            hosts.reverse();
            let Some(host) = hosts.iter().find_map(|host| TcpStream::connect(host).ok()) else {
                return;
            };
            pipe(&client, &host);
            pipe(&host, &client);
        }
    });
    url
}

fn pipe(from: &TcpStream, to: &TcpStream) {
    let [mut from, mut to] = [from, to].map(|it| it.try_clone().expect("the socket can be cloned"));
    thread::spawn(move || {
        // Close the other side whether the copy ends normally or with an error.
        let _ = to.set_nodelay(true).and_then(|()| io::copy(&mut from, &mut to));
        let _ = to.shutdown(Shutdown::Both);
    });
}

/// A TCP relay in front of a host that can silently drop all traffic, like a dead Wi-Fi link.
pub struct Relay {
    /// The URL that pages open.
    pub url: String,
    state: SharedRelayState,
}

#[derive(Default)]
struct RelayState {
    is_stalled: bool,
    /// Incremented by each stall and resume. WebSockets from earlier epochs are dead.
    epoch: u32,
    sockets: usize,
    stalled_sockets: usize,
}

#[derive(Clone, Default)]
struct SharedRelayState(Arc<Mutex<RelayState>>);

impl SharedRelayState {
    fn lock(&self) -> MutexGuard<'_, RelayState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn forward(&self, from: &TcpStream, to: &TcpStream) {
        let [mut from, mut to] =
            [from, to].map(|it| it.try_clone().expect("the socket can be cloned"));
        let (shared, epoch) = (self.clone(), self.lock().epoch);
        thread::spawn(move || {
            let mut buffer = vec![0; 64 << 10];
            let mut is_socket = false;
            loop {
                let length = from.read(&mut buffer).unwrap_or_default();
                let mut state = shared.lock();
                if buffer[..length].starts_with(b"GET /room") {
                    is_socket = true;
                    state.sockets += 1;
                    state.stalled_sockets += usize::from(state.is_stalled);
                }
                // Plain HTTP connections work again after a stall; WebSockets do not.
                is_socket |= buffer[..length].starts_with(b"HTTP/1.1 101");
                let is_dropped = state.is_stalled || (is_socket && state.epoch != epoch);
                drop(state);
                if !is_dropped && (length == 0 || to.write_all(&buffer[..length]).is_err()) {
                    let _ = to.shutdown(Shutdown::Both);
                    return;
                }
                if length == 0 {
                    // Keep the other side open, so that it never learns of the close.
                    return std::mem::forget(to);
                }
            }
        });
    }
}

impl Relay {
    pub fn start(host: &str) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let url =
            format!("http://{}/", listener.local_addr().expect("the listener has an address"));
        let state = SharedRelayState::default();
        let (shared, host) = (state.clone(), host.to_owned());
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let Ok(host) = TcpStream::connect(&host) else { continue };
                shared.forward(&client, &host);
                shared.forward(&host, &client);
            }
        });
        Self { url, state }
    }

    /// Drops all traffic without closing any connection.
    pub fn stall(&self) {
        self.set_stalled(true);
    }

    /// Starts forwarding again. WebSockets that were opened before this call stay dead.
    pub fn resume(&self) {
        self.set_stalled(false);
    }

    fn set_stalled(&self, is_stalled: bool) {
        let mut state = self.state.lock();
        state.is_stalled = is_stalled;
        state.epoch += 1;
    }

    /// Returns the number of WebSocket handshakes that pages have started.
    pub fn sockets(&self) -> usize {
        self.state.lock().sockets
    }

    /// Returns the number of handshakes that were dropped.
    pub fn stalled_sockets(&self) -> usize {
        self.state.lock().stalled_sockets
    }
}
