//! Shows a client's request before its effects.
//!
//! The simulator delivers a request instantly, but its label takes a moment to reach the server. What
//! the server does in response appears only when the label has arrived.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, EnvelopeId, Event, EventKind, NetworkEvent};
use raft::{Index, ServerId};

use super::client::{ClientActivity, latest_client_activity};

/// What a server did in response to a client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestEffects {
    /// The server.
    pub server: ServerId,
    /// The index of the entry that it appended, if any.
    pub appended: Option<Index>,
    /// The messages that it sent.
    pub sent: Vec<EnvelopeId>,
}

/// The traffic between the clients and the servers, as the stage last drew it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClientTraffic {
    /// The latest request or reply. A request is new only if none of its effects was seen first.
    pub latest: Option<ClientActivity>,
    /// The effects that wait for the label of a new request.
    pub delayed: Option<RequestEffects>,
    /// The position in the run.
    position: u64,
}

impl ClientTraffic {
    /// Returns the traffic after `past`, the steps that led to `cluster`. `is_readable` says whether
    /// there is time to watch a request.
    #[must_use]
    pub fn updated(
        &self,
        past: &VecDeque<Rc<RecordedStep>>,
        cluster: &Cluster,
        is_readable: bool,
    ) -> Self {
        let (mut latest, mut delayed) = (latest_client_activity(past, cluster), None);
        if let Some(request) = latest.as_mut().filter(|activity| !activity.message.is_reply()) {
            if is_readable && request.is_new {
                delayed = self.effects_to_delay(request, past, cluster);
            }
            request.is_new = delayed.is_some();
        }
        Self { latest, delayed, position: past.back().map_or(0, |step| step.position + 1) }
    }

    /// Returns a request's effects, unless it is too late to delay them: the stage has shown them
    /// already, or one of the messages has arrived.
    fn effects_to_delay(
        &self,
        request: &ClientActivity,
        past: &VecDeque<Rc<RecordedStep>>,
        cluster: &Cluster,
    ) -> Option<RequestEffects> {
        let (step, _) = request.key;
        let moment =
            past.iter().rfind(|moment| moment.events.iter().any(|event| event.step == step))?;
        let is_moving = self.latest.as_ref() == Some(request);
        if moment.position < self.position && !is_moving {
            return None;
        }
        let sent: Vec<EnvelopeId> = moment.events.iter().filter_map(sent_message).collect();
        if sent.iter().any(|id| cluster.network().envelope(*id).is_none()) {
            return None;
        }
        let server = request.server;
        let last_index =
            |cluster: &Cluster| Some(cluster.node(server)?.persistent().log.last().index);
        let appended = last_index(cluster).filter(|last| Some(*last) > last_index(&moment.before));
        Some(RequestEffects { server, appended, sent })
    }
}

fn sent_message(event: &Event) -> Option<EnvelopeId> {
    match &event.kind {
        EventKind::Network(NetworkEvent::Sent(envelope)) => Some(envelope.id),
        _ => None,
    }
}
