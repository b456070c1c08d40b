//! The inputs that reach a seat, the questions about them, and the possible answers.

use std::rc::Rc;

use cluster::Envelope;
use raft::{Log, MessageKind, RoleKind, Rule, ServerId, Value};

/// The most questions at once.
pub const MAX_QUESTIONS: usize = 4;

/// An input that reaches the server at a seat.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Call {
    /// A note arrives.
    Envelope(Rc<Envelope>),
    /// The server's election timeout ends.
    Timeout,
    /// A client that asks it to take this value.
    Request(Value),
    /// A client that asks what the state machine holds.
    Read,
}

/// The subject of a question.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Topic {
    /// The server's reply.
    Response,
    /// Its current term afterwards.
    Term,
    /// Its vote (`votedFor`) afterwards.
    Vote,
    /// Its role afterwards.
    Role,
    /// Its log afterwards.
    Log,
    /// Its commit index afterwards.
    Commit,
    /// Its `matchIndex` for this server afterwards: up to where their logs are known to be equal.
    Match(ServerId),
    /// The index of the entry that goes to this server next.
    Next(ServerId),
    /// To whom it sends notes.
    Sends,
    /// Which notes it sends to the others.
    Message,
    /// How it handles a client.
    Client,
}

/// A server's reply to a request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SeatResponse {
    /// It grants the vote, accepts the entries or confirms the leader.
    Yes,
    /// It refuses the vote or the entries.
    No,
    /// It ignores the note and sends nothing.
    Silence,
}

/// To whom notes go.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Receivers {
    /// No note is sent.
    Nobody,
    /// Back to whom the note came from.
    Sender,
    /// To all others.
    Others,
}

/// A way to handle a client's request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Service {
    /// The client has to wait: its value is appended, or the leader makes sure that it still leads.
    Take,
    /// The client is answered at once.
    AtOnce,
    /// It is told who leads, or that nobody is known to.
    SendOn(Option<ServerId>),
}

/// An answer to a question.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Answer {
    /// The server's reply.
    Response(SeatResponse),
    /// A term or an index.
    Number(u64),
    /// A server, or nobody.
    Server(Option<ServerId>),
    /// A role, by the paper's word.
    Role(RoleKind),
    /// A log.
    Log(Log),
    /// To whom notes go.
    Sends(Receivers),
    /// Which notes are sent, if any are.
    Message(Option<MessageKind>),
    /// A way to handle a client.
    Client(Service),
}

/// A question about what comes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Question {
    /// The subject of the question.
    pub topic: Topic,
    /// The value before, where the question is how it is afterwards.
    pub present: Option<Answer>,
    /// The answers to choose from; empty if the answer is any number.
    pub choices: Vec<Answer>,
    /// The right answer: what Raft does.
    pub right: Answer,
    /// The rule of the paper that decides it.
    pub rule: Option<Rule>,
}

impl Question {
    /// An answer as text that says the same in all languages: which of the choices it is, from 0, or the
    /// number. `None` if it can't be given to this question.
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

    /// The answer that a text stands for; `None` if it can't be given to this question.
    #[must_use]
    pub fn read_answer(&self, text: &str) -> Option<Answer> {
        let number: u64 = text.parse().ok()?;
        if self.choices.is_empty() {
            return Some(Answer::Number(number));
        }
        self.choices.get(usize::try_from(number).ok()?).cloned()
    }
}
