//! A phone's view of the vote on how a server replies to a message in a lesson.

use app_state::AppState;
use app_state::sync::ReplyVote;
use role_play::Input;
use room::RoomAction;
use text::key;
use yew::prelude::*;

use super::server::server_state;
use crate::room::controller::RoomState;
use crate::room::poll_labels::reply_wording;
use crate::room::question::{own_vote, reply_vote};
use crate::seat::message_card;
use crate::ui::button::Button;
use crate::ui::shared::Shared;

/// Renders the message, the server's state and the choices, or nothing if the poll is about
/// something else.
pub(super) fn reply_screen(shared: &Shared, room: &RoomState, state: &AppState) -> Option<Html> {
    let client = room.client()?;
    let (vote, poll) = (reply_vote(&client)?, client.room().poll.as_ref()?);
    let (question, names) = reply_wording(&shared.texts, &vote);
    let (chosen, is_revealed) = (own_vote(&client), client.room().revealed);
    let right = client.room().right.as_ref().and_then(|it| names.get(usize::from(*it.first()?)));
    let choice = |(nth, name): (u8, &String)| {
        let vote = RoomAction::Vote { question: poll.question.clone(), chosen: [nth].into() };
        html! {
            <Button name={name.clone()} pressed={chosen.is_some_and(|it| it.contains(&nth))}
                reason={is_revealed.then(|| shared.text(key!("room-revealed")))} onclick={room.submit(vote)} />
        }
    };
    Some(html! {
        <>
            { situation(shared, state, &vote) }
            <div class="phone-question" role="group" aria-labelledby="phone-reply">
                <h2 id="phone-reply">{ question }</h2>
                <div class="phone-choices">{ for (0..).zip(&names).map(choice) }</div>
            </div>
            <div role="status">
                if let Some(right) = right {
                    <p class="phone-right">{ shared.texts.with(key!("room-missed-answer"), &[("answer", right.clone().into())]) }</p>
                } else if chosen.is_some() {
                    { shared.text(key!("room-voted")) }
                }
            </div>
        </>
    })
}

/// Renders the server and the message as they were before the delivery, once the run has arrived.
fn situation(shared: &Shared, state: &AppState, vote: &ReplyVote) -> Option<Html> {
    let branch = state.history().branch();
    let cluster = (vote.position <= branch.len()).then(|| branch.seek(vote.position))?;
    let mut envelopes = cluster.network().envelopes().iter();
    let envelope = envelopes.find(|it| it.id == vote.message && it.to == vote.server)?;
    let input = Input::Message(envelope.clone());
    Some(html! {
        <>
            <p class="phone-label">{ shared.texts.with(key!("seat-state"), &[("server", vote.server.into())]) }</p>
            { server_state(shared, None, &cluster, vote.server, Some(&input)) }
            { message_card(shared, envelope) }
        </>
    })
}
