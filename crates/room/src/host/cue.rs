//! The presenter's cues that concern the host. `docs/room-protocol.md` defines their format.

use serde::Deserialize;

/// A cue, without the fields that only pages read.
#[derive(PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cue {
    /// The request to return a question's votes whenever it is asked again.
    KeepVotes,
    /// A part of a custom lesson. The part at offset 0 replaces the previous lesson.
    Lesson { offset: usize },
}

impl Cue {
    /// Parses a post. Returns `None` if it is not one of these cues.
    pub(crate) fn parse(post: &str) -> Option<Self> {
        #[derive(Deserialize)]
        struct CuePost {
            cue: Cue,
        }
        serde_json::from_str::<CuePost>(post).ok().map(|parsed| parsed.cue)
    }
}

#[cfg(test)]
mod tests {
    use super::Cue;

    #[test]
    fn whitespace_and_the_order_of_fields_do_not_matter() {
        let post = r#"{ "cue": {"lesson": {"text": "a", "total": 1, "offset": 0}} }"#;
        assert_eq!(Cue::parse(post), Some(Cue::Lesson { offset: 0 }));
        assert_eq!(Cue::parse(r#"{"cue":{"order":"keep-votes"}}"#), None);
    }
}
