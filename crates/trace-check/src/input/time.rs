//! Finds and parses the timestamps in log lines, so that the lines can be put in time order.

use std::cmp::Ordering;
use std::mem::discriminant;

use memchr::memchr_iter;

pub(crate) const DAY: f64 = 86_400.0;
const NOON: f64 = DAY / 2.0;
const YEAR: f64 = 365.2425 * DAY;

/// The year assumed if no timestamp has one. It is a leap year, so that every date is valid.
const DEFAULT_YEAR: i64 = 2000;

const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

/// The length of a month's abbreviated name.
const SHORT_MONTH: usize = 3;

/// The length of the longest date, with the separator after it.
const MAX_DATE_BYTES: usize = "September 30, 2025, ".len();

/// The JSON keys under which loggers write a numeric time.
const NUMERIC_KEYS: [&str; 5] =
    ["\"ts\"", "\"time\"", "\"Time\"", "timestamp\"", "\"__REALTIME_TIMESTAMP\""];

/// The JSON keys under which loggers write a line's time, and collectors the line itself.
const LINE_TIME_KEYS: [&str; 11] = [
    "time",
    "ts",
    "timestamp",
    "@timestamp",
    "date",
    "datetime",
    "asctime",
    "__REALTIME_TIMESTAMP",
    "log",
    "output",
    "message",
];

/// A timestamp in a line.
#[derive(Clone, Copy)]
pub(crate) struct Timestamp<'a> {
    pub(crate) text: &'a str,
    date: Date,
    /// Seconds since midnight UTC, or the whole value if the timestamp is a number.
    seconds: f64,
}

/// A function that returns a line's timestamp.
pub(crate) type Finder = fn(&str) -> Option<Timestamp<'_>>;

/// The known parts of a date.
#[derive(Clone, Copy, PartialEq)]
enum Date {
    /// The year, the month and the day.
    Full(i64, i64, i64),
    Ambiguous(AmbiguousDate),
    /// The month and the day, as in syslog.
    WithoutYear(i64, i64),
    Missing,
    /// The timestamp is a single number.
    Number,
}

/// The three numbers of a date such as `01/03/2025` or `01/03/25`, whose order is unknown.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct AmbiguousDate([i64; 3]);

/// The part with which an ambiguous date starts.
#[derive(Clone, Copy)]
enum DateOrder {
    Month,
    Day,
    Year,
}

impl DateOrder {
    const ALL: [Self; 3] = [Self::Month, Self::Day, Self::Year];
}

impl AmbiguousDate {
    /// Returns the Unix time at which the day begins, or `None` if it does not exist in this order.
    fn midnight(self, order: DateOrder) -> Option<f64> {
        let [first, second, third] = self.0;
        let (year, month, day) = match order {
            DateOrder::Month => (third, first, second),
            DateOrder::Day => (third, second, first),
            DateOrder::Year => (first, second, third),
        };
        let year = if year < 100 { 2000 + year } else { year };
        ((1..=12).contains(&month) && day <= 31).then(|| midnight(year, month, day))
    }
}

/// Returns the ambiguous dates in a text whose first timestamp has one.
pub(crate) fn ambiguous_dates(text: &str, find: Finder) -> Vec<AmbiguousDate> {
    let mut timestamps = text.split(['\n', '\r']).filter_map(find).peekable();
    let ambiguous = |timestamp: &Timestamp| match timestamp.date {
        Date::Ambiguous(date) => Some(date),
        _ => None,
    };
    if timestamps.peek().and_then(ambiguous).is_none() {
        return Vec::new();
    }
    let mut dates: Vec<_> = timestamps.filter_map(|timestamp| ambiguous(&timestamp)).collect();
    dates.dedup();
    dates
}

impl Timestamp<'_> {
    pub(crate) fn lacks_day(&self) -> bool {
        self.date == Date::Missing
    }

    /// Returns whether the date has three short numbers, as `2025-01-31` has without its century.
    pub(crate) fn has_short_year(&self) -> bool {
        matches!(self.date, Date::Ambiguous(AmbiguousDate([_, _, ..100])))
    }

    pub(crate) fn has_full_date(&self) -> bool {
        matches!(self.date, Date::Full(..))
    }

    /// Returns whether the timestamp has a complete date. A small number has none, because its clock
    /// may start again with the process.
    pub(crate) fn has_date(&self) -> bool {
        match self.date {
            Date::Number => unix_seconds(self.seconds).is_some(),
            date => matches!(date, Date::Full(..) | Date::Ambiguous(_)),
        }
    }

    /// Returns whether the timestamp identifies an instant without the help of other lines.
    pub(crate) fn is_absolute(&self) -> bool {
        matches!(self.date, Date::Full(..) | Date::Ambiguous(_) | Date::Number)
    }
}

/// Returns a line's timestamp. If a log collector has put a timestamp without a year before the
/// program's own, the more complete one is returned.
pub(crate) fn find(line: &str) -> Option<Timestamp<'_>> {
    find_among(line, &|_| true)
}

/// Like [`find`], for a step of a trace, whose other fields may hold any time, such as a deadline.
pub(crate) fn find_in_step(line: &str) -> Option<Timestamp<'_>> {
    find_among(line, &|offset| is_place_of_own_time(&line[..offset]))
}

/// Finds a timestamp at an offset that `is_allowed` accepts.
fn find_among<'a>(line: &'a str, is_allowed: &dyn Fn(usize) -> bool) -> Option<Timestamp<'a>> {
    let mut times = memchr_iter(b':', line.as_bytes())
        .filter(|colon| has_shape(&line.as_bytes()[*colon..], ":00:00") && is_allowed(*colon))
        .filter_map(|colon| Some(parse(line, hour_start(&line.as_bytes()[..colon])?, colon)));
    numeric(line, is_allowed).or_else(|| {
        let first = times.next()?;
        let second = times.next().filter(|it| it.is_absolute() && !first.is_absolute());
        Some(second.unwrap_or(first))
    })
}

/// Returns whether a line's own time can follow this text: outside JSON, or under one of the
/// [`LINE_TIME_KEYS`] of the outermost object.
fn is_place_of_own_time(before: &str) -> bool {
    let count = |brace| memchr_iter(brace, before.as_bytes()).count();
    let key = || {
        let (start, _) = before.rsplit_once(r#"":"#)?;
        start.rsplit('"').next()
    };
    match count(b'{').saturating_sub(count(b'}')) {
        0 => true,
        1 => key().is_none_or(|key| LINE_TIME_KEYS.iter().any(|own| key.eq_ignore_ascii_case(own))),
        _ => false,
    }
}

/// Returns the offset of the hour with which this text ends. It may have a single digit.
fn hour_start(before: &[u8]) -> Option<usize> {
    match before {
        [.., b'0'..=b'9', b'0'..=b'9'] => Some(before.len() - 2),
        [b'0'..=b'9'] | [.., b' ' | b'[' | b'"', b'0'..=b'9'] => Some(before.len() - 1),
        _ => None,
    }
}

/// Returns whether a timestamp directly follows a digit, as when a line has run into the next.
pub(crate) fn follows_digit(line: &str) -> bool {
    let bytes = line.as_bytes();
    let has_shape_at =
        |at: Option<usize>, shape| at.is_some_and(|at| has_shape(&bytes[at..], shape));
    memchr_iter(b':', bytes).any(|colon| {
        let is_time =
            has_shape_at(colon.checked_sub(2), "00:00:00") && bytes.get(colon + 6) != Some(&b':');
        let has_long_year =
            ["00000-00-00", "00000/00/00"].map(|date| has_shape_at(colon.checked_sub(14), date));
        is_time && (has_shape_at(colon.checked_sub(3), "0") || has_long_year.contains(&true))
    })
}

/// Returns whether `text` starts with a timestamp. If a line is cut off before a number and runs into
/// the next line, the year or the hour takes the number's place.
pub(crate) fn starts_with_timestamp(text: &str) -> bool {
    let after_digits = text.trim_start_matches(|symbol: char| symbol.is_ascii_digit());
    after_digits.starts_with(['-', '/', '.', ':'])
        && find(text).is_some_and(|timestamp| text.starts_with(timestamp.text))
}

/// Finds a numeric time in a JSON field, or a Unix time at the start of the line.
fn numeric<'a>(line: &'a str, is_allowed: &dyn Fn(usize) -> bool) -> Option<Timestamp<'a>> {
    fn number(text: &str) -> Option<(&str, f64)> {
        let text = text.split([',', '}', '"', ' ', '\t']).next()?;
        Some((text, text.parse().ok().filter(|it: &f64| it.is_finite())?))
    }
    let field = |key: &&str| {
        line.contains(key).then_some(())?;
        line.match_indices(key).find_map(|(start, _)| {
            let value = line[start + key.len()..].trim_start().strip_prefix(':')?;
            number(value.trim_start_matches([' ', '"']))
                .filter(|_| is_allowed(line.len() - value.len()))
        })
    };
    let leading = || number(line).filter(|(_, value)| unix_seconds(*value).is_some());
    let (text, value) = NUMERIC_KEYS.iter().find_map(field).or_else(leading)?;
    Some(Timestamp { text, date: Date::Number, seconds: unix_seconds(value).unwrap_or(value) })
}

/// Converts a Unix time in seconds, milliseconds, microseconds or nanoseconds to seconds. Returns
/// `None` unless the number is a time between 2001 and 2096 in one of these units.
fn unix_seconds(value: f64) -> Option<f64> {
    [1.0, 1e3, 1e6, 1e9].into_iter().map(|unit| value / unit).find(|it| (1e9..4e9).contains(it))
}

/// Parses the `HH:MM:SS` at offset `at`, whose hour ends at `colon`, along with the date before it and
/// the fractional seconds and time zone after it, if they are present.
fn parse(line: &str, at: usize, colon: usize) -> Timestamp<'_> {
    let bytes = line.as_bytes();
    let number = |start: usize, len: usize| digits(&bytes[start..start + len]) as f64;
    let mut seconds =
        number(at, colon - at) * 3600.0 + number(colon + 1, 2) * 60.0 + number(colon + 4, 2);
    let mut end = colon + 6;
    if has_shape(&bytes[end..], ".0") || has_shape(&bytes[end..], ",0") {
        let count = bytes[end + 1..].iter().take_while(|it| it.is_ascii_digit()).count();
        let significant = count.min(9);
        seconds += number(end + 1, significant) / 10_f64.powi(significant as i32);
        end += 1 + count;
    }
    if let Some((len, offset)) = half_of_day(&line[end..]) {
        seconds = seconds % NOON + offset;
        end += len;
    }
    if let Some((len, offset)) = time_zone(&bytes[end..]) {
        seconds -= offset as f64;
        end += len;
    }
    let (start, date) = date_at_end(&bytes[..at]).unwrap_or((at, Date::Missing));
    Timestamp { text: &line[start..end], date, seconds }
}

/// Returns the length of a leading offset such as `+01:00`, ` +0100` or `+01`, and its seconds.
fn time_zone(text: &[u8]) -> Option<(usize, i64)> {
    let zone = text.trim_prefix(b" ");
    let (sign, offset) = match zone {
        [b'+', offset @ ..] => (1, offset),
        [b'-', offset @ ..] => (-1, offset),
        _ => return None,
    };
    let is_attached = zone.len() == text.len();
    let (len, minutes) = match offset {
        _ if has_shape(offset, "00:00") => (5, digits(&offset[3..5])),
        _ if has_shape(offset, "0000") => (4, digits(&offset[2..4])),
        _ if has_shape(offset, "00") && !has_shape(offset, "000") && is_attached => (2, 0),
        _ => return None,
    };
    Some((text.len() - offset.len() + len, sign * (digits(&offset[..2]) * 3600 + minutes * 60)))
}

/// Returns the length of a leading `AM` or `PM` in any spelling, and the time at which that half
/// of the day begins.
fn half_of_day(text: &str) -> Option<(usize, f64)> {
    let word = text.trim_prefix([' ', '\u{a0}', '\u{202f}']);
    [("am", 0.0), ("pm", NOON), ("a.m.", 0.0), ("p.m.", NOON)].into_iter().find_map(
        |(half, offset)| {
            let (start, rest) = word.split_at_checked(half.len())?;
            let is_word =
                start.eq_ignore_ascii_case(half) && !rest.starts_with(char::is_alphanumeric);
            is_word.then_some((text.len() - rest.len(), offset))
        },
    )
}

/// The supported date layouts, each followed by a separator and the time. `y`, `m` and `d` stand
/// for a digit of the year, month and day, `bbb` for a month's name, `L` for a log level and `?`
/// for a separator. A layout with `p` and `q` is an [`AmbiguousDate`].
const DATE_LAYOUTS: [&str; 25] = [
    "yyyy?mm?dd",
    "yyyy?m?dd",
    "yyyy?mm?d",
    "yyyy?m?d",
    "pp?qq?yyyy",
    "pp/q/yyyy",
    "p/qq/yyyy",
    "p/q/yyyy",
    "pp/qq/yy",
    "pp-qq-yy",
    "pp.qq.yy",
    "pp/q/yy",
    "p/qq/yy",
    "p/q/yy",
    "dd?bbb?yyyy",
    "d?bbb?yyyy",
    "bbb dd, yyyy",
    "bbb dd yyyy",
    "bbb d, yyyy",
    "bbb d yyyy",
    "bbb dd",
    "bbb  d",
    "bbb d",
    "Lyymmdd",
    "Lmmdd",
];

/// Parses the date that precedes a time, and returns it with its offset.
fn date_at_end(before: &[u8]) -> Option<(usize, Date)> {
    // Every layout ends with a digit, which at most two separators follow.
    before.iter().rev().take(3).any(u8::is_ascii_digit).then_some(())?;
    short_date_at_end(before).or_else(|| {
        let start = before.len().saturating_sub(MAX_DATE_BYTES);
        let (offset, date) = short_date_at_end(&abbreviate_month(&before[start..])?)?;
        Some((start + offset, date))
    })
}

/// Returns the text with a month's full name abbreviated, if it has one.
fn abbreviate_month(text: &[u8]) -> Option<Vec<u8>> {
    MONTHS.iter().find_map(|month| {
        let at = text
            .windows(month.len())
            .position(|word| word.eq_ignore_ascii_case(month.as_bytes()))?;
        Some([&text[..at + SHORT_MONTH], &text[at + month.len()..]].concat())
    })
}

/// Like [`date_at_end`], for a date in one of the [`DATE_LAYOUTS`].
fn short_date_at_end(before: &[u8]) -> Option<(usize, Date)> {
    let separator = if before.ends_with(b", ") { 2 } else { 1 };
    DATE_LAYOUTS.iter().find_map(|layout| {
        let start = before.len().checked_sub(layout.len() + separator)?;
        let text = &before[start..];
        // Numbers that are separated by spaces look like a date only with leading zeros.
        let has_short_part = layout.starts_with('y') && layout.len() < "yyyy?mm?dd".len();
        let fits = |(byte, want): (&u8, u8)| match want {
            b'y' | b'm' | b'd' | b'p' | b'q' => byte.is_ascii_digit(),
            b'b' => byte.is_ascii_alphabetic(),
            b'L' => b"DIWEF".contains(byte),
            b'?' => b"-/.".contains(byte) || *byte == b' ' && !has_short_part,
            _ => *byte == want,
        };
        text.iter().zip(layout.bytes()).all(fits).then_some(())?;
        let part = |symbol: char| Some(&text[layout.find(symbol)?..=layout.rfind(symbol)?]);
        if let Some((first, second)) = part('p').map(digits).zip(part('q').map(digits)) {
            let date = AmbiguousDate([first, second, digits(part('y')?)]);
            let exists = DateOrder::ALL.iter().any(|order| date.midnight(*order).is_some());
            return exists.then_some((start, Date::Ambiguous(date)));
        }
        let month = match part('b') {
            Some(name) => {
                let is_named =
                    |month: &&str| month.as_bytes()[..SHORT_MONTH].eq_ignore_ascii_case(name);
                MONTHS.iter().position(is_named)? as i64 + 1
            }
            None => digits(part('m')?),
        };
        let day = digits(part('d')?);
        let date = match part('y') {
            Some(year @ [_, _]) => Date::Full(2000 + digits(year), month, day),
            Some(year) => Date::Full(digits(year), month, day),
            None => Date::WithoutYear(month, day),
        };
        Some((start, date))
    })
}

fn digits(text: &[u8]) -> i64 {
    text.iter().fold(0, |number, digit| number * 10 + i64::from(digit - b'0'))
}

/// Returns whether the start of `bytes` matches the template `shape`, in which `0` stands for any
/// digit.
fn has_shape(bytes: &[u8], shape: &str) -> bool {
    let byte_matches =
        |(byte, want): (&u8, u8)| if want == b'0' { byte.is_ascii_digit() } else { *byte == want };
    bytes.len() >= shape.len() && bytes.iter().zip(shape.bytes()).all(byte_matches)
}

/// Returns the Unix time at which a day begins. The calculation treats March as the first month, so
/// that a leap day falls at the end of the year.
fn midnight(year: i64, month: i64, day: i64) -> f64 {
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    (days - 719_469) as f64 * DAY
}

/// Converts a sequence of timestamps to seconds. A missing year or date is taken from the previous
/// timestamp, allowing for New Year and midnight.
#[derive(Clone, Copy, Default)]
pub(crate) struct Clock {
    /// The time of the previous timestamp.
    now: Option<f64>,
    /// The orders of [`DateOrder::ALL`] in which some ambiguous date does not exist.
    ruled_out: [bool; 3],
    /// Whether the remaining orders disagree about which of two dates is the earlier.
    pub(crate) is_order_guessed: bool,
    /// The previous ambiguous date, and the time at which that day was taken to begin.
    day: Option<(AmbiguousDate, f64)>,
}

impl Clock {
    /// Returns a clock for a trace that has these ambiguous dates.
    pub(crate) fn for_dates(dates: &[AmbiguousDate]) -> Self {
        let mut clock = Self::default();
        dates.iter().for_each(|date| clock.rule_out_orders(*date));
        if let Some(order) = clock.orders().next() {
            let mut dates = dates.to_vec();
            dates.sort_by_key(|date| date.midnight(order).map(|time| time as i64));
            clock.is_order_guessed =
                dates.windows(2).any(|pair| clock.is_disputed(pair[0], pair[1]));
        }
        clock
    }

    fn rule_out_orders(&mut self, date: AmbiguousDate) {
        for (is_ruled_out, order) in self.ruled_out.iter_mut().zip(DateOrder::ALL) {
            *is_ruled_out |= date.midnight(order).is_none();
        }
    }

    /// Returns the orders in which all dates so far exist.
    fn orders(self) -> impl Iterator<Item = DateOrder> {
        DateOrder::ALL.into_iter().filter(move |order| !self.ruled_out[*order as usize])
    }

    /// Returns whether it depends on the order which of two dates is the earlier.
    fn is_disputed(self, one: AmbiguousDate, other: AmbiguousDate) -> bool {
        let mut results = self.orders().map(|order| one.midnight(order) < other.midnight(order));
        results.next().is_none_or(|first| results.any(|result| result != first))
    }

    /// Returns the time at which a day begins. It counts from the previous date, so that time does
    /// not jump when a later date rules out an order.
    fn start_of(&mut self, date: AmbiguousDate) -> f64 {
        self.rule_out_orders(date);
        let order = self.orders().next().unwrap_or(DateOrder::Month);
        let midnight = |date: AmbiguousDate| date.midnight(order).unwrap_or_default();
        let (previous, previous_start) = self.day.unwrap_or((date, midnight(date)));
        self.is_order_guessed |= self.is_disputed(previous, date);
        let start = previous_start + midnight(date) - midnight(previous);
        self.day = Some((date, start));
        start
    }

    pub(crate) fn read(&mut self, timestamp: Timestamp) -> f64 {
        let Timestamp { date, seconds, .. } = timestamp;
        // Only a jump by most of a period counts as a wraparound, so that a long pause does not.
        let now = self.now;
        let wraps = |time: f64, period: f64| match now.map(|now| (time - now) / period) {
            Some(..-0.75) => 1,
            Some(0.75..) => -1,
            _ => 0,
        };
        let time = match date {
            Date::Number => seconds,
            Date::Full(year, month, day) => midnight(year, month, day) + seconds,
            Date::Ambiguous(date) => self.start_of(date) + seconds,
            Date::WithoutYear(month, day) => {
                let year_of = |now: f64| (1970.0 + now / YEAR).clamp(0.0, 9999.0) as i64;
                let year = self.now.map_or(DEFAULT_YEAR, year_of);
                let in_year = |year| midnight(year, month, day) + seconds;
                in_year(year + wraps(in_year(year), YEAR))
            }
            Date::Missing => {
                let time = (self.now.unwrap_or_default() / DAY).floor() * DAY + seconds;
                time + wraps(time, DAY) as f64 * DAY
            }
        };
        self.now = Some(time);
        time
    }
}

/// Returns the timestamp of a step that has this `time` field. A number in that field may come from
/// any clock, so it is not converted to seconds.
pub(crate) fn of_step<'a>(time: Option<&'a str>, line: &'a str) -> Option<Timestamp<'a>> {
    let number = |text: &'a str| {
        let seconds = text.parse().ok().filter(|it: &f64| it.is_finite())?;
        Some(Timestamp { text, date: Date::Number, seconds })
    };
    let own = time.and_then(|time| number(time).or_else(|| find(time)));
    own.filter(Timestamp::is_absolute).or_else(|| {
        find_in_step(line).filter(|other| own.is_none() || other.date != Date::Missing).or(own)
    })
}

/// Returns how often time increases among these timestamps, and how often it decreases.
pub(crate) fn count_steps<'a>(timestamps: impl Iterator<Item = Timestamp<'a>>) -> (usize, usize) {
    // A file may mix the output of several loggers, so compare only timestamps of the same form.
    let mut clocks = Vec::new();
    let (mut forward, mut backward) = (0, 0);
    for timestamp in timestamps {
        let form = discriminant(&timestamp.date);
        let nth = clocks.iter().position(|(it, _)| *it == form).unwrap_or_else(|| {
            clocks.push((form, Clock::default()));
            clocks.len() - 1
        });
        let before = clocks[nth].1.now;
        let time = clocks[nth].1.read(timestamp);
        match before.map(|before| time.total_cmp(&before)) {
            Some(Ordering::Greater) => forward += 1,
            Some(Ordering::Less) => backward += 1,
            _ => {}
        }
    }
    (forward, backward)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn times<const N: usize>(lines: [&str; N]) -> [f64; N] {
        let mut clock = Clock::default();
        lines.map(|line| clock.read(find(line).expect(line)))
    }

    #[test]
    fn common_layouts_give_the_same_instant() {
        let lines = [
            "2024-03-01T00:30:00.250Z x",
            "raft2024/03/01 00:30:00.25 INFO",
            "[2024/03/01 08:30:00.250 +08:00] x",
            "é {\"ts\":\"2024-02-29T23:30:00,250-0100\"}",
            "Mar  1 00:30:00.25 host etcd[7]: x",
            "Fri Mar 01 00:30:00.25 host",
            "Feb 29 23:00:00 host consul[7]: 2024-03-01T00:30:00.25Z",
            "01/Mar/2024:00:30:00.25",
            "Mar 1, 2024 00:30:00.25",
            "I0301 00:30:00.250000 1 raft.go:7]",
            "I240301 00:30:00.250000 1",
            "00:30:00.25",
            "{\"ts\":1709253000.25,\"msg\":\"at 10:00:00\"}",
            "{\"time\": 1709253000250}",
            "{\"__REALTIME_TIMESTAMP\":\"1709253000250000\"}",
            "1.70925300025e+09\tinfo",
        ];
        assert_eq!(times(lines), [1_709_253_000.25; 16]);
        assert!(find("7 no time").is_none());
    }

    #[test]
    fn midnight_and_new_year_wrap_in_both_directions() {
        for (early, late) in [("23:59:59", "00:00:01"), ("Dec 31 23:59:59", "Jan  1 00:00:01")] {
            let ([a, b], [d, c]) = (times([early, late]), times([late, early]));
            assert_eq!((b - a, d - c), (2.0, 2.0), "{early}");
        }
        let [morning, night] = times(["08:00:00", "21:00:00"]);
        assert_eq!(night - morning, 13.0 * 3600.0);
    }

    #[test]
    fn a_steps_own_number_is_not_converted() {
        let time = of_step(Some("2000000000000"), "10:00:00").map(|it| it.seconds);
        assert_eq!(time, Some(2e12));
    }
}
