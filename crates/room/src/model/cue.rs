//! The presenter's cues that concern the host. `docs/room-protocol.md` defines their format.

use serde::{Deserialize, Serialize};

use super::action::ParticipantId;

/// A cue that the host reads or writes.
#[derive(PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Cue {
    /// The request to return a question's votes whenever it is asked again.
    KeepVotes,
    /// A part of a custom lesson.
    Lesson(LessonPart),
    /// The host's record that participants may see the answers on this page of the custom lesson.
    Disclose(usize),
    /// The ranking.
    Ranks(Ranks),
}

/// A part of a custom lesson's Markdown. A part at offset 0 replaces the room's lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct LessonPart {
    /// The position of `text` in the source, in bytes.
    pub offset: usize,
    /// The size of the whole source, or 0 if the room has no custom lesson.
    pub total: usize,
    /// The Markdown.
    pub text: String,
    /// The lesson's version. The host sets it for participants, who get each version repeatedly.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<usize>,
}

impl LessonPart {
    /// Returns the version of the lesson that this part begins, or `None` if it continues one. A
    /// version is the index of the post in which the presenter began to send the lesson. `post` is
    /// the index of this part's post.
    #[must_use]
    pub fn begun_version(&self, post: usize) -> Option<usize> {
        (self.offset == 0).then(|| self.version.unwrap_or(post))
    }
}

/// The ranking. The presenter publishes it, because a participant lacks the others' scores.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Ranks {
    /// The number of ranked participants.
    #[serde(rename = "of")]
    pub count: usize,
    /// Each participant's rank, from 1.
    #[serde(rename = "places")]
    pub ranks: Vec<(ParticipantId, usize)>,
}

#[derive(Serialize, Deserialize)]
struct CuePost {
    cue: Cue,
}

impl Cue {
    /// Parses a post. Returns `None` if it is not one of these cues.
    pub(crate) fn parse(post: &str) -> Option<Self> {
        serde_json::from_str::<CuePost>(post).ok().map(|parsed| parsed.cue)
    }

    /// Returns the text of the post that carries this cue.
    pub(crate) fn into_post(self) -> String {
        // Serialization fails only for maps with non-string keys, and a cue has none.
        serde_json::to_string(&CuePost { cue: self }).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::{Cue, LessonPart};

    #[test]
    fn whitespace_and_the_order_of_fields_do_not_matter() {
        let post = r#"{ "cue": {"lesson": {"text": "a", "total": 1, "offset": 0}} }"#;
        let part = LessonPart { total: 1, text: "a".to_owned(), ..LessonPart::default() };
        assert_eq!(Cue::parse(post), Some(Cue::Lesson(part)));
        assert_eq!(Cue::parse(r#"{"cue":{"order":"keep-votes"}}"#), None);
    }
}
