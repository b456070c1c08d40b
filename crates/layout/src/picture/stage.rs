//! Draws the servers, the network and the messages in flight.

use cluster::{Envelope, Fate, NodeState};
use diagnosis::Votes;
use raft::RoleKind;
use text::{Texts, key};

use super::canvas::{Align, Canvas, Font, REM, WIDTH, text_width};
use super::subject::Subject;
use crate::diagram::{Color, Shape, Stroke};
use crate::geometry::{Point, Rect, Space};
use crate::stage::lane::{Lane, cut_links};
use crate::stage::ring::{Layout, sides};
use crate::stage::server::ServerView;
use crate::stage::traffic::{Flight, Form, Scene, Traffic};

/// The height of the stage in pixels.
const HEIGHT: f64 = 720.0;

/// The font size of a message, as a multiple of the stage's.
const MESSAGE_EM: f64 = 0.8;

pub(super) fn draw(canvas: &mut Canvas<'_>, subject: Subject<'_>) {
    let Subject { cluster, texts, .. } = subject;
    let space = Space { width: WIDTH, height: HEIGHT, rem: REM, is_touch: false };
    let layout = Layout::new(space, cluster.nodes().len(), &sides(cluster));
    let measure = |envelope: &Envelope| {
        let (font, [title, detail]) = (layout.em * MESSAGE_EM, message_lines(texts, envelope));
        let width = text_width(&title).max(text_width(&detail) * 0.85) + 0.7;
        (width * font, if detail.is_empty() { 1.7 } else { 2.7 } * font)
    };
    let scene = Scene {
        cluster,
        before: None,
        layout: &layout,
        is_readable: true,
        highlighted: [None; 2],
        measure: &measure,
    };
    let mut traffic = Traffic::default().updated(&scene);
    traffic.rest(&scene, &|_| None);
    network(canvas, subject, &layout);
    for flight in traffic.flights() {
        arrow(canvas, flight.lane, layout.em, message_color(texts, flight));
        if let Some(Lane { start, end }) = flight.connector() {
            canvas.shape(&Shape::Line(vec![start, end], Stroke::new(Color::Muted, 1.0)));
        }
    }
    for (node, rect) in cluster.nodes().iter().zip(&layout.cards) {
        card(canvas, subject, &ServerView::new(cluster, node), *rect, layout.em);
    }
    traffic.flights().iter().for_each(|flight| message(canvas, texts, flight, layout.em));
    let hidden = traffic.flights().iter().filter(|flight| flight.area.is_none()).count();
    if hidden > 0 {
        let text = texts.with(key!("overflow-messages"), &[("count", hidden.into())]);
        let font = Font::new(REM * 0.8, Color::Muted).aligned(Align::End);
        canvas.text(Point { x: WIDTH - REM, y: HEIGHT + REM / 2.0 }, &text, font, WIDTH);
    }
    canvas.advance(HEIGHT + REM * 1.2);
}

/// Draws the sides of a partition and the cut links.
fn network(canvas: &mut Canvas<'_>, subject: Subject<'_>, layout: &Layout) {
    for group in &layout.groups {
        canvas.rect(group.area, Color::Background, Stroke::new(Color::Grid, 2.0));
    }
    for line in layout.partition_lines() {
        canvas.shape(&Shape::Line(line, Stroke::new(Color::Error, 4.0)));
    }
    for link in cut_links(subject.cluster) {
        let (lane, stroke) = (link.line(layout), Stroke::new(Color::Error, 2.0).dashed(8.0, 8.0));
        canvas.shape(&Shape::Line(vec![lane.start, lane.end], stroke));
        if let Some(lane) = link.arrow(layout) {
            arrow(canvas, lane, layout.em, Color::Error);
        }
        canvas.text(lane.at(0.5), "✕", Font::new(layout.em, Color::Error).bold(), WIDTH);
    }
}

fn arrow(canvas: &mut Canvas<'_>, lane: Lane, em: f64, color: Color) {
    let head = lane.arrowhead(em);
    let base = head[1].toward(head[2], 0.5);
    canvas.shape(&Shape::Line(vec![lane.start, base], Stroke::new(color, 2.0)));
    canvas.shape(&Shape::Polygon(head.to_vec(), color, Stroke::new(color, 0.0)));
}

/// Draws a server's card. A leader's card is filled, and a server that is down has a dashed border.
fn card(canvas: &mut Canvas<'_>, subject: Subject<'_>, server: &ServerView, rect: Rect, em: f64) {
    let (texts, is_up) = (subject.texts, server.state == NodeState::Up);
    let color = if is_up { Color::Term(server.term) } else { Color::Muted };
    let is_leader = is_up && server.role == RoleKind::Leader;
    let (fill, ink) =
        if is_leader { (color, Color::Background) } else { (Color::Background, Color::Text) };
    let border = match server.violated {
        Some(_) => Stroke::new(Color::Error, 7.0),
        None => Stroke::new(color, 3.0),
    };
    canvas.rect(rect, fill, if is_up { border } else { border.dashed(9.0, 7.0) });
    let name_width = rect.width * 0.3;
    let left = rect.center.offset(-rect.width / 2.0, 0.0);
    let (name, font) = (server.id.to_string(), Font::new(em * 1.4, ink).bold());
    canvas.text(left.offset(name_width / 2.0, 0.0), &name, font, name_width * 0.9);
    let lines = [
        ((subject.status)(texts, server), Font::new(em * 1.05, ink).bold()),
        (format!("{} {}", texts.get(key!("card-term")), server.term), Font::new(em, ink)),
        (vote(texts, server), Font::new(em * 0.85, ink)),
    ];
    for ((text, font), row) in lines.iter().zip([-1.0, 0.0, 1.0]) {
        let at = left.offset(name_width, row * rect.height * 0.28);
        canvas.text(at, text, font.aligned(Align::Start), rect.width - name_width - 0.3 * em);
    }
}

/// Returns the number of votes that a server has received, or else the candidate that it voted for.
fn vote(texts: &Texts, server: &ServerView) -> String {
    match (server.votes, server.voted_for) {
        (Some(Votes { granted, .. }), _) => {
            texts.with(key!("card-votes"), &[("count", granted.into())])
        }
        (None, Some(candidate)) => texts.with(key!("card-voted"), &[("server", candidate.into())]),
        (None, None) => texts.get(key!("card-voted-nobody")),
    }
}

/// Returns the two lines of a message's card.
fn message_lines(texts: &Texts, envelope: &Envelope) -> [String; 2] {
    let label = explain::message_label(texts, envelope);
    [addressed(&label.title, envelope), label.short]
}

/// Appends the receiver's name if the message is blocked, because its arrow ends before the
/// receiver.
fn addressed(name: &str, envelope: &Envelope) -> String {
    match envelope.fate {
        Fate::LostAtWall => format!("{name} →{}", envelope.to),
        Fate::Arrives | Fate::LostByChance => name.to_owned(),
    }
}

fn message_color(texts: &Texts, flight: &Flight) -> Color {
    match explain::message_label(texts, &flight.envelope).is_positive {
        Some(true) => Color::Success,
        Some(false) => Color::Error,
        None => Color::Term(flight.envelope.message.term()),
    }
}

fn message(canvas: &mut Canvas<'_>, texts: &Texts, flight: &Flight, em: f64) {
    let Some(area) = flight.area else { return };
    let (color, size) = (message_color(texts, flight), em * MESSAGE_EM);
    let fill = if flight.form == Form::Speck { color } else { Color::Background };
    canvas.rect(area, fill, Stroke::new(color, 2.0));
    let (font, width) = (Font::new(size, color).bold(), area.width - 4.0);
    match flight.form {
        Form::Card => {
            let [title, detail] = message_lines(texts, &flight.envelope);
            let shift = if detail.is_empty() { 0.0 } else { size * 0.55 };
            canvas.text(area.center.offset(0.0, -shift), &title, font, width);
            let font = Font::new(size * 0.85, Color::Text);
            canvas.text(area.center.offset(0.0, shift), &detail, font, width);
        }
        Form::Dot => {
            let is_positive = explain::message_label(texts, &flight.envelope).is_positive;
            let name = explain::short_name(flight.envelope.message.kind(), is_positive);
            canvas.text(area.center, &addressed(name, &flight.envelope), font, width);
        }
        Form::Speck => {}
    }
}
