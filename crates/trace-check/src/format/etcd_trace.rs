//! Parses the state trace that etcd-io/raft writes. When etcd logs a received message, it reports
//! the state that the server was in before it handled the message. The trace has only the last
//! index of each Raft log, not the entries.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::Value;

use super::json::{read_object, unquoted};
use super::line::{LineContent, LineOrigin, TraceFormat};
use crate::model::observation::{
    Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole,
    ObservedRpc, ObservedState,
};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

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
    /// The last log index.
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
    /// The number of entries.
    #[serde(default)]
    entries: u64,
}

/// The value of `vote` for a server that has not voted.
const NO_VOTE: &str = "0";

#[derive(Default)]
pub(super) struct EtcdTraceFormat {
    /// Each server's term and vote as of its last `Ready` event. etcd persists its state and sends
    /// messages only when it processes a `Ready`, so any later change may be lost in a crash.
    persisted: BTreeMap<String, ObservedState>,
    /// The number of entries that a new cluster starts with. etcd calls them committed although no
    /// leader has replicated them, so a commit index up to this one says nothing about a majority.
    bootstrapped: u64,
}

impl TraceFormat for EtcdTraceFormat {
    fn forget_steps(&mut self) {
        self.persisted.clear();
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        Ok(read_object(line, "\"event\":", |EtcdLine { ts, event }| {
            Ok(event.map_or_default(|event| self.convert(ts, event)))
        }))
    }
}

impl EtcdTraceFormat {
    fn convert(&mut self, ts: Option<Value>, event: EtcdEvent) -> LineContent {
        let (used_options, is_ready) = (used_options(&event), event.name == "Ready");
        if event.name == "ApplyConfChange" && event.state.term == 1 && event.state.vote == NO_VOTE {
            self.bootstrapped = self.bootstrapped.max(event.state.commit);
        }
        let observations = observations(event, self.bootstrapped);
        let mut content = LineContent { time: ts.as_ref().map(unquoted), ..observations.into() };
        (content.metadata.used_options, content.metadata.expects_etcd) = (used_options, true);
        if let [Observation { server, event, state }] = &mut content.observations[..] {
            let (server, earlier) = (server.clone(), self.persisted.get(server).cloned());
            let is_restart = *event == ObservedEvent::Restarted;
            let persisted = self.persisted.entry(server.clone()).or_default();
            if is_ready {
                (persisted.term, persisted.voted_for) = (state.term, state.voted_for.clone());
            }
            // A server's first line after a gap may follow a restart too.
            content.metadata.rolls_back = is_restart || earlier.is_none();
            if let Some(state) = earlier.filter(|state| is_restart && state.term.is_some()) {
                content
                    .observations
                    .insert(0, Observation { server, event: ObservedEvent::Other, state });
            }
        }
        content
    }
}

/// Returns the options that the event implies.
fn used_options(event: &EtcdEvent) -> Vec<TraceOption> {
    let message = event.msg.as_ref();
    let is_batch = message.is_some_and(|it| it.kind == "MsgApp" && it.entries > 1);
    let names = message.map(|it| &*it.kind).into_iter().chain([&*event.role]);
    names
        .filter_map(TraceOption::implied_by)
        .chain(is_batch.then_some(TraceOption::Batches))
        .collect()
}

/// Converts an etcd event to observations.
fn observations(event: EtcdEvent, bootstrapped: u64) -> Vec<Observation> {
    let replicated = |commit: u64| (commit == 0 || commit > bootstrapped).then_some(commit);
    let members = event.conf.into_iter().flatten().filter(|members| !members.is_empty());
    let role = match event.role.as_str() {
        "StateFollower" => Some(ObservedRole::Follower),
        "StateCandidate" => Some(ObservedRole::Candidate),
        "StateLeader" => Some(ObservedRole::Leader),
        _ => None,
    };
    let mut state = ObservedState { role, members: members.collect(), ..ObservedState::default() };
    // A starting server reports term 0 until it has loaded its persistent state.
    if event.state.term > 0 {
        state.term = Some(event.state.term);
        state.voted_for = Some(Some(event.state.vote).filter(|vote| vote != NO_VOTE));
        state.commit = replicated(event.state.commit);
        state.log = event.log.and_then(|last| ObservedLog::ending_at(last, None)).map(Into::into);
    }
    let server = event.nid;
    let observation = |event, state| Observation { server: server.clone(), event, state };
    let message = event.msg.map(|message| message.to_observed(replicated(message.commit)));
    match message {
        _ if event.name == "InitState" => vec![observation(ObservedEvent::Restarted, state)],
        Some(message) if event.name.starts_with("Receive") => {
            let received = ObservedEvent::Received(message);
            vec![
                observation(ObservedEvent::Other, state),
                observation(received, ObservedState::default()),
            ]
        }
        Some(message) => vec![observation(ObservedEvent::Sent(message), state)],
        None if event.name == "BecomeCandidate" => {
            vec![observation(ObservedEvent::TimedOut, state)]
        }
        None => vec![observation(ObservedEvent::Other, state)],
    }
}

impl EtcdMessage {
    fn to_observed(&self, commit: Option<u64>) -> ObservedMessage {
        let entry = ObservedEntryId::of(Some(self.log_term), Some(self.index));
        let rpc = match self.kind.as_str() {
            "MsgVote" => ObservedRpc::RequestVote { last: entry },
            "MsgVoteResp" => ObservedRpc::RequestVoteReply { granted: !self.reject },
            "MsgApp" => ObservedRpc::AppendEntries { prev: entry, entries: None, commit },
            "MsgAppResp" => ObservedRpc::AppendEntriesReply {
                success: !self.reject,
                match_index: Some(self.index),
            },
            _ => ObservedRpc::Other,
        };
        // The receiver does not have to adopt the term of a pre-vote or a local message.
        let must_adopt_term = self.term > 0 && !self.kind.starts_with("MsgPreVote");
        let term = must_adopt_term.then_some(self.term);
        ObservedMessage { id: None, from: self.from.clone(), to: self.to.clone(), term, rpc }
    }
}
