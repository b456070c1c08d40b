//! Draws the servers, the network and the messages in flight.

use std::f64::consts::TAU;
use std::rc::Rc;

use cluster::{Envelope, NodeState};
use diagnosis::{Side, Votes};
use raft::{Entry, RoleKind, ServerSet};
use text::{Texts, key};

use super::canvas::{Align, Canvas, Font, REM, WIDTH, text_width};
use super::subject::Subject;
use crate::cell::{CellText, USUAL_LENGTH};
use crate::diagram::{Color, Shape, Stroke};
use crate::geometry::{Point, Rect, Space};
use crate::stage::face::{LabeledMessage, cell_width};
use crate::stage::flight::{Flight, Form};
use crate::stage::lane::{Lane, cut_links};
use crate::stage::quorum::{quorums, side_label};
use crate::stage::ring::{Group, Layout, sides};
use crate::stage::server::ServerView;
use crate::stage::tags::state_tags;
use crate::stage::timers::{TimerDetail, TimerLabel, TimerView, time_left_text};
use crate::stage::traffic::{Scene, Traffic};

/// The height of the stage in pixels.
const HEIGHT: f64 = 720.0;

/// The font size of a message, as a multiple of the stage's.
const MESSAGE_EM: f64 = 0.8;

/// The number of straight lines that make up the arc of a timer.
const ARC_SEGMENTS: u32 = 48;

pub(super) fn draw(canvas: &mut Canvas<'_>, subject: Subject<'_>) {
    let Subject { cluster, texts, .. } = subject;
    let space = Space { width: WIDTH, height: HEIGHT, rem: REM, is_touch: false };
    let describe = |node| {
        let server = ServerView::new(cluster, node);
        let labels = state_tags(texts, cluster, &server, true);
        (server, labels)
    };
    let servers: Vec<(ServerView, Vec<String>)> = cluster.nodes().iter().map(describe).collect();
    let tagged = servers.iter().filter(|(_, labels)| !labels.is_empty());
    let layout = Layout {
        tagged: tagged.map(|(server, _)| server.id).collect(),
        ..Layout::new(space, servers.len(), &sides(cluster))
    };
    let measure = |envelope: &Envelope| {
        let message = LabeledMessage::new(texts, &Rc::new(envelope.clone()));
        let font = layout.em * MESSAGE_EM;
        let detail = &message.label.short;
        let width = text_width(&message.title).max(text_width(detail) * 0.85) + 0.7;
        let [dot, _] = message.sizes(&layout);
        [dot, (width * font, if detail.is_empty() { 1.7 } else { 2.7 } * font)]
    };
    let scene = Scene {
        cluster,
        undisclosed: ServerSet::default(),
        layout: &layout,
        is_readable: true,
        highlighted: [None; 2],
        subjects: &[],
        measure: &measure,
    };
    let mut traffic = Traffic::default().updated(&scene);
    traffic.rest(&scene, &|_, _| None);
    network(canvas, subject, &layout);
    for flight in traffic.flights().iter().filter(|flight| flight.count > 0) {
        let color = if flight.recedes() { Color::Grid } else { message_color(texts, flight) };
        canvas.arrow(&[flight.lane.start, flight.lane.end], layout.em, color);
        if let Some(Lane { start, end }) = flight.connector() {
            canvas.shape(&Shape::Line(vec![start, end], Stroke::new(Color::Muted, 1.0)));
        }
    }
    let timers = TimerView::all(cluster, TimerDetail::Countdowns(cluster.servers()));
    for (((server, labels), rect), timer) in servers.iter().zip(&layout.cards).zip(timers) {
        card(canvas, subject, server, timer, *rect, layout.em);
        // As on the page, tags take the place of the label of the next timeout.
        if labels.is_empty() && timer.is_some_and(|timer| timer.label == TimerLabel::Next) {
            let font = Font::new(layout.em * 0.85, Color::Text).bold().aligned(Align::Start);
            let at = rect.top_left().offset(0.0, -0.55 * layout.em);
            canvas.text(at, &texts.get(key!("timer-next")), font, rect.width);
        }
        tags(canvas, labels, *rect, layout.em);
    }
    traffic.flights().iter().for_each(|flight| message(canvas, texts, flight, &layout));
    let hidden = traffic.overflow();
    if hidden > 0 {
        let text = texts.with(key!("overflow-messages"), &[("count", hidden.into())]);
        let font = Font::new(REM * 0.8, Color::Muted).aligned(Align::End);
        canvas.text(Point { x: WIDTH - REM, y: HEIGHT + REM / 2.0 }, &text, font, WIDTH);
    }
    canvas.advance(HEIGHT + REM * 1.2);
}

/// Draws the sides of a partition with their labels, and the cut links.
fn network(canvas: &mut Canvas<'_>, subject: Subject<'_>, layout: &Layout) {
    let quorums = quorums(subject.cluster);
    for Group { servers, area } in &layout.groups {
        canvas.rect(*area, Color::Background, Stroke::new(Color::Grid, 2.0));
        let side = Side::new(subject.cluster, *servers);
        let label = side_label(subject.texts, &side, &quorums, false);
        let color = if side.count.is_majority() { Color::Success } else { Color::Error };
        let at = area.center.offset(0.0, layout.em * 0.6 - area.height / 2.0);
        canvas.text(at, &label, Font::new(layout.em * 0.9, color).bold(), area.width - layout.em);
    }
    for line in layout.partition_lines() {
        canvas.shape(&Shape::Line(line, Stroke::new(Color::Error, 4.0)));
    }
    for link in cut_links(subject.cluster) {
        let (lane, stroke) = (link.line(layout), Stroke::new(Color::Error, 2.0).dashed(8.0, 8.0));
        canvas.shape(&Shape::Line(vec![lane.start, lane.end], stroke));
        if let Some(lane) = link.arrow(layout) {
            canvas.arrow(&[lane.start, lane.end], layout.em, Color::Error);
        }
        canvas.text(lane.at(0.5), "✕", Font::new(layout.em, Color::Error).bold(), WIDTH);
    }
}

/// Draws the tags above a server's card, from right to left.
fn tags(canvas: &mut Canvas<'_>, tags: &[String], card: Rect, em: f64) {
    let (size, padding) = (em * 0.78, em * 0.5);
    let max_width = card.width / tags.len().max(1) as f64;
    let mut right = card.center.offset(card.width / 2.0, -card.height / 2.0 - size * 0.8);
    for tag in tags.iter().rev() {
        let width = (text_width(tag) * size + padding).min(max_width);
        let area = Rect::around(right.offset(-width / 2.0, 0.0), (width, size * 1.25));
        canvas.rect(area, Color::Text, Stroke::new(Color::Background, 1.0));
        canvas.text(area.center, tag, Font::new(size, Color::Background).bold(), width - padding);
        right = right.offset(-width, 0.0);
    }
}

/// Draws a server's card as the page does: a leader is filled, a candidate is dashed, and a server
/// that is down is dotted and gray.
fn card(
    canvas: &mut Canvas<'_>,
    subject: Subject<'_>,
    server: &ServerView,
    timer: Option<TimerView>,
    rect: Rect,
    em: f64,
) {
    let (texts, is_up) = (subject.texts, server.state == NodeState::Up);
    let color = if is_up { Color::Term(server.term) } else { Color::Muted };
    let (fill, ink, border) = match server.role {
        _ if !is_up => (Color::Background, color, Stroke::new(color, 2.5).dashed(2.5, 4.0)),
        RoleKind::Leader => (color, Color::Background, Stroke::new(color, 3.0)),
        RoleKind::Follower => (Color::Background, Color::Text, Stroke::new(color, 2.0)),
        _ => (Color::Background, Color::Text, Stroke::new(color, 4.5).dashed(13.0, 8.0)),
    };
    let alarm = Stroke { color: Color::Error, width: 7.0, ..border };
    canvas.rect(rect, fill, if server.violated.is_some() { alarm } else { border });
    let status_ink = if server.state == NodeState::Crashed { Color::Error } else { ink };
    let term_ink = if fill == color { ink } else { color };
    let name_width = (rect.width * 0.4).min(rect.height);
    let left = rect.center.offset(-rect.width / 2.0, 0.0);
    let (center, radius) = (left.offset(name_width / 2.0, 0.0), name_width * 0.4);
    let has_time_left = timer.is_some_and(|timer| timer.label != TimerLabel::Quiet);
    let name_at = center.offset(0.0, if has_time_left { -0.25 * radius } else { 0.0 });
    canvas.text(name_at, &server.id.to_string(), Font::new(em * 1.4, ink).bold(), radius * 1.2);
    if let Some(timer) = timer {
        ring(canvas, subject, &timer, (center, radius), color);
    }
    let lines = [
        ((subject.status)(texts, server), Font::new(em * 1.05, status_ink).bold()),
        (format!("{} {}", texts.get(key!("card-term")), server.term), Font::new(em, term_ink)),
        (vote(texts, server), Font::new(em * 0.85, ink)),
    ];
    for ((text, font), row) in lines.iter().zip([-1.0, 0.0, 1.0]) {
        let at = left.offset(name_width, row * rect.height * 0.28);
        canvas.text(at, text, font.aligned(Align::Start), rect.width - name_width - 0.3 * em);
    }
}

/// Draws an election timer as a ring with this center and radius, around the time left.
fn ring(
    canvas: &mut Canvas<'_>,
    subject: Subject<'_>,
    timer: &TimerView,
    (center, radius): (Point, f64),
    color: Color,
) {
    let now = subject.cluster.now();
    for (fraction, color) in [(1.0, Color::Grid), (timer.fraction(now), color)] {
        let point = |nth: u32| {
            let (sin, cos) = (TAU * fraction * f64::from(nth) / f64::from(ARC_SEGMENTS)).sin_cos();
            center.offset(radius * sin, -radius * cos)
        };
        let points = (0..=ARC_SEGMENTS).map(point).collect();
        canvas.shape(&Shape::Line(points, Stroke::new(color, radius * 0.22)));
    }
    if timer.label != TimerLabel::Quiet {
        let text = time_left_text(subject.texts, timer.left_ms(now));
        let font = Font::new(radius * 0.42, Color::Text).bold();
        canvas.text(center.offset(0.0, 0.32 * radius), &text, font, radius * 1.35);
    }
}

/// Returns the number of votes that a server has received, or else the candidate that it voted for.
fn vote(texts: &Texts, server: &ServerView) -> String {
    match (server.votes.filter(|_| server.role != RoleKind::Leader), server.voted_for) {
        (Some(Votes { granted, .. }), _) => {
            texts.with(key!("card-votes"), &[("count", granted.into())])
        }
        (None, Some(candidate)) => texts.with(key!("card-voted"), &[("server", candidate.into())]),
        (None, None) => texts.get(key!("card-voted-nobody")),
    }
}

fn message_color(texts: &Texts, flight: &Flight) -> Color {
    match explain::message_label(texts, &flight.envelope).is_positive {
        _ if flight.recedes() => Color::Muted,
        Some(true) => Color::Success,
        Some(false) => Color::Error,
        None => Color::Term(flight.envelope.message.term()),
    }
}

fn message(canvas: &mut Canvas<'_>, texts: &Texts, flight: &Flight, layout: &Layout) {
    let Some(area) = flight.area else { return };
    let message = LabeledMessage::new(texts, &flight.envelope);
    let (color, size) = (message_color(texts, flight), layout.em * MESSAGE_EM);
    canvas.rect(area, Color::Background, Stroke::new(color, 2.0));
    let (font, width) = (Font::new(size, color).bold(), area.width - 4.0);
    match flight.form {
        Form::Card => {
            let detail = &message.label.short;
            let shift = if detail.is_empty() { 0.0 } else { size * 0.55 };
            canvas.text(area.center.offset(0.0, -shift), &message.title, font, width);
            let font = Font::new(size * 0.85, Color::Text);
            canvas.text(area.center.offset(0.0, shift), detail, font, width);
        }
        Form::Dot if flight.count > 1 => {
            canvas.text(
                area.center,
                &message.stack_text(flight.count, flight.is_mixed),
                font,
                width,
            );
        }
        Form::Dot => {
            let mut taken = 0.0;
            if let Some(entry) = message.dot_entry() {
                taken = cell_width(entry, USUAL_LENGTH, layout);
                cell(
                    canvas,
                    entry,
                    Rect::from_top_left(area.top_left(), (taken, area.height)),
                    size,
                );
            }
            let symbol = &message.symbol;
            if !symbol.is_empty() {
                canvas.text(area.center.offset(taken / 2.0, 0.0), symbol, font, width - taken);
            }
        }
        Form::Speck => {}
    }
}

/// Draws an entry that a message carries, with its term in the corner.
fn cell(canvas: &mut Canvas<'_>, entry: &Entry, area: Rect, size: f64) {
    let color = Color::Term(entry.term);
    canvas.rect(area, Color::Background, Stroke::new(color, 2.0));
    let value = CellText::new(&entry.payload, USUAL_LENGTH).text;
    let at = area.center.offset(-size * 0.2, -size * 0.2);
    canvas.text(at, &value, Font::new(size, color).bold(), area.width - size * 0.6);
    let corner = area.center.offset(area.width / 2.0 - 4.0, size * 0.5);
    let font = Font::new(size * 0.7, color).aligned(Align::End);
    canvas.text(corner, &entry.term.to_string(), font, area.width - 8.0);
}
