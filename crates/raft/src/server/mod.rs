//! The [`Server`] type, its inputs, and the rules for all servers (Figure 2).

mod invariants;
mod reply;
mod resume;

pub use invariants::InvariantViolation;

use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use crate::breakable::BreakableRule;
use crate::config::Config;
use crate::event::{CatchUpEnd, Effect, Reason, Rule, StepEvent};
use crate::log::{Entry, Payload};
use crate::message::{Message, MessageKind};
use crate::quorum::{Configuration, LearnerChange};
use crate::state::{Countdown, DurablePoint, Lease, Persistent, Role, Volatile};
use crate::state_machine::{ClientSession, StateMachine};
use crate::types::{EntryId, Index, Micros, ServerId, ServerSet, Term, Value};

/// A deterministic Raft server that performs no I/O. If two servers start in the same state and
/// receive the same calls, they end up in the same state.
///
/// [`Server::step`] runs the protocol and is the only method that produces events. A simulator can
/// also adjust a server with [`reconfigure`](Self::reconfigure),
/// [`set_election_timer`](Self::set_election_timer), [`set_written`](Self::set_written) and
/// [`mark_log_lost`](Self::mark_log_lost).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Server {
    pub(crate) id: ServerId,
    /// The initial voters, used until the log or snapshot provides a configuration.
    pub(crate) initial_members: ServerSet,
    /// The latest configuration in the log, whether or not it is committed (§6).
    pub(crate) configuration: Configuration,
    /// The index of the log entry that holds `configuration`, or 0 if there is no such entry.
    pub(crate) configuration_index: Index,
    pub(crate) config: Config,
    pub(crate) random: Pcg32,
    pub(crate) persistent: Persistent,
    pub(crate) volatile: Volatile,
    pub(crate) written: DurablePoint,
    /// The cached result of `find_next_timer`. The next timer is looked up far more often than it
    /// changes.
    pub(crate) next_timer: Option<(Micros, Timer)>,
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
    /// A timer expires.
    Timer(Timer),
    /// An operator triggers an election. It overrides leader stickiness (§6), so voters respond
    /// even if they have recently heard from a leader. The override would break a lease, so if
    /// lease reads and stickiness are both on, this input acts as an ordinary election timeout.
    ForceElection,
    /// A client submits a command.
    Request(Value),
    /// A client that has a session submits or retries a command (§8).
    Command(ClientSession, Value),
    /// A client reads the state machine (§8). The ID is echoed in the resulting events.
    Read(u64),
    /// Like `Read`, but a follower serves the read instead of redirecting it (dissertation §6.4).
    FollowerRead(u64),
    /// An operator asks the leader to change the voters to this set (§6).
    ChangeMembers(ServerSet),
    /// An operator asks the leader to add, remove, promote or demote a learner.
    ChangeLearner(LearnerChange, ServerId),
    /// An operator asks the server to compact its applied entries into a snapshot (§7).
    TakeSnapshot,
    /// An operator asks the leader to transfer leadership to the given server (dissertation §3.10).
    Transfer(ServerId),
    /// The disk reports the term and index that are now durable. The server assumes that nothing
    /// newer is durable until the disk reports again.
    Written(DurablePoint),
}

/// A server's timers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The election timeout of a follower or candidate.
    Election,
    /// The leader's heartbeat interval.
    Heartbeat,
    /// The deadline for a reply, after which the request is resent.
    Retry,
    /// The leader's next check that a majority is still replying.
    CheckQuorum,
    /// The deadline of a leadership transfer.
    Transfer,
}

/// The context shared by the handlers of one step: the current time and the event buffer.
pub(crate) struct Step<'a> {
    pub(crate) now: Micros,
    pub(crate) events: &'a mut Vec<StepEvent>,
}

impl Step<'_> {
    pub(crate) fn emit(&mut self, rule: Rule, effect: Effect) {
        self.events.push(StepEvent { rule, effect });
    }

    /// Like `emit`, but builds the event in place, which saves a copy each time a heartbeat is sent
    /// or handled.
    #[inline]
    pub(crate) fn emit_with(&mut self, rule: Rule, effect: impl FnOnce() -> Effect) {
        self.events.extend(std::iter::once_with(|| StepEvent { rule, effect: effect() }));
    }
}

impl Server {
    /// Starts or restarts a server as a follower with the given persistent state (§5.2).
    ///
    /// `initial_members` is the cluster's initial set of voters, or the empty set for a server that
    /// joins later. `random` generates the election timeouts. `config` must pass
    /// [`Config::validate`], but this function does not check that it does.
    #[must_use]
    pub fn start(
        id: ServerId,
        initial_members: ServerSet,
        config: Config,
        persistent: Persistent,
        random: Pcg32,
        now: Micros,
    ) -> Self {
        // The state machine starts from the snapshot, if there is one (§7).
        let start = persistent.log.start().index;
        let snapshot = persistent.snapshot.as_ref();
        let state_machine = snapshot.map_or_else(StateMachine::default, |it| it.state.clone());
        // The server may have helped a leader obtain a lease just before crashing, so it has to act
        // as if it had just heard from a leader (dissertation §6.4.1).
        let may_have_confirmed = config.lease && persistent.current_term > 0;
        let mut server = Self {
            id,
            initial_members,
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
            written: DurablePoint::EVERYTHING,
            next_timer: None,
        };
        server.find_configuration();
        let election_timer = server.random_election_timer(now);
        server.volatile.role = Role::Follower { leader: None, election_timer };
        server.next_timer = server.find_next_timer();
        server
    }

    /// Processes one input at time `now` and appends the resulting events to `events`.
    ///
    /// Write [`Server::persistent`] to disk before sending any message that those events contain.
    /// See [the caller's duties](crate#the-callers-duties).
    pub fn step(&mut self, now: Micros, input: Input<'_>, events: &mut Vec<StepEvent>) {
        let step = &mut Step { now, events };
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.expire_pins(now, self.config.election_timeout_max_us);
        }
        match input {
            Input::Receive { from, message } => self.receive(step, from, message),
            Input::Timer(Timer::Election) => self.handle_election_timeout(step, false),
            Input::ForceElection => {
                self.handle_election_timeout(step, !self.config.protects_leases());
            }
            Input::Timer(Timer::Heartbeat) => self.handle_heartbeat_due(step),
            Input::Timer(Timer::Retry) => self.handle_retry_due(step),
            Input::Timer(Timer::CheckQuorum) => self.check_quorum(step),
            Input::Timer(Timer::Transfer) => self.abort_transfer(step),
            Input::Request(value) => self.handle_client_request(step, Payload::Value(value)),
            Input::Command(session, value) => {
                self.handle_client_request(step, Payload::Command(session, value));
            }
            Input::Read(id) => self.handle_read(step, id),
            Input::FollowerRead(id) => self.handle_follower_read(step, id),
            Input::ChangeMembers(target) => self.handle_change_members(step, target),
            Input::ChangeLearner(change, server) => {
                self.handle_change_learner(step, change, server);
            }
            Input::TakeSnapshot => self.handle_take_snapshot(step),
            Input::Transfer(target) => self.handle_transfer(step, target),
            Input::Written(written) => self.handle_written(step, written),
        }
        if !self.volatile.reads.is_empty() {
            self.answer_follower_reads(step);
        }
        self.next_timer = self.find_next_timer();
        self.debug_assert_invariants();
    }

    /// Returns the next timer to expire and its deadline, or `None` if no timer is running.
    #[must_use]
    pub fn next_timer(&self) -> Option<(Micros, Timer)> {
        self.next_timer
    }

    pub(crate) fn find_next_timer(&self) -> Option<(Micros, Timer)> {
        match &self.volatile.role {
            Role::Follower { election_timer, .. } => {
                self.may_campaign().then_some((election_timer.ends_at, Timer::Election))
            }
            Role::PreCandidate(_) | Role::Candidate(_) if !self.may_campaign() => None,
            Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
                let election = (candidate.election_timer.ends_at, Timer::Election);
                let election = (!self.is_writing_own_vote()).then_some(election);
                let retry = candidate.retry_at.map(|at| (at, Timer::Retry));
                retry.into_iter().chain(election).min()
            }
            Role::Leader(leader) => {
                let mut next = (leader.heartbeat_at, Timer::Heartbeat);
                for at in leader.progress.iter().filter_map(|progress| progress.retry_at) {
                    next = next.min((at, Timer::Retry));
                }
                if let Some(watch) = leader.quorum_watch {
                    next = next.min((watch.check_at, Timer::CheckQuorum));
                }
                if let Some(transfer) = leader.transfer {
                    next = next.min((transfer.ends_at, Timer::Transfer));
                }
                Some(next)
            }
        }
    }

    /// Sets the election timer to expire at `ends_at`. Has no effect on a leader.
    pub fn set_election_timer(&mut self, now: Micros, ends_at: Micros) {
        if let Some(timer) = self.volatile.role.election_timer_mut() {
            *timer = Countdown { started_at: now, ends_at };
            self.next_timer = self.find_next_timer();
        }
    }

    /// Sets the durable term and index. Use this only when no write is pending. A completed write
    /// must be reported with [`Input::Written`], which can also trigger a commit or an election
    /// win.
    pub fn set_written(&mut self, written: DurablePoint) {
        self.written = written;
        self.next_timer = self.find_next_timer();
    }

    /// Informs a leader that a follower has lost entries that it had acknowledged. Normally, the
    /// leader assumes that a rejection at the follower's `matchIndex` is a delayed reply and
    /// ignores it. After this call, it acts on such a rejection. Has no effect unless this server
    /// is a leader.
    pub fn mark_log_lost(&mut self, follower: ServerId) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.progress[follower.slot()].log_lost = true;
        }
    }

    fn receive(&mut self, step: &mut Step<'_>, from: ServerId, message: &Message) {
        if self.is_disruptive(step.now, from, message) {
            let reason = self.known_leader().map_or(Reason::LeaseMayHold, Reason::LeaderAlive);
            let kind = message.kind();
            return step.emit(Rule::StickToLeader, Effect::Ignored { from, kind, reason });
        }
        if message.has_real_term() && message.term() > self.persistent.current_term {
            self.adopt_term(step, message.term());
        }
        match message {
            Message::RequestVote(request) => self.handle_request_vote(step, from, *request),
            Message::RequestVoteReply(reply) => self.handle_request_vote_reply(step, from, *reply),
            Message::AppendEntries(request) => self.handle_append_entries(step, from, request),
            Message::AppendEntriesReply(reply) => {
                self.handle_append_entries_reply(step, from, *reply);
            }
            Message::PreVote(request) => self.handle_pre_vote(step, from, *request),
            Message::PreVoteReply(reply) => self.handle_pre_vote_reply(step, from, *reply),
            Message::InstallSnapshot(request) => self.handle_install_snapshot(step, from, request),
            Message::InstallSnapshotReply(reply) => {
                self.handle_install_snapshot_reply(step, from, *reply);
            }
            Message::TimeoutNow(request) => self.handle_timeout_now(step, from, *request),
            Message::ReadIndex(request) => self.handle_read_index(step, from, *request),
            Message::ReadIndexReply(reply) => self.handle_read_index_reply(step, from, *reply),
        }
    }

    /// Adopts a newer term, clears the vote and becomes a follower (§5.1).
    fn adopt_term(&mut self, step: &mut Step<'_>, term: Term) {
        let from = self.persistent.current_term;
        self.persistent.current_term = term;
        self.persistent.voted_for = None;
        step.emit(Rule::NewerTerm, Effect::TermAdvanced { from, to: term });
        if !self.is_broken(BreakableRule::StepDownOnNewerTerm) {
            self.become_follower(step, Rule::NewerTerm, None);
        }
    }

    /// Becomes a follower (§5.2). A follower or candidate keeps its running election timer. A
    /// leader has none, so it starts a new one.
    pub(crate) fn become_follower(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        leader: Option<ServerId>,
    ) {
        let running = self.volatile.role.election_timer();
        let stepped_down = !matches!(self.volatile.role, Role::Follower { .. });
        let election_timer = running.unwrap_or_else(|| self.random_election_timer(step.now));
        if stepped_down {
            step.emit(rule, Effect::SteppedDown { term: self.persistent.current_term });
            self.abort_catch_up(step, CatchUpEnd::SteppedDown);
        }
        self.volatile.role = Role::Follower { leader, election_timer };
        if running.is_none() {
            let timeout_us = election_timer.ends_at - election_timer.started_at;
            step.emit(rule, Effect::TimerStarted { timeout_us });
        }
    }

    /// Resets the election timer to a new random timeout, so that servers rarely time out together
    /// (§5.2).
    pub(crate) fn restart_election_timer(&mut self, step: &mut Step<'_>, rule: Rule) {
        let countdown = self.random_election_timer(step.now);
        if let Some(timer) = self.volatile.role.election_timer_mut() {
            *timer = countdown;
            let timeout_us = countdown.ends_at - countdown.started_at;
            step.emit_with(rule, || Effect::TimerStarted { timeout_us });
        }
    }

    pub(crate) fn random_election_timer(&mut self, now: Micros) -> Countdown {
        let Config { election_timeout_min_us: min, election_timeout_max_us: max, .. } = self.config;
        // The modulo bias is below 1 in 10¹¹, even for a range of one minute.
        let randomized = min + self.random.next_u64() % (max - min + 1);
        let timeout = if self.is_broken(BreakableRule::RandomTimeouts) { min } else { randomized };
        Countdown { started_at: now, ends_at: now + timeout }
    }

    /// Applies committed entries to the state machine in log order (§5.3).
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

    /// Applies one entry, unless it holds a command that has already been applied (§8).
    fn apply(&mut self, step: &mut Step<'_>, id: EntryId, payload: Payload) {
        let state_machine = &mut self.volatile.state_machine;
        if let Payload::Command(session, _) = payload {
            let is_duplicate = state_machine.has_applied(session);
            state_machine.record_session(session);
            if is_duplicate && !self.config.broken.contains(BreakableRule::SessionDedup) {
                return step.emit(Rule::Deduplicate, Effect::SkippedDuplicate { id, session });
            }
        }
        if let Some(&value) = payload.value() {
            state_machine.apply(value);
        }
        step.emit(Rule::Apply, Effect::Applied { id, payload });
    }

    pub(crate) fn commit_up_to(&mut self, step: &mut Step<'_>, rule: Rule, to: Index) {
        let from = self.volatile.commit_index;
        self.volatile.commit_index = to;
        step.emit(rule, Effect::CommitAdvanced { from, to });
        self.apply_committed(step);
        self.take_snapshot_if_due(step);
    }

    /// Appends an entry to the log. Leaders must call this through `append_as_leader`.
    pub(crate) fn append(&mut self, step: &mut Step<'_>, rule: Rule, entry: Entry) {
        let id = self.persistent.log.push(entry);
        step.emit(rule, Effect::Appended { id, payload: entry.payload });
        if let Some(configuration) = entry.payload.members() {
            self.adopt_configuration(step, rule, configuration, id.index);
        }
    }

    pub(crate) fn send(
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

    /// Reports that a message was ignored, such as a reply from an earlier term (§5.1).
    pub(crate) fn ignore(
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

    pub(crate) fn is_broken(&self, rule: BreakableRule) -> bool {
        self.config.broken.contains(rule)
    }

    /// Returns the latest configuration in this server's log (§6). The server is not necessarily a
    /// member of it.
    #[must_use]
    pub fn configuration(&self) -> Configuration {
        self.configuration
    }

    /// Returns whether this server knows that its configuration is committed.
    #[must_use]
    pub fn is_configuration_committed(&self) -> bool {
        self.configuration_index <= self.volatile.commit_index
    }

    /// Returns the term of the entry at `commitIndex`, or `None` if that entry was truncated
    /// because a rule is disabled.
    pub(crate) fn last_committed_term(&self) -> Option<Term> {
        self.persistent.log.term_at(self.volatile.commit_index)
    }

    /// Returns the cluster's initial voters, or the empty set for a server that joined later.
    #[must_use]
    pub fn initial_members(&self) -> ServerSet {
        self.initial_members
    }

    /// Returns the other voters.
    #[must_use]
    pub fn peers(&self) -> ServerSet {
        self.configuration.voters().without(self.id)
    }

    /// Returns the leader of the current term, if known. A leader returns itself.
    #[must_use]
    pub fn known_leader(&self) -> Option<ServerId> {
        if self.is_leader() { Some(self.id) } else { self.volatile.role.known_leader() }
    }

    /// Returns the server's settings.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Returns the server's ID.
    #[must_use]
    pub fn id(&self) -> ServerId {
        self.id
    }

    /// Returns the state that the caller must persist.
    #[must_use]
    pub fn persistent(&self) -> &Persistent {
        &self.persistent
    }

    /// Returns the state that is lost in a crash.
    #[must_use]
    pub fn volatile(&self) -> &Volatile {
        &self.volatile
    }

    /// Returns the server's role and the state specific to it.
    #[must_use]
    pub fn role(&self) -> &Role {
        &self.volatile.role
    }

    /// Returns the latest term that the server has seen (`currentTerm`).
    #[must_use]
    pub fn current_term(&self) -> Term {
        self.persistent.current_term
    }

    /// Returns whether this server is in the leader role. It may have been deposed without knowing
    /// it.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.volatile.role.as_leader().is_some()
    }

    /// Iterates over the values applied to the state machine, in order.
    pub fn applied(&self) -> impl Iterator<Item = &Value> {
        self.volatile.state_machine.values()
    }

    /// Crashes the server and returns the persistent state that survives. Also returns the random
    /// number generator, which belongs to the simulation and continues after a restart.
    #[must_use]
    pub fn crash(self) -> (Persistent, Pcg32) {
        (self.persistent.after_crash(self.config.broken), self.random)
    }

    /// Replaces the server's settings. Running timers keep their deadlines.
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
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && config.lease_duration() != self.config.lease_duration()
        {
            leader.last_outdated_round = leader.read_round;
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
            // The new election timeout may be shorter, so the current lease is no longer safe.
            if leader.lease != Lease::Released {
                leader.lease = Lease::None;
            }
        }
        self.next_timer = self.find_next_timer();
    }
}
