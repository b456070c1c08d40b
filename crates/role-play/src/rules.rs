//! The versions of the games' rules.

use serde::{Deserialize, Serialize};

/// A version of the games' rules. A room stores only the moves, so any change to what a move does,
/// or to the questions of a task, needs a new version. A round keeps the version that it started
/// with.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rules {
    /// The rules of a round whose `start` move names no version.
    V1,
    /// Games 4 and 5 start with logs that force rejections, every rejection and every important
    /// count is a question, and extra players sit where they are needed most.
    V2,
    /// In game 5, the two joining servers get players before the old followers do.
    V3,
    /// The first election timer to expire stops the others. Latecomers form new groups, and never
    /// take over a question that another player is answering.
    V4,
    /// The players of a group start at most one election that an outdated log is sure to lose.
    V5,
    /// A group that stalls during the presenter's faults waits for their repair instead of ending.
    V6,
}

impl Rules {
    /// The rules for new rounds.
    pub const LATEST: Self = Self::V6;
}
