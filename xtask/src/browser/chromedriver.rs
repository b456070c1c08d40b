//! Starts and stops ChromeDriver, which tests and benchmarks use to control Chromium.

use std::{
    fs,
    io::{Read, Write},
    net::{Ipv4Addr, TcpStream},
    path::PathBuf,
    process::{Child, Command},
    sync::mpsc,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, bail};

use super::server::StaticServer;
use crate::{project, shell};

/// The ChromeDriver binary, looked up in `PATH`.
pub const PROGRAM: &str = "chromedriver";
const START_TIMEOUT: Duration = Duration::from_secs(30);
const STOP_TIMEOUT: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Flags that run Chromium without a window, background requests or first-run dialogs.
const FLAGS: &[&str] = &[
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--disable-sync",
    "--disable-dev-shm-usage",
    "--disable-background-networking",
    "--disable-component-update",
    // Tests use several tabs at once, so do not slow down those in the background.
    "--disable-background-timer-throttling",
    "--disable-backgrounding-occluded-windows",
    "--disable-renderer-backgrounding",
    "--no-first-run",
    // Gives text the same width in Chromium's headless shell as in the full browser.
    "--font-render-hinting=slight",
];

/// Returns the flags to start Chromium with.
pub fn chromium_flags() -> Vec<&'static str> {
    let mut flags = FLAGS.to_vec();
    if shell::is_root() {
        // Chromium refuses to run as root without this flag.
        flags.push("--no-sandbox");
    }
    flags
}

/// Sets the environment variables that give a test the page's URL, ChromeDriver's URL and
/// Chromium's flags.
pub fn set_environment(command: &mut Command, server: &StaticServer, driver: &Driver) {
    command
        .env("RAFT_WORKSHOP_URL", server.url())
        .env("RAFT_WORKSHOP_WEBDRIVER", driver.url())
        .env("RAFT_WORKSHOP_CHROMIUM_FLAGS", chromium_flags().join(" "));
}

/// Writes Chromium's flags to a capabilities file for `wasm-bindgen-test-runner`, and returns the
/// file's path.
///
/// # Errors
/// Fails if the file cannot be written.
pub fn write_capabilities() -> Result<PathBuf> {
    let dir = project::target_dir()?;
    let path = dir.join("webdriver.json");
    fs::create_dir_all(&dir)
        .and_then(|()| fs::write(&path, capabilities(&chromium_flags())))
        .with_context(|| format!("cannot write {}", path.display()))?;
    Ok(path)
}

fn capabilities(flags: &[&str]) -> String {
    // The flags are plain ASCII, so their `Debug` form is valid JSON.
    format!("{{ \"goog:chromeOptions\": {{ \"args\": {flags:?} }} }}\n")
}

/// A running ChromeDriver. Dropping it stops the driver and its browsers.
pub struct Driver {
    process: Child,
    port: u16,
}

impl Driver {
    /// Starts ChromeDriver on a free port and waits until it is listening.
    ///
    /// # Errors
    /// Fails if it cannot be started or does not report its port in time.
    pub fn start() -> Result<Driver> {
        let mut process = shell::spawn_piped(Command::new(PROGRAM).arg("--port=0"))?;
        let lines = shell::stdout_lines(&mut process);
        let mut driver = Driver { process, port: 0 };
        let (sender, receiver) = mpsc::channel();
        // Keep reading until EOF so that ChromeDriver never blocks on a full pipe.
        thread::spawn(move || {
            for line in lines.map_while(Result::ok) {
                if let Some(port) = announced_port(&line) {
                    // Sending only fails if `start` has already timed out, so ignore the error.
                    let _ = sender.send(port);
                }
            }
        });
        match receiver.recv_timeout(START_TIMEOUT) {
            Ok(port) => driver.port = port,
            Err(_) => bail!("ChromeDriver did not start; run `{PROGRAM}` by hand to see why"),
        }
        Ok(driver)
    }

    /// Returns the URL for WebDriver clients.
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// Asks ChromeDriver to close its browsers and exit.
    fn shut_down(&mut self) -> std::io::Result<()> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port))?;
        stream.set_read_timeout(Some(STOP_TIMEOUT))?;
        write!(stream, "GET /shutdown HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n")?;
        stream.read_to_end(&mut Vec::new())?;
        let deadline = Instant::now() + STOP_TIMEOUT;
        while self.process.try_wait()?.is_none() && Instant::now() < deadline {
            thread::sleep(POLL_INTERVAL);
        }
        Ok(())
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Try a graceful shutdown first, then kill the process. Errors cannot be handled here.
        let _ = self.shut_down();
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Parses the port from `ChromeDriver was started successfully on port 40123.`
fn announced_port(line: &str) -> Option<u16> {
    let (_, port) = line.split_once("started successfully on port ")?;
    port.trim_end().trim_end_matches('.').parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_the_announced_port() {
        let line = "ChromeDriver was started successfully on port 40123.";
        assert_eq!(announced_port(line), Some(40123));
        assert_eq!(announced_port("Starting ChromeDriver 156.0 on port 0"), None);
    }

    #[test]
    fn capabilities_are_json() {
        assert_eq!(
            capabilities(&["--a", "--b"]),
            "{ \"goog:chromeOptions\": { \"args\": [\"--a\", \"--b\"] } }\n"
        );
    }
}
