//! A turn at a seat: the input that arrives, and what Raft does with it.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use cluster::{
    ClientEvent, Cluster, Command, Envelope, Event, EventKind, NetworkEvent, Next, ReadNews,
    ServerEvent,
};
use raft::{
    AppendEntries, AppendEntriesReply, Effect, Message, Server, ServerId, ServerSet, Timer,
};

use super::examiner::Examiner;
use super::question::{Answer, Call, Question};

/// An input that reaches a seat, and the questions about it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Turn {
    before: Rc<Cluster>,
    command: Command,
    server: ServerId,
    call: Call,
    events: Rc<[Event]>,
    questions: Vec<Question>,
}

/// Whether this command could bring something to one of these seats: a quick way to say no.
#[must_use]
pub fn may_reach(seats: ServerSet, cluster: &Cluster, command: &Command) -> bool {
    let note = |note| cluster.network().envelope(note).is_some_and(|note| seats.contains(note.to));
    match command {
        Command::Deliver(id) => note(*id),
        Command::Timeout(server) => seats.contains(*server),
        Command::Request(..) | Command::Read(_) => !seats.is_empty(),
        Command::Step => match cluster.next() {
            Some((_, Next::Envelope(id))) => note(id),
            Some((_, Next::Timer(server, timer))) => {
                timer == Timer::Election && seats.contains(server)
            }
            Some((_, Next::Client(_))) => !seats.is_empty(),
            Some((_, Next::Write(_))) | None => false,
        },
        _ => false,
    }
}

/// The receiving server and its input, if the event is such an arrival.
fn call(event: &Event) -> Option<(ServerId, Call)> {
    Some(match &event.kind {
        EventKind::Network(NetworkEvent::Delivered(note)) => {
            (note.to, Call::Envelope(note.clone()))
        }
        EventKind::Server(ServerEvent::TimedOut(server, Timer::Election)) => {
            (*server, Call::Timeout)
        }
        EventKind::Client(
            ClientEvent::Asked(server, value) | ClientEvent::AskedAgain(server, _, value),
        ) => (*server, Call::Request(*value)),
        EventKind::Client(ClientEvent::Read(_, server, ReadNews::Asked)) => (*server, Call::Read),
        _ => return None,
    })
}

impl Turn {
    /// The turn for the input that this command brings to one of these seats: to the first one, if
    /// a client is redirected. `None` if it brings nothing to any that is up.
    #[must_use]
    pub fn new(seats: ServerSet, before: &Rc<Cluster>, command: &Command) -> Option<Self> {
        if !may_reach(seats, before, command) {
            return None;
        }
        let mut after = Cluster::clone(before);
        let mut events = Vec::new();
        after.apply(command, &mut events).ok()?;
        let mut calls = events.iter().filter_map(call);
        let (server, call) = calls.find(|(server, _)| seats.contains(*server))?;
        let questions = Examiner {
            table: before,
            call: &call,
            before: before.node(server)?.up()?,
            after: after.node(server)?.up()?,
            events: &events,
        }
        .questions();
        let (before, command) = (before.clone(), command.clone());
        Some(Self { before, command, server, call, events: events.into(), questions })
    }

    /// The cluster before the thing comes to the seat.
    #[must_use]
    pub fn before(&self) -> &Rc<Cluster> {
        &self.before
    }

    /// The command that lets it come.
    #[must_use]
    pub fn command(&self) -> &Command {
        &self.command
    }

    /// The input that reaches the seat.
    #[must_use]
    pub fn call(&self) -> &Call {
        &self.call
    }

    /// The note that comes, if it is one.
    #[must_use]
    pub fn note(&self) -> Option<&Envelope> {
        match &self.call {
            Call::Envelope(note) => Some(note),
            _ => None,
        }
    }

    /// The server whose seat it comes to.
    #[must_use]
    pub fn server(&self) -> ServerId {
        self.server
    }

    /// The server as it is before.
    #[must_use]
    pub fn sheet(&self) -> Option<&Server> {
        self.before.node(self.server)?.server()
    }

    /// The events that Raft's answer makes.
    #[must_use]
    pub fn events(&self) -> &Rc<[Event]> {
        &self.events
    }

    /// The questions that the reader is asked.
    #[must_use]
    pub fn questions(&self) -> &[Question] {
        &self.questions
    }

    /// Whether it is one of the many notes that only say that all goes on: a heartbeat, or the
    /// answer to one, that changes nothing.
    #[must_use]
    pub fn is_routine(&self) -> bool {
        let is_daily = match self.note().map(|note| &note.message) {
            Some(Message::AppendEntries(AppendEntries { entries, .. })) => entries.is_empty(),
            Some(Message::AppendEntriesReply(AppendEntriesReply { accepted, .. })) => *accepted,
            _ => false,
        };
        let changes = |event: &Event| match &event.kind {
            EventKind::Server(ServerEvent::Acted(_, acted)) => {
                !matches!(acted.effect, Effect::TimerStarted { .. })
            }
            EventKind::Network(NetworkEvent::Delivered(_) | NetworkEvent::Sent(_)) => false,
            _ => true,
        };
        is_daily && !self.events.iter().any(changes)
    }

    /// Which of the answers, one a question, are right.
    #[must_use]
    pub fn marks(&self, answers: &[Answer]) -> Vec<bool> {
        let given = |nth: usize| answers.get(nth);
        let is_right = |(nth, question): (usize, &Question)| given(nth) == Some(&question.right);
        self.questions.iter().enumerate().map(is_right).collect()
    }

    /// A number for what is asked in which place: the same for the same, however often somebody
    /// goes back to before it. Another compiler may give other numbers; then what was counted and
    /// kept is counted once more.
    pub(super) fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        match &self.call {
            // A note has a number of its own, and another one in another future says when it left.
            Call::Envelope(note) => {
                (note.id, note.from, note.sent_at, &note.message).hash(&mut hasher);
            }
            // Anything else is told apart by when it comes.
            Call::Timeout => ("timeout", self.before.steps()).hash(&mut hasher),
            Call::Request(value) => ("request", value, self.before.steps()).hash(&mut hasher),
            Call::Read => ("read", self.before.steps()).hash(&mut hasher),
        }
        (&self.questions, self.server).hash(&mut hasher);
        hasher.finish()
    }
}
