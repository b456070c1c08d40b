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
    (Sample::TimedOut, key!("diagram-sign-timeout")),
    (Sample::Elected, key!("diagram-sign-elected")),
    (Sample::Voted, key!("diagram-sign-voted")),
    (Sample::Appended, key!("diagram-sign-wrote")),
    (Sample::Committed, key!("diagram-sign-committed")),
    (Sample::Received, key!("diagram-sign-received")),
    (Sample::Lost, key!("diagram-sign-lost")),
    (Sample::Duplicate, key!("diagram-sign-copy")),
    (Sample::InFlight, key!("diagram-sign-under-way")),
    (Sample::Client, key!("diagram-sign-client")),
    (Sample::Partition, key!("diagram-sign-wall")),
];

/// Renders the legend.
#[component]
pub fn Legend() -> Html {
    legend_list(&use_shared().texts, &SYMBOLS)
}

/// Renders a list of symbols with their descriptions.
pub(crate) fn legend_list(texts: &Texts, symbols: &[(Sample, Key)]) -> Html {
    html! {
        <ul class="diagram-signs" aria-label={texts.get(key!("diagram-signs"))}>
            { for symbols.iter().map(|(symbol, key)| html! {
                <li>
                    { Html::from_html_unchecked(sample(*symbol).into()) }
                    <span>{ texts.get(*key) }</span>
                </li>
            }) }
        </ul>
    }
}
