//! The trace viewer's default view (the "stage"): the servers arranged in a ring, with an arrow
//! for the current line's message.

use std::rc::Rc;

use layout::Layout;
use raft::{MAX_SERVERS, ServerId};
use text::Texts;
use trace_check::{ObservedLog, ObservedState, ObservedStep, short_names};
use yew::prelude::*;

use super::server_card::ServerCard;
use crate::stage::card::position;
use crate::stage::message::outcome_class;
use crate::stage::network::{arrow, links};
use crate::ui::names::term_class;
use crate::ui::space::use_space;

/// Properties of [`TraceStage`]. `step` holds the current line of the trace and the state of
/// every server after that line.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TraceStageProps {
    pub(crate) texts: Rc<Texts>,
    /// The names of all servers in the trace.
    pub(crate) names: Rc<Vec<String>>,
    pub(crate) step: Rc<ObservedStep>,
}

/// Renders the stage. If the cluster has more servers than the simulator supports, they are laid
/// out in rows and no arrow is drawn.
#[component]
pub(crate) fn TraceStage(props: &TraceStageProps) -> Html {
    let TraceStageProps { texts, names, step } = props;
    let node = use_node_ref();
    let space = use_space(&node);
    let layout = use_memo((space, names.len()), |&(space, servers)| {
        (1..=MAX_SERVERS).contains(&servers).then(|| Layout::new(space, servers, &[]))
    });
    let layout = layout.as_ref().as_ref();
    let (labels, unknown) = (short_names(names), ObservedState::default());
    let logs = names.iter().filter_map(|name| step.state(name)?.log.as_deref());
    let longest =
        logs.map(ObservedLog::last_index).max().filter(|_| layout.is_none_or(|ring| !ring.is_low));
    let card = |(nth, name): (usize, &String)| {
        let card = ServerCard {
            name,
            label: &labels[nth],
            state: step.state(name).unwrap_or(&unknown),
            is_crashed: step.is_crashed(name),
        };
        let is_acting = *name == step.server;
        let written = is_acting.then(|| step.change().written).flatten();
        let log = longest.map_or_default(|end| card.log(end, written.as_ref()));
        card.render(texts, layout.map(|it| position(&it.cards[nth])), is_acting, log)
    };
    let id = |name: &str| ServerId::new(names.iter().position(|it| it == name)? + 1);
    let lane = step.message().zip(layout).and_then(|(message, layout)| {
        Some((message, layout, layout.lane(id(&message.from)?, id(&message.to)?)))
    });
    let arrow = lane.map(|(message, layout, lane)| {
        let term = term_class(message.term.unwrap_or_default());
        arrow(layout, lane, classes!("marked", term, outcome_class(message.title().1)))
    });
    let class = layout.map_or(Some("crowd"), |it| it.is_compact.then_some("compact"));
    let low = layout.is_some_and(|ring| ring.is_low).then_some("low");
    html! {
        <div class={classes!("stage", "trace-stage", class, low)} ref={node}
            style={layout.map(|it| format!("font-size: {:.2}px", it.em))}
            tabindex="0" role="group" aria-label={step.sentence(texts)}>
            if let Some(layout) = layout { <svg class="stage-layer" aria-hidden="true">{ links(layout) }{ arrow }</svg> }
            { names.iter().enumerate().map(card).collect::<Html>() }
        </div>
    }
}
