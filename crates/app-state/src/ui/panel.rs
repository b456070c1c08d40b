//! The panels that can be opened.

use raft::ServerId;

/// A panel that appears next to the stage or covers it. The *stage* is the drawing of the cluster.
/// At most one panel is open at a time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Panel {
    /// The editor for network partitions.
    Split,
    /// The settings for a new cluster.
    NewCluster,
    /// The part of Help that lists the keyboard shortcuts.
    Keys,
    /// The part of Help that explains the symbols.
    Legend,
    /// The clients' requests.
    Requests,
    /// The scenes of the talk.
    Talk,
    /// The cluster membership.
    Members,
    /// The options that can be changed during a run.
    Settings,
    /// The rules that can be disabled.
    Rules,
    /// The branches of the history.
    Branches,
    /// The links and files for sharing the run.
    Share,
    /// The list of lessons.
    Lessons,
    /// The lesson plan, which also shows the user's progress.
    Plan,
    /// The exam on Raft logs.
    Exam,
    /// The election experiment.
    Experiment,
    /// The lobby of a shared room.
    Room,
    /// The printable materials for the pen-and-paper role-play. This panel fills the whole page.
    Props,
    /// The inspector for one server.
    Server(ServerId),
}

impl Panel {
    /// Returns whether the panel only gives information, so that a room's participant may open it.
    #[must_use]
    pub fn is_read_only(self) -> bool {
        matches!(self, Self::Keys | Self::Legend | Self::Requests)
    }

    /// Returns whether the panel hides the stage, in which case the stage's shortcuts are disabled.
    #[must_use]
    pub fn covers_stage(self) -> bool {
        matches!(
            self,
            Self::Lessons | Self::Plan | Self::Exam | Self::Experiment | Self::Room | Self::Props
        )
    }
}
