//! The curated questions. Some come from the figures in the Raft paper, and the others are typical
//! exam questions.
//!
//! This file defines only the scenarios and the impossible logs. It contains no answers, because
//! those are always computed.

use raft::Term;

use crate::scenario::replication::Copies;
use crate::task::{ExamQuestion, Task};

/// Figure 7 of the paper: S1 has the log of the leader for term 8, and S2 to S7 have the logs of
/// followers (a) to (f).
const FIGURE_7: &str = "S7+3 *:3 | S7+3 | S7+5 | S6+4 S1:5 S2:5 S3:4 S4:5 S5:5 | S1+2 S2:7 S4:7 S5:7 | \
                        S4+4 S1:10 S2:9 S5:10 | S5+2";

/// Figure 8 (b): S5 is the leader in term 3, and its entry conflicts with those of S1 and S2.
const FIGURE_8_B: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1";

/// Figure 8 (c): the entry from term 2 is on a majority but can still be overwritten.
const FIGURE_8_C: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1 | S1+1 S3:2";

/// Figure 8 (d): S5 has overwritten that entry.
const FIGURE_8_D: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1 | S1+1 S3:2 | S5+0 *:2";

/// Figure 8 (e): an entry from the leader's own term is on a majority, so every entry is safe.
const FIGURE_8_E: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1 | S1+1 S2:3 S3:3";

use ExamQuestion::{CanOccur, CanWin, IsSafe};

/// The definition of a curated question.
enum Curated {
    /// A question about the logs that a sequence of leaders leaves behind. The fields are the
    /// figure number in the paper (if any), the question, the cluster size and the text form of the
    /// [`LeaderTerms`](crate::LeaderTerms).
    AfterLeaders(Option<&'static str>, ExamQuestion, usize, &'static str),
    /// Logs that cannot occur.
    Impossible(&'static [&'static [Term]]),
    /// A question about a client request that is only partly replicated.
    Request(Copies),
}
use Curated::{AfterLeaders, Impossible, Request};

const fn partial_replication(
    servers: usize,
    stored: usize,
    confirmed: usize,
    is_reelected: bool,
) -> Curated {
    Request(Copies { servers, stored, confirmed, reelected: is_reelected })
}

const ALL: &[Curated] = &[
    AfterLeaders(None, CanWin, 3, "S1+2 *:2 | S1+1 S2:3"),
    Impossible(&[&[1, 1, 2], &[1, 2, 2], &[1]]),
    partial_replication(5, 2, 1, false),
    AfterLeaders(None, IsSafe, 3, "S1+2 *:2 | S1+2 S2:3"),
    AfterLeaders(Some("7"), CanOccur, 7, FIGURE_7),
    AfterLeaders(None, CanWin, 5, "S1+2 *:1 S2:2 S3:2 | S4+0 | S1+1 S5:1"),
    partial_replication(5, 3, 2, false),
    Impossible(&[&[1, 2, 1], &[1, 2], &[1]]),
    AfterLeaders(Some("8 (b)"), CanWin, 5, FIGURE_8_B),
    AfterLeaders(Some("8 (c)"), IsSafe, 5, FIGURE_8_C),
    AfterLeaders(Some("7"), CanWin, 7, FIGURE_7),
    partial_replication(3, 2, 0, false),
    AfterLeaders(Some("8 (d)"), CanOccur, 5, FIGURE_8_D),
    Impossible(&[&[1, 1], &[1, 1], &[1, 1], &[2], &[1, 2]]),
    AfterLeaders(Some("8 (e)"), IsSafe, 5, FIGURE_8_E),
    partial_replication(5, 4, 4, true),
    AfterLeaders(Some("8 (c)"), CanWin, 5, FIGURE_8_C),
    AfterLeaders(None, CanOccur, 3, "S3+1 | S1+2 S2:2"),
    AfterLeaders(None, IsSafe, 5, "S1+3 S2:3 S3:1 | S4+0"),
    AfterLeaders(Some("7"), IsSafe, 7, FIGURE_7),
    AfterLeaders(None, CanWin, 3, "S1+3 *:1 | S2+1 S3:2"),
    AfterLeaders(None, CanOccur, 3, "S1+1 *:1 | S2+1 | S3+1 | S1+1"),
    partial_replication(3, 1, 1, false),
    Impossible(&[&[1, 2], &[1, 2], &[1, 2, 3], &[1], &[1, 4]]),
    AfterLeaders(None, IsSafe, 5, "S1+2 *:1 S2:2 S3:2 | S5+1 S4:2"),
    AfterLeaders(None, CanWin, 5, "S1+2 *:2 | S2+2 S3:3 | S4+1 S5:3"),
    partial_replication(5, 4, 3, true),
    AfterLeaders(None, CanOccur, 5, "S1+1 *:1 | S2+2 S3:3 | S4+1 S5:2 | S3+1 S1:4 S2:4"),
    Impossible(&[&[1, 1, 3], &[1, 1, 3], &[1, 2, 2], &[1, 2], &[1, 1, 2]]),
    AfterLeaders(None, IsSafe, 3, "S1+1 *:1 | S2+2 | S1+2 S3:3"),
    AfterLeaders(None, CanWin, 7, "S1+1 *:1 | S1+2 S2:3 S3:2 | S4+1 S5:2 | S6+1"),
    Impossible(&[&[1, 1], &[1, 1], &[1, 1, 1, 2], &[1, 1, 2], &[1, 1]]),
];

/// The number of curated questions.
pub const CURATED_COUNT: u64 = ALL.len() as u64;

/// Returns the curated question with this number, or `None` if there is no such question.
pub(crate) fn curated(number: u64) -> Option<Task> {
    match ALL.get(usize::try_from(number).ok()?)? {
        AfterLeaders(figure, question, servers, leader_terms) => {
            let task =
                Task::from_leader_terms(*question, *servers, &leader_terms.parse().ok()?, |_| {
                    true
                })?;
            Some(Task { figure: *figure, ..task })
        }
        Impossible(logs) => {
            let logs: Vec<Vec<Term>> = logs.iter().map(|log| log.to_vec()).collect();
            Task::impossible(logs.iter().flatten().copied().max()?, logs)
        }
        Request(copies) => Task::from_replication(*copies),
    }
}
