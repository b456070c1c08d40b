//! Temporary directories and child processes that last as long as a test.
//!
//! The processes are web servers, NATS, and the *room host*. The room host is
//! `raft-workshop serve`, which lets several browsers share one session.

use std::io::{BufRead, BufReader, Read};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::mpsc;
use std::time::Duration;
use std::{env, fs, iter, process, thread};

use crate::port::Port;

/// How long to wait for the next line of output from a process that is starting up.
const OUTPUT_TIMEOUT: Duration = Duration::from_secs(120);

/// A temporary directory that is removed on drop.
pub struct TempDir(pub PathBuf);

impl TempDir {
    pub fn new(name: &str) -> Self {
        static NEXT_NUMBER: AtomicU32 = AtomicU32::new(0);
        let number = NEXT_NUMBER.fetch_add(1, Ordering::Relaxed);
        let name = format!("raft-workshop-{name}-{}-{number}", process::id());
        let dir = env::temp_dir().join(name);
        fs::create_dir_all(&dir).expect("the directory can be created");
        Self(dir)
    }

    /// Creates a self-signed `fullchain.pem` and `privkey.pem` for 127.0.0.1 and
    /// `raft.example.org`.
    pub fn add_certificate(&self) {
        let arguments = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=docs \
            -addext subjectAltName=IP:127.0.0.1,DNS:raft.example.org \
            -out fullchain.pem -keyout privkey.pem";
        let result =
            Command::new("openssl").args(arguments.split(' ')).current_dir(&self.0).output();
        let result = result.expect("OpenSSL is required; `cargo xtask test` installs it");
        assert!(result.status.success(), "{}", String::from_utf8_lossy(&result.stderr));
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// A child process that is killed on drop.
pub struct ChildProcess(Child);

impl ChildProcess {
    /// Kills the process with SIGKILL and waits for it to exit.
    pub fn kill(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Drop for ChildProcess {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Starts the room host on this port, or on a free port if `port` is `"0"`. Returns the process and
/// its address, such as `127.0.0.1:40123`.
pub fn serve(program: &str, port: &str, arguments: &[String]) -> (ChildProcess, String) {
    let mut command = Command::new(program);
    command.args(["serve", "--port", port]).args(arguments);
    start_host(command)
}

/// Spawns a room host and waits for it to print its address.
pub fn start_host(mut command: Command) -> (ChildProcess, String) {
    let mut child = command.stdout(Stdio::piped()).spawn().expect("the process starts");
    let output = child.stdout.take().expect("the output is piped");
    let address = find_line(output, "://");
    (ChildProcess(child), address.split('/').next().unwrap_or_default().to_owned())
}

/// Spawns a command and waits until it prints `marker` to standard error. Returns the process and
/// the text that follows `marker` on that line.
pub fn start_until(command: &mut Command, marker: &str) -> (ChildProcess, String) {
    let child = command.stderr(Stdio::piped()).spawn();
    let mut child = child.unwrap_or_else(|error| panic!("{command:?}: {error}"));
    let output = child.stderr.take().expect("the output is piped");
    (ChildProcess(child), find_line(output, marker))
}

/// Returns the text after `marker` on the first line that contains it. Keeps draining the output so
/// that the pipe never fills up.
fn find_line(output: impl Read + Send + 'static, marker: &str) -> String {
    let (sender, lines) = mpsc::channel();
    let output = BufReader::new(output).lines().map_while(Result::ok);
    thread::spawn(move || output.for_each(|line| _ = sender.send(line)));
    let lines = iter::from_fn(|| lines.recv_timeout(OUTPUT_TIMEOUT).ok());
    // The test harness shows this output only on failure.
    let mut lines = lines.inspect(|line| println!("{line}"));
    let found = lines.find_map(|line| Some(line.split_once(marker)?.1.to_owned()));
    found.unwrap_or_else(|| panic!("the process never printed {marker}"))
}

/// A NATS server with JetStream.
pub struct Nats {
    child: ChildProcess,
    pub url: String,
    port: Port,
    dir: TempDir,
}

impl Nats {
    pub fn start(name: &str) -> Self {
        let dir = TempDir::new(name);
        let port = Port::reserve();
        let (child, url) = Self::spawn(&dir, &port);
        Self { child, url, port, dir }
    }

    /// Kills the server with SIGKILL and restarts it on the same port.
    pub fn restart(&mut self) {
        self.child.kill();
        (self.child, self.url) = Self::spawn(&self.dir, &self.port);
    }

    fn spawn(dir: &TempDir, port: &Port) -> (ChildProcess, String) {
        // Debian installs `nats-server` in /usr/sbin, which is usually only on root's PATH.
        let path = env::var("PATH").unwrap_or_default() + ":/usr/sbin";
        let mut command = Command::new("nats-server");
        command.args(["--addr", "127.0.0.1", "--port", &port.number.to_string()]);
        command.args(["--jetstream", "--store_dir"]).arg(&dir.0).env("PATH", path);
        let (child, address) = start_until(&mut command, "Listening for client connections on ");
        (child, format!("nats://{address}"))
    }
}
