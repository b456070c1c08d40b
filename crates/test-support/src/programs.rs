//! Programs that tests start, and that end with them: the host of rooms, NATS, and web servers.

use std::io::{BufRead, BufReader, Read};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::mpsc;
use std::time::Duration;
use std::{env, fs, iter, process, thread};

/// A program that is starting and says nothing for so long will not say what a test waits for.
const LONGEST_SILENCE: Duration = Duration::from_secs(120);

/// A folder that is removed when the test ends.
pub struct Folder(pub PathBuf);

impl Folder {
    pub fn new(name: &str) -> Self {
        static FOLDERS: AtomicU32 = AtomicU32::new(0);
        let number = FOLDERS.fetch_add(1, Ordering::Relaxed);
        let name = format!("raft-workshop-{name}-{}-{number}", process::id());
        let folder = env::temp_dir().join(name);
        fs::create_dir_all(&folder).expect("a folder can be made");
        Self(folder)
    }

    /// Puts `fullchain.pem` and `privkey.pem` into it, self-signed, for 127.0.0.1 and `raft.example.org`.
    pub fn add_certificate(&self) {
        let call = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=docs \
            -addext subjectAltName=IP:127.0.0.1,DNS:raft.example.org \
            -out fullchain.pem -keyout privkey.pem";
        let made = Command::new("openssl").args(call.split(' ')).current_dir(&self.0).output();
        let made = made.expect("OpenSSL is installed, as by `cargo xtask test`");
        assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// A program that is stopped when the test ends.
pub struct Running(Child);

impl Running {
    /// Ends it at once, by SIGKILL.
    pub fn kill(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Starts the host of rooms on this port, 0 for a free one, and waits for its address, such as `127.0.0.1:40123`.
pub fn serve(program: &str, port: &str, arguments: &[String]) -> (Running, String) {
    let mut command = Command::new(program);
    command.args(["serve", "--port", port]).args(arguments);
    start_host(command)
}

/// Starts a command that becomes a host of rooms, and waits for its address.
pub fn start_host(mut command: Command) -> (Running, String) {
    let mut program = command.stdout(Stdio::piped()).spawn().expect("the program starts");
    let said = program.stdout.take().expect("it is piped");
    let address = find_line(said, "://");
    (Running(program), address.split('/').next().unwrap_or_default().to_owned())
}

/// Starts a command, and waits until it says these words on its standard error. Returns the rest of that
/// line, too.
pub fn start_until(command: &mut Command, words: &str) -> (Running, String) {
    let program = command.stderr(Stdio::piped()).spawn();
    let mut program = program.unwrap_or_else(|error| panic!("{command:?}: {error}"));
    let said = program.stderr.take().expect("it is piped");
    (Running(program), find_line(said, words))
}

/// The rest of the first line behind these words. What the program says later does not fill the pipe.
fn find_line(said: impl Read + Send + 'static, words: &str) -> String {
    let (sender, lines) = mpsc::channel();
    let said = BufReader::new(said).lines().map_while(Result::ok);
    thread::spawn(move || said.for_each(|line| _ = sender.send(line)));
    let lines = iter::from_fn(|| lines.recv_timeout(LONGEST_SILENCE).ok());
    // Seen only if the test fails.
    let mut lines = lines.inspect(|line| println!("{line}"));
    let found = lines.find_map(|line| Some(line.split_once(words)?.1.to_owned()));
    found.unwrap_or_else(|| panic!("the program has not said {words}"))
}

/// A server of NATS with JetStream.
pub struct Nats {
    program: Running,
    pub url: String,
    folder: Folder,
}

impl Nats {
    pub fn start(name: &str) -> Self {
        let folder = Folder::new(name);
        // Any port that is free.
        let (program, url) = Self::call(&folder, "-1");
        Self { program, url, folder }
    }

    /// Dies at once, by SIGKILL, and is started again.
    pub fn restart(&mut self) {
        self.program.kill();
        let port = self.url.rsplit(':').next().unwrap_or_default();
        (self.program, self.url) = Self::call(&self.folder, port);
    }

    fn call(folder: &Folder, port: &str) -> (Running, String) {
        // Debian has it where only root looks for programs.
        let path = env::var("PATH").unwrap_or_default() + ":/usr/sbin";
        let mut command = Command::new("nats-server");
        command.args(["--addr", "127.0.0.1", "--port", port, "--jetstream", "--store_dir"]);
        command.arg(&folder.0).env("PATH", path);
        let (program, address) = start_until(&mut command, "Listening for client connections on ");
        (program, format!("nats://{address}"))
    }
}
