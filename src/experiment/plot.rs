//! The geometry of the election experiment's chart: downtime on a logarithmic x axis, and the
//! cumulative fraction of trials on the y axis. A trial's rank is its index when the trials of its
//! series are sorted by downtime.

use std::rc::Rc;

use experiment::Published;
use raft::Micros;

use super::lab::Series;

/// The axes of a chart. Coordinates are in pixels, measured from the chart's top left corner.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Plot {
    pub(super) width: f64,
    pub(super) height: f64,
    /// The font size, which determines the margins.
    pub(super) font: f64,
    /// The ticks of the x axis. There are at least two, and the axis runs from the first to the
    /// last.
    pub(super) ticks: Vec<Micros>,
}

impl Plot {
    /// Creates axes that fit all series and the corresponding results from the paper.
    pub(super) fn new(series: &[Rc<Series>], width: f64, height: f64, font: f64) -> Self {
        let extremes = |series: &Rc<Series>| {
            let measured = [0, 100].map(|percent| series.results.percentile(percent));
            let measured =
                measured.map(|it| Some(it?.downtime_us.unwrap_or(series.setup.limit_us())));
            let paper = Published::of(&series.setup);
            let paper = [paper.map(|it| it.median_ms * 1_000), paper.map(|it| it.p95_ms * 1_000)];
            measured.into_iter().chain(paper).chain([Some(series.setup.timeout.min_us)]).flatten()
        };
        let min = series.iter().flat_map(extremes).min().unwrap_or(50_000);
        let max = series.iter().flat_map(extremes).max().unwrap_or(1_000_000);
        // The ticks go 1, 2, 5, 10 and so on, from 1 ms to beyond the longest time limit.
        let all: Vec<Micros> =
            (3..10).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power))).collect();
        let first = all.iter().rposition(|tick| *tick <= min).unwrap_or(0);
        let last = all.iter().position(|tick| *tick >= max).unwrap_or(all.len() - 1);
        Self { width, height, font, ticks: all[first..=last.max(first + 1)].to_vec() }
    }

    pub(super) fn left(&self) -> f64 {
        3.7 * self.font
    }

    pub(super) fn right(&self) -> f64 {
        self.width - 1.9 * self.font
    }

    pub(super) fn x(&self, us: Micros) -> f64 {
        let (min, max) = (self.ticks[0] as f64, self.ticks[self.ticks.len() - 1] as f64);
        self.left() + (self.right() - self.left()) * (us as f64 / min).ln() / (max / min).ln()
    }

    pub(super) fn y(&self, fraction: f64) -> f64 {
        let (top, bottom) = (2.4 * self.font, self.height - 3.3 * self.font);
        bottom - (bottom - top) * fraction
    }

    /// Returns whether a tick has a label. If the ticks are close together, only powers of ten are
    /// labeled.
    pub(super) fn is_labeled(&self, tick: Micros) -> bool {
        self.x(2 * tick) - self.x(tick) >= 3.4 * self.font || 10_u64.pow(tick.ilog10()) == tick
    }

    /// Returns the position of the trial with this rank. Unfinished trials are at the end of the
    /// curve, at the time limit.
    pub(super) fn point(&self, series: &Series, rank: usize) -> (f64, f64) {
        let finished = series.results.finished();
        let us = finished.get(rank).and_then(|trial| trial.downtime_us);
        let fraction = series.cumulative_fraction(finished.len().min(rank + 1));
        (self.x(us.unwrap_or(series.setup.limit_us())), self.y(fraction))
    }

    /// Finds the trial nearest to the point `(x, y)` and returns its series and rank. Returns
    /// `None` if even that trial is too far away to be selected.
    pub(super) fn nearest<'a>(
        &self,
        series: &'a [Rc<Series>],
        (x, y): (f64, f64),
    ) -> Option<(&'a Rc<Series>, usize)> {
        let points = series.iter().flat_map(|it| ranks(it, 1_000).map(move |rank| (it, rank)));
        let distances = points.map(|(series, rank)| {
            let (px, py) = self.point(series, rank);
            ((px - x).powi(2) + (py - y).powi(2), (series, rank))
        });
        let (distance, point) = distances.min_by(|one, other| one.0.total_cmp(&other.0))?;
        (distance <= (3.0 * self.font).powi(2)).then_some(point)
    }
}

/// Chooses which of a series' trials to draw. Returns about `count` evenly spaced ranks. It also
/// returns the ranks of all the slowest trials, because their points are far apart.
pub(super) fn ranks(series: &Series, count: usize) -> impl Iterator<Item = usize> + use<> {
    let finished = series.results.finished().len();
    let (tail, end) =
        (finished.saturating_sub(count / 10), finished + series.results.unfinished().min(1));
    (0..tail).step_by(finished.div_ceil(count).max(1)).chain(tail..end)
}
