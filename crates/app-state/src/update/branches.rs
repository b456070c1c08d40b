//! Handles [`BranchAction`]. Every change to a branch can be undone.

use cluster::history::BranchId;

use super::base::{Outcome, seek};
use super::step::finish_animation;
use crate::action::BranchAction;
use crate::history::clean_name;
use crate::notice::{Notice, StorageError};
use crate::state::AppState;
use crate::undo::Change;
use crate::undo_label::UndoLabel;

pub(super) fn handle(state: &mut AppState, action: BranchAction) -> Outcome {
    match action {
        BranchAction::SwitchTo(branch) => return switch_to(state, branch),
        BranchAction::Rename(branch, name) => rename(state, branch, &name),
        BranchAction::Delete(branch) => {
            if let Some(deleted) = state.timeline.delete(branch) {
                state
                    .undo
                    .record(UndoLabel::DeletedBranch(deleted.clone()), Change::Delete(deleted));
            }
        }
    }
    Ok(())
}

fn switch_to(state: &mut AppState, branch: BranchId) -> Outcome {
    if branch == state.timeline.branch_id() {
        return Ok(());
    }
    finish_animation(state);
    let cursor = state.timeline.cursor();
    if state.timeline.switch_to(branch) {
        state.undo.record_move(cursor, UndoLabel::SwitchedBranch);
        seek(state, u64::MAX);
    } else if state.history().get(branch).is_some() {
        return Err(Notice::Storage(StorageError::SkippedBranches(1)));
    }
    Ok(())
}

fn rename(state: &mut AppState, branch: BranchId, name: &str) {
    let name = clean_name(name);
    let new = Some(name.clone()).filter(|name| !name.is_empty());
    if state.history().get(branch).is_some_and(|branch| branch.name() != new.as_deref())
        && let Some(old) = state.timeline.rename(branch, new)
    {
        state.undo.record(UndoLabel::RenamedBranch(name), Change::Rename(branch, old));
    }
}
