//! A harness for testing a single Raft server, `S1`, without the simulator. The test stands in for
//! the rest of the cluster: it feeds messages to `S1` and inspects the responses.
//!
//! Other servers are referred to by number, so `2` means S2. A method that steps the server returns
//! the messages that the server sent. Each message is paired with the number of its receiver.

use raft::{
    Config, Effect, Index, Input, Leader, Message, Micros, Persistent, Role, RoleKind, Rule,
    Server, ServerId, ServerSet, StepEvent, Term, Timer,
};
use rand_pcg::Pcg32;

use super::{granted, s, terms, value};

/// Server `S1` and the events of its last step.
#[derive(Clone)]
pub struct TestServer {
    pub server: Server,
    pub now: Micros,
    pub step_events: Vec<StepEvent>,
    members: ServerSet,
    config: Config,
}

impl TestServer {
    /// Starts `S1` in a cluster of `count` servers, with an empty state.
    pub fn new(count: usize) -> Self {
        Self::with(count, Persistent::default())
    }

    /// Starts `S1` with the given persistent state.
    pub fn with(count: usize, persistent: Persistent) -> Self {
        Self::seeded(1, count, Config::default(), persistent)
    }

    /// Starts `S1` with the given settings and persistent state.
    pub fn configured(count: usize, config: Config, persistent: Persistent) -> Self {
        Self::seeded(1, count, config, persistent)
    }

    /// Starts `S1`, using `seed` to randomize its election timeouts.
    pub fn seeded(seed: u64, count: usize, config: Config, persistent: Persistent) -> Self {
        let members = ServerSet::first(count);
        let random = Pcg32::new(seed, 1);
        let server = Server::start(s(1), members, config, persistent, random, 0);
        Self { server, now: 0, step_events: Vec::new(), members, config }
    }

    /// Returns `S1` as the newly elected leader of `term`. `log` gives the term of each entry.
    pub fn leader(count: usize, term: Term, log: &[Term]) -> Self {
        Self::configured_leader(count, Config::default(), term, log)
    }

    /// Returns `S1` as a newly elected leader, like `leader`, but with the given settings.
    pub fn configured_leader(count: usize, config: Config, term: Term, log: &[Term]) -> Self {
        let persistent = super::persistent_state(term - 1, None, log);
        let mut harness = Self::configured(count, config, persistent);
        harness.fire(Timer::Election);
        for voter in 2..=count / 2 + 1 {
            harness.receive(voter, granted(term));
        }
        assert_eq!((harness.server.is_leader(), harness.term()), (true, term));
        harness
    }

    /// Returns `S1` as a candidate in `term`. `log` gives the term of each entry.
    pub fn candidate(count: usize, term: Term, log: &[Term]) -> Self {
        let mut harness = Self::with(count, super::persistent_state(term - 1, None, log));
        harness.fire(Timer::Election);
        assert_eq!((harness.role(), harness.term()), (RoleKind::Candidate, term));
        harness
    }

    /// Starts `S1` as a server that is joining a cluster and does not know its members yet.
    pub fn joining() -> Self {
        Self::new(0)
    }

    /// Delivers a reply in which `follower` acknowledges the entire log.
    pub fn ack_all(&mut self, follower: usize) -> Vec<(usize, Message)> {
        let last = self.server.persistent().log.last_index();
        self.receive(follower, super::accepted(self.term(), last))
    }

    /// Requests a membership change that makes the given servers the new set of voters.
    pub fn change(&mut self, numbers: &[usize]) -> Vec<(usize, Message)> {
        self.step(Input::ChangeMembers(super::servers(numbers)))
    }

    /// Returns the log entries after the snapshot, as text.
    pub fn entries(&self) -> Vec<String> {
        self.server.persistent().log.entries().map(ToString::to_string).collect()
    }

    /// Returns the last index that the snapshot covers.
    pub fn snapshot(&self) -> Index {
        self.server.persistent().log.start().index
    }

    /// Steps the server and returns the messages that it sent.
    pub fn step(&mut self, input: Input<'_>) -> Vec<(usize, Message)> {
        self.step_events.clear();
        self.server.step(self.now, input, &mut self.step_events);
        self.sent()
    }

    /// Delivers a message.
    pub fn receive(&mut self, from: usize, message: Message) -> Vec<(usize, Message)> {
        self.step(Input::Receive { from: s(from), message: &message })
    }

    /// Delivers a reply in which `follower` rejects an `AppendEntries`. The reply says that the
    /// consistency check failed at `nextIndex` − 1, using `S1`'s current `nextIndex` for that
    /// follower.
    pub fn receive_rejection(&mut self, follower: usize, term: Term) -> Vec<(usize, Message)> {
        let leader = self.server.role().as_leader();
        let next = leader.map_or(1, |leader| leader.progress[s(follower).slot()].next_index);
        self.receive(follower, super::rejected_at(term, next - 1))
    }

    /// Submits a client command.
    pub fn request(&mut self, text: &str) -> Vec<(usize, Message)> {
        self.step(Input::Request(value(text)))
    }

    /// Advances the clock to the deadline of `timer` and fires that timer. Timers with earlier
    /// deadlines do not fire.
    pub fn fire(&mut self, timer: Timer) -> Vec<(usize, Message)> {
        self.now = self.now.max(self.ends_at(timer).expect("this timer is running"));
        self.step(Input::Timer(timer))
    }

    /// Returns the deadline of `timer`, or `None` if the timer is not running.
    pub fn ends_at(&self, timer: Timer) -> Option<Micros> {
        match (timer, self.server.role()) {
            (Timer::Election, role) => role.election_timer().map(|timer| timer.ends_at),
            (Timer::Heartbeat, Role::Leader(leader)) => Some(leader.heartbeat_at),
            (Timer::Retry, Role::Candidate(candidate) | Role::PreCandidate(candidate)) => {
                candidate.retry_at
            }
            (Timer::CheckQuorum, Role::Leader(leader)) => {
                leader.quorum_watch.map(|watch| watch.check_at)
            }
            (Timer::Transfer, Role::Leader(leader)) => {
                leader.transfer.map(|transfer| transfer.ends_at)
            }
            (Timer::Retry, Role::Leader(leader)) => {
                leader.progress.iter().filter_map(|progress| progress.retry_at).min()
            }
            _ => None,
        }
    }

    /// Crashes and restarts the server.
    pub fn restart(&mut self) {
        let (persistent, random) = self.server.clone().crash();
        self.server = Server::start(s(1), self.members, self.config, persistent, random, self.now);
    }

    /// Returns the messages sent in the last step, each with its receiver.
    pub fn sent(&self) -> Vec<(usize, Message)> {
        let sent = self.step_events.iter().filter_map(|event| match &event.effect {
            Effect::Sent { to, message, .. } => Some((to.number(), message.clone())),
            _ => None,
        });
        sent.collect()
    }

    /// Returns whether `rule` fired in the last step.
    pub fn fired(&self, rule: Rule) -> bool {
        self.step_events.iter().any(|event| event.rule == rule)
    }

    /// Returns the indexes of the entries that were applied in the last step.
    pub fn just_applied(&self) -> Vec<Index> {
        let applied = self.step_events.iter().filter_map(|event| match event.effect {
            Effect::Applied { id, .. } => Some(id.index),
            _ => None,
        });
        applied.collect()
    }

    pub fn role(&self) -> RoleKind {
        self.server.role().kind()
    }

    pub fn term(&self) -> Term {
        self.server.current_term()
    }

    pub fn voted_for(&self) -> Option<ServerId> {
        self.server.persistent().voted_for
    }

    /// Returns the term of each log entry.
    pub fn log(&self) -> Vec<Term> {
        terms(&self.server.persistent().log)
    }

    /// Returns `commitIndex`.
    pub fn commit(&self) -> Index {
        self.server.volatile().commit_index
    }

    pub fn as_leader(&self) -> &Leader {
        self.server.role().as_leader().expect("S1 is the leader")
    }

    /// Returns a follower's `nextIndex` and `matchIndex`.
    pub fn progress(&self, follower: usize) -> (Index, Index) {
        let progress = self.as_leader().progress[s(follower).slot()];
        (progress.next_index, progress.match_index)
    }
}
