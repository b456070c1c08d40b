//! Exports the space-time diagram as an SVG or PNG image for slides.

use std::ops::Range;

use layout::diagram::Geometry;
use layout::diagram::{DARK, Drawing, Heading, LIGHT, MAX_PICTURE_ROWS, REACH, picture};
use text::{Key, key};
use yew::prelude::*;

use super::run::DiagramRun;
use super::strip::SharedRowCache;
use crate::ui::button::Button;
use crate::ui::image::ImageOptions;
use crate::ui::shared::{Shared, use_shared};

/// The image's font size in pixels, chosen to suit a slide.
const REM: f64 = 20.0;

/// The image's width in pixels, chosen to fit a slide.
const WIDTH: f64 = 1500.0;

/// Properties of [`Export`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ExportProps {
    /// The run to export.
    pub run: DiagramRun,
    /// The function that returns the visible rows. Scrolling changes them without a render.
    pub view: Callback<(), Range<u64>>,
    /// The row cache.
    pub cache: SharedRowCache,
}

/// Renders the export options.
#[component]
pub fn Export(props: &ExportProps) -> Html {
    let shared = use_shared();
    let whole_run = use_state_eq(|| false);
    let len = props.run.0.len();
    let all_rows = Callback::from(move |()| 0..len.min(MAX_PICTURE_ROWS));
    let range = if *whole_run { all_rows } else { props.view.clone() };
    let choice = |value: bool, key: Key| {
        let setter = whole_run.setter();
        html! {
            <Button name={shared.text(key)} pressed={*whole_run == value}
                onclick={move |_| setter.set(value)} />
        }
    };
    let render = {
        let (shared, props, range) = (shared.clone(), props.clone(), range.clone());
        Callback::from(move |dark| render_svg(&shared, &props, range.emit(()), dark))
    };
    let name = Callback::from(move |()| {
        let Range { start, end } = range.emit(());
        format!("raft-{start}-{end}")
    });
    let reason = (len == 0).then(|| shared.text(key!("diagram-empty")));
    let args = [("most", MAX_PICTURE_ROWS.into()), ("all", len.into())];
    html! {
        <div class="diagram-save" role="group" aria-label={shared.text(key!("diagram-save"))}>
            <ImageOptions {render} {name} {reason}>
                <div class="panel-row" role="group" aria-label={shared.text(key!("diagram-range"))}>
                    { choice(false, key!("diagram-in-view")) }
                    { choice(true, key!("diagram-whole")) }
                </div>
                if *whole_run && len > MAX_PICTURE_ROWS {
                    <p>{ shared.texts.with(key!("diagram-too-long"), &args) }</p>
                }
            </ImageOptions>
        </div>
    }
}

fn render_svg(shared: &Shared, props: &ExportProps, range: Range<u64>, dark: bool) -> String {
    let branch = &props.run.0;
    let context_rows = range.start.saturating_sub(REACH)..range.end + REACH;
    let rows = props.cache.0.borrow_mut().rows(branch, context_rows);
    let servers = branch.tip().nodes().len();
    let geometry = Geometry::new(WIDTH, REM, servers);
    let args = [
        ("run", explain::branch_name(&shared.texts, branch).into()),
        ("servers", servers.into()),
        ("first", (range.start + 1).into()),
        ("last", range.end.into()),
    ];
    let heading = Heading {
        title: shared.texts.with(key!("diagram-image-title"), &args),
        description: shared.texts.with(key!("diagram-image-description"), &args),
        time: shared.texts.get(key!("diagram-time")),
        lanes: branch
            .tip()
            .servers()
            .iter()
            .map(|server| server.to_string())
            .chain([shared.texts.get(key!("client-label"))])
            .collect(),
    };
    let drawing = Drawing {
        rows: &rows,
        range,
        len: branch.len(),
        geometry: &geometry,
        texts: &shared.texts,
    };
    picture(&drawing, if dark { &DARK } else { &LIGHT }, &heading)
}
