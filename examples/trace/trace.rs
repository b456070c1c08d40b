//! Logs the steps of your Raft for `raft-workshop check`. docs/trace-format.md explains where to
//! call `trace`.

use std::time::UNIX_EPOCH;

/// A placeholder for your own server type.
struct Server {
    id: u64,
    members: Vec<u64>,
    role: &'static str,
    current_term: u64,
    voted_for: Option<u64>,
    log: Vec<Entry>,
    commit_index: u64,
}

#[derive(Clone)]
struct Entry {
    term: u64,
}

impl Server {
    /// Writes one trace line. Call it right after a step. `more` holds the event's other fields as
    /// JSON: `,"from":2,"message":{…}`.
    fn trace(&self, event: &str, more: &str) {
        let Self { id, members, role, current_term, commit_index, .. } = self;
        let voted_for = self.voted_for.map_or("null".to_owned(), |id| id.to_string());
        let log: Vec<u64> = self.log.iter().map(|entry| entry.term).collect();
        let time = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs_f64();
        println!(
            r#"{{"time":{time},"server":{id},"event":"{event}","term":{current_term},"role":"{role}","votedFor":{voted_for},"log":{log:?},"commit":{commit_index},"members":{members:?}{more}}}"#
        );
    }
}

fn main() {
    let server = |id, role| Server {
        id,
        members: vec![1, 2, 3],
        role,
        current_term: 1,
        voted_for: Some(1),
        log: vec![Entry { term: 0 }; 0],
        commit_index: 0,
    };
    let (mut one, two) = (server(1, "candidate"), server(2, "follower"));
    one.trace("candidate", "");
    let request = r#"{"type":"RequestVote","term":1,"lastLogIndex":0,"lastLogTerm":0}"#;
    two.trace("receive", &format!(r#","from":1,"message":{request}"#));
    let granted = r#"{"type":"RequestVoteReply","term":1,"voteGranted":true}"#;
    one.trace("receive", &format!(r#","from":2,"message":{granted}"#));
    one.role = "leader";
    one.trace("leader", "");
}
