//! Checks the WCAG 2.2 contrast of every text color against its backgrounds, in both themes.

use std::collections::HashMap;

const PAGE: &str = include_str!("../../../../static/style/page.css");

/// The minimum contrast ratios for ordinary text and for large text (WCAG 1.4.3).
const MIN_TEXT_CONTRAST: f64 = 4.5;
const MIN_LARGE_TEXT_CONTRAST: f64 = 3.0;

type Color = [f64; 3];

/// The colors of one theme, by name.
struct Theme(HashMap<String, Color>);

impl Theme {
    /// Reads the first definition of each color variable in a part of the stylesheet.
    fn read(css: &str) -> Self {
        let mut colors = HashMap::new();
        for declaration in css.split(';') {
            let Some((name, value)) =
                declaration.rsplit_once("--").and_then(|(_, it)| it.split_once(": #"))
            else {
                continue;
            };
            let channel = |at: usize| u8::from_str_radix(value.get(at..at + 2)?, 16).ok();
            if let (Some(red), Some(green), Some(blue)) = (channel(0), channel(2), channel(4)) {
                colors.entry(name.to_owned()).or_insert([red, green, blue].map(f64::from));
            }
        }
        Self(colors)
    }

    fn color(&self, name: &str) -> Color {
        *self.0.get(name).unwrap_or_else(|| panic!("there is no --{name}"))
    }

    /// Mixes two colors like `color-mix(in srgb, over fraction, under)`.
    fn mix(&self, over: &str, fraction: f64, under: &str) -> Color {
        let (over, under) = (self.color(over), self.color(under));
        [0, 1, 2].map(|nth| over[nth] * fraction + under[nth] * (1.0 - fraction))
    }
}

fn luminance(color: Color) -> f64 {
    let linear = |channel: f64| match channel / 255.0 {
        low if low <= 0.04045 => low / 12.92,
        high => ((high + 0.055) / 1.055).powf(2.4),
    };
    let [red, green, blue] = color.map(linear);
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

fn contrast(a: Color, b: Color) -> f64 {
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

#[test]
fn all_text_has_enough_contrast_in_both_themes() {
    let (light, dark) =
        PAGE.split_once("prefers-color-scheme: dark").expect("the stylesheet has a dark theme");
    let mut failures = Vec::new();
    for (name, theme) in [("light", Theme::read(light)), ("dark", Theme::read(dark))] {
        let mut check = |text: &str, surface: &str, color: Color, minimum: f64| {
            let contrast = contrast(theme.color(text), color);
            if contrast < minimum {
                failures.push(format!("{name}: {text} on {surface}: {contrast:.2}"));
            }
        };
        for text in ["ink", "soft", "ok", "no"] {
            for surface in ["table", "felt", "paper", "bar", "head", "note"] {
                check(text, surface, theme.color(surface), MIN_TEXT_CONTRAST);
            }
        }
        // A highlight is a graphic, which needs the contrast of large text (WCAG 1.4.11).
        for surface in ["table", "paper", "bar"] {
            check("glow", surface, theme.color(surface), MIN_LARGE_TEXT_CONTRAST);
        }
        check("bar", "ink", theme.color("ink"), MIN_TEXT_CONTRAST);
        check("on-down", "down", theme.color("down"), MIN_TEXT_CONTRAST);
        for term in (0..=8).map(|term| format!("term-{term}")) {
            check("on-term", &term, theme.color(&term), MIN_TEXT_CONTRAST);
            check(&term, "paper", theme.color("paper"), MIN_TEXT_CONTRAST);
            // The tinted backgrounds: a card's header, its stripes, a log cell and a message.
            check(&term, "a card header", theme.mix(&term, 0.15, "paper"), MIN_TEXT_CONTRAST);
            check(
                &term,
                "a candidate's header",
                theme.mix(&term, 0.28, "paper"),
                MIN_LARGE_TEXT_CONTRAST,
            );
            check("ink", "a cell", theme.mix(&term, 0.15, "paper"), MIN_TEXT_CONTRAST);
            check(&term, "a cell", theme.mix(&term, 0.15, "paper"), MIN_TEXT_CONTRAST);
            check("soft", "a message", theme.mix(&term, 0.1, "note"), MIN_TEXT_CONTRAST);
        }
        for kind in ["ok", "no"] {
            check(kind, "a reply", theme.mix(kind, 0.1, "note"), MIN_TEXT_CONTRAST);
            check("soft", "a reply", theme.mix(kind, 0.1, "note"), MIN_TEXT_CONTRAST);
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

/// In the dark theme, surfaces that are closer to the viewer are lighter.
#[test]
fn dark_surfaces_get_lighter_from_stage_to_card_to_message() {
    let (_, dark) =
        PAGE.split_once("prefers-color-scheme: dark").expect("the stylesheet has a dark theme");
    let theme = Theme::read(dark);
    let [table, felt, paper, note] =
        ["table", "felt", "paper", "note"].map(|name| luminance(theme.color(name)));
    assert!(table < felt && felt < paper && paper < note, "{table} {felt} {paper} {note}");
}

/// Returns the distance between two colors in the OKLab color space, in percent.
fn difference(a: Color, b: Color) -> f64 {
    let mix = |rows: [Color; 3], it: Color| {
        rows.map(|row| (0..3).map(|nth| row[nth] * it[nth]).sum::<f64>())
    };
    let oklab = |color: Color| {
        let cones = [[0.4122, 0.5363, 0.0514], [0.2119, 0.6807, 0.1074], [0.0883, 0.2817, 0.63]];
        let axes = [[0.2105, 0.7936, -0.0041], [1.978, -2.4286, 0.4506], [0.0259, 0.7828, -0.8087]];
        mix(axes, mix(cones, color.map(|it| (it / 255.0).powf(2.2))).map(f64::cbrt))
    };
    let (a, b) = (oklab(a), oklab(b));
    100.0 * (0..3).map(|nth| (a[nth] - b[nth]).powi(2)).sum::<f64>().sqrt()
}

/// The matrices that approximate deuteranopia, protanopia and tritanopia in linear RGB.
const COLOR_BLINDNESS: [[Color; 3]; 3] = [
    [[0.367, 0.861, -0.228], [0.28, 0.673, 0.047], [-0.012, 0.043, 0.969]],
    [[0.152, 1.053, -0.205], [0.115, 0.786, 0.099], [-0.004, -0.048, 1.052]],
    [[1.256, -0.077, -0.179], [-0.078, 0.931, 0.148], [0.005, 0.691, 0.304]],
];

/// Approximates how a color looks with one kind of color blindness.
fn seen_with(matrix: [Color; 3], color: Color) -> Color {
    let linear = color.map(|channel| (channel / 255.0).powf(2.2));
    matrix.map(|row| {
        let mixed: f64 = (0..3).map(|nth| row[nth] * linear[nth]).sum();
        255.0 * mixed.max(0.0).powf(1.0 / 2.2)
    })
}

#[test]
fn no_term_looks_like_another_term_a_reply_or_the_highlight() {
    let (light, dark) =
        PAGE.split_once("prefers-color-scheme: dark").expect("the stylesheet has a dark theme");
    let name = |term| format!("term-{term}");
    for theme in [Theme::read(light), Theme::read(dark)] {
        for term in 1..=8 {
            let color = theme.color(&name(term));
            for other in (1..term).map(name).chain(["ok", "no", "glow"].map(String::from)) {
                let difference = difference(color, theme.color(&other));
                assert!(difference > 6.5, "term {term} and --{other}: {difference:.1}");
            }
            let next = theme.color(&name(term % 8 + 1));
            for (matrix, minimum) in COLOR_BLINDNESS.into_iter().zip([8.0, 7.5, 8.0]) {
                let difference = difference(seen_with(matrix, color), seen_with(matrix, next));
                assert!(
                    difference > minimum,
                    "term {term} and the next: {difference:.1}, {matrix:?}"
                );
            }
            // A talk rarely gets past term 5.
            for earlier in (1..term).filter(|_| term <= 5) {
                let difference = difference(color, theme.color(&name(earlier)));
                assert!(difference > 10.0, "terms {earlier} and {term}: {difference:.1}");
            }
        }
    }
}
