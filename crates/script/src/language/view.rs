//! The views of the page, which a bookmark remembers.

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

/// What the page shows of a cluster at a bookmark.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct SceneView {
    /// The view of the cluster.
    pub main: View,
    /// Whether the role diagram is shown above it.
    pub shows_roles: bool,
}

impl SceneView {
    /// The word for the role diagram in scripts.
    pub(crate) const ROLES: &str = "roles";
}
