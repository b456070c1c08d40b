//! A line of a trace as a moment: its event and the servers' states.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::change::StateChange;
use crate::format::ParsedLine;
use crate::observation::{
    Observation, ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc, ObservedState,
};

/// The last that was told of each server, by name. Copies share what is equal.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ObservedServers(BTreeMap<Rc<str>, Rc<ObservedServer>>);

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
struct ObservedServer {
    state: ObservedState,
    is_crashed: bool,
}

impl ObservedServers {
    /// Takes in what a server did.
    pub(crate) fn learn(&mut self, observation: &Observation) {
        let Observation { server, event, .. } = observation;
        if matches!(event, ObservedEvent::Lost(_) | ObservedEvent::Noted { .. }) {
            return;
        }
        let known = Rc::make_mut(self.0.entry(server.as_str().into()).or_default());
        known.is_crashed = *event == ObservedEvent::Crashed;
        if known.is_crashed || *event == ObservedEvent::Restarted {
            known.state.wipe();
        }
        known.state.learn(&observation.implied(known.state.term));
    }
}

/// A line of a trace, and what is known after it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ObservedMoment {
    /// Its place among the lines that tell something, from 0.
    pub place: usize,
    /// The number of the line in the file, from 1.
    pub number: usize,
    /// Where it stands there.
    pub bytes: Range<u64>,
    /// When it happened, by whatever clock.
    pub time: Option<String>,
    /// The name of the server that acted.
    pub server: String,
    /// The event that the line reports.
    pub event: ObservedEvent,
    /// The last that was told of it before.
    pub before: ObservedState,
    /// Whether it was down before.
    pub was_crashed: bool,
    servers: ObservedServers,
    /// Whether it did what a request asked for, if the line tells.
    pub consent: Option<bool>,
    /// The place of the line at the other end of its message, if any tells of it.
    pub other_end: Option<usize>,
}

impl ObservedMoment {
    /// Has the servers take in a line.
    pub(crate) fn after(
        place: usize,
        (origin, content): ParsedLine,
        servers: &mut ObservedServers,
    ) -> Self {
        let mut observations = content.observations;
        let before = observations.first().and_then(|first| servers.0.get(first.server.as_str()));
        let before = before.map(|known| ObservedServer::clone(known)).unwrap_or_default();
        observations.iter().for_each(|observation| servers.learn(observation));
        // Those before the last one only tell the state before it.
        let Observation { server, event, state } = observations.pop().unwrap_or_default();
        let consent = match &event {
            ObservedEvent::Received(message) => consent(message, &state),
            _ => None,
        };
        Self {
            place,
            number: origin.number,
            bytes: origin.bytes,
            time: content.time,
            server,
            event,
            before: before.state,
            was_crashed: before.is_crashed,
            servers: servers.clone(),
            consent,
            other_end: None,
        }
    }

    /// The last that was told of a server.
    #[must_use]
    pub fn state(&self, server: &str) -> Option<&ObservedState> {
        self.servers.0.get(server).map(|known| &known.state)
    }

    /// Whether a server has crashed, and has done nothing since.
    #[must_use]
    pub fn is_crashed(&self, server: &str) -> bool {
        self.servers.0.get(server).is_some_and(|known| known.is_crashed)
    }

    /// The message that was sent, received or lost.
    #[must_use]
    pub fn message(&self) -> Option<&ObservedMessage> {
        self.event.message()
    }

    /// The changes to the state of the server that acted.
    #[must_use]
    pub fn change(&self) -> StateChange {
        let change = |after| StateChange::between(&self.before, after);
        self.state(&self.server).map(change).unwrap_or_default()
    }

    /// Whether it has become the leader.
    #[must_use]
    pub fn begins_to_lead(&self) -> bool {
        let after = self.state(&self.server);
        let leads = after.is_some_and(|after| after.role == Some(ObservedRole::Leader));
        let led = self.before.role == Some(ObservedRole::Leader);
        leads && (!led || self.change().term)
    }
}

/// Whether a server with this state has done what a message asks for.
fn consent(message: &ObservedMessage, now: &ObservedState) -> Option<bool> {
    if message.term.is_some() && now.term.is_some() && message.term != now.term {
        return matches!(
            message.rpc,
            ObservedRpc::RequestVote { .. } | ObservedRpc::AppendEntries { .. }
        )
        .then_some(false);
    }
    match &message.rpc {
        ObservedRpc::RequestVote { .. } => {
            now.voted_for.as_ref().map(|vote| vote.as_ref() == Some(&message.from))
        }
        ObservedRpc::AppendEntries { prev: Some(prev), .. } => {
            let log = now.log.as_ref()?;
            (prev.index >= log.first || log.first == 1).then(|| log.has(*prev))
        }
        _ => None,
    }
}
