//! The page as its users meet it: what they see, by role and name, and what its hooks tell.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use base64::prelude::{BASE64_STANDARD, Engine};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::driver::{ElementId, Failure};
use crate::tab::{LOOK_AWAY, Tab};

/// How long anything that a test waits for may take, also where several pages share a core with
/// others' work. Only a test that fails waits for so long.
const DEADLINE: Duration = Duration::from_secs(60);

/// How long a test leaves the page alone at most while it waits for something.
const LONGEST_POLL: Duration = Duration::from_millis(100);

/// Makes a browser one that can't keep the page. Each test is the first visitor of its address: whoever
/// stayed longer than some seconds would have all files fetched, checked and stored once more.
const KEEP_NOTHING: &str = "delete Navigator.prototype.serviceWorker;";

/// What WebDriver says of an element that is on the page no more.
const STALE: &str = "stale element reference";

/// A window's size in CSS pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Screen {
    /// To the right.
    pub width: u32,
    /// Down.
    pub height: u32,
    /// Whether it is held in a hand, with a thumb for a mouse.
    pub touch: bool,
}

impl Screen {
    /// What [`SET_METRICS`] takes.
    fn metrics(self) -> Value {
        let Self { width, height, touch } = self;
        json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": touch })
    }
}

/// Makes a tab believe in another screen.
const SET_METRICS: &str = "Emulation.setDeviceMetricsOverride";

/// A workshop's projector.
pub const PROJECTOR: Screen = Screen { width: 1920, height: 1080, touch: false };
/// A small laptop.
pub const LAPTOP: Screen = Screen { width: 1280, height: 720, touch: false };
/// A phone.
pub const PHONE: Screen = Screen { width: 390, height: 844, touch: true };

/// What the page's hooks say.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct State {
    /// `flow` or `hold`.
    pub mode: String,
    /// Whether the clock runs.
    pub playing: bool,
    /// The virtual time.
    pub time_us: u64,
    /// How many events happened.
    pub events: u64,
    /// The servers, `S1` first.
    pub servers: Vec<Server>,
    /// The notes on the table, the oldest first.
    pub notes: Vec<Note>,
    /// The safety properties, and whether they hold.
    pub properties: Vec<(String, bool)>,
}

/// What a server's hooks say.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct Server {
    /// Such as `S1`.
    pub name: String,
    /// `follower`, `pre-candidate`, `candidate` or `leader`.
    pub role: String,
    /// `up`, `crashed` or `paused`.
    pub alive: String,
    /// currentTerm.
    pub term: u64,
    /// votedFor; empty for nobody.
    pub voted_for: String,
    /// commitIndex.
    pub commit: u64,
    /// The log, as `a@1 b@1`.
    pub log: String,
}

/// What a note's hooks say.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct Note {
    /// Its number.
    pub id: u64,
    /// The RPC's name; replies end in `Reply`.
    pub kind: String,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// Its term.
    pub term: u64,
}

/// A role that a server was seen in.
#[derive(Clone, PartialEq, Debug, Deserialize)]
pub struct Seen {
    /// The server.
    pub server: String,
    /// Its role.
    pub role: String,
    /// Its term.
    pub term: u64,
    /// Whether it was up.
    pub alive: String,
}

impl State {
    /// The server of this name.
    pub fn server(&self, name: &str) -> &Server {
        let found = self.servers.iter().find(|server| server.name == name);
        found.unwrap_or_else(|| panic!("there is no {name} on the page"))
    }

    /// Those who are up and lead, or believe so.
    pub fn leaders(&self) -> Vec<&Server> {
        self.servers.iter().filter(|server| server.leads()).collect()
    }

    /// The leader, if exactly one server leads.
    pub fn leader(&self) -> Option<&Server> {
        match self.leaders()[..] {
            [leader] => Some(leader),
            _ => None,
        }
    }

    /// Whether all who are up have one leader, one term and one log.
    pub fn agrees(&self) -> bool {
        let up: Vec<&Server> = self.servers.iter().filter(|server| server.alive == "up").collect();
        let same = |server: &&Server| (server.term, &server.log) == (up[0].term, &up[0].log);
        self.leader().is_some() && up.iter().all(same)
    }

    /// The numbers of the notes.
    pub fn note_ids(&self) -> Vec<u64> {
        self.notes.iter().map(|note| note.id).collect()
    }
}

impl Server {
    /// Whether it is up and leads, or believes so.
    pub fn leads(&self) -> bool {
        self.role == "leader" && self.alive == "up"
    }
}

/// The page in a tab of its own. When it closes, it must have been quiet: no word of alarm on the
/// console, no request that failed or went elsewhere.
pub struct Page {
    browser: Tab,
    screen: Cell<Screen>,
    /// Whether something has been done that may not be drawn yet.
    acted: Cell<bool>,
    /// Whether it is looked at in a frame of another page.
    is_framed: Cell<bool>,
}

/// What the page's scripts know an element by; see `scripts/handles.js`.
type Handle = u64;

/// A part of the page, in which things are looked for; or the whole of it.
pub struct Part<'a> {
    page: &'a Page,
    scope: Option<Handle>,
    name: String,
}

/// Something on the page that can be used.
pub struct Element<'a> {
    page: &'a Page,
    handle: Handle,
    name: String,
}

impl Page {
    /// Opens the page, as large as a projector shows it, with these wishes in its address, such as
    /// `seed=42&servers=5&speed=10`.
    pub fn open(query: &str) -> Self {
        Self::open_on(PROJECTOR, query)
    }

    /// Opens the page in a window of this size.
    pub fn open_on(screen: Screen, query: &str) -> Self {
        Self::open_with(screen, &[], query)
    }

    /// Opens the page for somebody with these wishes: media features, such as
    /// `prefers-reduced-motion`, and their values.
    pub fn open_with(screen: Screen, features: &[(&str, &str)], query: &str) -> Self {
        Self::open_in(Tab::open(), screen, features, query)
    }

    /// Opens the page that a host of rooms serves at this address.
    pub fn visit(address: &str, screen: Screen, query: &str) -> Self {
        Self::open_in(Tab::open_at(address), screen, &[], query)
    }

    /// The same for somebody who wants no motion.
    pub fn visit_still(address: &str, screen: Screen, query: &str) -> Self {
        Self::open_in(Tab::open_at(address), screen, &[("prefers-reduced-motion", "reduce")], query)
    }

    fn empty(browser: Tab, screen: Screen) -> Self {
        let page = Self {
            browser,
            screen: Cell::new(screen),
            acted: Cell::new(false),
            is_framed: Cell::new(false),
        };
        page.resize(screen);
        page
    }

    fn open_in(browser: Tab, screen: Screen, features: &[(&str, &str)], query: &str) -> Self {
        let page = Self::empty(browser, screen);
        page.wish(features);
        let (watch, calm) = (include_str!("scripts/watch.js"), include_str!("scripts/calm.js"));
        page.run_first(&[watch, calm, KEEP_NOTHING].concat());
        // To unpack takes longer than to fetch from this machine.
        let unpacked = json!({ "headers": { "Accept-Encoding": "identity" } });
        page.browser.devtools("Network.setExtraHTTPHeaders", unpacked);
        page.open_beside(&format!("?{query}"));
        page.state();
        // Lessons are a file of their own: until it is there, a fresh cluster stands in.
        if query.contains("lesson=") && !query.contains("embed") {
            page.until("the lesson of the address is open", |page| {
                page.script("return !!document.querySelector('[data-lesson]');", &[])
            });
        }
        page
    }

    /// Opens the page in a browser that keeps it some seconds later, so that it opens without a network;
    /// with this behind its address: a query, the folder of a copy. It is the only one there: the keeper of a page
    /// would answer for the copies below it.
    pub fn open_to_keep(rest: &str) -> Self {
        let page = Self::empty(Tab::alone(), PROJECTOR);
        page.go_to(rest);
        page
    }

    /// Opens the page in a browser that was prepared, and waits for nothing: the program may never
    /// come. What the browser complains about then, [`complaints`](Self::complaints) tells.
    pub fn open_prepared(screen: Screen, prepare: impl FnOnce(&Self), rest: &str) -> Self {
        let page = Self::empty(Tab::open(), screen);
        prepare(&page);
        page.open_beside(rest);
        page
    }

    /// Opens the page in one file, with this behind its address.
    pub fn open_file(screen: Screen, rest: &str) -> Self {
        let page = Self::empty(Tab::alone(), screen);
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("dist/raft-workshop.html");
        let address = format!("file://{}{rest}", file.display());
        let opened = page.browser.post("url", &json!({ "url": address }));
        opened.unwrap_or_else(|failure| panic!("the file does not open: {failure}"));
        page.state();
        page
    }

    /// From here on there is no network.
    pub fn cut_the_network(&self) {
        self.browser.devtools("Network.enable", json!({}));
        self.browser.devtools(
            "Network.emulateNetworkConditions",
            json!({ "offline": true, "latency": 0, "downloadThroughput": 0, "uploadThroughput": 0 }),
        );
    }

    /// From here on the network is a poor phone's: 400 ms there and back, 400 kbit/s.
    pub fn throttle_the_network(&self) {
        self.browser.devtools("Network.enable", json!({}));
        self.browser.devtools(
            "Network.emulateNetworkConditions",
            json!({ "offline": false, "latency": 400, "downloadThroughput": 50_000, "uploadThroughput": 50_000 }),
        );
    }

    /// Why the browser would not install the page as an app.
    pub fn install_errors(&self) -> Vec<String> {
        let answer = self.browser.devtools("Page.getInstallabilityErrors", json!({}));
        let errors = answer["installabilityErrors"].as_array().cloned().unwrap_or_default();
        errors.iter().map(|error| error["errorId"].to_string()).collect()
    }

    /// From here on the browser does not get what has such an address, such as `*.wasm`.
    pub fn hold_back(&self, addresses: &[&str]) {
        self.browser.devtools("Network.enable", json!({}));
        self.browser.devtools("Network.setBlockedURLs", json!({ "urls": addresses }));
    }

    /// From here on pages can't run scripts; the tests can.
    pub fn switch_scripts_off(&self) {
        self.browser.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true }));
    }

    /// Opens the page anew in the same tab, with this behind its address: a query, a fragment.
    pub fn go_to(&self, rest: &str) {
        // From the page itself another fragment would be no other page.
        for address in ["about:blank".to_owned(), format!("{}{rest}", self.browser.url())] {
            let opened = self.browser.post("url", &json!({ "url": address }));
            opened.unwrap_or_else(|failure| panic!("the page does not open: {failure}"));
        }
        self.state();
    }

    /// Whenever the page is opened from here on, this script runs before it.
    pub fn run_first(&self, script: &str) {
        let script = json!({ "source": script });
        self.browser.devtools("Page.addScriptToEvaluateOnNewDocument", script);
    }

    /// From here on the browser asks nobody where to put what is saved. The next test does not inherit the folder:
    /// the driver resets it whenever it turns to another window.
    pub fn save_into(&self, folder: &Path) {
        self.browser.devtools(
            "Browser.setDownloadBehavior",
            json!({ "behavior": "allow", "downloadPath": folder }),
        );
    }

    /// The page may put texts where they can be pasted from, and read them there.
    pub fn allow_the_clipboard(&self) {
        self.browser.devtools(
            "Browser.grantPermissions",
            json!({ "origin": origin(self.browser.url()), "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] }),
        );
    }

    /// Gives the window another size. All of it is laid out and can be hit, but only one pixel is shown: no test
    /// reads pixels, and without a graphics card they take a third of the time.
    pub fn resize(&self, screen @ Screen { touch, .. }: Screen) {
        self.screen.set(screen);
        let mut metrics = screen.metrics();
        metrics["viewport"] = json!({ "x": 0, "y": 0, "width": 1, "height": 1, "scale": 1 });
        self.browser.devtools(SET_METRICS, metrics);
        self.browser.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": touch }));
    }

    /// Until it is loaded again the page goes on as it is, but the browser lays nothing out, which is most of the
    /// work: for long ways on which only the hooks are read.
    pub fn look_away(&self) {
        self.script::<()>(LOOK_AWAY, &[]);
    }

    /// From now on the system says that its user has these wishes.
    pub fn wish(&self, features: &[(&str, &str)]) {
        let feature = |&(name, value): &(&str, &str)| json!({ "name": name, "value": value });
        let features: Vec<Value> = features.iter().map(feature).collect();
        self.browser.devtools("Emulation.setEmulatedMedia", json!({ "features": features }));
    }

    /// Goes where the browser's Back leads, or its Forward.
    pub fn travel(&self, direction: &str) {
        let done = self.act(direction, &json!({}));
        done.unwrap_or_else(|failure| panic!("the browser does not go {direction}: {failure}"));
    }

    /// Loads the page anew.
    pub fn reload(&self) {
        let done = self.browser.post("refresh", &json!({}));
        done.unwrap_or_else(|failure| panic!("the page does not load again: {failure}"));
        self.state();
    }

    /// Prints it to a file, on the paper that the page asks for: the width and height of each page
    /// in points of 1/72 inch.
    pub fn print(&self) -> Vec<(f64, f64)> {
        // The driver's own command gives up after ten seconds, which fifty pages take on a busy machine.
        let printed =
            self.browser.devtools("Page.printToPDF", json!({ "preferCSSPageSize": true }));
        let file = printed["data"].as_str().and_then(|file| BASE64_STANDARD.decode(file).ok());
        let file = file.expect("the browser answers with a file");
        // Chromium writes its pages without compression: `/MediaBox [0 0 594.96 841.92]`.
        let text = String::from_utf8_lossy(&file);
        let boxes = text.split("/MediaBox").skip(1);
        let size = |after: &str| {
            let numbers = after.trim_start().strip_prefix('[')?.split(']').next()?;
            let mut numbers = numbers.split_whitespace().skip(2).map(str::parse);
            Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
        };
        boxes.map(|after| size(after).expect("a page has a size")).collect()
    }

    /// Does something as a user does; whoever looks next sees what came of it.
    fn act(&self, command: &str, arguments: &Value) -> Result<Value, Failure> {
        self.acted.set(true);
        self.browser.post(command, arguments)
    }

    /// Whoever has asked in vain `since` then asks again after the next drawing, and the less often the longer
    /// it takes: each question takes time from what is waited for.
    fn wait_to_ask_again(&self, since: Instant) {
        thread::sleep((since.elapsed() / 10).min(LONGEST_POLL));
        self.acted.set(true);
    }

    /// Runs the body of a function on the page, with these arguments, once all that was done is
    /// drawn.
    pub fn script<T: DeserializeOwned>(&self, script: &str, arguments: &[Value]) -> T {
        let script = self.once_drawn(script);
        if self.is_framed.get() {
            self.browser.script(&script, arguments)
        } else {
            self.browser.evaluate(&script, arguments)
        }
    }

    /// The script with what all scripts can use, and made to wait until all that was done is drawn.
    fn once_drawn(&self, script: &str) -> String {
        let helpers =
            concat!(include_str!("scripts/frames.js"), include_str!("scripts/handles.js"));
        let wait = if self.acted.take() { "await drawn();" } else { "" };
        format!("{helpers}{wait} return (async function () {{ {script} }}).apply(null, arguments);")
    }

    /// What the hooks say once the next frame is drawn.
    pub fn state(&self) -> State {
        self.read_state(false)
    }

    /// The same; whoever `waits` is not told at once that nothing is new.
    fn read_state(&self, waits: bool) -> State {
        let deadline = Instant::now() + DEADLINE;
        loop {
            // It waits for the frames by itself.
            self.acted.set(false);
            if let Some(state) = self.script(include_str!("scripts/state.js"), &[waits.into()]) {
                return state;
            }
            assert!(Instant::now() < deadline, "the page has not been drawn in {DEADLINE:?}");
        }
    }

    /// Looks at the page until there is what is waited for; its clock skips ahead while nothing is new.
    ///
    /// # Panics
    /// If it does not come before the deadline.
    pub fn wait<T>(&self, what: &str, found: impl Fn(&State) -> Option<T>) -> T {
        let deadline = Instant::now() + DEADLINE;
        let mut waits = false;
        loop {
            let state = self.read_state(waits);
            waits = true;
            if let Some(found) = found(&state) {
                return found;
            }
            assert!(
                Instant::now() < deadline,
                "waited {DEADLINE:?} in vain for {what}; the page is at {state:#?}"
            );
        }
    }

    /// The same until a condition holds, and tells what it looks like then.
    pub fn wait_until(&self, what: &str, holds: impl Fn(&State) -> bool) -> State {
        self.wait(what, |state| holds(state).then(|| state.clone()))
    }

    /// Looks at whatever the window shows until a condition holds.
    ///
    /// # Panics
    /// If it does not hold before the deadline.
    pub fn until(&self, what: &str, holds: impl Fn(&Self) -> bool) {
        let start = Instant::now();
        while !holds(self) {
            self.wait_to_ask_again(start);
            assert!(start.elapsed() < DEADLINE, "waited {DEADLINE:?} in vain until {what}");
        }
    }

    /// The window that is looked at.
    pub fn window(&self) -> String {
        self.browser
            .get("window")
            .ok()
            .and_then(|it| Some(it.as_str()?.to_owned()))
            .expect("one is")
    }

    /// The page's window and those that were opened from it.
    pub fn windows(&self) -> Vec<String> {
        self.browser.windows()
    }

    /// Looks at another window.
    pub fn turn_to(&self, window: &str) {
        self.browser.look_at(window);
    }

    /// Closes the window that is looked at.
    pub fn close_window(&self) {
        self.browser.close_window();
    }

    /// Opens what may show no servers, with this behind the page's address.
    pub fn open_beside(&self, rest: &str) {
        let address = format!("{}{rest}", self.browser.url());
        let opened = self.browser.post("url", &json!({ "url": address }));
        opened.unwrap_or_else(|failure| panic!("the page does not open: {failure}"));
    }

    /// Opens a file of HTML, and looks at its first frame from here on.
    pub fn open_frame_in(&self, file: &Path) {
        let address = format!("file://{}", file.display());
        let opened = self.browser.post("url", &json!({ "url": address }));
        opened.unwrap_or_else(|failure| panic!("{address} does not open: {failure}"));
        let entered = self.browser.post("frame", &json!({ "id": 0 }));
        entered.unwrap_or_else(|failure| panic!("{address} has no frame: {failure}"));
        self.is_framed.set(true);
    }

    /// The role and the name of all that a screen reader is told of.
    pub fn roles_and_names(&self) -> Vec<(String, String)> {
        let tree = self.browser.devtools("Accessibility.getFullAXTree", json!({}));
        let words = |it: &Value| it["value"].as_str().unwrap_or_default().to_owned();
        let nodes = tree["nodes"].as_array().expect("a tree has nodes");
        nodes
            .iter()
            .filter(|node| node["ignored"] == false)
            .map(|node| (words(&node["role"]), words(&node["name"])))
            .collect()
    }

    /// All words that can be seen.
    pub fn body(&self) -> String {
        self.script("return document.body.innerText;", &[])
    }

    /// Waits for a leader whom all others know.
    pub fn wait_for_leader(&self) -> Server {
        self.wait("one leader whom all follow", |state| {
            state.agrees().then(|| state.leader().cloned()).flatten()
        })
    }

    /// Every role in every term that the page has shown.
    pub fn seen(&self) -> Vec<Seen> {
        self.script("return seen;", &[])
    }

    /// Presses keys, one after the other, whatever has the focus.
    pub fn press(&self, keys: &[&str]) {
        self.stroke(keys, keys.iter().flat_map(|key| [("keyDown", *key), ("keyUp", *key)]));
    }

    /// Has the page get a key so many times, with no frame in between: the driver waits for one after each.
    pub fn repeat(&self, key: &str, times: usize) {
        self.script::<()>(
            "const [key, times] = arguments;
             for (let nth = 0; nth < times; nth++) {
               document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
               await null;
             }",
            &[key.into(), times.into()],
        );
        self.acted.set(true);
    }

    /// Presses a key while others are held.
    pub fn press_together(&self, keys: &[&str]) {
        let down = keys.iter().map(|key| ("keyDown", *key));
        let up = keys.iter().rev().map(|key| ("keyUp", *key));
        self.stroke(keys, down.chain(up));
    }

    fn stroke<'k>(&self, keys: &[&str], strokes: impl Iterator<Item = (&'k str, &'k str)>) {
        let stroke = |(kind, key)| json!({ "type": kind, "value": key_code(key) });
        let strokes: Vec<Value> = strokes.map(stroke).collect();
        let source = json!({ "type": "key", "id": "keyboard", "actions": strokes });
        let done = self.act("actions", &json!({ "actions": [source] }));
        done.unwrap_or_else(|failure| panic!("cannot press {keys:?}: {failure}"));
    }

    /// Touches the page there, in CSS pixels from its left upper corner.
    pub fn touch_at(&self, x: f64, y: f64) {
        self.point(&[move_to(x, y), press_down(), json!({ "type": "pointerUp", "button": 0 })]);
    }

    /// Drags from there to there, and holds on.
    pub fn drag(&self, from: (f64, f64), to: (f64, f64)) {
        self.point(&[move_to(from.0, from.1), press_down(), move_to(to.0, to.1)]);
    }

    fn point(&self, strokes: &[Value]) {
        let hand = json!({
            "type": "pointer", "id": "hand", "parameters": { "pointerType": "mouse" },
            "actions": strokes,
        });
        let done = self.act("actions", &json!({ "actions": [hand] }));
        done.unwrap_or_else(|failure| panic!("cannot point, {strokes:?}: {failure}"));
    }

    /// The whole page.
    pub fn whole(&self) -> Part<'_> {
        Part { page: self, scope: None, name: "the page".to_owned() }
    }

    /// A server's sheet.
    pub fn server(&self, name: &str) -> Part<'_> {
        self.part(&format!("[data-server={name}]"), name)
    }

    /// A note.
    pub fn note(&self, id: u64) -> Part<'_> {
        self.part(&format!("[data-note='{id}']"), &format!("note #{id}"))
    }

    fn part(&self, hook: &str, name: &str) -> Part<'_> {
        let script = "const it = document.querySelector(arguments[0]); return it && handleOf(it);";
        let scope: Option<Handle> = self.script(script, &[hook.into()]);
        assert!(scope.is_some(), "there is no {name} on the page");
        Part { page: self, scope, name: name.to_owned() }
    }

    /// Opens the menu, whatever its name is in the page's language.
    pub fn open_menu(&self) {
        let _: Value = self.script("document.getElementById('menu').showPopover();", &[]);
        self.acted.set(true);
    }

    /// Chooses what the middle of the page shows.
    pub fn show(&self, view: &str) {
        self.click("View");
        self.click(view);
    }

    /// Whether this view is the one that is chosen.
    pub fn shows(&self, view: &str) -> bool {
        self.click("View");
        let is_chosen = self.button(view).is_pressed();
        self.click("View");
        is_chosen
    }

    /// Clicks the page's button of this name.
    pub fn click(&self, button: &str) {
        self.button(button).click();
    }

    /// The page's button of this name.
    pub fn button(&self, name: &str) -> Element<'_> {
        self.find("button", name)
    }

    /// The page's only element of this role and name.
    pub fn find(&self, role: &str, name: &str) -> Element<'_> {
        self.whole().find(role, name)
    }

    /// Takes a note up, to read it and to do something with it.
    pub fn choose(&self, note: u64) {
        self.note(note).touch();
    }

    /// Has a server's sheet shown large where there is little room.
    pub fn choose_server(&self, name: &str) {
        self.server(name).touch();
    }

    /// What has the focus.
    pub fn focused(&self) -> Element<'_> {
        let handle = self.script("return handleOf(document.activeElement);", &[]);
        Element { page: self, handle, name: "what has the focus".to_owned() }
    }

    /// Waits until what bears this name has the focus.
    pub fn wait_for_focus(&self, name: &str) -> Element<'_> {
        self.until(&format!("“{name}” has the focus"), |page| page.focused().label() == name);
        self.focused()
    }

    /// The field that takes a file. Nobody sees it: a button opens it.
    pub fn file_field(&self) -> Element<'_> {
        let part = self.part("input[type=file]", "field for a file");
        part.element()
    }

    /// The words in the status line at the lower edge.
    pub fn status(&self) -> String {
        let lines = self.part("footer", "lower edge").find_all("status", "").into_iter();
        let nameless: Vec<Element> = lines.filter(|line| line.label().is_empty()).collect();
        assert!(nameless.len() == 1, "there are {} status lines", nameless.len());
        nameless[0].text()
    }

    /// The sentences that tell what happened, the latest first.
    pub fn feed(&self) -> String {
        self.find("log", "Why").text()
    }

    /// What the browser has complained about since it was last asked.
    pub fn complaints(&self) -> Vec<String> {
        let console = self.browser.log("browser");
        // What was asked for early waits for the program, which takes its time on a busy machine.
        let is_early = |line: &&Value| {
            line["message"].as_str().is_some_and(|it| it.contains("preloaded using link preload"))
        };
        let alarms = console
            .iter()
            .filter(|line| matches!(line["level"].as_str(), Some("SEVERE" | "WARNING")))
            .filter(|line| !is_early(line))
            .filter_map(|line| Some(format!("console: {}", line["message"].as_str()?)));
        alarms.chain(self.failed_requests()).collect()
    }

    fn failed_requests(&self) -> Vec<String> {
        let origin = origin(self.browser.url());
        let mut addresses = BTreeMap::new();
        let mut failed = Vec::new();
        for line in self.browser.log("performance") {
            let message = line["message"].as_str().unwrap_or_default();
            let event: Value = serde_json::from_str(message).expect("the browser records JSON");
            let event = &event["message"];
            let about = &event["params"];
            let request = about["requestId"].as_str().unwrap_or_default().to_owned();
            match event["method"].as_str() {
                Some("Network.requestWillBeSent") => {
                    let url = about["request"]["url"].as_str().unwrap_or_default().to_owned();
                    // What the page carries within itself is no request.
                    let inside = ["data:", "blob:", "file:"];
                    let own = url.starts_with(&origin)
                        || inside.iter().any(|scheme| url.starts_with(scheme));
                    if !own {
                        failed.push(format!("{url} is of another origin"));
                    }
                    addresses.insert(request, url);
                }
                Some("Network.responseReceived") => {
                    let status = about["response"]["status"].as_u64();
                    if status.is_some_and(|status| status >= 400) {
                        failed.push(format!("{} is answered {status:?}", addresses[&request]));
                    }
                }
                Some("Network.loadingFailed") => {
                    let address = addresses.get(&request);
                    failed.push(format!("{address:?} fails: {}", about["errorText"]));
                }
                _ => {}
            }
        }
        failed
    }

    /// Keeps a picture of a page whose test has failed, for those who look into it.
    fn keep_picture(&self) {
        let name = thread::current().name().unwrap_or("test").replace("::", "-");
        // A test may have several pages: each has an address of its own.
        let (_, tab) = self.browser.url().split_once("//").unwrap_or_default();
        let tab = tab.split('.').next().unwrap_or_default();
        let path = format!("{}/{name}-{tab}.png", env!("CARGO_TARGET_TMPDIR"));
        let show_all = json!({ "cmd": SET_METRICS, "params": self.screen.get().metrics() });
        let shown = self.browser.post("goog/cdp/execute", &show_all);
        let picture = shown.and_then(|_| self.browser.get("screenshot")).ok();
        let picture = picture.and_then(|picture| BASE64_STANDARD.decode(picture.as_str()?).ok());
        match picture.map(|picture| std::fs::write(&path, picture)) {
            Some(Ok(())) => eprintln!("what the page looked like is in {path}"),
            _ => eprintln!("there is no picture of the page"),
        }
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        if thread::panicking() {
            self.keep_picture();
            return;
        }
        let complaints = self.complaints();
        assert!(complaints.is_empty(), "the page was not quiet: {complaints:#?}");
    }
}

impl<'a> Part<'a> {
    fn element(&self) -> Element<'a> {
        let handle = self.scope.expect("only the whole page is no element");
        Element { page: self.page, handle, name: self.name.clone() }
    }

    /// The words on it.
    pub fn text(&self) -> String {
        self.element().text()
    }

    /// What a screen reader calls it.
    pub fn label(&self) -> String {
        self.element().label()
    }

    /// Clicks on its first words, where no button is.
    fn touch(&self) {
        let script = "const it = [...element.children].find((it) => it.checkVisibility());
            return it && handleOf(it);";
        let handle: Option<Handle> = self.element().ask(script, &[]);
        let handle = handle.unwrap_or_else(|| panic!("{} is empty", self.name));
        Element { page: self.page, handle, name: self.name.clone() }.click();
    }

    /// The button of this name.
    pub fn button(&self, name: &str) -> Element<'a> {
        self.find("button", name)
    }

    /// The only element of this role and name, as soon as it is there; an empty name asks for the
    /// role only.
    ///
    /// # Panics
    /// If there is none before the deadline, or more than one.
    pub fn find(&self, role: &str, name: &str) -> Element<'a> {
        let start = Instant::now();
        loop {
            let mut found = self.find_all(role, name);
            if found.len() == 1 {
                return found.remove(0);
            }
            self.page.wait_to_ask_again(start);
            assert!(
                start.elapsed() < DEADLINE,
                "{} has {} elements with the role {role} and the name “{name}”",
                self.name,
                found.len()
            );
        }
    }

    /// All elements of this role and name. What is drawn anew meanwhile is none of them.
    pub fn find_all(&self, role: &str, name: &str) -> Vec<Element<'a>> {
        let found: Vec<Handle> = self.page.script(
            concat!(include_str!("scripts/plain.js"), include_str!("scripts/find.js")),
            &[self.scope.into(), selector(role).into(), role.into(), name.into()],
        );
        let element =
            |handle| Element { page: self.page, handle, name: format!("{name} of {}", self.name) };
        found.into_iter().map(element).collect()
    }
}

impl<'a> Element<'a> {
    /// What is in it.
    pub fn inside(&self) -> Part<'a> {
        Part { page: self.page, scope: Some(self.handle), name: self.name.clone() }
    }

    /// Clicks in its middle, as a mouse does.
    ///
    /// # Panics
    /// If it is disabled, hidden, or lies under something else.
    pub fn click(&self) {
        let aimed: Result<(f64, f64), String> = self.ask(include_str!("scripts/aim.js"), &[]);
        let (x, y) = aimed.unwrap_or_else(|why| panic!("{} {why}", self.name));
        self.page.touch_at(x, y);
    }

    /// Chooses this option of a list. Letters that are typed would be taken with those typed just before.
    ///
    /// # Panics
    /// If there is no such option.
    pub fn choose(&self, option: &str) {
        let script =
            "const it = [...element.options].find((it) => it.text.startsWith(arguments[1]));
            return it && handleOf(it);";
        let handle: Option<Handle> = self.ask(script, &[option.into()]);
        let handle = handle.unwrap_or_else(|| panic!("{} has no option {option}", self.name));
        let name = format!("{option} of {}", self.name);
        Element { page: self.page, handle, name }.do_it("click", &json!({}));
    }

    /// Types into it.
    pub fn type_in(&self, text: &str) {
        self.do_it("value", &json!({ "text": text }));
    }

    /// Empties it by keyboard, so that the page notices.
    pub fn clear(&self) {
        let (control, release, backspace) = ("\u{e009}", "\u{e000}", "\u{e003}");
        self.type_in(&format!("{control}a{release}{backspace}"));
    }

    /// Gives it the focus.
    pub fn focus(&self) {
        self.ask::<()>("element.focus();", &[]);
    }

    /// The buttons in it, in order.
    pub fn buttons(&self) -> Vec<Self> {
        self.inside().find_all("button", "")
    }

    /// Whether it is a button that is switched on.
    pub fn is_pressed(&self) -> bool {
        self.property("ariaPressed") == "true"
    }

    /// Whether it can be used.
    pub fn is_enabled(&self) -> bool {
        self.ask("return !element.matches(':disabled');", &[])
    }

    /// The words on it; none if it was drawn anew since it was found.
    pub fn text(&self) -> String {
        let text = self.id().map(|id| self.page.browser.get(&format!("element/{id}/text")));
        match text {
            Some(Ok(text)) => text.as_str().unwrap_or_default().to_owned(),
            Some(Err(failure)) if failure.name != STALE => panic!("{}: {failure}", self.name),
            _ => String::new(),
        }
    }

    /// A property, such as `value`.
    pub fn property(&self, name: &str) -> Value {
        self.ask("return element[arguments[1]];", &[name.into()])
    }

    /// What a screen reader calls it; nothing if it was drawn anew since it was found.
    pub fn label(&self) -> String {
        let script = "return elementOf(arguments[0])?.computedName ?? '';";
        self.page.script(script, &[self.handle.into()])
    }

    /// What a screen reader tells besides the name.
    pub fn description(&self) -> String {
        self.ask("return element.ariaDescription ?? element.title;", &[])
    }

    /// Whether it has the focus.
    pub fn has_focus(&self) -> bool {
        self.ask("return document.activeElement === element;", &[])
    }

    /// Runs a script that knows it as `element`; its own arguments begin with the second.
    fn ask<T: DeserializeOwned>(&self, script: &str, arguments: &[Value]) -> T {
        let stale = json!(self.stale_complaint());
        let script = format!(
            "const element = elementOf(arguments[0]); if (!element) throw Error({stale});\n{script}"
        );
        self.page.script(&script, &[&[self.handle.into()], arguments].concat())
    }

    /// What the driver knows it by, once all that was done is drawn; none if it was drawn anew since it was found.
    fn id(&self) -> Option<ElementId> {
        let script = self.page.once_drawn("return elementOf(arguments[0]);");
        ElementId::from_json(&self.page.browser.script(&script, &[self.handle.into()]))
    }

    fn stale_complaint(&self) -> String {
        format!("{} was drawn anew since it was found", self.name)
    }

    fn do_it(&self, command: &str, arguments: &Value) {
        let id = self.id().unwrap_or_else(|| panic!("{}", self.stale_complaint()));
        let done = self.page.act(&format!("element/{id}/{command}"), arguments);
        done.unwrap_or_else(|failure| panic!("{}: {failure}", self.name));
    }
}

impl fmt::Display for Element<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)
    }
}

/// Where elements of a role are to be looked for.
fn selector(role: &str) -> &'static str {
    match role {
        "button" => "button, [role=button]",
        // The line that opens more: it has no role, and goes by its tag.
        "summary" => "summary",
        "group" => "[role=group]",
        "switch" => "[role=switch]",
        "searchbox" => "input[type=search]",
        "textbox" | "spinbutton" => "input, textarea",
        "region" => "section, [role=region]",
        "checkbox" => "input[type=checkbox]",
        "article" => "article",
        "heading" => "h1, h2, h3, [role=heading]",
        "status" => "output, [role=status]",
        "list" => "ul, ol",
        "dialog" => "[role=dialog]",
        "image" => "[role=img]",
        "log" => "[role=log]",
        "slider" => "[role=slider], input[type=range]",
        "toolbar" => "[role=toolbar]",
        "combobox" => "select",
        "alert" => "[role=alert]",
        "cell" => "td",
        "columnheader" | "rowheader" => "th",
        "listbox" => "[role=listbox]",
        other => panic!("the tests look for no {other}"),
    }
}

fn move_to(x: f64, y: f64) -> Value {
    json!({ "type": "pointerMove", "x": x.round(), "y": y.round(), "duration": 0 })
}

fn press_down() -> Value {
    json!({ "type": "pointerDown", "button": 0 })
}

/// WebDriver's code for a key: the letter itself, or a private character for those that write
/// nothing.
fn key_code(key: &str) -> &str {
    match key {
        "Control" => "\u{e009}",
        "Shift" => "\u{e008}",
        "Tab" => "\u{e004}",
        "Enter" => "\u{e007}",
        "Escape" => "\u{e00c}",
        "Space" => " ",
        "PageUp" => "\u{e00e}",
        "PageDown" => "\u{e00f}",
        "ArrowLeft" => "\u{e012}",
        "ArrowUp" => "\u{e013}",
        "ArrowRight" => "\u{e014}",
        "ArrowDown" => "\u{e015}",
        "End" => "\u{e010}",
        "Home" => "\u{e011}",
        letter => letter,
    }
}

fn origin(address: &str) -> String {
    address.splitn(4, '/').take(3).collect::<Vec<_>>().join("/") + "/"
}
