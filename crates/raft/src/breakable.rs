//! Rules that can be disabled to demonstrate why Raft needs them.

/// A rule of the algorithm that can be disabled.
///
/// The function that implements a rule looks it up with [`BrokenRules::contains`]. Disabling a rule
/// affects no other code.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum BreakableRule {
    /// A server votes at most once per term (§5.2). If disabled, it may vote for several
    /// candidates.
    VoteOnce,
    /// `currentTerm` and `votedFor` are persisted before replying (§5.2). If disabled, a crash
    /// erases them.
    PersistVote,
    /// A voter denies its vote to a candidate whose log is less up-to-date (§5.4.1). If disabled,
    /// logs are not compared.
    UpToDateCheck,
    /// A leader commits an entry by counting replicas only if the entry is from its own term
    /// (§5.4.2). If disabled, it also commits entries from earlier terms this way.
    CurrentTermCommit,
    /// A follower accepts entries only if the preceding entry matches (§5.3). If disabled, it skips
    /// this consistency check.
    LogMatchingCheck,
    /// A follower truncates its log only on a conflict (§5.3). If disabled, it always truncates
    /// after `prevLogIndex`.
    TruncateOnlyOnConflict,
    /// Election timeouts are randomized (§5.2). If disabled, every timeout is the minimum.
    RandomTimeouts,
    /// A quorum is a majority (§5.2). If disabled, half of the servers are enough.
    Majority,
    /// A candidate or leader steps down when it sees a newer term (§5.1). If disabled, it adopts
    /// the term and keeps its role.
    StepDownOnNewerTerm,
    /// Membership changes use joint consensus (§6). If disabled, the cluster switches directly to
    /// the new configuration.
    JointConsensus,
    /// A retried command is applied once (§8). If disabled, every copy in the log is applied.
    SessionDedup,
    /// A read is answered only after a majority confirms that the server is still leader (§8). If
    /// disabled, the server answers from its local state.
    ReadConfirmation,
    /// A leader answers reads only after committing an entry from its own term (§8). The no-op
    /// exists to provide such an entry. If the rule is disabled, the leader trusts its current
    /// `commitIndex`. Whether the leader appends a no-op is a separate setting,
    /// [`Config::no_op`](crate::Config::no_op).
    CommitBeforeRead,
    /// Log entries are persisted before replying (Figure 2). If disabled, a crash erases them.
    PersistLog,
    /// With single-server changes, a leader appends a new configuration only after committing an
    /// entry of its own term (Ongaro's 2015 fix to dissertation §4.1). If disabled, it appends the
    /// configuration immediately.
    CommitBeforeChange,
}

impl BreakableRule {
    /// All rules, mostly in the order of the paper's sections. New rules go at the end.
    pub const ALL: [Self; 15] = [
        Self::StepDownOnNewerTerm,
        Self::VoteOnce,
        Self::PersistVote,
        Self::Majority,
        Self::RandomTimeouts,
        Self::LogMatchingCheck,
        Self::TruncateOnlyOnConflict,
        Self::UpToDateCheck,
        Self::CurrentTermCommit,
        Self::JointConsensus,
        Self::SessionDedup,
        Self::ReadConfirmation,
        Self::CommitBeforeRead,
        Self::PersistLog,
        Self::CommitBeforeChange,
    ];

    /// Returns the rule's name in scripts.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::VoteOnce => "vote-once",
            Self::PersistVote => "persist-vote",
            Self::UpToDateCheck => "up-to-date-check",
            Self::CurrentTermCommit => "current-term-commit",
            Self::LogMatchingCheck => "log-matching-check",
            Self::TruncateOnlyOnConflict => "truncate-only-on-conflict",
            Self::RandomTimeouts => "random-timeouts",
            Self::Majority => "majority",
            Self::StepDownOnNewerTerm => "step-down-on-newer-term",
            Self::JointConsensus => "joint-consensus",
            Self::SessionDedup => "session-dedup",
            Self::ReadConfirmation => "read-confirmation",
            Self::CommitBeforeRead => "no-op",
            Self::PersistLog => "persist-log",
            Self::CommitBeforeChange => "commit-before-change",
        }
    }

    /// Returns the section of the paper that states the rule. The prefix `diss.` means that the
    /// section is in Ongaro's dissertation.
    #[must_use]
    pub fn section(self) -> &'static str {
        match self {
            Self::StepDownOnNewerTerm => "§5.1",
            Self::VoteOnce | Self::PersistVote | Self::Majority | Self::RandomTimeouts => "§5.2",
            Self::LogMatchingCheck | Self::TruncateOnlyOnConflict | Self::PersistLog => "§5.3",
            Self::UpToDateCheck => "§5.4.1",
            Self::CurrentTermCommit => "§5.4.2",
            Self::JointConsensus => "§6",
            Self::SessionDedup | Self::ReadConfirmation | Self::CommitBeforeRead => "§8",
            Self::CommitBeforeChange => "diss. §4.1",
        }
    }
}

/// The set of disabled ("broken") rules, normally empty.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct BrokenRules(u16);

impl BrokenRules {
    /// Returns whether the rule is disabled.
    #[must_use]
    pub fn contains(self, rule: BreakableRule) -> bool {
        self.0 & (1 << rule as u16) != 0
    }

    /// Returns whether every rule is enabled.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns this set with `rule` added.
    #[must_use]
    pub fn with(self, rule: BreakableRule) -> Self {
        Self(self.0 | 1 << rule as u16)
    }

    /// Returns this set with `rule` removed.
    #[must_use]
    pub fn without(self, rule: BreakableRule) -> Self {
        Self(self.0 & !(1 << rule as u16))
    }

    /// Iterates over the disabled rules in the order of [`BreakableRule::ALL`].
    pub fn iter(self) -> impl Iterator<Item = BreakableRule> {
        BreakableRule::ALL.into_iter().filter(move |&rule| self.contains(rule))
    }
}

impl FromIterator<BreakableRule> for BrokenRules {
    fn from_iter<I: IntoIterator<Item = BreakableRule>>(rules: I) -> Self {
        rules.into_iter().fold(Self::default(), Self::with)
    }
}
