//! The legend for the quorum rings: the voters, the votes so far and the votes needed.

use std::rc::Rc;

use cluster::Cluster;
use layout::{Layout, Point, Ring, RingKind};
use text::key;
use yew::prelude::*;

use crate::ui::shared::{Shared, use_shared};

/// Whose rings they are.
#[derive(Clone, PartialEq, Properties)]
pub struct LegendProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// Where everything lies; without it they stand in a line.
    #[prop_or_default]
    pub layout: Option<Rc<Layout>>,
}

/// A line a ring; nothing where there is none.
#[component]
pub fn Legend(props: &LegendProps) -> Html {
    let shared = use_shared();
    let rings = layout::rings(&props.cluster);
    if rings.is_empty() {
        return html! {};
    }
    let style = props.layout.as_ref().map(|layout| {
        let spot = layout::legend_spot(layout);
        let Point { x, y } = spot.corner();
        format!("left: {x:.1}px; top: {y:.1}px; width: {:.1}px", spot.width)
    });
    let strip = style.is_none().then_some("strip");
    html! {
        <ul class={classes!("legend", strip)} {style} aria-label={shared.text(key!("ring-label"))}>
            { for rings.iter().map(|ring| line(&shared, ring)) }
        </ul>
    }
}

fn line(shared: &Shared, ring: &Ring) -> Html {
    html! {
        <li data-quorum={ring.kind.name()}>
            <svg class="legend-sample" viewBox="0 0 30 12" aria-hidden="true">
                <rect class={classes!("quorum", ring.kind.name())} x="2" y="2" width="26" height="8" />
            </svg>
            <b>{ count(shared, ring) }</b>
        </li>
    }
}

fn count(shared: &Shared, ring: &Ring) -> String {
    let key = match ring.kind {
        RingKind::Members => key!("ring-members"),
        RingKind::Old => key!("ring-old"),
        RingKind::New => key!("ring-new"),
    };
    let enough = if ring.have >= ring.needed { "yes" } else { "no" };
    let args = [
        ("have", ring.have.into()),
        ("all", ring.all().into()),
        ("needed", ring.needed.into()),
        ("enough", enough.into()),
    ];
    shared.texts.with(key, &args)
}
