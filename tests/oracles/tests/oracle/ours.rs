//! Adapts this project's Raft server to the differential test's `Node` interface.

use raft::{
    Config, Effect, Input, Message, Payload, Persistent, Reason, RequestVote, RequestVoteReply,
    Role, Server, ServerId, ServerSet, StepEvent, Timer, Value,
};
use rand_pcg::Pcg32;

use super::node::{Envelope, Kind, Node, View};

/// A server and the values that it has applied since it started.
pub struct Ours {
    server: Server,
    members: ServerSet,
    config: Config,
    applied: Vec<String>,
    timer_started: bool,
}

impl Node for Ours {
    type Message = Message;

    fn start(id: usize, count: usize, one_by_one: bool) -> Self {
        let max_entries = if one_by_one { 1 } else { usize::MAX };
        // Turn off leader stickiness (§6), because raft-rs enables it only with CheckQuorum.
        let leader_stickiness = false;
        let config = Config { no_op: true, max_entries, leader_stickiness, ..Config::default() };
        let members = ServerSet::first(count);
        let random = Pcg32::new(id as u64, 1);
        let server =
            Server::start(server_id(id), members, config, Persistent::default(), random, 0);
        Self { server, members, config, applied: Vec::new(), timer_started: false }
    }

    fn restart(&mut self) {
        let id = self.server.id();
        let (persistent, random) = self.server.clone().crash();
        self.server = Server::start(id, self.members, self.config, persistent, random, 0);
        self.applied.clear();
    }

    fn time_out(&mut self) -> Vec<Envelope<Message>> {
        self.step(Input::Timer(Timer::Election))
    }

    fn heartbeat(&mut self) -> Vec<Envelope<Message>> {
        self.step(Input::Timer(Timer::Heartbeat))
    }

    fn submit(&mut self, value: &str) -> Vec<Envelope<Message>> {
        self.step(Input::Request(Value::new(value).expect("the value is valid")))
    }

    fn receive(&mut self, envelope: &Envelope<Message>) -> Vec<Envelope<Message>> {
        self.step(Input::Receive { from: server_id(envelope.from), message: &envelope.message })
    }

    fn view(&self) -> View {
        let persistent = self.server.persistent();
        let value = |payload: Payload| payload.value().map_or("", Value::as_str).to_owned();
        View {
            leads: self.leads(),
            is_candidate: matches!(self.server.role(), Role::Candidate(_)),
            term: persistent.current_term,
            vote: persistent.voted_for.map(ServerId::number),
            leader: self.leader(),
            log: persistent.log.entries().map(|e| (e.term, value(e.payload))).collect(),
            commit: self.server.volatile().commit_index,
            applied: self.applied.clone(),
            matches: self.matches(),
            timer_started: self.timer_started,
        }
    }

    fn clear_timer_flag(&mut self) {
        self.timer_started = false;
    }

    fn follows_without_vote(&self, term: u64) -> bool {
        let persistent = self.server.persistent();
        persistent.current_term == term && persistent.voted_for.is_none() && self.leader().is_some()
    }

    fn term(&self) -> u64 {
        self.server.current_term()
    }

    fn leads(&self) -> bool {
        self.server.is_leader()
    }
}

impl Ours {
    fn step(&mut self, input: Input<'_>) -> Vec<Envelope<Message>> {
        let mut events = Vec::new();
        self.server.step(0, input, &mut events);
        events.into_iter().filter_map(|event| self.observe(event)).collect()
    }

    /// Records timer resets and applied values, and returns the message to send, if any.
    fn observe(&mut self, event: StepEvent) -> Option<Envelope<Message>> {
        match event.effect {
            Effect::TimerStarted { .. } => self.timer_started = true,
            Effect::Applied { payload: Payload::Value(value), .. } => {
                self.applied.push(value.as_str().to_owned());
            }
            // raft-rs does not reply to a request from an earlier term, so drop our rejection.
            Effect::Sent { reason: Some(reason), .. }
                if matches!(*reason, Reason::StaleTerm { .. }) => {}
            Effect::Sent { to, message, .. } => {
                let (from, to) = (self.server.id().number(), to.number());
                return Some(Envelope { from, to, kind: kind(&message), message });
            }
            _ => {}
        }
        None
    }

    fn leader(&self) -> Option<usize> {
        match self.server.role() {
            Role::Follower { leader, .. } => leader.map(ServerId::number),
            Role::Leader(_) => Some(self.server.id().number()),
            _ => None,
        }
    }

    fn matches(&self) -> Vec<u64> {
        let own_id = self.server.id();
        let Some(leader) = self.server.role().as_leader() else { return Vec::new() };
        let match_index_of = |server: ServerId| leader.progress[server.slot()].match_index;
        self.members
            .iter()
            .map(|server| if server == own_id { 0 } else { match_index_of(server) })
            .collect()
    }
}

fn server_id(number: usize) -> ServerId {
    ServerId::new(number).expect("server numbers are between 1 and 9")
}

fn kind(message: &Message) -> Kind {
    match *message {
        Message::RequestVote(RequestVote { term, .. }) => Kind::RequestVote { term },
        Message::RequestVoteReply(RequestVoteReply { term, granted }) => {
            Kind::Vote { term, granted }
        }
        _ => Kind::Replication { term: message.term() },
    }
}
