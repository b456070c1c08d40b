//! Doubts a vote for `0`, which many programs log for no vote, until a line has shown a server 0.

use text::key;

use crate::format::LineContent;
use crate::model::observation::Observation;
use crate::model::reason::TraceReason;

/// Whether the trace is known to have a server 0.
pub(super) struct ServerZero {
    pub(super) is_shown: bool,
}

impl ServerZero {
    /// Marks a line as a guess if it has a vote for a server 0 that may not exist.
    pub(super) fn mark(&mut self, content: &mut LineContent) {
        let Some(step) = content.observations.first() else { return };
        self.is_shown = self.is_shown || shows_server_zero(step);
        let vote = step.state.voted_for.as_ref().and_then(Option::as_deref);
        if !self.is_shown && vote == Some("0") {
            content.metadata.guess.get_or_insert(TraceReason::new(key!("trace-vote-guessed")));
        }
    }
}

fn shows_server_zero(step: &Observation) -> bool {
    step.server == "0"
        || step.event.message().is_some_and(|message| message.from == "0" || message.to == "0")
        || step.state.members.iter().any(|members| members.contains("0"))
}
