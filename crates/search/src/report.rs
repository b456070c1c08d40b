//! Formats the model checker's output: models and outcomes as English text, and schedules as
//! scripts.

use std::fmt;

use cluster::{Event, EventKind, ServerEvent};
use raft::{Effect, Rule};
use script::Instruction;

use crate::engine::{FoundSchedule, Limit, Outcome, SearchProgress};
use crate::goal::SearchGoal;
use crate::model::{Granularity, LeaseClocks, Model};
use crate::replay::{Line, Simulation};

/// The column at which script comments start.
const COMMENT_COLUMN: usize = 36;

impl Simulation {
    /// Returns the recorded script, with comments that describe the effect of each line.
    pub(crate) fn script(&self, model: &Model, goal: &SearchGoal) -> String {
        let summary = self.violation().map_or_else(|| goal.to_string(), |it| it.to_string());
        let found = [format!("# Found by the search: {model}."), format!("# {summary}.")];
        let setup = self.setup().iter().map(Instruction::to_string);
        let lines = found.into_iter().chain(setup).chain(self.lines().iter().map(line));
        lines.map(|line| line + "\n").collect()
    }
}

fn line(Line { command, events }: &Line) -> String {
    let comments: Vec<String> = events.iter().filter_map(comment_for).collect();
    let command = command.to_string();
    match comments.is_empty() {
        true => command,
        false => format!("{command:<COMMENT_COLUMN$} # {}", comments.join("; ")),
    }
}

/// Describes an event briefly, or returns `None` if it is not worth a comment.
fn comment_for(event: &Event) -> Option<String> {
    let (server, effect) = match &event.kind {
        EventKind::Server(ServerEvent::Effect(server, effect)) => (server, effect),
        EventKind::Violated(violation) => return Some(violation.to_string()),
        _ => return None,
    };
    let text = match &effect.effect {
        Effect::BecameCandidate { term } => format!("{server} becomes a candidate in term {term}"),
        // A new candidate always increments its term and votes for itself, so these effects need no
        // comment.
        _ if effect.rule == Rule::ElectionTimeout => return None,
        Effect::Voted { candidate } => format!("{server} votes for {candidate}"),
        Effect::BecameLeader { term, .. } => format!("{server} becomes leader of term {term}"),
        Effect::TermAdvanced { to, .. } => format!("{server} moves to term {to}"),
        Effect::SteppedDown { .. } => format!("{server} steps down"),
        Effect::Appended { id, payload } => {
            format!("{server} appends {payload}@{} at {}", id.term, id.index)
        }
        Effect::Truncated { first, last } if first == last => format!("{server} truncates {first}"),
        Effect::Truncated { first, last } => format!("{server} truncates {first} to {last}"),
        Effect::CommitAdvanced { to, .. } if effect.rule == Rule::FollowCommitIndex => {
            format!("{server} learns that {to} is committed")
        }
        Effect::CommitAdvanced { to, .. } => format!("{server} commits up to {to}"),
        Effect::ReadByLease { .. } => format!("{server} serves the read from its lease"),
        Effect::Rejected { kind, .. } => format!("{server} rejects the {}", kind.name()),
        Effect::MembersChanged { to, .. } => format!("{server} adopts the configuration {to}"),
        _ => return None,
    };
    Some(text)
}

impl fmt::Display for Model {
    /// Describes the model in one line, for example:
    ///
    /// `3 servers with vote-once disabled, in actions, at most 3 terms`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} servers with ", self.servers)?;
        for (nth, rule) in self.broken.iter().enumerate() {
            write!(f, "{}{}", if nth == 0 { "" } else { " and " }, rule.name())?;
        }
        f.write_str(if self.broken.is_empty() { "every rule enabled, " } else { " disabled, " })?;
        match self.leases {
            Some(LeaseClocks { first, others }) if first != others => {
                write!(f, "leases with clock drift {first:+}% (S1) and {others:+}% (others), ")?;
            }
            Some(_) => f.write_str("leases with equal clocks, ")?,
            None => {}
        }
        self.extras.names().try_for_each(|name| write!(f, "{name}, "))?;
        f.write_str(match self.granularity {
            Granularity::Actions => "in actions, at most ",
            Granularity::SingleEvents => "in single events, at most ",
        })?;
        let bounds = self.bounds;
        for (nth, (bound, singular, plural)) in [
            (bounds.terms, "term", "terms"),
            (bounds.requests, "request", "requests"),
            (bounds.crashes, "crash", "crashes"),
            (bounds.late_messages, "late message", "late messages"),
            (bounds.client_retries, "client retry", "client retries"),
            (bounds.membership_changes, "membership change", "membership changes"),
            (bounds.heartbeats, "heartbeat", "heartbeats"),
            (bounds.duplicates, "duplicated message", "duplicated messages"),
            (bounds.lost_elections, "lost election", "lost elections"),
            (bounds.lost_replies, "lost reply", "lost replies"),
            (bounds.wipes, "disk wipe", "disk wipes"),
            (bounds.lease_waits, "lease wait", "lease waits"),
            (bounds.reads, "read", "reads"),
            (bounds.stalls, "disk stall", "disk stalls"),
        ]
        .into_iter()
        .filter(|&(bound, ..)| bound > 0)
        .enumerate()
        {
            let comma = if nth == 0 { "" } else { ", " };
            write!(f, "{comma}{bound} {}", if bound == 1 { singular } else { plural })?;
        }
        Ok(())
    }
}

impl fmt::Display for SearchProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} ({} generated), depth {}, {} MB",
            counted(self.states, "states"),
            self.generated,
            self.depth,
            self.bytes.div_ceil(1 << 20)
        )
    }
}

impl Outcome {
    /// Describes this outcome in English. If no schedule was found, the last line lists the
    /// behaviors that the model leaves out.
    #[must_use]
    pub fn describe(&self, model: &Model, goal: &SearchGoal) -> String {
        let target = match goal.is_any_violation() {
            true => "violates a safety property".to_owned(),
            false => format!("reaches `{goal}`"),
        };
        let mut text = match self {
            Self::Found(found) => return describe_schedule(found, model, goal),
            Self::Exhausted(progress) => {
                format!("No schedule of this model {target}. Searched {progress}.")
            }
            Self::GaveUp(limit, progress) => format!(
                "Gave up at {limit}. No schedule of this model with up to {} {target}, \
                 but a longer one may. Searched {progress}.",
                counted(progress.depth.saturating_sub(1) as usize, step_unit(model))
            ),
        };
        if goal.is_any_violation() && model.is_about_liveness_only() {
            text += " Randomized timeouts are needed for liveness, not safety: without them, \
                     split votes can repeat forever.";
        }
        if let Some(limit) = goal.max_messages() {
            text += &format!(" The search puts at most {limit} messages in flight.");
        }
        let omissions: Vec<String> = model.omissions().iter().map(ToString::to_string).collect();
        format!("{text}\nNot searched: {}.", omissions.join("; "))
    }
}

fn describe_schedule(found: &FoundSchedule, model: &Model, goal: &SearchGoal) -> String {
    let result = match found.violation.filter(|_| goal.is_any_violation()) {
        Some(violation) => violation.to_string(),
        None => format!("Reached `{goal}`"),
    };
    let length = match goal.is_any_violation() && model.delays_reads() {
        true => "A shorter schedule may exist",
        false => "This model has no shorter schedule",
    };
    let necessity = match found.needs_every_event {
        true if found.events.len() == 1 => "which is necessary",
        true => "all of them necessary",
        false => "some of which may be unnecessary",
    };
    format!(
        "{result}, after {}. {length}. The script has {}, {necessity}. Searched {}.",
        counted(found.actions.len(), step_unit(model)),
        counted(found.events.len(), "events"),
        found.progress
    )
}

/// Returns a number with its unit, which is given in the plural.
fn counted(count: usize, units: &str) -> String {
    format!("{count} {}", if count == 1 { units.trim_end_matches('s') } else { units })
}

fn step_unit(model: &Model) -> &'static str {
    match model.granularity {
        Granularity::Actions => "actions",
        Granularity::SingleEvents => "events",
    }
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::States(states) => write!(f, "the limit of {}", counted(*states, "states")),
            Self::Bytes(bytes) => write!(f, "the memory limit of {} MB", bytes >> 20),
        }
    }
}
