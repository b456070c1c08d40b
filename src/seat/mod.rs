//! The reader's seats: what has come to one, what is asked, and what Raft does.

mod cells;
mod papers;
mod questions;
mod verdict;
mod words;

use std::rc::Rc;

use app_state::{AppState, Asked, SeatAction, Verdict};
use lesson::seat::Score;
use raft::{ServerId, ServerSet};
use text::key;
use web_sys::HtmlElement;
use yew::prelude::*;

use self::questions::questions;
use self::verdict::{comparison, result};
use self::words::points;
use crate::search::outlook::Outlook;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`SeatBar`]: the taken seats and the score.
#[derive(Clone, PartialEq, Properties)]
pub struct SeatBarProps {
    /// The servers that the reader plays.
    pub seats: ServerSet,
    /// The points so far.
    pub score: Rc<Score>,
}

/// The seats that are taken on a page in this state.
pub fn seat_bar(session: &AppState) -> Html {
    html! { <SeatBar seats={session.choices().seats} score={session.score().clone()} /> }
}

/// The seats that the reader has taken, with their points.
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
                <span>{ points(&shared, key!("seat-score"), Some(server), score.of(server)) }</span>
                <Button name={shared.texts.with(key!("seat-leave"), &[("server", server.into())])}
                    onclick={shared.acting(SeatAction::Leave(server))} />
            </li>
        }
    };
    html! {
        <section class="seat-bar" aria-label={shared.text(key!("seat-bar"))}>
            <ul>{ for seats.iter().map(seat) }</ul>
            if seats.len() > 1 && score.total().asked > 0 {
                <p>{ points(&shared, key!("seat-total"), None, score.total()) }</p>
            }
        </section>
    }
}

/// Properties of [`SeatPanel`]: the seat that is being asked, or was last.
#[derive(Clone, PartialEq, Properties)]
pub struct SeatProps {
    /// The open questions, with the answers so far.
    pub asked: Option<Rc<Asked>>,
    /// The verdict on the answers.
    pub verdict: Option<Rc<Verdict>>,
    /// How many moments have been.
    pub place: u64,
}

/// The open question, or what became of the latest one, of a page in this state; and what can come of
/// it where a server answered otherwise than Raft.
pub fn seat_panel(session: &AppState) -> Html {
    let is_free = session.asked().is_none() && session.verdict().is_none();
    html! {
        <>
            <SeatPanel asked={session.asked().cloned()} verdict={session.verdict().cloned()}
                place={session.place()} />
            if let Some(deviated) = session.latest_deviation().filter(|_| is_free) {
                <Outlook {deviated} />
            }
        </>
    }
}

/// The input that has reached a seat, with the questions; after the answer, what Raft does.
#[component]
pub fn SeatPanel(props: &SeatProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let SeatProps { asked, verdict, place } = props;
    {
        let node = node.clone();
        let turn = asked.as_ref().map(|it| &it.turn).or(verdict.as_ref().map(|it| &it.turn));
        let about = (*place, turn.map(|turn| turn.server()), asked.is_some());
        // Tab goes on from here; keys that act on the page still do.
        use_effect_with(about, move |&(_, server, _)| {
            if let Some(panel) = node.cast::<HtmlElement>().filter(|_| server.is_some()) {
                // What can't take the focus just doesn't get it.
                let _ = panel.focus();
                panel.set_scroll_top(0);
            }
        });
    }
    let (title, content) = match (asked, verdict) {
        (Some(asked), _) => {
            let server = asked.turn.server();
            let title = shared.texts.with(key!("seat-title"), &[("server", server.into())]);
            (title, questions(&shared, asked))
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
