//! Localized descriptions of a trace's events, state changes and messages. Most of the functions
//! describe a step, which is a trace line together with the state of every server after that
//! line.

use std::ops::RangeInclusive;

use text::{Arg, Key, Texts, key};

use super::change::StateChange;
use super::compare::TraceDifference;
use super::run::ObservedRun;
use super::step::ObservedStep;
use crate::checker::report::TraceRun;
use crate::model::observation::{
    FinalState, ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc, ObservedState,
};

impl ObservedStep {
    /// Describes the event in a sentence.
    #[must_use]
    pub fn sentence(&self, texts: &Texts) -> String {
        let format = |key: Key, args: &[(&'static str, Arg)]| {
            texts.with(key, &[args, &[("server", self.server.as_str().into())]].concat())
        };
        let format_request = |key: Key, request: &str, entry: u64| {
            format(key, &[("request", request.into()), ("entry", entry.into())])
        };
        match &self.event {
            ObservedEvent::TimedOut => format(key!("trace-event-candidate"), &[]),
            ObservedEvent::Restarted => format(key!("trace-event-restart"), &[]),
            ObservedEvent::Sent(message) => {
                let args = [("other", message.to.as_str().into()), message_arg(message, texts)];
                format(key!("trace-event-sent"), &args)
            }
            ObservedEvent::Received(message) => {
                let args = [("other", message.from.as_str().into()), message_arg(message, texts)];
                format(key!("trace-event-received"), &args)
            }
            ObservedEvent::Lost(message) => {
                let (from, to) = (message.from.as_str().into(), message.to.as_str().into());
                format(
                    key!("trace-event-lost"),
                    &[("from", from), ("other", to), message_arg(message, texts)],
                )
            }
            ObservedEvent::Crashed => format(key!("trace-event-crash"), &[]),
            ObservedEvent::Applied(id, index) => {
                format_request(key!("trace-event-applied"), id, *index)
            }
            ObservedEvent::ReadReceived(id) => {
                format_request(key!("trace-event-read-received"), id, 0)
            }
            ObservedEvent::Answered(id, index) => {
                format_request(key!("trace-event-answered"), id, *index)
            }
            ObservedEvent::FreeText { text, .. } => format!("{}: {text}", self.server),
            ObservedEvent::Other => {
                let change = self.change();
                let after = self.state(&self.server);
                if self.became_leader() {
                    match after.and_then(|state| state.term) {
                        Some(term) => format(key!("trace-event-leader"), &[("term", term.into())]),
                        None => format(key!("trace-event-leader-no-term"), &[]),
                    }
                } else if let Some(appended) = change.written {
                    format(key!("trace-event-append"), &[("last", (*appended.end()).into())])
                } else if change.commit
                    && let Some(commit) = after.and_then(|state| state.commit)
                {
                    format(key!("trace-event-commit"), &[("commit", commit.into())])
                } else {
                    format(key!("trace-event-state"), &[])
                }
            }
        }
    }

    /// Returns the catalog key of the Raft rule that explains this step, if the line reveals which
    /// rule applied.
    #[must_use]
    pub fn rule_key(&self) -> Option<Key> {
        let (after, change) = (self.state(&self.server)?, self.change());
        let is_leader = after.role == Some(ObservedRole::Leader);
        Some(match &self.event {
            ObservedEvent::TimedOut => key!("trace-why-election"),
            ObservedEvent::Received(it) if self.granted == Some(false) => {
                rejection_reason(it, after)?
            }
            _ if self.became_leader() => key!("trace-rule-majority-elects"),
            ObservedEvent::Received(_)
                if change.vote && self.granted == Some(true) && self.is_vote_request() =>
            {
                key!("trace-why-votes")
            }
            ObservedEvent::Received(_) if change.term => key!("trace-rule-newer-term-is-taken"),
            ObservedEvent::Received(_) if change.truncated.is_some() => {
                key!("trace-rule-append-entries")
            }
            _ if change.commit && is_leader => key!("trace-rule-majority-commits"),
            ObservedEvent::Received(_) if change.commit => key!("trace-rule-follower-commit"),
            _ => return None,
        })
    }

    fn is_vote_request(&self) -> bool {
        self.message().is_some_and(|it| matches!(it.rpc, ObservedRpc::RequestVote { .. }))
    }

    /// Describes each change to the server's state in a few words.
    #[must_use]
    pub fn changes(&self, texts: &Texts) -> Vec<String> {
        let is_lost = matches!(self.event, ObservedEvent::Lost(_));
        let Some(after) = self.state(&self.server).filter(|_| !is_lost) else {
            return Vec::new();
        };
        let (before, change) = (&self.before, self.change());
        let from_to = |key: Key, before: Option<u64>, after: Option<u64>| {
            let number = |value| number_arg(value, texts);
            texts.with(key, &[("before", number(before)), ("after", number(after))])
        };
        let entries = |key: Key, entries: &RangeInclusive<u64>| {
            let (first, last) = (*entries.start(), *entries.end());
            let args = [
                ("first", first.into()),
                ("last", last.into()),
                ("count", (last - first + 1).into()),
            ];
            texts.with(key, &args)
        };
        let removal = match self.event {
            ObservedEvent::Restarted => key!("trace-lost"),
            _ => key!("trace-truncated"),
        };
        // A granted vote is already shown as the message's outcome.
        let votes = change.vote && self.granted != Some(true);
        let next: Vec<_> =
            after.next_index.iter().map(|(to, next)| format!("nextIndex[{to}] = {next}")).collect();
        let timer = |timeout: &str| texts.with(key!("trace-timer"), &[("timeout", timeout.into())]);
        let parts = [
            change.term.then(|| from_to(key!("trace-term"), before.term, after.term)),
            after.role.filter(|_| change.role).map(|role| texts.get(role_key(role))),
            votes.then(|| describe_vote(after, texts)),
            change.truncated.as_ref().map(|truncated| entries(removal, truncated)),
            change.written.as_ref().map(|appended| entries(key!("trace-appended"), appended)),
            change.commit.then(|| from_to(key!("trace-commit"), before.commit, after.commit)),
            (!next.is_empty()).then(|| next.join(", ")),
            after.new_timeout.as_deref().map(timer),
        ];
        parts.into_iter().flatten().collect()
    }

    /// Compares this step with the same server's step in another trace, and describes each
    /// difference in a few words.
    fn differences(&self, other: &Self, texts: &Texts) -> Vec<String> {
        let states = self.state(&self.server).zip(other.state(&self.server));
        let Some((ours, theirs)) = states else {
            return Vec::new();
        };
        let change = StateChange::between(theirs, ours);
        let number = |key: Key, name: &'static str, value: Option<u64>| {
            texts.with(key, &[(name, number_arg(value, texts))])
        };
        let detail = |step: &Self| step.message().map(|message| message.detail(texts));
        let first =
            [&change.truncated, &change.written].into_iter().flatten().map(|it| *it.start());
        let parts = [
            detail(self).filter(|ours| detail(other).as_ref() != Some(ours)),
            change.term.then(|| number(key!("diagram-term"), "term", ours.term)),
            ours.role.filter(|_| change.role).map(|role| texts.get(role_key(role))),
            change.vote.then(|| describe_vote(ours, texts)),
            first.min().map(|entry| describe_entry(ours, entry, texts)),
            change.commit.then(|| number(key!("diagram-commit"), "index", ours.commit)),
        ];
        parts.into_iter().flatten().collect()
    }
}

impl ObservedRun {
    /// Describes a difference between two traces. Returns two pairs, one for this trace and one for
    /// `other`. Each pair holds the step at which the traces differ and a description of that
    /// step. The two descriptions can be identical, because they do not mention every detail.
    #[must_use]
    pub fn describe_difference(
        &self,
        other: &Self,
        difference: &TraceDifference,
        texts: &Texts,
    ) -> [(Option<ObservedStep>, String); 2] {
        let positions = [(self, difference.here), (other, difference.there)];
        let steps = positions.map(|(run, position)| position.and_then(|position| run.at(position)));
        let describe = |ours: &Option<ObservedStep>, other: &Option<ObservedStep>| {
            let Some(ours) = ours else {
                let server = ("server", difference.server.as_str().into());
                return texts.with(key!("trace-silent"), &[server]);
            };
            let sentence = ours.sentence(texts);
            let similar = other.as_ref().filter(|other| other.sentence(texts) == sentence);
            match similar.map(|other| ours.differences(other, texts).join(", ")) {
                Some(differences) if !differences.is_empty() => {
                    format!("{sentence}: {differences}")
                }
                _ => sentence,
            }
        };
        let [our_step, their_step] = &steps;
        let (ours, theirs) = (describe(our_step, their_step), describe(their_step, our_step));
        let [our_step, their_step] = steps;
        [(our_step, ours), (their_step, theirs)]
    }
}

impl TraceRun {
    /// Describes each server's last known state if the test failed without a violation. Returns
    /// nothing for any other run.
    #[must_use]
    pub fn describe_final_states(&self, texts: &Texts) -> Vec<String> {
        let unknown = || Arg::from(texts.get(key!("trace-not-logged")));
        let number = |value| number_arg(value, texts);
        let describe = |(name, state): &(String, FinalState)| {
            let args = [
                ("server", name.as_str().into()),
                ("role", state.role.map_or_else(unknown, |it| texts.get(role_key(it)).into())),
                ("term", number(state.term)),
                ("last", number(state.last_index)),
                ("commit", number(state.commit)),
                ("applied", number(state.applied)),
            ];
            texts.with(key!("trace-final-state"), &args)
        };
        self.final_states.iter().map(describe).collect()
    }
}

/// Returns a number for a text, or the words "not logged" if it is unknown.
fn number_arg(value: Option<u64>, texts: &Texts) -> Arg {
    value.map_or_else(|| texts.get(key!("trace-not-logged")).into(), Arg::from)
}

/// Returns the catalog key of the text that explains why a server rejected a request. Returns
/// `None` if the server's state does not reveal the reason.
fn rejection_reason(message: &ObservedMessage, state: &ObservedState) -> Option<Key> {
    let last_entry = state.log.as_ref().and_then(|log| log.last());
    match message.rpc {
        _ if message.term? < state.term? => Some(key!("trace-why-old")),
        _ if message.term > state.term => None,
        ObservedRpc::AppendEntries { .. } => Some(key!("trace-why-gap")),
        _ if matches!(state.voted_for, Some(Some(_))) => Some(key!("trace-rule-vote-once")),
        ObservedRpc::RequestVote { last } if last? < last_entry? => {
            Some(key!("trace-rule-up-to-date-vote"))
        }
        _ => None,
    }
}

/// Describes the log entry at index `entry`, or says that the log has no such entry.
fn describe_entry(state: &ObservedState, entry: u64, texts: &Texts) -> String {
    let term = state.log.as_ref().and_then(|log| log.term_at(entry));
    let entry = ("entry", entry.into());
    match term {
        Some(term) => texts.with(key!("trace-has-entry"), &[entry, ("term", term.into())]),
        None => texts.with(key!("trace-has-no-entry"), &[entry]),
    }
}

impl ObservedMessage {
    /// Returns the catalog key of the message's title. For a reply, also returns whether the
    /// request succeeded.
    #[must_use]
    pub fn title(&self) -> (Key, Option<bool>) {
        match &self.rpc {
            ObservedRpc::RequestVote { .. } => (key!("message-request-vote"), None),
            ObservedRpc::AppendEntries { .. } => (key!("message-append-entries"), None),
            ObservedRpc::RequestVoteReply { granted: true } => {
                (key!("message-vote-granted"), Some(true))
            }
            ObservedRpc::RequestVoteReply { .. } => (key!("message-vote-rejected"), Some(false)),
            ObservedRpc::AppendEntriesReply { success: true, .. } => {
                (key!("message-accepted"), Some(true))
            }
            ObservedRpc::AppendEntriesReply { .. } => (key!("message-rejected"), Some(false)),
            ObservedRpc::InstallSnapshot(_)
            | ObservedRpc::InstallSnapshotReply
            | ObservedRpc::Other => (key!("trace-message"), None),
        }
    }

    /// Returns a summary of the message's main fields.
    #[must_use]
    pub fn detail(&self, texts: &Texts) -> String {
        let Some(term) = self.term else {
            return String::new();
        };
        let term = texts.with(key!("message-term"), &[("term", term.into())]);
        match &self.rpc {
            ObservedRpc::RequestVote { last: Some(last) } => {
                format!("{term}, lastLogIndex {}, lastLogTerm {}", last.index, last.term)
            }
            ObservedRpc::AppendEntries { prev: Some(prev), commit: Some(commit), .. } => format!(
                "{term}, prevLogIndex {}, prevLogTerm {}, leaderCommit {commit}",
                prev.index, prev.term
            ),
            ObservedRpc::AppendEntriesReply { success: true, match_index: Some(index) } => {
                format!("{term}, matchIndex {index}")
            }
            _ => term,
        }
    }
}

/// Returns the catalog key of a role's name.
#[must_use]
pub fn role_key(role: ObservedRole) -> Key {
    match role {
        ObservedRole::Follower => key!("role-follower"),
        ObservedRole::Candidate => key!("role-candidate"),
        ObservedRole::Leader => key!("role-leader"),
    }
}

/// Describes a server's vote.
#[must_use]
pub fn describe_vote(state: &ObservedState, texts: &Texts) -> String {
    let voted = |name: &str| texts.with(key!("card-voted"), &[("server", name.into())]);
    match &state.voted_for {
        None => voted("?"),
        Some(None) => texts.get(key!("card-voted-nobody")),
        Some(Some(other)) => voted(other),
    }
}

/// Returns the `message` argument for a sentence about this message.
fn message_arg(message: &ObservedMessage, texts: &Texts) -> (&'static str, Arg) {
    let name = match &message.rpc {
        ObservedRpc::RequestVote { .. } => texts.get(key!("message-request-vote")),
        ObservedRpc::AppendEntries { .. } => texts.get(key!("message-append-entries")),
        ObservedRpc::RequestVoteReply { granted: true } => texts.get(key!("trace-vote")),
        ObservedRpc::AppendEntriesReply { success: true, .. } => texts.get(key!("trace-success")),
        ObservedRpc::RequestVoteReply { .. } | ObservedRpc::AppendEntriesReply { .. } => {
            texts.get(key!("trace-rejection"))
        }
        ObservedRpc::InstallSnapshot(_)
        | ObservedRpc::InstallSnapshotReply
        | ObservedRpc::Other => texts.get(key!("trace-message")),
    };
    let Some(term) = message.term else {
        return ("message", name.into());
    };
    let args = [("message", name.into()), ("term", term.into())];
    ("message", texts.with(key!("trace-of-term"), &args).into())
}
