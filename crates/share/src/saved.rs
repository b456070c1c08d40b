//! The contents of a link or a run file: a *run* (the settings and timed commands that define a
//! simulation), together with its display state, bookmarks, name and attachments.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::{Bookmark, Run};
use raft::Micros;

use crate::attachments::Attachments;

/// The maximum length of a name, in bytes. Longer names are truncated when saved.
pub const MAX_NAME_BYTES: usize = 200;

/// A run with its display state, bookmarks, name and attachments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Saved {
    /// The run.
    pub run: Run,
    /// The position and the view that were on screen.
    pub shown: Shown,
    /// The bookmarks, sorted by position.
    pub bookmarks: Vec<Bookmark>,
    /// The name given by the user.
    pub name: Option<Rc<str>>,
    /// The scripts and the lesson that were loaded.
    pub attachments: Attachments,
}

impl Saved {
    /// Creates a saved run that has no bookmarks, name or attachments.
    #[must_use]
    pub fn new(run: Run, shown: Shown) -> Self {
        Self { run, shown, bookmarks: Vec::new(), name: None, attachments: Attachments::default() }
    }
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
    pub view: View,
}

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

    /// Returns the view's name in run files.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Cluster => "table",
            Self::Diagram => "diagram",
            Self::Logs => "logs",
        }
    }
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

/// Sorts bookmarks by position and keeps only the first at each position, because a run allows only
/// one bookmark per position.
pub(crate) fn sort_bookmarks(bookmarks: Vec<Bookmark>) -> Vec<Bookmark> {
    let mut ordered: Vec<Bookmark> = Vec::new();
    for bookmark in bookmarks {
        let found = ordered.binary_search_by_key(&bookmark.position, |other| other.position);
        if let Err(index) = found {
            ordered.insert(index, bookmark);
        }
    }
    ordered
}
