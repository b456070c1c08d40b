//! The acts that are possible in a state of the search.
//!
//! A [`SearchAct`] is one step of the search, a [`Happening`](crate::Happening) one event on the table. In single events
//! each act is one happening. Otherwise an act is a short sequence of happenings that belong
//! together; the notes that are not delivered in it are lost, unless old notes may come late.

use std::sync::Arc;

use raft::{BreakableRule, Server, ServerId, ServerSet};

use super::extras::Extra;
use super::model::{Grain, Model};
use super::stage::ScheduleStage;
use super::state::{DigestedEnvelope, SearchState};
use super::steps::StepCache;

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
    /// A server's timer runs out, and these get its first call. It goes no further than their answers, which
    /// come back or don't.
    Canvass { candidate: ServerId, asked: ServerSet, answered: bool },
    /// A client reads at a server, and of the notes that come of it those to it and to these arrive.
    ReadAmong { server: ServerId, asked: ServerSet },
    /// A server compacts its applied entries into a snapshot.
    Snapshot(ServerId),
    /// A leader is asked to hand over to another server.
    Transfer(ServerId, ServerId),
    /// The leader is asked to make a learner of this member.
    Demote(ServerId),
    /// A server's disk falls behind: it finishes no write.
    Stall(ServerId),
    /// It catches up.
    Write(ServerId),
    /// Time passes until it is as late as the goal says.
    PassTime,
    /// Nothing happens but what is arranged for the goal.
    Arrange,
}

/// Adds all acts that are possible here to `acts`, which is empty.
pub(super) fn possible(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    let model = &cache.model;
    if let Some(table) = &state.table {
        let Some(span) = cache.time_to_goal(state) else { return };
        if span > 0 {
            acts.push(SearchAct::PassTime);
            // Where nothing else takes time, it may as well pass first.
            if !model.has_waits() {
                return;
            }
        }
        acts.push(SearchAct::Arrange);
        canvasses(state, cache, acts);
        reads(state, model, acts);
        operations(state, cache, acts);
        disks(state, table, model, acts);
    }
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

/// The other members that are up.
fn peers_up(server: &Server, state: &SearchState) -> ServerSet {
    server.peers().iter().filter(|&peer| state.up(peer).is_some()).collect()
}

/// Elections that stop halfway.
fn canvasses(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    let model = &cache.model;
    if model.grain != Grain::Acts || state.used.lost_elections == model.bounds.lost_elections {
        return;
    }
    let may_stand =
        |it: &&Server| may_time_out(it, state, model) && it.current_term() < cache.last_term;
    for server in state.all_up().filter(may_stand) {
        for asked in subsets(peers_up(server, state)) {
            let canvass = |answered| SearchAct::Canvass { candidate: server.id(), asked, answered };
            acts.push(canvass(false));
            // Without pre-vote that is an election like any other.
            acts.extend(model.extras.has(Extra::PreVote).then(|| canvass(true)));
        }
    }
}

fn reads(state: &SearchState, model: &Model, acts: &mut Vec<SearchAct>) {
    if state.used.reads == model.bounds.reads {
        return;
    }
    let is_anybody_asked = model.extras.has(Extra::FollowerReads)
        || model.broken.contains(BreakableRule::ReadConfirmation);
    for server in state.all_up().filter(|it| is_anybody_asked || it.is_leader()) {
        let sets = subsets(peers_up(server, state));
        let sets = sets.filter(|asked| model.grain == Grain::Acts || asked.is_empty());
        acts.extend(sets.map(|asked| SearchAct::ReadAmong { server: server.id(), asked }));
    }
}

/// Adds the acts that an operator can ask for to `acts`.
fn operations(state: &SearchState, cache: &StepCache, acts: &mut Vec<SearchAct>) {
    let Model { extras, bounds, .. } = cache.model;
    if extras.has(Extra::Snapshots) {
        let able = state.all_up().filter(|server| server.last_to_compact().is_some());
        acts.extend(able.map(Server::id).map(SearchAct::Snapshot));
    }
    if extras.has(Extra::Transfers) {
        for leader in state.leaders().filter(|it| it.current_term() < cache.last_term) {
            acts.extend(leader.peers().iter().map(|to| SearchAct::Transfer(leader.id(), to)));
        }
    }
    if extras.has(Extra::Learners) && state.used.changes < bounds.changes {
        acts.extend(state.servers().iter().map(SearchAct::Demote));
    }
}

fn disks(state: &SearchState, table: &ScheduleStage, model: &Model, acts: &mut Vec<SearchAct>) {
    for server in state.all_up().map(Server::id) {
        if table.is_stalled(server) {
            acts.push(SearchAct::Write(server));
        } else if state.used.stalls < model.bounds.stalls {
            acts.push(SearchAct::Stall(server));
        }
    }
}

/// Dissertation §6.4.1: leaders get leases, and others wait them out. No other moments are worth waiting for:
/// in between nobody may do more than before, and leases only run out.
fn leases(state: &SearchState, model: &Model, acts: &mut Vec<SearchAct>) {
    for server in state.leaders().filter(|it| it.lease_ends_at(state.now).is_none()) {
        let leader = server.id();
        let peers = peers_up(server, state);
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

/// The leader of the newest term: it gets the membership changes, as in the cluster.
pub(super) fn newest_leader(state: &SearchState) -> Option<ServerId> {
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
    for candidate in state.servers().iter() {
        let Some(server) = state.up(candidate).filter(|server| may_time_out(server, state, model))
        else {
            continue;
        };
        let term = server.current_term();
        for asked in subsets(peers_up(server, state)) {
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
    for server in state.all_up() {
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
    /// Describes this act in words; `state` is the state before it.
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
            Self::Canvass { candidate, asked, .. } if asked.is_empty() => {
                format!("timeout {candidate}")
            }
            Self::Canvass { candidate, asked, answered } => {
                let end = if answered { "" } else { ", not answered" };
                format!("timeout {candidate}, asking {asked}{end}")
            }
            Self::ReadAmong { server, asked } => {
                format!("read at {server}, among {}", asked.with(server))
            }
            Self::Snapshot(server) => format!("snapshot {server}"),
            Self::Transfer(leader, to) => format!("transfer {leader} {to}"),
            Self::Demote(server) => format!("demote {server}"),
            Self::Stall(server) => format!("the disk of {server} falls behind"),
            Self::Write(server) => format!("the disk of {server} catches up"),
            Self::PassTime => "time passes".into(),
            Self::Arrange => "arrange the table".into(),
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

    /// The servers that the act concerns: its result depends on these, and it changes no others.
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
            // Who is asked for other members depends on everybody, and so may all the rest.
            _ => state.servers(),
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
