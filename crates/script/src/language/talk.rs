//! What a script says about the scenes of a talk.

use raft::BrokenRules;

use crate::limits::MAX_NAME_BYTES;

/// A view of the cluster on the page.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum View {
    /// The main view, in which messages travel between server cards.
    #[default]
    Cluster,
    /// A sequence diagram: one lifeline per server and one arrow per message.
    Diagram,
    /// The servers' logs, aligned by index.
    Logs,
}

impl View {
    /// All views. Links identify a view by its index in this array, so the order must never change.
    pub const ALL: [Self; 3] = [Self::Cluster, Self::Diagram, Self::Logs];

    /// Returns the view's name in scripts.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Diagram => "diagram",
            Self::Logs => "logs",
        }
    }
}

/// The way in which the page shows a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct SceneView {
    /// The view of the cluster.
    pub main: View,
    /// Whether the role diagram is shown above it.
    pub shows_roles: bool,
    /// Whether the side column is hidden.
    pub is_wide: bool,
}

impl From<View> for SceneView {
    fn from(main: View) -> Self {
        Self { main, ..Self::default() }
    }
}

/// The effect of the forward key on a scene.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum ScenePace {
    /// It plays to the next command, or to the end.
    #[default]
    Play,
    /// It acts as the Step button.
    Step,
}

/// A part of the course that a scene shows instead of a run of its own.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum BuiltIn {
    /// The lesson with this ID.
    Lesson(String),
    /// The walkthrough of what breaks without these rules.
    Walkthrough(BrokenRules),
}

impl BuiltIn {
    /// Returns the lesson with this ID, or `None` if no lesson can have it.
    #[must_use]
    pub fn lesson(id: &str) -> Option<Self> {
        let is_word = id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        (is_word && (1..=MAX_NAME_BYTES).contains(&id.len())).then(|| Self::Lesson(id.to_owned()))
    }
}

/// A line that describes a talk. It has no effect on the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TalkLine {
    /// Ends the previous scene and begins the next.
    Bookmark {
        /// The scene's name.
        name: String,
        /// Its view.
        view: SceneView,
        /// Its pace.
        pace: ScenePace,
        /// What it shows instead of the lines that follow.
        built_in: Option<BuiltIn>,
    },
    /// Adds a line to the latest scene's note.
    Note(String),
    /// Ends a scene. The lines up to the next bookmark belong to none.
    End,
}
