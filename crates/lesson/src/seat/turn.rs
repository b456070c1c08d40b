//! [`Turn`]: one input to a seat, together with the questions about how Raft handles that input. A
//! *seat* is a server that the reader is acting as.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use cluster::{
    ClientEvent, Cluster, Command, Deviation, Envelope, Event, EventKind, NetworkEvent, Next,
    ReadEvent, ServerEvent,
};
use raft::{
    AppendEntries, AppendEntriesReply, Effect, Message, MessageKind, Server, ServerId, ServerSet,
    Timer,
};

use super::builder::QuestionBuilder;
use super::question::{Answer, Question, SeatInput, Topic};

const READ_INDEX: Answer = Answer::Message(Some(MessageKind::ReadIndex));
const HEARTBEATS: Answer = Answer::Message(Some(MessageKind::AppendEntries));

/// An input that reaches a seat, and the questions about it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Turn {
    before: Rc<Cluster>,
    command: Command,
    server: ServerId,
    input: SeatInput,
    events: Rc<[Event]>,
    questions: Vec<Question>,
}

/// Returns whether this command might deliver an input to one of the seats. This is a cheap filter
/// that avoids simulating the command.
#[must_use]
pub fn may_reach(seats: ServerSet, cluster: &Cluster, command: &Command) -> bool {
    let is_for_seat = |id| cluster.network().envelope(id).is_some_and(|it| seats.contains(it.to));
    match command {
        Command::Deliver(id) => is_for_seat(*id),
        Command::Timeout(server) => seats.contains(*server),
        Command::Request(..) | Command::Read(_) => !seats.is_empty(),
        Command::Step => match cluster.next() {
            Some((_, Next::Envelope(id))) => is_for_seat(id),
            Some((_, Next::Timer(server, timer))) => {
                timer == Timer::Election && seats.contains(server)
            }
            Some((_, Next::Client(_))) => !seats.is_empty(),
            Some((_, Next::Write(_))) | None => false,
        },
        _ => false,
    }
}

/// Returns the input that this event delivers, if any, and the server that receives it.
fn delivered_input(event: &Event) -> Option<(ServerId, SeatInput)> {
    Some(match &event.kind {
        EventKind::Network(NetworkEvent::Delivered(envelope)) => {
            (envelope.to, SeatInput::Envelope(envelope.clone()))
        }
        EventKind::Server(ServerEvent::TimedOut(server, Timer::Election)) => {
            (*server, SeatInput::Timeout)
        }
        EventKind::Client(
            ClientEvent::Requested(_, server, value) | ClientEvent::Retried(_, server, value, _),
        ) => (*server, SeatInput::Request(*value)),
        EventKind::Client(ClientEvent::Read(_, server, ReadEvent::Requested(_))) => {
            (*server, SeatInput::Read)
        }
        _ => return None,
    })
}

impl Turn {
    /// Creates the turn for the input that this command delivers to one of the seats. A client that
    /// is redirected may reach several seats, in which case only the first seat gets a turn.
    /// Returns `None` if no seat receives an input, or if that seat's server is not running.
    #[must_use]
    pub fn new(seats: ServerSet, before: &Rc<Cluster>, command: &Command) -> Option<Self> {
        if !may_reach(seats, before, command) {
            return None;
        }
        let mut after = Cluster::clone(before);
        let mut events = Vec::new();
        after.apply(command, &mut events).ok()?;
        let mut inputs = events.iter().filter_map(delivered_input);
        let (server, input) = inputs.find(|(server, _)| seats.contains(*server))?;
        let questions = QuestionBuilder {
            cluster: before,
            input: &input,
            before: before.node(server)?.up()?,
            after: after.node(server)?.up()?,
            events: &events,
        }
        .questions();
        let (before, command) = (before.clone(), command.clone());
        Some(Self { before, command, server, input, events: events.into(), questions })
    }

    /// Leaves out a follower's final question about `commitIndex` if no log has an entry to commit yet. The
    /// other questions keep their positions.
    #[must_use]
    pub fn without_premature_question(mut self) -> Self {
        let is_request = self.message().is_some_and(|it| !it.message.kind().is_reply());
        if is_request
            && self.before.nodes().iter().all(|node| node.persistent().log.last_index() == 0)
        {
            self.questions
                .pop_if(|it| it.topic == Topic::Commit && it.correct == Answer::Number(0));
        }
        self
    }

    /// Returns the cluster before the input arrives.
    #[must_use]
    pub fn before(&self) -> &Rc<Cluster> {
        &self.before
    }

    /// Returns the command that delivers the input.
    #[must_use]
    pub fn command(&self) -> &Command {
        &self.command
    }

    /// Returns the input that reaches the seat.
    #[must_use]
    pub fn input(&self) -> &SeatInput {
        &self.input
    }

    /// Returns the incoming message, or `None` if the input is not a message.
    #[must_use]
    pub fn message(&self) -> Option<&Envelope> {
        match &self.input {
            SeatInput::Envelope(envelope) => Some(envelope),
            _ => None,
        }
    }

    /// Returns the server that receives the input.
    #[must_use]
    pub fn server(&self) -> ServerId {
        self.server
    }

    /// Returns the server's state before the input arrives.
    #[must_use]
    pub fn state_before(&self) -> Option<&Server> {
        self.before.node(self.server)?.server()
    }

    /// Returns the events that result from handling the input.
    #[must_use]
    pub fn events(&self) -> &Rc<[Event]> {
        &self.events
    }

    /// Returns the questions for the reader.
    #[must_use]
    pub fn questions(&self) -> &[Question] {
        &self.questions
    }

    /// Returns whether the input is a heartbeat or heartbeat reply that changes nothing.
    #[must_use]
    pub fn is_routine(&self) -> bool {
        let is_heartbeat = match self.message().map(|envelope| &envelope.message) {
            Some(Message::AppendEntries(AppendEntries { entries, .. })) => entries.is_empty(),
            Some(Message::AppendEntriesReply(AppendEntriesReply { accepted, .. })) => *accepted,
            _ => false,
        };
        let changes = |event: &Event| match &event.kind {
            EventKind::Server(ServerEvent::Effect(_, step)) => {
                !matches!(step.effect, Effect::TimerStarted { .. })
            }
            EventKind::Network(NetworkEvent::Delivered(_) | NetworkEvent::Sent(_)) => false,
            _ => true,
        };
        is_heartbeat && !self.events.iter().any(changes)
    }

    /// Returns whether the server is a leader that, in this turn, starts confirming its leadership
    /// in order to serve a read. The paper does that with heartbeats (§8), whereas the simulator
    /// has a separate `ReadIndex` message.
    #[must_use]
    pub fn confirms_read(&self) -> bool {
        self.state_before().is_some_and(Server::is_leader)
            && self.questions.iter().any(|question| question.correct == READ_INDEX)
    }

    /// Returns whether the simulator can make the server respond to the input in this way. For
    /// example, it cannot make a server accept a request from a stale term.
    #[must_use]
    pub fn can_force(&self, deviation: Deviation) -> bool {
        let (mut trial, mut events) = (Cluster::clone(&self.before), Vec::new());
        let commands = [&Command::Deviate(self.server, deviation), &self.command];
        if commands.into_iter().any(|command| trial.apply(command, &mut events).is_err()) {
            return false;
        }
        let (mut replied, mut rejected) = (false, false);
        for event in &events {
            match &event.kind {
                EventKind::Network(NetworkEvent::Sent(envelope)) => {
                    replied |= envelope.message.kind().is_reply();
                }
                EventKind::Server(ServerEvent::Effect(_, step)) => {
                    rejected |= matches!(step.effect, Effect::Rejected { .. });
                }
                _ => {}
            }
        }
        match deviation {
            // A server with a slow disk replies only after its write has finished.
            Deviation::Yes => !rejected,
            Deviation::No => replied,
            Deviation::Silence => !replied,
        }
    }

    /// Grades the answers, one per question, and returns whether each is correct. If the turn
    /// [confirms a read](Self::confirms_read), answering with heartbeats instead of `ReadIndex`
    /// also counts as correct.
    #[must_use]
    pub fn grade(&self, answers: &[Answer]) -> Vec<bool> {
        let is_correct = |(nth, question): (usize, &Question)| match answers.get(nth) {
            Some(given) if *given == HEARTBEATS && question.correct == READ_INDEX => {
                self.confirms_read()
            }
            given => given == Some(&question.correct),
        };
        self.questions.iter().enumerate().map(is_correct).collect()
    }

    /// Returns a hash that identifies this turn. It stays the same when the reader rewinds and
    /// reaches the turn again. A build from a different compiler version may produce a different
    /// hash, in which case a turn that is already in the stored score can be counted again.
    pub(super) fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        match &self.input {
            // Another branch of the timeline can reuse a message ID, so hash the send time too.
            SeatInput::Envelope(envelope) => {
                (envelope.id, envelope.from, envelope.sent_at, &envelope.message).hash(&mut hasher);
            }
            // Other inputs are distinguished by the step at which they arrive.
            SeatInput::Timeout => ("timeout", self.before.steps()).hash(&mut hasher),
            SeatInput::Request(value) => ("request", value, self.before.steps()).hash(&mut hasher),
            SeatInput::Read => ("read", self.before.steps()).hash(&mut hasher),
        }
        (&self.questions, self.server).hash(&mut hasher);
        hasher.finish()
    }
}
