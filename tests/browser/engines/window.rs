//! A browser window that is controlled with standard WebDriver commands only.

use std::path::Path;
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use test_support::programs::TempDir;

use super::launch::{Engine, HelperProcess, eventually};
use crate::driver::{Browser, ElementId};

/// The size of a projector's viewport.
pub const PROJECTOR: (u32, u32) = (1280, 720);

/// The size of Safari's viewport on an iPhone.
pub const PHONE: (u32, u32) = (393, 659);

/// The time after which a click that has not arrived counts as lost.
const CLICK_DEADLINE: Duration = Duration::from_secs(10);

/// A script that defines `find(selector, label)`. It returns the first visible element that matches
/// the selector and whose label starts with `label`, if one is given.
const FIND: &str = "const find = (selector, label) => [...document.querySelectorAll(selector)]
    .find(it => it.getClientRects().length && (!label ||
        (it.getAttribute('aria-label') ?? it.textContent).trim().startsWith(label)));";

/// An element's box in CSS pixels.
#[derive(Clone, Copy, Debug, serde::Deserialize)]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    /// Returns whether the box lies within a viewport.
    pub fn fits(self, (width, height): (u32, u32)) -> bool {
        let fits = |start: f64, size: f64, limit: u32| {
            start >= -1.0 && start + size <= f64::from(limit) + 1.0
        };
        fits(self.left, self.width, width) && fits(self.top, self.height, height)
    }

    /// Returns whether the two boxes overlap.
    pub fn overlaps(self, other: Self) -> bool {
        self.left.max(other.left) < (self.left + self.width).min(other.left + other.width)
            && self.top.max(other.top) < (self.top + self.height).min(other.top + other.height)
    }
}

/// A browser with one window and an empty profile.
pub struct Window {
    // Fields are dropped in order, and the browser must close before its driver is killed.
    browser: Browser,
    _helpers: Vec<HelperProcess>,
    home: TempDir,
    engine: Engine,
}

impl Window {
    /// Starts a browser with the viewport of a projector.
    pub fn start(engine: Engine) -> Self {
        let home = TempDir::new("engine");
        let (browser, _helpers) = engine.start(&home);
        let window = Self { browser, _helpers, home, engine };
        let (width, height) = PROJECTOR;
        // The size of the window's borders and toolbars may not be known at first, so keep
        // measuring and resizing until the viewport is right.
        eventually("the viewport has the right size", || {
            let [inner_width, inner_height, outer_width, outer_height]: [u32; 4] =
                window.script("return [innerWidth, innerHeight, outerWidth, outerHeight];");
            if (inner_width, inner_height) == PROJECTOR {
                return Some(());
            }
            let size = json!({
                "width": width + outer_width.saturating_sub(inner_width),
                "height": height + outer_height.saturating_sub(inner_height),
            });
            window.command("window/rect", size);
            None
        });
        window
    }

    fn command(&self, name: &str, arguments: Value) -> Value {
        self.browser.post(name, &arguments).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// Runs a script that may call `find`. Returns `None` if it fails, as during a navigation.
    fn try_script(&self, script: &str) -> Option<Value> {
        let call = json!({ "script": format!("{FIND} {script}"), "args": [] });
        self.browser.post("execute/sync", &call).ok()
    }

    /// Runs a script that may call `find`.
    pub fn script<T: DeserializeOwned>(&self, script: &str) -> T {
        self.browser.script(&format!("{FIND} {script}"), &[])
    }

    /// Waits until a JavaScript expression is truthy.
    #[track_caller]
    pub fn until(&self, expression: &str) {
        let script = format!("return !!({expression});");
        eventually(expression, || self.try_script(&script).filter(|it| *it == true));
    }

    /// Loads a new document.
    pub fn visit(&self, url: &str) {
        self.script::<bool>("return window.isPrevious = true;");
        self.command("url", json!({ "url": url }));
        self.until("!window.isPrevious && document.readyState === 'complete'");
        self.try_script("errors = []; addEventListener('error', (it) => errors.push(it.message));");
    }

    /// Opens the app and waits until all of its code has loaded.
    pub fn open(&self, url: &str) {
        self.visit(url);
        self.wait_for_app();
    }

    /// Waits until all of the app's code has loaded in the current frame.
    pub fn wait_for_app(&self) {
        self.until("document.querySelector('.app[data-deferred=here]')");
    }

    /// Opens the app in a frame the size of a phone, because windows cannot be that narrow.
    pub fn open_on_phone(&self, url: &str) {
        let (width, height) = PHONE;
        self.visit_markup(&format!(
            "<!doctype html><iframe src='{url}' width={width} height={height}></iframe>"
        ));
        self.enter_frame(Some(0));
        self.wait_for_app();
    }

    /// Opens a local file with this markup.
    pub fn visit_markup(&self, html: &str) {
        let path = self.home.0.join("page.html");
        fs::write(&path, html).expect("the directory is writable");
        self.visit(&format!("file://{}", path.display()));
    }

    /// Directs the following commands to a frame, or to the top-level document.
    pub fn enter_frame(&self, index: Option<u32>) {
        eventually("the frame exists", || self.browser.post("frame", &json!({ "id": index })).ok());
    }

    /// Returns a `data-*` attribute of the app's root element.
    pub fn data(&self, name: &str) -> String {
        self.script(&format!("return find('.app').getAttribute('data-{name}') ?? '';"))
    }

    /// Returns the boxes of all visible matches of a selector.
    pub fn rects(&self, selector: &str) -> Vec<Rect> {
        self.until(&format!("find({selector:?})"));
        self.script(&format!(
            "return [...document.querySelectorAll({selector:?})]
                .filter(it => it.getClientRects().length)
                .map(it => it.getBoundingClientRect())
                .map(({{ left, top, width, height }}) => ({{ left, top, width, height }}));"
        ))
    }

    /// Clicks the button with this `data-action`.
    #[track_caller]
    pub fn click_action(&self, action: &str) {
        self.click(&format!("[data-action={action}]"), "");
    }

    /// Clicks the first element that matches the selector and whose label starts with `label`.
    /// Retries while the element is missing, disabled or being replaced, and returns only once it
    /// has received the click.
    #[track_caller]
    pub fn click(&self, selector: &str, label: &str) {
        // Scroll the element into view, because WebKit's driver does not scroll panels by itself.
        let script = format!(
            "const it = find({:?}, {label:?}); it.scrollIntoView({{ block: 'nearest' }});
             window.awaitsClick = true;
             it.addEventListener('click', () => window.awaitsClick = false, {{ once: true }});
             return it;",
            format!("{selector}:enabled")
        );
        eventually(&format!("{selector} {label} accepts a click"), || {
            let element = ElementId::from_json(&self.try_script(&script)?)?;
            let result = self.browser.post(&format!("element/{element}/click"), &json!({}));
            // The test harness shows this only on failure.
            result.inspect_err(|error| println!("{error}")).ok()?;
            self.click_arrives().then_some(())
        });
    }

    /// Returns whether the element received the click. A driver reports success once it has sent
    /// the mouse events, whatever they hit.
    fn click_arrives(&self) -> bool {
        let start = Instant::now();
        let arrived = eventually("the click arrives or is lost", || {
            let is_awaited = self.try_script("return !!window.awaitsClick;") == Some(true.into());
            (!is_awaited || start.elapsed() > CLICK_DEADLINE).then_some(!is_awaited)
        });
        if !arrived {
            println!("the element did not receive the click");
        }
        arrived
    }

    /// Clicks a point of the top-level document.
    pub fn click_at(&self, x: f64, y: f64) {
        let actions = json!([
            { "type": "pointerMove", "x": x as i32, "y": y as i32 },
            { "type": "pointerDown", "button": 0 },
            { "type": "pointerUp", "button": 0 },
        ]);
        let source = json!({ "type": "pointer", "id": "mouse", "actions": actions });
        self.command("actions", json!({ "actions": [source] }));
    }

    /// Types into a field.
    #[track_caller]
    pub fn type_into(&self, selector: &str, text: &str) {
        // WebKit's driver cannot focus a field in a cross-origin frame without a click.
        self.click(selector, "");
        text.chars().for_each(|key| self.press(key));
        self.until(&format!("find({selector:?}).value === {text:?}"));
    }

    /// Presses a key, given as a character or as WebDriver's code for it.
    pub fn press(&self, key: char) {
        let actions = ["keyDown", "keyUp"].map(|kind| json!({ "type": kind, "value": key }));
        let source = json!({ "type": "key", "id": "keyboard", "actions": actions });
        self.command("actions", json!({ "actions": [source] }));
    }

    /// Saves a screenshot if `RAFT_WORKSHOP_SCREENSHOTS` names a directory.
    pub fn checkpoint(&self, name: &str) {
        if let Some(dir) = env::var_os("RAFT_WORKSHOP_SCREENSHOTS") {
            self.save_screenshot(dir.as_ref(), name);
        }
    }

    fn save_screenshot(&self, dir: &Path, name: &str) {
        // WebKit only takes a screenshot when it repaints, and a paused page never repaints. Start
        // a barely visible animation to force repaints.
        self.try_script(
            "document.body.animate({ outline: ['1px solid #0001', '1px solid #0002'] }, 60000);",
        );
        let path = dir.join(format!("{:?}-{name}.png", self.engine).to_lowercase());
        let image = self.browser.get("screenshot").ok();
        let image = image.and_then(|image| BASE64_STANDARD.decode(image.as_str()?).ok());
        match image.map(|image| fs::write(&path, image)) {
            Some(Ok(())) => eprintln!("saved a screenshot to {}", path.display()),
            _ => eprintln!("could not save a screenshot"),
        }
    }
}

impl Drop for Window {
    fn drop(&mut self) {
        if thread::panicking() {
            let state = "const app = find('.app');
                return JSON.stringify([app.dataset, app.innerText, window.errors,
                    find('dialog')?.textContent]);";
            eprintln!("the page's state: {:?}", self.try_script(state));
            let test = thread::current().name().unwrap_or("test").replace("::", "-");
            // A test may have two windows, so add the profile's name to keep the file names
            // distinct.
            let profile = self.home.0.file_name().unwrap_or_default().display();
            self.save_screenshot(
                env!("CARGO_TARGET_TMPDIR").as_ref(),
                &format!("{test}-{profile}"),
            );
        }
    }
}
