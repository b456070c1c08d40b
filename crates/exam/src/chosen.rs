//! The questions that were chosen: those of the paper's figures, and what exams like to ask.
//!
//! This file gives only how a table of logs comes about, or a table that can't; never an answer.

use raft::Term;

use super::copies::Copies;
use super::task::{ExamQuestion, Task};

/// Figure 7 of the paper: S1 leads term 8, S2 to S7 are its (a) to (f).
const FIGURE_7: &str = "S7+3 *:3 | S7+3 | S7+5 | S6+4 S1:5 S2:5 S3:4 S4:5 S5:5 | S1+2 S2:7 S4:7 S5:7 | \
                        S4+4 S1:10 S2:9 S5:10 | S5+2";

/// Figure 8 of the paper, (b): S5 leads term 3 with other entries than S1 and S2 have.
const FIGURE_8_B: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1";

/// Figure 8 of the paper, (c): the entry of term 2 is on a majority, and not safe.
const FIGURE_8_C: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1 | S1+1 S3:2";

/// Figure 8 of the paper, (d): S5 has overwritten it.
const FIGURE_8_D: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1 | S1+1 S3:2 | S5+0 *:2";

/// Figure 8 of the paper, (e): an entry of the leader's own term is on a majority, and all is safe.
const FIGURE_8_E: &str = "S1+1 *:1 | S1+1 S2:2 | S5+1 | S1+1 S2:3 S3:3";

use ExamQuestion::{CanArise, CanWin, IsSafe};

/// A question that was chosen, and how its table comes about.
enum ChosenTask {
    /// So many servers are led through reigns.
    Led(Option<&'static str>, ExamQuestion, usize, &'static str),
    /// These logs can't arise.
    Impossible(&'static [&'static [Term]]),
    /// A request of which the copies get only so far.
    Asked(Copies),
}
use ChosenTask::{Asked, Impossible, Led};

const fn copies(servers: usize, stored: usize, confirmed: usize, led_again: bool) -> ChosenTask {
    Asked(Copies { servers, stored, confirmed, led_again })
}

const ALL: &[ChosenTask] = &[
    Led(None, CanWin, 3, "S1+2 *:2 | S1+1 S2:3"),
    Impossible(&[&[1, 1, 2], &[1, 2, 2], &[1]]),
    copies(5, 2, 1, false),
    Led(None, IsSafe, 3, "S1+2 *:2 | S1+2 S2:3"),
    Led(Some("7"), CanArise, 7, FIGURE_7),
    Led(None, CanWin, 5, "S1+2 *:1 S2:2 S3:2 | S4+0 | S1+1 S5:1"),
    copies(5, 3, 2, false),
    Impossible(&[&[1, 2, 1], &[1, 2], &[1]]),
    Led(Some("8 (b)"), CanWin, 5, FIGURE_8_B),
    Led(Some("8 (c)"), IsSafe, 5, FIGURE_8_C),
    Led(Some("7"), CanWin, 7, FIGURE_7),
    copies(3, 2, 0, false),
    Led(Some("8 (d)"), CanArise, 5, FIGURE_8_D),
    Impossible(&[&[1, 1], &[1, 1], &[1, 1], &[2], &[1, 2]]),
    Led(Some("8 (e)"), IsSafe, 5, FIGURE_8_E),
    copies(5, 4, 4, true),
    Led(Some("8 (c)"), CanWin, 5, FIGURE_8_C),
    Led(None, CanArise, 3, "S3+1 | S1+2 S2:2"),
    Led(None, IsSafe, 5, "S1+3 S2:3 S3:1 | S4+0"),
    Led(Some("7"), IsSafe, 7, FIGURE_7),
    Led(None, CanWin, 3, "S1+3 *:1 | S2+1 S3:2"),
    Led(None, CanArise, 3, "S1+1 *:1 | S2+1 | S3+1 | S1+1"),
    copies(3, 1, 1, false),
    Impossible(&[&[1, 2], &[1, 2], &[1, 2, 3], &[1], &[1, 4]]),
    Led(None, IsSafe, 5, "S1+2 *:1 S2:2 S3:2 | S5+1 S4:2"),
    Led(None, CanWin, 5, "S1+2 *:2 | S2+2 S3:3 | S4+1 S5:3"),
    copies(5, 4, 3, true),
    Led(None, CanArise, 5, "S1+1 *:1 | S2+2 S3:3 | S4+1 S5:2 | S3+1 S1:4 S2:4"),
    Impossible(&[&[1, 1, 3], &[1, 1, 3], &[1, 2, 2], &[1, 2], &[1, 1, 2]]),
    Led(None, IsSafe, 3, "S1+1 *:1 | S2+2 | S1+2 S3:3"),
    Led(None, CanWin, 7, "S1+1 *:1 | S1+2 S2:3 S3:2 | S4+1 S5:2 | S6+1"),
    Impossible(&[&[1, 1], &[1, 1], &[1, 1, 1, 2], &[1, 1, 2], &[1, 1]]),
];

/// How many questions were chosen.
pub const CHOSEN: u64 = ALL.len() as u64;

/// The chosen question with this number; `None` behind the last one.
pub(super) fn chosen(number: u64) -> Option<Task> {
    match ALL.get(usize::try_from(number).ok()?)? {
        Led(figure, question, servers, reigns) => {
            let task = Task::about(*question, *servers, &reigns.parse().ok()?)?;
            Some(Task { figure: *figure, ..task })
        }
        Impossible(logs) => {
            let logs: Vec<Vec<Term>> = logs.iter().map(|log| log.to_vec()).collect();
            Task::impossible(logs.iter().flatten().copied().max()?, logs)
        }
        Asked(copies) => Task::about_copies(*copies),
    }
}
