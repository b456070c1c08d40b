//! One event at one server, as the rules see it.

use std::collections::BTreeMap;

use super::{ClusterKnowledge, KnownServer, LogChange};
use crate::format::Applied;
use crate::model::observation::{
    ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedSnapshot, ObservedState,
};
use crate::model::reason::TraceReason;

/// The entries that a step shows to be missing.
#[derive(Default)]
pub(crate) struct Losses {
    /// An entry that was on the server's disk before it restarted.
    pub(crate) in_restart: Option<u64>,
    /// An entry that it had to keep, and that is gone although it has not restarted.
    pub(crate) while_running: Option<u64>,
    /// An entry that the server had before it restarted, but that a correct server can lose.
    pub(crate) unproven: Option<u64>,
    /// The report that no majority can have a committed entry any more.
    pub(crate) majority: Option<TraceReason>,
    /// Whether an earlier line has shown a commit, or an acknowledgment by this server.
    pub(crate) has_promises: bool,
    /// Whether an earlier line has shown a commit whose possible majorities are known.
    pub(crate) has_majorities: bool,
}

/// One step of a server, together with everything that the checker knew before the step.
pub(crate) struct CheckedStep<'a> {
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

impl CheckedStep<'_> {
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

    /// Returns whether another server's last term may be one that it loses in a restart and then
    /// enters again, before it sends the line's message.
    pub(crate) fn may_sender_reuse_term(&self) -> bool {
        !self.cluster.is_ordered()
            && self.cluster.line.may_be_unwritten()
            && self.received().is_some()
    }

    /// Returns the log that the sender of the received message has now, if it is still in the message's
    /// term and the order of the lines proves that.
    pub(crate) fn current_sender_log(&self) -> Option<&ObservedLog> {
        let message = self.received()?;
        let sender = &self.others.get(&message.from)?.previous_line;
        let is_current = self.cluster.is_ordered() && self.cluster.shows_log_changes();
        sender.log.as_deref().filter(|_| is_current && sender.term == message.term)
    }

    /// Returns whether a new server in a new cluster can begin with this step.
    pub(crate) fn may_be_first(&self) -> bool {
        let has_empty_log = self.after.log.as_ref().is_none_or(|log| log.last_index() == 0);
        let is_first_event = match self.event.message().map(|message| &message.rpc) {
            Some(ObservedRpc::AppendEntries { prev: Some(prev), .. }) => prev.index == 0,
            Some(ObservedRpc::RequestVote { .. }) => has_empty_log,
            _ => *self.event == ObservedEvent::TimedOut,
        };
        self.cluster.line.has_checked_start || self.term() == Some(1) && is_first_event
    }

    pub(crate) fn is_restart(&self) -> bool {
        *self.event == ObservedEvent::Restarted
    }

    /// Returns the log if this is the first line that shows it while the server leads its term. A
    /// candidate wins with the log that it campaigned with.
    pub(crate) fn first_log_as_leader(&self) -> Option<&ObservedLog> {
        if self.was_leader() {
            let is_first = self.is_still_leader() && !self.before.has_log_in_term;
            return self.after.log.as_deref().filter(|_| is_first);
        }
        if !self.is_leader() {
            return None;
        }
        let campaigned_with = || self.before.log_as(ObservedRole::Candidate, self.term()?);
        self.after.log.as_deref().or_else(campaigned_with)
    }

    /// Returns the first log that the leader of `term` has shown in an earlier line.
    pub(crate) fn leader_log(&self, term: u64) -> Option<&ObservedLog> {
        let name = self.cluster.leaders.get(&term)?;
        let leader = if name == self.server { self.before } else { self.others.get(name)? };
        leader.log_as(ObservedRole::Leader, term)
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
        let possible_votes = self.before.votes.iter().chain(self.before.unknown_peers.senders(0));
        is_elected && self.cluster.reports_votes && !self.may_be_majority(possible_votes, 0)
    }

    /// Returns whether the votes that are missing from an application log could make a majority.
    /// People often filter or shorten such a log, so only a logged denial is evidence.
    pub(crate) fn may_have_unlogged_votes(&self) -> bool {
        let possible =
            self.members().iter().flatten().filter(|it| !self.before.denials.contains(*it));
        self.cluster.line.system.is_some() && self.may_be_majority(possible, 0)
    }

    /// Returns the leader of the step's term, if the line shows it.
    pub(crate) fn leader(&self) -> Option<&str> {
        self.cluster.line.leader(self.server, self.after)
    }

    /// Returns whether the trace has every acknowledgment that this leader received in its term.
    pub(crate) fn has_all_acks(&self) -> bool {
        self.cluster.reports_acks && self.before.saw_term_start
    }

    /// Returns whether the trace has every acknowledgment of one entry that this leader received.
    pub(crate) fn has_all_acks_of(&self, index: u64) -> bool {
        self.has_all_acks() || self.cluster.reports_acks && self.before.is_watched(index)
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
        // A server that stored the entry before an excerpt or in a gap may have no line.
        let is_watched = self.before.is_watched(index);
        let is_whole = self.before.saw_term_start && !cluster.has_gap;
        // If the replies are logged, they name every server that counts.
        let names_peers = cluster.reports_acks || !self.before.may_have_other_peers;
        let knows_servers =
            (is_watched || is_whole) && names_peers || self.reported_members().is_some();
        let is_reliable = cluster.reports_appends && cluster.is_ordered() && knows_servers;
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

    /// Returns whether the server went from candidate to leader within one term.
    pub(crate) fn wins_election(&self) -> bool {
        self.is_leader()
            && self.is_same_term()
            && self.before.last_known.role == Some(ObservedRole::Candidate)
    }

    /// Returns a new leader's `nextIndex` for each peer. A key or a position that is not among the
    /// `members` is unused. Without them, a position needs a server of that number, and a server 0.
    pub(crate) fn initial_next_index(&self) -> impl Iterator<Item = &(String, u64)> {
        let (names, memberships) =
            (&self.cluster.names, self.reported_members().unwrap_or_default());
        let is_member = |name: &str| memberships.iter().any(|members| members.contains(name));
        let is_array = self.cluster.line.has_next_index_array;
        let is_readable = !is_array || is_member("0") || names.contains("0");
        let is_peer = move |name: &str| match memberships {
            [] => !is_array || names.contains(name),
            _ => is_member(name),
        };
        self.after.next_index.iter().filter(move |(peer, _)| is_readable && is_peer(peer))
    }

    pub(crate) fn received(&self) -> Option<&ObservedMessage> {
        match self.event {
            ObservedEvent::Received(message) => Some(message),
            _ => None,
        }
    }

    /// Returns whether the line may be about a request that cannot be assigned to a term.
    pub(crate) fn hides_request(&self) -> bool {
        let is_undated = matches!(self.event, ObservedEvent::Sent(message) if message.term.is_none()
            && matches!(message.rpc, ObservedRpc::AppendEntries { .. } | ObservedRpc::InstallSnapshot(_)));
        is_undated || self.cluster.line.has_unusable_message()
    }

    /// Returns whether the server may have received a request that changes its log.
    pub(crate) fn may_receive_request(&self) -> bool {
        let cluster = self.cluster;
        let is_request =
            self.leader_request().is_some() || cluster.unknown_message(self.event).is_some();
        is_request && self.received().is_some() || cluster.line.has_unusable_message()
    }
}
