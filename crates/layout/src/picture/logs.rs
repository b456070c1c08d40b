//! Draws the log table. It shows the latest entries, and says how many earlier ones it omits.

use std::collections::VecDeque;

use raft::Index;
use text::key;

use super::canvas::{Align, Canvas, Font, REM, WIDTH};
use super::subject::Subject;
use crate::cell::CellText;
use crate::diagram::{Color, Stroke};
use crate::geometry::{Point, Rect};
use crate::logs::{CellStatus, LogRow, LogWindow, Logs};

/// The range of the number of columns. The more there are, the narrower they get.
const COLUMNS: (Index, Index) = (12, 24);

/// The height of a row in pixels.
const ROW: f64 = REM * 2.5;

/// The width of the column that names the servers.
const NAMES: f64 = REM * 10.0;

/// The width of the column for `commitIndex`.
const COMMIT: f64 = REM * 5.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, subject: Subject<'_>) {
    let Subject { cluster, texts, .. } = subject;
    let longest = Logs::longest(cluster);
    let columns = (longest + 1).clamp(COLUMNS.0, COLUMNS.1);
    let window = LogWindow::new(None, columns as usize, longest);
    let logs = Logs::new(cluster, window, &VecDeque::new(), Some(0));
    let width = (WIDTH - NAMES - COMMIT) / columns as f64;
    let center = |index: Index| NAMES + ((index - window.first) as f64 + 0.5) * width;
    let (small, y) = (Font::new(REM * 0.85, Color::Muted), REM * 0.7);
    let header = texts.get(key!("logs-index"));
    canvas.text(Point { x: REM, y }, &header, small.aligned(Align::Start), NAMES - REM);
    for column in &logs.columns {
        let font = if column.conflict { Font::new(REM, Color::Error).bold() } else { small };
        canvas.text(Point { x: center(column.index), y }, &column.index.to_string(), font, width);
    }
    let header = texts.get(key!("logs-commit"));
    canvas.text(Point { x: WIDTH - COMMIT / 2.0, y }, &header, small, COMMIT);
    canvas.advance(REM * 1.5);
    for row in &logs.rows {
        labels(canvas, subject, row);
        for (index, status) in &row.cells {
            let center = Point { x: center(*index), y: ROW / 2.0 };
            cell(canvas, Rect::around(center, (width - 6.0, ROW - 8.0)), *status, usize::MAX);
        }
        canvas.advance(ROW);
    }
    let hint = texts.get(key!("logs-hint"));
    canvas.text(Point { x: WIDTH - REM, y: REM }, &hint, small.aligned(Align::End), WIDTH / 2.0);
    if window.earlier() > 0 {
        let text = texts.with(key!("share-picture-earlier"), &[("count", window.earlier().into())]);
        canvas.text(Point { x: REM, y: REM }, &text, small.aligned(Align::Start), WIDTH * 0.45);
    }
    canvas.advance(REM * 2.2);
}

/// Draws a server's name, status, term and `commitIndex`.
fn labels(canvas: &mut Canvas<'_>, subject: Subject<'_>, LogRow { server, .. }: &LogRow) {
    let (texts, y) = (subject.texts, ROW / 2.0);
    let name = Font::new(REM * 1.2, Color::Text).bold().aligned(Align::Start);
    canvas.text(Point { x: REM, y }, &server.id.to_string(), name, REM * 2.0);
    let term = format!("{} {}", texts.get(key!("card-term")), server.term);
    let small = Font::new(REM * 0.8, Color::Muted).aligned(Align::Start);
    for (text, shift) in [((subject.status)(texts, server), -0.45), (term, 0.45)] {
        canvas.text(Point { x: REM * 3.2, y: y + shift * REM }, &text, small, NAMES - REM * 3.5);
    }
    let commit = server.commit.map_or_else(|| "–".to_owned(), |index| index.to_string());
    canvas.text(Point { x: WIDTH - COMMIT / 2.0, y }, &commit, Font::new(REM, Color::Text), COMMIT);
}

/// Draws an entry with its term in the corner. A committed entry is filled, and an entry that was
/// compacted into the snapshot is gray.
pub(super) fn cell(canvas: &mut Canvas<'_>, rect: Rect, status: CellStatus, max_length: usize) {
    let (value, term, fill, border, ink) = match status {
        CellStatus::Empty | CellStatus::Truncated(..) => {
            return canvas.rect(
                rect,
                Color::Background,
                Stroke::new(Color::Grid, 1.0).dashed(3.0, 4.0),
            );
        }
        CellStatus::Snapshot(term) => ("…".to_owned(), term, Color::Grid, Color::Grid, Color::Text),
        CellStatus::Entry(entry) => {
            let color = Color::Term(entry.term);
            let (fill, ink) = if entry.is_committed {
                (color, Color::Background)
            } else {
                (Color::Background, color)
            };
            (CellText::new(&entry.payload, max_length).text, Some(entry.term), fill, color, ink)
        }
    };
    canvas.rect(rect, fill, Stroke::new(border, 2.0));
    let size = REM.min(rect.height * 0.66);
    let font = Font::new(size, ink).bold();
    canvas.text(rect.center.offset(0.0, -size * 0.25), &value, font, rect.width - 4.0);
    if let Some(term) = term {
        let corner = rect.center.offset(rect.width / 2.0 - 4.0, rect.height / 2.0 - size * 0.45);
        let font = Font::new(size * 0.68, ink).aligned(Align::End);
        canvas.text(corner, &term.to_string(), font, rect.width - 8.0);
    }
}
