//! Highlights the UI elements that a lesson's text links to, by generating CSS rules for them.

use lesson::{CardPart, Control, Landmark, Target};
use yew::prelude::*;

/// Properties of [`Highlights`].
#[derive(Clone, PartialEq, Properties)]
pub struct HighlightsProps {
    /// The targets to highlight.
    pub targets: Vec<Target>,
}

/// Renders a stylesheet that highlights the targets wherever they are on the page.
#[component]
pub fn Highlights(props: &HighlightsProps) -> Html {
    highlight(&selectors(&props.targets))
}

/// Renders a stylesheet that highlights the elements that match a list of selectors.
pub(super) fn highlight(all: &str) -> Html {
    // Render an empty `<style>` rather than nothing. Some CSS rules select its siblings by
    // position, and removing it would shift them.
    if all.is_empty() {
        return html! { <style></style> };
    }
    let outline = "outline: var(--point-width) solid var(--point) !important; \
                   outline-offset: var(--point-room); animation: point 1.6s ease-in-out 3;";
    // A lesson hides most controls, so make the highlighted ones visible.
    let visible = format!(
        ".actions .button:is({all}) {{ display: inline-flex !important; }} \
         :is(.actions, .request, .views, .logs):has({all}), :is({all}) {{ --if-unused: initial; }}"
    );
    let raised = format!(":is(tr, td):is({all}) {{ position: relative; z-index: 2; }}");
    let inspector = format!(".app .side .why:is({all}) {{ display: flex; }}");
    // The highlight takes the place of the focus ring, so it takes the ring's color too.
    let focused = format!(":is({all}):focus-visible {{ outline-color: var(--ink) !important; }}");
    let vote = format!(".card-vote.past:is({all}) {{ display: block; }}");
    let rules = format!("{all} {{ {outline} }} {focused} {visible} {raised} {inspector} {vote}");
    html! { <style>{ rules }</style> }
}

/// Returns the list of CSS selectors for several targets.
pub(super) fn selectors(targets: &[Target]) -> String {
    targets.iter().map(selector).collect::<Vec<_>>().join(", ")
}

/// Returns the CSS selector for a target.
#[must_use]
pub fn selector(target: &Target) -> String {
    match target {
        Target::Server(server, None) => format!("[data-server=\"{server}\"]"),
        Target::Server(server, Some(part)) => {
            let (card, row) =
                (format!("[data-server=\"{server}\"]"), format!("[data-log-row=\"{server}\"]"));
            match part {
                CardPart::Role => format!("{card} .card-role"),
                CardPart::Term => format!("{card} .card-term"),
                CardPart::Vote => format!("{card} .card-vote"),
                CardPart::Timer => format!("{card} .card-timer"),
                CardPart::Log => format!("{row}, {card} .card-log"),
                CardPart::Entry(index) => {
                    format!("{row} [data-index=\"{index}\"], {card} [data-card-index=\"{index}\"]")
                }
                CardPart::Volatile => format!("{row} .log-extra"),
                CardPart::Crash
                | CardPart::Restart
                | CardPart::Pause
                | CardPart::Resume
                | CardPart::Timeout
                | CardPart::Heartbeat
                | CardPart::Request
                | CardPart::More => button(&target.to_string()),
            }
        }
        Target::Leader => "[data-role=\"leader\"][data-alive=\"up\"]".to_owned(),
        Target::Messages(from, to, kind) => {
            let kind = kind.map(|kind| format!("[data-kind=\"{}\"]", kind.name()));
            format!("[data-from=\"{from}\"][data-to=\"{to}\"]{}", kind.unwrap_or_default())
        }
        // These buttons are inside the menu, so highlight the menu's button too.
        Target::Button(
            Control::New
            | Control::Members
            | Control::Rules
            | Control::Settings
            | Control::Branches,
        ) => format!("{}, .header-buttons > [popovertarget]", control_button(target)),
        Target::Button(_) => control_button(target),
        Target::Property(property) => {
            format!("[data-property=\"{}\"], .safety-chip", property.name())
        }
        Target::Landmark(landmark) => match landmark {
            Landmark::Timeline => ".timeline".to_owned(),
            Landmark::Inspector => ".why".to_owned(),
            Landmark::Properties => ".safety-chip".to_owned(),
            Landmark::Clients => "[data-client]".to_owned(),
            Landmark::Messages => "[data-note]".to_owned(),
            Landmark::Diagram => format!("{}, .views > .button", button("diagram")),
            Landmark::Logs => ".log-table".to_owned(),
            Landmark::Roles => ".role-strip".to_owned(),
        },
    }
}

/// Returns the selector for a button target. For example, `button-hold` selects the button with
/// `data-action="hold"`.
fn control_button(target: &Target) -> String {
    button(target.to_string().trim_start_matches("button-"))
}

/// Returns the selector for the button with this `data-action`.
pub(super) fn button(action: &str) -> String {
    format!("button[data-action=\"{action}\"]")
}
