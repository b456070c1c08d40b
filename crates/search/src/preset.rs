//! Goals that people ask for again and again.

/// A goal with a name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GoalPreset {
    /// Everybody has voted, and nobody has a majority.
    SplitVote,
    /// Two servers believe that they lead.
    TwoLeaders,
    /// An entry gives way to one of another leader.
    OverwrittenEntry,
    /// A log ends up shorter than it was.
    Rollback,
    /// An entry is lost as late as can be: after a majority has acknowledged it (§5.4.2, Figure 8).
    LostEntry,
}

impl GoalPreset {
    /// All there are, the easiest first.
    pub const ALL: [Self; 5] = [
        Self::SplitVote,
        Self::TwoLeaders,
        Self::OverwrittenEntry,
        Self::Rollback,
        Self::LostEntry,
    ];

    /// Its name, which stands for its conditions wherever a goal is read.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::SplitVote => "split-vote",
            Self::TwoLeaders => "two-leaders",
            Self::OverwrittenEntry => "overwritten-entry",
            Self::Rollback => "rollback",
            Self::LostEntry => "lost-entry",
        }
    }

    /// The preset's sequence of conditions for this many servers, as text.
    #[must_use]
    pub fn conditions(self, servers: usize) -> String {
        match self {
            Self::SplitVote => split_vote(servers),
            Self::TwoLeaders => "leaders 2".into(),
            Self::OverwrittenEntry => "S1 log a@1 then S1 log b@2".into(),
            Self::Rollback => "S1 log a@1 b@1 then S1 log c@2".into(),
            Self::LostEntry => {
                let others = 2..=servers / 2 + 1;
                let acknowledged: String =
                    others.map(|server| format!(" and S1 match S{server} 1")).collect();
                format!("S1 log a@1{acknowledged} then S1 log b@2")
            }
        }
    }
}

/// Servers vote in pairs, which is no majority among four or more; with fewer each votes for itself.
fn split_vote(servers: usize) -> String {
    let vote = |server: usize| {
        let candidate = if servers < 4 { server } else { (server - 1) / 2 * 2 + 1 };
        format!("S{server} term 1 and S{server} voted S{candidate}")
    };
    (1..=servers).map(vote).collect::<Vec<_>>().join(" and ")
}
