//! Which runs are drawn: the one that is looked at, and one that it is compared with.

use std::rc::Rc;

use cluster::history::{Branch, BranchId, History};
use layout::Space;
use layout::diagram::{Difference, Geometry, first_difference, shared_rows};
use yew::prelude::*;

use super::run::{DrawnRun, RunKey};

/// Where there is less room than this, in multiples of the font size, two runs don't fit side by
/// side.
const TWO_RUNS_REM: f64 = 48.0;

/// The runs of a diagram.
pub(super) struct Runs {
    /// The one that is looked at.
    pub(super) here: DrawnRun,
    /// The one it is compared with.
    pub(super) other: Option<DrawnRun>,
    /// Where the two part.
    pub(super) difference: Option<Difference>,
    /// Those that are drawn, from left to right.
    pub(super) shown: Vec<DrawnRun>,
    /// Whether only one of the two has room, and the other can be shown instead.
    pub(super) can_swap: bool,
    /// Compares with another run, or with none.
    pub(super) compare: Callback<Option<BranchId>>,
    /// Shows the other run instead.
    pub(super) swap: Callback<()>,
}

/// The run that is looked at, and the one that somebody has chosen beside it.
#[hook]
pub(super) fn use_runs(history: &History, space: Space) -> Runs {
    let chosen = use_state_eq(|| None::<BranchId>);
    let swapped = use_state_eq(|| false);
    let here = DrawnRun(history.branch().clone());
    let other = chosen.and_then(|id| history.get(id)).cloned().map(DrawnRun);
    let other = other.filter(|run| run.0.id() != here.0.id());
    let difference = use_difference(history, &here, other.as_ref());
    let side_by_side = space.width >= space.rem * TWO_RUNS_REM;
    let shown = match &other {
        None => vec![here.clone()],
        Some(run) if side_by_side => vec![here.clone(), run.clone()],
        Some(run) if *swapped => vec![run.clone()],
        Some(_) => vec![here.clone()],
    };
    let can_swap = other.is_some() && !side_by_side;
    let compare = Callback::from(move |id| chosen.set(id));
    let swap = Callback::from(move |()| swapped.set(!*swapped));
    Runs { here, other, difference, shown, can_swap, compare, swap }
}

impl Runs {
    /// The one whose events are told: the one that is looked at, unless only the other one has room.
    pub(super) fn explained(&self) -> &DrawnRun {
        &self.shown[0]
    }

    /// How many rows the longest of them has.
    pub(super) fn len(&self) -> u64 {
        self.shown.iter().map(|run| run.0.len()).max().unwrap_or(0)
    }

    /// Where everything lies, with a lane for each of at least so many servers.
    pub(super) fn geometry(&self, space: Space, servers: usize) -> Geometry {
        let lanes = self.shown.iter().map(|run| run.0.tip().nodes().len());
        let lanes = lanes.max().unwrap_or(0).max(servers);
        Geometry::new((space.width / self.shown.len() as f64).floor(), space.rem, lanes)
    }
}

/// A cached comparison: the key and length of each run, and their first difference.
type Compared = (RunKey, u64, RunKey, u64, Difference);

/// Where two runs part. Found once, it stays there.
#[hook]
fn use_difference(
    history: &History,
    here: &DrawnRun,
    other: Option<&DrawnRun>,
) -> Option<Difference> {
    let known = use_mut_ref(|| None::<Compared>);
    let other = other?;
    let (one, two) = (&here.0, &other.0);
    let mut known = known.borrow_mut();
    if let Some((our_key, our_len, their_key, their_len, difference)) = *known
        && (our_key, their_key) == (here.key(), other.key())
    {
        let in_both = |row: u64| row < our_len.min(their_len);
        let stays = matches!(difference, Difference::At(row) if in_both(row));
        if stays || (our_len, their_len) == (one.len(), two.len()) {
            return Some(difference);
        }
    }
    let all: Vec<Rc<Branch>> = history.branches().into_iter().cloned().collect();
    let difference = first_difference(one, two, shared_rows(&all, one, two));
    *known = Some((here.key(), one.len(), other.key(), two.len(), difference));
    Some(difference)
}
