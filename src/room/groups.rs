//! An overview of a room's groups during a lesson. Each group of participants has its own cluster.
//! One card per group shows its players and their progress.

use std::rc::Rc;

use app_state::sync::most_advanced;
use cluster::{Cluster, Node};
use layout::ServerView;
use room::{Client, Participant, Room};
use text::key;
use yew::prelude::*;

use super::controller::RoomState;
use crate::seat::entry_text;
use crate::stage::card::{status, symbol};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Groups`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct GroupsProps {
    /// The cluster of the group that the presenter is currently showing.
    pub(super) cluster: Rc<Cluster>,
    /// Whether to show each group's score.
    pub(super) scores: bool,
}

/// Renders a card for each group.
#[component]
pub(super) fn Groups(props: &GroupsProps) -> Html {
    let shared = use_shared();
    let room = use_context::<RoomState>().unwrap_or_default();
    let Some(client) = room.client() else {
        return html! {};
    };
    let clusters = room.clusters();
    let is_only_group = clusters.len() < 2;
    let leading_group =
        most_advanced(clusters.iter().map(|it| &**it.as_ref().unwrap_or(&props.cluster)));
    let card = |(number, cluster): (usize, &Option<Rc<Cluster>>)| {
        let cluster = cluster.as_ref().unwrap_or(&props.cluster);
        let title = shared.texts.with(key!("room-group"), &[("number", (number + 1).into())]);
        let (room_handle, is_shown) = (room.clone(), room.shown_group() == number);
        let onclick = Callback::from(move |_: MouseEvent| room_handle.show_group(number));
        html! {
            <li key={number} class={cluster.violation().map(|_| "violated")}>
                if !is_only_group {
                    <h4>
                        <Button name={title} pressed={is_shown} {onclick} />
                        if leading_group == Some(number) {
                            <span class="room-ahead">{ Icon::Flag.draw() }{ shared.text(key!("room-ahead")) }</span>
                        }
                        if props.scores { <small>{ score(client.room(), number) }</small> }
                    </h4>
                }
                <table>
                    { for cluster.nodes().iter().map(|node| row(&shared, &room, &client, number, cluster, node)) }
                </table>
            </li>
        }
    };
    html! { <ul class="room-groups">{ for clusters.iter().enumerate().map(card) }</ul> }
}

/// Returns a group's score as `correct/total`, or `None` if nobody in the group has answered yet.
fn score(room: &Room, group: usize) -> Option<String> {
    let is_in_group = |it: &&Participant| it.seat.is_some_and(|at| usize::from(at.group) == group);
    let people = room.participants.values().filter(is_in_group);
    let (correct, answered) =
        people.fold((0, 0), |(correct, all), it| (correct + it.correct, all + it.answered));
    (answered > 0).then(|| format!("{correct}/{answered}"))
}

/// Renders a table row with a server's players, role and log.
fn row(
    shared: &Shared,
    room: &RoomState,
    client: &Client,
    group: usize,
    cluster: &Cluster,
    node: &Node,
) -> Html {
    let server = ServerView::new(cluster, node);
    let asked = client.room().groups.get(group).map(|it| it.shown.pending_question.as_str());
    let is_prompted =
        asked.and_then(|it| it.split(' ').next()).is_some_and(|it| it == server.id.to_string());
    let log: Vec<String> = node.persistent().log.entries().map(entry_text).collect();
    let players = room.players_in_group(group, shared);
    html! {
        <tr class={is_prompted.then_some("asked")}>
            <th scope="row">{ server.id.to_string() }</th>
            <td title={status(&shared.texts, &server)}>{ symbol(&server) }{ server.term }</td>
            <td>{ players.get(server.id.slot()).cloned().unwrap_or_default() }</td>
            <td>{ log.join(" ") }</td>
        </tr>
    }
}
