//! Draws the servers, the network and the messages in flight.

use std::rc::Rc;

use cluster::Envelope;
use diagnosis::Side;
use raft::{Entry, ServerSet};
use text::{Texts, key};

use super::canvas::{Align, Canvas, Font, REM, WIDTH, text_width};
use super::card::card;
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
use crate::stage::timers::{TimerDetail, TimerLabel, TimerView};
use crate::stage::traffic::{Scene, Traffic};

/// The height of the stage in pixels.
const HEIGHT: f64 = 720.0;

/// The font size of a message, as a multiple of the stage's.
const MESSAGE_EM: f64 = 0.8;

pub(super) fn draw(canvas: &mut Canvas<'_>, subject: Subject<'_>) {
    let Subject { cluster, texts, .. } = subject;
    let space = Space { width: WIDTH, height: HEIGHT, rem: REM, is_touch: false };
    let describe = |node| {
        let server = ServerView::new(cluster, node);
        let labels = state_tags(texts, cluster, &quorums(cluster), &server, true);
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
        card(canvas, subject, server, timer, &layout);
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
