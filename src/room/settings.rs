//! The sections of the Room panel: the participants, the games, and the seats in lessons. Each
//! section has the settings that affect it.

use std::collections::BTreeMap;
use std::rc::Rc;

use app_state::RoomStep;
use app_state::sync::Session;
use cluster::Cluster;
use raft::{ServerId, ServerSet};
use role_play::Game;
use role_play::results::{Tally, ranking};
use room::limits::MAX_GROUPS;
use room::{
    Answering, Client, Participant, ParticipantId, Room, RoomAction, RoomSeat, SharedSeatRule,
};
use text::key;
use yew::prelude::*;

use super::confirm::ConfirmedButton;
use super::controller::RoomState;
use super::game_labels::title;
use super::games::resume_button;
use super::groups::Groups;
use super::labels::name_by_id;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::Shared;
use crate::ui::toggle::Toggle;

/// The selectable time limits for an answer, in seconds. 0 means no limit.
const LIMITS_S: [u16; 4] = [0, 30, 60, 120];

/// Returns a click handler that changes the rules for answering. It keeps the earlier changes that the host
/// has yet to accept.
fn change(state: &RoomState, edit: impl Fn(&mut Answering) + 'static) -> Callback<MouseEvent> {
    let state = state.clone();
    Callback::from(move |_| {
        let mut answering = state.client().map_or_default(|client| client.answering().clone());
        edit(&mut answering);
        state.ask(RoomAction::Answering(answering));
    })
}

/// Renders the list of participants.
pub(super) fn participants(shared: &Shared, state: &RoomState, client: &Client) -> Html {
    let room = client.room();
    let shows_scores = !room.answering.hides_scores;
    let standings = if shows_scores { ranking(room, &state.play()) } else { Vec::new() };
    let tallies: BTreeMap<_, _> = standings.iter().map(|it| (it.player, it.tally)).collect();
    let people = room
        .participants
        .iter()
        .map(|(id, it)| person(shared, state, client, (*id, it), tallies.get(id)));
    let has_offline = client.offline().next().is_some();
    let remove_offline = {
        let state = state.clone();
        Callback::from(move |()| state.change(Session::remove_offline))
    };
    html! {
        <section class="lobby-people">
            <div class="lobby-heading">
                <h3>{ shared.texts.with(key!("room-people"), &[("count", room.participants.len().into())]) }</h3>
                <Toggle name={shared.text(key!("room-scores"))} on={shows_scores}
                    onclick={change(state, move |rules| rules.hides_scores = shows_scores)} />
                <Toggle name={shared.text(key!("room-lock"))} on={room.locked}
                    onclick={state.submit(RoomAction::Lock(!room.locked))} />
                if room.locked && has_offline {
                    <ConfirmedButton name={shared.text(key!("room-remove-offline"))}
                        question={shared.text(key!("room-remove-offline-question"))}
                        action={shared.text(key!("room-remove-confirm"))} onconfirm={remove_offline} />
                }
            </div>
            <ul class="room-people scrolls">{ for people }</ul>
        </section>
    }
}

/// Renders the buttons that start the games.
pub(super) fn games(shared: &Shared, state: &RoomState, room: &Room) -> Html {
    let reason = match room.participants.is_empty() {
        true => Some(shared.text(key!("room-nobody"))),
        false => (!state.play().can_start()).then(|| shared.text(key!("game-too-many"))),
    };
    let applies_wrong_answers = room.answering.applies_wrong_answers;
    let start = |game: Game| {
        html! { <Button name={title(shared, game)} reason={reason.clone()} onclick={state.step(RoomStep::Play(game))} /> }
    };
    html! {
        <section>
            <div class="lobby-heading">
                <h3>{ shared.text(key!("game-games")) }</h3>
                <Toggle name={shared.text(key!("room-happens"))} on={applies_wrong_answers}
                    onclick={change(state, move |rules| rules.applies_wrong_answers = !applies_wrong_answers)} />
            </div>
            <div class="panel-row">{ for Game::ALL.map(start) }{ resume_button(shared, state) }</div>
        </section>
    }
}

/// Renders the button that assigns seats and, once it has been used, the groups and their settings.
pub(super) fn seats(
    shared: &Shared,
    state: &RoomState,
    room: &Room,
    cluster: &Rc<Cluster>,
) -> Html {
    let has_seats = room.participants.values().any(|it| it.seat.is_some());
    let unseat = RoomAction::Seat(room.participants.keys().map(|id| (*id, None)).collect());
    html! {
        <section>
            <h3>{ shared.text(key!("room-lessons")) }</h3>
            <div class="panel-row">
                { assign_seats_button(shared, state, room, cluster.servers()) }
                if has_seats { <Button name={shared.text(key!("room-unseat"))} onclick={state.submit(unseat)} /> }
            </div>
            if has_seats {
                <Groups cluster={cluster.clone()} scores={!room.answering.hides_scores} />
                { answer_settings(shared, state, room) }
            }
        </section>
    }
}

fn answer_settings(shared: &Shared, state: &RoomState, room: &Room) -> Html {
    let uses_majority = room.answering.shared_seat_rule == SharedSeatRule::Majority;
    let other_rule = if uses_majority { SharedSeatRule::First } else { SharedSeatRule::Majority };
    let limit = |seconds: u16| {
        let name = match seconds {
            0 => shared.texts.get(key!("room-no-limit")),
            _ => shared.texts.with(key!("room-limit"), &[("seconds", u64::from(seconds).into())]),
        };
        let onclick = change(state, move |rules| rules.limit_s = seconds);
        html! { <Button {name} pressed={room.answering.limit_s == seconds} {onclick} /> }
    };
    html! {
        <div class="panel-row">
            <span id="room-time-limit">{ shared.text(key!("room-time-limit")) }</span>
            <div class="segmented" role="group" aria-labelledby="room-time-limit">{ for LIMITS_S.map(limit) }</div>
            <Toggle name={shared.text(key!("room-most"))} on={uses_majority}
                onclick={change(state, move |rules| rules.shared_seat_rule = other_rule)} />
        </div>
    }
}

/// Renders the button that assigns seats at random. We choose the number of groups that comes
/// closest to one person per server.
fn assign_seats_button(
    shared: &Shared,
    state: &RoomState,
    room: &Room,
    servers: ServerSet,
) -> Html {
    let people: Vec<ParticipantId> = room.participants.keys().copied().collect();
    let servers_each = servers.len().max(1);
    let groups = ((people.len() + servers_each / 2) / servers_each).clamp(1, MAX_GROUPS);
    let no_participants = people.is_empty().then(|| shared.text(key!("room-nobody")));
    let state = state.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        state.ask(RoomAction::Seat(random_seats(&people, servers, groups)));
    });
    html! { <Button name={shared.text(key!("room-assign-servers"))} reason={no_participants} {onclick} /> }
}

/// Renders a participant with their seat and score.
fn person(
    shared: &Shared,
    state: &RoomState,
    client: &Client,
    (id, it): (ParticipantId, &Participant),
    tally: Option<&Tally>,
) -> Html {
    let is_connected = client.connected().contains(&id);
    let name = name_by_id(shared, client.room(), id);
    let text = |key| shared.texts.with(key, &[("name", name.clone().into())]);
    let (remove, question) = (text(key!("room-remove")), text(key!("room-remove-question")));
    let state = state.clone();
    let onconfirm = Callback::from(move |()| state.ask(RoomAction::Remove(id)));
    html! {
        <li key={id.0} class={(!is_connected).then_some("away")}>
            if let Some(seat) = it.seat { <b>{ format!("S{}", seat.server) }</b> }
            <bdi>{ name }</bdi>
            if !is_connected { <small>{ shared.text(key!("room-offline")) }</small> }
            if let Some(tally) = tally { <small>{ format!("{}/{}", tally.correct, tally.answered) }</small> }
            if it.has_diverged { <small>{ shared.text(key!("room-has-differed")) }</small> }
            <ConfirmedButton name={remove} icon={Icon::Cross} {question}
                action={shared.text(key!("room-remove-confirm"))} {onconfirm} />
        </li>
    }
}

/// Assigns everyone a random seat, filling the groups evenly. If there are more people than seats,
/// some of them share a server.
fn random_seats(
    people: &[ParticipantId],
    servers: ServerSet,
    groups: usize,
) -> Vec<(ParticipantId, Option<RoomSeat>)> {
    let mut people: Vec<_> = people.iter().map(|id| (js_sys::Math::random(), *id)).collect();
    people.sort_by(|(one, _), (other, _)| one.total_cmp(other));
    let seats_for = |server: ServerId| {
        (0..groups).map(move |group| RoomSeat { group: group as u8, server: server.number() as u8 })
    };
    let seats = servers.iter().flat_map(seats_for).cycle();
    people.into_iter().zip(seats).map(|((_, id), seat)| (id, Some(seat))).collect()
}
