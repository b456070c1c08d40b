//! Types for the quiz in which the reader acts as a server: the inputs that the server can receive,
//! the questions about those inputs, and the possible answers.

use std::rc::Rc;

use cluster::Envelope;
use raft::{Log, MessageKind, RoleKind, Rule, ServerId, Value};

/// The maximum number of questions about one input.
pub const MAX_QUESTIONS: usize = 4;

/// An input to the server that the reader is acting as.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SeatInput {
    /// A message arrives.
    Envelope(Rc<Envelope>),
    /// The server's election timer expires.
    Timeout,
    /// A client submits this value.
    Request(Value),
    /// A client reads the state machine.
    Read,
}

/// The subject of a question.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Topic {
    /// The server's reply.
    Response,
    /// The server's `currentTerm` after the input.
    Term,
    /// The server's `votedFor` after the input.
    Vote,
    /// The server's role after the input.
    Role,
    /// The server's log after the input.
    Log,
    /// The server's `commitIndex` after the input.
    Commit,
    /// The leader's `matchIndex` for this follower after the input.
    Match(ServerId),
    /// The leader's `nextIndex` for this follower after the input.
    Next(ServerId),
    /// The recipients of the messages that the server sends.
    Sends,
    /// The kind of message that the server sends to its peers.
    Message,
    /// The way the server handles the client's request.
    Client,
}

/// A server's reply to a request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SeatResponse {
    /// The server grants the vote, accepts the entries or confirms the leader.
    Yes,
    /// The server denies the vote or rejects the entries.
    No,
    /// The server ignores the message and sends nothing.
    Silence,
}

/// The recipients of a server's messages.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Receivers {
    /// No message is sent.
    Nobody,
    /// Only the sender of the incoming message.
    Sender,
    /// All other servers.
    Others,
}

/// A way in which a server handles a client's request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ClientHandling {
    /// The server accepts the request. The client waits while its value is replicated or the leader
    /// confirms its leadership.
    Accept,
    /// The client gets an immediate reply.
    ReplyNow,
    /// The client is redirected to the leader, or told that no leader is known.
    Redirect(Option<ServerId>),
}

/// An answer to a question.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Answer {
    /// The server's reply.
    Response(SeatResponse),
    /// A term or an index.
    Number(u64),
    /// A server, or none.
    Server(Option<ServerId>),
    /// A role.
    Role(RoleKind),
    /// A log.
    Log(Log),
    /// The recipients of the server's messages.
    Sends(Receivers),
    /// The kind of message sent, if any.
    Message(Option<MessageKind>),
    /// A way to handle a client's request.
    Client(ClientHandling),
}

/// A question about how a server handles an input.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Question {
    /// The subject of the question.
    pub topic: Topic,
    /// The value before the input, if the question asks how a value changes.
    pub previous: Option<Answer>,
    /// The answers to choose from. The list is empty if the reader has to type a number.
    pub choices: Vec<Answer>,
    /// The correct answer, which is what Raft does.
    pub correct: Answer,
    /// The rule from the paper that determines the answer.
    pub rule: Option<Rule>,
}

impl Question {
    /// Serializes an answer in a language-independent form: the index of the choice or, for a
    /// numeric question, the number itself. Returns `None` if the answer is not valid for this
    /// question.
    #[must_use]
    pub fn write_answer(&self, answer: &Answer) -> Option<String> {
        match self.choices.iter().position(|choice| choice == answer) {
            Some(nth) => Some(nth.to_string()),
            None => match answer {
                Answer::Number(number) if self.choices.is_empty() => Some(number.to_string()),
                _ => None,
            },
        }
    }

    /// Parses the output of [`Self::write_answer`]. Returns `None` if `text` is not a valid answer
    /// to this question.
    #[must_use]
    pub fn read_answer(&self, text: &str) -> Option<Answer> {
        let number: u64 = text.parse().ok()?;
        if self.choices.is_empty() {
            return Some(Answer::Number(number));
        }
        self.choices.get(usize::try_from(number).ok()?).cloned()
    }
}
