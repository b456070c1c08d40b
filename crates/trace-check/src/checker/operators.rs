//! Explains an application log to the cluster's operator: summarizes the elections, and warns about
//! the situations in which a finding has an innocent explanation.

use std::collections::{BTreeMap, BTreeSet};

use text::key;

use super::knowledge::ObservedStep;
use super::leaders::Rivals;
use super::stalls::RunWarning;
use crate::model::location::Position;
use crate::model::observation::ObservedEvent;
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
    /// The servers that started over with an initial term, and the first line that shows one.
    reset: Option<(BTreeSet<String>, Position)>,
    warnings: Vec<RunWarning>,
}

impl OperatorView {
    pub(super) fn observe(&mut self, step: &ObservedStep) {
        let line = &step.cluster.line;
        if !self.servers.contains(step.server) {
            self.servers.insert(step.server.to_owned());
        }
        if step.starts_over() {
            let (servers, _) = self.reset.get_or_insert((BTreeSet::new(), line.position));
            servers.insert(step.server.to_owned());
        }
        let Some(term) = step.term() else { return };
        if *step.event == ObservedEvent::TimedOut {
            self.terms.entry(term).or_default();
        }
        let guessed = line.known_leader.as_ref().filter(|_| self.terms.get(&term) != Some(&true));
        if let Some(leader) = step.leader().or(guessed.map(|(_, name)| name.as_str()))
            && !self.leaders.iter().any(|(known, name, _)| (*known, &**name) == (term, leader))
        {
            // A term's first confirmed leader replaces a guessed one.
            let is_first = self.reset.is_none() && !step.cluster.leaders.contains_key(&term);
            self.leaders.retain(|(known, ..)| *known != term || !is_first);
            self.terms.insert(term, true);
            self.leaders.drain(..self.leaders.len().saturating_sub(LISTED_LEADERS - 1));
            self.leaders.push((term, leader.to_owned(), line.timestamp.clone()));
        }
        let (kind, reason) = if step.lacks_votes() && step.may_have_unlogged_votes() {
            (
                "missing-votes",
                TraceReason::new(key!("trace-votes-missing")).with("server", step.server),
            )
        } else if let Some(rivals) = Rivals::of(step).filter(|it| it.are_separate(step)) {
            let reason = TraceReason::new(key!("trace-two-clusters")).with("server", rivals.later);
            ("several-clusters", reason.with("other", rivals.earlier))
        } else {
            return;
        };
        if self.warnings.len() < MAX_WARNINGS {
            self.warnings.push((kind, line.position, reason.with("term", term)));
        }
    }

    pub(super) fn warnings(&self) -> impl Iterator<Item = RunWarning> {
        let reset = self.reset.as_ref().map(|(servers, position)| {
            let reason = match servers.len() * 2 > self.servers.len() {
                true => TraceReason::new(key!("trace-cluster-restored")),
                false => TraceReason::new(key!("trace-member-wiped")),
            };
            ("state-reset", *position, reason.with("servers", list(servers)))
        });
        self.warnings.iter().cloned().chain(reset)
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
