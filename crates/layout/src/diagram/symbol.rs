//! The symbols in the space-time diagram. Each one is drawn on a server's lane and marks a notable
//! event at that server.

use cluster::{Event, EventKind, OperatorEvent, ServerEvent};
use raft::{Effect, Index, ServerId, Term, Timer};

use super::Row;

/// A notable event at a server. The variants are ordered from most to least important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum LaneSymbol {
    /// The server was elected.
    Elected(Term),
    /// The server's election timer expired.
    TimedOut,
    /// The server became a candidate.
    BecameCandidate(Term),
    /// The server started a pre-vote.
    StartedPreVote(Term),
    /// The server stepped down.
    SteppedDown(Term),
    /// The server crashed.
    Crashed,
    /// The server restarted from its persistent state.
    Restarted,
    /// The server was paused.
    Paused,
    /// The server was resumed.
    Resumed,
    /// The server was added to the simulation.
    Joined,
    /// The server voted for this candidate.
    Voted(ServerId),
    /// The server's commit index advanced to this index.
    Committed(Index),
    /// The server removed the log entry at this index and all entries after it.
    Truncated(Index),
    /// The server appended an entry at this index.
    Appended(Index),
    /// The server took or installed a snapshot that covers the log up to this index.
    Snapshot(Index),
}

/// Returns the symbols in a row, ordered by server and then by importance.
#[must_use]
pub fn lane_symbols(row: &Row) -> Vec<(ServerId, LaneSymbol)> {
    let mut symbols: Vec<(ServerId, LaneSymbol)> =
        row.step.events.iter().filter_map(symbol).collect();
    symbols.sort_unstable();
    symbols
}

fn symbol(event: &Event) -> Option<(ServerId, LaneSymbol)> {
    Some(match &event.kind {
        EventKind::Server(ServerEvent::TimedOut(server, Timer::Election)) => {
            (*server, LaneSymbol::TimedOut)
        }
        EventKind::Operator(OperatorEvent::Crashed(server)) => (*server, LaneSymbol::Crashed),
        EventKind::Operator(OperatorEvent::Restarted(server)) => (*server, LaneSymbol::Restarted),
        EventKind::Operator(OperatorEvent::Paused(server)) => (*server, LaneSymbol::Paused),
        EventKind::Operator(OperatorEvent::Resumed(server)) => (*server, LaneSymbol::Resumed),
        EventKind::Operator(OperatorEvent::Joined(server)) => (*server, LaneSymbol::Joined),
        EventKind::Server(ServerEvent::Effect(server, effect)) => {
            (*server, effect_symbol(&effect.effect)?)
        }
        _ => return None,
    })
}

fn effect_symbol(effect: &Effect) -> Option<LaneSymbol> {
    Some(match *effect {
        Effect::BecameLeader { term, .. } => LaneSymbol::Elected(term),
        Effect::BecameCandidate { term } => LaneSymbol::BecameCandidate(term),
        Effect::BecamePreCandidate { term } => LaneSymbol::StartedPreVote(term),
        Effect::SteppedDown { term } => LaneSymbol::SteppedDown(term),
        Effect::Voted { candidate } => LaneSymbol::Voted(candidate),
        Effect::CommitAdvanced { to, .. } => LaneSymbol::Committed(to),
        Effect::Truncated { first, .. } => LaneSymbol::Truncated(first.index),
        Effect::Appended { id, .. } => LaneSymbol::Appended(id.index),
        Effect::SnapshotTaken { last } | Effect::SnapshotInstalled { last, .. } => {
            LaneSymbol::Snapshot(last.index)
        }
        _ => return None,
    })
}
