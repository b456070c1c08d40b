//! A Rust model of the TLA+ specification `raft.tla`, against which the tests replay traces. Its
//! functions are named after the specification's actions.
//!
//! It shares no code with the simulator. Where the specification and the paper disagree, it follows
//! the paper: see `HandleAppendEntriesRequest`.

use std::collections::{BTreeMap, BTreeSet};

use super::line::{Body, Line, Message, State};

/// All variables of the specification.
#[derive(Clone)]
pub struct Model {
    servers: BTreeMap<String, Server>,
    /// The message bag. Unlike the specification's, it removes a message whose count reaches zero,
    /// so a consumed message cannot be received or duplicated again.
    messages: BTreeMap<Message, usize>,
}

#[derive(Clone)]
pub struct Server {
    pub current_term: u64,
    pub state: Role,
    pub voted_for: Option<String>,
    pub log: Vec<u64>,
    pub commit_index: usize,
    votes_responded: BTreeSet<String>,
    votes_granted: BTreeSet<String>,
    next_index: BTreeMap<String, usize>,
    match_index: BTreeMap<String, usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
}

/// The reason why a line is rejected.
type Rejection = String;

/// Rejects the step unless its enabling condition holds.
fn guard(holds: bool, condition: &str) -> Result<(), Rejection> {
    if holds { Ok(()) } else { Err(format!("the guard does not hold: {condition}")) }
}

fn last_term(log: &[u64]) -> u64 {
    log.last().copied().unwrap_or(0)
}

/// Returns the term at a 1-based index, or `None` outside the log.
fn term_at(log: &[u64], index: usize) -> Option<u64> {
    log.get(index.checked_sub(1)?).copied()
}

/// The initial state, and the mapping from lines to actions.
impl Model {
    pub fn new(servers: usize) -> Self {
        let names: Vec<String> = (1..=servers).map(|number| format!("s{number}")).collect();
        let all = |value: usize| names.iter().map(|name| (name.clone(), value)).collect();
        let fresh = Server {
            current_term: 1,
            state: Role::Follower,
            voted_for: None,
            log: Vec::new(),
            commit_index: 0,
            votes_responded: BTreeSet::new(),
            votes_granted: BTreeSet::new(),
            next_index: all(1),
            match_index: all(0),
        };
        let servers = names.iter().map(|name| (name.clone(), fresh.clone())).collect();
        Self { servers, messages: BTreeMap::new() }
    }

    pub fn server(&self, name: &str) -> &Server {
        &self.servers[name]
    }

    /// Applies a line's actions and compares the resulting state.
    pub fn apply_line(&mut self, line: &Line) -> Result<(), Rejection> {
        let i = &line.i;
        guard(self.servers.contains_key(i), "i is a server")?;
        match (line.e.as_str(), &line.m) {
            ("Timeout", None) => self.timeout_and_vote(i)?,
            ("Send", Some(m)) => self.send_request(i, m)?,
            ("Recv", Some(m)) => self.receive_until_consumed(i, m)?,
            ("Drop", Some(m)) => self.drop_message(i, m)?,
            ("Dup", Some(m)) => self.duplicate_message(i, m)?,
            ("BecomeLeader", None) => self.become_leader(i)?,
            ("Commit", None) => self.advance_commit_index(i)?,
            ("Propose", None) => self.client_request(i)?,
            ("Restart", None) => self.restart(i),
            (e, _) => return Err(format!("no such line: {e}")),
        }
        match &line.st {
            Some(st) if *st != self.server(i).traced_state() => {
                Err(format!("the state should be {:?}", self.server(i).traced_state()))
            }
            _ => Ok(()),
        }
    }

    fn timeout_and_vote(&mut self, i: &str) -> Result<(), Rejection> {
        self.timeout(i)?;
        let request = self.request_vote(i, i)?;
        let reply = self.receive(i, &request)?.ok_or("the vote request gets a reply")?;
        guard(reply.body == Body::RequestVoteReply { granted: true }, "i votes for itself")?;
        self.receive(i, &reply)?;
        Ok(())
    }

    /// Applies RequestVote or AppendEntries, which must send exactly `m`.
    fn send_request(&mut self, i: &str, m: &Message) -> Result<(), Rejection> {
        guard(m.from == i && m.to != i, "i sends to another server")?;
        guard(self.servers.contains_key(&m.to), "the receiver is a server")?;
        let sent = match m.body {
            Body::RequestVote { .. } => self.request_vote(i, &m.to)?,
            Body::AppendEntries { .. } => self.append_entries(i, &m.to)?,
            _ => return Err("a reply has no Send line".to_string()),
        };
        if sent == *m { Ok(()) } else { Err(format!("the message should be {sent:?}")) }
    }

    /// Applies the actions of Receive(m) until one consumes the message.
    fn receive_until_consumed(&mut self, i: &str, m: &Message) -> Result<(), Rejection> {
        guard(m.to == i, "i is the receiver")?;
        let count = |model: &Self| model.messages.get(m).copied().unwrap_or(0);
        let before = count(self);
        guard(before > 0, "the message is in flight")?;
        while count(self) == before {
            self.receive(i, m)?;
        }
        Ok(())
    }
}

/// Actions of servers.
impl Model {
    fn server_mut(&mut self, i: &str) -> &mut Server {
        self.servers.get_mut(i).expect("i is a server")
    }

    fn restart(&mut self, i: &str) {
        let server = self.server_mut(i);
        server.state = Role::Follower;
        server.votes_responded.clear();
        server.votes_granted.clear();
        server.next_index.values_mut().for_each(|next| *next = 1);
        server.match_index.values_mut().for_each(|index| *index = 0);
        server.commit_index = 0;
    }

    fn timeout(&mut self, i: &str) -> Result<(), Rejection> {
        let server = self.server_mut(i);
        guard(server.state != Role::Leader, "state[i] in {Follower, Candidate}")?;
        server.state = Role::Candidate;
        server.current_term += 1;
        server.voted_for = None;
        server.votes_responded.clear();
        server.votes_granted.clear();
        Ok(())
    }

    fn request_vote(&mut self, i: &str, j: &str) -> Result<Message, Rejection> {
        let server = self.server(i);
        guard(server.state == Role::Candidate, "state[i] = Candidate")?;
        guard(!server.votes_responded.contains(j), "j has not responded")?;
        let (last_index, last_term) = (server.log.len(), last_term(&server.log));
        Ok(self.send(i, j, Body::RequestVote { last_index, last_term }))
    }

    fn append_entries(&mut self, i: &str, j: &str) -> Result<Message, Rejection> {
        let Server { state, log, commit_index, next_index, .. } = self.server(i);
        guard(i != j, "i /= j")?;
        guard(*state == Role::Leader, "state[i] = Leader")?;
        let next = next_index[j];
        let prev_index = next - 1;
        let prev_term = term_at(log, prev_index).unwrap_or(0);
        guard(prev_index <= log.len(), "nextIndex is not beyond the log")?;
        let last_entry = log.len().min(next);
        let entries = log[prev_index..last_entry].to_vec();
        let commit = (*commit_index).min(last_entry);
        Ok(self.send(i, j, Body::AppendEntries { prev_index, prev_term, entries, commit }))
    }

    fn become_leader(&mut self, i: &str) -> Result<(), Rejection> {
        let servers = self.servers.len();
        let server = self.server_mut(i);
        guard(server.state == Role::Candidate, "state[i] = Candidate")?;
        guard(server.votes_granted.len() * 2 > servers, "votesGranted[i] in Quorum")?;
        server.state = Role::Leader;
        let next_index = server.log.len() + 1;
        server.next_index.values_mut().for_each(|next| *next = next_index);
        server.match_index.values_mut().for_each(|index| *index = 0);
        Ok(())
    }

    fn client_request(&mut self, i: &str) -> Result<(), Rejection> {
        let server = self.server_mut(i);
        guard(server.state == Role::Leader, "state[i] = Leader")?;
        server.log.push(server.current_term);
        Ok(())
    }

    /// Requires the commit index to advance, because the trace has a line only in that case.
    fn advance_commit_index(&mut self, i: &str) -> Result<(), Rejection> {
        let servers = self.servers.len();
        let server = self.server_mut(i);
        guard(server.state == Role::Leader, "state[i] = Leader")?;
        let holds = |index: usize| {
            let others = server.match_index.iter().filter(|&(k, _)| k != i);
            (others.filter(|&(_, held)| *held >= index).count() + 1) * 2 > servers
        };
        let agreed = (1..=server.log.len()).rev().find(|&index| holds(index));
        let agreed = agreed.filter(|&index| server.log[index - 1] == server.current_term);
        let agreed = agreed.filter(|&index| index > server.commit_index);
        server.commit_index = agreed.ok_or("the commit index does not advance")?;
        Ok(())
    }
}

/// Message handlers. Each returns the reply, if there is one.
impl Model {
    /// Applies the one enabled action of Receive(m).
    fn receive(&mut self, i: &str, m: &Message) -> Result<Option<Message>, Rejection> {
        let ours = self.server(i).current_term;
        if m.term > ours {
            self.update_term(i, m);
            return Ok(None);
        }
        match &m.body {
            Body::RequestVote { last_index, last_term } => {
                self.handle_request_vote_request(i, m, *last_index, *last_term)
            }
            Body::AppendEntries { prev_index, prev_term, entries, commit } => {
                guard(entries.len() <= 1, "at most one entry")?;
                let prev = (*prev_index, *prev_term);
                self.handle_append_entries_request(i, m, prev, entries.first().copied(), *commit)
            }
            // DropStaleResponse.
            _ if m.term < ours => self.discard(m).map(|()| None),
            Body::RequestVoteReply { granted } => {
                let server = self.server_mut(i);
                server.votes_responded.insert(m.from.clone());
                if *granted {
                    server.votes_granted.insert(m.from.clone());
                }
                self.discard(m).map(|()| None)
            }
            Body::AppendEntriesReply { success, match_index } => {
                self.handle_append_entries_response(i, m, *success, *match_index);
                self.discard(m).map(|()| None)
            }
        }
    }

    fn update_term(&mut self, i: &str, m: &Message) {
        let server = self.server_mut(i);
        server.current_term = m.term;
        server.state = Role::Follower;
        server.voted_for = None;
    }

    fn handle_request_vote_request(
        &mut self,
        i: &str,
        m: &Message,
        last_index: usize,
        m_last_term: u64,
    ) -> Result<Option<Message>, Rejection> {
        let server = self.server_mut(i);
        let ours = last_term(&server.log);
        let log_ok = m_last_term > ours || (m_last_term == ours && last_index >= server.log.len());
        let free = server.voted_for.as_ref().is_none_or(|voted_for| *voted_for == m.from);
        let granted = m.term == server.current_term && log_ok && free;
        if granted {
            server.voted_for = Some(m.from.clone());
        }
        self.reply(i, m, Body::RequestVoteReply { granted })
    }

    fn handle_append_entries_request(
        &mut self,
        i: &str,
        m: &Message,
        (prev_index, prev_term): (usize, u64),
        entry: Option<u64>,
        commit: usize,
    ) -> Result<Option<Message>, Rejection> {
        let server = self.server_mut(i);
        let log_ok = prev_index == 0 || term_at(&server.log, prev_index) == Some(prev_term);
        // Reject request.
        if m.term < server.current_term || (server.state == Role::Follower && !log_ok) {
            return self.reply(i, m, Body::AppendEntriesReply { success: false, match_index: 0 });
        }
        // Return to follower state.
        if server.state == Role::Candidate {
            server.state = Role::Follower;
            return Ok(None);
        }
        guard(server.state == Role::Follower, "state[i] = Follower")?;
        // Accept request.
        match (entry, term_at(&server.log, prev_index + 1)) {
            // Conflict: remove 1 entry.
            (Some(theirs), Some(ours)) if theirs != ours => {
                server.log.pop();
                Ok(None)
            }
            // No conflict: append entry.
            (Some(theirs), None) => {
                server.log.push(theirs);
                Ok(None)
            }
            // Already done with request. The specification lets commitIndex decrease here, but
            // Figure 2 does not.
            _ => {
                server.commit_index = server.commit_index.max(commit);
                let match_index = prev_index + usize::from(entry.is_some());
                self.reply(i, m, Body::AppendEntriesReply { success: true, match_index })
            }
        }
    }

    fn handle_append_entries_response(
        &mut self,
        i: &str,
        m: &Message,
        success: bool,
        match_index: usize,
    ) {
        let server = self.server_mut(i);
        let next = server.next_index[&m.from];
        let next = if success { match_index + 1 } else { (next - 1).max(1) };
        server.next_index.insert(m.from.clone(), next);
        if success {
            server.match_index.insert(m.from.clone(), match_index);
        }
    }
}

/// The network.
impl Model {
    fn send(&mut self, i: &str, j: &str, body: Body) -> Message {
        let term = self.server(i).current_term;
        let message = Message { from: i.to_string(), to: j.to_string(), term, body };
        *self.messages.entry(message.clone()).or_default() += 1;
        message
    }

    fn discard(&mut self, m: &Message) -> Result<(), Rejection> {
        let count = self.messages.get_mut(m).ok_or("the message is not in flight")?;
        *count -= 1;
        if *count == 0 {
            self.messages.remove(m);
        }
        Ok(())
    }

    fn reply(&mut self, i: &str, m: &Message, body: Body) -> Result<Option<Message>, Rejection> {
        self.discard(m)?;
        Ok(Some(self.send(i, &m.from, body)))
    }

    fn drop_message(&mut self, i: &str, m: &Message) -> Result<(), Rejection> {
        guard(m.to == i, "i is the receiver")?;
        self.discard(m)
    }

    fn duplicate_message(&mut self, i: &str, m: &Message) -> Result<(), Rejection> {
        guard(m.from == i, "i is the sender")?;
        let count = self.messages.get_mut(m).ok_or("the message is not in flight")?;
        *count += 1;
        Ok(())
    }
}

impl Server {
    /// Returns the state as a trace line would report it.
    pub fn traced_state(&self) -> State {
        let role = match self.state {
            Role::Follower => "follower",
            Role::Candidate => "candidate",
            Role::Leader => "leader",
        };
        State {
            term: self.current_term,
            role: role.to_string(),
            voted: self.voted_for.clone().unwrap_or_else(|| "nil".to_string()),
            log: self.log.clone(),
            commit: self.commit_index,
        }
    }
}

/// Replays a trace. The error has the number of the rejected line, starting at 1.
pub fn check(servers: usize, lines: &[serde_json::Value]) -> Result<Model, (usize, Rejection)> {
    let mut model = Model::new(servers);
    for (nth, json) in lines.iter().enumerate() {
        let result = Line::read(json).and_then(|line| model.apply_line(&line));
        result.map_err(|rejected| (nth + 1, format!("{rejected}\n{json}")))?;
    }
    Ok(model)
}
