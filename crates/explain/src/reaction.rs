//! Sorts a step's events into reactions: the server that acted, the cause, and the effects.

use cluster::{
    ClientEvent, DiskNews, Envelope, EnvelopeId, Event, EventKind, NetworkEvent, OperatorEvent,
    ReadNews, ServerEvent, Unwritten,
};
use raft::{
    self, ClientSession, Configuration, Effect, EntryId, Index, InstallSnapshot, LearnerChange,
    Message, Micros, Payload, Reason, Rule, ServerId, ServerSet, Tallies, Term, Timer, Value,
};

/// A part of a step.
#[derive(Debug)]
pub(super) enum StepPart<'a> {
    /// A server did something.
    Reaction(Box<Reaction<'a>>),
    /// Something happened around the servers.
    World(&'a Event),
}

/// All that one server did because of one thing.
#[derive(Debug)]
pub(super) struct Reaction<'a> {
    pub(super) at: Micros,
    pub(super) server: ServerId,
    pub(super) cause: Cause<'a>,
    pub(super) effects: Consequences<'a>,
}

/// The cause of a server's reaction.
#[derive(Clone, Copy, Debug)]
pub(super) enum Cause<'a> {
    Envelope(&'a Envelope),
    Timer(Timer),
    Client(Value),
    /// A client that got no answer in time asks for the same again.
    ClientAgain(ClientSession, Value),
    Read,
    Members(ServerSet),
    Learner(LearnerChange, ServerId),
    Transfer(ServerId),
    Snapshot,
    /// Its disk has written this.
    Disk(Unwritten),
}

/// The effects of a server's reaction, on itself and on the rest of the cluster.
#[derive(Default, Debug)]
pub(super) struct Consequences<'a> {
    /// The newer term that it learned of.
    pub(super) newer_term: Option<Term>,
    /// The term in which it would stand, if others promise to vote for it.
    pub(super) asked_first: Option<Term>,
    pub(super) stood_in: Option<Term>,
    pub(super) won: Option<(Term, ServerSet)>,
    pub(super) stepped_down: Option<Rule>,
    pub(super) found_leader: Option<ServerId>,
    pub(super) voted_for: Option<ServerId>,
    pub(super) counted: Option<Count>,
    pub(super) counted_refusal: bool,
    pub(super) appended: Vec<(EntryId, Payload)>,
    pub(super) removed: Option<(EntryId, EntryId)>,
    /// Commit index before and now.
    pub(super) commit: Option<(Index, Index)>,
    /// Each commit index on the way: what is committed can bring more that is.
    pub(super) commit_steps: Vec<Index>,
    /// The commit index that it had got to when a change of members began; `None` if it was as before.
    pub(super) commit_before_change: Option<Index>,
    pub(super) held_back: Option<(EntryId, Term)>,
    pub(super) applied: Vec<(EntryId, Payload)>,
    pub(super) progress: Option<Progressed>,
    pub(super) refused: Option<Reason>,
    pub(super) ignored: Option<Reason>,
    /// Where it sent its client.
    pub(super) sent_on: Option<ServerId>,
    pub(super) knows_no_leader: bool,
    /// Whether it takes nothing because it hands its leadership over.
    pub(super) is_handing_over: bool,
    pub(super) sent: Vec<&'a Envelope>,
    /// How many of its notes found no place on the table.
    pub(super) unsent: usize,
    /// Notes that the network doubled.
    pub(super) doubled: Vec<EnvelopeId>,
    pub(super) answered: Vec<Value>,
    pub(super) unanswered: Vec<(ServerId, Value)>,
    /// Commands that were met again and left.
    pub(super) skipped: Vec<(EntryId, ClientSession)>,
    pub(super) knows_answer: bool,
    /// New servers at the table.
    pub(super) joined: ServerSet,
    pub(super) members: Vec<MembersNow>,
    pub(super) catch_up: Option<ServerSet>,
    pub(super) catch_up_ended: Option<ServerSet>,
    pub(super) snapshot: Option<EntryId>,
    /// A part of a snapshot: up to which entry, and how many values there are now.
    pub(super) chunk: Option<(EntryId, u64)>,
    /// A snapshot that was taken over, and whether the log behind it was kept.
    pub(super) installed: Option<(EntryId, bool)>,
    pub(super) transfer: Option<ServerId>,
    pub(super) transfer_ended: Option<ServerId>,
    /// A read that was taken: of how much, if that is known yet.
    pub(super) read_taken: Option<Option<Index>>,
    /// Until when it need not ask whether it leads, if it goes by that.
    pub(super) lease_ends_at: Option<Micros>,
    /// Whether it was ready to answer a read; the client may have given up.
    pub(super) read_ready: bool,
    /// The server that it asks for the commit index, to answer a read itself.
    pub(super) index_asked: Option<ServerId>,
    /// The read results that its clients are given.
    pub(super) reads_answered: Vec<&'a str>,
    /// By server: a client that gets no answer to its read.
    pub(super) reads_unanswered: Vec<ServerId>,
}

/// Members that a server goes by from now on.
#[derive(Clone, Copy, Debug)]
pub(super) struct MembersNow {
    pub(super) rule: Rule,
    pub(super) from: Configuration,
    pub(super) to: Configuration,
}

impl MembersNow {
    /// Whether a leader changes who gets its log, and the same servers vote as before.
    pub(super) fn keep_votes(&self) -> bool {
        let begins = matches!(self.rule, Rule::ChangeMembers | Rule::ChangeOneServer);
        begins && !self.to.is_joint() && self.from.old() == self.to.old()
    }

    /// Whether a leader lets others vote without a time in which both majorities decide.
    pub(super) fn go_past_both(&self) -> bool {
        let others_vote = self.from.old() != self.to.old();
        self.rule == Rule::ChangeMembers && !self.to.is_joint() && others_vote
    }
}

/// A vote that was counted.
#[derive(Clone, Debug)]
pub(super) struct Count {
    pub(super) voter: ServerId,
    pub(super) tallies: Tallies,
}

/// A leader's update of a follower's nextIndex and matchIndex.
#[derive(Clone, Copy, Debug)]
pub(super) struct Progressed {
    pub(super) rule: Rule,
    pub(super) next_index: Index,
    pub(super) match_index: Index,
}

/// Sorts the events of a step.
pub(super) fn parts(events: &[Event]) -> Vec<StepPart<'_>> {
    let mut parts: Vec<StepPart<'_>> = Vec::new();
    for event in events {
        let belongs = match parts.last_mut() {
            Some(StepPart::Reaction(reaction)) => {
                reaction.effects.take(reaction.server, &event.kind)
            }
            _ => false,
        };
        if !belongs {
            parts.push(start(event));
        }
    }
    parts
}

fn start(event: &Event) -> StepPart<'_> {
    let reaction = |server, cause| {
        StepPart::Reaction(Box::new(Reaction {
            at: event.at,
            server,
            cause,
            effects: Consequences::default(),
        }))
    };
    match &event.kind {
        EventKind::Network(NetworkEvent::Delivered(note)) => {
            reaction(note.to, Cause::Envelope(note))
        }
        EventKind::Server(ServerEvent::TimedOut(server, timer)) => {
            reaction(*server, Cause::Timer(*timer))
        }
        EventKind::Client(ClientEvent::Asked(server, value)) => {
            reaction(*server, Cause::Client(*value))
        }
        EventKind::Client(ClientEvent::AskedAgain(server, session, value)) => {
            reaction(*server, Cause::ClientAgain(*session, *value))
        }
        EventKind::Client(ClientEvent::Read(_, server, ReadNews::Asked)) => {
            reaction(*server, Cause::Read)
        }
        EventKind::Operator(OperatorEvent::MembersAsked(server, target)) => {
            reaction(*server, Cause::Members(*target))
        }
        EventKind::Operator(OperatorEvent::LearnerAsked(leader, change, server)) => {
            reaction(*leader, Cause::Learner(*change, *server))
        }
        EventKind::Operator(OperatorEvent::TransferAsked(server, target)) => {
            reaction(*server, Cause::Transfer(*target))
        }
        EventKind::Operator(OperatorEvent::SnapshotAsked(server)) => {
            reaction(*server, Cause::Snapshot)
        }
        EventKind::Server(ServerEvent::Disk(server, DiskNews::Wrote(what))) => {
            reaction(*server, Cause::Disk(*what))
        }
        EventKind::Network(_)
        | EventKind::Server(_)
        | EventKind::Operator(_)
        | EventKind::Client(_)
        | EventKind::Violated(_) => StepPart::World(event),
    }
}

impl<'a> Consequences<'a> {
    /// Takes what belongs to a reaction of this server; `false` if the event does not.
    fn take(&mut self, server: ServerId, kind: &'a EventKind) -> bool {
        match kind {
            EventKind::Server(ServerEvent::Acted(_, event)) => self.take_effect(server, event),
            EventKind::Network(NetworkEvent::Sent(note)) => self.sent.push(note),
            EventKind::Network(NetworkEvent::NoRoom(_)) => self.unsent += 1,
            EventKind::Network(NetworkEvent::Duplicated(note, _)) => self.doubled.push(*note),
            EventKind::Client(ClientEvent::SentOn(_, leader, _)) => self.sent_on = Some(*leader),
            EventKind::Client(ClientEvent::NoLeaderKnown(..)) => self.knows_no_leader = true,
            EventKind::Client(ClientEvent::Answered(_, value)) => self.answered.push(*value),
            EventKind::Client(ClientEvent::Unanswered(server, value)) => {
                self.unanswered.push((*server, *value))
            }
            EventKind::Client(ClientEvent::Read(_, server, news)) => {
                return self.take_read(*server, news);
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

    fn take_read(&mut self, server: ServerId, news: &'a ReadNews) -> bool {
        match news {
            ReadNews::Asked => return false,
            ReadNews::SentOn(leader) => self.sent_on = Some(*leader),
            ReadNews::NoLeaderKnown => self.knows_no_leader = true,
            ReadNews::Answered(text) | ReadNews::Stale(text) => self.reads_answered.push(text),
            ReadNews::Unanswered => self.reads_unanswered.push(server),
        }
        true
    }

    fn take_effect(&mut self, server: ServerId, event: &raft::StepEvent) {
        let raft::StepEvent { rule, effect } = event;
        match *effect {
            // A candidate's own new term is told with its candidacy.
            Effect::TermAdvanced { to, .. } if *rule == Rule::NewerTerm => {
                self.newer_term = Some(to);
            }
            Effect::TermAdvanced { .. } => {}
            Effect::BecamePreCandidate { term } => self.asked_first = Some(term),
            Effect::BecameCandidate { term } => self.stood_in = Some(term),
            Effect::BecameLeader { term, votes } => self.won = Some((term, votes)),
            Effect::SteppedDown { .. } => self.stepped_down = Some(*rule),
            Effect::FoundLeader { leader } => self.found_leader = Some(leader),
            Effect::Voted { candidate } => {
                self.voted_for = Some(candidate).filter(|&candidate| candidate != server);
            }
            Effect::VoteCounted { voter, ref tallies, .. } => {
                self.counted = Some(Count { voter, tallies: tallies.clone() });
            }
            Effect::RefusalCounted { .. } => self.counted_refusal = true,
            // Every sentence that mentions a timer knows that it does.
            Effect::TimerStarted { .. } => {}
            Effect::Appended { id, payload } => self.appended.push((id, payload)),
            Effect::Truncated { first, last } => self.removed = Some((first, last)),
            Effect::CommitAdvanced { from, to } => {
                self.commit = Some((self.commit.map_or(from, |(first, _)| first), to));
                self.commit_steps.push(to);
            }
            Effect::CommitHeldBack { id, term } => self.held_back = Some((id, term)),
            Effect::Applied { id, payload } => self.applied.push((id, payload)),
            Effect::Progressed { next_index, match_index, .. } => {
                self.progress = Some(Progressed { rule: *rule, next_index, match_index });
            }
            Effect::Refused { reason, .. } => self.refused = Some(reason),
            Effect::Ignored { reason, .. } => self.ignored = Some(reason),
            Effect::SkippedDuplicate { id, session } => self.skipped.push((id, session)),
            Effect::KnowsAnswer { .. } => self.knows_answer = true,
            Effect::MembersChanged { from, to } => {
                self.note_change();
                self.members.push(MembersNow { rule: *rule, from, to });
            }
            Effect::CatchUpStarted { learners } => {
                self.note_change();
                self.catch_up = Some(learners);
            }
            Effect::CatchUpEnded { learners } => self.catch_up_ended = Some(learners),
            Effect::SnapshotTaken { last } => self.snapshot = Some(last),
            Effect::ChunkStored { last, received } => self.chunk = Some((last, received)),
            Effect::SnapshotInstalled { last, kept_log } => {
                self.installed = Some((last, kept_log));
            }
            Effect::TransferStarted { target } => self.transfer = Some(target),
            Effect::TransferEnded { target } => self.transfer_ended = Some(target),
            Effect::ReadTaken { index, .. } => self.read_taken = Some(index),
            Effect::IndexAsked { leader, .. } => self.index_asked = Some(leader),
            // What became of the client is told by the cluster.
            Effect::Redirected { .. } => {
                self.is_handing_over = *rule == Rule::TransferLeadership;
            }
            Effect::ReadByLease { until, .. } => {
                self.read_ready = true;
                self.lease_ends_at = Some(until);
            }
            Effect::ReadReady { .. } | Effect::ReadFromApplied { .. } => self.read_ready = true,
            Effect::ReadRedirected { .. } | Effect::ReadGivenUp { .. } => {}
            // On the table this is a note.
            Effect::Sent { .. } => {}
        }
    }

    fn note_change(&mut self) {
        if self.catch_up.is_none() && self.members.is_empty() {
            self.commit_before_change = self.commit.map(|(_, to)| to);
        }
    }

    /// How many servers there are, as seen by one that has just written to all others.
    pub(super) fn members(&self) -> usize {
        1 + self.receivers().len() + self.unsent
    }

    /// Whether the table was so full that nothing of what it sent found a place.
    pub(super) fn is_silenced(&self) -> bool {
        self.sent.is_empty() && self.unsent > 0
    }

    /// The members that it goes by from now on, if they have changed.
    pub(super) fn latest_members(&self) -> Option<&MembersNow> {
        self.members.last()
    }

    /// To whom it sent the first part of a snapshot, and up to which entry that goes.
    pub(super) fn snapshot_sent(&self) -> Option<(ServerId, EntryId)> {
        self.sent.iter().find_map(|note| match note.message {
            Message::InstallSnapshot(InstallSnapshot { last, offset: 0, .. }) => {
                Some((note.to, last))
            }
            _ => None,
        })
    }

    /// The server that it sent `TimeoutNow` to, telling it to campaign at once.
    pub(super) fn timeout_now_target(&self) -> Option<ServerId> {
        let tells = |note: &&&Envelope| matches!(note.message, Message::TimeoutNow(_));
        self.sent.iter().find(tells).map(|note| note.to)
    }

    /// To whom it sent something.
    pub(super) fn receivers(&self) -> ServerSet {
        self.sent.iter().map(|note| note.to).collect()
    }
}
