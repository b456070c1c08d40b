//! Parses and formats the experiment's durations and duration ranges, such as `150ms..300ms`.

use std::fmt;

use raft::Micros;
use script::Span;

/// A duration that is stored in microseconds but displayed in milliseconds, without rounding. For
/// example, `Millis(2500)` is displayed as `2.5`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Millis(pub Micros);

impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:03}", self.0 / 1_000, self.0 % 1_000);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}

/// An inclusive range of durations, from which values are drawn uniformly.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Interval {
    /// The shortest duration.
    pub min_us: Micros,
    /// The longest duration.
    pub max_us: Micros,
}

impl Interval {
    /// Creates a range from its minimum and maximum in milliseconds.
    #[must_use]
    pub const fn ms(min: u64, max: u64) -> Self {
        Self { min_us: min * 1_000, max_us: max * 1_000 }
    }

    /// Parses a range such as `150ms..300ms` or `150-300`. A single duration is also accepted, and
    /// becomes both the minimum and the maximum. The units are `us`, `ms` and `s`, and a number
    /// without a unit is in milliseconds.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let bounds = ["..", "-", "–"].into_iter().find_map(|separator| text.split_once(separator));
        let (min, max) = bounds.unwrap_or((text, text));
        Some(Self { min_us: parse_duration(min)?, max_us: parse_duration(max)? })
    }

    /// Formats the minimum and the maximum in milliseconds, with `separator` between them. If they
    /// are equal, the result is a single number.
    #[must_use]
    pub fn in_ms(self, separator: &str) -> String {
        if self.min_us == self.max_us {
            return Millis(self.min_us).to_string();
        }
        format!("{}{separator}{}", Millis(self.min_us), Millis(self.max_us))
    }
}

/// Displays the range in script syntax: `150ms..300ms`.
impl fmt::Display for Interval {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.min_us == self.max_us {
            return Span(self.min_us).fmt(f);
        }
        write!(f, "{}..{}", Span(self.min_us), Span(self.max_us))
    }
}

/// Parses a decimal number with an optional unit. Fails if the duration is not a whole number of
/// microseconds.
fn parse_duration(text: &str) -> Option<Micros> {
    let text = text.trim();
    let units = [("us", 0), ("ms", 3), ("s", 6), ("", 3)];
    let (number, decimals) = units
        .into_iter()
        .find_map(|(unit, decimals)| Some((text.strip_suffix(unit)?, decimals)))?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let fraction = fraction.trim_end_matches('0');
    if !number.contains(|c: char| c.is_ascii_digit()) || fraction.len() > decimals {
        return None;
    }
    format!("{whole}{fraction:0<decimals$}").parse().ok()
}
