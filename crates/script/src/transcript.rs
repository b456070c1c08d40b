//! Formats simulation events as a text transcript: one line per event, with its time and the Raft
//! rule that caused it.
//!
//! The wording is a stable interface and must not change. Messages are printed in script syntax.

use std::fmt;

use cluster::{
    ClientEvent, Deviation, DiskEvent, Envelope, Event, EventKind, Loss, NetworkEvent,
    OperatorEvent, Origin, PendingWrite, ReadEvent, ServerEvent, Settings,
};
use raft::{Effect, EntryId, Message, Micros, Reason, Rule, ServerId, Tallies, Timer};

use crate::language::instruction::Setting;
use crate::language::notation::{MessageText, Span};
use crate::language::print::Groups;

/// Returns the transcript line for an event.
#[must_use]
pub fn line(event: &Event) -> String {
    format!("{:>12}  {}", Millis(event.at).to_string(), describe(&event.kind))
}

/// Returns the transcript line for an event, without the time.
#[must_use]
pub fn event_text(event: &Event) -> String {
    describe(&event.kind)
}

/// Returns the transcript of these events. Every line ends with a newline.
#[must_use]
pub fn text(events: &[Event]) -> String {
    events.iter().map(|event| line(event) + "\n").collect()
}

/// A time that displays in milliseconds.
struct Millis(Micros);

impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:03}ms", self.0 / 1_000, self.0 % 1_000)
    }
}

fn describe(kind: &EventKind) -> String {
    match kind {
        EventKind::Network(event) => network(event),
        EventKind::Server(event) => server(event),
        EventKind::Operator(event) => operator(event),
        EventKind::Client(event) => client(event),
        EventKind::Violated(violation) => violation.to_string(),
    }
}

fn network(event: &NetworkEvent) -> String {
    match event {
        NetworkEvent::Delivered(envelope) => {
            format!("delivered {}", envelope_text(envelope))
        }
        NetworkEvent::Lost(envelope, loss) => {
            format!("lost {}: {}", envelope_text(envelope), loss_text(*loss))
        }
        NetworkEvent::Sent(envelope) => sent(envelope),
        NetworkEvent::Overflow(server, _) => {
            format!("the table is full: a note of {server} is lost")
        }
        NetworkEvent::Duplicated(envelope, copy) => {
            format!("copied {envelope} as {copy}")
        }
    }
}

fn server(event: &ServerEvent) -> String {
    match event {
        ServerEvent::TimedOut(server, timer) => {
            format!("{server}'s {}", timer_text(*timer))
        }
        ServerEvent::Effect(server, event) => format!("{server} {}", describe_step(event)),
        ServerEvent::Disk(server, disk) => format!("{server} {}", disk_event(disk)),
    }
}

fn disk_event(event: &DiskEvent) -> String {
    match event {
        DiskEvent::WriteStarted { what, blocks_reply: true } => {
            format!("writes {} before it answers", unwritten_text(*what))
        }
        DiskEvent::WriteStarted { what, blocks_reply: false } => {
            format!("writes {}", unwritten_text(*what))
        }
        DiskEvent::Wrote(what) => format!("has written {}", unwritten_text(*what)),
        DiskEvent::Failed => "can't write, and stops".to_string(),
        DiskEvent::Lost(what) => format!("has lost {}: not written", unwritten_text(*what)),
    }
}

fn unwritten_text(what: PendingWrite) -> String {
    match what {
        PendingWrite::Entries(first, last) if first == last => format!("entry {first}"),
        PendingWrite::Entries(first, last) => format!("entries {first} to {last}"),
        PendingWrite::Vote(candidate) => format!("its vote for {candidate}"),
        PendingWrite::Term(term) => format!("term {term}"),
        PendingWrite::Removal => "what was removed from its log".to_string(),
    }
}

fn operator(event: &OperatorEvent) -> String {
    match event {
        OperatorEvent::Crashed(server) => format!("{server} crashes"),
        OperatorEvent::Restarted(server) => {
            format!("{server} restarts {}", cite(Rule::Start))
        }
        OperatorEvent::Paused(server) => format!("{server} pauses"),
        OperatorEvent::Resumed(server) => format!("{server} resumes"),
        OperatorEvent::Booted(server) => {
            format!("{server} starts from a sheet {}", cite(Rule::Start))
        }
        OperatorEvent::Set(settings) => settings_text(settings),
        OperatorEvent::TimerSet(server, time) => {
            format!("{server}'s election timer is set to {}", Span(*time))
        }
        OperatorEvent::Split(groups) => {
            format!("the network splits: {}", Groups(groups))
        }
        OperatorEvent::Cut(from, to) => {
            format!("the network cuts {from}->{to}")
        }
        OperatorEvent::Healed => "the network heals".to_string(),
        OperatorEvent::LinkHealed(from, to) => format!("the network heals {from}->{to}"),
        OperatorEvent::Joined(server) => {
            format!("{server} comes to the table")
        }
        OperatorEvent::MembersRequested(server, target) => {
            format!("{server} is asked for the members {target}")
        }
        OperatorEvent::LearnerRequested(leader, change, server) => {
            format!("{leader} is asked to {} {server}", change.name())
        }
        OperatorEvent::TransferRequested(from, to) => {
            format!("{from} is asked to hand over to {to}")
        }
        OperatorEvent::SnapshotRequested(server) => {
            format!("{server} is asked for a snapshot")
        }
        OperatorEvent::Broken(rule) => {
            format!("the rule {} is broken", rule.name())
        }
        OperatorEvent::Restored(rule) => {
            format!("the rule {} is mended", rule.name())
        }
        OperatorEvent::SplittingVote(term, candidates) => {
            format!("the vote of term {term} is being split between {candidates}")
        }
        OperatorEvent::VoteSplit(term) => {
            format!("term {term} has ended without a leader")
        }
        OperatorEvent::Deviates(server, deviation) => {
            let reply = match deviation {
                Deviation::Yes => "yes",
                Deviation::No => "no",
                Deviation::Silence => "nothing",
            };
            format!("{server} will say {reply} next, whatever Raft says")
        }
        OperatorEvent::Wiped(server) => format!("{server} has an empty disk"),
        OperatorEvent::DiskSet(server, Some((min, max))) => {
            format!("writes of {server} take {}..{}", Span(*min), Span(*max))
        }
        OperatorEvent::DiskSet(server, None) => {
            format!("writes of {server} take as long as the cluster's")
        }
        OperatorEvent::WriteWillFail(server) => format!("the next write of {server} will fail"),
    }
}

fn client(event: &ClientEvent) -> String {
    match event {
        ClientEvent::Requested(_, server, value) => {
            format!("a client asks {server} for \"{value}\"")
        }
        ClientEvent::Redirected(_, server, leader, value) => {
            format!("{server} sends the client with \"{value}\" on to {leader}")
        }
        ClientEvent::NoLeaderKnown(_, server, value)
        | ClientEvent::Transferring(_, server, value) => {
            format!("{server} knows no leader for the client with \"{value}\"")
        }
        ClientEvent::Answered(_, server, value) => {
            format!("{server} answers the client: \"{value}\" is done")
        }
        ClientEvent::Unanswered(_, server, value) => {
            format!("{server} can't answer the client with \"{value}\"")
        }
        ClientEvent::Retried(_, server, value, retry) => {
            format!("a client asks {server} for {} \"{value}\" again", retry.session)
        }
        ClientEvent::Read(id, server, read) => read_event(*id, *server, read),
    }
}

fn read_event(id: u64, server: ServerId, event: &ReadEvent) -> String {
    match event {
        ReadEvent::Requested => format!("a client asks {server} for read {id}"),
        ReadEvent::Redirected(leader) => {
            format!("{server} sends the client of read {id} on to {leader}")
        }
        ReadEvent::NoLeaderKnown => format!("{server} knows no leader for the client of read {id}"),
        ReadEvent::Answered(text) => format!("{server} answers read {id}: \"{text}\""),
        ReadEvent::Stale(text) => format!("{server} answers read {id} from the past: \"{text}\""),
        ReadEvent::Unanswered => format!("{server} can't answer the client of read {id}"),
    }
}

fn sent(envelope: &Envelope) -> String {
    match envelope.origin {
        Origin::Sent(rule) => format!("sent {} {}", envelope_text(envelope), cite(rule)),
        Origin::CopyOf(original) => format!("copied {original} as {}", envelope_text(envelope)),
        Origin::Forged => format!("forged {}", envelope_text(envelope)),
    }
}

/// Formats a message, for example as `S1->S2 #12 RequestVote term 3 last 4@2`. If the message is a
/// rejection, the reason follows in parentheses.
fn envelope_text(envelope: &Envelope) -> String {
    let Envelope { id, from, to, message, .. } = envelope;
    let reason = envelope
        .reason
        .as_ref()
        .map_or(String::new(), |reason| format!(" ({})", reason_text(**reason)));
    format!("{from}->{to} {id} {}{reason}", MessageText(message))
}

fn loss_text(loss: Loss) -> &'static str {
    match loss {
        Loss::Random => "by chance",
        Loss::Partition => "no way through",
        Loss::ReceiverCrashed => "its receiver is crashed",
        Loss::Dropped => "dropped",
    }
}

fn timer_text(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => "election timer runs out",
        Timer::Heartbeat => "heartbeat is due",
        Timer::Retry => "retry is due",
        Timer::CheckQuorum => "look at the quorum is due",
        Timer::Transfer => "handing over has taken too long",
    }
}

/// Formats a rule and its section in the paper.
fn cite(rule: Rule) -> String {
    format!("[{} {}]", rule.name(), rule.section())
}

fn describe_step(event: &raft::StepEvent) -> String {
    format!("{} {}", effect(&event.effect), cite(event.rule))
}

#[expect(clippy::too_many_lines, reason = "one match arm per variant")]
fn effect(effect: &Effect) -> String {
    match effect {
        Effect::TermAdvanced { from, to } => format!("goes from term {from} to term {to}"),
        Effect::BecamePreCandidate { term } => format!("asks whether it would win term {term}"),
        Effect::BecameCandidate { term } => format!("stands for election in term {term}"),
        Effect::BecameLeader { term, votes } => {
            format!("leads term {term} with the votes of {votes}")
        }
        Effect::SteppedDown { term } => format!("steps down: follower in term {term}"),
        Effect::FoundLeader { leader } => format!("follows {leader}"),
        Effect::Voted { candidate } => format!("votes for {candidate}"),
        Effect::VoteCounted { voter, tallies, .. } => {
            format!("counts the vote of {voter}: {}", tallies_text(tallies))
        }
        Effect::RejectionCounted { voter } => format!("notes the refusal of {voter}"),
        Effect::TimerStarted { timeout_us } => {
            format!("starts its election timer: {}", Millis(*timeout_us))
        }
        Effect::Appended { id, payload } => {
            format!("appends {payload}@{} at index {}", id.term, id.index)
        }
        Effect::Truncated { first, last } => format!("removes {}", range(*first, *last)),
        Effect::CommitAdvanced { from, to } => format!("commits up to index {to}, from {from}"),
        Effect::CommitHeldBack { id, term } => {
            format!("does not commit {id}, which is not of its term {term}")
        }
        Effect::Applied { id, payload } => {
            format!("applies {payload}@{} at index {}", id.term, id.index)
        }
        Effect::SkippedDuplicate { id, session } => {
            format!("skips {session} at index {}: it has been applied", id.index)
        }
        Effect::AnsweredFromSession { session, value } => {
            format!("does not take {session} \"{value}\" again: it has been applied")
        }
        Effect::MembersChanged { from, to } => format!("goes by the members {to}, before {from}"),
        Effect::CatchUpStarted { learners } => format!("lets {learners} catch up"),
        Effect::CatchUpEnded { learners, .. } => format!("does not wait for {learners} any longer"),
        Effect::SnapshotTaken { last } => format!("takes a snapshot up to {last}"),
        Effect::ChunkStored { last, received } => {
            format!("has {received} values of the snapshot up to {last}")
        }
        Effect::SnapshotInstalled { last, kept_log: true } => {
            format!("installs the snapshot up to {last} and keeps what follows")
        }
        Effect::SnapshotInstalled { last, kept_log: false } => {
            format!("installs the snapshot up to {last} instead of its log")
        }
        Effect::TransferStarted { target } => format!("hands over to {target}"),
        Effect::TransferEnded { target } => format!("does not wait for {target} to take over"),
        Effect::ReadAccepted { id, index: Some(index) } => {
            format!("takes read {id}, of what is committed up to index {index}")
        }
        Effect::ReadAccepted { id, index: None } => {
            format!("takes read {id}, but has committed nothing in its term yet")
        }
        Effect::ReadReady { id, index } => {
            format!("is sure that it led when read {id} came, of index {index}")
        }
        Effect::ReadIndexRequested { id, leader } => {
            format!("asks {leader} how much is committed, to answer read {id} itself")
        }
        Effect::ReadByLease { id, index, until } => {
            let until = Millis(*until);
            format!("need not ask before {until} whether it leads: read {id} is of index {index}")
        }
        Effect::ReadFromApplied { id, index } => {
            format!("answers read {id} from what it has applied, as of index {index}")
        }
        Effect::ReadAborted { id } => format!("has no leader to ask about read {id}"),
        Effect::ReadRedirected { id, leader: Some(leader) } => {
            format!("does not take read {id}: {leader} leads")
        }
        Effect::ReadRedirected { id, leader: None } => {
            format!("does not take read {id}: it knows no leader")
        }
        Effect::Progressed { follower, next_index, match_index } => {
            format!("holds match {match_index} and next {next_index} for {follower}")
        }
        Effect::Rejected { from, kind, reason } => {
            format!("refuses the {} of {from}: {}", kind.name(), reason_text(*reason))
        }
        Effect::Ignored { from, kind, reason } => {
            format!("ignores the {} of {from}: {}", kind.name(), reason_text(*reason))
        }
        Effect::Redirected { value, leader: Some(leader) } => {
            format!("does not take \"{value}\": {leader} leads")
        }
        Effect::Redirected { value, leader: None } => {
            format!("does not take \"{value}\": it knows no leader")
        }
        Effect::Sent { to, message, reason: _ } => sent_message(message, *to),
    }
}

/// Describes a message sent by a standalone server. In a cluster, messages are reported as network
/// events instead, and those events include a message number.
fn sent_message(message: &Message, to: raft::ServerId) -> String {
    format!("sends {to} {}", MessageText(message))
}

/// Formats vote counts as `2 of 3`, or as `2 of 3 / 1 of 2` in a joint configuration.
fn tallies_text(tallies: &Tallies) -> String {
    let texts: Vec<String> =
        tallies.iter().map(|tally| format!("{} of {}", tally.have, tally.needed)).collect();
    texts.join(" / ")
}

fn range(first: EntryId, last: EntryId) -> String {
    if first == last { first.to_string() } else { format!("{first} to {last}") }
}

/// Describes why a message was rejected or ignored.
fn reason_text(reason: Reason) -> String {
    match reason {
        Reason::StaleTerm { theirs, ours } if theirs == ours => {
            format!("term {ours} has already begun")
        }
        Reason::StaleTerm { theirs, ours } => format!("stale term {theirs} < {ours}"),
        Reason::AlreadyVoted(candidate) => format!("already voted for {candidate}"),
        Reason::LogBehind { theirs, ours } => format!("log behind {theirs} < {ours}"),
        Reason::PrevEntryMissing { prev, ours } => format!("no {prev} in a log up to {ours}"),
        Reason::PrevEntryConflicts { prev, ours } => format!("{ours} instead of {prev}"),
        Reason::NotCandidate => "not a candidate".to_string(),
        Reason::NotLeader => "not a leader".to_string(),
        Reason::AlreadyMatched(index) => format!("known to agree up to index {index}"),
        Reason::AlreadyBackedUp(index) => format!("has gone back from index {index} already"),
        Reason::ReceiverIsLeader => "leads this term itself".to_string(),
        Reason::LeaderAlive(leader) => format!("heard from leader {leader} lately"),
        Reason::NotAVoter => "not a member".to_string(),
        Reason::ChunkMissing { received } => format!("has only {received} values"),
        Reason::NoSuchRead(round) => format!("no read waits for round {round}"),
        Reason::StaleRequest => "rejects a request from an earlier term".to_string(),
        Reason::LeaseMayHold => "a leader may still go by its lease".to_string(),
        Reason::OtherSnapshot(last) => format!("snapshot up to {last} is not being sent"),
    }
}

fn settings_text(settings: &Settings) -> String {
    let listed = Setting::all_of(settings).into_iter().filter(|it| !it.is_omitted());
    let listed: Vec<String> = listed.map(|setting| setting.to_string()).collect();
    format!("settings: {}", listed.join(", "))
}
