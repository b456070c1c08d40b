//! Formats simulation events as a text transcript: one line per event, with its time and the Raft
//! rule that caused it.
//!
//! The wording follows the Raft paper. Messages are printed in script syntax.

mod effect;
mod time;

use cluster::{
    ClientEvent, Deviation, DiskEvent, Envelope, Event, EventKind, Loss, NetworkEvent,
    OperatorEvent, Origin, PendingWrite, Queue, ReadEvent, RetryCause, ServerEvent, SettingsChange,
};
use raft::{LearnerChange, Rule, ServerId, Timer};

use self::effect::{effect_text, reason_text};
use self::time::Millis;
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
        NetworkEvent::Overflow(server, queue) => {
            format!("lost a message from {server}: {}", overflow_text(*queue))
        }
        NetworkEvent::Duplicated(envelope, copy) => {
            format!("duplicated {envelope} as {copy}")
        }
    }
}

fn server(event: &ServerEvent) -> String {
    match event {
        ServerEvent::TimedOut(server, timer) => {
            format!("{server}'s {}", timer_text(*timer))
        }
        ServerEvent::Effect(server, event) => {
            format!("{server} {} {}", effect_text(*server, event), cite(event.rule))
        }
        ServerEvent::Disk(server, disk) => format!("{server} {}", disk_event(disk)),
    }
}

fn disk_event(event: &DiskEvent) -> String {
    match event {
        DiskEvent::WriteStarted { what, blocks_reply: true } => {
            format!(
                "starts writing {} to disk; a message waits for the write",
                unwritten_text(*what)
            )
        }
        DiskEvent::WriteStarted { what, blocks_reply: false } => {
            format!("starts writing {} to disk", unwritten_text(*what))
        }
        DiskEvent::Wrote(what) => format!("finishes writing {} to disk", unwritten_text(*what)),
        DiskEvent::Failed => "fails to write to disk and stops".to_string(),
        DiskEvent::Lost(what) => format!("loses {}: not persisted", unwritten_text(*what)),
    }
}

fn unwritten_text(what: PendingWrite) -> String {
    match what {
        PendingWrite::Entries(first, last) if first == last => format!("entry {first}"),
        PendingWrite::Entries(first, last) => format!("entries {first} to {last}"),
        PendingWrite::Vote(candidate) => format!("its vote for {candidate}"),
        PendingWrite::Term(term) => format!("term {term}"),
        PendingWrite::Removal => "the removal of log entries".to_string(),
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
            format!("{server} starts from the given persistent state {}", cite(Rule::Start))
        }
        OperatorEvent::Set(change) => settings_text(change),
        OperatorEvent::TimerSet(server, time) => {
            format!("{server}'s election timer is set to {}", Span(*time))
        }
        OperatorEvent::Split(groups) => {
            format!("the network is partitioned: {}", Groups(groups))
        }
        OperatorEvent::Cut(from, to) => {
            format!("the link {from}->{to} is cut")
        }
        OperatorEvent::Healed => "the network is healed".to_string(),
        OperatorEvent::LinkHealed(from, to) => format!("the link {from}->{to} is healed"),
        OperatorEvent::Joined(server) => {
            format!("{server} starts as a new server")
        }
        OperatorEvent::MembersRequested(server, target) => {
            format!("{server} is asked to change the voters to {target}")
        }
        OperatorEvent::LearnerRequested(leader, change, server) => {
            format!("{leader} is asked to {}", learner_change_text(*change, *server))
        }
        OperatorEvent::TransferRequested(from, to) => {
            format!("{from} is asked to transfer leadership to {to}")
        }
        OperatorEvent::SnapshotRequested(server) => {
            format!("{server} is asked to take a snapshot")
        }
        OperatorEvent::Broken(rule) => {
            format!("the rule {} is disabled", rule.name())
        }
        OperatorEvent::Restored(rule) => {
            format!("the rule {} is restored", rule.name())
        }
        OperatorEvent::SplittingVote(term, candidates) => {
            format!("a split vote is forced in term {term} (candidates: {candidates})")
        }
        OperatorEvent::VoteSplit(term) => {
            format!("term {term} has ended without a leader")
        }
        OperatorEvent::Deviates(server, deviation) => {
            let reply = match deviation {
                Deviation::Yes => "grant or accept",
                Deviation::No => "deny or reject",
                Deviation::Silence => "ignore",
            };
            format!("{server} is set to {reply} the next request, regardless of Raft's rules")
        }
        OperatorEvent::Wiped(server) => format!("{server}'s disk is wiped"),
        OperatorEvent::DiskSet(server, Some((min, max))) => {
            format!("{server}'s disk latency is set to {}..{}", Span(*min), Span(*max))
        }
        OperatorEvent::DiskSet(server, None) => {
            format!("{server}'s disk latency is reset to the cluster-wide setting")
        }
        OperatorEvent::WriteWillFail(server) => {
            format!("{server}'s next disk write is set to fail")
        }
    }
}

fn client(event: &ClientEvent) -> String {
    let write = |value| format!("request {} \"{value}\"", event.request());
    match event {
        ClientEvent::Requested(_, server, value) => {
            format!("a client sends {} to {server}", write(value))
        }
        ClientEvent::Redirected(_, server, leader, value) => {
            format!("the client of {} is redirected from {server} to {leader}", write(value))
        }
        ClientEvent::NoLeaderKnown(_, server, value) => {
            format!("the client of {} learns that {server} knows no leader", write(value))
        }
        ClientEvent::Transferring(_, server, value) => {
            format!(
                "the client of {} learns that {server} is transferring leadership",
                write(value)
            )
        }
        ClientEvent::Answered(_, server, value) => {
            format!("{server} replies to the client: {} is committed", write(value))
        }
        ClientEvent::Unanswered(_, server, value) => {
            format!("the client of {} gets no reply from {server}", write(value))
        }
        ClientEvent::Retried(_, server, value, retry) => {
            let cause = retry_cause_text(retry.cause);
            format!(
                "a client retries {} ({}) at {server} after {cause}",
                write(value),
                retry.session
            )
        }
        ClientEvent::Read(id, server, read) => read_event(*id, *server, read),
    }
}

fn retry_cause_text(cause: RetryCause) -> &'static str {
    match cause {
        RetryCause::Rejection => "a rejection",
        RetryCause::Timeout => "a timeout",
    }
}

fn read_event(id: u64, server: ServerId, event: &ReadEvent) -> String {
    match event {
        ReadEvent::Requested(None) => format!("a client sends read {id} to {server}"),
        ReadEvent::Requested(Some(cause)) => {
            format!("a client retries read {id} at {server} after {}", retry_cause_text(*cause))
        }
        ReadEvent::Redirected(leader) => {
            format!("the client of read {id} is redirected from {server} to {leader}")
        }
        ReadEvent::NoLeaderKnown => {
            format!("the client of read {id} learns that {server} knows no leader")
        }
        ReadEvent::Answered(text) => {
            format!("{server} replies to the client: read {id} returns \"{text}\"")
        }
        ReadEvent::Stale(text) => {
            format!("{server} replies to the client: read {id} returns \"{text}\", which is stale")
        }
        ReadEvent::Unanswered => format!("the client of read {id} gets no reply from {server}"),
    }
}

fn sent(envelope: &Envelope) -> String {
    match envelope.origin {
        Origin::Sent(rule) => format!("sent {} {}", envelope_text(envelope), cite(rule)),
        Origin::CopyOf(original) => format!("duplicated {original} as {}", envelope_text(envelope)),
        Origin::Forged => format!("forged {}", envelope_text(envelope)),
    }
}

/// Formats a message, for example as `S1->S2 #12 RequestVote term 3 last 4@2`. If the message is a
/// rejection, the reason follows in parentheses.
fn envelope_text(envelope: &Envelope) -> String {
    let Envelope { id, from, to, message, .. } = envelope;
    let reason = envelope.reason.as_ref().map_or(String::new(), |reason| {
        format!(" ({})", reason_text(*from, message.kind(), **reason))
    });
    format!("{from}->{to} {id} {}{reason}", MessageText(message))
}

fn loss_text(loss: Loss) -> &'static str {
    match loss {
        Loss::Random => "random loss",
        Loss::Partition => "partition or cut link",
        Loss::ReceiverCrashed => "the receiver is down",
        Loss::Dropped => "dropped",
    }
}

fn overflow_text(queue: Queue) -> &'static str {
    match queue {
        Queue::Network => "too many messages are in flight",
        Queue::Receiver => "too many messages are waiting for the paused receiver",
        Queue::Disk => "too many messages are waiting for the sender's disk",
    }
}

fn learner_change_text(change: LearnerChange, server: ServerId) -> String {
    match change {
        LearnerChange::Add => format!("add {server} as a learner"),
        LearnerChange::Remove => format!("remove the learner {server}"),
        LearnerChange::Promote => format!("promote {server} to a voter"),
        LearnerChange::Demote => format!("demote {server} to a learner"),
    }
}

fn timer_text(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => "election timer expires",
        Timer::Heartbeat => "heartbeat timer expires",
        Timer::Retry => "retry timer expires",
        Timer::CheckQuorum => "check-quorum timer expires",
        Timer::Transfer => "leadership transfer times out",
    }
}

/// Formats a rule and its section in the paper.
fn cite(rule: Rule) -> String {
    format!("[{} {}]", rule.name(), rule.section())
}

fn settings_text(change: &SettingsChange) -> String {
    let changed: Vec<String> = Setting::describing(change).iter().map(Setting::to_string).collect();
    match changed.is_empty() {
        true => "the settings are unchanged".to_owned(),
        false => format!("the settings change: {}", changed.join(", ")),
    }
}
