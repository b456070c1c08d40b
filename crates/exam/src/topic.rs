//! The topics that an exam can cover.

/// The topic of a question. Each kind of question has its own topic.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Topic {
    /// Which servers can win an election.
    Elections,
    /// Which logs can occur.
    Logs,
    /// Which entries can no longer be overwritten.
    Safety,
    /// When a client gets its reply.
    Clients,
}

impl Topic {
    /// All topics.
    pub const ALL: &[Self] = &[Self::Elections, Self::Logs, Self::Safety, Self::Clients];

    /// Returns the name that identifies the topic in URLs.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Elections => "elections",
            Self::Logs => "logs",
            Self::Safety => "safety",
            Self::Clients => "clients",
        }
    }
}
