//! The state trace of etcd-io/raft. It tells of a received message with the state before it, and of a log only
//! where it ends.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::Value;

use super::json::{object, plain};
use super::line::{LineContent, LineOrigin, TraceFormat};
use crate::observation::{
    Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState, Place,
};
use crate::options::TraceOption;
use crate::reason::TraceReason;

#[derive(Deserialize)]
struct EtcdLine {
    ts: Option<Value>,
    /// The Raft event; `None` in the program's other log lines.
    event: Option<EtcdEvent>,
}

#[derive(Deserialize)]
struct EtcdEvent {
    name: String,
    nid: String,
    state: EtcdState,
    role: String,
    /// The last index.
    log: Option<u64>,
    #[serde(default)]
    conf: Vec<Option<BTreeSet<String>>>,
    msg: Option<EtcdMessage>,
}

#[derive(Deserialize)]
struct EtcdState {
    term: u64,
    vote: String,
    commit: u64,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct EtcdMessage {
    #[serde(rename = "type")]
    kind: String,
    term: u64,
    from: String,
    to: String,
    log_term: u64,
    index: u64,
    commit: u64,
    reject: bool,
    /// How many.
    #[serde(default)]
    entries: u64,
}

/// The name of nobody.
const NOBODY: &str = "0";

#[derive(Default)]
pub(super) struct EtcdFormat {
    /// Term and vote of each server at its last `Ready`: only then it writes them down, and its messages go out.
    written: BTreeMap<String, ObservedState>,
}

impl TraceFormat for EtcdFormat {
    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let Some(EtcdLine { ts, event: Some(event) }) = object(line)? else {
            return Ok(LineContent::default());
        };
        let (shown, is_ready) = (shown(&event), event.name == "Ready");
        let mut content =
            LineContent { time: ts.as_ref().map(plain), ..observations(event).into() };
        content.remarks.shown = shown;
        if let [Observation { server, event, state }] = &mut content.observations[..] {
            if is_ready {
                let (term, voted_for) = (state.term, state.voted_for.clone());
                self.written.insert(
                    server.clone(),
                    ObservedState { term, voted_for, ..ObservedState::default() },
                );
            } else if *event == ObservedEvent::Restarted
                && let Some(written) = self.written.get(server)
            {
                let earlier = Observation {
                    server: server.clone(),
                    event: ObservedEvent::Other,
                    state: written.clone(),
                };
                content.observations.insert(0, earlier);
                content.remarks.takes_back = true;
            }
        }
        Ok(content)
    }
}

/// The options that a line shows.
fn shown(event: &EtcdEvent) -> Vec<TraceOption> {
    let message = event.msg.as_ref();
    let is_batch = message.is_some_and(|it| it.kind == "MsgApp" && it.entries > 1);
    let names = message.map(|it| &*it.kind).into_iter().chain([&*event.role]);
    names
        .filter_map(TraceOption::shown_by)
        .chain(is_batch.then_some(TraceOption::Batches))
        .collect()
}

/// Converts an etcd event to observations.
fn observations(event: EtcdEvent) -> Vec<Observation> {
    let members = event.conf.into_iter().flatten().filter(|members| !members.is_empty());
    let role = match event.role.as_str() {
        "StateFollower" => Some(ObservedRole::Follower),
        "StateCandidate" => Some(ObservedRole::Candidate),
        "StateLeader" => Some(ObservedRole::Leader),
        _ => None,
    };
    let mut state = ObservedState { role, members: members.collect(), ..ObservedState::default() };
    // A server that starts tells of term 0 before it has read what it had written.
    if event.state.term > 0 {
        state.term = Some(event.state.term);
        state.voted_for = Some(Some(event.state.vote).filter(|vote| vote != NOBODY));
        state.commit = Some(event.state.commit);
        state.log = event.log.and_then(|last| ObservedLog::ending(last, None)).map(Into::into);
    }
    let server = event.nid;
    let observed = |event, state| Observation { server: server.clone(), event, state };
    let message = event.msg.map(EtcdMessage::observed);
    match message {
        _ if event.name == "InitState" => vec![observed(ObservedEvent::Restarted, state)],
        Some(message) if event.name.starts_with("Receive") => {
            let received = ObservedEvent::Received(message);
            vec![
                observed(ObservedEvent::Other, state),
                observed(received, ObservedState::default()),
            ]
        }
        Some(message) => vec![observed(ObservedEvent::Sent(message), state)],
        None if event.name == "BecomeCandidate" => vec![observed(ObservedEvent::TimedOut, state)],
        None => vec![observed(ObservedEvent::Other, state)],
    }
}

impl EtcdMessage {
    fn observed(self) -> ObservedMessage {
        let place = Place::of(Some(self.log_term), Some(self.index));
        let rpc = match self.kind.as_str() {
            "MsgVote" => ObservedRpc::RequestVote { last: place },
            "MsgVoteResp" => ObservedRpc::RequestVoteReply { granted: !self.reject },
            "MsgApp" => {
                ObservedRpc::AppendEntries { prev: place, entries: None, commit: Some(self.commit) }
            }
            "MsgAppResp" => ObservedRpc::AppendEntriesReply {
                success: !self.reject,
                match_index: Some(self.index),
            },
            _ => ObservedRpc::Other,
        };
        // Calls before an election, and what is not of a term, bind nobody.
        let binds = self.term > 0 && !self.kind.starts_with("MsgPreVote");
        let term = Some(self.term).filter(|_| binds);
        ObservedMessage { id: None, from: self.from, to: self.to, term, rpc }
    }
}
