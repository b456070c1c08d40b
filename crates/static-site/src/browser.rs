//! Opens a URL in the user's browser.

use std::process::{Command, Stdio};
use std::{env, io, thread};

/// Opens a URL with the command in the `BROWSER` environment variable, or else with the default
/// browser. Does not wait for the browser to exit.
///
/// # Errors
/// Fails if there is no display or the command cannot be started.
pub fn open_in_browser(url: &str) -> io::Result<()> {
    let variable = |name| env::var(name).ok().filter(|value| !value.trim().is_empty());
    let command_line = match (variable("BROWSER"), env::consts::OS) {
        (Some(browser), _) => browser,
        (None, "macos") => "open".to_owned(),
        (None, "windows") => "rundll32 url.dll,FileProtocolHandler".to_owned(),
        _ if variable("DISPLAY").or(variable("WAYLAND_DISPLAY")).is_some() => "xdg-open".to_owned(),
        _ => return Err(io::Error::other("there is no display")),
    };
    // `BROWSER` is either a path, which may contain spaces, or a command with arguments.
    let is_path = std::path::Path::new(&command_line).is_file();
    let words: Vec<&str> =
        if is_path { vec![&command_line] } else { command_line.split_whitespace().collect() };
    let mut command = Command::new(words[0]);
    command.args(&words[1..]).arg(url);
    let mut child =
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
    thread::spawn(move || child.wait());
    Ok(())
}
