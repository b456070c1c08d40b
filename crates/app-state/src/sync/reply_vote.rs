//! The vote on how a server replies to a message, on a lesson page where the class plays that server.

use cluster::EnvelopeId;
use lesson::seat::{Answer, SeatResponse};
use raft::{RoleKind, ServerId};
use room::RoomQuestion;

/// The question of such a vote. Its id in the room is that of the lesson page, with the other fields
/// appended to the lesson's id: `game-1#2/AppendEntries/9/12`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplyVote {
    /// The lesson's id.
    pub lesson: String,
    /// The index of the lesson page.
    pub page: usize,
    /// The server that replies.
    pub server: ServerId,
    /// The name of the message's kind.
    pub kind: String,
    /// The message.
    pub message: EnvelopeId,
    /// The position in the run just before the message is delivered.
    pub position: u64,
}

impl ReplyVote {
    /// Returns whether the vote is about the server's next role. That is the case if the message is
    /// itself a reply, which the server does not answer.
    #[must_use]
    pub fn is_about_role(&self) -> bool {
        self.kind.ends_with("Reply")
    }

    /// Returns the poll's choices.
    #[must_use]
    pub fn choices(&self) -> [Answer; 3] {
        if self.is_about_role() {
            return [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader].map(Answer::Role);
        }
        [SeatResponse::Yes, SeatResponse::No, SeatResponse::Silence].map(Answer::Response)
    }

    /// Parses the id of a question. Returns `None` for any other kind of question.
    #[must_use]
    pub fn of(question: &RoomQuestion) -> Option<Self> {
        let RoomQuestion::Page { lesson, page } = question else { return None };
        let (lesson, fields) = lesson.split_once('#')?;
        let mut fields = fields.split('/');
        Some(Self {
            lesson: lesson.to_owned(),
            page: *page,
            server: ServerId::new(fields.next()?.parse().ok()?)?,
            kind: fields.next()?.to_owned(),
            message: EnvelopeId(fields.next()?.parse().ok()?),
            position: fields.next()?.parse().ok()?,
        })
    }

    /// Returns the id of this question.
    pub(super) fn question(&self) -> RoomQuestion {
        let Self { lesson, page, server, kind, message, position } = self;
        let lesson = format!("{lesson}#{}/{kind}/{}/{position}", server.number(), message.0);
        RoomQuestion::Page { lesson, page: *page }
    }
}
