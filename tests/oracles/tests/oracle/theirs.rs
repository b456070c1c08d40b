//! Adapts a raft-rs server with in-memory storage to the differential test's `Node` interface.

use slog::{Logger, o};
use tikv_raft::eraftpb::{Entry, Message, MessageType};
use tikv_raft::storage::MemStorage;
use tikv_raft::{Config, INVALID_ID, NO_LIMIT, RawNode, StateRole};

use super::logged::Capture;
use super::node::{Envelope, Kind, Node, View};

/// The value written to `election_elapsed` before each step to detect a timer reset. The test never
/// ticks the clock, so the field changes only if raft-rs resets it to 0.
const NOT_STARTED: usize = 1;

/// A server and the values that it has applied since it started.
pub struct Theirs {
    node: RawNode<MemStorage>,
    storage: MemStorage,
    config: Config,
    applied: Vec<String>,
    timer_started: bool,
}

impl Node for Theirs {
    type Message = Message;

    fn start(id: usize, count: usize, one_by_one: bool) -> Self {
        let max_size_per_msg = if one_by_one { 0 } else { NO_LIMIT };
        let config = Config { id: id as u64, max_size_per_msg, ..Config::default() };
        let members: Vec<u64> = (1..=count as u64).collect();
        let storage = MemStorage::new_with_conf_state((members, Vec::new()));
        let node = node(&config, &storage);
        Self { node, storage, config, applied: Vec::new(), timer_started: false }
    }

    fn restart(&mut self) {
        // In Figure 2, `commitIndex` is not persistent.
        self.storage.wl().mut_hard_state().commit = 0;
        self.node = node(&self.config, &self.storage);
        self.applied.clear();
    }

    fn time_out(&mut self) -> Vec<Envelope<Message>> {
        self.step(|node| node.campaign().expect("campaigning never fails"))
    }

    fn heartbeat(&mut self) -> Vec<Envelope<Message>> {
        self.step(RawNode::ping)
    }

    fn submit(&mut self, value: &str) -> Vec<Envelope<Message>> {
        let data = value.as_bytes().to_vec();
        self.step(|node| node.propose(Vec::new(), data).expect("a leader accepts requests"))
    }

    fn receive(&mut self, envelope: &Envelope<Message>) -> Vec<Envelope<Message>> {
        let message = envelope.message.clone();
        self.step(|node| node.step(message).expect("messages between members are never rejected"))
    }

    fn view(&self) -> View {
        let raft = &self.node.raft;
        let entries = raft.raft_log.all_entries();
        View {
            leads: self.leads(),
            is_candidate: raft.state == StateRole::Candidate,
            term: raft.term,
            vote: server(raft.vote),
            leader: server(raft.leader_id),
            log: entries.iter().map(|entry| (entry.term, value(entry))).collect(),
            commit: raft.raft_log.committed,
            applied: self.applied.clone(),
            matches: self.matches(),
            timer_started: self.timer_started,
        }
    }

    fn clear_timer_flag(&mut self) {
        self.timer_started = false;
    }

    fn follows_without_vote(&self, term: u64) -> bool {
        let raft = &self.node.raft;
        raft.term == term && raft.vote == INVALID_ID && raft.leader_id != INVALID_ID
    }

    fn term(&self) -> u64 {
        self.node.raft.term
    }

    fn leads(&self) -> bool {
        self.node.raft.state == StateRole::Leader
    }
}

impl Theirs {
    fn step(&mut self, action: impl FnOnce(&mut RawNode<MemStorage>)) -> Vec<Envelope<Message>> {
        self.node.raft.election_elapsed = NOT_STARTED;
        action(&mut self.node);
        self.timer_started |= self.node.raft.election_elapsed != NOT_STARTED;
        let mut sent = Vec::new();
        while self.node.has_ready() {
            sent.extend(self.process_ready());
        }
        sent.into_iter().map(envelope).collect()
    }

    /// Persists and applies whatever is ready, and returns the messages to send.
    fn process_ready(&mut self) -> Vec<Message> {
        let mut ready = self.node.ready();
        let mut sent = ready.take_messages();
        self.apply(&ready.take_committed_entries());
        self.storage.wl().append(ready.entries()).expect("the entries are consecutive");
        if let Some(hard_state) = ready.hs() {
            self.storage.wl().set_hardstate(hard_state.clone());
        }
        sent.extend(ready.take_persisted_messages());
        let mut light = self.node.advance(ready);
        sent.extend(light.take_messages());
        self.apply(&light.take_committed_entries());
        self.node.advance_apply();
        sent
    }

    fn apply(&mut self, entries: &[Entry]) {
        self.applied.extend(entries.iter().map(value).filter(|value| !value.is_empty()));
    }

    fn matches(&self) -> Vec<u64> {
        let (own_id, progress) = (self.node.raft.id, self.node.raft.prs());
        let match_index_of =
            |id: u64| progress.get(id).expect("raft-rs tracks every member").matched;
        let ids = 1..=progress.conf().voters().ids().len() as u64;
        if !self.leads() {
            return Vec::new();
        }
        ids.map(|id| if id == own_id { 0 } else { match_index_of(id) }).collect()
    }
}

fn node(config: &Config, storage: &MemStorage) -> RawNode<MemStorage> {
    let logger = Logger::root(Capture, o!());
    RawNode::new(config, storage.clone(), &logger).expect("the config is valid")
}

fn server(id: u64) -> Option<usize> {
    (id != INVALID_ID).then_some(id as usize)
}

fn value(entry: &Entry) -> String {
    String::from_utf8(entry.data.to_vec()).expect("the schedule's values are text")
}

/// Wraps a message, clearing the commit index that raft-rs adds to election messages.
fn envelope(mut message: Message) -> Envelope<Message> {
    let kind = kind(&message);
    if !matches!(kind, Kind::Replication { .. }) {
        message.commit = 0;
        message.commit_term = 0;
    }
    Envelope { from: message.from as usize, to: message.to as usize, kind, message }
}

fn kind(message: &Message) -> Kind {
    let term = message.term;
    match message.get_msg_type() {
        MessageType::MsgRequestVote => Kind::RequestVote { term },
        MessageType::MsgRequestVoteResponse => Kind::Vote { term, granted: !message.reject },
        _ => Kind::Replication { term },
    }
}
