//! Tests the safety indicator in the header, and its list of safety properties.

use app_state::{AppState, ClusterAction};
use cluster::Property;
use raft_workshop::status::safety;
use script::switches::Switch;

use super::render::{self, Rendered, en, name, plain_text};
use super::states::{apply, fresh, violated};

fn render(state: &AppState) -> Rendered {
    render::fragment(state, safety::indicators(state.cluster()))
}

#[test]
fn all_properties_hold_at_first() {
    let rendered = render(&fresh(5));
    let indicators = rendered.all("li");
    let properties: Vec<_> =
        indicators.iter().filter_map(|indicator| indicator.attr("data-property")).collect();
    assert_eq!(
        properties,
        [
            "election-safety",
            "leader-append-only",
            "log-matching",
            "leader-completeness",
            "state-machine-safety",
            "linearizability"
        ]
    );
    for indicator in indicators {
        assert_eq!(indicator.attr("data-holds"), Some("true"));
        assert!(plain_text(indicator).starts_with('✓'));
    }
    rendered.assert_snapshot("safety");
    assert_eq!(rendered.all_texts("li .only-heard"), [en!("property-label-holds"); 6]);
    assert_eq!(
        rendered.button(en!("safety-holds")).attr("popovertarget"),
        rendered.attr("ul", "id")
    );
    assert_eq!(name(rendered.one("ul")), en!("properties-label"));
}

#[test]
fn a_violation_is_shown_by_symbol_and_text() {
    let state = violated();
    let rendered = render(&state);
    let item = rendered.one("[data-holds=false]");
    assert_eq!(item.attr("data-property"), Some(Property::ElectionSafety.name()));
    assert!(plain_text(item).starts_with('✕'));
    assert_eq!(
        rendered.plain_text("[data-holds=false] .only-heard"),
        en!("property-label-violated")
    );
    assert_eq!(name(rendered.one(".safety-chip.violated")), en!("safety-violated"));
    assert_eq!(rendered.all("[data-holds=true]").len(), 5);
}

#[test]
fn exactly_once_is_listed_while_clients_retry() {
    let state = apply(fresh(3), [ClusterAction::Switch(Switch::ClientRetry, Some(200))]);
    let indicator =
        render(&state).attr("[data-property=exactly-once]", "data-holds").map(str::to_owned);
    assert_eq!(indicator.as_deref(), Some("true"));
    let state = apply(state, [ClusterAction::Switch(Switch::ClientRetry, None)]);
    assert!(!render(&state).has("[data-property=exactly-once]"));
}
