//! The form that assigns the servers to the sides of a network split.

use app_state::{ClusterAction, Preset, UiAction};
use cluster::Refusal;
use raft::{ServerId, ServerSet};
use text::{Key, key};
use yew::prelude::*;

use super::links::{LinkGrid, LinksProps};
use crate::ui::button::Button;
use crate::ui::names::side_name;
use crate::ui::shared::use_shared;

/// The split that is being prepared.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SplitProps {
    /// All servers.
    pub(super) servers: ServerSet,
    /// By server: the side it is to stand on.
    pub(super) sides: Vec<usize>,
    /// Whether all of them stand on one side.
    pub(super) one_side: bool,
    /// The cut links.
    pub(super) links: LinksProps,
}

/// Splits by name, or server by server; or link by link.
#[component]
pub(super) fn SplitForm(props: &SplitProps) -> Html {
    let shared = use_shared();
    let shows_links = use_state_eq(|| !props.links.cuts.is_empty());
    let toggle_links = {
        let shows_links = shows_links.clone();
        Callback::from(move |_: MouseEvent| shows_links.set(!*shows_links))
    };
    let preset = |(preset, key): (Preset, Key)| {
        html! {
            <Button name={shared.text(key)} onclick={shared.acting(ClusterAction::SplitPreset(preset))} />
        }
    };
    let presets = [
        (Preset::LeaderAlone, key!("split-leader-alone")),
        (Preset::LeaderInMinority, key!("split-leader-minority")),
        (Preset::Halves, key!("split-halves")),
    ];
    let server = |(server, &side): (ServerId, &usize)| {
        let side = side_name(side).to_string();
        html! {
            <Button class={classes!("side-choice", format!("side-{}", side.to_ascii_lowercase()))}
                name={shared.texts.with(key!("split-server"), &[("server", server.into()),
                    ("side", side.into())])}
                onclick={shared.acting(UiAction::NextSide(server))} />
        }
    };
    let reason = props
        .one_side
        .then(|| AttrValue::from(explain::refusal(&shared.texts, &Refusal::OneSideOnly)));
    html! {
        <>
            <div class="panel-row">
                { for presets.into_iter().map(preset) }
                <Button name={shared.text(key!("split-cut"))} pressed={*shows_links} onclick={toggle_links} />
            </div>
            // One of the two has room on a phone.
            if *shows_links {
                <LinkGrid ..props.links.clone() />
            } else {
                <p>{ shared.text(key!("split-help")) }</p>
                <div class="panel-row">{ for props.servers.iter().zip(&props.sides).map(server) }</div>
                <div class="panel-row">
                    <Button class="main" name={shared.text(key!("split-apply"))} {reason}
                        onclick={shared.acting(ClusterAction::SplitAsPrepared)} />
                </div>
            }
        </>
    }
}
