//! The clients: whom they asked, whether they have been answered, and when they ask again (§8).
//!
//! Clients that give up ask once, and for each of them what they asked is a command of its own.
//! Clients that try again ([`Settings::client_retry_us`](super::Settings)) have sessions, so that
//! a command that gets into the log twice is applied once.

use raft::{
    self, ClientId, ClientSession, Effect, EntryId, Index, Input, Micros, Server, ServerId, Value,
};

use super::event::{ClientEvent, EventKind, ReadNews};
use super::safety::{ClientAnswer, Safety, Violation};

/// The most clients that can wait for an answer at once.
pub const MAX_CLIENTS: usize = 1_000;

/// The number of a request, a later one has a higher one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestId(pub u64);

/// A question or a request of a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Ask {
    /// Take this value.
    Write(Option<ClientSession>, Value),
    /// The content of the state machine.
    Read,
    /// Like `Read`, but the server that is asked answers itself.
    ReadHere,
}

/// A request that has not been answered yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct OpenRequest {
    pub(super) id: RequestId,
    pub(super) ask: Ask,
    /// The last server that the client chose to ask. Redirects don't count, or servers with stale
    /// information could send it in circles forever.
    pub(super) asked: ServerId,
    /// The servers that took it, and the entries that they made of it.
    pub(super) taken: Vec<(ServerId, Option<EntryId>)>,
    /// When the client asks another server.
    pub(super) retry_at: Option<Micros>,
    /// The furthest that any client had been told of when this one began to ask.
    pub(super) known: Option<ClientAnswer>,
}

/// The requests that wait for an answer.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clients {
    pub(super) open: Vec<OpenRequest>,
    pub(super) requests: u64,
    /// By client, from `C1` on: how many commands it has asked for.
    pub(super) serials: Vec<u32>,
    /// The answer to the last read.
    pub(super) last_read: Option<String>,
    /// The furthest that any client has been told of.
    pub(super) furthest: Option<ClientAnswer>,
}

/// The evidence there is where an answer is given.
#[derive(Clone, Copy)]
pub(super) struct Witness<'a> {
    pub(super) now: Micros,
    /// Nothing is checked without it.
    pub(super) safety: Option<&'a Safety>,
}

impl Clients {
    /// How many requests wait for an answer.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.open.len()
    }

    /// The answer to the last read, the values one after the other.
    #[must_use]
    pub fn last_read(&self) -> Option<&str> {
        self.last_read.as_deref()
    }

    /// When the next client asks again.
    pub(super) fn next_retry(&self) -> Option<(Micros, RequestId)> {
        self.open.iter().filter_map(|open| Some((open.retry_at?, open.id))).min()
    }

    /// The number of a new command, of the first client that waits for nothing: the numbers of one
    /// client must come in order (§8).
    pub(super) fn new_session(&mut self) -> ClientSession {
        let busy = |client: &usize| {
            self.open.iter().any(|open| {
                matches!(open.ask, Ask::Write(Some(session), _) if usize::from(session.client.0) == *client)
            })
        };
        let client = (1..).find(|client| !busy(client)).unwrap_or(1);
        self.serials.resize(self.serials.len().max(client), 0);
        self.serials[client - 1] += 1;
        ClientSession { client: ClientId(client as u16), serial: self.serials[client - 1] }
    }

    pub(super) fn open(&mut self, ask: Ask, asked: ServerId) -> RequestId {
        self.requests += 1;
        let id = RequestId(self.requests);
        let known = self.furthest;
        self.open.push(OpenRequest { id, ask, asked, taken: Vec::new(), retry_at: None, known });
        id
    }

    pub(super) fn request(&mut self, id: RequestId) -> Option<&mut OpenRequest> {
        self.open.iter_mut().find(|open| open.id == id)
    }

    pub(super) fn close(&mut self, id: RequestId) {
        self.open.retain(|open| open.id != id);
    }

    /// Finds in what a server did the answers to its clients, and those it can't give any more; and
    /// whether one of them is from the past.
    pub(super) fn follow(
        &mut self,
        server: &Server,
        events: &[raft::StepEvent],
        witness: Witness<'_>,
    ) -> (Vec<EventKind>, Result<(), Violation>) {
        let (mut news, mut fallen) = (Vec::new(), Ok(()));
        for event in events {
            match event.effect {
                Effect::Applied { id, .. } | Effect::SkippedDuplicate { id, .. } => {
                    news.extend(self.answer_write(server.id(), id, witness));
                }
                Effect::ReadReady { id, .. }
                | Effect::ReadByLease { id, .. }
                | Effect::ReadFromApplied { id, .. } => {
                    let reply = self.answer_read(server, id, witness);
                    if let Some((answered, judgment)) = reply {
                        news.push(answered);
                        fallen = fallen.and(judgment);
                    }
                }
                Effect::SteppedDown { .. } => news.extend(self.forget(server.id())),
                Effect::ReadGivenUp { id } => {
                    news.extend(self.give_up(server.id(), |open| open.id == RequestId(id)));
                }
                _ => {}
            }
        }
        (news, fallen)
    }

    fn answer_write(
        &mut self,
        server: ServerId,
        entry: EntryId,
        witness: Witness<'_>,
    ) -> Option<EventKind> {
        let made = |open: &&OpenRequest| open.taken.contains(&(server, Some(entry)));
        let &OpenRequest { id, ask: Ask::Write(session, value), .. } =
            self.open.iter().find(made)?
        else {
            return None;
        };
        self.close(id);
        self.record_write(server, session, Some(entry.index), witness);
        Some(EventKind::Client(ClientEvent::Answered(server, value)))
    }

    /// A client was told that its write is done, which stands where it was applied first.
    pub(super) fn record_write(
        &mut self,
        server: ServerId,
        session: Option<ClientSession>,
        entry: Option<Index>,
        Witness { now, safety }: Witness<'_>,
    ) {
        let first = session.and_then(|session| safety?.place_of(session));
        if let Some(index) = first.or(entry) {
            self.record_answer(ClientAnswer { server, at: now, to_read: false, index });
        }
    }

    fn record_answer(&mut self, answer: ClientAnswer) {
        if self.furthest.is_none_or(|furthest| furthest.index < answer.index) {
            self.furthest = Some(answer);
        }
    }

    /// The answer for the client, and whether it could be told so.
    fn answer_read(
        &mut self,
        server: &Server,
        read: u64,
        Witness { now, safety }: Witness<'_>,
    ) -> Option<(EventKind, Result<(), Violation>)> {
        let known = self.request(RequestId(read))?.known;
        self.close(RequestId(read));
        let holds = server.volatile().state_machine.text();
        self.last_read = Some(holds.clone());
        let (server, index) = (server.id(), server.volatile().last_applied);
        let answer = ClientAnswer { server, at: now, to_read: true, index };
        self.record_answer(answer);
        let judgment = safety.map_or(Ok(()), |safety| safety.check_read(answer, known));
        let news = if judgment.is_ok() { ReadNews::Answered } else { ReadNews::Stale };
        Some((EventKind::Client(ClientEvent::Read(read, server, news(holds))), judgment))
    }

    /// A server lost or gave up its leadership: it doesn't know its clients any more. Those who
    /// try again wait for their time to do so.
    pub(super) fn forget(&mut self, server: ServerId) -> Vec<EventKind> {
        self.give_up(server, |_| true)
    }

    /// A server can't answer these clients any more.
    fn give_up(
        &mut self,
        server: ServerId,
        concerns: impl Fn(&OpenRequest) -> bool,
    ) -> Vec<EventKind> {
        let mut news = Vec::new();
        for open in self.open.iter_mut().filter(|open| concerns(open)) {
            let before = open.taken.len();
            open.taken.retain(|(taker, _)| *taker != server);
            if open.taken.len() < before && open.retry_at.is_none() {
                news.push(open.unanswered(server));
            }
        }
        self.open.retain(|open| !open.taken.is_empty() || open.retry_at.is_some());
        news
    }
}

impl OpenRequest {
    pub(super) fn unanswered(&self, server: ServerId) -> EventKind {
        match self.ask {
            Ask::Write(_, value) => EventKind::Client(ClientEvent::Unanswered(server, value)),
            Ask::Read | Ask::ReadHere => {
                EventKind::Client(ClientEvent::Read(self.id.0, server, ReadNews::Unanswered))
            }
        }
    }

    pub(super) fn sent_on(&self, server: ServerId, leader: ServerId) -> EventKind {
        match self.ask {
            Ask::Write(_, value) => EventKind::Client(ClientEvent::SentOn(server, leader, value)),
            Ask::Read | Ask::ReadHere => {
                EventKind::Client(ClientEvent::Read(self.id.0, server, ReadNews::SentOn(leader)))
            }
        }
    }

    pub(super) fn no_leader_known(&self, server: ServerId) -> EventKind {
        match self.ask {
            Ask::Write(_, value) => EventKind::Client(ClientEvent::NoLeaderKnown(server, value)),
            Ask::Read | Ask::ReadHere => {
                EventKind::Client(ClientEvent::Read(self.id.0, server, ReadNews::NoLeaderKnown))
            }
        }
    }

    pub(super) fn asks(&self, server: ServerId) -> EventKind {
        match self.ask {
            Ask::Write(_, value) => EventKind::Client(ClientEvent::Asked(server, value)),
            Ask::Read | Ask::ReadHere => {
                EventKind::Client(ClientEvent::Read(self.id.0, server, ReadNews::Asked))
            }
        }
    }

    pub(super) fn asks_again(&self, server: ServerId) -> EventKind {
        match self.ask {
            Ask::Write(Some(session), value) => {
                EventKind::Client(ClientEvent::AskedAgain(server, session, value))
            }
            _ => self.asks(server),
        }
    }

    pub(super) fn input(&self) -> Input<'static> {
        match self.ask {
            Ask::Write(None, value) => Input::Request(value),
            Ask::Write(Some(session), value) => Input::Command(session, value),
            Ask::Read => Input::Read(self.id.0),
            Ask::ReadHere => Input::ReadHere(self.id.0),
        }
    }
}
