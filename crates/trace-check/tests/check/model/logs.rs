//! Writes the steps of a run in the formats of other programs.

use serde_json::json;

use super::server::{Role, Rpc, SERVERS, Server};
use super::world::{Event, Step, World};

/// The term before the first, so that no log can be taken for a new cluster's by its terms.
const BASE_TERM: u64 = 10;

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Program {
    Etcd,
    Consul,
    RaftRs,
    EtcdTrace,
    Ccf,
}

impl Program {
    /// Returns the line with which a server's recovery is logged, if the program has one.
    pub fn recovery(self, server: usize) -> Option<String> {
        match self {
            Self::Etcd => Some(format!("forcing restart of member {} in cluster c1", server + 1)),
            Self::Consul => Some("agent.server: found peers.json file, recovering".to_owned()),
            _ => None,
        }
    }

    /// Returns each line that a run logs, with its server.
    pub fn lines(self, world: &World) -> Vec<(usize, String)> {
        let mut states = vec![Server::default(); SERVERS];
        let mut lines = Vec::new();
        for step in &world.steps {
            let before = std::mem::replace(&mut states[step.server.id], step.server.clone());
            let written = match self {
                Self::Etcd | Self::RaftRs => self.election_lines(step, &before),
                Self::Consul => consul_lines(step, &before),
                Self::EtcdTrace | Self::Ccf => self.trace_lines(step, before),
            };
            lines.extend(written.into_iter().map(|line| (step.server.id, line)));
        }
        lines
    }

    fn election_lines(self, Step { event, server, .. }: &Step, before: &Server) -> Vec<String> {
        let (id, term, is_etcd) = (server.id + 1, server.term + BASE_TERM, self == Self::Etcd);
        let entry =
            |(term, index): (u64, usize)| (if index > 0 { term + BASE_TERM } else { 0 }, index);
        let (last_term, last) = entry(server.log.last());
        let is_restart = matches!(event, Event::Named("restart"));
        let mut messages = Vec::new();
        if is_restart || (before.term, before.role) != (server.term, server.role) {
            messages.push(format!("became {} at term {term}", role(server).to_lowercase()));
        }
        let mut others = Vec::new();
        match event {
            _ if is_restart && is_etcd => others.push(format!(
                "newRaft {id} [peers: [], term: {term}, commit: {}, lastindex: {last}, lastterm: {last_term}]",
                server.commit
            )),
            _ if is_restart => others.push(format!(
                "[newRaft] [\"last term\"={last_term}] [\"last index\"={last}] [raft_id={id}]"
            )),
            Event::Receive(message) if message.term == server.term => match message.rpc {
                Rpc::RequestVote { last: theirs } if server.vote == Some(message.from) => {
                    let vote = before.vote.filter(|_| before.term == server.term).map_or(0, |vote| vote + 1);
                    let ((their_term, their_index), kind) = (entry(theirs), if is_etcd { "MsgVote" } else { "vote" });
                    // A repeated request may be older than the entries that the voter has by now.
                    messages.extend((vote == 0).then(|| format!(
                        "[logterm: {last_term}, index: {last}, vote: {vote}] cast {kind} for {} \
                         [logterm: {their_term}, index: {their_index}] at term {term}",
                        message.from + 1
                    )));
                }
                Rpc::Vote { is_granted: true } if is_etcd => {
                    messages.push(format!("received MsgVoteResp from {} at term {term}", message.from + 1));
                }
                Rpc::Append { .. } if is_etcd => others.push(format!(
                    "raft.node: {id} elected leader {} at term {term}",
                    message.from + 1
                )),
                _ => {}
            },
            _ => {}
        }
        let line = |message| match is_etcd {
            true => format!("{id} {message}"),
            false => format!("[\"{message}\"] [raft_id={id}]"),
        };
        messages.into_iter().map(line).chain(others).collect()
    }

    /// A line about a received vote shows the state before it.
    fn trace_lines(self, Step { event, server, .. }: &Step, before: Server) -> Vec<String> {
        let is_vote = matches!(event, Event::Receive(message) if matches!(message.rpc, Rpc::Vote { is_granted: true }) && message.term == before.term);
        let steps = match event {
            Event::Receive(_) if is_vote => {
                vec![(event, &before), (&Event::Named("state"), server)]
            }
            Event::Receive(_) => vec![(&Event::Named("state"), server)],
            _ => vec![(event, server)],
        };
        steps.into_iter().filter_map(|(event, server)| self.trace_line(event, server)).collect()
    }

    fn trace_line(self, event: &Event, server: &Server) -> Option<String> {
        let id = |server: usize| (server + 1).to_string();
        let members: Vec<String> = members(server).map(id).collect();
        let (name, from) = match event {
            Event::Named("candidate") => ("candidate", None),
            Event::Named("restart") => ("restart", None),
            Event::Named("crash") | Event::Send(_) | Event::StateMachine(..) => return None,
            Event::Receive(message) => ("vote", Some(message)),
            Event::Named(_) => ("state", None),
        };
        let line = if self == Self::EtcdTrace {
            let name = match name {
                "candidate" => "BecomeCandidate",
                "restart" => "InitState",
                "vote" => "ReceiveRequestVoteResponse",
                _ => "Ready",
            };
            let message = from.map(|vote| json!({
                "type": "MsgVoteResp", "term": vote.term, "from": id(vote.from), "to": id(vote.to),
                "logTerm": 0, "index": 0, "commit": 0, "reject": false,
            }));
            let state = json!({ "term": server.term, "vote": server.vote.map_or("0".to_owned(), id), "commit": server.commit });
            json!({ "event": {
                "name": name, "nid": id(server.id), "state": state, "role": format!("State{}", role(server)),
                "log": server.log.len(), "conf": [members], "msg": message,
            } })
        } else {
            // A CCF node never restarts, so it never goes back to an earlier commit index.
            let function = match name {
                "candidate" => "become_candidate",
                "vote" => "recv_request_vote_response",
                _ => "replicate",
            };
            let nodes: serde_json::Map<_, _> =
                members.into_iter().map(|name| (name, json!({}))).collect();
            let packet = from.map(|vote| json!({ "msg": "raft_request_vote_response", "term": vote.term, "vote_granted": true }));
            json!({ "tag": "raft_trace", "msg": {
                "function": function, "from_node_id": from.map(|vote| id(vote.from)), "packet": packet,
                "configurations": [{ "nodes": nodes }],
                "state": { "node_id": id(server.id), "leadership_state": role(server), "current_view": server.term, "commit_idx": 0 },
            } })
        };
        Some(line.to_string())
    }
}

fn role(server: &Server) -> String {
    format!("{:?}", server.role)
}

fn members(server: &Server) -> impl Iterator<Item = usize> {
    (0..SERVERS).filter(|id| server.members() >> id & 1 == 1)
}

fn consul_lines(Step { event, server, .. }: &Step, before: &Server) -> Vec<String> {
    let address = |id: usize| format!("192.0.2.{id}:8300");
    let (is_restart, role) = (matches!(event, Event::Named("restart")), role(server));
    let mut messages = Vec::new();
    if is_restart {
        let servers: String = members(server)
            .map(|id| format!("{{Suffrage:Voter Address:{}}} ", address(id)))
            .collect();
        messages.push(format!("initial configuration: index=1 servers=\"[{servers}]\""));
    }
    if is_restart || before.role != server.role || matches!(event, Event::Named("candidate")) {
        let term =
            (server.role == Role::Candidate).then(|| format!(" term={}", server.term + BASE_TERM));
        messages.push(format!(
            "entering {} state: node=\"Node at {} [{role}]\"{}",
            role.to_lowercase(),
            address(server.id),
            term.unwrap_or_default()
        ));
    }
    messages.into_iter().map(|message| format!("agent.server.raft: {message}")).collect()
}
