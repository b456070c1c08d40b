//! The part of the Share panel that exports the cluster, its logs, its roles or its terms as an image.

use std::rc::Rc;

use cluster::Cluster;
use cluster::history::History;
use layout::diagram::{DARK, LIGHT};
use layout::picture::{self, Parts, Subject};
use text::{Key, key};
use yew::prelude::*;

use crate::stage::card::status;
use crate::ui::button::Button;
use crate::ui::image::ImageOptions;
use crate::ui::shared::use_shared;

const PARTS: [(Parts, Key); 3] = [
    (Parts::Both, key!("share-picture-both")),
    (Parts::Cluster, key!("share-picture-cluster")),
    (Parts::Logs, key!("share-picture-logs")),
];

/// The figures of the paper. They have their own row, because one row has no room for all choices.
const FIGURES: [(Parts, Key); 2] =
    [(Parts::Roles, key!("share-picture-roles")), (Parts::Terms, key!("share-picture-terms"))];

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PictureExportProps {
    pub(super) cluster: Rc<Cluster>,
    pub(super) history: Rc<History>,
}

/// Renders the button that shows the export options.
#[component]
pub(super) fn PictureExport(props: &PictureExportProps) -> Html {
    let shared = use_shared();
    let (is_open, parts) = (use_state_eq(|| false), use_state_eq(|| Parts::Both));
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let choice = |(value, key): (Parts, Key)| {
        let setter = parts.setter();
        html! {
            <Button name={shared.text(key)} pressed={*parts == value} onclick={move |_| setter.set(value)} />
        }
    };
    let render = {
        let (texts, cluster, parts) = (shared.texts.clone(), props.cluster.clone(), *parts);
        let history = props.history.clone();
        Callback::from(move |dark| {
            let subject =
                Subject { cluster: &cluster, branch: history.branch(), texts: &texts, status };
            picture::draw(subject, parts, if dark { &DARK } else { &LIGHT })
        })
    };
    let steps = props.cluster.steps();
    let name = match *parts {
        Parts::Roles => "roles",
        Parts::Terms => "terms",
        Parts::Both | Parts::Cluster | Parts::Logs => "cluster",
    };
    html! {
        <>
            <Button name={shared.text(key!("diagram-save"))} pressed={*is_open} onclick={toggle} />
            if *is_open {
                <div class="share-picture" role="group" aria-label={shared.text(key!("diagram-save"))}>
                    <ImageOptions {render} name={move |()| format!("raft-{name}-{steps}")}>
                        <div class="segmented" role="group" aria-label={shared.text(key!("share-picture-part"))}>
                            { for PARTS.map(choice) }
                        </div>
                        <div class="segmented" role="group" aria-label={shared.text(key!("share-picture-figure"))}>
                            { for FIGURES.map(choice) }
                        </div>
                    </ImageOptions>
                </div>
            }
        </>
    }
}
