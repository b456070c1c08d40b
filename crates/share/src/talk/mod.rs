//! A [`Talk`]: a list of scenes. Each scene is a plain value that depends on no other scene and on no
//! branch of the history.

mod bookmarks;

use std::rc::Rc;

use cluster::history::Run;
use raft::Micros;
use script::{BuiltIn, ScenePace, SceneView};

pub(crate) use self::bookmarks::MAX_SAVED_SCENES;
use crate::saved::Moment;

/// The maximum number of scenes that can be recorded or written for one talk.
pub const MAX_SCENES: usize = 100;

/// The maximum length of a scene's note, in characters.
pub const MAX_NOTE_CHARS: usize = 4_000;

/// A talk, and the speaker's place in it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Talk {
    /// The scenes, in their running order.
    pub scenes: Rc<Vec<Scene>>,
    /// The index of the scene that the speaker has moved to last.
    pub current: Option<usize>,
}

/// One slide of a talk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scene {
    /// The name, which the audience sees.
    pub name: Rc<str>,
    /// The speaker's note, which the audience does not see.
    pub note: Rc<str>,
    /// The view in which the scene opens.
    pub view: SceneView,
    /// What the scene shows.
    pub content: SceneContent,
}

/// What a scene shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SceneContent {
    /// A recording.
    Take(Take),
    /// A lesson or a walkthrough.
    BuiltIn(BuiltIn),
}

/// The last part of a run, from `start` to `end`. The two are equal if the take is empty.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Take {
    /// The run. It has no step after `end`.
    pub run: Rc<Run>,
    /// The first frame.
    pub start: Moment,
    /// The last frame.
    pub end: Moment,
    /// The effect of the forward key.
    pub pace: ScenePace,
}

/// A scene that is being recorded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recording {
    /// The scene's name.
    pub name: Rc<str>,
    /// The empty take at which the recording began.
    pub origin: Take,
    /// Whether the take is for the current scene, rather than for a new one after it.
    pub is_retake: bool,
    /// Whether the recording began by closing the current scene's lesson or walkthrough.
    pub has_closed_built_in: bool,
}

impl Talk {
    /// Returns the index of the last scene with a take, up to and including the current one.
    #[must_use]
    pub fn latest_take(&self) -> Option<usize> {
        self.scenes.iter().take(self.next_index()).rposition(|scene| scene.take().is_some())
    }

    /// Returns the current scene.
    #[must_use]
    pub fn current_scene(&self) -> Option<&Scene> {
        self.scenes.get(self.current?)
    }

    /// Returns the index after that of the current scene, which is where a new scene goes.
    #[must_use]
    pub fn next_index(&self) -> usize {
        self.current.map_or(0, |current| current + 1)
    }

    /// Returns the scene after the current one.
    #[must_use]
    pub fn next_scene(&self) -> Option<&Scene> {
        self.scenes.get(self.next_index())
    }

    /// Returns the talk without the speaker's notes.
    #[must_use]
    pub fn without_notes(&self) -> Self {
        let scenes = self.scenes.iter().map(|scene| Scene { note: Rc::default(), ..scene.clone() });
        Self { scenes: Rc::new(scenes.collect()), current: self.current }
    }
}

impl Scene {
    /// Returns the take, unless the scene is a lesson or a walkthrough.
    #[must_use]
    pub fn take(&self) -> Option<&Take> {
        match &self.content {
            SceneContent::Take(take) => Some(take),
            SceneContent::BuiltIn(_) => None,
        }
    }
}

impl Moment {
    /// Returns the position and the time, by which moments are ordered.
    #[must_use]
    pub fn point(self) -> (u64, Micros) {
        (self.position, self.at)
    }
}
