//! Starts each browser with its own driver.

use std::io::{BufRead, BufReader};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::json;
use test_support::port::Port;
use test_support::programs::TempDir;

use crate::driver::{Browser, required_env};

/// The time limit for one wait. It is long enough that only a hang reaches it, even on a busy
/// machine.
const DEADLINE: Duration = Duration::from_secs(120);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A browser engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    Chromium,
    Firefox,
    WebKit,
}

/// Polls until `probe` returns a value.
#[track_caller]
pub fn eventually<T>(condition: &str, mut probe: impl FnMut() -> Option<T>) -> T {
    let start = Instant::now();
    loop {
        if let Some(value) = probe() {
            return value;
        }
        assert!(start.elapsed() < DEADLINE, "timed out waiting until {condition}");
        thread::sleep(POLL_INTERVAL);
    }
}

/// A driver or display server. It is killed on drop.
pub struct HelperProcess(Child);

impl HelperProcess {
    fn spawn(command: &mut Command) -> Self {
        Self(command.spawn().unwrap_or_else(|error| panic!("{command:?}: {error}")))
    }
}

impl Drop for HelperProcess {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Engine {
    /// Starts the browser with its profile in `home`. Also returns the driver and display
    /// processes, which must outlive the browser.
    pub(super) fn start(self, home: &TempDir) -> (Browser, Vec<HelperProcess>) {
        match self {
            Self::Chromium => (Browser::start(), Vec::new()),
            Self::Firefox => firefox(home),
            Self::WebKit => webkit(home),
        }
    }
}

fn firefox(home: &TempDir) -> (Browser, Vec<HelperProcess>) {
    let mut command = Command::new("geckodriver");
    command.args(["--websocket-port", "0", "--profile-root"]).arg(&home.0);
    let (driver, url) = start_driver(command, home);
    let options = json!({
        "binary": required_env("RAFT_WORKSHOP_FIREFOX"),
        "args": ["--headless"],
        "prefs": {
            "app.normandy.enabled": false,
            "app.update.enabled": false,
            "network.captive-portal-service.enabled": false,
            "network.connectivity-service.enabled": false,
            "toolkit.telemetry.enabled": false,
            // Software rendering at 60 frames per second would keep a core busy.
            "layout.frame_rate": 10,
        },
    });
    (Browser::connect(&url, json!({ "moz:firefoxOptions": options })), vec![driver])
}

fn webkit(home: &TempDir) -> (Browser, Vec<HelperProcess>) {
    let mut command = Command::new("Xvfb");
    command.args(["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1400x900x24"]);
    let mut display = HelperProcess::spawn(command.stdout(Stdio::piped()).stderr(Stdio::null()));
    let mut number = String::new();
    let output = display.0.stdout.as_mut().expect("standard output is piped");
    BufReader::new(output).read_line(&mut number).expect("Xvfb prints its display number");
    let mut command = Command::new("WebKitWebDriver");
    command.env("DISPLAY", format!(":{}", number.trim())).env("GDK_BACKEND", "x11");
    // The virtual display has neither a GPU nor an accessibility bus.
    command.env("WEBKIT_DISABLE_DMABUF_RENDERER", "1").env("NO_AT_BRIDGE", "1");
    // A background compilation can corrupt the stack; see "The WebKit bug" in docs/contributing.md.
    command.env("JSC_useConcurrentJIT", "false");
    let (driver, url) = start_driver(command, home);
    // The driver sometimes misses the end of a navigation, so the tests wait for it themselves.
    (Browser::connect(&url, json!({ "pageLoadStrategy": "none" })), vec![driver, display])
}

/// Starts a driver on a free port, and returns it with its URL.
fn start_driver(mut command: Command, home: &TempDir) -> (HelperProcess, String) {
    let port = Port::reserve();
    let address = port.address();
    command.arg(format!("--port={}", port.number)).env("HOME", &home.0);
    let mut driver = HelperProcess::spawn(command.stdout(Stdio::null()).stderr(Stdio::null()));
    eventually("the driver is listening", || {
        assert!(matches!(driver.0.try_wait(), Ok(None)), "{command:?} exited");
        TcpStream::connect(&address).ok()
    });
    (driver, format!("http://{address}"))
}
