//! The kinds of question that a room votes on, and their ids in the room's log.

use cluster::EnvelopeId;
use lesson::seat::{Answer, SeatResponse};
use raft::{MessageKind, RoleKind, ServerId};
use role_play::Topic;
use room::{Room, RoomQuestion};

/// The question of a poll.
///
/// The protocol has no variant for a reply, so its id is that of the lesson page with the other
/// fields appended: `game-1#2/AppendEntries/9/12`. Only the conversions in this file know that.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Question {
    /// A lesson page's multiple-choice question or challenge.
    Page {
        /// The lesson's id.
        lesson: String,
        /// The index of the lesson page.
        page: usize,
    },
    /// How a server handles a message.
    Reply(ReplyVote),
    /// The exam question with this number.
    Exam(u64),
}

/// The question of how a server handles a message, on a lesson page where the class plays that server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplyVote {
    /// The lesson's id.
    pub lesson: String,
    /// The index of the lesson page.
    pub page: usize,
    /// The server that replies.
    pub server: ServerId,
    /// The message's kind.
    pub kind: MessageKind,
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
        match Question::from(&room.poll.as_ref()?.question) {
            Question::Reply(vote) => Some(vote),
            Question::Page { .. } | Question::Exam(_) => None,
        }
    }

    fn parse(id: &str, page: usize) -> Option<Self> {
        let (lesson, fields) = id.split_once('#')?;
        let [server, kind, message, position] = fields.split('/').collect::<Vec<_>>()[..] else {
            return None;
        };
        Some(Self {
            lesson: lesson.to_owned(),
            page,
            server: ServerId::new(server.parse().ok()?)?,
            kind: MessageKind::ALL.into_iter().find(|it| it.name() == kind)?,
            message: EnvelopeId(message.parse().ok()?),
            position: position.parse().ok()?,
        })
    }
}

impl From<&RoomQuestion> for Question {
    fn from(id: &RoomQuestion) -> Self {
        match *id {
            RoomQuestion::Exam(number) => Self::Exam(number),
            RoomQuestion::Page { ref lesson, page } => ReplyVote::parse(lesson, page)
                .map_or_else(|| Self::Page { lesson: lesson.clone(), page }, Self::Reply),
        }
    }
}

impl From<ReplyVote> for RoomQuestion {
    fn from(ReplyVote { lesson, page, server, kind, message, position }: ReplyVote) -> Self {
        let (server, kind, message) = (server.number(), kind.name(), message.0);
        Self::Page { lesson: format!("{lesson}#{server}/{kind}/{message}/{position}"), page }
    }
}
