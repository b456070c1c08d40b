//! Computes the answers to exam questions by simulating elections and checking Raft's guarantees.

use std::cmp::Reverse;

use cluster::{Cluster, Command, Settings, Unreachable};
use raft::{Entry, EntryId, Index, Log, Payload, Persistent, ServerId, ServerSet, Term, Value};
use script::Sentence;

use crate::scenario::simulation::{Election, Simulation};

/// The reason why a set of logs is impossible in Raft.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ImpossibleLogs {
    /// This server's log is invalid regardless of the other logs, for example because its terms
    /// decrease.
    Log(ServerId),
    /// The logs together violate one of Raft's guarantees.
    Cluster(Unreachable),
}

/// Checks whether these logs can occur with all servers in `term`. Returns the reason why they
/// cannot, or `None` if no reason is found.
#[must_use]
pub fn check_logs(term: Term, logs: &[Vec<Term>]) -> Option<ImpossibleLogs> {
    let settings = Settings { servers: logs.len(), ..Settings::default() };
    // Disable the safety checks, which would stop at the first mismatched log.
    let mut cluster = Cluster::new(settings).ok()?.without_checks();
    for (server, terms) in ServerSet::first(logs.len()).iter().zip(logs) {
        let boot = Command::Boot(server, persistent_state(term, terms)?);
        if cluster.apply(&boot, &mut Vec::new()).is_err() {
            return Some(ImpossibleLogs::Log(server));
        }
    }
    cluster.reason_unreachable().map(ImpossibleLogs::Cluster)
}

/// Builds a persistent state whose log has one entry for each element of `terms`. All entries have
/// the same value, so entries with the same index and term are equal.
fn persistent_state(current_term: Term, terms: &[Term]) -> Option<Persistent> {
    let value = Value::new("x").ok()?;
    let entry = |&term: &Term| Entry { term, payload: Payload::Value(value) };
    let log = Log::after(EntryId::default(), terms.iter().map(entry));
    Some(Persistent { current_term, log, ..Persistent::default() })
}

/// Simulates the next election once for each server, and returns the results. Each time, that
/// server is the candidate and can reach all of its peers.
pub(super) fn next_elections(simulation: &Simulation) -> Result<Vec<Election>, Sentence> {
    simulation.cluster().servers().iter().map(|server| simulation.clone().elect(server)).collect()
}

/// Returns the index up to which all possible winners of the next election have the same log. Those
/// entries can never be overwritten.
///
/// Also returns a server that shows why the next index is not safe. This server could win the
/// election, but it lacks the [most replicated](most_replicated) entry at that index. We prefer a
/// server with a conflicting entry to one whose log is too short. If every log ends before that
/// index, there is no such server.
pub(super) fn safe_up_to(logs: &[Vec<Term>], winners: ServerSet) -> (Index, Option<ServerId>) {
    let entry = |server: ServerId, index: usize| logs[server.slot()].get(index).copied();
    let agree = |index: &usize| {
        let mut terms = winners.iter().map(|winner| entry(winner, *index));
        let first = terms.next().flatten();
        first.is_some() && terms.all(|other| other == first)
    };
    let safe = (0..).take_while(agree).count();
    let next = most_replicated(logs, safe as Index + 1).map(|(next, _)| next.term);
    let lacking = winners.iter().filter(|winner| next.is_some() && entry(*winner, safe) != next);
    (safe as Index, lacking.min_by_key(|winner| entry(*winner, safe).is_none()))
}

/// Returns the most common entry at `index`, together with the servers that have it. A tie goes to
/// the entry with the lower term.
pub(super) fn most_replicated(logs: &[Vec<Term>], index: Index) -> Option<(EntryId, ServerSet)> {
    let term_of = |server: ServerId| logs[server.slot()].get(index as usize - 1).copied();
    let servers = ServerSet::first(logs.len());
    let with_holders = |term| {
        let holders: ServerSet = servers.iter().filter(|it| term_of(*it) == Some(term)).collect();
        (EntryId { index, term }, holders)
    };
    let entries = servers.iter().filter_map(term_of).map(with_holders);
    entries.max_by_key(|(entry, holders)| (holders.len(), Reverse(entry.term)))
}
