//! Test helpers: a running `raft-workshop serve`, and simulated pages (browser tabs) connected to
//! it over WebSockets.

use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use room::{FromHost, PROTOCOL, Poll, Room, RoomAction, RoomQuestion, RoomToken, ToHost};
use test_support::programs::TempDir;
use tungstenite::{Error, Message, WebSocket};

const BINARY: &str = env!("CARGO_BIN_EXE_raft-workshop");

const STARTS: &str = "the host starts and prints its URL";

/// The timeout for each step of a test. It is far longer than any step should take, even on a
/// heavily loaded machine.
pub const TIMEOUT: Duration = Duration::from_secs(60);

/// Polls until `probe` returns a value.
#[track_caller]
pub fn eventually<T>(condition: &str, mut probe: impl FnMut() -> Option<T>) -> T {
    let start = Instant::now();
    loop {
        if let Some(value) = probe() {
            return value;
        }
        assert!(start.elapsed() < TIMEOUT, "timed out waiting until {condition}");
        thread::sleep(Duration::from_millis(100));
    }
}

/// A child process that is killed when the test ends.
#[derive(Debug)]
pub struct Process {
    pub child: Child,
    log: Arc<Mutex<String>>,
}

impl Process {
    /// Starts a command and collects its standard error.
    pub fn spawn(command: &mut Command) -> Self {
        let child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let mut child = child.unwrap_or_else(|error| panic!("{command:?}: {error}"));
        let stderr = BufReader::new(child.stderr.take().expect("standard error is piped"));
        let log = Arc::new(Mutex::new(String::new()));
        let (writer, id) = (Arc::clone(&log), child.id());
        thread::spawn(move || {
            for line in stderr.lines().map_while(Result::ok) {
                // The test harness shows this only on failure.
                println!("[{id}] {line}");
                writer.lock().expect("the log's mutex is not poisoned").extend([&line, "\n"]);
            }
        });
        Self { child, log }
    }

    /// Returns the standard error so far.
    pub fn log(&self) -> String {
        self.log.lock().expect("the log's mutex is not poisoned").clone()
    }

    /// Kills the process with SIGKILL.
    pub fn kill(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// A running `raft-workshop serve`.
pub struct Host {
    pub process: Process,
    /// The address that it listens on, such as `127.0.0.1:40123`.
    pub address: String,
    pub arguments: Vec<String>,
    dir: TempDir,
}

impl Host {
    /// Starts a host with an empty store file.
    pub fn start(name: &str, arguments: &[&str]) -> Self {
        Self::in_dir(TempDir::new(name), arguments)
    }

    /// Starts a host whose store is the file `rooms` in this folder.
    pub fn in_dir(dir: TempDir, arguments: &[&str]) -> Self {
        Self::try_in_dir(dir, arguments).expect(STARTS)
    }

    /// Works like [`Self::in_dir`], but returns the process if it exits instead of serving.
    pub fn try_in_dir(dir: TempDir, arguments: &[&str]) -> Result<Self, Process> {
        let rooms = dir.0.join("rooms").to_string_lossy().into_owned();
        Self::launch(dir, &[&["--rooms", &rooms], arguments].concat())
    }

    /// Starts a host that stores its rooms in NATS.
    pub fn on_nats(urls: &str) -> Self {
        Self::try_on_nats(urls, &[]).expect(STARTS)
    }

    /// Works like [`Self::on_nats`] with these environment variables, but returns the process if it exits.
    pub fn try_on_nats(urls: &str, variables: &[(&str, &str)]) -> Result<Self, Process> {
        let mut command = Command::new(BINARY);
        command.envs(variables.iter().copied());
        let arguments = vec!["--nats".to_owned(), urls.to_owned()];
        let (process, address) = try_serve(command, &arguments)?;
        Ok(Self { process, address, arguments, dir: TempDir::new("host") })
    }

    fn launch(dir: TempDir, arguments: &[&str]) -> Result<Self, Process> {
        let arguments: Vec<String> =
            arguments.iter().map(|&argument| argument.to_owned()).collect();
        let (process, address) = try_serve(Command::new(BINARY), &arguments)?;
        Ok(Self { process, address, arguments, dir })
    }

    /// Returns the path of the store file.
    pub fn store(&self) -> PathBuf {
        self.dir.0.join("rooms")
    }

    pub fn kill(&mut self) {
        self.process.kill();
    }

    /// Kills the host and starts it again on a new port.
    pub fn restart(&mut self) {
        self.kill();
        (self.process, self.address) = serve(Command::new(BINARY), &self.arguments);
    }

    /// Restarts the host from a shell that first runs `setup`.
    #[cfg(target_os = "linux")]
    pub fn restart_after(&mut self, setup: &str) {
        self.kill();
        let mut shell = Command::new("sh");
        shell.args(["-c", &format!("{setup}; exec \"$0\" \"$@\""), BINARY]);
        (self.process, self.address) = serve(shell, &self.arguments);
    }

    pub fn connect(&self) -> Page {
        Page::connect(&self.address)
    }

    /// Opens a room as the presenter with token 1. Returns the page and the room's code.
    pub fn open_room(&self) -> (Page, String) {
        let mut presenter = self.connect();
        presenter.send(&open());
        let code = presenter.code();
        (presenter, code)
    }

    /// Enters a room with this token and waits for the welcome.
    pub fn join(&self, code: &str, token: u8) -> Page {
        let mut page = self.connect();
        page.send(&enter(code, token));
        page.code();
        page
    }

    /// Returns the raw HTTP response for a path.
    pub fn get(&self, path: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).expect("the host is listening");
        let host = &self.address;
        write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")
            .expect("the request is sent");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("the response is text");
        response
    }
}

/// Starts the server on a free port and returns its address.
fn serve(command: Command, arguments: &[String]) -> (Process, String) {
    try_serve(command, arguments).expect(STARTS)
}

fn try_serve(mut command: Command, arguments: &[String]) -> Result<(Process, String), Process> {
    let mut process = Process::spawn(command.args(["serve", "--port", "0"]).args(arguments));
    let mut banner = String::new();
    let stdout = process.child.stdout.as_mut().expect("standard output is piped");
    BufReader::new(stdout).read_line(&mut banner).expect("the banner is text");
    let address = banner.split_once("://").and_then(|(_, rest)| rest.split('/').next());
    match address {
        Some(address) => Ok((process, address.to_owned())),
        None => Err(process),
    }
}

/// Runs a host that must fail to start with exit code 2. Returns its standard error.
pub fn startup_error(arguments: &[impl AsRef<str>]) -> String {
    let mut command = Command::new(BINARY);
    command.args(["serve", "--port", "0"]).args(arguments.iter().map(AsRef::as_ref));
    let mut process = Process::spawn(&mut command);
    let status = eventually("the host exits", || process.child.try_wait().ok().flatten());
    assert_eq!(status.code(), Some(2));
    eventually("it prints an error", || Some(process.log()).filter(|log| !log.is_empty()))
}

/// A page's connection to a host.
pub struct Page {
    pub socket: WebSocket<TcpStream>,
    /// The code in the host's close frame, once that has been read.
    pub close_code: Option<u16>,
}

impl Page {
    pub fn connect(address: &str) -> Self {
        let stream = TcpStream::connect(address).expect("the host is listening");
        stream.set_read_timeout(Some(TIMEOUT)).expect("the timeout is valid");
        let handshake = tungstenite::client(format!("ws://{address}/room"), stream);
        Self { socket: handshake.expect("the handshake succeeds").0, close_code: None }
    }

    /// Sends a message. If the host has closed the connection, the next read reports it.
    pub fn send(&mut self, message: &ToHost) {
        let text = serde_json::to_string(message).expect("the message serializes");
        let _ = self.socket.send(Message::text(text));
    }

    /// Returns the next message, or `None` once the host has closed the connection. It skips heartbeats.
    pub fn receive(&mut self) -> Option<FromHost> {
        let start = Instant::now();
        loop {
            let message = read_message(&mut self.socket);
            assert!(start.elapsed() < TIMEOUT, "the host sent nothing and did not disconnect");
            match message.ok()? {
                Message::Text(text) if text != room::HEARTBEAT => {
                    return Some(serde_json::from_str(&text).expect("the message is known"));
                }
                Message::Close(frame) => {
                    self.close_code = frame.map(|frame| frame.code.into());
                    return None;
                }
                _ => {}
            }
        }
    }

    /// Reads messages until `pick` matches one.
    pub fn wait_for<T>(&mut self, pick: impl Fn(&FromHost) -> Option<T>) -> T {
        loop {
            let message = self.receive().expect("the connection stays open");
            if let Some(picked) = pick(&message) {
                return picked;
            }
        }
    }

    /// Waits for the welcome and returns the room's code.
    pub fn code(&mut self) -> String {
        self.wait_for(|message| match message {
            FromHost::Welcome { room, .. } => Some(room.clone()),
            _ => None,
        })
    }

    /// Submits an action and returns its entry number.
    pub fn submit(&mut self, id: u64, action: RoomAction) -> u64 {
        self.send(&ToHost::Do { id, action });
        self.wait_for(|message| match message {
            FromHost::Accepted { id: accepted, number } if *accepted == id => Some(*number),
            FromHost::Rejected { reason, .. } => panic!("{reason:?}"),
            _ => None,
        })
    }

    /// Waits for a snapshot of the room.
    pub fn snapshot(&mut self) -> Room {
        self.wait_for(|message| match message {
            FromHost::Snapshot(room) => Some((**room).clone()),
            _ => None,
        })
    }
}

/// Reads one message. A signal interrupts a read that has a timeout, but leaves the connection open.
pub fn read_message(socket: &mut WebSocket<impl Read + Write>) -> Result<Message, Error> {
    loop {
        match socket.read() {
            Err(Error::Io(error)) if error.kind() == ErrorKind::Interrupted => {}
            result => return result,
        }
    }
}

pub fn token(number: u8) -> RoomToken {
    RoomToken::new([number; 16])
}

pub fn open() -> ToHost {
    ToHost::Open { version: PROTOCOL, token: token(1) }
}

pub fn enter(room: &str, number: u8) -> ToHost {
    enter_as(room, token(number), &format!("n{number}"))
}

pub fn enter_as(room: &str, token: RoomToken, name: &str) -> ToHost {
    let (room, name) = (room.to_owned(), name.to_owned());
    ToHost::Enter { version: PROTOCOL, room, token, name, seen: 0, invitation: None }
}

pub fn ask(question: u64) -> RoomAction {
    RoomAction::StartPoll(Poll {
        question: RoomQuestion::Exam(question),
        choices: 2,
        several: false,
    })
}

/// Enters a room with this token and returns the snapshot that the host sends.
pub fn fetch_room(host: &Host, code: &str, number: u8) -> Room {
    host.join(code, number).snapshot()
}
