//! Groups the events of a simulation step into reactions. A reaction is everything that one server
//! did in response to one input, such as a message or a timeout.

use cluster::{
    ClientEvent, DiskEvent, Envelope, EnvelopeId, Event, EventKind, NetworkEvent, OperatorEvent,
    PendingWrite, Queue, ReadEvent, Retry, RetryCause, ServerEvent,
};
use raft::{
    self, CatchUpEnd, ClientSession, Configuration, Effect, EntryId, Index, InstallSnapshot,
    LearnerChange, Message, Micros, Payload, Reason, Rule, ServerId, ServerSet, Tallies, Term,
    Timer, Value,
};

/// A group of consecutive events within a step.
#[derive(Debug)]
pub(crate) enum StepPart<'a> {
    /// A server reacted to an input.
    Reaction(Box<Reaction<'a>>),
    /// An event outside any reaction, such as a crash or a lost message.
    External(&'a Event),
}

/// Everything that one server did in response to one input.
#[derive(Debug)]
pub(crate) struct Reaction<'a> {
    pub(crate) at: Micros,
    pub(crate) server: ServerId,
    pub(crate) cause: Cause<'a>,
    pub(crate) effects: Effects<'a>,
}

/// The cause of a server's reaction.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Cause<'a> {
    Envelope(&'a Envelope),
    Timer(Timer),
    Client(Value),
    /// A client retries a request.
    ClientRetry(Retry, Value),
    /// A client sends a read, or retries it.
    Read(Option<RetryCause>),
    Members(ServerSet),
    Learner(LearnerChange, ServerId),
    Transfer(ServerId),
    Snapshot,
    /// The server's disk finished this write.
    Disk(PendingWrite),
}

/// The effects of a reaction on the server and on the rest of the cluster.
#[derive(Default, Debug)]
pub(crate) struct Effects<'a> {
    /// Whether the server acted on any Raft rule. Merely sending a message does not count.
    pub(crate) has_acted: bool,
    /// The newer term that the server learned of.
    pub(crate) newer_term: Option<Term>,
    /// The term for which the server started a pre-vote.
    pub(crate) pre_vote_term: Option<Term>,
    pub(crate) candidate_term: Option<Term>,
    pub(crate) won: Option<(Term, ServerSet)>,
    pub(crate) stepped_down: Option<Rule>,
    pub(crate) found_leader: Option<ServerId>,
    pub(crate) voted_for: Option<ServerId>,
    pub(crate) vote_count: Option<VoteCount>,
    pub(crate) counted_denial: bool,
    pub(crate) restarted_timer: bool,
    pub(crate) appended: Vec<(EntryId, Payload)>,
    pub(crate) truncated: Option<(EntryId, EntryId)>,
    /// The commit index before and after the reaction.
    pub(crate) commit: Option<(Index, Index)>,
    /// Each new value of the commit index, in order. There can be several, because one commit can
    /// lead to another.
    pub(crate) commit_steps: Vec<Index>,
    /// The commit index at the point in this reaction where a membership change began. It is `None`
    /// unless the commit index had already advanced in this reaction by then.
    pub(crate) commit_before_change: Option<Index>,
    /// An entry that the leader cannot commit yet, paired with the leader's term. The entry is
    /// stored on a majority, but it is from an earlier term (§5.4.2).
    pub(crate) deferred_commit: Option<(EntryId, Term)>,
    pub(crate) applied: Vec<(EntryId, Payload)>,
    pub(crate) progress: Option<ProgressUpdate>,
    pub(crate) rejected: Option<Reason>,
    pub(crate) ignored: Option<Reason>,
    /// The server that the client was redirected to.
    pub(crate) redirected_to: Option<ServerId>,
    pub(crate) knows_no_leader: bool,
    /// Whether the server rejected a request because it is transferring leadership.
    pub(crate) is_transferring: bool,
    pub(crate) sent: Vec<&'a Envelope>,
    /// For each message that was not sent, the queue that was full.
    pub(crate) unsent: Vec<Queue>,
    /// The messages that the network duplicated.
    pub(crate) duplicated: Vec<EnvelopeId>,
    pub(crate) answered: Vec<Value>,
    pub(crate) unanswered: Vec<(ServerId, Value)>,
    /// The duplicate commands that were skipped.
    pub(crate) skipped: Vec<(EntryId, ClientSession)>,
    pub(crate) has_cached_reply: bool,
    /// The servers that were added to the simulation.
    pub(crate) joined: ServerSet,
    pub(crate) config_changes: Vec<ConfigChange>,
    /// The new servers that started catching up with the leader's log. They must catch up before
    /// they become voters.
    pub(crate) catch_up: Option<ServerSet>,
    pub(crate) catch_up_ended: Option<(ServerSet, CatchUpEnd)>,
    pub(crate) snapshot: Option<EntryId>,
    /// The snapshot chunk that the server stored, if any. The fields are the snapshot's last entry
    /// and the number of values received so far.
    pub(crate) chunk: Option<(EntryId, u64)>,
    /// The snapshot that the server installed, if any. The fields are the snapshot's last entry and
    /// whether the server kept the log entries that follow it.
    pub(crate) installed: Option<(EntryId, bool)>,
    pub(crate) transfer: Option<ServerId>,
    pub(crate) transfer_ended: Option<ServerId>,
    /// `Some` if the server accepted a read. The inner value is the read index, if it is already
    /// known.
    pub(crate) read_accepted: Option<Option<Index>>,
    /// The time at which the lease expires, if the server relied on a lease to answer a read.
    pub(crate) lease_ends_at: Option<Micros>,
    /// Whether the server became ready to answer a read. This is set even if the client has given
    /// up and gets no answer.
    pub(crate) read_ready: bool,
    /// The leader that this follower asked for a read index. The follower needs that index to serve
    /// a read itself.
    pub(crate) read_index_source: Option<ServerId>,
    /// The read results returned to clients.
    pub(crate) reads_answered: Vec<&'a str>,
    /// For each read that went unanswered, the server that it was sent to.
    pub(crate) reads_unanswered: Vec<ServerId>,
}

/// A change in the configuration that a server uses.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ConfigChange {
    pub(crate) rule: Rule,
    pub(crate) from: Configuration,
    pub(crate) to: Configuration,
}

impl ConfigChange {
    /// Returns whether a leader changes only the learners and keeps the same voters.
    pub(crate) fn keeps_voters(&self) -> bool {
        let is_appended =
            matches!(self.rule, Rule::ChangeMembers | Rule::ChangeOneServer | Rule::AppendEntries);
        is_appended && self.from.parts().eq(self.to.parts()) && !self.to.is_joint()
    }

    /// Returns whether a leader changes the voters without going through joint consensus.
    pub(crate) fn skips_joint_consensus(&self) -> bool {
        let changes_voters = self.from.old() != self.to.old();
        self.rule == Rule::ChangeMembers && !self.to.is_joint() && changes_voters
    }
}

/// A vote that was counted.
#[derive(Clone, Debug)]
pub(crate) struct VoteCount {
    pub(crate) voter: ServerId,
    pub(crate) tallies: Tallies,
}

/// A leader's update of a follower's nextIndex and matchIndex.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ProgressUpdate {
    pub(crate) rule: Rule,
    pub(crate) next_index: Index,
    pub(crate) match_index: Index,
}

/// Groups the events of a step into reactions and external events.
pub(crate) fn parts(events: &[Event]) -> Vec<StepPart<'_>> {
    let mut parts: Vec<StepPart<'_>> = Vec::new();
    for event in events {
        let is_recorded = match parts.last_mut() {
            Some(StepPart::Reaction(reaction)) => {
                reaction.effects.record(reaction.server, &event.kind)
            }
            _ => false,
        };
        if !is_recorded {
            parts.push(start_part(event));
        }
    }
    parts
}

/// Starts a new [`StepPart`] with this event. The part is a reaction if the event is an input to a
/// server, and an external event otherwise.
fn start_part(event: &Event) -> StepPart<'_> {
    let reaction = |server, cause| {
        StepPart::Reaction(Box::new(Reaction {
            at: event.at,
            server,
            cause,
            effects: Effects::default(),
        }))
    };
    match &event.kind {
        EventKind::Network(NetworkEvent::Delivered(envelope)) => {
            reaction(envelope.to, Cause::Envelope(envelope))
        }
        EventKind::Server(ServerEvent::TimedOut(server, timer)) => {
            reaction(*server, Cause::Timer(*timer))
        }
        EventKind::Client(ClientEvent::Requested(_, server, value)) => {
            reaction(*server, Cause::Client(*value))
        }
        EventKind::Client(ClientEvent::Retried(_, server, value, retry)) => {
            reaction(*server, Cause::ClientRetry(*retry, *value))
        }
        EventKind::Client(ClientEvent::Read(_, server, ReadEvent::Requested(retry))) => {
            reaction(*server, Cause::Read(*retry))
        }
        EventKind::Operator(OperatorEvent::MembersRequested(server, target)) => {
            reaction(*server, Cause::Members(*target))
        }
        EventKind::Operator(OperatorEvent::LearnerRequested(leader, change, server)) => {
            reaction(*leader, Cause::Learner(*change, *server))
        }
        EventKind::Operator(OperatorEvent::TransferRequested(server, target)) => {
            reaction(*server, Cause::Transfer(*target))
        }
        EventKind::Operator(OperatorEvent::SnapshotRequested(server)) => {
            reaction(*server, Cause::Snapshot)
        }
        EventKind::Server(ServerEvent::Disk(server, DiskEvent::Wrote(data))) => {
            reaction(*server, Cause::Disk(*data))
        }
        EventKind::Network(_)
        | EventKind::Server(_)
        | EventKind::Operator(_)
        | EventKind::Client(_)
        | EventKind::Violated(_) => StepPart::External(event),
    }
}

impl<'a> Effects<'a> {
    /// Records an event as an effect of `server`'s reaction. Returns `false` if the event does not
    /// belong to the reaction.
    fn record(&mut self, server: ServerId, kind: &'a EventKind) -> bool {
        match kind {
            EventKind::Server(ServerEvent::Effect(_, event)) => {
                self.has_acted = true;
                self.record_effect(server, event);
            }
            EventKind::Network(NetworkEvent::Sent(envelope)) => self.sent.push(envelope),
            EventKind::Network(NetworkEvent::Overflow(_, queue)) => self.unsent.push(*queue),
            EventKind::Network(NetworkEvent::Duplicated(envelope, _)) => {
                self.duplicated.push(*envelope)
            }
            EventKind::Client(ClientEvent::Redirected(_, _, leader, _)) => {
                self.redirected_to = Some(*leader)
            }
            EventKind::Client(ClientEvent::NoLeaderKnown(..)) => self.knows_no_leader = true,
            EventKind::Client(ClientEvent::Transferring(..)) => self.is_transferring = true,
            EventKind::Client(ClientEvent::Answered(_, _, value)) => self.answered.push(*value),
            EventKind::Client(ClientEvent::Unanswered(_, server, value)) => {
                self.unanswered.push((*server, *value))
            }
            EventKind::Client(ClientEvent::Read(_, server, read_event)) => {
                return self.record_read(*server, read_event);
            }
            EventKind::Operator(OperatorEvent::Joined(server)) => self.joined.insert(*server),
            EventKind::Network(_)
            | EventKind::Server(_)
            | EventKind::Operator(_)
            | EventKind::Client(_)
            | EventKind::Violated(_) => return false,
        }
        true
    }

    fn record_read(&mut self, server: ServerId, read_event: &'a ReadEvent) -> bool {
        match read_event {
            ReadEvent::Requested(_) => return false,
            ReadEvent::Redirected(leader) => self.redirected_to = Some(*leader),
            ReadEvent::NoLeaderKnown => self.knows_no_leader = true,
            ReadEvent::Answered(text) | ReadEvent::Stale(text) => self.reads_answered.push(text),
            ReadEvent::Unanswered => self.reads_unanswered.push(server),
        }
        true
    }

    fn record_effect(&mut self, server: ServerId, event: &raft::StepEvent) {
        let raft::StepEvent { rule, effect } = event;
        match *effect {
            // A candidate's own term increment is explained as part of its candidacy.
            Effect::TermAdvanced { to, .. } if *rule == Rule::NewerTerm => {
                self.newer_term = Some(to);
            }
            Effect::TermAdvanced { .. } => {}
            Effect::BecamePreCandidate { term } => self.pre_vote_term = Some(term),
            Effect::BecameCandidate { term } => self.candidate_term = Some(term),
            Effect::BecameLeader { term, votes } => self.won = Some((term, votes)),
            Effect::SteppedDown { .. } => self.stepped_down = Some(*rule),
            Effect::FoundLeader { leader } => self.found_leader = Some(leader),
            Effect::Voted { candidate } => {
                self.voted_for = Some(candidate).filter(|&candidate| candidate != server);
            }
            Effect::VoteCounted { voter, ref tallies, .. } => {
                self.vote_count = Some(VoteCount { voter, tallies: tallies.clone() });
            }
            Effect::RejectionCounted { .. } => self.counted_denial = true,
            Effect::TimerStarted { .. } => self.restarted_timer = true,
            Effect::Appended { id, payload } => self.appended.push((id, payload)),
            Effect::Truncated { first, last } => self.truncated = Some((first, last)),
            Effect::CommitAdvanced { from, to } => {
                self.commit = Some((self.commit.map_or(from, |(first, _)| first), to));
                self.commit_steps.push(to);
            }
            Effect::CommitHeldBack { id, term } => self.deferred_commit = Some((id, term)),
            Effect::Applied { id, payload } => self.applied.push((id, payload)),
            Effect::Progressed { next_index, match_index, .. } => {
                self.progress = Some(ProgressUpdate { rule: *rule, next_index, match_index });
            }
            Effect::Rejected { reason, .. } => self.rejected = Some(reason),
            Effect::Ignored { reason, .. } => self.ignored = Some(reason),
            Effect::SkippedDuplicate { id, session } => self.skipped.push((id, session)),
            Effect::AnsweredFromSession { .. } => self.has_cached_reply = true,
            Effect::MembersChanged { from, to } => {
                self.record_commit_before_change();
                self.config_changes.push(ConfigChange { rule: *rule, from, to });
            }
            Effect::CatchUpStarted { learners } => {
                self.record_commit_before_change();
                self.catch_up = Some(learners);
            }
            Effect::CatchUpEnded { learners, cause } => {
                self.catch_up_ended = Some((learners, cause))
            }
            Effect::SnapshotTaken { last } => self.snapshot = Some(last),
            Effect::ChunkStored { last, received } => self.chunk = Some((last, received)),
            Effect::SnapshotInstalled { last, kept_log } => {
                self.installed = Some((last, kept_log));
            }
            Effect::TransferStarted { target } => self.transfer = Some(target),
            Effect::TransferEnded { target } => self.transfer_ended = Some(target),
            Effect::ReadAccepted { index, .. } => self.read_accepted = Some(index),
            Effect::ReadIndexRequested { leader, .. } => self.read_index_source = Some(leader),
            Effect::ReadByLease { until, .. } => {
                self.read_ready = true;
                self.lease_ends_at = Some(until);
            }
            Effect::ReadReady { .. } | Effect::ReadFromApplied { .. } => self.read_ready = true,
            // The cluster reports what happened to the client in a separate event.
            Effect::Redirected { .. }
            | Effect::ReadRedirected { .. }
            | Effect::ReadAborted { .. } => {}
            // The network reports the message in a separate event.
            Effect::Sent { .. } => {}
        }
    }

    fn record_commit_before_change(&mut self) {
        if self.catch_up.is_none() && self.config_changes.is_empty() {
            self.commit_before_change = self.commit.map(|(_, to)| to);
        }
    }

    /// Returns the cluster size, assuming that the server has just sent a message to every peer.
    pub(crate) fn cluster_size(&self) -> usize {
        1 + self.receivers().len() + self.unsent.len()
    }

    /// Returns the queue that was full, if the server could not send any of its messages.
    pub(crate) fn blocking_queue(&self) -> Option<Queue> {
        self.unsent.first().copied().filter(|_| self.sent.is_empty())
    }

    /// Returns the last configuration change, if there was one.
    pub(crate) fn latest_config(&self) -> Option<&ConfigChange> {
        self.config_changes.last()
    }

    /// Returns the receiver and the snapshot's last entry if the server sent the first chunk of a
    /// snapshot.
    pub(crate) fn snapshot_sent(&self) -> Option<(ServerId, EntryId)> {
        self.sent.iter().find_map(|envelope| match envelope.message {
            Message::InstallSnapshot(InstallSnapshot { last, offset: 0, .. }) => {
                Some((envelope.to, last))
            }
            _ => None,
        })
    }

    /// Returns the server that was sent `TimeoutNow`.
    pub(crate) fn timeout_now_target(&self) -> Option<ServerId> {
        let is_timeout_now =
            |envelope: &&&Envelope| matches!(envelope.message, Message::TimeoutNow(_));
        self.sent.iter().find(is_timeout_now).map(|envelope| envelope.to)
    }

    /// Returns the servers that were sent a message.
    pub(crate) fn receivers(&self) -> ServerSet {
        self.sent.iter().map(|envelope| envelope.to).collect()
    }
}
