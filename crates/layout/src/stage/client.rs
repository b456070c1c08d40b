//! Finds the latest request that a client sent to a server, or the latest reply (§8 of the
//! paper).

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{
    ClientEvent, Cluster, Event, EventKind, Node, ReadEvent, Request, RequestId, WriteFate,
};
use explain::Values;
use raft::{ClientSession, Micros, ServerId};

/// How long a request or reply counts as new, in virtual time.
const MAX_NEW_AGE_US: Micros = 60_000;

/// How long the warning about a missing reply lasts, in virtual time, unless its outcome is open.
const MAX_WARNING_AGE_US: Micros = 500_000;

/// A client's request, or the reply to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientRpc {
    /// A request to append this value.
    Request(String),
    /// A retry of a request.
    Retry(ClientSession, String),
    /// A read.
    Read,
    /// A redirect to this leader.
    Redirect(ServerId),
    /// A rejection from a server that does not know who the leader is.
    NoLeader,
    /// A rejection from a leader that is transferring its leadership (dissertation §3.10).
    Transferring,
    /// The confirmation that this value was committed and applied.
    Committed(String),
    /// The result of a read: the state machine's contents.
    ReadResult(Values),
    /// The result of a stale read. A read is stale if a client had already seen a newer state
    /// before the read began.
    StaleRead(Values),
    /// A request that will never be answered.
    Unanswered,
    /// An unanswered request for this value, which can never be committed.
    Lost(String),
    /// Like `Lost`, but another request has the same value, so only the ID identifies this one.
    LostRequest(RequestId),
}

/// A request or reply, together with the server involved and the simulation step in which it
/// happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientActivity {
    /// A unique key: the number of the simulation step and an index within that step.
    pub key: (u64, usize),
    /// The server.
    pub server: ServerId,
    /// The request or reply.
    pub message: ClientRpc,
    /// Whether it happened recently.
    pub is_new: bool,
}

impl ClientRpc {
    /// Returns whether this is a reply to the client rather than a request.
    #[must_use]
    pub fn is_reply(&self) -> bool {
        !matches!(self, Self::Request(_) | Self::Retry(..) | Self::Read)
    }

    /// Returns the name that identifies this kind of request or reply in the `data-said` HTML
    /// attribute.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Request(_) => "asks",
            Self::Retry(..) => "asks-again",
            Self::Read => "reads",
            Self::Redirect(_) => "sent-on",
            Self::NoLeader => "no-leader",
            Self::Transferring => "transferring",
            Self::Committed(_) => "answered",
            Self::ReadResult(_) => "read-answered",
            Self::StaleRead(_) => "read-stale",
            Self::Unanswered | Self::Lost(_) | Self::LostRequest(_) => "unanswered",
        }
    }
}

/// Returns the latest request or reply in `past`, the steps that led to `cluster`. A rejection
/// describes its server, so it lasts only as long as its reason.
#[must_use]
pub fn latest_client_activity(
    past: &VecDeque<Rc<RecordedStep>>,
    cluster: &Cluster,
) -> Option<ClientActivity> {
    let (step, nth, (server, message)) = past.iter().rev().find_map(|step| {
        let mut events = step.events.iter().enumerate().rev();
        events.find_map(|(nth, event)| Some((step, nth, client_message(&event.kind, step)?)))
    })?;
    let is_rejection = matches!(message, ClientRpc::NoLeader | ClientRpc::Transferring);
    if is_rejection && rejection(cluster, server).as_ref() != Some(&message) {
        return None;
    }
    let event = &step.events[nth];
    let write = unanswered_write(&event.kind, cluster);
    let fate = write.and_then(|write| cluster.write_fate(write));
    // The warning about a lost write would distract from the next election.
    let newest_term =
        |cluster: &Cluster| cluster.nodes().iter().map(|node| node.persistent().current_term).max();
    let is_overruled = matches!(fate, Some(WriteFate::Lost | WriteFate::Superseded));
    if is_overruled && newest_term(cluster) > newest_term(&step.before) {
        return None;
    }
    // So would any warning about a missing reply, once the talk has moved on from its outcome.
    let moves_on = |later: &Rc<RecordedStep>| {
        let is_command = |event: &Event| matches!(event.kind, EventKind::Operator(_));
        (later.events.iter().any(is_command) || later.before.now() > event.at + MAX_WARNING_AGE_US)
            && write.and_then(|write| later.before.write_fate(write)) == fate
    };
    let mut later = past.iter().rev().take_while(|later| later.position > step.position);
    let is_settled = message == ClientRpc::Unanswered && fate != Some(WriteFate::Undecided);
    if is_settled && later.any(moves_on) {
        return None;
    }
    let lost = write.filter(|_| fate == Some(WriteFate::Lost));
    Some(ClientActivity {
        key: (event.step, nth),
        server,
        message: lost.map_or(message, |write| lost_write(write, cluster)),
        is_new: cluster.now().saturating_sub(event.at) < MAX_NEW_AGE_US,
    })
}

/// Returns the rejection that a write would get from a server, if it can neither accept nor redirect it.
fn rejection(cluster: &Cluster, id: ServerId) -> Option<ClientRpc> {
    let server = cluster.node(id).and_then(Node::server)?;
    match server.role().as_leader() {
        Some(leader) => leader.transfer.map(|_| ClientRpc::Transferring),
        None => server.known_leader().is_none().then_some(ClientRpc::NoLeader),
    }
}

/// Returns the write that the event leaves unanswered, once its client has given up.
fn unanswered_write<'a>(event: &EventKind, cluster: &'a Cluster) -> Option<&'a Request> {
    let EventKind::Client(ClientEvent::Unanswered(id, ..)) = event else { return None };
    cluster.clients().finished(*id)
}

/// Names a lost write by its value, unless another request has the same one.
fn lost_write(write: &Request, cluster: &Cluster) -> ClientRpc {
    let is_namesake = |other: Request| other.id != write.id && other.value == write.value;
    match write.value {
        Some(value) if !cluster.clients().requests().any(is_namesake) => {
            ClientRpc::Lost(value.to_string())
        }
        _ => ClientRpc::LostRequest(write.id),
    }
}

/// Extracts the client request or reply from an event, along with the server involved. Returns
/// `None` if the event is neither a request nor a reply. The event belongs to `step`.
pub(crate) fn client_message(
    kind: &EventKind,
    step: &RecordedStep,
) -> Option<(ServerId, ClientRpc)> {
    Some(match kind {
        EventKind::Client(ClientEvent::Requested(_, server, value)) => {
            (*server, ClientRpc::Request(value.to_string()))
        }
        EventKind::Client(ClientEvent::Retried(_, server, value, retry)) => {
            (*server, ClientRpc::Retry(retry.session, value.to_string()))
        }
        EventKind::Client(ClientEvent::Redirected(_, server, leader, _)) => {
            (*server, ClientRpc::Redirect(*leader))
        }
        EventKind::Client(ClientEvent::NoLeaderKnown(_, server, _)) => {
            (*server, ClientRpc::NoLeader)
        }
        EventKind::Client(ClientEvent::Transferring(_, server, _)) => {
            (*server, ClientRpc::Transferring)
        }
        EventKind::Client(ClientEvent::Answered(_, server, value)) => {
            (*server, ClientRpc::Committed(value.to_string()))
        }
        EventKind::Client(ClientEvent::Unanswered(_, server, _)) => {
            (*server, ClientRpc::Unanswered)
        }
        EventKind::Client(ClientEvent::Read(_, server, event)) => {
            (*server, read(step, *server, event))
        }
        _ => return None,
    })
}

fn read(step: &RecordedStep, server: ServerId, event: &ReadEvent) -> ClientRpc {
    match event {
        ReadEvent::Requested(_) => ClientRpc::Read,
        ReadEvent::Redirected(leader) => ClientRpc::Redirect(*leader),
        ReadEvent::NoLeaderKnown => ClientRpc::NoLeader,
        ReadEvent::Answered(text) => ClientRpc::ReadResult(Values::of_read(step, server, text)),
        ReadEvent::Stale(text) => ClientRpc::StaleRead(Values::of_read(step, server, text)),
        ReadEvent::Unanswered => ClientRpc::Unanswered,
    }
}
