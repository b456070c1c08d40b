//! Carries the Markdown source of a custom lesson through a room, in parts that each fit in a post.
//! The source is untrusted, and every tab parses it for itself.

use std::collections::BTreeMap;
use std::rc::Rc;

use lesson::MAX_LESSON_BYTES;
use room::LessonPart;
use room::limits::{MAX_JOURNAL_BYTES, MAX_PRESENTER_POST_BYTES};

/// The maximum size of a part's text once it is escaped as JSON.
const MAX_PART_BYTES: usize = MAX_PRESENTER_POST_BYTES - 100;

/// How much of the journal all lessons together may use. The rest is for the games.
const MAX_SENT_BYTES: usize = MAX_JOURNAL_BYTES / 2;

/// The custom lesson that a room holds.
#[derive(Default)]
pub(super) struct LessonSource {
    /// The parts that have arrived, and the size of the whole source.
    partial: (String, usize),
    /// The version whose parts are arriving, or have arrived last.
    latest: usize,
    /// The source of each version that is complete.
    complete: BTreeMap<usize, Rc<str>>,
    /// The escaped size of all parts of all lessons so far.
    sent_bytes: usize,
}

/// Returns an upper bound on the size of a character in a JSON string.
fn escaped_len(character: char) -> usize {
    match character {
        '"' | '\\' | '\n' | '\r' | '\t' => 2,
        '\0'..' ' => 6,
        _ => character.len_utf8(),
    }
}

impl LessonSource {
    /// Returns the room's version of the lesson, once all of its parts have arrived.
    pub(super) fn current(&self) -> Option<usize> {
        self.complete.contains_key(&self.latest).then_some(self.latest)
    }

    /// Returns the source of each version that is complete.
    pub(super) fn versions(&self) -> &BTreeMap<usize, Rc<str>> {
        &self.complete
    }

    /// Adds the part in the post with this index. A part that is out of order or too large discards
    /// the lesson.
    pub(super) fn append(&mut self, post: usize, part: &LessonPart) {
        self.latest = part.begun_version(post).unwrap_or(self.latest);
        self.sent_bytes += part.text.chars().map(escaped_len).sum::<usize>();
        let (mut text, total) = match part.offset {
            0 => (String::new(), part.total),
            _ => std::mem::take(&mut self.partial),
        };
        let is_valid = (part.offset, part.total) == (text.len(), total)
            && (text.len() + part.text.len()..=MAX_LESSON_BYTES).contains(&total);
        text.push_str(&part.text);
        self.complete.remove(&self.latest);
        self.partial = Default::default();
        if is_valid && total > 0 && text.len() == total {
            self.complete.insert(self.latest, text.into());
        } else if is_valid {
            self.partial = (text, total);
        }
    }

    /// Returns whether the room holds `source`.
    pub(super) fn holds(&self, source: &Rc<str>) -> bool {
        self.complete.get(&self.latest) == Some(source)
    }

    /// Returns the next part that the room needs in order to hold `source`. If there is no source
    /// or no space for it, the part withdraws any earlier lesson, so that no phone shows the wrong
    /// text.
    pub(super) fn next_part(&self, source: Option<&Rc<str>>) -> Option<LessonPart> {
        if source.is_some_and(|source| self.holds(source)) {
            return None;
        }
        let part = source.and_then(|source| self.part_of(source));
        part.or_else(|| self.current().is_some().then(LessonPart::default))
    }

    /// Returns the first part of `source` that the room lacks, unless the rest does not fit.
    fn part_of(&self, source: &str) -> Option<LessonPart> {
        let (received, total) = &self.partial;
        let rest = source.strip_prefix(received.as_str()).filter(|_| *total == source.len());
        let rest = rest.unwrap_or(source);
        let bytes = rest.chars().map(escaped_len).sum::<usize>();
        let fits = (1..=MAX_LESSON_BYTES).contains(&source.len())
            && self.sent_bytes + bytes <= MAX_SENT_BYTES;
        let mut space = MAX_PART_BYTES;
        let take = |it: char| {
            space.checked_sub(escaped_len(it)).map(|left| {
                space = left;
                it
            })
        };
        let text = rest.chars().map_while(take).collect();
        let offset = source.len() - rest.len();
        fits.then_some(LessonPart { offset, total: source.len(), text, version: None })
    }
}
