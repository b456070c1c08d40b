//! A key press and its circumstances.

use serde::{Deserialize, Serialize};

/// A key press.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct KeyPress {
    /// The key's name in the DOM, such as `PageDown` or `c`.
    pub key: String,
    /// Whether Control is down, or Command on a Mac.
    pub has_control: bool,
    /// Whether Shift is down.
    pub has_shift: bool,
    /// Whether the key is being held down.
    pub is_repeat: bool,
    /// The focused element's use for the key.
    pub claim: Claim,
    /// The window that has the focus.
    pub window: Window,
}

/// The focused element's use for a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Claim {
    /// It has none.
    #[default]
    None,
    /// It uses the key but can do without it, like a panel that Page Down scrolls.
    Optional,
    /// It needs the key, like a text field that a letter is typed into.
    Required,
}

/// A text field that has the focus, but in which nothing is being typed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum IdleField {
    /// It has no text.
    Empty,
    /// Enter has sent its text or a shortcut has passed through it, and there has been no edit since.
    Sent,
}

/// One of the two windows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Window {
    /// The window with the stage.
    #[default]
    Main,
    /// The presenter's window.
    Presenter,
}

/// The way in which the main window is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Screen {
    /// The ordinary page.
    Page,
    /// A frame in another page, which has no room for panels.
    Embedded,
    /// The projector view.
    Projected,
    /// The projector view, blanked.
    Blank,
}

impl KeyPress {
    /// Returns whether this key passes through an idle field and acts as a shortcut.
    #[must_use]
    pub fn passes_through(&self, field: IdleField, screen: Screen) -> bool {
        match self.key.as_str() {
            // In a field that the user has emptied, undo restores the text.
            "z" | "Z" | "y" | "Y" => self.has_control && field == IdleField::Sent,
            _ if self.has_control => false,
            "ArrowLeft" | "ArrowRight" | "Home" | "End" => !self.has_shift,
            " " | "PageUp" | "PageDown" => true,
            "." => self.is_presenting(screen),
            _ => false,
        }
    }

    /// Returns whether an idle field keeps the focus when this key acts as a shortcut. After undo or
    /// redo, the user may correct the text, and after a step they may type the next request. The Page
    /// keys and the period always leave, because their user may walk away with a clicker.
    #[must_use]
    pub fn keeps_focus(&self, is_request_field: bool) -> bool {
        let is_step = matches!(self.key.as_str(), " " | "ArrowLeft" | "ArrowRight");
        self.has_control || (is_request_field && is_step)
    }

    fn is_presenting(&self, screen: Screen) -> bool {
        self.window == Window::Presenter || matches!(screen, Screen::Projected | Screen::Blank)
    }

    /// Returns whether this is a clicker's key during a presentation. It then takes precedence over
    /// the focused element, and over the key's usual shortcut.
    #[must_use]
    pub fn is_clicker(&self, screen: Screen) -> bool {
        let is_presenting = self.is_presenting(screen);
        let is_on_clicker = match self.key.as_str() {
            "PageDown" | "PageUp" | "ArrowRight" | "ArrowLeft" | "b" | "B" | "." => true,
            // No clicker has these keys, but they lead through a talk in the same way.
            "Home" | "End" => true,
            // A browser enters full screen only for a key in the same window.
            "F5" => self.window == Window::Main,
            "Escape" | " " => screen == Screen::Blank,
            _ => false,
        };
        is_presenting && is_on_clicker && !self.has_control && self.claim != Claim::Required
    }
}
