//! Goes through a trace, line by line.

use std::collections::BTreeMap;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use text::{Texts, key};

use crate::format::{MAX_NAMES, ToldLine};
use crate::knowledge::{CommonKnowledge, KnownServer, LogChange, ObservedStep};
use crate::observation::{Observation, ObservedEvent};
use crate::possible::MAX_STATES;
use crate::reason::{TraceMistake, TraceReason};
use crate::rules::{ANY_ACTION, RULES, RaftRule};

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
    /// What is wrong.
    pub reason: TraceReason,
}

impl TraceBreach {
    /// What the server does, in words.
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

/// What has been judged.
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
}

impl TraceSummary {
    /// What has not been judged, if anything, as a sentence.
    #[must_use]
    pub fn caveat(&self, texts: &Texts) -> Option<String> {
        if self.has_clocks {
            return Some(texts.get(key!("trace-clocks-only")));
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

    /// What has been judged so far.
    pub(crate) fn summary(&self) -> TraceSummary {
        self.summary
    }

    /// Everybody who has been named.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.common.names.iter().map(String::as_str)
    }

    /// Takes in a line, and says what Raft does not allow of it.
    pub(crate) fn judge(&mut self, line: &ToldLine) -> Result<Vec<TraceBreach>, TraceMistake> {
        let (origin, content) = line;
        if content.is_complete {
            self.expect_every_step();
        }
        let breaches = content.observations.iter().flat_map(|it| self.observe(it));
        let breaches: Vec<_> =
            breaches.map(|it| TraceBreach { line: origin.number, ..it }).collect();
        content.reply.iter().for_each(|reply| self.common.send(reply));
        if self.common.names.len() > MAX_NAMES {
            let reason = TraceReason::new(key!("trace-names-many")).with("most", MAX_NAMES);
            return Err(reason.at(origin.number));
        }
        if self.summary.most_states > MAX_STATES {
            self.summary.out_of_bound.get_or_insert(origin.number);
        }
        self.summary.lines += usize::from(!content.observations.is_empty());
        self.summary.breaches += breaches.len();
        Ok(breaches)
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
        let change = LogChange::between(known.last.log.as_deref(), after.log.as_deref());
        let (before, common, others) = (&*known, &self.common, &self.servers);
        let step =
            ObservedStep { server, event, before, after, change, common, unexplained, others };
        let breach = |rule: &'static RaftRule| {
            let reason = (rule.broken_by)(&step)?;
            Some(TraceBreach { line: 0, server: server.clone(), rule, reason })
        };
        let mut breaches: Vec<_> = RULES.iter().filter_map(breach).collect();
        if breaches.len() > 1 {
            breaches.retain(|breach| breach.rule.name != ANY_ACTION);
        }
        self.common.learn(server, known, after, change);
        known.learn(after, matches!(event, ObservedEvent::Sent(_) | ObservedEvent::Lost(_)));
        breaches
    }
}
