//! What a trace has shown about the cluster as a whole.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::mem::{Discriminant, discriminant};

use super::sent::SentMessages;
use super::{KnownServer, LogChange};
use crate::checker::committed::{CommittedEntry, CommittedLog};
use crate::format::{Applied, LineMetadata};
use crate::model::digest::digest;
use crate::model::location::Position;
use crate::model::observation::{
    Observation, ObservedEvent, ObservedMessage, ObservedRpc, ObservedState,
};
use crate::model::options::{TraceOption, TraceOptions};

/// Cluster-wide knowledge, gathered from all servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterKnowledge {
    /// The names of all servers seen so far.
    pub(crate) names: BTreeSet<String>,
    /// Those of them whose lines have shown nothing of Raft, so that they may be other components.
    doubtful_names: BTreeSet<String>,
    /// Whether lines are missing before the current one. They may be the only ones to name a server.
    pub(crate) has_gap: bool,
    /// Whether a gap or an unusable value has made the membership unknown until a line reports it again.
    pub(crate) has_lost_members: bool,
    /// The leader of each term.
    pub(crate) leaders: BTreeMap<u64, String>,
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
    pub(crate) reports_restores: bool,
    /// Whether some `InstallSnapshot` has set `done` or `offset`.
    pub(crate) reports_chunks: bool,
    /// Whether a server has received a snapshot that it needs without installing it at once. Such
    /// an implementation asks the state machine first, so a `restore` may never take effect.
    pub(crate) may_reject_snapshots: bool,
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
    /// In a complete trace, all sent messages, by RPC type.
    pub(crate) sent: HashMap<Discriminant<ObservedRpc>, SentMessages>,
    /// The digest of each sender and receiver of a message that may be any RPC.
    unknown_routes: BTreeSet<u64>,
    /// The entries that some state machine has applied, which are therefore commands.
    pub(crate) applied_indexes: BTreeSet<u64>,
    pub(crate) requests: KnownRequests,
    pub(crate) options: TraceOptions,
    /// The line being checked, its position, and its time if that is numeric.
    pub(crate) line: LineMetadata,
    pub(crate) position: Position,
    pub(crate) time: Option<f64>,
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
    pub(crate) fn register(&mut self, event: &ObservedEvent, own_answers: Option<u64>) {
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

impl ClusterKnowledge {
    pub(crate) fn register(&mut self, Observation { server, event, state }: &Observation) {
        let mut add_name = |name: &str, is_certain: bool| {
            if !self.names.contains(name) {
                self.names.insert(name.to_owned());
                self.doubtful_names.insert(name.to_owned());
            }
            if is_certain {
                self.doubtful_names.remove(name);
            }
        };
        add_name(server, *state != ObservedState::default() || *event == ObservedEvent::Restarted);
        // A message that Figure 2 does not define may come from a client, and a client must not
        // count as a server.
        if let Some(message) = event.message()
            && message.rpc.is_in_figure_2()
        {
            add_name(&message.from, true);
            add_name(&message.to, true);
        }
        if let (ObservedEvent::Sent(message), true) = (event, self.is_complete) {
            self.record_sent(message);
        }
        if let Some(message) = self.unknown_message(event) {
            self.unknown_routes.insert(digest((&message.from, &message.to)));
        }
        if let ObservedEvent::Received(message) = event {
            if let Some(sent) = self.sent.get_mut(&discriminant(&message.rpc)) {
                sent.expect(message);
            }
            self.reports_appends |= matches!(message.rpc, ObservedRpc::AppendEntries { .. });
            self.reports_votes |= matches!(message.rpc, ObservedRpc::RequestVoteReply { .. });
            self.reports_acks |= matches!(message.rpc, ObservedRpc::AppendEntriesReply { .. });
        }
    }

    /// Returns whether a line has shown that `name` is a Raft server.
    pub(crate) fn is_certain(&self, name: &str) -> bool {
        self.names.contains(name) && !self.doubtful_names.contains(name)
    }

    /// Returns all such names.
    pub(crate) fn certain_names(&self) -> impl Iterator<Item = &String> {
        self.names.difference(&self.doubtful_names)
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

    /// Returns whether every other server's lines so far happened before the current one, and all its
    /// later lines after it.
    pub(crate) fn is_ordered(&self) -> bool {
        !self.line.is_out_of_order
    }

    /// Returns whether every change to a follower's log has a line.
    pub(crate) fn shows_log_changes(&self) -> bool {
        self.reports_appends || self.is_complete
    }

    /// Returns whether the state in the current line was on the disk when the line was written.
    pub(crate) fn writes_before_logging(&self) -> bool {
        !self.options.has(TraceOption::Etcd) && !self.line.may_be_unwritten()
    }

    /// Records the term of a committed entry, unless another server has reported one.
    pub(crate) fn record_committed(&mut self, index: u64, term: u64, server: &str) {
        let entry = || CommittedEntry { term, by: server.to_owned() };
        self.committed.entries.entry(index).or_insert_with(entry);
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

    /// Returns the current line's message, if it may be any RPC under another name.
    pub(crate) fn unknown_message<'a>(
        &self,
        event: &'a ObservedEvent,
    ) -> Option<&'a ObservedMessage> {
        event
            .message()
            .filter(|message| message.rpc == ObservedRpc::Other && self.line.may_rename_rpc)
    }

    /// Returns whether such a message has gone from one server to another.
    pub(crate) fn has_unknown_message(&self, from: &str, to: &str) -> bool {
        self.unknown_routes.contains(&digest((from, to)))
    }

    /// Records that a message was sent, so that receiving it later is not a violation.
    pub(crate) fn record_sent(&mut self, message: &ObservedMessage) {
        self.sent.entry(discriminant(&message.rpc)).or_default().record(message);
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
            let first = self.leaders.entry(term).or_insert_with(|| leader.to_owned());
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
