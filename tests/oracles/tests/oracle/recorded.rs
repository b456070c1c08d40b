//! Tests the trace checker against an independent implementation. It runs raft-rs on random
//! schedules, and the checker must find no violation.

use std::cell::RefCell;
use std::collections::BTreeSet;

use proptest::prelude::*;
use test_support::cases::cases;
use tikv_raft::eraftpb::{Message, MessageType};
use trace_check::{
    Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole,
    ObservedRpc, ObservedState, TraceChecker, TraceOptions,
};

use super::driver::Driver;
use super::node::{Envelope, Node, View};
use super::schedule::schedules;
use super::theirs::Theirs;

thread_local! {
    /// The checker for the cluster under test.
    static CHECKER: RefCell<TraceChecker> = RefCell::default();
}

proptest! {
    #![proptest_config(cases(1_000))]

    #[test]
    fn raft_rs_traces_violate_no_rule(schedule in schedules(20..80)) {
        CHECKER.take();
        let options = TraceOptions::of("no-op, batches, etcd").expect("the options are valid");
        CHECKER.with_borrow_mut(|checker| checker.allow(options));
        let mut driver = Driver::<Recorded>::new(schedule.servers, schedule.one_by_one);
        schedule.actions.iter().for_each(|action| driver.apply(action));
    }
}

/// A raft-rs server that reports each step to the trace checker.
struct Recorded {
    server: Theirs,
    id: usize,
    members: BTreeSet<String>,
}

impl Recorded {
    fn report(&self, event: ObservedEvent) {
        let View { leads, is_candidate, term, vote, log, commit, .. } = self.server.view();
        let role = match (leads, is_candidate) {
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
        let violations = CHECKER.with_borrow_mut(|checker| checker.observe(&observation));
        assert!(violations.is_empty(), "{observation:?}\n{violations:?}");
    }
}

impl Node for Recorded {
    type Message = Message;

    fn start(id: usize, count: usize, one_by_one: bool) -> Self {
        let server = Theirs::start(id, count, one_by_one);
        let members = (1..=count).map(|member| member.to_string()).collect();
        let recorded = Self { server, id, members };
        recorded.report(ObservedEvent::Restarted);
        recorded
    }

    fn restart(&mut self) {
        self.server.restart();
        self.report(ObservedEvent::Restarted);
    }

    fn time_out(&mut self) -> Vec<Envelope<Message>> {
        let term = self.term();
        let sent = self.server.time_out();
        // A leader has no election timeout.
        let is_candidate = self.term() > term;
        self.report(if is_candidate { ObservedEvent::TimedOut } else { ObservedEvent::Other });
        sent
    }

    fn heartbeat(&mut self) -> Vec<Envelope<Message>> {
        let sent = self.server.heartbeat();
        self.report(ObservedEvent::Other);
        sent
    }

    fn submit(&mut self, value: &str) -> Vec<Envelope<Message>> {
        let sent = self.server.submit(value);
        self.report(ObservedEvent::Other);
        sent
    }

    fn receive(&mut self, envelope: &Envelope<Message>) -> Vec<Envelope<Message>> {
        let sent = self.server.receive(envelope);
        self.report(ObservedEvent::Received(observed_message(&envelope.message)));
        sent
    }

    fn view(&self) -> View {
        self.server.view()
    }

    fn clear_timer_flag(&mut self) {
        self.server.clear_timer_flag();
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
    let entry = Some(ObservedEntryId { term: message.log_term, index: message.index });
    let rpc = match message.get_msg_type() {
        MessageType::MsgRequestVote => ObservedRpc::RequestVote { last: entry },
        MessageType::MsgRequestVoteResponse => {
            ObservedRpc::RequestVoteReply { granted: !message.reject }
        }
        MessageType::MsgAppend => ObservedRpc::AppendEntries {
            prev: entry,
            entries: Some(message.entries.iter().map(|entry| entry.term).collect()),
            commit: Some(message.commit),
        },
        MessageType::MsgAppendResponse => ObservedRpc::AppendEntriesReply {
            success: !message.reject,
            match_index: Some(message.index),
        },
        // raft-rs has separate message types for heartbeats.
        _ => ObservedRpc::Other,
    };
    let [from, to] = [message.from, message.to].map(|server| server.to_string());
    ObservedMessage { id: None, from, to, term: Some(message.term), rpc }
}
