//! Gives a talk: opens its scenes, and moves through them with the forward and back keys.

use raft::ServerSet;
use script::MAX_LINES;
use share::{BuiltIn, Recording, Scene, SceneContent, ScenePace, Take, Talk};

use super::base::{Outcome, without_animation};
use super::lesson::open_lesson;
use super::line::set_seats;
use super::step::finish_animation;
use super::take::{continue_letters, show_moment, show_take};
use super::{play, travel, walkthrough};
use crate::history::Cursor;
use crate::lesson::Reading;
use crate::notice::Notice;
use crate::scene::stops_of;
use crate::state::AppState;
use crate::talk::{SceneProgress, SceneStep};
use crate::ui::Panel;
use crate::undo_label::UndoLabel;

/// The frame at which a scene opens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Frame {
    First,
    Last,
}

/// Replaces the open talk, and lists its scenes. The error says that this has ended a recording.
pub(crate) fn replace_talk(state: &mut AppState, talk: Talk) -> Outcome {
    let left = leave_recording(state);
    state.talk = state.talk.replaced_by(talk);
    (state.scene.stop, state.scene.furthest) = (None, 0);
    list_scenes(state);
    left
}

fn leave_recording(state: &mut AppState) -> Outcome {
    state.talk.recording.take().map_or(Ok(()), |_| Err(Notice::RecordingLeft))
}

/// Opens the list of scenes, unless that would show an audience what is to come.
pub(super) fn list_scenes(state: &mut AppState) {
    if !state.lessons.has_audience() {
        state.ui.set_panel(Some(Panel::Talk));
    }
}

/// Opens a scene, and ends whatever would make it continue differently.
pub(super) fn open(state: &mut AppState, index: usize, frame: Frame) -> Outcome {
    let Some(scene) = state.talk().scenes.get(index).cloned() else { return Ok(()) };
    finish_animation(state);
    state.undo.record_move(state.timeline.cursor(), UndoLabel::WentToScene(scene.name.clone()));
    let (was_listed, left) = (state.ui.is_open(Panel::Talk), leave_recording(state));
    state.talk.talk.current = Some(index);
    state.scene = SceneProgress { openings: state.scene.openings + 1, ..SceneProgress::default() };
    state.playback.pause();
    state.playback.set_fault_percent(None);
    state.lessons.set_closed(true);
    state.lessons.set_progress_to_resume(None);
    set_seats(state, ServerSet::default());
    state.seats.take_verdict();
    state.ui.close_all();
    state.ui.set_view(scene.view);
    let outcome = match (&scene.content, frame) {
        (SceneContent::Take(take), Frame::First) => show_take(state, take, take.start),
        (SceneContent::Take(take), Frame::Last) => show_take(state, take, take.end),
        (SceneContent::BuiltIn(BuiltIn::Lesson(id)), _) => open_scene_lesson(state, id, frame),
        (SceneContent::BuiltIn(BuiltIn::Walkthrough(rules)), _) => {
            state.scene.awaits_last_frame = frame == Frame::Last;
            state.ui.search_without(*rules);
            Ok(())
        }
    };
    if was_listed {
        list_scenes(state);
    }
    state.undo.relabel(UndoLabel::WentToScene(scene.name));
    outcome.and(left)
}

fn open_scene_lesson(state: &mut AppState, id: &str, frame: Frame) -> Outcome {
    let Some(lesson) = state.lessons.curriculum().catalog.get(id).cloned() else {
        state.lessons.open_once_loaded(id, &state.timeline.cursor());
        return Ok(());
    };
    open_lesson(state, &lesson, if frame == Frame::Last { usize::MAX } else { 0 })
}

/// Steps to the end of the walkthrough that has just been loaded, if the back key has led to its scene.
pub(super) fn show_awaited_frame(state: &mut AppState) -> Outcome {
    if !std::mem::take(&mut state.scene.awaits_last_frame) || !state.shows_walkthrough() {
        return Ok(());
    }
    for _ in 0..MAX_LINES {
        if state.scene_step() != Some(SceneStep::Step) {
            break;
        }
        without_animation(state, walkthrough::step_forward)?;
    }
    Ok(())
}

pub(super) fn open_next(state: &mut AppState) -> Outcome {
    state.talk().next_scene().ok_or(Notice::NoLaterScene)?;
    open(state, state.talk().next_index(), Frame::First)
}

pub(super) fn open_previous(state: &mut AppState, frame: Frame) -> Outcome {
    let previous = state.talk().current.and_then(|current| current.checked_sub(1));
    open(state, previous.ok_or(Notice::NoEarlierScene)?, frame)
}

/// Returns to the start of the recording or of the current scene. From there, opens the previous scene.
pub(super) fn return_to_start(state: &mut AppState) -> Outcome {
    if let Some(recording) = state.talk.recording.clone() {
        finish_animation(state);
        state.undo.record_move(state.timeline.cursor(), UndoLabel::WentToScene(recording.name));
        return show_take(state, &recording.origin, recording.origin.start);
    }
    if is_at_start(state) {
        return open_previous(state, Frame::First);
    }
    open(state, state.talk().current.unwrap_or(0), Frame::First)
}

fn is_at_start(state: &AppState) -> bool {
    let timeline = &state.timeline;
    match state.talk.scene().map(|scene| &scene.content) {
        _ if state.is_moving() => false,
        None => false,
        Some(SceneContent::Take(Take { start, .. })) => {
            let is_there = timeline.position() == start.position && !timeline.is_after(*start);
            is_there && state.followed_take().is_some()
        }
        Some(SceneContent::BuiltIn(BuiltIn::Lesson(_))) if state.is_in_scene_lesson() => {
            state.is_following_lesson() && !state.lessons.reading().is_some_and(Reading::has_begun)
        }
        Some(SceneContent::BuiltIn(BuiltIn::Lesson(_))) => !state.lessons.is_open(),
        Some(SceneContent::BuiltIn(BuiltIn::Walkthrough(_))) => {
            let is_in_first_part = timeline.end_of_previous_part().is_none();
            state.ui.searched_rules().is_some()
                || (timeline.is_at_start_of_part() && is_in_first_part)
        }
    }
}

/// Performs the effect of the forward key.
pub(super) fn forward(state: &mut AppState, step: SceneStep) -> Outcome {
    if matches!(step, SceneStep::Next | SceneStep::End) {
        let is_loading =
            state.ui.searched_rules().is_some() || state.lessons.lesson_to_resume().is_some();
        if is_loading && !std::mem::replace(&mut state.scene.may_be_skipped, true) {
            return Err(Notice::SceneNotReady);
        }
        return open_next(state);
    }
    if step != SceneStep::Skip {
        finish_animation(state);
    }
    // A press during the animation of the last step only completes that step.
    if state.scene_step() != Some(step) {
        return Ok(());
    }
    let Some(take) = state.followed_take().cloned() else {
        return walkthrough::step_forward(state);
    };
    if step == SceneStep::Step {
        return step_within(state, &take);
    }
    let next_stop = stops_of(&take).into_iter().find(|stop| state.timeline.is_before(*stop));
    if step == SceneStep::Skip {
        show_moment(state, next_stop.unwrap_or(take.end));
        return Ok(());
    }
    state.scene.stop = next_stop;
    play::toggle_clock(state)
}

/// Acts as Step, but does not leave the take if only routine steps remain of it.
fn step_within(state: &mut AppState, take: &Take) -> Outcome {
    if state.leap_ahead().is_some_and(|leap| leap.end >= take.end.position) {
        show_moment(state, take.end);
        return Ok(());
    }
    travel::step_forward(state)
}

/// Reverses [`forward`].
pub(super) fn backward(state: &mut AppState) -> Outcome {
    let outcome = match state.followed_take().cloned() {
        Some(take) if take.pace == ScenePace::Step => step_back_within(state, &take),
        Some(take) => return_to_stop(state, &take),
        None if state.shows_walkthrough() => walkthrough::step_back(state),
        None => Err(Notice::NothingBefore),
    };
    match outcome {
        Err(Notice::NothingBefore) => open_previous(state, Frame::Last),
        outcome => outcome,
    }
}

fn step_back_within(state: &mut AppState, take: &Take) -> Outcome {
    if state.position() > take.start.position {
        travel::step_back(state)?;
    } else if !state.is_moving() {
        return Err(Notice::NothingBefore);
    }
    if state.position() <= take.start.position {
        show_moment(state, take.start);
    }
    Ok(())
}

/// Returns to the stop from which the take is playing, or else to the one before the moment on screen.
fn return_to_stop(state: &mut AppState, take: &Take) -> Outcome {
    let timeline = &state.timeline;
    let previous = stops_of(take).into_iter().rfind(|stop| {
        if state.is_moving() { !timeline.is_before(*stop) } else { timeline.is_after(*stop) }
    });
    show_moment(state, previous.ok_or(Notice::NothingBefore)?);
    Ok(())
}

/// Takes a step back through an improvised run. From the scene's start, returns to the scene instead.
pub(super) fn step_back_improvised(state: &mut AppState) -> Outcome {
    let start = state.shown_scene().and_then(Scene::take).map(|take| take.start.position);
    if start.is_some_and(|start| state.position() <= start) && !state.playback.is_busy() {
        return open(state, state.talk().current.unwrap_or(0), Frame::First);
    }
    walkthrough::step_back(state)
}

/// Returns to the start of the recording if a move back has passed it. If the presenter's other device has
/// made that move, the recording starts there instead.
pub(super) fn keep_within_recording(state: &mut AppState) {
    let Some(Recording { origin, .. }) = &state.talk.recording else { return };
    let (start, branch) = (origin.start, state.timeline.history().branch());
    if state.position() >= start.position
        || branch.shared_steps(&origin.run) != Some(start.position)
    {
        return;
    }
    if state.room.is_standby() {
        let origin = state.timeline.empty_take();
        state.talk.recording =
            state.talk.recording.take().map(|recording| Recording { origin, ..recording });
    } else {
        show_moment(state, start);
        state.ui.notify(Notice::RecordingStart);
    }
}

/// The way in which an action moves the stage.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Motion {
    /// The running clock moves it.
    Played,
    /// It goes to a point that has been reached before.
    Revisited,
    /// The user steps or acts, or it does not move.
    Performed,
}

/// Updates the progress through the scene after an action that began at `from`.
pub(super) fn track_progress(
    state: &mut AppState,
    from: &Cursor,
    motion: Motion,
    was_command: bool,
) {
    let (position, progress) = (state.timeline.position(), &mut state.scene);
    match motion {
        _ if state.talk.recording.is_none() || position <= from.position => {}
        Motion::Played => {
            progress.played_from =
                Some(progress.played_from.unwrap_or(u64::MAX).min(from.position));
        }
        Motion::Performed => {
            progress.played_from = progress.played_from.filter(|at| *at < from.position)
        }
        Motion::Revisited => {}
    }
    if was_command && !state.lessons.is_open() {
        progress.first_command.get_or_insert(from.position);
    }
    progress.first_command.take_if(|first_command| position <= *first_command);
    let is_same_branch = state.timeline.branch_id() == from.branch;
    let seen_before = if is_same_branch { progress.furthest } else { 0 };
    progress.furthest = if state.lessons.has_audience() { seen_before.max(position) } else { 0 };
    if position != from.position && state.followed_take().is_some() {
        continue_letters(state);
    }
}
