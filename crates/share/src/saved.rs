//! A saved run, together with its display state.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::{Bookmark, Run};
use raft::Micros;

/// The most bytes of a name; what is longer is written without its end.
pub const MAX_NAME_BYTES: usize = 200;

/// A run, with the moment that was shown and its bookmarks.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Saved {
    /// The run.
    pub run: Run,
    /// The moment and the view that were shown.
    pub shown: Shown,
    /// The places with a name, in their order.
    pub bookmarks: Vec<Bookmark>,
    /// The name that the run was given.
    pub name: Option<Rc<str>>,
}

/// The display state of a run: the place shown, and how. The time is not checked against the place:
/// the code that shows it lets no moment pass on the way there.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Shown {
    /// How many moments had been; at most as many as there are.
    pub place: u64,
    /// The virtual time.
    pub at: Micros,
    /// Whether the clock ran.
    pub mode: Mode,
    /// The view in which the cluster was shown.
    pub view: View,
}

/// A view of the cluster on the page.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum View {
    /// Sheets round a table, and notes between them.
    #[default]
    Table,
    /// A line a server, and arrows between them.
    Diagram,
    /// The logs, one below the other.
    Logs,
}

impl View {
    /// All of them. In links they are told by their place here, which never changes.
    pub const ALL: [Self; 3] = [Self::Table, Self::Diagram, Self::Logs];

    /// The name that files use.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Table => "table",
            Self::Diagram => "diagram",
            Self::Logs => "logs",
        }
    }
}

/// The beginning of a name, if all of it is too long.
pub(super) fn short(name: &str) -> String {
    const DOTS: &str = "…";
    if name.len() <= MAX_NAME_BYTES {
        return name.to_string();
    }
    let end = name.floor_char_boundary(MAX_NAME_BYTES - DOTS.len());
    name[..end].to_string() + DOTS
}

/// The bookmarks as a branch keeps them: in order, one a place.
pub(super) fn in_order(bookmarks: Vec<Bookmark>) -> Vec<Bookmark> {
    let mut ordered: Vec<Bookmark> = Vec::new();
    for bookmark in bookmarks {
        let place = ordered.binary_search_by_key(&bookmark.place, |other| other.place);
        if let Err(place) = place {
            ordered.insert(place, bookmark);
        }
    }
    ordered
}
