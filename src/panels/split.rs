//! The Split panel, which sets up a network partition.

use app_state::{ClusterAction, Notice, Preset, UiAction};
use cluster::Refusal;
use raft::{ServerId, ServerSet};
use text::key;
use yew::prelude::*;

use super::links::{LinkGrid, LinksProps};
use crate::status::notice::notice_text;
use crate::ui::button::Button;
use crate::ui::names::side_name;
use crate::ui::shared::use_shared;

/// Properties of [`SplitForm`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SplitProps {
    /// All servers.
    pub(super) servers: ServerSet,
    /// The side of the partition that each server is assigned to.
    pub(super) sides: Vec<usize>,
    /// Whether all servers are on the same side.
    pub(super) one_side: bool,
    /// For each predefined partition, the reason why it is unavailable, if there is one.
    pub(super) presets: [(Preset, Option<Notice>); 3],
    /// The properties for the grid in which individual links are cut and healed.
    pub(super) links: LinksProps,
}

/// Renders the predefined partitions, and an editor that either assigns servers to sides or cuts
/// individual links.
#[component]
pub(super) fn SplitForm(props: &SplitProps) -> Html {
    let shared = use_shared();
    let shows_links = use_state_eq(|| !props.links.cuts.is_empty());
    let toggle_links = {
        let shows_links = shows_links.clone();
        Callback::from(move |_: MouseEvent| shows_links.set(!*shows_links))
    };
    let preset = |(preset, rejection): &(Preset, Option<Notice>)| {
        let key = match preset {
            Preset::LeaderAlone => key!("split-leader-alone"),
            Preset::LeaderInMinority => key!("split-leader-minority"),
            Preset::Halves => key!("split-halves"),
        };
        let reason = rejection.as_ref().map(|it| AttrValue::from(notice_text(&shared.texts, it)));
        html! {
            <Button name={shared.text(key)} {reason}
                onclick={shared.callback(ClusterAction::SplitPreset(*preset))} />
        }
    };
    let server = |(server, &side): (ServerId, &usize)| {
        let side = side_name(side).to_string();
        html! {
            <Button class={classes!("side-choice", format!("side-{}", side.to_ascii_lowercase()))}
                name={shared.texts.with(key!("split-server"), &[("server", server.into()),
                    ("side", side.into())])}
                onclick={shared.callback(UiAction::NextSide(server))} />
        }
    };
    let reason = props
        .one_side
        .then(|| AttrValue::from(explain::rejection(&shared.texts, &Refusal::OneSideOnly)));
    html! {
        <>
            <div class="panel-row">
                { for props.presets.iter().map(preset) }
                <Button name={shared.text(key!("split-cut"))} pressed={*shows_links} onclick={toggle_links} />
            </div>
            // Show one editor at a time, because a phone has no room for both.
            if *shows_links {
                <LinkGrid ..props.links.clone() />
            } else {
                <p>{ shared.text(key!("split-help")) }</p>
                <div class="panel-row">{ for props.servers.iter().zip(&props.sides).map(server) }</div>
                <div class="panel-row">
                    <Button class="main" name={shared.text(key!("split-apply"))} {reason}
                        onclick={shared.callback(ClusterAction::SplitAsPrepared)} />
                </div>
            }
        </>
    }
}
