//! Tests the timeline's term bands, icons, ticks and forks, for short and very long runs.

use std::rc::Rc;
use std::time::Instant;

use cluster::history::{Branch, History, Mark, MarkKind};
use cluster::{Cluster, Command, Settings};
use expect_test::expect;
use layout::timeline::{
    EVENT_US, FittedAxis, ForkPoint, MIN_SPAN_US, SeekTarget, Strip, TimelineLayout, TimelineRun,
    TimelineUnit, TimelineView, TimelineWindow,
};
use proptest::prelude::*;
use raft::{Micros, ServerSet};
use test_support::cases::cases;
use test_support::{request, s, servers};
use text::Texts;

const PROJECTOR: Strip = Strip { width: 1500.0, marker: 38.0, font: 16.0 };
const PHONE: Strip = Strip { width: 330.0, marker: 44.0, font: 13.0 };

thread_local! {
    static TEXTS: Texts = Texts::english();
}

/// A run that records its history.
struct RecordedRun {
    history: History,
    cluster: Rc<Cluster>,
}

impl RecordedRun {
    fn new(servers: usize, seed: u64) -> Self {
        let settings = Settings { servers, seed, ..Settings::default() };
        let history = History::new(settings).expect("the settings are valid");
        let cluster = history.branch().tip().clone();
        Self { history, cluster }
    }

    /// Executes a command and returns whether it was accepted.
    fn try_apply(&mut self, command: &Command) -> bool {
        let mut after = Cluster::clone(&self.cluster);
        let mut events = Vec::new();
        if after.apply(command, &mut events).is_err() {
            return false;
        }
        // As on the page, a change of mode is recorded with the next step.
        if *command == Command::Hold {
            self.cluster = Rc::new(after);
            return true;
        }
        let (after, step_index) = (Rc::new(after), self.branch().len());
        let recorded = self.history.record(step_index, &self.cluster, command, &after, &events);
        recorded.expect("the run is within its limits");
        self.cluster = after;
        true
    }

    fn apply(&mut self, command: &Command) {
        assert!(self.try_apply(command), "{command:?}");
    }

    fn steps_until(&mut self, is_done: impl Fn(&Cluster) -> bool) {
        while !is_done(&self.cluster) {
            self.apply(&Command::Step);
        }
    }

    fn elect(&mut self) {
        self.steps_until(|cluster| cluster.leader().is_some());
    }

    fn branch(&self) -> &Branch {
        self.history.branch()
    }

    fn fitted(&self) -> TimelineUnit {
        TimelineUnit::Fitted(FittedAxis::new(self.branch()))
    }

    fn whole(&self) -> TimelineWindow {
        TimelineWindow::whole(self.cluster.now())
    }

    fn timeline(&self) -> TimelineLayout {
        TimelineLayout::new(&Texts::english(), self.branch(), self.whole(), PROJECTOR)
    }

    fn x_of_mark(&self, wanted: impl Fn(MarkKind) -> bool) -> f64 {
        let mark = self.branch().marks().find(|mark| wanted(mark.kind)).expect("the mark exists");
        self.whole().x(mark.at, PROJECTOR.width)
    }
}

fn is_near(a: f64, b: f64) -> bool {
    (a - b).abs() < 1e-6
}

#[test]
fn an_empty_run_shows_only_term_0_and_ticks() {
    let timeline = RecordedRun::new(5, 42).timeline();
    let bands: Vec<_> =
        timeline.bands.iter().map(|it| (it.terms.clone(), it.from, it.to)).collect();
    assert_eq!(bands, [(0..=0, 0.0, PROJECTOR.width)]);
    assert!(timeline.markers.is_empty() && timeline.strokes.is_empty());
    expect!["0.00 s"]
        .assert_eq(timeline.ticks[0].text.as_deref().expect("the first tick has a label"));
}

#[test]
fn a_band_marks_when_its_leader_was_elected() {
    let mut recorded = RecordedRun::new(5, 42);
    recorded.elect();
    let leader = recorded.cluster.leader().expect("a leader was elected");
    let timeline = recorded.timeline();
    let [_, band] = &timeline.bands[..] else { panic!("terms 0 and 1: {:?}", timeline.bands) };
    assert_eq!(band.terms, 1..=1);
    assert_eq!(band.leaders, ServerSet::from_iter([leader]));
    assert!(!band.is_over);
    assert!(is_near(
        band.from,
        recorded.x_of_mark(|kind| matches!(kind, MarkKind::Campaigned(..)))
    ));
    assert!(is_near(
        band.elected,
        recorded.x_of_mark(|kind| matches!(kind, MarkKind::Elected(..)))
    ));
    assert!(is_near(band.to, PROJECTOR.width), "the term is still running");
}

#[test]
fn a_split_vote_is_a_term_without_a_leader() {
    let mut recorded = RecordedRun::new(5, 42);
    recorded.elect();
    recorded.apply(&Command::SplitVote);
    recorded.steps_until(|cluster| {
        cluster.leader().is_some_and(|_| cluster.leaders().all(|leader| leader.current_term() > 2))
    });
    let timeline = recorded.timeline();
    let leaderless: Vec<_> = timeline.bands.iter().filter(|band| band.leaders.is_empty()).collect();
    let [_, band] = leaderless[..] else { panic!("one term is split: {:?}", timeline.bands) };
    assert_eq!(band.terms, 2..=2);
    assert!(band.is_over && is_near(band.elected, band.to), "the whole term is an election");
    assert!(timeline.markers.iter().any(|marker| marker.mark.kind == MarkKind::SplittingVote(2)));
}

/// A term that extends beyond the window still shows its outcome.
#[test]
fn a_term_shows_its_outcome_in_every_window() {
    let mut recorded = RecordedRun::new(5, 42);
    recorded.elect();
    recorded.steps_until(|cluster| cluster.now() > 900_000);
    let now = recorded.cluster.now();
    let window = TimelineWindow { from: now - 20_000, to: now - 10_000 };
    let timeline = TimelineLayout::new(&Texts::english(), recorded.branch(), window, PROJECTOR);
    let [band] = &timeline.bands[..] else { panic!("one term: {:?}", timeline.bands) };
    assert_eq!((band.from, band.elected, band.to), (0.0, 0.0, PROJECTOR.width));
    assert!(!band.leaders.is_empty());

    let term_start = recorded.branch().marks().find(|mark| matches!(mark.kind, MarkKind::Term(_)));
    let term_start = term_start.expect("an election started").at;
    let window = TimelineWindow { from: term_start.saturating_sub(9_000), to: term_start + 1_000 };
    let timeline = TimelineLayout::new(&Texts::english(), recorded.branch(), window, PROJECTOR);
    let [_, band] = &timeline.bands[..] else { panic!("terms 0 and 1: {:?}", timeline.bands) };
    assert!(is_near(band.elected, PROJECTOR.width), "the election ends after the window");
    assert!(!band.leaders.is_empty(), "the winner is already known");
}

#[test]
fn very_short_terms_merge_into_one_band() {
    let mut recorded = RecordedRun::new(5, 42);
    for _ in 0..60 {
        recorded.apply(&Command::Timeout(s(1)));
    }
    recorded.elect();
    recorded.steps_until(|cluster| cluster.now() > 60_000_000);
    let timeline = recorded.timeline();
    let merged: Vec<_> = timeline.bands.iter().filter(|band| band.is_merged()).collect();
    let [band] = merged[..] else { panic!("one band: {:?}", timeline.bands) };
    assert_eq!(*band.terms.start(), 1);
    assert!(*band.terms.end() >= 59, "{band:?}");
    assert!(band.leaders.is_empty() && band.to - band.from < 3.0);
}

#[test]
fn overlapping_icons_merge_into_the_most_important() {
    let mut recorded = RecordedRun::new(5, 42);
    recorded.elect();
    recorded.apply(&request("a"));
    recorded.apply(&request("b"));
    recorded.apply(&Command::Crash(s(5)));
    recorded.apply(&request("c"));
    let timeline = recorded.timeline();
    let crash = timeline.markers.iter().find(|marker| marker.mark.kind == MarkKind::Crashed(s(5)));
    let crash = crash.expect("the group shows the crash icon");
    assert!(crash.count >= 4, "{crash:?}");
    assert_eq!(crash.until, recorded.cluster.now());

    let mark = recorded.branch().marks().find(|mark| mark.kind == MarkKind::Crashed(s(5)));
    let step_index = mark.expect("it crashed").position;
    assert_eq!(crash.mark.position, step_index, "the icon links to the crash");
    assert!(recorded.branch().seek(step_index).nodes()[4].server().is_none());
}

#[test]
fn forks_are_labeled_if_the_name_fits() {
    let mut recorded = RecordedRun::new(3, 1);
    recorded.steps_until(|cluster| cluster.now() > 1_000_000);
    let places =
        [(2, 400_000, "here"), (9, 700_000, "first of two"), (10, 701_000, "second of two")];
    let forks = places.map(|(position, at, name)| ForkPoint {
        branch: recorded.branch().id(),
        position,
        at,
        name: name.into(),
    });
    let run = TimelineRun { forks: &forks, ..TimelineRun::from(recorded.branch()) };
    let layout =
        |strip| TimelineLayout::new(&Texts::english(), run.clone(), recorded.whole(), strip);
    let texts: Vec<_> = layout(PROJECTOR).flags.iter().map(|flag| flag.text.clone()).collect();
    assert_eq!(texts, [Some("here".to_owned()), Some("first of two +1".to_owned())]);
    let narrow = layout(Strip { width: 200.0, ..PHONE });
    assert!(narrow.flags.iter().all(|flag| flag.text.is_none()), "{:?}", narrow.flags);
}

#[test]
fn a_branch_marks_its_fork() {
    let mut recorded = RecordedRun::new(3, 1);
    recorded.elect();
    assert_eq!(recorded.timeline().fork, None);
    let (step_index, now) = (recorded.branch().len() / 2, recorded.cluster.now());
    recorded.history.fork(step_index);
    let at = recorded.branch().fork().expect("the branch is a fork").at;
    let fork = TimelineLayout::new(
        &Texts::english(),
        recorded.branch(),
        TimelineWindow::whole(now),
        PROJECTOR,
    )
    .fork;
    assert_eq!(fork, Some((TimelineWindow::whole(now).x(at, PROJECTOR.width), at)));
}

/// No time passes while messages are held, so on a time axis all events would coincide.
#[test]
fn an_event_axis_spreads_out_simultaneous_events() {
    let mut recorded = RecordedRun::new(3, 1);
    recorded.apply(&Command::Hold);
    for server in [1, 2, 3] {
        recorded.apply(&Command::Timeout(s(server)));
        recorded.elect();
        recorded.apply(&Command::Crash(s(server)));
        recorded.apply(&Command::Restart(s(server)));
    }
    assert_eq!(recorded.cluster.now(), 0);
    let by_time = recorded.timeline();
    assert_eq!((by_time.markers.len(), by_time.bands.len()), (1, 2), "{by_time:?}");

    let run = TimelineRun { unit: TimelineUnit::Events, ..TimelineRun::from(recorded.branch()) };
    let window = TimelineWindow::whole(recorded.branch().len() * EVENT_US);
    let timeline = TimelineLayout::new(&Texts::english(), run, window, PROJECTOR);
    assert!(timeline.markers.len() >= 6, "{:?}", timeline.markers);
    assert_eq!(timeline.bands.len(), 4);
    assert!(
        timeline.bands[1..].iter().all(|band| band.to - band.from > 200.0),
        "{:?}",
        timeline.bands
    );
    let texts: Vec<String> = timeline.ticks.into_iter().filter_map(|tick| tick.text).collect();
    expect!["event 0, event 2"].assert_eq(&texts[..2].join(", "));
}

/// The break is a minute of heartbeats, which is about an hour at the Auto speed, or of elections
/// that nobody can win.
#[test]
fn a_fitted_axis_gives_room_to_an_election_by_hand_or_after_a_break() {
    // Fixed seeds: the shares are those of typical runs.
    for seed in 0..12 {
        let (is_by_hand, is_stuck) = (seed % 2 == 0, seed % 3 == 0);
        let mut recorded = RecordedRun::new(3, seed);
        if is_stuck {
            recorded.apply(&Command::Split(vec![servers(&[1]), servers(&[2])]));
        }
        recorded.steps_until(|cluster| cluster.now() > 60_000_000);
        recorded.try_apply(&Command::Heal);
        recorded.steps_until(|cluster| cluster.now() > 62_000_000);
        let leader = recorded.cluster.leader().expect("there is a leader");
        recorded.apply(&Command::Crash(leader));
        if is_by_hand {
            recorded.apply(&Command::Hold);
            recorded.apply(&Command::Timeout(s(if leader == s(1) { 2 } else { 1 })));
        }
        recorded.elect();
        let narrowest_share = |unit: TimelineUnit| {
            let window = TimelineWindow::whole(
                unit.position(recorded.branch().len(), recorded.cluster.now()),
            );
            let run = TimelineRun { unit, ..TimelineRun::from(recorded.branch()) };
            let bands = TEXTS.with(|it| TimelineLayout::new(it, run, window, PROJECTOR)).bands;
            let last = &bands[bands.len() - 1];
            let vacancy = bands.iter().map(|it| it.to - it.vacant).fold(0.0, f64::max);
            vacancy.min(last.elected - last.from) / PROJECTOR.width
        };
        let [fitted, timed] = [recorded.fitted(), TimelineUnit::Time].map(narrowest_share);
        assert!(fitted > 0.02 && timed < 0.002, "seed {seed}: {fitted} and {timed}");
    }
}

#[test]
fn other_branches_are_flagged_at_their_forks() {
    let mut recorded = RecordedRun::new(3, 1);
    recorded.elect();
    let (first, len) = (recorded.branch().id(), recorded.branch().len());
    let before = recorded.branch().seek(3);
    let mut after = Cluster::clone(&before);
    let mut events = Vec::new();
    after.apply(&Command::Crash(s(2)), &mut events).expect("it is up");
    let crash = Command::Crash(s(2));
    let step_index = recorded.history.record(3, &before, &crash, &Rc::new(after), &events);
    assert_eq!((step_index, len > 4), (Ok(4), true));
    for (other, name) in [(first, expect!["Run 1"]), (recorded.branch().id(), expect!["Branch 2"])]
    {
        let texts = Texts::english();
        let forks = ForkPoint::all(&texts, &recorded.history);
        let run = TimelineRun { forks: &forks, ..TimelineRun::from(recorded.branch()) };
        let flags = TimelineLayout::new(&texts, run, recorded.whole(), PROJECTOR).flags;
        let [flag] = &flags[..] else { panic!("expected one fork: {flags:?}") };
        assert_eq!((flag.branch, flag.position), (other, 3));
        name.assert_eq(&flag.name);
        assert_eq!(flag.text.as_deref(), Some(&*flag.name));
        assert!(recorded.history.switch_to(first));
    }
}

#[test]
fn ticks_are_evenly_spaced_from_milliseconds_to_hours() {
    let recorded = RecordedRun::new(3, 1);
    let texts = |from: Micros, span: Micros| {
        let window = TimelineWindow { from, to: from + span };
        let ticks =
            TimelineLayout::new(&Texts::english(), recorded.branch(), window, PROJECTOR).ticks;
        assert!((3..=16).contains(&ticks.len()), "{span}: {ticks:?}");
        ticks.into_iter().filter_map(|tick| tick.text).take(2).collect::<Vec<_>>().join(", ")
    };
    expect!["1.234 s, 1.235 s"].assert_eq(&texts(1_234_000, MIN_SPAN_US));
    expect!["0.0 s, 0.1 s"].assert_eq(&texts(0, 1_000_000));
    expect!["0 s, 2 s"].assert_eq(&texts(0, 20_000_000));
    expect!["1:00, 1:10"].assert_eq(&texts(60_000_000, 120_000_000));
    expect!["0 s, 2:00:00"].assert_eq(&texts(0, 86_400_000_000));
}

#[test]
fn zooming_keeps_the_point_under_the_pointer_fixed() {
    let whole = TimelineWindow::whole(10_000_000);
    let around = 3_000_000;
    let x = whole.x(around, 1000.0);
    let mut window = whole;
    for _ in 0..40 {
        window = window.zoomed(0.7, around, whole);
        let off = window.x(around, 1000.0) - x;
        assert!(off.abs() < 1.0, "{off} off in {window:?}");
    }
    assert_eq!(window.span(), MIN_SPAN_US);
    for _ in 0..40 {
        window = window.zoomed(1.5, around, whole);
        assert!(window.to <= whole.to);
    }
    assert_eq!(window, whole);
    assert_eq!(whole.moved(3.0, whole), whole, "panning stays within the run");
}

/// Updates the view for this time and returns its window.
fn window_at(view: &mut TimelineView, now: Micros, end: Micros, playing: bool) -> TimelineWindow {
    *view = view.following(now, playing);
    view.window(end)
}

#[test]
fn the_window_follows_the_time_unless_the_user_panned_away() {
    let (mut view, end) = (TimelineView::default(), 10_000_000);
    assert_eq!(window_at(&mut view, 0, end, true), TimelineWindow::whole(end));
    view.zoom(0.1, 5_000_000, 5_000_000, end);
    let first = window_at(&mut view, 5_000_000, end, true);
    assert_eq!(window_at(&mut view, 5_100_000, end, true), first, "the window does not move");
    let next = window_at(&mut view, first.to, end, true);
    assert!(next.from > first.from && next.contains(first.to));
    assert!(window_at(&mut view, 2_000_000, end, false).contains(2_000_000));

    view.pan(3.0, 2_000_000, end);
    let away = window_at(&mut view, 2_000_000, end, false);
    assert!(!away.contains(2_000_000));
    assert_eq!(window_at(&mut view, 2_400_000, end, true), away, "playback does not move it back");
    assert!(window_at(&mut view, 1_000_000, end, false).contains(1_000_000), "a jump moves it");
    view.show_whole();
    assert_eq!(window_at(&mut view, 1_000_000, end, false), TimelineWindow::whole(end));
}

/// Generates a simulation step, a client request or a fault.
fn commands() -> impl Strategy<Value = Command> {
    let server = || (1_usize..=5).prop_map(s);
    prop_oneof![
        12 => Just(Command::Step),
        2 => Just(request("x")),
        1 => server().prop_map(Command::Crash),
        1 => server().prop_map(Command::Restart),
        1 => server().prop_map(Command::Timeout),
        1 => Just(Command::SplitVote),
        1 => Just(Command::Split(vec![servers(&[1, 2])])),
        1 => Just(Command::Heal),
    ]
}

proptest! {
    #![proptest_config(cases(64))]

    #[test]
    fn on_a_fitted_axis_the_cursor_only_advances_and_a_click_on_it_stays_there(
        seed in 0_u64..1000,
        commands in prop::collection::vec(commands(), 1..120),
        holds_from in 0_usize..120,
    ) {
        let mut recorded = RecordedRun::new(5, seed);
        let (mut steps, mut live) = (Vec::new(), Vec::new());
        for (nth, command) in commands.iter().enumerate() {
            recorded.try_apply(if nth == holds_from { &Command::Hold } else { command });
            let (step, at) = (recorded.branch().len(), recorded.cluster.now());
            steps.push((step, at));
            live.push(recorded.fitted().position(step, at));
        }
        let (unit, branch) = (recorded.fitted(), recorded.branch());
        let replayed: Vec<_> = steps.iter().map(|it| unit.position(it.0, it.1)).collect();
        prop_assert!(live.is_sorted() && replayed.is_sorted(), "{live:?} {replayed:?}");
        for position in replayed {
            let reached = match unit.target(position) {
                SeekTarget::Time(at) => unit.position(branch.position_at(at), at),
                SeekTarget::Step(step) => unit.position(step, branch.seek(step).now()),
            };
            prop_assert!(reached.abs_diff(position) < MIN_SPAN_US / 10, "{reached} for {position}");
        }
    }

    #[test]
    fn nothing_overlaps_and_no_mark_is_lost(
        seed in 0_u64..1000,
        commands in prop::collection::vec(commands(), 1..300),
        ends in (0.0..1.0, 0.0..1.0_f64),
        phone: bool,
    ) {
        let mut recorded = RecordedRun::new(5, seed);
        for command in &commands {
            recorded.try_apply(command);
        }
        let strip = if phone { PHONE } else { PROJECTOR };
        for unit in [TimelineUnit::Time, TimelineUnit::Events, recorded.fitted()] {
            let end = unit.position(recorded.branch().len(), recorded.cluster.now());
            let whole = TimelineWindow::whole(end);
            let from = (ends.0 * whole.to as f64) as Micros;
            let span = (ends.1 * (whole.to - from) as f64) as Micros;
            for window in [whole, TimelineWindow { from, to: from + span.max(MIN_SPAN_US) }] {
                check(&recorded, &unit, window, strip);
            }
        }
    }
}

fn check(recorded: &RecordedRun, unit: &TimelineUnit, window: TimelineWindow, strip: Strip) {
    let run = TimelineRun { unit: unit.clone(), ..TimelineRun::from(recorded.branch()) };
    let timeline = TEXTS.with(|texts| TimelineLayout::new(texts, run, window, strip));
    let inside = |x: f64| (-1e-6..=strip.width + 1e-6).contains(&x);

    assert!(timeline.markers.windows(2).all(|pair| pair[1].x - pair[0].x >= strip.marker - 1e-6));
    assert!(timeline.markers.iter().all(|marker| inside(marker.x - strip.marker / 2.0)));
    assert!(timeline.markers.iter().all(|marker| inside(marker.x + strip.marker / 2.0)));
    let has_no_icon = |kind: MarkKind| {
        matches!(kind, MarkKind::Term(_) | MarkKind::Campaigned(..) | MarkKind::Rejected(_))
    };
    let position = |mark: &&Mark| unit.position(mark.position, mark.at);
    let marks = recorded.branch().marks().filter(|mark| !has_no_icon(mark.kind));
    let in_window =
        marks.filter(|mark| (window.from..=window.to).contains(&position(mark))).count();
    assert_eq!(timeline.markers.iter().map(|marker| marker.count).sum::<usize>(), in_window);

    for band in &timeline.bands {
        assert!(inside(band.from) && inside(band.to), "{band:?}");
        assert!(band.from <= band.elected && band.elected <= band.to, "{band:?}");
    }
    assert!(timeline.bands.windows(2).all(|pair| {
        is_near(pair[0].to, pair[1].from) && *pair[0].terms.end() < *pair[1].terms.start()
    }));

    let texts = timeline.ticks.iter().filter_map(|tick| Some((tick.x, tick.text.as_ref()?)));
    let texts: Vec<_> = texts.map(|(x, text)| (x, x + strip.text_width(text))).collect();
    assert!(texts.iter().all(|&(from, to)| inside(from) && inside(to)));
    assert!(texts.windows(2).all(|pair| pair[0].1 < pair[1].0), "{texts:?}");
}

/// The run has a hundred thousand events and nearly the maximum number of requests.
#[test]
fn a_very_long_run_is_laid_out_quickly_with_few_shapes() {
    let start = Instant::now();
    let mut recorded = RecordedRun::new(5, 42);
    recorded.elect();
    while recorded.branch().len() < 100_000 {
        if recorded.branch().len().is_multiple_of(10) && recorded.branch().commands().len() < 9_900
        {
            recorded.try_apply(&request("x"));
        }
        recorded.apply(&Command::Step);
    }
    let build_time = start.elapsed();
    let (whole, marks) = (recorded.whole(), recorded.branch().marks().count());
    assert!(marks > 10_000, "{marks}");
    let texts = Texts::english();
    for (name, window) in [
        ("whole", whole),
        ("end", whole.zoomed(0.01, recorded.cluster.now(), whole)),
        ("closest", whole.zoomed(0.0, 5_000_000, whole)),
    ] {
        let start = Instant::now();
        let timeline = TimelineLayout::new(&texts, recorded.branch(), window, PROJECTOR);
        let layout_time = start.elapsed();
        println!("{marks} marks, {name}: {layout_time:?}; run built in {build_time:?}");
        assert!(timeline.markers.len() <= (PROJECTOR.width / PROJECTOR.marker) as usize + 1);
        assert!(timeline.strokes.len() <= (PROJECTOR.width / 3.0) as usize + 1);
        assert!(layout_time * 50 < build_time, "{name}: {layout_time:?} of {build_time:?}");
    }
}
