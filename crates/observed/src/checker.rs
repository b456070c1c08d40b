//! Goes through a trace, line by line.

use std::collections::BTreeMap;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use text::{Texts, key};

use crate::format::{LineContent, MAX_NAMES, ParsedLine};
use crate::knowledge::{CommonKnowledge, KnownLine, KnownServer, LogChange, ObservedStep};
use crate::observation::{Observation, ObservedEvent};
use crate::options::TraceOptions;
use crate::possible::MAX_STATES;
use crate::reason::{TraceMistake, TraceReason};
use crate::rules::{ANY_ACTION, ANY_OPTION, RULES, RaftRule};

/// A step that Raft does not allow.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TraceBreach {
    /// The number of its line, from 1; 0 if it is from no file.
    pub line: usize,
    /// Whose.
    pub server: String,
    /// The rule that it breaks.
    #[serde(serialize_with = "pack_rule", deserialize_with = "unpack_rule")]
    pub rule: &'static RaftRule,
    /// How the step breaks the rule.
    pub reason: TraceReason,
}

impl TraceBreach {
    /// Describes the server's offending step in a sentence.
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
    /// How many lines tell something.
    pub lines: usize,
    /// How many breaches there are in them.
    pub breaches: usize,
    /// Whether they are events with vector clocks, which tell nothing of Raft.
    pub has_clocks: bool,
    /// The most states in which a server could be after a line.
    pub most_states: usize,
    /// The number of the first line after which there were more than [`MAX_STATES`].
    pub out_of_bound: Option<usize>,
    /// The options that are on.
    pub options: TraceOptions,
    /// The region of TiKV that is read, if the lines of others are left out.
    pub only_region: Option<u64>,
}

impl TraceSummary {
    /// A sentence about the part of the trace that was not checked, if any.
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
        let args = [("line", self.out_of_bound?.into()), ("most", MAX_STATES.into())];
        Some(texts.with(key!("trace-out-of-bound"), &args))
    }
}

/// Follows a trace, line by line.
#[derive(Clone, Debug, Default)]
pub struct TraceChecker {
    servers: BTreeMap<String, Box<KnownServer>>,
    common: CommonKnowledge,
    summary: TraceSummary,
}

impl TraceChecker {
    /// Every step is told from now on: what changes without one is wrong.
    pub fn expect_every_step(&mut self) {
        let common = &mut self.common;
        (common.is_complete, common.tells_votes, common.tells_matches) = (true, true, true);
    }

    /// Only these options are on from now on.
    pub fn allow(&mut self, options: TraceOptions) {
        (self.common.options, self.summary.options) = (options, options);
    }

    /// The summary of the lines checked so far.
    pub(crate) fn summary(&self) -> TraceSummary {
        self.summary
    }

    /// Everybody who has been named.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.common.names.iter().map(String::as_str)
    }

    /// Takes in a line, and says what Raft does not allow of it.
    pub(crate) fn judge(&mut self, line: &ParsedLine) -> Result<Vec<TraceBreach>, TraceMistake> {
        let (origin, content) = line;
        let many =
            || TraceReason::new(key!("trace-names-many")).with("most", MAX_NAMES).at(origin.number);
        let members = |it: &Observation| it.state.members.iter().flatten().count();
        // Joint consensus has two sets.
        if content.observations.iter().any(|it| members(it) > 2 * MAX_NAMES) {
            return Err(many());
        }
        self.prepare_for(content);
        let breaches = content.observations.iter().flat_map(|it| self.observe(it));
        let breaches: Vec<_> =
            breaches.map(|it| TraceBreach { line: origin.number, ..it }).collect();
        content.remarks.reply.iter().for_each(|reply| self.common.send(reply));
        if self.common.names.len() > MAX_NAMES {
            return Err(many());
        }
        if self.summary.most_states > MAX_STATES {
            self.summary.out_of_bound.get_or_insert(origin.number);
        }
        self.summary.lines += usize::from(!content.observations.is_empty());
        self.summary.breaches += breaches.len();
        Ok(breaches)
    }

    /// Takes in what a line says of how it is to be judged.
    fn prepare_for(&mut self, content: &LineContent) {
        let remarks = &content.remarks;
        if remarks.is_complete {
            self.expect_every_step();
        }
        self.allow(remarks.options.unwrap_or(self.common.options));
        self.summary.only_region = self.summary.only_region.or(remarks.only_region);
        if let Some(first) = content.observations.first().filter(|_| remarks.takes_back) {
            self.servers.remove(&first.server);
        }
        self.common.line = KnownLine {
            time: content.time.as_ref().and_then(|time| time.parse().ok()),
            shown: remarks.shown.clone(),
            // `raft.tla` has no options.
            refusal: remarks.refusal.clone().filter(|_| self.common.options == TraceOptions::NONE),
        };
    }

    /// Takes in something that a server did, and says what Raft does not allow of it.
    pub fn observe(&mut self, observation: &Observation) -> Vec<TraceBreach> {
        let Observation { server, event, .. } = observation;
        self.common.hear_of(server, event);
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
            known.possible.begin_anew(&observation.state);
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
        let unexplained = known.possible.follow(observation, self.common.is_complete).err();
        let unexplained = unexplained.or(self.common.line.refusal.take());
        let change = LogChange::between(known.last.log.as_deref(), after.log.as_deref());
        let (before, common, others) = (&*known, &self.common, &self.servers);
        let step =
            ObservedStep { server, event, before, after, change, common, unexplained, others };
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
        self.common.learn(server, known, after, change);
        known.learn(after, matches!(event, ObservedEvent::Sent(_) | ObservedEvent::Lost(_)));
        known.follow_timer(event, self.common.line.time);
        self.common.line.shown.clear();
        breaches
    }
}
