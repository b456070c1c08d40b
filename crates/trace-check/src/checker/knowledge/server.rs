//! What a trace has shown about one server.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::timer::Timer;
use super::unknown_peers::UnknownPeers;
use crate::checker::applied::AppliedEntries;
use crate::checker::states::PossibleStates;
use crate::format::{Applied, LineMetadata};
use crate::model::observation::{
    FinalState, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole,
    ObservedRpc, ObservedState,
};

/// The number of a server's latest terms, and of its latest received snapshots, to remember.
const MAX_REMEMBERED: usize = 16;

/// The checker's knowledge of one server.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownServer {
    /// The last reported value of each state variable.
    pub(crate) last_known: ObservedState,
    /// The state exactly as the server's previous trace line reported it. Variables that the line
    /// omitted are unknown here, because they may have changed since they were last reported.
    pub(crate) previous_line: ObservedState,
    /// The term in which the server's lines start, which may be an excerpt. It is 0 for a new server.
    pub(crate) first_term: Option<u64>,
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
    pub(crate) unknown_peers: UnknownPeers,
    /// Whether it has sent a message in its current term whose receiver is unknown.
    pub(crate) may_have_other_peers: bool,
    /// Whether its known vote comes from a line without a term, and so may be of a later term.
    pub(crate) is_vote_undated: bool,
    /// Whether the trace shows the server entering its current term. If so, the trace covers all
    /// the votes and acknowledgments that the server received in that term.
    pub(crate) saw_term_start: bool,
    /// The last index of the earliest log in the current term since which no message is missing. The
    /// trace covers all the acknowledgments of the entries after it.
    pub(crate) watched_after: Option<u64>,
    /// The servers that voted for this server in the current term.
    pub(crate) votes: BTreeSet<String>,
    /// The servers that denied their vote in the current term.
    pub(super) denials: BTreeSet<String>,
    /// The servers whose vote for an earlier term arrived in the current one, with that term.
    pub(crate) stale_votes: BTreeMap<String, u64>,
    /// The highest index that each follower acknowledged in the current term. The value is
    /// `u64::MAX` if the follower sent an acknowledgment that has no index.
    pub(crate) match_indexes: BTreeMap<String, u64>,
    /// The term and last log entry in each candidate's latest `RequestVote`.
    pub(crate) vote_requests: BTreeMap<String, (Option<u64>, ObservedEntryId)>,
    pub(crate) timer: Option<Timer>,
    /// The number of `AppendEntries` received in the current term.
    pub(crate) appends_received: u64,
    /// The number of `AppendEntries` replies received from each follower in the current term.
    pub(super) replies_received: BTreeMap<String, u64>,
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
            self.unknown_peers = UnknownPeers::default();
            self.may_have_other_peers = false;
            self.stale_votes.clear();
            self.match_indexes.clear();
            self.replies_received.clear();
            (self.commit_in_term, self.appends_received) = (None, 0);
            (self.has_log_in_term, self.watched_after) = (false, None);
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

    /// Records a message of an unknown type, which may be a vote or acknowledge any entry so far.
    pub(crate) fn receive_unknown(&mut self, sender: &str) {
        self.unknown_peers.receive(sender);
        *self.replies_received.entry(sender.to_owned()).or_default() += 1;
    }

    /// Returns the highest index that a peer may have acknowledged in the current term.
    pub(crate) fn possibly_acknowledged(&self, peer: &str) -> u64 {
        let known = self.match_indexes.get(peer).max(self.unknown_peers.last_index(peer));
        known.copied().unwrap_or_default()
    }

    /// Returns whether no message is missing since the server appended entry `index` in this term.
    pub(crate) fn is_watched(&self, index: u64) -> bool {
        self.watched_after.is_some_and(|end| end < index)
    }

    /// Forgets the volatile state, which is everything except the term, vote and log (Figure 2).
    pub(crate) fn restart(&mut self, applied: Option<u64>) {
        self.applied_entries = AppliedEntries::starting_at(applied);
        (self.before_compaction, self.just_applied) = (None, None);
        self.last_known.clear_volatile();
        self.previous_line.clear_volatile();
        self.timer = None;
        self.votes.clear();
        self.unknown_peers = UnknownPeers::default();
        self.match_indexes.clear();
    }

    /// Forgets everything that lines missing from the trace could have changed, which may include
    /// a restart. The term can only have grown, and the vote holds for that term.
    pub(crate) fn forget_recent_steps(&mut self) {
        let (term, voted_for) = (self.last_known.term, self.last_known.voted_for.take());
        *self = Self {
            last_known: ObservedState { term, voted_for, ..ObservedState::default() },
            max_answered_index: self.max_answered_index,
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
            (Some(_), None) if role == ObservedRole::Leader => {
                logs.entry(term).and_modify(|known| known.role = role);
            }
            (Some(_), _) => drop(logs.remove(&term)),
            (None, _) => {}
        }
    }

    /// Returns the first log that the server showed as the candidate or the leader of `term`.
    pub(crate) fn log_as(&self, role: ObservedRole, term: u64) -> Option<&ObservedLog> {
        let known = self.logs_as_sender.get(&term)?;
        (known.role == role).then_some(&known.log)
    }

    /// Records the step's effect on snapshots. Call this before [`Self::learn`].
    pub(crate) fn track_snapshots(
        &mut self,
        event: &ObservedEvent,
        after: &ObservedState,
        line: &LineMetadata,
        reports_restores: bool,
    ) {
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
        if *event == ObservedEvent::Restarted || !reports_restores && after.applied >= Some(index) {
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
    pub(crate) fn final_state(&self, may_reject_snapshots: bool) -> FinalState {
        let ObservedState { term, role, commit, applied, ref log, .. } = self.last_known;
        let is_installed =
            |index| !may_reject_snapshots || log.as_ref().is_some_and(|log| log.first > index);
        let applied = applied.max(self.applied_entries.reached(0, &is_installed));
        let last_index = log.as_ref().map(|log| log.last_index());
        FinalState { term, role, last_index, commit, applied }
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
        self.timer = match timeout.and_then(|timeout| timeout.parse().ok()) {
            Some(timeout) => time.map(|time| Timer::start(time, timeout)),
            None => self.timer.and_then(|timer| timer.after_line(event, time)),
        };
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
        let is_new_vote = state.voted_for.is_some() && state.voted_for != self.last_known.voted_for;
        self.is_vote_undated = state.term.is_none() && (is_new_vote || self.is_vote_undated);
        self.last_known.learn(state);
        self.commit_in_term = state.commit.or(self.commit_in_term);
        let commit = state.commit.unwrap_or_default();
        (self.committed, self.reached) = (self.committed.max(commit), self.reached.max(commit));
        if let Some(log) = &state.log {
            (self.has_log_in_term, self.reached) = (true, 0);
            self.watched_after.get_or_insert(log.last_index());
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
