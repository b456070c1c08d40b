//! The IDs under which a learner's answers are stored. They must be the same in every release.

use crate::lesson::Lesson;
use crate::markdown::plain_text;
use crate::shuffle::{CUSTOM_PREFIX, FROM_A_FILE, mix};

/// The number of characters of a title that identify a custom lesson.
const MAX_TITLE_CHARS: usize = 200;

impl Lesson {
    /// Returns whether the lesson is from a file, a link or a room, rather than from the course.
    #[must_use]
    pub fn is_custom(&self) -> bool {
        self.slug == FROM_A_FILE
    }

    /// Returns the slug of a built-in lesson. A custom lesson is identified by its title.
    #[must_use]
    pub fn progress_id(&self) -> String {
        if !self.is_custom() {
            return self.slug.clone();
        }
        let title: String = self.title.chars().take(MAX_TITLE_CHARS).collect();
        format!("{CUSTOM_PREFIX}{}", title.split_whitespace().collect::<Vec<_>>().join(" "))
    }

    /// Returns an ID for each page. In a built-in lesson it is the index, which all languages share. In a
    /// custom lesson it depends on the text, the choices and which of them are correct, and on the number of earlier pages that have
    /// the same ones.
    #[must_use]
    pub fn page_ids(&self) -> Vec<u64> {
        let mut ids = Vec::new();
        for (index, page) in (0..).zip(&self.pages) {
            let mut id = index;
            if self.is_custom() {
                id = hash_words(&without_host_labels(&plain_text(&page.visible_text(false).body)));
                id = page
                    .choices()
                    .iter()
                    .fold(id, |id, choice| mix(id ^ u64::from(choice.is_correct)));
            }
            while ids.contains(&id) {
                id = mix(id);
            }
            ids.push(id);
        }
        ids
    }
}

/// Removes the hosts that the web app appends to links, each inside a bidirectional isolate.
fn without_host_labels(text: &str) -> String {
    text.split(" \u{2066}")
        .map(|part| part.split_once('\u{2069}').map_or(part, |(_, rest)| rest))
        .collect()
}

/// Hashes a text, regardless of the spaces and line breaks between its words.
#[must_use]
pub fn hash_words(text: &str) -> u64 {
    let add_word =
        |hash, word: &str| word.bytes().fold(mix(hash), |hash, byte| mix(hash ^ u64::from(byte)));
    text.split_whitespace().fold(0, add_word)
}
