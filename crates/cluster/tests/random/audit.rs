//! An auditor that checks a whole cluster's invariants, independently of the built-in safety
//! checker.
//!
//! Each call inspects the entire state, and the auditor remembers only what must hold over time. It
//! reads the servers' state instead of trusting their events. It relies on events only for facts
//! that leave no trace in that state: entries that are appended and compacted in one step, the last
//! commits of a leader that crashed, and responses to clients.

use std::collections::BTreeMap;

use cluster::{
    ClientEvent, Cluster, Event, EventKind, MAX_ENVELOPES, Node, ReadEvent, ServerEvent,
};
use raft::{
    BrokenRules, ClientId, Configuration, Effect, Entry, Index, MAX_SERVERS, Payload, Role, Rule,
    Server, ServerId, ServerSet, Term, Value,
};

/// The audit's record of the run so far.
#[derive(Default)]
pub struct Audit {
    /// Each server's full log, including compacted entries.
    logs: [Vec<Entry>; MAX_SERVERS],
    /// The leader of each term.
    leaders: BTreeMap<Term, ServerId>,
    /// Each leader's state when it was last seen as leader.
    leader_states: BTreeMap<ServerId, LeaderState>,
    /// The vote of each server in each term.
    votes: BTreeMap<(Term, ServerId), ServerId>,
    /// The current terms.
    terms: [Term; MAX_SERVERS],
    /// The entries that leaders have committed, each with the term in which it was committed.
    committed: Vec<(Entry, Term)>,
    /// The state machine that results from the committed entries.
    machine: Machine,
    /// The highest commit index seen on any server.
    applied: usize,
    /// For each read, the number of values that were committed when it started.
    reads: BTreeMap<u64, usize>,
    /// Counts of the cases that the audit has checked.
    pub coverage: Coverage,
}

/// Coverage counters for an audit.
#[derive(Clone, Copy, Default, Debug)]
pub struct Coverage {
    pub audits: usize,
    pub elections: usize,
    pub committed: usize,
    pub changes: usize,
    pub removed_leaders: usize,
    pub snapshots: usize,
    pub installs: usize,
    pub transfers: usize,
    pub reads: usize,
    pub answers: usize,
    pub repeated: usize,
}

/// The audited part of a leader's state.
struct LeaderState {
    term: Term,
    log: Vec<Entry>,
    match_indexes: Vec<Index>,
    configuration: Configuration,
}

/// The auditor's own state machine.
#[derive(Default)]
struct Machine {
    values: Vec<Value>,
    sessions: BTreeMap<ClientId, u32>,
    /// The number of values after each entry.
    counts: Vec<usize>,
}

impl Machine {
    fn apply(&mut self, payload: &Payload) {
        let is_new = match payload {
            Payload::Command(session, _) => {
                let latest = self.sessions.entry(session.client).or_default();
                let is_new = session.serial > *latest;
                *latest = session.serial.max(*latest);
                is_new
            }
            _ => true,
        };
        if let Some(&value) = payload.value().filter(|_| is_new) {
            assert!(!self.values.contains(&value), "{value} is applied twice");
            self.values.push(value);
        }
        self.counts.push(self.values.len());
    }

    /// Returns the values after applying the entry at this index.
    fn at(&self, index: Index) -> &[Value] {
        let count = index.checked_sub(1).map_or(0, |offset| self.counts[offset as usize]);
        &self.values[..count]
    }
}

impl Audit {
    /// Audits the cluster, given the events since the previous call.
    pub fn check(&mut self, cluster: &Cluster, events: &[Event]) {
        self.coverage.audits += 1;
        assert_eq!(cluster.violation(), None, "the built-in checker reported a violation");
        self.record_appended(events);
        self.record_last_commits(cluster, events);
        for node in cluster.nodes() {
            self.reconstruct_log(node);
            self.check_persistent(cluster, node);
        }
        let servers = || cluster.nodes().iter().filter_map(Node::server);
        servers().for_each(|server| self.check_commit(cluster, server));
        servers().for_each(|server| self.check_server(cluster, server));
        self.check_snapshots(cluster);
        self.check_log_matching(cluster);
        check_messages(cluster);
        self.check_clients(events);
        self.count(events);
        self.coverage.elections = self.leaders.len();
        self.coverage.committed = self.committed.len();
    }

    fn log(&self, server: ServerId) -> &[Entry] {
        &self.logs[server.slot()]
    }

    fn record_appended(&mut self, events: &[Event]) {
        for event in events {
            if let EventKind::Server(ServerEvent::Effect(server, effect)) = &event.kind
                && let Effect::Appended { id, payload } = effect.effect
            {
                let log = &mut self.logs[server.slot()];
                log.truncate(id.index as usize - 1);
                log.push(Entry { term: id.term, payload });
            }
        }
    }

    /// Records the commits of a leader that crashed in the same step because a write failed.
    fn record_last_commits(&mut self, cluster: &Cluster, events: &[Event]) {
        for event in events {
            if let EventKind::Server(ServerEvent::Effect(server, effect)) = &event.kind
                && let Effect::CommitAdvanced { to, .. } = effect.effect
                && effect.rule == Rule::AdvanceCommitIndex
                && cluster.node(*server).is_some_and(Node::is_crashed)
            {
                let log = &self.logs[server.slot()];
                for offset in self.committed.len()..to as usize {
                    self.committed.push((log[offset], log[to as usize - 1].term));
                    self.machine.apply(&log[offset].payload);
                }
            }
        }
    }

    /// Reconstructs the node's log as it would be without compaction. If the server never held the
    /// entries that its snapshot covers, uses the committed entries.
    fn reconstruct_log(&mut self, node: &Node) {
        let log = &node.persistent().log;
        let start = log.start().index as usize;
        let full_log = &mut self.logs[node.id().slot()];
        let has_entry =
            |offset: usize| full_log.get(offset).is_some_and(|it| it.term == log.start().term);
        if start > 0 && !has_entry(start - 1) {
            let committed = self.committed.iter().map(|(entry, _)| *entry);
            *full_log = committed.take(start).collect();
            assert_eq!(full_log.len(), start, "{}'s snapshot is not committed", node.id());
        }
        full_log.truncate(start);
        full_log.extend(log.entries());
    }

    /// Checks the persistent state of a server that is up, paused or crashed. If its disk is
    /// behind, the state on the disk is the one that survives a crash.
    fn check_persistent(&mut self, cluster: &Cluster, node: &Node) {
        let id = node.id();
        let persistent = cluster.disk(id).unwrap_or(node.persistent());
        let term = &mut self.terms[id.slot()];
        assert!(*term <= persistent.current_term, "{id}'s term decreased");
        *term = persistent.current_term;
        let vote = self.votes.get(&(persistent.current_term, id)).copied();
        assert!(
            vote.is_none() || vote == persistent.voted_for,
            "{id} changed its vote within a term"
        );
        if let Some(candidate) = persistent.voted_for {
            self.votes.insert((persistent.current_term, id), candidate);
        }
        let persistent = node.persistent();
        let terms = || self.log(id).iter().map(|entry| entry.term);
        assert!(terms().is_sorted(), "the terms of {id}'s log decrease");
        assert!(terms().all(|term| 1 <= term && term <= persistent.current_term));
        assert_eq!(
            node.configuration(),
            self.configuration_of(cluster, node),
            "the configuration of {id}"
        );
    }

    /// Returns the latest configuration in the node's log, committed or not (§6). A server that
    /// joined later has an empty one until it learns otherwise.
    fn configuration_of(&self, cluster: &Cluster, node: &Node) -> Configuration {
        let in_log = self.log(node.id()).iter().rev().find_map(|entry| entry.payload.members());
        let first = ServerSet::first(cluster.settings().servers);
        let knows_initial_voters =
            first.contains(node.id()) || node.persistent().log.start().index > 0;
        let fallback = if knows_initial_voters { first } else { ServerSet::default() };
        in_log.unwrap_or(Configuration::simple(fallback))
    }

    fn check_server(&mut self, cluster: &Cluster, server: &Server) {
        let id = server.id();
        let (persistent, volatile) = (server.persistent(), server.volatile());
        assert!(
            volatile.commit_index <= persistent.log.last_index(),
            "{id} commits beyond its log"
        );
        assert!(
            volatile.commit_index >= persistent.log.start().index,
            "{id} has not committed its snapshot"
        );
        assert_eq!(volatile.last_applied, volatile.commit_index, "{id} has unapplied commits");
        match server.role() {
            Role::Follower { .. } => {}
            // Pre-votes are not recorded as votes.
            Role::PreCandidate(candidate) => assert!(candidate.votes.contains(id)),
            // Its own vote may not be durable yet.
            Role::Candidate(candidate) => self.check_votes(server, candidate.votes.without(id)),
            Role::Leader(leader) => {
                self.check_votes(server, leader.votes);
                self.check_leader(cluster, server);
            }
        }
        self.check_committed(server);
    }

    /// Checks that every counted vote was granted. The auditor has no record of a vote if the voter
    /// moved to a later term before the vote was durable. That is safe, because the voter can no
    /// longer vote in the earlier term.
    fn check_votes(&self, server: &Server, votes: ServerSet) {
        let term = server.current_term();
        assert_eq!(server.persistent().voted_for, Some(server.id()), "it votes for itself");
        for voter in votes.iter() {
            let vote = self.votes.get(&(term, voter)).copied();
            let has_moved_on = vote.is_none() && self.terms[voter.slot()] > term;
            assert!(
                vote == Some(server.id()) || has_moved_on,
                "{vote:?} of {voter} in term {term}"
            );
        }
    }

    fn check_leader(&mut self, cluster: &Cluster, server: &Server) {
        let (id, term) = (server.id(), server.current_term());
        let leader = server.role().as_leader().expect("the server is a leader");
        // Election Safety. When a leader is first seen, its configuration is the one that elected
        // it.
        let known = self.leaders.get(&term).copied();
        assert!(known.is_none_or(|known| known == id), "two leaders in term {term}");
        let won = server.configuration().has_quorum(leader.votes, BrokenRules::default());
        assert!(known.is_some() || won, "{id} has not won term {term}");
        self.leaders.insert(term, id);
        // Check Leader Append-Only, and that `matchIndex` never decreases unless it is reset to 0.
        let now = LeaderState {
            term,
            log: self.log(id).to_vec(),
            match_indexes: match_indexes(server),
            configuration: server.configuration(),
        };
        if let Some(before) = self.leader_states.get(&id).filter(|before| before.term == term) {
            assert!(now.log.starts_with(&before.log), "{id}, leader of {term}, changed its log");
            let mut pairs = before.match_indexes.iter().zip(&now.match_indexes);
            let is_monotonic = |(before, now): (&Index, &Index)| before <= now || *now == 0;
            assert!(pairs.all(is_monotonic), "a matchIndex of {id} decreased");
        }
        // Leader Completeness.
        for (offset, (entry, committed_in)) in self.committed.iter().enumerate() {
            let has_entry = now.log.get(offset) == Some(entry);
            assert!(has_entry || *committed_in >= term, "{id}, leader of {term}, lacks {entry}");
        }
        self.leader_states.insert(id, now);
        self.check_progress(cluster, server);
    }

    /// Checks that a leader's newly committed entries are stored on a majority (both majorities in
    /// a joint configuration), and that the last of them is from the leader's own term. This
    /// includes a leader that has just committed its own removal and stepped down.
    fn check_commit(&mut self, cluster: &Cluster, server: &Server) {
        let (id, term) = (server.id(), server.current_term());
        let commit = server.volatile().commit_index as usize;
        let before = self.leader_states.get(&id).filter(|before| before.term == term);
        let has_left = before.is_some() && !server.configuration().contains(id);
        if commit <= self.committed.len() || !(server.is_leader() || has_left) {
            return;
        }
        assert_eq!(self.log(id)[commit - 1].term, term, "{id} commits an old entry by counting");
        // A single step can both commit under C-old,new and switch to C-new.
        let configurations =
            [Some(server.configuration()), before.map(|before| before.configuration)];
        for offset in self.committed.len()..commit {
            let entry = self.log(id)[offset];
            let has_entry = |node: &&Node| {
                let is_written = cluster.written_index(node.id()) > Some(offset as Index);
                is_written && self.log(node.id()).get(offset) == Some(&entry)
            };
            let holders = cluster.nodes().iter().filter(has_entry).map(Node::id).collect();
            let mut candidates = configurations.iter().flatten();
            assert!(
                candidates
                    .any(|configuration| configuration.has_quorum(holders, BrokenRules::default())),
                "{entry} is not stored on a quorum"
            );
            self.committed.push((entry, term));
            self.machine.apply(&entry.payload);
        }
    }

    /// Checks State Machine Safety: a server commits only entries that a leader has committed, and
    /// applying them produces the same values as in the auditor's state machine.
    fn check_committed(&mut self, server: &Server) {
        let (id, volatile) = (server.id(), server.volatile());
        let commit = volatile.commit_index as usize;
        let committed = self.committed.iter().map(|(entry, _)| entry);
        assert!(commit <= self.committed.len(), "{id} commits more than any leader");
        assert!(
            self.log(id)[..commit].iter().eq(committed.take(commit)),
            "{id} commits entries that no leader committed"
        );
        let applied = self.machine.at(volatile.last_applied);
        assert!(server.applied().eq(applied), "{id} applies the wrong values");
        self.applied = self.applied.max(commit);
    }

    /// Checks that each snapshot holds the state and configuration as of its last entry (§7).
    fn check_snapshots(&self, cluster: &Cluster) {
        for node in cluster.nodes() {
            let (id, persistent) = (node.id(), node.persistent());
            let Some(snapshot) = &persistent.snapshot else {
                assert_eq!(persistent.log.start().index, 0, "{id} is compacted without a snapshot");
                continue;
            };
            let last = snapshot.last;
            assert_eq!(last, persistent.log.start(), "{id}'s log must start at its snapshot");
            let values = self.machine.at(last.index);
            assert!(snapshot.state.values().eq(values), "{id}'s snapshot");
            let covered = &self.log(id)[..last.index as usize];
            assert_eq!(covered.last().map(|entry| entry.term), Some(last.term));
            let in_log = covered.iter().rev().find_map(|entry| entry.payload.members());
            let first = Configuration::simple(ServerSet::first(cluster.settings().servers));
            assert_eq!(
                snapshot.configuration,
                in_log.unwrap_or(first),
                "members of {id}'s snapshot"
            );
        }
    }

    /// Checks a leader's progress records. Each `nextIndex` must be greater than `matchIndex` and
    /// at most one past the end of the leader's log. Every server in the leader's term must have
    /// the same log as the leader up to `matchIndex`.
    fn check_progress(&self, cluster: &Cluster, server: &Server) {
        let Some(leader) = server.role().as_leader() else { return };
        let last_index = server.persistent().log.last_index();
        for follower in cluster.nodes().iter().filter(|node| node.id() != server.id()) {
            let progress = &leader.progress[follower.id().slot()];
            let valid_range = progress.match_index + 1..=last_index + 1;
            assert!(valid_range.contains(&progress.next_index), "nextIndex in {valid_range:?}");
            if follower.persistent().current_term == server.current_term() {
                let matched = progress.match_index as usize;
                let theirs = self.log(follower.id()).get(..matched);
                assert_eq!(theirs, self.log(server.id()).get(..matched), "up to matchIndex");
            }
        }
    }

    /// Checks Log Matching: any two logs are identical up to the last index at which their terms
    /// are equal.
    fn check_log_matching(&self, cluster: &Cluster) {
        for (nth, one) in cluster.nodes().iter().enumerate() {
            for other in &cluster.nodes()[nth + 1..] {
                let (ours, theirs) = (self.log(one.id()), self.log(other.id()));
                let last_common =
                    ours.iter().zip(theirs).rposition(|(our, their)| our.term == their.term);
                let up_to = last_common.map_or(0, |offset| offset + 1);
                assert_eq!(ours[..up_to], theirs[..up_to], "{} and {}", one.id(), other.id());
            }
        }
    }

    /// Checks that an acknowledged write is committed, and that a read returns at least what was
    /// committed when it was requested (§8).
    fn check_clients(&mut self, events: &[Event]) {
        for event in events {
            match &event.kind {
                EventKind::Client(ClientEvent::Answered(_, _, value)) => {
                    assert!(
                        self.machine.values.contains(value),
                        "{value} is acknowledged but not committed"
                    );
                }
                EventKind::Client(ClientEvent::Read(id, _, ReadEvent::Requested(_))) => {
                    self.reads.entry(*id).or_insert(self.machine.values.len());
                }
                EventKind::Client(ClientEvent::Read(id, server, ReadEvent::Answered(text))) => {
                    let min_len = self.reads.remove(id).expect("the read was requested");
                    let all = self.machine.values.iter().map(Value::as_str).collect::<String>();
                    let known = self.machine.values[..min_len]
                        .iter()
                        .map(Value::as_str)
                        .collect::<String>();
                    assert!(all.starts_with(text.as_str()), "{server} returns uncommitted values");
                    assert!(text.starts_with(&known), "{server} returns stale data for read {id}");
                }
                _ => {}
            }
        }
    }

    fn count(&mut self, events: &[Event]) {
        for event in events {
            match &event.kind {
                EventKind::Server(ServerEvent::Effect(_, effect)) => match effect.effect {
                    Effect::MembersChanged { to, .. } if !to.is_joint() => {
                        self.coverage.changes += 1
                    }
                    Effect::SteppedDown { .. } if effect.rule == raft::Rule::LeaveCluster => {
                        self.coverage.removed_leaders += 1;
                    }
                    Effect::SnapshotTaken { .. } => self.coverage.snapshots += 1,
                    Effect::SnapshotInstalled { .. } => self.coverage.installs += 1,
                    Effect::TransferStarted { .. } => self.coverage.transfers += 1,
                    Effect::SkippedDuplicate { .. } | Effect::AnsweredFromSession { .. } => {
                        self.coverage.repeated += 1;
                    }
                    _ => {}
                },
                EventKind::Client(ClientEvent::Answered(..)) => self.coverage.answers += 1,
                EventKind::Client(ClientEvent::Read(_, _, ReadEvent::Answered(_))) => {
                    self.coverage.reads += 1
                }
                _ => {}
            }
        }
    }
}

fn check_messages(cluster: &Cluster) {
    let envelopes = cluster.network().envelopes();
    assert!(envelopes.len() <= MAX_ENVELOPES);
    assert!(envelopes.is_sorted_by_key(|envelope| envelope.id), "messages must be sorted by ID");
    for envelope in envelopes {
        assert!(envelope.sent_at <= envelope.arrives_at && envelope.sent_at <= cluster.now());
    }
}

fn match_indexes(server: &Server) -> Vec<Index> {
    let leader = server.role().as_leader();
    leader
        .iter()
        .flat_map(|leader| leader.progress.iter().map(|progress| progress.match_index))
        .collect()
}

/// Returns the running voters.
fn members(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    let members = cluster.members();
    cluster.nodes().iter().filter_map(Node::up).filter(move |server| members.contains(server.id()))
}

/// Returns whether all voters are running and follow a single leader in its term.
pub fn has_one_leader(cluster: &Cluster) -> bool {
    let leaders: Vec<&Server> = cluster.leaders().collect();
    let [leader] = leaders[..] else { return false };
    let follows_leader = |server: &Server| {
        server.known_leader() == Some(leader.id()) && server.current_term() == leader.current_term()
    };
    members(cluster).count() == cluster.members().len() && members(cluster).all(follows_leader)
}

/// Like `has_one_leader`, but also requires that the configuration is not joint and that all logs
/// are equal and fully applied.
pub fn has_agreed(cluster: &Cluster) -> bool {
    let Some(first) = members(cluster).next().map(Server::persistent) else { return false };
    let last: Index = first.log.last_index();
    has_one_leader(cluster)
        && !cluster.configuration().is_joint()
        && members(cluster).all(|server| {
            server.persistent().log.agrees_with(&first.log)
                && server.volatile().last_applied == last
        })
}
