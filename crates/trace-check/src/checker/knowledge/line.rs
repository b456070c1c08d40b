//! What the reader knows about a line besides its fields.

use crate::format::{Applied, System};
use crate::model::location::Position;
use crate::model::observation::{ObservedRole, ObservedRpc, ObservedState};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

/// The metadata of the line being checked.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownLine {
    pub(crate) position: Position,
    pub(crate) applied: Option<Applied>,
    pub(crate) compacts_log: bool,
    pub(crate) unaddressed_snapshot_rpc: Option<ObservedRpc>,
    pub(crate) lists_entries: bool,
    pub(crate) starts_pre_vote: bool,
    pub(crate) appends_command: bool,
    pub(crate) has_unusable_message: bool,
    pub(crate) known_leader: Option<(u64, String)>,
    pub(crate) is_leader_guessed: bool,
    pub(crate) is_server_unconfirmed: bool,
    /// The system whose application log the line comes from.
    pub(crate) system: Option<System>,
    /// Whether even the term and the vote in the line may never reach the disk.
    pub(crate) may_be_unwritten: bool,
    /// Whether the line shows the state that the next line's restart has loaded.
    pub(crate) precedes_restart: bool,
    /// The server's own report that it has lost acknowledged entries.
    pub(crate) lost_entries: Option<TraceReason>,
    /// The timestamp of a line in an application log.
    pub(crate) timestamp: Option<String>,
    /// The line's time, if it is numeric.
    pub(crate) time: Option<f64>,
    /// The extensions that the line's role or message type implies, such as pre-vote.
    pub(crate) used_options: Vec<TraceOption>,
    /// The reason why `raft.tla` rejects the line.
    pub(crate) tla_error: Option<TraceReason>,
}

impl KnownLine {
    /// Returns the leader that the line shows: its own server, or the one that it names.
    pub(super) fn leader<'a>(&'a self, server: &'a str, state: &ObservedState) -> Option<&'a str> {
        let named = self.known_leader.as_ref().filter(|_| !self.is_leader_guessed);
        let own = (state.role == Some(ObservedRole::Leader)).then_some(server);
        own.or(named.map(|(_, name)| name.as_str()))
    }
}
