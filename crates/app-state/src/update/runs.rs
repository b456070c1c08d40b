//! Handles [`RunAction`]. A *run* is one execution of a simulated cluster. Each new run becomes a
//! new branch of the history, so earlier runs remain available.

use share::{Saved, Shown};

use super::base::{
    Outcome, cancel_animation, execute, execute_all, reset, resume_if, seek, start_run,
};
use super::step::finish_animation;
use super::undo::swap_state;
use super::{scenes, talk_script, walkthrough};
use crate::action::{Action, Deferred, RunAction};
use crate::history::Program;
use crate::notice::Notice;
use crate::playback::PendingStep;
use crate::state::AppState;
use crate::ui::Panel;
use crate::undo::Change;
use crate::undo_label::UndoLabel;

impl From<RunAction> for Action {
    fn from(action: RunAction) -> Self {
        Self::Run(Deferred { action, handler: handle })
    }
}

fn handle(state: &mut AppState, action: RunAction) -> Outcome {
    match action {
        RunAction::NewCluster(settings) => {
            let cursor = state.timeline.cursor();
            start_run(state, settings)?;
            state.undo.record_move(cursor, UndoLabel::NewCluster);
        }
        RunAction::FromHere => start_from_here(state)?,
        RunAction::PlayScript(program) if program.has_bookmarks() => {
            talk_script::load(state, &program)?
        }
        RunAction::PlayScript(program) => {
            let was_listed = state.ui.is_open(Panel::Talk);
            // A scene's walkthrough loads later, but is part of the change that opened the scene.
            let is_for_scene = state.awaits_scene_walkthrough();
            let undo = state.undo.clone();
            load(state, program)?;
            scenes::show_awaited_frame(state)?;
            if was_listed {
                scenes::list_scenes(state);
            }
            if is_for_scene {
                state.undo.restore_pending(&undo);
            }
        }
        RunAction::LoadScenario(program) => {
            load(state, program)?;
            leave_script(state);
        }
        RunAction::ContinueWithScript(position, program) => {
            continue_with(state, position, program)?
        }
        RunAction::OpenShared(opened) => {
            walkthrough::remember_own_run(state);
            open_saved(state, &opened.saved)?;
            state.lessons.set_closed(true);
            state.attach_to_opened(&opened)?;
        }
        RunAction::LeaveScript if state.timeline.walkthrough().is_some() => {
            walkthrough::leave(state)?
        }
        RunAction::LeaveScript => leave_script(state),
        RunAction::Open(saved) => open_saved(state, &saved)?,
        RunAction::Restore(other) => restore(state, &other)?,
        RunAction::Mirror(mirrored) => *state = AppState::clone(&mirrored),
    }
    Ok(())
}

/// Runs a script's setup and pauses. The lesson closes, because its run is no longer on screen.
fn load(state: &mut AppState, mut program: Program) -> Outcome {
    let setup = program.run_setup().map_err(Notice::Script)?;
    walkthrough::remember_own_run(state);
    let cursor = state.timeline.cursor();
    execute_all(state, &setup)?;
    state.timeline.record_line(0, program);
    state.lessons.set_closed(true);
    state.undo.record_move(cursor, UndoLabel::Script);
    state.playback.pause();
    Ok(())
}

fn continue_with(state: &mut AppState, position: u64, mut program: Program) -> Outcome {
    finish_animation(state);
    walkthrough::remember_own_run(state);
    let cursor = state.timeline.cursor();
    seek(state, position);
    state.timeline.fork();
    let setup = program.run_setup_on(state.cluster()).map_err(Notice::Script)?;
    execute_all(state, &setup)?;
    state.timeline.record_line(state.position(), program);
    state.undo.record_move(cursor, UndoLabel::Script);
    Ok(())
}

fn leave_script(state: &mut AppState) {
    // A script line runs only when its animation ends. Cancel the animation, so that the line does
    // not run after the script has been closed.
    if state
        .playback
        .animation()
        .is_some_and(|it| matches!(it.step, PendingStep::Line | PendingStep::Beat))
    {
        cancel_animation(state);
    }
    let branch = state.timeline.branch_id();
    if let Some(script) = state.timeline.swap_script(branch, None) {
        state.undo.record(UndoLabel::LeftScript, Change::Script(branch, Some(script)));
    }
}

/// Opens a run from a link or a file at the position where it was saved.
fn open_saved(state: &mut AppState, saved: &Saved) -> Outcome {
    let cursor = state.timeline.cursor();
    state.timeline.open(saved).map_err(Notice::Run)?;
    reset(state, saved.run.settings)?;
    show_saved_position(state, &saved.shown);
    state.undo.record_move(cursor, UndoLabel::OpenedRun);
    Ok(())
}

pub(crate) fn show_saved_position(state: &mut AppState, shown: &Shown) {
    seek(state, shown.position);
    state.timeline.idle_until(shown.at);
    state.timeline.set_mode(shown.mode);
    state.ui.set_view(shown.view);
    state.ui.continue_letters(state.timeline.history().branch().commands());
}

/// Switches to a state that was restored from browser storage. If that state has a notice for the
/// user, shows it.
fn restore(state: &mut AppState, other: &AppState) -> Outcome {
    let previous = swap_state(state, other);
    state.generation = previous.generation + 1;
    state.talk.number = previous.talk.number + 1;
    state.undo.record(UndoLabel::Restored, Change::Replace(previous));
    state.ui.take_notice().map_or(Ok(()), Err)
}

/// Starts a new run from the current cluster. If the clock was running, it keeps running. The
/// script, if any, is not carried over.
fn start_from_here(state: &mut AppState) -> Outcome {
    finish_animation(state);
    let cursor = state.timeline.cursor();
    let disk_commands: Vec<_> = state.cluster().disk_commands().collect();
    let settings = state.timeline.start_run_from_here()?;
    let resumes = state.is_playing();
    reset(state, settings)?;
    state.timeline.show_initial_state();
    // A starting state does not include per-server disk latencies.
    disk_commands.iter().try_for_each(|command| execute(state, command))?;
    resume_if(state, resumes);
    state.undo.record_move(cursor, UndoLabel::FromHere);
    Ok(())
}
