//! Lists the actions that the model checker can take from a given state.
//!
//! An [`Action`] is one step of the search; a [`ScheduleEvent`](crate::ScheduleEvent) is one event in the
//! cluster. With [`Granularity::SingleEvents`], every action is one event. Otherwise an action is a short
//! sequence of related events. Any message that such an action does not deliver is lost, unless the
//! model allows messages to arrive late.

use std::sync::Arc;

use raft::{BreakableRule, Server, ServerId, ServerSet};

use crate::explore::cache::StepCache;
use crate::model::extras::Extra;
use crate::model::{Granularity, Model};
use crate::replay::Simulation;
use crate::state::{DigestedEnvelope, SearchState};

/// One step of the search.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Action {
    /// The candidate times out `times` times in a row. Its last RequestVote reaches only the
    /// servers in `asked`, and they all reply.
    Elect { candidate: ServerId, times: u8, asked: ServerSet },
    /// The leader sends a heartbeat to one follower, and the two exchange messages until there is
    /// nothing left to send.
    Exchange { leader: ServerId, follower: ServerId },
    /// The leader's heartbeat reaches one follower, but the reply is lost.
    UnansweredHeartbeat { leader: ServerId, follower: ServerId },
    /// A client sends the leader a request. The number selects the request's value: it is an index
    /// into the list of values that clients may request.
    Request(ServerId, u8),
    /// The client that sent the most recent request sends it again, to this leader.
    Repeat(ServerId),
    /// A server crashes.
    Crash(ServerId),
    /// A crashed server restarts.
    Restart(ServerId),
    /// The leader is asked to change the membership to these servers.
    Members(ServerSet),
    /// The delayed message with this index is delivered. Its reply is not delivered in this action.
    DeliverLate(u16),
    /// The in-flight message with this index is delivered. With [`Granularity::Actions`], the reply is
    /// delivered too.
    Deliver(u16),
    /// The in-flight message with this index is duplicated.
    Duplicate(u16),
    /// An election timer fires.
    Timeout(ServerId),
    /// A heartbeat timer fires.
    Heartbeat(ServerId),
    /// A client reads from this server, and all the resulting messages are delivered immediately.
    Read(ServerId),
    /// A client reads from the leader, and all the leader's ReadIndex messages are delayed.
    DelayedRead(ServerId),
    /// A client reads from the leader, which then receives only delayed ReadIndex replies.
    ReadWithLateReplies(ServerId),
    /// A server restarts with an empty disk.
    Wipe(ServerId),
    /// A client reads from the leader, and only the servers in `asked` confirm its leadership. The
    /// leader acquires a lease if it and those servers together form a quorum.
    Confirm { leader: ServerId, asked: ServerSet },
    /// Time passes until every lease that this server has confirmed has expired, as measured by the
    /// server's own clock.
    Wait(ServerId),
    /// An election that stops halfway: the candidate times out, and the servers in `asked` receive
    /// its first request (PreVote or RequestVote). Their replies are delivered only if `answered`
    /// is set.
    PartialElection { candidate: ServerId, asked: ServerSet, answered: bool },
    /// A client reads from `server`. Only the messages to `server` and to `asked` are delivered.
    ReadAmong { server: ServerId, asked: ServerSet },
    /// A server compacts its applied entries into a snapshot.
    Snapshot(ServerId),
    /// A leader is asked to transfer leadership to another server.
    Transfer(ServerId, ServerId),
    /// The leader is asked to demote this member to a learner.
    Demote(ServerId),
    /// A server's disk stalls and stops completing writes.
    Stall(ServerId),
    /// A server's stalled disk recovers and completes its pending writes.
    Write(ServerId),
    /// The clock advances far enough to satisfy the goal's `time` conditions.
    PassTime,
    /// Does nothing itself, but gives [`crate::goal::arrange`] a chance to complete the goal by
    /// dropping or duplicating messages, setting timers or pausing servers.
    Arrange,
}

/// Fills the empty vector `actions` with the actions that are enabled in `state`.
pub(crate) fn enabled_actions(state: &SearchState, cache: &StepCache, actions: &mut Vec<Action>) {
    let model = &cache.model;
    if let Some(simulation) = &state.simulation {
        let Some(span) = cache.time_to_next_stage(state) else { return };
        if span > 0 {
            actions.push(Action::PassTime);
            // If no other action takes time, we lose nothing by advancing the clock first.
            if !model.has_waits() {
                return;
            }
        }
        actions.push(Action::Arrange);
        add_partial_elections(state, cache, actions);
        add_reads(state, model, actions);
        add_operator_actions(state, cache, actions);
        add_disk_actions(state, simulation, model, actions);
    }
    match model.granularity {
        Granularity::Actions => {
            add_faults(state, cache, actions);
            add_elections(state, cache, actions);
            add_client_actions(state, cache, actions);
            add_exchanges(state, model, actions);
            if cache.has_initial_messages {
                actions.extend(deliverable_indexes(state).map(Action::Deliver));
            }
            if cache.delays_only_reads {
                add_delayed_reads(state, model, actions);
            } else {
                add_late_deliveries(state, model, actions);
            }
        }
        Granularity::SingleEvents => {
            add_faults(state, cache, actions);
            add_client_actions(state, cache, actions);
            add_timer_actions(state, cache, actions);
            add_deliveries(state, model, actions);
        }
    }
    if model.leases.is_some() {
        add_lease_actions(state, model, actions);
    }
}

/// Returns the other members that are up.
fn live_peers(server: &Server, state: &SearchState) -> ServerSet {
    server.peers().iter().filter(|&peer| state.up(peer).is_some()).collect()
}

/// Adds the elections that stop halfway and leave their messages in flight.
fn add_partial_elections(state: &SearchState, cache: &StepCache, actions: &mut Vec<Action>) {
    let model = &cache.model;
    if model.granularity != Granularity::Actions
        || state.used.lost_elections == model.bounds.lost_elections
    {
        return;
    }
    let may_campaign =
        |it: &&Server| may_time_out(it, state, model) && it.current_term() < cache.max_term;
    for server in state.all_up().filter(may_campaign) {
        for asked in subsets(live_peers(server, state)) {
            let partial_election =
                |answered| Action::PartialElection { candidate: server.id(), asked, answered };
            actions.push(partial_election(false));
            // Without pre-vote, a partial election with replies is the same as `Elect`.
            actions.extend(model.extras.has(Extra::PreVote).then(|| partial_election(true)));
        }
    }
}

fn add_reads(state: &SearchState, model: &Model, actions: &mut Vec<Action>) {
    if state.used.reads == model.bounds.reads {
        return;
    }
    let followers_serve_reads = model.extras.has(Extra::FollowerReads)
        || model.broken.contains(BreakableRule::ReadConfirmation);
    for server in state.all_up().filter(|it| followers_serve_reads || it.is_leader()) {
        let sets = subsets(live_peers(server, state));
        let sets =
            sets.filter(|asked| model.granularity == Granularity::Actions || asked.is_empty());
        actions.extend(sets.map(|asked| Action::ReadAmong { server: server.id(), asked }));
    }
}

/// Adds the actions that an operator can request.
fn add_operator_actions(state: &SearchState, cache: &StepCache, actions: &mut Vec<Action>) {
    let Model { extras, bounds, .. } = cache.model;
    if extras.has(Extra::Snapshots) {
        let can_compact = state.all_up().filter(|server| server.last_to_compact().is_some());
        actions.extend(can_compact.map(Server::id).map(Action::Snapshot));
    }
    if extras.has(Extra::Transfers) {
        for leader in state.leaders().filter(|it| it.current_term() < cache.max_term) {
            actions.extend(leader.peers().iter().map(|to| Action::Transfer(leader.id(), to)));
        }
    }
    if extras.has(Extra::Learners) && state.used.changes < bounds.membership_changes {
        actions.extend(state.servers().iter().map(Action::Demote));
    }
}

fn add_disk_actions(
    state: &SearchState,
    simulation: &Simulation,
    model: &Model,
    actions: &mut Vec<Action>,
) {
    for server in state.all_up().map(Server::id) {
        if simulation.is_stalled(server) {
            actions.push(Action::Write(server));
        } else if state.used.stalls < model.bounds.stalls {
            actions.push(Action::Stall(server));
        }
    }
}

/// Adds the actions that acquire a lease or wait for one to expire (dissertation §6.4.1).
///
/// We only ever wait until a lease expires, because no new action becomes enabled between one
/// expiry and the next.
fn add_lease_actions(state: &SearchState, model: &Model, actions: &mut Vec<Action>) {
    for server in state.leaders().filter(|it| it.lease_ends_at(state.now).is_none()) {
        let leader = server.id();
        let peers = live_peers(server, state);
        actions.extend(subsets(peers).map(|asked| Action::Confirm { leader, asked }));
    }
    if state.used.waits < model.bounds.lease_waits {
        let honoring = state.servers().iter().filter(|&it| state.honors_lease_until(it).is_some());
        actions.extend(honoring.map(Action::Wait));
    }
}

fn add_faults(state: &SearchState, cache: &StepCache, actions: &mut Vec<Action>) {
    let may_crash = |server: &Server| {
        // If the goal depends only on the logs, there is no point in crashing anyone but a leader.
        // The only way a crash can affect the logs is by letting a leader become a candidate again.
        state.used.crashes < cache.model.bounds.crashes
            && (!cache.only_logs_matter || server.is_leader())
    };
    for server in state.servers().iter() {
        match state.up(server) {
            None => actions.push(Action::Restart(server)),
            Some(up) if may_crash(up) => actions.push(Action::Crash(server)),
            Some(_) => {}
        }
        // The simulator remembers a wiped server while it is down, in case it is removed. Wiping it
        // after its restart has the same result and needs no such state.
        let may_wipe = state.up(server).is_some() || cache.model.bounds.membership_changes == 0;
        if may_wipe && state.used.wipes < cache.model.bounds.wipes {
            actions.push(Action::Wipe(server));
        }
    }
}

fn add_client_actions(state: &SearchState, cache: &StepCache, actions: &mut Vec<Action>) {
    let (used, bounds) = (state.used, cache.model.bounds);
    for leader in state.leaders() {
        if used.requests < bounds.requests {
            match &cache.monitor {
                None => actions.push(Action::Request(leader.id(), used.requests)),
                Some(monitor) => {
                    let request = |nth| Action::Request(leader.id(), nth);
                    actions
                        .extend(monitor.value_indexes_for_term(leader.current_term()).map(request));
                }
            }
        }
        if used.requests > 0 && used.repeats < bounds.client_retries {
            actions.push(Action::Repeat(leader.id()));
        }
    }
    if cache.model.has_reads() {
        // A follower read returns the same result as a leader read, so we try follower reads only
        // when read confirmation is disabled.
        let skips_confirmation = cache.model.broken.contains(BreakableRule::ReadConfirmation);
        let serves_reads =
            |id: &ServerId| state.up(*id).is_some_and(|it| skips_confirmation || it.is_leader());
        actions.extend(state.servers().iter().filter(serves_reads).map(Action::Read));
    }
    if used.changes < bounds.membership_changes && newest_leader(state).is_some() {
        actions.extend(
            subsets(state.servers()).filter(|target| !target.is_empty()).map(Action::Members),
        );
    }
}

/// Returns the leader with the highest term. Like the simulator, the search sends membership
/// changes to this leader.
pub(crate) fn newest_leader(state: &SearchState) -> Option<ServerId> {
    let newest_first = |leader: &&Server| (std::cmp::Reverse(leader.current_term()), leader.id());
    state.leaders().min_by_key(newest_first).map(Server::id)
}

fn subsets(set: ServerSet) -> impl Iterator<Item = ServerSet> {
    let servers: Vec<ServerId> = set.iter().collect();
    (0..1_u32 << servers.len()).map(move |chosen| {
        let is_chosen = |nth: usize| chosen & (1 << nth) != 0;
        servers.iter().enumerate().filter(|&(nth, _)| is_chosen(nth)).map(|(_, &it)| it).collect()
    })
}

/// Adds an election for each combination of a candidate, a set of voters that would form a quorum,
/// and a term. We try at most two terms: the highest term among the voters, and the one after it.
/// In either case, the candidate advances its own term by at least one.
///
/// If the bounds allow another lost election, the voters need not form a quorum. If the goal
/// depends only on the logs and [`Model::is_plain`] holds, only minimal quorums are tried.
fn add_elections(state: &SearchState, cache: &StepCache, actions: &mut Vec<Action>) {
    let model = &cache.model;
    let may_be_lost = state.used.lost_elections < model.bounds.lost_elections;
    for candidate in state.servers().iter() {
        let Some(server) = state.up(candidate).filter(|server| may_time_out(server, state, model))
        else {
            continue;
        };
        let term = server.current_term();
        for asked in subsets(live_peers(server, state)) {
            let would_win = |asked: ServerSet| {
                let voters = asked.union(ServerSet::from_iter([candidate]));
                server.configuration().has_quorum(voters, model.broken)
            };
            let has_redundant_voter = || {
                // Asking a leader for its vote is never redundant. The RequestVote makes that
                // leader step down, which lets it become a candidate again.
                let leads = |server: &ServerId| state.up(*server).is_some_and(Server::is_leader);
                let others: ServerSet = asked.iter().filter(|it| !leads(it)).collect();
                let without = |one| others.iter().filter(|&it| it != one).collect();
                others.iter().any(|one| would_win(without(one)))
            };
            if (!may_be_lost && !would_win(asked))
                || (cache.only_logs_matter && has_redundant_voter())
            {
                continue;
            }
            let terms = asked.iter().filter_map(|it| state.up(it)).map(Server::current_term);
            let latest = terms.max().unwrap_or(0);
            let high = (term + 1).max(latest + 1);
            // If the goal depends only on the logs, we never explore a lost election. Every
            // existing term has therefore had a leader already, and the candidate can win only in a
            // new term.
            let low = if cache.only_logs_matter { high } else { (term + 1).max(latest) };
            for election_term in low..=high.min(cache.max_term) {
                // Skip elections that would take more than 255 timeouts.
                if let Ok(times) = u8::try_from(election_term - term) {
                    actions.push(Action::Elect { candidate, times, asked });
                }
            }
        }
    }
}

/// Returns whether the server can start an election. With leases, it cannot do so until the minimum
/// election timeout has passed since it last heard from a leader.
fn may_time_out(server: &Server, state: &SearchState, model: &Model) -> bool {
    let honors_lease = model.leases.is_some() && state.honors_lease_until(server.id()).is_some();
    !server.is_leader() && server.may_campaign() && !honors_lease
}

fn add_exchanges(state: &SearchState, model: &Model, actions: &mut Vec<Action>) {
    let may_be_unanswered = state.used.unanswered < model.bounds.lost_replies;
    for leader in state.leaders() {
        for follower in leader.receivers().iter().filter(|&server| state.up(server).is_some()) {
            let leader = leader.id();
            actions.push(Action::Exchange { leader, follower });
            if may_be_unanswered {
                actions.push(Action::UnansweredHeartbeat { leader, follower });
            }
        }
    }
}

fn add_late_deliveries(state: &SearchState, model: &Model, actions: &mut Vec<Action>) {
    if state.used.late < model.bounds.late_messages {
        actions.extend(deliverable_indexes(state).map(Action::DeliverLate));
    }
}

/// Adds the actions that delay the messages of a ReadIndex round until a later term. We keep one
/// read and one late delivery in reserve, because [`Action::ReadWithLateReplies`] needs them to
/// check for a stale read.
fn add_delayed_reads(state: &SearchState, model: &Model, actions: &mut Vec<Action>) {
    if state.used.reads + 1 < model.bounds.reads {
        actions.extend(state.leaders().map(Server::id).map(Action::DelayedRead));
    }
    for nth in deliverable_indexes(state) {
        let envelope = &state.envelopes[usize::from(nth)];
        if envelope.message.kind().is_reply() {
            let leader = state.up(envelope.to).filter(|server| server.is_leader());
            actions.extend(leader.map(Server::id).map(Action::ReadWithLateReplies));
        } else if state.used.late + 1 < model.bounds.late_messages {
            actions.push(Action::DeliverLate(nth));
        }
    }
}

fn add_timer_actions(state: &SearchState, cache: &StepCache, actions: &mut Vec<Action>) {
    for server in state.all_up() {
        if may_time_out(server, state, &cache.model) && server.current_term() < cache.max_term {
            actions.push(Action::Timeout(server.id()));
        }
        if server.is_leader() && state.used.heartbeats < cache.model.bounds.heartbeats {
            actions.push(Action::Heartbeat(server.id()));
        }
    }
}

fn add_deliveries(state: &SearchState, model: &Model, actions: &mut Vec<Action>) {
    actions.extend(deliverable_indexes(state).map(Action::Deliver));
    if state.used.duplicates < model.bounds.duplicates {
        actions.extend(deliverable_indexes(state).map(Action::Duplicate));
    }
}

/// Returns the indexes of the in-flight messages whose receiver is up. Identical messages count
/// once.
fn deliverable_indexes(state: &SearchState) -> impl Iterator<Item = u16> {
    let is_first = |nth: usize, envelope: &DigestedEnvelope| {
        !state.envelopes[..nth].iter().any(|earlier| earlier.equals(envelope))
    };
    let is_deliverable = move |&(nth, envelope): &(usize, &Arc<DigestedEnvelope>)| {
        state.up(envelope.to).is_some() && is_first(nth, envelope)
    };
    state.envelopes.iter().enumerate().filter(is_deliverable).map(|(nth, _)| nth as u16)
}

impl Action {
    /// Describes this action. `state` is the state just before the action runs.
    pub(crate) fn describe(self, state: &SearchState) -> String {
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
            Self::UnansweredHeartbeat { leader, follower } => {
                format!("heartbeat {leader}->{follower}, not answered")
            }
            Self::Request(leader, _) => format!("request at {leader}"),
            Self::Repeat(leader) => format!("request at {leader} again"),
            Self::Crash(server) => format!("crash {server}"),
            Self::Restart(server) => format!("restart {server}"),
            Self::Members(members) => format!("members {members}"),
            Self::DeliverLate(nth) => format!("late {}", envelope(nth)),
            Self::Deliver(nth) => format!("deliver {}", envelope(nth)),
            Self::Duplicate(nth) => format!("duplicate {}", envelope(nth)),
            Self::Timeout(server) => format!("timeout {server}"),
            Self::Heartbeat(leader) => format!("heartbeat {leader}"),
            Self::Read(server) => format!("read at {server}"),
            Self::DelayedRead(leader) => format!("read at {leader}, messages delayed"),
            Self::ReadWithLateReplies(leader) => format!("read at {leader}, with late replies"),
            Self::Wipe(server) => format!("wipe {server}"),
            Self::Confirm { leader, asked } => {
                format!("read at {leader}, confirmed by {}", asked.with(leader))
            }
            Self::Wait(server) => format!("wait until {server} may vote again"),
            Self::PartialElection { candidate, asked, .. } if asked.is_empty() => {
                format!("timeout {candidate}")
            }
            Self::PartialElection { candidate, asked, answered } => {
                let end = if answered { "" } else { ", not answered" };
                format!("timeout {candidate}, asking {asked}{end}")
            }
            Self::ReadAmong { server, asked } => {
                format!("read at {server}, among {}", asked.with(server))
            }
            Self::Snapshot(server) => format!("snapshot {server}"),
            Self::Transfer(leader, to) => format!("transfer {leader} {to}"),
            Self::Demote(server) => format!("demote {server}"),
            Self::Stall(server) => format!("the disk of {server} stalls"),
            Self::Write(server) => format!("the disk of {server} recovers"),
            Self::PassTime => "time passes".into(),
            Self::Arrange => "set up the remaining conditions".into(),
        }
    }

    /// Returns the rank for partial-order reduction. Independent actions are explored only in order
    /// of ascending rank.
    fn rank(self) -> u8 {
        match self {
            Self::Crash(_) => 0,
            Self::Restart(_) => 1,
            Self::Timeout(_) => 2,
            _ => 3,
        }
    }

    /// Returns the servers whose state this action reads or changes.
    fn touched_servers(self, state: &SearchState, granularity: Granularity) -> ServerSet {
        let only = |server: ServerId| ServerSet::from_iter([server]);
        match self {
            Self::Elect { candidate, asked, .. } => {
                asked.union(only(candidate)).union(servers_deciding_membership(state))
            }
            Self::Timeout(server) | Self::Wipe(server) => {
                only(server).union(servers_deciding_membership(state))
            }
            Self::Exchange { leader, follower }
            | Self::UnansweredHeartbeat { leader, follower } => only(leader).union(only(follower)),
            Self::DeliverLate(nth) => only(state.envelopes[usize::from(nth)].to),
            Self::Deliver(nth) => {
                let envelope = &state.envelopes[usize::from(nth)];
                let is_answered =
                    granularity == Granularity::Actions && !envelope.message.kind().is_reply();
                let requester = is_answered.then_some(envelope.from);
                only(envelope.to).union(requester.into_iter().collect())
            }
            Self::Duplicate(_) => ServerSet::default(),
            Self::Request(server, _)
            | Self::Repeat(server)
            | Self::Crash(server)
            | Self::Restart(server)
            | Self::Heartbeat(server) => only(server),
            Self::Confirm { leader, asked } => asked.with(leader),
            // A membership change goes to the leader with the highest term, so it depends on every
            // server's state. To be safe, assume the same of the remaining actions.
            _ => state.servers(),
        }
    }

    /// Returns whether the search can skip this action after `last`, because running the two in the
    /// opposite order leads to the same state. `before` is the state in which `last` ran.
    ///
    /// The action is skipped if three conditions hold. It must have a lower rank than `last`. It
    /// must touch only one server, and `last` must not have touched that server. Finally, it must
    /// be invisible to the safety checker, so that skipping it cannot hide a violation.
    ///
    /// The search does not miss any state this way. Either it explores the opposite order, or it
    /// skips that order too, in favor of one that starts with an even lower rank. Ranks cannot
    /// decrease forever, so some order is explored. Ranks do not depend on server names, so the
    /// rule is compatible with symmetry reduction.
    pub(crate) fn commutes_with(self, last: Self, before: &SearchState, model: &Model) -> bool {
        let server = match self {
            Self::Crash(server) | Self::Restart(server) => server,
            // If the majority rule is disabled or only one member is left, a timeout alone can
            // elect a leader, which the safety checker would see.
            Self::Timeout(server)
                if !model.broken.contains(BreakableRule::Majority)
                    && model.bounds.membership_changes == 0 =>
            {
                server
            }
            _ => return false,
        };
        self.rank() < last.rank()
            && !last.touched_servers(before, model.granularity).contains(server)
    }
}

/// Returns the servers whose state determines whether a candidate or wiped server is a member.
///
/// The search normally forces elections, so that voters respond even if they have recently heard
/// from a leader. However, only a member of the cluster can force an election. Until the first
/// membership change, all servers are members. After that, any server's log can affect whether the
/// candidate is still a member.
fn servers_deciding_membership(state: &SearchState) -> ServerSet {
    if state.used.changes == 0 { ServerSet::default() } else { state.servers() }
}
