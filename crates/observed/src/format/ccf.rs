//! The Raft trace of microsoft/CCF. It tells of a received message with the state before it, and of a log only where
//! it ends. Entries count only once they are signed, so that acceptances are not held against a leader's commits.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde::de::IgnoredAny;

use super::json::object;
use super::line::{LineContent, LineOrigin, TraceFormat};
use crate::observation::{
    Observation, ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc, ObservedState,
};
use crate::reason::TraceReason;

/// The tag of its lines.
pub(super) const TAG: &str = "\"raft_trace\"";

#[derive(Deserialize)]
struct CcfLine {
    /// The lines of the program that drives a test have none.
    msg: Option<CcfEvent>,
}

#[derive(Deserialize)]
struct CcfEvent {
    function: String,
    state: Option<CcfState>,
    from_node_id: Option<String>,
    to_node_id: Option<String>,
    packet: Option<CcfPacket>,
    #[serde(default)]
    configurations: Vec<CcfConfiguration>,
}

#[derive(Deserialize)]
struct CcfState {
    node_id: String,
    leadership_state: String,
    current_view: u64,
    commit_idx: u64,
    /// Traces that don't have it don't tell the members either.
    pre_vote_enabled: Option<IgnoredAny>,
}

#[derive(Deserialize)]
struct CcfConfiguration {
    nodes: BTreeMap<String, IgnoredAny>,
}

#[derive(Deserialize)]
struct CcfPacket {
    msg: String,
    term: u64,
    leader_commit_idx: Option<u64>,
    vote_granted: Option<bool>,
}

pub(super) struct CcfFormat;

impl TraceFormat for CcfFormat {
    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        // What else a node logs has words as its `msg`.
        let line: Option<CcfLine> = if line.contains(TAG) { object(line)? } else { None };
        Ok(line.and_then(|line| line.msg).map(observations).unwrap_or_default().into())
    }
}

/// What a line tells.
fn observations(mut event: CcfEvent) -> Vec<Observation> {
    let Some(state) = event.state.take() else {
        return Vec::new();
    };
    let server = state.node_id.clone();
    let tells_members = state.pre_vote_enabled.is_some();
    let after = state.observed(&event.configurations);
    let observed = |event, state| Observation { server: server.clone(), event, state };
    let message = event.packet.map(|packet| packet.rpc(tells_members));
    let message = |from: String, to: String| {
        message.map(|(term, rpc)| ObservedMessage { id: None, from, to, term, rpc })
    };
    let own = server.clone();
    match (event.from_node_id, event.to_node_id) {
        (Some(from), None) if event.function.starts_with("recv_") => {
            let received = message(from, own).map(ObservedEvent::Received).unwrap_or_default();
            vec![
                observed(ObservedEvent::Other, after),
                observed(received, ObservedState::default()),
            ]
        }
        (None, Some(to)) if event.function.starts_with("send_") => {
            let sent = message(own, to).map(ObservedEvent::Sent).unwrap_or_default();
            vec![observed(sent, after)]
        }
        (from, to) if event.function.starts_with("drop_") => {
            let lost = from.zip(to).and_then(|(from, to)| message(from, to));
            let lost = lost.map(|it| observed(ObservedEvent::Lost(it), ObservedState::default()));
            lost.into_iter().collect()
        }
        _ if event.function == "become_candidate" => vec![observed(ObservedEvent::TimedOut, after)],
        _ => vec![observed(ObservedEvent::Other, after)],
    }
}

impl CcfState {
    fn observed(self, configurations: &[CcfConfiguration]) -> ObservedState {
        let members = |it: &CcfConfiguration| it.nodes.keys().cloned().collect::<BTreeSet<_>>();
        ObservedState {
            term: Some(self.current_view),
            role: match self.leadership_state.as_str() {
                "Follower" => Some(ObservedRole::Follower),
                "Candidate" => Some(ObservedRole::Candidate),
                "Leader" => Some(ObservedRole::Leader),
                _ => None,
            },
            commit: Some(self.commit_idx),
            members: configurations.iter().map(members).collect(),
            ..ObservedState::default()
        }
    }
}

impl CcfPacket {
    /// Its term, if that binds its receiver, and what else is in it.
    fn rpc(self, tells_members: bool) -> (Option<u64>, ObservedRpc) {
        let rpc = match (self.msg.as_str(), self.vote_granted) {
            ("raft_append_entries", _) => ObservedRpc::AppendEntries {
                prev: None,
                entries: None,
                commit: self.leader_commit_idx,
            },
            ("raft_request_vote", _) => ObservedRpc::RequestVote { last: None },
            ("raft_request_vote_response", Some(granted)) if tells_members => {
                ObservedRpc::RequestVoteReply { granted }
            }
            _ => ObservedRpc::Other,
        };
        (Some(self.term).filter(|_| rpc != ObservedRpc::Other), rpc)
    }
}
