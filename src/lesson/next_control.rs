//! Finds the control that takes the user one click closer to finishing a task.

use std::cmp::Reverse;

use app_state::{AppState, Panel};
use cluster::{Cluster, Command};
use lesson::Target;
use raft::{LearnerChange, ServerId, ServerSet};
use script::switches::Switch;
use script::{Instruction, MessageOp, Selector, Setting};

use super::highlights::{button, selectors};
use crate::ui::names::{command_action, switch_action};

/// Returns the CSS selector for the control to use next. That is the one that opens the task's
/// panel or selects its message, and then the one that does the task.
pub(super) fn next_control(state: &AppState, task: &Instruction) -> String {
    let targets = Target::of_command(task);
    let panel = targets.first().and_then(Panel::opened_by);
    let control = if panel.is_some() && panel == state.ui().panel() {
        panel_control(state, task)
    } else {
        message_button(state, task)
    };
    control.unwrap_or_else(|| selectors(&targets))
}

/// Returns the task's button for the selected message, if the task is about that message.
fn message_button(state: &AppState, task: &Instruction) -> Option<String> {
    let Instruction::Messages(operation, Selector::Matching(filter) | Selector::Newest(filter)) =
        task
    else {
        return None;
    };
    let selected = state.cluster().network().envelope(state.ui().selected_message()?)?;
    let action = match operation {
        MessageOp::Deliver => "deliver",
        MessageOp::Drop => "drop",
        MessageOp::Duplicate => "duplicate",
    };
    filter.matches(selected).then(|| format!(".message-actions {}", button(action)))
}

fn panel_control(state: &AppState, task: &Instruction) -> Option<String> {
    let cluster = state.cluster();
    let configuration = cluster.configuration();
    let members = configuration.new_members().unwrap_or(configuration.old());
    Some(match task {
        Instruction::Add(servers) => members_control(state, members.union(*servers)),
        Instruction::Remove(servers) => match servers.difference(members).iter().next() {
            Some(learner) => command_button(Command::ChangeLearner(LearnerChange::Remove, learner)),
            None => members_control(state, members.difference(*servers)),
        },
        Instruction::Set(Setting::DiskOf(..)) => button("disk-lies"),
        Instruction::Set(setting) => button(&switch_action(changed_switch(cluster, *setting)?)),
        Instruction::Apply { commands, .. } => match commands.first()? {
            Command::ChangeMembers(wanted) => members_control(state, *wanted),
            Command::Break(rule) | Command::Restore(rule) => {
                format!("[data-rule=\"{}\"] [role=switch]", rule.name())
            }
            Command::Split(sides) => match misplaced_server(state.ui().sides(), sides) {
                Some(server) => button(&format!("side-{server}")),
                None => button("apply-split"),
            },
            Command::Cut(from, to) | Command::HealLink(from, to) => {
                button(&format!("link-{from}-{to}"))
            }
            command => command_button(command.clone()),
        },
        _ => return None,
    })
}

fn command_button(command: Command) -> String {
    button(&command_action(command))
}

fn changed_switch(cluster: &Cluster, setting: Setting) -> Option<Switch> {
    let (before, after) = (cluster.settings(), setting.applied_to(*cluster.settings()));
    Switch::ALL.into_iter().find(|switch| switch.value(before) != switch.value(&after))
}

/// Returns the control of the Members panel that leads toward the `wanted` membership.
fn members_control(state: &AppState, wanted: ServerSet) -> String {
    let cluster = state.cluster();
    let new_server = ServerId::new(cluster.nodes().len() + 1);
    if new_server.is_some_and(|server| wanted == cluster.members().with(server)) {
        return command_button(Command::ChangeMembers(wanted));
    }
    let proposed = state.ui().proposed_members(cluster);
    let differing = wanted.difference(proposed).union(proposed.difference(wanted));
    match differing.iter().next() {
        Some(server) => button(&format!("member-{server}")),
        None => button("apply-members"),
    }
}

/// Returns a server that has to change sides, given each server's `chosen` side. The largest of the
/// `wanted` sides stays where it is.
fn misplaced_server(chosen: &[usize], wanted: &[ServerSet]) -> Option<ServerId> {
    let mut wanted = wanted.to_vec();
    let largest = (0..wanted.len()).min_by_key(|&index| Reverse(wanted[index].len()))?;
    wanted.swap(0, largest);
    let side_of = |server: ServerId| chosen.get(server.slot());
    let mut taken = Vec::new();
    for servers in wanted {
        let first = servers.iter().next()?;
        if taken.contains(&side_of(first)) {
            return Some(first);
        }
        if let Some(stray) = servers.iter().find(|&server| side_of(server) != side_of(first)) {
            return Some(stray);
        }
        taken.push(side_of(first));
    }
    None
}
