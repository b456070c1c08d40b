//! The Split panel, which sets up a network partition and cuts links. While it is open, the stage
//! takes clicks for both.

use app_state::{AppState, ClusterAction, Notice, Preset, UiAction};
use cluster::{Cluster, Command, Rejection};
use diagnosis::Side;
use raft::{ServerId, ServerSet};
use text::key;
use yew::prelude::*;

use super::links::{LinkGrid, LinksProps};
use crate::stage::card::side_class;
use crate::status::notice::notice_text;
use crate::ui::button::Button;
use crate::ui::names::side_name;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`SplitForm`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SplitProps {
    /// The side of the partition that each server is assigned to.
    sides: Vec<usize>,
    /// Whether these sides differ from the partition in effect.
    is_preview: bool,
    /// What each side could do after the split, or the reason why the split is impossible.
    outcome: Result<Vec<(ServerSet, Side)>, Rejection>,
    /// For each predefined partition, the reason why it is unavailable, if there is one.
    presets: [(Preset, Option<Notice>); 3],
    cuts_one_way: bool,
    links: LinksProps,
}

impl SplitProps {
    pub(super) fn of(state: &AppState) -> Self {
        let (ui, cluster) = (state.ui(), state.cluster());
        let (sides, mut after) = (ui.prepared_sides(cluster), Cluster::clone(cluster));
        let split = after.apply(&Command::Split(sides.clone()), &mut Vec::new());
        Self {
            sides: ui.sides().to_vec(),
            is_preview: ui.has_unapplied_sides(cluster),
            outcome: split.map(|_| sides.iter().map(|it| (*it, Side::new(&after, *it))).collect()),
            presets: Preset::ALL
                .map(|it| (it, ClusterAction::SplitPreset(it).check(cluster).err())),
            cuts_one_way: ui.cuts_one_way(),
            links: LinksProps::of(cluster),
        }
    }
}

/// Renders the predefined partitions, the sides that the user has chosen, and the controls for links.
#[component]
pub(super) fn SplitForm(props: &SplitProps) -> Html {
    let shared = use_shared();
    let shows_grid = use_state_eq(|| !props.links.cuts.is_empty());
    let has_grid = *shows_grid;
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
    let direction = |is_one_way: bool, label| {
        html! {
            <Button name={shared.text(label)} pressed={props.cuts_one_way == is_one_way}
                onclick={shared.callback(UiAction::CutOneWay(is_one_way))} />
        }
    };
    html! {
        <>
            <div class="panel-row split-presets">{ for props.presets.iter().map(preset) }</div>
            <h3>{ shared.text(key!("split-help")) }</h3>
            { sides(&shared, props) }
            <h3 id="links-title">{ shared.text(key!("split-links-help")) }</h3>
            <div class="panel-row">
                <div class="segmented" role="group" aria-labelledby="links-title">
                    { direction(false, key!("split-cut-both")) }
                    { direction(true, key!("split-cut-one")) }
                </div>
                <Button class="switch" name={shared.text(key!("split-cut"))} pressed={has_grid}
                    onclick={move |_| shows_grid.set(!has_grid)} />
            </div>
            if has_grid { <LinkGrid ..props.links.clone() /> }
        </>
    }
}

/// Renders each server's side, the button that applies them, and what the split would lead to.
fn sides(shared: &Shared, props: &SplitProps) -> Html {
    let server = |(server, &side): (ServerId, &usize)| {
        let args = [("server", server.into()), ("side", side_name(side).to_string().into())];
        html! {
            <Button class={classes!("side-choice", side_class(side))} action={format!("side-{server}")}
                name={shared.texts.with(key!("split-server"), &args)}
                onclick={shared.callback(UiAction::NextSide(server))} />
        }
    };
    let outcome = |(servers, side): &(ServerSet, Side)| {
        html! {
            <li class={classes!(side.count.is_majority().then_some("majority"))}>
                { format!("{servers} · ") }<b>{ layout::side_label(&shared.texts, side, &[], false) }</b>
            </li>
        }
    };
    let reason = props.outcome.as_ref().err().map(|it| explain::rejection(&shared.texts, it));
    html! {
        <div class="split-sides">
            <div class="panel-row">{ for props.links.servers.iter().zip(&props.sides).map(server) }</div>
            <Button class="main" name={shared.text(key!("split-apply"))} reason={reason.map(AttrValue::from)}
                action="apply-split" onclick={shared.callback(ClusterAction::SplitAsPrepared)} />
            if props.is_preview {
                <ul class="split-outcome">{ for props.outcome.iter().flatten().map(outcome) }</ul>
                <Button name={shared.text(key!("split-reset"))} onclick={shared.callback(UiAction::ResetSides)} />
            }
        </div>
    }
}
