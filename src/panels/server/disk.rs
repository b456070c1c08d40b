//! The buttons that act on a server's disk.

use std::rc::Rc;

use app_state::ClusterAction;
use cluster::{Cluster, Command, Settings};
use raft::{ServerId, ServerSet};
use text::key;
use yew::prelude::*;

use super::super::members::check_command;
use crate::ui::button::Button;
use crate::ui::names::command_action;
use crate::ui::shared::use_shared;
use crate::ui::toggle::Toggle;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct DiskProps {
    pub(super) cluster: Rc<Cluster>,
    pub(super) server: ServerId,
}

/// Renders the buttons that complete a pending write, wipe the disk, make a write fail, or make the
/// disk acknowledge writes that it has not persisted.
#[component]
pub(super) fn DiskButtons(props: &DiskProps) -> Html {
    let shared = use_shared();
    let DiskProps { ref cluster, server: id } = *props;
    let command_button = |command: Command| {
        let (name, reason) =
            (shared.command_label(&command), check_command(&shared, cluster, &command));
        let action = command_action(command.clone());
        html! { <Button {name} {reason} {action} onclick={shared.callback(ClusterAction::Execute(command))} /> }
    };
    let settings = *cluster.settings();
    let lies = settings.disk_lies.contains(id);
    let this_server = ServerSet::from_iter([id]);
    let disk_lies =
        if lies { settings.disk_lies.without(id) } else { settings.disk_lies.union(this_server) };
    let switch = Command::set(Settings { disk_lies, ..settings });
    let reason = check_command(&shared, cluster, &switch);
    html! {
        <>
            if cluster.writing().any(|server| server == id) {
                { command_button(Command::FinishWrite(id)) }
            }
            { command_button(Command::Wipe(id)) }
            { command_button(Command::FailWrite(id)) }
            <Toggle name={shared.text(key!("server-disk-lies"))} on={lies} {reason} action="disk-lies"
                onclick={shared.callback(ClusterAction::Execute(switch))} />
        </>
    }
}
