//! Handles [`TravelAction`] and [`LessonAction`]. Depending on what is open, the forward and back
//! keys move through the plan (the workshop's list of lessons), the current lesson, the
//! talk or the simulation.

use super::base::{Outcome, seek_in_branch};
use super::lesson::{self, open_lesson};
use super::scenes::Frame;
use super::step::finish_animation;
use super::{scenes, seat, travel, undo, walkthrough};
use crate::action::{LessonAction, TravelAction};
use crate::lesson::Forward;
use crate::notice::Notice;
use crate::room::RoomStep;
use crate::state::AppState;
use crate::ui::Panel;

pub(super) fn handle_travel(state: &mut AppState, action: TravelAction) -> Outcome {
    match action {
        TravelAction::Back if state.is_following_lesson() || is_overview_open(state) => {
            return backward(state);
        }
        TravelAction::Back => return walkthrough::step_back(state),
        TravelAction::Rewind => return travel::rewind(state),
        TravelAction::Undo => return undo::undo(state),
        TravelAction::Redo => return undo::redo(state),
        TravelAction::Seek(position) => seek_in_branch(state, position),
        TravelAction::SeekTime(time) => travel::seek_time(state, time),
        TravelAction::Jump(goal, forward) => {
            let position = state.timeline.goal(goal, forward).ok_or(Notice::NoSuchMoment)?;
            seek_in_branch(state, position);
        }
        TravelAction::Scene(index) => return scenes::open(state, index, Frame::First),
        TravelAction::NextScene => return scenes::open_next(state),
        TravelAction::PreviousScene => return scenes::return_to_start(state),
        TravelAction::WhatIf(position, rule) => return travel::what_if(state, position, rule),
    }
    Ok(())
}

pub(super) fn handle_lesson(state: &mut AppState, action: LessonAction) -> Outcome {
    match action {
        LessonAction::Open(lesson, page) => {
            let outcome = open_lesson(state, &lesson, page);
            // A story normally advances by itself, but not for a user who prefers reduced motion.
            state.lessons.set_autoplays(page == 0 && state.playback.animates());
            return outcome;
        }
        LessonAction::Translate(lesson) => state.lessons.translate(&lesson),
        LessonAction::InstallCurriculum(curriculum) => state.lessons.install(curriculum, false),
        LessonAction::InstallTrack(curriculum) => state.lessons.install(curriculum, true),
        LessonAction::Choose(choice) => state.lessons.choose_answer(choice),
        LessonAction::Repeat => lesson::repeat_missed(state),
        LessonAction::Explore => state.lessons.toggle_exploring(),
        LessonAction::SetPresented(is_presented) => state.lessons.set_presented(is_presented),
        LessonAction::Forward => return forward(state),
        LessonAction::Backward => return backward(state),
        LessonAction::Leave => lesson::leave(state),
        LessonAction::Return => lesson::return_to_path(state),
        LessonAction::PlayFreely => {
            if let Some(reading) = state.lessons.reading_mut() {
                reading.start_detour(false);
            }
        }
        LessonAction::ContinuePage if state.continues_page() => return lesson::step_forward(state),
        LessonAction::ContinuePage => {}
        LessonAction::AdvanceStory => return lesson::advance_story(state),
        LessonAction::PauseStory => {
            lesson::toggle_story(state);
        }
    }
    Ok(())
}

fn is_overview_open(state: &AppState) -> bool {
    matches!(state.ui.panel(), Some(Panel::Plan | Panel::Room))
}

/// Handles the Step button. If the lesson plan or the Room panel is open, or the user is following
/// a lesson that has not ended, the button acts like the forward key. Otherwise, it steps the
/// simulation.
pub(super) fn step(state: &mut AppState) -> Outcome {
    let is_guided = is_overview_open(state) || state.step_advances_lesson();
    if is_guided { forward(state) } else { walkthrough::step_forward(state) }
}

/// Performs the action that [`AppState::forward`] returns.
pub(super) fn forward(state: &mut AppState) -> Outcome {
    if state.room.keys.forward.is_none() && state.ui.is_open(Panel::Room) {
        state.ui.set_panel(None);
        return Ok(());
    }
    let Some(forward) = state.forward() else {
        return walkthrough::step_forward(state);
    };
    match forward {
        Forward::StartPlan(next) | Forward::NextLesson(next) => {
            return open_lesson(state, &next, 0);
        }
        Forward::Answer | Forward::ShowAnswer | Forward::Reveal if state.room.keys.has_voters => {
            state.room.keys.pressed = Some(RoomStep::Reveal);
        }
        Forward::Answer | Forward::ShowAnswer => return seat::finish_prompt(state),
        Forward::Continue | Forward::Step | Forward::Turn => return lesson::step_forward(state),
        Forward::Undo | Forward::Return => {
            state.ui.close_panel_if(|panel| panel == Panel::Plan);
            lesson::return_to_path(state);
        }
        Forward::ResumePlan(next, page) => return open_lesson(state, &next, page),
        Forward::Skip => finish_animation(state),
        Forward::Reveal => state.lessons.reveal_answer(),
        Forward::Repeat => lesson::repeat_missed(state),
        Forward::EndPlan => state.ui.set_panel(Some(Panel::Plan)),
        Forward::Room(step) => state.room.keys.pressed = Some(step),
        Forward::Scene(step) => return scenes::forward(state, step),
        Forward::End => {}
    }
    Ok(())
}

/// Reverses the last [`forward`].
fn backward(state: &mut AppState) -> Outcome {
    if state.room.keys.backward.is_some() {
        state.room.keys.pressed = state.room.keys.backward;
    } else if state.ui.is_open(Panel::Room) {
        state.ui.set_panel(None);
    } else if state.ui.is_open(Panel::Plan) {
        if state.has_backward() {
            state.ui.set_panel(None);
        }
    } else if state.scene_step().is_some() {
        return scenes::backward(state);
    } else if !state.lessons.is_open() {
        return scenes::step_back_improvised(state);
    } else if state.has_diverged() {
        lesson::return_to_path(state);
    } else if state.is_in_scene_lesson()
        && !state.lesson_has_previous()
        && !state.playback.is_busy()
    {
        return scenes::open_previous(state, Frame::Last);
    } else if state.lesson_has_previous() || state.lessons.previous().is_some() {
        return undo::undo_lesson_step(state);
    } else if state.has_backward() {
        state.ui.set_panel(Some(Panel::Plan));
    } else {
        return Err(Notice::NothingBefore);
    }
    Ok(())
}
