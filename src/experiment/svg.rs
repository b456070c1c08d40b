//! Draws the election experiment's chart as SVG, for the page and for export.
//!
//! The light theme's colors are written into the SVG attributes, so that an exported file needs no
//! stylesheet. On the page, CSS classes override those colors. Coordinates are rounded to whole
//! pixels.

use std::rc::Rc;

use experiment::{Parameter, Published};
use layout::diagram::{Color, LIGHT, escape};
use text::{Texts, key};

use super::lab::Series;
use super::labels;
use super::plot::{Plot, ranks};
use crate::ui::names::term_class;

const TEXT_COLOR: &str = "#22201c";

/// The terms whose colors the series take. The colors that are easiest to tell apart come first.
const COLORS: [u64; 6] = [1, 2, 7, 5, 4, 3];

/// Returns the CSS class that sets a series' color.
pub(super) fn color_class(series: &Series) -> &'static str {
    term_class(COLORS[series.slot % COLORS.len()])
}

fn color(series: &Series) -> &'static str {
    LIGHT.color(Color::Term(COLORS[series.slot % COLORS.len()]))
}

/// Returns the chart for the page, emphasizing the series whose [`Series::slot`] is `selected`.
pub(super) fn chart(
    texts: &Texts,
    plot: &Plot,
    series: &[Rc<Series>],
    selected: Option<usize>,
) -> String {
    let (width, height, font) = (px(plot.width), px(plot.height), px(plot.font));
    let content = content(texts, plot, series, selected);
    format!(
        r#"<svg viewBox="0 0 {width} {height}" font-size="{font}" aria-hidden="true">{content}</svg>"#
    )
}

/// Returns a standalone SVG file that shows the chart, with each series' settings and results below
/// it.
pub(super) fn file(texts: &Texts, series: &[Rc<Series>]) -> String {
    let plot = Plot::new(series, 1_100.0, 560.0, 18.0);
    let mut body = content(texts, &plot, series, None);
    let mut y = plot.height + 20.0;
    let mut line = |x: f64, label: &str, height: f64| {
        y += height;
        (text((x, y - height), r#"font-size="15""#, label), y - height)
    };
    for series in series {
        let settings = labels::describe(texts, &series.setup, Parameter::ALL.into_iter().skip(1));
        let (summary, y) = line(plot.left(), &labels::summary(texts, series), 20.0);
        body += &(badge(&plot, series, (plot.left() - 24.0, y + 4.0)) + &summary);
        body += &line(plot.left(), &settings, 30.0).0;
    }
    if series.iter().any(|it| Published::of(&it.setup).is_some()) {
        body += &line(plot.left(), &texts.get(key!("experiment-legend-paper")), 24.0).0;
    }
    let (width, height) = (px(plot.width), px(y));
    let mut title = String::new();
    escape(&mut title, &texts.get(key!("experiment-title")));
    format!(
        r##"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" font-family="sans-serif" font-size="18"><title>{title}</title><rect width="100%" height="100%" fill="#fff"/>{body}</svg>"##
    )
}

fn content(texts: &Texts, plot: &Plot, series: &[Rc<Series>], selected: Option<usize>) -> String {
    let mut svg = axes(texts, plot);
    svg.extend(series.iter().map(|it| curve(plot, it, selected == Some(it.slot))));
    // Draw the letter badges last, so that no curve covers them. Each badge sits at a different
    // height, which keeps them from overlapping.
    for series in series.iter().filter(|it| !it.results.trials().is_empty()) {
        let percent = [72, 62, 82, 38, 28, 18, 8, 67, 57, 77, 33, 23][series.slot];
        let rank = series.results.trials().len() * percent / 100;
        svg += &badge(plot, series, plot.point(series, rank));
    }
    svg
}

fn axes(texts: &Texts, plot: &Plot) -> String {
    let (font, top, bottom) = (plot.font, plot.y(1.0), plot.y(0.0));
    let (mut grid, mut labels) = (String::new(), String::new());
    for &tick in &plot.ticks {
        grid += &format!("M{} {}V{}", px(plot.x(tick)), px(top), px(bottom));
        if plot.is_labeled(tick) {
            let at = (plot.x(tick), bottom + 1.6 * font);
            labels += &text(at, r#"text-anchor="middle""#, &labels::duration(texts, tick));
        }
    }
    for percent in [0, 25, 50, 75, 100] {
        let y = plot.y(f64::from(percent) / 100.0);
        grid += &format!("M{} {}H{}", px(plot.left()), px(y), px(plot.right()));
        let at = (plot.left() - 0.5 * font, y + 0.35 * font);
        labels += &text(at, r#"text-anchor="end""#, &format!("{percent}%"));
    }
    let below = ((plot.left() + plot.right()) / 2.0, bottom + 2.9 * font);
    labels += &text(
        below,
        r#"text-anchor="middle" font-weight="600""#,
        &texts.get(key!("experiment-axis-time")),
    );
    labels += &text(
        (0.4 * font, 1.2 * font),
        r#"font-weight="600""#,
        &texts.get(key!("experiment-axis-share")),
    );
    format!(r##"<path class="grid" d="{grid}" stroke="#cfc5b2"/>{labels}"##)
}

/// Draws a series' cumulative distribution. If the paper has results for the same setup, diamonds
/// mark the published median and 95th percentile.
fn curve(plot: &Plot, series: &Series, is_selected: bool) -> String {
    if series.results.trials().is_empty() {
        return String::new();
    }
    let first = series.results.finished().first().and_then(|trial| trial.downtime_us);
    let start = plot.x(first.unwrap_or(series.setup.timeout.min_us));
    let mut path = format!("M{} {}", px(start), px(plot.y(0.0)));
    for (x, y) in ranks(series, 250).map(|rank| plot.point(series, rank)) {
        path += &format!("H{}V{}", px(x), px(y));
    }
    let (class, color) = (color_class(series), color(series));
    let width = px(plot.font * if is_selected { 0.28 } else { 0.15 });
    let dashes = if series.slot < COLORS.len() { "none" } else { "12 7" };
    let mut svg = format!(
        r#"<path class="curve {class}" d="{path}" fill="none" stroke="{color}" stroke-width="{width}" stroke-dasharray="{dashes}" stroke-linejoin="round"/>"#
    );
    let paper = Published::of(&series.setup).map(|it| [(it.median_ms, 0.5), (it.p95_ms, 0.95)]);
    for (ms, fraction) in paper.into_iter().flatten() {
        let (x, y, r) = (px(plot.x(ms * 1_000)), px(plot.y(fraction)), px(plot.font * 0.4));
        svg += &format!(
            r##"<path class="paper {class}" d="M{x} {y}m0 -{r}l{r} {r}l-{r} {r}l-{r} -{r}z" fill="#fff" stroke="{color}" stroke-width="2"/>"##
        );
    }
    svg
}

fn badge(plot: &Plot, series: &Series, (x, y): (f64, f64)) -> String {
    let (class, color, letter) = (color_class(series), color(series), series.letter());
    let (x, y, r, size) = (px(x), px(y), px(plot.font * 0.62), px(plot.font * 0.85));
    format!(
        r##"<g class="badge {class}"><circle cx="{x}" cy="{y}" r="{r}" fill="{color}"/><text x="{x}" y="{y}" dy=".34em" text-anchor="middle" font-size="{size}" font-weight="700" fill="#fff">{letter}</text></g>"##
    )
}

fn text((x, y): (f64, f64), attributes: &str, label: &str) -> String {
    let mut svg = format!(r#"<text x="{}" y="{}" fill="{TEXT_COLOR}" {attributes}>"#, px(x), px(y));
    escape(&mut svg, label);
    svg + "</text>"
}

/// Rounds a length to whole pixels.
pub(super) fn px(length: f64) -> i32 {
    length.round() as i32
}
