//! State fingerprints: 64-bit digests that are equal for states that differ only in server names.
//!
//! A fingerprint covers exactly the data that can affect future behavior or the result of a safety
//! check:
//!
//! - for each server: whether it is up, its term, vote, log, commit index and state machine, a
//!   candidate's votes, and a leader's nextIndex and matchIndex;
//! - the in-flight messages, as a multiset;
//! - the safety checker's history: who was elected in each term and with what log, the term in
//!   which each entry was committed, the applied entries, and where each client command is in the
//!   log;
//! - how much of each search bound has been used, such as the number of crashes so far;
//! - if the model has leases: the time, the clock rates, when each server last heard from a leader
//!   or replied to one, and when each lease began;
//! - if the state holds a complete simulated cluster: the disks, pending reads and transfers, the
//!   result of the last read, and the messages that matter to the goal.
//!
//! A fingerprint omits timers, because the search decides when they fire. It also omits the random
//! number generators, which are only used to set timers. Nor does it record which servers voted for
//! a leader or denied a candidate their vote, because that only affects retries.
//!
//! A follower remembers which server is the leader. We include this only if it can matter, for
//! example if clients are redirected, if the membership can change, or if the goal refers to it. If
//! the goal only concerns logs, the fingerprint covers even less: see [`of_logs`].
//!
//! Servers are interchangeable unless the goal distinguishes them. Each server's data is split in
//! two. `ServerState::local` covers the data that contains no server IDs. `ServerState::about` has
//! one digest per server: the digest for S2, for example, covers the data that refers to S2. We
//! sort the servers by a key that combines their local data with what they record about each other,
//! and then hash them in that order. If several servers have the same key, we try every ordering of
//! those servers and keep the smallest digest.
//!
//! States that differ in more than server names therefore share a fingerprint only if their hashes
//! collide. With a million states per search, that happens about once in 40 million searches.

use std::hash::{BuildHasher, Hash};

use cluster::{ClockDrifts, DigestedEntry, Node, Safety};
use foldhash::quality::FixedState;
use raft::{
    AppendEntries, CatchUp, Configuration, Entry, Inflight, Input, MAX_SERVERS, Message, Payload,
    Persistent, Role, Server, ServerId, Term,
};

use crate::model::Model;

/// One digest per server, indexed by [`ServerId::slot`].
pub(crate) type ServerDigests = [u64; MAX_SERVERS];

/// Arbitrary odd constants for mixing.
const KEYS: [u64; 2] = [0x9e37_79b9_7f4a_7c15, 0xd6e8_feb8_6659_fd93];

/// Mixes a number into a digest. The order of calls matters.
pub(crate) fn mix(digest: u64, number: u64) -> u64 {
    let product = u128::from(digest ^ KEYS[0]) * u128::from(number ^ KEYS[1]);
    let folded = (product as u64) ^ (product >> 64) as u64;
    // Keep both inputs in the result even if one factor is zero.
    folded ^ digest.rotate_left(23) ^ number.rotate_left(47)
}

pub(crate) fn hash_of(value: &impl Hash) -> u64 {
    FixedState::with_seed(0).hash_one(value)
}

fn add_bit(about: &mut ServerDigests, server: ServerId, bit: u32) {
    about[server.slot()] ^= 1 << bit;
}

/// Returns a digest of an entry that ignores any server names in it.
fn entry_without_names(term: Term, payload: &Payload) -> u64 {
    let payload = match payload {
        Payload::Members(configuration) => hash_of(&configuration.parts().count()),
        other => hash_of(other),
    };
    mix(term, payload)
}

/// Mixes a configuration into the digest of each of its voters and learners. `position` identifies
/// the entry that holds the configuration.
fn add_members(about: &mut ServerDigests, position: u64, configuration: Configuration) {
    let learners = configuration.learners();
    for (part, members) in (1..).zip(configuration.parts()).chain([(3, learners)]) {
        for member in members.iter() {
            let at = &mut about[member.slot()];
            *at = mix(*at, mix(position, part));
        }
    }
}

/// The optional parts of a server's state that the fingerprint includes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TrackedFields {
    /// The leader that the server knows of.
    pub(crate) known_leaders: bool,
    /// The time at which the server last heard from a leader. This time determines whether the
    /// server ignores candidates.
    pub(crate) leader_contact: bool,
    /// The servers' clock drifts. If set, the server's own drift and its lease are included.
    pub(crate) clocks: Option<ClockDrifts>,
    /// The server's initial configuration, which is usually the same for all servers.
    pub(crate) initial_members: bool,
}

/// Returns the digests of a node. The first covers the data that contains no server IDs. The array
/// covers what the node records about each server.
pub(crate) fn of_node(node: &Node, tracked: TrackedFields) -> (u64, ServerDigests) {
    let mut about = [0; MAX_SERVERS];
    let persistent = node.persistent();
    let mut local = mix(persistent.current_term, u64::from(node.is_up()));
    if tracked.initial_members {
        for member in node.initial_members().iter() {
            add_bit(&mut about, member, 5);
        }
    }
    if let Some(clocks) = tracked.clocks {
        let leader = node.up().and_then(|server| server.role().as_leader());
        // A pending read would put server names into `local`, but reads are never left pending from
        // one search action to the next.
        let lease = leader.map(|leader| (leader.lease, leader.read_round, &leader.reads));
        local = mix(local, hash_of(&(clocks.of(node.id()), lease)));
    }
    if persistent.log.start().index > 0 {
        local = mix(local, hash_of(&persistent.log.start()));
    }
    for (id, entry) in persistent.log.iter() {
        local = mix(local, entry_without_names(entry.term, &entry.payload));
        if let Some(configuration) = entry.payload.members() {
            add_members(&mut about, id.index, configuration);
        }
    }
    if let Some(server) = node.up() {
        let volatile = server.volatile();
        local = mix(local, volatile.commit_index);
        local = mix(local, volatile.last_applied);
        local = mix(local, hash_of(&volatile.state_machine));
        local = mix(local, add_role(&volatile.role, node.id(), tracked.known_leaders, &mut about));
        let contact_at = volatile.leader_contact_at.filter(|_| tracked.leader_contact);
        local = mix(local, contact_at.map_or(0, |at| at + 1));
        local = mix(local, add_leader_contacts(server, tracked.leader_contact, &mut about));
        if let Some(incoming) = &volatile.incoming {
            local = mix(local, hash_of(&(incoming.last, incoming.values.len())));
        }
    }
    if let Some(candidate) = persistent.voted_for {
        add_bit(&mut about, candidate, 0);
    }
    (local, about)
}

/// Mixes a leader's record of recent replies into `about`: when each voter last replied, if
/// `tracks_times` is set, and which new servers have yet to finish their catch-up round. Returns a
/// number for that round.
fn add_leader_contacts(server: &Server, tracks_times: bool, about: &mut ServerDigests) -> u64 {
    let Some(leader) = server.role().as_leader() else { return 0 };
    if tracks_times {
        for id in server.peers().iter() {
            about[id.slot()] = mix(about[id.slot()], leader.replied_at[id.slot()]);
        }
    }
    leader.catch_up.map_or(0, |CatchUp { round, .. }| {
        round.waiting_for.iter().for_each(|id| add_bit(about, id, 8));
        mix(round.last_index, round.started_at)
    })
}

/// Mixes a node's unfinished work into its digests: the contents of a stalled disk, and any pending
/// reads, snapshots and leadership transfers.
pub(crate) fn add_in_progress(
    (local, about): &mut (u64, ServerDigests),
    node: &Node,
    stalled: Option<&Persistent>,
) {
    if let Some(disk) = stalled {
        *local = mix(*local, hash_of(&(disk.current_term, &disk.log)));
        disk.voted_for.into_iter().for_each(|candidate| add_bit(about, candidate, 6));
    }
    let Some(server) = node.up() else { return };
    *local = mix(*local, hash_of(&server.volatile().reads));
    let Some(leader) = server.role().as_leader() else { return };
    *local = mix(*local, leader.read_round);
    leader.transfer.into_iter().for_each(|transfer| add_bit(about, transfer.target, 7));
    for id in server.receivers().iter() {
        let about = &mut about[id.slot()];
        *about = mix(*about, hash_of(&leader.progress[id.slot()].snapshot));
        for read in &leader.reads {
            let part = (read.follower == Some(id), read.confirmed_by.contains(id));
            *about = mix(*about, hash_of(&(read.index, read.round, part)));
        }
    }
}

/// Works like [`of_node`], but for goals that only concern logs. Commit indexes and votes are
/// omitted. Votes do not matter because such a search has no lost elections, so every term that any
/// server has seen already has a leader.
pub(crate) fn of_logs(node: &Node) -> (u64, ServerDigests) {
    let mut about = [0; MAX_SERVERS];
    let persistent = node.persistent();
    let entries = persistent.log.entries();
    let mut local = entries
        .fold(mix(persistent.current_term, u64::from(node.is_up())), |local, entry| {
            mix(local, entry_without_names(entry.term, &entry.payload))
        });
    if let Some(leader) = node.up().and_then(|server| server.role().as_leader()) {
        local = mix(local, 1);
        let known = about.iter_mut().zip(&leader.progress);
        known.for_each(|(about, progress)| *about = progress.match_index);
        about[node.id().slot()] = 0;
    }
    (local, about)
}

/// Returns a number for the role, and mixes what the role records about other servers into `about`.
fn add_role(role: &Role, id: ServerId, tracks_leaders: bool, about: &mut ServerDigests) -> u64 {
    match role {
        Role::Follower { leader, .. } => {
            if let Some(leader) = leader.filter(|_| tracks_leaders) {
                add_bit(about, leader, 1);
            }
            1
        }
        Role::PreCandidate(candidate) => {
            candidate.votes.iter().for_each(|voter| add_bit(about, voter, 2));
            2
        }
        Role::Candidate(candidate) => {
            candidate.votes.iter().for_each(|voter| add_bit(about, voter, 2));
            3
        }
        Role::Leader(leader) => {
            for (slot, progress) in leader.progress.iter().enumerate() {
                // A leader tracks no progress for itself.
                if slot != id.slot() {
                    let position = mix(progress.next_index, progress.match_index);
                    about[slot] = mix(about[slot], position) ^ u64::from(progress.log_lost);
                }
            }
            for Inflight { follower, prev, last } in &leader.inflights {
                about[follower.slot()] = mix(about[follower.slot()], mix(*prev, *last));
            }
            if let Some(catch_up) = leader.catch_up {
                catch_up.learners.iter().for_each(|server| add_bit(about, server, 3));
                catch_up.target.iter().for_each(|server| add_bit(about, server, 4));
            }
            4
        }
    }
}

/// Returns the digests of a message. The first covers the data that contains no server IDs. The
/// array covers what the message says about each server, and is `None` if no server is mentioned.
pub(crate) fn of_message(message: &Message) -> (u64, Option<ServerDigests>) {
    let Message::AppendEntries(AppendEntries { term, prev, entries, commit }) = message else {
        return (hash_of(message), None);
    };
    let mut about = None;
    let mut content = hash_of(&(term, prev, commit));
    for (position, Entry { term, payload }) in (1..).zip(entries.iter()) {
        content = mix(content, entry_without_names(*term, payload));
        if let Some(configuration) = payload.members() {
            add_members(about.get_or_insert([0; MAX_SERVERS]), position, configuration);
        }
    }
    (content, about)
}

/// Returns a digest of a server's state, for use as a cache key. Unlike a fingerprint, this digest
/// depends on server names.
pub(crate) fn of_named_server(id: ServerId, local: u64, about: &ServerDigests) -> u64 {
    about.iter().fold(mix(local, id.number() as u64), |digest, &about| mix(digest, about))
}

/// Returns a digest of the safety checker's history, for use as a cache key. Unlike a fingerprint,
/// this digest depends on server names.
pub(crate) fn of_named_history(safety: &Safety, local: u64, about: &ServerDigests) -> u64 {
    let named = about.iter().fold(local, |digest, &about| mix(digest, about));
    safety.log_digests().fold(named, |digest, (len, last)| mix(digest, mix(len as u64, last)))
}

/// Returns a digest of an input to a server. Unlike a fingerprint, this digest depends on server
/// names.
pub(crate) fn of_input(input: Input<'_>) -> u64 {
    match input {
        Input::Receive { from, message } => mix(hash_of(message), from.number() as u64),
        Input::Timer(timer) => mix(1, hash_of(&timer)),
        Input::ForceElection => 8,
        Input::Request(value) => mix(2, hash_of(&value)),
        Input::Command(session, value) => mix(3, hash_of(&(session, value))),
        Input::Read(id) => mix(4, id),
        Input::FollowerRead(id) => mix(9, id),
        Input::ChangeMembers(target) => mix(5, hash_of(&target)),
        Input::ChangeLearner(change, server) => mix(11, hash_of(&(change, server))),
        Input::TakeSnapshot => 6,
        Input::Transfer(target) => mix(7, target.number() as u64),
        Input::Written(_) => 9,
    }
}

/// Returns the digests of the safety checker's history. The first covers the data that contains no
/// server IDs. The array covers what the checker has recorded about each server.
pub(crate) fn of_history(safety: &Safety, model: &Model) -> (u64, ServerDigests) {
    let mut about = [0; MAX_SERVERS];
    let has_names = model.bounds.membership_changes > 0;
    let mut local = 0;
    let add_link = |local: &mut u64, about: &mut ServerDigests, link: &DigestedEntry| {
        if !has_names {
            *local = mix(*local, link.digest);
            return;
        }
        *local = mix(*local, entry_without_names(link.term, &link.payload));
        if let Some(configuration) = link.payload.members() {
            add_members(about, *local, configuration);
        }
    };
    for (term, leader, chain) in safety.elected() {
        about[leader.slot()] = mix(about[leader.slot()], term);
        local = mix(local, term);
        // `chain` is a hash chain over the leader's log. If no entry names a server, we only need
        // the last digest in the chain, which covers the whole log.
        let from = if has_names { 0 } else { chain.len().saturating_sub(1) };
        local = mix(local, chain.len() as u64);
        chain.iter_from(from).for_each(|link| add_link(&mut local, &mut about, link));
    }
    local = mix(local, safety.committed_len() as u64);
    for (link, committed_in) in safety.commitments() {
        local = mix(local, committed_in);
        add_link(&mut local, &mut about, link);
    }
    local = mix(local, safety.applications().len() as u64);
    safety.applications().for_each(|link| add_link(&mut local, &mut about, link));
    for command in safety.command_indexes() {
        local = mix(local, hash_of(&command));
    }
    (local, about)
}
