//! Highlights the parts of the page that the text points at.

use lesson::{Control, Landmark, SheetPart, Target};
use yew::prelude::*;

/// Properties of [`Points`].
#[derive(Clone, PartialEq, Properties)]
pub struct PointsProps {
    /// The targets to highlight.
    pub targets: Vec<Target>,
}

/// Renders a stylesheet that highlights the targets wherever they are on the page.
#[component]
pub fn Points(props: &PointsProps) -> Html {
    // Keep the empty element, because the CSS positions its siblings relative to it.
    if props.targets.is_empty() {
        return html! { <style></style> };
    }
    let selectors: Vec<_> = props.targets.iter().map(selector).collect();
    let rule = "outline: 0.22rem solid var(--point); outline-offset: var(--point-room); \
                border-radius: 0.3rem; animation: point 1.6s ease-in-out 3; opacity: 1; z-index: 1;";
    // A server card hides its buttons until it is hovered. Show them, in place of the caption, when
    // one is a target.
    let buttons = selectors.iter().filter_map(|selector| selector.rsplit_once(" [data-action="));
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

/// Returns the CSS selector for a target.
#[must_use]
pub fn selector(target: &Target) -> String {
    match target {
        Target::Server(server, None) => format!("[data-server=\"{server}\"]"),
        Target::Server(server, Some(part)) => {
            format!("[data-server=\"{server}\"] {}", part_of_card(target, *part))
        }
        Target::Leader => "[data-role=\"leader\"][data-alive=\"up\"]".to_owned(),
        Target::Notes(from, to, kind) => {
            let kind = kind.map(|kind| format!("[data-kind=\"{}\"]", kind.name()));
            format!("[data-from=\"{from}\"][data-to=\"{to}\"]{}", kind.unwrap_or_default())
        }
        // These buttons are inside the menu, so highlight the menu's button too.
        Target::Button(
            Control::Members | Control::Rules | Control::Settings | Control::Futures,
        ) => format!("{}, .header-buttons > [popovertarget]", control_button(target)),
        Target::Button(_) => control_button(target),
        Target::Lamp(property) => format!("[data-property=\"{}\"]", property.name()),
        Target::Place(place) => match place {
            Landmark::Tape => ".tape".to_owned(),
            Landmark::Why => ".why".to_owned(),
            Landmark::Lamps => ".lamps".to_owned(),
            Landmark::Clients => "[data-client]".to_owned(),
            Landmark::Notes => "[data-note]".to_owned(),
            Landmark::Diagram => format!("{}, .views > .button", button("diagram")),
            Landmark::Logs => format!("{}, .views > .button", button("logs")),
            Landmark::Roles => ".role-strip".to_owned(),
        },
    }
}

fn part_of_card(target: &Target, part: SheetPart) -> String {
    match part {
        SheetPart::Role => ".sheet-role".to_owned(),
        SheetPart::Term => ".sheet-term".to_owned(),
        SheetPart::Vote => ".sheet-vote".to_owned(),
        SheetPart::Log => ".log-cells".to_owned(),
        SheetPart::Entry(index) => format!(".cell[title^=\"{index}:\"]"),
        SheetPart::Head => ".sheet-head".to_owned(),
        SheetPart::Timer => ".ring".to_owned(),
        SheetPart::Crash
        | SheetPart::Restart
        | SheetPart::Pause
        | SheetPart::Resume
        | SheetPart::Timeout
        | SheetPart::Heartbeat
        | SheetPart::Request
        | SheetPart::More => format!(".sheet-actions [data-action=\"{target}\"]"),
    }
}

/// Returns the selector for a target such as `button-hold`, whose action is `hold`.
fn control_button(target: &Target) -> String {
    button(target.to_string().trim_start_matches("button-"))
}

fn button(action: &str) -> String {
    format!("button[data-action=\"{action}\"]")
}
