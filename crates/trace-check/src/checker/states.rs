//! Tracks the set of states that a server may be in, since a trace reports only part of its state.
//! For each line, the checker applies the actions of Figure 2 to every state in the set and keeps
//! the results that match the line. If no state is left, the line violates Figure 2.

use std::collections::BTreeSet;

use text::key;

use super::actions::{PossibleState, Stepper};
use crate::model::observation::{
    Observation, ObservedEvent, ObservedMessage, ObservedRpc, ObservedState,
};
use crate::model::reason::TraceReason;

/// The maximum number of possible states tracked per server. If there are more, the checker
/// discards them and starts over from the state that the current line reports.
pub const MAX_STATES: usize = 64;

/// The maximum number of expected values listed in a violation message.
const MAX_LISTED_VALUES: usize = 4;

/// The states of a server that are consistent with all its lines.
#[derive(Clone, Debug)]
pub(crate) struct PossibleStates {
    states: Vec<PossibleState>,
    /// The last received message. Its effects may show up only on the next line, because many
    /// implementations log a message before they handle it.
    received: Option<ObservedMessage>,
    /// Whether the server has reported receiving an `AppendEntries`. If so, we assume that it
    /// reports every change to its log.
    reports_appends: bool,
    /// The highest term of any `AppendEntries` that the server has received. Some other server must
    /// be the leader of that term.
    followed_term: Option<u64>,
}

impl Default for PossibleStates {
    fn default() -> Self {
        Self {
            states: PossibleState::any(),
            received: None,
            reports_appends: false,
            followed_term: None,
        }
    }
}

impl PossibleStates {
    pub(crate) fn count(&self) -> usize {
        self.states.len()
    }

    /// Returns whether the last received message may have carried the entry at `index`.
    pub(crate) fn may_have_received(&self, index: u64) -> bool {
        let Some(ObservedRpc::AppendEntries { prev, entries, .. }) =
            self.received.as_ref().map(|it| &it.rpc)
        else {
            return false;
        };
        prev.zip(entries.as_ref()).is_none_or(|(prev, new)| {
            (prev.index + 1..=prev.index + new.len() as u64).contains(&index)
        })
    }

    /// Advances the states by one line. Unless the trace is declared complete, the server may have
    /// taken unreported steps before this line.
    ///
    /// # Errors
    ///
    /// Fails if no action in Figure 2 explains the line. The error says what was expected.
    pub(crate) fn advance(
        &mut self,
        line: &Observation,
        is_complete: bool,
    ) -> Result<(), TraceReason> {
        let mut stepper = Stepper { states: &mut self.states, line, is_complete };
        if !is_complete {
            stepper.take_unreported_steps(self.received.as_ref(), self.reports_appends);
        }
        stepper.take_step();
        if let ObservedEvent::Received(message) = &line.event {
            if matches!(message.rpc, ObservedRpc::AppendEntries { .. })
                && message.from != message.to
            {
                (self.reports_appends, self.followed_term) =
                    (true, self.followed_term.max(message.term));
            }
            self.received = Some(message.clone());
        }
        if self.states.is_empty() {
            return Err(TraceReason::new(key!("trace-leader-campaigns")));
        }
        self.narrow(&line.state)?;
        // Another server is the leader of `followed_term`, so drop the states in which this server
        // is also the leader of that term. If that would leave no states, keep them all and let the
        // Election Safety rule report the violation.
        if !self.states.iter().all(|state| state.is_leader_of(self.followed_term)) {
            self.states.retain(|state| !state.is_leader_of(self.followed_term));
        }
        if let ObservedEvent::Sent(message) = &line.event {
            self.states.retain_mut(|state| state.can_send(message, is_complete));
            if self.states.is_empty() {
                let reason = TraceReason::new(key!("trace-sends-unfit"));
                return Err(reason.with("other", message.to.as_str()));
            }
        }
        self.drop_covered();
        Ok(())
    }

    pub(crate) fn forget_log(&mut self) {
        self.states.iter_mut().for_each(|state| state.log = None);
    }

    /// Forgets everything except the reported state.
    pub(crate) fn reset_to(&mut self, reported: &ObservedState) {
        self.states = PossibleState::any();
        self.states.retain_mut(|state| {
            PossibleState::VARIABLES.iter().all(|it| (it.narrow_to)(state, reported))
        });
    }

    /// Keeps only the states that match the reported state, comparing one variable at a time. If a
    /// variable's reported value matches none of the remaining states, returns an error that names
    /// the variable.
    fn narrow(&mut self, reported: &ObservedState) -> Result<(), TraceReason> {
        for variable in &PossibleState::VARIABLES {
            if !self.states.iter_mut().any(|state| (variable.narrow_to)(state, reported)) {
                let values = |states: &[PossibleState]| {
                    let values: BTreeSet<String> = states.iter().map(variable.format).collect();
                    values.into_iter().take(MAX_LISTED_VALUES).collect::<Vec<_>>().join(" | ")
                };
                let reason =
                    TraceReason::new(key!("trace-unexplained")).with("field", variable.name);
                let reason = reason.with("expected", values(&self.states));
                self.reset_to(reported);
                return Err(reason.with("actual", values(&self.states)));
            }
            self.states.retain_mut(|state| (variable.narrow_to)(state, reported));
        }
        Ok(())
    }

    /// Removes each state that is a special case of another state in the set.
    fn drop_covered(&mut self) {
        let mut retained: Vec<PossibleState> = Vec::new();
        for state in self.states.drain(..) {
            if !retained.iter().any(|other| other.covers(&state)) {
                retained.retain(|other| !state.covers(other));
                retained.push(state);
            }
        }
        self.states.append(&mut retained);
    }
}
