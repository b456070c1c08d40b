//! The status indicators of the safety properties.

use cluster::{Cluster, Property};
use text::key;
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// Properties of [`SafetyIndicators`].
#[derive(Clone, PartialEq, Properties)]
struct SafetyIndicatorsProps {
    violated: Option<Property>,
    /// Whether clients retry their requests.
    retries: bool,
}

/// Renders the indicators for a cluster.
pub fn indicators(cluster: &Cluster) -> Html {
    html! {
        <SafetyIndicators violated={cluster.violation().map(|violation| violation.property())}
            retries={cluster.settings().client_retry_us.is_some()} />
    }
}

/// Renders one indicator per property. Exactly-once execution is listed only if clients retry or it
/// is violated.
#[component]
fn SafetyIndicators(props: &SafetyIndicatorsProps) -> Html {
    let shared = use_shared();
    let SafetyIndicatorsProps { violated, retries } = *props;
    let indicator = |property: Property| {
        let (name, sentence) = explain::property(&shared.texts, property);
        let holds = violated != Some(property);
        let state = shared.text(if holds { key!("lamp-holds") } else { key!("lamp-violated") });
        html! {
            <li key={property.name()} class="lamp" data-property={property.name()}
                data-holds={holds.to_string()} title={sentence}>
                <span class="lamp-sign" aria-hidden="true">{ if holds { "✓" } else { "✗" } }</span>
                <span class="lamp-name">{ name }</span>
                <span class="only-heard">{ state }</span>
            </li>
        }
    };
    let is_shown = |property: &Property| {
        *property != Property::ExactlyOnce || retries || violated == Some(*property)
    };
    let properties = Property::ALL.into_iter().filter(is_shown);
    html! {
        <ul class="lamps" aria-label={shared.text(key!("lamps-label"))}>
            { for properties.map(indicator) }
        </ul>
    }
}
