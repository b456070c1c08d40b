//! Defines [`Page`], and the methods that run scripts in it and poll it.

use std::cell::Cell;
use std::thread;
use std::time::{Duration, Instant};

use serde::de::DeserializeOwned;
use serde_json::Value;

use super::screen::Screen;
use crate::driver::DriverError;
use crate::tab::Tab;

/// The time limit for any wait. It allows for a heavily loaded machine; only a failing test reaches
/// it.
pub(super) const DEADLINE: Duration = Duration::from_secs(60);

/// The longest pause between two polls.
const LONGEST_POLL: Duration = Duration::from_millis(100);

/// The page, open in its own tab. Dropping it fails the test if the browser logged a console
/// warning, a failed request or a cross-origin request.
pub struct Page {
    pub(super) browser: Tab,
    pub(super) screen: Cell<Screen>,
    /// Whether there was input that may not have been rendered yet.
    pub(super) has_pending_input: Cell<bool>,
    /// Whether the page is inside an iframe.
    pub(super) is_framed: Cell<bool>,
}

impl Page {
    /// Sends a WebDriver input command. The next script first waits until the page has rendered the
    /// input's effect.
    pub(super) fn send_input(
        &self,
        command: &str,
        arguments: &Value,
    ) -> Result<Value, DriverError> {
        self.has_pending_input.set(true);
        self.browser.post(command, arguments)
    }

    /// Sleeps between two polls, and makes the next poll wait for a frame. The longer we have been
    /// waiting since `start`, the longer it sleeps, because each poll takes CPU time away from the
    /// page.
    pub(super) fn pause_before_retry(&self, start: Instant) {
        thread::sleep((start.elapsed() / 10).min(LONGEST_POLL));
        self.has_pending_input.set(true);
    }

    /// Runs a JavaScript function body in the page, after all earlier input has been rendered.
    pub fn script<T: DeserializeOwned>(&self, script: &str, arguments: &[Value]) -> T {
        let script = self.with_prelude(script);
        if self.is_framed.get() {
            self.browser.script(&script, arguments)
        } else {
            self.browser.evaluate(&script, arguments)
        }
    }

    /// Wraps a script so that it can use the shared helper functions. If there was input since the
    /// last script, the wrapper first waits for the page to render.
    pub(super) fn with_prelude(&self, script: &str) -> String {
        let helpers =
            concat!(include_str!("../scripts/frames.js"), include_str!("../scripts/handles.js"));
        let wait = if self.has_pending_input.take() { "await drawn();" } else { "" };
        format!("{helpers}{wait} return (async function () {{ {script} }}).apply(null, arguments);")
    }

    /// Polls the current window until a condition holds.
    ///
    /// # Panics
    /// Panics at the deadline.
    pub fn until(&self, what: &str, condition: impl Fn(&Self) -> bool) {
        let start = Instant::now();
        while !condition(self) {
            self.pause_before_retry(start);
            assert!(start.elapsed() < DEADLINE, "timed out after {DEADLINE:?} waiting for: {what}");
        }
    }
}

pub(super) fn origin(address: &str) -> String {
    address.splitn(4, '/').take(3).collect::<Vec<_>>().join("/") + "/"
}
