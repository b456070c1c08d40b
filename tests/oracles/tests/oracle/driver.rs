//! Drives a cluster of either implementation (ours or raft-rs) through partitions, crashes and
//! message exchanges. An *exchange* delivers messages in rounds: first those in flight, then the
//! messages that they caused, and so on.

use super::node::{Envelope, Kind, Node, View};
use super::schedule::{Action, Delivery, Order, Rounds};

/// The maximum number of delayed vote requests and votes. Beyond that, the oldest are lost.
const MAX_LATE: usize = 16;

/// The number of replication messages kept for redelivery. These messages are not compared, because
/// they differ between the implementations.
const MAX_COPIES: usize = 48;

/// The number of rounds after which an exchange counts as endless.
const MAX_ROUNDS: usize = 1_000;

/// The number of rounds from the start of an election to the first acknowledgments: vote requests,
/// votes, the leader's first entries and their replies.
const FIRST_ROUNDS: usize = 4;

/// The number of heartbeat rounds: one to replicate the entries and one to announce their commit.
const HEARTBEAT_ROUNDS: usize = 2;

/// A cluster of one implementation.
pub struct Driver<N: Node> {
    servers: Vec<N>,
    up: Vec<bool>,
    /// Each server's side of the partition.
    sides: Vec<u8>,
    in_flight: Vec<Envelope<N::Message>>,
    /// The delayed vote requests and votes.
    late: Vec<Envelope<N::Message>>,
    /// Copies of the latest replication messages between leaders and followers.
    copies: Vec<Envelope<N::Message>>,
    /// The number of client requests so far.
    requests: usize,
}

impl<N: Node> Driver<N> {
    pub fn new(count: usize, one_by_one: bool) -> Self {
        Self {
            servers: (1..=count).map(|id| N::start(id, count, one_by_one)).collect(),
            up: vec![true; count],
            sides: vec![0; count],
            in_flight: Vec::new(),
            late: Vec::new(),
            copies: Vec::new(),
            requests: 0,
        }
    }

    pub fn views(&self) -> Vec<View> {
        self.servers.iter().map(N::view).collect()
    }

    pub fn is_up(&self, id: usize) -> bool {
        self.up[id - 1]
    }

    /// Returns whether two servers are on the same side of the partition.
    pub fn are_connected(&self, a: usize, b: usize) -> bool {
        self.sides[a - 1] == self.sides[b - 1]
    }

    pub fn clear_timer_flag(&mut self) {
        self.servers.iter_mut().for_each(N::clear_timer_flag);
    }

    /// Returns the delayed vote requests and votes in a form that both implementations share.
    pub fn late(&self) -> Vec<(usize, usize, Kind)> {
        self.late.iter().map(|envelope| (envelope.from, envelope.to, envelope.kind)).collect()
    }

    /// Applies an action. Crashed servers do nothing.
    pub fn apply(&mut self, action: &Action) {
        match action {
            Action::Elect { candidates, delivery } => {
                let candidates: Vec<usize> = candidates.iter().map(|&n| self.server(n)).collect();
                let rounds = self.comparable_rounds(delivery.rounds, &candidates);
                candidates.into_iter().for_each(|candidate| self.time_out(candidate));
                let overtaking = delivery.has_overtaking();
                self.exchange(&Delivery { rounds, overtaking, ..delivery.clone() });
            }
            Action::Request { target, count, delivery } => {
                self.settle(&delivery.order);
                self.request(*target, *count);
                self.exchange(delivery);
            }
            Action::Late { which, copy, order } => {
                self.send_late(*which, *copy);
                self.exchange(&Delivery::reliable(order.clone()));
            }
            Action::Settle { order } => {
                self.redeliver();
                self.exchange(&Delivery::reliable(order.clone()));
            }
            Action::Crash { target } => self.crash(self.server(*target)),
            Action::CrashLeader { target } => {
                if let Some(leader) = self.leader(*target) {
                    self.crash(leader);
                }
            }
            Action::Restart { target } => {
                let server = self.server(*target);
                self.up[server - 1] = true;
            }
            Action::Split { sides } => self.sides = sides[..self.sides.len()].to_vec(),
            Action::Heal => self.sides.fill(0),
        }
        if let Some(order) = action.settled_in() {
            self.settle(order);
        }
    }

    fn server(&self, number: usize) -> usize {
        1 + number % self.servers.len()
    }

    /// Picks one of the running leaders.
    fn leader(&self, number: usize) -> Option<usize> {
        let leads = |&id: &usize| self.is_up(id) && self.servers[id - 1].leads();
        let leaders: Vec<usize> = (1..=self.servers.len()).filter(leads).collect();
        (!leaders.is_empty()).then(|| leaders[number % leaders.len()])
    }

    /// Returns the number of rounds to deliver in an election. An exchange may be cut short only
    /// where both implementations are at the same point after each round. That is always true for
    /// the first [`FIRST_ROUNDS`], and later only if no log is more than one entry behind a
    /// candidate's.
    fn comparable_rounds(&self, rounds: Rounds, candidates: &[usize]) -> Rounds {
        let views = self.views();
        let is_near = |log: &[(u64, String)], candidate: &usize| {
            let theirs = &views[candidate - 1].log;
            theirs.starts_with(log) && theirs.len() <= log.len() + 1
        };
        let are_near = || views.iter().all(|view| candidates.iter().all(|c| is_near(&view.log, c)));
        match rounds {
            Rounds::First(count) if count > FIRST_ROUNDS && !are_near() => Rounds::All,
            _ => rounds,
        }
    }

    fn time_out(&mut self, id: usize) {
        if self.is_up(id) {
            let sent = self.servers[id - 1].time_out();
            self.in_flight.extend(sent);
        }
    }

    fn request(&mut self, target: usize, count: usize) {
        let Some(leader) = self.leader(target) else { return };
        for _ in 0..count {
            self.requests += 1;
            let sent = self.servers[leader - 1].submit(&format!("v{}", self.requests));
            self.in_flight.extend(sent);
        }
    }

    fn send_late(&mut self, which: usize, copy: bool) {
        if self.late.is_empty() {
            return;
        }
        let slot = which % self.late.len();
        let envelope = self.late[slot].clone();
        if !copy {
            self.late.remove(slot);
        }
        self.in_flight.push(envelope);
    }

    /// Crashes a server. It loses its volatile state now and receives nothing until it is
    /// restarted.
    fn crash(&mut self, id: usize) {
        if self.is_up(id) {
            self.up[id - 1] = false;
            self.servers[id - 1].restart();
        }
    }

    /// Sends heartbeats without losses until every reachable server is up to date.
    fn settle(&mut self, order: &Order) {
        for _ in 0..HEARTBEAT_ROUNDS {
            for id in 1..=self.servers.len() {
                if self.is_up(id) && self.servers[id - 1].leads() {
                    let sent = self.servers[id - 1].heartbeat();
                    self.in_flight.extend(sent);
                }
            }
            self.exchange(&Delivery::reliable(order.clone()));
        }
    }

    /// Redelivers the old replication messages that cannot make the implementations diverge. A
    /// message from an earlier term is safe because it must be ignored. A message between a leader
    /// and a connected follower is safe because the next heartbeats bring both clusters to the same
    /// state.
    fn redeliver(&mut self) {
        let can_redeliver = |envelope: &&Envelope<N::Message>| {
            let Kind::Replication { term } = envelope.kind else { return false };
            let leads = |id: usize| self.servers[id - 1].leads();
            let (from, to) = (envelope.from, envelope.to);
            let connected = self.is_up(from) && self.is_up(to) && self.are_connected(from, to);
            let term_of = |id: usize| self.servers[id - 1].term();
            let in_term = connected && term_of(from) == term && term_of(to) == term;
            term < term_of(to) || in_term && (leads(from) || leads(to))
        };
        let copies: Vec<_> = self.copies.iter().filter(can_redeliver).cloned().collect();
        self.in_flight.extend(copies);
    }

    /// Delivers messages in rounds, each consisting of the messages that the previous round
    /// produced. Anything still in flight after the last round is delayed or lost.
    fn exchange(&mut self, delivery: &Delivery) {
        let (limit, mut copies) = match delivery.rounds {
            Rounds::All => (MAX_ROUNDS, delivery.copies),
            Rounds::First(count) => (count, 0),
        };
        for _ in 0..limit {
            let mut round = std::mem::take(&mut self.in_flight);
            if round.is_empty() {
                return;
            }
            if delivery.has_overtaking() {
                round.reverse();
            }
            round.sort_by_key(|envelope| delivery.order.key(envelope.from, envelope.to));
            for envelope in round {
                if copies > 0 && matches!(envelope.kind, Kind::Replication { .. }) {
                    copies -= 1;
                    self.in_flight.push(envelope.clone());
                }
                self.deliver(envelope, delivery);
            }
        }
        assert!(delivery.rounds != Rounds::All, "the exchange never ended");
        self.in_flight.sort_by_key(|envelope| delivery.order.key(envelope.from, envelope.to));
        for envelope in std::mem::take(&mut self.in_flight) {
            self.delay(envelope);
        }
    }

    fn deliver(&mut self, envelope: Envelope<N::Message>, delivery: &Delivery) {
        if delivery.losses.hit(envelope.from, envelope.to) {
            return self.delay(envelope);
        }
        let lost = !self.is_up(envelope.to) || !self.are_connected(envelope.from, envelope.to);
        if !lost && !self.is_blocked(&envelope) {
            let sent = self.servers[envelope.to - 1].receive(&envelope);
            self.in_flight.extend(sent);
        }
        if matches!(envelope.kind, Kind::Replication { .. }) {
            push_bounded(&mut self.copies, envelope, MAX_COPIES);
        }
    }

    /// Returns whether this is a vote request that the two implementations would answer
    /// differently.
    fn is_blocked(&self, envelope: &Envelope<N::Message>) -> bool {
        match envelope.kind {
            Kind::RequestVote { term } => self.servers[envelope.to - 1].follows_without_vote(term),
            Kind::Vote { .. } | Kind::Replication { .. } => false,
        }
    }

    /// Delays an election message. A replication message is lost instead, although a copy is kept
    /// for redelivery.
    fn delay(&mut self, envelope: Envelope<N::Message>) {
        match envelope.kind {
            Kind::RequestVote { .. } | Kind::Vote { .. } => {
                push_bounded(&mut self.late, envelope, MAX_LATE)
            }
            Kind::Replication { .. } => push_bounded(&mut self.copies, envelope, MAX_COPIES),
        }
    }
}

/// Pushes an item, dropping the oldest if the list exceeds `limit`.
fn push_bounded<T>(list: &mut Vec<T>, item: T, limit: usize) {
    list.push(item);
    if list.len() > limit {
        list.remove(0);
    }
}
