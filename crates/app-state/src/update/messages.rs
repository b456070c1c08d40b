//! Delivers or drops several messages in one action.

use cluster::{Command, EnvelopeId};

use super::base::{Outcome, execute_undoable, prompt_before};
use crate::state::AppState;
use crate::undo_label::UndoLabel;

/// Applies a command to each of the messages that accepts it, as one undo step. The messages to a
/// server that the user plays stay in flight, and the first of them opens a prompt.
pub(super) fn apply_to_each(
    state: &mut AppState,
    messages: &[EnvelopeId],
    command: fn(EnvelopeId) -> Command,
) -> Outcome {
    let is_in_flight = |id: &EnvelopeId| state.cluster().network().envelope(*id).is_some();
    let mut waiting: Vec<Command> =
        messages.iter().copied().filter(is_in_flight).map(command).collect();
    let is_ready = |state: &AppState, command: &Command| {
        state.cluster().check(command).is_ok()
            && state.seats.turn_before(state.cluster(), command, false).is_none()
    };
    let start = state.position();
    let mut done = Vec::new();
    while let Some(nth) = waiting.iter().position(|it| is_ready(state, it)) {
        let command = waiting.remove(nth);
        execute_undoable(state, &command)?;
        done.push(command);
    }
    state.timeline.mark_batch(start);
    if let Some(label) = UndoLabel::of_commands(&done) {
        state.undo.relabel(label);
    }
    let is_prompting = waiting.iter().any(|it| prompt_before(state, it, false));
    match waiting.first() {
        Some(stuck) if done.is_empty() && !is_prompting => state.timeline.check(stuck),
        _ => Ok(()),
    }
}
