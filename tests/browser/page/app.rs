//! Shortcuts to the parts of the app that many tests use.

use serde_json::Value;

use super::element::{Element, Part};
use super::session::Page;
use crate::catalog::t;

impl Page {
    /// Returns a server's card.
    pub fn server(&self, name: &str) -> Part<'_> {
        self.part(&format!("[data-server={name}]"), name)
    }

    /// Returns the message with the given ID.
    pub fn note(&self, id: u64) -> Part<'_> {
        self.part(&format!("[data-note='{id}']"), &format!("message #{id}"))
    }

    /// Selects a message, which reveals its details and buttons.
    pub fn choose(&self, note: u64) {
        self.note(note).touch();
    }

    /// Selects a server, which expands its card on small screens.
    pub fn choose_server(&self, name: &str) {
        self.server(name).touch();
    }

    /// Opens the menu, in any language.
    pub fn open_menu(&self) {
        let _: Value = self.script("document.getElementById('menu').showPopover();", &[]);
        self.has_pending_input.set(true);
    }

    /// Switches the main area to the view with the given label.
    pub fn select_view(&self, view: &str) {
        self.click(t!("views-button"));
        self.click(view);
    }

    /// Returns whether the view with the given label is selected.
    pub fn is_view_selected(&self, view: &str) -> bool {
        self.click(t!("views-button"));
        let is_chosen = self.button(view).is_pressed();
        self.click(t!("views-button"));
        is_chosen
    }

    /// Returns the file input. It is hidden, and users reach it through a button.
    pub fn file_input(&self) -> Element<'_> {
        let part = self.part("input[type=file]", "file input");
        part.element()
    }

    /// Returns the text of the status line in the footer.
    pub fn status(&self) -> String {
        let lines = self.part("footer", "the footer").find_all("status", "").into_iter();
        let nameless: Vec<Element> = lines.filter(|line| line.label().is_empty()).collect();
        assert!(nameless.len() == 1, "expected one status line, found {}", nameless.len());
        nameless[0].text()
    }

    /// Returns the narration of recent events, newest first.
    pub fn narration(&self) -> String {
        self.find("log", t!("why-title")).text()
    }
}
