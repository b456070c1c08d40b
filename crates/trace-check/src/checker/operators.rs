//! Explains an application log to the cluster's operator: summarizes the elections and the
//! recoveries, and warns about what would be a violation within one cluster.

use std::collections::{BTreeMap, BTreeSet};

use text::key;

use super::stalls::RunWarning;
use crate::format::{LineContent, Recovery};
use crate::model::location::Position;
use crate::model::observation::{Observation, ObservedEvent};
use crate::model::reason::TraceReason;

/// The number of recent leaders that the summary lists.
const LISTED_LEADERS: usize = 5;

/// The maximum number of warnings kept per run, not counting the one about lost state.
const MAX_WARNINGS: usize = 20;

/// The facts about one run that an operator wants to know.
#[derive(Clone, Debug, Default)]
pub(super) struct OperatorView {
    /// The servers that wrote lines.
    servers: BTreeSet<String>,
    /// The terms in which an election started or a leader was elected, and whether it was.
    terms: BTreeMap<u64, bool>,
    /// The latest leaders, each with its term and the time at which the log first shows it.
    leaders: Vec<(u64, String, Option<String>)>,
    /// The leaders that each term certainly had, by cluster.
    confirmed: BTreeMap<u64, BTreeMap<usize, String>>,
    /// The recovery that began the run, the first line after it, and the servers that it applies to.
    recovery: Option<(Recovery, Position, BTreeSet<String>)>,
    warnings: Vec<RunWarning>,
}

impl OperatorView {
    /// Records a line, and the recovery that has led to it.
    pub(super) fn observe(
        &mut self,
        content: &LineContent,
        recovery: Option<Recovery>,
        at: Position,
    ) {
        let (Observation { server, event, state }, line) =
            (&content.observations[0], &content.metadata);
        self.servers.insert(server.clone());
        if let Some(recovery) = recovery {
            let (.., servers) = self.recovery.get_or_insert((recovery, at, BTreeSet::new()));
            servers.insert(server.clone());
        }
        let Some(term) = state.term else { return };
        if *event == ObservedEvent::TimedOut {
            self.terms.entry(term).or_default();
        }
        let confirmed = line.leader(server, state);
        let guessed = line.known_leader.as_ref().filter(|_| self.terms.get(&term) != Some(&true));
        if let Some(leader) = confirmed.or(guessed.map(|(_, name)| name.as_str()))
            && !self.leaders.iter().any(|(known, name, _)| (*known, &**name) == (term, leader))
        {
            // A term's first confirmed leader replaces a guessed one.
            let is_first = !self.confirmed.contains_key(&term);
            self.leaders.retain(|(known, ..)| *known != term || !is_first);
            self.terms.insert(term, true);
            self.leaders.drain(..self.leaders.len().saturating_sub(LISTED_LEADERS - 1));
            self.leaders.push((term, leader.to_owned(), content.time.clone()));
        }
        if let Some(leader) = confirmed {
            self.confirm(leader, term, line.cluster, at);
        }
    }

    /// Records a leader, and warns if another cluster has one in the same term.
    fn confirm(&mut self, leader: &str, term: u64, cluster: usize, at: Position) {
        let leaders = self.confirmed.entry(term).or_default();
        if leaders.contains_key(&cluster) {
            return;
        }
        let other = leaders.values().find(|other| *other != leader);
        if let Some(other) = other.filter(|_| self.warnings.len() < MAX_WARNINGS) {
            let reason = TraceReason::new(key!("trace-two-clusters")).with("server", leader);
            let reason = reason.with("other", other.as_str()).with("term", term);
            self.warnings.push(("several-clusters", at, reason));
        }
        leaders.insert(cluster, leader.to_owned());
    }

    pub(super) fn warnings(&self) -> impl Iterator<Item = RunWarning> {
        let reset = self.recovery.as_ref().filter(|(kind, ..)| *kind == Recovery::NewState);
        let reset = reset.map(|(_, position, servers)| {
            let reason = TraceReason::new(key!("trace-state-reset"));
            ("state-reset", *position, reason.with("servers", list(servers)))
        });
        self.warnings.iter().cloned().chain(reset)
    }

    /// Returns the remark that names the recovery with which the run began.
    pub(super) fn recovery(&self) -> Option<TraceReason> {
        let method = match self.recovery.as_ref()?.0 {
            Recovery::ForceNewCluster(_) => "--force-new-cluster",
            Recovery::PeersJson(_) => "peers.json",
            Recovery::NewState => return None,
        };
        Some(TraceReason::new(key!("trace-recovered")).with("method", method))
    }

    /// Summarizes the elections. Returns nothing if the log shows none.
    pub(super) fn summary(&self) -> Vec<TraceReason> {
        if self.terms.is_empty() {
            return Vec::new();
        }
        let won = self.terms.values().filter(|is_won| **is_won).count();
        let total = TraceReason::new(key!("trace-elections")).with("servers", list(&self.servers));
        let leaders = self.leaders.iter().map(|(term, leader, time)| {
            let reason = match time {
                Some(time) => {
                    TraceReason::new(key!("trace-leader-since")).with("time", time.as_str())
                }
                None => TraceReason::new(key!("trace-leader-of")),
            };
            reason.with("term", *term).with("leader", leader.as_str())
        });
        [total.with("count", self.terms.len()).with("won", won)]
            .into_iter()
            .chain(leaders)
            .collect()
    }
}

fn list(names: &BTreeSet<String>) -> String {
    text::truncate(&names.iter().map(String::as_str).collect::<Vec<_>>().join(", "), 200)
}
