//! The panel in which the user plays a server. Such a server is called a *seat*.
//!
//! When an input reaches the server, the simulation pauses and the panel shows a *prompt*, which
//! asks what the server should do. The *verdict* then compares the user's answers with what Raft
//! does.

mod cards;
mod cells;
mod labels;
mod questions;
mod verdict;

use std::rc::Rc;

use app_state::{AppState, Prompt, SeatAction, Verdict};
use lesson::seat::Score;
use raft::{ServerId, ServerSet};
use text::key;
use web_sys::HtmlElement;
use yew::prelude::*;

pub use self::cards::message_card;
pub use self::cells::{cells, entry_text};
use self::labels::score_text;
use self::questions::questions;
use self::verdict::{comparison, result};
use crate::search::consequences::Consequences;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`SeatBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct SeatBarProps {
    /// The servers that the user plays.
    pub seats: ServerSet,
    /// The score so far.
    pub score: Rc<Score>,
}

/// Renders the [`SeatBar`] for the given app state.
pub fn seat_bar(state: &AppState) -> Html {
    html! { <SeatBar seats={state.seats().taken()} score={state.seats().score().clone()} /> }
}

/// Renders the servers that the user plays, with their scores.
#[component]
pub fn SeatBar(props: &SeatBarProps) -> Html {
    let shared = use_shared();
    let SeatBarProps { seats, score } = props;
    if seats.is_empty() {
        return html! {};
    }
    let seat = |server: ServerId| {
        html! {
            <li key={server.number()}>
                <span>
                    { score_text(&shared, key!("seat-score"), Some(server), score.of(server)) }
                </span>
                <Button name={shared.texts.with(key!("seat-leave"), &[("server", server.into())])}
                    onclick={shared.callback(SeatAction::Leave(server))} />
            </li>
        }
    };
    html! {
        <section class="seat-bar" aria-label={shared.text(key!("seat-bar"))}>
            <ul>{ for seats.iter().map(seat) }</ul>
            if seats.len() > 1 && score.total().asked > 0 {
                <p>{ score_text(&shared, key!("seat-total"), None, score.total()) }</p>
            }
        </section>
    }
}

/// Properties of [`SeatPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct SeatProps {
    /// The prompt that is waiting for the user's answers, if any.
    pub prompt: Option<Rc<Prompt>>,
    /// The verdict on the answers.
    pub verdict: Option<Rc<Verdict>>,
    /// The current position in the run, counted in simulation steps.
    pub position: u64,
}

/// Renders the current prompt or verdict. If there is neither, and the user has made a server send
/// a reply that Raft does not allow, renders the possible consequences of that reply.
pub fn seat_panel(state: &AppState) -> Html {
    html! {
        <>
            <SeatPanel prompt={state.playback().prompt().cloned()} verdict={state.seats().verdict().cloned()}
                position={state.position()} />
            if let Some(deviated) = state.shown_deviation() {
                <Consequences {deviated} />
            }
        </>
    }
}

/// Renders the prompt or, once it is answered, the verdict.
#[component]
pub fn SeatPanel(props: &SeatProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let SeatProps { prompt, verdict, position } = props;
    {
        let node = node.clone();
        let turn = prompt.as_ref().map(|it| &it.turn).or(verdict.as_ref().map(|it| &it.turn));
        let identity = (*position, turn.map(|turn| turn.server()), prompt.is_some());
        // Focus the panel so that the Tab key moves on to its controls. The app's keyboard
        // shortcuts still work.
        use_effect_with(identity, move |&(_, server, _)| {
            if let Some(panel) = node.cast::<HtmlElement>().filter(|_| server.is_some()) {
                // It is harmless if focusing fails.
                let _ = panel.focus();
                panel.set_scroll_top(0);
            }
        });
    }
    let (title, content) = match (prompt, verdict) {
        (Some(prompt), _) => {
            let server = prompt.turn.server();
            let title = shared.texts.with(key!("seat-title"), &[("server", server.into())]);
            (title, questions(&shared, prompt))
        }
        (None, Some(verdict)) => (result(&shared, verdict), comparison(&shared, verdict)),
        (None, None) => return html! {},
    };
    html! {
        <section class="panel seat" aria-labelledby="seat-title" tabindex="-1" ref={node}>
            <h2 id="seat-title" aria-live="polite">{ title }</h2>
            { content }
        </section>
    }
}
