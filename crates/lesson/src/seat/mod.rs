//! Lets the reader play a server.
//!
//! A seat is a server that the reader plays. When a message, a client request or an election
//! timeout reaches it, the reader is asked what the server does.
//!
//! This module does not reimplement Raft to find the correct answers. It delivers the input in a
//! copy of the cluster, and derives the answers from the resulting events and from the change in
//! the server's state.

mod builder;
mod question;
mod score;
mod turn;

pub use self::question::{
    Answer, Call, MAX_QUESTIONS, Question, Receivers, SeatResponse, Service, Topic,
};
pub use self::score::{MAX_COUNTED, Points, Score};
pub use self::turn::{Turn, may_reach};
