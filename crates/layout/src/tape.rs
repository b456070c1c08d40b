//! The tape: the axis of terms of the paper (Figure 5), and what happened along it.
//!
//! Everything lies in a [`TapeWindow`] on a strip so many pixels wide. There are never more shapes than
//! the strip has room for, however long the run is: what lies too near becomes one.
//!
//! While the clock runs the axis is the time. Where it stands, all that is done would lie at one place:
//! there the axis counts events ([`TapeUnit`]).

use std::ops::RangeInclusive;
use std::rc::Rc;

use cluster::history::{Branch, BranchId, History, Mark, MarkKind};
use raft::{Micros, ServerSet, Term};
use text::{Texts, key};

/// The shortest span of time that the tape shows.
pub const MIN_SPAN_US: Micros = 10_000;

/// The whole of a run that has just begun.
const SHORTEST_WHOLE_US: Micros = 200_000;

/// Bands narrower than this become one, in pixels.
const MIN_BAND_PX: f64 = 2.0;

/// How far apart the strokes lie that say where exactly something happened, in pixels.
const STROKE_PX: f64 = 3.0;

/// How wide a letter is at most, as a share of the font size: digits and small letters.
const LETTER_SHARE: f64 = 0.53;

/// From where a window that follows a time shows it, and up to where, as eighths of the window.
const FOLLOWED_AT: [u64; 2] = [1, 7];

/// How far apart ticks lie: 1 ms to 6 h.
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

/// How far apart ticks lie where events are counted.
const TICK_STEPS_EVENTS: [u64; 19] = [
    1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
    200_000, 500_000, 1_000_000,
];

/// The unit of the tape's axis.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum TapeUnit {
    /// Microseconds.
    #[default]
    Time,
    /// Events, each as wide as [`EVENT_US`].
    Events,
}

/// How much room an event takes where events are counted: as much as so many microseconds.
pub const EVENT_US: Micros = 10_000;

impl TapeUnit {
    /// Where a moment lies on the axis.
    #[must_use]
    pub fn position(self, place: u64, at: Micros) -> Micros {
        match self {
            Self::Time => at,
            Self::Events => place * EVENT_US,
        }
    }
}

/// The span that the tape shows, by what its axis counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TapeWindow {
    /// At the left end.
    pub from: Micros,
    /// At the right end.
    pub to: Micros,
}

impl TapeWindow {
    /// All of a run that goes up to `end`, and some room. It stays as it is while `end` grows a
    /// little.
    #[must_use]
    pub fn whole(end: Micros) -> Self {
        let step = end.max(SHORTEST_WHOLE_US).next_power_of_two() / 8;
        Self { from: 0, to: (end.max(SHORTEST_WHOLE_US) / step + 1) * step }
    }

    /// The last `span` before `now`, and some room.
    #[must_use]
    pub fn last(span: Micros, now: Micros) -> Self {
        let [_, at] = FOLLOWED_AT;
        let from = now.saturating_sub(span / 8 * at);
        Self { from, to: from + span.max(MIN_SPAN_US) }
    }

    /// How much time it shows.
    #[must_use]
    pub fn span(self) -> Micros {
        self.to - self.from
    }

    /// Whether this time is in it.
    #[must_use]
    pub fn contains(self, at: Micros) -> bool {
        (self.from..self.to).contains(&at)
    }

    /// Moved as far as it has to be to show this time.
    #[must_use]
    pub fn showing(self, at: Micros) -> Self {
        if self.contains(at) {
            return self;
        }
        let [early, late] = FOLLOWED_AT;
        let eighths = if at < self.from { early } else { late };
        let from = at.saturating_sub(self.span() / 8 * eighths);
        Self { from, to: from + self.span() }
    }

    /// Shows so many times as much time; `around` stays where it is. Never more than `whole`.
    #[must_use]
    pub fn zoomed(self, times: f64, around: Micros, whole: Self) -> Self {
        let span = ((self.span() as f64 * times) as Micros).max(MIN_SPAN_US);
        if span >= whole.span() {
            return whole;
        }
        let share = around.saturating_sub(self.from) as f64 / self.span() as f64;
        let before = (share.min(1.0) * span as f64) as Micros;
        let from = around.saturating_sub(before);
        Self { from, to: from + span }.within(whole)
    }

    /// Moved by this share of its span; never out of `whole`.
    #[must_use]
    pub fn moved(self, share: f64, whole: Self) -> Self {
        let by = (self.span() as f64 * share) as i64;
        let from = self.from.saturating_add_signed(by);
        Self { from, to: from + self.span() }.within(whole)
    }

    fn within(self, whole: Self) -> Self {
        let from = self.from.min(whole.to.saturating_sub(self.span()));
        Self { from, to: from + self.span() }
    }

    /// Where a time lies on a strip of this width; it may lie outside.
    #[must_use]
    pub fn x(self, at: Micros, width: f64) -> f64 {
        (at as f64 - self.from as f64) * width / self.span() as f64
    }

    /// The time at a place of a strip of this width; outside of it, at its nearest end.
    #[must_use]
    pub fn time(self, x: f64, width: f64) -> Micros {
        let share = (x / width.max(1.0)).clamp(0.0, 1.0);
        self.from + (share * self.span() as f64) as Micros
    }
}

/// Which window is looked through.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct TapeView {
    unit: TapeUnit,
    /// Nothing for the whole run.
    window: Option<TapeWindow>,
    /// The time that was shown when the window was moved away from it.
    left: Option<Micros>,
}

impl TapeView {
    /// The view on an axis that counts this; on another one than before it shows the whole run.
    #[must_use]
    pub fn on_axis(self, unit: TapeUnit) -> Self {
        if self.unit == unit { self } else { Self { unit, ..Self::default() } }
    }

    /// The view once this time is shown. It follows the time, but not while the clock runs on
    /// elsewhere.
    #[must_use]
    pub fn following(self, now: Micros, playing: bool) -> Self {
        let stays = self.left.is_some_and(|left| playing || left == now);
        match self.window {
            Some(window) if !stays || window.contains(now) => {
                Self { window: Some(window.showing(now)), left: None, ..self }
            }
            _ => self,
        }
    }

    /// The window, of a run that goes up to `end`.
    #[must_use]
    pub fn window(&self, end: Micros) -> TapeWindow {
        self.window.unwrap_or(TapeWindow::whole(end))
    }

    /// Shows the whole run.
    pub fn show_whole(&mut self) {
        *self = Self { window: None, left: None, ..*self };
    }

    /// Shows the last `span` before `now`.
    pub fn show_last(&mut self, span: Micros, now: Micros) {
        *self = Self { window: Some(TapeWindow::last(span, now)), left: None, ..*self };
    }

    /// Shows so many times as much time; `around` stays where it is.
    pub fn zoom(&mut self, times: f64, around: Micros, now: Micros, end: Micros) {
        let window = self.window(end).zoomed(times, around, TapeWindow::whole(end));
        self.look_through(window, now, end);
    }

    /// Moves by this share of what is shown.
    pub fn pan(&mut self, share: f64, now: Micros, end: Micros) {
        let window = self.window(end).moved(share, TapeWindow::whole(end));
        self.look_through(window, now, end);
    }

    fn look_through(&mut self, window: TapeWindow, now: Micros, end: Micros) {
        let part = (window != TapeWindow::whole(end)).then_some(window);
        let left = (!window.contains(now)).then_some(now);
        *self = Self { window: part, left, ..*self };
    }
}

/// The strip that the tape is drawn on.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Strip {
    /// How wide it is, in pixels.
    pub width: f64,
    /// How much room a sign takes, in pixels.
    pub sign: f64,
    /// The size of its letters, in pixels.
    pub font: f64,
}

impl Strip {
    /// How wide a text is at most, in pixels.
    #[must_use]
    pub fn text_width(&self, text: &str) -> f64 {
        text::letters(text) as f64 * LETTER_SHARE * self.font
    }

    /// The first of these texts that has room; none is ever cut.
    #[must_use]
    pub fn fitting(&self, texts: &[String], room: f64) -> Option<String> {
        texts.iter().find(|text| self.text_width(text) <= room).cloned()
    }

    /// Where the middle of a sign lies that is never cut.
    fn middle(&self, x: f64) -> f64 {
        x.clamp(self.sign / 2.0, (self.width - self.sign / 2.0).max(self.sign / 2.0))
    }
}

/// A term, or several that are too short to be told apart.
#[derive(Clone, PartialEq, Debug)]
pub struct Band {
    /// The first and the last of its terms.
    pub terms: RangeInclusive<Term>,
    /// Where the band begins, in pixels.
    pub from: f64,
    /// Its right end; that of the strip if its end has not come.
    pub to: f64,
    /// Where the election ends; where nobody was elected, the right end.
    pub elected: f64,
    /// The servers that were elected.
    pub leaders: ServerSet,
    /// Whether its end has come.
    pub is_over: bool,
}

impl Band {
    /// Whether it stands for several terms.
    #[must_use]
    pub fn is_merged(&self) -> bool {
        self.terms.start() < self.terms.end()
    }
}

/// One or several marks that lie too near to be told apart.
#[derive(Clone, PartialEq, Debug)]
pub struct MarkGroup {
    /// The middle of the sign.
    pub x: f64,
    /// The most important of them, the first of its kind.
    pub mark: Mark,
    /// How many there are.
    pub count: usize,
    /// When the last of them was.
    pub until: Micros,
}

/// A time on the axis.
#[derive(Clone, PartialEq, Debug)]
pub struct Tick {
    /// Where it lies.
    pub x: f64,
    /// The label; `None` where there is no room.
    pub text: Option<String>,
}

/// A place where another run parts from this one, or this one parted from another.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Parting {
    /// How many moments they share.
    pub place: u64,
    /// The virtual time.
    pub at: Micros,
    /// The other run.
    pub branch: BranchId,
    /// The other run's name.
    pub name: Rc<str>,
}

impl Parting {
    /// Where runs part from the one that is looked at, in order.
    #[must_use]
    pub fn all(texts: &Texts, history: &History) -> Vec<Self> {
        let here = history.branch();
        let name = |branch: &Branch| Rc::from(explain::branch_name(texts, branch));
        let origin = here.fork().and_then(|fork| {
            let other = history.get(fork.branch)?;
            Some(Self { place: fork.place, at: fork.at, branch: fork.branch, name: name(other) })
        });
        let others = history.branches().into_iter().filter_map(|other| {
            let fork = other.fork().filter(|fork| fork.branch == here.id())?;
            Some(Self { place: fork.place, at: fork.at, branch: other.id(), name: name(other) })
        });
        let mut all: Vec<Self> = origin.into_iter().chain(others).collect();
        all.sort_by_key(|parting| parting.place);
        all
    }
}

/// A bookmark, or another run that parts here; or several that lie too near to be told apart.
#[derive(Clone, PartialEq, Debug)]
pub struct Flag {
    /// Where its pole stands.
    pub x: f64,
    /// How many moments had been.
    pub place: u64,
    /// The virtual time.
    pub at: Micros,
    /// The name of the bookmark, or of the other run.
    pub name: Rc<str>,
    /// The run that parts here; `None` for a bookmark.
    pub branch: Option<BranchId>,
    /// How many there are.
    pub count: usize,
    /// The label; `None` where there is no room.
    pub text: Option<String>,
}

/// Everything on the tape but the cursor.
#[derive(Clone, PartialEq, Debug)]
pub struct Tape {
    /// The terms.
    pub bands: Vec<Band>,
    /// The signs for the run's marks, grouped so that no two overlap.
    pub signs: Vec<MarkGroup>,
    /// The exact positions of the marks.
    pub strokes: Vec<f64>,
    /// The bookmarks.
    pub flags: Vec<Flag>,
    /// The times.
    pub ticks: Vec<Tick>,
    /// Where the run left another one.
    pub fork: Option<(f64, Micros)>,
}

/// A run as the tape shows it.
#[derive(Clone, Copy, Debug)]
pub struct TapeRun<'a> {
    /// The run.
    pub branch: &'a Branch,
    /// Where others part from it, in order.
    pub partings: &'a [Parting],
    /// The unit of the axis.
    pub unit: TapeUnit,
}

impl<'a> From<&'a Branch> for TapeRun<'a> {
    /// By time, without the other runs.
    fn from(branch: &'a Branch) -> Self {
        Self { branch, partings: &[], unit: TapeUnit::Time }
    }
}

impl<'a> TapeRun<'a> {
    fn position(&self, mark: &Mark) -> Micros {
        self.unit.position(mark.place, mark.at)
    }

    /// The marks from a position on.
    fn marks_from(&self, from: Micros) -> Box<dyn Iterator<Item = &'a Mark> + 'a> {
        match self.unit {
            TapeUnit::Time => Box::new(self.branch.marks_between(from, Micros::MAX)),
            // Places are counted from 1: the one just before has no mark of its own.
            TapeUnit::Events => {
                Box::new(self.branch.marks_after(from.div_ceil(EVENT_US).saturating_sub(1)))
            }
        }
    }

    /// The marks in a window that have a sign.
    fn signs_in(&self, window: TapeWindow) -> impl Iterator<Item = &'a Mark> {
        let (unit, marks) = (self.unit, self.marks_from(window.from));
        let in_window = move |mark: &&Mark| unit.position(mark.place, mark.at) <= window.to;
        marks.take_while(in_window).filter(has_sign)
    }

    /// Where the term began that there is at a position.
    fn term_at(&self, position: Micros) -> Option<&'a Mark> {
        let begins = |mark: &&Mark| matches!(mark.kind, MarkKind::Term(_));
        match self.unit {
            TapeUnit::Time => self.branch.marks_between(0, position).rev().find(begins),
            TapeUnit::Events => {
                self.branch.marks_before(position / EVENT_US + 1).rev().find(begins)
            }
        }
    }
}

impl Tape {
    /// Lays out the part of a run that lies in `window` on a strip.
    #[must_use]
    pub fn new<'a>(
        texts: &Texts,
        run: impl Into<TapeRun<'a>>,
        window: TapeWindow,
        strip: Strip,
    ) -> Self {
        let run = &run.into();
        let flags = flags(run, window, strip);
        let fork = run.branch.fork().map(|fork| (run.unit.position(fork.place, fork.at), fork.at));
        let fork = fork.filter(|&(position, _)| window.contains(position));
        Self {
            bands: bands(&spans(run, window), window, strip),
            signs: signs(run, window, strip),
            strokes: strokes(run, window, strip),
            ticks: ticks(texts, run.unit, window, strip, &flags),
            fork: fork.map(|(position, at)| (window.x(position, strip.width), at)),
            flags,
        }
    }
}

/// A term, by its positions on the axis.
struct TermSpan {
    term: Term,
    from: Micros,
    /// When the next one began.
    to: Option<Micros>,
    /// When somebody was elected.
    elected: Option<Micros>,
    leaders: ServerSet,
}

/// The terms in a window, and how they ended.
fn spans(run: &TapeRun<'_>, window: TapeWindow) -> Vec<TermSpan> {
    let first = run.term_at(window.from).map_or(window.from, |mark| run.position(mark));
    let mut spans: Vec<TermSpan> = Vec::new();
    for mark in run.marks_from(first) {
        let position = run.position(mark);
        let decided = |span: &TermSpan| span.elected.is_some();
        if position > window.to && spans.last().is_none_or(decided) {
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
                spans.push(TermSpan { term, from, to: None, elected: None, leaders });
            }
            MarkKind::Elected(server, term) => {
                if let Some(span) = spans.iter_mut().rev().find(|span| span.term == term) {
                    span.elected.get_or_insert(position);
                    span.leaders.insert(server);
                }
            }
            _ => {}
        }
    }
    spans
}

fn bands(spans: &[TermSpan], window: TapeWindow, strip: Strip) -> Vec<Band> {
    let x = |at: Micros| window.x(at, strip.width).clamp(0.0, strip.width);
    let mut bands: Vec<Band> = Vec::new();
    for span in spans {
        let (from, to) = (x(span.from), span.to.map_or(strip.width, x));
        let narrow = |from: f64, to: f64| to - from < MIN_BAND_PX;
        // A short term joins those before it, as long as they are short too.
        if let Some(last) = bands.last_mut()
            && narrow(from, to)
            && (last.is_merged() || narrow(last.from, last.to))
        {
            let terms = *last.terms.start()..=span.term;
            let leaders = ServerSet::default();
            let is_over = span.to.is_some();
            *last = Band { terms, from: last.from, to, elected: to, leaders, is_over };
            continue;
        }
        bands.push(Band {
            terms: span.term..=span.term,
            from,
            to,
            // Votes can arrive when the next term has begun already.
            elected: span.elected.map_or(to, |at| x(at).min(to)),
            leaders: span.leaders,
            is_over: span.to.is_some(),
        });
    }
    bands
}

/// The more important a mark is, the higher; 0 for those that have no sign of their own.
fn importance(kind: MarkKind) -> u8 {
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
        MarkKind::Asked(_) => 2,
        MarkKind::Committed(..) => 1,
        // The band says so, or the column beside the table.
        MarkKind::Term(_) | MarkKind::Stood(..) | MarkKind::Refused(_) => 0,
    }
}

fn has_sign(mark: &&Mark) -> bool {
    importance(mark.kind) > 0
}

fn signs(run: &TapeRun<'_>, window: TapeWindow, strip: Strip) -> Vec<MarkGroup> {
    let mut signs: Vec<MarkGroup> = Vec::new();
    for mark in run.signs_in(window) {
        let x = strip.middle(window.x(run.position(mark), strip.width));
        match signs.last_mut().filter(|sign| x - sign.x < strip.sign) {
            Some(sign) => {
                sign.count += 1;
                sign.until = mark.at;
                if importance(mark.kind) > importance(sign.mark.kind) {
                    sign.mark = *mark;
                }
            }
            None => signs.push(MarkGroup { x, mark: *mark, count: 1, until: mark.at }),
        }
    }
    signs
}

fn strokes(run: &TapeRun<'_>, window: TapeWindow, strip: Strip) -> Vec<f64> {
    let mut strokes: Vec<f64> = Vec::new();
    for mark in run.signs_in(window) {
        let x = window.x(run.position(mark), strip.width);
        if strokes.last().is_none_or(|last| x - last >= STROKE_PX) {
            strokes.push(x);
        }
    }
    strokes
}

fn flags(run: &TapeRun<'_>, window: TapeWindow, strip: Strip) -> Vec<Flag> {
    let flag = |(place, at, name): (u64, Micros, &Rc<str>), branch| {
        let position = run.unit.position(place, at);
        let x = strip.middle(window.x(position, strip.width));
        let flag = Flag { x, place, at, name: name.clone(), branch, count: 1, text: None };
        window.contains(position).then_some(flag)
    };
    let bookmarks = run.branch.bookmarks().iter();
    let bookmarks = bookmarks.filter_map(|it| flag((it.place, it.at, &it.name), None));
    let partings = run.partings.iter();
    let partings = partings.filter_map(|it| flag((it.place, it.at, &it.name), Some(it.branch)));
    let mut all: Vec<Flag> = bookmarks.chain(partings).collect();
    all.sort_by(|a, b| a.x.total_cmp(&b.x));
    let mut flags: Vec<Flag> = Vec::new();
    for flag in all {
        match flags.last_mut().filter(|last| flag.x - last.x < strip.sign) {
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
        flag.text = strip.fitting(&[text], end - flag.x - strip.sign);
    }
    flags
}

fn ticks(
    texts: &Texts,
    unit: TapeUnit,
    window: TapeWindow,
    strip: Strip,
    flags: &[Flag],
) -> Vec<Tick> {
    let (steps, unit_us, longest): (&[Micros], _, _) = match unit {
        TapeUnit::Time => (&TICK_STEPS_US, 1, "00:00:00 s".to_owned()),
        TapeUnit::Events => (&TICK_STEPS_EVENTS, EVENT_US, event_text(texts, window.to / EVENT_US)),
    };
    let widest = strip.text_width(&longest);
    let room = |step: Micros| (step * unit_us) as f64 * strip.width / window.span() as f64;
    let fitting = steps.iter().copied().find(|&step| room(step) >= 1.2 * widest);
    let step = fitting.unwrap_or(steps[steps.len() - 1]) * unit_us;
    let written = |position: Micros| match unit {
        TapeUnit::Time => tick_text(texts, position, step),
        TapeUnit::Events => event_text(texts, position / EVENT_US),
    };
    let flag_end = |flag: &Flag| {
        let text = flag.text.as_deref().unwrap_or_default();
        flag.x + strip.sign + strip.text_width(text)
    };
    let times = (window.from.div_ceil(step)..=window.to / step).map(|nth| nth * step);
    times
        .map(|at| {
            let (x, text) = (window.x(at, strip.width), written(at));
            let end = x + strip.text_width(&text) + strip.font / 2.0;
            let free = |flag: &Flag| end < flag.x || x > flag_end(flag);
            let has_room = end <= strip.width && flags.iter().all(free);
            Tick { x, text: has_room.then_some(text) }
        })
        .collect()
}

fn event_text(texts: &Texts, number: u64) -> String {
    texts.with(key!("tape-event"), &[("number", number.into())])
}

/// A time with as many digits as such a step needs.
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
