//! A writer for the elements of an SVG image that grows downward, section by section.

use std::fmt::Write;

use crate::diagram::{Color, FONTS, Palette, Shape, Stroke, escape, px};
use crate::geometry::{Point, Rect};
use crate::stage::lane::Lane;

/// The width of the image in pixels, chosen to fit a slide.
pub(super) const WIDTH: f64 = 1500.0;

/// The base font size in pixels, chosen to suit a slide.
pub(super) const REM: f64 = 22.0;

/// The part of a text that lies at its anchor point.
#[derive(Clone, Copy)]
pub(super) enum Align {
    Start,
    Middle,
    End,
}

/// The style of a text.
#[derive(Clone, Copy)]
pub(super) struct Font {
    size: f64,
    color: Color,
    weight: u16,
    align: Align,
}

impl Font {
    pub(super) fn new(size: f64, color: Color) -> Self {
        Self { size, color, weight: 400, align: Align::Middle }
    }

    pub(super) fn bold(self) -> Self {
        Self { weight: 700, ..self }
    }

    pub(super) fn aligned(self, align: Align) -> Self {
        Self { align, ..self }
    }
}

/// Estimates the width of a text as a multiple of its font size. The estimate is generous, because
/// the viewer may not have the page's font.
pub(super) fn text_width(text: &str) -> f64 {
    text.chars().map(|letter| if letter < '\u{2000}' { 0.62 } else { 1.0 }).sum()
}

/// An image under construction. Coordinates are relative to the top of the current section.
pub(super) struct Canvas<'a> {
    svg: String,
    palette: &'a Palette,
    height: f64,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(palette: &'a Palette) -> Self {
        Self { svg: "<g>".to_owned(), palette, height: 0.0 }
    }

    /// Ends a section of this height.
    pub(super) fn advance(&mut self, height: f64) {
        self.height += height;
        let _ = write!(self.svg, "</g><g transform=\"translate(0 {})\">", px(self.height));
    }

    pub(super) fn shape(&mut self, shape: &Shape) {
        shape.write(&mut self.svg, self.palette);
    }

    pub(super) fn rect(&mut self, rect: Rect, fill: Color, stroke: Stroke) {
        let (Point { x, y }, fill) = (rect.top_left(), self.palette.color(fill));
        let [x, y, width, height] = [x, y, rect.width, rect.height].map(px);
        let _ = write!(
            self.svg,
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"7\" fill=\"{fill}\""
        );
        stroke.write(&mut self.svg, self.palette);
        self.svg.push_str("/>");
    }

    /// Writes a text that is centered vertically on `at`, and shrinks it to fit `max_width`.
    pub(super) fn text(&mut self, at: Point, text: &str, font: Font, max_width: f64) {
        let size = font.size.min(max_width / text_width(text).max(1.0));
        let anchor = ["start", "middle", "end"][font.align as usize];
        let [x, y, size] = [at.x, at.y + size * 0.34, size].map(px);
        let (weight, color) = (font.weight, self.palette.color(font.color));
        let _ = write!(
            self.svg,
            "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\" font-weight=\"{weight}\" \
             text-anchor=\"{anchor}\" fill=\"{color}\">"
        );
        escape(&mut self.svg, text);
        self.svg.push_str("</text>");
    }

    /// Writes a text whose last line is at `at`. If it is wider than `max_width`, it is broken in two
    /// at the space that is nearest to its middle.
    pub(super) fn wrapped_text(&mut self, at: Point, text: &str, font: Font, max_width: f64) {
        let spaces = text.match_indices(' ').map(|(index, _)| index);
        match spaces.min_by_key(|index| index.abs_diff(text.len() / 2)) {
            Some(index) if text_width(text) * font.size > max_width => {
                self.text(at.offset(0.0, -1.2 * font.size), &text[..index], font, max_width);
                self.text(at, &text[index + 1..], font, max_width);
            }
            _ => self.text(at, text, font, max_width),
        }
    }

    /// Draws an arrow through these points, with a head for the font size `em`.
    pub(super) fn arrow(&mut self, points: &[Point], em: f64, color: Color) {
        let [earlier @ .., start, end] = points else { return };
        let head = Lane { start: *start, end: *end }.arrowhead(em);
        let base = head[1].toward(head[2], 0.5);
        self.shape(&Shape::Line([earlier, &[*start, base]].concat(), Stroke::new(color, 2.0)));
        self.shape(&Shape::Polygon(head.to_vec(), color, Stroke::new(color, 0.0)));
    }

    pub(super) fn finish(self, title: &str) -> String {
        let (height, background) = (self.height.ceil(), self.palette.color(Color::Background));
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{WIDTH}\" height=\"{height}\" \
             viewBox=\"0 0 {WIDTH} {height}\" role=\"img\" font-family=\"{FONTS}\"><title>"
        );
        escape(&mut svg, title);
        let _ = write!(svg, "</title><rect width=\"100%\" height=\"100%\" fill=\"{background}\"/>");
        svg + &self.svg + "</g></svg>"
    }
}
