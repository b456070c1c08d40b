//! Handles [`TalkAction`]. Every edit of a talk can be undone.

use std::rc::Rc;

use share::{MAX_NOTE_CHARS, MAX_SCENES, Recording, Scene, SceneContent, ScenePace, Talk};

use super::base::Outcome;
use super::lesson;
use super::scenes::{self, Frame, list_scenes, replace_talk};
use super::step::finish_animation;
use super::take::{rejoin_take, show_take};
use crate::action::{Action, Deferred, TalkAction};
use crate::history::clean_name;
use crate::notice::Notice;
use crate::state::AppState;
use crate::talk::OpenTalk;
use crate::undo::Change;
use crate::undo_label::{TalkEdit, UndoLabel};

impl From<TalkAction> for Action {
    fn from(action: TalkAction) -> Self {
        Self::Talk(Deferred { action, handler: handle })
    }
}

fn handle(state: &mut AppState, action: TalkAction) -> Outcome {
    let count = state.talk().scenes.len();
    match action {
        TalkAction::Record(name) => return record(state, new_name(state, &name)?),
        TalkAction::RecordNext(name) => return record_next(state, new_name(state, &name)?),
        TalkAction::RecordAgain(index) => return record_again(state, index),
        TalkAction::Finish => finish(state),
        TalkAction::Cancel => return cancel(state),
        TalkAction::Add(name, built_in) => {
            let (name, content) = (new_name(state, &name)?, SceneContent::BuiltIn(built_in));
            let scene = Scene { name, note: Rc::default(), view: Default::default(), content };
            return add(state, scene);
        }
        TalkAction::Rename(index, name) => rename(state, index, clean_name(&name)),
        TalkAction::SetNote(index, note) => return set_note(state, index, &note),
        TalkAction::SetPace(index, pace) => edit_scene(state, TalkEdit::Pace, index, |scene| {
            if let SceneContent::Take(take) = &mut scene.content {
                take.pace = pace;
            }
        }),
        TalkAction::MoveDown(index) if index.saturating_add(1) < count => {
            edit(state, TalkEdit::Move, Rc::default(), |talk| talk.move_down(index));
        }
        TalkAction::Delete(index) if index < count => return delete(state, index),
        TalkAction::MoveDown(_) | TalkAction::Delete(_) => {}
        TalkAction::Open(talk) => return open(state, talk),
    }
    Ok(())
}

/// Replaces the open talk, and shows the first scene.
pub(super) fn open(state: &mut AppState, talk: Talk) -> Outcome {
    finish_animation(state);
    state.undo.record_move(state.timeline.cursor(), UndoLabel::OpenedTalk);
    if state.has_take_after(state.position()) {
        drop_rest_of_take(state)?;
    }
    let replaced = replace_talk(state, Talk { current: None, ..talk });
    let outcome = scenes::open(state, 0, Frame::First);
    state.undo.relabel(UndoLabel::OpenedTalk);
    outcome.and(replaced)
}

/// Removes a scene. If the stage shows it, goes to the end of the one before it, or else to the next.
fn delete(state: &mut AppState, index: usize) -> Outcome {
    let scenes = state.talk().scenes.clone();
    let label = UndoLabel::Talk(TalkEdit::Delete, scenes[index].name.clone());
    let is_shown = state.talk().current == Some(index) && state.shown_scene().is_some();
    let end_of = |nth: usize| state.end_of_take_after(&scenes[nth], state.position());
    let reaches_furthest = (0..scenes.len()).all(|nth| nth == index || end_of(nth) < end_of(index));
    if end_of(index).is_some() && reaches_furthest {
        drop_rest_of_take(state)?;
    }
    if !is_shown {
        edit(state, TalkEdit::Delete, scenes[index].name.clone(), |talk| talk.remove(index));
        return Ok(());
    }
    finish_animation(state);
    state.undo.record_move(state.timeline.cursor(), label.clone());
    state.talk.remove(index);
    let outcome = match index.checked_sub(1) {
        Some(previous) => scenes::open(state, previous, Frame::Last),
        None => scenes::open(state, 0, Frame::First),
    };
    state.undo.relabel(label);
    outcome
}

/// Ends the stage's run at the moment on screen, because its take is leaving the talk. An audience would
/// otherwise see the rest as an ordinary run.
fn drop_rest_of_take(state: &mut AppState) -> Outcome {
    finish_animation(state);
    if state.timeline.is_at_end() {
        return Ok(());
    }
    state.undo.record_move(state.timeline.cursor(), UndoLabel::OpenedTalk);
    let shown = state.timeline.empty_take();
    show_take(state, &shown, shown.end)
}

/// Changes the talk, and records the change for undo unless it had no effect.
pub(super) fn edit(
    state: &mut AppState,
    kind: TalkEdit,
    name: Rc<str>,
    change: impl FnOnce(&mut OpenTalk),
) {
    // Undo would otherwise cancel the step that is being animated, instead of this change.
    if !state.is_playing() {
        finish_animation(state);
    }
    let old = state.talk.clone();
    change(&mut state.talk);
    if state.talk != old {
        state.undo.record(UndoLabel::Talk(kind, name), Change::Talk(old));
    }
}

fn edit_scene(state: &mut AppState, kind: TalkEdit, index: usize, change: impl FnOnce(&mut Scene)) {
    if let Some(name) = state.talk().scenes.get(index).map(|scene| scene.name.clone()) {
        edit(state, kind, name, |talk| change(&mut Rc::make_mut(&mut talk.talk.scenes)[index]));
    }
}

/// Returns the name for a new scene, if the talk has room for one. A scene without a name gets a number.
fn new_name(state: &AppState, typed: &str) -> Result<Rc<str>, Notice> {
    let count = state.talk().scenes.len();
    if count >= MAX_SCENES {
        return Err(Notice::TooManyScenes);
    }
    let name = clean_name(typed);
    Ok(if name.is_empty() { (count + 1).to_string().into() } else { name })
}

/// Begins a recording at the moment on screen, with nothing recorded ahead of it and outside any lesson or
/// walkthrough.
fn record(state: &mut AppState, name: Rc<str>) -> Outcome {
    if state.talk.recording.is_some() {
        return Ok(());
    }
    finish_animation(state);
    let cursor = state.timeline.cursor();
    let has_closed_built_in = state.shown_scene().is_some_and(|scene| scene.take().is_none());
    if state.lessons.is_open() {
        lesson::leave(state);
    }
    state.playback.pause();
    let (timeline, origin) = (&state.timeline, state.timeline.empty_take());
    if !timeline.is_at_end() || timeline.history().is_detached() || timeline.walkthrough().is_some()
    {
        show_take(state, &origin, origin.start)?;
    }
    state.undo.record_move(cursor, UndoLabel::Talk(TalkEdit::Begin, name.clone()));
    state.talk.recording = Some(Recording { name, origin, is_retake: false, has_closed_built_in });
    state.scene.played_from = None;
    state.ui.close_all();
    Ok(())
}

fn record_next(state: &mut AppState, name: Rc<str>) -> Outcome {
    let Some(index) = state.talk().latest_take().filter(|_| state.talk.recording.is_none()) else {
        return record(state, name);
    };
    let current = state.talk().current;
    scenes::open(state, index, Frame::Last)?;
    state.talk.talk.current = current;
    record(state, name)?;
    if let Some(recording) = &mut state.talk.recording {
        recording.has_closed_built_in = current != Some(index);
    }
    Ok(())
}

fn record_again(state: &mut AppState, index: usize) -> Outcome {
    let scene = state.talk().scenes.get(index).filter(|scene| scene.take().is_some());
    let Some(name) = scene.map(|scene| scene.name.clone()) else { return Ok(()) };
    if state.talk.recording.is_some() {
        return Ok(());
    }
    scenes::open(state, index, Frame::First)?;
    record(state, name)?;
    if let Some(recording) = &mut state.talk.recording {
        recording.is_retake = true;
    }
    Ok(())
}

/// Discards the recording, and returns to where it began. If it has closed a scene's lesson or walkthrough,
/// that starts over.
fn cancel(state: &mut AppState) -> Outcome {
    let Some(Recording { name, origin, has_closed_built_in, .. }) = state.talk.recording.clone()
    else {
        return Ok(());
    };
    let label = UndoLabel::Talk(TalkEdit::Cancel, name);
    finish_animation(state);
    state.undo.record_move(state.timeline.cursor(), label.clone());
    state.talk.recording = None;
    let outcome = match state.talk().current.filter(|_| has_closed_built_in) {
        Some(current) => scenes::open(state, current, Frame::First),
        None => show_take(state, &origin, origin.start).map(|()| rejoin_take(state)),
    };
    state.undo.relabel(label);
    outcome
}

/// Makes the path to the moment on screen the take of a new scene, or of the one that is recorded again.
fn finish(state: &mut AppState) {
    let Some(Recording { name, origin, is_retake, .. }) = state.talk.recording.clone() else {
        return;
    };
    finish_animation(state);
    state.playback.pause();
    let mut take = state.timeline.take_since(&origin, ScenePace::Play);
    if !state.has_played() && take.start.position < take.end.position {
        take.pace = ScenePace::Step;
    }
    let (view, content) = (state.ui.scene_view(), SceneContent::Take(take));
    edit(state, TalkEdit::Record, name.clone(), |talk| {
        talk.recording = None;
        match talk.talk.current.filter(|_| is_retake).and_then(|index| talk.scene_mut(index)) {
            Some(scene) => (scene.view, scene.content) = (view, content),
            None => talk.insert(Scene { name, note: Rc::default(), view, content }),
        }
    });
    list_scenes(state);
}

/// Adds a scene after the current one, and opens it.
fn add(state: &mut AppState, scene: Scene) -> Outcome {
    let (index, name) = (state.talk().next_index(), scene.name.clone());
    state.talk.insert(scene);
    let outcome = scenes::open(state, index, Frame::First);
    state.undo.relabel(UndoLabel::Talk(TalkEdit::Record, name));
    outcome
}

/// Replaces a name, unless the new one is empty. Consecutive changes are undone together, because each
/// key makes one.
fn rename(state: &mut AppState, index: usize, name: Rc<str>) {
    edit(state, TalkEdit::Rename(index), Rc::default(), |talk| {
        let Some(scene) = talk.scene_mut(index).filter(|_| !name.is_empty()) else { return };
        scene.name = name.clone();
        let is_current = talk.talk.current == Some(index);
        if let Some(retake) =
            talk.recording.as_mut().filter(|recording| recording.is_retake && is_current)
        {
            retake.name = name;
        }
    });
    state.undo.merge_repeated();
}

/// Replaces a note. Consecutive changes are undone together, as for a name.
fn set_note(state: &mut AppState, index: usize, note: &str) -> Outcome {
    if note.chars().count() > MAX_NOTE_CHARS {
        return Err(Notice::LongNote);
    }
    edit_scene(state, TalkEdit::Note(index), index, |scene| scene.note = note.into());
    state.undo.merge_repeated();
    Ok(())
}
