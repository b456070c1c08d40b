//! The keys, each of which does what a visible button does.

use app_state::{Action, ClockAction, ClusterAction, LessonAction, Panel, TravelAction, UiAction};
use cluster::Command;
use gloo_events::{EventListener, EventListenerOptions};
use share::View;
use text::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent};
use yew::prelude::*;

use crate::ui::browser;
use crate::ui::shared::Shared;

/// The effect of a key press.
#[derive(Clone, PartialEq, Debug)]
enum Meaning {
    Act(Action),
    Theme,
    Focus(char),
    /// Go to the choice of the language.
    Language,
    /// Press this button.
    Press(&'static str),
}

/// The keys as the page lists them: what is written on the button, and the key of its text.
pub const KEYS: [(&str, Key); 37] = [
    ("Space", key!("keys-play")),
    ("→ .", key!("keys-step")),
    ("←", key!("keys-back")),
    ("PageDown PageUp", key!("keys-lesson")),
    ("E", key!("button-lessons")),
    ("O", key!("exam-button")),
    ("Ctrl+Z", key!("button-undo")),
    ("Ctrl+Shift+Z", key!("button-redo")),
    ("[ ]", key!("keys-jump")),
    ("B", key!("bookmark-button")),
    ("H", key!("button-hold")),
    ("− +", key!("keys-speed")),
    ("C", key!("button-crash-leader")),
    ("N", key!("button-split")),
    ("M", key!("button-heal")),
    ("V", key!("button-split-vote")),
    ("K", key!("keys-heartbeat")),
    ("R", key!("button-request")),
    ("Q", key!("button-read")),
    ("G", key!("button-members")),
    ("X", key!("button-rules")),
    ("S", key!("button-settings")),
    ("F", key!("button-futures")),
    ("J", key!("button-room")),
    ("U", key!("button-share")),
    ("W", key!("button-new")),
    ("D", key!("keys-diagram")),
    ("L", key!("keys-logs")),
    ("1 … 9", key!("keys-server")),
    ("I", key!("keys-seat")),
    ("A", key!("keys-seat-answer")),
    ("Tab", key!("keys-tab")),
    ("P", key!("props-button")),
    ("T", key!("button-theme")),
    ("Y", key!("language-label")),
    ("?", key!("button-keys")),
    ("Esc", key!("keys-close")),
];

/// The keys that move a focused slider.
const SLIDER_KEYS: [&str; 8] =
    ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"];

fn meaning(key: &str) -> Option<Meaning> {
    let action = match key {
        " " => Action::Clock(ClockAction::PlayPause),
        "ArrowRight" | "." => Action::Clock(ClockAction::Step),
        "ArrowLeft" => Action::Travel(TravelAction::Back),
        "PageDown" => Action::Lesson(LessonAction::Forward),
        "PageUp" => Action::Lesson(LessonAction::Backward),
        "e" | "E" => Action::Ui(UiAction::TogglePanel(Panel::Lessons)),
        "o" | "O" => Action::Ui(UiAction::TogglePanel(Panel::Exam)),
        "h" | "H" => Action::Clock(ClockAction::ToggleHold),
        "-" | "_" => Action::Clock(ClockAction::Slower),
        "+" | "=" => Action::Clock(ClockAction::Faster),
        "c" | "C" => Action::Cluster(ClusterAction::CrashLeader),
        "n" | "N" => Action::Ui(UiAction::TogglePanel(Panel::Split)),
        "m" | "M" => Action::Cluster(ClusterAction::Do(Command::Heal)),
        "v" | "V" => Action::Cluster(ClusterAction::Do(Command::SplitVote)),
        "k" | "K" => Action::Cluster(ClusterAction::SendHeartbeat),
        "r" | "R" => Action::Cluster(ClusterAction::Request(None)),
        "q" | "Q" => Action::Cluster(ClusterAction::Read(None)),
        "g" | "G" => Action::Ui(UiAction::TogglePanel(Panel::Members)),
        "x" | "X" => Action::Ui(UiAction::TogglePanel(Panel::Rules)),
        "s" | "S" => Action::Ui(UiAction::TogglePanel(Panel::Settings)),
        "f" | "F" => Action::Ui(UiAction::TogglePanel(Panel::Futures)),
        "j" | "J" => Action::Ui(UiAction::TogglePanel(Panel::Room)),
        "u" | "U" => Action::Ui(UiAction::TogglePanel(Panel::Share)),
        "p" | "P" => Action::Ui(UiAction::TogglePanel(Panel::Props)),
        "w" | "W" => Action::Ui(UiAction::TogglePanel(Panel::NewCluster)),
        "d" | "D" => Action::Ui(UiAction::Look(View::Diagram)),
        "l" | "L" => Action::Ui(UiAction::Look(View::Logs)),
        "?" => Action::Ui(UiAction::TogglePanel(Panel::Keys)),
        "Escape" => Action::Ui(UiAction::Close),
        "b" | "B" => Action::Ui(UiAction::TogglePanel(Panel::Bookmarks)),
        "[" => return Some(Meaning::Press(".jump-previous")),
        "]" => return Some(Meaning::Press(".jump-next")),
        "i" | "I" => return Some(Meaning::Press(".sheet:focus-within .seat-toggle, .seat-take")),
        "a" | "A" => return Some(Meaning::Press(".seat-main")),
        "t" | "T" => return Some(Meaning::Theme),
        "y" | "Y" => return Some(Meaning::Language),
        _ => {
            let digit = key.chars().next().filter(|c| key.len() == 1 && ('1'..='9').contains(c));
            return digit.map(Meaning::Focus);
        }
    };
    Some(Meaning::Act(action))
}

/// The effect of a key pressed with Control, or Command on a Mac.
fn meaning_with_control(key: &str, shift: bool) -> Option<Meaning> {
    match (key, shift) {
        ("z", false) => Some(Meaning::Act(Action::Travel(TravelAction::Undo))),
        ("z" | "Z", true) | ("y", false) => Some(Meaning::Act(Action::Travel(TravelAction::Redo))),
        _ => None,
    }
}

/// Listens to the keys while the page is there; where it is embedded none opens a panel, and where
/// something covers the table none touches what can't be seen.
#[hook]
pub fn use_keys(shared: &Shared, embedded: bool, cover: Option<Panel>) {
    let shared = shared.clone();
    use_effect_with((embedded, cover), move |&(embedded, cover)| {
        let options = EventListenerOptions::enable_prevent_default();
        let window = web_sys::window();
        let listener = window.map(|window| {
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                    handle(&shared, event, embedded, cover);
                }
            })
        });
        move || drop(listener)
    });
}

fn handle(shared: &Shared, event: &KeyboardEvent, embedded: bool, cover: Option<Panel>) {
    let key = latin_key(event);
    if belongs_to_target(event, &key) {
        return;
    }
    let meaning = match (event.ctrl_key() || event.meta_key(), event.alt_key()) {
        (false, false) => meaning(&key),
        (true, false) => meaning_with_control(&key, event.shift_key()),
        (_, true) => None,
    };
    // What is embedded has no room for panels.
    let opens =
        |meaning: &Meaning| matches!(meaning, Meaning::Act(Action::Ui(UiAction::TogglePanel(_))));
    let means = |meaning: &Meaning| {
        !(embedded && opens(meaning)) && cover.is_none_or(|cover| is_meant_for(cover, meaning))
    };
    let Some(meaning) = meaning.filter(means) else {
        return;
    };
    event.prevent_default();
    match meaning {
        Meaning::Act(Action::Lesson(LessonAction::Forward)) if cover == Some(Panel::Exam) => {
            press(".exam .main");
        }
        Meaning::Act(action) => shared.act(action),
        Meaning::Theme => browser::toggle_theme(),
        // An answer to choose from; where nothing is asked, to a server's first button that can be pressed.
        Meaning::Focus(digit) => {
            let answer = format!(".choice[aria-keyshortcuts=\"{digit}\"]:not([aria-disabled])");
            if !press(&answer) {
                focus(&format!("[data-server=S{digit}] button:not([disabled])"));
            }
        }
        Meaning::Language => {
            // The languages are in the menu.
            press(".header:not(:has(#menu:popover-open)) .header-buttons > [popovertarget]");
            focus(".language select");
        }
        Meaning::Press(button) => {
            press(button);
        }
    }
}

/// The key. Whoever types Russian or Chinese finds the letters where an English keyboard has them.
pub(crate) fn latin_key(event: &KeyboardEvent) -> String {
    let (key, code) = (event.key(), event.code());
    if key.is_ascii() && key != "Process" {
        return key;
    }
    match code.as_str() {
        "BracketLeft" => "[".to_owned(),
        "BracketRight" => "]".to_owned(),
        code => code.strip_prefix("Key").map_or(key, str::to_ascii_lowercase),
    }
}

/// Whether something is meant that can be done while this lies over the table. The props lie over the
/// whole page; the plan is led on from by the keys that lead through a lesson, and the exam by the one that
/// leads on. In the list of lessons they are the browser's, which turns it.
fn is_meant_for(cover: Panel, meaning: &Meaning) -> bool {
    let closes = [Action::Ui(UiAction::Close), Action::Ui(UiAction::TogglePanel(Panel::Props))];
    match meaning {
        Meaning::Act(action) if cover == Panel::Props => closes.contains(action),
        Meaning::Act(Action::Ui(_)) | Meaning::Theme | Meaning::Language => true,
        Meaning::Act(Action::Lesson(LessonAction::Forward)) if cover == Panel::Exam => true,
        Meaning::Act(
            Action::Lesson(_)
            | Action::Clock(ClockAction::Step | ClockAction::PlayPause)
            | Action::Travel(TravelAction::Back),
        ) => cover == Panel::Plan,
        Meaning::Act(_) | Meaning::Focus(_) | Meaning::Press(_) => false,
    }
}

/// Whether the key means something to what has the focus: text to a field, an arrow to a slider,
/// Space to a button.
pub(crate) fn belongs_to_target(event: &KeyboardEvent, key: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let element = target.as_ref();
    let kind = element.and_then(|element| element.get_attribute("type"));
    let is_arrow = SLIDER_KEYS.contains(&key);
    match element.map(Element::tag_name).as_deref() {
        Some("INPUT") if kind.as_deref() == Some("range") => is_arrow,
        Some("INPUT" | "SELECT" | "TEXTAREA") => key != "Escape",
        Some("BUTTON" | "SUMMARY") => key == " " || (is_arrow && goes_through(element)),
        _ => is_arrow && goes_through(element),
    }
}

/// Whether the arrow keys go through what is there.
fn goes_through(element: Option<&Element>) -> bool {
    let inside = |element: &Element| element.closest("[role=slider], [role=toolbar], [role=grid]");
    element.is_some_and(|element| inside(element).is_ok_and(|found| found.is_some()))
}

/// Presses a button. Whether it is there.
fn press(selector: &str) -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    let button = document.and_then(|document| document.query_selector(selector).ok().flatten());
    let button = button.and_then(|button| button.dyn_into::<HtmlElement>().ok());
    button.inspect(HtmlElement::click).is_some()
}

fn focus(selector: &str) {
    let document = web_sys::window().and_then(|window| window.document());
    let element = document.and_then(|document| document.query_selector(selector).ok().flatten());
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // What can't take the focus just doesn't get it.
        let _ = element.focus();
    }
}
