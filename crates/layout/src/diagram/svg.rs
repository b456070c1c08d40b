//! Renders the space-time diagram as SVG. For the web page, it produces horizontal strips that are
//! stacked to form the diagram. For export, it produces one standalone picture.

use std::fmt::Write;

use super::draw::{Drawing, draw};
use super::shape::{Color, Palette, Shape, escape, px};
use super::{Geometry, PAGE};

/// The maximum number of rows in a standalone picture. Browsers cannot rasterize a taller picture.
pub const MAX_PICTURE_ROWS: u64 = 500;

/// The font of a standalone picture, with fallbacks.
pub(crate) const FONTS: &str =
    "'Source Sans 3', system-ui, 'Segoe UI', Roboto, 'Noto Sans', sans-serif";

/// The title and the column labels above a picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Heading {
    /// The picture's title.
    pub title: String,
    /// A longer description for screen readers.
    pub description: String,
    /// The label of the time column.
    pub time: String,
    /// The lane labels: one per server, followed by one for the clients.
    pub lanes: Vec<String>,
}

/// Renders a range of rows as an SVG element that uses the page's colors.
#[must_use]
pub fn strip(drawing: &Drawing<'_>) -> String {
    write_strip(&draw(drawing), drawing.geometry, drawing.range.end - drawing.range.start)
}

/// Wraps shapes in an SVG element that is `rows` rows high.
pub(super) fn write_strip(shapes: &[Shape], geometry: &Geometry, rows: u64) -> String {
    let Geometry { width, row, .. } = *geometry;
    let height = rows as f64 * row;
    let mut svg = format!(
        "<svg class=\"strip\" width=\"{0}\" height=\"{1}\" viewBox=\"0 0 {0} {1}\" \
         aria-hidden=\"true\">",
        px(width),
        px(height)
    );
    shapes.iter().for_each(|shape| shape.write(&mut svg, &PAGE));
    svg.push_str("</svg>");
    svg
}

/// Renders a range of rows as a self-contained SVG file.
#[must_use]
pub fn picture(drawing: &Drawing<'_>, palette: &Palette, heading: &Heading) -> String {
    let Geometry { row, font, .. } = *drawing.geometry;
    let rows = (drawing.range.end - drawing.range.start) as f64 * row;
    let top = (font * 4.6).round();
    let (width, height) = (drawing.geometry.right() + font, top + rows + font);
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\" \
         viewBox=\"0 0 {0} {1}\" role=\"img\" font-family=\"{FONTS}\">",
        px(width),
        px(height)
    );
    write_element(&mut svg, "<title>", &heading.title, "</title>");
    write_element(&mut svg, "<desc>", &heading.description, "</desc>");
    let background = palette.color(Color::Background);
    let _ = write!(svg, "<rect width=\"100%\" height=\"100%\" fill=\"{background}\"/>");
    let mut write_text = |x: f64, y: f64, style: &str, text: &str| {
        let color = palette.color(Color::Text);
        let (x, y) = (px(x), px(y));
        let _ = write!(svg, "<text x=\"{x}\" y=\"{y}\" fill=\"{color}\" {style}>");
        escape(&mut svg, text);
        svg.push_str("</text>");
    };
    let bold = format!("font-size=\"{}\" font-weight=\"700\"", px(font * 1.2));
    write_text(font, font * 1.9, &bold, &heading.title);
    let header = format!("font-size=\"{}\" font-weight=\"700\"", px(font));
    write_text(font, font * 3.9, &header, &heading.time);
    for (slot, name) in heading.lanes.iter().enumerate() {
        let x = drawing.geometry.slot(slot);
        write_text(x, font * 3.9, &format!("{header} text-anchor=\"middle\""), name);
    }
    let _ = write!(svg, "<svg y=\"{}\" width=\"{}\" height=\"{}\">", px(top), px(width), px(rows));
    draw(drawing).iter().for_each(|shape| shape.write(&mut svg, palette));
    svg.push_str("</svg></svg>");
    svg
}

fn write_element(svg: &mut String, open: &str, text: &str, close: &str) {
    svg.push_str(open);
    escape(svg, text);
    svg.push_str(close);
}
