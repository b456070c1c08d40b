//! The five role-play games, in which each participant acts as a Raft server. This module defines
//! each game's initial state and client requests.

use cluster::{Command, Settings};
use raft::{Config, Server, ServerId, ServerSet, Value};
use serde::{Deserialize, Serialize};

use crate::rules::Rules;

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
    /// A leader is cut off by a partition, and a candidate with an outdated log is denied. The next
    /// leader repairs both of their logs.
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

    /// Returns the estimated duration of the game and its discussion, in minutes.
    #[must_use]
    pub fn minutes(self) -> u64 {
        match self {
            Self::Election | Self::SplitVote => 4,
            Self::Replication | Self::Membership => 6,
            Self::Rollback => 7,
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
    pub(crate) fn setup(self, rules: Rules) -> (Vec<Command>, Vec<Command>) {
        let [s1, s2, s3] = [1, 2, 3].map(server);
        let request = |leader, command| Command::Request(Some(leader), value(command));
        let elect_and_commit = |leader, command| {
            vec![Command::Timeout(leader), request(leader, command), Command::Heartbeat(leader)]
        };
        // Cuts off each of the first `count` servers from all the others.
        let isolate = |count| {
            let alone = |id| ServerSet::default().with(id);
            Command::Split(ServerSet::first(count).iter().map(alone).collect())
        };
        match (self, rules) {
            (Self::Replication, _) => (vec![Command::Timeout(s1)], Vec::new()),
            (Self::Election, _) => (Vec::new(), Vec::new()),
            (Self::SplitVote, _) => (Vec::new(), [s1, s2].map(Command::Timeout).into()),
            (Self::Rollback, Rules::V1) => (elect_and_commit(s1, "a"), vec![isolate(1)]),
            // S2 leads term 2, but its entries never reach S3, so S3 cannot win (§5.4.1). Once S2
            // is reelected, its `nextIndex` is two entries too high for both followers (§5.3).
            (Self::Rollback, _) => {
                let mut completed = elect_and_commit(s1, "a");
                completed.extend([isolate(1), Command::Timeout(s2), isolate(2)]);
                completed.extend([request(s2, "b"), request(s2, "c"), isolate(1)]);
                (completed, vec![Command::Timeout(s3)])
            }
            (Self::Membership, Rules::V1) => (elect_and_commit(s1, "a"), Vec::new()),
            // S1 is elected with an entry in its log, so the new servers fail its first consistency
            // check.
            (Self::Membership, _) => {
                ([elect_and_commit(s2, "a"), elect_and_commit(s1, "b")].concat(), Vec::new())
            }
        }
    }

    /// Returns the servers in the order in which they get their first player.
    pub(crate) fn seating_order(self, rules: Rules) -> impl Iterator<Item = ServerId> {
        let favors_joiners = self == Self::Membership && rules >= Rules::V3;
        let numbers = if favors_joiners { [1, 4, 5, 2, 3] } else { [1, 2, 3, 4, 5] };
        numbers.into_iter().take(self.servers()).map(server)
    }

    /// Returns the servers in the order in which they get a second player. The server whose player
    /// has the most turns comes first.
    pub(crate) fn busiest_first(self) -> impl Iterator<Item = ServerId> {
        let numbers: &[usize] = match self {
            Self::Replication => &[1, 2, 3],
            Self::Election => &[1, 2, 3, 4, 5],
            Self::SplitVote => &[3, 4, 1, 2],
            Self::Rollback => &[2, 3, 1],
            Self::Membership => &[4, 5, 1, 2, 3],
        };
        numbers.iter().copied().map(server)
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
