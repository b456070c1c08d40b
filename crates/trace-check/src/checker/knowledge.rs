//! Everything that the checker has learned from a trace about each server and about the cluster.
//! The rules read it through [`ObservedStep`], which describes one event at one server.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use super::applied::AppliedEntries;
use super::committed::{CommittedEntry, CommittedLog};
use super::states::PossibleStates;
use crate::format::{Applied, System};
use crate::model::location::Position;
use crate::model::observation::{
    FinalState, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole,
    ObservedRpc, ObservedSnapshot, ObservedState,
};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// The number of a server's latest terms, and of its latest received snapshots, to remember.
const MAX_REMEMBERED: usize = 16;

/// The highest term in which a new cluster holds its first election.
pub(super) const MAX_INITIAL_TERM: u64 = 2;

/// The checker's knowledge of one server.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownServer {
    /// The last reported value of each state variable.
    pub(crate) last_known: ObservedState,
    /// The state exactly as the server's previous trace line reported it. Variables that the line
    /// omitted are unknown here, because they may have changed since they were last reported.
    pub(crate) previous_line: ObservedState,
    /// Whether the last reported log was reported in the current term.
    pub(crate) has_log_in_term: bool,
    /// The highest commit index reported. A restart lowers it to the entries that must be on disk.
    pub(crate) committed: u64,
    /// The highest commit index reported since the last line with a log.
    pub(crate) reached: u64,
    /// The index up to which the server's committed entries have been compared with those of the
    /// other servers.
    pub(crate) compared_up_to: u64,
    /// The last commit index reported in the current term.
    pub(crate) commit_in_term: Option<u64>,
    /// Whether the server has reported new members since it last reported its commit index.
    has_new_members: bool,
    /// Whether the trace shows the server entering its current term. If so, the trace covers all
    /// the votes and acknowledgments that the server received in that term.
    pub(crate) saw_term_start: bool,
    /// The servers that voted for this server in the current term.
    pub(crate) votes: BTreeSet<String>,
    /// The servers that denied their vote in the current term.
    denials: BTreeSet<String>,
    /// The servers whose vote for an earlier term arrived in the current one, with that term.
    pub(crate) stale_votes: BTreeMap<String, u64>,
    /// The highest index that each follower acknowledged in the current term. The value is
    /// `u64::MAX` if the follower sent an acknowledgment that has no index.
    pub(crate) match_indexes: BTreeMap<String, u64>,
    /// The term and last log entry in each candidate's latest `RequestVote`.
    pub(crate) vote_requests: BTreeMap<String, (Option<u64>, ObservedEntryId)>,
    /// The time when the election timer was last reset, and the timeout that was chosen then.
    pub(crate) timer: Option<(f64, f64)>,
    /// The number of `AppendEntries` received in the current term.
    appends_received: u64,
    /// The number of `AppendEntries` replies received from each follower in the current term.
    replies_received: BTreeMap<String, u64>,
    pub(crate) applied_entries: AppliedEntries,
    /// The highest log index in this server's replies to clients.
    pub(crate) max_answered_index: u64,
    /// The entry that the server has applied since it last reported its commit index.
    pub(crate) just_applied: Option<u64>,
    /// The server's log in each recent term in which it may have sent requests.
    pub(crate) logs_as_sender: BTreeMap<u64, SenderLog>,
    /// Whether the line behind `previous_line` lists the log's entries.
    pub(crate) lists_entries: bool,
    /// The last index and term of the snapshots that the server has recently received.
    pub(crate) received_snapshots: BTreeMap<u64, u64>,
    /// The state before the previous line, if that line reports a snapshot that the server has not
    /// logged receiving yet.
    pub(crate) before_compaction: Option<ObservedState>,
    /// The states that the server may be in, given all its lines so far.
    pub(crate) possible: PossibleStates,
}

/// A server's log when it was first seen as the candidate or the leader of a term.
#[derive(Clone, Debug)]
pub(crate) struct SenderLog {
    pub(crate) role: ObservedRole,
    pub(crate) log: Rc<ObservedLog>,
    /// The index up to which the server knew that log to be committed.
    pub(crate) committed: u64,
}

/// Cluster-wide knowledge, gathered from all servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterKnowledge {
    /// The names of all servers seen so far.
    pub(crate) names: BTreeSet<String>,
    /// The same names, without those that are only guessed from a file's name.
    pub(crate) voters: BTreeSet<String>,
    /// The leader of each term.
    pub(crate) leaders: BTreeMap<u64, String>,
    /// For each term whose leader was first named by another server, that server.
    pub(crate) leader_witnesses: BTreeMap<u64, String>,
    /// Whether two leaders of a term have turned out to belong to different clusters.
    pub(crate) has_several_clusters: bool,
    /// The servers that appeared as the leader in a term that already had one.
    pub(crate) rival_leaders: BTreeSet<(u64, String)>,
    /// The first server to send an `AppendEntries` in each term.
    pub(crate) append_senders: BTreeMap<u64, String>,
    /// Whether the trace reports the `AppendEntries` requests that servers receive. If so, we
    /// assume that it shows every change to their logs.
    pub(crate) reports_appends: bool,
    /// Whether the trace reports `InstallSnapshot` requests or `restore` events.
    pub(crate) reports_snapshots: bool,
    /// Whether the trace reports `restore` events.
    reports_restores: bool,
    /// Whether some `InstallSnapshot` has set `done` or `offset`.
    pub(crate) reports_chunks: bool,
    /// Whether a server has received a snapshot that it needs without installing it at once. Such
    /// an implementation asks the state machine first, so a `restore` may never take effect.
    pub(crate) may_reject_snapshots: bool,
    /// Whether the trace was merged from several files by timestamp. Clocks differ, so the order of
    /// two servers' lines then proves nothing.
    pub(crate) is_merged: bool,
    pub(crate) committed: CommittedLog,
    /// Maps an entry's index and term to the term of the entry before it. By Log Matching, all logs
    /// must agree on that term (§5.3).
    pub(crate) previous_terms: HashMap<(u64, u64), u64>,
    /// Whether the trace reports the `RequestVote` replies that servers receive.
    pub(crate) reports_votes: bool,
    /// Whether the trace reports the `AppendEntries` replies that servers receive.
    pub(crate) reports_acks: bool,
    /// Whether the trace reports every step.
    pub(crate) is_complete: bool,
    /// In a complete trace, the digests of all sent messages, by RPC type.
    pub(crate) sent: HashMap<Discriminant<ObservedRpc>, HashSet<u64>>,
    pub(crate) requests: KnownRequests,
    pub(crate) options: TraceOptions,
    pub(crate) line: KnownLine,
}

/// The metadata of the line being checked.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownLine {
    pub(crate) position: Position,
    pub(crate) applied: Option<Applied>,
    pub(crate) compacts_log: bool,
    pub(crate) unaddressed_snapshot_rpc: Option<ObservedRpc>,
    pub(crate) lists_entries: bool,
    pub(crate) starts_pre_vote: bool,
    pub(crate) appends_command: bool,
    pub(crate) has_unusable_message: bool,
    pub(crate) known_leader: Option<(u64, String)>,
    pub(crate) is_leader_guessed: bool,
    pub(crate) is_server_unconfirmed: bool,
    /// The system whose application log the line comes from.
    pub(crate) system: Option<System>,
    /// Whether even the term and the vote in the line may never reach the disk.
    pub(crate) may_be_unwritten: bool,
    /// Whether the line shows the state that the next line's restart has loaded.
    pub(crate) precedes_restart: bool,
    /// The server's own report that it has lost acknowledged entries.
    pub(crate) lost_entries: Option<TraceReason>,
    /// The timestamp of a line in an application log.
    pub(crate) timestamp: Option<String>,
    /// The line's time, if it is numeric.
    pub(crate) time: Option<f64>,
    /// The extensions that the line's role or message type implies, such as pre-vote.
    pub(crate) used_options: Vec<TraceOption>,
    /// The reason why `raft.tla` rejects the line.
    pub(crate) tla_error: Option<TraceReason>,
}

impl KnownLine {
    /// Returns the leader that the line shows: its own server, or the one that it names.
    fn leader<'a>(&'a self, server: &'a str, state: &ObservedState) -> Option<&'a str> {
        let named = self.known_leader.as_ref().filter(|_| !self.is_leader_guessed);
        let own = (state.role == Some(ObservedRole::Leader)).then_some(server);
        own.or(named.map(|(_, name)| name.as_str()))
    }
}

/// The clients' commands and reads, by request id.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownRequests {
    /// The index at which each command was applied.
    pub(crate) indexes: BTreeMap<String, u64>,
    /// The command applied at each index.
    pub(crate) commands: BTreeMap<u64, String>,
    /// The highest log index in any reply to a client.
    max_answered_index: u64,
    /// For each read, the highest index that is known to have been answered before it arrived.
    pub(crate) reads: BTreeMap<String, u64>,
}

impl KnownRequests {
    /// Records an event. `own_answers` is set if only the server's own earlier answers count.
    pub(super) fn register(&mut self, event: &ObservedEvent, own_answers: Option<u64>) {
        match event {
            ObservedEvent::Applied(request, index) => {
                self.indexes.entry(request.clone()).or_insert(*index);
                self.commands.entry(*index).or_insert_with(|| request.clone());
            }
            ObservedEvent::ReadReceived(request) => {
                self.reads
                    .entry(request.clone())
                    .or_insert(own_answers.unwrap_or(self.max_answered_index));
            }
            ObservedEvent::Answered(_, index) => {
                self.max_answered_index = self.max_answered_index.max(*index)
            }
            _ => {}
        }
    }
}

/// The entries that a step shows to be missing.
#[derive(Default)]
pub(crate) struct Losses {
    /// An entry that was on the server's disk before it restarted.
    pub(crate) on_disk: Option<u64>,
    /// An entry that the server had before it restarted, but that a correct server can lose.
    pub(crate) unproven: Option<u64>,
    /// The report that no majority can have a committed entry any more.
    pub(crate) majority: Option<TraceReason>,
}

/// One step of a server, together with everything that the checker knew before the step.
pub(crate) struct ObservedStep<'a> {
    pub(crate) server: &'a str,
    pub(crate) event: &'a ObservedEvent,
    pub(crate) before: &'a KnownServer,
    pub(crate) after: &'a ObservedState,
    pub(crate) change: LogChange,
    pub(crate) cluster: &'a ClusterKnowledge,
    /// A description of what the checker expected. It is set only if no action in Figure 2 explains
    /// this step.
    pub(crate) unexplained: Option<TraceReason>,
    pub(crate) losses: Losses,
    /// The other servers, by name.
    pub(crate) others: &'a BTreeMap<String, Box<KnownServer>>,
}

impl ObservedStep<'_> {
    /// Returns the term after the step, or `None` if the line omits it. We do not fall back on the
    /// last known term, because the term may have changed since it was reported.
    pub(crate) fn term(&self) -> Option<u64> {
        self.after.term
    }

    /// Returns whether the server is known to have stayed in its term.
    pub(crate) fn is_same_term(&self) -> bool {
        self.term().is_some() && self.term() == self.before.last_known.term
    }

    pub(crate) fn was_leader(&self) -> bool {
        self.before.last_known.role == Some(ObservedRole::Leader) && self.is_same_term()
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.after.role == Some(ObservedRole::Leader)
    }

    /// Returns whether the server was the leader in this term and has not reported another role
    /// since. The server may have stepped down without logging it. Treating it as the leader is
    /// still safe, because its log and commit index cannot change again in this term.
    pub(crate) fn is_still_leader(&self) -> bool {
        self.was_leader() && self.after.role.is_none_or(|role| role == ObservedRole::Leader)
    }

    pub(crate) fn is_restart(&self) -> bool {
        *self.event == ObservedEvent::Restarted
    }

    /// Returns the log if this is the first line that shows it while the server leads its term.
    pub(crate) fn first_log_as_leader(&self) -> Option<&ObservedLog> {
        let is_first = match self.was_leader() {
            true => self.is_still_leader() && !self.before.has_log_in_term,
            false => self.is_leader(),
        };
        self.after.log.as_deref().filter(|_| is_first)
    }

    /// Returns the new commit index if a leader advances it.
    pub(crate) fn new_leader_commit(&self) -> Option<u64> {
        let (before, after) = (self.before.commit_in_term?, self.after.commit?);
        (after > before && self.is_still_leader()).then_some(after)
    }

    /// Returns the index of the entry that the step applies.
    pub(crate) fn applied_index(&self) -> Option<u64> {
        match (self.event, self.cluster.line.applied) {
            (ObservedEvent::Applied(_, index), _) => Some(*index),
            (_, Some(Applied::Entry(index))) => Some(index),
            _ => None,
        }
    }

    /// Returns the server's last reported log.
    pub(crate) fn log(&self) -> Option<&ObservedLog> {
        self.after.log.as_deref().or(self.before.last_known.log.as_deref())
    }

    /// Returns the term of one of the server's entries, which may be in its snapshot.
    pub(crate) fn term_at(&self, index: u64) -> Option<u64> {
        self.log()?.term_at(index).or_else(|| self.cluster.committed_term(index, self.before))
    }

    /// Returns the index that the state machine has reached, just before it applies entry `next`.
    pub(crate) fn reached_before(&self, next: u64) -> Option<u64> {
        self.before.applied_entries.reached(next, &|index| {
            !self.cluster.may_reject_snapshots
                || self.before.lists_entries && self.log().is_some_and(|log| log.first > index)
        })
    }

    /// Returns the RPC that the line is about.
    pub(crate) fn rpc(&self) -> Option<&ObservedRpc> {
        let rpc = self.event.message().map(|message| &message.rpc);
        rpc.or(self.cluster.line.unaddressed_snapshot_rpc.as_ref())
    }

    /// Returns the arguments of the line's message, if it is an `InstallSnapshot`.
    pub(crate) fn snapshot_request(&self) -> Option<ObservedSnapshot> {
        match self.rpc()? {
            ObservedRpc::InstallSnapshot(request) => Some(*request),
            _ => None,
        }
    }

    /// Returns the line's message and its name, if it is one that only a leader may send.
    pub(crate) fn leader_request(&self) -> Option<(&ObservedMessage, &'static str)> {
        let message = self.event.message()?;
        match message.rpc {
            ObservedRpc::AppendEntries { .. } => Some((message, "AppendEntries")),
            ObservedRpc::InstallSnapshot(_) => Some((message, "InstallSnapshot")),
            _ => None,
        }
    }

    /// Returns whether the server becomes leader although the trace shows no majority of votes.
    pub(crate) fn lacks_votes(&self) -> bool {
        let is_elected = self.is_leader() && !self.was_leader() && self.before.saw_term_start;
        is_elected && self.cluster.reports_votes && !self.is_majority(self.before.votes.iter())
    }

    /// Returns whether the votes that are missing from an application log could make a majority.
    /// People often filter or shorten such a log, so only a logged denial is evidence.
    pub(crate) fn may_have_unlogged_votes(&self) -> bool {
        let possible =
            self.members().iter().flatten().filter(|it| !self.before.denials.contains(*it));
        self.cluster.line.system.is_some() && self.is_majority(possible)
    }

    /// Returns the leader of the step's term, if the line shows it.
    pub(crate) fn leader(&self) -> Option<&str> {
        self.cluster.line.leader(self.server, self.after)
    }

    /// Returns whether an application log shows the server going back to an initial term, as it
    /// does with an empty or a restored data directory.
    pub(crate) fn starts_over(&self) -> bool {
        let is_initial =
            |term| term <= MAX_INITIAL_TERM && Some(term) < self.before.last_known.term;
        self.cluster.line.system.is_some() && self.term().is_some_and(is_initial)
    }

    /// Returns whether the trace has every acknowledgment that this leader received in its term.
    pub(crate) fn has_all_acks(&self) -> bool {
        self.cluster.reports_acks && self.before.saw_term_start
    }

    /// Returns whether the follower has logged a matching request for every reply that it sent and
    /// this leader received. The result is false if the follower's lines come later in the trace,
    /// or if the follower does not log messages.
    fn has_seen_all_requests(&self, follower: &str) -> bool {
        let replies = self.before.replies_received.get(follower).copied().unwrap_or_default();
        self.others.get(follower).is_some_and(|it| {
            replies == 0
                || it.last_known.term > self.term()
                || it.last_known.term == self.term() && it.appends_received >= replies
        })
    }

    /// Returns whether a peer's log has this leader's entry at `index`, or `None` if the trace does
    /// not show the peer's log reliably.
    pub(crate) fn peer_has_entry(&self, peer: &str, index: u64) -> Option<bool> {
        let cluster = self.cluster;
        let is_reliable = cluster.reports_appends && !cluster.is_merged;
        let known =
            self.others.get(peer).filter(|_| is_reliable && self.has_seen_all_requests(peer))?;
        // If the peer has moved on to a later term, it may have lost the entry since it replied.
        let log =
            known.previous_line.log.as_ref().filter(|_| known.last_known.term <= self.term())?;
        Some(self.is_entry_in(log, index))
    }

    /// Returns whether `log` has this leader's entry at `index`.
    fn is_entry_in(&self, log: &ObservedLog, index: u64) -> bool {
        match self.after.log.as_ref().and_then(|own| own.term_at(index)) {
            Some(term) => log.has(ObservedEntryId { term, index }),
            None => log.last_index() >= index,
        }
    }

    /// Counts the servers that are only guessed from a file's name, and whose last reported log has
    /// this leader's entry at `index`. A reported membership overrides a guess. So does a complete
    /// record of the acknowledgments, which would have named the server.
    pub(crate) fn guessed_replicas(&self, index: u64) -> usize {
        if self.reported_members().is_some() || self.has_all_acks() {
            return 0;
        }
        let guessed = self.cluster.names.difference(&self.cluster.voters);
        let logs = guessed.filter_map(|name| self.others.get(name)?.last_known.log.as_ref());
        logs.filter(|log| self.is_entry_in(log, index)).count()
    }

    /// Returns the voting servers: one set, or two during joint consensus. If the trace reports no
    /// membership, every server named so far counts as a voter.
    pub(crate) fn members(&self) -> &[BTreeSet<String>] {
        self.reported_members().unwrap_or(std::slice::from_ref(&self.cluster.voters))
    }

    pub(crate) fn reported_members(&self) -> Option<&[BTreeSet<String>]> {
        let reports = [&self.after.members[..], &self.before.last_known.members[..]];
        reports.into_iter().find(|members| !members.is_empty())
    }

    /// Returns whether the server went from candidate to leader within one term.
    pub(crate) fn wins_election(&self) -> bool {
        self.is_leader()
            && self.is_same_term()
            && self.before.last_known.role == Some(ObservedRole::Candidate)
    }

    /// Returns whether the server is missing from the membership reported before or after the step.
    pub(crate) fn is_non_member(&self) -> bool {
        [&self.before.last_known.members, &self.after.members]
            .iter()
            .any(|sets| !sets.is_empty() && !sets.iter().any(|set| set.contains(self.server)))
    }

    pub(crate) fn received(&self) -> Option<&ObservedMessage> {
        match self.event {
            ObservedEvent::Received(message) => Some(message),
            _ => None,
        }
    }

    /// Returns whether `others` and this server form a majority. Joint consensus needs a majority
    /// of both configurations.
    pub(crate) fn is_majority<'a>(&self, others: impl Iterator<Item = &'a String> + Clone) -> bool {
        self.is_majority_with(others, 0)
    }

    /// Returns whether they form a majority together with `guessed` further members.
    pub(crate) fn is_majority_with<'a>(
        &self,
        others: impl Iterator<Item = &'a String> + Clone,
        guessed: usize,
    ) -> bool {
        self.members().iter().all(|members| {
            let agrees =
                |name: &&String| *name == self.server || others.clone().any(|it| it == *name);
            // A server whose name is a guess has its own vote, whichever member it is.
            let is_unlisted =
                self.cluster.line.is_server_unconfirmed && !members.contains(self.server);
            let count = members.iter().filter(agrees).count() + usize::from(is_unlisted);
            (count + guessed) * 2 > members.len() + guessed
        })
    }
}

/// The difference between a server's log and the log that it reported last time.
#[derive(Clone, Copy, Default)]
pub(crate) struct LogChange {
    /// The index of the first removed entry.
    pub(crate) lost: Option<u64>,
    /// The index of the first new entry.
    pub(crate) first_new: u64,
}

impl KnownServer {
    /// Resets the vote and acknowledgment counts if the line starts another term.
    pub(crate) fn enter_term(&mut self, term: Option<u64>, event: &ObservedEvent) {
        let timed_out = *event == ObservedEvent::TimedOut;
        if timed_out || term.is_some() && term != self.last_known.term {
            // If the previous line omitted the term, this term may have started earlier.
            let is_first_line_of_term =
                self.previous_line.term.is_some() && self.previous_line.term < term;
            self.votes.clear();
            self.denials.clear();
            self.stale_votes.clear();
            self.match_indexes.clear();
            self.replies_received.clear();
            (self.commit_in_term, self.appends_received) = (None, 0);
            self.has_log_in_term = false;
            self.saw_term_start = timed_out || is_first_line_of_term;
        }
    }

    /// Records a received message. `after` is the receiver's state afterwards.
    pub(crate) fn receive(&mut self, message: &ObservedMessage, after: &ObservedState) {
        let term = after.term;
        let is_current = message.term.is_none() || message.term == term.or(self.last_known.term);
        match &message.rpc {
            ObservedRpc::RequestVote { last: Some(last) } => {
                self.vote_requests.insert(message.from.clone(), (message.term, *last));
            }
            ObservedRpc::RequestVoteReply { granted: true } if is_current => {
                self.votes.insert(message.from.clone());
            }
            ObservedRpc::RequestVoteReply { granted: true } => {
                let stale = message.term.filter(|it| Some(*it) < term);
                self.stale_votes.extend(stale.map(|term| (message.from.clone(), term)));
            }
            ObservedRpc::RequestVoteReply { granted: false } if is_current => {
                self.denials.insert(message.from.clone());
            }
            ObservedRpc::AppendEntries { .. } if is_current => self.appends_received += 1,
            ObservedRpc::AppendEntriesReply { success, match_index } if is_current => {
                *self.replies_received.entry(message.from.clone()).or_default() += 1;
                if *success {
                    let known = self.match_indexes.entry(message.from.clone()).or_default();
                    *known = match_index.unwrap_or(u64::MAX).max(*known);
                }
            }
            _ => {}
        }
    }

    /// Forgets the volatile state, which is everything except the term, vote and log (Figure 2).
    pub(crate) fn restart(&mut self, applied: Option<u64>) {
        self.applied_entries = AppliedEntries::starting_at(applied);
        (self.before_compaction, self.just_applied) = (None, None);
        self.last_known.clear_volatile();
        self.previous_line.clear_volatile();
        self.timer = None;
        self.votes.clear();
        self.match_indexes.clear();
    }

    /// Forgets everything that lines missing from the trace could have changed. The term, the vote
    /// in that term and the committed entries remain valid.
    pub(crate) fn forget_recent_steps(&mut self) {
        let (term, voted_for) = (self.last_known.term, self.last_known.voted_for.take());
        *self = Self {
            last_known: ObservedState { term, voted_for, ..ObservedState::default() },
            committed: self.committed,
            reached: self.reached,
            max_answered_index: self.max_answered_index,
            compared_up_to: self.compared_up_to,
            ..Self::default()
        };
    }

    /// Remembers the log with which the server sends requests in this term. A candidate's log is
    /// fixed until its election ends. A leader's log only grows.
    pub(crate) fn track_sender_log(&mut self, after: &ObservedState) {
        let (Some(term), logs) = (after.term, &mut self.logs_as_sender) else { return };
        if after.term < self.last_known.term {
            logs.retain(|known, _| *known < term);
        }
        let Some(role) = after.role else { return };
        match (logs.get(&term).map(|it| it.role), &after.log) {
            (Some(known), _) if known == role || known == ObservedRole::Leader => {}
            (_, Some(log)) if role != ObservedRole::Follower => {
                let committed = self.committed.max(after.commit.unwrap_or_default());
                logs.insert(term, SenderLog { role, log: log.clone(), committed });
                if logs.len() > MAX_REMEMBERED {
                    logs.pop_first();
                }
            }
            (Some(_), _) => drop(logs.remove(&term)),
            (None, _) => {}
        }
    }

    /// Returns the first log that the server showed as the leader of `term`.
    pub(crate) fn log_as_leader(&self, term: u64) -> Option<&ObservedLog> {
        let known = self.logs_as_sender.get(&term)?;
        (known.role == ObservedRole::Leader).then_some(&known.log)
    }

    /// Records the step's effect on snapshots. Call this before [`Self::learn`].
    pub(crate) fn track_snapshots(
        &mut self,
        event: &ObservedEvent,
        after: &ObservedState,
        cluster: &ClusterKnowledge,
    ) {
        let line = &cluster.line;
        if let Some(Applied::Snapshot(index)) = line.applied {
            self.applied_entries.restore(index);
        }
        if let ObservedEvent::Received(message) = event
            && let ObservedRpc::InstallSnapshot(request) = message.rpc
        {
            self.received_snapshots.extend(request.last_index.zip(request.last_term));
            if self.received_snapshots.len() > MAX_REMEMBERED {
                self.received_snapshots.pop_first();
            }
        }
        let Some(index) =
            after.log.as_ref().or(self.last_known.log.as_ref()).map(|log| log.first - 1)
        else {
            return;
        };
        // A state machine may load the snapshot by itself when it starts. A trace without `restore`
        // lines may show a restore through lastApplied instead.
        if *event == ObservedEvent::Restarted
            || !cluster.reports_restores && after.applied >= Some(index)
        {
            self.applied_entries.allow_restore(index);
        }
        if after.log.is_some() {
            let is_unexplained = line.compacts_log
                && index > self.committed
                && self.lists_entries
                && !self.received_snapshots.contains_key(&index);
            self.before_compaction = is_unexplained.then(|| self.previous_line.clone());
            self.lists_entries = line.lists_entries;
        }
    }

    /// Returns the last reported state, with lastApplied as the `apply` and `restore` lines show it.
    pub(crate) fn final_state(&self, cluster: &ClusterKnowledge) -> FinalState {
        let ObservedState { term, role, commit, applied, ref log, .. } = self.last_known;
        let is_installed = |index| {
            !cluster.may_reject_snapshots || log.as_ref().is_some_and(|log| log.first > index)
        };
        let applied = applied.max(self.applied_entries.reached(0, &is_installed));
        let last_index = log.as_ref().map(|log| log.last_index());
        FinalState { term, role, last_index, commit, applied }
    }

    /// If the election timer has been running for more than twice its timeout, returns the elapsed
    /// time and the timeout. The factor of two allows for real timers firing late.
    pub(crate) fn overdue_timer(&self, time: Option<f64>) -> Option<(f64, f64)> {
        let (since, timeout) = self.timer?;
        Some((time? - since, timeout)).filter(|(waited, _)| *waited > 2.0 * timeout)
    }

    /// Forgets, at a restart, the commits beyond those that must be on the disk.
    pub(crate) fn forget_commits_after(&mut self, index: u64) {
        self.committed = self.committed.min(index);
        self.compared_up_to = self.compared_up_to.min(index);
    }

    /// Goes back to a term and a vote, because the server's later lines never reached its disk.
    pub(crate) fn roll_back(&mut self, term: u64, vote: Option<String>) {
        if self.last_known.term != Some(term) {
            self.logs_as_sender.retain(|known, _| *known <= term);
            self.enter_term(Some(term), &ObservedEvent::Restarted);
        }
        (self.last_known.term, self.last_known.voted_for) = (Some(term), vote.map(Some));
        (self.previous_line.term, self.previous_line.voted_for) = (None, None);
        self.last_known.clear_volatile();
        self.possible = PossibleStates::default();
    }

    /// Updates the election timer. Call this after [`Self::learn`]. Leaders and crashed servers
    /// have no timer.
    pub(crate) fn update_timer(&mut self, event: &ObservedEvent, time: Option<f64>) {
        let timeout = self.last_known.new_timeout.as_ref();
        if timeout.is_some() || self.overdue_timer(time).is_some() {
            self.timer = time.zip(timeout.and_then(|timeout| timeout.parse().ok()));
        }
        // A line without a role does not show whether a vote has decided the election.
        let may_have_won = self.previous_line.role.is_none()
            && event
                .message()
                .is_some_and(|it| it.rpc == ObservedRpc::RequestVoteReply { granted: true })
            && self.last_known.role == Some(ObservedRole::Candidate);
        let may_lead =
            may_have_won || self.last_known.role.is_none_or(|role| role == ObservedRole::Leader);
        self.timer.take_if(|_| may_lead || *event == ObservedEvent::Crashed);
    }

    /// Returns whether a set of members has come into force since the last reported commit index,
    /// given the state in the current line.
    pub(crate) fn gains_members(&self, state: &ObservedState) -> bool {
        let known = &self.last_known.members;
        self.has_new_members
            || !known.is_empty() && state.members.iter().any(|set| !known.contains(set))
    }

    pub(crate) fn learn(&mut self, state: &ObservedState, is_unchanged: bool) {
        self.has_new_members = state.commit.is_none() && self.gains_members(state);
        self.last_known.learn(state);
        self.commit_in_term = state.commit.or(self.commit_in_term);
        let commit = state.commit.unwrap_or_default();
        (self.committed, self.reached) = (self.committed.max(commit), self.reached.max(commit));
        if let Some(log) = &state.log {
            (self.has_log_in_term, self.reached) = (true, 0);
            self.compared_up_to = self.compared_up_to.max(self.committed.min(log.last_index()));
        }
        if !is_unchanged || state.log.is_some() {
            let (voted_for, log) = (state.voted_for.clone(), state.log.clone());
            let ObservedState { term, role, commit, .. } = *state;
            self.previous_line =
                ObservedState { term, role, voted_for, log, commit, ..ObservedState::default() };
        }
    }
}

impl ClusterKnowledge {
    pub(crate) fn register(&mut self, server: &str, event: &ObservedEvent, state: &ObservedState) {
        if self.voters.len() < self.names.len() {
            let named = state.voted_for.iter().flatten().chain(state.members.iter().flatten());
            self.voters.extend(named.filter(|name| self.names.contains(*name)).cloned());
        }
        let mut add_name = |name: &str| {
            if !self.voters.contains(name) {
                self.names.insert(name.to_owned());
                if name != server || !self.line.is_server_unconfirmed {
                    self.voters.insert(name.to_owned());
                }
            }
        };
        add_name(server);
        // A message that Figure 2 does not define may come from a client, and a client must not
        // count as a server.
        if let Some(message) = event.message()
            && message.rpc.is_in_figure_2()
        {
            add_name(&message.from);
            add_name(&message.to);
        }
        if let (ObservedEvent::Sent(message), true) = (event, self.is_complete) {
            self.record_sent(message);
        }
        if let ObservedEvent::Received(message) = event {
            self.reports_appends |= matches!(message.rpc, ObservedRpc::AppendEntries { .. });
            self.reports_votes |= matches!(message.rpc, ObservedRpc::RequestVoteReply { .. });
            self.reports_acks |= matches!(message.rpc, ObservedRpc::AppendEntriesReply { .. });
        }
    }

    /// Records how the implementation handles snapshots, as far as this step shows it.
    pub(crate) fn register_snapshots(&mut self, event: &ObservedEvent, after: &ObservedState) {
        self.reports_restores |= matches!(self.line.applied, Some(Applied::Snapshot(_)));
        self.reports_snapshots |= self.reports_restores;
        let ObservedEvent::Received(message) = event else { return };
        let ObservedRpc::InstallSnapshot(request) = message.rpc else { return };
        self.reports_snapshots = true;
        self.reports_chunks |= request.done == Some(true) || request.offset > Some(0);
        let is_ready =
            message.term >= after.term && (request.done != Some(false) || !self.reports_chunks);
        let is_needed = request.last_index > after.commit;
        let start = after.log.as_ref().filter(|_| self.line.lists_entries).map(|log| log.first);
        self.may_reject_snapshots |= is_ready && is_needed && start <= request.last_index;
    }

    /// Returns the term of an entry that this server has committed, if any log has shown it.
    pub(crate) fn committed_term(&self, index: u64, server: &KnownServer) -> Option<u64> {
        let entry = self.committed.entries.get(&index);
        entry.filter(|_| index <= server.committed).map(|entry| entry.term)
    }

    /// Returns whether every change to a follower's log has a line.
    pub(crate) fn shows_log_changes(&self) -> bool {
        self.reports_appends || self.is_complete
    }

    /// Returns whether the state in the current line was on the disk when the line was written.
    pub(crate) fn writes_before_logging(&self) -> bool {
        !self.options.has(TraceOption::Etcd) && !self.line.may_be_unwritten
    }

    /// Records the term of a committed entry, unless another server has reported one.
    pub(crate) fn record_committed(&mut self, index: u64, term: u64, server: &str) {
        let entry = || CommittedEntry { term, by: server.to_owned() };
        self.committed.entries.entry(index).or_insert_with(entry);
    }

    /// Forgets the leaders and entries of a cluster that has started over.
    pub(crate) fn forget_history(&mut self) {
        self.leaders.clear();
        self.leader_witnesses.clear();
        self.rival_leaders.clear();
        self.committed = CommittedLog::default();
        self.previous_terms.clear();
    }

    /// Records the sender of a received `AppendEntries`.
    pub(crate) fn record_append_sender(&mut self, event: &ObservedEvent) {
        if let ObservedEvent::Received(ObservedMessage {
            rpc: ObservedRpc::AppendEntries { .. },
            term: Some(term),
            from,
            ..
        }) = event
        {
            self.append_senders.entry(*term).or_insert_with(|| from.clone());
        }
    }

    /// Records that a message was sent, so that receiving it later is not a violation.
    pub(crate) fn record_sent(&mut self, message: &ObservedMessage) {
        self.sent.entry(discriminant(&message.rpc)).or_default().insert(message.digest());
    }

    /// Records a server's state for comparison with the other servers. If two servers disagree
    /// about a term's leader or an entry, the earlier report is kept.
    pub(crate) fn learn(
        &mut self,
        server: &str,
        before: &KnownServer,
        state: &ObservedState,
        change: LogChange,
    ) {
        let Some(term) = state.term else {
            return;
        };
        if let Some(leader) = self.line.leader(server, state) {
            let first = self.leaders.entry(term).or_insert_with(|| {
                self.leader_witnesses.extend((leader != server).then(|| (term, server.to_owned())));
                leader.to_owned()
            });
            if first != leader {
                self.rival_leaders.insert((term, leader.to_owned()));
            }
        }
        let Some(log) = &state.log else {
            return;
        };
        for (index, entry) in change.new_entries(log) {
            if let Some(previous) = log.term_at(index - 1) {
                self.previous_terms.entry((index, entry)).or_insert(previous);
            }
        }
        for (index, entry) in newly_committed(before, state) {
            self.record_committed(index, entry, server);
        }
    }
}

impl LogChange {
    pub(crate) fn between(before: Option<&ObservedLog>, after: Option<&ObservedLog>) -> Self {
        let Some((before, after)) = before.zip(after) else {
            return Self::default();
        };
        let lost = before.first_lost_index(after);
        Self { lost, first_new: lost.unwrap_or(before.last_index() + 1) }
    }

    /// Returns the index and term of each new entry in `log`.
    pub(crate) fn new_entries(self, log: &ObservedLog) -> impl Iterator<Item = (u64, u64)> {
        log.entries_from(self.first_new)
    }
}

/// Returns the index and term of each committed entry that has not yet been compared with the other
/// servers' entries.
pub(crate) fn newly_committed<'a>(
    before: &KnownServer,
    after: &'a ObservedState,
) -> impl Iterator<Item = (u64, u64)> + use<'a> {
    let first = before.compared_up_to + 1;
    let last = before.committed.max(after.commit.unwrap_or_default());
    let entries = after.log.iter().flat_map(move |log| log.entries_from(first));
    entries.take_while(move |(index, _)| *index <= last)
}
