//! A phone's view of the vote on how a server replies to a message in a lesson.

use std::collections::BTreeSet;
use std::rc::Rc;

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
    let first = |choices: &BTreeSet<u8>| choices.first().copied();
    let (chosen, correct) =
        (own_vote(&client).and_then(first), client.room().correct().and_then(first));
    let name_of = |choice: Option<u8>| names.get(usize::from(choice?));
    let before = state.and_then(|state| cluster_before(state, &vote));
    let button = |(choice, name): (u8, &String)| {
        let question = poll.question.clone();
        let action = RoomAction::Vote { question, chosen: [choice].into(), tapped_ms: None };
        html! { <Button name={name.clone()} pressed={chosen == Some(choice)} onclick={room.submit(action)} /> }
    };
    Some(html! {
        <>
            { before.as_ref().and_then(|cluster| situation(shared, cluster, &vote)) }
            <div class="phone-question" role="group" aria-labelledby="phone-reply">
                <h2 id="phone-reply">{ prose(question) }</h2>
                if !client.room().is_revealed() {
                    <div class="phone-choices">{ for (0..).zip(&names).map(button) }</div>
                }
            </div>
            <div role="status">
                if let Some(correct) = name_of(correct) {
                    { feedback(shared, &vote, before.as_deref(), name_of(chosen), correct) }
                }
                <VoteReceipt />
            </div>
            { variables(shared) }
        </>
    })
}

/// Returns the cluster just before the message is delivered, if the run has reached that point.
fn cluster_before(state: &AppState, vote: &ReplyVote) -> Option<Rc<Cluster>> {
    let branch = state.history().branch();
    (vote.position <= branch.len()).then(|| branch.seek(vote.position))
}

/// Renders the participant's answer if it is wrong, then the correct answer, its reasons and its rule.
fn feedback(
    shared: &Shared,
    vote: &ReplyVote,
    before: Option<&Cluster>,
    chosen: Option<&String>,
    correct: &String,
) -> Html {
    let wrong = chosen.filter(|chosen| *chosen != correct);
    let line = |key, answer: &String| shared.texts.with(key, &[("answer", answer.clone().into())]);
    let reasons = before.and_then(|cluster| reasons(shared, cluster, vote)).unwrap_or_default();
    let rule = vote.topic().map(question_and_rule).map(|(_, rule)| shared.text(rule));
    html! {
        <div class={if wrong.is_some() { "phone-correction" } else { "phone-right" }}>
            if let Some(wrong) = wrong { <p><del>{ line(key!("seat-your-answer"), wrong) }</del></p> }
            <p><b>{ line(key!("room-missed-answer"), correct) }</b></p>
            { for reasons }
            if let Some(rule) = rule { <p class="phone-label">{ prose(rule) }</p> }
        </div>
    }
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
    let envelope =
        envelopes.find(|envelope| envelope.id == vote.message && envelope.to == vote.server)?;
    let input = Input::Message(envelope.clone());
    Some(html! {
        <>
            <p class="phone-label">{ shared.texts.with(key!("seat-state"), &[("server", vote.server.into())]) }</p>
            { server_state(shared, None, cluster, vote.server, Some(&input)) }
            { message_card(shared, envelope) }
        </>
    })
}
