//! Shows the presenter's current lesson page to each participant in their own language, along with
//! the page's poll and its results.
//!
//! A *challenge* is a lesson page that sets a goal. Each participant tries to reach the goal on
//! their own.

use std::collections::BTreeSet;
use std::rc::Rc;

use app_state::LessonAction;
use app_state::sync::ReplyVote;
use lesson::{Block, Lesson, PageChoice, choice_order};
use room::{Client, LessonPage, Poll, Room, RoomAction, RoomQuestion};
use text::key;
use yew::prelude::*;

use super::controller::{RoomRole, RoomState};
use super::labels::{name_by_id, waiting_for};
use super::poll_labels::{LessonTexts, PollLabels, reply_wording};
use crate::lesson::{Library, PollSlots, custom, markdown};
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

/// Returns the choices of the room's poll in display order. Each item is a pair: the number shown on screen,
/// and the index that identifies the choice in a vote.
fn display_order(room: &Room) -> impl Iterator<Item = (usize, u8)> {
    let order = room.poll.as_ref().map(|poll| match &poll.question {
        RoomQuestion::Page(id) => choice_order(&id.lesson, id.page as usize, poll.choices.into()),
        _ => (0..poll.choices.into()).collect(),
    });
    (1..).zip(order.into_iter().flatten().map(|nth| nth as u8))
}

/// Returns the room's poll if it is about a server's reply.
pub(super) fn reply_vote(client: &Client) -> Option<ReplyVote> {
    ReplyVote::asked_in(client.room())
}

/// Returns the vote that this participant has cast in the poll, even if it is still being sent.
pub(super) fn own_vote(client: &Client) -> Option<&BTreeSet<u8>> {
    client.pending_vote().or_else(|| client.room().asked()?.latest_vote(client.participant_id()?))
}

/// Renders whether the host has received this participant's vote. If they have seen the answer,
/// it also says which of their votes was scored.
#[component]
pub(super) fn VoteReceipt() -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let library = use_context::<Library>().unwrap_or_default();
    let Some(session) = state.session() else { return html! {} };
    let client = session.client();
    let (room, vote) = (client.room(), own_vote(client));
    let (Some(asked), Some(you)) = (room.asked(), client.participant_id()) else { return html! {} };
    let receipt = match room.scored_votes().remove(&you) {
        _ if client.pending_vote().is_some() => shared.texts.get(key!("room-vote-pending")),
        Some(scored) if !room.is_revealed() || vote != Some(scored) => {
            let lessons = LessonTexts::new(&library, &session);
            let answer = PollLabels::new(&shared, lessons, &asked.poll.question).answer(scored);
            shared.texts.with(key!("room-vote-scored"), &[("answer", answer.into())])
        }
        None if room.has_seen_answer(asked, you) && (vote.is_some() || !room.is_revealed()) => {
            shared.texts.get(key!("room-vote-unscored"))
        }
        None if vote.is_some() => shared.texts.get(key!("room-voted")),
        _ => return html! {},
    };
    html! { <p>{ receipt }</p> }
}

/// Returns a lesson that has a page of the room, and the page's index in it. The lesson is part of the
/// course, or else a copy of that one page of a custom lesson.
fn lesson_with(
    room: &RoomState,
    library: &Library,
    id: &LessonPage,
) -> Option<(Rc<Lesson>, usize)> {
    let session = room.session()?;
    match session.custom_page(id) {
        Some(copy) => Some((Rc::new(custom::with_link_hosts(Lesson::clone(&copy))), 0)),
        None => LessonTexts::new(library, &session).in_course(id),
    }
}

/// Renders the lesson page that the presenter is showing.
#[component]
pub(super) fn SharedPage() -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let library = use_context::<Library>().unwrap_or_default();
    let Some(client) = state.client() else {
        return html! {};
    };
    let room = client.room();
    // An exam and a vote on a reply have their own screens.
    if room.exam_number().is_some() || reply_vote(&client).is_some() {
        return html! {};
    }
    let shown = room.groups.get(usize::from(room.stage)).and_then(|it| it.shown.lesson.as_deref());
    let id = room
        .poll
        .as_ref()
        .and_then(|poll| poll.question.page())
        .or(shown.and_then(|shown| shown.id.as_ref()));
    let shown = shown.filter(|shown| shown.id.as_ref() == id);
    let Some((lesson, index)) = id.and_then(|id| lesson_with(&state, &library, id)) else {
        // This browser does not have the lesson yet, so show the choices as numbers without text.
        return html! {
            if room.poll.is_some() {
                <p>{ shared.text(key!("room-loading-question")) }</p>
                { choices(&state, &client, &[]) }
            }
        };
    };
    let (title, page) = (&lesson.title, &lesson.pages[index]);
    let explanation =
        if shown.is_some_and(|shown| shown.is_explained) { page.explanation() } else { &[] };
    // The instructions on a lesson page are meant for the presenter or for one particular server.
    // They would mislead the other players, so players see the page's body only during a poll.
    let is_seated = matches!(state.role(), Some(RoomRole::Seat(_)));
    // The explanation replaces the body, because a phone has no space for both.
    let body = if (is_seated || !explanation.is_empty()) && room.poll.is_none() {
        &[]
    } else {
        &page.body[..]
    };
    if body.is_empty() && explanation.is_empty() {
        return html! {};
    }
    let challenge = room.poll.as_ref().filter(|poll| poll.is_challenge() && !room.is_revealed());
    let challenge = challenge.map(|_| challenge_button(&shared, &client, &lesson, index));
    let block = |block: &Block| match block {
        Block::Choices(all) if room.poll.is_some() => choices(&state, &client, all),
        // Hide the choices until the poll opens.
        Block::Choices(_) => html! {},
        block => markdown::blocks(std::slice::from_ref(block)),
    };
    html! {
        <section class="lesson" aria-labelledby="lesson-title">
            <h2 id="lesson-title">{ title }</h2>
            { custom::label(&shared.texts, &lesson.slug) }
            <div class="lesson-text">
                if shown.is_some_and(|shown| shown.has_task) && room.poll.is_none() && !body.is_empty() {
                    <p class="phone-label">{ shared.text(key!("room-presenter-task")) }</p>
                }
                { for body.iter().map(block) }
                if !explanation.is_empty() {
                    <div class="explanation">{ markdown::blocks(explanation) }</div>
                }
            </div>
            { challenge }
        </section>
    }
}

/// Renders the button that opens the challenge in this participant's browser. Once they have solved
/// the challenge, renders a confirmation instead.
fn challenge_button(shared: &Shared, client: &Client, lesson: &Rc<Lesson>, page: usize) -> Html {
    if own_vote(client).is_some() {
        return html! { <p role="status">{ solved_notice(shared, client) }</p> };
    }
    let onclick = shared.callback(LessonAction::Open(lesson.clone(), page));
    html! { <Button class="main" name={shared.text(key!("room-try"))} {onclick} /> }
}

/// Renders the poll's choices. A participant can change their vote until the answer is revealed.
fn choices(state: &RoomState, client: &Client, texts: &[PageChoice]) -> Html {
    let room = client.room();
    let user_vote = own_vote(client);
    let choice = |(number, nth): (usize, u8)| {
        let text = texts.get(usize::from(nth));
        let revealed = text.filter(|_| room.is_revealed());
        let class =
            room.correct().map(|correct| if correct.contains(&nth) { "right" } else { "wrong" });
        let open = room.poll.as_ref().filter(|_| !room.is_revealed());
        let vote = open.map(|poll| RoomAction::Vote {
            question: poll.question.clone(),
            chosen: [nth].into(),
            tapped_ms: None,
        });
        let state = state.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            vote.iter().for_each(|vote| state.ask(vote.clone()));
        });
        html! {
            <li {class}>
                <button type="button" class="choice"
                    aria-pressed={user_vote.is_some_and(|it| it.contains(&nth)).to_string()}
                    aria-disabled={room.is_revealed().then_some("true")} {onclick}>
                    <b aria-hidden="true">{ number }</b>
                    <span>{ text.map(|choice| markdown::line(&choice.answer)) }</span>
                </button>
                if let Some(choice) = revealed { <p>{ markdown::line(&choice.feedback) }</p> }
            </li>
        }
    };
    html! {
        <>
            <ol class={classes!("choices", if room.is_revealed() { "settled" } else { "unsettled" })}>{ for display_order(room).map(choice) }</ol>
            <div role="status"><VoteReceipt /></div>
        </>
    }
}

/// Returns the components that show the poll's results on a lesson's page.
pub fn poll_slots() -> PollSlots {
    PollSlots { answers: html! { <PageAnswers /> }, goal: html! { <RoomGoal /> } }
}

/// Renders the results of the vote on a page's own question.
#[component]
fn PageAnswers() -> Html {
    let state = use_context::<RoomState>().unwrap_or_default();
    let is_about_reply = state.client().is_some_and(|client| reply_vote(&client).is_some());
    html! { if !is_about_reply { <RoomAnswers /> } }
}

/// Renders the results of the vote on a server's reply, next to the prompt.
#[component]
pub fn ReplyAnswers() -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let client =
        state.client().filter(|it| it.is_presenter() && !it.room().participants.is_empty());
    let Some(vote) = client.and_then(|client| reply_vote(&client)) else {
        return html! {};
    };
    let names: Vec<AttrValue> =
        reply_wording(&shared.texts, &vote).1.into_iter().map(Into::into).collect();
    html! { <div class="room-reply-answers"><RoomAnswers {names} /></div> }
}

/// Renders the status of a challenge. The presenter sees how many participants have solved it, and
/// a participant who has solved it sees a confirmation.
#[component]
fn RoomGoal() -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let solver =
        state.client().filter(|client| !state.is_presented() && own_vote(client).is_some());
    let Some(client) = solver else { return html! { <RoomAnswers /> } };
    html! { <p class="lesson-task room-done" role="status">{ solved_notice(&shared, &client) }</p> }
}

/// Returns what a participant who has solved the challenge is told.
fn solved_notice(shared: &Shared, client: &Client) -> AttrValue {
    let is_pending = client.pending_vote().is_some();
    shared.text(if is_pending { key!("room-vote-pending") } else { key!("room-done") })
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RoomAnswersProps {
    /// The labels for the choices. A choice without a label is shown as a number.
    #[prop_or_default]
    pub(super) names: Vec<AttrValue>,
}

/// Renders the poll's results for the presenter. It shows how many participants have answered. Once
/// the correct answer is revealed, it also shows how many picked each choice.
#[component]
pub(super) fn RoomAnswers(props: &RoomAnswersProps) -> Html {
    let shared = use_shared();
    let state = use_context::<RoomState>().unwrap_or_default();
    let client = state.client().filter(|_| state.role() == Some(RoomRole::Presenter));
    // During an outage, the screen may have moved on to another question.
    let Some(client) =
        client.filter(|client| client.is_connected() && client.room().poll.is_some())
    else {
        return html! {};
    };
    let room = client.room();
    let votes = room.votes();
    let answered = votes.len();
    let is_challenge = room.poll.as_ref().is_some_and(Poll::is_challenge);
    let status = poll_status(&shared, room);
    let bar = |(number, nth): (usize, u8)| {
        let chosen = votes.values().filter(|chosen| chosen.contains(&nth)).count();
        let share = 100 * chosen / answered.max(1);
        let is_correct = room.correct().is_some_and(|correct| correct.contains(&nth));
        let name = props.names.get(usize::from(nth)).cloned();
        html! {
            <li class={is_correct.then_some("right")}>
                <b>{ name.unwrap_or_else(|| number.to_string().into()) }</b>
                <span class="room-bar" style={format!("--share: {share}%")}></span>
                <span>{ chosen }</span>
            </li>
        }
    };
    let missing =
        room.participants.keys().filter(|id| !room.is_revealed() && !votes.contains_key(id));
    let missing: Vec<String> = missing
        .filter(|id| client.connected().contains(id))
        .map(|id| name_by_id(&shared, room, *id))
        .collect();
    html! {
        <div class="room-answers">
            <p role="status">{ status }</p>
            { first_scores(&shared, &client) }
            if !missing.is_empty() { <small>{ waiting_for(&shared, &missing) }</small> }
            if room.is_revealed() && !is_challenge { <ol>{ for display_order(room).map(bar) }</ol> }
        </div>
    }
}

/// Renders the scores of a reopened question, unless its bars show the same votes.
fn first_scores(shared: &Shared, client: &Client) -> Option<Html> {
    let room = client.room();
    let scored = room.scored_votes();
    let has_seen = |asked| room.participants.keys().any(|id| room.has_seen_answer(asked, *id));
    let text = match room.correct() {
        None if !room.asked().is_some_and(has_seen) => return None,
        Some(_) if scored == room.votes() => return None,
        Some(_) => {
            let right =
                scored.values().filter(|chosen| room.is_correct(chosen) == Some(true)).count();
            let counts = [("right", right.into()), ("answered", scored.len().into())];
            shared.texts.with(key!("room-first-scores"), &counts)
        }
        None => shared.texts.get(key!("room-reopened")),
    };
    Some(html! { <p class="room-first-scores">{ text }</p> })
}

/// Describes how many participants have answered or, after the reveal, how many were correct.
pub(super) fn poll_status(shared: &Shared, room: &Room) -> String {
    let votes = room.votes();
    let answered = votes.len();
    let is_challenge = room.poll.as_ref().is_some_and(Poll::is_challenge);
    let correct = votes.values().filter(|chosen| room.is_correct(chosen) == Some(true));
    match room.correct().map(|_| correct.count()).filter(|_| answered > 0 && !is_challenge) {
        None => {
            let parts = [("answered", answered.into()), ("people", room.participants.len().into())];
            let key = if is_challenge { key!("room-reached") } else { key!("room-answered") };
            shared.texts.with(key, &parts)
        }
        Some(correct) => {
            let parts = [("right", correct.into()), ("answered", answered.into())];
            shared.texts.with(key!("room-right"), &parts)
        }
    }
}
