//! Handles [`ClusterAction`] by translating each action into cluster commands. Any animation has
//! been finished beforehand.

use cluster::{Command, EnvelopeId};
use raft::ServerId;

use super::base::{Outcome, execute};
use super::messages::apply_to_each;
use super::step::{self, submit};
use crate::action::{ClusterAction, LinkDirections};
use crate::history::toggle_command;
use crate::playback::PendingStep;
use crate::state::AppState;
use crate::ui::Panel;
use crate::undo_label::UndoLabel;

pub(super) fn handle(state: &mut AppState, action: ClusterAction) -> Outcome {
    let is_heal = action == ClusterAction::Execute(Command::Heal);
    let is_server_action = is_server_action(&action);
    translate(state, action)?;
    if is_heal {
        state.ui.reset_sides(state.timeline.cluster());
    }
    state.ui.close_panel_if(|panel| is_server_action && matches!(panel, Panel::Server(_)));
    Ok(())
}

/// Returns whether an action is one of those in a server's panel, which then closes to show the
/// result. Its switches leave it open, and so do the controls that its variables are watched under.
fn is_server_action(action: &ClusterAction) -> bool {
    use Command::{
        ChangeMembers, FailWrite, FinishWrite, FollowerRead, TakeSnapshot, Transfer, Wipe,
    };
    matches!(
        action,
        ClusterAction::Read(Some(_))
            | ClusterAction::Execute(
                TakeSnapshot(_)
                    | FollowerRead(_)
                    | Transfer(..)
                    | ChangeMembers(_)
                    | FinishWrite(_)
                    | Wipe(_)
                    | FailWrite(_)
            )
    )
}

fn translate(state: &mut AppState, action: ClusterAction) -> Outcome {
    match action {
        ClusterAction::Execute(_)
        | ClusterAction::CrashLeader
        | ClusterAction::SendHeartbeat
        | ClusterAction::Read(_) => perform(state, &action),
        ClusterAction::Deliver(message) => deliver(state, message),
        ClusterAction::Request(server) => request(state, server),
        ClusterAction::RequestUntyped => request_untyped(state),
        ClusterAction::ChangeMembers => {
            let change = Command::ChangeMembers(state.ui.proposed_members(state.cluster()));
            perform(state, &ClusterAction::Execute(change))?;
            state.ui.clear_proposed_members();
            Ok(())
        }
        ClusterAction::Switch(switch, value) => {
            submit(state, &Command::set(switch.set(state.cluster().settings(), value)))
        }
        ClusterAction::ToggleRule(rule) => submit(state, &toggle_command(rule, state.cluster())),
        ClusterAction::RestoreAllRules => {
            let disabled = state.cluster().settings().raft.broken;
            disabled.iter().try_for_each(|rule| submit(state, &Command::Restore(rule)))?;
            state.undo.relabel(UndoLabel::RestoredAllRules);
            Ok(())
        }
        ClusterAction::SplitAsPrepared => {
            let sides = state.ui.prepared_sides(state.cluster());
            split(state, &ClusterAction::Execute(Command::Split(sides)))
        }
        ClusterAction::SplitPreset(_) => split(state, &action),
        ClusterAction::ToggleLink(from, to, directions) => {
            toggle_link(state, (from, to), directions)
        }
        ClusterAction::DeliverAll => deliver_all(state),
        ClusterAction::DropEach(ids) => apply_to_each(state, &ids, Command::Drop),
        ClusterAction::DropAll => apply_to_each(state, &in_flight(state), Command::Drop),
        ClusterAction::PlayLines(lines) => (lines.handler)(state, lines.action),
    }
}

/// Executes the commands of a one-click action as one undo step.
fn perform(state: &mut AppState, action: &ClusterAction) -> Outcome {
    let commands = action.commands(state.cluster())?;
    let Some((first, rest)) = commands.split_first() else { return Ok(()) };
    submit(state, first)?;
    rest.iter().try_for_each(|command| execute(state, command))
}

fn deliver(state: &mut AppState, message: EnvelopeId) -> Outcome {
    if state.playback.prompt().is_some_and(|prompt| prompt.is_for_message(message)) {
        return Ok(());
    }
    let command = Command::Deliver(message);
    state.timeline.check(&command)?;
    step::start(state, &PendingStep::Command(command), state.cluster().now(), Some(message))
}

fn deliver_all(state: &mut AppState) -> Outcome {
    let messages = in_flight(state);
    // Only the messages that will really leave the network are animated.
    let mut after = state.clone();
    apply_to_each(&mut after, &messages, Command::Deliver)?;
    let has_left = |id: &EnvelopeId| after.cluster().network().envelope(*id).is_none();
    let is_asked =
        |id: &EnvelopeId| after.playback.prompt().is_some_and(|it| it.is_for_message(*id));
    let moving: Vec<_> = messages.into_iter().filter(|id| has_left(id) || is_asked(id)).collect();
    let first = moving.iter().copied().find(|id| state.cluster().network().envelope(*id).is_some());
    step::start(state, &PendingStep::Deliveries(moving), state.cluster().now(), first)
}

fn in_flight(state: &AppState) -> Vec<EnvelopeId> {
    state.in_flight().iter().map(|it| it.id).collect()
}

fn request(state: &mut AppState, server: Option<ServerId>) -> Outcome {
    let value = state.ui.request_value()?;
    perform(state, &ClusterAction::Execute(Command::Request(server, value)))?;
    state.ui.consume_request_value(state.timeline.commands_so_far());
    Ok(())
}

/// Sends what the request field would hold if the user had not typed, and keeps their text.
fn request_untyped(state: &mut AppState) -> Outcome {
    let typed = state.ui.typed_value().to_owned();
    state.ui.set_typed_value(state.ui.suggested_value().unwrap_or_default().to_owned());
    let outcome = request(state, None);
    state.ui.set_typed_value(typed);
    outcome
}

fn split(state: &mut AppState, action: &ClusterAction) -> Outcome {
    perform(state, action)?;
    state.ui.set_panel(None);
    Ok(())
}

/// Cuts or heals a link. With [`LinkDirections::Both`], the reverse link ends up in the same state.
fn toggle_link(
    state: &mut AppState,
    (from, to): (ServerId, ServerId),
    directions: LinkDirections,
) -> Outcome {
    let is_cut = |state: &AppState, (from, to)| state.cluster().network().is_link_cut(from, to);
    let should_heal = is_cut(state, (from, to));
    // Change the reverse link first, because the undo entry takes its label from the last command.
    let reverse = (directions == LinkDirections::Both).then_some((to, from));
    for link in reverse.into_iter().chain([(from, to)]) {
        if is_cut(state, link) == should_heal {
            let command = if should_heal { Command::HealLink } else { Command::Cut };
            submit(state, &command(link.0, link.1))?;
        }
    }
    Ok(())
}
