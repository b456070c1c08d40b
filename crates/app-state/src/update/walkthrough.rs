//! Enters and leaves a *walkthrough*: a script that is stepped through by paragraphs. It is an
//! excursion, after which the user returns to their own run.

use cluster::Settings;

use super::base::{Outcome, resume_if, return_to, start_run};
use super::step::finish_animation;
use super::travel;
use super::undo::move_to;
use crate::action::{Action, ClockAction, SeatAction, TravelAction};
use crate::lesson::Forward;
use crate::notice::Notice;
use crate::state::{AppState, OwnRun};
use crate::undo::{Choices, UndoPoint};
use crate::undo_label::UndoLabel;

/// Returns the notice for an action that would take the run off a walkthrough's schedule.
pub(super) fn rejection(state: &AppState, action: &Action) -> Option<Notice> {
    use SeatAction::{AnswerUncorrected, Deviate, Take, TakeOnly};
    match action {
        Action::Cluster(_)
        | Action::Clock(ClockAction::ToggleHold | ClockAction::InjectFaults(_))
        | Action::Travel(TravelAction::WhatIf(..))
        | Action::Seat(Take(_) | TakeOnly(_) | AnswerUncorrected | Deviate) => {
            state.timeline.is_read_only().then_some(Notice::ReplayFixed)
        }
        Action::Clock(ClockAction::PlayPause | ClockAction::SetPlaying(true)) => {
            let is_unguided = matches!(state.forward(), None | Some(Forward::Scene(_)));
            let starts_clock = !state.is_playing() && is_unguided;
            (starts_clock && state.timeline.is_replay_over()).then_some(Notice::ReplayOver)
        }
        _ => None,
    }
}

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
        state.ui.continue_letters(state.timeline.history().branch().commands());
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
        before: Choices { talk: state.talk.clone(), ..snapshot.choices.clone() },
        after: state.choices(),
    };
    move_to(state, &point)?;
    state.playback.set_fault_percent(*fault_percent);
    resume_if(state, *is_playing);
    Some(())
}

/// Takes one step. In a walkthrough, that leads to the end of its next step, and never past the last.
pub(super) fn step_forward(state: &mut AppState) -> Outcome {
    // A press during the last step's animation only completes that step.
    if state.timeline.is_read_only() && state.playback.animation().is_some() {
        finish_animation(state);
        if state.timeline.is_replay_over() {
            return Ok(());
        }
    }
    if state.timeline.is_replay_over() {
        return Err(Notice::ReplayOver);
    }
    if let Some(end) = state.timeline.end_of_unfinished_step() {
        return_to(state, &end);
        return Ok(());
    }
    travel::step_forward(state)
}

/// Goes back one step. From the start of a walkthrough's second part, that is the end of its first.
pub(super) fn step_back(state: &mut AppState) -> Outcome {
    if state.timeline.overwritten_entry().is_some() {
        state.timeline.forget_aftermath_from(state.position());
        return Ok(());
    }
    if state.playback.is_busy() || !state.timeline.is_at_start_of_part() {
        return travel::step_back(state);
    }
    let end = state.timeline.end_of_previous_part().ok_or(Notice::NothingBefore)?;
    return_to(state, &end);
    Ok(())
}
