//! Keyboard shortcuts. Each shortcut has the same effect as a visible button.

use app_state::{Action, ClockAction, ClusterAction, LessonAction, Panel, TravelAction, UiAction};
use cluster::Command;
use gloo_events::{EventListener, EventListenerOptions};
use share::View;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::ui::browser;
use crate::ui::focus::{self, click};
use crate::ui::keyboard::{belongs_to_target, shortcut_key};
use crate::ui::shared::Shared;

/// The effect of a key press.
#[derive(Clone, PartialEq, Debug)]
enum Shortcut {
    Dispatch(Action),
    ToggleTheme,
    /// Picks the answer with this number. If there is no such answer to pick, the digit opens a
    /// server's menu instead: for example, 3 opens S3's menu.
    Digit(char),
    /// Focuses the language selector.
    FocusLanguage,
    /// Clicks the button that matches this selector.
    Click(&'static str),
}

fn shortcut(key: &str) -> Option<Shortcut> {
    let action = match key {
        " " => Action::Clock(ClockAction::PlayPause),
        "ArrowRight" | "." => Action::Clock(ClockAction::Step),
        "ArrowLeft" => Action::Travel(TravelAction::Back),
        "," => Action::Travel(TravelAction::Rewind),
        "ArrowDown" => Action::Ui(UiAction::CycleMessage(true)),
        "ArrowUp" => Action::Ui(UiAction::CycleMessage(false)),
        "0" => Action::Clock(ClockAction::Auto),
        "PageDown" => Action::Lesson(LessonAction::Forward),
        "PageUp" => Action::Lesson(LessonAction::Backward),
        "e" | "E" => Action::Ui(UiAction::TogglePanel(Panel::Lessons)),
        "o" | "O" => Action::Ui(UiAction::TogglePanel(Panel::Exam)),
        "h" | "H" => Action::Clock(ClockAction::ToggleHold),
        "-" | "_" => Action::Clock(ClockAction::Slower),
        "+" | "=" => Action::Clock(ClockAction::Faster),
        "c" | "C" => Action::Cluster(ClusterAction::CrashLeader),
        "n" | "N" => Action::Ui(UiAction::TogglePanel(Panel::Split)),
        "m" | "M" => Action::Cluster(ClusterAction::Execute(Command::Heal)),
        "v" | "V" => Action::Cluster(ClusterAction::Execute(Command::SplitVote)),
        "k" | "K" => Action::Cluster(ClusterAction::SendHeartbeat),
        "r" | "R" => Action::Cluster(ClusterAction::Request(None)),
        "q" | "Q" => Action::Cluster(ClusterAction::Read(None)),
        "g" | "G" => Action::Ui(UiAction::TogglePanel(Panel::Members)),
        "x" | "X" => Action::Ui(UiAction::TogglePanel(Panel::Rules)),
        "s" | "S" => Action::Ui(UiAction::TogglePanel(Panel::Settings)),
        "f" | "F" => Action::Ui(UiAction::TogglePanel(Panel::Branches)),
        "j" | "J" => Action::Ui(UiAction::TogglePanel(Panel::Room)),
        "u" | "U" => Action::Ui(UiAction::TogglePanel(Panel::Share)),
        "p" | "P" => Action::Ui(UiAction::TogglePanel(Panel::Props)),
        "w" | "W" => Action::Ui(UiAction::TogglePanel(Panel::NewCluster)),
        "d" | "D" => Action::Ui(UiAction::ToggleView(View::Diagram)),
        "l" | "L" => Action::Ui(UiAction::ToggleView(View::Logs)),
        "?" => Action::Ui(UiAction::TogglePanel(Panel::Keys)),
        "Escape" => Action::Ui(UiAction::Close),
        "b" | "B" => Action::Ui(UiAction::TogglePanel(Panel::Bookmarks)),
        "Enter" => return Some(Shortcut::Click("[data-action=deliver]")),
        "Delete" | "Backspace" => return Some(Shortcut::Click("[data-action=drop]")),
        "z" | "Z" => return Some(Shortcut::Click("[data-action=duplicate]")),
        "[" => return Some(Shortcut::Click(".jump-previous")),
        "]" => return Some(Shortcut::Click(".jump-next")),
        "i" | "I" => return Some(Shortcut::Click(".seat-toggle, .seat-take")),
        "a" | "A" => return Some(Shortcut::Click(".seat-main")),
        "t" | "T" => return Some(Shortcut::ToggleTheme),
        "y" | "Y" => return Some(Shortcut::FocusLanguage),
        _ => {
            let digit = key.chars().next().filter(|c| key.len() == 1 && ('1'..='9').contains(c));
            return digit.map(Shortcut::Digit);
        }
    };
    Some(Shortcut::Dispatch(action))
}

/// Returns the effect of a key pressed with Control, or with Command on a Mac.
fn control_shortcut(key: &str, shift: bool) -> Option<Shortcut> {
    match (key, shift) {
        ("z", false) => Some(Shortcut::Dispatch(Action::Travel(TravelAction::Undo))),
        ("z" | "Z", true) | ("y", false) => {
            Some(Shortcut::Dispatch(Action::Travel(TravelAction::Redo)))
        }
        _ => None,
    }
}

/// Installs the keyboard shortcuts. On an embedded page, the shortcuts that open panels are
/// disabled. `covered_by` is the panel that hides the cluster, if any. While the cluster is hidden,
/// only some shortcuts work (see `applies_while_covered`).
#[hook]
pub fn use_keys(shared: &Shared, embedded: bool, covered_by: Option<Panel>) {
    let shared = shared.clone();
    use_effect_with((embedded, covered_by), move |&(embedded, covered_by)| {
        let options = EventListenerOptions::enable_prevent_default();
        let window = web_sys::window();
        let listener = window.map(|window| {
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                    handle(&shared, event, embedded, covered_by);
                }
            })
        });
        move || drop(listener)
    });
}

fn handle(shared: &Shared, event: &KeyboardEvent, embedded: bool, covered_by: Option<Panel>) {
    let key = shortcut_key(event);
    // Escape closes one thing at a time, starting with any open pop-up menu.
    if key == "Escape" && focus::close_popover() {
        event.stop_immediate_propagation();
        return;
    }
    if key == "Escape" {
        // If the focus is in a server's menu, that menu is about to close, so move the focus back
        // to the server's card.
        focus::first(".stage:has(.server-menu :focus) .card-open[aria-expanded=true]");
    }
    if event.default_prevented() || belongs_to_target(event, &key) {
        return;
    }
    let shortcut = match (event.ctrl_key() || event.meta_key(), event.alt_key()) {
        (false, false) => shortcut(&key),
        (true, false) => control_shortcut(&key, event.shift_key()),
        (_, true) => None,
    };
    // An embedded page has no room for panels.
    let opens_panel = |shortcut: &Shortcut| {
        matches!(shortcut, Shortcut::Dispatch(Action::Ui(UiAction::TogglePanel(_))))
    };
    let applies = |shortcut: &Shortcut| {
        !(embedded && opens_panel(shortcut))
            && covered_by.is_none_or(|covered_by| applies_while_covered(covered_by, shortcut))
    };
    let Some(shortcut) = shortcut.filter(applies) else {
        return;
    };
    event.prevent_default();
    match shortcut {
        Shortcut::Dispatch(Action::Lesson(LessonAction::Forward))
            if covered_by == Some(Panel::Exam) =>
        {
            click(".exam .main");
        }
        Shortcut::Dispatch(action) => {
            if matches!(action, Action::Ui(_)) {
                focus::close_popover();
            }
            shared.dispatch(action);
        }
        Shortcut::ToggleTheme => browser::toggle_theme(),
        Shortcut::Digit(digit) => {
            let answer = format!(".choice[aria-keyshortcuts=\"{digit}\"]:not([aria-disabled])");
            if !click(&answer) {
                let card = format!("[data-server=S{digit}] .card-open");
                focus::first(&card);
                click(&card);
            }
        }
        Shortcut::FocusLanguage => {
            // The language selector is inside the menu.
            focus::open_popover(".menu:has(.language):not(:popover-open)");
            focus::first(".language select");
        }
        Shortcut::Click(button) => {
            click(button);
        }
    }
}

/// Returns whether a shortcut applies while the panel `covered_by` hides the cluster.
///
/// The print view accepts only the shortcuts that close it. Other panels accept shortcuts that
/// affect only the user interface. In addition, the overview of the lesson plan and the Room panel
/// accept the keys that navigate a lesson, and the exam accepts Page Down. The lesson list leaves Page Up and Page
/// Down to the browser, for scrolling.
fn applies_while_covered(covered_by: Panel, shortcut: &Shortcut) -> bool {
    let close_actions =
        [Action::Ui(UiAction::Close), Action::Ui(UiAction::TogglePanel(Panel::Props))];
    match shortcut {
        Shortcut::Dispatch(action) if covered_by == Panel::Props => close_actions.contains(action),
        Shortcut::Dispatch(Action::Ui(UiAction::CycleMessage(_))) => false,
        Shortcut::Dispatch(Action::Ui(_)) | Shortcut::ToggleTheme | Shortcut::FocusLanguage => true,
        Shortcut::Dispatch(Action::Lesson(LessonAction::Forward)) if covered_by == Panel::Exam => {
            true
        }
        Shortcut::Dispatch(Action::Clock(ClockAction::PlayPause)) => covered_by == Panel::Plan,
        Shortcut::Dispatch(
            Action::Lesson(_)
            | Action::Clock(ClockAction::Step)
            | Action::Travel(TravelAction::Back),
        ) => matches!(covered_by, Panel::Plan | Panel::Room),
        Shortcut::Dispatch(_) | Shortcut::Digit(_) | Shortcut::Click(_) => false,
    }
}
