//! Renders the arrows along which the messages travel, and those that show who voted for whom.

use std::rc::Rc;

use cluster::EnvelopeId;
use layout::{Contest, Flight, LabeledMessage, Layout, Weight};
use yew::prelude::*;

use super::message::outcome_class;
use super::network::arrow_paths;
use crate::ui::names::term_class;

/// Renders the messages' arrows. Each lane shows only that of its most prominent message. While the
/// clock is stopped, the others exist too, and appear when the user points at their messages.
pub(super) fn arrows(
    layout: &Layout,
    messages: &[(&Flight, &Rc<LabeledMessage>)],
    highlighted: [Option<EnvelopeId>; 2],
    is_playing: bool,
) -> Html {
    let rank = |flight: &Flight| match () {
        () if highlighted.contains(&Some(flight.envelope.id)) => 3,
        () if flight.may_be_card => 2,
        () => usize::from(!flight.recedes()),
    };
    let mut shown: Vec<&Flight> = Vec::new();
    for &(flight, _) in messages {
        match shown.iter_mut().find(|other| other.lane == flight.lane) {
            Some(other) if rank(other) < rank(flight) => *other = flight,
            Some(_) => {}
            None => shown.push(flight),
        }
    }
    let arrow = |&(flight, message): &(&Flight, &Rc<LabeledMessage>)| {
        let id = flight.envelope.id;
        let strength = match () {
            () if shown.iter().any(|it| it.envelope.id == id) => {
                ["receding", "faint", "plain", "marked"][rank(flight)]
            }
            () if is_playing => return None,
            () => "covered",
        };
        let term = term_class(flight.envelope.message.term());
        let idle = (flight.weight == Weight::Idle).then_some("idle");
        let class =
            classes!("arrow", strength, idle, outcome_class(message.label.is_positive), term);
        Some(
            html! { <g key={id.0} {class} data-arrow={id.0.to_string()}>{ arrow_paths(flight.lane, layout.em) }</g> },
        )
    };
    messages.iter().filter_map(arrow).collect()
}

/// The size of a vote's arrowhead, relative to that of a message's.
const VOTE_HEAD_SCALE: f64 = 2.2;

/// Renders a broad arrow from each voter to its candidate.
pub(super) fn votes(layout: &Layout, contest: &Contest) -> Html {
    let class = classes!("vote-arrow", term_class(contest.term));
    let arrow = |line| {
        html! { <g class={class.clone()}>{ arrow_paths(line, layout.em * VOTE_HEAD_SCALE) }</g> }
    };
    contest.lines(layout).into_iter().map(arrow).collect()
}
