//! A phone's view of the vote on how a server replies to a message in a lesson.

use app_state::AppState;
use app_state::sync::ReplyVote;
use cluster::{Cluster, Command};
use role_play::Input;
use room::RoomAction;
use text::key;
use yew::prelude::*;

use super::server::{server_state, variables};
use super::task::explanation;
use crate::room::controller::RoomState;
use crate::room::game_labels::question_and_rule;
use crate::room::poll_labels::reply_wording;
use crate::room::question::{VoteReceipt, own_vote, reply_vote};
use crate::seat::message_card;
use crate::ui::button::Button;
use crate::ui::prose::prose;
use crate::ui::shared::Shared;

/// Renders the message, the server's state and the choices, or nothing if the poll is about
/// something else. `state` is `None` if this tab cannot replay the room's run.
pub(super) fn reply_screen(
    shared: &Shared,
    room: &RoomState,
    state: Option<&AppState>,
) -> Option<Html> {
    let client = room.client()?;
    let (vote, poll) = (reply_vote(&client)?, client.room().poll.as_ref()?);
    let (question, names) = reply_wording(&shared.texts, &vote);
    let (chosen, is_revealed) = (own_vote(&client), client.room().is_revealed());
    let correct = client.room().correct().and_then(|it| names.get(usize::from(*it.first()?)));
    let choice = |(nth, name): (u8, &String)| {
        let vote = RoomAction::Vote {
            question: poll.question.clone(),
            chosen: [nth].into(),
            tapped_ms: None,
        };
        html! {
            <Button name={name.clone()} pressed={chosen.is_some_and(|it| it.contains(&nth))} onclick={room.submit(vote)} />
        }
    };
    let branch = state.map(|state| state.history().branch());
    let branch = branch.filter(|branch| vote.position <= branch.len());
    let before = branch.map(|branch| branch.seek(vote.position));
    let wrong = chosen
        .and_then(|it| names.get(usize::from(*it.first()?)))
        .filter(|it| Some(*it) != correct);
    let line = |key, answer: &String| shared.texts.with(key, &[("answer", answer.clone().into())]);
    Some(html! {
        <>
            { before.as_ref().and_then(|cluster| situation(shared, cluster, &vote)) }
            <div class="phone-question" role="group" aria-labelledby="phone-reply">
                <h2 id="phone-reply">{ prose(question) }</h2>
                if !is_revealed { <div class="phone-choices">{ for (0..).zip(&names).map(choice) }</div> }
            </div>
            <div role="status">
                if let Some(correct) = correct {
                    <div class={if wrong.is_some() { "phone-correction" } else { "phone-right" }}>
                        if let Some(wrong) = wrong { <p><del>{ line(key!("seat-said"), wrong) }</del></p> }
                        <p><b>{ line(key!("room-missed-answer"), correct) }</b></p>
                        { for before.and_then(|cluster| reasons(shared, &cluster, &vote)).unwrap_or_default() }
                        if let Some((_, rule)) = vote.topic().map(question_and_rule) { <p class="phone-label">{ prose(shared.text(rule)) }</p> }
                    </div>
                }
                <VoteReceipt />
            </div>
            { variables(shared) }
        </>
    })
}

/// Describes what the server does with the message, and why.
fn reasons(shared: &Shared, before: &Cluster, vote: &ReplyVote) -> Option<Vec<Html>> {
    let mut events = Vec::new();
    before.clone().apply(&Command::Deliver(vote.message), &mut events).ok()?;
    Some(explanation(shared, before, &events, vote.server))
}

/// Renders the server and the message as they were before the delivery.
fn situation(shared: &Shared, cluster: &Cluster, vote: &ReplyVote) -> Option<Html> {
    let mut envelopes = cluster.network().envelopes().iter();
    let envelope = envelopes.find(|it| it.id == vote.message && it.to == vote.server)?;
    let input = Input::Message(envelope.clone());
    Some(html! {
        <>
            <p class="phone-label">{ shared.texts.with(key!("seat-state"), &[("server", vote.server.into())]) }</p>
            { server_state(shared, None, cluster, vote.server, Some(&input)) }
            { message_card(shared, envelope) }
        </>
    })
}
