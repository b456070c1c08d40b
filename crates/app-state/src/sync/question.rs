//! The vote on how a server handles a message.

use cluster::EnvelopeId;
use lesson::seat::{Answer, SeatResponse};
use raft::{MessageKind, RoleKind, ServerId};
use role_play::Topic;
use room::{LessonPage, ReplyQuestion, Room, RoomQuestion};

/// The question of how a server handles a message, on a lesson page where the class plays that server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplyVote {
    /// The page.
    pub page: LessonPage,
    /// The server that replies.
    pub server: ServerId,
    /// The message's kind.
    pub kind: MessageKind,
    /// The message.
    pub message: EnvelopeId,
    /// The position in the run just before the message is delivered.
    pub position: u64,
    /// The question's [ID](ReplyQuestion::id).
    pub id: Option<u64>,
}

impl ReplyVote {
    /// Returns whether the vote is about the server's next role. That is the case if the message is
    /// itself a reply, which the server does not answer.
    #[must_use]
    pub fn is_about_role(&self) -> bool {
        self.kind.is_reply()
    }

    /// Returns the rule that decides the vote, if the games have one for this kind of message.
    #[must_use]
    pub fn topic(&self) -> Option<Topic> {
        match self.kind {
            MessageKind::RequestVote => Some(Topic::GrantVote),
            MessageKind::RequestVoteReply => Some(Topic::CountVotes),
            MessageKind::AppendEntries => Some(Topic::AcceptEntries),
            MessageKind::AppendEntriesReply => Some(Topic::StepDown),
            _ => None,
        }
    }

    /// Returns the poll's choices.
    #[must_use]
    pub fn choices(&self) -> [Answer; 3] {
        if self.is_about_role() {
            return [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader].map(Answer::Role);
        }
        [SeatResponse::Yes, SeatResponse::No, SeatResponse::Silence].map(Answer::Response)
    }

    /// Returns the question of the room's poll, if it is of this kind.
    #[must_use]
    pub fn asked_in(room: &Room) -> Option<Self> {
        Self::of(&room.poll.as_ref()?.question)
    }

    /// Returns a question, if it is of this kind.
    #[must_use]
    pub fn of(question: &RoomQuestion) -> Option<Self> {
        let RoomQuestion::Reply(reply) = question else { return None };
        Some(Self {
            page: reply.page.clone(),
            server: ServerId::new(reply.server.into())?,
            kind: MessageKind::ALL.into_iter().find(|kind| kind.name() == reply.kind)?,
            message: EnvelopeId(reply.message),
            position: reply.position,
            id: reply.id,
        })
    }
}

impl From<ReplyVote> for RoomQuestion {
    fn from(ReplyVote { page, server, kind, message, position, id }: ReplyVote) -> Self {
        let (server, kind) = (server.number() as u8, kind.name().to_owned());
        Self::Reply(ReplyQuestion { page, server, kind, message: message.0, position, id })
    }
}
