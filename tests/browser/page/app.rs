//! [`Page`] methods for the parts of the app that many tests use: server cards, messages, menus,
//! the log table and the status line.

use serde_json::Value;

use super::element::{Element, Scope};
use super::session::Page;
use crate::catalog::t;

impl Page {
    /// Returns a server's card.
    pub fn server(&self, name: &str) -> Scope<'_> {
        self.part(&format!("[data-server={name}]"), name)
    }

    /// Returns the message with the given ID.
    pub fn message(&self, id: u64) -> Scope<'_> {
        self.part(&format!("[data-note='{id}']"), &format!("message #{id}"))
    }

    /// Selects a message, which reveals its details and buttons.
    pub fn select_message(&self, id: u64) {
        // Select by focusing rather than clicking, which also works if another message covers this
        // one.
        self.script::<()>("document.activeElement.blur();", &[]);
        self.message(id).element().focus();
        self.has_pending_input.set(true);
    }

    /// Selects a message and returns one of its buttons.
    pub fn message_action(&self, id: u64, label: &str) -> Element<'_> {
        self.select_message(id);
        self.part(".message-actions", "the buttons of the message").button(label)
    }

    /// Opens a server's menu if it is not already open, and returns the menu.
    pub fn server_menu(&self, name: &str) -> Scope<'_> {
        let opener = self.part(&format!("[data-server={name}] .card-open"), name).element();
        if opener.property("ariaExpanded") != "true" {
            // Close any other server's menu first, because it may cover this card.
            if self.count(".server-menu") > 0 {
                self.part(".card-open[aria-expanded=true]", "the open card").element().click();
            }
            opener.click();
        }
        self.part(".server-menu", &format!("the menu of {name}"))
    }

    /// Opens a server's menu and returns one of its buttons.
    pub fn server_action(&self, name: &str, label: &str) -> Element<'_> {
        self.server_menu(name).button(label)
    }

    /// Forces a split vote while the clock is stopped. If the messages in flight would prevent a tie,
    /// delivers them first.
    pub fn force_split_vote(&self) {
        if self.count("[data-action=split-vote]:disabled") > 0 {
            self.script::<()>("document.querySelector('[data-action=deliver-all]').click();", &[]);
        }
        self.press(&["v"]);
        self.wait_until("an election", |state| {
            state.servers.iter().any(|it| it.role == "candidate")
        });
    }

    /// Opens the page's menu and clicks one of its entries.
    pub fn click_in_menu(&self, label: &str) {
        self.open_menu();
        self.part("#menu", "the menu").button(label).click();
    }

    /// Shows the controls that a phone hides at first.
    pub fn show_all_controls(&self) {
        self.part("[data-action=more-controls]", "the button for more controls").element().click();
    }

    /// Opens the page's menu. This does not use the button's label, so it works in any language.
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
        let unlabeled: Vec<Element> = lines.filter(|line| line.label().is_empty()).collect();
        assert!(unlabeled.len() == 1, "expected one status line, found {}", unlabeled.len());
        unlabeled[0].text()
    }

    /// Counts the elements that match a CSS selector.
    pub fn count(&self, selector: &str) -> usize {
        self.script("return document.querySelectorAll(arguments[0]).length;", &[selector.into()])
    }

    /// Returns the text of each visible element that matches a CSS selector.
    pub fn texts(&self, selector: &str) -> Vec<String> {
        let script = "return [...document.querySelectorAll(arguments[0])]
            .filter((it) => it.checkVisibility()).map((it) => it.textContent);";
        self.script(script, &[selector.into()])
    }

    /// Returns the history of recent events, newest first. Opens the History tab if necessary.
    pub fn narration(&self) -> String {
        if !self.has("log", t!("explanation-title")) {
            self.find("tab", t!("explanation-title")).click();
        }
        self.find("log", t!("explanation-title")).text()
    }
}
