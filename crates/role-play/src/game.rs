//! The five role-play games, in which each participant acts as a Raft server. This module defines
//! their initial states and the requests that clients make in them.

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
    /// A partitioned leader returns, and its uncommitted entries are overwritten.
    Rollback,
    /// The cluster grows from three servers to five by joint consensus.
    Membership,
}

/// The first server, which is the leader in the games that start with one.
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
    /// All games, in the order of the workshop.
    pub const ALL: [Self; 5] =
        [Self::Replication, Self::Election, Self::SplitVote, Self::Rollback, Self::Membership];

    /// Returns the game's number, from 1.
    #[must_use]
    pub fn number(self) -> usize {
        self as usize + 1
    }

    /// Returns the number of servers that can be played.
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

    /// Returns two lists of commands that prepare the game. The first list is executed and all
    /// resulting messages are delivered. The second is executed next, and its messages stay in
    /// flight for the players to handle.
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

    /// Returns the sender whose messages in term 1 must reach `receiver` before any others, if the
    /// game prescribes an order. In the split-vote game, S4 must hear from S2 first, so that each
    /// candidate gets two votes.
    pub(crate) fn nearest_sender(self, receiver: ServerId) -> Option<ServerId> {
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
        // Entries of earlier terms commit only together with one of the current term (§5.4.2).
        let needs_entry = leader.volatile().commit_index < log.last_index()
            && log.last().term < leader.current_term();
        commands.iter().copied().map(value).find(is_missing).or(needs_entry.then(|| value("!")))
    }
}
