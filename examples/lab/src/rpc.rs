//! The RPCs from Figure 2, and how they are written in a trace (see `docs/trace-format.md`).

use std::fmt;

#[derive(Clone)]
pub struct Entry {
    pub term: u64,
    pub command: u64,
}

/// Invoked by candidates to gather votes (§5.2).
#[derive(Clone)]
pub struct RequestVote {
    pub term: u64,
    pub candidate_id: usize,
    pub last_log_index: usize,
    pub last_log_term: u64,
}

pub struct RequestVoteReply {
    pub term: u64,
    pub vote_granted: bool,
}

/// Invoked by leaders to replicate their log (§5.3), and as a heartbeat (§5.2).
pub struct AppendEntries {
    pub term: u64,
    pub leader_id: usize,
    pub prev_log_index: usize,
    pub prev_log_term: u64,
    pub entries: Vec<Entry>,
    pub leader_commit: usize,
}

pub struct AppendEntriesReply {
    pub term: u64,
    pub success: bool,
}

impl AppendEntries {
    /// Returns the last log index that this request covers. If the follower accepts the request,
    /// its log matches the leader's up to this index.
    pub fn last_index(&self) -> usize {
        self.prev_log_index + self.entries.len()
    }
}

/// Returns the term of each entry.
pub fn terms(entries: &[Entry]) -> Vec<u64> {
    entries.iter().map(|entry| entry.term).collect()
}

impl fmt::Display for RequestVote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { term, last_log_index: index, last_log_term, .. } = self;
        write!(f, r#"{{"type":"RequestVote","term":{term},"#)?;
        write!(f, r#""lastLogIndex":{index},"lastLogTerm":{last_log_term}}}"#)
    }
}

impl fmt::Display for RequestVoteReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { term, vote_granted } = self;
        write!(f, r#"{{"type":"RequestVoteReply","term":{term},"voteGranted":{vote_granted}}}"#)
    }
}

impl fmt::Display for AppendEntries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { term, prev_log_index: index, prev_log_term, leader_commit, .. } = self;
        write!(f, r#"{{"type":"AppendEntries","term":{term},"#)?;
        write!(f, r#""prevLogIndex":{index},"prevLogTerm":{prev_log_term},"#)?;
        write!(f, r#""entries":{:?},"leaderCommit":{leader_commit}}}"#, terms(&self.entries))
    }
}

impl AppendEntriesReply {
    /// Formats the reply for the trace line that the leader writes. The reply has no `matchIndex`
    /// field, so we compute that value from the request.
    pub fn to_json(&self, args: &AppendEntries) -> String {
        let Self { term, success } = self;
        let matches = if *success { args.last_index() } else { 0 };
        format!(
            r#"{{"type":"AppendEntriesReply","term":{term},"success":{success},"matchIndex":{matches}}}"#
        )
    }
}
