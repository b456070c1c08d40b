//! The five role-play games, in which each participant acts as a Raft server. This module defines
//! each game's initial state and client requests.

use cluster::{Command, Settings};
use raft::{Config, Server, ServerId, ServerSet, Value};
use serde::{Deserialize, Serialize};

/// A role-play game.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Game {
    /// The leader replicates a word, one letter per entry.
    Replication,
    /// A new cluster elects its first leader.
    Election,
    /// Two candidates split the vote, and a later term resolves it.
    SplitVote,
    /// A leader is cut off by a partition. When it reconnects, its uncommitted entries are
    /// overwritten.
    Rollback,
    /// The cluster grows from three servers to five by joint consensus.
    Membership,
}

/// Returns S1, which is the leader in every game that starts with a leader.
pub(crate) fn first_server() -> ServerId {
    server(1)
}

fn server(number: usize) -> ServerId {
    ServerId::new(number).expect("the games use only S1 to S5")
}

fn value(text: &str) -> Value {
    Value::new(text).expect("the games use only short commands")
}

impl Game {
    /// All games, in the order in which a workshop covers them.
    pub const ALL: [Self; 5] =
        [Self::Replication, Self::Election, Self::SplitVote, Self::Rollback, Self::Membership];

    /// Returns the game's number, starting at 1.
    #[must_use]
    pub fn number(self) -> usize {
        self as usize + 1
    }

    /// Returns the number of servers in the game, including any that join the cluster later.
    #[must_use]
    pub fn servers(self) -> usize {
        match self {
            Self::Replication | Self::Rollback => 3,
            Self::SplitVote => 4,
            Self::Election | Self::Membership => 5,
        }
    }

    pub(crate) fn settings(self, seed: u64) -> Settings {
        let servers = if self == Self::Membership { 3 } else { self.servers() };
        // Players follow only Figure 2, which has no leader stickiness.
        let raft = Config { leader_stickiness: false, ..Config::default() };
        Settings { servers, seed, raft, ..Settings::default() }
    }

    /// Returns two lists of commands that set up the game. The caller executes the first list and
    /// delivers all the resulting messages. It then executes the second list, but leaves those
    /// messages in flight for the players to handle.
    pub(crate) fn setup(self) -> (Vec<Command>, Vec<Command>) {
        let leader = first_server();
        let elect = Command::Timeout(leader);
        let commit = vec![
            elect.clone(),
            Command::Request(Some(leader), value("a")),
            Command::Heartbeat(leader),
        ];
        match self {
            Self::Replication => (vec![elect], Vec::new()),
            Self::Election => (Vec::new(), Vec::new()),
            Self::SplitVote => (Vec::new(), vec![elect, Command::Timeout(server(2))]),
            Self::Rollback => (commit, vec![Command::Split(vec![ServerSet::first(1)])]),
            Self::Membership => (commit, Vec::new()),
        }
    }

    /// Returns the server that `receiver` must hear from first in term 1, or `None` if the order
    /// does not matter. In the split-vote game, S4 must hear from S2 first, so that each candidate
    /// gets two votes.
    pub(crate) fn first_sender(self, receiver: ServerId) -> Option<ServerId> {
        (self == Self::SplitVote && receiver == server(4)).then(|| server(2))
    }

    /// Returns the target configuration if the game is about a membership change.
    pub(crate) fn target_members(self) -> Option<ServerSet> {
        (self == Self::Membership).then(|| ServerSet::first(self.servers()))
    }

    /// Returns the next command that a client sends to this leader, if any.
    pub(crate) fn next_request(self, leader: &Server) -> Option<Value> {
        let commands: &[&str] = match self {
            Self::Replication => &["R", "A", "F", "T"],
            Self::Rollback if leader.current_term() == 1 => &["x", "y"],
            Self::Rollback => &["b"],
            Self::Election | Self::SplitVote | Self::Membership => &[],
        };
        let log = &leader.persistent().log;
        let is_missing =
            |command: &Value| log.entries().all(|it| it.payload.value() != Some(command));
        // Entries from earlier terms cannot be committed until an entry from the current term is
        // committed (§5.4.2).
        let needs_entry = leader.volatile().commit_index < log.last_index()
            && log.last().term < leader.current_term();
        commands.iter().copied().map(value).find(is_missing).or(needs_entry.then(|| value("!")))
    }
}
