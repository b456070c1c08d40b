//! Decides which lines prove that something is on a disk or committed, and what a later line has
//! therefore lost. `disk.rs` and `majorities.rs` have the rules and their proofs.

use std::collections::BTreeMap;

use text::key;

use super::committed::CommittedLog;
use super::disk::{KnownDisk, Prefix, Witness};
use super::knowledge::{ClusterKnowledge, KnownServer, Losses, ObservedStep};
use super::majorities::{CommitReport, Lacked, Majorities};
use crate::format::Applied;
use crate::model::observation::{
    ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRpc, ObservedState,
};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// The evidence about one server.
#[derive(Clone, Debug, Default)]
struct Evidence {
    disk: KnownDisk,
    /// What the disk would hold if the server sent only entries that it has written. It proves
    /// nothing, but a loss from it gets a warning.
    presumed_disk: KnownDisk,
    /// Whether no line has shown the log since the latest restart.
    awaits_log: bool,
    /// The highest index that the server's own lines have shown to be committed.
    known_commit: u64,
    /// The highest such index in a line without a term, until a later line bounds that term.
    undated_commit: u64,
    lacked: Lacked,
    /// Whether the server's first line predates the lines before it, so that its file may have been
    /// appended to the others. The value is `None` until a line decides it.
    is_appended: Option<bool>,
}

/// The evidence about the disks of one cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Durability {
    servers: BTreeMap<String, Evidence>,
    majorities: Majorities,
    /// The highest index that any line has shown to be committed.
    known_commit: u64,
    progress: Progress,
}

/// The point that the cluster had reached at its latest commit or message.
#[derive(Clone, Copy, Debug, Default)]
struct Progress {
    term: u64,
    time: Option<f64>,
}

impl Progress {
    fn advance(&mut self, term: u64, time: Option<f64>) {
        *self = Self { term: self.term.max(term), time: time.or(self.time) };
    }
}

/// Runs `action` on a server's evidence, without allocating its name again.
fn update<T>(
    servers: &mut BTreeMap<String, Evidence>,
    name: &str,
    action: impl FnOnce(&mut Evidence) -> T,
) -> T {
    match servers.get_mut(name) {
        Some(evidence) => action(evidence),
        None => action(servers.entry(name.to_owned()).or_default()),
    }
}

impl Evidence {
    /// Compares the server's first line with the cluster's progress.
    fn place(&mut self, term: Option<u64>, time: Option<f64>, progress: Progress) {
        let is_early = time.is_some() && time < progress.time;
        if let Some(term) = term.or(is_early.then_some(0)) {
            if self.is_appended.is_some() {
                return;
            }
            self.is_appended = Some(is_early || term < progress.term);
            if self.is_appended == Some(true) {
                // The peers' lines that showed its vote are from its future.
                self.disk.vote = Default::default();
            }
        }
    }

    /// Returns whether the position of this server's lines among the others' shows their order.
    fn is_ordered(&self, cluster: &ClusterKnowledge) -> bool {
        !cluster.is_merged && self.is_appended != Some(true)
    }
}

impl Durability {
    /// Forgets a server's disk, because its lines have promised more than it wrote.
    pub(super) fn forget_disk(&mut self, server: &str) {
        update(&mut self.servers, server, |evidence| evidence.disk = KnownDisk::default());
    }

    /// Records that requests to `server` in `term` may be missing from the trace.
    pub(super) fn forget_requests(&mut self, server: &str, term: u64) {
        update(&mut self.servers, server, |evidence| evidence.disk.requests.give_up(term));
    }

    /// Records a restart in `term`. Returns the index up to which it must load the committed entries.
    pub(super) fn restart(
        &mut self,
        server: &str,
        term: Option<u64>,
        cluster: &ClusterKnowledge,
    ) -> u64 {
        update(&mut self.servers, server, |evidence| {
            evidence.awaits_log = true;
            evidence.place(term.or(Some(0)), cluster.line.time, self.progress);
            let is_ordered = evidence.is_ordered(cluster);
            evidence.disk.settle(term, is_ordered, &cluster.committed)
        })
    }

    /// Handles the restart of a server whose last lines may be ahead of its disk: takes back the
    /// term and the vote unless they had left the server. Returns a warning if one of them is gone.
    pub(super) fn roll_back_vote(
        &self,
        server: &str,
        known: &mut KnownServer,
        loaded: &ObservedState,
    ) -> Option<TraceReason> {
        let before = known.last_known.term?;
        let (written_term, written_vote) =
            self.servers.get(server).map(|evidence| evidence.disk.vote.clone()).unwrap_or_default();
        let term = loaded.term.unwrap_or(written_term);
        if term < written_term || term > before {
            return None;
        }
        let had_vote = matches!(known.last_known.voted_for, Some(Some(_)));
        let vote = written_vote.filter(|_| term == written_term);
        let is_lost = term < before || had_vote && vote.is_none() && loaded.voted_for == Some(None);
        known.roll_back(term, vote);
        let reason = TraceReason::new(key!("trace-restart-unwritten")).with("server", server);
        (is_lost && loaded.term.is_some()).then(|| reason.with("term", before))
    }

    /// Records a step, and returns what it shows to be lost.
    pub(super) fn observe(&mut self, step: &ObservedStep) -> Losses {
        self.majorities.record_members(&step.after.members);
        let Self { servers, majorities, known_commit, progress } = self;
        let (losses, is_ordered) = update(servers, step.server, |evidence| {
            evidence.place(step.term(), step.cluster.line.time, *progress);
            let is_ordered = evidence.is_ordered(step.cluster);
            let mut losses = check_restart(evidence, step);
            let earlier_commit = if is_ordered { *known_commit } else { evidence.known_commit };
            if !majorities.is_empty()
                && let Some(lacked) = lacked_commits(step, earlier_commit)
            {
                losses.majority = majorities.rule_out(step.server, lacked, &mut evidence.lacked);
            }
            record_state(&mut evidence.disk, step);
            record_request(&mut evidence.disk, step);
            evidence.known_commit = evidence.known_commit.max(own_commit(step));
            if let Some((index, _)) = leader_commit(step) {
                evidence.known_commit = evidence.known_commit.max(index);
            }
            (losses, is_ordered)
        });
        self.record_commits(step, is_ordered);
        if let Some((message, term)) = step.event.message().and_then(|it| Some((it, it.term?))) {
            self.record_message(step, message, term);
        }
        losses
    }

    /// Records the commits that a step shows in `committed`. Returns the earliest term by which
    /// more is now known to be committed.
    pub(super) fn date_commits(
        &mut self,
        server: &str,
        dates: CommitDates,
        committed: &mut CommittedLog,
    ) -> Option<u64> {
        let CommitDates { own, term, is_term_lost, leaders } = dates;
        let own = update(&mut self.servers, server, |evidence| {
            let earlier = if is_term_lost { 0 } else { evidence.undated_commit };
            evidence.undated_commit = if term.is_some() { 0 } else { own.max(earlier) };
            own.max(earlier)
        });
        let own = term.map(|term| (own, term, server));
        let leaders = leaders.map(|(index, term, leader)| (index, term, leader.as_str()));
        let dated = leaders.into_iter().chain(own);
        let news = dated.filter(|(index, term, by)| committed.record(*index, *term, by));
        let earliest = news.map(|(_, term, _)| term).min();
        self.progress.term = self.progress.term.max(earliest.unwrap_or_default());
        earliest
    }

    fn record_commits(&mut self, step: &ObservedStep, is_ordered: bool) {
        let (own, received) = (own_commit(step), leader_commit(step));
        let highest = own.max(received.map_or(0, |(index, _)| index));
        if highest > self.known_commit {
            self.known_commit = highest;
            self.progress.advance(1, step.cluster.line.time);
        }
        // An application log shows the members only in part, and a guessed server may be none.
        if step.cluster.line.system.is_some() || step.cluster.line.is_server_unconfirmed {
            return;
        }
        if let Some(index) = step.new_leader_commit()
            && (step.has_all_acks() || step.reported_members().is_some())
        {
            // Without `members`, the cluster may be larger, but its other servers are silent too.
            let is_silent = |name: &&String| {
                let acknowledged = step.before.match_indexes.get(*name).copied();
                step.has_all_acks() && *name != step.server && acknowledged < Some(index)
            };
            let mut silent: Vec<_> =
                step.members().iter().flatten().filter(is_silent).cloned().collect();
            silent.sort();
            silent.dedup();
            let (by, members) = (step.server, step.members());
            let report = CommitReport { index, by, members, has_current_members: true, silent };
            self.majorities.record(report);
        }
        // A server that learns of a commit from a request may be far behind with its membership.
        let reported = step.reported_members();
        let own = (own, step.server, is_ordered && reported.is_some());
        let received = received.map(|(index, request)| (index, request.from.as_str(), false));
        for (index, by, has_current_members) in received.into_iter().chain([own]) {
            if let Some(members) = reported.or(self.majorities.fixed_members())
                && index > 0
                && self.majorities.is_news(index, has_current_members)
            {
                let (members, silent) = (&members.to_vec(), Vec::new());
                let report = CommitReport { index, by, members, has_current_members, silent };
                self.majorities.record(report);
            }
        }
    }

    /// Records what a message proves about its sender, which persists its state before it sends.
    fn record_message(&mut self, step: &ObservedStep, message: &ObservedMessage, term: u64) {
        let witness = if message.from == step.server { Witness::Itself } else { Witness::Peer };
        if message.from == message.to || message.rpc == ObservedRpc::Other {
            return;
        }
        self.progress.advance(term, step.cluster.line.time);
        update(&mut self.servers, &message.from, |evidence| {
            let is_earlier = witness == Witness::Itself || evidence.is_ordered(step.cluster);
            let disk = &mut evidence.disk;
            if is_earlier {
                disk.record_vote(term, implied_vote(message));
            }
            let prefix = match message.rpc {
                ObservedRpc::AppendEntriesReply { success: true, match_index: Some(index) } => {
                    disk.requests.give_up(term);
                    let requested = disk.requests.term_at(term, index);
                    Some(Prefix { index, term: requested.or_else(|| leader_term_at(step, index)) })
                }
                ObservedRpc::AppendEntriesReply { success: true, .. } if is_earlier => {
                    disk.requests.answer(term, message, witness)
                }
                ObservedRpc::AppendEntries { .. } => Some(request_end(&message.rpc)),
                _ => None,
            };
            // The `etcd` option lets a leader send entries that it is still writing.
            let is_request = matches!(message.rpc, ObservedRpc::AppendEntries { .. });
            let is_presumed = is_request && step.cluster.options.has(TraceOption::Etcd);
            let disk = if is_presumed { &mut evidence.presumed_disk } else { disk };
            if let Some(prefix) = prefix {
                disk.acknowledge(term, prefix, witness);
            }
        });
    }
}

/// The commits that a line shows, with the terms by which they happened.
#[derive(Clone, Copy)]
pub(super) struct CommitDates<'a> {
    /// The index that the line's server knows to be committed.
    own: u64,
    term: Option<u64>,
    /// Whether `term` may be lower than that of the server's earlier lines.
    is_term_lost: bool,
    /// The `leaderCommit`, the term and the sender of a request.
    leaders: Option<(u64, u64, &'a String)>,
}

impl<'a> CommitDates<'a> {
    /// Takes the event and the state as they were logged. The term of a message does not date its
    /// sender's state, because a `send` line may be late.
    pub(super) fn of(
        step: &ObservedStep,
        event: &'a ObservedEvent,
        logged: &ObservedState,
    ) -> Self {
        let leaders = event.message().and_then(|message| match message.rpc {
            ObservedRpc::AppendEntries { commit, .. } => {
                Some((commit?, message.term?, &message.from))
            }
            _ => None,
        });
        Self { own: own_commit(step), term: logged.term, is_term_lost: step.is_restart(), leaders }
    }
}

/// Returns the highest index that a line reports as committed, applied or answered.
fn own_commit(step: &ObservedStep) -> u64 {
    let index = match (step.event, step.cluster.line.applied) {
        (ObservedEvent::Applied(_, index) | ObservedEvent::Answered(_, index), _) => Some(*index),
        (_, Some(Applied::Entry(index) | Applied::Snapshot(index))) => Some(index),
        _ => None,
    };
    index.max(step.after.commit).max(step.after.applied).unwrap_or_default()
}

/// Returns the `leaderCommit` of a received request, and that request.
fn leader_commit<'a>(step: &'a ObservedStep) -> Option<(u64, &'a ObservedMessage)> {
    let request = step.received()?;
    let ObservedRpc::AppendEntries { commit, .. } = request.rpc else { return None };
    Some((commit?, request))
}

/// Returns the entries that the line's log lacks, although they were committed before the line.
fn lacked_commits(step: &ObservedStep, earlier_commit: u64) -> Option<Lacked> {
    let (log, committed) = (step.after.log.as_ref()?, &step.cluster.committed);
    // A server that has left a term cannot join one of that term's majorities any more.
    let is_term_written = !step.cluster.line.may_be_unwritten || step.is_restart();
    let left = step.term().filter(|_| is_term_written).and_then(|term| term.checked_sub(1));
    let end = earlier_commit.max(left.map_or(0, |term| committed.index_by(term)));
    Some((committed.first_missing(log, end)? - 1, end))
}

/// Checks the first log that a server shows after a restart.
fn check_restart(evidence: &mut Evidence, step: &ObservedStep) -> Losses {
    let Some(log) = step.after.log.as_ref().filter(|_| evidence.awaits_log) else {
        return Losses::default();
    };
    evidence.awaits_log = false;
    let (cluster, is_ordered) = (step.cluster, evidence.is_ordered(step.cluster));
    let term = step.term().or(step.before.last_known.term.filter(|_| cluster.is_complete));
    if let Some((term, leaders)) = term.and_then(|term| Some((term, leader_log(step, term)?))) {
        evidence.disk.compare_with_leader(term, leaders);
    }
    let proven = evidence.disk.take_loss(log, term, is_ordered, &cluster.committed);
    let before = step.before.last_known.log.as_deref();
    let is_short =
        log.last_index() < before.map_or(0, ObservedLog::last_index).max(step.before.reached);
    // An entry of a later term is no loss: it has replaced the one that the server showed before.
    let is_reverted = |lost: &u64| log.term_at(*lost) < before.and_then(|log| log.term_at(*lost));
    let next = is_short.then(|| log.last_index() + 1);
    let missing = match step.change.lost.filter(|lost| *lost <= log.last_index()) {
        Some(lost) => Some(lost).filter(is_reverted),
        None => next,
    };
    // In a complete trace, no step can have replaced the entries unseen.
    let is_fully_known = cluster.is_complete
        && cluster.writes_before_logging()
        && step.is_restart()
        && step.before.previous_line.log.is_some();
    let missing =
        missing.or(evidence.presumed_disk.take_loss(log, term, is_ordered, &cluster.committed));
    let proven = proven.or(step.change.lost.or(next).filter(|_| is_fully_known));
    Losses { on_disk: proven, unproven: missing.filter(|_| proven.is_none()), majority: None }
}

/// Records the parts of a line's state that are certainly on the disk.
fn record_state(disk: &mut KnownDisk, step: &ObservedStep) {
    let (after, line) = (step.after, &step.cluster.line);
    // A server leads only with its peers' votes, and gets a reply only to a request that has left.
    let has_peers =
        || step.reported_members().is_none_or(|sets| sets.iter().any(|set| set.len() > 1));
    let is_answered = step.received().is_some_and(|reply| {
        reply.term == after.term && reply.rpc == ObservedRpc::RequestVoteReply { granted: true }
    });
    if let Some(term) = after.term.filter(|_| line.may_be_unwritten) {
        if step.is_restart() {
            disk.record_vote(term, after.voted_for.as_ref().and_then(Option::as_deref));
        } else if is_answered || step.is_leader() && has_peers() {
            disk.record_vote(term, Some(step.server));
        }
    }
    if !step.is_restart() && !step.cluster.writes_before_logging() {
        return;
    }
    let commit = after.commit.max(step.applied_index()).unwrap_or_default();
    let Some(log) = &after.log else { return disk.record_committed(commit) };
    let snapshot = if line.lists_entries { log.first - 1 } else { 0 };
    disk.record_committed(commit.min(log.last_index()).max(snapshot));
    disk.record_log(log, after.term.or(step.before.last_known.term).unwrap_or_default());
    // A leader's log is that of its term, and the first term has no entries of an earlier one.
    if let Some(term) = after.term.filter(|term| step.is_leader() || *term == 1) {
        let index = log.last_index();
        disk.acknowledge(term, Prefix { index, term: log.term_at(index) }, Witness::Itself);
    }
}

/// Records a received `AppendEntries`, unless the line shows that it was rejected.
fn record_request(disk: &mut KnownDisk, step: &ObservedStep) {
    if step.cluster.line.has_unusable_message {
        disk.requests.give_up(step.term().or(step.before.last_known.term).unwrap_or_default());
    }
    let Some(request) = step.received() else { return };
    let ObservedRpc::AppendEntries { prev, .. } = request.rpc else { return };
    let is_rejected = prev.zip(step.after.log.as_ref()).is_some_and(|(prev, log)| !log.has(prev));
    // A request without a term can succeed only in the receiver's.
    if let Some(term) = request.term.or(step.term()).or(step.before.last_known.term)
        && !is_rejected
    {
        // A request that extends the log ends with the log's new last entry.
        let logs = step.before.previous_line.log.as_ref().zip(step.after.log.as_ref());
        let end = match logs.map(|(before, after)| (before.last_index(), after.last_index())) {
            Some((before, index)) if prev.is_none() && index > before => {
                Prefix { index, term: None }
            }
            _ => request_end(&request.rpc),
        };
        disk.requests.push(term, end);
    }
}

/// Returns the shortest prefix of the leader's log that an `AppendEntries` can cover.
fn request_end(rpc: &ObservedRpc) -> Prefix {
    let ObservedRpc::AppendEntries { prev: Some(ObservedEntryId { term, index }), entries, .. } =
        rpc
    else {
        return Prefix::default();
    };
    let entries = entries.as_deref().unwrap_or_default();
    Prefix { index: index + entries.len() as u64, term: Some(*entries.last().unwrap_or(term)) }
}

/// Returns the first log that the leader of `term` has shown.
fn leader_log<'a>(step: &'a ObservedStep, term: u64) -> Option<&'a ObservedLog> {
    let name = step.cluster.leaders.get(&term)?;
    let leader = if name == step.server { step.before } else { step.others.get(name)? };
    leader.log_as_leader(term)
}

/// Returns the term of the entry at `index` in the log of the leader whom the line's reply is for.
fn leader_term_at(step: &ObservedStep, index: u64) -> Option<u64> {
    let reply = step.event.message()?;
    if let Some(log) = leader_log(step, reply.term?) {
        return if index > log.last_index() { reply.term } else { log.term_at(index) };
    }
    let has_leaders_log =
        step.term() == reply.term && (reply.from == step.server || step.is_leader());
    step.after.log.as_ref().filter(|_| has_leaders_log)?.term_at(index)
}

/// Returns the server that the sender of a message has voted for in the message's term.
fn implied_vote(message: &ObservedMessage) -> Option<&str> {
    match message.rpc {
        ObservedRpc::RequestVoteReply { granted: true } => Some(&message.to),
        ObservedRpc::RequestVote { .. } | ObservedRpc::AppendEntries { .. } => Some(&message.from),
        _ => None,
    }
}

/// Returns the warning about a restart that loses `entry` without proof that it was on the disk.
pub(super) fn unproven_loss(server: &str, entry: u64, options: TraceOptions) -> TraceReason {
    let others = options.with(TraceOption::Etcd, false);
    let names = match others {
        TraceOptions::NONE => "none".to_owned(),
        _ => others.to_string().replace(' ', ""),
    };
    let reason = match options.has(TraceOption::Etcd) {
        true => TraceReason::new(key!("trace-restart-excused")).with("options", names),
        false => TraceReason::new(key!("trace-restart-unproven")),
    };
    reason.with("server", server).with("entry", entry)
}
