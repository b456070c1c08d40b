//! Judges a table of logs, by running real servers and by Raft's claims.

use cluster::{Cluster, Command, Settings, Unreachable};
use raft::{Entry, EntryId, Index, Log, Payload, Persistent, ServerId, ServerSet, Term, Value};
use script::Sentence;

use super::stage::{Election, Stage};

/// Why a table of logs can't arise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Forbidden {
    /// No server writes such a log: terms never go down in it.
    Log(ServerId),
    /// The table breaks one of Raft's claims.
    Table(Unreachable),
}

/// Why these logs can't arise while all servers are in this term; `None` if that can't be said.
#[must_use]
pub fn reason_against(term: Term, logs: &[Vec<Term>]) -> Option<Forbidden> {
    let settings = Settings { servers: logs.len(), ..Settings::default() };
    // Without the checks, which would stop at the first log that does not match.
    let mut cluster = Cluster::new(settings).ok()?.without_checks();
    for (server, terms) in ServerSet::first(logs.len()).iter().zip(logs) {
        let boot = Command::Boot(server, sheet(term, terms)?);
        if cluster.apply(&boot, &mut Vec::new()).is_err() {
            return Some(Forbidden::Log(server));
        }
    }
    cluster.reason_unreachable().map(Forbidden::Table)
}

/// A sheet with a log of these terms. In every log an entry of the same term at the same place is the
/// same.
fn sheet(current_term: Term, terms: &[Term]) -> Option<Persistent> {
    let value = Value::new("x").ok()?;
    let entry = |&term: &Term| Entry { term, payload: Payload::Value(value) };
    let log = Log::behind(EntryId::default(), terms.iter().map(entry));
    Some(Persistent { current_term, log, ..Persistent::default() })
}

/// For each server, the result of the election if it campaigns next and asks all others.
pub(super) fn next_elections(stage: &Stage) -> Result<Vec<Election>, Sentence> {
    stage.cluster().servers().iter().map(|server| stage.clone().elect(server)).collect()
}

/// Up to which index all who can win the next election hold the same: what nobody can take away any
/// more. And somebody who can win and has something else, or nothing, at the next index, if anybody has an
/// entry there.
pub(super) fn safe_up_to(logs: &[Vec<Term>], winners: ServerSet) -> (Index, Option<ServerId>) {
    let entry = |server: ServerId, index: usize| logs[server.slot()].get(index).copied();
    let agree = |index: &usize| {
        let mut there = winners.iter().map(|winner| entry(winner, *index));
        let first = there.next().flatten();
        first.is_some() && there.all(|other| other == first)
    };
    let safe = (0..).take_while(agree).count();
    let most = logs.iter().map(Vec::len).max().unwrap_or(0);
    let longest = winners.iter().filter_map(|winner| entry(winner, safe)).max();
    let other = winners.iter().find(|winner| longest.is_none() || entry(*winner, safe) != longest);
    (safe as Index, other.filter(|_| safe < most))
}
