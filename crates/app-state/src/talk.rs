//! The open talk, and the speaker's progress through its current scene.

use std::rc::Rc;

use share::store::StoredTalk;
use share::{Moment, Recording, Scene, Talk};

/// The open talk. Undo restores all of it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct OpenTalk {
    pub(crate) talk: Talk,
    pub(crate) recording: Option<Recording>,
    /// A number that an edit keeps, and that changes when another talk is opened.
    pub(crate) number: u32,
}

impl OpenTalk {
    /// Returns the state after `talk` has replaced this one.
    pub(crate) fn replaced_by(&self, talk: Talk) -> Self {
        Self { talk, recording: None, number: self.number + 1 }
    }

    /// Returns the stored form. `has_played` means that the clock has run on the way to the stage.
    pub(crate) fn stored(&self, has_played: bool) -> StoredTalk {
        let has_played = has_played && self.recording.is_some();
        StoredTalk { talk: self.talk.clone(), recording: self.recording.clone(), has_played }
    }

    /// Returns the current scene, unless a recording has taken its place on the stage.
    pub(crate) fn scene(&self) -> Option<&Scene> {
        self.talk.current_scene().filter(|_| self.recording.is_none())
    }

    pub(crate) fn scene_mut(&mut self, index: usize) -> Option<&mut Scene> {
        Rc::make_mut(&mut self.talk.scenes).get_mut(index)
    }

    /// Adds a scene after the current one, and makes it current.
    pub(crate) fn insert(&mut self, scene: Scene) {
        let index = self.talk.next_index();
        Rc::make_mut(&mut self.talk.scenes).insert(index, scene);
        self.replace_current(Some(index));
    }

    /// Removes a scene. If it is the current one, the talk continues with the one after it.
    pub(crate) fn remove(&mut self, index: usize) {
        Rc::make_mut(&mut self.talk.scenes).remove(index);
        match self.talk.current {
            Some(current) if current == index => self.replace_current(current.checked_sub(1)),
            Some(current) if current > index => self.talk.current = Some(current - 1),
            _ => {}
        }
    }

    /// Swaps a scene with the one after it, which must exist.
    pub(crate) fn move_down(&mut self, index: usize) {
        Rc::make_mut(&mut self.talk.scenes).swap(index, index + 1);
        match self.talk.current {
            Some(current) if current == index => self.talk.current = Some(index + 1),
            Some(current) if current == index + 1 => self.talk.current = Some(index),
            _ => {}
        }
    }

    /// Makes another scene current. A take in progress then becomes a new scene, and replaces none.
    fn replace_current(&mut self, current: Option<usize>) {
        self.talk.current = current;
        if let Some(recording) = &mut self.recording {
            recording.is_retake = false;
        }
    }
}

/// What has happened on the stage since a scene was opened or a recording began.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct SceneProgress {
    /// The number of times that a scene has been opened.
    pub(crate) openings: u32,
    /// The moment at which the running clock pauses.
    pub(crate) stop: Option<Moment>,
    /// The highest position of the current branch that the audience has seen.
    pub(crate) furthest: u64,
    /// The first position of the recording from which the clock ran.
    pub(crate) played_from: Option<u64>,
    /// The position of the user's first command outside a lesson, on the way to the stage.
    pub(crate) first_command: Option<u64>,
    /// Whether the next press of the forward key skips the scene, although it is still loading.
    pub(crate) may_be_skipped: bool,
    /// Whether the walkthrough that is being searched for should open at its end.
    pub(crate) awaits_last_frame: bool,
}

/// The effect of the forward key on the current scene.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SceneStep {
    /// Plays to the take's next command, or to its end.
    Play,
    /// Skips there, because the take is playing.
    Skip,
    /// Acts as the Step button.
    Step,
    /// Opens the next scene.
    Next,
    /// Does nothing, because the talk is over.
    End,
}
