//! What `raft-workshop trace` writes: see the crate `trace`.

use serde::Deserialize;
use text::key;

use super::json::object;
use super::line::{LineContent, LineOrigin, TraceFormat};
use crate::observation::{
    Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState, Place,
};
use crate::reason::TraceReason;

#[derive(Deserialize)]
struct TlaLine {
    e: String,
    i: String,
    m: Option<TlaMessage>,
    st: Option<TlaState>,
}

#[derive(Deserialize)]
struct TlaState {
    term: u64,
    role: TlaRole,
    voted: String,
    log: Vec<u64>,
    commit: u64,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum TlaRole {
    Follower,
    Candidate,
    Leader,
}

#[derive(Deserialize)]
struct TlaMessage {
    from: String,
    to: String,
    term: u64,
    #[serde(flatten)]
    rpc: TlaRpc,
}

#[derive(Deserialize)]
#[serde(tag = "mtype", rename_all_fields = "camelCase")]
enum TlaRpc {
    #[serde(rename = "rv")]
    RequestVote { last_index: u64, last_term: u64 },
    #[serde(rename = "rvr")]
    RequestVoteReply { granted: bool },
    #[serde(rename = "ae")]
    AppendEntries { prev_index: u64, prev_term: u64, entries: Vec<u64>, commit: u64 },
    #[serde(rename = "aer")]
    AppendEntriesReply { success: bool, r#match: u64 },
}

pub(super) struct TlaFormat;

impl TraceFormat for TlaFormat {
    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let Some(observation) = object(line)?.and_then(observation) else {
            return Ok(LineContent::default());
        };
        let (own, reply) = match &observation.event {
            ObservedEvent::Sent(message) => (&message.from, None),
            ObservedEvent::Received(message) => (&message.to, reply(message, &observation.state)),
            _ => (&observation.server, None),
        };
        if *own != observation.server {
            return Err(TraceReason::new(key!("trace-field-wrong")).with("field", "i"));
        }
        Ok(LineContent { observations: vec![observation], time: None, is_complete: true, reply })
    }
}

/// What `raft.tla` answers to a request that leaves this state.
fn reply(request: &ObservedMessage, state: &ObservedState) -> Option<ObservedMessage> {
    let (is_current, log) = (request.term == state.term, state.log.as_ref()?);
    let rpc = match &request.rpc {
        ObservedRpc::RequestVote { last } => {
            let has_voted = state.voted_for.as_ref()?.as_ref() == Some(&request.from);
            ObservedRpc::RequestVoteReply {
                granted: is_current && has_voted && *last >= log.last(),
            }
        }
        rpc @ ObservedRpc::AppendEntries { prev: Some(prev), entries: Some(entries), .. } => {
            let success = is_current && log.has_all_of(rpc);
            let last = if success { prev.index + entries.len() as u64 } else { 0 };
            ObservedRpc::AppendEntriesReply { success, match_index: Some(last) }
        }
        _ => return None,
    };
    let (from, to) = (request.to.clone(), request.from.clone());
    Some(ObservedMessage { id: None, from, to, term: state.term, rpc })
}

/// What a line tells.
fn observation(TlaLine { e, i, m, st }: TlaLine) -> Option<Observation> {
    let event = match (e.as_str(), m) {
        ("Drop", Some(message)) => ObservedEvent::Lost(message.observed()),
        // A copy shows where it is received.
        _ if st.is_none() => return None,
        ("Send", Some(message)) => ObservedEvent::Sent(message.observed()),
        ("Recv", Some(message)) => ObservedEvent::Received(message.observed()),
        ("Timeout", _) => ObservedEvent::TimedOut,
        ("Restart", _) => ObservedEvent::Restarted,
        _ => ObservedEvent::Other,
    };
    Some(Observation { server: i, event, state: st.map(TlaState::observed).unwrap_or_default() })
}

impl TlaState {
    fn observed(self) -> ObservedState {
        ObservedState {
            term: Some(self.term),
            role: Some(match self.role {
                TlaRole::Follower => ObservedRole::Follower,
                TlaRole::Candidate => ObservedRole::Candidate,
                TlaRole::Leader => ObservedRole::Leader,
            }),
            voted_for: Some(Some(self.voted).filter(|vote| vote != "nil")),
            log: Some(ObservedLog { first: 1, terms: self.log }.into()),
            commit: Some(self.commit),
            ..ObservedState::default()
        }
    }
}

impl TlaMessage {
    fn observed(self) -> ObservedMessage {
        let rpc = match self.rpc {
            TlaRpc::RequestVote { last_index: index, last_term: term } => {
                ObservedRpc::RequestVote { last: Place::of(Some(term), Some(index)) }
            }
            TlaRpc::RequestVoteReply { granted } => ObservedRpc::RequestVoteReply { granted },
            TlaRpc::AppendEntries { prev_index: index, prev_term: term, entries, commit } => {
                ObservedRpc::AppendEntries {
                    prev: Place::of(Some(term), Some(index)),
                    entries: Some(entries),
                    commit: Some(commit),
                }
            }
            TlaRpc::AppendEntriesReply { success, r#match } => {
                ObservedRpc::AppendEntriesReply { success, match_index: Some(r#match) }
            }
        };
        ObservedMessage { id: None, from: self.from, to: self.to, term: Some(self.term), rpc }
    }
}
