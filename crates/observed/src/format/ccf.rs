//! The Raft trace of microsoft/CCF. It tells of a received message with the state before it. Logs are not read: servers
//! drop entries that are not signed yet, which Figure 2 does not know. Its first form, of 2023, has other names.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;

use super::json::{object, plain};
use super::line::{LineContent, LineOrigin, TraceFormat};
use crate::observation::{
    Observation, ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc, ObservedState, Place,
};
use crate::options::TraceOption;
use crate::reason::TraceReason;

/// Whether a line has its tag.
pub(super) fn has_tag(line: &str) -> bool {
    line.contains("\"raft_trace\"") || line.contains("\"tla\"") && line.contains("\"current_view\"")
}

#[derive(Deserialize)]
struct CcfLine {
    h_ts: Option<Value>,
    /// The lines of the program that drives a test have none.
    msg: Option<CcfEvent>,
}

#[derive(Deserialize)]
struct CcfEvent {
    #[serde(default)]
    function: String,
    /// Where the first form has the function, and the role.
    event: Option<Box<Self>>,
    leadership: Option<String>,
    state: Option<CcfState>,
    #[serde(alias = "from")]
    from_node_id: Option<String>,
    #[serde(alias = "to")]
    to_node_id: Option<String>,
    #[serde(alias = "paket")]
    packet: Option<CcfPacket>,
    #[serde(default)]
    configurations: Vec<CcfConfiguration>,
}

#[derive(Deserialize)]
struct CcfState {
    #[serde(alias = "my_node_id")]
    node_id: String,
    leadership_state: Option<String>,
    current_view: u64,
    commit_idx: u64,
}

#[derive(Deserialize)]
struct CcfConfiguration {
    nodes: BTreeMap<String, IgnoredAny>,
}

#[derive(Deserialize)]
struct CcfPacket {
    /// Its kind: a name, or in the first form a number.
    msg: Value,
    term: Option<u64>,
    prev_idx: Option<u64>,
    prev_term: Option<u64>,
    success: Option<Value>,
    last_log_idx: Option<u64>,
    election_type: Option<String>,
    leader_commit_idx: Option<u64>,
    vote_granted: Option<bool>,
}

pub(super) struct CcfFormat;

impl TraceFormat for CcfFormat {
    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        // What else a node logs has words as its `msg`.
        let line: Option<CcfLine> = if has_tag(line) { object(line)? } else { None };
        let Some(CcfLine { h_ts, msg: Some(event) }) = line else {
            return Ok(LineContent::default());
        };
        let asks_first = event.packet.as_ref().is_some_and(CcfPacket::is_pre_vote);
        let mut content =
            LineContent { time: h_ts.as_ref().map(plain), ..observations(event).into() };
        content.remarks.shown.extend(asks_first.then_some(TraceOption::PreVote));
        Ok(content)
    }
}

/// Converts a CCF event to observations.
fn observations(mut event: CcfEvent) -> Vec<Observation> {
    // In the first form the ledger of a test has lines, too, with a state that is made up.
    let is_ledger = event.event.as_ref().is_some_and(|inner| inner.function == "append");
    let Some(mut state) = event.state.take().filter(|_| !is_ledger) else {
        return Vec::new();
    };
    let server = state.node_id.clone();
    state.leadership_state = state.leadership_state.or(event.leadership);
    event.function = event.event.map_or(event.function, |inner| inner.function);
    let after = state.observed(&event.configurations);
    let observed = |event, state| Observation { server: server.clone(), event, state };
    let message = event.packet.map(CcfPacket::rpc);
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
            role: match self.leadership_state.as_deref().unwrap_or_default() {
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
    fn is_pre_vote(&self) -> bool {
        self.election_type.as_deref() == Some("PreVote") || plain(&self.msg).contains("pre_vote")
    }

    /// Its term, if that binds its receiver, and what else is in it.
    fn rpc(self) -> (Option<u64>, ObservedRpc) {
        let rpc = match (plain(&self.msg).as_str(), self.vote_granted) {
            _ if self.is_pre_vote() => ObservedRpc::Other,
            ("raft_append_entries" | "0", _) => ObservedRpc::AppendEntries {
                prev: Place::of(self.prev_term, self.prev_idx),
                entries: None,
                commit: self.leader_commit_idx,
            },
            ("raft_append_entries_response" | "1", _) => ObservedRpc::AppendEntriesReply {
                success: self.success.is_some_and(|it| it == "OK" || it == 0),
                match_index: self.last_log_idx,
            },
            ("raft_request_vote" | "3", _) => ObservedRpc::RequestVote { last: None },
            ("raft_request_vote_response" | "4", Some(granted)) => {
                ObservedRpc::RequestVoteReply { granted }
            }
            _ => ObservedRpc::Other,
        };
        // A refusal may have the term of an entry instead of its sender's.
        let binds = !matches!(
            rpc,
            ObservedRpc::Other | ObservedRpc::AppendEntriesReply { success: false, .. }
        );
        (self.term.filter(|_| binds), rpc)
    }
}
