//! Renders the arrows along which the messages travel.

use std::rc::Rc;

use cluster::EnvelopeId;
use layout::{Flight, Form, LabeledMessage, Layout};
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
    let rank = |flight: &Flight| {
        if highlighted.contains(&Some(flight.envelope.id)) {
            2
        } else {
            usize::from(flight.form == Form::Card || !(flight.is_minor || flight.waits))
        }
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
                ["faint", "plain", "marked"][rank(flight)]
            }
            () if is_playing => return None,
            () => "covered",
        };
        let term = term_class(flight.envelope.message.term());
        let class = classes!("arrow", strength, outcome_class(message.label.is_positive), term);
        Some(
            html! { <g key={id.0} {class} data-arrow={id.0.to_string()}>{ arrow_paths(layout, flight.lane) }</g> },
        )
    };
    messages.iter().filter_map(arrow).collect()
}
