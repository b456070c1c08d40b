//! The binary encoding of a *starting state*, which is a complete copy of a cluster. A saved run
//! can begin from such a state instead of with fresh servers.
//!
//! Servers tend to have similar logs and state machines. If a log or a state machine shares a
//! prefix with the previous one, we therefore store only the length of that prefix, followed by
//! whatever comes after it.
//!
//! Rules are stored by name. Other enums are stored as numeric tags, which must never change. Every
//! write function destructures its type in full, so adding a field causes a compile error until the
//! field is handled here.

use cluster::{
    Envelope, EnvelopeId, Fate, LogPrefix, MAX_CLIENTS, MAX_ELECTED, MAX_ENVELOPES, MAX_INDEX,
    MAX_START_ID, MAX_TERM, MAX_TIME_US, Mode, Origin, ProcessState, SafetySummary, Settings,
    SplitVote, StartingNode, StartingState,
};
use raft::{
    Candidate, CatchUp, CatchUpRound, Countdown, Entry, EntryId, Index, Inflight, Leader, Lease,
    Log, MAX_PIPELINE, MAX_SERVERS, Micros, PartialSnapshot, Persistent, Progress, QuorumWatch,
    Role, Rule, ServerId, ServerSet, Snapshot, StateMachine, Term, Transfer, Volatile,
};

use super::bytes::{ByteReader, ByteWriter};
use super::message::{read_message, read_reason, write_message, write_reason};
use super::values::{
    MAX_ITEMS, read_configuration, read_counter, read_entry, read_id, read_machine, read_server,
    read_value, write_configuration, write_entry, write_id, write_machine, write_server,
};

/// A flag in the byte that stores the clock mode. If the flag is set, the byte is followed by the
/// set of servers that have deviated from Raft.
const HAS_DEVIATORS: u8 = 2;

/// A leader's encoding starts with a tag. If the tag is at least this value, the encoding includes
/// the pipelined entries that are in flight.
const TAG_PIPELINED: u8 = 7;

/// If a leader's tag is at least this value, the encoding also lists the followers that have lost
/// acknowledged entries ([`Progress::log_lost`]).
const TAG_LOG_LOST: u8 = 9;

/// If a leader has this tag, the encoding also includes the start time of the lease.
const TAG_LEASED: u8 = 11;

/// The maximum length of a rule's name, in bytes.
const MAX_RULE_BYTES: usize = 40;

/// The most recently encoded values. The next ones are stored as deltas from these.
#[derive(Default)]
struct DeltaBase {
    log: Log,
    machine: StateMachine,
    /// The previous message's id and send time, and the Raft rule that caused it to be sent.
    message: (u64, Micros, Option<Rule>),
}

pub(crate) fn write_start(out: &mut ByteWriter, state: &StartingState) {
    let StartingState {
        now,
        mode,
        nodes,
        envelopes,
        next_envelope,
        partitions: groups,
        cuts,
        requests,
        serials,
        split_vote,
        deviators,
        safety: record,
    } = state;
    out.number(*now);
    // Omit an empty set of deviating servers, so that older releases can still read the state.
    let has_deviators = !deviators.is_empty();
    out.byte(u8::from(*mode == Mode::Hold) | if has_deviators { HAS_DEVIATORS } else { 0 });
    if has_deviators {
        out.servers(*deviators);
    }
    let mut base = DeltaBase::default();
    nodes.iter().for_each(|node| write_node(out, &mut base, node));
    out.number(*next_envelope);
    out.number(envelopes.len() as u64);
    envelopes.iter().for_each(|envelope| write_envelope(out, &mut base, envelope));
    out.number(groups.len() as u64);
    groups.iter().for_each(|group| out.servers(*group));
    cuts.iter().for_each(|cut| out.servers(*cut));
    out.number(*requests);
    out.number(serials.len() as u64);
    serials.iter().for_each(|serial| out.number((*serial).into()));
    out.optional(split_vote.as_ref(), write_split_vote);
    write_safety_record(out, record);
}

/// Reads the starting state of a run that has these settings.
pub(crate) fn read_start(bytes: &mut ByteReader<'_>, settings: &Settings) -> Option<StartingState> {
    let now = read_time(bytes)?;
    let flags = bytes.byte()?;
    let mode = match flags & !HAS_DEVIATORS {
        0 => Mode::Flow,
        1 => Mode::Hold,
        _ => return None,
    };
    let deviators =
        if flags & HAS_DEVIATORS == 0 { ServerSet::default() } else { bytes.servers()? };
    let count = Some(settings.servers).filter(|&servers| servers <= MAX_SERVERS)?;
    let mut base = DeltaBase::default();
    let nodes = (0..count).map(|_| read_node(bytes, &mut base)).collect::<Option<_>>()?;
    let next_envelope = bytes.number_up_to(MAX_START_ID)?;
    let envelopes = bytes.count(MAX_ENVELOPES)?;
    let envelopes = (0..envelopes).map(|_| read_envelope(bytes, &mut base));
    let envelopes = envelopes.collect::<Option<_>>()?;
    let groups = bytes.count(MAX_SERVERS)?;
    let groups = (0..groups).map(|_| bytes.servers()).collect::<Option<_>>()?;
    let mut cuts = [ServerSet::default(); MAX_SERVERS];
    for cut in &mut cuts {
        *cut = bytes.servers()?;
    }
    let requests = bytes.number_up_to(MAX_START_ID)?;
    let serials = bytes.count(MAX_CLIENTS + 1)?;
    let serials = (0..serials).map(|_| read_counter(bytes)).collect::<Option<_>>()?;
    let split_vote = bytes.optional(read_split_vote)?;
    let record = read_safety_record(bytes)?;
    Some(StartingState {
        now,
        mode,
        nodes,
        envelopes,
        next_envelope,
        partitions: groups,
        cuts,
        requests,
        serials,
        split_vote,
        deviators,
        safety: record,
    })
}

fn read_time(bytes: &mut ByteReader<'_>) -> Option<Micros> {
    bytes.number_up_to(MAX_TIME_US)
}

/// Writes a server's initial membership, persistent state and volatile state.
fn write_node(out: &mut ByteWriter, base: &mut DeltaBase, node: &StartingNode) {
    let StartingNode { initial_members, persistent, process: status } = node;
    let Persistent { current_term, voted_for, log, snapshot } = persistent;
    out.servers(*initial_members);
    out.number(*current_term);
    out.optional(voted_for.as_ref(), |out, server| write_server(out, *server));
    out.optional(snapshot.as_ref(), |out, snapshot| {
        write_id(out, snapshot.last);
        write_configuration(out, snapshot.configuration);
        write_machine(out, &mut base.machine, &snapshot.state);
    });
    write_log(out, base, log);
    match status {
        ProcessState::Up(volatile) => {
            out.byte(0);
            write_volatile(out, base, volatile);
        }
        ProcessState::Paused(volatile) => {
            out.byte(1);
            write_volatile(out, base, volatile);
        }
        ProcessState::Crashed => out.byte(2),
    }
}

fn read_node(bytes: &mut ByteReader<'_>, base: &mut DeltaBase) -> Option<StartingNode> {
    let initial_members = bytes.servers()?;
    let current_term = bytes.number_up_to(MAX_TERM)?;
    let voted_for = bytes.optional(read_server)?;
    let snapshot = bytes.optional(|bytes| {
        let (last, configuration) = (read_id(bytes)?, read_configuration(bytes)?);
        let state = read_machine(bytes, &mut base.machine)?;
        Some(Snapshot { last, configuration, state }.into())
    })?;
    let log = read_log(bytes, base)?;
    let status = match bytes.byte()? {
        0 => ProcessState::Up(read_volatile(bytes, base)?),
        1 => ProcessState::Paused(read_volatile(bytes, base)?),
        2 => ProcessState::Crashed,
        _ => return None,
    };
    let persistent = Persistent { current_term, voted_for, log, snapshot };
    Some(StartingNode { initial_members, persistent, process: status })
}

/// Writes a log, beginning with the index and term that precede its first entry. If the leading
/// entries also appear at the same indexes in the previously written log, we store only their
/// count. The remaining entries are written in full.
fn write_log(out: &mut ByteWriter, base: &mut DeltaBase, log: &Log) {
    write_id(out, log.start());
    let is_shared = |(id, entry): &(EntryId, &Entry)| base.log.get(id.index) == Some(*entry);
    let shared = log.iter().take_while(is_shared).count();
    out.number(shared as u64);
    out.number((log.entries().len() - shared) as u64);
    let mut term = log.start().term;
    for entry in log.entries().skip(shared) {
        write_entry(out, &mut term, entry);
    }
    base.log = log.clone();
}

fn read_log(bytes: &mut ByteReader<'_>, base: &mut DeltaBase) -> Option<Log> {
    let start = read_id(bytes)?;
    let (shared, new) = (bytes.number_up_to(MAX_INDEX)?, bytes.count(MAX_ITEMS)?);
    let first = start.index.checked_add(1)?;
    let prefix = (0..shared).map(|nth| base.log.get(first.checked_add(nth)?).copied());
    let mut entries = prefix.collect::<Option<Vec<Entry>>>()?;
    let mut term = start.term;
    for _ in 0..new {
        entries.push(read_entry(bytes, &mut term)?);
    }
    base.log = Log::after(start, entries);
    Some(base.log.clone())
}

/// Writes a server's volatile state. Pending reads are omitted, because a starting state has no
/// clients waiting for them.
fn write_volatile(out: &mut ByteWriter, base: &mut DeltaBase, volatile: &Volatile) {
    let Volatile {
        commit_index,
        last_applied,
        state_machine,
        leader_contact_at,
        incoming,
        reads: _,
        role,
    } = volatile;
    out.number(*commit_index);
    out.number(*last_applied);
    write_machine(out, &mut base.machine, state_machine);
    out.optional(leader_contact_at.as_ref(), |out, at| out.number(*at));
    out.optional(incoming.as_ref(), |out, PartialSnapshot { last, values }| {
        write_id(out, *last);
        out.number(values.len() as u64);
        values.iter().for_each(|value| out.bytes(value.as_str().as_bytes()));
    });
    match role {
        Role::Follower { leader, election_timer } => {
            out.byte(0);
            out.optional(leader.as_ref(), |out, leader| write_server(out, *leader));
            write_countdown(out, *election_timer);
        }
        Role::PreCandidate(candidate) => {
            out.byte(if candidate.forced { 4 } else { 1 });
            write_candidate(out, candidate);
        }
        Role::Candidate(candidate) => {
            out.byte(if candidate.forced { 5 } else { 2 });
            write_candidate(out, candidate);
        }
        Role::Leader(leader) => write_leader(out, leader),
    }
}

fn read_volatile(bytes: &mut ByteReader<'_>, base: &mut DeltaBase) -> Option<Volatile> {
    let (commit_index, last_applied) = (bytes.number()?, bytes.number()?);
    let state_machine = read_machine(bytes, &mut base.machine)?;
    let leader_contact_at = bytes.optional(read_time)?;
    let incoming = bytes.optional(|bytes| {
        let (last, count) = (read_id(bytes)?, bytes.count(MAX_ITEMS)?);
        let values = (0..count).map(|_| read_value(bytes)).collect::<Option<_>>()?;
        Some(PartialSnapshot { last, values })
    })?;
    let role = match bytes.byte()? {
        0 => Role::Follower {
            leader: bytes.optional(read_server)?,
            election_timer: read_countdown(bytes)?,
        },
        1 => Role::PreCandidate(read_candidate(bytes, false)?),
        2 => Role::Candidate(read_candidate(bytes, false)?),
        4 => Role::PreCandidate(read_candidate(bytes, true)?),
        5 => Role::Candidate(read_candidate(bytes, true)?),
        kind @ (3 | 6..=TAG_LEASED) => Role::Leader(read_leader(bytes, kind)?),
        _ => return None,
    };
    Some(Volatile {
        commit_index,
        last_applied,
        state_machine,
        leader_contact_at,
        incoming,
        reads: Vec::new(),
        role,
    })
}

fn write_countdown(out: &mut ByteWriter, timer: Countdown) {
    out.number(timer.started_at);
    out.number(timer.ends_at);
}

fn read_countdown(bytes: &mut ByteReader<'_>) -> Option<Countdown> {
    Some(Countdown { started_at: read_time(bytes)?, ends_at: read_time(bytes)? })
}

/// Writes a candidate's state. The `forced` field is omitted, because the role's tag already
/// encodes it.
fn write_candidate(out: &mut ByteWriter, candidate: &Candidate) {
    let Candidate { votes, rejections, election_timer, retry_at, forced: _ } = candidate;
    out.servers(*votes);
    out.servers(*rejections);
    write_countdown(out, *election_timer);
    out.optional(retry_at.as_ref(), |out, at| out.number(*at));
}

fn read_candidate(bytes: &mut ByteReader<'_>, forced: bool) -> Option<Candidate> {
    Some(Candidate {
        votes: bytes.servers()?,
        rejections: bytes.servers()?,
        election_timer: read_countdown(bytes)?,
        retry_at: bytes.optional(read_time)?,
        forced,
    })
}

fn read_entries_in_flight(bytes: &mut ByteReader<'_>) -> Option<Inflight> {
    let follower = read_server(bytes)?;
    Some(Inflight { follower, prev: bytes.number()?, last: bytes.number()? })
}

/// Writes a leader's state. The tag says which optional parts follow, so an older release can read
/// any leader that has none of the newer parts. Tags 6, 8 and 10 are the same as 3, 7 and 9, except
/// that the leader has given up its lease.
///
/// Pending reads are omitted, because a starting state has no clients waiting for them. So are the
/// other fields that `Cluster::starting_state` clears.
fn write_leader(out: &mut ByteWriter, leader: &Leader) {
    let Leader {
        votes,
        progress,
        inflights: in_flight,
        heartbeat_at,
        replied_at: _,
        pinned: _,
        removals: _,
        catch_up,
        transfer,
        quorum_watch,
        reads: _,
        read_round,
        lease,
        last_outdated_round: _,
    } = leader;
    let log_lost = progress.iter().zip(1..).filter(|(progress, _)| progress.log_lost);
    let log_lost: ServerSet = log_lost.filter_map(|(_, number)| ServerId::new(number)).collect();
    let kind = match (*lease == Lease::Released, in_flight.is_empty(), log_lost.is_empty()) {
        _ if matches!(lease, Lease::Since(_)) => TAG_LEASED,
        (false, true, true) => 3,
        (true, true, true) => 6,
        (false, false, true) => TAG_PIPELINED,
        (true, false, true) => 8,
        (false, _, false) => TAG_LOG_LOST,
        (true, _, false) => 10,
    };
    out.byte(kind);
    out.servers(*votes);
    progress.iter().for_each(|progress| write_progress(out, progress));
    out.number(*heartbeat_at);
    out.optional(catch_up.as_ref(), |out, CatchUp { target, learners, round: _ }| {
        out.servers(*target);
        out.servers(*learners);
    });
    out.optional(transfer.as_ref(), |out, Transfer { target, ends_at }| {
        write_server(out, *target);
        out.number(*ends_at);
    });
    match quorum_watch {
        None => out.byte(0),
        Some(QuorumWatch { replied_at, check_at }) => {
            out.byte(2);
            replied_at.iter().for_each(|at| out.number(*at));
            out.number(*check_at);
        }
    }
    out.number(*read_round);
    if kind >= TAG_PIPELINED {
        out.number(in_flight.len() as u64);
        for Inflight { follower, prev, last } in in_flight {
            write_server(out, *follower);
            out.number(*prev);
            out.number(*last);
        }
    }
    if kind >= TAG_LOG_LOST {
        out.servers(log_lost);
    }
    if let Lease::Since(started_at) = lease {
        out.number(*started_at);
    }
}

/// Writes a follower's progress. The `log_lost` field is omitted, because `write_leader` stores all
/// the followers that have lost entries as one set.
fn write_progress(out: &mut ByteWriter, progress: &Progress) {
    let Progress { next_index, match_index, retry_at, snapshot, log_lost: _ } = progress;
    out.number(*next_index);
    out.number(*match_index);
    out.optional(retry_at.as_ref(), |out, at| out.number(*at));
    out.optional(snapshot.as_ref(), |out, (last, arrived)| {
        write_id(out, *last);
        out.number(*arrived);
    });
}

fn read_leader(bytes: &mut ByteReader<'_>, kind: u8) -> Option<Leader> {
    let progress = |bytes: &mut ByteReader<'_>| {
        Some(Progress {
            next_index: bytes.number()?,
            match_index: bytes.number()?,
            retry_at: bytes.optional(read_time)?,
            snapshot: bytes.optional(|bytes| Some((read_id(bytes)?, bytes.number()?)))?,
            log_lost: false,
        })
    };
    let catch_up = |bytes: &mut ByteReader<'_>| {
        Some(CatchUp {
            target: bytes.servers()?,
            learners: bytes.servers()?,
            round: CatchUpRound::default(),
        })
    };
    let transfer = |bytes: &mut ByteReader<'_>| {
        Some(Transfer { target: read_server(bytes)?, ends_at: read_time(bytes)? })
    };
    let mut leader = Leader {
        votes: bytes.servers()?,
        progress: (0..MAX_SERVERS).map(|_| progress(bytes)).collect::<Option<_>>()?,
        heartbeat_at: read_time(bytes)?,
        catch_up: bytes.optional(catch_up)?,
        transfer: bytes.optional(transfer)?,
        quorum_watch: read_quorum_watch(bytes)?,
        read_round: bytes.number_up_to(MAX_START_ID)?,
        lease: if matches!(kind, 6 | 8 | 10) { Lease::Released } else { Lease::None },
        ..Leader::default()
    };
    if kind >= TAG_PIPELINED {
        let count = bytes.count(MAX_PIPELINE * MAX_SERVERS)?;
        leader.inflights =
            (0..count).map(|_| read_entries_in_flight(bytes)).collect::<Option<_>>()?;
    }
    if kind >= TAG_LOG_LOST {
        bytes.servers()?.iter().for_each(|it| leader.progress[it.slot()].log_lost = true);
    }
    if kind == TAG_LEASED {
        leader.lease = Lease::Since(read_time(bytes)?);
    }
    Some(leader)
}

/// Reads the check-quorum state. The outer `None` means that the input is malformed.
///
/// Tag 1 is an older encoding that records only which followers had replied since the last check.
/// Those followers are treated as responsive until the next check.
fn read_quorum_watch(bytes: &mut ByteReader<'_>) -> Option<Option<QuorumWatch>> {
    let mut replied_at = [0; MAX_SERVERS];
    let watch = match bytes.byte()? {
        0 => return Some(None),
        1 => {
            let (answered, check_at) = (bytes.servers()?, read_time(bytes)?);
            answered.iter().for_each(|server| replied_at[server.slot()] = check_at);
            QuorumWatch { replied_at, check_at }
        }
        2 => {
            for at in &mut replied_at {
                *at = read_time(bytes)?;
            }
            QuorumWatch { replied_at, check_at: read_time(bytes)? }
        }
        _ => return None,
    };
    Some(Some(watch))
}

/// The possible outcomes of a message in flight, indexed by their codes. The order must never
/// change.
const FATES: [Fate; 3] = [Fate::Arrives, Fate::LostAtRandom, Fate::LostToPartition];

fn write_envelope(out: &mut ByteWriter, base: &mut DeltaBase, envelope: &Envelope) {
    let Envelope { id, from, to, message, reason, origin, sent_at, arrives_at, fate } = envelope;
    let (id_before, sent_before, rule) = &mut base.message;
    out.delta(*id_before, id.0);
    out.delta(*sent_before, *sent_at);
    out.delta(*sent_at, *arrives_at);
    (*id_before, *sent_before) = (id.0, *sent_at);
    write_server(out, *from);
    write_server(out, *to);
    write_message(out, message);
    out.optional(reason.as_deref(), write_reason);
    match *origin {
        Origin::Sent(known) if *rule == Some(known) => out.byte(3),
        Origin::Sent(new) => {
            out.byte(0);
            out.bytes(new.name().as_bytes());
            *rule = Some(new);
        }
        Origin::CopyOf(original) => {
            out.byte(1);
            out.number(original.0);
        }
        Origin::Forged => out.byte(2),
    }
    let fate = FATES.iter().position(|known| known == fate).unwrap_or(0);
    out.byte(fate as u8);
}

fn read_envelope(bytes: &mut ByteReader<'_>, base: &mut DeltaBase) -> Option<Envelope> {
    let (id, sent_at, rule) = &mut base.message;
    *id = bytes.delta(*id)?;
    *sent_at = bytes.delta(*sent_at).filter(|&at| at <= MAX_TIME_US)?;
    let arrives_at = bytes.delta(*sent_at).filter(|&at| at <= MAX_TIME_US)?;
    let (from, to) = (read_server(bytes)?, read_server(bytes)?);
    let message = read_message(bytes)?;
    let reason = bytes.optional(read_reason)?.map(Box::new);
    let origin = match bytes.byte()? {
        0 => {
            let name = bytes.text(MAX_RULE_BYTES)?;
            *rule = Rule::ALL.into_iter().find(|rule| rule.name() == name);
            Origin::Sent((*rule)?)
        }
        1 => Origin::CopyOf(EnvelopeId(bytes.number()?)),
        2 => Origin::Forged,
        3 => Origin::Sent((*rule)?),
        _ => return None,
    };
    let fate = *FATES.get(usize::from(bytes.byte()?))?;
    let (id, sent_at) = (EnvelopeId(*id), *sent_at);
    Some(Envelope { id, from, to, message, reason, origin, sent_at, arrives_at, fate })
}

fn write_split_vote(out: &mut ByteWriter, split: &SplitVote) {
    let SplitVote { term, candidates, first_candidate: first_requester } = split;
    out.number(*term);
    out.servers(*candidates);
    first_requester.iter().for_each(|candidate| {
        out.optional(candidate.as_ref(), |out, server| write_server(out, *server));
    });
}

fn read_split_vote(bytes: &mut ByteReader<'_>) -> Option<SplitVote> {
    let (term, candidates) = (bytes.number_up_to(MAX_TERM)?, bytes.servers()?);
    let mut first_requester = [None; MAX_SERVERS];
    for candidate in &mut first_requester {
        *candidate = bytes.optional(read_server)?;
    }
    Some(SplitVote { term, candidates, first_candidate: first_requester })
}

/// Writes what the safety checker remembers: the leader of each term, and the committed and applied
/// entries.
fn write_safety_record(out: &mut ByteWriter, record: &SafetySummary) {
    let SafetySummary { elected, committed, committed_in, applied } = record;
    out.number(elected.len() as u64);
    let mut previous_term = 0;
    for &(term, server) in elected {
        out.delta(previous_term, term);
        write_server(out, server);
        previous_term = term;
    }
    write_log_prefix(out, *committed);
    out.number(committed_in.len() as u64);
    for &(term, up_to) in committed_in {
        out.number(term);
        out.number(up_to);
    }
    write_log_prefix(out, *applied);
}

fn read_safety_record(bytes: &mut ByteReader<'_>) -> Option<SafetySummary> {
    let count = bytes.count(MAX_ELECTED)?;
    let mut elected = Vec::new();
    let mut term = 0;
    for _ in 0..count {
        term = bytes.delta(term)?;
        elected.push((term, read_server(bytes)?));
    }
    let committed = read_log_prefix(bytes)?;
    let count = bytes.count(MAX_ITEMS)?;
    let run = |_| Some((bytes.number()?, bytes.number()?));
    let committed_in: Vec<(Term, Index)> = (0..count).map(run).collect::<Option<_>>()?;
    let applied = read_log_prefix(bytes)?;
    Some(SafetySummary { elected, committed, committed_in, applied })
}

fn write_log_prefix(out: &mut ByteWriter, prefix: LogPrefix) {
    write_server(out, prefix.by);
    out.number(prefix.up_to);
}

fn read_log_prefix(bytes: &mut ByteReader<'_>) -> Option<LogPrefix> {
    Some(LogPrefix { by: read_server(bytes)?, up_to: bytes.number_up_to(MAX_INDEX)? })
}
