//! Tests the space-time diagram: arrows and symbols are drawn in the right places, and any range of
//! rows looks the same as in the full diagram.

use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

use cluster::history::{Branch, History};
use cluster::{Cluster, Command, EnvelopeId, EventKind, Loss, Settings};
use expect_test::{Expect, expect};
use layout::Point;
use layout::diagram::{
    Arrow, BLOCK_ROWS, Color, Difference, Drawing, End, Extent, Geometry, Heading, LIGHT,
    LaneSymbol, MAX_CONTENT_PX, PAGE, REACH, Row, RowCache, Shape, Side, arrows, draw,
    first_difference, lane_symbols, picture, shared_rows, strip,
};
use raft::ServerId;
use test_support::cases::seeds;
use test_support::{granted, request, s, servers, value};
use text::{Texts, key};

/// A run that records its history.
struct RecordedRun {
    history: History,
    cluster: Rc<Cluster>,
    position: u64,
}

impl RecordedRun {
    fn of(servers: usize) -> Self {
        Self::with(Settings { servers, ..Settings::default() })
    }

    fn with(settings: Settings) -> Self {
        let history = History::new(settings).expect("the settings are valid");
        let cluster = history.branch().tip().clone();
        Self { history, cluster, position: 0 }
    }

    fn in_hold_mode(servers: usize) -> Self {
        let mut run = Self::of(servers);
        run.set_mode(&Command::Hold);
        run
    }

    /// Applies a mode change, which is not recorded as a step and so gets no row.
    fn set_mode(&mut self, command: &Command) {
        let mut cluster = Cluster::clone(&self.cluster);
        cluster.apply(command, &mut Vec::new()).expect("a mode change is always accepted");
        self.cluster = Rc::new(cluster);
    }

    /// Executes a command and returns its row.
    #[track_caller]
    fn apply(&mut self, command: Command) -> u64 {
        let (before, mut events) = (self.cluster.clone(), Vec::new());
        let mut after = Cluster::clone(&before);
        if let Err(rejection) = after.apply(&command, &mut events) {
            panic!("{command:?} was rejected: {rejection}");
        }
        let after = Rc::new(after);
        let recorded = self.history.record(self.position, &before, &command, &after, &events);
        self.position = recorded.expect("the run is short");
        self.cluster = after;
        self.position - 1
    }

    fn steps(&mut self, count: usize) {
        for _ in 0..count {
            self.apply(Command::Step);
        }
    }

    fn go_to(&mut self, position: u64) {
        self.cluster = self.branch().seek(position);
        self.position = position;
    }

    fn branch(&self) -> &Rc<Branch> {
        self.history.branch()
    }

    /// Returns the first message in flight between two servers.
    #[track_caller]
    fn message(&self, from: usize, to: usize) -> EnvelopeId {
        let mut envelopes = self.cluster.network().envelopes().iter();
        let found = envelopes.find(|message| (message.from, message.to) == (s(from), s(to)));
        found.expect("the message is in flight").id
    }

    fn rows(&self, range: Range<u64>) -> Vec<Row> {
        let context_rows = range.start.saturating_sub(REACH)..range.end + REACH;
        RowCache::default().rows(self.branch(), context_rows)
    }

    fn arrows(&self, range: Range<u64>) -> Vec<Arrow> {
        arrows(&self.rows(range.clone()), range, self.branch().len())
    }

    fn all_arrows(&self) -> Vec<Arrow> {
        self.arrows(0..self.branch().len())
    }

    #[track_caller]
    fn arrow(&self, message: EnvelopeId) -> Arrow {
        let mut arrows = self.all_arrows().into_iter();
        arrows.find(|arrow| arrow.envelope.id == message).expect("the message has an arrow")
    }

    fn shapes(&self, range: Range<u64>) -> Vec<Shape> {
        let (rows, texts) = (self.rows(range.clone()), Texts::english());
        draw(&Drawing {
            rows: &rows,
            range,
            len: self.branch().len(),
            geometry: &geometry(self.servers()),
            texts: &texts,
        })
    }

    fn all_shapes(&self) -> Vec<Shape> {
        self.shapes(0..self.branch().len())
    }

    fn servers(&self) -> usize {
        self.branch().tip().nodes().len()
    }

    fn lane_symbols(&self, row: u64) -> Vec<(ServerId, LaneSymbol)> {
        lane_symbols(&self.rows(row..row + 1)[self.rows_before(row)])
    }

    fn rows_before(&self, row: u64) -> usize {
        row.min(REACH) as usize
    }
}

fn geometry(servers: usize) -> Geometry {
    Geometry::new(1500.0, 20.0, servers)
}

/// Returns the text of all labels.
fn labels(shapes: &[Shape]) -> Vec<String> {
    let labels = |shape: &Shape| match shape {
        Shape::Label { text, .. } => Some(text.clone()),
        _ => None,
    };
    shapes.iter().filter_map(labels).collect()
}

/// Compares the labels in these shapes with a snapshot, one per line.
#[track_caller]
fn assert_labels(shapes: &[Shape], expected: Expect) {
    expected.assert_eq(&(labels(shapes).join("\n") + "\n"));
}

/// Returns the endpoints of all vertical lines in this color.
fn vertical_lines(shapes: &[Shape], wanted: Color) -> Vec<(Point, Point)> {
    let line = |shape: &Shape| match shape {
        Shape::Line(points, stroke) if stroke.color == wanted && points.len() == 2 => {
            (points[0].x == points[1].x).then_some((points[0], points[1]))
        }
        _ => None,
    };
    shapes.iter().filter_map(line).collect()
}

#[test]
fn an_arrow_runs_from_the_send_row_to_the_delivery_row() {
    let mut run = RecordedRun::in_hold_mode(3);
    let timeout = run.apply(Command::Timeout(s(1)));
    let (to_2, to_3) = (run.message(1, 2), run.message(1, 3));
    let received = run.apply(Command::Deliver(to_2));
    assert_eq!((timeout, received), (0, 1));
    let arrow = run.arrow(to_2);
    assert_eq!((arrow.start, arrow.end), (Some(timeout), End::Received(received)));
    assert_eq!((arrow.envelope.from, arrow.envelope.to), (s(1), s(2)));
    assert_eq!(run.arrow(to_3).end, End::InFlight);
    // The reply starts where the request ends.
    assert_eq!(run.arrow(run.message(2, 1)).start, Some(received));

    let geometry = geometry(3);
    let shapes = run.all_shapes();
    let parts = shapes.iter().find_map(|shape| match shape {
        Shape::Message(message, parts) if *message == to_2 => Some(parts),
        _ => None,
    });
    let Some([Shape::HitArea(_), Shape::Line(points, stroke), Shape::Polygon(head, ..)]) =
        parts.map(Vec::as_slice)
    else {
        panic!("an arrow is a line with a head: {parts:?}");
    };
    let [from, to] = points[..] else { panic!("{points:?}") };
    assert_eq!(from, Point { x: geometry.lane(s(1)) + geometry.band(), y: geometry.row * 0.5 });
    assert_eq!(to, Point { x: geometry.lane(s(2)) - geometry.band(), y: geometry.row * 1.5 });
    assert_eq!((stroke.color, stroke.dash), (Color::Term(1), None));
    assert_eq!(head[0], to);
    assert_labels(
        &shapes,
        expect![[r#"
            0.000
            RequestVote
            candidate in term 1
            votes for S1
        "#]],
    );
}

#[test]
fn a_lost_message_ends_in_a_cross_with_the_cause() {
    let mut run = RecordedRun::in_hold_mode(3);
    run.apply(Command::Timeout(s(1)));
    let (to_2, to_3) = (run.message(1, 2), run.message(1, 3));
    let dropped = run.apply(Command::Drop(to_2));
    run.apply(Command::Crash(s(3)));
    let lost = run.apply(Command::Deliver(to_3));
    assert_eq!(run.arrow(to_2).end, End::Lost(dropped, Loss::Dropped));
    assert_eq!(run.arrow(to_3).end, End::Lost(lost, Loss::ReceiverCrashed));
    let shapes = run.all_shapes();
    for message in [to_2, to_3] {
        let cross = shapes.iter().any(|shape| match shape {
            Shape::Message(id, parts) if *id == message => {
                let is_stroke =
                    |part: &&Shape| matches!(part, Shape::Line(_, it) if it.color == Color::Error);
                parts.iter().filter(is_stroke).count() == 2
            }
            _ => false,
        });
        assert!(cross, "{message}");
    }
    assert_labels(
        &shapes,
        expect![[r#"
            0.000
            RequestVote dropped
            RequestVote receiver down
            candidate in term 1
            crashes · volatile state lost
        "#]],
    );
}

#[test]
fn a_duplicate_starts_in_the_row_that_created_it() {
    let mut run = RecordedRun::in_hold_mode(3);
    run.apply(Command::Timeout(s(1)));
    let original = run.message(1, 2);
    let copied = run.apply(Command::Duplicate(original));
    let copy = run.cluster.network().envelopes().last().expect("the message is in flight").id;
    let first = run.apply(Command::Deliver(copy));
    let second = run.apply(Command::Deliver(original));
    let (copy, original) = (run.arrow(copy), run.arrow(original));
    assert_eq!((copy.start, copy.end), (Some(copied), End::Received(first)));
    assert_eq!((original.start, original.end), (Some(0), End::Received(second)));
}

#[test]
fn a_forged_message_is_labeled_as_forged() {
    let mut run = RecordedRun::in_hold_mode(3);
    run.apply(Command::Timeout(s(1)));
    let forged = run.apply(Command::Forge(s(2), s(1), granted(1)));
    let message = run.message(2, 1);
    let received = run.apply(Command::Deliver(message));
    assert_eq!(run.arrow(message).start, Some(forged));
    assert_eq!(run.arrow(message).end, End::Received(received));
    assert_labels(
        &run.all_shapes(),
        expect![[r#"
            0.000
            forged: ✓ Vote granted
            candidate in term 1
            leader of term 1
        "#]],
    );
}

#[test]
fn symbols_mark_notable_server_events() {
    let mut run = RecordedRun::in_hold_mode(3);
    let timeout = run.apply(Command::Timeout(s(1)));
    assert_eq!(
        run.lane_symbols(timeout),
        [
            (s(1), LaneSymbol::TimedOut),
            (s(1), LaneSymbol::BecameCandidate(1)),
            (s(1), LaneSymbol::Voted(s(1)))
        ]
    );
    let vote_row = run.apply(Command::Deliver(run.message(1, 2)));
    assert_eq!(run.lane_symbols(vote_row), [(s(2), LaneSymbol::Voted(s(1)))]);
    let elected_row = run.apply(Command::Deliver(run.message(2, 1)));
    assert_eq!(run.lane_symbols(elected_row), [(s(1), LaneSymbol::Elected(1))]);
    run.apply(request("x"));
    run.apply(Command::Drop(run.message(1, 2)));
    run.apply(Command::Deliver(run.message(1, 2)));
    let commit_row = run.apply(Command::Deliver(run.message(2, 1)));
    assert_eq!(run.lane_symbols(commit_row), [(s(1), LaneSymbol::Committed(1))]);
    let crash_row = run.apply(Command::Crash(s(1)));
    assert_eq!(run.lane_symbols(crash_row), [(s(1), LaneSymbol::Crashed)]);
    assert_labels(
        &run.all_shapes(),
        expect![[r#"
            0.000
            RequestVote
            ✓ Vote granted
            AppendEntries dropped
            AppendEntries x
            ✓ Accepted 1
            candidate in term 1
            votes for S1
            leader of term 1
            request “x”
            appends “x” at index 1
            appends “x”
            ✓ “x” applied
            commit 1
            crashes · volatile state lost
        "#]],
    );
}

#[test]
fn each_role_has_a_distinct_lane_width_or_pattern() {
    let mut run = RecordedRun::in_hold_mode(3);
    run.apply(Command::Timeout(s(1)));
    run.apply(Command::Deliver(run.message(1, 2)));
    run.apply(Command::Deliver(run.message(2, 1)));
    run.apply(Command::Pause(s(1)));
    run.apply(Command::Crash(s(1)));
    run.apply(Command::Pause(s(3)));
    let x = geometry(3).lane(s(1));
    let styles: Vec<(f64, bool)> = run
        .all_shapes()
        .iter()
        .filter_map(|shape| match shape {
            Shape::Line(points, stroke) if points.len() == 2 => {
                let is_lane = points.iter().all(|point| point.x == x);
                is_lane.then_some((stroke.width, stroke.dash.is_some()))
            }
            _ => None,
        })
        .collect();
    let kinds: BTreeSet<String> = styles.iter().map(|style| format!("{style:?}")).collect();
    assert_eq!(styles.len(), 5, "follower, candidate, leader, paused, crashed: {styles:?}");
    assert_eq!(kinds.len(), 5, "every lane style is distinct: {styles:?}");
}

#[test]
fn a_partition_is_drawn_between_adjacent_lanes_until_it_heals() {
    let mut run = RecordedRun::in_hold_mode(5);
    run.apply(Command::Timeout(s(1)));
    let split = run.apply(Command::Split(vec![servers(&[1, 2])]));
    run.apply(Command::Timeout(s(4)));
    let healed = run.apply(Command::Heal);
    run.apply(Command::Timeout(s(1)));
    let geometry = geometry(5);
    let shapes = run.all_shapes();
    let barriers = vertical_lines(&shapes, Color::Error);
    let x = geometry.lane(s(2)).midpoint(geometry.lane(s(3)));
    let y = |row: u64| (row as f64 + 0.5) * geometry.row;
    let barrier = (Point { x, y: y(split) }, Point { x, y: y(healed) });
    assert_eq!(barriers, [barrier, barrier], "one partition, drawn as a band and a pattern");
    let labels = labels(&shapes);
    assert!(
        labels.iter().any(|label| ["S3", "S4", "S5"].iter().all(|name| label.contains(name))),
        "the majority is named: {labels:?}"
    );
    assert!(labels.contains(&Texts::english().get(key!("event-healed"))), "{labels:?}");
}

/// Returns a long run with a partition, a pause, a crash, and lost and duplicated messages.
fn long_run() -> RecordedRun {
    let settings = Settings {
        servers: 5,
        seed: 11,
        loss_percent: 10,
        duplication_percent: 10,
        ..Settings::default()
    };
    let mut run = RecordedRun::with(settings);
    run.steps(150);
    run.apply(Command::Split(vec![servers(&[1, 2])]));
    run.steps(120);
    run.apply(Command::Heal);
    run.apply(Command::Pause(s(3)));
    run.steps(300);
    run.apply(Command::Resume(s(3)));
    run.apply(Command::Crash(s(2)));
    run.steps(60);
    run.apply(Command::Restart(s(2)));
    run.steps(60);
    run
}

#[test]
fn no_arrow_shows_through_a_label() {
    let shapes = long_run().all_shapes();
    let (mut arrows, mut plates, mut letters) = (Vec::new(), Vec::new(), Vec::new());
    for shape in &shapes {
        match shape {
            Shape::Message(_, parts) if let Shape::HitArea(ends) = &parts[0] => arrows.push(ends),
            Shape::Line(ends, stroke) if stroke.color == Color::Background => plates.push(ends),
            Shape::Label { at, side, text, size, .. } => {
                let step = size * if *side == Side::Left { -0.45 } else { 0.45 };
                letters.extend(
                    (1..text.chars().count()).map(|nth| (at.x + step * nth as f64, at.y, text)),
                );
            }
            _ => {}
        }
    }
    assert!(!plates.is_empty() && plates.len() < labels(&shapes).len() / 2, "{}", plates.len());
    for (x, y, text) in letters {
        let passes = |ends: &&Vec<Point>| {
            let along = (x - ends[0].x) / (ends[1].x - ends[0].x);
            (0.0..=1.0).contains(&along)
                && (ends[0].y + along * (ends[1].y - ends[0].y) - y).abs() < 6.0
        };
        assert!(!arrows.iter().any(passes) || plates.iter().any(passes), "{text} at {x}, {y}");
    }
}

/// Returns the area of each label's text.
fn label_areas(shapes: &[Shape]) -> Vec<(&String, layout::Rect)> {
    let mut areas = Vec::new();
    for shape in shapes {
        if let Shape::Label { at, side, text, size, .. } = shape {
            let width = text.chars().count() as f64 * size * 0.47;
            let x = at.x + width * if *side == Side::Left { -0.5 } else { 0.5 };
            let center = Point { x, y: at.y };
            areas.push((text, layout::Rect { center, width, height: size - 0.1 }));
        }
    }
    areas
}

#[test]
fn no_label_covers_another_whichever_server_leads() {
    for (seed, (count, leader)) in seeds(1..).zip([(3, 1), (3, 3), (5, 2), (5, 5), (7, 7), (9, 9)])
    {
        let mut run = RecordedRun::with(Settings { servers: count, seed, ..Settings::default() });
        for command in [Command::Timeout(s(leader)), request("a"), Command::SplitVote] {
            run.apply(command);
            run.steps(8 * count);
        }
        let (len, texts) = (run.branch().len(), Texts::english());
        let rows = run.rows(0..len);
        for width in [390.0, 700.0, 1000.0, 1500.0] {
            let geometry = &Geometry::new(width, 16.0, count);
            let shapes =
                draw(&Drawing { rows: &rows, range: 0..len, len, geometry, texts: &texts });
            let areas = label_areas(&shapes);
            for (nth, (text, area)) in areas.iter().enumerate() {
                let covered = areas[..nth].iter().find(|(_, other)| other.overlaps(area));
                assert_eq!(covered, None, "{text} at a width of {width}");
            }
        }
    }
}

#[test]
fn any_range_of_rows_matches_the_full_diagram() {
    let run = long_run();
    let len = run.branch().len();
    assert!(len > 4 * BLOCK_ROWS, "{len}");
    let whole = run.all_arrows();
    let row = geometry(5).row;
    let label_y = |shape: &Shape| match shape {
        Shape::Label { at, .. } => at.y,
        _ => f64::NAN,
    };
    let all_shapes = run.all_shapes();
    for first in (0..len).step_by(32) {
        let range = first..(first + 32).min(len);
        let part = run.arrows(range.clone());
        assert!(part.iter().all(|arrow| whole.contains(arrow)), "rows {range:?}");
        let ends_here = |arrow: &&Arrow| match arrow.end {
            End::Received(end) | End::Lost(end, _) => range.contains(&end),
            _ => false,
        };
        let begins_here = |arrow: &&Arrow| arrow.start.is_some_and(|start| range.contains(&start));
        let in_range = whole.iter().filter(|arrow| ends_here(arrow) || begins_here(arrow));
        assert!(in_range.into_iter().all(|arrow| part.contains(arrow)), "rows {range:?}");

        let top = first as f64 * row;
        let within = |shape: &&Shape| {
            let y = label_y(shape);
            y >= top && y < top + (range.end - first) as f64 * row
        };
        let wanted: Vec<String> = all_shapes
            .iter()
            .filter(within)
            .flat_map(|shape| labels(std::slice::from_ref(shape)))
            .collect();
        let mut found = labels(&run.shapes(range.clone()));
        let mut wanted = wanted;
        found.sort();
        wanted.sort();
        assert_eq!(found, wanted, "rows {range:?}");
    }
}

#[test]
fn a_very_long_arrow_is_drawn_as_two_stubs() {
    let mut run = long_run();
    let without_end = run.all_arrows().into_iter().filter(|arrow| arrow.end == End::Far).count();
    let without_start = run.all_arrows().into_iter().filter(|arrow| arrow.start.is_none()).count();
    assert!(without_end > 0, "messages waited while S3 was paused");
    assert!(without_start > 0, "they were delivered when S3 resumed");
    // A recent message to a paused server is still drawn as in flight.
    run.apply(Command::Pause(s(4)));
    run.steps(40);
    let mut arrows = run.all_arrows().into_iter();
    assert!(arrows.any(|arrow| arrow.end == End::InFlight && arrow.envelope.to == s(4)));
}

#[test]
fn cached_rows_stay_current_when_a_run_grows_or_forks() {
    let mut cache = RowCache::default();
    let mut run = long_run();
    let mut check = |run: &RecordedRun| {
        let branch = run.branch();
        let end = branch.len();
        let rows = cache.rows(branch, 0..end + 50);
        let steps = branch.steps(0..end);
        assert_eq!(rows.len() as u64, end);
        for (row, step) in rows.iter().zip(&steps) {
            assert_eq!(*row.step, **step);
        }
        assert_eq!(rows.last().map(|row| &row.after), Some(branch.tip()));
    };
    check(&run);
    run.apply(request("x"));
    check(&run);
    run.steps(200);
    check(&run);
    for position in [500, 40, 30] {
        run.go_to(position);
        run.apply(Command::Crash(s(1)));
        run.steps(20);
        check(&run);
    }
    assert_eq!(run.history.branches().len(), 4);
}

#[test]
fn branches_diverge_at_their_fork() {
    let mut run = long_run();
    let first = run.branch().id();
    run.go_to(200);
    run.apply(Command::Crash(s(5)));
    run.steps(100);
    let all: Vec<Rc<Branch>> = run.history.branches().into_iter().cloned().collect();
    let (old, new) = (run.history.get(first).expect("the branch still exists"), run.branch());
    assert_eq!(shared_rows(&all, old, new), 200);
    assert_eq!(first_difference(old, new, 200), Difference::At(200));
    assert_eq!(
        first_difference(old, new, 0),
        Difference::At(200),
        "even when searching from the start"
    );
    assert_eq!(first_difference(new, new, 0), Difference::None);
    let id = new.id();

    // A grandchild shares as many rows with the first branch as its parent does.
    run.go_to(250);
    run.apply(Command::Crash(s(4)));
    run.steps(3);
    let all: Vec<Rc<Branch>> = run.history.branches().into_iter().cloned().collect();
    let (old, third) = (run.history.get(first).expect("the branch still exists"), run.branch());
    assert_eq!(shared_rows(&all, old, third), 200);
    assert_eq!(
        shared_rows(&all, third, run.history.get(id).expect("the branch still exists")),
        250
    );
}

#[test]
fn unrelated_runs_differ_at_their_first_different_event() {
    let (mut one, mut other) =
        (RecordedRun::of(3), RecordedRun::with(Settings { seed: 77, ..Settings::default() }));
    one.steps(20);
    other.steps(20);
    let all = [one.branch().clone(), other.branch().clone()];
    assert_eq!(first_difference(&all[0], &all[1], 0), Difference::At(0));
    let mut longer = RecordedRun::of(3);
    longer.steps(25);
    assert_eq!(first_difference(&all[0], longer.branch(), 0), Difference::At(20));
}

/// Renders the whole run as a standalone SVG file.
fn export(run: &RecordedRun, heading: &Heading) -> String {
    let (rows, texts) = (run.rows(0..run.branch().len()), Texts::english());
    let drawing = Drawing {
        rows: &rows,
        range: 0..run.branch().len(),
        len: run.branch().len(),
        geometry: &geometry(run.servers()),
        texts: &texts,
    };
    picture(&drawing, &LIGHT, heading)
}

fn heading(title: &str) -> Heading {
    Heading {
        title: title.to_owned(),
        description: title.to_owned(),
        time: title.to_owned(),
        lanes: vec![title.to_owned(); 4],
    }
}

#[test]
fn an_exported_picture_is_self_contained_xml() {
    let svg = export(&long_run(), &heading("A run"));
    let xml = roxmltree::Document::parse(&svg).expect("the picture is valid XML");
    assert_eq!(xml.root_element().tag_name().namespace(), Some("http://www.w3.org/2000/svg"));
    assert!(!svg.contains("var("), "the file uses no CSS variables");
    let is_reference = |name: &str| ["href", "src", "class", "style"].contains(&name);
    for node in xml.descendants() {
        assert!(!["script", "image", "use", "style", "a"].contains(&node.tag_name().name()));
        for attribute in node.attributes() {
            assert!(!is_reference(attribute.name()), "{attribute:?}");
            assert!(!attribute.value().contains("url("), "{attribute:?}");
            assert!(!attribute.value().contains("NaN"), "{attribute:?}");
        }
    }
}

#[test]
fn user_input_is_escaped() {
    let mut run = RecordedRun::in_hold_mode(3);
    run.apply(Command::Timeout(s(1)));
    run.apply(Command::Deliver(run.message(1, 2)));
    run.apply(Command::Deliver(run.message(2, 1)));
    run.apply(Command::Request(None, value("<b>&'")));
    let malicious = "</title><script>alert(1)</script>\u{0}\u{b}\u{ffff}&amp;";
    let svg = export(&run, &heading(malicious));
    let xml = roxmltree::Document::parse(&svg).expect("the picture is valid XML");
    let script = xml.descendants().find(|node| ["script", "b"].contains(&node.tag_name().name()));
    assert_eq!(script, None);
    let texts: Vec<&str> = xml.descendants().filter_map(|node| node.text()).collect();
    assert!(texts.contains(&"</title><script>alert(1)</script>&amp;"), "{texts:?}");
    let request = [("kind", "asks".into()), ("value", "<b>&'".into())];
    let request = Texts::english().with(key!("diagram-client-message"), &request);
    assert!(texts.contains(&request.as_str()), "{texts:?}");
    // The strip on the page is escaped too.
    let (rows, english) = (run.rows(0..run.branch().len()), Texts::english());
    let drawing = Drawing {
        rows: &rows,
        range: 0..run.branch().len(),
        len: run.branch().len(),
        geometry: &geometry(3),
        texts: &english,
    };
    let strip = strip(&drawing);
    assert!(!strip.contains("<b>") && strip.contains("&lt;b&gt;&amp;"), "{strip}");
    assert!(strip.contains(PAGE.color(Color::Term(1))), "{strip}");
}

#[test]
fn the_palettes_match_the_stylesheet() {
    let page = include_str!("../../../../static/style/page.css");
    let (light, dark) =
        page.split_once("prefers-color-scheme: dark").expect("the stylesheet has a dark theme");
    use layout::diagram::DARK;
    let names = |color: Color| PAGE.color(color).trim_start_matches("var(").trim_end_matches(')');
    let colors = [Color::Text, Color::Muted, Color::Grid, Color::Error, Color::Success];
    for color in colors.into_iter().chain((0..=8).map(Color::Term)) {
        for (css, palette) in [(light, LIGHT), (dark, DARK)] {
            let rule = format!("{}: {};", names(color), palette.color(color));
            assert!(css.contains(&rule), "{rule}");
        }
    }
    assert_eq!(LIGHT.color(Color::Term(9)), LIGHT.color(Color::Term(1)));
}

#[test]
fn lanes_fit_on_every_screen_size() {
    for (width, rem) in [(1500.0, 20.0), (986.0, 14.0), (390.0, 16.0), (750.0, 20.0)] {
        for servers in 1..=9 {
            let geometry = Geometry::new(width, rem, servers);
            assert!(geometry.font >= 12.0);
            assert!(geometry.row > geometry.font * 1.4 && geometry.row.fract() == 0.0);
            let last = ServerId::new(servers).expect("there are at most nine servers");
            assert!(geometry.lane(last) < geometry.clients());
            assert!(geometry.right() <= width, "{width} {servers}: {geometry:?}");
        }
    }
}

#[test]
fn a_run_of_any_length_can_be_scrolled_through() {
    let (row, page) = (30.0, 32);
    assert_eq!(Extent::around(5, 100_000, row, page), Extent { first: 0, rows: 100_000 });
    let len = 2_000_000;
    let mut extent = Extent::around(len, len, row, page);
    assert_eq!(extent.first + extent.rows, len, "the end is reachable");
    let mut position = len;
    while position > 0 {
        position = position.saturating_sub(5_000);
        extent = extent.following(position, len, row, page);
        assert!(extent.rows as f64 * row <= MAX_CONTENT_PX);
        assert!(
            extent.first <= position && position < extent.first + extent.rows,
            "{position} {extent:?}"
        );
        assert_eq!(extent.first % page, 0);
    }
    assert_eq!(extent.first, 0, "the beginning is reachable");
}

#[test]
fn a_safety_violation_is_labeled() {
    let mut run = RecordedRun::in_hold_mode(3);
    for server in [1, 2] {
        run.apply(Command::Timeout(s(server)));
    }
    for server in [1, 2] {
        run.apply(Command::Forge(s(3), s(server), granted(1)));
        let forged = run.cluster.network().envelopes().last().expect("the message is in flight").id;
        run.apply(Command::Deliver(forged));
    }
    let last = run.branch().len() - 1;
    let is_violation =
        |row: &Row| row.step.events.iter().any(|it| matches!(it.kind, EventKind::Violated(_)));
    assert!(is_violation(run.rows(last..last + 1).last().expect("there is a row")));
    let violation = run.cluster.violation().expect("two leaders were elected");
    let text = explain::violation(&Texts::english(), violation);
    let labels = labels(&run.all_shapes());
    assert!(labels.iter().any(|label| label.contains(&text)), "{labels:?}");
}
