//! The reader as a server: what is asked when a note, a client or the end of its election timeout
//! comes to a seat that the reader has taken, and what Raft does.
//!
//! The right answers are never computed here. The command runs on a copy of the cluster, and they
//! are read from there: from the server before and after, and from the events.

mod examiner;
mod question;
mod score;
mod turn;

pub use self::question::{
    Answer, Call, MAX_QUESTIONS, Question, Receivers, SeatResponse, Service, Topic,
};
pub use self::score::{MAX_COUNTED, Points, Score};
pub use self::turn::{Turn, may_reach};
