//! The posts in a room's journal, and the rounds that they form.
//!
//! The host does not know the rules of the games. It only recognizes the presenter's posts that
//! start, stop and resume a round, in order to limit what participants post in between.

use serde::{Deserialize, Serialize};

use super::action::ParticipantId;

/// The size of a serialized post without its text.
const POST_OVERHEAD: usize = 24;

/// The beginning of a post that starts a round.
const START: &str = r#"{"start":"#;

/// The post that ends a round.
const STOP: &str = r#""stop""#;

/// The post that reopens the latest round.
const RESUME: &str = r#""resume""#;

/// The beginning of a post that is not part of any game.
const CUE: &str = r#"{"cue":"#;

/// A string that a member appended to the journal. Only pages interpret its content.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Post {
    /// The participant who posted it, or `None` if it came from a presenter page.
    pub by: Option<ParticipantId>,
    /// The content.
    pub text: String,
}

impl Post {
    /// Returns the approximate size of this post in a snapshot.
    pub(crate) fn bytes(&self) -> usize {
        self.text.len() + POST_OVERHEAD
    }

    fn is_from_presenter(&self, prefix: &str) -> bool {
        self.by.is_none() && self.text.starts_with(prefix)
    }
}

/// Returns the number of rounds that have been started.
pub(super) fn count_rounds(posts: &[Post]) -> usize {
    posts.iter().filter(|post| post.is_from_presenter(START)).count()
}

/// The posts of the round in progress, beginning with the one that started it.
pub(super) struct OpenRound<'a>(&'a [Post]);

impl<'a> OpenRound<'a> {
    /// Returns the round in progress, or `None` if participants cannot post now. A client other
    /// than the web app may use posts without rounds. After the presenter's first such post, the
    /// result is an empty round, so that only the limit of the whole journal applies.
    pub(super) fn of(posts: &'a [Post]) -> Option<Self> {
        let is_boundary =
            |post: &&Post| [START, STOP, RESUME].iter().any(|text| post.is_from_presenter(text));
        match posts.iter().rfind(is_boundary) {
            Some(last) if last.is_from_presenter(STOP) => None,
            Some(_) => {
                Some(Self(&posts[posts.iter().rposition(|post| post.is_from_presenter(START))?..]))
            }
            None => posts.iter().any(|post| !post.is_from_presenter(CUE)).then_some(Self(&[])),
        }
    }

    /// Returns the total size of the participants' posts.
    pub(super) fn bytes(&self) -> usize {
        self.0.iter().filter(|post| post.by.is_some()).map(Post::bytes).sum()
    }
}
