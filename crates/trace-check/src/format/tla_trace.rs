//! Parses the output of `raft-workshop trace`, in which each line is an action of the TLA+
//! specification `raft.tla`. `docs/tla-export.md` documents the format.

use std::mem;

use serde::Deserialize;
use text::key;

use super::json::read_object;
use super::line::{LineContent, LineMetadata, LineOrigin, TraceFormat};
use super::tla_model::{Specification, TlaAction};
use crate::model::observation::{
    Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole,
    ObservedRpc, ObservedState,
};
use crate::model::options::TraceOptions;
use crate::model::reason::TraceReason;

#[derive(Deserialize)]
struct TlaLine {
    e: TlaAction,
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

#[derive(Default)]
pub(super) struct TlaFormat {
    specification: Specification,
    has_steps: bool,
}

impl TraceFormat for TlaFormat {
    fn forget_steps(&mut self) {
        self.specification = Specification::default();
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        Ok(read_object(line, "\"e\":", |line| self.convert(line)))
    }
}

impl TlaFormat {
    fn convert(&mut self, line: TlaLine) -> Result<LineContent, TraceReason> {
        let (action, mut step) = (line.e, observation(line)?);
        let reply = step.event.message().filter(|_| action == TlaAction::Recv);
        let reply = reply.and_then(|request| reply_to(request, &step.state));
        let is_first = !mem::replace(&mut self.has_steps, true);
        let tla_error = match self.specification.apply(action, &step, reply.as_ref()) {
            // A file that does not start in the initial state is an excerpt, so it starts with a gap.
            Err(reason) if is_first => return Err(reason.with("server", step.server.as_str())),
            result => result.err(),
        };
        // A `Dup` action needs no event of its own, because the duplicate shows up when it is
        // received. We yield an event only if the specification rejects the action.
        let yields_event = action != TlaAction::Dup || tla_error.is_some();
        if action == TlaAction::Dup {
            step.event = ObservedEvent::Other;
        }
        let options = Some(TraceOptions::NONE);
        let metadata = LineMetadata {
            is_complete: true,
            has_checked_start: true,
            is_buffered: !yields_event,
            options,
            reply,
            tla_error,
            ..LineMetadata::default()
        };
        Ok(LineContent {
            observations: yields_event.then_some(step).into_iter().collect(),
            time: None,
            metadata,
        })
    }
}

/// Returns the reply that `raft.tla` sends to a request. `state` is the receiver's state after it
/// has handled the request.
fn reply_to(request: &ObservedMessage, state: &ObservedState) -> Option<ObservedMessage> {
    let (is_current, log) = (request.term == state.term, state.log.as_ref()?);
    let rpc = match &request.rpc {
        ObservedRpc::RequestVote { last } => {
            let has_voted = state.voted_for.as_ref()?.as_ref() == Some(&request.from);
            ObservedRpc::RequestVoteReply {
                granted: is_current && has_voted && *last >= log.last(),
            }
        }
        rpc @ ObservedRpc::AppendEntries { prev: Some(prev), entries: Some(entries), .. } => {
            let success = is_current && log.has_all_entries_of(rpc);
            let last = if success { prev.index + entries.len() as u64 } else { 0 };
            ObservedRpc::AppendEntriesReply { success, match_index: Some(last) }
        }
        _ => return None,
    };
    let (from, to) = (request.to.clone(), request.from.clone());
    Some(ObservedMessage { id: None, from, to, term: state.term, rpc })
}

/// Converts a line to an observation. `Drop` and `Dup` are attributed to the message's receiver, no
/// matter which server the line's `i` field names.
fn observation(TlaLine { e, i, m, st }: TlaLine) -> Result<Observation, TraceReason> {
    let missing = |field| TraceReason::new(key!("trace-field-missing")).with("field", field);
    let invalid = |field| TraceReason::new(key!("trace-field-wrong")).with("field", field);
    let message = m.map(TlaMessage::into_observed).ok_or_else(|| missing("m"));
    let event = match e {
        TlaAction::Drop | TlaAction::Dup => {
            let (message, state) = (message?, ObservedState::default());
            return Ok(Observation {
                server: message.to.clone(),
                event: ObservedEvent::Lost(message),
                state,
            });
        }
        TlaAction::Send => ObservedEvent::Sent(message?),
        TlaAction::Recv => ObservedEvent::Received(message?),
        _ if message.is_ok() => return Err(invalid("m")),
        TlaAction::Timeout => ObservedEvent::TimedOut,
        TlaAction::Restart => ObservedEvent::Restarted,
        TlaAction::BecomeLeader | TlaAction::Propose | TlaAction::Commit => ObservedEvent::Other,
    };
    let actor = event.message().map(|it| if e == TlaAction::Send { &it.from } else { &it.to });
    if actor.is_some_and(|actor| *actor != i) {
        return Err(invalid("i"));
    }
    Ok(Observation { server: i, event, state: st.ok_or_else(|| missing("st"))?.into_observed() })
}

impl TlaState {
    fn into_observed(self) -> ObservedState {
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
    fn into_observed(self) -> ObservedMessage {
        let rpc = match self.rpc {
            TlaRpc::RequestVote { last_index: index, last_term: term } => {
                ObservedRpc::RequestVote { last: ObservedEntryId::of(Some(term), Some(index)) }
            }
            TlaRpc::RequestVoteReply { granted } => ObservedRpc::RequestVoteReply { granted },
            TlaRpc::AppendEntries { prev_index: index, prev_term: term, entries, commit } => {
                ObservedRpc::AppendEntries {
                    prev: ObservedEntryId::of(Some(term), Some(index)),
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
