//! Draws a range of the space-time diagram's rows: the lanes, message arrows, symbols and labels.
//! Each row is one simulation step, and each server has a vertical lane.

use std::ops::Range;

use cluster::{ClientEvent, Cluster, EventKind, Loss, NetworkEvent, OperatorEvent, Origin};
use raft::{Micros, ServerId};
use text::{Key, Texts, key};

use super::arrow::{Arrow, End, arrows};
use super::grid::{Grid, Stretch};
use super::labels::add_labels;
use super::pen::lane_style;
use super::shape::{Color, Shape, Side, Stroke};
use super::symbol::{LaneSymbol, lane_symbols};
use super::{Geometry, Row};
use crate::Point;
use crate::stage::client::{ClientRpc, client_message};

/// If at least this much virtual time passes between two rows, a dashed line separates them.
const MIN_TIME_GAP_US: Micros = 20_000;

/// The input for drawing a range of the diagram's rows.
#[derive(Clone, Debug)]
pub struct Drawing<'a> {
    /// The rows in `range`, plus [`REACH`](super::REACH) rows on each side.
    pub rows: &'a [Row],
    /// The range of rows to draw.
    pub range: Range<u64>,
    /// The total number of rows in the run.
    pub len: u64,
    /// The positions of lanes and rows.
    pub geometry: &'a Geometry,
    /// The translations used for the labels.
    pub texts: &'a Texts,
}

/// Returns the shapes for a range of rows. The first row of the range is at the top. Shapes may
/// extend past the edges of the drawing.
#[must_use]
pub fn draw(drawing: &Drawing<'_>) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let mut labels = Vec::new();
    drawing.draw_times(&mut shapes, &mut labels);
    drawing.draw_partitions(&mut shapes);
    drawing.draw_lanes(&mut shapes);
    for arrow in arrows(drawing.rows, drawing.range.clone(), drawing.len) {
        shapes.push(drawing.arrow(&arrow));
        labels.extend(drawing.arrow_label(&arrow));
    }
    for row in drawing.rows_in_range() {
        drawing.draw_clients(row, &mut shapes, &mut labels);
        drawing.draw_symbols(row, &mut shapes, &mut labels);
        drawing.draw_cluster_event(row, &mut shapes, &mut labels);
    }
    add_labels(drawing.geometry, &mut shapes, labels);
    shapes
}

impl Drawing<'_> {
    fn grid(&self) -> Grid<'_> {
        Grid { geometry: self.geometry, first: self.range.start }
    }

    fn rows_in_range(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| self.range.contains(&row.position()))
    }

    fn row(&self, position: u64) -> Option<&Row> {
        let first = self.rows.first()?.position();
        self.rows.get(position.checked_sub(first)? as usize)
    }

    /// Draws the time column. Consecutive rows with the same time share one label and are joined by
    /// a vertical line.
    fn draw_times(&self, shapes: &mut Vec<Shape>, labels: &mut Vec<Shape>) {
        let Geometry { row: height, font, gutter, .. } = *self.geometry;
        let x = gutter - font * 0.6;
        let time = |at| explain::seconds(self.texts, at);
        for position in self.range.start..=self.range.end {
            let Some(row) = self.row(position) else { continue };
            let y = self.grid().y(position);
            let before = position.checked_sub(1).and_then(|before| self.row(before)).map(Row::at);
            if before == Some(row.at()) {
                let along = vec![Point { x, y: y - height }, Point { x, y }];
                shapes.push(Shape::Line(along, Stroke::new(Color::Grid, font * 0.12)));
            } else if self.range.contains(&position) && before.map(time) != Some(time(row.at())) {
                let at = Point { x: x - font * 0.4, y };
                labels.push(self.grid().label(at, Side::Left, time(row.at()), Color::Muted));
            }
            if before.is_some_and(|before| row.at() - before >= MIN_TIME_GAP_US) {
                let y = y - height / 2.0;
                let points = vec![Point { x: font, y }, Point { x: self.geometry.right(), y }];
                let stroke = Stroke::new(Color::Grid, font * 0.08).dashed(font * 0.5, font * 0.4);
                shapes.push(Shape::Line(points, stroke));
            }
        }
    }

    /// Splits the drawn rows into vertical stretches, starting a new stretch whenever the result of
    /// `value_of` changes. The boundary falls in the middle of the row that caused the change.
    fn stretches<T: PartialEq>(&self, value_of: impl Fn(&Cluster) -> T) -> Vec<Stretch<T>> {
        let values = |row: &Row| (row.position(), value_of(&row.step.before), value_of(&row.after));
        self.grid().stretches(self.rows_in_range().map(values))
    }

    fn draw_lanes(&self, shapes: &mut Vec<Shape>) {
        for slot in 1..=self.geometry.servers {
            let Some(server) = ServerId::new(slot) else { continue };
            let stretches = self.stretches(|cluster| lane_style(cluster.node(server)));
            shapes.extend(self.grid().lane(server.slot(), stretches));
        }
        let x = self.geometry.clients();
        let height = self.rows_in_range().count() as f64 * self.geometry.row;
        let stroke = Stroke::new(Color::Muted, self.geometry.font * 0.1);
        shapes.push(Shape::Line(vec![Point { x, y: 0.0 }, Point { x, y: height }], stroke));
    }

    /// Draws a barrier between adjacent lanes whose servers are on different sides of a partition.
    fn draw_partitions(&self, shapes: &mut Vec<Shape>) {
        for slot in 1..self.geometry.servers {
            let (Some(left), Some(right)) = (ServerId::new(slot), ServerId::new(slot + 1)) else {
                continue;
            };
            let x = self.geometry.lane(left).midpoint(self.geometry.lane(right));
            let separated = |cluster: &Cluster| {
                let sides = cluster.network().sides();
                sides.iter().any(|side| side.contains(left) != side.contains(right))
            };
            for (_, from, to) in
                self.stretches(separated).into_iter().filter(|(separated, ..)| *separated)
            {
                shapes.extend(self.grid().pen().partition(x, from, to));
            }
        }
    }

    fn endpoint_xs(&self, arrow: &Arrow) -> (f64, f64) {
        self.grid().endpoint_xs(arrow.envelope.from.slot(), arrow.envelope.to.slot())
    }

    /// Returns the endpoints of the visible part of an arrow.
    fn endpoints(&self, arrow: &Arrow) -> (Point, Point) {
        let (from, to) = self.endpoint_xs(arrow);
        let along_path = |fraction: f64| from + (to - from) * fraction;
        let start = arrow.start.map(|start| Point { x: from, y: self.grid().y(start) });
        let end = match arrow.end {
            End::Received(row) | End::Lost(row, Loss::ReceiverCrashed) => {
                Some(Point { x: to, y: self.grid().y(row) })
            }
            End::Lost(row, _) => Some(Point { x: along_path(0.5), y: self.grid().y(row) }),
            End::InFlight => Some(Point {
                x: along_path(self.progress(arrow)),
                y: self.grid().y(self.len) - self.geometry.row * 0.6,
            }),
            End::Far => None,
        };
        self.grid().endpoints((from, to), start, end)
    }

    /// Returns how far an in-flight message has traveled, as a fraction of the whole path.
    fn progress(&self, arrow: &Arrow) -> f64 {
        let now = self.rows.last().map_or(0, |row| row.after.now());
        let (sent, arrives) = (arrow.envelope.sent_at, arrow.envelope.arrives_at);
        let fraction = now.saturating_sub(sent) as f64 / (arrives - sent).max(1) as f64;
        fraction.clamp(0.15, 0.9)
    }

    fn arrow(&self, arrow: &Arrow) -> Shape {
        let font = self.geometry.font;
        let (start, end) = self.endpoints(arrow);
        let term = Color::Term(arrow.envelope.message.term());
        let has_both_ends = arrow.start.is_some() && arrow.end.row().is_some();
        let mut stroke = Stroke::new(term, font * 0.11);
        match arrow.envelope.origin {
            _ if !has_both_ends => stroke = stroke.dashed(font * 0.12, font * 0.3),
            Origin::CopyOf(_) => stroke = stroke.dashed(font * 0.6, font * 0.3),
            Origin::Forged => stroke = stroke.dashed(font * 0.9, font * 0.6),
            Origin::Sent(_) => {}
        }
        let mut parts =
            vec![Shape::HitArea(vec![start, end]), Shape::Line(vec![start, end], stroke)];
        if arrow.start.is_some() && !matches!(arrow.envelope.origin, Origin::Sent(_)) {
            let outline = Stroke::new(term, font * 0.11);
            parts.push(Shape::Circle(start, font * 0.28, Color::Background, outline));
        }
        match arrow.end {
            End::Received(_) => parts.push(self.grid().pen().arrowhead(start, end, term)),
            End::Lost(..) => parts.extend(self.grid().pen().cross(end, font * 0.4)),
            End::InFlight | End::Far => {}
        }
        Shape::Message(arrow.envelope.id, parts)
    }

    /// Returns an arrow's label. Normally this is the message's name, placed beside the arrowhead.
    /// A lost message's arrow ends in a cross instead, and the label beside the cross says why the
    /// message was lost.
    fn arrow_label(&self, arrow: &Arrow) -> Option<Shape> {
        arrow.end.row().filter(|row| self.range.contains(row))?;
        let Geometry { font, pitch, .. } = *self.geometry;
        let (_, end) = self.endpoints(arrow);
        let (from, to) = self.endpoint_xs(arrow);
        let text = explain::message_label(self.texts, &arrow.envelope);
        let (title, gist) = (&text.title, explain::gist(&arrow.envelope));
        let short = explain::short_name(arrow.envelope.message.kind(), text.is_positive);
        if let End::Lost(_, loss) = arrow.end {
            // Put the label on the far side of the cross, away from the arrow.
            let (side, offset) = if from < to { (Side::Right, 0.8) } else { (Side::Left, -0.8) };
            let loss = self.loss_label(loss);
            let variants = [
                format!("{title} {loss}"),
                format!("{short} {loss}"),
                loss.clone(),
                short.to_owned(),
            ];
            let at = Point { x: end.x + offset * font, y: end.y };
            return Some(self.grid().label(
                at,
                side,
                self.grid().first_that_fits(variants, pitch * 0.85)?,
                Color::Error,
            ));
        }
        let forged = matches!(arrow.envelope.origin, Origin::Forged).then(|| {
            let args = [("message", title.as_str().into())];
            self.texts.with(key!("diagram-forged"), &args)
        });
        let variants = forged.into_iter().chain([
            format!("{title} {gist}").trim_end().to_owned(),
            title.clone(),
            format!("{short} {gist}").trim_end().to_owned(),
            short.to_owned(),
        ]);
        let color = match text.is_positive {
            Some(true) => Color::Success,
            Some(false) => Color::Error,
            None => Color::Term(arrow.envelope.message.term()),
        };
        self.grid().arrowhead_label((from, to), (arrow.envelope.to.slot(), end.y), variants, color)
    }

    fn loss_label(&self, loss: Loss) -> String {
        let loss = match loss {
            Loss::Random => "chance",
            Loss::Partition => "wall",
            Loss::ReceiverCrashed => "crashed",
            Loss::Dropped => "dropped",
        };
        self.texts.with(key!("diagram-loss"), &[("loss", loss.into())])
    }

    /// Draws client requests and replies. They are instantaneous, so their arrows are horizontal.
    fn draw_clients(&self, row: &Row, shapes: &mut Vec<Shape>, labels: &mut Vec<Shape>) {
        let Geometry { font, row: height, pitch, .. } = *self.geometry;
        let y = self.grid().y(row.position()) + height * 0.3;
        for (server, message) in
            row.step.events.iter().filter_map(|event| client_message(&event.kind, &row.step))
        {
            let lane = self.geometry.lane(server) + self.geometry.band();
            let clients = self.geometry.clients() - font * 0.15;
            let (from, to) = if message.is_reply() { (lane, clients) } else { (clients, lane) };
            let (start, end) = (Point { x: from, y }, Point { x: to, y });
            let failed = matches!(
                message,
                ClientRpc::Unanswered | ClientRpc::NoLeader | ClientRpc::Transferring
            );
            let color = match message.is_reply() {
                _ if failed => Color::Error,
                true => Color::Success,
                false => Color::Text,
            };
            let stroke = Stroke::new(color, font * 0.1).dashed(font * 0.2, font * 0.25);
            shapes.push(Shape::Line(vec![start, end], stroke));
            shapes.push(self.grid().pen().arrowhead(start, end, color));
            let offset = if message.is_reply() { -font } else { font };
            let side = if message.is_reply() { Side::Left } else { Side::Right };
            let text =
                self.grid().first_that_fits(self.client_labels(&message), pitch - font * 2.0);
            let at = Point { x: to + offset, y: self.grid().y(row.position()) };
            labels.extend(text.map(|text| self.grid().label(at, side, text, color)));
        }
    }

    fn client_labels(&self, message: &ClientRpc) -> [String; 2] {
        let value = match message {
            ClientRpc::Request(value) | ClientRpc::Retry(_, value) => value.clone(),
            ClientRpc::ReadResult(result) | ClientRpc::StaleRead(result) => {
                result.quoted(self.texts)
            }
            ClientRpc::Redirect(leader) => leader.to_string(),
            ClientRpc::Committed(value) | ClientRpc::Lost(value) => value.clone(),
            ClientRpc::Read
            | ClientRpc::LostRequest(_)
            | ClientRpc::NoLeader
            | ClientRpc::Transferring
            | ClientRpc::Unanswered => String::new(),
        };
        let text = |key: Key| {
            self.texts
                .with(key, &[("kind", message.name().into()), ("value", value.clone().into())])
        };
        [text(key!("diagram-client-message")), text(key!("diagram-client-message-short"))]
    }

    fn draw_symbols(&self, row: &Row, shapes: &mut Vec<Shape>, labels: &mut Vec<Shape>) {
        let captions = explain::caption(self.texts, &row.step.before, &row.step.events);
        let mut last = None;
        for (server, symbol) in lane_symbols(row) {
            let commits = matches!(symbol, LaneSymbol::Committed(_));
            if last != Some(server) || commits {
                let at = Point { x: self.geometry.lane(server), y: self.grid().y(row.position()) };
                let term = row.after.node(server).map_or(0, |node| node.persistent().current_term);
                shapes.extend(self.grid().pen().mark(at, symbol, term));
            }
            if last != Some(server) {
                let caption = captions.iter().find(|(id, _)| *id == server);
                let caption = caption.map_or("", |(_, caption)| caption.as_str());
                labels.extend(self.symbol_label(row, server, symbol, caption));
            }
            last = Some(server);
        }
    }

    /// Returns the label for a symbol. If a message arrives in the same row, the label goes on the
    /// opposite side of the lane.
    fn symbol_label(
        &self,
        row: &Row,
        server: ServerId,
        symbol: LaneSymbol,
        caption: &str,
    ) -> Option<Shape> {
        let from_right = row.step.events.iter().any(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Delivered(envelope)) => {
                envelope.to == server && envelope.from > server
            }
            EventKind::Client(
                ClientEvent::Requested(_, to, _) | ClientEvent::Retried(_, to, ..),
            ) => *to == server,
            _ => false,
        });
        let side = if from_right { Side::Left } else { Side::Right };
        let first = caption.split(" · ").next().unwrap_or_default();
        let mut variants = match symbol {
            LaneSymbol::Committed(index) => {
                vec![self.texts.with(key!("diagram-commit"), &[("index", index.into())])]
            }
            _ => vec![caption.to_owned(), first.to_owned()],
        };
        match symbol {
            LaneSymbol::Elected(term)
            | LaneSymbol::BecameCandidate(term)
            | LaneSymbol::StartedPreVote(term) => {
                variants.push(self.texts.with(key!("diagram-term"), &[("term", term.into())]));
            }
            LaneSymbol::Committed(index) => variants.push(index.to_string()),
            _ => {}
        }
        let anchor = (server.slot(), self.grid().y(row.position()));
        self.grid().lane_label(anchor, side, variants, symbol <= LaneSymbol::Resumed)
    }

    /// Draws a labeled line across all lanes if the row has an event that affects the whole
    /// cluster.
    fn draw_cluster_event(&self, row: &Row, shapes: &mut Vec<Shape>, labels: &mut Vec<Shape>) {
        let events = &row.step.events;
        if !events.iter().any(|event| is_cluster_event(&event.kind)) {
            return;
        }
        let Geometry { gutter, font, .. } = *self.geometry;
        let y = self.grid().y(row.position());
        let is_violation = events.iter().any(|event| matches!(event.kind, EventKind::Violated(_)));
        let color = if is_violation { Color::Error } else { Color::Muted };
        let points = vec![Point { x: gutter, y }, Point { x: self.geometry.right(), y }];
        shapes.push(Shape::Line(
            points,
            Stroke::new(color, font * if is_violation { 0.2 } else { 0.1 }),
        ));
        let lines = explain::explain_step_with_state(self.texts, &row.step.before, events);
        let line = if is_violation { lines.last() } else { lines.first() };
        let text = line.map_or("", |line| line.text.as_str());
        let available = self.geometry.chars_that_fit(self.geometry.right() - gutter - font * 2.0);
        let text = text::truncate(text, available);
        let at = Point { x: gutter + font, y };
        let color = if is_violation { Color::Error } else { Color::Text };
        labels.push(Shape::Label { at, side: Side::Right, text, size: font, color, bold: true });
    }
}

fn is_cluster_event(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Operator(
            OperatorEvent::Split(_)
                | OperatorEvent::Cut(..)
                | OperatorEvent::Healed
                | OperatorEvent::LinkHealed(..)
                | OperatorEvent::Set(_)
                | OperatorEvent::Broken(_)
                | OperatorEvent::Restored(_)
                | OperatorEvent::SplittingVote(..)
                | OperatorEvent::VoteSplit(_)
        ) | EventKind::Violated(_)
    )
}
