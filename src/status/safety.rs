//! The safety indicator: a small button (the chip) that shows whether Raft's safety properties
//! hold. Clicking it opens a list of the properties and of the rules that protect them. The enabled
//! extensions are named beside it.

use cluster::{Cluster, Property, Settings};
use script::switches::Switch;
use text::key;
use yew::prelude::*;

use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// The id of the list's popover.
pub(crate) const PROPERTIES: &str = "properties";

/// A function that renders the rules that protect a property or, given `None`, liveness. The flag
/// says whether the list already has an item for that property.
pub type RuleRenderer = Callback<(Option<Property>, bool), Html>;

/// Properties of [`Safety`].
#[derive(Clone, PartialEq, Properties)]
pub struct SafetyProps {
    violated: Option<Property>,
    /// The extensions that are on, except those that are on by default.
    extensions: Vec<Switch>,
    rules: Option<RuleRenderer>,
}

impl SafetyProps {
    /// Builds the component's properties from a cluster.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Self {
        let is_extra = |switch: &Switch| {
            switch.value(cluster.settings()).is_some()
                && switch.value(&Settings::default()).is_none()
        };
        Self {
            violated: cluster.violation().map(|violation| violation.property()),
            extensions: Switch::ALL.into_iter().filter(is_extra).collect(),
            rules: None,
        }
    }

    /// Returns these properties with the rules listed too.
    #[must_use]
    pub(crate) fn with_rules(self, rules: Option<RuleRenderer>) -> Self {
        Self { rules, ..self }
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
    let SafetyProps { violated, ref extensions, ref rules } = *props;
    let rules_of =
        |property, is_listed| rules.as_ref().map(|render| render.emit((property, is_listed)));
    let retries = extensions.contains(&Switch::ClientRetry);
    let names: Vec<String> = extensions.iter().map(|it| shared.texts.get(it.keys().0)).collect();
    let enabled =
        shared.texts.with(key!("extensions-enabled"), &[("names", names.join(" · ").into())]);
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
                <b>{ name }</b><span class="visually-hidden">{ state }</span>
                <small>{ sentence }</small>
                { rules_of(Some(property), true) }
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
                { symbol(violated.is_none()) }<span>{ shared.text(summary) }</span>{ Icon::Down.draw() }
            </button>
            if !names.is_empty() { <span class="extensions" title={enabled.clone()}>{ enabled }</span> }
            <ul id={PROPERTIES} class="properties" popover="auto" tabindex="0"
                aria-label={shared.text(key!("properties-label"))}>
                { for Property::ALL.into_iter().filter(is_shown).map(item) }
                if !is_shown(&Property::ExactlyOnce) { { rules_of(Some(Property::ExactlyOnce), false) } }
                { rules_of(None, false) }
            </ul>
        </div>
    }
}
