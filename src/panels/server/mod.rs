//! The server inspector. It has buttons that act on one server, and it shows that server's state,
//! its last state change and the messages that it has received.

mod changes;
mod disk;
mod received;
mod roles;
mod server_props;
mod state;

use std::collections::VecDeque;
use std::rc::Rc;

use app_state::{Action, ClusterAction, SeatAction};
use cluster::history::RecordedStep;
use cluster::{Cluster, Command, Node, Rejection};
use raft::{ServerId, ServerSet};
use text::key;
use yew::prelude::*;

use self::changes::LastChange;
use self::disk::DiskButtons;
use self::received::ReceivedMessages;
use self::roles::RolesDiagram;
use self::state::ServerState;
use super::group::group;
use super::members::check_command;
use crate::ui::button::Button;
use crate::ui::names::command_action;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`ServerForm`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ServerFormProps {
    /// The cluster.
    pub(super) cluster: Rc<Cluster>,
    /// The recent simulation steps, oldest first.
    pub(super) past: Rc<VecDeque<Rc<RecordedStep>>>,
    /// The server to inspect.
    pub(super) server: ServerId,
    /// Whether the user is acting as this server, predicting how it responds to each event.
    pub(super) is_user_controlled: bool,
}

/// Renders the inspector.
#[component]
pub(super) fn ServerForm(props: &ServerFormProps) -> Html {
    let shared = use_shared();
    let ServerFormProps { ref cluster, ref past, server: id, is_user_controlled } = *props;
    let Some(node) = cluster.node(id) else {
        return html! {};
    };
    let button = |name: AttrValue, command: Command, action: Action| {
        let reason = check_command(&shared, cluster, &command);
        html! { <Button {name} {reason} action={command_action(command)} onclick={shared.callback(action)} /> }
    };
    let command_button = |name, command: Command| {
        button(name, command.clone(), Action::Cluster(ClusterAction::Execute(command)))
    };
    let (snapshot, read, follower_read) =
        (Command::TakeSnapshot(id), Command::Read(Some(id)), Command::FollowerRead(id));
    let members = cluster.members();
    let (key, new_members) = if members.contains(id) {
        (key!("server-remove"), members.without(id))
    } else {
        (key!("server-add"), members.union(ServerSet::from_iter([id])))
    };
    let change = Command::ChangeMembers(new_members);
    let seat_action = if is_user_controlled {
        Action::Seat(SeatAction::Leave(id))
    } else {
        Action::Seat(SeatAction::Take(id))
    };
    let reads = html! {
        <>
            { button(shared.command_label(&read), read, Action::Cluster(ClusterAction::Read(Some(id)))) }
            { command_button(shared.command_label(&follower_read), follower_read) }
        </>
    };
    html! {
        <>
            { group(&shared, key!("server-group-log"), command_button(shared.command_label(&snapshot), snapshot)) }
            { group(&shared, key!("server-group-reads"), reads) }
            { group(&shared, key!("server-group-transfer"), transfer_buttons(&shared, cluster, node)) }
            { group(&shared, key!("server-group-members"), command_button(shared.text(key), change)) }
            { group(&shared, key!("server-group-disk"), html! { <DiskButtons cluster={cluster.clone()} server={id} /> }) }
            { group(&shared, key!("server-group-clock"), clock_buttons(&shared, cluster, id)) }
            <LastChange cluster={cluster.clone()} past={past.clone()} server={id} />
            <RolesDiagram cluster={cluster.clone()} past={past.clone()} server={id} />
            <ServerState cluster={cluster.clone()} server={id} />
            <ReceivedMessages past={past.clone()} server={id} />
            <div class="panel-row">
                <Button class="seat-take switch" name={shared.texts.with(key!("seat-take"), &[("server", id.into())])}
                    key_name="I" pressed={is_user_controlled} onclick={shared.callback(seat_action)} />
                <p class="panel-reason">{ shared.texts.with(key!("seat-help"), &[("server", id.into())]) }</p>
            </div>
        </>
    }
}

/// Renders the buttons that make the server's clock accurate, fast or slow.
fn clock_buttons(shared: &Shared, cluster: &Cluster, id: ServerId) -> Html {
    let button = |percent: i8| {
        let mut settings = *cluster.settings();
        let pressed = settings.clocks.of(id) == percent;
        settings.clocks = settings.clocks.with(id, percent);
        let speed = match percent {
            0 => "right",
            1.. => "fast",
            _ => "slow",
        };
        let args = [("how", speed.into()), ("percent", u64::from(percent.unsigned_abs()).into())];
        let onclick = shared.callback(ClusterAction::Execute(Command::set(settings)));
        html! {
            <Button key={speed} name={shared.texts.with(key!("server-clock"), &args)} {pressed} {onclick} />
        }
    };
    html! { <div class="segmented">{ for [-CLOCK_DRIFT, 0, CLOCK_DRIFT].map(button) }</div> }
}

/// The drift of a fast or slow clock, in percent.
const CLOCK_DRIFT: i8 = 30;

/// Renders the leadership transfer buttons. If `node` is the leader, there is one button for each
/// of the other servers. Otherwise there is a single button, which transfers leadership to `node`.
fn transfer_buttons(shared: &Shared, cluster: &Cluster, node: &Node) -> Html {
    let button = |to: ServerId| {
        let name = shared.texts.with(key!("server-transfer"), &[("server", to.into())]);
        let from = cluster.leader();
        let command = from.map(|from| Command::Transfer(from, to));
        let reason = match &command {
            Some(command) => check_command(shared, cluster, command),
            None => Some(explain::rejection(&shared.texts, &Rejection::NoLeader).into()),
        };
        let action = command.clone().map(command_action);
        let onclick = command.map_or_else(Callback::noop, |command| {
            shared.callback(ClusterAction::Execute(command))
        });
        html! { <Button key={to.number()} {name} short={to.to_string()} {reason} {action} {onclick} /> }
    };
    if cluster.leader() == Some(node.id()) {
        cluster.servers().without(node.id()).iter().map(button).collect()
    } else {
        button(node.id())
    }
}
