//! Finds and parses the timestamps in log lines. The timestamps are used to merge several files in
//! chronological order.

/// A timestamp in a line.
pub(crate) struct Timestamp<'a> {
    pub(crate) text: &'a str,
    /// Seconds since a fixed date, or since midnight if there is no date.
    pub(crate) seconds: f64,
    pub(crate) has_date: bool,
}

/// Finds the first `HH:MM:SS`, along with the date before it and the fractional seconds and time
/// zone after it, if they are present.
pub(crate) fn find(line: &str) -> Option<Timestamp<'_>> {
    let bytes = line.as_bytes();
    let at = bytes.windows(8).position(|it| has_shape(it, "00:00:00"))?;
    let number =
        |start: usize, len: usize| -> f64 { line[start..start + len].parse().unwrap_or_default() };
    let mut seconds = number(at, 2) * 3600.0 + number(at + 3, 2) * 60.0 + number(at + 6, 2);
    let mut end = at + 8;
    if has_shape(&bytes[end..], ".0") || has_shape(&bytes[end..], ",0") {
        let digits = bytes[end + 1..].iter().take_while(|it| it.is_ascii_digit()).count();
        let significant = digits.min(9);
        seconds += number(end + 1, significant) / 10_f64.powi(significant as i32);
        end += 1 + digits;
    }
    let zone = end + usize::from(bytes.get(end) == Some(&b' '));
    let minutes = [("00:00", 4), ("0000", 3)].into_iter().find_map(|(shape, minutes)| {
        let is_zone = matches!(bytes.get(zone), Some(b'+' | b'-'));
        (is_zone && has_shape(&bytes[zone + 1..], shape)).then_some(zone + minutes)
    });
    if let Some(minutes) = minutes {
        let offset = number(zone + 1, 2) * 3600.0 + number(minutes, 2) * 60.0;
        seconds += if bytes[zone] == b'+' { -offset } else { offset };
        end = minutes + 2;
    }
    let is_date = |start: &usize| {
        ["0000-00-00", "0000/00/00"].iter().any(|shape| has_shape(&bytes[*start..], shape))
    };
    let date = at.checked_sub(11).filter(is_date);
    if let Some(start) = date {
        let [year, month, day] = [(0, 4), (5, 2), (8, 2)].map(|(at, len)| number(start + at, len));
        seconds += days_since_epoch(year as i64, month as i64, day as i64) as f64 * 86_400.0;
    }
    Some(Timestamp { text: &line[date.unwrap_or(at)..end], seconds, has_date: date.is_some() })
}

/// Returns whether the start of `bytes` matches the template `shape`, in which `0` stands for any
/// digit.
fn has_shape(bytes: &[u8], shape: &str) -> bool {
    let byte_matches =
        |(byte, want): (&u8, u8)| if want == b'0' { byte.is_ascii_digit() } else { *byte == want };
    bytes.len() >= shape.len() && bytes.iter().zip(shape.bytes()).all(byte_matches)
}

/// Returns the number of days since 1970-01-01. The calculation treats March as the first month, so
/// that a leap day falls at the end of the year.
fn days_since_epoch(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469
}

/// Returns the key that orders a line relative to the lines of other files. The key comes from the
/// line's `time` field or from a timestamp in its text.
pub(crate) fn sort_key(time: Option<&str>, line: &str) -> Option<f64> {
    let number = time.and_then(|time| time.parse().ok()).filter(|it: &f64| it.is_finite());
    number.or_else(|| {
        let mut found = [time.and_then(find), find(line)].into_iter().flatten();
        let first = found.next()?;
        Some(found.find(|it| it.has_date && !first.has_date).unwrap_or(first).seconds)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_layouts_give_the_same_instant() {
        for line in [
            "2024-03-01T00:30:00.250Z x",
            "raft2024/03/01 00:30:00.25 INFO",
            "[2024/03/01 08:30:00.250 +08:00] x",
            "é {\"ts\":\"2024-02-29T23:30:00,250-0100\"}",
        ] {
            assert_eq!(sort_key(None, line), Some(1_709_253_000.25), "{line}");
        }
        assert_eq!(sort_key(Some("7.5"), "10:00:00"), Some(7.5));
        assert_eq!(sort_key(None, "I0102 00:01:02.5"), Some(62.5));
        assert_eq!(sort_key(None, "no time"), None);
    }
}
