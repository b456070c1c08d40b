//! Highlights the parts of the page that the text points at.

use lesson::{Control, Landmark, SheetPart, Target};
use text::{Key, Texts, key};
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// Properties of [`Points`].
#[derive(Clone, PartialEq, Properties)]
pub struct PointsProps {
    /// The targets to highlight.
    pub targets: Vec<Target>,
}

/// A style that makes these things stand out, wherever on the page they are drawn.
#[component]
pub fn Points(props: &PointsProps) -> Html {
    let shared = use_shared();
    // Without a target the element is empty, and stays: others are placed by it.
    if props.targets.is_empty() {
        return html! { <style></style> };
    }
    let selectors: Vec<_> =
        props.targets.iter().map(|target| selector(&shared.texts, target)).collect();
    let rule = "outline: 0.22rem solid var(--point); outline-offset: var(--point-room); \
                border-radius: 0.3rem; animation: point 1.6s ease-in-out 3; opacity: 1; z-index: 1;";
    // A sheet shows its buttons where a pointer is, and where the text points at one; they lie over its caption.
    let buttons = selectors.iter().filter_map(|selector| selector.rsplit_once(" [aria-label="));
    let shown: String = buttons
        .map(|(bar, _)| {
            let caption = bar.replace("-actions", "-caption");
            format!(
                " {bar} {{ opacity: 1 !important; pointer-events: auto !important; }} \
                 {caption} {{ opacity: 0; }}"
            )
        })
        .collect();
    html! { <style>{ format!("{} {{ {rule} }}{shown}", selectors.join(", ")) }</style> }
}

/// Where something is drawn, as a CSS selector.
#[must_use]
pub fn selector(texts: &Texts, target: &Target) -> String {
    match target {
        Target::Server(server, None) => format!("[data-server=\"{server}\"]"),
        Target::Server(server, Some(part)) => {
            format!("[data-server=\"{server}\"] {}", part_of_sheet(texts, *part))
        }
        Target::Leader => "[data-role=\"leader\"][data-alive=\"up\"]".to_owned(),
        Target::Notes(from, to, kind) => {
            let kind = kind.map(|kind| format!("[data-kind=\"{}\"]", kind.name()));
            format!("[data-from=\"{from}\"][data-to=\"{to}\"]{}", kind.unwrap_or_default())
        }
        // What is in the menu is behind the button that opens it.
        Target::Button(
            control @ (Control::Members | Control::Rules | Control::Settings | Control::Futures),
        ) => format!("{}, .header-buttons > [popovertarget]", with_key(key_of(*control))),
        Target::Button(control) => with_key(key_of(*control)),
        Target::Lamp(property) => format!("[data-property=\"{}\"]", property.name()),
        Target::Place(place) => match place {
            Landmark::Tape => ".tape".to_owned(),
            Landmark::Why => ".why".to_owned(),
            Landmark::Lamps => ".lamps".to_owned(),
            Landmark::Clients => "[data-client]".to_owned(),
            Landmark::Notes => "[data-note]".to_owned(),
            Landmark::Diagram => format!("{}, .views > .button", with_key("D")),
            Landmark::Logs => format!("{}, .views > .button", with_key("L")),
            Landmark::Roles => ".role-strip".to_owned(),
        },
    }
}

fn part_of_sheet(texts: &Texts, part: SheetPart) -> String {
    let button = |key: Key| format!(".sheet-actions [aria-label={:?}]", texts.get(key));
    match part {
        SheetPart::Role => ".sheet-role".to_owned(),
        SheetPart::Term => ".sheet-term".to_owned(),
        SheetPart::Vote => ".sheet-vote".to_owned(),
        SheetPart::Log => ".log-cells".to_owned(),
        SheetPart::Entry(index) => format!(".cell[title^=\"{index}:\"]"),
        SheetPart::Head => ".sheet-head".to_owned(),
        SheetPart::Timer => ".ring".to_owned(),
        SheetPart::Crash => button(key!("server-crash")),
        SheetPart::Restart => button(key!("server-restart")),
        SheetPart::Pause => button(key!("server-pause")),
        SheetPart::Resume => button(key!("server-resume")),
        SheetPart::Timeout => button(key!("server-timeout")),
        SheetPart::Heartbeat => button(key!("server-heartbeat")),
        SheetPart::Request => button(key!("server-request")),
        SheetPart::More => button(key!("server-more")),
    }
}

fn with_key(key: &str) -> String {
    format!("button[aria-keyshortcuts=\"{key}\"]")
}

/// The key that a button bears in every language.
fn key_of(control: Control) -> &'static str {
    match control {
        Control::Play => "Space",
        Control::Step => "→",
        Control::Back => "←",
        Control::Hold => "H",
        Control::Undo => "Ctrl+Z",
        Control::CrashLeader => "C",
        Control::Split => "N",
        Control::Heal => "M",
        Control::SplitVote => "V",
        Control::Request => "R",
        Control::Read => "Q",
        Control::New => "W",
        Control::Members => "G",
        Control::Rules => "X",
        Control::Settings => "S",
        Control::Futures => "F",
        Control::Share => "U",
    }
}
