//! The presenter's view of the role-play games, in which participants act as Raft servers. It has
//! the controls for the round and a card for each group of players.

use app_state::RoomStep;
use cluster::{Cluster, Node};
use raft::ServerId;
use role_play::{Fault, Group, Move, Round, Seat};
use room::Client;
use text::key;
use yew::prelude::*;

use super::cluster_table::entry_cell;
use super::confirm::Confirm;
use super::controller::RoomState;
use super::game_labels::{goal, group_status, group_violation, is_awaited, outcome_name};
use super::invitation::Invitation;
use super::labels::{group_name, name_by_id, waiting_for};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::names::role_symbol;
use crate::ui::shared::{Shared, use_shared};

/// The number of groups whose cards have space for the players and the logs.
const MAX_DETAILED: usize = 3;

/// Renders the goal of the current game and a card for each group. In a large class, the cards are
/// summaries, and the presenter can enlarge one.
#[component]
pub(super) fn GameBoard() -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let enlarged = use_state_eq(|| None::<usize>);
    let (Some(client), Some(round)) = (room.client(), room.play().current().cloned()) else {
        return html! {};
    };
    let enlarge = |nth| {
        let enlarged = enlarged.setter();
        Callback::from(move |_: MouseEvent| enlarged.set(nth))
    };
    let shown = enlarged.map_or(0..round.groups.len(), |nth| nth..nth + 1);
    let is_detailed = shown.len() <= MAX_DETAILED;
    let columns = match shown.len() {
        count @ ..=MAX_DETAILED => count,
        4 => 2,
        5..=6 => 3,
        7..=12 => 4,
        _ => 5,
    };
    let card = |nth: usize| {
        html! {
            <li key={nth} data-group={(nth + 1).to_string()} data-outcome={outcome_name(&round.groups[nth])}>
                if is_detailed {
                    { details(&shared, &room, &client, &round, nth) }
                } else {
                    { summary(&shared, &client, &round, nth, enlarge(Some(nth))) }
                }
            </li>
        }
    };
    html! {
        <>
            <div class="game-goal">
                <p>{ goal(&shared, round.game) }</p>
                if enlarged.is_some() { <Button name={shared.text(key!("game-all-groups"))} onclick={enlarge(None)} /> }
                <Invitation />
            </div>
            if client.room().journal.is_round_flooded() {
                <p class="mistake" role="alert">{ shared.text(key!("game-flooded")) }</p>
            }
            <ul class="game-groups" style={format!("--columns: {columns}")}>{ for shown.map(card) }</ul>
        </>
    }
}

/// Renders the question whether to leave a game that some groups are still playing, while it is open.
pub(super) fn leave_confirmation(shared: &Shared, room: &RoomState) -> Option<Html> {
    let session = room.session().filter(|session| session.is_confirming() && !room.is_over())?;
    let unfinished = session.play().current()?.unfinished().count();
    let (confirm, cancel) = (room.step(RoomStep::Confirm), room.step(RoomStep::Cancel));
    let onanswer = Callback::from(move |is_yes| if is_yes { &confirm } else { &cancel }.emit(()));
    let question = shared.texts.with(key!("game-unfinished"), &[("count", unfinished.into())]);
    Some(html! { <Confirm {question} action={shared.text(key!("game-move-on"))} {onanswer} /> })
}

/// Renders the button that resumes the latest game, if it was ended early.
pub(super) fn resume_button(shared: &Shared, room: &RoomState) -> Option<Html> {
    let game = room.play().resumable().filter(|_| room.is_presented())?.game;
    let name = shared.texts.with(key!("game-reopen"), &[("number", game.number().into())]);
    Some(html! { <Button {name} icon={Icon::Play} onclick={room.step(RoomStep::Resume)} /> })
}

/// Renders the buttons that pause and end the round.
pub(super) fn game_controls(shared: &Shared, room: &RoomState, round: &Round) -> Html {
    let (name, icon) = match round.is_paused {
        true => (key!("game-resume"), Icon::Play),
        false => (key!("game-pause"), Icon::Pause),
    };
    html! {
        <>
            <Button name={shared.text(name)} {icon} onclick={room.submit(Move::Pause(!round.is_paused))} />
            <Button name={shared.text(key!("game-stop"))} onclick={room.step(RoomStep::Stage)} />
        </>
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

/// Renders a group's servers and progress. It names a player only if the group waits for no other.
fn summary(
    shared: &Shared,
    client: &Client,
    round: &Round,
    nth: usize,
    onclick: Callback<MouseEvent>,
) -> Html {
    let group = &round.groups[nth];
    let awaited = group.seats().iter().filter(|seat| is_awaited(seat) && !round.is_paused);
    let status = match &awaited.map(|seat| seat.server.to_string()).collect::<Vec<_>>()[..] {
        [] | [_] => group_status(shared, client, round, group),
        several => waiting_for(shared, several),
    };
    let server = |seat| html! { <b class={seat_classes(group, seat)}>{ server_name(shared, group, seat) }</b> };
    html! {
        <>
            <h3><Button class="game-enlarge" name={group_name(shared, nth)} {onclick} /></h3>
            <p class="game-servers">{ for group.seats().iter().map(server) }</p>
            <p class="game-group-status">{ status }</p>
            <p class="game-group-progress">{ progress(shared, group) }</p>
            { absentees(shared, client, group) }
        </>
    }
}

/// Names the players whose turns others are playing, so that the class can call them back.
fn absentees(shared: &Shared, client: &Client, group: &Group) -> Option<Html> {
    let away = group.seats().iter().flat_map(|seat| &seat.away);
    let in_room = away.filter(|id| client.room().participants.contains_key(id));
    let names: Vec<String> = in_room.map(|id| name_by_id(shared, client.room(), *id)).collect();
    let text = shared.texts.with(key!("game-absent"), &[("names", names.join(", ").into())]);
    (group.outcome().is_none() && !names.is_empty())
        .then(|| html! { <p class="game-absent">{ text }</p> })
}

/// Returns whether a partition separates a server from all the others.
fn is_cut_off(cluster: &Cluster, server: ServerId) -> bool {
    cluster.servers().iter().all(|other| other == server || cluster.network().is_cut(server, other))
}

fn seat_classes(group: &Group, seat: &Seat) -> Classes {
    let is_down = group.cluster().node(seat.server).is_none_or(Node::is_crashed);
    classes!(
        is_awaited(seat).then_some("asked"),
        is_down.then_some("crashed"),
        is_cut_off(group.cluster(), seat.server).then_some("cut-off")
    )
}

/// Renders a server's name and the symbol of its role.
fn server_name(shared: &Shared, group: &Group, seat: &Seat) -> Html {
    let role = group.cluster().node(seat.server).and_then(Node::up).map(|it| it.role().kind());
    html! {
        <span title={role.map(|role| shared.text(explain::role_key(role)))}>
            { seat.server.to_string() }{ " " }{ role.map(role_symbol) }
        </span>
    }
}

/// Renders a group's progress, players and logs, and the buttons that inject faults.
fn details(shared: &Shared, room: &RoomState, client: &Client, round: &Round, nth: usize) -> Html {
    let group = &round.groups[nth];
    let is_playing = group.outcome().is_none();
    let (network, fault) = match group.cluster().network().is_whole() {
        true => (key!("game-partition"), Fault::Partition),
        false => (key!("game-heal"), Fault::Heal),
    };
    let show = if is_playing { key!("game-watch") } else { key!("game-replay") };
    html! {
        <>
            <div class="game-group-top">
                <h3>{ group_name(shared, nth) }</h3>
                if is_playing && group.allows_partitions() {
                    <Button name={shared.text(network)} onclick={room.submit(Move::Fault { group: nth, fault })} />
                }
                <Button name={shared.text(show)} onclick={watch(shared, room, round, nth)} />
            </div>
            <p class="game-group-status">{ group_status(shared, client, round, group) }</p>
            <p class="game-group-progress">{ progress(shared, group) }</p>
            { absentees(shared, client, group) }
            <table>{ for group.seats().iter().map(|seat| row(shared, room, client, (nth, group), seat)) }</table>
        </>
    }
}

/// Describes a group's progress: its leader, term and commit index. If a safety violation stopped
/// the cluster, describes the violation instead.
fn progress(shared: &Shared, group: &Group) -> String {
    if let Some(text) = group_violation(shared, group) {
        return text;
    }
    let cluster = group.cluster();
    let Some(leader) = cluster.leaders().next() else {
        let term = cluster.nodes().iter().map(|node| node.persistent().current_term).max();
        return shared.texts.with(key!("game-no-leader"), &[("term", term.unwrap_or(0).into())]);
    };
    let (term, index) = (leader.current_term(), leader.volatile().commit_index);
    let args = [("server", leader.id().into()), ("term", term.into()), ("index", index.into())];
    match is_cut_off(cluster, leader.id()) {
        true => shared.texts.with(key!("game-leader-cut-off"), &args[..2]),
        false => shared.texts.with(key!("game-progress"), &args),
    }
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
    let names: Vec<String> =
        seat.present().map(|id| name_by_id(shared, client.room(), id)).collect();
    let log = node.and_then(Node::up).into_iter().flat_map(|server| {
        let entries = server.persistent().log.iter();
        entries.map(|(id, entry)| entry_cell(entry, id.index <= server.volatile().commit_index))
    });
    let (name, icon, fault) = match is_crashed {
        true => (key!("game-restart"), Icon::Restart, Fault::Restart(seat.server.number())),
        false => (key!("game-crash"), Icon::Crash, Fault::Crash(seat.server.number())),
    };
    let name = shared.texts.with(name, &[("server", seat.server.into())]);
    let stand_in = seat.task.as_ref().map(|task| {
        let player = [("name", name_by_id(shared, client.room(), task.player).into())];
        html! {
            <Button name={shared.texts.with(key!("game-stand-in"), &player)} icon={Icon::Step}
                compact=true onclick={room.submit(Move::Away(task.player))} />
        }
    });
    html! {
        <tr class={seat_classes(group, seat)}>
            <th scope="row">{ server_name(shared, group, seat) }</th>
            <td class="game-names">
                if names.is_empty() { <i>{ shared.text(key!("game-simulator")) }</i> } else { { names.join(", ") } }
            </td>
            <td class="game-log">
                if is_crashed { { shared.text(key!("game-down")) } } else { <span class="seat-cells">{ for log }</span> }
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
