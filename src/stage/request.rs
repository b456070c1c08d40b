//! Hides the effects of a client's request while its label is on the way to the server.

use cluster::EnvelopeId;
use layout::RequestEffects;
use yew::prelude::*;

/// Renders a stylesheet that delays the messages, with their arrows and tags, and the new log entry
/// with its tally.
/// `stage.css` defines the animation and its duration.
pub(super) fn delay(effects: &RequestEffects) -> Html {
    let RequestEffects { server, appended, sent } = effects;
    let message = |EnvelopeId(id): &EnvelopeId| {
        format!(
            "[data-note='{id}'], [data-arrow='{id}'], [data-tag-of='{id}'], [data-connector-of='{id}'] \
             {{ animation: client-wait var(--client--trip) !important; }}"
        )
    };
    let mut rules: String = sent.iter().map(message).collect();
    if let Some(index) = appended {
        let card = format!(".stage [data-server='{server}']");
        rules += &format!(
            ".log-table [data-log-row='{server}'] [data-index='{index}'] .entry, {card} [data-card-index='{index}'] .entry \
             {{ animation: client-wait var(--client--trip), appended 0.4s ease-out var(--client--trip); }} \
             {card} [data-copies-of='{index}'] {{ animation: client-wait var(--client--trip); }}"
        );
    }
    html! { <style>{ rules }</style> }
}
