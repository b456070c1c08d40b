//! Selects the runs that the space-time diagram draws: the history's current branch and,
//! optionally, a second branch for comparison.

use std::rc::Rc;

use cluster::history::{Branch, BranchId, History};
use layout::Space;
use layout::diagram::{Difference, Geometry, first_difference, shared_rows};
use yew::prelude::*;

use super::run::{DiagramRun, RunKey};

/// The minimum width for two runs side by side, in rem.
const TWO_RUNS_REM: f64 = 48.0;

/// The runs in a diagram.
pub(super) struct Runs {
    /// The current branch.
    pub(super) current: DiagramRun,
    /// The branch to compare it with.
    pub(super) other: Option<DiagramRun>,
    /// The first difference between the two branches.
    pub(super) difference: Option<Difference>,
    /// The runs to draw, from left to right.
    pub(super) shown: Vec<DiagramRun>,
    /// Whether there is room for only one of the two runs, so the user has to switch between them.
    pub(super) can_swap: bool,
    /// The callback that selects the branch to compare with.
    pub(super) compare: Callback<Option<BranchId>>,
    /// The callback that switches to the other run.
    pub(super) swap: Callback<()>,
}

/// Returns the current branch and the one that the user has chosen for comparison.
#[hook]
pub(super) fn use_runs(history: &History, space: Space) -> Runs {
    let compared_id = use_state_eq(|| None::<BranchId>);
    let swapped = use_state_eq(|| false);
    let current = DiagramRun(history.branch().clone());
    let other = compared_id.and_then(|id| history.get(id)).cloned().map(DiagramRun);
    let other = other.filter(|run| run.0.id() != current.0.id());
    let difference = use_difference(history, &current, other.as_ref());
    let side_by_side = space.width >= space.rem * TWO_RUNS_REM;
    let shown = match &other {
        None => vec![current.clone()],
        Some(run) if side_by_side => vec![current.clone(), run.clone()],
        Some(run) if *swapped => vec![run.clone()],
        Some(_) => vec![current.clone()],
    };
    let can_swap = other.is_some() && !side_by_side;
    let compare = Callback::from(move |id| compared_id.set(id));
    let swap = Callback::from(move |()| swapped.set(!*swapped));
    Runs { current, other, difference, shown, can_swap, compare, swap }
}

impl Runs {
    /// Returns the leftmost run, which is the one that the tooltip and the row labels describe.
    pub(super) fn primary(&self) -> &DiagramRun {
        &self.shown[0]
    }

    /// Returns the number of rows in the longest run.
    pub(super) fn len(&self) -> u64 {
        self.shown.iter().map(|run| run.0.len()).max().unwrap_or(0)
    }

    /// Returns the layout, with at least `servers` lanes.
    pub(super) fn geometry(&self, space: Space, servers: usize) -> Geometry {
        let lanes = self.shown.iter().map(|run| run.0.tip().nodes().len());
        let lanes = lanes.max().unwrap_or(0).max(servers);
        Geometry::new((space.width / self.shown.len() as f64).floor(), space.rem, lanes)
    }
}

/// A cached comparison: the key and length of each run, and their first difference.
type CachedDifference = (RunKey, u64, RunKey, u64, Difference);

/// Returns the first difference between two runs. The result is cached. A run can only grow at its
/// end, so once we find a difference in a row that exists in both runs, the result can never
/// change. Any other result is recomputed when a run grows.
#[hook]
fn use_difference(
    history: &History,
    current: &DiagramRun,
    other: Option<&DiagramRun>,
) -> Option<Difference> {
    let cached = use_mut_ref(|| None::<CachedDifference>);
    let other = other?;
    let (one, two) = (&current.0, &other.0);
    let mut cached = cached.borrow_mut();
    if let Some((our_key, our_len, their_key, their_len, difference)) = *cached
        && (our_key, their_key) == (current.key(), other.key())
    {
        let in_both = |row: u64| row < our_len.min(their_len);
        let is_final = matches!(difference, Difference::At(row) if in_both(row));
        if is_final || (our_len, their_len) == (one.len(), two.len()) {
            return Some(difference);
        }
    }
    let all: Vec<Rc<Branch>> = history.branches().into_iter().cloned().collect();
    let difference = first_difference(one, two, shared_rows(&all, one, two));
    *cached = Some((current.key(), one.len(), other.key(), two.len(), difference));
    Some(difference)
}
