//! The safety indicator: a small button (the chip) that shows whether Raft's safety properties
//! hold. Clicking it opens a list of the properties.

use cluster::{Cluster, Property};
use text::key;
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// The id of the list's popover.
const PROPERTIES: &str = "properties";

/// Properties of [`Safety`].
#[derive(Clone, PartialEq, Properties)]
pub struct SafetyProps {
    violated: Option<Property>,
    /// Whether clients retry their requests.
    retries: bool,
}

impl SafetyProps {
    /// Builds the component's properties from a cluster.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Self {
        Self {
            violated: cluster.violation().map(|violation| violation.property()),
            retries: cluster.settings().client_retry_us.is_some(),
        }
    }
}

/// Renders the chip for a cluster.
pub fn indicators(cluster: &Cluster) -> Html {
    html! { <Safety ..SafetyProps::of(cluster) /> }
}

/// Renders the chip and the list. The exactly-once property is listed only if clients retry their
/// requests or the property is violated.
#[component]
pub fn Safety(props: &SafetyProps) -> Html {
    let shared = use_shared();
    let SafetyProps { violated, retries } = *props;
    let symbol = |holds: bool| html! { <span class="safety-symbol" aria-hidden="true">{ if holds { "✓" } else { "✕" } }</span> };
    let item = |property: Property| {
        let (name, sentence) = explain::property(&shared.texts, property);
        let holds = violated != Some(property);
        let state = shared.text(if holds {
            key!("property-label-holds")
        } else {
            key!("property-label-violated")
        });
        html! {
            <li key={property.name()} data-property={property.name()} data-holds={holds.to_string()}>
                { symbol(holds) }
                <b>{ name }</b><span class="only-heard">{ state }</span>
                <small>{ sentence }</small>
            </li>
        }
    };
    let is_shown = |property: &Property| {
        *property != Property::ExactlyOnce || retries || violated == Some(*property)
    };
    let summary = if violated.is_some() { key!("safety-violated") } else { key!("safety-holds") };
    html! {
        <div class="safety">
            <button type="button" class={classes!("safety-chip", violated.map(|_| "violated"))}
                popovertarget={PROPERTIES}>
                { symbol(violated.is_none()) }<span>{ shared.text(summary) }</span>
            </button>
            <ul id={PROPERTIES} class="properties" popover="auto" tabindex="0"
                aria-label={shared.text(key!("properties-label"))}>
                { for Property::ALL.into_iter().filter(is_shown).map(item) }
            </ul>
        </div>
    }
}
