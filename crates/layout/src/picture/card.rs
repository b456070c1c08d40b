//! Draws a server's card as the page does.

use std::f64::consts::TAU;

use cluster::{Cluster, NodeState};
use diagnosis::committed_term;
use raft::RoleKind;
use text::key;

use super::canvas::{Align, Canvas, Font};
use super::logs::cell;
use super::subject::Subject;
use crate::card_log::CardColumns;
use crate::cell::CellText;
use crate::diagram::{Color, Shape, Stroke};
use crate::geometry::{Point, Rect};
use crate::logs::CellStatus;
use crate::stage::ring::Layout;
use crate::stage::server::ServerView;
use crate::stage::tally::{CardDetail, CopiesState, Tally, vote_text};
use crate::stage::timers::{TimerLabel, TimerView, time_left_text};

/// The number of straight lines that make up a circle.
const ARC_SEGMENTS: u32 = 48;

/// Draws a card. A leader is filled, a candidate is dashed, and a server that is down is dotted and gray.
pub(super) fn card(
    canvas: &mut Canvas<'_>,
    subject: Subject<'_>,
    server: &ServerView,
    timer: Option<TimerView>,
    layout: &Layout,
) {
    let (texts, is_up) = (subject.texts, server.state == NodeState::Up);
    let (rect, em) = (layout.cards[server.id.slot()], layout.em);
    let color = if is_up { Color::Term(server.term) } else { Color::Muted };
    let (fill, ink, border) = match server.role {
        _ if !is_up => (Color::Background, color, Stroke::new(color, 2.5).dashed(2.5, 4.0)),
        RoleKind::Leader => (color, Color::Background, Stroke::new(color, 3.0)),
        RoleKind::Follower => (Color::Background, Color::Text, Stroke::new(color, 2.0)),
        _ => (Color::Background, Color::Text, Stroke::new(color, 4.5).dashed(13.0, 8.0)),
    };
    let alarm = Stroke { color: Color::Error, width: 7.0, ..border };
    canvas.rect(rect, fill, if server.violated.is_some() { alarm } else { border });
    let columns = CardColumns::new(subject.cluster, layout).filter(|_| !layout.is_low);
    let log_height =
        columns.map_or(0.0, |columns| columns.cell_area(&rect, em, columns.window.end).height);
    let head = Rect::from_top_left(rect.top_left(), (rect.width, rect.height - log_height));
    let name_width = (head.width * 0.32).min(head.height);
    let (center, radius) =
        (head.center.offset((name_width - head.width) / 2.0, 0.0), name_width * 0.4);
    let has_time_left = timer.is_some_and(|timer| timer.label != TimerLabel::Quiet);
    let name_at = center.offset(0.0, if has_time_left { -0.25 * radius } else { 0.0 });
    canvas.text(name_at, &server.id.to_string(), Font::new(em * 1.4, ink).bold(), radius * 1.2);
    if let Some(timer) = timer {
        ring(canvas, subject, &timer, (center, radius), color);
    }
    let status_ink = if server.state == NodeState::Crashed { Color::Error } else { ink };
    let term = format!("{} {}", texts.get(key!("card-term")), server.term);
    let mut lines = vec![
        Line::Text((subject.status)(texts, server), Font::new(em * 1.05, status_ink).bold()),
        Line::Text(term, Font::new(em * 0.9, if fill == color { ink } else { color })),
    ];
    lines.extend(detail(subject, server, Font::new(em * 0.8, ink)));
    let size =
        (head.width - name_width - 0.3 * em, (head.height - 0.2 * em) / lines.len().max(3) as f64);
    let top = head.top_left().offset(name_width, (head.height - size.1 * lines.len() as f64) / 2.0);
    for (nth, line) in lines.into_iter().enumerate() {
        let area = Rect::from_top_left(top.offset(0.0, size.1 * nth as f64), size);
        line.draw(canvas, area, if fill == color { ink } else { color });
    }
    if let Some(columns) = columns {
        log(canvas, subject.cluster, server, columns, (rect, em));
    }
}

/// A line beside a server's name.
enum Line {
    Text(String, Font),
    /// A tally after its label. The flag says whether a majority decides.
    Tally(String, Tally, bool),
}

fn detail(subject: Subject<'_>, server: &ServerView, font: Font) -> Vec<Line> {
    let Subject { cluster, texts, .. } = subject;
    let rows = |tallies: &[Tally], entry: &str, has_bar: bool| -> Vec<Line> {
        let label = |tally: &Tally| tally.count.set.label().unwrap_or(entry).to_owned();
        tallies.iter().map(|tally| Line::Tally(label(tally), *tally, has_bar)).collect()
    };
    match cluster.node(server.id).map_or_default(|node| CardDetail::of(cluster, node, false)) {
        CardDetail::Nothing => Vec::new(),
        CardDetail::Vote(candidate) => vec![Line::Text(vote_text(texts, candidate), font)],
        CardDetail::Votes(tallies) => rows(&tallies, "", true),
        CardDetail::Copies(copies) => {
            let has_bar = !matches!(copies.state, CopiesState::EarlierThan(_));
            let value = CellText::new(&copies.entry.payload, 4).text;
            let mut lines = rows(&copies.tallies, &value, has_bar);
            lines.extend(copies.remark(texts).map(|remark| Line::Text(remark, font)));
            lines
        }
    }
}

impl Line {
    fn draw(self, canvas: &mut Canvas<'_>, area: Rect, ink: Color) {
        let left = area.center.offset(-area.width / 2.0, 0.0);
        let (label, Tally { count, denied, .. }, has_bar) = match self {
            Self::Text(text, font) => {
                return canvas.text(left, &text, font.aligned(Align::Start), area.width);
            }
            Self::Tally(label, tally, has_bar) => (label, tally, has_bar),
        };
        let label_width = area.height * (label.chars().count() as f64 * 0.8).min(2.8);
        let font = Font::new(area.height * 0.9, ink).bold().aligned(Align::Start);
        canvas.text(left, &label, font, label_width * 0.9);
        let pitch = ((area.width - label_width) / count.all as f64).min(area.height * 1.15);
        for nth in 0..count.all {
            let center = left.offset(label_width + (nth as f64 + 0.5) * pitch, 0.0);
            let (circle, stroke) = (arc(center, pitch * 0.34, 1.0), Stroke::new(ink, 2.0));
            if nth + denied >= count.all {
                canvas.text(center, "✕", Font::new(pitch * 0.7, Color::Error).bold(), pitch);
            } else if nth < count.have {
                canvas.shape(&Shape::Polygon(
                    circle,
                    if has_bar { ink } else { Color::Muted },
                    stroke,
                ));
            } else {
                canvas.shape(&Shape::Line(circle, stroke));
            }
            if has_bar && nth + 1 == count.needed {
                let ends = [-0.5, 0.5].map(|y| center.offset(pitch / 2.0, y * area.height));
                canvas.shape(&Shape::Line(ends.to_vec(), stroke));
            }
        }
    }
}

/// Draws the end of a server's log along the bottom of its card.
fn log(
    canvas: &mut Canvas<'_>,
    cluster: &Cluster,
    server: &ServerView,
    columns: CardColumns,
    (card, em): (Rect, f64),
) {
    let area = |index| columns.cell_area(&card, em, index);
    let first = area(columns.window.first);
    let center = Point { x: card.center.x, y: first.center.y };
    let tray = Rect { center, width: card.width, height: first.height }.expanded(-6.0, -5.0);
    canvas.rect(tray, Color::Background, Stroke::new(Color::Background, 0.0));
    let font = Font::new(em * 0.8, Color::Muted);
    if columns.window.first > 1 {
        canvas.text(first.center.offset(-first.width / 2.0 - 0.3 * em, 0.0), "…", font, 0.6 * em);
    }
    for (index, status) in columns.log(cluster, cluster, server).cells {
        let rect = area(index).expanded(-5.0, -10.0);
        cell(canvas, rect, status, columns.max_length);
        match (status, columns.gap_label(index)) {
            (CellStatus::Empty, Some(label)) => canvas.text(rect.center, &label, font, rect.width),
            (CellStatus::Entry(entry), _)
                if !entry.is_committed && committed_term(cluster, index) == Some(entry.term) =>
            {
                let corners =
                    [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0), (0.0, 0.0), (1.0, 0.0)];
                let outline =
                    corners.map(|(x, y)| rect.top_left().offset(x * rect.width, y * rect.height));
                canvas.shape(&Shape::Line(outline.to_vec(), Stroke::new(Color::Success, 4.0)));
            }
            _ => {}
        }
    }
}

/// Returns the points of a part of a circle, clockwise from the top.
fn arc(center: Point, radius: f64, fraction: f64) -> Vec<Point> {
    let point = |nth: u32| {
        let (sin, cos) = (TAU * fraction * f64::from(nth) / f64::from(ARC_SEGMENTS)).sin_cos();
        center.offset(radius * sin, -radius * cos)
    };
    (0..=ARC_SEGMENTS).map(point).collect()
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
        let points = arc(center, radius, fraction);
        canvas.shape(&Shape::Line(points, Stroke::new(color, radius * 0.22)));
    }
    if timer.label != TimerLabel::Quiet {
        let text = time_left_text(subject.texts, timer.left_ms(now));
        let font = Font::new(radius * 0.42, Color::Text).bold();
        canvas.text(center.offset(0.0, 0.32 * radius), &text, font, radius * 1.35);
    }
}
