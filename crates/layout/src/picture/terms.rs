//! Draws the terms of a run on a time axis, as in Figure 5 of the paper. It has the same bands and
//! the same scale as the page's timeline.

use text::{Texts, key};

use super::canvas::{Align, Canvas, Font, REM, WIDTH, text_width};
use super::subject::Subject;
use crate::diagram::{Color, Shape, Stroke};
use crate::geometry::{Point, Rect};
use crate::timeline::{
    Band, FittedAxis, Strip, TimelineRun, TimelineUnit, TimelineWindow, term_bands, tick_labels,
};

/// The space to the left and to the right of the bands.
const MARGIN: f64 = REM * 1.5;

/// The y coordinate of the top of the bands, and their height.
const TOP: f64 = REM * 2.5;
const HEIGHT: f64 = REM * 4.5;

/// The distance between two rows of outdated leaders.
const BAR_PITCH: f64 = REM * 1.9;

/// The smallest font size of a label. A label that would be smaller is left out.
const MIN_FONT: f64 = REM * 0.7;

pub(super) fn draw(canvas: &mut Canvas<'_>, subject: Subject<'_>) {
    let Subject { branch, texts, .. } = subject;
    let unit = TimelineUnit::Fitted(FittedAxis::new(branch));
    let end = unit.position(branch.len(), branch.tip().now());
    // The extra room shows a leader that has only just been elected.
    let window = TimelineWindow { from: 0, to: end + end / 8 + 1 };
    let strip = Strip { width: WIDTH - 2.0 * MARGIN, marker: 0.0, font: REM * 0.7 };
    let run = TimelineRun { unit, ..TimelineRun::from(branch) };
    let bands = term_bands(&run, window, strip);
    bands.iter().for_each(|band| term(canvas, texts, band));
    let y = TOP + HEIGHT + outdated_leaders(canvas, texts, &bands) + REM * 1.2;
    let axis = [Point { x: MARGIN, y }, Point { x: WIDTH - MARGIN, y }];
    canvas.arrow(&axis, REM, Color::Muted);
    let font = Font::new(REM * 0.8, Color::Muted);
    for (position, time) in tick_labels(texts, &run.unit, window, strip) {
        let tick = Point { x: MARGIN + window.x(position, strip.width), y };
        let line = vec![tick.offset(0.0, -REM * 0.3), tick.offset(0.0, REM * 0.3)];
        canvas.shape(&Shape::Line(line, Stroke::new(Color::Muted, 2.0)));
        canvas.text(tick.offset(0.0, REM), &time, font.aligned(Align::Start), REM * 4.0);
    }
    let remark = texts.get(key!("share-picture-terms-scale"));
    let at = Point { x: WIDTH - MARGIN, y: y + REM * 2.6 };
    canvas.text(at, &remark, font.aligned(Align::End), strip.width);
    canvas.advance(at.y + REM * 1.4);
}

/// Draws a term: its election is outlined, its leader's time is filled, and any time with
/// neither is dotted.
fn term(canvas: &mut Canvas<'_>, texts: &Texts, band: &Band) {
    let (first, last) = (*band.terms.start(), *band.terms.end());
    let color = Color::Term(last);
    let names = if band.is_merged() {
        let args = [("first", first.into()), ("last", last.into())];
        [texts.with(key!("timeline-bands"), &args), format!("{first}–{last}")]
    } else {
        [texts.with(key!("timeline-band-term"), &[("term", first.into())]), first.to_string()]
    };
    label(canvas, &names, (band.from, band.to), TOP - REM, color);

    let election = texts.get(match (first, band.leaders.is_empty() && band.is_over) {
        (0, _) => key!("timeline-band-start"),
        (_, true) if !band.is_merged() => key!("share-picture-no-winner"),
        _ => key!("timeline-band-election"),
    });
    let leaders = band.leaders.to_string();
    let leader = texts.with(key!("share-picture-leader"), &[("leaders", leaders.clone().into())]);
    let outline = Stroke::new(color, 2.5);
    let dotted = Stroke::new(Color::Muted, 2.0).dashed(2.5, 4.0);
    let in_office = (band.elected, band.in_office.end.min(band.to));
    let vacancy = texts.get(key!("timeline-no-leader"));
    // Term 0 has no election.
    let (start_stroke, start_ink) =
        if last == 0 { (dotted, Color::Muted) } else { (outline, color) };
    let parts = [
        ((band.from, band.elected), Color::Background, start_stroke, start_ink, vec![election]),
        (in_office, color, outline, Color::Background, vec![leader, leaders]),
        ((band.vacant, band.to), Color::Background, dotted, Color::Muted, vec![vacancy]),
    ];
    for ((from, to), fill, stroke, ink, labels) in parts {
        if to > from {
            let corner = Point { x: MARGIN + from, y: TOP };
            canvas.rect(Rect::from_top_left(corner, (to - from, HEIGHT)), fill, stroke);
            label(canvas, &labels, (from, to), TOP + HEIGHT / 2.0, ink);
        }
    }
}

/// Draws a bar below the bands for each leader that outlasts its term. Returns the height of the bars.
fn outdated_leaders(canvas: &mut Canvas<'_>, texts: &Texts, bands: &[Band]) -> f64 {
    // The right end of each row of bars.
    let mut rows: Vec<f64> = Vec::new();
    for band in bands {
        let (from, to) = (band.in_office.start.max(band.to), band.in_office.end);
        if to - from < REM {
            continue;
        }
        let row = rows.iter().position(|end| *end <= from).unwrap_or(rows.len());
        rows.resize(rows.len().max(row + 1), to);
        rows[row] = to;
        let top = TOP + HEIGHT + BAR_PITCH * row as f64 + REM * 0.3;
        let area = Rect::from_top_left(Point { x: MARGIN + from, y: top }, (to - from, REM * 1.6));
        let color = Color::Term(*band.terms.end());
        canvas.rect(area, color, Stroke::new(color, 2.5));
        let leaders = band.leaders.to_string();
        let long =
            texts.with(key!("share-picture-outdated"), &[("leaders", leaders.clone().into())]);
        label(canvas, &[long, leaders], (from, to), area.center.y, Color::Background);
    }
    BAR_PITCH * rows.len() as f64
}

/// Writes the first of `labels` that is readable between two x coordinates of the bands.
fn label(canvas: &mut Canvas<'_>, labels: &[String], (from, to): (f64, f64), y: f64, ink: Color) {
    let width = to - from - REM * 0.3;
    let fits = |text: &str| text_width(text) * MIN_FONT <= width;
    let at = Point { x: MARGIN + from.midpoint(to), y };
    if let Some(text) = labels.iter().find(|text| fits(text)) {
        canvas.text(at, text, Font::new(REM * 1.1, ink).bold(), width);
    }
}
