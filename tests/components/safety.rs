//! Tests the safety indicator in the header, and its list of safety properties.

use app_state::{Action, AppState, ClusterAction, TravelAction};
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
    assert_eq!(rendered.all_texts("li .visually-hidden"), [en!("property-label-holds"); 6]);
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
        rendered.plain_text("[data-holds=false] .visually-hidden"),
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

#[test]
fn the_page_names_broken_assumptions_only_at_a_violation() {
    let wiped =
        "hold\ntimeout S1\nsettle\ncrash S3\nrequest \"a\"\nsettle\ncrash S1\nwipe S2\nrestart S3";
    let safe = apply(fresh(3), [Action::play_lines(wiped)]);
    let stopped = apply(safe.clone(), [Action::play_lines("timeout S3\nsettle")]);
    let rewound = apply(stopped.clone(), [TravelAction::Back]);
    for view in [render::page, render::embedded] {
        let reason = en!("assumption-erased", servers = "S2", count = 1_usize);
        assert_eq!(view(&stopped).plain_text(".assumptions"), reason);
        assert!(!view(&safe).has(".assumptions") && !view(&rewound).has(".assumptions"));
    }
}

#[test]
fn a_disabled_rule_is_named_once_even_after_it_is_restored() {
    let stopped =
        apply(fresh(3), [Action::play_lines("break majority\nhold\ntimeout S1\ntimeout S2")]);
    let page = render::page(&stopped);
    assert!(page.has(".banner-rules") && !page.has(".assumptions"));
    assert!(page.plain_text(".banner [role=alert]").ends_with(en!("banner-stopped")));
    let page = render::page(&apply(stopped, [ClusterAction::RestoreAllRules]));
    assert!(!page.has(".banner-rules") && page.has(".assumptions"));
}
