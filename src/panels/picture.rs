//! The part of the Share panel that exports the cluster and its logs as an image.

use std::rc::Rc;

use cluster::Cluster;
use layout::diagram::{DARK, LIGHT};
use layout::picture::{self, Parts, Subject};
use text::{Key, key};
use yew::prelude::*;

use crate::stage::card::status;
use crate::stage::entry::short_value;
use crate::ui::button::Button;
use crate::ui::image::ImageOptions;
use crate::ui::shared::use_shared;

const PARTS: [(Parts, Key); 3] = [
    (Parts::Both, key!("share-picture-both")),
    (Parts::Cluster, key!("share-picture-cluster")),
    (Parts::Logs, key!("share-picture-logs")),
];

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PictureExportProps {
    pub(super) cluster: Rc<Cluster>,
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
        Callback::from(move |dark| {
            let subject = Subject { cluster: &cluster, texts: &texts, status, value: short_value };
            picture::draw(subject, parts, if dark { &DARK } else { &LIGHT })
        })
    };
    let steps = props.cluster.steps();
    html! {
        <>
            <Button name={shared.text(key!("diagram-save"))} pressed={*is_open} onclick={toggle} />
            if *is_open {
                <div class="share-picture" role="group" aria-label={shared.text(key!("diagram-save"))}>
                    <ImageOptions {render} name={move |()| format!("raft-cluster-{steps}")}>
                        <div class="segmented" role="group" aria-label={shared.text(key!("share-picture-part"))}>
                            { for PARTS.map(choice) }
                        </div>
                    </ImageOptions>
                </div>
            }
        </>
    }
}
