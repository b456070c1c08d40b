//! Predefined goals for the model checker, such as a split vote or a lost entry.

/// A named goal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GoalPreset {
    /// Every server has voted and no candidate has a majority.
    SplitVote,
    /// Two servers each believe that they are the leader.
    TwoLeaders,
    /// An entry is overwritten by another leader's entry.
    OverwrittenEntry,
    /// A log becomes shorter.
    Rollback,
    /// An entry is lost even though a majority has acknowledged it (§5.4.2, Figure 8).
    LostEntry,
}

impl GoalPreset {
    /// All presets, starting with the easiest to reach.
    pub const ALL: [Self; 5] = [
        Self::SplitVote,
        Self::TwoLeaders,
        Self::OverwrittenEntry,
        Self::Rollback,
        Self::LostEntry,
    ];

    /// Returns the name that [`SearchGoal::parse`](crate::SearchGoal::parse) accepts for this preset.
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

    /// Returns the preset's conditions for a cluster of this size, as text.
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

/// Returns the conditions for a split vote. With four or more servers, the servers vote in pairs,
/// so no candidate gets a majority. In a smaller cluster, every server votes for itself.
fn split_vote(servers: usize) -> String {
    let vote = |server: usize| {
        let candidate = if servers < 4 { server } else { (server - 1) / 2 * 2 + 1 };
        format!("S{server} term 1 and S{server} voted S{candidate}")
    };
    (1..=servers).map(vote).collect::<Vec<_>>().join(" and ")
}
