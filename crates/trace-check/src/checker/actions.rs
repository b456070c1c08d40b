//! The state transitions ("actions") that Figure 2 of the paper allows. They operate on server
//! states that are only partly known. `states.rs` uses the actions to decide whether a trace line
//! is possible.
//!
//! Conditions that involve a majority are checked in `rules.rs` instead. `docs/trace-reference.md`
//! lists what the actions allow beyond Figure 2.

use std::rc::Rc;

use crate::model::observation::ObservedRole::{self, Candidate, Follower, Leader};
use crate::model::observation::{
    Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRpc, ObservedState,
};

/// The maximum number of entries kept in an inferred log. When the trace does not report a server's
/// log, the checker infers it from `AppendEntries` requests and keeps only the newest entries.
const MAX_TRACKED_ENTRIES: usize = 256;

/// An inclusive range of possible values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Interval(u64, u64);

impl Interval {
    const ANY: Self = Self(0, u64::MAX);

    fn contains(self, number: u64) -> bool {
        self.covers(Self(number, number))
    }

    fn covers(self, other: Self) -> bool {
        self.0 <= other.0 && other.1 <= self.1
    }

    fn unbounded_above(self) -> Self {
        Self(self.0, u64::MAX)
    }

    fn plus_one(self) -> Self {
        Self(self.0.saturating_add(1), self.1.saturating_add(1))
    }

    /// Narrows the interval to the reported value. Returns false if the value is outside it.
    fn narrow_to(&mut self, reported: Option<u64>) -> bool {
        let Some(reported) = reported else { return true };
        self.contains(reported).then(|| *self = Self(reported, reported)).is_some()
    }

    fn format(self) -> String {
        match self {
            Self(min, max) if min == max => min.to_string(),
            Self(min, u64::MAX) => format!("≥ {min}"),
            Self(min, max) => format!("{min}–{max}"),
        }
    }
}

/// A state that a server may be in. A field is `None` if its value is unknown.
#[derive(Clone, Debug)]
pub(crate) struct PossibleState {
    term: Interval,
    role: ObservedRole,
    vote: Option<Option<Rc<str>>>,
    pub(super) log: Option<Rc<ObservedLog>>,
    commit: Interval,
}

/// One variable of a server's state.
pub(crate) struct StateVariable {
    /// The field's name in a trace line.
    pub(crate) name: &'static str,
    /// Narrows the variable to the reported value. Returns false if the two conflict.
    pub(crate) narrow_to: fn(&mut PossibleState, &ObservedState) -> bool,
    /// Formats the variable as it would appear in a trace line.
    pub(crate) format: fn(&PossibleState) -> String,
}

impl PossibleState {
    pub(crate) const VARIABLES: [StateVariable; 5] = [
        StateVariable {
            name: "term",
            narrow_to: |state, reported| state.term.narrow_to(reported.term),
            format: |state| state.term.format(),
        },
        StateVariable {
            name: "role",
            narrow_to: |state, reported| reported.role.is_none_or(|role| role == state.role),
            format: |state| format!("{:?}", state.role).to_ascii_lowercase(),
        },
        StateVariable {
            name: "votedFor",
            narrow_to: |state, reported| {
                reported.voted_for.as_ref().is_none_or(|it| state.narrow_vote(it.as_deref()))
            },
            format: |state| state.vote.clone().flatten().as_deref().unwrap_or("null").to_owned(),
        },
        StateVariable {
            name: "log",
            narrow_to: |state, reported| {
                reported.log.as_ref().is_none_or(|log| state.narrow_log(log))
            },
            format: |state| state.log.as_deref().map_or_default(ObservedLog::abbreviated),
        },
        StateVariable {
            name: "commit",
            narrow_to: |state, reported| state.commit.narrow_to(reported.commit),
            format: |state| state.commit.format(),
        },
    ];

    /// Returns the possible states of a server about which nothing is known.
    pub(crate) fn any() -> Vec<Self> {
        let (term, commit) = (Interval::ANY, Interval::ANY);
        let any = |role| Self { term, role, vote: None, log: None, commit };
        [Follower, Candidate, Leader].map(any).into()
    }

    /// Returns whether this state is at least as general as `other`, which makes `other` redundant.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        self.role == other.role
            && self.term.covers(other.term)
            && self.commit.covers(other.commit)
            && (self.vote.is_none() || self.vote == other.vote)
            && (self.log.is_none() || self.log == other.log)
    }

    /// Returns whether a server in this state is the leader and its term is known to be `term`.
    pub(crate) fn is_leader_of(&self, term: Option<u64>) -> bool {
        self.role == Leader && term.is_some_and(|term| self.term == Interval(term, term))
    }

    fn narrow_vote(&mut self, reported: Option<&str>) -> bool {
        self.vote.get_or_insert_with(|| reported.map(Rc::from)).as_deref() == reported
    }

    fn narrow_log(&mut self, reported: &Rc<ObservedLog>) -> bool {
        let is_consistent = |known: &ObservedLog| {
            known.last_index() == reported.last_index() && known.agrees_with(reported)
        };
        self.log
            .as_deref()
            .is_none_or(is_consistent)
            .then(|| self.log = Some(reported.clone()))
            .is_some()
    }

    /// Returns whether a server in this state can send the message, and narrows the state to what
    /// the message implies. Unless the trace is complete (reports every step), an outgoing message
    /// may be logged late, after the server has moved to a newer term.
    pub(crate) fn can_send(&mut self, message: &ObservedMessage, is_complete: bool) -> bool {
        let Some(term) = message.term else { return true };
        if self.term.1 > term && !is_complete {
            return true;
        }
        let log = self.log.clone();
        let log_satisfies =
            |predicate: &dyn Fn(&ObservedLog) -> bool| log.as_deref().is_none_or(predicate);
        self.term.narrow_to(Some(term))
            && match &message.rpc {
                ObservedRpc::RequestVote { last } if self.role == Candidate => {
                    log_satisfies(&|log| {
                        last.is_none_or(|it| it.index == log.last_index() && log.has(it))
                    })
                }
                rpc @ ObservedRpc::AppendEntries { commit, .. } if self.role == Leader => {
                    *commit <= Some(self.commit.1)
                        && log_satisfies(&|log| log.has_all_entries_of(rpc))
                }
                ObservedRpc::RequestVote { .. } | ObservedRpc::AppendEntries { .. } => !is_complete,
                ObservedRpc::RequestVoteReply { granted: true } if is_complete => {
                    self.narrow_vote(Some(&message.to))
                }
                ObservedRpc::AppendEntriesReply { success: true, match_index } => {
                    log_satisfies(&|log| *match_index <= Some(log.last_index()))
                }
                _ => true,
            }
    }

    fn with_role(&self, role: ObservedRole) -> Self {
        Self { role, ..self.clone() }
    }

    /// Adopts a newer term and converts to follower, as all servers must (§5.1).
    fn after_adopting_term(&self, term: u64) -> Option<Self> {
        let newer = Interval(term, term);
        (self.term.0 < term).then(|| Self {
            term: newer,
            vote: Some(None),
            ..self.with_role(Follower)
        })
    }

    /// Starts an election: the server increments its term and votes for itself (§5.2).
    fn after_election_timeout(&self, name: &str) -> Option<Self> {
        let (term, vote) = (self.term.plus_one(), Some(Some(name.into())));
        (self.role != Leader).then(|| Self { term, vote, ..self.with_role(Candidate) })
    }

    /// Makes a candidate the leader, as if it had won the election (§5.2).
    fn after_winning_election(&self) -> Option<Self> {
        (self.role == Candidate).then(|| self.with_role(Leader))
    }

    /// Appends the reported entries to a leader's log, provided that they are from its current
    /// term, and allows its commit index to advance (§5.3).
    fn advance_as_leader(&mut self, reported: &ObservedState) {
        let extends = |(known, reported): (&Rc<ObservedLog>, &Rc<ObservedLog>)| {
            let mut new = reported.entries_from(known.last_index() + 1);
            known.last_index() <= reported.last_index()
                && known.agrees_with(reported)
                && new.all(|(_, term)| self.term.contains(term))
        };
        if self.log.as_ref().zip(reported.log.as_ref()).is_none_or(extends) {
            self.log.clone_from(&reported.log);
        }
        self.commit = self.commit.unbounded_above();
    }

    /// Handles a request from the current term by granting the vote or appending the entries (§5.2
    /// to §5.4). Returns `None` if the server is not allowed to do so.
    fn after_request(&self, message: &ObservedMessage) -> Option<Self> {
        let mut next = self.with_role(Follower);
        if self.role == Leader || !next.term.narrow_to(message.term) {
            return None;
        }
        match &message.rpc {
            ObservedRpc::RequestVote { last } => {
                let own_last = self.log.as_ref().and_then(|log| log.last());
                let is_stale = last.is_some() && *last < own_last;
                let grants = self.role == Follower && !is_stale && next.narrow_vote(None);
                grants.then(|| Self { vote: Some(Some(message.from.as_str().into())), ..next })
            }
            ObservedRpc::AppendEntries { .. } => Some(next.after_append_entries(&message.rpc)),
            _ => None,
        }
    }

    /// Rejects an `AppendEntries` whose prevLogTerm conflicts with the log, and deletes entries from
    /// prevLogIndex on. The leader has none of them, so the server may keep as many as it reports.
    fn after_early_truncation(
        &self,
        message: &ObservedMessage,
        reported: &ObservedState,
    ) -> Option<Self> {
        let ObservedRpc::AppendEntries { prev: Some(prev), .. } = message.rpc else { return None };
        let mut log = self.log.as_deref().filter(|log| log.conflicts_with(prev))?.clone();
        let end = reported.log.as_ref().map_or(0, |it| it.last_index() + 1).max(prev.index);
        log.terms.truncate(usize::try_from(end - log.first).ok()?);
        Some(Self { log: Some(log.into()), ..self.after_request(message)? })
    }

    fn after_append_entries(mut self, rpc: &ObservedRpc) -> Self {
        let ObservedRpc::AppendEntries { prev, entries, commit } = rpc else { return self };
        if self.log.as_ref().zip(*prev).is_some_and(|(log, prev)| !log.has(prev)) {
            return self;
        }
        let last_new_index =
            prev.zip(entries.as_ref()).map(|(prev, new)| prev.index + new.len() as u64);
        let max = commit.unwrap_or(u64::MAX).min(last_new_index.unwrap_or(u64::MAX));
        self.commit.1 = self.commit.1.max(max);
        if entries.as_ref().is_none_or(|entries| !entries.is_empty()) {
            let log = self.log.and_then(|log| log.appended(rpc));
            self.log = log.map(|log| log.tail(MAX_TRACKED_ENTRIES).into());
        }
        self
    }
}

/// Advances a server's possible states by one trace line.
pub(crate) struct Stepper<'a> {
    pub(crate) states: &'a mut Vec<PossibleState>,
    pub(crate) line: &'a Observation,
    /// Whether the trace reports every step.
    pub(crate) is_complete: bool,
}

impl Stepper<'_> {
    /// Adds the states that result from an action that may or may not have happened.
    fn add_optional_step(&mut self, action: &dyn Fn(&PossibleState) -> Option<PossibleState>) {
        for nth in 0..self.states.len() {
            let state = &self.states[nth];
            // Terms never decrease, so drop any state whose term already exceeds the reported one.
            let is_worth_keeping = |next: &PossibleState| {
                self.line.state.term.is_none_or(|reported| next.term.0 <= reported)
                    && !state.covers(next)
            };
            let next = action(state).filter(is_worth_keeping);
            self.states.extend(next);
        }
    }

    /// Applies the line's event to the possible states.
    pub(crate) fn take_step(&mut self) {
        let name = &self.line.server;
        match &self.line.event {
            ObservedEvent::Sent(_) | ObservedEvent::Lost(_) => {}
            ObservedEvent::Received(message) => self.receive(message),
            ObservedEvent::Restarted => {
                for state in self.states.iter_mut() {
                    // Some implementations persist the commit index.
                    (state.role, state.commit.0) = (Follower, 0);
                }
            }
            ObservedEvent::TimedOut if self.is_complete => {
                *self.states =
                    self.states.iter().filter_map(|it| it.after_election_timeout(name)).collect();
            }
            // `take_unreported_steps` has already added the states with a higher term. With
            // pre-vote, the server may also become a candidate without leaving its term.
            ObservedEvent::TimedOut => {
                self.add_optional_step(&|state| Some(state.with_role(Candidate)))
            }
            _ if self.is_complete => self.take_internal_steps(),
            _ => {}
        }
    }

    /// Adds the states reachable through steps that the trace may have omitted since the server's
    /// previous line. In general, any step in Figure 2 is possible. But if the trace reports every
    /// `AppendEntries` and the current line is a message or a timeout, we assume that no omitted
    /// step has changed the log.
    pub(crate) fn take_unreported_steps(
        &mut self,
        received: Option<&ObservedMessage>,
        reports_all_appends: bool,
    ) {
        let event = &self.line.event;
        self.allow_any_step(
            reports_all_appends && (event.message().is_some() || *event == ObservedEvent::TimedOut),
        );
        if let Some(message) = received {
            self.receive(message);
        }
    }

    fn allow_any_step(&mut self, keeps_log: bool) {
        for state in self.states.iter_mut() {
            state.commit = state.commit.unbounded_above();
            state.vote.take_if(|vote| vote.is_none());
            state.log.take_if(|_| !keeps_log);
        }
        self.add_optional_step(&|state| {
            let term = state.term.plus_one().unbounded_above();
            Some(PossibleState { term, vote: None, ..state.with_role(Candidate) })
        });
        self.take_internal_steps();
    }

    /// Adds the states that a server can reach without receiving a message. A leader can always
    /// step down, because the implementation may use CheckQuorum.
    fn take_internal_steps(&mut self) {
        self.add_optional_step(&|state| Some(state.with_role(Follower)));
        self.add_optional_step(&PossibleState::after_winning_election);
        self.advance_leaders();
    }

    fn advance_leaders(&mut self) {
        let leaders = self.states.iter_mut().filter(|state| state.role == Leader);
        leaders.for_each(|state| state.advance_as_leader(&self.line.state));
    }

    /// Adds the states that result from handling a message. The current states remain possible,
    /// because ignoring a message is equivalent to the network losing it.
    fn receive(&mut self, message: &ObservedMessage) {
        let Some(term) = message.term.filter(|_| message.rpc.is_in_figure_2()) else {
            // Figure 2 does not define the effect of a snapshot, a pre-vote or a client command.
            return self.allow_any_step(false);
        };
        self.add_optional_step(&|state| state.after_adopting_term(term));
        match message.rpc {
            ObservedRpc::RequestVoteReply { granted: true } => {
                self.add_optional_step(&PossibleState::after_winning_election);
                self.advance_leaders();
            }
            ObservedRpc::AppendEntriesReply { success: true, .. } => {
                let leaders = self.states.iter_mut().filter(|state| state.role == Leader);
                leaders.for_each(|state| state.commit = state.commit.unbounded_above());
            }
            _ => {
                let reported = &self.line.state;
                self.add_optional_step(&|state| state.after_request(message));
                self.add_optional_step(&|state| state.after_early_truncation(message, reported));
            }
        }
    }
}
