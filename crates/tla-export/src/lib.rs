//! Exports a simulator run as a trace for [`raft.tla`](https://github.com/ongardie/raft.tla), so
//! that the run can be validated against that specification. `docs/tla-export.md` describes the
//! format and maps each line to the specification's actions.
//!
//! A [`Tracer`] reconstructs the servers' states from the event log and never inspects a server. It
//! fails with an [`Untraceable`] error if the run's settings go beyond Figure 2, or if `raft.tla`
//! has no action for an event.

mod record;
mod shadow;

use std::collections::BTreeMap;
use std::fmt;

use cluster::{
    ClientEvent, Cluster, EnvelopeId, Event, EventKind, NetworkEvent, OperatorEvent, Origin,
    ServerEvent, Settings,
};
use raft::{BreakableRule, Effect, Reason, ServerId};
use script::{Instruction, Setting, transcript};

pub use record::Record;
use record::{TraceAction, TracedEnvelope};
use shadow::Shadow;

/// Converts a run's events into [`Record`]s. It must be given every event from the start of the
/// run.
#[derive(Clone, Debug)]
pub struct Tracer {
    /// The state of each server, indexed by [`ServerId::slot`].
    servers: Vec<Shadow>,
    /// The messages in flight.
    envelopes: BTreeMap<EnvelopeId, TracedEnvelope>,
    /// The action, server and message of a `Timeout` or `Recv` line that has not been emitted yet.
    /// The line reports the server's state after the step, so we hold it back until we have applied
    /// the step's effects.
    pending_line: Option<(TraceAction, ServerId, Option<TracedEnvelope>)>,
    /// The number of records emitted.
    emitted: u64,
    /// The number of records emitted before the current command.
    emitted_before_command: u64,
}

/// The reason a run cannot be checked against `raft.tla`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Untraceable {
    /// The settings allow an `AppendEntries` to carry more than one entry.
    MaxEntries(usize),
    /// Leaders append a no-op entry at the start of their term.
    NoOp,
    /// A setting enables an extension of Figure 2.
    BeyondFigure2(Setting),
    /// A rule that `raft.tla` relies on is disabled.
    Broken(BreakableRule),
    /// The script starts a second cluster.
    StartedOver,
    /// `raft.tla` has no action for an event. The string is the event's line in the transcript.
    NoAction(String),
}

impl fmt::Display for Untraceable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot trace this run: ")?;
        match self {
            Self::MaxEntries(count) => write!(
                f,
                "raft.tla sends one entry at a time, but max-entries is {count}; set it to 1 at \
                 the start of the script"
            ),
            Self::NoOp => write!(f, "raft.tla has no no-op entries; leave no-op off"),
            Self::BeyondFigure2(setting) => write!(f, "raft.tla does not model `{setting}`"),
            Self::Broken(rule) => {
                write!(f, "raft.tla requires the rule {}, which is disabled", rule.name())
            }
            Self::StartedOver => {
                write!(f, "a trace covers one cluster, and this line starts another")
            }
            Self::NoAction(event) => write!(f, "raft.tla has no action for \"{event}\""),
        }
    }
}

impl std::error::Error for Untraceable {}

impl Tracer {
    /// Creates a tracer for a cluster with the given number of servers, all in their initial state.
    #[must_use]
    pub fn new(servers: usize) -> Self {
        Self {
            servers: vec![Shadow::default(); servers],
            envelopes: BTreeMap::new(),
            pending_line: None,
            emitted: 0,
            emitted_before_command: 0,
        }
    }

    /// Starts a script command. Pass its events to [`Tracer::follow`], and then call
    /// [`Tracer::end_command`]. The events may be split into batches, but all events from one
    /// simulator step must be in the same batch.
    ///
    /// # Errors
    /// Fails if the run cannot be traced.
    pub fn begin_command(&mut self, command: &Instruction) -> Result<(), Untraceable> {
        match command.with_any_leader() {
            Instruction::Cluster(_) if self.emitted > 0 => return Err(Untraceable::StartedOver),
            Instruction::Cluster(servers) => *self = Self::new(*servers),
            // Check the setting here, because changing it before the run starts produces no event.
            Instruction::Set(setting) => check_setting(*setting)?,
            Instruction::Apply { commands, .. } => {
                commands.iter().try_for_each(|command| match command {
                    cluster::Command::SetDisk(_, latency) => check_setting(Setting::Disk(*latency)),
                    cluster::Command::Break(rule) => Err(Untraceable::Broken(*rule)),
                    _ => Ok(()),
                })?
            }
            _ => {}
        }
        self.emitted_before_command = self.emitted;
        Ok(())
    }

    /// Ends the current command. `cluster` is the state after the command.
    ///
    /// # Errors
    /// Fails if the run cannot be traced. The records emitted so far are then unusable.
    pub fn end_command(&self, cluster: &Cluster) -> Result<(), Untraceable> {
        if self.emitted > self.emitted_before_command {
            check_settings(cluster.settings())
        } else {
            Ok(())
        }
    }

    /// Converts these events into records and passes them to `emit`.
    ///
    /// # Errors
    /// Fails if the run cannot be traced. The records emitted so far are then unusable.
    pub fn follow(
        &mut self,
        events: &[Event],
        emit: &mut impl FnMut(Record),
    ) -> Result<(), Untraceable> {
        for event in events {
            self.trace_event(event, emit)?;
        }
        self.emit_pending_line(emit);
        Ok(())
    }

    fn trace_event(
        &mut self,
        event: &Event,
        emit: &mut impl FnMut(Record),
    ) -> Result<(), Untraceable> {
        let no_action = || Untraceable::NoAction(transcript::line(event).trim_start().to_string());
        // The pending line collects the effects of one server step. Any other kind of event means
        // that the step is over, so we emit the line.
        if !matches!(event.kind, EventKind::Server(ServerEvent::Effect(..))) {
            self.emit_pending_line(emit);
        }
        match &event.kind {
            EventKind::Server(ServerEvent::Effect(server, step)) => {
                self.trace_effect(*server, &step.effect, emit).ok_or_else(no_action)?;
            }
            EventKind::Network(NetworkEvent::Sent(envelope))
                if matches!(envelope.origin, Origin::Sent(_)) =>
            {
                let traced = TracedEnvelope::from_envelope(envelope).ok_or_else(no_action)?;
                self.envelopes.insert(envelope.id, traced.clone());
                if !traced.message.kind().is_reply() {
                    self.emit_action(TraceAction::Send, traced.from, Some(traced), emit);
                }
            }
            EventKind::Network(NetworkEvent::Delivered(envelope)) => {
                let envelope = self.envelopes.remove(&envelope.id).ok_or_else(no_action)?;
                self.receive(envelope, emit);
            }
            EventKind::Network(NetworkEvent::Lost(envelope, _)) => {
                let envelope = self.envelopes.remove(&envelope.id).ok_or_else(no_action)?;
                self.emit(Record::of_network(TraceAction::Drop, envelope), emit);
            }
            EventKind::Network(NetworkEvent::Duplicated(id, copy)) => {
                let envelope = self.envelopes.get(id).cloned().ok_or_else(no_action)?;
                self.envelopes.insert(*copy, envelope.clone());
                self.emit(Record::of_network(TraceAction::Dup, envelope), emit);
            }
            EventKind::Operator(OperatorEvent::Restarted(server)) => {
                self.servers[server.slot()].restart();
                self.emit_action(TraceAction::Restart, *server, None, emit);
            }
            EventKind::Operator(OperatorEvent::Set(change)) => check_settings(&change.after)?,
            EventKind::Server(ServerEvent::TimedOut(..))
            | EventKind::Network(NetworkEvent::Overflow(..))
            | EventKind::Operator(
                OperatorEvent::Crashed(_)
                | OperatorEvent::Paused(_)
                | OperatorEvent::Resumed(_)
                | OperatorEvent::TimerSet(..)
                | OperatorEvent::Split(_)
                | OperatorEvent::Cut(..)
                | OperatorEvent::Healed
                | OperatorEvent::LinkHealed(..)
                | OperatorEvent::SplittingVote(..)
                | OperatorEvent::VoteSplit(_),
            )
            | EventKind::Client(
                ClientEvent::Requested(..)
                | ClientEvent::Redirected(..)
                | ClientEvent::NoLeaderKnown(..)
                | ClientEvent::Transferring(..)
                | ClientEvent::Answered(..)
                | ClientEvent::Unanswered(..),
            )
            | EventKind::Violated(_) => {}
            // `raft.tla` has no action for any other event, such as forging a message or booting a
            // server with a preset state.
            _ => return Err(no_action()),
        }
        Ok(())
    }

    /// Handles a delivery. A stale reply is traced as a lost message.
    fn receive(&mut self, envelope: TracedEnvelope, emit: &mut impl FnMut(Record)) {
        if self.servers[envelope.to.slot()].is_stale_reply(&envelope) {
            self.emit(Record::of_network(TraceAction::Drop, envelope), emit);
        } else {
            self.pending_line = Some((TraceAction::Recv, envelope.to, Some(envelope)));
        }
    }

    /// Traces a server's effect. Returns `None` if `raft.tla` has no action for it.
    fn trace_effect(
        &mut self,
        server: ServerId,
        effect: &Effect,
        emit: &mut impl FnMut(Record),
    ) -> Option<()> {
        if let Effect::Ignored { reason: Reason::LeaderAlive(_), .. } = effect
            && let Some((TraceAction::Recv, _, Some(envelope))) = self.pending_line.take()
        {
            // The server ignored a RequestVote because it believes that the leader is alive. This
            // is equivalent to losing the message.
            self.emit(Record::of_network(TraceAction::Drop, envelope), emit);
        }
        let action = match effect {
            Effect::BecameCandidate { .. } => {
                // Hold back the `Timeout` line until the candidate has voted for itself.
                self.pending_line = Some((TraceAction::Timeout, server, None));
                None
            }
            Effect::BecameLeader { .. } => Some(TraceAction::BecomeLeader),
            Effect::Appended { .. } if self.servers[server.slot()].is_leader() => {
                Some(TraceAction::Propose)
            }
            Effect::CommitAdvanced { .. } if self.servers[server.slot()].is_leader() => {
                Some(TraceAction::Commit)
            }
            _ => None,
        };
        if action.is_some() {
            self.emit_pending_line(emit);
        }
        self.servers[server.slot()].apply(effect)?;
        if let Some(action) = action {
            self.emit_action(action, server, None, emit);
        }
        Some(())
    }

    /// Emits the pending line, if any, with the server's current state.
    fn emit_pending_line(&mut self, emit: &mut impl FnMut(Record)) {
        if let Some((action, server, envelope)) = self.pending_line.take() {
            self.emit_action(action, server, envelope, emit);
        }
    }

    /// Emits a line with the server's current state.
    fn emit_action(
        &mut self,
        action: TraceAction,
        server: ServerId,
        envelope: Option<TracedEnvelope>,
        emit: &mut impl FnMut(Record),
    ) {
        let state = self.servers[server.slot()].state().clone();
        self.emit(Record::of_server(action, server, envelope, state), emit);
    }

    fn emit(&mut self, record: Record, emit: &mut impl FnMut(Record)) {
        self.emitted += 1;
        emit(record);
    }
}

fn check_settings(settings: &Settings) -> Result<(), Untraceable> {
    match settings.raft.broken.iter().next() {
        Some(rule) => Err(Untraceable::Broken(rule)),
        None => Setting::all_of(settings).into_iter().try_for_each(check_setting),
    }
}

fn check_setting(setting: Setting) -> Result<(), Untraceable> {
    match setting {
        Setting::MaxEntries(count) if count != 1 => Err(Untraceable::MaxEntries(count)),
        Setting::NoOp(true) => Err(Untraceable::NoOp),
        Setting::PreVote(true)
        | Setting::CheckQuorum(true)
        | Setting::Lease(true)
        | Setting::SnapshotAt(Some(_))
        | Setting::ClientRetry(Some(_))
        | Setting::Disk(Some(_))
        | Setting::BackUpByTerms(true)
        | Setting::SingleServerChanges(true)
        | Setting::Pipeline(2..) => Err(Untraceable::BeyondFigure2(setting)),
        _ => Ok(()),
    }
}
