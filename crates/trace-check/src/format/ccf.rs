//! Parses the Raft trace that microsoft/CCF writes. When CCF logs a received message, it reports
//! the state that the server was in before it handled the message. We ignore the entries in the
//! Raft log, because CCF drops unsigned entries and Figure 2 does not allow that. The 2023 version
//! of the format, which uses different field names, is also supported.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;

use super::json::{object_starts, read_object, unquoted};
use super::line::{LineContent, LineOrigin, TraceFormat};
use crate::model::observation::{
    Observation, ObservedEntryId, ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState,
};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

/// Returns whether the line is tagged as a CCF trace line.
pub(super) fn has_tag(line: &str) -> bool {
    line.contains("\"raft_trace\"") || line.contains("\"tla\"") && line.contains("\"current_view\"")
}

#[derive(Deserialize)]
struct CcfLine {
    h_ts: Option<Value>,
    /// The Raft event, or `None` in lines written by CCF's test driver.
    msg: Option<CcfEvent>,
}

#[derive(Deserialize)]
struct CcfEvent {
    #[serde(default)]
    function: String,
    /// A nested event that holds the function name in the 2023 format. That format also stores the
    /// role in `leadership`.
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
    /// The message type: a name, or a number in the 2023 format.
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
        // Skip the node's ordinary log lines. Their `msg` is a string, so they would not parse.
        let is_whole = |start| serde_json::from_str::<IgnoredAny>(&line[start..]).is_ok();
        if !has_tag(line) && object_starts(line).next().is_some_and(is_whole) {
            return Ok(LineContent::default());
        }
        Ok(read_object(line, "\"msg\":", |CcfLine { h_ts, msg }| {
            let Some(event) = msg else { return Ok(LineContent::default()) };
            let is_pre_vote = event.packet.as_ref().is_some_and(CcfPacket::is_pre_vote);
            let mut content =
                LineContent { time: h_ts.as_ref().map(unquoted), ..observations(event).into() };
            content.metadata.used_options.extend(is_pre_vote.then_some(TraceOption::PreVote));
            Ok(content)
        }))
    }
}

/// Converts a CCF event to observations.
fn observations(mut event: CcfEvent) -> Vec<Observation> {
    // In the 2023 format, the ledger that CCF uses in tests also writes trace lines. They contain
    // only a dummy state, so skip them.
    let is_ledger = event.event.as_ref().is_some_and(|inner| inner.function == "append");
    let Some(mut state) = event.state.take().filter(|_| !is_ledger) else {
        return Vec::new();
    };
    let server = state.node_id.clone();
    state.leadership_state = state.leadership_state.or(event.leadership);
    event.function = event.event.map_or(event.function, |inner| inner.function);
    let after = state.into_observed(&event.configurations);
    let observation = |event, state| Observation { server: server.clone(), event, state };
    let message = event.packet.map(CcfPacket::rpc);
    let message = |from: String, to: String| {
        message.map(|(term, rpc)| ObservedMessage { id: None, from, to, term, rpc })
    };
    let this_server = server.clone();
    match (event.from_node_id, event.to_node_id) {
        (Some(from), None) if event.function.starts_with("recv_") => {
            let received = message(from, this_server).map_or_default(ObservedEvent::Received);
            vec![
                observation(ObservedEvent::Other, after),
                observation(received, ObservedState::default()),
            ]
        }
        (None, Some(to)) if event.function.starts_with("send_") => {
            let sent = message(this_server, to).map_or_default(ObservedEvent::Sent);
            vec![observation(sent, after)]
        }
        (from, to) if event.function.starts_with("drop_") => {
            let lost = from.zip(to).and_then(|(from, to)| message(from, to));
            let lost =
                lost.map(|it| observation(ObservedEvent::Lost(it), ObservedState::default()));
            lost.into_iter().collect()
        }
        _ if event.function == "become_candidate" => {
            vec![observation(ObservedEvent::TimedOut, after)]
        }
        _ => vec![observation(ObservedEvent::Other, after)],
    }
}

impl CcfState {
    fn into_observed(self, configurations: &[CcfConfiguration]) -> ObservedState {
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
        self.election_type.as_deref() == Some("PreVote") || unquoted(&self.msg).contains("pre_vote")
    }

    /// Returns the packet's term and RPC. The term is `None` if the receiver need not adopt it.
    fn rpc(self) -> (Option<u64>, ObservedRpc) {
        let rpc = match (unquoted(&self.msg).as_str(), self.vote_granted) {
            _ if self.is_pre_vote() => ObservedRpc::Other,
            ("raft_append_entries" | "0", _) => ObservedRpc::AppendEntries {
                prev: ObservedEntryId::of(self.prev_term, self.prev_idx),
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
        // A rejection may carry the term of a log entry instead of the sender's term.
        let must_adopt_term = !matches!(
            rpc,
            ObservedRpc::Other | ObservedRpc::AppendEntriesReply { success: false, .. }
        );
        (self.term.filter(|_| must_adopt_term), rpc)
    }
}
