//! A step is a trace line together with the state of every server after that line. The trace
//! viewer shows one step at a time.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::change::StateChange;
use crate::format::ParsedLine;
use crate::model::observation::{
    Observation, ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc, ObservedState,
};

/// The last reported state of each server, by name. Clones of this map share a server's state until
/// that state changes.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ObservedServers(BTreeMap<Rc<str>, Rc<ObservedServer>>);

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
struct ObservedServer {
    state: ObservedState,
    is_crashed: bool,
}

impl ObservedServers {
    /// Updates a server's state from an observation.
    pub(crate) fn learn(&mut self, observation: &Observation) {
        let Observation { server, event, .. } = observation;
        if matches!(event, ObservedEvent::Lost(_) | ObservedEvent::FreeText { .. }) {
            return;
        }
        let known = Rc::make_mut(self.0.entry(server.as_str().into()).or_default());
        known.is_crashed = *event == ObservedEvent::Crashed;
        if known.is_crashed || *event == ObservedEvent::Restarted {
            known.state.clear_volatile();
        }
        known.state.learn(&observation.implied_state(known.state.term));
    }
}

/// A trace line and the cluster state after it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ObservedStep {
    /// The line's position in the trace, starting at 0. Only lines that report an event are
    /// counted.
    pub position: usize,
    /// The line number in the file, starting at 1.
    pub number: usize,
    /// The line's byte range in the file.
    pub bytes: Range<u64>,
    /// The index of the line's file.
    pub file: usize,
    /// A copy of the start of the line. It is set only if the line cannot be read back from the
    /// file through `bytes`, for example because the file is compressed.
    pub text: Option<String>,
    /// The index of the line's test or Raft group in
    /// [`TraceReport::runs`](crate::TraceReport::runs).
    pub run: usize,
    /// The timestamp, exactly as it appears in the line.
    pub time: Option<String>,
    /// The name of the line's server.
    pub server: String,
    /// The event that the line reports.
    pub event: ObservedEvent,
    /// The server's last reported state before the line.
    pub before: ObservedState,
    /// Whether the server was down before the line.
    pub was_crashed: bool,
    servers: ObservedServers,
    /// Whether the server granted the vote or accepted the entries, if the line shows it.
    pub granted: Option<bool>,
    /// The position of the line at the other end of the message. If this line sends the message,
    /// that is the line where it is received or lost. Otherwise it is the line that sent it.
    pub other_end: Option<usize>,
}

impl ObservedStep {
    /// Applies a line to `servers` and returns the resulting step.
    pub(crate) fn after(
        position: usize,
        run: usize,
        (origin, content): ParsedLine,
        servers: &mut ObservedServers,
    ) -> Self {
        let mut observations = content.observations;
        let before = observations.first().and_then(|first| servers.0.get(first.server.as_str()));
        let before = before.map_or_default(|known| ObservedServer::clone(known));
        observations.iter().for_each(|observation| servers.learn(observation));
        // The last observation is the event. Any earlier ones only report the state before the
        // event.
        let Observation { server, event, state } = observations.pop().unwrap_or_default();
        let accepted = match &event {
            ObservedEvent::Received(message) => was_accepted(message, &state),
            _ => None,
        };
        Self {
            position,
            number: origin.number,
            bytes: origin.bytes,
            file: origin.file,
            text: origin.text,
            run,
            time: content.time,
            server,
            event,
            before: before.state,
            was_crashed: before.is_crashed,
            servers: servers.clone(),
            granted: accepted,
            other_end: None,
        }
    }

    /// Returns a server's last reported state.
    #[must_use]
    pub fn state(&self, server: &str) -> Option<&ObservedState> {
        self.servers.0.get(server).map(|known| &known.state)
    }

    /// Returns the servers that have appeared so far in this line's test or Raft group. They are in
    /// natural order, so `S2` comes before `S10`.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        let ends = self.message().into_iter().flat_map(|it| [it.from.as_str(), it.to.as_str()]);
        let mut names: Vec<&str> = self.servers.0.keys().map(|it| &**it).chain(ends).collect();
        names.sort_by_key(|name| (name.len(), *name));
        names.dedup();
        names.into_iter().map(str::to_owned).collect()
    }

    /// Returns whether a server has crashed and has not logged an event since.
    #[must_use]
    pub fn is_crashed(&self, server: &str) -> bool {
        self.servers.0.get(server).is_some_and(|known| known.is_crashed)
    }

    /// Returns the message that was sent, received or lost.
    #[must_use]
    pub fn message(&self) -> Option<&ObservedMessage> {
        self.event.message()
    }

    /// Returns the changes to the state of the line's server.
    #[must_use]
    pub fn change(&self) -> StateChange {
        let change = |after| StateChange::between(&self.before, after);
        self.state(&self.server).map_or_default(change)
    }

    /// Returns whether the server became leader in this line.
    #[must_use]
    pub fn became_leader(&self) -> bool {
        let after = self.state(&self.server);
        let is_leader = after.is_some_and(|after| after.role == Some(ObservedRole::Leader));
        let was_leader = self.before.role == Some(ObservedRole::Leader);
        is_leader && (!was_leader || self.change().term)
    }
}

/// Infers whether the receiver accepted a request, based on its state after handling the request.
fn was_accepted(message: &ObservedMessage, after: &ObservedState) -> Option<bool> {
    if message.term.is_some() && after.term.is_some() && message.term != after.term {
        return matches!(
            message.rpc,
            ObservedRpc::RequestVote { .. } | ObservedRpc::AppendEntries { .. }
        )
        .then_some(false);
    }
    match &message.rpc {
        ObservedRpc::RequestVote { last } => match after.voted_for.as_ref()? {
            Some(vote) => Some(*vote == message.from),
            None => {
                // A server that has no reason to deny the vote may have granted it unrecorded.
                let own = after.log.as_ref().and_then(|log| log.last());
                last.zip(own).is_none_or(|(theirs, own)| theirs < own).then_some(false)
            }
        },
        ObservedRpc::AppendEntries { prev: Some(prev), .. } => {
            let log = after.log.as_ref()?;
            (prev.index >= log.first || log.first == 1).then(|| log.has(*prev))
        }
        _ => None,
    }
}
