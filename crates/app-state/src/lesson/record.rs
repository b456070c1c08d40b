//! [`Record`]: one stored attempt at a lesson.
//!
//! A record holds no run, because a lesson's script recreates any of its pages. It therefore
//! outlives the session, and stays valid when a lesson's commands change.

use lesson::MAX_PAGES;

use crate::attempts::{Attempt, AttemptId, StoredAnswer};

/// An attempt at a lesson, with an entry for each page that the learner has seen.
pub(super) type Record = Attempt<FirstTry>;

/// The first try at a page. It is empty until the page has a result.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct FirstTry {
    /// One of [`Lesson::page_ids`](lesson::Lesson::page_ids).
    pub(super) page: u64,
    /// The bits of [`PageAnswer::graded`](lesson::PageAnswer::graded).
    pub(super) graded: u8,
    pub(super) is_shown: bool,
    /// Whether the learner has missed the page, and has since repeated it without a mistake.
    pub(super) is_retried: bool,
    /// Whether the result can no longer change. Until then, the learner can fail another exercise of the page.
    pub(super) is_final: bool,
}

impl StoredAnswer for FirstTry {
    fn question(&self) -> u64 {
        self.page
    }

    fn join(&mut self, other: &Self) {
        if !self.is_final {
            self.graded |= other.graded;
            self.is_shown |= other.is_shown;
            self.is_final = other.is_final;
        }
        self.is_retried |= other.is_retried;
    }

    fn to_word(&self) -> String {
        let flags =
            u8::from(self.is_shown) | u8::from(self.is_retried) << 1 | u8::from(self.is_final) << 2;
        format!("{}:{}:{flags}", self.page, self.graded)
    }

    fn from_word(word: &str) -> Option<Self> {
        let mut parts = word.split(':');
        let (page, graded) = (parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
        let flags: u8 = match parts.next()? {
            "true" => 1,
            "false" => 0,
            number => number.parse().ok()?,
        };
        Some(Self {
            page,
            graded,
            is_shown: flags & 1 != 0,
            is_retried: flags & 2 != 0,
            is_final: flags & 4 != 0,
        })
    }
}

/// Returns the record of a completion that has no answers, such as one in front of a class.
pub(super) fn completion(time_ms: u64) -> Record {
    let mut record = Record::new(AttemptId::default(), true, &[]);
    record.time_ms = time_ms;
    record
}

/// Parses the `nth` line that release 0.2 or an earlier one stored, and returns its lesson and attempts.
///
/// `game-2 4 again attempt=1 1:2:false earlier=1:4:false` has the lesson, the furthest page, whether the
/// lesson is completed or begun `again`, the number of restarts, the answers, and those of the last completed
/// attempt.
pub(super) fn from_earlier_release(nth: u64, line: &str) -> Option<(&str, Vec<Record>)> {
    let mut words = line.split(' ');
    let (slug, page, state) = (words.next()?, words.next()?.parse::<u64>().ok()?, words.next()?);
    let with_prefix = |prefix| words.clone().filter_map(move |word| word.strip_prefix(prefix));
    let restarts: u32 = with_prefix("attempt=").find_map(|word| word.parse().ok()).unwrap_or(0);
    let record = |prefix, number, is_finished, time_ms| {
        let mut tries: Vec<_> = with_prefix(prefix).filter_map(FirstTry::from_word).collect();
        for first_try in &mut tries {
            first_try.is_final = first_try.graded != 0 && (is_finished || first_try.page < page);
        }
        let mut record = Record::of_earlier_release(number, is_finished, &tries);
        record.time_ms = time_ms;
        if is_finished && tries.is_empty() { completion(time_ms) } else { record }
    };
    let number = restarts.saturating_add(1);
    let mut records = match state {
        "true" => return Some((slug, vec![record("", number, true, 2 * nth + 2)])),
        "again" => vec![record("earlier=", restarts, true, 2 * nth + 1)],
        "false" => Vec::new(),
        _ => return None,
    };
    let open = record("", number, false, 2 * nth + 2);
    let seen =
        (0..=page.min(MAX_PAGES as u64)).map(|page| FirstTry { page, ..FirstTry::default() });
    records.push(Record::new(open.id, false, &seen.collect::<Vec<_>>()));
    records.push(open);
    Some((slug, records))
}
