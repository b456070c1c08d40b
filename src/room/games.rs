//! The presenter's view of the role-play games, in which participants act as Raft servers. It has
//! the controls for the round and a card for each group of players.

use app_state::RoomStep;
use cluster::{Cluster, Node};
use role_play::{Fault, Game, Group, Input, Move, Round, Seat};
use room::Client;
use text::key;
use yew::prelude::*;

use super::confirm::Confirm;
use super::controller::RoomState;
use super::game_labels::{goal, group_status, outcome_name, title};
use super::labels::{group_name, name_by_id};
use crate::seat::entry_text;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::names::role_symbol;
use crate::ui::shared::{Shared, use_shared};

/// Renders the buttons that start the games, and a card for each group in the current game.
#[component]
pub(super) fn Games() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let (Some(client), play) = (room.client(), room.play()) else {
        return html! {};
    };
    let current = play.current();
    let unfinished = current.map_or(0, |round| round.unfinished().count());
    let reason = match client.room().participants.is_empty() {
        true => Some(shared.text(key!("room-nobody"))),
        false => (!play.can_start()).then(|| shared.text(key!("game-too-many"))),
    };
    let start = |game: Game| {
        html! {
            <Button name={title(&shared, game)} reason={reason.clone()} onclick={room.step(RoomStep::Play(game))}
                pressed={current.is_some_and(|round| round.game == game)} />
        }
    };
    let is_confirming = room.session().is_some_and(|session| session.is_confirming());
    let confirmation = is_confirming.then(|| {
        let (confirm, cancel) = (room.step(RoomStep::Confirm), room.step(RoomStep::Cancel));
        let onanswer =
            Callback::from(
                move |is_confirmed| {
                    if is_confirmed { confirm.emit(()) } else { cancel.emit(()) }
                },
            );
        let question = shared.texts.with(key!("game-unfinished"), &[("count", unfinished.into())]);
        html! { <Confirm {question} action={shared.text(key!("game-move-on"))} {onanswer} /> }
    });
    html! {
        <section class="games" aria-labelledby="games-title">
            <h3 id="games-title">{ shared.text(key!("game-games")) }</h3>
            <div class="panel-row">{ for Game::ALL.map(start) }{ resume_button(&shared, &room) }</div>
            if let Some(round) = current { { controls(&shared, &room, round) } }
            { confirmation }
            if client.journal().is_round_flooded() {
                <p class="mistake" role="alert">{ shared.text(key!("game-flooded")) }</p>
            }
            if let Some(round) = current {
                <ul class="game-groups">
                    { for (0..round.groups.len()).map(|nth| card(&shared, &room, &client, round, nth)) }
                </ul>
            }
        </section>
    }
}

/// Renders the button that resumes the latest game, if it was ended early.
pub(super) fn resume_button(shared: &Shared, room: &RoomState) -> Option<Html> {
    let game = room.play().resumable().filter(|_| room.is_presented())?.game;
    let name = shared.texts.with(key!("game-reopen"), &[("number", game.number().into())]);
    Some(html! { <Button {name} icon={Icon::Play} onclick={room.step(RoomStep::Resume)} /> })
}

/// Renders the goal and the buttons that pause and end the round.
fn controls(shared: &Shared, room: &RoomState, round: &Round) -> Html {
    let (name, icon) = match round.is_paused {
        true => (key!("game-resume"), Icon::Play),
        false => (key!("game-pause"), Icon::Pause),
    };
    html! {
        <div class="game-controls">
            <p>{ goal(shared, round.game) }</p>
            <Button name={shared.text(name)} {icon} onclick={room.submit(Move::Pause(!round.is_paused))} />
            <Button name={shared.text(key!("game-stop"))} onclick={room.step(RoomStep::Stage)} />
        </div>
    }
}

/// Returns a click handler that shows a group's game in the main cluster view.
pub(super) fn watch(
    shared: &Shared,
    room: &RoomState,
    round: &Round,
    nth: usize,
) -> Callback<MouseEvent> {
    let (shared, room, round) = (shared.clone(), room.clone(), round.clone());
    Callback::from(move |_| room.watch(&shared, &round, nth))
}

fn card(shared: &Shared, room: &RoomState, client: &Client, round: &Round, nth: usize) -> Html {
    let group = &round.groups[nth];
    let is_playing = group.outcome().is_none();
    let (network, fault) = match group.cluster().network().is_whole() {
        true => (key!("game-partition"), Fault::Partition),
        false => (key!("game-heal"), Fault::Heal),
    };
    let show = if is_playing { key!("game-watch") } else { key!("game-replay") };
    html! {
        <li key={nth} data-group={(nth + 1).to_string()} data-outcome={outcome_name(group)}>
            <div class="game-group-top">
                <h4>{ group_name(shared, nth) }</h4>
                if is_playing && group.allows_partitions() {
                    <Button name={shared.text(network)} onclick={room.submit(Move::Fault { group: nth, fault })} />
                }
                <Button name={shared.text(show)} onclick={watch(shared, room, round, nth)} />
            </div>
            <p class="game-group-status">{ group_status(shared, client, round, group) }</p>
            <p class="game-group-progress">{ progress(shared, group.cluster()) }</p>
            <table>{ for group.seats().iter().map(|seat| row(shared, room, client, (nth, group), seat)) }</table>
        </li>
    }
}

/// Describes a cluster's progress: its leader, term and commit index. If a safety violation stopped
/// the cluster, describes the violation instead.
fn progress(shared: &Shared, cluster: &Cluster) -> String {
    if let Some(violation) = cluster.violation() {
        return explain::violation(&shared.texts, violation);
    }
    let Some(leader) = cluster.leaders().next() else {
        let term = cluster.nodes().iter().map(|node| node.persistent().current_term).max();
        return shared.texts.with(key!("game-no-leader"), &[("term", term.unwrap_or(0).into())]);
    };
    let (term, index) = (leader.current_term(), leader.volatile().commit_index);
    let args = [("server", leader.id().into()), ("term", term.into()), ("index", index.into())];
    shared.texts.with(key!("game-progress"), &args)
}

/// Renders a table row with a server's players and log, and the buttons that let the presenter
/// control that server.
fn row(
    shared: &Shared,
    room: &RoomState,
    client: &Client,
    (nth, group): (usize, &Group),
    seat: &Seat,
) -> Html {
    let node = group.cluster().node(seat.server);
    let is_crashed = node.is_some_and(Node::is_crashed);
    let role = node.and_then(Node::up).map(|server| server.role().kind());
    let present = seat.players.iter().filter(|id| !seat.away.contains(id));
    let names: Vec<String> = present.map(|id| name_by_id(shared, client.room(), *id)).collect();
    let log: Vec<String> =
        node.iter().flat_map(|it| it.persistent().log.entries()).map(entry_text).collect();
    let (name, icon, fault) = match is_crashed {
        true => (key!("game-restart"), Icon::Restart, Fault::Restart(seat.server.number())),
        false => (key!("game-crash"), Icon::Crash, Fault::Crash(seat.server.number())),
    };
    let name = shared.texts.with(name, &[("server", seat.server.into())]);
    let is_awaited = seat.task.as_ref().is_some_and(|task| task.input != Input::Timeout);
    let stand_in = seat.task.as_ref().map(|task| {
        let player = [("name", name_by_id(shared, client.room(), task.player).into())];
        html! {
            <Button name={shared.texts.with(key!("game-stand-in"), &player)} icon={Icon::Step}
                compact=true onclick={room.submit(Move::Away(task.player))} />
        }
    });
    html! {
        <tr class={classes!(is_awaited.then_some("asked"), is_crashed.then_some("crashed"))}>
            <th scope="row" title={role.map(|role| shared.text(explain::role_key(role)))}>
                { seat.server.to_string() }{ " " }{ role.map(role_symbol) }
            </th>
            <td class="game-names">
                if names.is_empty() { <i>{ shared.text(key!("game-simulator")) }</i> } else { { names.join(", ") } }
            </td>
            <td class="game-log">
                if is_crashed { { shared.text(key!("game-down")) } } else { { log.join(" ") } }
            </td>
            <td class="game-row-buttons">
                { stand_in }
                if node.is_some() && group.outcome().is_none() {
                    <Button {name} {icon} compact=true onclick={room.submit(Move::Fault { group: nth, fault })} />
                }
            </td>
        </tr>
    }
}
