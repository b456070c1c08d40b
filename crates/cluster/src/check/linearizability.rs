//! Checks that client operations are linearizable (§8). That means they can be arranged in one
//! total order that respects real time: if operation A finished before operation B started, A comes
//! first.
//!
//! The log provides that order. A write takes effect at its log entry, and a read takes effect
//! right after the last entry that its server had applied. An unanswered operation may take effect
//! at any point, or never.
//!
//! State Machine Safety already guarantees that all servers agree on the order of writes, so only
//! reads need checking. Each read is compared with a single earlier response. We take the responses
//! that clients had received when the read started, and pick the one with the highest log index.
//! The cost of the check therefore does not grow with the length of the run.

use raft::{Index, Micros, Payload, Value};

use super::safety::{ClientAnswer, Safety, Violation};

impl Safety {
    /// Checks that `answer`, the response to a read, reflects every command that `known` reflects.
    /// `known` is the response with the highest log index that any client had received when the
    /// read started.
    ///
    /// # Errors
    /// Returns [`Violation::StaleRead`] if the read misses a command.
    pub fn check_read(
        &self,
        answer: ClientAnswer,
        known: Option<ClientAnswer>,
    ) -> Result<(), Violation> {
        let Some(known) = known.filter(|known| answer.index < known.index) else {
            return Ok(());
        };
        match self.last_command(answer.index, known.index) {
            Some(missing) => Err(Violation::StaleRead { answer, known, lacking: missing }),
            None => Ok(()),
        }
    }

    /// Returns the last command applied in the index range `after + 1..=up_to`. No-ops,
    /// configuration entries and duplicates do not count, because they leave the state machine
    /// unchanged.
    fn last_command(&self, after: Index, up_to: Index) -> Option<Value> {
        let command = |index: Index| match self.applied.get(index as usize - 1)?.1.payload {
            Payload::Value(value) => Some(value),
            Payload::Command(session, value) => {
                (self.applied_index(session) == Some(index)).then_some(value)
            }
            _ => None,
        };
        (after + 1..=up_to).rev().find_map(command)
    }

    /// Returns the response with the highest log index that a client must have received, judging by
    /// the committed entries. A leader responds as soon as it commits an entry that it created. We
    /// therefore look for the last entry that was created and committed in the same term.
    #[must_use]
    pub fn furthest_answer(&self, at: Micros) -> Option<ClientAnswer> {
        let mut commits = self.committed.iter().enumerate().rev();
        let (offset, commit) = commits.find(|(_, it)| it.committed_in == it.link.term)?;
        let server = self.leader_of(commit.committed_in)?;
        Some(ClientAnswer { server, at, is_read: false, index: offset as Index + 1 })
    }
}
