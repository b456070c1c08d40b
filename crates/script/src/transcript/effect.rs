//! Describes what a server did during a step, and why it rejected or ignored a message.

use raft::{
    CatchUpEnd, Configuration, Effect, MessageKind, Reason, Rule, ServerId, StepEvent, Tallies,
};

use super::time::Millis;
use crate::language::notation::MessageText;

/// Returns the rest of a sentence whose subject is `server`.
#[expect(clippy::too_many_lines, reason = "one match arm per variant")]
pub(super) fn effect_text(server: ServerId, StepEvent { rule, effect }: &StepEvent) -> String {
    let vote = if *rule == Rule::CountPreVotes { "pre-vote" } else { "vote" };
    match effect {
        Effect::TermAdvanced { from, to } => format!("advances currentTerm from {from} to {to}"),
        Effect::BecamePreCandidate { term } => format!("starts a pre-vote for term {term}"),
        Effect::BecameCandidate { term } => format!("becomes a candidate in term {term}"),
        Effect::BecameLeader { term, votes } => {
            format!("becomes leader of term {term}, elected by {votes}")
        }
        Effect::SteppedDown { term } => format!("steps down to follower in term {term}"),
        Effect::FoundLeader { leader } => format!("recognizes {leader} as leader"),
        Effect::Voted { candidate } => format!("votes for {}", name(*candidate, server)),
        Effect::VoteCounted { voter, tallies, .. } => {
            format!("counts {voter}'s {vote}: it has {}", tallies_text(tallies))
        }
        Effect::RejectionCounted { voter } => format!("is denied a {vote} by {voter}"),
        Effect::TimerStarted { timeout_us } => {
            format!("resets its election timer to {}", Millis(*timeout_us))
        }
        Effect::Appended { id, payload } => {
            format!("appends {payload}@{} at index {}", id.term, id.index)
        }
        Effect::Truncated { first, last } if first == last => format!("truncates entry {first}"),
        Effect::Truncated { first, last } => format!("truncates entries {first} to {last}"),
        Effect::CommitAdvanced { from, to } if *rule == Rule::FollowCommitIndex => {
            format!("learns that index {to} is committed (commitIndex was {from})")
        }
        Effect::CommitAdvanced { from, to } => {
            format!("commits up to index {to} (commitIndex was {from})")
        }
        Effect::CommitHeldBack { id, term } => {
            format!("does not commit entry {id} by counting replicas: its current term is {term}")
        }
        Effect::Applied { id, payload } => {
            format!("applies {payload}@{} at index {}", id.term, id.index)
        }
        Effect::SkippedDuplicate { id, session } => {
            format!("skips command {session} at index {}: it is already applied", id.index)
        }
        Effect::AnsweredFromSession { session, value } => {
            format!("does not append command {session} \"{value}\": it is already applied")
        }
        Effect::MembersChanged { from, to } => configuration_change_text(*rule, *from, *to),
        Effect::CatchUpStarted { learners } => format!("waits for {learners} to catch up"),
        Effect::CatchUpEnded { learners, cause } => {
            let cause = match cause {
                CatchUpEnd::Canceled => "the change is canceled",
                CatchUpEnd::Stalled => "it takes too long",
                CatchUpEnd::SteppedDown => "it is no longer the leader",
            };
            format!("stops waiting for {learners} to catch up: {cause}")
        }
        Effect::SnapshotTaken { last } => format!("takes a snapshot up to {last}"),
        Effect::ChunkStored { last, received } => {
            let values = if *received == 1 { "value" } else { "values" };
            format!("stores a chunk of the snapshot up to {last}, and has {received} {values}")
        }
        Effect::SnapshotInstalled { last, kept_log: true } => {
            format!("installs the snapshot up to {last} and retains any later entries")
        }
        Effect::SnapshotInstalled { last, kept_log: false } => {
            format!("installs the snapshot up to {last} and discards its log")
        }
        Effect::TransferStarted { target } => format!("starts transferring leadership to {target}"),
        Effect::TransferEnded { target } => format!("aborts the leadership transfer to {target}"),
        Effect::ReadAccepted { id, index: Some(index) } => {
            format!("records read index {index} for read {id}")
        }
        Effect::ReadAccepted { id, index: None } => {
            format!("delays read {id} until it has committed an entry in its term")
        }
        Effect::ReadReady { id, index } => {
            format!("has confirmed its leadership for read {id} (read index {index})")
        }
        Effect::ReadIndexRequested { id, leader } => {
            format!("requests a read index from {leader} to serve read {id} itself")
        }
        Effect::ReadByLease { id, index, until } => {
            let until = Millis(*until);
            format!("serves read {id} under its lease, which ends at {until} (read index {index})")
        }
        Effect::ReadFromApplied { id, index } => {
            format!("serves read {id} from its state machine (read index {index})")
        }
        Effect::ReadAborted { id } => format!("abandons read {id}: it has no leader to ask"),
        Effect::ReadRedirected { id, leader } => {
            format!("rejects read {id}: {}", not_leader_text(*leader))
        }
        Effect::Progressed { follower, next_index, match_index } => {
            format!("now has matchIndex {match_index} and nextIndex {next_index} for {follower}")
        }
        Effect::Rejected { from, kind, reason } => {
            format!("rejects {from}'s {}: {}", kind.name(), reason_text(server, *kind, *reason))
        }
        Effect::Ignored { from, kind, reason } => {
            format!("ignores {from}'s {}: {}", kind.name(), reason_text(server, *kind, *reason))
        }
        Effect::Redirected { value, .. } if *rule == Rule::TransferLeadership => {
            format!("rejects \"{value}\": it is transferring leadership")
        }
        Effect::Redirected { value, leader } => {
            format!("rejects \"{value}\": {}", not_leader_text(*leader))
        }
        // A cluster reports a network event instead, which includes the message's number.
        Effect::Sent { to, message, .. } => format!("sends {to} {}", MessageText(message)),
    }
}

/// Names a server in a sentence about `subject`.
fn name(server: ServerId, subject: ServerId) -> String {
    if server == subject { "itself".to_owned() } else { server.to_string() }
}

fn not_leader_text(leader: Option<ServerId>) -> String {
    match leader {
        Some(leader) => format!("it believes that {leader} is the leader"),
        None => "it is not the leader and knows of none".to_owned(),
    }
}

/// Describes a change of configuration. A new server has none until it receives one.
fn configuration_change_text(rule: Rule, from: Configuration, to: Configuration) -> String {
    let verb = if rule == Rule::RollBackMembers { "reverts to" } else { "adopts" };
    match (from.old().is_empty(), to.old().is_empty()) {
        (true, true) => "still has no configuration".to_owned(),
        (true, false) => format!("adopts its first configuration, {to}"),
        (false, true) => format!("is left without a configuration (was {from})"),
        (false, false) => format!("{verb} the configuration {to} (was {from})"),
    }
}

/// Formats vote counts as `2 (needs 3)`, or with a count for each half of a joint configuration.
fn tallies_text(tallies: &Tallies) -> String {
    let sets = if tallies.iter().count() > 1 { [" in C-old", " in C-new"] } else { [""; 2] };
    let counts = tallies.iter().zip(sets);
    let texts = counts.map(|(tally, set)| format!("{}{set} (needs {})", tally.have, tally.needed));
    texts.collect::<Vec<_>>().join(" and ")
}

/// Describes why `server` rejected or ignored a message of this kind.
pub(super) fn reason_text(server: ServerId, kind: MessageKind, reason: Reason) -> String {
    match reason {
        Reason::StaleTerm { theirs, ours } if theirs == ours => {
            format!("term {ours} has already begun")
        }
        Reason::StaleTerm { theirs, ours } => format!("stale term {theirs} < {ours}"),
        Reason::AlreadyVoted(candidate) => format!("already voted for {}", name(candidate, server)),
        Reason::LogBehind { theirs, ours } => {
            format!("the candidate's log is less up-to-date, {theirs} < {ours}")
        }
        Reason::PrevEntryMissing { prev, ours } => {
            format!("its log ends at index {}, before prevLogIndex {}", ours.index, prev.index)
        }
        Reason::PrevEntryConflicts { prev, ours } => {
            format!("its log has {ours} instead of {prev}")
        }
        Reason::NotCandidate if kind == MessageKind::PreVoteReply => {
            "it is not running that pre-vote".to_owned()
        }
        Reason::NotCandidate => "it is not a candidate".to_owned(),
        Reason::NotLeader => "it is not the leader".to_owned(),
        Reason::AlreadyMatched(index) => format!("the logs are known to match up to index {index}"),
        Reason::AlreadyBackedUp(index) => format!("it has already backed up past index {index}"),
        Reason::ReceiverIsLeader => "it is itself the leader of this term".to_owned(),
        Reason::LeaderAlive(leader) if leader == server => "it is itself the leader".to_owned(),
        Reason::LeaderAlive(leader) => format!("it recently heard from leader {leader}"),
        Reason::NotAVoter => "it is not a voter".to_owned(),
        Reason::ChunkMissing { .. } => "an earlier chunk is missing".to_owned(),
        Reason::NoSuchRead(round) => format!("no read is waiting for round {round}"),
        Reason::StaleRequest => "the reply rejects a request from an earlier term".to_owned(),
        Reason::LeaseMayHold => "a leader's lease may still be valid".to_owned(),
        Reason::OtherSnapshot(last) => {
            format!("it is no longer sending that chunk of the snapshot up to {last}")
        }
    }
}
