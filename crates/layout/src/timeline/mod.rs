//! Lays out the timeline, which shows a run's terms as bands, as in Figure 5 of the paper. Icons
//! along the bands show the run's *marks*, which are notable events such as crashes and elections.
//! A cursor points to the current time.
//!
//! The visible part of the run is a [`TimelineWindow`], and it is drawn on a [`Strip`] of a given
//! width. Items that are too close together are merged, so the number of shapes is bounded by the
//! width no matter how long the run is.
//!
//! A [`TimelineUnit`] maps the simulation steps to the axis.

mod unit;

use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

use cluster::history::{Branch, BranchId, History, Mark, MarkKind};
use raft::{Micros, ServerSet, Term};
use text::{Texts, key};

pub use self::unit::{EVENT_US, FittedAxis, SeekTarget, TimelineUnit};

/// The shortest time span that the timeline shows.
pub const MIN_SPAN_US: Micros = 10_000;

/// The shortest time span that is shown when the user views the whole run. It matters only when a
/// run has just begun.
const MIN_FULL_SPAN_US: Micros = 200_000;

/// Adjacent bands are merged if they are narrower than this many pixels.
const MIN_BAND_PX: f64 = 2.0;

/// The minimum distance between two strokes, in pixels. A stroke is a thin line that shows exactly
/// where a mark is.
const STROKE_PX: f64 = 3.0;

/// The maximum width of a digit or lowercase letter, relative to the font size.
const CHAR_WIDTH_EM: f64 = 0.53;

/// Where the cursor ends up after the window jumps to follow it, in eighths of the window's width.
/// The first value is for a backward jump, and the second is for a forward jump.
const CURSOR_EIGHTHS: [u64; 2] = [1, 7];

/// The possible tick intervals on a time axis, from 1 ms to 6 h.
const TICK_STEPS_US: [Micros; 25] = [
    1_000,
    2_000,
    5_000,
    10_000,
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    SECOND_US,
    2 * SECOND_US,
    5 * SECOND_US,
    10 * SECOND_US,
    20 * SECOND_US,
    30 * SECOND_US,
    MINUTE_US,
    2 * MINUTE_US,
    5 * MINUTE_US,
    10 * MINUTE_US,
    20 * MINUTE_US,
    30 * MINUTE_US,
    HOUR_US,
    2 * HOUR_US,
    3 * HOUR_US,
    6 * HOUR_US,
];

const SECOND_US: Micros = 1_000_000;
const MINUTE_US: Micros = 60 * SECOND_US;
const HOUR_US: Micros = 60 * MINUTE_US;

/// The possible tick intervals on an axis that counts simulation steps.
const TICK_STEPS_EVENTS: [u64; 19] = [
    1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
    200_000, 500_000, 1_000_000,
];

/// The visible range of the axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimelineWindow {
    /// The position at the left edge.
    pub from: Micros,
    /// The position at the right edge.
    pub to: Micros,
}

impl TimelineWindow {
    /// Returns a window that shows a whole run, from its start to `end`. The window extends a
    /// little further, so that it does not have to change every time `end` grows.
    #[must_use]
    pub fn whole(end: Micros) -> Self {
        let step = end.max(MIN_FULL_SPAN_US).next_power_of_two() / 8;
        Self { from: 0, to: (end.max(MIN_FULL_SPAN_US) / step + 1) * step }
    }

    /// Returns the window's length.
    #[must_use]
    pub fn span(self) -> Micros {
        self.to - self.from
    }

    /// Returns whether the window contains this position.
    #[must_use]
    pub fn contains(self, at: Micros) -> bool {
        (self.from..self.to).contains(&at)
    }

    /// Moves the window, if necessary, so that it contains `at`.
    #[must_use]
    pub(crate) fn showing(self, at: Micros) -> Self {
        if self.contains(at) {
            return self;
        }
        let [early, late] = CURSOR_EIGHTHS;
        let eighths = if at < self.from { early } else { late };
        let from = at.saturating_sub(self.span() / 8 * eighths);
        Self { from, to: from + self.span() }
    }

    /// Scales the span by `factor`, keeping `around` fixed. The result stays within `whole`.
    #[must_use]
    pub fn zoomed(self, factor: f64, around: Micros, whole: Self) -> Self {
        let span = ((self.span() as f64 * factor) as Micros).max(MIN_SPAN_US);
        if span >= whole.span() {
            return whole;
        }
        let fraction = around.saturating_sub(self.from) as f64 / self.span() as f64;
        let before = (fraction.min(1.0) * span as f64) as Micros;
        let from = around.saturating_sub(before);
        Self { from, to: from + span }.within(whole)
    }

    /// Pans by this fraction of the span. The result stays within `whole`.
    #[must_use]
    pub fn moved(self, fraction: f64, whole: Self) -> Self {
        let by = (self.span() as f64 * fraction) as i64;
        let from = self.from.saturating_add_signed(by);
        Self { from, to: from + self.span() }.within(whole)
    }

    fn within(self, whole: Self) -> Self {
        let from = self.from.min(whole.to.saturating_sub(self.span()));
        Self { from, to: from + self.span() }
    }

    /// Converts a position to an x coordinate on a strip of this width. The result may be outside
    /// the strip.
    #[must_use]
    pub fn x(self, at: Micros, width: f64) -> f64 {
        (at as f64 - self.from as f64) * width / self.span() as f64
    }

    /// Converts an x coordinate on a strip of this width to a position, clamped to the window.
    #[must_use]
    pub fn time(self, x: f64, width: f64) -> Micros {
        let fraction = (x / width.max(1.0)).clamp(0.0, 1.0);
        self.from + (fraction * self.span() as f64) as Micros
    }
}

/// The zoom and pan state of the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct TimelineView {
    /// The visible window, or `None` for the whole run.
    window: Option<TimelineWindow>,
    /// The position of the cursor when the user panned away from it. This is `None` once the window
    /// follows the cursor again.
    panned_away_at: Option<Micros>,
}

impl TimelineView {
    /// Updates the view for the current time. The window normally follows the cursor. If the user
    /// has panned away from the cursor, the window stays put. It starts following again when the
    /// cursor comes back into view, or when the user moves the cursor while playback is paused.
    #[must_use]
    pub fn following(self, now: Micros, playing: bool) -> Self {
        let is_pinned = self.panned_away_at.is_some_and(|at| playing || at == now);
        match self.window {
            Some(window) if !is_pinned || window.contains(now) => {
                Self { window: Some(window.showing(now)), panned_away_at: None }
            }
            _ => self,
        }
    }

    /// Returns the visible window for a run that ends at `end`.
    #[must_use]
    pub fn window(&self, end: Micros) -> TimelineWindow {
        self.window.unwrap_or(TimelineWindow::whole(end))
    }

    /// Shows the whole run.
    pub fn show_whole(&mut self) {
        *self = Self::default();
    }

    /// Scales the span by `factor`, keeping `around` fixed.
    pub fn zoom(&mut self, factor: f64, around: Micros, now: Micros, end: Micros) {
        let window = self.window(end).zoomed(factor, around, TimelineWindow::whole(end));
        self.set_window(window, now, end);
    }

    /// Pans by this fraction of the visible span.
    pub fn pan(&mut self, fraction: f64, now: Micros, end: Micros) {
        let window = self.window(end).moved(fraction, TimelineWindow::whole(end));
        self.set_window(window, now, end);
    }

    fn set_window(&mut self, window: TimelineWindow, now: Micros, end: Micros) {
        let part = (window != TimelineWindow::whole(end)).then_some(window);
        let panned_away_at = (!window.contains(now)).then_some(now);
        *self = Self { window: part, panned_away_at };
    }
}

/// The dimensions of the strip that the timeline is drawn on.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Strip {
    /// The width in pixels.
    pub width: f64,
    /// The width of an event icon in pixels.
    pub marker: f64,
    /// The font size in pixels.
    pub font: f64,
}

impl Strip {
    /// Returns an upper bound on the width of `text`, in pixels.
    #[must_use]
    pub fn text_width(&self, text: &str) -> f64 {
        text::display_width(text) as f64 * CHAR_WIDTH_EM * self.font
    }

    /// Returns the first string in `texts` that fits in `available` pixels. Strings are never
    /// truncated.
    #[must_use]
    pub fn first_that_fits(&self, texts: &[String], available: f64) -> Option<String> {
        texts.iter().find(|text| self.text_width(text) <= available).cloned()
    }

    /// Clamps an icon's center so that the whole icon is on the strip.
    fn clamp_icon_center(&self, x: f64) -> f64 {
        x.clamp(self.marker / 2.0, (self.width - self.marker / 2.0).max(self.marker / 2.0))
    }
}

/// A term, or several consecutive terms that are too short to draw separately.
#[derive(Clone, PartialEq, Debug)]
pub struct Band {
    /// The first and last term in the band.
    pub terms: RangeInclusive<Term>,
    /// The left edge in pixels.
    pub from: f64,
    /// The right edge, which is the end of the strip if the term is still running.
    pub to: f64,
    /// The x coordinate at which a leader was elected, or the right edge if the term had no leader.
    pub elected: f64,
    /// The x coordinates from the election until the term's leader crashed or stepped down. The range
    /// extends beyond the right edge while the leader has not heard of the next term.
    pub in_office: Range<f64>,
    /// The x coordinate from which no server leads although the term had a leader, or the right edge.
    pub vacant: f64,
    /// The servers that were elected.
    pub leaders: ServerSet,
    /// Whether the term has ended.
    pub is_over: bool,
}

impl Band {
    /// Returns whether the band covers several terms.
    #[must_use]
    pub fn is_merged(&self) -> bool {
        self.terms.start() < self.terms.end()
    }
}

/// A mark, or several that are too close together to draw separately.
#[derive(Clone, PartialEq, Debug)]
pub struct MarkGroup {
    /// The center of the icon.
    pub x: f64,
    /// The mark with the highest priority in the group. In a tie, the earliest one wins.
    pub mark: Mark,
    /// The number of marks in the group.
    pub count: usize,
    /// The time of the last mark.
    pub until: Micros,
}

/// A tick on the axis.
#[derive(Clone, PartialEq, Debug)]
pub struct Tick {
    /// The x coordinate.
    pub x: f64,
    /// The label, or `None` if it does not fit.
    pub text: Option<String>,
}

/// A point where the run's history forks. Either another branch splits off from the current branch
/// here, or the current branch splits off from its parent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ForkPoint {
    /// The number of steps that the two branches share.
    pub position: u64,
    /// The virtual time.
    pub at: Micros,
    /// The other branch.
    pub branch: BranchId,
    /// The other branch's name.
    pub name: Rc<str>,
}

impl ForkPoint {
    /// Returns the forks of the current branch, in order.
    #[must_use]
    pub fn all(texts: &Texts, history: &History) -> Vec<Self> {
        let current = history.branch();
        let name = |branch: &Branch| Rc::from(explain::branch_name(texts, branch));
        let origin = current.fork().and_then(|fork| {
            let other = history.get(fork.branch)?;
            Some(Self {
                position: fork.position,
                at: fork.at,
                branch: fork.branch,
                name: name(other),
            })
        });
        let others = history.branches().into_iter().filter_map(|other| {
            let fork = other.fork().filter(|fork| fork.branch == current.id())?;
            Some(Self {
                position: fork.position,
                at: fork.at,
                branch: other.id(),
                name: name(other),
            })
        });
        let mut all: Vec<Self> = origin.into_iter().chain(others).collect();
        cluster::sort_by_key(&mut all, |fork_point| fork_point.position);
        all
    }
}

/// A fork, or several that are too close together to draw separately.
#[derive(Clone, PartialEq, Debug)]
pub struct Flag {
    /// The x coordinate of the flagpole.
    pub x: f64,
    /// The number of simulation steps before the flag.
    pub position: u64,
    /// The virtual time.
    pub at: Micros,
    /// The name of the other branch.
    pub name: Rc<str>,
    /// The other branch.
    pub branch: BranchId,
    /// The number of forks merged into this flag.
    pub count: usize,
    /// The label, or `None` if it does not fit.
    pub text: Option<String>,
}

/// Everything on the timeline except the cursor.
#[derive(Clone, PartialEq, Debug)]
pub struct TimelineLayout {
    /// The terms.
    pub bands: Vec<Band>,
    /// The icons for the run's marks, grouped so that no two overlap.
    pub markers: Vec<MarkGroup>,
    /// The x coordinates of the thin lines that show exactly where the marks are.
    pub strokes: Vec<f64>,
    /// The forks.
    pub flags: Vec<Flag>,
    /// The ticks of the axis.
    pub ticks: Vec<Tick>,
    /// The x coordinate and time at which this branch forked from its parent.
    pub fork: Option<(f64, Micros)>,
}

/// The input for laying out a timeline.
#[derive(Clone, Debug)]
pub struct TimelineRun<'a> {
    /// The branch to show.
    pub branch: &'a Branch,
    /// The branch's forks, in order.
    pub forks: &'a [ForkPoint],
    /// The unit of the axis.
    pub unit: TimelineUnit,
}

impl<'a> From<&'a Branch> for TimelineRun<'a> {
    /// Uses a time axis and shows no forks.
    fn from(branch: &'a Branch) -> Self {
        Self { branch, forks: &[], unit: TimelineUnit::Time }
    }
}

impl<'a> TimelineRun<'a> {
    fn position(&self, mark: &Mark) -> Micros {
        self.unit.position(mark.position, mark.at)
    }

    /// Returns the marks at or after a position.
    fn marks_from(&self, from: Micros) -> Box<dyn Iterator<Item = &'a Mark> + '_> {
        match self.unit {
            TimelineUnit::Fitted(_) => {
                Box::new(self.branch.marks().skip_while(move |mark| self.position(mark) < from))
            }
            TimelineUnit::Time => Box::new(self.branch.marks_between(from, Micros::MAX)),
            // Subtract 1, because `marks_after` excludes the position that it is given. The
            // subtraction saturates at 0, which is harmless because there is never a mark at
            // position 0.
            TimelineUnit::Events => {
                Box::new(self.branch.marks_after(from.div_ceil(EVENT_US).saturating_sub(1)))
            }
        }
    }

    /// Returns the marks inside `window`, skipping those that have no icon.
    fn markers_in(&self, window: TimelineWindow) -> impl Iterator<Item = &'a Mark> {
        let (unit, marks) = (&self.unit, self.marks_from(window.from));
        let in_window = move |mark: &&Mark| unit.position(mark.position, mark.at) <= window.to;
        marks.take_while(in_window).filter(has_marker)
    }

    /// Finds the term that is current at `position`, and returns the mark at the start of that
    /// term.
    fn term_at(&self, position: Micros) -> Option<&'a Mark> {
        let starts_term = |mark: &&Mark| matches!(mark.kind, MarkKind::Term(_));
        match self.unit {
            TimelineUnit::Fitted(_) => {
                let terms = self.branch.marks().filter(starts_term);
                terms.take_while(|mark| self.position(mark) <= position).last()
            }
            TimelineUnit::Time => self.branch.marks_between(0, position).rev().find(starts_term),
            TimelineUnit::Events => {
                self.branch.marks_before(position / EVENT_US + 1).rev().find(starts_term)
            }
        }
    }
}

impl TimelineLayout {
    /// Lays out the part of a run that is inside `window`.
    #[must_use]
    pub fn new<'a>(
        texts: &Texts,
        run: impl Into<TimelineRun<'a>>,
        window: TimelineWindow,
        strip: Strip,
    ) -> Self {
        let run = &run.into();
        let flags = flags(run, window, strip);
        let fork =
            run.branch.fork().map(|fork| (run.unit.position(fork.position, fork.at), fork.at));
        let fork = fork.filter(|&(position, _)| window.contains(position));
        Self {
            bands: term_bands(run, window, strip),
            markers: markers(run, window, strip),
            strokes: strokes(run, window, strip),
            ticks: ticks(texts, &run.unit, window, strip, &flags),
            fork: fork.map(|(position, at)| (window.x(position, strip.width), at)),
            flags,
        }
    }
}

/// Returns the bands of the terms inside `window`.
pub(crate) fn term_bands(run: &TimelineRun<'_>, window: TimelineWindow, strip: Strip) -> Vec<Band> {
    bands(&spans(run, window), window, strip)
}

/// A term's extent on the axis.
struct TermSpan {
    term: Term,
    from: Micros,
    /// The start of the next term.
    to: Option<Micros>,
    /// The position at which a leader was first elected.
    elected: Option<Micros>,
    /// The position at which the term's last leader stopped leading.
    led_until: Micros,
    leaders: ServerSet,
}

/// Returns the terms that overlap a window, with their outcomes.
fn spans(run: &TimelineRun<'_>, window: TimelineWindow) -> Vec<TermSpan> {
    let first = run.term_at(window.from).map_or(window.from, |mark| run.position(mark));
    let mut spans: Vec<TermSpan> = Vec::new();
    // No mark starts term 0, in which a new cluster waits for its first timeout.
    let is_new = run.branch.start().nodes().iter().all(|it| it.persistent().current_term == 0);
    if is_new && run.term_at(window.from).is_none() {
        let leaders = ServerSet::default();
        spans.push(TermSpan { term: 0, from: 0, to: None, elected: None, led_until: 0, leaders });
    }
    for mark in run.marks_from(first) {
        let position = run.position(mark);
        let has_leader = |span: &TermSpan| span.elected.is_some();
        if position > window.to && spans.last().is_none_or(has_leader) {
            break;
        }
        match mark.kind {
            MarkKind::Term(term) => {
                if let Some(last) = spans.last_mut() {
                    last.to = Some(position);
                }
                if position > window.to {
                    break;
                }
                let (from, leaders) = (position, ServerSet::default());
                spans.push(TermSpan {
                    term,
                    from,
                    to: None,
                    elected: None,
                    led_until: from,
                    leaders,
                });
            }
            MarkKind::Elected(server, term) => {
                if let Some(span) = spans.iter_mut().rev().find(|span| span.term == term) {
                    span.elected.get_or_insert(position);
                    span.leaders.insert(server);
                    let end = run.branch.step_down_from(mark.position, server);
                    let end = end.map_or(Micros::MAX, |(place, at)| run.unit.position(place, at));
                    span.led_until = span.led_until.max(end);
                }
            }
            _ => {}
        }
    }
    spans
}

fn bands(spans: &[TermSpan], window: TimelineWindow, strip: Strip) -> Vec<Band> {
    let x = |at: Micros| window.x(at, strip.width).clamp(0.0, strip.width);
    let mut bands: Vec<Band> = Vec::new();
    // A leader of an earlier term may outlast this one.
    let mut led_until = 0;
    for span in spans {
        led_until = span.led_until.max(led_until);
        let (from, to) = (x(span.from), span.to.map_or(strip.width, x));
        let is_narrow = |from: f64, to: f64| to - from < MIN_BAND_PX;
        // Merge a short term into the previous band if that band also consists of short terms.
        if let Some(last) = bands.last_mut()
            && is_narrow(from, to)
            && (last.is_merged() || is_narrow(last.from, last.to))
        {
            let terms = *last.terms.start()..=span.term;
            let leaders = ServerSet::default();
            let is_over = span.to.is_some();
            *last = Band {
                terms,
                from: last.from,
                to,
                elected: to,
                in_office: to..to,
                vacant: to,
                leaders,
                is_over,
            };
            continue;
        }
        bands.push(Band {
            terms: span.term..=span.term,
            from,
            to,
            // A candidate can win after the next term has already begun, so clamp to the band's
            // end.
            elected: span.elected.map_or(to, |at| x(at).min(to)),
            in_office: span.elected.map_or(to..to, |at| x(at)..x(span.led_until)),
            vacant: span.elected.map_or(to, |_| x(led_until).min(to)),
            leaders: span.leaders,
            is_over: span.to.is_some(),
        });
    }
    bands
}

/// Returns a mark's priority within a group, or 0 if it has no icon.
fn priority(kind: MarkKind) -> u8 {
    match kind {
        MarkKind::Violated(_) => 9,
        MarkKind::Crashed(_) => 8,
        MarkKind::Split(_) | MarkKind::Cut(..) => 7,
        MarkKind::SplittingVote(_) => 6,
        MarkKind::Elected(..) => 5,
        MarkKind::Restarted(_)
        | MarkKind::Paused(_)
        | MarkKind::Resumed(_)
        | MarkKind::Healed
        | MarkKind::LinkHealed(..) => 4,
        MarkKind::Members(_) | MarkKind::Transfer(..) | MarkKind::Settings => 3,
        MarkKind::Requested(_) => 2,
        MarkKind::Committed(..) => 1,
        // The bands or the event history already show these.
        MarkKind::Term(_) | MarkKind::Campaigned(..) | MarkKind::Rejected(_) => 0,
    }
}

fn has_marker(mark: &&Mark) -> bool {
    priority(mark.kind) > 0
}

fn markers(run: &TimelineRun<'_>, window: TimelineWindow, strip: Strip) -> Vec<MarkGroup> {
    let mut markers: Vec<MarkGroup> = Vec::new();
    for mark in run.markers_in(window) {
        let x = strip.clamp_icon_center(window.x(run.position(mark), strip.width));
        match markers.last_mut().filter(|marker| x - marker.x < strip.marker) {
            Some(marker) => {
                marker.count += 1;
                marker.until = mark.at;
                if priority(mark.kind) > priority(marker.mark.kind) {
                    marker.mark = *mark;
                    marker.x = x;
                }
            }
            None => markers.push(MarkGroup { x, mark: *mark, count: 1, until: mark.at }),
        }
    }
    markers
}

fn strokes(run: &TimelineRun<'_>, window: TimelineWindow, strip: Strip) -> Vec<f64> {
    let mut strokes: Vec<f64> = Vec::new();
    for mark in run.markers_in(window) {
        let x = window.x(run.position(mark), strip.width);
        if strokes.last().is_none_or(|last| x - last >= STROKE_PX) {
            strokes.push(x);
        }
    }
    strokes
}

fn flags(run: &TimelineRun<'_>, window: TimelineWindow, strip: Strip) -> Vec<Flag> {
    let flag = |fork: &ForkPoint| {
        let ForkPoint { branch, position, at, name } = fork.clone();
        let on_axis = run.unit.position(position, at);
        let x = strip.clamp_icon_center(window.x(on_axis, strip.width));
        let flag = Flag { x, position, at, name, branch, count: 1, text: None };
        window.contains(on_axis).then_some(flag)
    };
    let mut all: Vec<Flag> = run.forks.iter().filter_map(flag).collect();
    cluster::sort_by_key(&mut all, |flag| flag.x);
    let mut flags: Vec<Flag> = Vec::new();
    for flag in all {
        match flags.last_mut().filter(|last| flag.x - last.x < strip.marker) {
            Some(last) => last.count += 1,
            None => flags.push(flag),
        }
    }
    let ends: Vec<f64> = flags.iter().skip(1).map(|flag| flag.x).chain([strip.width]).collect();
    for (flag, end) in flags.iter_mut().zip(ends) {
        let text = match flag.count {
            1 => flag.name.to_string(),
            count => format!("{} +{}", flag.name, count - 1),
        };
        flag.text = strip.first_that_fits(&[text], end - flag.x - strip.marker);
    }
    flags
}

fn ticks(
    texts: &Texts,
    unit: &TimelineUnit,
    window: TimelineWindow,
    strip: Strip,
    flags: &[Flag],
) -> Vec<Tick> {
    let flag_end = |flag: &Flag| {
        let text = flag.text.as_deref().unwrap_or_default();
        flag.x + strip.marker + strip.text_width(text)
    };
    let tick = |(position, text): (Micros, String)| {
        let x = window.x(position, strip.width);
        let end = x + strip.text_width(&text) + strip.font / 2.0;
        let is_clear_of = |flag: &Flag| end < flag.x || x > flag_end(flag);
        let has_room = end <= strip.width && flags.iter().all(is_clear_of);
        Tick { x, text: has_room.then_some(text) }
    };
    tick_labels(texts, unit, window, strip).into_iter().map(tick).collect()
}

/// Returns the position and the label of each tick.
pub(crate) fn tick_labels(
    texts: &Texts,
    unit: &TimelineUnit,
    window: TimelineWindow,
    strip: Strip,
) -> Vec<(Micros, String)> {
    let spacing = |longest: &str| {
        (1.2 * strip.text_width(longest) * window.span() as f64 / strip.width) as Micros
    };
    let time_spacing = spacing("00:00:00 s");
    let multiples = |steps: &[Micros], spacing: Micros| {
        let step = *steps.iter().find(|step| **step > spacing).unwrap_or(&steps[steps.len() - 1]);
        (window.from.div_ceil(step)..=window.to / step).map(move |nth| (nth * step, step))
    };
    match unit {
        TimelineUnit::Time => multiples(&TICK_STEPS_US, time_spacing)
            .map(|(at, step)| (at, tick_text(texts, at, step)))
            .collect(),
        TimelineUnit::Events => {
            let label = |position| event_text(texts, position / EVENT_US);
            let steps = TICK_STEPS_EVENTS.map(|step| step * EVENT_US);
            multiples(&steps, spacing(&label(window.to))).map(|(it, _)| (it, label(it))).collect()
        }
        TimelineUnit::Fitted(axis) => {
            let mut knots: Vec<_> = axis.times().filter(|it| window.contains(it.0)).collect();
            knots.dedup_by(|next, kept| next.0 - kept.0 < time_spacing || next.1 == kept.1);
            knots.into_iter().map(|(position, at)| (position, explain::time(texts, at))).collect()
        }
    }
}

fn event_text(texts: &Texts, number: u64) -> String {
    texts.with(key!("timeline-event"), &[("number", number.into())])
}

/// Formats a time with as many digits as the tick interval needs.
fn tick_text(texts: &Texts, at: Micros, step: Micros) -> String {
    let (seconds, us) = (at / SECOND_US, at % SECOND_US);
    let (minutes, hours) = (seconds / 60, seconds / 3600);
    let parts =
        |decimals: String| explain::in_seconds(texts, explain::decimal(texts, seconds, &decimals));
    match step {
        _ if step < 10_000 => parts(format!("{:03}", us / 1_000)),
        _ if step < 100_000 => parts(format!("{:02}", us / 10_000)),
        _ if step < SECOND_US => parts(format!("{}", us / 100_000)),
        _ if minutes == 0 => explain::in_seconds(texts, seconds.to_string()),
        _ if hours == 0 => format!("{minutes}:{:02}", seconds % 60),
        _ => format!("{hours}:{:02}:{:02}", minutes % 60, seconds % 60),
    }
}
