//! The checker's knowledge of the servers so far.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::mem::{Discriminant, discriminant};

use crate::observation::{
    ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc, ObservedState, Place,
};
use crate::options::{TraceOption, TraceOptions};
use crate::possible::PossibleStates;
use crate::reason::TraceReason;

/// The checker's knowledge of one server.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownServer {
    /// The last that was told of each part of its state.
    pub(crate) last: ObservedState,
    /// Its state right before the next line: unknown where the line before didn't tell.
    pub(crate) now: ObservedState,
    /// The highest commit index that it ever told: what is committed stays, whatever a crash wipes.
    pub(crate) committed: u64,
    /// Up to where its committed entries have been compared with those of others.
    pub(crate) compared: u64,
    /// The commit index that it told last in its term.
    pub(crate) commit_in_term: Option<u64>,
    /// Whether the trace has seen it enter its term, and so all that it received in it.
    pub(crate) is_term_whole: bool,
    /// Whose votes it has received in its term.
    pub(crate) votes: BTreeSet<String>,
    /// Up to where others are known to hold its log, as they told it in its term; the end of time for those who
    /// accepted without a place.
    pub(crate) matches: BTreeMap<String, u64>,
    /// The last call for votes of each candidate, with its term and the end of its log.
    pub(crate) calls: BTreeMap<String, (u64, Place)>,
    /// When it last restarted its election timer, and with which timeout.
    pub(crate) timer: Option<(f64, f64)>,
    /// The states in which it can be.
    pub(crate) possible: PossibleStates,
}

/// Cluster-wide knowledge, gathered from all servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct CommonKnowledge {
    /// Everybody who has been named.
    pub(crate) names: BTreeSet<String>,
    /// The leader of each term.
    pub(crate) leaders: BTreeMap<u64, String>,
    /// The committed entries by index.
    pub(crate) committed: BTreeMap<u64, CommittedEntry>,
    /// The term of the entry before each, by index and term: equal entries have equal ones before them (§5.3).
    pub(crate) before: HashMap<(u64, u64), u64>,
    /// Whether the trace tells of votes and acceptances that servers received.
    pub(crate) tells_votes: bool,
    pub(crate) tells_matches: bool,
    /// Whether it tells of every step.
    pub(crate) is_complete: bool,
    /// If so, the digests of the messages that were sent, by their kind.
    pub(crate) sent: HashMap<Discriminant<ObservedRpc>, HashSet<u64>>,
    pub(crate) requests: KnownRequests,
    pub(crate) options: TraceOptions,
    pub(crate) line: KnownLine,
}

/// Facts about the line being checked, apart from its step.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownLine {
    /// Its time, if that is a number.
    pub(crate) time: Option<f64>,
    /// The options that its words show.
    pub(crate) shown: Vec<TraceOption>,
    /// Why `raft.tla` refuses it.
    pub(crate) refusal: Option<TraceReason>,
}

/// The clients' commands and reads, by request id.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownRequests {
    /// At which index each command has taken effect, and which one at each index.
    pub(crate) indexes: BTreeMap<String, u64>,
    pub(crate) commands: BTreeMap<u64, String>,
    /// The highest index from which a client has been answered, and what that was when each read first came.
    answered: u64,
    pub(crate) reads: BTreeMap<String, u64>,
}

impl KnownRequests {
    fn hear_of(&mut self, event: &ObservedEvent) {
        match event {
            ObservedEvent::Applied(request, index) => {
                self.indexes.entry(request.clone()).or_insert(*index);
                self.commands.entry(*index).or_insert_with(|| request.clone());
            }
            ObservedEvent::Asked(request) => {
                self.reads.entry(request.clone()).or_insert(self.answered);
            }
            ObservedEvent::Answered(_, index) => self.answered = self.answered.max(*index),
            _ => {}
        }
    }
}

/// An entry that somebody has committed.
#[derive(Clone, Debug)]
pub(crate) struct CommittedEntry {
    /// Its term.
    pub(crate) term: u64,
    /// The first server to report it committed, and that server's term then.
    pub(crate) by: String,
    pub(crate) in_term: u64,
}

/// A step of a server, with what was known before it.
pub(crate) struct ObservedStep<'a> {
    pub(crate) server: &'a str,
    pub(crate) event: &'a ObservedEvent,
    pub(crate) before: &'a KnownServer,
    pub(crate) after: &'a ObservedState,
    pub(crate) change: LogChange,
    pub(crate) common: &'a CommonKnowledge,
    /// The expected behavior, if no action of Figure 2 explains this step.
    pub(crate) unexplained: Option<TraceReason>,
    /// The other servers, by name.
    pub(crate) others: &'a BTreeMap<String, Box<KnownServer>>,
}

impl ObservedStep<'_> {
    /// The term afterwards. Where no line tells it, it may be a new one.
    pub(crate) fn term(&self) -> Option<u64> {
        self.after.term
    }

    /// Whether the server is in the term that it was in before.
    pub(crate) fn is_in_its_term(&self) -> bool {
        self.term().is_some() && self.term() == self.before.last.term
    }

    pub(crate) fn led(&self) -> bool {
        self.before.last.role == Some(ObservedRole::Leader) && self.is_in_its_term()
    }

    pub(crate) fn leads(&self) -> bool {
        self.after.role == Some(ObservedRole::Leader)
    }

    /// Whether it leads the term in which it was last told to stand.
    pub(crate) fn wins(&self) -> bool {
        self.leads()
            && self.is_in_its_term()
            && self.before.last.role == Some(ObservedRole::Candidate)
    }

    /// Whether the members are known before it or after it, and the server is none of them.
    pub(crate) fn is_outsider(&self) -> bool {
        [&self.before.last.members, &self.after.members]
            .iter()
            .any(|sets| !sets.is_empty() && !sets.iter().any(|set| set.contains(self.server)))
    }

    pub(crate) fn received(&self) -> Option<&ObservedMessage> {
        match self.event {
            ObservedEvent::Received(message) => Some(message),
            _ => None,
        }
    }

    /// Whether these servers and the one that acts are a majority, of each set during joint consensus.
    pub(crate) fn is_majority<'a>(&self, others: impl Iterator<Item = &'a String> + Clone) -> bool {
        let members = [&self.after.members, &self.before.last.members];
        let members = members
            .into_iter()
            .find(|it| !it.is_empty())
            .map_or_else(|| std::slice::from_ref(&self.common.names), |members| &members[..]);
        members.iter().all(|members| {
            let agrees =
                |name: &&String| *name == self.server || others.clone().any(|it| it == *name);
            members.iter().filter(agrees).count() * 2 > members.len()
        })
    }
}

/// How a log differs from what was last told of it.
#[derive(Clone, Copy, Default)]
pub(crate) struct LogChange {
    /// The first entry that has gone.
    pub(crate) lost: Option<u64>,
    /// From where on its entries are new.
    pub(crate) first_new: u64,
}

impl KnownServer {
    /// Votes and acceptances belong to a term: they are counted anew where a line leads into another one.
    pub(crate) fn enter_term(&mut self, term: Option<u64>, event: &ObservedEvent) {
        let stands = *event == ObservedEvent::TimedOut;
        if stands || term.is_some() && term != self.last.term {
            // A term that is told only now may have begun some lines ago.
            let is_seen = self.now.term.is_some() && self.now.term < term;
            self.votes.clear();
            self.matches.clear();
            self.commit_in_term = None;
            self.is_term_whole = stands || is_seen;
        }
    }

    /// Records a received message. `term` is the receiver's term afterwards, if reported.
    pub(crate) fn receive(&mut self, message: &ObservedMessage, term: Option<u64>) {
        let is_of_its_term = message.term.is_none() || message.term == term.or(self.last.term);
        match &message.rpc {
            ObservedRpc::RequestVote { last: Some(last) } => {
                let call = (message.term.unwrap_or_default(), *last);
                self.calls.insert(message.from.clone(), call);
            }
            ObservedRpc::RequestVoteReply { granted: true } if is_of_its_term => {
                self.votes.insert(message.from.clone());
            }
            ObservedRpc::AppendEntriesReply { success: true, match_index } if is_of_its_term => {
                let known = self.matches.entry(message.from.clone()).or_default();
                *known = match_index.unwrap_or(u64::MAX).max(*known);
            }
            _ => {}
        }
    }

    /// Forgets the state that a crash wipes: all but term, vote and log (Figure 2).
    pub(crate) fn restart(&mut self) {
        self.last.wipe();
        self.now.wipe();
        self.timer = None;
        self.votes.clear();
        self.matches.clear();
    }

    /// For how long it has been waiting and with which timeout, if that is over twice: real timers are a little late.
    pub(crate) fn overdue(&self, time: Option<f64>) -> Option<(f64, f64)> {
        let (since, timeout) = self.timer?;
        Some((time? - since, timeout)).filter(|(waited, _)| *waited > 2.0 * timeout)
    }

    /// Follows its election timer through a line that it has learned. A leader has none, nor has who has crashed.
    pub(crate) fn follow_timer(&mut self, event: &ObservedEvent, time: Option<f64>) {
        let timeout = self.last.new_timeout.as_ref();
        if timeout.is_some() || self.overdue(time).is_some() {
            self.timer = time.zip(timeout.and_then(|timeout| timeout.parse().ok()));
        }
        let may_lead = self.last.role.is_none_or(|role| role == ObservedRole::Leader);
        self.timer.take_if(|_| may_lead || *event == ObservedEvent::Crashed);
    }

    pub(crate) fn learn(&mut self, state: &ObservedState, is_unchanged: bool) {
        self.last.learn(state);
        self.commit_in_term = state.commit.or(self.commit_in_term);
        self.committed = self.committed.max(state.commit.unwrap_or_default());
        if let Some(log) = &state.log {
            self.compared = self.compared.max(self.committed.min(log.last_index()));
        }
        if !is_unchanged || state.log.is_some() {
            let (voted_for, log) = (state.voted_for.clone(), state.log.clone());
            let ObservedState { term, role, commit, .. } = *state;
            self.now =
                ObservedState { term, role, voted_for, log, commit, ..ObservedState::default() };
        }
    }
}

impl CommonKnowledge {
    pub(crate) fn hear_of(&mut self, server: &str, event: &ObservedEvent) {
        let mut name = |name: &str| {
            if !self.names.contains(name) {
                self.names.insert(name.to_owned());
            }
        };
        name(server);
        // What is no message of Raft may come from a client.
        if let Some(message) = event.message()
            && message.rpc != ObservedRpc::Other
        {
            name(&message.from);
            name(&message.to);
        }
        self.requests.hear_of(event);
        if let (ObservedEvent::Sent(message), true) = (event, self.is_complete) {
            self.send(message);
        }
        if let ObservedEvent::Received(message) = event {
            self.tells_votes |= matches!(message.rpc, ObservedRpc::RequestVoteReply { .. });
            self.tells_matches |= matches!(message.rpc, ObservedRpc::AppendEntriesReply { .. });
        }
    }

    /// A message can be received from now on.
    pub(crate) fn send(&mut self, message: &ObservedMessage) {
        self.sent.entry(discriminant(&message.rpc)).or_default().insert(message.digest());
    }

    /// Keeps what a server says for the others to be compared with; the first who says something counts.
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
        if state.role == Some(ObservedRole::Leader) {
            self.leaders.entry(term).or_insert_with(|| server.to_owned());
        }
        let Some(log) = &state.log else {
            return;
        };
        for (index, entry) in change.new_entries(log) {
            if let Some(previous) = log.term_at(index - 1) {
                self.before.entry((index, entry)).or_insert(previous);
            }
        }
        for (index, entry) in newly_committed(before, state) {
            self.committed.entry(index).or_insert_with(|| CommittedEntry {
                term: entry,
                by: server.to_owned(),
                in_term: term,
            });
        }
    }
}

impl LogChange {
    pub(crate) fn between(before: Option<&ObservedLog>, after: Option<&ObservedLog>) -> Self {
        let Some((before, after)) = before.zip(after) else {
            return Self::default();
        };
        let lost = before.first_lost(after);
        Self { lost, first_new: lost.unwrap_or(before.last_index() + 1) }
    }

    /// The entries of the log afterwards that the server didn't have before: index and term.
    pub(crate) fn new_entries(self, log: &ObservedLog) -> impl Iterator<Item = (u64, u64)> {
        log.entries_from(self.first_new)
    }
}

/// The committed entries of a server that have not been compared with those of others yet: index and term.
pub(crate) fn newly_committed<'a>(
    before: &KnownServer,
    after: &'a ObservedState,
) -> impl Iterator<Item = (u64, u64)> + use<'a> {
    let first = before.compared + 1;
    let last = before.committed.max(after.commit.unwrap_or_default());
    let entries = after.log.iter().flat_map(move |log| log.entries_from(first));
    entries.take_while(move |(index, _)| *index <= last)
}
