//! What can happen next, and what comes of it.
//!
//! An [`SearchAct`] is one step of the search, a [`Happening`] one event on the table. In single events
//! each act is one happening. Otherwise an act is a short sequence of happenings that belong
//! together; the notes that are not delivered in it are lost, unless old notes may come late.

use std::collections::VecDeque;
use std::sync::Arc;

use cluster::{ClientAnswer, Node, Violation, is_forced_election_heard};
use raft::{
    self, AppendEntries, AppendEntriesReply, BreakableRule, Candidate, ClientId, ClientSession,
    Effect, Input, Message, MessageKind, Micros, Progress, RequestVoteReply, Role, Server,
    ServerId, ServerSet, Timer, Value,
};

use super::model::{Grain, Model};
use super::state::{DigestedEnvelope, SearchState};
use super::steps::StepCache;

/// One event on the table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Happening {
    /// A server's election timer runs out.
    Timeout(ServerId),
    /// A leader's heartbeat is due.
    Heartbeat(ServerId),
    /// The oldest note that says this arrives.
    Deliver(ServerId, ServerId, Message),
    /// The oldest note that says this is copied.
    Duplicate(ServerId, ServerId, Message),
    /// A client asks a leader.
    Request(ServerId, Value),
    /// The client that asked last asks a leader for the same again.
    Repeat(ServerId),
    /// A server crashes.
    Crash(ServerId),
    /// A crashed server starts again.
    Restart(ServerId),
    /// Somebody asks the leader for other members.
    Members(ServerSet),
    /// A client asks a server what is there.
    Read(ServerId),
    /// A server starts anew with an empty disk.
    Wipe(ServerId),
    /// So much time passes, in which no note arrives and nobody stands.
    Wait(Micros),
}

/// One step of the search.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum SearchAct {
    /// A server stands for election, its timer runs out so many times, and exactly these servers
    /// get its last request; their answers come back, and it wins.
    Elect { candidate: ServerId, times: u8, asked: ServerSet },
    /// A leader's heartbeat goes to one server, with the answer, and so on until there is nothing
    /// left to send.
    Exchange { leader: ServerId, follower: ServerId },
    /// A leader's heartbeat goes to one server, and the answer is lost.
    Tell { leader: ServerId, follower: ServerId },
    /// A client asks a leader for a value, by its place among the values.
    Request(ServerId, u8),
    /// The client that asked last asks a leader again.
    Repeat(ServerId),
    /// A server crashes.
    Crash(ServerId),
    /// A crashed server starts again.
    Restart(ServerId),
    /// The leader is asked for these members.
    Members(ServerSet),
    /// An old note, by its place among those on the table, is delivered; its answer is lost.
    Late(u16),
    /// A note, by its place among those on the table, is delivered. Between acts its answer comes back.
    Deliver(u16),
    /// A note is copied.
    Duplicate(u16),
    /// An election timer runs out.
    Timeout(ServerId),
    /// A heartbeat is due.
    Heartbeat(ServerId),
    /// A client asks a server what is there, and whoever is asked because of that answers at once.
    Read(ServerId),
    /// A server starts anew with an empty disk.
    Wipe(ServerId),
    /// A client reads at a leader, and exactly these servers confirm it: it has a lease.
    Confirm { leader: ServerId, asked: ServerSet },
    /// Time passes until, by this server's clock, no leader can go by its word any more.
    Wait(ServerId),
}

/// What came of an act.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Came {
    /// The schedule goes on.
    On,
    /// The act is not one that the search looks at, such as an election that is lost.
    ToNothing,
    /// What is looked for has happened.
    Reached,
    /// A property fell that nobody looks for. There the cluster stops.
    Down,
}

/// The value of a request, by its place among the values: where the goal names none, by how many
/// requests there were before.
fn value(nth: u8, cache: &StepCache) -> Value {
    if let Some(watch) = &cache.watch {
        return watch.value(nth);
    }
    let letter = char::from(cache.first_letter + nth);
    Value::new(letter.encode_utf8(&mut [0; 4])).expect("a letter is a fit value")
}

/// Adds all acts that are possible here to `acts`, which is empty.
pub(super) fn possible(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    let model = &cache.model;
    match model.grain {
        Grain::Acts => {
            faults(state, cache, acts);
            elections(state, cache, acts);
            clients(state, cache, acts);
            exchanges(state, model, acts);
            if cache.has_old_notes {
                acts.extend(envelopes(state).map(SearchAct::Deliver));
            }
            late_notes(state, model, acts);
        }
        Grain::SingleEvents => {
            faults(state, cache, acts);
            clients(state, cache, acts);
            timers(state, cache, acts);
            deliveries(state, model, acts);
        }
    }
    if model.leases.is_some() {
        leases(state, model, acts);
    }
}

/// Dissertation §6.4.1: leaders get leases, and others wait them out. No other moments are worth waiting for:
/// in between nobody may do more than before, and leases only run out.
fn leases(state: &SearchState, model: &Model, acts: &mut Vec<SearchAct>) {
    for server in state.leaders().filter(|it| it.lease_ends_at(state.now).is_none()) {
        let leader = server.id();
        let peers = server.peers().iter().filter(|&it| state.up(it).is_some()).collect();
        acts.extend(subsets(peers).map(|asked| SearchAct::Confirm { leader, asked }));
    }
    if state.used.waits < model.bounds.waits {
        let bound = state.servers().iter().filter(|&it| state.bound_until(it).is_some());
        acts.extend(bound.map(SearchAct::Wait));
    }
}

fn faults(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    let may_crash = |server: &Server| {
        // To logs a crash makes a difference only where a leader is to stand again.
        state.used.crashes < cache.model.bounds.crashes
            && (!cache.only_logs_matter || server.is_leader())
    };
    for server in state.servers().iter() {
        match state.up(server) {
            None => acts.push(SearchAct::Restart(server)),
            Some(up) if may_crash(up) => acts.push(SearchAct::Crash(server)),
            Some(_) => {}
        }
        if state.used.wipes < cache.model.bounds.wipes {
            acts.push(SearchAct::Wipe(server));
        }
    }
}

fn clients(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    let (used, bounds) = (state.used, cache.model.bounds);
    for leader in state.leaders() {
        if used.requests < bounds.requests {
            match &cache.watch {
                None => acts.push(SearchAct::Request(leader.id(), used.requests)),
                Some(watch) => {
                    let request = |nth| SearchAct::Request(leader.id(), nth);
                    acts.extend(watch.values_in(leader.current_term()).map(request));
                }
            }
        }
        if used.requests > 0 && used.repeats < bounds.repeats {
            acts.push(SearchAct::Repeat(leader.id()));
        }
    }
    if cache.model.has_reads() {
        // A follower that asks its leader is as good as that; one that asks nobody is not.
        let asks_nobody = cache.model.broken.contains(BreakableRule::ReadConfirmation);
        let is_asked =
            |id: &ServerId| state.up(*id).is_some_and(|it| asks_nobody || it.is_leader());
        acts.extend(state.servers().iter().filter(is_asked).map(SearchAct::Read));
    }
    if used.changes < bounds.changes && newest_leader(state).is_some() {
        acts.extend(
            subsets(state.servers()).filter(|target| !target.is_empty()).map(SearchAct::Members),
        );
    }
}

/// Who is asked for other members, as in the cluster.
fn newest_leader(state: &SearchState) -> Option<ServerId> {
    let newest_first = |leader: &&Server| (std::cmp::Reverse(leader.current_term()), leader.id());
    state.leaders().min_by_key(newest_first).map(Server::id)
}

fn subsets(of: ServerSet) -> impl Iterator<Item = ServerSet> {
    let servers: Vec<ServerId> = of.iter().collect();
    (0..1_u32 << servers.len()).map(move |chosen| {
        let is_chosen = |nth: usize| chosen & (1 << nth) != 0;
        servers.iter().enumerate().filter(|&(nth, _)| is_chosen(nth)).map(|(_, &it)| it).collect()
    })
}

/// All who may stand, with all sets of servers that would be enough if they said yes, in each term
/// that makes a difference: the latest one that any of those asked is in, and the one after. Where
/// elections may be lost, those asked need not be enough; where only logs matter, nobody is asked who
/// isn't needed.
fn elections(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    let model = &cache.model;
    let may_be_lost = state.used.lost_elections < model.bounds.lost_elections;
    let is_up = |server: &ServerId| state.up(*server).is_some();
    for candidate in state.servers().iter() {
        let Some(server) = state.up(candidate).filter(|server| may_time_out(server, state, model))
        else {
            continue;
        };
        let term = server.current_term();
        let peers: ServerSet = server.peers().iter().filter(is_up).collect();
        for asked in subsets(peers) {
            let would_win = |asked: ServerSet| {
                let voters = asked.union(ServerSet::from_iter([candidate]));
                server.configuration().has_quorum(voters, model.broken)
            };
            let could_ask_fewer = || {
                // A leader that is asked steps down, and may stand again: it is always worth asking.
                let leads = |server: &ServerId| state.up(*server).is_some_and(Server::is_leader);
                let others: ServerSet = asked.iter().filter(|it| !leads(it)).collect();
                let without = |one| others.iter().filter(|&it| it != one).collect();
                others.iter().any(|one| would_win(without(one)))
            };
            if (!may_be_lost && !would_win(asked)) || (cache.only_logs_matter && could_ask_fewer())
            {
                continue;
            }
            let terms = asked.iter().filter_map(|it| state.up(it)).map(Server::current_term);
            let latest = terms.max().unwrap_or(0);
            let high = (term + 1).max(latest + 1);
            // Where every election is won, a term that somebody is in has its leader.
            let low = if cache.only_logs_matter { high } else { (term + 1).max(latest) };
            for stands_in in low..=high.min(cache.last_term) {
                // Whoever lags behind by more terms than that hears of them some other way.
                if let Ok(times) = u8::try_from(stands_in - term) {
                    acts.push(SearchAct::Elect { candidate, times, asked });
                }
            }
        }
    }
}

/// A lease rests on this: no timer runs out sooner than the shortest election timeout after a leader's word.
fn may_time_out(server: &Server, state: &SearchState, model: &Model) -> bool {
    let is_too_soon = model.leases.is_some() && state.bound_until(server.id()).is_some();
    !server.is_leader() && server.may_campaign() && !is_too_soon
}

fn exchanges(state: &SearchState, model: &Model, acts: &mut Vec<SearchAct>) {
    let may_be_unanswered = state.used.unanswered < model.bounds.unanswered;
    for leader in state.leaders() {
        for follower in leader.receivers().iter().filter(|&server| state.up(server).is_some()) {
            let leader = leader.id();
            acts.push(SearchAct::Exchange { leader, follower });
            if may_be_unanswered {
                acts.push(SearchAct::Tell { leader, follower });
            }
        }
    }
}

fn late_notes(state: &SearchState, model: &Model, acts: &mut Vec<SearchAct>) {
    if state.used.late < model.bounds.late {
        acts.extend(envelopes(state).map(SearchAct::Late));
    }
}

fn timers(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    for server in state.servers.iter().filter_map(|server_state| server_state.node.up()) {
        if may_time_out(server, state, &cache.model) && server.current_term() < cache.last_term {
            acts.push(SearchAct::Timeout(server.id()));
        }
        if server.is_leader() && state.used.heartbeats < cache.model.bounds.heartbeats {
            acts.push(SearchAct::Heartbeat(server.id()));
        }
    }
}

fn deliveries(state: &SearchState, model: &Model, acts: &mut Vec<SearchAct>) {
    acts.extend(envelopes(state).map(SearchAct::Deliver));
    if state.used.duplicates < model.bounds.duplicates {
        acts.extend(envelopes(state).map(SearchAct::Duplicate));
    }
}

/// The notes whose receiver is up, of equal ones the oldest.
fn envelopes(state: &SearchState) -> impl Iterator<Item = u16> {
    let is_first = |nth: usize, envelope: &DigestedEnvelope| {
        !state.envelopes[..nth].iter().any(|earlier| earlier.equals(envelope))
    };
    let wanted = move |&(nth, envelope): &(usize, &Arc<DigestedEnvelope>)| {
        state.up(envelope.to).is_some() && is_first(nth, envelope)
    };
    state.envelopes.iter().enumerate().filter(wanted).map(|(nth, _)| nth as u16)
}

impl SearchAct {
    /// Carries the act out, and adds what happened to `told`, if anybody wants to know.
    pub(super) fn carry_out(
        self,
        state: &mut SearchState,
        cache: &mut StepCache,
        told: Option<&mut Vec<Happening>>,
    ) -> Came {
        cache.sent.clear();
        let mut unheard = Vec::new();
        let mut scene = Scene { state, cache, told: told.unwrap_or(&mut unheard) };
        let came = scene.play(self).unwrap_or_else(|end| end);
        if came == Came::On {
            scene.keep_notes();
        }
        came
    }

    /// What is about to be done in this state, in words.
    pub(super) fn in_words(self, state: &SearchState) -> String {
        let envelope = |nth: u16| {
            let DigestedEnvelope { from, to, message, .. } = &*state.envelopes[usize::from(nth)];
            format!("{from}->{to} {}", message.kind().name())
        };
        match self {
            Self::Elect { candidate, asked, .. } if asked.is_empty() => {
                format!("elect {candidate}, asking nobody")
            }
            Self::Elect { candidate, asked, .. } => format!("elect {candidate}, asking {asked}"),
            Self::Exchange { leader, follower } => format!("exchange {leader}->{follower}"),
            Self::Tell { leader, follower } => {
                format!("heartbeat {leader}->{follower}, not answered")
            }
            Self::Request(leader, _) => format!("request at {leader}"),
            Self::Repeat(leader) => format!("request at {leader} again"),
            Self::Crash(server) => format!("crash {server}"),
            Self::Restart(server) => format!("restart {server}"),
            Self::Members(members) => format!("members {members}"),
            Self::Late(nth) => format!("late {}", envelope(nth)),
            Self::Deliver(nth) => format!("deliver {}", envelope(nth)),
            Self::Duplicate(nth) => format!("duplicate {}", envelope(nth)),
            Self::Timeout(server) => format!("timeout {server}"),
            Self::Heartbeat(leader) => format!("heartbeat {leader}"),
            Self::Read(server) => format!("read at {server}"),
            Self::Wipe(server) => format!("wipe {server}"),
            Self::Confirm { leader, asked } => {
                format!("read at {leader}, confirmed by {}", asked.with(leader))
            }
            Self::Wait(server) => format!("wait until {server} may vote again"),
        }
    }

    /// Of acts that don't get in each other's way only one order is looked at: the one in which
    /// those with the lower rank come first.
    fn rank(self) -> u8 {
        match self {
            Self::Crash(_) => 0,
            Self::Restart(_) => 1,
            Self::Timeout(_) => 2,
            _ => 3,
        }
    }

    /// Whom the act concerns: what it does depends on these servers, and changes no others.
    fn concerns(self, state: &SearchState, grain: Grain) -> ServerSet {
        let only = |server: ServerId| ServerSet::from_iter([server]);
        match self {
            Self::Elect { candidate, asked, .. } => {
                asked.union(only(candidate)).union(who_tells_the_members(state))
            }
            Self::Timeout(server) => only(server).union(who_tells_the_members(state)),
            Self::Exchange { leader, follower } | Self::Tell { leader, follower } => {
                only(leader).union(only(follower))
            }
            // Who is asked for other members depends on everybody.
            Self::Members(_) => state.servers(),
            Self::Late(nth) => only(state.envelopes[usize::from(nth)].to),
            Self::Deliver(nth) => {
                let envelope = &state.envelopes[usize::from(nth)];
                let is_answered = grain == Grain::Acts && !envelope.message.kind().is_reply();
                let asks = is_answered.then_some(envelope.from);
                only(envelope.to).union(asks.into_iter().collect())
            }
            Self::Duplicate(_) => ServerSet::default(),
            Self::Request(server, _)
            | Self::Repeat(server)
            | Self::Crash(server)
            | Self::Restart(server)
            | Self::Wipe(server)
            | Self::Heartbeat(server) => only(server),
            Self::Confirm { leader, asked } => asked.with(leader),
            Self::Read(_) | Self::Wait(_) => state.servers(),
        }
    }

    /// Whether this act, possible now, can be left out, as the same state comes from doing it
    /// before the last one, which was done in the state `before`.
    ///
    /// That is so if it concerns one server only, which the last act left alone, and nothing that
    /// the checker sees, and has the lower rank. Nothing gets lost: the other order is looked at,
    /// or left out in its turn for one with a rank still lower in front, and that ends. Ranks don't
    /// depend on names, so that it goes together with states being equal up to names; and acts
    /// that are left out break no property.
    pub(super) fn could_have_come_before(
        self,
        last: Self,
        before: &SearchState,
        model: &Model,
    ) -> bool {
        let server = match self {
            Self::Crash(server) | Self::Restart(server) => server,
            // Where half is a majority, or there is but one member, a timeout makes a leader.
            Self::Timeout(server)
                if !model.broken.contains(BreakableRule::Majority) && model.bounds.changes == 0 =>
            {
                server
            }
            _ => return false,
        };
        self.rank() < last.rank() && !last.concerns(before, model.grain).contains(server)
    }
}

/// Whether a forced election is heard depends on whether the candidate is a member, and once the
/// members have changed, that depends on everybody.
fn who_tells_the_members(state: &SearchState) -> ServerSet {
    if state.used.changes == 0 { ServerSet::default() } else { state.servers() }
}

/// An act that is being carried out.
struct Scene<'a> {
    state: &'a mut SearchState,
    cache: &'a mut StepCache,
    told: &'a mut Vec<Happening>,
}

impl Scene<'_> {
    /// Looks at what an event has made of the table. An act ends early where what is looked for has
    /// happened, or where the cluster stops.
    fn look(&mut self, event: Result<(), Violation>) -> Result<(), Came> {
        let fallen = event.err();
        match &self.cache.watch {
            None if fallen.is_none() => Ok(()),
            None => Err(Came::Reached),
            Some(watch) if watch.look(self.state, fallen) => Err(Came::Reached),
            Some(_) => fallen.map_or(Ok(()), |_| Err(Came::Down)),
        }
    }

    fn step(&mut self, server: ServerId, input: Input<'_>) -> Result<(), Came> {
        let event = self.state.step(self.cache, server, input);
        self.look(event)
    }

    fn play(&mut self, act: SearchAct) -> Result<Came, Came> {
        match act {
            SearchAct::Elect { candidate, times, asked } => {
                return self.elect(candidate, times, asked);
            }
            SearchAct::Exchange { leader, follower } => return self.exchange(leader, follower),
            SearchAct::Tell { leader, follower } => self.tell(leader, follower)?,
            SearchAct::Request(leader, nth) => self.request(leader, nth)?,
            SearchAct::Repeat(leader) => self.repeat(leader)?,
            SearchAct::Crash(server) => self.crash(server)?,
            SearchAct::Restart(server) => self.restart(server)?,
            SearchAct::Wipe(server) => self.wipe(server)?,
            SearchAct::Members(target) => return self.change_members(target),
            SearchAct::Late(nth) => {
                self.state.used.late += 1;
                self.deliver_note(nth)?;
            }
            SearchAct::Deliver(nth) if self.cache.model.grain == Grain::SingleEvents => {
                self.deliver_note(nth)?;
            }
            SearchAct::Deliver(nth) => self.deliver_with_answer(nth)?,
            SearchAct::Duplicate(nth) => self.duplicate(nth),
            SearchAct::Timeout(server) => self.time_out(server)?,
            SearchAct::Heartbeat(leader) => {
                self.state.used.heartbeats += 1;
                self.beat(leader)?;
            }
            SearchAct::Read(server) => return self.read(server),
            SearchAct::Confirm { leader, asked } => return self.confirm(leader, asked),
            SearchAct::Wait(server) => self.wait_for(server),
        }
        Ok(Came::On)
    }

    /// Whatever comes of a read, the table is as before: either it shows something old, or it need not
    /// have been. So it is tried on copies.
    fn read(&mut self, server: ServerId) -> Result<Came, Came> {
        self.told.push(Happening::Read(server));
        let known = self.state.history.safety.furthest_answer(0);
        let number = u64::from(self.state.used.requests) + 1;
        let mut nodes: Vec<Node> = self.state.servers.iter().map(|it| it.node.clone()).collect();
        let mut did = Vec::new();
        let now = self.state.now;
        step_node(&mut nodes[server.slot()], (now, Input::ReadHere(number)), &mut did);
        let mut notes = VecDeque::new();
        loop {
            for (from, event) in did.drain(..) {
                match event.effect {
                    Effect::ReadReady { .. }
                    | Effect::ReadByLease { .. }
                    | Effect::ReadFromApplied { .. } => {
                        let index =
                            nodes[server.slot()].up().map_or(0, |it| it.volatile().last_applied);
                        let answer = ClientAnswer { server, at: 0, to_read: true, index };
                        self.look(self.state.history.safety.check_read(answer, known))?;
                        return Ok(Came::ToNothing);
                    }
                    Effect::Sent { to, message, .. } => notes.push_back((from, to, message)),
                    _ => {}
                }
            }
            let Some((from, to, message)) = notes.pop_front() else {
                return Ok(Came::ToNothing);
            };
            if nodes[to.slot()].is_up() {
                let input = Input::Receive { from, message: &message };
                step_node(&mut nodes[to.slot()], (now, input), &mut did);
                self.told.push(Happening::Deliver(from, to, message));
            }
        }
    }

    /// What the client is told is not looked at here, but in [`SearchAct::Read`].
    fn confirm(&mut self, leader: ServerId, asked: ServerSet) -> Result<Came, Came> {
        self.told.push(Happening::Read(leader));
        self.step(leader, Input::Read(0))?;
        for follower in asked.iter() {
            for (from, to) in [(leader, follower), (follower, leader)] {
                self.take_last(from, to).map_or(Ok(()), |note| self.deliver(&note))?;
            }
        }
        let lease = self.state.up(leader).and_then(|it| it.lease_ends_at(self.state.now));
        Ok(if lease.is_some() { Came::On } else { Came::ToNothing })
    }

    fn wait_for(&mut self, server: ServerId) {
        if let Some(until) = self.state.bound_until(server) {
            self.state.used.waits += 1;
            self.told.push(Happening::Wait(until - self.state.now));
            self.state.now = until;
        }
    }

    fn elect(&mut self, candidate: ServerId, times: u8, asked: ServerSet) -> Result<Came, Came> {
        for _ in 0..times {
            self.cache.sent.clear();
            self.time_out(candidate)?;
        }
        let is_request = |envelope: &&Arc<DigestedEnvelope>| {
            asked.contains(envelope.to) && envelope.message.kind() == MessageKind::RequestVote
        };
        let requests: Vec<_> = self.cache.sent.iter().filter(is_request).cloned().collect();
        for request in requests {
            self.deliver(&request)?;
            if let Some(reply) = self.take_last(request.to, candidate) {
                self.deliver(&reply)?;
            }
        }
        if self.leads(candidate) {
            return Ok(Came::On);
        }
        let used = &mut self.state.used.lost_elections;
        if *used == self.cache.model.bounds.lost_elections {
            return Ok(Came::ToNothing);
        }
        *used += 1;
        Ok(Came::On)
    }

    fn tell(&mut self, leader: ServerId, follower: ServerId) -> Result<(), Came> {
        self.state.used.unanswered += 1;
        self.beat(leader)?;
        self.take_last(leader, follower).map_or(Ok(()), |call| self.deliver(&call))
    }

    fn leads(&self, server: ServerId) -> bool {
        self.state.up(server).is_some_and(Server::is_leader)
    }

    fn exchange(&mut self, leader: ServerId, follower: ServerId) -> Result<Came, Came> {
        self.beat(leader)?;
        let mut came = Came::ToNothing;
        // Every round moves nextIndex, so there is an end.
        while let Some(call) = self.take_last(leader, follower) {
            self.deliver(&call)?;
            let Some(reply) = self.take_last(follower, leader) else {
                break;
            };
            self.deliver(&reply)?;
            came = Came::On;
        }
        Ok(came)
    }

    fn request(&mut self, leader: ServerId, nth: u8) -> Result<(), Came> {
        self.state.used.requests += 1;
        if self.cache.model.has_sessions() {
            self.state.used.value = nth;
        }
        self.told.push(Happening::Request(leader, value(nth, self.cache)));
        self.ask(leader, nth)
    }

    fn repeat(&mut self, leader: ServerId) -> Result<(), Came> {
        self.state.used.repeats += 1;
        self.told.push(Happening::Repeat(leader));
        self.ask(leader, self.state.used.value)
    }

    /// The client that asked last, or asks now, asks this leader.
    fn ask(&mut self, leader: ServerId, nth: u8) -> Result<(), Came> {
        let client = ClientId(self.state.used.requests.into());
        let session = ClientSession { client, serial: 1 };
        let value = value(nth, self.cache);
        let input = if self.cache.model.has_sessions() {
            Input::Command(session, value)
        } else {
            Input::Request(value)
        };
        self.step(leader, input)
    }

    fn crash(&mut self, server: ServerId) -> Result<(), Came> {
        // Where only logs matter, every crash is followed by an election: terms are bound enough.
        self.state.used.crashes += u8::from(!self.cache.only_logs_matter);
        self.told.push(Happening::Crash(server));
        let node = self.state.server_state(server).node.clone().crashed();
        self.state.put(self.cache, node);
        self.look(Ok(()))
    }

    fn restart(&mut self, server: ServerId) -> Result<(), Came> {
        self.told.push(Happening::Restart(server));
        let (config, now) = (self.cache.settings.config_of(server), self.state.now);
        let node = self.state.server_state(server).node.clone().restarted(config, now);
        self.state.put(self.cache, node);
        self.look(Ok(()))
    }

    fn wipe(&mut self, server: ServerId) -> Result<(), Came> {
        self.state.used.wipes += 1;
        self.told.push(Happening::Wipe(server));
        let node = self.state.server_state(server).node.clone();
        let was_up = node.is_up();
        let wiped = node.wiped();
        let config = self.cache.settings.config_of(server);
        let node = if was_up { wiped.restarted(config, self.state.now) } else { wiped };
        self.state.put(self.cache, node);
        self.look(Ok(()))
    }

    fn change_members(&mut self, target: ServerSet) -> Result<Came, Came> {
        let Some(leader) = newest_leader(self.state) else {
            return Ok(Came::ToNothing);
        };
        let refusal = self.state.up(leader).and_then(|it| it.reason_to_refuse_change(target));
        if refusal.is_some() {
            return Ok(Came::ToNothing);
        }
        self.state.used.changes += 1;
        self.told.push(Happening::Members(target));
        self.step(leader, Input::ChangeMembers(target))?;
        Ok(Came::On)
    }

    fn deliver_note(&mut self, nth: u16) -> Result<(), Came> {
        let envelope = self.state.envelopes.remove(usize::from(nth));
        self.deliver(&envelope)
    }

    fn deliver_with_answer(&mut self, nth: u16) -> Result<(), Came> {
        let DigestedEnvelope { from, to, .. } = *self.state.envelopes[usize::from(nth)];
        self.deliver_note(nth)?;
        self.take_last(to, from).map_or(Ok(()), |answer| self.deliver(&answer))
    }

    fn duplicate(&mut self, nth: u16) {
        self.state.used.duplicates += 1;
        let envelope = self.state.envelopes[usize::from(nth)].clone();
        self.told.push(Happening::Duplicate(envelope.from, envelope.to, envelope.message.clone()));
        self.cache.sent.push(envelope);
    }

    fn time_out(&mut self, server: ServerId) -> Result<(), Came> {
        self.told.push(Happening::Timeout(server));
        // As the cluster does it: nobody hears a server that was removed.
        let nodes = self.state.servers.iter().map(|it| &it.node);
        let Model { leases, broken, .. } = self.cache.model;
        let forced = leases.is_none() && is_forced_election_heard(nodes, server, broken);
        let input = if forced { Input::ForceElection } else { Input::Timer(Timer::Election) };
        self.step(server, input)
    }

    fn beat(&mut self, leader: ServerId) -> Result<(), Came> {
        self.told.push(Happening::Heartbeat(leader));
        self.step(leader, Input::Timer(Timer::Heartbeat))
    }

    fn deliver(&mut self, envelope: &DigestedEnvelope) -> Result<(), Came> {
        self.told.push(Happening::Deliver(envelope.from, envelope.to, envelope.message.clone()));
        let event = self.state.receive(self.cache, envelope);
        self.look(event)
    }

    /// The newest note of this act on this link.
    fn take_last(&mut self, from: ServerId, to: ServerId) -> Option<Arc<DigestedEnvelope>> {
        let sent = &mut self.cache.sent;
        let position =
            sent.iter().rposition(|envelope| (envelope.from, envelope.to) == (from, to))?;
        Some(sent.remove(position))
    }

    /// What was sent and has not been delivered lies on the table, or is lost.
    fn keep_notes(&mut self) {
        let Self { state, cache, .. } = self;
        match cache.model.grain {
            Grain::SingleEvents => state.envelopes.append(&mut cache.sent),
            Grain::Acts if state.used.late < cache.model.bounds.late => {
                for envelope in cache.sent.drain(..) {
                    if !state.envelopes.iter().any(|other| other.equals(&envelope)) {
                        state.envelopes.push(envelope);
                    }
                }
                let servers = &state.servers;
                state.envelopes.retain(|envelope| {
                    let receiver = servers[envelope.to.slot()].node.persistent();
                    // An old term's is refused; between acts nobody hears of that.
                    carries_entries(envelope) && envelope.message.term() >= receiver.current_term
                });
            }
            Grain::Acts if cache.has_old_notes => {}
            Grain::Acts => state.envelopes.clear(),
        }
        // A crash that takes a server's term back makes old answers new again.
        if !cache.model.forgets_terms() {
            let (servers, model) = (&state.servers, &cache.model);
            state
                .envelopes
                .retain(|envelope| !is_inert(envelope, &servers[envelope.to.slot()].node, model));
        }
    }
}

/// Lets a server take a step, outside of the search's states.
fn step_node(
    node: &mut Node,
    (now, input): (Micros, Input<'_>),
    did: &mut Vec<(ServerId, raft::StepEvent)>,
) {
    let id = node.id();
    let mut events = Vec::new();
    if let Some(server) = node.up_mut() {
        server.step(now, input, &mut events);
    }
    did.extend(events.into_iter().map(|event| (id, event)));
}

/// The notes that may come late between acts: those that can change a log.
fn carries_entries(envelope: &DigestedEnvelope) -> bool {
    matches!(&envelope.message, Message::AppendEntries(AppendEntries { entries, .. }) if !entries.is_empty())
}

/// Whether the note is an answer that can't change anything any more, now or later, so that it
/// makes no difference whether it still lies there. A term never goes back, and who neither stands
/// nor leads in a term never does so again in it.
fn is_inert(envelope: &DigestedEnvelope, receiver: &Node, model: &Model) -> bool {
    let ours = receiver.persistent().current_term;
    let role = receiver.server().map(Server::role);
    match envelope.message {
        Message::RequestVoteReply(RequestVoteReply { term, granted }) => {
            let lacks = |candidate: &Candidate| !candidate.votes.contains(envelope.from);
            let counts = granted && role.and_then(Role::as_candidate).is_some_and(lacks);
            term < ours || (term == ours && !counts)
        }
        Message::AppendEntriesReply(AppendEntriesReply { term, accepted, match_index, .. }) => {
            let counts = match role {
                // It may lead before the note arrives.
                Some(Role::Candidate(_) | Role::PreCandidate(_)) => true,
                Some(Role::Leader(leader)) => {
                    let Progress { next_index, match_index: known, .. } =
                        leader.progress[envelope.from.slot()];
                    // A change of members may wait for any answer.
                    let waits = model.bounds.changes > 0;
                    // Once nextIndex has come down to matchIndex + 1, it stays there; and it is never
                    // again behind a place from which it has gone back.
                    let is_refused = || match_index + 1 == next_index;
                    waits
                        || if accepted {
                            match_index > known
                        } else {
                            next_index > known + 1 && is_refused()
                        }
                }
                Some(Role::Follower { .. }) | None => false,
            };
            term < ours || (term == ours && !counts)
        }
        _ => false,
    }
}
