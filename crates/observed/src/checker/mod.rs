//! Checks a trace against the rules of Raft, one line at a time.

mod actions;
mod extensions;
pub(crate) mod knowledge;
pub(crate) mod rules;
pub(crate) mod states;

use std::collections::BTreeMap;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use text::{Texts, key};

use self::knowledge::{ClusterKnowledge, KnownLine, KnownServer, LogChange, ObservedStep};
use self::rules::{ANY_ACTION, ANY_OPTION, RULES, RaftRule};
use self::states::MAX_STATES;
use crate::format::{LineContent, MAX_NAMES, ParsedLine};
use crate::model::observation::{Observation, ObservedEvent};
use crate::model::options::TraceOptions;
use crate::model::reason::{TraceMistake, TraceReason};

/// A step that violates a rule of Raft.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TraceBreach {
    /// The line number, starting at 1, or 0 if the step did not come from a file.
    pub line: usize,
    /// The server at fault.
    pub server: String,
    /// The violated rule.
    #[serde(serialize_with = "pack_rule", deserialize_with = "unpack_rule")]
    pub rule: &'static RaftRule,
    /// How the step violates the rule.
    pub reason: TraceReason,
}

impl TraceBreach {
    /// Describes the violation in a sentence.
    #[must_use]
    pub fn sentence(&self, texts: &Texts) -> String {
        self.reason.clone().with("server", self.server.as_str()).sentence(texts)
    }
}

fn pack_rule<S: Serializer>(rule: &RaftRule, packed: S) -> Result<S::Ok, S::Error> {
    rule.name.serialize(packed)
}

fn unpack_rule<'de, D: Deserializer<'de>>(packed: D) -> Result<&'static RaftRule, D::Error> {
    let name = String::deserialize(packed)?;
    RULES.iter().find(|rule| rule.name == name).ok_or_else(|| Error::custom("no such rule"))
}

/// Totals and limits of checking a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct TraceSummary {
    /// The number of lines that report an event.
    pub lines: usize,
    /// The number of violations.
    pub breaches: usize,
    /// Whether the events are vector clock events, which say nothing about Raft.
    pub has_clocks: bool,
    /// The largest number of possible states of one server after any line.
    pub most_states: usize,
    /// The first line after which a server had more than [`MAX_STATES`] possible states.
    pub out_of_bound: Option<usize>,
    /// The enabled options.
    pub options: TraceOptions,
    /// The region of TiKV that is read, if the lines of others are left out.
    pub only_region: Option<u64>,
}

impl TraceSummary {
    /// Returns a sentence about the part of the trace that was not checked, if any.
    #[must_use]
    pub fn caveat(&self, texts: &Texts) -> Option<String> {
        if self.has_clocks {
            return Some(texts.get(key!("trace-clocks-only")));
        }
        if let Some(region) = self.only_region {
            return Some(
                texts.with(key!("trace-one-region"), &[("region", region.to_string().into())]),
            );
        }
        let args = [("line", self.out_of_bound?.into()), ("max", MAX_STATES.into())];
        Some(texts.with(key!("trace-out-of-bound"), &args))
    }
}

/// An incremental trace checker.
#[derive(Clone, Debug, Default)]
pub struct TraceChecker {
    servers: BTreeMap<String, Box<KnownServer>>,
    cluster: ClusterKnowledge,
    summary: TraceSummary,
}

impl TraceChecker {
    /// Declares the trace complete: from now on, a state change without a reported cause is a
    /// violation.
    pub fn expect_every_step(&mut self) {
        let cluster = &mut self.cluster;
        (cluster.is_complete, cluster.reports_votes, cluster.reports_acks) = (true, true, true);
    }

    /// Enables exactly these options from now on.
    pub fn allow(&mut self, options: TraceOptions) {
        (self.cluster.options, self.summary.options) = (options, options);
    }

    /// Returns the summary of the lines checked so far.
    pub(crate) fn summary(&self) -> TraceSummary {
        self.summary
    }

    /// Returns the names of all servers seen so far.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.cluster.names.iter().map(String::as_str)
    }

    /// Checks a line and returns its violations.
    pub(crate) fn check_line(
        &mut self,
        line: &ParsedLine,
    ) -> Result<Vec<TraceBreach>, TraceMistake> {
        let (origin, content) = line;
        let many =
            || TraceReason::new(key!("trace-names-many")).with("max", MAX_NAMES).at(origin.number);
        let members = |it: &Observation| it.state.members.iter().flatten().count();
        // Joint consensus has two sets.
        if content.observations.iter().any(|it| members(it) > 2 * MAX_NAMES) {
            return Err(many());
        }
        self.prepare_for(content);
        let breaches = content.observations.iter().flat_map(|it| self.observe(it));
        let breaches: Vec<_> =
            breaches.map(|it| TraceBreach { line: origin.number, ..it }).collect();
        content.metadata.reply.iter().for_each(|reply| self.cluster.send(reply));
        if self.cluster.names.len() > MAX_NAMES {
            return Err(many());
        }
        if self.summary.most_states > MAX_STATES {
            self.summary.out_of_bound.get_or_insert(origin.number);
        }
        self.summary.lines += usize::from(!content.observations.is_empty());
        self.summary.breaches += breaches.len();
        Ok(breaches)
    }

    /// Applies the line's metadata, which controls how it is checked.
    fn prepare_for(&mut self, content: &LineContent) {
        let metadata = &content.metadata;
        if metadata.is_complete {
            self.expect_every_step();
        }
        self.allow(metadata.options.unwrap_or(self.cluster.options));
        self.summary.only_region = self.summary.only_region.or(metadata.only_region);
        if let Some(first) = content.observations.first().filter(|_| metadata.rolls_back) {
            self.servers.remove(&first.server);
        }
        self.cluster.line = KnownLine {
            time: content.time.as_ref().and_then(|time| time.parse().ok()),
            used_options: metadata.used_options.clone(),
            // `raft.tla` has no options.
            tla_error: metadata
                .tla_error
                .clone()
                .filter(|_| self.cluster.options == TraceOptions::NONE),
        };
    }

    /// Checks one event and returns its violations.
    pub fn observe(&mut self, observation: &Observation) -> Vec<TraceBreach> {
        let Observation { server, event, .. } = observation;
        self.cluster.register(server, event);
        if matches!(event, ObservedEvent::Noted { .. }) {
            self.summary.has_clocks = true;
            return Vec::new();
        }
        let known = self.servers.remove_entry(server);
        let (name, mut known) = known.unwrap_or_else(|| (server.clone(), Box::default()));
        let breaches = self.step(observation, &mut known);
        let states = known.possible.count();
        self.summary.most_states = self.summary.most_states.max(states);
        if states > MAX_STATES || !breaches.is_empty() {
            known.possible.reset_to(&observation.state);
        }
        self.servers.insert(name, known);
        breaches
    }

    fn step(&mut self, observation: &Observation, known: &mut KnownServer) -> Vec<TraceBreach> {
        let Observation { server, event, .. } = observation;
        let after = &*observation.implied(known.last.term);
        known.enter_term(after.term, event);
        match event {
            ObservedEvent::Received(message) => known.receive(message, after.term),
            ObservedEvent::Restarted => known.restart(),
            _ => {}
        }
        let unexplained = known.possible.follow(observation, self.cluster.is_complete).err();
        let unexplained = unexplained.or(self.cluster.line.tla_error.take());
        let change = LogChange::between(known.last.log.as_deref(), after.log.as_deref());
        let (before, cluster, others) = (&*known, &self.cluster, &self.servers);
        let step =
            ObservedStep { server, event, before, after, change, cluster, unexplained, others };
        let breach = |rule: &'static RaftRule| {
            let reason = (rule.broken_by)(&step)?;
            Some(TraceBreach { line: 0, server: server.clone(), rule, reason })
        };
        let mut breaches: Vec<_> = RULES.iter().filter_map(breach).collect();
        for general in [ANY_OPTION, ANY_ACTION] {
            if breaches.len() > 1 {
                breaches.retain(|breach| breach.rule.name != general);
            }
        }
        self.cluster.learn(server, known, after, change);
        known.learn(after, matches!(event, ObservedEvent::Sent(_) | ObservedEvent::Lost(_)));
        known.follow_timer(event, self.cluster.line.time);
        self.cluster.line.used_options.clear();
        breaches
    }
}
