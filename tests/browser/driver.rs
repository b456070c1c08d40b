//! A minimal synchronous WebDriver client.

use std::env;
use std::fmt;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// The time limit for one command. Starting a browser is the slowest.
const COMMAND_DEADLINE: Duration = Duration::from_secs(180);

/// The time limit for a script, in milliseconds. It is long enough that only a hung page reaches
/// it, even on a busy machine.
const SCRIPT_DEADLINE_MS: u64 = 90_000;

/// A Chromium flag that exposes `computedRole` and `computedName` on every element. Asking the
/// driver for these values would take two round trips per element.
const EXPOSE_ROLES: &str = "--enable-blink-features=ComputedAccessibilityInfo";

/// The key under which the WebDriver standard serializes an element reference.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";

/// Returns an environment variable that `cargo xtask test browser` sets.
///
/// # Panics
/// Panics if it is not set.
pub fn required_env(name: &str) -> String {
    env::var(name)
        .unwrap_or_else(|_| panic!("{name} is not set: run `cargo xtask test browser` instead"))
}

/// A WebDriver error.
#[derive(Debug)]
pub struct DriverError {
    /// The error code, such as `element click intercepted`.
    pub name: String,
    /// The driver's description.
    pub message: String,
}

impl fmt::Display for DriverError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let first_line = self.message.lines().next().unwrap_or_default();
        write!(f, "{}: {first_line}", self.name)
    }
}

/// A WebDriver element reference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElementId(String);

impl fmt::Display for ElementId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl ElementId {
    /// Extracts the reference from a script's result.
    pub fn from_json(value: &Value) -> Option<Self> {
        Some(Self(value.get(ELEMENT)?.as_str()?.to_owned()))
    }
}

/// A browser session. Dropping it closes the browser.
pub struct Browser {
    agent: ureq::Agent,
    /// The session's base URL.
    session: String,
}

impl Browser {
    /// Starts a browser that logs its console output and requests.
    ///
    /// # Panics
    /// Panics if the browser does not start.
    pub fn start() -> Self {
        Self::start_binary("", &[])
    }

    /// Like [`start`](Self::start), with a specific binary and extra flags. If `program` is empty,
    /// the driver looks for Chromium.
    ///
    /// # Panics
    /// Panics if the browser does not start.
    pub fn start_binary(program: &str, more_flags: &[&str]) -> Self {
        Self::start_logging(
            program,
            more_flags,
            &json!({ "enableNetwork": true, "enablePage": false }),
        )
    }

    /// Like [`start_binary`](Self::start_binary), with these preferences for the `performance` log.
    ///
    /// # Panics
    /// Panics if the browser does not start.
    pub fn start_logging(program: &str, more_flags: &[&str], preferences: &Value) -> Self {
        let flags = required_env("RAFT_WORKSHOP_CHROMIUM_FLAGS");
        let mut flags: Vec<&str> = flags.split_whitespace().chain([EXPOSE_ROLES]).collect();
        flags.extend(more_flags);
        let capabilities = json!({
            "browserName": "chrome",
            "goog:chromeOptions": {
                "binary": program,
                "args": flags,
                "perfLoggingPrefs": preferences,
            },
            "goog:loggingPrefs": { "browser": "ALL", "performance": "ALL" },
        });
        Self::connect(&required_env("RAFT_WORKSHOP_WEBDRIVER"), capabilities)
    }

    /// Starts a browser with these capabilities through the driver at this URL.
    ///
    /// # Panics
    /// Panics if the browser does not start.
    pub fn connect(driver: &str, mut capabilities: Value) -> Self {
        let config = ureq::Agent::config_builder()
            .http_status_as_error(false)
            .timeout_global(Some(COMMAND_DEADLINE))
            .build();
        let mut browser = Self { agent: config.into(), session: driver.to_owned() };
        capabilities["timeouts"] = json!({ "script": SCRIPT_DEADLINE_MS });
        let result =
            browser.post("session", &json!({ "capabilities": { "alwaysMatch": capabilities } }));
        let result = result.unwrap_or_else(|error| panic!("cannot start a browser: {error}"));
        let id = result["sessionId"].as_str().expect("a new session has an id");
        browser.session = format!("{driver}/session/{id}");
        browser
    }

    /// Sends a POST command.
    ///
    /// # Errors
    /// Returns the driver's error.
    pub fn post(&self, command: &str, arguments: &Value) -> Result<Value, DriverError> {
        let url = format!("{}/{command}", self.session);
        let request = self.agent.post(url).content_type("application/json");
        let response = request.send(arguments.to_string());
        parse_response(command, response)
    }

    /// Sends a GET command.
    ///
    /// # Errors
    /// Returns the driver's error.
    pub fn get(&self, command: &str) -> Result<Value, DriverError> {
        parse_response(command, self.agent.get(format!("{}/{command}", self.session)).call())
    }

    /// Closes the current window.
    ///
    /// # Panics
    /// Panics if the command fails.
    pub fn close_window(&self) {
        let closed = self.agent.delete(format!("{}/window", self.session)).call();
        parse_response("window", closed).unwrap_or_else(|error| panic!("{error}"));
    }

    /// Sends a Chrome DevTools Protocol command, for features that WebDriver lacks.
    ///
    /// # Panics
    /// Panics if the command fails.
    pub fn devtools(&self, command: &str, arguments: Value) -> Value {
        let call = json!({ "cmd": command, "params": arguments });
        self.post("goog/cdp/execute", &call).unwrap_or_else(|error| panic!("{command}: {error}"))
    }

    /// Runs a JavaScript function body in the page and awaits its result.
    ///
    /// # Panics
    /// Panics if the script throws, times out or returns the wrong type.
    pub fn script<T: DeserializeOwned>(&self, script: &str, arguments: &[Value]) -> T {
        let call = json!({ "script": script, "args": arguments });
        let result = self.post("execute/sync", &call);
        let result = result.unwrap_or_else(|error| panic!("{error}\nin the script {script}"));
        deserialize_result(&result, script)
    }

    /// A faster variant of [`script`](Self::script) that uses the DevTools protocol. It needs three
    /// round trips to the browser, whereas WebDriver needs five and injects a helper library each
    /// time. It only works in the top-level document, and cannot pass element references.
    ///
    /// # Panics
    /// Panics if the script throws, times out or returns the wrong type.
    pub fn evaluate<T: DeserializeOwned>(&self, script: &str, arguments: &[Value]) -> T {
        let run = format!("(async function () {{ {script}\n }})(...{})", json!(arguments));
        let run = format!(
            "new Promise((answer, fail) => {{
               const late = setTimeout(fail, {SCRIPT_DEADLINE_MS}, 'no answer in time');
               {run}.then(answer, fail).finally(() => clearTimeout(late));
             }})"
        );
        let call = json!({ "expression": run, "awaitPromise": true, "returnByValue": true });
        let result = self.devtools("Runtime.evaluate", call);
        let exception = &result["exceptionDetails"]["exception"];
        assert!(exception.is_null(), "{exception}\nin the script {script}");
        deserialize_result(&result["result"]["value"], script)
    }

    /// Drains one of the browser's logs.
    ///
    /// # Panics
    /// Panics if there is no such log.
    pub fn log(&self, kind: &str) -> Vec<Value> {
        let result = self.post("se/log", &json!({ "type": kind }));
        let result = result.unwrap_or_else(|error| panic!("no {kind} log: {error}"));
        result.as_array().cloned().unwrap_or_default()
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // If this fails, the browser is closed when the driver exits.
        let _ = self.agent.delete(&self.session).call();
    }
}

fn deserialize_result<T: DeserializeOwned>(result: &Value, script: &str) -> T {
    T::deserialize(result)
        .unwrap_or_else(|error| panic!("{error}: {result}\nfrom the script {script}"))
}

/// Parses a response from the driver.
fn parse_response(
    command: &str,
    response: Result<ureq::http::Response<ureq::Body>, ureq::Error>,
) -> Result<Value, DriverError> {
    let transport_error = |error: ureq::Error| DriverError {
        name: format!("`{command}` got no response"),
        message: error.to_string(),
    };
    let text = response.and_then(|mut response| response.body_mut().with_config().read_to_string());
    let mut result: Value = serde_json::from_str(&text.map_err(transport_error)?)
        .unwrap_or_else(|error| panic!("the response to `{command}` is not JSON: {error}"));
    let value = result["value"].take();
    match value.get("error").and_then(Value::as_str) {
        Some(name) => Err(DriverError {
            name: name.to_owned(),
            message: value["message"].as_str().unwrap_or_default().to_owned(),
        }),
        None => Ok(value),
    }
}
