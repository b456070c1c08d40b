//! Compares a server's logs with the evidence about its disk and about the commits.

use std::mem;
use std::rc::Rc;

use text::key;

use super::catch_up::CatchUp;
use super::disk::{EarlierReplies, Witness};
use super::evidence::{Evidence, LoadedLog};
use super::majorities::{Lacked, Majorities};
use super::unproven;
use crate::checker::committed::CommittedLog;
use crate::checker::knowledge::{CheckedStep, Losses};
use crate::checker::rules::{LOG_PERSISTED, STATE_MACHINE_SAFETY};
use crate::model::location::Position;
use crate::model::observation::{ObservedEvent, ObservedLog};
use crate::model::reason::TraceReason;

/// A loss that a later line has proved: the rule's name, the line with the log, and the reason.
pub(crate) type EarlierLoss = (&'static str, Position, TraceReason);

/// Returns whether the line's term is on the disk, so that the server has left the earlier terms
/// for good.
fn is_term_written(step: &CheckedStep) -> bool {
    !step.cluster.line.may_be_unwritten() || step.is_restart()
}

/// Returns the entries that the line's log lacks, although they were committed before the line.
pub(super) fn lacked_commits(step: &CheckedStep, earlier_commit: u64) -> Option<Lacked> {
    let (log, committed) = (step.after.log.as_ref()?, &step.cluster.committed);
    // A server that has left a term cannot join one of that term's majorities any more.
    let left = step.term().filter(|_| is_term_written(step)).and_then(|term| term.checked_sub(1));
    let end = earlier_commit.max(left.map_or(0, |term| committed.index_by(term)));
    Some((committed.first_missing(log, end)? - 1, end))
}

impl Evidence {
    /// Compares a line with what must be on its server's disk.
    pub(super) fn check_own_disk(&mut self, step: &CheckedStep) -> Losses {
        let dated = self.date_loss(step);
        self.follow_catch_up(step);
        if let Some(log) = &step.after.log {
            let removed = step.change.lost.filter(|_| !self.awaits_log).or(self.removed);
            self.removed = removed.filter(|index| *index > log.last_index());
        }
        let losses = match &step.after.log {
            Some(log) if mem::take(&mut self.awaits_log) => self.check_loaded_log(step, log),
            Some(log) => {
                Losses { while_running: self.check_running_log(step, log), ..Losses::default() }
            }
            None => Losses::default(),
        };
        Losses { in_restart: losses.in_restart.or(dated), ..losses }
    }

    /// Checks the first log that a server shows after a restart.
    fn check_loaded_log(&mut self, step: &CheckedStep, log: &Rc<ObservedLog>) -> Losses {
        let (cluster, committed) = (step.cluster, &step.cluster.committed);
        let term = step.term().or(step.before.last_known.term.filter(|_| cluster.is_complete));
        let written_term = term.filter(|_| is_term_written(step));
        let peers = EarlierReplies::new(cluster.is_ordered(), written_term);
        if let Some((term, leaders)) = term.and_then(|term| Some((term, step.leader_log(term)?))) {
            self.disk.compare_with_leader(term, leaders);
        }
        // In a complete trace, no step can have replaced the entries unseen.
        let is_fully_known = cluster.is_complete
            && cluster.writes_before_logging()
            && step.is_restart()
            && step.before.previous_line.log.is_some();
        let changed = step.change.lost.or(unproven::first_cut_off(step, log));
        let proven = self.disk.take_loss(log, term, peers, committed);
        let proven = proven.or(changed.filter(|_| is_fully_known));
        let presumed = self.presumed_disk.take_loss(log, term, peers, committed);
        if proven.is_some() {
            self.loaded = None;
            return Losses { in_restart: proven, ..Losses::default() };
        }
        let acknowledged = self.disk.missing_acknowledged(log, peers).last();
        self.undated_loss = acknowledged.filter(|_| term.is_none() && is_term_written(step));
        let position = cluster.position;
        self.loaded = written_term.map(|term| {
            let acknowledged = self.disk.acknowledged_below(term, Witness::Itself).collect();
            let catch_up = CatchUp::start(step, log);
            LoadedLog { log: log.clone(), term, position, acknowledged, catch_up }
        });
        // If the server has shown its log in a later term, only that log can have been cut off.
        let is_outdated =
            |acknowledged_in| step.before.has_log_in_term && term > Some(acknowledged_in);
        let cut_off =
            acknowledged.filter(|(since, index)| *index > log.last_index() && !is_outdated(*since));
        let cut_off = cut_off.map(|(_, index)| index);
        let unproven = unproven::missing_entry(step, log).or(presumed).or(cut_off);
        Losses { unproven, ..Losses::default() }
    }

    /// Checks the log of a running server, unless it only extends the one before.
    fn check_running_log(&mut self, step: &CheckedStep, log: &ObservedLog) -> Option<u64> {
        let is_extended = step.before.last_known.log.as_ref().is_some_and(|before| {
            step.change.lost.is_none() && before.last_index() <= log.last_index()
        });
        // A line about a message that has left may be late.
        if is_extended || matches!(step.event, ObservedEvent::Sent(_)) {
            return None;
        }
        let written_term = step.term().filter(|_| is_term_written(step));
        let peers = EarlierReplies::new(step.cluster.is_ordered(), written_term);
        self.disk.take_loss(log, step.term(), peers, &step.cluster.committed)
    }

    /// Returns the entry that a restart without a term has lost, if this line shows that the server
    /// is still in the term in which it acknowledged the entry.
    fn date_loss(&mut self, step: &CheckedStep) -> Option<u64> {
        let term = step.term()?;
        let (_, lost) =
            self.undated_loss.take().filter(|(acknowledged_in, _)| term <= *acknowledged_in)?;
        self.disk.forget_loss(lost);
        Some(lost)
    }

    /// Records a line that follows the loaded log.
    fn follow_catch_up(&mut self, step: &CheckedStep) {
        if let Some(LoadedLog { term, catch_up, .. }) = &mut self.loaded {
            catch_up.advance(step, step.term() > Some(*term) && is_term_written(step));
        }
    }

    /// Checks the loaded log against the replies of its own term, once that term is over.
    pub(super) fn review_catch_up(&mut self, server: &str) -> Option<EarlierLoss> {
        let loaded = self.loaded.as_ref()?;
        let CatchUp::AtMost(reached) = loaded.catch_up else { return None };
        let lost = loaded.log.last_index() + 1;
        (self.disk.acknowledged_in(loaded.term, Witness::Peer) > reached)
            .then(|| self.report_loaded_log(server, lost))?
    }

    /// Reports, once, that the loaded log lacks the entry `lost`.
    fn report_loaded_log(&mut self, server: &str, lost: u64) -> Option<EarlierLoss> {
        let position = self.loaded.take()?.position;
        self.disk.forget_loss(lost);
        let is_restart_to_blame = self.removed.is_none_or(|removed| lost < removed);
        let key = if is_restart_to_blame {
            key!("trace-restart-log")
        } else {
            key!("trace-lacks-persisted")
        };
        let reason = TraceReason::new(key).with("entry", lost);
        Some((LOG_PERSISTED, position, reason.with("server", server)))
    }

    /// Checks the loaded log again, now that more is known about `term`.
    pub(super) fn review_loaded_log(
        &mut self,
        server: &str,
        term: u64,
        committed: &CommittedLog,
        majorities: &mut Majorities,
    ) -> Option<EarlierLoss> {
        let loaded = self.loaded.as_ref().filter(|loaded| loaded.term > term)?;
        let end = committed.index_by(loaded.term - 1);
        let lacked = (committed.first_missing(&loaded.log, end)? - 1, end);
        let majority = majorities.rule_out(server, lacked, &mut self.lacked);
        let position = loaded.position;
        // A reply of an earlier term was sent before the restart, whenever it arrives.
        let replies = self.disk.acknowledged_below(loaded.term, Witness::Peer);
        let acknowledged = replies.chain(loaded.acknowledged.iter().copied());
        let kept = acknowledged.map(|(term, index)| index.min(committed.index_by(term))).max();
        let Some(lost) = committed.first_missing(&loaded.log, kept.unwrap_or_default()) else {
            return Some((STATE_MACHINE_SAFETY, position, majority?));
        };
        self.report_loaded_log(server, lost)
    }
}
