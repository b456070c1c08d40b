//! The shapes that make up the space-time diagram, and their conversion to SVG. The same shapes are
//! used on the web page and in exported pictures. Only the palette differs.

use std::fmt::Write;

use cluster::EnvelopeId;
use raft::Term;

use crate::Point;

/// A color, named by its purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Color {
    /// The background.
    Background,
    /// Ordinary text.
    Text,
    /// Less important text and lines.
    Muted,
    /// Grid lines.
    Grid,
    /// Failures and rejections.
    Error,
    /// Granted requests and success.
    Success,
    /// The color of a term.
    Term(Term),
}

/// The colors of a theme, as SVG color values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Palette {
    /// The colors other than the term colors, in the same order as the variants of [`Color`].
    colors: [&'static str; 6],
    /// The term colors. The first is for term 0, and later terms cycle through the rest.
    terms: [&'static str; 9],
    /// Whether the output is for the interactive page rather than an exported file.
    is_interactive: bool,
}

/// The palette for the web page. It uses CSS variables, so it always matches the current theme.
pub const PAGE: Palette = Palette {
    colors: ["var(--table)", "var(--ink)", "var(--soft)", "var(--line)", "var(--no)", "var(--ok)"],
    terms: [
        "var(--term-0)",
        "var(--term-1)",
        "var(--term-2)",
        "var(--term-3)",
        "var(--term-4)",
        "var(--term-5)",
        "var(--term-6)",
        "var(--term-7)",
        "var(--term-8)",
    ],
    is_interactive: true,
};

/// The light theme from `page.css`, on a paper-white background.
pub const LIGHT: Palette = Palette {
    colors: ["#fffdf8", "#22201c", "#5c564b", "#cfc5b2", "#a8201a", "#17693f"],
    terms: [
        "#665f54", "#1f5da3", "#ad0a78", "#005a62", "#521087", "#a54900", "#1a2299", "#546e00",
        "#690031",
    ],
    is_interactive: false,
};

/// The dark theme from `page.css`.
pub const DARK: Palette = Palette {
    colors: ["#1d1b18", "#f6f1e6", "#d0c7b6", "#5d574c", "#ffb1a8", "#86e3b0"],
    terms: [
        "#c0b6a5", "#94c3f6", "#fc8cbc", "#8ff5f2", "#d09cfc", "#fc9a46", "#c8d4fc", "#8cc63a",
        "#fcd9f0",
    ],
    is_interactive: false,
};

impl Palette {
    /// Returns the SVG value of a color.
    #[must_use]
    pub fn color(&self, color: Color) -> &'static str {
        match color {
            Color::Background => self.colors[0],
            Color::Text => self.colors[1],
            Color::Muted => self.colors[2],
            Color::Grid => self.colors[3],
            Color::Error => self.colors[4],
            Color::Success => self.colors[5],
            Color::Term(0) => self.terms[0],
            Color::Term(term) => self.terms[1 + ((term - 1) % 8) as usize],
        }
    }
}

/// The style of a line.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Stroke {
    /// The color of the line.
    pub color: Color,
    /// The line width, or 0 for no line.
    pub width: f64,
    /// The lengths of a dash and a gap, or `None` for a solid line.
    pub dash: Option<(f64, f64)>,
    /// The opacity, from 0 to 1.
    pub opacity: f64,
}

impl Stroke {
    pub(crate) fn new(color: Color, width: f64) -> Self {
        Self { color, width, dash: None, opacity: 1.0 }
    }

    pub(crate) fn dashed(self, dash: f64, gap: f64) -> Self {
        Self { dash: Some((dash, gap)), ..self }
    }

    pub(super) fn with_opacity(self, opacity: f64) -> Self {
        Self { opacity, ..self }
    }
}

/// The position of a label relative to its anchor point.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Side {
    /// The label ends at the anchor.
    Left,
    /// The label starts at the anchor.
    Right,
}

/// A drawable element.
#[derive(Clone, PartialEq, Debug)]
pub enum Shape {
    /// A line through these points.
    Line(Vec<Point>, Stroke),
    /// A filled polygon with an outline.
    Polygon(Vec<Point>, Color, Stroke),
    /// A filled circle with an outline.
    Circle(Point, f64, Color, Stroke),
    /// A text label, centered vertically on its anchor. A halo in the background color keeps it
    /// readable where it crosses a line.
    Label {
        /// The anchor point.
        at: Point,
        /// The side of the anchor on which the label is drawn.
        side: Side,
        /// The text.
        text: String,
        /// The font size.
        size: f64,
        /// The text color.
        color: Color,
        /// Whether the text is bold.
        bold: bool,
    },
    /// An invisible line that makes an arrow easier to hit with the pointer.
    HitArea(Vec<Point>),
    /// The group of shapes that belong to one message.
    Message(EnvelopeId, Vec<Self>),
}

impl Shape {
    /// Appends the shape's markup to `svg`.
    pub(crate) fn write(&self, svg: &mut String, palette: &Palette) {
        match self {
            Self::Line(points, stroke) => {
                svg.push_str("<polyline fill=\"none\"");
                write_points(svg, points);
                stroke.write(svg, palette);
                svg.push_str("/>");
            }
            Self::Polygon(points, color, stroke) => {
                let _ = write!(svg, "<polygon fill=\"{}\"", palette.color(*color));
                write_points(svg, points);
                stroke.write(svg, palette);
                svg.push_str("/>");
            }
            Self::Circle(at, radius, color, stroke) => {
                let fill = palette.color(*color);
                let _ = write!(
                    svg,
                    "<circle cx=\"{}\" cy=\"{}\" r=\"{}\" fill=\"{fill}\"",
                    px(at.x),
                    px(at.y),
                    px(*radius)
                );
                stroke.write(svg, palette);
                svg.push_str("/>");
            }
            Self::Label { at, side, text, size, color, bold } => {
                let anchor = if *side == Side::Left { " text-anchor=\"end\"" } else { "" };
                let weight = if *bold { " font-weight=\"700\"" } else { "" };
                let open_text = |svg: &mut String| {
                    // SVG positions text by its baseline, which is about a third of the font size
                    // below the text's vertical center.
                    let _ = write!(
                        svg,
                        "<text x=\"{}\" y=\"{}\" font-size=\"{}\"{anchor}{weight}",
                        px(at.x),
                        px(at.y + size * 0.34),
                        px(*size)
                    );
                };
                let (background, color) = (palette.color(Color::Background), palette.color(*color));
                let halo = format!(
                    " stroke=\"{background}\" stroke-width=\"{}\" stroke-linejoin=\"round\"",
                    px(size * 0.34)
                );
                open_text(svg);
                if palette.is_interactive {
                    let _ = write!(svg, "{halo} paint-order=\"stroke\"");
                } else {
                    // Not every SVG viewer supports paint-order, so draw the halo as a separate
                    // `<text>` element.
                    let _ = write!(svg, "{halo} fill=\"{background}\">");
                    escape(svg, text);
                    svg.push_str("</text>");
                    open_text(svg);
                }
                let _ = write!(svg, " fill=\"{color}\">");
                escape(svg, text);
                svg.push_str("</text>");
            }
            Self::HitArea(points) => {
                if palette.is_interactive {
                    svg.push_str("<polyline class=\"touch\"");
                    write_points(svg, points);
                    svg.push_str("/>");
                }
            }
            Self::Message(id, shapes) => {
                let _ = write!(svg, "<g data-arrow=\"{}\">", id.0);
                shapes.iter().for_each(|shape| shape.write(svg, palette));
                svg.push_str("</g>");
            }
        }
    }
}

impl Stroke {
    pub(crate) fn write(&self, svg: &mut String, palette: &Palette) {
        if self.width <= 0.0 {
            return;
        }
        let color = palette.color(self.color);
        let _ = write!(svg, " stroke=\"{color}\" stroke-width=\"{}\"", px(self.width));
        if let Some((dash, gap)) = self.dash {
            let _ = write!(svg, " stroke-dasharray=\"{} {}\"", px(dash), px(gap));
        }
        if self.opacity < 1.0 {
            let _ = write!(svg, " opacity=\"{}\"", self.opacity);
        }
    }
}

fn write_points(svg: &mut String, points: &[Point]) {
    svg.push_str(" points=\"");
    for (nth, point) in points.iter().enumerate() {
        let space = if nth == 0 { "" } else { " " };
        let _ = write!(svg, "{space}{},{}", px(point.x), px(point.y));
    }
    svg.push('"');
}

/// Rounds to a tenth of a pixel, which is precise enough and keeps the output short.
pub(crate) fn px(length: f64) -> f64 {
    (length * 10.0).round() / 10.0
}

/// Appends `text` to `svg` with XML escaping. Drops control characters and any other characters
/// that XML does not allow.
pub fn escape(svg: &mut String, text: &str) {
    for character in text.chars() {
        match character {
            '&' => svg.push_str("&amp;"),
            '<' => svg.push_str("&lt;"),
            '>' => svg.push_str("&gt;"),
            '"' => svg.push_str("&quot;"),
            '\'' => svg.push_str("&#39;"),
            '\u{fffe}' | '\u{ffff}' => {}
            character if character.is_control() => {}
            character => svg.push(character),
        }
    }
}
