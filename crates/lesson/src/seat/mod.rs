//! A quiz in which the reader acts as a server.
//!
//! Such a server is called a *seat*. When it receives an input (a message, a client request or an
//! election timeout), the reader is asked what the server should do.
//!
//! This module does not reimplement Raft to find the correct answers. Instead, it clones the
//! cluster and delivers the input in the clone. It then derives the answers from the resulting
//! events and from the change in the server's state.

mod builder;
mod question;
mod score;
mod turn;

pub use self::question::{
    Answer, ClientHandling, MAX_QUESTIONS, Question, Receivers, SeatInput, SeatResponse, Topic,
};
pub use self::score::{MAX_SCORED_TURNS, Points, Score};
pub use self::turn::{Turn, may_reach};
