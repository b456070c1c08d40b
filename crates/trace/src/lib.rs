//! A run as [`raft.tla`](https://github.com/ongardie/raft.tla) tells it: one JSON object a line, to
//! be checked against that specification outside the project.
//!
//! ```text
//! {"e":"Timeout","i":"s1","st":{"term":2,"role":"candidate","voted":"s1","log":[],"commit":0}}
//! {"e":"Send","i":"s1","m":{"mtype":"rv","from":"s1","to":"s2","term":2,"lastIndex":0,"lastTerm":0},"st":…}
//! ```
//!
//! `e` is what happened, `i` who acted, `m` the message it was about, `st` the state of `i` just
//! after it. What a server does in one step can be several lines; each carries the state after
//! exactly its own actions, before those of the next line. A [`Tracer`] follows the servers from
//! the typed events alone, and asks no server.
//!
//! # Which actions a line stands for
//!
//! | line | actions of `raft.tla`, in this order | and its `st` |
//! | --- | --- | --- |
//! | `Timeout` | `Timeout(i)`; then `i`'s vote for itself: `RequestVote(i, i)`, `HandleRequestVoteRequest`, `HandleRequestVoteResponse` | the vote is in it: our candidate writes it down in the same instant and sends itself nothing |
//! | `Send` of `rv` | `RequestVote(i, j)`, repeated calls too | unchanged |
//! | `Send` of `ae` | `AppendEntries(i, j)`, heartbeats and repeated calls too | unchanged |
//! | `Recv` | `UpdateTerm` if the message's term is newer; for an `ae` "return to follower state" if `i` stands in its term, "conflict" once for each entry removed, "append" if its entry is missing; then the action that consumes the message: the handler of its kind, or `DropStaleResponse` | after all of them, but before `BecomeLeader` and `AdvanceCommitIndex` |
//! | `BecomeLeader` | `BecomeLeader(i)`, behind the `Recv` of the vote that decides, or behind the `Timeout` of a server that is alone | leads |
//! | `Propose` | `ClientRequest(i, v)` | the entry is in the log |
//! | `Commit` | `AdvanceCommitIndex(i)` of a leader, only when it advances; a follower's commit index moves in its `Recv` | the commit index has moved |
//! | `Drop` | `DropMessage(m)`: lost by chance, at a wall, by hand, or at a crashed receiver; and a late reply, see below | none; `i` is the receiver |
//! | `Dup` | `DuplicateMessage(m)` | none; `i` is the sender |
//! | `Restart` | `Restart(i)`; the crash before it has no line, as nothing acts in between | follower, commit index 0 |
//!
//! Replies have no `Send`: in `raft.tla` the action that consumes the request sends them. Timers,
//! pauses, walls, clients and what is applied are not part of the specification.
//!
//! # Where the two differ in words
//!
//! - Terms count from 1 there, from 0 here: a term in the trace is one higher. The place before the
//!   first entry has term 0 in both (`LastTerm`, `mprevLogTerm`).
//! - `commit` of an `ae` is `Min({commitIndex[i], lastEntry})` there. Our leader sends its commit
//!   index as it is, as in Figure 2, and the follower takes the smaller; the trace says the smaller
//!   of the two in `Send` and `Recv` alike.
//! - A late reply would move `nextIndex` or `matchIndex` back there; our leader takes no notice of
//!   it. `raft.tla` has no action that receives a reply and does nothing, so such a reply is a
//!   `Drop`: what nobody takes notice of might as well have been lost. These are an acceptance of
//!   less than `matchIndex`, and a refusal when `nextIndex` is `matchIndex` + 1 already, or of
//!   another place than the one before `nextIndex`. A reply that changes nothing there either is a
//!   `Recv`.
//! - `raft.tla` is Figure 2 alone: there a server that hears a leader answers candidates as well
//!   (§6). A call for votes of which ours takes no notice is a `Drop`. An `rv` of an election that
//!   somebody forced has `"forced":true`; it is heard.
//!
//! # Where the two differ in fact
//!
//! - A follower's commit index goes back in `raft.tla` when an `ae` is old ("This could make our
//!   commitIndex decrease […] but that doesn't really affect anything"). Ours never does, as in
//!   Figure 2: `st` has the larger of the two.
//! - A reply for which there is no place on the table is never received; `raft.tla` may leave it in
//!   its bag as well.
//!
//! # What cannot be traced
//!
//! `raft.tla` knows Figure 2 only, starts from empty logs and sends one entry at a time. With other
//! settings, and for anything else that it has no action for, there is an [`Untraceable`].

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

/// Follows a run from its first event on and tells it in [`Record`]s.
#[derive(Clone, Debug)]
pub struct Tracer {
    /// One item a server, by [`ServerId::slot`].
    servers: Vec<Shadow>,
    /// The messages in flight.
    envelopes: BTreeMap<EnvelopeId, TracedEnvelope>,
    /// The `Timeout` or `Recv` that is going on: who acts, and what it received.
    open: Option<(TraceAction, ServerId, Option<TracedEnvelope>)>,
    /// How many records there have been.
    recorded: u64,
    /// How many there had been before the command that is going on.
    recorded_before: u64,
}

/// Why a run cannot be checked against `raft.tla`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Untraceable {
    /// `AppendEntries` may carry more than one entry.
    MaxEntries(usize),
    /// Leaders open their terms with an empty entry.
    NoOp,
    /// A setting for something that is not in Figure 2.
    BeyondFigure2(Setting),
    /// A rule that raft.tla has is switched off.
    Broken(BreakableRule),
    /// A second cluster in the same script.
    StartedOver,
    /// There is no action for this; told as in a transcript.
    NoAction(String),
}

impl fmt::Display for Untraceable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the trace cannot be checked: ")?;
        match self {
            Self::MaxEntries(count) => write!(
                f,
                "raft.tla sends one entry at a time, and max-entries is {count}; set it to 1 at \
                 the start of the script"
            ),
            Self::NoOp => write!(
                f,
                "raft.tla knows no empty entry at the start of a term, and no-op is on; leave it off"
            ),
            Self::BeyondFigure2(setting) => write!(f, "raft.tla does not know `{setting}`"),
            Self::Broken(rule) => {
                write!(f, "raft.tla keeps the rule {}, which is broken", rule.name())
            }
            Self::StartedOver => {
                write!(f, "it is one run from its start, and here another cluster begins")
            }
            Self::NoAction(event) => write!(f, "raft.tla has no action for \"{event}\""),
        }
    }
}

impl std::error::Error for Untraceable {}

impl Tracer {
    /// A tracer for fresh servers, this many.
    #[must_use]
    pub fn new(servers: usize) -> Self {
        Self {
            servers: vec![Shadow::default(); servers],
            envelopes: BTreeMap::new(),
            open: None,
            recorded: 0,
            recorded_before: 0,
        }
    }

    /// Gives `tell` what a command of a script made happen; `cluster` is how it left the table.
    ///
    /// # Errors
    /// Why the run cannot be checked. What has been told is of no use
    /// then.
    pub fn follow_command(
        &mut self,
        command: &Instruction,
        cluster: &Cluster,
        events: &[Event],
        tell: &mut impl FnMut(Record),
    ) -> Result<(), Untraceable> {
        self.begin_command(command)?;
        self.follow(events, tell)?;
        self.end_command(cluster)
    }

    /// A command of a script begins. Its events come next, to [`Tracer::follow`], all at once or
    /// some at a time, but those of a step together; then comes [`Tracer::end_command`].
    ///
    /// # Errors
    /// Why the run cannot be checked.
    pub fn begin_command(&mut self, command: &Instruction) -> Result<(), Untraceable> {
        match command {
            Instruction::Cluster(_) if self.recorded > 0 => return Err(Untraceable::StartedOver),
            Instruction::Cluster(servers) => *self = Self::new(*servers),
            // Before the first event nothing tells of a setting but the line itself.
            Instruction::Set(setting) => check_setting(*setting)?,
            Instruction::Apply { commands: acts, .. } => {
                acts.iter().try_for_each(|act| match act {
                    cluster::Command::Break(rule) => Err(Untraceable::Broken(*rule)),
                    _ => Ok(()),
                })?
            }
            _ => {}
        }
        self.recorded_before = self.recorded;
        Ok(())
    }

    /// The command that began last has ended, and left the table like this.
    ///
    /// # Errors
    /// Why the run cannot be checked. What has been told is of no use then.
    pub fn end_command(&self, cluster: &Cluster) -> Result<(), Untraceable> {
        if self.recorded > self.recorded_before {
            check_settings(cluster.settings())
        } else {
            Ok(())
        }
    }

    /// Gives `tell` what one or several commands made happen.
    ///
    /// # Errors
    /// Why the run cannot be checked. What has been told is of no use then.
    pub fn follow(
        &mut self,
        events: &[Event],
        tell: &mut impl FnMut(Record),
    ) -> Result<(), Untraceable> {
        for event in events {
            self.follow_event(event, tell)?;
        }
        self.close(tell);
        Ok(())
    }

    fn follow_event(
        &mut self,
        event: &Event,
        tell: &mut impl FnMut(Record),
    ) -> Result<(), Untraceable> {
        let no_action = || Untraceable::NoAction(transcript::line(event).trim_start().to_string());
        // What a server does to itself belongs to the line that is open; nothing else does.
        if !matches!(event.kind, EventKind::Server(ServerEvent::Acted(..))) {
            self.close(tell);
        }
        match &event.kind {
            EventKind::Server(ServerEvent::Acted(server, acted)) => {
                self.follow_effect(*server, &acted.effect, tell).ok_or_else(no_action)?;
            }
            EventKind::Network(NetworkEvent::Sent(envelope))
                if matches!(envelope.origin, Origin::Sent(_)) =>
            {
                let traced = TracedEnvelope::copied_from(envelope).ok_or_else(no_action)?;
                self.envelopes.insert(envelope.id, traced.clone());
                if !traced.message.kind().is_reply() {
                    self.act(TraceAction::Send, traced.from, Some(traced), tell);
                }
            }
            EventKind::Network(NetworkEvent::Delivered(envelope)) => {
                let envelope = self.envelopes.remove(&envelope.id).ok_or_else(no_action)?;
                self.receive(envelope, tell);
            }
            EventKind::Network(NetworkEvent::Lost(envelope, _)) => {
                let envelope = self.envelopes.remove(&envelope.id).ok_or_else(no_action)?;
                self.tell(Record::of_network(TraceAction::Drop, envelope), tell);
            }
            EventKind::Network(NetworkEvent::Duplicated(id, copy)) => {
                let envelope = self.envelopes.get(id).cloned().ok_or_else(no_action)?;
                self.envelopes.insert(*copy, envelope.clone());
                self.tell(Record::of_network(TraceAction::Dup, envelope), tell);
            }
            EventKind::Operator(OperatorEvent::Restarted(server)) => {
                self.servers[server.slot()].restart();
                self.act(TraceAction::Restart, *server, None, tell);
            }
            EventKind::Operator(OperatorEvent::Set(settings)) => check_settings(settings)?,
            EventKind::Server(ServerEvent::TimedOut(..))
            | EventKind::Network(NetworkEvent::NoRoom(_))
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
                ClientEvent::Asked(..)
                | ClientEvent::SentOn(..)
                | ClientEvent::NoLeaderKnown(..)
                | ClientEvent::Answered(..)
                | ClientEvent::Unanswered(..),
            )
            | EventKind::Violated(_) => {}
            // Sheets and forged notes, and whatever is not named above.
            _ => return Err(no_action()),
        }
        Ok(())
    }

    /// A message reaches its receiver. A late reply is as good as lost.
    fn receive(&mut self, envelope: TracedEnvelope, tell: &mut impl FnMut(Record)) {
        if self.servers[envelope.to.slot()].takes_no_notice_of(&envelope) {
            self.tell(Record::of_network(TraceAction::Drop, envelope), tell);
        } else {
            self.open = Some((TraceAction::Recv, envelope.to, Some(envelope)));
        }
    }

    /// Traces an effect that a server reports; `None` if `raft.tla` has no action for it.
    fn follow_effect(
        &mut self,
        server: ServerId,
        effect: &Effect,
        tell: &mut impl FnMut(Record),
    ) -> Option<()> {
        if let Effect::Ignored { reason: Reason::LeaderAlive(_), .. } = effect
            && let Some((TraceAction::Recv, _, Some(envelope))) = self.open.take()
        {
            // Whoever hears a leader takes no notice: the call might as well have been lost.
            self.tell(Record::of_network(TraceAction::Drop, envelope), tell);
        }
        let action = match effect {
            Effect::BecameCandidate { .. } => {
                // Its vote for itself is still to come.
                self.open = Some((TraceAction::Timeout, server, None));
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
            self.close(tell);
        }
        self.servers[server.slot()].follow(effect)?;
        if let Some(action) = action {
            self.act(action, server, None, tell);
        }
        Some(())
    }

    /// Ends the line that is open, with the state as it is now.
    fn close(&mut self, tell: &mut impl FnMut(Record)) {
        if let Some((action, server, envelope)) = self.open.take() {
            self.act(action, server, envelope, tell);
        }
    }

    /// A line that tells of a server, with its state as it is now.
    fn act(
        &mut self,
        action: TraceAction,
        server: ServerId,
        envelope: Option<TracedEnvelope>,
        tell: &mut impl FnMut(Record),
    ) {
        let state = self.servers[server.slot()].state().clone();
        self.tell(Record::of_server(action, server, envelope, state), tell);
    }

    fn tell(&mut self, record: Record, tell: &mut impl FnMut(Record)) {
        self.recorded += 1;
        tell(record);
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
