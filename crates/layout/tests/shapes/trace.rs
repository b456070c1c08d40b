//! Tests the space-time diagrams of other Raft implementations' traces. Anything that a trace does
//! not report must be drawn dotted or dashed.

use std::ops::Range;

use cluster::EnvelopeId;
use layout::diagram::{
    Color, Geometry, Shape, Side, Stroke, TraceDrawing, draw_trace, trace_strip,
};
use text::Texts;
use trace_check::ObservedRun;

/// Server 1 requests two votes and gets one. The trace reports neither when that vote was sent nor
/// what happened to the other request.
const TRACE: &str = r#"{"server":1,"event":"candidate","term":1,"votedFor":1,"log":[],"commit":0}
{"server":1,"event":"send","to":3,"message":{"type":"RequestVote","term":1}}
{"server":1,"event":"send","to":2,"message":{"type":"RequestVote","term":1}}
{"server":2,"event":"receive","from":1,"message":{"type":"RequestVote","term":1},"term":1,"votedFor":1}
{"server":1,"event":"receive","from":2,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
"#;

fn geometry() -> Geometry {
    Geometry::for_trace(1_000.0, 20.0, 3, 5)
}

fn render<T>(trace: &str, range: Range<u64>, draw: impl Fn(&TraceDrawing<'_>) -> T) -> T {
    render_with(&geometry(), trace, range, draw)
}

fn render_with<T>(
    geometry: &Geometry,
    trace: &str,
    range: Range<u64>,
    draw: impl Fn(&TraceDrawing<'_>) -> T,
) -> T {
    let run = ObservedRun::of(trace);
    draw(&TraceDrawing {
        steps: &run.between(0..run.len()),
        range,
        names: run.names(),
        violating_lines: &[4],
        geometry,
        texts: &Texts::english(),
    })
}

/// An arrow's endpoints as lane and row, its stroke, and whether it has a head.
type DrawnArrow = ([(usize, f64); 2], Stroke, bool);

/// Returns the arrow drawn for a trace line.
fn arrow(shapes: &[Shape], line: u64) -> Option<DrawnArrow> {
    let parts = shapes.iter().find_map(|shape| match shape {
        Shape::Message(id, parts) if *id == EnvelopeId(line) => Some(parts),
        _ => None,
    })?;
    let geometry = geometry();
    let Some(Shape::Line(points, stroke)) = parts.get(1) else {
        panic!("an arrow has a line: {parts:?}");
    };
    let position = |at: usize| {
        let nearest = (0..3).min_by_key(|slot| (geometry.slot(*slot) - points[at].x).abs() as u64);
        (nearest.expect("there are lanes"), points[at].y / geometry.row - 0.5)
    };
    Some(([position(0), position(1)], *stroke, parts.len() > 2))
}

#[test]
fn an_arrow_is_dashed_if_one_end_is_unreported() {
    let shapes = render(TRACE, 0..5, draw_trace);
    let (ends, stroke, has_head) = arrow(&shapes, 3).expect("it was received");
    assert_eq!((ends, stroke.dash, has_head), ([(0, 2.0), (1, 3.0)], None, true));
    assert_eq!(arrow(&shapes, 2), None, "it is drawn once");
    let ([start, end], stroke, has_head) = arrow(&shapes, 1).expect("it was sent");
    assert!(start == (0, 1.0) && end.0 < 2 && !has_head, "no delivery is reported");
    assert!(stroke.dash.is_some());
    let ([start, end], stroke, has_head) = arrow(&shapes, 4).expect("it was received");
    assert_eq!((start.0, end, has_head), (1, (0, 4.0), true));
    assert!(stroke.dash.is_some(), "the send is not reported");
}

#[test]
fn a_range_includes_the_arrows_that_cross_it() {
    let shapes = render(TRACE, 3..4, draw_trace);
    let (ends, ..) = arrow(&shapes, 3).expect("it ends here");
    assert_eq!(ends, [(0, -1.0), (1, 0.0)]);
    assert!(arrow(&shapes, 1).is_some(), "the stub reaches into the range");
}

#[test]
fn an_unreported_lane_is_dotted_and_a_violation_is_highlighted() {
    let shapes = render(TRACE, 0..5, draw_trace);
    let x = geometry().slot(2);
    let lanes: Vec<&Stroke> = shapes
        .iter()
        .filter_map(|shape| match shape {
            Shape::Line(points, stroke) if points.iter().all(|point| point.x == x) => Some(stroke),
            _ => None,
        })
        .collect();
    assert!(lanes.len() == 1 && lanes[0].dash.is_some(), "{lanes:?}");
    let is_violation = |shape: &&Shape| match shape {
        Shape::Label { text, color: Color::Error, .. } => text.contains("✗ 5"),
        _ => false,
    };
    assert_eq!(shapes.iter().filter(is_violation).count(), 1);
}

#[test]
fn labels_stay_inside_the_diagram() {
    let trace = ["candidate", "leader", "restart"].map(|event| {
        format!("{{\"server\":3,\"event\":\"{event}\",\"term\":1,\"votedFor\":3,\"log\":[]}}\n")
    });
    let trace = TRACE.to_owned() + &trace.concat();
    for width in [320.0, 360.0, 390.0, 844.0] {
        let geometry = Geometry::for_trace(width, 16.0, 3, 8);
        for shape in render_with(&geometry, &trace, 0..8, draw_trace) {
            if let Shape::Label { at, side: Side::Right, text, size, .. } = shape {
                let end = at.x + text::display_width(&text) as f64 * size * 0.5;
                assert!(end <= width - size * 0.5, "“{text}” ends at {end} of {width}");
            }
        }
    }
}

#[test]
fn untrusted_server_names_are_escaped() {
    let trace = r#"{"server":"<u>&","event":"restart"}"#;
    let svg = render(trace, 0..1, trace_strip);
    assert!(svg.contains("&lt;u&gt;&amp;") && !svg.contains("<u>"), "{svg}");
}

#[test]
fn a_lost_message_ends_in_a_cross_before_its_receiver() {
    let lost = r#"{"server":1,"event":"drop","to":3,"message":{"type":"RequestVote","term":1}}"#;
    let shapes = render(&(TRACE.to_owned() + lost), 0..6, draw_trace);
    let ([start, end], stroke, _) = arrow(&shapes, 5).expect("it was lost");
    assert_eq!((start, end.1, stroke.dash, arrow(&shapes, 1)), ((0, 1.0), 5.0, None, None));
    let is_cross = |part: &Shape| matches!(part, Shape::Line(points, stroke) if stroke.color == Color::Error && points[1].x < geometry().slot(2));
    assert!(
        shapes
            .iter()
            .any(|it| matches!(it, Shape::Message(_, parts) if parts.iter().any(is_cross)))
    );
}

#[test]
fn vector_clock_events_have_labels_and_arrows() {
    let log = "b {\"a\":1,\"b\":1} gets <it>\na {\"a\":1} sends\n";
    let (ends, _, has_head) =
        arrow(&render(log, 0..2, draw_trace), 1).expect("a's event precedes b's");
    assert_eq!((ends, has_head), ([(0, 0.0), (1, 1.0)], true));
    assert!(render(log, 0..2, trace_strip).contains("gets &lt;it&gt;"));
}

#[test]
fn a_step_down_is_labeled_with_the_new_role_or_term_at_every_width() {
    let trace = r#"{"server":1,"event":"leader","term":1,"votedFor":1}
{"server":1,"event":"follower","term":2,"votedFor":null,"newTimeout":300}"#;
    let mut labels = Vec::new();
    for width in (200..2_000).step_by(10) {
        let geometry = Geometry::for_trace(f64::from(width), 20.0, 3, 5);
        for shape in render_with(&geometry, trace, 1..2, draw_trace) {
            if let Shape::Label { text, color: Color::Text, .. } = shape {
                labels.push(text);
            }
        }
    }
    labels.dedup();
    assert!(labels.len() > 1, "{labels:?}");
    assert!(labels.iter().all(|label| "follower · term 2".contains(label.as_str())), "{labels:?}");
}
