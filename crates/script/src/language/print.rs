//! Formats settings, selectors and conditions in script syntax.

use std::fmt;

use raft::{Entry, Persistent, ServerSet};

use crate::language::condition::{Condition, Conditions, Fact};
use crate::language::instruction::{ClockRates, Honesty, Selector, Setting};
use crate::language::notation::{MessageFilter, Number, Span};

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ElectionTimeout(min, max) => {
                write!(f, "election-timeout {}..{}", Span(*min), Span(*max))
            }
            Self::Heartbeat(time) => write!(f, "heartbeat {}", Span(*time)),
            Self::Retry(time) => write!(f, "retry {}", Span(*time)),
            Self::Latency(min, max) => write!(f, "latency {}..{}", Span(*min), Span(*max)),
            Self::LatencyOf(server, None) => write!(f, "latency {server} off"),
            Self::LatencyOf(server, Some((min, max))) => {
                write!(f, "latency {server} {}..{}", Span(*min), Span(*max))
            }
            Self::Loss(percent) => write!(f, "loss {percent}%"),
            Self::Duplication(percent) => write!(f, "duplication {percent}%"),
            Self::MaxEntries(count) => write!(f, "max-entries {count}"),
            Self::NoOp(on) => write!(f, "no-op {}", on_or_off(*on)),
            Self::LeaderStickiness(on) => write!(f, "leader-stickiness {}", on_or_off(*on)),
            Self::PreVote(on) => write!(f, "pre-vote {}", on_or_off(*on)),
            Self::CheckQuorum(on) => write!(f, "check-quorum {}", on_or_off(*on)),
            Self::SnapshotAt(None) => write!(f, "snapshot-at off"),
            Self::SnapshotAt(Some(length)) => write!(f, "snapshot-at {length}"),
            Self::SnapshotChunk(count) => write!(f, "snapshot-chunk {count}"),
            Self::ClientRetry(None) => write!(f, "client-retry off"),
            Self::ClientRetry(Some(time)) => write!(f, "client-retry {}", Span(*time)),
            Self::Disk(None) => write!(f, "disk off"),
            Self::Disk(Some((min, max))) => write!(f, "disk {}..{}", Span(*min), Span(*max)),
            Self::DiskLies(servers) if servers.is_empty() => write!(f, "disk-lies off"),
            Self::DiskLies(servers) => write!(f, "disk-lies {servers}"),
            Self::DiskOf(servers, Honesty::Lies) => write!(f, "disk lies {servers}"),
            Self::DiskOf(servers, Honesty::Honest) => write!(f, "disk honest {servers}"),
            Self::Lease(on) => write!(f, "lease {}", on_or_off(*on)),
            Self::Clock(rates) if *rates == ClockRates::default() => write!(f, "clock off"),
            Self::Clock(rates) => {
                write!(f, "clock")?;
                rates.iter().try_for_each(|(server, percent)| match percent {
                    0 => write!(f, " {server} 0%"),
                    _ => write!(f, " {server} {percent:+}%"),
                })
            }
            Self::Pipeline(1) => write!(f, "pipeline off"),
            Self::Pipeline(depth) => write!(f, "pipeline {depth}"),
            Self::BackUpByTerms(on) => {
                write!(f, "backup {}", if *on { "terms" } else { "entries" })
            }
            Self::SingleServerChanges(on) => {
                write!(f, "membership {}", if *on { "single" } else { "joint" })
            }
        }
    }
}

fn on_or_off(on: bool) -> &'static str {
    if on { "on" } else { "off" }
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(envelope) => write!(f, "{envelope}"),
            Self::Matching(filter) if *filter == MessageFilter::default() => write!(f, "all"),
            Self::Matching(filter) => write!(f, "{filter}"),
            Self::Newest(filter) => write!(f, "newest {filter}"),
        }
    }
}

impl fmt::Display for Conditions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().enumerate().try_for_each(|(nth, condition)| {
            let and = if nth == 0 { "" } else { " and " };
            write!(f, "{and}{condition}")
        })
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.negated { "not " } else { "" }, self.fact)
    }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Leader(None) => write!(f, "leader"),
            Self::Leader(Some(server)) => write!(f, "leader {server}"),
            Self::Leaders(number) => write!(f, "leaders {number}"),
            Self::Agreed => write!(f, "agreed"),
            Self::Role(server, role) => write!(f, "{server} {}", role.name()),
            Self::State(server, state) => write!(f, "{server} {}", state.name()),
            Self::Term(server, number) => write!(f, "{server} term {number}"),
            Self::Voted(server, None) => write!(f, "{server} voted nobody"),
            Self::Voted(server, Some(candidate)) => write!(f, "{server} voted {candidate}"),
            Self::LogText(server, text) => write!(f, "{server} log \"{text}\""),
            Self::Log(server, entries) => write!(f, "{server} log{}", OrEmpty(entries)),
            Self::Terms(server, terms) => write!(f, "{server} terms{}", OrEmpty(terms)),
            Self::Commit(server, number) => write!(f, "{server} commit {number}"),
            Self::Applied(server, text) => write!(f, "{server} applied \"{text}\""),
            Self::Committed(text) => write!(f, "committed \"{text}\""),
            Self::Match(leader, other, number) => write!(f, "{leader} match {other} {number}"),
            Self::Next(leader, other, number) => write!(f, "{leader} next {other} {number}"),
            Self::Leaderless(number) => write!(f, "leaderless {number}"),
            Self::MessageCount(filter, number) if *filter == MessageFilter::default() => {
                write!(f, "messages {number}")
            }
            Self::MessageCount(filter, number) => write!(f, "messages {filter} {number}"),
            Self::Message(filter, fields) => {
                write!(f, "message {filter}")?;
                fields.iter().try_for_each(|field| field.write_for(filter.kind, f))
            }
            Self::Time(number) => write!(f, "time {}", TimeNumber(*number)),
            Self::Timer(server, number) => write!(f, "{server} timer {}", TimeNumber(*number)),
            Self::Safe => write!(f, "safe"),
            Self::Members(members) => write!(f, "members {members}"),
            Self::MembersOf(server, members) => write!(f, "{server} members {members}"),
            Self::Snapshot(server, number) => write!(f, "{server} snapshot {number}"),
            Self::Written(server, number) => write!(f, "{server} written {number}"),
            Self::Read(text) => write!(f, "read \"{text}\""),
            Self::Broken(rule) => write!(f, "broken {}", rule.name()),
            Self::Violated(property) => write!(f, "violated {}", property.name()),
        }
    }
}

/// A list that displays with a space before each item.
pub(crate) struct SpacedItems<'a, T>(pub(crate) &'a [T]);

impl<T: fmt::Display> fmt::Display for SpacedItems<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|item| write!(f, " {item}"))
    }
}

/// A list that displays with a space before each item. An empty list displays as the word `empty`.
struct OrEmpty<'a, T>(&'a [T]);

impl<T: fmt::Display> fmt::Display for OrEmpty<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_empty() { write!(f, " empty") } else { SpacedItems(self.0).fmt(f) }
    }
}

/// A server's persistent state, displayed in the syntax of `boot`.
pub(crate) struct PersistentText<'a>(pub(crate) &'a Persistent);

impl fmt::Display for PersistentText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // `boot` has no syntax for a snapshot, so the state from a `boot` line never includes a
        // snapshot.
        let Persistent { current_term, voted_for, log, snapshot: _ } = self.0;
        write!(f, " term {current_term}")?;
        if let Some(candidate) = voted_for {
            write!(f, " voted {candidate}")?;
        }
        let entries: Vec<&Entry> = log.entries().collect();
        if entries.is_empty() { Ok(()) } else { write!(f, " log{}", SpacedItems(&entries)) }
    }
}

/// The groups of a network partition.
pub(crate) struct Groups<'a>(pub(crate) &'a [ServerSet]);

impl fmt::Display for Groups<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (nth, group) in self.0.iter().enumerate() {
            write!(f, "{}{group}", if nth == 0 { "" } else { " | " })?;
        }
        Ok(())
    }
}

/// A [`Number`] that displays as a duration.
struct TimeNumber(Number);

impl fmt::Display for TimeNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.0.comparison.prefix(), Span(self.0.value))
    }
}
