//! Reads the numbers and durations that people type, including whatever the page prints in any
//! language. Text that could mean two different numbers is rejected.

use raft::Micros;
use text::{Texts, to_half_width, to_lowercase};

/// The spellings of each unit of time, and its size in microseconds as a power of ten.
const TIME_UNITS: [(&[&str], usize); 3] = [
    (&["us", "µs", "μs", "мкс", "微秒"], 0),
    (&["ms", "мс", "毫秒"], MILLISECONDS),
    (&["s", "sec", "с", "сек", "秒"], 6),
];

const MILLISECONDS: usize = 3;

/// The separators between the two ends of a range.
const RANGE_SEPARATORS: [&str; 11] = ["..", "…", "——", "-", "–", "—", "−", "~", "〜", "到", "至"];

/// The unit of a field that takes a whole number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum NumberUnit {
    Count,
    Percent,
    Milliseconds,
}

/// Reads a whole number of `unit`. A duration may be typed in another unit of time.
pub(crate) fn read_whole(texts: &Texts, typed: &str, unit: NumberUnit) -> Option<u64> {
    let typed = normalize(typed);
    let (number, typed_unit) = split_unit(&typed);
    match (unit, typed_unit) {
        (NumberUnit::Milliseconds, _) => {
            let micros = duration(texts, number, typed_unit)?;
            micros.is_multiple_of(1_000).then_some(micros / 1_000)
        }
        (_, "") | (NumberUnit::Percent, "%") => scaled(number, 0, Some(Comma::Thousands)),
        _ => None,
    }
}

/// Reads a range of durations, or a single duration as both of its ends. The default unit is
/// milliseconds. A unit after the range applies to both ends, unless that would reverse them.
pub(crate) fn read_durations(texts: &Texts, typed: &str) -> Option<(Micros, Micros)> {
    let typed = normalize(typed);
    let ends = RANGE_SEPARATORS.into_iter().find_map(|separator| typed.split_once(separator));
    let (min, max) = ends.unwrap_or((&typed, &typed));
    let ((min, min_unit), (max, max_unit)) = (split_unit(min), split_unit(max));
    let max = duration(texts, max, max_unit)?;
    let shared = duration(texts, min, max_unit).filter(|min| min_unit.is_empty() && *min <= max);
    Some((shared.or_else(|| duration(texts, min, min_unit))?, max))
}

fn normalize(typed: &str) -> String {
    // A Chinese input method types `。` for the period key.
    let plain = |character: char| match character {
        '。' => '.',
        _ if character.is_whitespace() => ' ',
        _ => character,
    };
    to_lowercase(&to_half_width(typed)).chars().map(plain).collect()
}

/// Splits text into its number and the unit after it.
fn split_unit(text: &str) -> (&str, &str) {
    let is_numeric = |character: char| character.is_ascii_digit() || "+., ".contains(character);
    let (number, unit) = text.split_at(text.find(|other| !is_numeric(other)).unwrap_or(text.len()));
    (number.trim(), unit.trim())
}

/// The meaning of the comma in a number such as `2,500`.
#[derive(Clone, Copy, PartialEq)]
enum Comma {
    Decimal,
    Thousands,
}

fn duration(texts: &Texts, number: &str, unit: &str) -> Option<Micros> {
    let known = TIME_UNITS.into_iter().find(|(spellings, _)| spellings.contains(&unit));
    let exponent = if unit.is_empty() { MILLISECONDS } else { known?.1 };
    let is_russian = unit.starts_with(|letter| ('а'..='я').contains(&letter));
    let has_decimal_comma = explain::decimal(texts, 0, "0").contains(',');
    // On a Russian page, only a Russian unit shows which convention the user has followed.
    let comma = match is_russian {
        true => Some(Comma::Decimal),
        false => (!has_decimal_comma).then_some(Comma::Thousands),
    };
    scaled(number, exponent, comma)
}

/// Returns a decimal number times 10 to the power of `exponent`, if that is a whole number. `comma`
/// decides what a single comma before three digits means, and `None` rejects such a number.
fn scaled(number: &str, exponent: usize, comma: Option<Comma>) -> Option<u64> {
    let number = number.trim_prefix('+');
    let is_ambiguous = number.matches(',').count() == 1 && is_grouped(number, ',');
    let is_decimal_comma = match is_ambiguous {
        true => comma? == Comma::Decimal,
        false => number.matches([',', '.']).count() == 1 && number.contains(','),
    };
    let point = if is_decimal_comma { ',' } else { '.' };
    let (whole, fraction) = number.split_once(point).unwrap_or((number, ""));
    let separator = [',', ' '].into_iter().find(|separator| is_grouped(whole, *separator));
    let whole: String = whole.chars().filter(|character| Some(*character) != separator).collect();
    let significant = fraction.trim_end_matches('0');
    if !is_digits(&format!("{whole}{fraction}")) || significant.len() > exponent {
        return None;
    }
    format!("0{whole}{significant:0<exponent$}").parse().ok()
}

/// Returns whether `separator` divides a whole number into thousands, if it divides it at all.
fn is_grouped(number: &str, separator: char) -> bool {
    let mut groups = number.split(separator);
    let is_leading = |group: &str| is_digits(group) && group.len() <= 3 && !group.starts_with('0');
    groups.next().is_some_and(is_leading)
        && groups.all(|group| is_digits(group) && group.len() == 3)
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
pub(crate) mod tests {
    use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

    use test_support::cases::seeds;
    use text::{Locale, key};

    use super::NumberUnit::{Count, Milliseconds, Percent};
    use super::*;

    pub(crate) fn languages() -> [Texts; 3] {
        [Locale::English, Locale::Russian, Locale::Chinese].map(|locale| {
            Texts::from_ftl(locale.code(), locale.catalog()).expect("the catalog is valid")
        })
    }

    /// Returns a number of up to `digits` digits. Short and long ones are equally likely.
    pub(crate) fn random(seed: (u64, u8), digits: u32) -> u64 {
        let bits = BuildHasherDefault::<DefaultHasher>::default().hash_one(seed);
        (bits >> 8) % 10_u64.pow(1 + u32::from(bits as u8) % digits)
    }

    /// Returns text as it is, and as a Chinese input method types it in full-width mode.
    pub(crate) fn in_both_widths(text: &str) -> [String; 2] {
        let widen = |character: char| match character {
            ' ' => '\u{3000}',
            '!'..='~' => char::from_u32(character as u32 + 0xfee0).expect("the block is complete"),
            _ => character,
        };
        [text.to_owned(), text.chars().map(widen).collect()]
    }

    #[test]
    fn whatever_the_page_prints_is_read_back_in_every_language() {
        let languages = languages();
        for seed in seeds(0..200_u64) {
            let number = random((seed, 0), 9);
            for writer in &languages {
                let with = |key, name| writer.with(key, &[(name, number.into())]);
                let rate = with(key!("setting-faults-rate"), "percent");
                let printed = [
                    (number.to_string(), Count),
                    (rate.trim_start_matches(|c: char| !c.is_ascii_digit()).to_owned(), Percent),
                    (with(key!("timer-ms"), "ms"), Milliseconds),
                    (with(key!("presenter-time"), "ms"), Milliseconds),
                    (explain::time(writer, number * 1_000), Milliseconds),
                ];
                for ((text, unit), reader) in
                    printed.iter().flat_map(|one| languages.iter().map(move |reader| (one, reader)))
                {
                    for typed in in_both_widths(text) {
                        assert_eq!(read_whole(reader, &typed, *unit), Some(number), "{typed}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_comma_gives_the_intended_number_or_none() {
        let [english, russian, chinese] = languages();
        for seed in seeds(0..500_u64) {
            let (whole, fraction) = (random((seed, 0), 4), random((seed, 1), 3));
            let grouped = format!("{},{fraction:03}", whole % 999 + 1);
            let thousands = (whole % 999 + 1) * 1_000 + fraction;
            for texts in [&english, &russian, &chinese] {
                assert_eq!(read_whole(texts, &grouped, Count), Some(thousands), "{grouped}");
                let expected = (!std::ptr::eq(texts, &russian)).then_some(thousands);
                assert_eq!(read_whole(texts, &grouped, Milliseconds), expected, "{grouped}");
                let tenths = format!("{whole},{}", fraction % 9 + 1);
                let micros = whole * 1_000 + (fraction % 9 + 1) * 100;
                assert_eq!(read_durations(texts, &tenths), Some((micros, micros)), "{tenths}");
                for unit in [Count, Percent, Milliseconds] {
                    assert_eq!(read_whole(texts, &tenths, unit), None, "{tenths}");
                }
            }
        }
    }

    #[test]
    fn ranges_take_the_usual_separators_and_units() {
        let texts = Texts::english();
        let ranges = [
            "2,000-4,000",
            "2 000 — 4 000 мс",
            "2~4秒",
            "2–4 S",
            "2s..4000",
            "2000 - 4 s",
            "2。0到4 秒",
        ];
        for typed in ranges {
            assert_eq!(read_durations(&texts, typed), Some((2_000_000, 4_000_000)), "{typed}");
        }
    }

    #[test]
    fn anything_else_is_rejected() {
        let texts = Texts::english();
        let malformed = [
            "", ".", ",", "ms", "-5", "1 5", "1,5,0", "1.000,5", "12,34.5", "1e3", "5 min", "1-2-3",
        ];
        for typed in malformed.into_iter().chain(["99999999999999999999999"]) {
            assert_eq!(read_durations(&texts, typed), None, "{typed}");
            for unit in [Count, Percent, Milliseconds] {
                assert_eq!(read_whole(&texts, typed, unit), None, "{typed}");
            }
        }
        for (typed, unit) in
            [("5 ms", Count), ("5%", Count), ("5%", Milliseconds), ("5 s", Percent)]
        {
            assert_eq!(read_whole(&texts, typed, unit), None, "{typed}");
        }
    }
}
