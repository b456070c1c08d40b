//! The effect of each command, and when it is refused.

use raft::{
    AppendEntries, Configuration, Entry, Index, Input, InstallSnapshot, InstallSnapshotReply,
    MAX_TIMER_US, Message, Micros, Persistent, PreVote, RequestVote, Server, ServerId, ServerSet,
    Timer,
};

use super::command::complete_sides;
use super::event::{NetworkEvent, OperatorEvent};
use super::{
    Cluster, EnvelopeId, Event, EventKind, Loss, MAX_ENVELOPES, MAX_INDEX, MAX_LOG_ENTRIES,
    MAX_TERM, Next, Node, Origin, Refusal, Settings, SplitVote, is_forced_election_heeded,
};

impl Cluster {
    pub(super) fn set(
        &mut self,
        settings: Settings,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        let Settings { servers, seed, raft, .. } = self.settings;
        let mut settings = Settings { servers, seed, ..settings };
        // Rules have commands of their own.
        settings.raft.broken = raft.broken;
        settings.validate()?;
        if settings.raft.protects_leases() && !raft.protects_leases() {
            self.unforce_elections();
        }
        self.settings = settings;
        self.reconfigure_servers();
        self.set_up_disks();
        self.log(events, EventKind::Operator(OperatorEvent::Set(Box::new(settings))));
        Ok(())
    }

    /// Turns forced elections that are in progress into ordinary ones. Leases are about to be
    /// switched on, and voters could not honor them otherwise.
    fn unforce_elections(&mut self) {
        let mut unforce = |from: ServerId, message: &mut Message| {
            if let Message::RequestVote(request) = message
                && std::mem::take(&mut request.forced)
            {
                self.corrections.record_unforced(from, request.term);
            }
        };
        self.network.messages_mut().for_each(|(from, message)| unforce(from, message));
        let disks = self.disks.iter_mut().flat_map(|disks| &mut disks.disks);
        for (node, disk) in self.nodes.iter().zip(disks) {
            disk.waiting.iter_mut().for_each(|it| unforce(node.id(), &mut it.content.0));
        }
        for server in self.nodes.iter().filter_map(Node::server) {
            if server.role().as_campaigning().is_some_and(|candidate| candidate.forced) {
                self.corrections.record_unforced(server.id(), server.current_term() + 1);
            }
        }
    }

    pub(super) fn boot(
        &mut self,
        id: ServerId,
        persistent: Persistent,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        let node = self.existing(id)?;
        if self.steps > 0 || self.now > 0 {
            return Err(Refusal::AlreadyRunning);
        }
        check_persistent(&persistent, self.servers())?;
        let Node::Crashed { first_members, random, .. } = node.clone().crashed() else {
            unreachable!("a crash leaves a crashed node");
        };
        let config = self.settings.config_of(id);
        let server = Server::start(id, first_members, config, persistent, random, self.now);
        if let Some(safety) = &mut self.safety {
            self.violation = safety.adopt(&server).err();
        }
        self.nodes[id.slot()] = Node::Up(server);
        self.start_with_disk(id);
        self.log(events, EventKind::Operator(OperatorEvent::Booted(id)));
        if let Some(violation) = self.violation {
            self.log(events, EventKind::Violated(violation));
        }
        Ok(())
    }

    pub(super) fn time_out(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        if self.follower_or_candidate(id)?.never_stands() {
            return Err(Refusal::NotAVoter(id));
        }
        self.steps += 1;
        self.force_election(id, events);
        self.end_split_vote(events);
        Ok(())
    }

    /// Forces an election. It is meant to be held, so even servers that hear a leader heed it,
    /// unless the server was removed: then it is an ordinary timeout (§6).
    fn force_election(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let broken = self.settings.raft.broken;
        let is_heeded = is_forced_election_heeded(self.nodes.iter(), id, broken);
        if is_heeded && self.settings.raft.protects_leases() {
            let term = self.nodes[id.slot()].persistent().current_term;
            self.corrections.record_unforced(id, term + 1);
        }
        let input = if is_heeded { Input::ForceElection } else { Input::Timer(Timer::Election) };
        self.fire_as(id, Timer::Election, input, events);
    }

    pub(super) fn set_timer(
        &mut self,
        id: ServerId,
        in_us: Micros,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        if !self.follower_or_candidate(id)?.may_campaign() {
            return Err(Refusal::NotAVoter(id));
        }
        if in_us > MAX_TIMER_US {
            return Err(Refusal::TimerTooLong);
        }
        let now = self.now;
        if let Some(server) = self.nodes[id.slot()].up_mut() {
            server.set_election_timer(now, now + in_us);
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::TimerSet(id, in_us)));
        Ok(())
    }

    pub(super) fn beat(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Refusal> {
        if !self.running(id)?.is_leader() {
            return Err(Refusal::IsNotLeader(id));
        }
        self.steps += 1;
        self.fire(id, Timer::Heartbeat, events);
        Ok(())
    }

    pub(super) fn deliver(
        &mut self,
        id: EnvelopeId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        let envelope = self.network.envelope(id).ok_or(Refusal::NoSuchEnvelope(id))?;
        if self.waits(envelope) {
            let paused = self.nodes[envelope.to.slot()].is_paused();
            let refusal = if paused {
                Refusal::ReceiverPaused(id, envelope.to)
            } else {
                Refusal::HeldBack(id)
            };
            return Err(refusal);
        }
        if self.is_expected(envelope) {
            self.network.spare(id);
        }
        self.happen(self.now, Next::Envelope(id), events);
        Ok(())
    }

    pub(super) fn drop_envelope(
        &mut self,
        id: EnvelopeId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        let envelope = self.network.take(id).ok_or(Refusal::NoSuchEnvelope(id))?;
        self.log_step(events, EventKind::Network(NetworkEvent::Lost(envelope, Loss::Dropped)));
        Ok(())
    }

    pub(super) fn duplicate(
        &mut self,
        id: EnvelopeId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.network.envelope(id).ok_or(Refusal::NoSuchEnvelope(id))?;
        if self.network.envelopes().len() >= MAX_ENVELOPES {
            return Err(Refusal::TooManyEnvelopes);
        }
        self.steps += 1;
        self.copy(id, events);
        Ok(())
    }

    pub(super) fn forge(
        &mut self,
        from: ServerId,
        to: ServerId,
        message: &Message,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.existing(from)?;
        self.existing(to)?;
        check_forgery(message, self.servers())?;
        if self.network.envelopes().len() >= MAX_ENVELOPES {
            return Err(Refusal::TooManyEnvelopes);
        }
        self.steps += 1;
        self.send((from, to), (message.clone(), None), Origin::Forged, events);
        Ok(())
    }

    pub(super) fn crash(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Refusal> {
        if self.existing(id)?.is_crashed() {
            return Err(Refusal::IsCrashed(id));
        }
        self.steps += 1;
        self.stop(id, events);
        self.end_split_vote(events);
        Ok(())
    }

    /// Only what is written is left of the server.
    pub(super) fn stop(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let before = self.nodes[id.slot()].persistent().clone();
        self.change_node(id, Node::crashed);
        self.log(events, EventKind::Operator(OperatorEvent::Crashed(id)));
        self.lose_unwritten(id, &before, events);
        for unanswered in self.clients.forget(id) {
            self.log(events, unanswered);
        }
    }

    pub(super) fn restart(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Refusal> {
        if !self.existing(id)?.is_crashed() {
            return Err(Refusal::IsNotCrashed(id));
        }
        self.steps += 1;
        self.start_again(id, events);
        Ok(())
    }

    pub(super) fn start_again(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let (config, now) = (self.settings.config_of(id), self.now);
        self.change_node(id, |node| node.restarted(config, now));
        self.start_with_disk(id);
        self.log(events, EventKind::Operator(OperatorEvent::Restarted(id)));
    }

    pub(super) fn pause(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Refusal> {
        match self.existing(id)? {
            Node::Crashed { .. } => return Err(Refusal::IsCrashed(id)),
            Node::Paused(_) => return Err(Refusal::IsPaused(id)),
            Node::Up(_) => {}
        }
        self.change_node(id, Node::paused);
        self.log_step(events, EventKind::Operator(OperatorEvent::Paused(id)));
        Ok(())
    }

    pub(super) fn resume(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Refusal> {
        if !self.existing(id)?.is_paused() {
            return Err(Refusal::IsNotPaused(id));
        }
        self.change_node(id, Node::resumed);
        self.log_step(events, EventKind::Operator(OperatorEvent::Resumed(id)));
        Ok(())
    }

    pub(super) fn split(
        &mut self,
        sides: &[ServerSet],
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        let sides = complete_sides(sides, self.servers())?;
        self.network.split(self.now, sides.clone());
        self.log_step(events, EventKind::Operator(OperatorEvent::Split(sides)));
        Ok(())
    }

    pub(super) fn cut(
        &mut self,
        from: ServerId,
        to: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.existing(from)?;
        self.existing(to)?;
        if from == to || self.network.is_link_cut(from, to) {
            return Err(Refusal::AlreadyCut);
        }
        self.network.cut(self.now, from, to);
        self.log_step(events, EventKind::Operator(OperatorEvent::Cut(from, to)));
        Ok(())
    }

    pub(super) fn heal(&mut self, events: &mut Vec<Event>) -> Result<(), Refusal> {
        if self.network.is_whole() {
            return Err(Refusal::NothingToHeal);
        }
        self.network.heal(self.now);
        self.log_step(events, EventKind::Operator(OperatorEvent::Healed));
        Ok(())
    }

    pub(super) fn heal_link(
        &mut self,
        from: ServerId,
        to: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.existing(from)?;
        self.existing(to)?;
        if !self.network.is_link_cut(from, to) {
            return Err(Refusal::IsNotCut);
        }
        self.network.heal_link(self.now, from, to);
        self.log_step(events, EventKind::Operator(OperatorEvent::LinkHealed(from, to)));
        Ok(())
    }

    pub(super) fn force_split_vote(&mut self, events: &mut Vec<Event>) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        if self.split_vote.is_some() {
            return Err(Refusal::SplitVoteUnderWay);
        }
        let (members, pre_vote) = (self.configuration().old(), self.settings.raft.pre_vote);
        let split = SplitVote::plan(&self.nodes, &self.network, members, pre_vote)?;
        self.log_step(
            events,
            EventKind::Operator(OperatorEvent::SplittingVote(split.term, split.candidates)),
        );
        self.split_vote = Some(split.clone());
        for candidate in split.candidates.iter() {
            let current_term = self.nodes[candidate.slot()].persistent().current_term;
            for _ in 0..split.timeouts_needed(current_term) {
                self.force_election(candidate, events);
            }
        }
        Ok(())
    }

    /// Once the term is over, the messages that were held back may go.
    pub(super) fn end_split_vote(&mut self, events: &mut Vec<Event>) {
        let Some(term) = self.split_vote.as_ref().map(|split| split.term) else {
            return;
        };
        if self.is_leaderless(term) {
            self.split_vote = None;
            self.log(events, EventKind::Operator(OperatorEvent::VoteSplit(term)));
        } else if self.was_elected_in(term) {
            // By votes that nobody gave. There is nothing left to split.
            self.split_vote = None;
        }
    }

    pub(super) fn refuse_if_stopped(&self) -> Result<(), Refusal> {
        self.violation.map_or(Ok(()), |violation| Err(Refusal::Stopped(violation.property())))
    }

    pub(super) fn existing(&self, id: ServerId) -> Result<&Node, Refusal> {
        self.node(id).ok_or(Refusal::NoSuchServer(id))
    }

    /// The server if it is awake and could stand: a leader has no election timer.
    fn follower_or_candidate(&self, id: ServerId) -> Result<&Server, Refusal> {
        let server = self.running(id)?;
        if server.is_leader() { Err(Refusal::IsLeader(id)) } else { Ok(server) }
    }

    /// The server if it can act at all.
    pub(super) fn running(&self, id: ServerId) -> Result<&Server, Refusal> {
        self.refuse_if_stopped()?;
        match self.existing(id)? {
            Node::Up(server) => Ok(server),
            Node::Paused(_) => Err(Refusal::IsPaused(id)),
            Node::Crashed { .. } => Err(Refusal::IsCrashed(id)),
        }
    }

    pub(super) fn change_node(&mut self, id: ServerId, change: impl FnOnce(Node) -> Node) {
        let node = &mut self.nodes[id.slot()];
        *node = change(node.clone());
    }
}

/// Refuses what no server could have written down.
fn check_persistent(persistent: &Persistent, servers: ServerSet) -> Result<(), Refusal> {
    let entries = persistent.log.entries();
    let terms = || entries.clone().map(|entry| entry.term);
    let plausible = terms().is_sorted()
        && terms().all(|term| (1..=persistent.current_term).contains(&term))
        && persistent.voted_for.is_none_or(|voted_for| servers.contains(voted_for));
    if persistent.current_term > MAX_TERM {
        return Err(Refusal::TermTooHigh);
    }
    if !plausible || entries.len() > MAX_LOG_ENTRIES {
        return Err(Refusal::ImpossibleState);
    }
    check_entries(entries, servers)
}

/// Forged messages may lie about anything, as long as nothing overflows and everybody exists.
pub(super) fn check_forgery(message: &Message, servers: ServerSet) -> Result<(), Refusal> {
    let mut terms = vec![message.term()];
    match message {
        Message::RequestVote(RequestVote { last, .. })
        | Message::PreVote(PreVote { last, .. })
        | Message::InstallSnapshotReply(InstallSnapshotReply { last, .. }) => terms.push(last.term),
        Message::InstallSnapshot(InstallSnapshot { last, configuration, .. }) => {
            terms.push(last.term);
            check_index(last.index)?;
            check_members(*configuration, servers)?;
        }
        Message::AppendEntries(AppendEntries { prev, entries, .. }) => {
            terms.extend(entries.iter().map(|entry| entry.term).chain([prev.term]));
            check_index(prev.index)?;
            check_entries(entries.iter(), servers)?;
        }
        Message::RequestVoteReply(_)
        | Message::AppendEntriesReply(_)
        | Message::PreVoteReply(_)
        | Message::TimeoutNow(_)
        | Message::ReadIndex(_)
        | Message::ReadIndexReply(_) => {}
    }
    if terms.into_iter().any(|term| term > MAX_TERM) { Err(Refusal::TermTooHigh) } else { Ok(()) }
}

fn check_index(index: Index) -> Result<(), Refusal> {
    if index > MAX_INDEX { Err(Refusal::IndexTooHigh) } else { Ok(()) }
}

/// Checks that every member that these entries name exists: it will be sent messages.
fn check_entries<'a>(
    entries: impl Iterator<Item = &'a Entry>,
    servers: ServerSet,
) -> Result<(), Refusal> {
    let mut named = entries.filter_map(|entry| entry.payload.members());
    named.try_for_each(|members| check_members(members, servers))
}

fn check_members(members: Configuration, servers: ServerSet) -> Result<(), Refusal> {
    let stranger = members.everyone().difference(servers).iter().next();
    stranger.map_or(Ok(()), |stranger| Err(Refusal::NoSuchServer(stranger)))
}
