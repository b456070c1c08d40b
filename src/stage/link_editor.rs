//! The links as the stage draws them while the Split panel is open. A click cuts or restores a link,
//! and the links that the prepared partition would sever are dotted.

use std::rc::Rc;

use app_state::{AppState, ClusterAction, LinkDirections, Panel};
use layout::{CutLink, Lane, Layout, Point, Rect};
use raft::ServerId;
use text::key;
use yew::prelude::*;

use super::network::path;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// What the user has chosen in the Split panel.
#[derive(Clone, PartialEq)]
pub(super) struct SplitDraft {
    /// The side of each server, S1 first.
    pub(super) sides: Vec<usize>,
    /// Whether these sides differ from the partition in effect.
    pub(super) is_preview: bool,
    is_one_way: bool,
}

impl SplitDraft {
    /// Returns the choices, if the panel is open.
    pub(super) fn of(state: &AppState) -> Option<Self> {
        let ui = state.ui();
        (ui.panel() == Some(Panel::Split)).then(|| Self {
            sides: ui.sides().to_vec(),
            is_preview: ui.has_unapplied_sides(state.cluster()),
            is_one_way: ui.cuts_one_way(),
        })
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct LinkEditorProps {
    pub(super) layout: Rc<Layout>,
    pub(super) draft: SplitDraft,
    pub(super) cuts: Vec<CutLink>,
}

#[component]
pub(super) fn LinkEditor(props: &LinkEditorProps) -> Html {
    let shared = use_shared();
    let LinkEditorProps { layout, draft, .. } = props;
    let servers = || (1..=layout.cards.len()).filter_map(ServerId::new);
    let (mut links, mut lines, mut severed) = (Vec::new(), Vec::new(), String::new());
    for (from, to) in servers().flat_map(|from| servers().map(move |to| (from, to))) {
        let line = layout.link(from, to);
        if draft.sides.get(from.slot()) != draft.sides.get(to.slot()) {
            let is_connected =
                layout.groups.iter().all(|it| it.servers.contains(from) == it.servers.contains(to));
            if from < to && is_connected {
                severed += &path(&[line.start, line.end]);
            }
        } else if from < to || (from > to && draft.is_one_way) {
            links.push((from, to));
            // Each direction gets the half of the link that is nearer to its sender.
            lines.push(if draft.is_one_way { Lane { end: line.at(0.5), ..line } } else { line });
        }
    }
    let shapes = lines.iter().zip(layout.link_handles(&lines));
    html! {
        <div class="stage-layer link-editor">
            <svg class="stage-layer" aria-hidden="true"><path class="severed" d={severed} /></svg>
            { for links.into_iter().zip(shapes).map(|(link, (line, handle))| props.link(&shared, link, *line, handle)) }
        </div>
    }
}

impl LinkEditorProps {
    fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        self.cuts.iter().any(|it| {
            (it.from, it.to) == (from, to) || (it.both_ways && (it.to, it.from) == (from, to))
        })
    }

    /// Renders a link's line and its handle, both of which take the click.
    fn link(
        &self,
        shared: &Shared,
        (from, to): (ServerId, ServerId),
        Lane { start, end }: Lane,
        handle: Option<Rect>,
    ) -> Html {
        let is_one_way = self.draft.is_one_way;
        let (directions, key) = match is_one_way {
            true => (LinkDirections::One, key!("split-link-one-way")),
            false => (LinkDirections::Both, key!("split-link")),
        };
        let name = shared.texts.with(key, &[("from", from.into()), ("to", to.into())]);
        // A click on a whole link restores it if either direction is cut.
        let (from, to) = if !is_one_way && self.is_cut(to, from) { (to, from) } else { (from, to) };
        let is_cut = self.is_cut(from, to);
        let button = |area: Rect| {
            let (icon, angle) = match (is_cut, is_one_way) {
                (true, _) => (Icon::Cross, 0.0),
                (false, true) => (Icon::Transfer, (end.y - start.y).atan2(end.x - start.x)),
                (false, false) => (Icon::Scissors, 0.0),
            };
            let (Point { x, y }, size) = (area.top_left(), area.width);
            html! {
                <button type="button" aria-label={name.clone()} title={name} aria-pressed={is_cut.to_string()}
                    data-action={format!("link-{from}-{to}")}
                    style={format!("left: {x:.0}px; top: {y:.0}px; width: {size:.0}px; --link--angle: {angle:.2}rad")}>
                    { icon.draw() }
                </button>
            }
        };
        let line = path(&[start, end]);
        html! {
            <div class={classes!("editable-link", is_cut.then_some("is-cut"))}
                onclick={shared.callback(ClusterAction::ToggleLink(from, to, directions))}>
                <svg class="stage-layer" aria-hidden="true">
                    <path class="link-target" d={line.clone()} /><path class="link-line" d={line} />
                </svg>
                { handle.map(button) }
            </div>
        }
    }
}
