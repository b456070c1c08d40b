//! Draws a trace from another Raft implementation as a space-time diagram. Each row shows one line
//! of the trace. Where the trace leaves out information, lanes are dotted and arrows are dashed.

use std::ops::Range;

use cluster::EnvelopeId;
use raft::{MessageKind, Term};
use text::{Texts, key};
use trace_check::{
    ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc, ObservedState, ObservedStep,
    StateChange, role_key,
};

use super::grid::Grid;
use super::labels::add_labels;
use super::pen::LaneStyle;
use super::shape::{Color, Shape, Side, Stroke};
use super::svg::write_strip;
use super::symbol::LaneSymbol;
use super::{Geometry, REACH};
use crate::Point;

/// The input for drawing part of a trace.
#[derive(Clone, Debug)]
pub struct TraceDrawing<'a> {
    /// The steps in `range`, plus [`REACH`] steps after the range and a few before it.
    pub steps: &'a [ObservedStep],
    /// The range of trace lines to draw.
    pub range: Range<u64>,
    /// The server names, in lane order.
    pub names: &'a [String],
    /// The indexes of the trace lines that violate Raft's rules.
    pub violating_lines: &'a [usize],
    /// The positions of lanes and rows.
    pub geometry: &'a Geometry,
    /// The translations used for the labels.
    pub texts: &'a Texts,
}

/// Renders a range of trace lines as an SVG element that uses the page's colors.
#[must_use]
pub fn trace_strip(drawing: &TraceDrawing<'_>) -> String {
    let Range { start, end } = drawing.range;
    write_strip(&draw_trace(drawing), drawing.geometry, end - start)
}

/// Returns the shapes for a range of trace lines. The first row of the range is at the top. Shapes
/// may extend past the edges of the drawing.
#[must_use]
pub fn draw_trace(drawing: &TraceDrawing<'_>) -> Vec<Shape> {
    let (mut shapes, mut labels) = (Vec::new(), Vec::new());
    for step in drawing.steps_in_range() {
        drawing.draw_line_number(step, &mut shapes, &mut labels);
    }
    drawing.draw_lanes(&mut shapes);
    shapes.extend(drawing.steps.iter().filter_map(|step| drawing.arrow(step)));
    shapes.extend(drawing.steps.iter().flat_map(|step| drawing.clock_arrows(step)));
    for step in drawing.steps_in_range() {
        if let Some(slot) = drawing.slot(&step.server) {
            let change = step.change();
            drawing.draw_symbols(step, &change, slot, &mut shapes);
            labels.extend(drawing.event_label(step, slot));
            labels.extend(drawing.message_label(step, slot));
            labels.extend(drawing.symbol_label(step, &change, slot));
        }
    }
    add_labels(drawing.geometry, &mut shapes, labels);
    shapes
}

impl TraceDrawing<'_> {
    fn grid(&self) -> Grid<'_> {
        Grid { geometry: self.geometry, first: self.range.start }
    }

    fn steps_in_range(&self) -> impl Iterator<Item = &ObservedStep> {
        self.steps.iter().filter(|step| self.range.contains(&(step.position as u64)))
    }

    fn slot(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|other| other == name)
    }

    fn y(&self, step: &ObservedStep) -> f64 {
        self.grid().y(step.position as u64)
    }

    /// Draws the line number of a trace line, and highlights the whole row if that line violates a
    /// rule.
    fn draw_line_number(
        &self,
        step: &ObservedStep,
        shapes: &mut Vec<Shape>,
        labels: &mut Vec<Shape>,
    ) {
        let Geometry { width, row, font, gutter, .. } = *self.geometry;
        let y = self.y(step);
        let is_violation = self.violating_lines.contains(&step.position);
        if is_violation {
            let points = vec![Point { x: 0.0, y }, Point { x: width, y }];
            shapes.push(Shape::Line(points, Stroke::new(Color::Error, row).with_opacity(0.2)));
        }
        let line_number = step.number.to_string();
        labels.push(Shape::Label {
            at: Point { x: gutter - font * 0.8, y },
            side: Side::Left,
            text: if is_violation { format!("✗ {line_number}") } else { line_number },
            size: font,
            color: if is_violation { Color::Error } else { Color::Muted },
            bold: is_violation,
        });
    }

    fn draw_lanes(&self, shapes: &mut Vec<Shape>) {
        for (slot, name) in self.names.iter().enumerate() {
            if self.steps.first().is_some_and(has_vector_clock) {
                // A vector clock log reports no roles, so draw a plain lane. Keep it faint, because
                // the event labels are drawn across the lanes.
                let height = (self.range.end - self.range.start) as f64 * self.geometry.row;
                let lane = [0.0, height].map(|y| Point { x: self.geometry.slot(slot), y });
                shapes.push(Shape::Line(
                    lane.into(),
                    Stroke::new(Color::Term(lane_color_term(slot)), 2.0).with_opacity(0.4),
                ));
                continue;
            }
            let styles = |step: &ObservedStep| {
                let after = lane_style(step.state(name), step.is_crashed(name));
                let logged_this_line = step.server == *name;
                let before = lane_style(Some(&step.before), step.was_crashed);
                (step.position as u64, if logged_this_line { before } else { after }, after)
            };
            let stretches = self.grid().stretches(self.steps_in_range().map(styles));
            shapes.extend(self.grid().lane(slot, stretches));
        }
    }

    /// Returns the x coordinates at which a message's arrow starts and ends. If the sender has no
    /// lane, the arrow starts beside the receiver's lane.
    fn endpoint_xs(&self, message: &ObservedMessage) -> Option<(f64, f64)> {
        let (from, to) = (self.slot(&message.from), self.slot(&message.to));
        Some(self.grid().endpoint_xs(from.or(to)?, to.or(from)?))
    }

    /// Returns the row at the other end of this step's arrow. Returns `None` if that row is
    /// unknown or more than [`REACH`] rows away.
    fn other_end(step: &ObservedStep) -> Option<u64> {
        let end = step.other_end?;
        (end.abs_diff(step.position) as u64 <= REACH).then_some(end as u64)
    }

    /// Returns the arrow for the message in this trace line. A message can appear in two lines: one
    /// where it is sent, and one where it is received or lost. If the two are within [`REACH`] rows
    /// of each other, we return `None` for the first so that the arrow is drawn only once. The
    /// arrow is dashed if its other end is unknown or too far away.
    fn arrow(&self, step: &ObservedStep) -> Option<Shape> {
        let message = step.message()?;
        let is_sent = matches!(step.event, ObservedEvent::Sent(_));
        let other = Self::other_end(step);
        if is_sent && other.is_some() {
            return None;
        }
        let (grid, Geometry { row, font, .. }) = (self.grid(), *self.geometry);
        let (from, to) = self.endpoint_xs(message)?;
        let to = if is_lost(step) { self.loss_x(from, to) } else { to };
        let (sent, received) =
            (Point { x: from, y: self.y(step) }, Point { x: to, y: self.y(step) });
        let (start, end) = match other {
            Some(other) => (Point { y: grid.y(other), ..sent }, received),
            None if is_sent => grid.endpoints((from, to), Some(sent), None),
            None if step.other_end.is_some() => grid.endpoints((from, to), None, Some(received)),
            // The trace does not say when the message was sent, so start one row above.
            None => (Point { y: sent.y - row, ..sent }, received),
        };
        let height = (self.range.end - self.range.start) as f64 * row;
        if end.y < 0.0 || start.y > height {
            return None;
        }
        let color = Color::Term(message.term.unwrap_or_default());
        let solid = Stroke::new(color, font * 0.11);
        let stroke = if other.is_some() { solid } else { solid.dashed(font * 0.35, font * 0.3) };
        let mut parts =
            vec![Shape::HitArea(vec![start, end]), Shape::Line(vec![start, end], stroke)];
        if is_lost(step) {
            parts.extend(grid.pen().cross(end, font * 0.4));
        } else if !is_sent {
            parts.push(grid.pen().arrowhead(start, end, color));
        }
        Some(Shape::Message(EnvelopeId(step.position as u64), parts))
    }

    /// Returns the x coordinate of the cross that marks a lost message. The cross is between two
    /// lanes, just short of the receiver.
    fn loss_x(&self, from: f64, to: f64) -> f64 {
        to - (self.geometry.pitch * 0.35).copysign(to - from)
    }

    /// Draws arrows to this event from its direct predecessors on other servers, as determined by
    /// the vector clocks. An arrow is dashed if the predecessor is more than [`REACH`] rows away.
    fn clock_arrows(&self, step: &ObservedStep) -> Vec<Shape> {
        let ObservedEvent::FreeText { senders, .. } = &step.event else {
            return Vec::new();
        };
        let (grid, font) = (self.grid(), self.geometry.font);
        let arrow = |(sender, sent): &(String, usize)| {
            let slot = self.slot(sender)?;
            let (from, to) = grid.endpoint_xs(slot, self.slot(&step.server)?);
            let is_near = step.position.abs_diff(*sent) as u64 <= REACH;
            let row = if is_near { *sent } else { step.position - 1 } as u64;
            let (start, end) =
                (Point { x: from, y: grid.y(row) }, Point { x: to, y: self.y(step) });
            let color = Color::Term(lane_color_term(slot));
            let solid = Stroke::new(color, font * 0.11);
            let stroke = if is_near { solid } else { solid.dashed(font * 0.35, font * 0.3) };
            let (path, head) = (vec![start, end], grid.pen().arrowhead(start, end, color));
            let parts = vec![Shape::HitArea(path.clone()), Shape::Line(path, stroke), head];
            (row < self.range.end)
                .then_some(Shape::Message(EnvelopeId(step.position as u64), parts))
        };
        senders.iter().filter_map(arrow).collect()
    }

    /// Returns the label of an event in a vector clock log. The row has no other text, so the label
    /// may cross other lanes.
    fn event_label(&self, step: &ObservedStep, slot: usize) -> Option<Shape> {
        let ObservedEvent::FreeText { text: message, .. } = &step.event else {
            return None;
        };
        let Geometry { width, gutter, font, .. } = *self.geometry;
        let x = self.geometry.slot(slot);
        // Leave a margin, because our estimate of text width is tuned to our own labels. Other
        // programs' logs use more capital letters, which are wider.
        let available = |px: f64| self.geometry.chars_that_fit((px - font) * 0.85);
        let (left, right) = (available(x - gutter), available(width - x));
        let (side, x, available) = match right >= left.min(text::display_width(message)) {
            true => (Side::Right, x + font, right),
            false => (Side::Left, x - font, left),
        };
        let at = Point { x, y: self.y(step) };
        Some(self.grid().label(at, side, text::truncate(message, available), Color::Text))
    }

    /// Returns a message's label. The label goes beside the arrowhead, or beside the sender's lane
    /// if the trace does not show the message arriving within [`REACH`] rows.
    fn message_label(&self, step: &ObservedStep, slot: usize) -> Option<Shape> {
        let message = step.message()?;
        let (title, is_positive) = message.title();
        let (title, gist) = (self.texts.get(title), gist(self.texts, &message.rpc));
        let short = message_kind(&message.rpc).map(|kind| explain::short_name(kind, is_positive));
        let short = short.unwrap_or_default();
        let variants = [
            format!("{title} {gist}").trim_end().to_owned(),
            title.clone(),
            format!("{short} {gist}").trim_end().to_owned(),
            short.to_owned(),
        ];
        let endpoint_xs = self.endpoint_xs(message)?;
        let anchor = (slot, self.y(step));
        if is_lost(step) {
            // Treat the cross as an arrowhead and place the label beside it.
            let endpoint_xs = (endpoint_xs.0, self.loss_x(endpoint_xs.0, endpoint_xs.1));
            let anchor = (self.slot(&message.to)?, anchor.1);
            return self.grid().arrowhead_label(
                endpoint_xs,
                anchor,
                variants.into_iter().skip(2),
                Color::Muted,
            );
        }
        if !is_received(step) {
            let side = if endpoint_xs.0 < endpoint_xs.1 { Side::Left } else { Side::Right };
            return match Self::other_end(step) {
                Some(_) => None,
                None => self.grid().lane_label(anchor, side, variants, false),
            };
        }
        let color = match is_positive {
            Some(true) => Color::Success,
            Some(false) => Color::Error,
            None => Color::Term(message.term.unwrap_or_default()),
        };
        self.grid().arrowhead_label(endpoint_xs, anchor, variants, color)
    }

    /// Draws the symbols on a server's lane that show how its state changed.
    fn draw_symbols(
        &self,
        step: &ObservedStep,
        change: &StateChange,
        slot: usize,
        shapes: &mut Vec<Shape>,
    ) {
        let at = Point { x: self.geometry.slot(slot), y: self.y(step) };
        let (pen, after) = (self.grid().pen(), step.state(&step.server));
        let term = after.and_then(|after| after.term).unwrap_or_default();
        if let Some(symbol) = symbol(step, change) {
            shapes.extend(pen.mark(at, symbol, term));
        } else if has_vector_clock(step) {
            shapes.push(pen.dot(at, lane_color_term(slot)));
        } else if casts_vote(step, change) {
            shapes.push(pen.dot(at, term));
        } else if step.message().is_none() && !change.commit {
            // Mark which server logged the line, even if nothing changed.
            shapes.push(Shape::Circle(
                at,
                pen.font * 0.22,
                Color::Background,
                Stroke::new(Color::Muted, 1.5),
            ));
        }
        let commit = after.and_then(|after| after.commit);
        if let Some(commit) = commit.filter(|_| change.commit && commit > step.before.commit) {
            shapes.extend(pen.mark(at, LaneSymbol::Committed(commit), term));
        }
    }

    /// Returns the texts that can label a state change, best first. Where the whole change does not
    /// fit, its most important part is shown instead.
    fn symbol_texts(&self, step: &ObservedStep, symbol: Option<LaneSymbol>) -> Option<Vec<String>> {
        use LaneSymbol::{BecameCandidate, Crashed, Elected, Restarted, SteppedDown};
        let (texts, after) = (self.texts, step.state(&step.server)?);
        let parts = match (symbol, after.role) {
            (Some(Restarted), _) => {
                let server = ("server", step.server.as_str().into());
                let restart = texts.with(key!("mark-restarted"), &[server]);
                return Some([vec![restart], step.changes(texts)].concat());
            }
            (Some(Crashed), _) => vec![texts.get(key!("state-crashed"))],
            (Some(Elected(_) | BecameCandidate(_) | SteppedDown(_)), Some(role)) => {
                let term = |term: Term| texts.with(key!("diagram-term"), &[("term", term.into())]);
                [texts.get(role_key(role))].into_iter().chain(after.term.map(term)).collect()
            }
            _ => step.changes(texts),
        };
        Some([vec![parts.join(" · ")], parts].concat())
    }

    /// Returns the label for a state change. If the row has a message, the label goes on the side
    /// of the lane opposite the arrow.
    fn symbol_label(
        &self,
        step: &ObservedStep,
        change: &StateChange,
        slot: usize,
    ) -> Option<Shape> {
        let symbol = symbol(step, change);
        let variants = self.symbol_texts(step, symbol)?;
        let endpoint_xs = step.message().and_then(|message| self.endpoint_xs(message));
        let from_right = endpoint_xs.is_some_and(|(from, to)| (from > to) == is_received(step));
        let side = if from_right { Side::Left } else { Side::Right };
        let is_important = symbol.is_some_and(|symbol| symbol <= LaneSymbol::Resumed);
        // Leave a margin at the right edge so that the last lane's label is not cut off. Bold and
        // Cyrillic letters are wider than estimated.
        let geometry =
            &Geometry { width: self.geometry.width - self.geometry.font * 0.7, ..*self.geometry };
        Grid { geometry, ..self.grid() }.lane_label(
            (slot, self.y(step)),
            side,
            variants,
            is_important,
        )
    }
}

fn is_received(step: &ObservedStep) -> bool {
    matches!(step.event, ObservedEvent::Received(_))
}

fn has_vector_clock(step: &ObservedStep) -> bool {
    matches!(step.event, ObservedEvent::FreeText { .. })
}

/// Returns a made-up term number that is only used to pick a lane's color. This lets us tell the
/// lanes apart when a log reports no terms.
fn lane_color_term(slot: usize) -> Term {
    slot as Term + 1
}

fn is_lost(step: &ObservedStep) -> bool {
    matches!(step.event, ObservedEvent::Lost(_))
}

/// Returns the lane style and term for a server's observed state.
fn lane_style(state: Option<&ObservedState>, is_crashed: bool) -> (LaneStyle, Term) {
    let style = match state.and_then(|state| state.role) {
        _ if is_crashed => LaneStyle::Crashed,
        None => LaneStyle::Unknown,
        Some(ObservedRole::Follower) => LaneStyle::Follower,
        Some(ObservedRole::Candidate) => LaneStyle::Candidate,
        Some(ObservedRole::Leader) => LaneStyle::Leader,
    };
    (style, state.and_then(|state| state.term).unwrap_or_default())
}

/// Returns the symbol for the most important event in a trace line. It never returns the symbol for
/// a vote, because the caller draws votes separately.
fn symbol(step: &ObservedStep, change: &StateChange) -> Option<LaneSymbol> {
    let after = step.state(&step.server)?;
    let term = after.term.unwrap_or_default();
    let is_follower = after.role == Some(ObservedRole::Follower);
    Some(match step.event {
        ObservedEvent::TimedOut => LaneSymbol::BecameCandidate(term),
        ObservedEvent::Restarted => LaneSymbol::Restarted,
        ObservedEvent::Crashed => LaneSymbol::Crashed,
        _ if step.became_leader() => LaneSymbol::Elected(term),
        _ if change.role && is_follower => LaneSymbol::SteppedDown(term),
        _ if casts_vote(step, change) => return None,
        _ => match (&change.truncated, &change.written) {
            (Some(truncated), _) => LaneSymbol::Truncated(*truncated.start()),
            (None, Some(appended)) => LaneSymbol::Appended(*appended.end()),
            (None, None) => return None,
        },
    })
}

/// Returns whether the trace line shows a server casting a vote.
fn casts_vote(step: &ObservedStep, change: &StateChange) -> bool {
    let is_vote_request = step
        .message()
        .is_some_and(|message| matches!(message.rpc, ObservedRpc::RequestVote { .. }));
    is_vote_request && step.granted == Some(true) || change.vote && step.message().is_none()
}

fn message_kind(rpc: &ObservedRpc) -> Option<MessageKind> {
    match rpc {
        ObservedRpc::RequestVote { .. } => Some(MessageKind::RequestVote),
        ObservedRpc::RequestVoteReply { .. } => Some(MessageKind::RequestVoteReply),
        ObservedRpc::AppendEntries { .. } => Some(MessageKind::AppendEntries),
        ObservedRpc::AppendEntriesReply { .. } => Some(MessageKind::AppendEntriesReply),
        ObservedRpc::InstallSnapshot(_)
        | ObservedRpc::InstallSnapshotReply
        | ObservedRpc::Other => None,
    }
}

/// Returns the detail that follows the message's name in a label: a log entry, an index or a range
/// of indexes. Returns an empty string if the trace reports no such detail.
fn gist(texts: &Texts, rpc: &ObservedRpc) -> String {
    match rpc {
        ObservedRpc::RequestVote { last: Some(last) } if last.index > 0 => {
            let args = [("index", last.index.into()), ("term", last.term.into())];
            texts.with(key!("diagram-entry"), &args)
        }
        ObservedRpc::AppendEntries { prev: Some(prev), entries: Some(entries), .. } => {
            match entries.len() as u64 {
                0 => String::new(),
                1 => format!("{}", prev.index + 1),
                count => format!("{}–{}", prev.index + 1, prev.index + count),
            }
        }
        ObservedRpc::AppendEntriesReply { success: true, match_index: Some(index) } => {
            index.to_string()
        }
        _ => String::new(),
    }
}
