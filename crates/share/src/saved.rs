//! The contents of a link or a run file: a *run* (the settings and timed commands that define a
//! simulation), together with its display state, bookmarks, name and attachments.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::Run;
use raft::Micros;
use script::{BuiltIn, MAX_NAME_BYTES, ScenePace, SceneView};

use crate::attachments::Attachments;

/// The number of steps that a branch's length is increased by when branches share a work limit.
const MIN_BRANCH_WEIGHT: u64 = 1_000;

/// A run with its display state, bookmarks, name and attachments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Saved {
    /// The run.
    pub run: Run,
    /// The position and the view that were on screen.
    pub shown: Shown,
    /// The bookmarks on this run, sorted by position.
    pub bookmarks: Vec<SavedBookmark>,
    /// The name given by the user.
    pub name: Option<Rc<str>>,
    /// The scripts and the lesson that were loaded.
    pub attachments: Attachments,
    /// The other branches that have bookmarks. They have no attachments or branches themselves.
    pub other_branches: Vec<Self>,
}

impl Saved {
    /// Creates a saved run that has no bookmarks, name or attachments.
    #[must_use]
    pub fn new(run: Run, shown: Shown) -> Self {
        let (bookmarks, other_branches) = (Vec::new(), Vec::new());
        Self {
            run,
            shown,
            bookmarks,
            name: None,
            attachments: Attachments::default(),
            other_branches,
        }
    }

    /// Returns the part of `max_work` that one of the other branches may use in its replay.
    pub(crate) fn share_of_work(&self, branch: &Self, max_work: usize) -> usize {
        let weight = |branch: &Self| branch.run.steps + MIN_BRANCH_WEIGHT;
        let total: u64 = self.other_branches.iter().map(weight).sum();
        (max_work as u64 * weight(branch) / total) as usize
    }
}

/// A moment of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Moment {
    /// The number of steps before it.
    pub position: u64,
    /// The virtual time.
    pub at: Micros,
    /// The clock mode.
    pub mode: Mode,
}

/// The saved form of a [scene](crate::Scene), which starts at this position of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedBookmark {
    /// The name given by the user.
    pub name: Rc<str>,
    /// The number of steps before the bookmark.
    pub position: u64,
    /// The virtual time.
    pub at: Micros,
    /// The clock mode, or `None` for the one in which the run reached the position.
    pub mode: Option<Mode>,
    /// The view in which the cluster is shown.
    pub view: SceneView,
    /// The key by which the bookmarks of all branches are sorted. Equal keys keep their order.
    pub order: u32,
    /// Whether this is the current scene.
    pub is_current: bool,
    /// The speaker's note.
    pub note: Rc<str>,
    /// The end of the take, or `None` if it runs to the next bookmark.
    pub end: Option<Moment>,
    /// The pace of the take.
    pub pace: ScenePace,
    /// What the scene shows instead of a take.
    pub built_in: Option<BuiltIn>,
}

/// The display state of a run: which point in the run was on screen, and in which view.
///
/// The time need not be consistent with the position. The page first seeks to the position. It then
/// advances the clock toward the saved time, stopping early if it would otherwise reach the next
/// event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Shown {
    /// The position: the number of simulation steps that had happened. It is at most the
    /// length of the run.
    pub position: u64,
    /// The virtual time.
    pub at: Micros,
    /// Whether the clock was running or paused.
    pub mode: Mode,
    /// The view in which the cluster was shown.
    pub view: SceneView,
}

/// Truncates a name to [`MAX_NAME_BYTES`], ending it with an ellipsis if it was longer.
pub(crate) fn truncate_name(name: &str) -> String {
    const ELLIPSIS: &str = "…";
    if name.len() <= MAX_NAME_BYTES {
        return name.to_string();
    }
    let end = name.floor_char_boundary(MAX_NAME_BYTES - ELLIPSIS.len());
    name[..end].to_string() + ELLIPSIS
}

/// Sorts bookmarks by position, and keeps the order of those that share one.
pub(crate) fn sort_bookmarks(bookmarks: Vec<SavedBookmark>) -> Vec<SavedBookmark> {
    let mut sorted: Vec<SavedBookmark> = Vec::new();
    for bookmark in bookmarks {
        let index = sorted.partition_point(|other| other.position <= bookmark.position);
        sorted.insert(index, bookmark);
    }
    sorted
}
