//! Whether what stands on the page can be read in both looks: the contrast of all text with what it stands on, as
//! WCAG 2.2 has it.

use std::collections::HashMap;

const PAGE: &str = include_str!("../../../../static/style/page.css");

/// The minimum contrast ratios for ordinary text and for large text (WCAG 1.4.3).
const TEXT: f64 = 4.5;
const LARGE: f64 = 3.0;

type Color = [f64; 3];

/// The colors of one look, by name.
struct Look(HashMap<String, Color>);

impl Look {
    /// The first colors of each name in a part of the stylesheet.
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

    /// As `color-mix(in srgb, over share, under)`.
    fn mix(&self, over: &str, share: f64, under: &str) -> Color {
        let (over, under) = (self.color(over), self.color(under));
        [0, 1, 2].map(|nth| over[nth] * share + under[nth] * (1.0 - share))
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
fn all_text_can_be_read_in_both_looks() {
    let (light, dark) = PAGE.split_once("prefers-color-scheme: dark").expect("there are two looks");
    let mut poor = Vec::new();
    for (name, look) in [("light", Look::read(light)), ("dark", Look::read(dark))] {
        let mut check = |text: &str, surface: &str, color: Color, least: f64| {
            let contrast = contrast(look.color(text), color);
            if contrast < least {
                poor.push(format!("{name}: {text} on {surface}: {contrast:.2}"));
            }
        };
        for text in ["ink", "soft", "ok", "no"] {
            for surface in ["table", "felt", "paper", "bar", "head", "note"] {
                check(text, surface, look.color(surface), TEXT);
            }
        }
        check("bar", "ink", look.color("ink"), TEXT);
        check("on-down", "down", look.color("down"), TEXT);
        for term in (0..=6).map(|term| format!("term-{term}")) {
            check("on-term", &term, look.color(&term), TEXT);
            check(&term, "paper", look.color("paper"), TEXT);
            // A sheet's head, its stripes, a cell, and a note.
            check(&term, "a head", look.mix(&term, 0.15, "paper"), TEXT);
            check(&term, "a candidate's head", look.mix(&term, 0.28, "paper"), LARGE);
            check("ink", "a cell", look.mix(&term, 0.15, "paper"), TEXT);
            check(&term, "a cell", look.mix(&term, 0.15, "paper"), TEXT);
            check("soft", "a note", look.mix(&term, 0.1, "note"), TEXT);
        }
        for kind in ["ok", "no"] {
            check(kind, "an answer", look.mix(kind, 0.1, "note"), TEXT);
            check("soft", "an answer", look.mix(kind, 0.1, "note"), TEXT);
        }
    }
    assert!(poor.is_empty(), "{poor:#?}");
}

/// Where it is dark, what lies higher is lighter.
#[test]
fn sheets_are_lighter_than_the_table_and_notes_than_sheets() {
    let (_, dark) = PAGE.split_once("prefers-color-scheme: dark").expect("there are two looks");
    let look = Look::read(dark);
    let [table, felt, paper, note] =
        ["table", "felt", "paper", "note"].map(|name| luminance(look.color(name)));
    assert!(table < felt && felt < paper && paper < note, "{table} {felt} {paper} {note}");
}
