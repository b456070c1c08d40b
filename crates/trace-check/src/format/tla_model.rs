//! Replays the output of `raft-workshop trace` against `raft.tla`, Ongaro's TLA+ specification. The
//! specification is stricter than Figure 2: it determines the initial state, the next message that
//! a leader sends, how far a leader commits and how many times a message can be delivered. The
//! check that a new leader has a majority of the votes is in `rules.rs`, not here.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

use serde::Deserialize;
use text::key;

use crate::model::observation::ObservedRole::{self, Candidate, Follower, Leader};
use crate::model::observation::{
    Observation, ObservedEntryId, ObservedLog, ObservedMessage, ObservedRpc, ObservedState,
};
use crate::model::reason::TraceReason;

/// The `raft.tla` action that a trace line reports. `docs/tla-export.md` documents how these names map
/// to the specification's actions.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
pub(super) enum TlaAction {
    Timeout,
    Send,
    Recv,
    Drop,
    Dup,
    BecomeLeader,
    Commit,
    Propose,
    Restart,
}

/// The variables of the specification.
#[derive(Default)]
pub(super) struct Specification {
    /// The servers seen so far. The trace does not state the cluster size.
    servers: BTreeMap<String, ModelServer>,
    /// The number of in-flight copies of each message, keyed by the message's digest.
    messages: HashMap<u64, usize>,
}

struct ModelServer {
    term: u64,
    role: ObservedRole,
    vote: Option<String>,
    log: Rc<ObservedLog>,
    commit: u64,
    votes_responded: BTreeSet<String>,
    /// nextIndex − 1 for each follower. For a follower that is not in the map, the value is
    /// `last_index_at_election`.
    prev_index: BTreeMap<String, u64>,
    /// The server's last log index when it became leader.
    last_index_at_election: u64,
    match_index: BTreeMap<String, u64>,
}

/// Rejects a step unless its enabling condition holds. `condition` is in TLA+ syntax.
fn guard(holds: bool, condition: &str) -> Result<(), TraceReason> {
    holds
        .then_some(())
        .ok_or_else(|| TraceReason::new(key!("trace-tla-disabled")).with("condition", condition))
}

/// Rejects a step if the reported value of a field differs from the expected value.
fn expect<T: PartialEq>(
    field: &str,
    [reported, expected]: [T; 2],
    format: fn(T) -> String,
) -> Result<(), TraceReason> {
    if reported == expected {
        return Ok(());
    }
    let reason = TraceReason::new(key!("trace-tla-differs")).with("field", field);
    Err(reason.with("actual", format(reported)).with("expected", format(expected)))
}

fn expect_number(field: &str, reported: u64, expected: u64) -> Result<(), TraceReason> {
    expect(field, [reported, expected], |number| number.to_string())
}

impl Specification {
    /// Applies a trace line to the specification's variables. The server then takes on the state
    /// that the line reports, even if the specification rejects the line.
    pub(super) fn apply(
        &mut self,
        action: TlaAction,
        step: &Observation,
        reply: Option<&ObservedMessage>,
    ) -> Result<(), TraceReason> {
        let message = step.event.message();
        for name in message.iter().map(|it| &it.to).chain([&step.server]) {
            if !self.servers.contains_key(name) {
                self.servers.insert(name.clone(), ModelServer::init());
            }
        }
        let updated = message.map_or(Ok(()), |message| self.update_bag(action, message));
        reply.map_or(Ok(()), |reply| self.update_bag(TlaAction::Send, reply))?;
        let count = self.servers.len();
        let Some(server) = self.servers.get_mut(&step.server) else { return updated };
        let result = match (action, message) {
            (TlaAction::Send, Some(message)) => server.send(message),
            (TlaAction::Recv, Some(message)) => server.receive(message),
            _ => server.apply_local(action, &step.server, count),
        };
        updated.and(result).and(server.adopt_reported(&step.state))
    }

    /// Adds a message to the specification's bag of in-flight messages, or removes one copy.
    fn update_bag(
        &mut self,
        action: TlaAction,
        message: &ObservedMessage,
    ) -> Result<(), TraceReason> {
        let digest = message.digest();
        let count = self.messages.remove(&digest).unwrap_or_default();
        guard(count > 0 || action == TlaAction::Send, "messages[m] > 0")?;
        let count =
            if matches!(action, TlaAction::Send | TlaAction::Dup) { count + 1 } else { count - 1 };
        self.messages.extend((count > 0).then_some((digest, count)));
        Ok(())
    }
}

impl ModelServer {
    fn init() -> Self {
        Self {
            term: 1,
            role: Follower,
            vote: None,
            log: ObservedLog { first: 1, terms: Vec::new() }.into(),
            commit: 0,
            votes_responded: BTreeSet::new(),
            prev_index: BTreeMap::new(),
            last_index_at_election: 0,
            match_index: BTreeMap::new(),
        }
    }

    /// Applies an action that involves no message, in a cluster of `servers` servers.
    fn apply_local(
        &mut self,
        action: TlaAction,
        name: &str,
        servers: usize,
    ) -> Result<(), TraceReason> {
        match action {
            TlaAction::Restart => (self.role, self.commit) = (Follower, 0),
            TlaAction::Timeout => {
                self.votes_responded.clear();
                guard(self.role != Leader, "state[i] /= Leader")?;
                (self.role, self.vote) = (Candidate, Some(name.to_owned()));
                self.term = self.term.saturating_add(1);
            }
            TlaAction::BecomeLeader => {
                guard(self.role == Candidate, "state[i] = Candidate")?;
                (self.role, self.last_index_at_election) = (Leader, self.log.last_index());
                self.prev_index.clear();
                self.match_index.clear();
            }
            TlaAction::Propose => {
                guard(self.role == Leader, "state[i] = Leader")?;
                Rc::make_mut(&mut self.log).terms.push(self.term);
            }
            TlaAction::Commit => {
                guard(self.role == Leader, "state[i] = Leader")?;
                let mut indexes: Vec<u64> =
                    self.match_index.values().copied().chain([self.log.last_index()]).collect();
                indexes.sort_unstable();
                let agreed = indexes.into_iter().nth_back(servers / 2);
                let agreed = agreed.filter(|index| self.log.term_at(*index) == Some(self.term));
                self.commit = self.commit.max(agreed.unwrap_or_default());
            }
            TlaAction::Send | TlaAction::Recv | TlaAction::Drop | TlaAction::Dup => {}
        }
        Ok(())
    }

    /// Checks that the specification allows sending this request. In addition, `actions.rs` checks
    /// the request against the sender's term, role and log.
    fn send(&mut self, message: &ObservedMessage) -> Result<(), TraceReason> {
        guard(message.from != message.to, "i /= j")?;
        match &message.rpc {
            ObservedRpc::RequestVote { last } => {
                guard(!self.votes_responded.contains(&message.to), r"j \notin votesResponded[i]")?;
                guard(*last == self.log.last(), "mlastLogTerm = LastTerm(log[i])")
            }
            ObservedRpc::AppendEntries {
                prev: Some(ObservedEntryId { index, term }),
                entries: Some(entries),
                commit: Some(commit),
            } => {
                let expected = self.prev_index.insert(message.to.clone(), *index);
                expect_number(
                    "prevIndex",
                    *index,
                    expected.unwrap_or(self.last_index_at_election),
                )?;
                expect_number("prevTerm", *term, self.log.term_at(*index).unwrap_or_default())?;
                let next = self.log.term_at(index + 1);
                expect("entries", [entries, next.as_slice()], |terms| format!("{terms:?}"))?;
                expect_number("commit", *commit, self.commit.min(index + entries.len() as u64))
            }
            _ => guard(false, r"RequestVote(i, j) \/ AppendEntries(i, j)"),
        }
    }

    /// Handles a message. The specification splits `Receive` into several actions, such as updating
    /// the term and then handling the request. This function applies all of them in one step.
    fn receive(&mut self, message: &ObservedMessage) -> Result<(), TraceReason> {
        let (term, from) = (message.term.unwrap_or_default(), || message.from.clone());
        if term > self.term {
            (self.term, self.role, self.vote) = (term, Follower, None);
        }
        match &message.rpc {
            _ if term < self.term => {}
            ObservedRpc::RequestVote { last } if *last >= self.log.last() => {
                self.vote.get_or_insert_with(from);
            }
            ObservedRpc::RequestVoteReply { .. } => {
                self.votes_responded.insert(from());
            }
            rpc @ ObservedRpc::AppendEntries { prev: Some(prev), commit: Some(commit), .. } => {
                guard(self.role != Leader, "state[i] /= Leader")?;
                self.role = Follower;
                if let Some(log) = self.log.appended(rpc).filter(|_| self.log.has(*prev)) {
                    // The specification lets the commit index decrease here. Figure 2 does not.
                    (self.log, self.commit) = (log.into(), self.commit.max(*commit));
                }
            }
            ObservedRpc::AppendEntriesReply { success: true, match_index: Some(index) } => {
                self.prev_index.insert(from(), *index);
                self.match_index.insert(from(), *index);
            }
            ObservedRpc::AppendEntriesReply { .. } => {
                let prev = self.prev_index.entry(from()).or_insert(self.last_index_at_election);
                *prev = prev.saturating_sub(1);
            }
            _ => {}
        }
        Ok(())
    }

    /// Replaces the server's state with the one that the trace line reports, if any. Returns an
    /// error if the two states differed.
    fn adopt_reported(&mut self, reported: &ObservedState) -> Result<(), TraceReason> {
        let (Some(term), Some(role), Some(vote), Some(log), Some(commit)) =
            (reported.term, reported.role, &reported.voted_for, &reported.log, reported.commit)
        else {
            return Ok(());
        };
        let same = expect_number("term", term, self.term)
            .and(expect("role", [role, self.role], |it| format!("{it:?}").to_ascii_lowercase()))
            .and(expect("voted", [vote, &self.vote], |it| it.as_deref().unwrap_or("nil").into()))
            .and(expect("log", [&**log, &self.log], ObservedLog::abbreviated))
            .and(expect_number("commit", commit, self.commit));
        (self.term, self.role, self.commit) = (term, role, commit);
        (self.vote, self.log) = (vote.clone(), log.clone());
        same
    }
}
