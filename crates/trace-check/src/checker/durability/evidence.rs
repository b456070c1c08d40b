//! What the lines so far have shown about one server's disk.

use std::rc::Rc;

use super::catch_up::CatchUp;
use super::disk::KnownDisk;
use super::majorities::Lacked;
use super::unanswered::UnansweredRequests;
use crate::checker::knowledge::CheckedStep;
use crate::model::location::Position;
use crate::model::observation::{ObservedEvent, ObservedLog};

/// The evidence about one server.
#[derive(Clone, Debug, Default)]
pub(super) struct Evidence {
    pub(super) disk: KnownDisk,
    /// What the disk would hold if the server sent only entries that it has written. It proves
    /// nothing, but a loss from it gets a warning.
    pub(super) presumed_disk: KnownDisk,
    pub(super) requests: UnansweredRequests,
    /// The `InstallSnapshot` requests, whose replies never say what they acknowledge.
    pub(super) snapshots: UnansweredRequests,
    /// Whether no line has shown the log since the latest restart.
    pub(super) awaits_log: bool,
    pub(super) loaded: Option<LoadedLog>,
    /// The first index that the running server has removed from its log and not filled again.
    pub(super) removed: Option<u64>,
    /// A term, and an entry acknowledged in it that the server lacked after a restart in an unknown
    /// term.
    pub(super) undated_loss: Option<(u64, u64)>,
    /// The highest index that the server's own lines have shown to be committed.
    pub(super) known_commit: u64,
    /// The highest such index in a line without a term, until a later line bounds that term.
    pub(super) undated_commit: u64,
    pub(super) lacked: Lacked,
    pub(super) has_had_entries: bool,
    /// The number of gaps after which the server has shown its own term, once it has shown one.
    gaps: Option<usize>,
    /// Whether it has had a hidden request since it last showed its term.
    has_hidden_request: bool,
    /// The highest term that may have begun in a gap or had a hidden request.
    pub(super) resumed_term: u64,
}

impl Evidence {
    /// Gives up on the requests of a step's term, until the server has shown its term after a gap.
    /// The start of an excerpt is a gap too, and so is a hidden request.
    pub(super) fn resume(&mut self, gaps: usize, step: &CheckedStep) {
        if self.gaps.is_none() && step.may_be_first() {
            self.gaps = Some(0);
        }
        let term = step.term().max(step.event.message().and_then(|message| message.term));
        self.has_hidden_request |= step.hides_request();
        if let Some(term) = term.filter(|_| self.gaps < Some(gaps) || self.has_hidden_request) {
            self.resumed_term = self.resumed_term.max(term);
            // A message may be stale and a `send` line late, so only the term in another line ends the doubt.
            if step.term().is_some() && !matches!(step.event, ObservedEvent::Sent(_)) {
                (self.gaps, self.has_hidden_request) = (Some(gaps), false);
            }
            self.requests.give_up(term);
            self.snapshots.give_up(term);
        }
    }
}

/// The first log after a restart. The lines that prove it too short may still follow.
#[derive(Clone, Debug)]
pub(super) struct LoadedLog {
    pub(super) log: Rc<ObservedLog>,
    pub(super) term: u64,
    pub(super) position: Position,
    /// The indexes that the server's own lines had acknowledged by then, with their terms.
    pub(super) acknowledged: Vec<(u64, u64)>,
    pub(super) catch_up: CatchUp,
}
