//! The states in which a server can be. Each line leads from them to those that Figure 2 allows after its event, and
//! keeps the ones that fit what it tells. Where none is left, no action explains the line.

use std::collections::BTreeSet;

use text::key;

use crate::actions::{PossibleState, Stepping};
use crate::observation::{Observation, ObservedEvent, ObservedMessage, ObservedRpc, ObservedState};
use crate::reason::TraceReason;

/// So many states of a server are told apart. Where more fit, all is left open that the line does not tell.
pub const MAX_STATES: usize = 64;

/// So many values are named that were expected.
const NAMED_VALUES: usize = 4;

/// The states of a server that fit all its lines.
#[derive(Clone, Debug)]
pub(crate) struct PossibleStates {
    states: Vec<PossibleState>,
    /// The message that it received last: many tell of one before they deal with it.
    received: Option<ObservedMessage>,
    /// Whether a line has told of an AppendEntries that it received, and so all tell what changes its log.
    tells_entries: bool,
    /// The last term of those, which another one leads.
    followed: Option<u64>,
}

impl Default for PossibleStates {
    fn default() -> Self {
        Self { states: PossibleState::any(), received: None, tells_entries: false, followed: None }
    }
}

impl PossibleStates {
    pub(crate) fn count(&self) -> usize {
        self.states.len()
    }

    /// Goes on by a line. Unless the trace is complete, there may have been steps before it of which no line tells.
    ///
    /// # Errors
    /// The expected behavior, if no action explains the line.
    pub(crate) fn follow(
        &mut self,
        line: &Observation,
        is_complete: bool,
    ) -> Result<(), TraceReason> {
        let mut stepping = Stepping { states: &mut self.states, line, is_complete };
        if !is_complete {
            stepping.take_unreported_steps(self.received.as_ref(), self.tells_entries);
        }
        stepping.take_step();
        if let ObservedEvent::Received(message) = &line.event {
            if matches!(message.rpc, ObservedRpc::AppendEntries { .. })
                && message.from != message.to
            {
                (self.tells_entries, self.followed) = (true, self.followed.max(message.term));
            }
            self.received = Some(message.clone());
        }
        if self.states.is_empty() {
            return Err(TraceReason::new(key!("trace-leader-stands")));
        }
        self.narrow(&line.state)?;
        // A second leader is believed only where nothing else fits, and another rule is about that.
        if !self.states.iter().all(|state| state.leads(self.followed)) {
            self.states.retain(|state| !state.leads(self.followed));
        }
        if let ObservedEvent::Sent(message) = &line.event {
            self.states.retain_mut(|state| state.sends(message, is_complete));
            if self.states.is_empty() {
                let reason = TraceReason::new(key!("trace-sends-unfit"));
                return Err(reason.with("other", message.to.as_str()));
            }
        }
        self.drop_covered();
        Ok(())
    }

    /// Knows no more than this from now on.
    pub(crate) fn begin_anew(&mut self, reported: &ObservedState) {
        self.states = PossibleState::any();
        self.states
            .retain_mut(|state| PossibleState::PARTS.iter().all(|it| (it.fit)(state, reported)));
    }

    /// Keeps the states that fit what is told, part by part: the first part that none fits is the wrong one.
    fn narrow(&mut self, reported: &ObservedState) -> Result<(), TraceReason> {
        for part in &PossibleState::PARTS {
            if !self.states.iter_mut().any(|state| (part.fit)(state, reported)) {
                let values = |states: &[PossibleState]| {
                    let values: BTreeSet<String> = states.iter().map(part.written).collect();
                    values.into_iter().take(NAMED_VALUES).collect::<Vec<_>>().join(" | ")
                };
                let reason = TraceReason::new(key!("trace-unexplained")).with("field", part.name);
                let reason = reason.with("expected", values(&self.states));
                self.begin_anew(reported);
                return Err(reason.with("told", values(&self.states)));
            }
            self.states.retain_mut(|state| (part.fit)(state, reported));
        }
        Ok(())
    }

    /// A state that leaves more open stands for the others.
    fn drop_covered(&mut self) {
        let mut kept: Vec<PossibleState> = Vec::new();
        for state in self.states.drain(..) {
            if !kept.iter().any(|other| other.covers(&state)) {
                kept.retain(|other| !state.covers(other));
                kept.push(state);
            }
        }
        self.states.append(&mut kept);
    }
}
