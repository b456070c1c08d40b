//! Finds the entries that a restart loses if every line reports persisted state.
//!
//! The `etcd` option excuses most such losses, because a correct server with a slow disk writes the
//! same lines. A server that fails to persist its log does too, so they get a warning.

use text::key;

use super::knowledge::{KnownServer, LogChange};
use crate::model::observation::{Observation, ObservedEvent, ObservedLog};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// Records a line. If it is the first to show the log that a restart has loaded, returns the first
/// entry that is known to be lost. Call this before [`KnownServer::forget_unwritten`].
pub(super) fn track(known: &mut KnownServer, line: &Observation, is_complete: bool) -> Option<u64> {
    known.logged.awaits_log |= line.event == ObservedEvent::Restarted;
    let lost = known.logged.awaits_log.then(|| first_lost(known, line, is_complete)).flatten();
    known.logged.learn(&line.state, lost);
    lost
}

/// Applies `state-machine-safety`, `log-persisted` and `figure-2` to the line's log.
fn first_lost(known: &KnownServer, line: &Observation, is_complete: bool) -> Option<u64> {
    let (log, logged) = (line.state.log.as_deref()?, known.logged);
    let last_log = known.last_known.log.as_deref();
    let (changed, next) = (LogChange::between(last_log, Some(log)).lost, log.last_index() + 1);
    let committed = if next <= logged.committed { logged.committed } else { logged.compared_up_to };
    let lost = changed.filter(|lost| *lost <= committed);
    if lost.is_some() || line.event != ObservedEvent::Restarted {
        return lost;
    }
    // A log from before the previous line may have been truncated since, unless Figure 2 rules that out.
    let is_current =
        known.previous_line.log.is_some() || known.possible.rejects_only_log(line, is_complete);
    let last_index = last_log.filter(|_| is_current).map_or(0, ObservedLog::last_index);
    let is_short = next <= last_index.max(logged.committed_in_log);
    changed.filter(|_| is_current).or(is_short.then_some(next))
}

/// Returns the warning about a loss that no rule has reported, if `options` include `etcd`.
pub(super) fn warning(server: &str, entry: u64, options: TraceOptions) -> Option<TraceReason> {
    let others = options.with(TraceOption::Etcd, false);
    let names = if others == TraceOptions::NONE {
        "none".to_owned()
    } else {
        others.to_string().replace(' ', "")
    };
    let reason = TraceReason::new(key!("trace-restart-excused")).with("server", server);
    (others != options).then(|| reason.with("entry", entry).with("options", names))
}
