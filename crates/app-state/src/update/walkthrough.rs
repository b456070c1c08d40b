//! Enters and leaves a *walkthrough*: a script that is stepped through by paragraphs. It is an
//! excursion, after which the user returns to their own run.

use cluster::Settings;

use super::base::{Outcome, resume_if, return_to, start_run};
use super::travel;
use super::undo::move_to;
use crate::notice::Notice;
use crate::state::{AppState, OwnRun};
use crate::undo::UndoPoint;
use crate::undo_label::UndoLabel;

/// Remembers the run on screen, unless it is a walkthrough itself.
pub(super) fn remember_own_run(state: &mut AppState) {
    if state.timeline.walkthrough().is_none() {
        let (is_playing, fault_percent) = (state.is_playing(), state.playback.fault_percent());
        state.own_run =
            Some(OwnRun { snapshot: state.snapshot(), is_playing, fault_percent }.into());
    }
}

/// Returns to the user's own run as it was. After a reload, only the end of its branch is known,
/// and the recipient of a link has no such run.
pub(super) fn leave(state: &mut AppState) -> Outcome {
    let from = state.timeline.cursor();
    if restore_own_run(state).is_none() {
        let end = state.timeline.end_of_own_run();
        if !end.is_some_and(|end| return_to(state, &end)) {
            start_run(state, Settings::default())?;
        }
    }
    state.undo.record_move(from, UndoLabel::LeftScript);
    Ok(())
}

fn restore_own_run(state: &mut AppState) -> Option<()> {
    let own_run = state.own_run.clone()?;
    let OwnRun { snapshot, is_playing, fault_percent } = &*own_run;
    let point = UndoPoint {
        cursor: snapshot.cursor.clone(),
        forks: snapshot.is_detached,
        before: snapshot.choices.clone(),
        after: state.choices(),
    };
    move_to(state, &point)?;
    state.playback.set_fault_percent(*fault_percent);
    resume_if(state, *is_playing);
    Some(())
}

/// Goes back one step. From the start of a walkthrough's second part, that is the end of its first.
pub(super) fn step_back(state: &mut AppState) -> Outcome {
    if state.playback.is_busy() || !state.timeline.is_at_start_of_part() {
        return travel::step_back(state);
    }
    let end = state.timeline.end_of_previous_part().ok_or(Notice::NothingBefore)?;
    return_to(state, &end);
    Ok(())
}
