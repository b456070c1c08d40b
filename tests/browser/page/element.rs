//! Finds elements by ARIA role and accessible name, and interacts with them.

use std::fmt;
use std::time::Instant;

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::session::{DEADLINE, Page};
use crate::driver::ElementId;

/// WebDriver's error code for an element that is no longer in the document.
const STALE: &str = "stale element reference";

/// The ID by which injected scripts refer to an element. See `scripts/handles.js`.
type Handle = u64;

/// A subtree of the page, or the whole page, in which to search for elements.
pub struct Scope<'a> {
    page: &'a Page,
    scope: Option<Handle>,
    name: String,
}

/// An element of the page.
pub struct Element<'a> {
    page: &'a Page,
    handle: Handle,
    name: String,
}

impl Page {
    /// Returns the whole page as a search scope.
    pub fn whole(&self) -> Scope<'_> {
        Scope { page: self, scope: None, name: "the page".to_owned() }
    }

    /// Returns the first element that matches a CSS selector as a search scope. `name` describes it
    /// in failure messages.
    pub fn part(&self, selector: &str, name: &str) -> Scope<'_> {
        let script = "const it = document.querySelector(arguments[0]); return it && handleOf(it);";
        let scope: Option<Handle> = self.script(script, &[selector.into()]);
        assert!(scope.is_some(), "there is no {name} on the page");
        Scope { page: self, scope, name: name.to_owned() }
    }

    /// Finds the only element with the given role and name.
    pub fn find(&self, role: &str, name: &str) -> Element<'_> {
        self.whole().find(role, name)
    }

    /// Returns whether an element with the given role and name is visible right now.
    pub fn has(&self, role: &str, name: &str) -> bool {
        !self.whole().find_all(role, name).is_empty()
    }

    /// Finds the button with the given name.
    pub fn button(&self, name: &str) -> Element<'_> {
        self.find("button", name)
    }

    /// Clicks the button with the given name.
    pub fn click(&self, button: &str) {
        self.button(button).click();
    }

    /// Returns the focused element.
    pub fn focused(&self) -> Element<'_> {
        let handle = self.script("return handleOf(document.activeElement);", &[]);
        Element { page: self, handle, name: "the focused element".to_owned() }
    }

    /// Waits until the element with the given name has the focus.
    pub fn wait_for_focus(&self, name: &str) -> Element<'_> {
        self.until(&format!("“{name}” has the focus"), |page| page.focused().label() == name);
        self.focused()
    }

    /// Returns the role and name of every node in the accessibility tree.
    pub fn roles_and_names(&self) -> Vec<(String, String)> {
        let tree = self.browser.devtools("Accessibility.getFullAXTree", json!({}));
        let value_of = |it: &Value| it["value"].as_str().unwrap_or_default().to_owned();
        let nodes = tree["nodes"].as_array().expect("a tree has nodes");
        nodes
            .iter()
            .filter(|node| node["ignored"] == false)
            .map(|node| (value_of(&node["role"]), value_of(&node["name"])))
            .collect()
    }

    /// Returns all visible text.
    pub fn body(&self) -> String {
        self.script("return document.body.innerText;", &[])
    }
}

impl<'a> Scope<'a> {
    pub fn element(&self) -> Element<'a> {
        let handle = self.scope.expect("the scope is an element");
        Element { page: self.page, handle, name: self.name.clone() }
    }

    /// Returns the visible text.
    pub fn text(&self) -> String {
        self.element().text()
    }

    /// Returns the accessible name.
    pub fn label(&self) -> String {
        self.element().label()
    }

    /// Finds the button with the given name.
    pub fn button(&self, name: &str) -> Element<'a> {
        self.find("button", name)
    }

    /// Waits for exactly one element with the given role and name. An empty name matches any name.
    ///
    /// # Panics
    /// Panics if there is no such element, or more than one, at the deadline.
    pub fn find(&self, role: &str, name: &str) -> Element<'a> {
        let start = Instant::now();
        loop {
            let mut found = self.find_all(role, name);
            if found.len() == 1 {
                return found.remove(0);
            }
            self.page.pause_before_retry(start);
            assert!(
                start.elapsed() < DEADLINE,
                "{} has {} elements with the role {role} and the name “{name}”",
                self.name,
                found.len()
            );
        }
    }

    /// Returns all visible elements that currently have the given role and name.
    pub fn find_all(&self, role: &str, name: &str) -> Vec<Element<'a>> {
        let found: Vec<Handle> = self.page.script(
            concat!(include_str!("../scripts/plain.js"), include_str!("../scripts/find.js")),
            &[self.scope.into(), selector(role).into(), role.into(), name.into()],
        );
        let element =
            |handle| Element { page: self.page, handle, name: format!("{name} in {}", self.name) };
        found.into_iter().map(element).collect()
    }
}

impl<'a> Element<'a> {
    /// Returns the element as a search scope.
    pub fn inside(&self) -> Scope<'a> {
        Scope { page: self.page, scope: Some(self.handle), name: self.name.clone() }
    }

    /// Clicks the element's center with the mouse.
    ///
    /// # Panics
    /// Panics if it is disabled, hidden or covered.
    pub fn click(&self) {
        let (x, y) = self.aim();
        self.page.click_at(x, y);
    }

    /// Double-clicks the element's center.
    pub fn double_click(&self) {
        let (x, y) = self.aim();
        self.page.double_click_at(x, y);
    }

    /// Taps the element's center with a finger.
    pub fn tap(&self) {
        let (x, y) = self.aim();
        self.page.tap_at(x, y);
    }

    fn aim(&self) -> (f64, f64) {
        let target: Result<(f64, f64), String> = self.run(include_str!("../scripts/aim.js"), &[]);
        target.unwrap_or_else(|reason| panic!("{} {reason}", self.name))
    }

    /// Selects the option that starts with the given text. This clicks the option instead of typing
    /// its text, because the browser would append the letters to any that were typed just before.
    ///
    /// # Panics
    /// Panics if there is no such option.
    pub fn choose(&self, option: &str) {
        let script =
            "const it = [...element.options].find((it) => it.text.startsWith(arguments[1]));
            return it && handleOf(it);";
        let handle: Option<Handle> = self.run(script, &[option.into()]);
        let handle = handle.unwrap_or_else(|| panic!("{} has no option {option}", self.name));
        let name = format!("{option} in {}", self.name);
        Element { page: self.page, handle, name }.send("click", &json!({}));
    }

    /// Types text into the element.
    pub fn type_text(&self, text: &str) {
        self.send("value", &json!({ "text": text }));
    }

    /// Clears the field with the keyboard, so that the page receives input events.
    pub fn clear(&self) {
        let (control, release, backspace) = ("\u{e009}", "\u{e000}", "\u{e003}");
        self.type_text(&format!("{control}a{release}{backspace}"));
    }

    pub fn focus(&self) {
        self.run::<()>("element.focus();", &[]);
    }

    /// Returns the buttons inside the element, in document order.
    pub fn buttons(&self) -> Vec<Self> {
        self.inside().find_all("button", "")
    }

    /// Returns whether the element is a toggle button that is on.
    pub fn is_pressed(&self) -> bool {
        self.property("ariaPressed") == "true"
    }

    pub fn is_enabled(&self) -> bool {
        self.run("return !element.matches(':disabled');", &[])
    }

    /// Returns the visible text, or an empty string if the element has been removed.
    pub fn text(&self) -> String {
        let text = self.id().map(|id| self.page.browser.get(&format!("element/{id}/text")));
        match text {
            Some(Ok(text)) => text.as_str().unwrap_or_default().to_owned(),
            Some(Err(error)) if error.name != STALE => panic!("{}: {error}", self.name),
            _ => String::new(),
        }
    }

    /// Returns a DOM property such as `value`.
    pub fn property(&self, name: &str) -> Value {
        self.run("return element[arguments[1]];", &[name.into()])
    }

    /// Returns the accessible name, or an empty string if the element has been removed.
    pub fn label(&self) -> String {
        let script = "return elementOf(arguments[0])?.computedName ?? '';";
        self.page.script(script, &[self.handle.into()])
    }

    /// Returns the accessible description.
    pub fn description(&self) -> String {
        self.run("return element.ariaDescription ?? element.title;", &[])
    }

    pub fn has_focus(&self) -> bool {
        self.run("return document.activeElement === element;", &[])
    }

    /// Runs a script with this element bound to `element`. The script sees the first of `arguments`
    /// as `arguments[1]`.
    fn run<T: DeserializeOwned>(&self, script: &str, arguments: &[Value]) -> T {
        let stale = json!(self.stale_message());
        let script = format!(
            "const element = elementOf(arguments[0]); if (!element) throw Error({stale});\n{script}"
        );
        self.page.script(&script, &[&[self.handle.into()], arguments].concat())
    }

    /// Waits until pending input is rendered, and returns the element's WebDriver ID. Returns
    /// `None` if the element has been removed.
    fn id(&self) -> Option<ElementId> {
        let script = self.page.with_prelude("return elementOf(arguments[0]);");
        ElementId::from_json(&self.page.browser.script(&script, &[self.handle.into()]))
    }

    fn stale_message(&self) -> String {
        format!("{} was removed after it was found", self.name)
    }

    fn send(&self, command: &str, arguments: &Value) {
        let id = self.id().unwrap_or_else(|| panic!("{}", self.stale_message()));
        let done = self.page.send_input(&format!("element/{id}/{command}"), arguments);
        done.unwrap_or_else(|error| panic!("{}: {error}", self.name));
    }
}

impl fmt::Display for Element<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)
    }
}

/// Returns a CSS selector for the elements that may have this role.
fn selector(role: &str) -> &'static str {
    match role {
        "button" => "button, [role=button]",
        // `<summary>` has no role, so it is matched by tag name.
        "summary" => "summary",
        "group" => "[role=group]",
        "switch" => "[role=switch]",
        "tab" => "[role=tab]",
        "main" => "main",
        "searchbox" => "input[type=search]",
        "textbox" => "input, textarea",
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
        "tabpanel" => "[role=tabpanel]",
        "listbox" => "[role=listbox]",
        other => panic!("no selector is defined for the role {other}"),
    }
}
