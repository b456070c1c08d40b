//! Opens a URL in the user's browser.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, io, thread};

/// Opens a URL with the command in the `BROWSER` environment variable, or else with the default
/// browser. Does not wait for the browser to exit.
///
/// # Errors
/// Fails if there is no display or the command cannot be started.
pub fn open_in_browser(url: &str) -> io::Result<()> {
    let variable = |name| env::var(name).ok().filter(|value| !value.trim().is_empty());
    if let Some(command_line) = variable("BROWSER") {
        return spawn(&command_line, url);
    }
    // Without a display, `xdg-open` would start a text browser.
    let has_display = cfg!(any(windows, target_os = "macos"))
        || variable("DISPLAY").or(variable("WAYLAND_DISPLAY")).is_some();
    if !has_display {
        return Err(io::Error::other("there is no display"));
    }
    open::that_detached_with_timeout(url, Duration::ZERO)
}

/// Starts either a path, which may contain spaces, or a command with arguments.
fn spawn(command_line: &str, url: &str) -> io::Result<()> {
    let is_path = Path::new(command_line).is_file();
    let words: Vec<&str> =
        if is_path { vec![command_line] } else { command_line.split_whitespace().collect() };
    let mut command = Command::new(words[0]);
    command.args(&words[1..]).arg(url);
    let mut child =
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
    thread::spawn(move || child.wait());
    Ok(())
}
