//! A server: what comes in, and the rules that hold for all servers (Figure 2).

use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use super::breakable::BreakableRule;
use super::config::Config;
use super::configuration::{Configuration, LearnerChange};
use super::entry::{Entry, Payload};
use super::event::{Effect, Reason, Rule, StepEvent};
use super::message::{Message, MessageKind};
use super::snapshot_transfer::PinnedSnapshots;
use super::state::{Countdown, Lease, Persistent, Role, Volatile, Written};
use super::state_machine::{ClientSession, StateMachine};
use super::types::{EntryId, Index, Micros, ServerId, ServerSet, Term, Value};

/// One Raft server as a pure value: it changes by [`Server::step`] only, and equal servers that
/// take equal steps stay equal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Server {
    pub(super) id: ServerId,
    /// The members before any entry says otherwise.
    pub(super) first_members: ServerSet,
    /// The members as of the latest entry of the log that names them, committed or not (§6).
    pub(super) configuration: Configuration,
    /// Where that entry stands; 0 if there is none.
    pub(super) configuration_index: Index,
    pub(super) config: Config,
    pub(super) random: Pcg32,
    pub(super) persistent: Persistent,
    pub(super) volatile: Volatile,
    pub(super) written: Written,
    /// Compacted data kept for followers that are catching up; empty unless this is a leader.
    pub(super) pinned: PinnedSnapshots,
    /// The last round of `ReadIndex` that began under different lease settings. It grants no lease.
    pub(super) outdated_round: u64,
    /// Looked for once a step, asked for far more often.
    pub(super) next_timer: Option<(Micros, Timer)>,
}

/// An input to a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Input<'a> {
    /// A message arrives.
    Receive {
        /// The server that sent the message.
        from: ServerId,
        /// The message.
        message: &'a Message,
    },
    /// A timer runs out.
    Timer(Timer),
    /// An operator triggers an election. Voters answer it even if they have a live leader (§6),
    /// unless leases are on: then it is an ordinary timeout.
    ForceElection,
    /// A client asks for a command to be replicated.
    Request(Value),
    /// A client with a session asks for a command to be replicated, perhaps again (§8).
    Command(ClientSession, Value),
    /// A client asks what the state machine holds; the number comes back with the answer (§8).
    Read(u64),
    /// Like `Read`, but the server answers itself, whether it leads or not (dissertation §6.4).
    ReadHere(u64),
    /// Somebody asks the leader for other members (§6).
    ChangeMembers(ServerSet),
    /// Somebody asks the leader to add, remove, promote or demote this server.
    ChangeLearner(LearnerChange, ServerId),
    /// The applied entries become a snapshot (§7).
    TakeSnapshot,
    /// Somebody asks the leader to hand over (dissertation §3.10).
    Transfer(ServerId),
    /// So much is on its disk; more is not until it hears so again.
    Written(Written),
}

/// The timers that a server can have.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// A follower or candidate has heard from no leader.
    Election,
    /// A leader's next heartbeat is due.
    Heartbeat,
    /// An answer is overdue.
    Retry,
    /// A leader looks whether a majority still answers.
    CheckQuorum,
    /// Handing the leadership over has taken too long.
    Transfer,
}

/// The context of one step, for all its handlers: the time, and the list of what they do.
pub(super) struct Step<'a> {
    pub(super) now: Micros,
    pub(super) events: &'a mut Vec<StepEvent>,
}

impl Step<'_> {
    pub(super) fn emit(&mut self, rule: Rule, effect: Effect) {
        self.events.push(StepEvent { rule, effect });
    }

    /// Like `emit`, for events of every heartbeat: builds the event in place to avoid a copy.
    #[inline]
    pub(super) fn emit_with(&mut self, rule: Rule, effect: impl FnOnce() -> Effect) {
        self.events.extend(std::iter::once_with(|| StepEvent { rule, effect: effect() }));
    }
}

impl Server {
    /// A server that starts, or starts again after a crash, as a follower with what it wrote
    /// down (§5.2); all else is new. The generator draws its election timeouts. The members are
    /// those that the cluster began with; none for a server that is to join later.
    #[must_use]
    pub fn start(
        id: ServerId,
        first_members: ServerSet,
        config: Config,
        persistent: Persistent,
        random: Pcg32,
        now: Micros,
    ) -> Self {
        // §7: the state machine starts from the snapshot; without one from nothing.
        let start = persistent.log.start().index;
        let snapshot = persistent.snapshot.as_ref();
        let state_machine = snapshot.map_or_else(StateMachine::default, |it| it.state.clone());
        // Just before it crashed, a leader that goes by that (dissertation §6.4.1).
        let may_have_confirmed = config.lease && persistent.current_term > 0;
        let mut server = Self {
            id,
            first_members,
            configuration: Configuration::default(),
            configuration_index: 0,
            config,
            random,
            persistent,
            volatile: Volatile {
                commit_index: start,
                last_applied: start,
                state_machine,
                leader_contact_at: may_have_confirmed.then_some(now),
                incoming: None,
                reads: Vec::new(),
                role: Role::Follower {
                    leader: None,
                    election_timer: Countdown { started_at: now, ends_at: now },
                },
            },
            written: Written::EVERYTHING,
            pinned: PinnedSnapshots::default(),
            outdated_round: 0,
            next_timer: None,
        };
        server.find_configuration();
        let election_timer = server.draw_election_timer(now);
        server.volatile.role = Role::Follower { leader: None, election_timer };
        server.next_timer = server.find_next_timer();
        server
    }

    /// Takes one step and adds what it did to `events`.
    pub fn step(&mut self, now: Micros, input: Input<'_>, events: &mut Vec<StepEvent>) {
        let step = &mut Step { now, events };
        match input {
            Input::Receive { from, message } => self.receive(step, from, message),
            Input::Timer(Timer::Election) => self.handle_election_timeout(step, false),
            Input::ForceElection => {
                self.handle_election_timeout(step, !self.config.protects_leases());
            }
            Input::Timer(Timer::Heartbeat) => self.handle_heartbeat_due(step),
            Input::Timer(Timer::Retry) => self.handle_retry_due(step),
            Input::Timer(Timer::CheckQuorum) => self.check_quorum(step),
            Input::Timer(Timer::Transfer) => self.give_up_transfer(step),
            Input::Request(value) => self.handle_client_request(step, Payload::Value(value)),
            Input::Command(session, value) => {
                self.handle_client_request(step, Payload::Command(session, value));
            }
            Input::Read(id) => self.handle_read(step, id),
            Input::ReadHere(id) => self.handle_read_here(step, id),
            Input::ChangeMembers(target) => self.handle_change_members(step, target),
            Input::ChangeLearner(change, server) => {
                self.handle_change_learner(step, change, server);
            }
            Input::TakeSnapshot => self.take_snapshot(step),
            Input::Transfer(target) => self.handle_transfer(step, target),
            Input::Written(written) => self.count_own_copy(step, written),
        }
        if !self.volatile.reads.is_empty() {
            self.answer_own_reads(step);
        }
        self.next_timer = self.find_next_timer();
        self.debug_assert_invariants();
    }

    /// The timer that runs out next, and when. `None` if the server has no timer that is running.
    #[must_use]
    pub fn next_timer(&self) -> Option<(Micros, Timer)> {
        self.next_timer
    }

    pub(super) fn find_next_timer(&self) -> Option<(Micros, Timer)> {
        match &self.volatile.role {
            Role::Follower { election_timer, .. } => {
                self.may_campaign().then_some((election_timer.ends_at, Timer::Election))
            }
            Role::PreCandidate(_) | Role::Candidate(_) if !self.may_campaign() => None,
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
                let election = (candidate.election_timer.ends_at, Timer::Election);
                let retry = candidate.retry_at.map(|at| (at, Timer::Retry));
                retry.into_iter().chain([election]).min()
            }
            Role::Leader(leader) => {
                let mut next = (leader.heartbeat_at, Timer::Heartbeat);
                for at in leader.progress.iter().filter_map(|progress| progress.retry_at) {
                    next = next.min((at, Timer::Retry));
                }
                if let Some(watch) = leader.quorum_watch {
                    next = next.min((watch.looks_at, Timer::CheckQuorum));
                }
                if let Some(transfer) = leader.transfer {
                    next = next.min((transfer.ends_at, Timer::Transfer));
                }
                Some(next)
            }
        }
    }

    /// Makes the election timer run out at `ends_at`. A leader has none, and nothing changes.
    pub fn set_election_timer(&mut self, now: Micros, ends_at: Micros) {
        if let Some(timer) = self.volatile.role.election_timer_mut() {
            *timer = Countdown { started_at: now, ends_at };
            self.next_timer = self.find_next_timer();
        }
    }

    /// From now on it goes by what is on its disk. That is all it holds: nothing comes of it.
    pub fn set_written(&mut self, written: Written) {
        self.written = written;
    }

    /// Another server has come back without what it had promised: a leader believes it from now on when
    /// it refuses what it once had.
    pub fn doubt(&mut self, follower: ServerId) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.progress[follower.slot()].doubted = true;
        }
    }

    fn receive(&mut self, step: &mut Step<'_>, from: ServerId, message: &Message) {
        if self.is_disturbance(step.now, from, message) {
            let reason = self.known_leader().map_or(Reason::LeaseMayHold, Reason::LeaderAlive);
            let kind = message.kind();
            return step.emit(Rule::StickToLeader, Effect::Ignored { from, kind, reason });
        }
        if message.has_real_term() && message.term() > self.persistent.current_term {
            self.adopt_term(step, message.term());
        }
        match message {
            Message::RequestVote(call) => self.handle_request_vote(step, from, *call),
            Message::RequestVoteReply(reply) => self.handle_request_vote_reply(step, from, *reply),
            Message::AppendEntries(call) => self.handle_append_entries(step, from, call),
            Message::AppendEntriesReply(reply) => {
                self.handle_append_entries_reply(step, from, *reply);
            }
            Message::PreVote(call) => self.handle_pre_vote(step, from, *call),
            Message::PreVoteReply(reply) => self.handle_pre_vote_reply(step, from, *reply),
            Message::InstallSnapshot(call) => self.handle_install_snapshot(step, from, call),
            Message::InstallSnapshotReply(reply) => {
                self.handle_install_snapshot_reply(step, from, *reply);
            }
            Message::TimeoutNow(call) => self.handle_timeout_now(step, from, *call),
            Message::ReadIndex(call) => self.handle_read_index(step, from, *call),
            Message::ReadIndexReply(reply) => self.handle_read_index_reply(step, from, *reply),
        }
    }

    /// §5.1: whoever sees a newer term adopts it, and is a follower in it that has not voted.
    fn adopt_term(&mut self, step: &mut Step<'_>, term: Term) {
        let from = self.persistent.current_term;
        self.persistent.current_term = term;
        self.persistent.voted_for = None;
        step.emit(Rule::NewerTerm, Effect::TermAdvanced { from, to: term });
        if !self.is_broken(BreakableRule::StepDownOnNewerTerm) {
            self.become_follower(step, Rule::NewerTerm, None);
        }
    }

    /// §5.2: a follower's timer goes on running; whoever led had none and starts one.
    pub(super) fn become_follower(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        leader: Option<ServerId>,
    ) {
        let running = self.volatile.role.election_timer();
        let stepped_down = !matches!(self.volatile.role, Role::Follower { .. });
        let election_timer = running.unwrap_or_else(|| self.draw_election_timer(step.now));
        if stepped_down {
            step.emit(rule, Effect::SteppedDown { term: self.persistent.current_term });
            self.give_up_catch_up(step);
            self.pinned = PinnedSnapshots::default();
            self.outdated_round = 0;
        }
        self.volatile.role = Role::Follower { leader, election_timer };
        if running.is_none() {
            let timeout_us = election_timer.ends_at - election_timer.started_at;
            step.emit(rule, Effect::TimerStarted { timeout_us });
        }
    }

    /// §5.2: every timeout is drawn anew, so that servers rarely run out together.
    pub(super) fn restart_election_timer(&mut self, step: &mut Step<'_>, rule: Rule) {
        let countdown = self.draw_election_timer(step.now);
        if let Some(timer) = self.volatile.role.election_timer_mut() {
            *timer = countdown;
            let timeout_us = countdown.ends_at - countdown.started_at;
            step.emit_with(rule, || Effect::TimerStarted { timeout_us });
        }
    }

    pub(super) fn draw_election_timer(&mut self, now: Micros) -> Countdown {
        let Config { election_timeout_min_us: min, election_timeout_max_us: max, .. } = self.config;
        // The bias of the remainder is under one in 10¹¹ for spans of a minute.
        let drawn = min + self.random.next_u64() % (max - min + 1);
        let timeout = if self.is_broken(BreakableRule::RandomTimeouts) { min } else { drawn };
        Countdown { started_at: now, ends_at: now + timeout }
    }

    /// §5.3: what is committed goes to the state machine, in the order of the log.
    fn apply_committed(&mut self, step: &mut Step<'_>) {
        while self.volatile.last_applied < self.volatile.commit_index {
            let index = self.volatile.last_applied + 1;
            let Some(&entry) = self.persistent.log.get(index) else {
                return;
            };
            self.volatile.last_applied = index;
            self.apply(step, EntryId { index, term: entry.term }, entry.payload);
        }
    }

    /// §8: a command that its client has repeated is applied once.
    fn apply(&mut self, step: &mut Step<'_>, id: EntryId, payload: Payload) {
        let state_machine = &mut self.volatile.state_machine;
        if let Payload::Command(session, _) = payload {
            let is_repeated = state_machine.has_applied(session);
            state_machine.remember(session);
            if is_repeated && !self.config.broken.contains(BreakableRule::SessionDedup) {
                return step.emit(Rule::Deduplicate, Effect::SkippedDuplicate { id, session });
            }
        }
        if let Some(&value) = payload.value() {
            state_machine.apply(value);
        }
        step.emit(Rule::Apply, Effect::Applied { id, payload });
    }

    pub(super) fn commit_up_to(&mut self, step: &mut Step<'_>, rule: Rule, to: Index) {
        let from = self.volatile.commit_index;
        self.volatile.commit_index = to;
        step.emit(rule, Effect::CommitAdvanced { from, to });
        self.apply_committed(step);
        self.take_snapshot_if_due(step);
    }

    /// Appends an entry, for followers and leaders alike; a leader's log grows by
    /// `append_as_leader` only.
    pub(super) fn append(&mut self, step: &mut Step<'_>, rule: Rule, entry: Entry) {
        let id = self.persistent.log.push(entry);
        step.emit(rule, Effect::Appended { id, payload: entry.payload });
        if let Some(configuration) = entry.payload.members() {
            self.adopt_configuration(step, rule, configuration, id.index);
        }
    }

    pub(super) fn send(
        &self,
        step: &mut Step<'_>,
        rule: Rule,
        to: ServerId,
        message: impl Into<Message>,
        reason: Option<Reason>,
    ) {
        let message = message.into();
        step.emit(rule, Effect::Sent { to, message, reason: reason.map(Box::new) });
    }

    /// §5.1: an old term's reply concerns nobody any more.
    pub(super) fn ignore(
        &self,
        step: &mut Step<'_>,
        from: ServerId,
        kind: MessageKind,
        reason: Reason,
    ) {
        let rule = match reason {
            Reason::StaleTerm { .. } => Rule::StaleTerm,
            _ => Rule::LateReply,
        };
        step.emit(rule, Effect::Ignored { from, kind, reason });
    }

    pub(super) fn is_broken(&self, rule: BreakableRule) -> bool {
        self.config.broken.contains(rule)
    }

    /// The configuration according to this server's log; it need not be a member itself (§6).
    #[must_use]
    pub fn configuration(&self) -> Configuration {
        self.configuration
    }

    /// Whether the entry that says so is committed, as far as this server knows.
    #[must_use]
    pub fn is_configuration_committed(&self) -> bool {
        self.configuration_index <= self.volatile.commit_index
    }

    /// The term of the last entry that is committed, as far as this server knows; `None` if a broken rule
    /// has removed that entry.
    pub(super) fn last_committed_term(&self) -> Option<Term> {
        self.persistent.log.term_at(self.volatile.commit_index)
    }

    /// The members that the cluster began with; none for a server that joined later.
    #[must_use]
    pub fn first_members(&self) -> ServerSet {
        self.first_members
    }

    /// The other members.
    #[must_use]
    pub fn peers(&self) -> ServerSet {
        self.configuration.voters().without(self.id)
    }

    /// The leader of its current term, if it knows one; itself if it leads.
    #[must_use]
    pub fn known_leader(&self) -> Option<ServerId> {
        if self.is_leader() { Some(self.id) } else { self.volatile.role.known_leader() }
    }

    /// How it is set up.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Which server of the cluster this is.
    #[must_use]
    pub fn id(&self) -> ServerId {
        self.id
    }

    /// The state that it has written down.
    #[must_use]
    pub fn persistent(&self) -> &Persistent {
        &self.persistent
    }

    /// The state that it has in its head.
    #[must_use]
    pub fn volatile(&self) -> &Volatile {
        &self.volatile
    }

    /// Follower, candidate or leader, with the data of that role.
    #[must_use]
    pub fn role(&self) -> &Role {
        &self.volatile.role
    }

    /// The latest term that the server has seen (`currentTerm`).
    #[must_use]
    pub fn current_term(&self) -> Term {
        self.persistent.current_term
    }

    /// Whether it leads, or believes that it leads, its term.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.volatile.role.as_leader().is_some()
    }

    /// The values that its state machine has taken, in order.
    pub fn applied(&self) -> impl Iterator<Item = &Value> {
        self.volatile.state_machine.values()
    }

    /// The crash: only what is written down survives. The generator belongs to the world, not to
    /// the server's memory; it goes on where it was.
    #[must_use]
    pub fn crash(self) -> (Persistent, Pcg32) {
        (self.persistent.after_crash(self.config.broken), self.random)
    }

    /// Takes new settings. A timer that is running goes on.
    pub fn reconfigure(&mut self, now: Micros, config: Config) {
        if config.lease && !self.config.lease && self.persistent.current_term > 0 {
            self.volatile.leader_contact_at = Some(now);
        }
        if config.protects_leases()
            && !self.config.protects_leases()
            && let Role::PreCandidate(candidate) | Role::Candidate(candidate) =
                &mut self.volatile.role
        {
            candidate.forced = false;
        }
        if let Some(leader) = self.volatile.role.as_leader()
            && config.lease_duration() != self.config.lease_duration()
        {
            self.outdated_round = leader.read_round;
        }
        self.config = config;
        if config.pipeline == 1 {
            self.end_pipeline();
        }
        let watch = config.check_quorum.then(|| self.start_quorum_watch(now));
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            if leader.quorum_watch.is_some() != config.check_quorum {
                leader.quorum_watch = watch;
            }
            // Timers may run out sooner than they did.
            if leader.lease != Lease::GivenUp {
                leader.lease = Lease::None;
            }
        }
        self.next_timer = self.find_next_timer();
    }
}
