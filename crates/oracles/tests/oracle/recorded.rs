//! The crate `raft` as somebody else's Raft: its servers tell a trace, which has to break no rule.

use std::cell::RefCell;
use std::collections::BTreeSet;

use observed::{
    Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState, Place, TraceChecker, TraceOptions,
};
use proptest::prelude::*;
use test_support::cases::cases;
use tikv_raft::eraftpb::{Message, MessageType};

use super::node::{Envelope, Node, View};
use super::schedule::schedules;
use super::table::Table;
use super::theirs::Theirs;

thread_local! {
    /// Follows the servers of one table.
    static CHECKER: RefCell<TraceChecker> = RefCell::default();
}

proptest! {
    #![proptest_config(cases(1_000))]

    #[test]
    fn the_traces_of_the_crate_raft_break_no_rule(schedule in schedules(20..80)) {
        CHECKER.take();
        let options = TraceOptions::of("no-op, batches, etcd").expect("these are options");
        CHECKER.with_borrow_mut(|checker| checker.allow(options));
        let mut table = Table::<Recorded>::new(schedule.servers, schedule.one_by_one);
        schedule.acts.iter().for_each(|act| table.carry_out(act));
    }
}

/// A server that tells of each step.
struct Recorded {
    server: Theirs,
    id: usize,
    members: BTreeSet<String>,
}

impl Recorded {
    fn tell(&self, event: ObservedEvent) {
        let View { leads, stands, term, vote, log, commit, .. } = self.server.view();
        let role = match (leads, stands) {
            (true, _) => ObservedRole::Leader,
            (_, true) => ObservedRole::Candidate,
            _ => ObservedRole::Follower,
        };
        let terms = log.iter().map(|(term, _)| *term).collect();
        let state = ObservedState {
            term: Some(term),
            role: Some(role),
            voted_for: Some(vote.map(|server| server.to_string())),
            log: Some(ObservedLog { first: 1, terms }.into()),
            commit: Some(commit),
            members: vec![self.members.clone()],
            ..ObservedState::default()
        };
        let observation = Observation { server: self.id.to_string(), event, state };
        let breaches = CHECKER.with_borrow_mut(|checker| checker.observe(&observation));
        assert!(breaches.is_empty(), "{observation:?}\n{breaches:?}");
    }
}

impl Node for Recorded {
    type Message = Message;

    fn start(id: usize, count: usize, one_by_one: bool) -> Self {
        let server = Theirs::start(id, count, one_by_one);
        let members = (1..=count).map(|member| member.to_string()).collect();
        let recorded = Self { server, id, members };
        recorded.tell(ObservedEvent::Restarted);
        recorded
    }

    fn restart(&mut self) {
        self.server.restart();
        self.tell(ObservedEvent::Restarted);
    }

    fn run_out(&mut self) -> Vec<Envelope<Message>> {
        let term = self.term();
        let sent = self.server.run_out();
        // A leader has no election timeout.
        let stands = self.term() > term;
        self.tell(if stands { ObservedEvent::TimedOut } else { ObservedEvent::Other });
        sent
    }

    fn beat(&mut self) -> Vec<Envelope<Message>> {
        let sent = self.server.beat();
        self.tell(ObservedEvent::Other);
        sent
    }

    fn ask(&mut self, value: &str) -> Vec<Envelope<Message>> {
        let sent = self.server.ask(value);
        self.tell(ObservedEvent::Other);
        sent
    }

    fn receive(&mut self, envelope: &Envelope<Message>) -> Vec<Envelope<Message>> {
        let sent = self.server.receive(envelope);
        self.tell(ObservedEvent::Received(observed_message(&envelope.message)));
        sent
    }

    fn view(&self) -> View {
        self.server.view()
    }

    fn look_away(&mut self) {
        self.server.look_away();
    }

    fn follows_without_vote(&self, term: u64) -> bool {
        self.server.follows_without_vote(term)
    }

    fn term(&self) -> u64 {
        self.server.term()
    }

    fn leads(&self) -> bool {
        self.server.leads()
    }
}

fn observed_message(message: &Message) -> ObservedMessage {
    let place = Some(Place { term: message.log_term, index: message.index });
    let rpc = match message.get_msg_type() {
        MessageType::MsgRequestVote => ObservedRpc::RequestVote { last: place },
        MessageType::MsgRequestVoteResponse => {
            ObservedRpc::RequestVoteReply { granted: !message.reject }
        }
        MessageType::MsgAppend => ObservedRpc::AppendEntries {
            prev: place,
            entries: Some(message.entries.iter().map(|entry| entry.term).collect()),
            commit: Some(message.commit),
        },
        MessageType::MsgAppendResponse => ObservedRpc::AppendEntriesReply {
            success: !message.reject,
            match_index: Some(message.index),
        },
        // Heartbeats are messages of their own there.
        _ => ObservedRpc::Other,
    };
    let [from, to] = [message.from, message.to].map(|server| server.to_string());
    ObservedMessage { id: None, from, to, term: Some(message.term), rpc }
}
