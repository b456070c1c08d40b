//! The legend of the space-time diagram.

use layout::diagram::{Sample, sample};
use text::{Key, Texts, key};
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// The symbols, each with the translation key of its description.
const SYMBOLS: [(Sample, Key); 17] = [
    (Sample::Follower, key!("role-follower")),
    (Sample::PreCandidate, key!("role-pre-candidate")),
    (Sample::Candidate, key!("role-candidate")),
    (Sample::Leader, key!("role-leader")),
    (Sample::Paused, key!("state-paused")),
    (Sample::Crashed, key!("state-crashed")),
    (Sample::TimedOut, key!("diagram-symbol-timeout")),
    (Sample::Elected, key!("diagram-symbol-elected")),
    (Sample::Voted, key!("diagram-symbol-voted")),
    (Sample::Appended, key!("diagram-symbol-wrote")),
    (Sample::Committed, key!("diagram-symbol-committed")),
    (Sample::Received, key!("diagram-symbol-received")),
    (Sample::Lost, key!("diagram-symbol-lost")),
    (Sample::Duplicate, key!("diagram-symbol-duplicate")),
    (Sample::InFlight, key!("diagram-symbol-in-flight")),
    (Sample::Client, key!("diagram-symbol-client")),
    (Sample::Partition, key!("diagram-symbol-partition")),
];

/// Renders the legend.
#[component]
pub fn Legend() -> Html {
    legend_list(&use_shared().texts, &SYMBOLS)
}

/// Renders a list of symbols with their descriptions.
pub(crate) fn legend_list(texts: &Texts, symbols: &[(Sample, Key)]) -> Html {
    html! {
        <ul class="diagram-signs" aria-label={texts.get(key!("diagram-symbols"))}>
            { for symbols.iter().map(|(symbol, key)| html! {
                <li>
                    { Html::from_html_unchecked(sample(*symbol).into()) }
                    <span>{ texts.get(*key) }</span>
                </li>
            }) }
        </ul>
    }
}
